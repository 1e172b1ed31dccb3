/**
 * Tests the replacement of pods with the hooks, grace periods, probes and disruption budgets that a topology specifies.
 */
import { describe, expect, test } from 'vitest';
import { appendOnly, primaryWithReplicas } from '../../../../scenarios/catalog/persistence/deployment.ts';
import type { HealthProbe, PlanEntry, Pod, ProcessSpec, Topology } from '../../../../sim/index.ts';
import { withSparePods } from '../../../../sim/model/topology/sparePods.ts';
import { END_MS, type FaultRun, FAULT_MS, completed, runFault } from '../../../support/sim/faultWorld.ts';

const PROBE: HealthProbe = {
  asks: [{ command: ['PING'], wants: ['PONG'] }],
  delayMs: 500,
  everyMs: 500,
  timeoutMs: 400,
  failures: 2,
  successes: 1,
};

/** Returns a topology in which all machines are pods of one set. */
const pods = (pod: Partial<Pod>, process: Partial<ProcessSpec>, host?: string): Topology => {
  const topology = primaryWithReplicas(appendOnly('always'));
  return {
    ...topology,
    machines: topology.machines.map((machine) => ({
      ...machine,
      ...(host === undefined ? {} : { host }),
      pod: { set: 'redis', graceMs: 3000, ...pod },
    })),
    processes: topology.processes.map((one) => ({ ...one, restart: 'always', isContainer: true, ...process })),
  };
};

const startsOf = (run: FaultRun): readonly string[] =>
  run
    .between(FAULT_MS, END_MS, 'start')
    .filter(({ node }) => node.startsWith('redis-') && !node.includes('/'))
    .map(({ at, node }) => `${Math.round(at / 100_000) / 10 - FAULT_MS / 1000} ${node}`);

const with500 = { with: { startMs: 500 } };

describe('deletePod', () => {
  test('a replaced pod keeps its volume and gets a new address', () => {
    const run = runFault(
      { do: 'deletePod', target: 'redis-main', ...with500 },
      pods({}, { probes: { readiness: PROBE } }),
    );
    expect(run.strike.outcome).toMatch(/^1 pod replaced after \d\.\d s$/);
    expect(run.between(FAULT_MS, END_MS, 'up').map(({ detail }) => detail?.['address'])).toEqual(['10.0.0.4']);
    expect(run.report.ledger.lost).toBe(0);
    expect(run.report.nodes.map(({ state }) => state)).toEqual(['running', 'running', 'running']);
  });

  test('a replaced pod keeps its address if keepsAddress is set', () => {
    const run = runFault({ do: 'deletePod', target: 'redis-main', ...with500 }, pods({ keepsAddress: true }, {}));
    expect(run.between(FAULT_MS, END_MS, 'up').map(({ detail }) => detail?.['address'])).toEqual(['10.0.0.10']);
  });

  test('a preStop hook is cut off at the grace period, and SIGTERM then gets two more seconds', () => {
    const pause = { when: { atMs: FAULT_MS - 100 }, do: 'pause', target: 'redis-replica-1', forMs: 10_000 };
    const run = runFault(
      [{ when: { atMs: FAULT_MS }, do: 'deletePod', target: 'redis-replica-1', ...with500 }, pause],
      pods({}, { preStop: { sleepMs: 9000 } }),
    );
    expect(run.between(FAULT_MS, END_MS, 'kill').map(({ at }) => Math.floor(at / 1000) - FAULT_MS)).toEqual([5000]);
    expect(startsOf(run)).toEqual(['5.5 redis-replica-1']);
  });

  test('deletePod has no effect on a machine without power', () => {
    const power = { when: { atMs: FAULT_MS - 1000 }, do: 'power', target: 'redis-replica-1', forMs: 3000 };
    const run = runFault(
      [{ when: { atMs: FAULT_MS }, do: 'deletePod', target: 'redis-replica-1' }, power],
      pods({}, {}),
    );
    expect(run.strike.outcome).toBe('redis-replica-1 has no power or is already being replaced');
  });
});

describe('rollingUpdate', () => {
  test('a rolling update replaces the pods from the last to the first', () => {
    const run = runFault(
      { do: 'rollingUpdate', target: 'redis-main', ...with500 },
      pods({}, { probes: { readiness: PROBE } }),
    );
    expect(startsOf(run).map((start) => start.split(' ')[1])).toEqual([
      'redis-replica-2',
      'redis-replica-1',
      'redis-main',
    ]);
    expect(run.strike.outcome).toMatch(/^3 pods replaced after/);
  });

  test('a rolling update waits indefinitely for pods that never become ready', () => {
    const never = { ...PROBE, asks: [{ command: ['PING'], wants: ['nothing that it says'] }] };
    const run = runFault(
      { do: 'rollingUpdate', target: 'redis-main', ...with500 },
      pods({}, { probes: { readiness: never } }),
    );
    expect(run.strike.outcome).toBe('0 pods replaced; waiting for redis-main redis-replica-1 redis-replica-2');
  });
});

describe('drain', () => {
  test('a drain evicts only as many pods simultaneously as the disruption budget allows', () => {
    const together = runFault({ do: 'drain', target: 'redis-main', ...with500 }, pods({}, {}, 'a'));
    expect(startsOf(together)).toHaveLength(3);
    expect(new Set(startsOf(together).map((start) => start.split(' ')[0])).size).toBe(1);
    const single = runFault({ do: 'drain', target: 'redis-main', ...with500 }, pods({ awayMax: 1 }, {}, 'a'));
    expect(startsOf(single)).toEqual(['0.5 redis-main', '5.5 redis-replica-1']);
  });
});

describe('scale', () => {
  /** Renames the pods and their processes to `redis-N`, and adds a spare pod that has not started yet. */
  const spare = (topology: Topology): Topology =>
    withSparePods(
      {
        ...topology,
        machines: topology.machines.map((machine, index) => ({ ...machine, name: `redis-${index}` })),
        processes: topology.processes.map((process, index) => ({
          ...process,
          name: `redis-${index}`,
          machine: `redis-${index}`,
          aliases: [process.name, ...process.aliases],
        })),
      },
      'redis',
      1,
    );

  test.each([
    ['redis-0.redis:26379', 'redis-2.redis:26379'],
    ['redis-0:26379', 'redis-2:26379'],
  ])('if the pods ask the sentinel %s, a spare pod also asks %s', (first, added) => {
    const ask = {
      primaryName: 'a',
      sentinels: [first],
      password: null,
      tries: 1,
      pauseMs: 0,
      otherwise: 'exit',
    } as const;
    const topology = pods({}, {});
    const processes = topology.processes.map((one) => ({ ...one, entrypoint: { ask, waitForPrimaryMs: 0 } }));
    expect(spare({ ...topology, processes }).processes.at(-1)?.entrypoint?.ask?.sentinels).toEqual([first, added]);
  });

  test('scaling up starts a spare pod, and scaling down stops it again', () => {
    const scaled = (count: number, atMs: number): PlanEntry => ({
      when: { atMs },
      do: 'scale',
      target: 'redis-0',
      with: { pods: count, startMs: 500 },
    });
    const run = runFault(
      [scaled(4, FAULT_MS), scaled(3, FAULT_MS + 4000), scaled(3, FAULT_MS + 6000)],
      spare(pods({}, {})),
    );
    expect(startsOf(run)).toEqual(['0.5 redis-3']);
    expect(run.report.strikes.map(({ outcome }) => outcome)).toEqual(['scaled to 4', 'scaled to 3', 'scaled to 3']);
    expect(run.between(FAULT_MS + 4000, END_MS, 'exit').map(({ node }) => node)).toEqual(['redis-3']);
    expect(run.report.nodes.map(({ state }) => state).sort()).toEqual(['dead', 'running', 'running', 'running']);
    expect(run.report.failures).toEqual([]);
  });
});

describe('Kubernetes Services', () => {
  test('a Service routes to a restarted primary only after its readiness probe has succeeded', () => {
    const topology = pods({}, { probes: { readiness: { ...PROBE, delayMs: 3000 } } });
    const services: Topology = {
      ...topology,
      processes: topology.processes.map((process) =>
        process.name === 'redis-main' ? { ...process, services: ['redis-main'] } : process,
      ),
    };
    const answered = (deployed: Topology): number =>
      completed(runFault({ do: 'kill', target: 'redis-main' }, deployed), 'C1', FAULT_MS + 1500, FAULT_MS + 3000);
    expect(answered(topology)).toBeGreaterThan(5);
    expect(answered(services)).toBe(0);
    const run = runFault({ do: 'kill', target: 'redis-main' }, services);
    expect(completed(run, 'C1', FAULT_MS + 5500, END_MS)).toBeGreaterThan(5);
  });
});

describe('Kubernetes probes', () => {
  test('a hung container is killed after failing its liveness probe, and then restarts', () => {
    const run = runFault({ do: 'pause', target: 'redis-replica-1' }, pods({}, { probes: { liveness: PROBE } }));
    const [killed] = run.between(FAULT_MS, END_MS, 'kill').map(({ at }) => at / 1000 - FAULT_MS);
    expect(killed).toBeGreaterThan(3000);
    expect(killed).toBeLessThan(5000);
    expect(startsOf(run)).toHaveLength(1);
  });

  test('a startup probe that never succeeds terminates a restarted container', () => {
    const never = { ...PROBE, asks: [{ command: ['PING'], wants: ['nothing that it says'] }], failures: 3 };
    const topology = pods({}, {});
    const run = runFault(
      { do: 'kill', target: 'redis-replica-1' },
      {
        ...topology,
        processes: topology.processes.map((process) =>
          process.name === 'redis-replica-1' ? { ...process, probes: { startup: never } } : process,
        ),
      },
    );
    // Containers present from the start skip the probe. Three failures take 1.5 s, plus up to 0.5 s of offset.
    expect(run.between(0, FAULT_MS, 'exit')).toEqual([]);
    const [ended = 0] = run.between(FAULT_MS, END_MS, 'exit').map(({ at }) => at / 1000 - FAULT_MS);
    expect(ended).toBeGreaterThanOrEqual(1500);
    expect(ended).toBeLessThan(2200);
  });
});
