/**
 * A run in which nothing happened is no success: each way to test nothing ends with what was not tested, and what to
 * do.
 */
import { describe, expect, test } from 'vitest';
import { bytes } from '../../engine/index.ts';
import { kill } from '../../scenarios/authoring/plan.ts';
import { replicationChaos } from '../../scenarios/catalog/replication/chaos.ts';
import { sentinelChaos } from '../../scenarios/catalog/sentinel/chaos.ts';
import { untestedOf } from '../../sim/run/judge.ts';
import type { OwnParts } from '../../sim/run/own.ts';
import {
  type Expectations,
  type PlanEntry,
  type ResolvedScenario,
  type Topology,
  runScenario,
  validateScenario,
} from '../../sim/index.ts';

const at = (atMs: number): PlanEntry['when'] => ({ atMs });
const short = { durationMs: 12_000, settlingMs: 8000 } as const;
const NOTHING: Expectations = { verdicts: {} };

const replicated: ResolvedScenario = {
  ...replicationChaos,
  topology: replicationChaos.topology as Topology,
  plan: [],
  ...short,
  expects: NOTHING,
};
const watched: ResolvedScenario = {
  ...sentinelChaos,
  topology: sentinelChaos.topology as Topology,
  plan: [],
  durationMs: 20_000,
  settlingMs: 10_000,
  expects: NOTHING,
};

const untested = (changes: Partial<ResolvedScenario>): readonly string[] =>
  untestedOf(runScenario({ ...replicated, ...changes }, 1));

const failuresOf = (
  scenario: ResolvedScenario,
  changes: Partial<ResolvedScenario> = {},
  own: OwnParts = {},
): readonly string[] => runScenario({ ...scenario, ...changes }, 1, own).failures;

const led = (scenario: ResolvedScenario, change: (name: string) => string): ResolvedScenario['workload'] => {
  const { clients, probes } = scenario.workload;
  return JSON.parse(JSON.stringify({ clients, probes }), (key, value: unknown) =>
    (key === 'server' || key === 'name') && typeof value === 'string' ? change(value) : value,
  ) as ResolvedScenario['workload'];
};

describe('clients that nobody served', () => {
  test('an undisturbed run that serves is fine', () => {
    expect(failuresOf(replicated)).toEqual([]);
    expect(failuresOf(watched)).toEqual([]);
  });

  test('a server that does not exist: says where the client looked, and what there is', () => {
    const [first] = failuresOf(replicated, {
      workload: led(replicated, (name) => name.replace('redis-main', 'redis-mian')),
    });
    expect(first).toMatch(
      /^clients-served: violated \(none of \d+ requests was served: C1 connects to redis-mian:6379, but the servers are redis-main:6379, /,
    );
  });

  test('a name that no sentinel watches: says which they do', () => {
    const name = watched.workload.clients.find(({ sentinel }) => sentinel !== undefined)?.sentinel?.name ?? '';
    const [first] = failuresOf(watched, { workload: led(watched, (word) => (word === name ? 'mymastr' : word)) });
    expect(first).toContain(`C1 asks the sentinels for 'mymastr', but they monitor ${name}`);
  });

  test('a password that the client does not give', () => {
    const { topology } = replicated;
    const processes = topology.processes.map((process) => ({
      ...process,
      directives: [...process.directives, ['requirepass', 's'], ['masterauth', 's']],
    }));
    expect(failuresOf(replicated, { topology: { ...topology, processes } })[0]).toContain(
      'redis-main requires a password (requirepass), but C1 sends none',
    );
  });

  test('a fault that comes before anybody was served', () => {
    const [first] = failuresOf(replicated, { plan: [{ when: at(0), do: 'pause', target: 'redis-main', forMs: 3000 }] });
    expect(first).toContain('the first fault was injected at 0 s, before any client had been served: inject it later');
  });

  test('no clients at all; a scenario that wants that says so', () => {
    const nobody = { workload: { clients: [], probes: [] } };
    expect(failuresOf(replicated, nobody)[0]).toContain('clients-served: violated (no client sent a request');
    expect(failuresOf(replicated, { ...nobody, expects: { verdicts: { 'clients-served': 'violated' } } })).toEqual([]);
  });

  test('one of several that was never served is a warning', () => {
    const { clients, probes } = replicated.workload;
    const lost = { ...clients[0], name: 'lost', server: 'nowhere:6379' } as (typeof clients)[number];
    const report = runScenario({ ...replicated, workload: { clients: [...clients, lost], probes } }, 1);
    expect(report).toMatchObject({ ok: true, warnings: expect.arrayContaining(['lost was never served']) as unknown });
  });

  test('own workloads alone: their keys are read back where the deployment has them', () => {
    const workload = { clients: [], probes: [] };
    const own: OwnParts = {
      workloads: [
        ({ recorder }) => ({
          name: 'mine',
          zone: 'zone-a',
          keys: [{ key: bytes('mine'), isSet: false }],
          program: (): void => {
            recorder.history.invoke(
              'mine',
              'register',
              bytes('mine'),
              bytes('mine:0'),
              recorder.now() as never,
              0 as never,
            );
          },
        }),
      ],
    };
    const report = runScenario({ ...replicated, workload }, 1, own);
    expect(report.failures[0]).toContain('clients-served: violated (none of 1 request was served');
    expect(report.verdicts.find(({ name }) => name === 'service-restored')).toMatchObject({ verdict: 'holds' });
  });
});

test('what was not tested is what a report says first', () => {
  expect(untested({})).toEqual([]);
  expect(untested({ workload: { clients: [], probes: [] } })[0]).toMatch(
    /^NOTHING WAS TESTED: no client sent a request/,
  );
  // An outage that never ends is a result.
  expect(untested({ plan: [{ when: at(8000), do: 'stop', target: 'redis-main' }] })).toEqual([]);
  expect(
    untested({ plan: [{ when: at(5000), do: 'command', target: 'redis-main', with: { argv: ['SETT', 'a'] } }] }),
  ).toEqual([expect.stringMatching(/^NOT TESTED: plan step 'command' failed: /)]);
  expect(untested({ expects: { verdicts: { convergence: 'violated' } } })).toEqual([]);
});

describe('a service that is dead at the end', () => {
  const dead = { plan: [{ when: at(8000), do: 'stop', target: 'redis-main' }] };

  test('is no success, even where nobody could have helped it: nobody knows what became of the writes', () => {
    const [first] = failuresOf(replicated, dead);
    expect(first).toMatch(
      /^service-restored: violated \(.*redis-main was stopped manually.*the \d+ acknowledged writes could not be verified/,
    );
  });

  test('is what a scenario may want to show, or may not care about', () => {
    for (const wanted of ['violated', 'any'] as const) {
      expect(failuresOf(replicated, { ...dead, expects: { verdicts: { 'service-restored': wanted } } })).toEqual([]);
    }
  });
});

describe('a plan that came to nothing', () => {
  const wrong: PlanEntry = { when: at(5000), do: 'command', target: 'redis-main', with: { argv: ['SETT', 'a'] } };

  test('a command that was answered with an error', () => {
    expect(failuresOf(replicated, { plan: [wrong] })[0]).toMatch(
      /^plan step 'command' failed: redis-main replied: ERR unknown command 'SETT'/,
    );
    expect(failuresOf(replicated, { plan: [wrong], expects: { verdicts: {}, refused: { min: 1, max: 1 } } })).toEqual(
      [],
    );
    expect(failuresOf(replicated, { plan: [{ ...wrong, mayMiss: true }] })).toEqual([]);
  });

  test('a kill that a restart policy undoes before a sentinel misses the primary', () => {
    const { topology } = watched;
    const restarted = {
      ...topology,
      processes: topology.processes.map((process) => ({ ...process, restart: 'always' as const })),
    };
    const primary =
      topology.processes.find(
        ({ kind, directives }) => kind === 'redis' && !directives.some(([name]) => name === 'replicaof'),
      )?.name ?? '';
    const plan = [kill(at(10_000), primary)];
    expect(failuresOf(watched, { topology: restarted, plan })[0]).toContain(
      `plan step 'kill' caused no failover: the restart policy restarted ${primary} before it was detected as down`,
    );
    expect(
      failuresOf(watched, { topology: restarted, plan, expects: { verdicts: {}, failovers: { max: 0 } } }),
    ).toEqual([]);
  });
});

test('what is new in expectations is read from JSON, and what is not there is refused', () => {
  const scenario = { ...replicated, expects: { verdicts: { 'service-restored': 'any' }, refused: { max: 1 } } };
  expect(validateScenario(JSON.parse(JSON.stringify(scenario)), 'scenario').expects).toEqual(scenario.expects);
  expect(() =>
    validateScenario({ ...scenario, expects: { verdicts: { convergence: 'sometimes' } } }, 'scenario'),
  ).toThrow('any');
});
