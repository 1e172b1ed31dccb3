/**
 * Tests the two shortcuts of a test's run against the full run: a built-in deployment gets a short warm-up, and a run
 * that passes ends as soon as its verdicts are known.
 */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { VERSION_NAMES } from '../../engine/versions.ts';
import type { Simulation } from '../../scenarios/api/test.ts';
import { formedTopology, formsMsOf } from '../../scenarios/authoring/formedShapes.ts';
import { withSettings } from '../../scenarios/authoring/settings.ts';
import { SHAPES, shapeTopology } from '../../scenarios/authoring/shapes.ts';
import { withVersions } from '../../scenarios/authoring/topologies.ts';
import { judged } from '../../scenarios/node/script/run/conclude.ts';
import { type ScriptSetup, runScript } from '../../scenarios/node/script/run/runScript.ts';
import { OutsideState } from '../../scenarios/node/script/outside/outsideState.ts';
import { RunnerState } from '../../scenarios/node/script/testRunner/runnerState.ts';
import { InteractiveRun, type Topology, idleScenario, openScenario } from '../../sim/index.ts';
import { WARM_UP_MS } from '../../sim/run/live/interactiveRun.ts';
import { NO_ENGINE_BUGS } from '../../sim/world/machine/serverProgram.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { connect, ignore } from './clients.ts';
import { run } from './helpers.ts';
import { sample } from '../support/sample.ts';

const setupOf = (
  topology: Topology,
  formsMs: number | undefined,
  body: ScriptSetup['body'],
  bugs: readonly string[] = [],
) => ({
  scenario: openScenario(idleScenario(topology), { clients: ['test'] }),
  body,
  runner: new RunnerState(),
  outside: new OutsideState(body, []),
  limitMs: 300_000,
  servers: { bugs },
  formsMs,
});

const call = (sim: Simulation, target: string, ...words: [string, ...string[]]) =>
  Promise.race([sim.node(target).call(...words), sim.sleep(50)]);

/** The steps that a script may leave behind, unfinished or not healed. */
const STEPS: readonly ((sim: Simulation, target: string, n: number) => Promise<unknown>)[] = [
  (sim, target) => sim.kill(target),
  (sim) => sim.kill('primary'),
  (sim, target, n) => sim.kill(target, { forMs: n }),
  (sim, target) => sim.power(target),
  (sim, target) => sim.pause(target),
  (sim, target) => sim.partition(target),
  (sim, target, n) => sim.partition(target, { forMs: 3 * n }),
  (sim, target) => call(sim, target, 'SHUTDOWN', 'NOSAVE'),
  (sim, target) => call(sim, target, 'REPLICAOF', 'NO', 'ONE'),
  (sim, target) => call(sim, target, 'REPLICAOF', 'n2', '6379'),
  (sim, target, n) => call(sim, target, 'CLIENT', 'PAUSE', `${5 * n}`, 'WRITE'),
  (sim, target) => call(sim, target, 'CLUSTER', 'FAILOVER'),
  (sim) => call(sim, 's1', 'SENTINEL', 'FAILOVER', 'mymain'),
  (sim) => call(sim, 's2', 'SENTINEL', 'RESET', '*'),
  (sim, _, n) => sim.sleep(n),
  (sim, _, n) => sim.sleep(3 * n),
];

const SETTINGS = [
  {},
  {},
  { appendonly: 'yes' },
  { save: '1 1' },
  { 'min-replicas-to-write': 1, 'min-replicas-max-lag': 5 },
];

const scripts = sample(
  fc.record({
    seed: fc.nat(1000),
    shape: fc.constantFrom(...SHAPES, 'sentinel', 'cluster'),
    version: fc.constantFrom(...VERSION_NAMES),
    settings: fc.constantFrom(...SETTINGS),
    bugs: fc.oneof(fc.constant<string[]>([]), fc.subarray(Object.keys(NO_ENGINE_BUGS), { minLength: 1, maxLength: 4 })),
    steps: fc.array(
      fc.tuple(
        fc.nat(STEPS.length - 1),
        fc.constantFrom('primary', 'replica', 'n1', 'n2', 'n4', 's1'),
        fc.integer({ min: 1, max: 3000 }),
      ),
      { minLength: 1, maxLength: 6 },
    ),
  }),
  { seed: SEED, numRuns: fewerInCi(3000, 120), unbiased: true },
);

/** A longer run compares more, so an invariant that was not exercised may hold in it. */
const doubtsIn = (verdicts: readonly { name: string; verdict: string }[]) =>
  verdicts.flatMap(({ name, verdict }) => (['holds', 'not exercised'].includes(verdict) ? [] : `${name} ${verdict}`));

const ends = { early: 0, failed: 0 };

test.for(scripts.map((script, index) => ({ ...script, index })))(
  'script $index on $shape has the verdicts of the full recovery phase',
  async ({ seed, shape, version, settings, bugs, steps }) => {
    const topology = withSettings(withVersions(formedTopology(shape), version), shape === 'standalone' ? {} : settings);
    const body = async (sim: Simulation) => {
      const client = await connect('ioredis', shape, sim);
      for (const [step, target, n] of steps) {
        await Promise.race([client.incr(`k${n}`).catch(ignore), sim.sleep(100)]);
        await (async () => STEPS[step]?.(sim, target, n))().catch(ignore);
      }
    };
    const { failure, recording, report } = await runScript(setupOf(topology, formsMsOf(shape), body, bugs), seed);
    const told = JSON.stringify([bugs, steps, report.failures]);
    expect(failure === null, told).toBe(report.ok);

    const again = new InteractiveRun(recording ?? expect.fail(), seed, { bugs });
    again.advance((recording?.durationMs ?? 0) * 1000 - 1);
    const { ok, results } = again.judge();
    // A run that does not pass is replayed in full. This bug needs many commands, so tests with bugs are not shortened.
    if (ok && !bugs.includes('offsetNotAdvanced')) expect(doubtsIn(results), told).toEqual(doubtsIn(report.verdicts));
    if (ok && again.nowMicros / 1000 < report.virtualMs - 30_000) ends.early++;
    if (!report.ok) ends.failed++;
  },
);

test('many of the scripts have ended early, and some have violated an invariant', () => {
  expect(ends.early).toBeGreaterThan(scripts.length / 3);
  expect(ends.failed).toBeGreaterThan(0);
});

test.for([0, 1])('if the early verdicts do not pass, the full run decides, expecting %i failovers', (min) => {
  const live = new InteractiveRun(openScenario(idleScenario(formedTopology('sentinel'))), 1);
  live.warmUp();
  const recording = live.recording() ?? expect.fail();
  vi.spyOn(live, 'judge').mockReturnValue({ ok: false, results: [] });
  const { isOk, end } = judged(live, { ...recording, expects: { ...recording.expects, failovers: { min } } });
  expect([isOk, end().report.failures.length]).toEqual([min === 0, min]);
});

const SEEDS = fewerInCi(300, 40);

/** Returns the time until a write succeeds again after a fault at the very start, and the writes that are lost. */
const measure = async (topology: Topology, formsMs: number | undefined, fault: 'kill' | 'pause' | 'partition') => {
  const [times, losses]: [number[], number[]] = [[], []];
  const body = async (sim: Simulation) => {
    const [primary, start] = [sim.node('n1'), Date.now()];
    await (fault === 'partition' ? sim.partition(['n1', 'test']) : sim[fault]('n1'));
    const failedOver = sim.wait('failover').then(() => times.push(Date.now() - start));
    // The key is in the first shard.
    const writer = fault === 'partition' && setInterval(() => void primary.call('INCR', 'b').catch(ignore), 100);
    await failedOver;
    if (writer) clearInterval(writer);
  };
  for (let seed = 1; seed <= SEEDS; seed++) {
    const result = await runScript(setupOf(topology, formsMs, body), seed);
    expect(result.failure).toBe(null);
    losses.push(fault === 'partition' ? result.report.ledger.lost : 0);
  }
  return { times, losses };
};

/** The largest difference between two empirical distribution functions, as in the Kolmogorov–Smirnov test. */
const distance = (left: readonly number[], right: readonly number[]) => {
  const share = (values: readonly number[], bound: number) =>
    values.filter((value) => value <= bound).length / values.length;
  return Math.max(...[...left, ...right].map((bound) => Math.abs(share(left, bound) - share(right, bound))));
};

/** Two samples of one distribution are this far apart once in a thousand times. */
const DISTANCE_MAX = 1.95 * Math.sqrt(2 / SEEDS);

test.for(
  (['cluster', 'sentinel', 'managed'] as const).flatMap((shape) =>
    (['kill', 'pause', 'partition'] as const).map((fault) => ({ shape, fault })),
  ),
)(
  'after a $fault on $shape, failover times and loss are those after the full warm-up',
  { timeout: 600_000 },
  async ({ shape, fault }) => {
    const [short, full] = [
      await measure(formedTopology(shape), formsMsOf(shape), fault),
      await measure(shapeTopology(shape), WARM_UP_MS, fault),
    ];
    expect(distance(short.times, full.times)).toBeLessThan(DISTANCE_MAX);
    expect(distance(short.losses, full.losses)).toBeLessThan(DISTANCE_MAX);
    if (fault === 'partition') expect(Math.min(...short.losses)).toBeGreaterThan(10);
    // A hung primary is noticed at the next PING, so its time shows the phase of that timer.
    if (fault === 'pause' && shape !== 'managed')
      expect(Math.max(...short.times) - Math.min(...short.times)).toBeGreaterThan(800);
  },
);

test.for(VERSION_NAMES)('the body begins on a deployment of %s that has formed', async (version) => {
  const seeds = fewerInCi(50, 4);
  await run(
    async (sim) => {
      const known = ['s1', 's2', 's3'].flatMap((name) =>
        ['SENTINELS', 'REPLICAS'].map((kind) => sim.node(name).call<string[][]>('SENTINEL', kind, 'mymain')),
      );
      for (const others of await Promise.all(known))
        expect(others.map((fields) => fields[fields.indexOf('flags') + 1])).toEqual(
          Array(2).fill(expect.stringMatching(/^(sentinel|slave)$/)),
        );
      for (const name of ['s1', 's2', 's3'])
        expect(String(await sim.node(name).call('SENTINEL', 'REPLICAS', 'mymain'))).not.toContain('link-status,err');
    },
    { deployment: 'sentinel', version, seeds: version === 'redis-7.0' ? 100 : seeds },
  );
  await run(
    async (sim) => {
      const maps = [1, 2, 3, 4, 5, 6].map((n) => sim.node(`n${n}`).call<unknown[][]>('CLUSTER', 'SLOTS'));
      // Each range has its first and last slot, its primary and its replica.
      for (const ranges of await Promise.all(maps)) expect(ranges.map(({ length }) => length)).toEqual([4, 4, 4]);
    },
    { deployment: 'cluster', version, seeds },
  );
  await run(
    async (sim) => {
      await sim.node('n1').call('SET', 'k', 'v');
      expect(await sim.node('n1').call('WAIT', 2, 20)).toBe(2);
    },
    { deployment: 'replication', version, seeds },
  );
});

test.for([{ 'repl-diskless-sync-delay': 5 }, { 'repl-ping-replica-period': 10 }])(
  'a cluster with %j lists its replicas when the body begins',
  (settings) =>
    run(
      async (sim) => {
        const ranges = await sim.node('n1').call<unknown[][]>('CLUSTER', 'SLOTS');
        expect(ranges.map(({ length }) => length)).toEqual([4, 4, 4]);
      },
      { deployment: 'cluster', settings, seeds: 5 },
    ),
);

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const STATE_FIELD =
  /^(?:cluster_(?:state|slots_\w+|known_nodes|size|\w+_epoch)|role|connected_slaves|master_(?:host|link_status)):.*/gm;

/** Returns what each node reports of the cluster, with names in place of random IDs. */
const clusterState = async (sim: Simulation) => {
  const ask = (...words: [string, ...string[]]) =>
    Promise.all(
      NODES.map((name) =>
        sim
          .node(name)
          .call<string>(...words)
          .catch(String),
      ),
    );
  const [ids, shards, tables, ...infos] = await Promise.all([
    ask('CLUSTER', 'MYID'),
    ask('CLUSTER', 'MYSHARDID'),
    ask('CLUSTER', 'NODES'),
    ask('CLUSTER', 'INFO'),
    ask('INFO', 'replication'),
  ]);
  const named = (line: string) => line.replace(/[\da-f]{40}/g, (id) => NODES[ids.indexOf(id)] ?? id);
  const withoutPings = (line: string) => line.split(' ').toSpliced(4, 2).join(' ');
  return {
    tables: tables.map((table) => named(table).trim().split('\n').map(withoutPings).toSorted()),
    targets: [0, 8000, 16_383].flatMap((slot) =>
      ['the primary', 'a replica'].map((role) => sim.node(`${role} of slot ${slot}`).name),
    ),
    shards: shards.map((id) => shards.indexOf(id)),
    fields: infos.flat().map((info) => info.match(STATE_FIELD)),
  };
};

test.for(VERSION_NAMES)('a formed cluster of %s begins in the state of one that was created', async (version) => {
  const [states, options] = [[] as unknown[], { version, missingCommands: ['CLUSTER MYSHARDID'] }];
  const body = async (sim: Simulation) => void states.push(await clusterState(sim));
  await run(body, { deployment: shapeTopology('cluster'), ...options });
  await run(body, { deployment: 'cluster', ...options, seeds: fewerInCi(50, 4) });
  const [created, ...formed] = states;
  expect(JSON.stringify(created)).toMatch(/n1 [\d.:@]+,? myself,master - 1 connected 0-5460.*master_link_status:up/);
  for (const state of formed) expect(state).toEqual(created);
});

test('a failover exercises the same invariants on a formed cluster as on one that was created', async () => {
  const body = async (sim: Simulation) => {
    await sim.node('n1').call('SET', 'b', 1);
    await sim.partition('n1');
    await sim.wait('failover');
  };
  const verdictsOf = async (topology: Topology, formsMs?: number) => {
    const { report } = await runScript(setupOf(topology, formsMs, body), 1);
    return report.verdicts.map(({ name, verdict }) => `${name} ${verdict}`);
  };
  const formed = await verdictsOf(formedTopology('cluster'), formsMsOf('cluster'));
  expect(formed).toContain('one-owner-per-slot-and-epoch holds');
  expect(formed).toEqual(await verdictsOf(shapeTopology('cluster')));
});

test.for([
  [{}, false],
  [{ settings: { appendonly: 'yes' } }, false],
  [{ settings: { 'cluster-node-timeout': 3000 } }, true],
  [{ settings: { 'repl-backlog-size': '2mb' } }, true],
  [{ bugs: ['offsetNotAdvanced'] }, true],
] as const)('with %j, whether the cluster is created from empty nodes is %s', ([options, isCreated]) =>
  run(
    async (sim) => {
      expect((await sim.node('n1').call<string>('CLUSTER', 'INFO')).includes('meet_received')).toBe(isCreated);
    },
    { deployment: 'cluster', ...options },
  ),
);

test('the seed decides the IDs of a formed cluster, and a node keeps its own and its new role at a restart', async () => {
  const ids = new Set<unknown>();
  await run(
    async (sim) => {
      const id = await sim.node('n1').call('CLUSTER', 'MYID');
      ids.add(id);
      await sim.kill('n1');
      await sim.wait('failover');
      await sim.heal();
      await sim.wait('healthy');
      expect(await sim.node('n1').call('CLUSTER', 'NODES')).toMatch(new RegExp(`^${id} \\S+ myself,slave`, 'm'));
    },
    { deployment: 'cluster', seeds: 3 },
  );
  expect(ids.size).toBe(3);
});
