/** Tests the scenarios with randomly generated deployments, and shows that each invariant which they add can fail. */
import { describe, expect, test } from 'vitest';
import { command, at } from '../../scenarios/authoring/plan.ts';
import { findScenario, readSavedRun, saveRun, savedRunText } from '../../scenarios/index.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { sameFailure } from '../../sim/search/explore/failureClass.ts';
import { shrink } from '../../sim/search/explore/shrink.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { runScenario } from '../../sim/run/run.ts';
import type { ClientSpec, PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { hasDefect } from '../../sim/verify/excuses/defects.ts';
import { fewerInCi } from '../support/tiers.ts';

const NAMES = ['replication/random', 'persistence/random', 'sentinel/random', 'cluster/random'];
const SEEDS = Array.from({ length: 120 }, (_, index) => index + 1);
const named = (name: string): ResolvedScenario => findScenario(name) as ResolvedScenario;

describe.each(NAMES)('the scenario %s', (name) => {
  test.each(fewerInCi(SEEDS))('the random scenario passes with seed %i', (seed) =>
    expect(runScenario(named(name), seed).failures).toEqual([]),
  );

  test('each seed generates a different deployment, which can be saved and loaded', () => {
    const drawn = SEEDS.map((seed) => expandScenario(named(name), seed));
    for (const scenario of drawn) {
      const { plan, workload } = readSavedRun(
        JSON.parse(savedRunText(saveRun(scenario, 1, ''))),
        'saved.json',
      ).scenario;
      expect({ plan, workload }).toEqual({ plan: scenario.plan, workload: scenario.workload });
    }
    expect(new Set(drawn.map(({ topology }) => topology.processes.length)).size).toBeGreaterThan(2);
    expect(new Set(drawn.map(({ topology }) => JSON.stringify(topology))).size).toBe(SEEDS.length);
  });
});

// Seeds that reach a rare situation.
test.for([
  ['persistence', 'valkey-9', 2033, 'a snapshot becomes the base of the AOF before the stream is applied'],
  ['persistence', 'valkey-9', 2025, 'WAITAOF waits for the disk without a backlog'],
  ['persistence', 'valkey-9', 2092, 'a failed save explains refused writes'],
  ['sentinel', 'valkey-9', 2029, 'the connection for a snapshot announces the name of its replica'],
  ['cluster', 'redis-7.0', 160, 'a removed replica is emptied'],
  ['cluster', 'redis-7.0', 63, 'a removed node claims the slots of its keys'],
  ['cluster', 'redis-7.0', 128, 'a failed move leaves a slot open'],
  ['persistence', 'redis-7.0', 7111, 'a primary whose save has failed rejects the PING of a replica'],
  ['cluster', 'valkey-9', 200_023, 'a node that some have forgotten takes over'],
  ['replication', 'valkey-9', 220_129, 'a server that had an AOF restarts from its snapshot'],
  ['replication', 'redis-8.8', 320_127, 'a replica exits after a disk error, and logs more before it does'],
  ['cluster', 'redis-7.0', 101_465, 'a replica that kept the keys of a lost slot is promoted, and regains the slot'],
  ['replication', 'redis-7.0', 121_820, 'a writable replica takes writes, and is promoted'],
  ['sentinel', 'redis-7.0', 111_815, 'a clock that went back delays the last failover'],
  ['cluster', 'redis-7.0', 100_526, 'the node that a new one has met restarts'],
  ['cluster', 'redis-7.0', 100_580, 'a removed node sends its empty data to a former replica'],
  ['cluster', 'redis-7.0', 100_618, 'two nodes take a slot without a migration, and both give it up'],
  ['cluster', 'redis-7.0', 100_850, 'a replaced primary drops keys that its successor serves'],
  ['sentinel', 'redis-7.0', 111_068, 'the clock of a paused replica goes back'],
  ['cluster', 'redis-7.0', 100_028, 'a hung disk delays the timer of a primary in a minority'],
  ['cluster', 'redis-7.0', 100_392, 'a write is in the AOF that a node loaded before it died for good'],
  ['persistence', 'redis-7.0', 130_308, 'the AOF starts between a write and its reply'],
  ['sentinel', 'redis-7.0', 110_150, 'WAIT counts a replica whose snapshot is delayed'],
  ['sentinel', 'redis-7.0', 110_386, 'sentinels that were reset win the elections'],
  ['persistence', 'redis-7.0', 6048, 'a later EXEC applies half a transaction of a truncated AOF'],
  ['persistence', 'redis-7.0', 6198, 'snapshots stay slowed down'],
  ['sentinel', 'redis-7.0', 6092, 'the clock of the only sentinel goes back'],
  ['sentinel', 'redis-7.0', 6125, 'the name of the former primary leads to a replica during the switch'],
  ['cluster', 'redis-7.0', 5004, 'a primary dies after it has lost its last slot'],
  ['cluster', 'redis-7.0', 5096, 'one slot map lacks the claim of a dead primary'],
  ['cluster', 'redis-7.0', 5127, 'the first slot map is that of a removed node'],
  ['sentinel', 'redis-7.0', 5046, 'a leader is reset between the promotion and the end of its failover'],
] as const)('%s/random on %s passes with seed %i, where %s', ([family, version, seed]) =>
  expect(
    runScenario({ ...named(`${family}/random`), plan: { generate: 'random', versions: [version] } }, seed).failures,
  ).toEqual([]),
);

test("repeated full syncs are no failure if a replica cannot read its upgraded primary's snapshots", () =>
  expect(
    runScenario(
      { ...named('replication/random'), plan: { generate: 'random', versions: ['redis-6.2', 'redis-7.4'] } },
      7302,
    ).failures,
  ).toEqual([]));

test('upgrade steps are generated only if several versions are given', () => {
  const upgrades = (scenario: ResolvedScenario) =>
    SEEDS.flatMap((seed) => expandScenario(scenario, seed).plan).filter((entry) => entry.do === 'upgrade');
  const scenario = named('replication/random');
  expect(upgrades(scenario)).toEqual([]);
  const steps = upgrades({ ...scenario, plan: { generate: 'random', versions: ['redis-7.0', 'redis-7.2'] } });
  expect(new Set(steps.map((step) => step.with?.['to']))).toEqual(new Set(['redis-7.2']));
});

const CLIENT = { name: 'C1', zone: 'zone-a', operationsPerSecond: 10, timeoutMs: 2000, server: 'n1:6379' } as const;

const pair = (client: Partial<ClientSpec>, directives: string[][] = [], plan: PlanEntry[] = []): ResolvedScenario => {
  const own = [['repl-diskless-sync-delay', '0'], ...directives];
  const topology = topologyOf('pair', [
    { name: 'n1', directives: own },
    { name: 'n2', follows: 'n1', directives: own },
  ]);
  return {
    name: 'pair',
    teaches: '',
    topology: {
      ...topology,
      processes: topology.processes.map((process) => ({ ...process, version: 'redis-7.2', restart: 'always' })),
    },
    workload: { clients: [{ ...CLIENT, kind: 'setAdd', ...client } as ClientSpec], probes: [] },
    plan,
    durationMs: 6000,
    settlingMs: 3000,
    expects: { verdicts: { 'replica-data-matches': 'holds' } },
  };
};

const verdictOf = ({ verdicts }: RunReport, name: string) => verdicts.find((one) => one.name === name);

const verdictAfter = (scenario: ResolvedScenario, name: string) =>
  verdictOf(runScenario({ ...scenario, expects: { verdicts: { [name]: 'holds' } } }, 1), name);

describe('violations of the invariants that random scenarios add', () => {
  test('clients-served is violated if the server does not know a command of the workload', () => {
    const verdict = (name: string) =>
      verdictOf(runScenario(pair({ kind: 'commands', commands: ['SET <a> 1', `${name} <b> f`] }), 1), 'clients-served');
    expect(verdict('HDEL')).toMatchObject({ verdict: 'holds' });
    expect(verdict('HDELL')).toMatchObject({ verdict: 'violated', detail: expect.stringContaining('command HDELL') });
  });

  test('replica-data-matches is violated if a write is not replicated', () => {
    expect(verdictOf(runScenario(pair({}), 1), 'replica-data-matches')).toMatchObject({
      verdict: 'holds',
      comparisons: 1,
    });
    expect(verdictOf(runScenario(pair({}), 1, { bugs: ['writeNotPropagated'] }), 'replica-data-matches')).toMatchObject(
      {
        verdict: 'violated',
        detail: 'n2 differs from its primary n1: a key of type set has another value; the key is set:C1',
      },
    );
  });

  test("replica-data-matches is violated if a hash field's expiry time is not replicated", () => {
    const fields = Array.from({ length: 8 }, (_, index) => [`m${index}`, 'v']).flat();
    const base = pair(
      { kind: 'commands', commands: ['HEXPIRE h 600 FIELDS 1 <member>'], fromMs: 1000 },
      [],
      [command(at(500), 'n1', 'HSET', 'h', ...fields)],
    );
    const scenario = {
      ...base,
      topology: {
        ...base.topology,
        processes: base.topology.processes.map((one) => ({ ...one, version: 'redis-7.4' as const })),
      },
    };
    const details = (bugs: string[]) =>
      [1, 2, 3, 4, 5, 6].flatMap((seed) => {
        const found = verdictOf(runScenario(scenario, seed, { bugs }), 'replica-data-matches');
        return found?.verdict === 'holds' ? [] : [found?.detail];
      });
    expect(details([])).toEqual([]);
    expect(details(['writeNotPropagated'])).toContainEqual(
      expect.stringMatching(/a field of a hash has another expiry time; the key is h$/),
    );
  });

  test('waitaof-is-durable is violated if fsync has no effect', () => {
    const scenario = pair(
      { loop: 'closed', wait: { replicas: 1, timeoutMs: 1500, onDisk: true } },
      [['appendonly', 'yes']],
      [{ when: { atMs: 5000 }, do: 'power', target: 'n1', forMs: 500 }],
    );
    const verdicts = (bugs: string[]) =>
      [1, 2, 3, 4].map((seed) => verdictOf(runScenario(scenario, seed, { bugs }), 'waitaof-is-durable')?.verdict);
    expect(verdicts([])).toEqual(['holds', 'holds', 'holds', 'holds']);
    expect(verdicts(['syncLost'])).toContain('violated');
  });

  test('the invariant members-agree is violated after one cluster node runs CLUSTER FORGET on another', () => {
    const verdict = (plan: PlanEntry[]) =>
      verdictAfter({ ...named('cluster/chaos'), plan, durationMs: 12_000, settlingMs: 45_000 }, 'members-agree');
    expect(verdict([])).toMatchObject({ verdict: 'holds' });
    expect(verdict([command(at(11_000), 'n1', 'CLUSTER', 'FORGET', { idOf: 'n6' })])).toMatchObject({
      verdict: 'violated',
      detail: expect.stringMatching(/^n1 .* n6/),
    });
  });

  test('sentinel-lists-agree is violated if a replica is listed by both address and name', () => {
    const base = named('sentinel/chaos');
    const resolving = base.topology.processes.map((process) =>
      process.kind === 'sentinel'
        ? {
            ...process,
            directives: [
              ['sentinel', 'resolve-hostnames', 'yes'],
              ['sentinel', 'announce-hostnames', 'yes'],
              ...process.directives,
            ],
          }
        : process,
    );
    const verdict = (plan: PlanEntry[]) =>
      verdictAfter(
        { ...base, topology: { ...base.topology, processes: resolving }, plan, durationMs: 25_000, settlingMs: 45_000 },
        'sentinel-lists-agree',
      );
    expect(verdict([])).toMatchObject({ verdict: 'holds' });
    expect(
      verdict([
        command(at(20_000), 'n2', 'CONFIG', 'SET', 'replica-announce-ip', 'n2'),
        command(at(21_000), 'n1', 'CLIENT', 'KILL', 'TYPE', 'replica'),
      ]),
    ).toMatchObject({ verdict: 'violated', detail: expect.stringContaining('lists n2 2 times') });
  });

  test('syncs-end is violated if an idle replication link times out repeatedly', () => {
    const verdict = (seconds: string) => {
      const scenario = pair({}, [
        ['repl-timeout', '3'],
        ['repl-ping-replica-period', seconds],
      ]);
      const report = runScenario({ ...scenario, settlingMs: 50_000, expects: { verdicts: { 'syncs-end': 'any' } } }, 1);
      return verdictOf(report, 'syncs-end')?.verdict;
    };
    expect([verdict('1'), verdict('60')]).toEqual(['holds', 'violated']);
  });

  test('recovers-in-time is violated if writes stay paused beyond its time limit', () => {
    const verdict = (ms: string) => {
      const pause = {
        when: { atMs: 5000 },
        do: 'command',
        target: 'n1',
        with: { argv: ['CLIENT', 'PAUSE', ms, 'WRITE'] },
      };
      const scenario = pair({}, [['repl-timeout', '15']], [pause]);
      const workload = { ...scenario.workload, probes: [{ name: 'P1', zone: 'zone-a', server: CLIENT.server }] };
      const expects = { verdicts: { 'recovers-in-time': 'any' } } as const;
      return verdictOf(runScenario({ ...scenario, workload, settlingMs: 50_000, expects }, 1), 'recovers-in-time')
        ?.verdict;
    };
    expect([verdict('5000'), verdict('40000')]).toEqual(['holds', 'violated']);
  });
});

test('a run that hits a known Redis bug passes and lists the bug, but fails with excuses: false', () => {
  const needed = [
    'XGROUP CREATE <stream> g 0 MKSTREAM',
    'XADD <stream> * field <value>',
    'XREADGROUP GROUP g <member> STREAMS <stream> >',
  ];
  const commands = ['SET <string> <value>', ...needed, 'MULTI ; INCR <counter> ; EXEC'];
  const scenario = pair({ kind: 'commands', commands, keys: 1 }, [['rdbcompression', 'no']]);
  const excused = runScenario(scenario, 1);
  expect(excused.failures).toEqual([]);
  expect(excused.defects).toMatchObject([{ issue: 'redis#12898', url: 'https://github.com/redis/redis/pull/12898' }]);
  const shrunk = shrink({ ...scenario, excuses: false }, 1, null, (smaller, seed) => runScenario(smaller, seed));
  expect(shrunk.check).toBe('replica-data-matches');
  const ofRelease = { check: shrunk.check, cause: 'entries-read differs', code: 'copy.entriesRead(data:{data}*)' };
  expect(sameFailure(shrunk, ofRelease)).toBe(true);
  expect(shrunk.scenario.workload.clients[0]?.commands).toEqual(needed);
  expect(JSON.stringify(shrunk.scenario.topology)).not.toContain('rdbcompression');
});

test.each([
  ['lostSlotKept', 'redis', '7.0.15', true],
  ['lostSlotKept', 'redis', '7.2.0', false],
  ['lostSlotKept', 'valkey', '8.0.1', false],
  ['votesReused', 'redis', '8.8.0', true],
  ['votesReused', 'valkey', '7.2.8', true],
  ['votesReused', 'valkey', '255.255.255', false],
  ['oldAddress', 'valkey', '7.2.6', true],
  ['oldAddress', 'valkey', '7.2.7', false],
] as const)('hasDefect for %s in %s %s returns %s', (name, product, number, isThere) =>
  expect(hasDefect(name, { product, number })).toBe(isThere),
);
