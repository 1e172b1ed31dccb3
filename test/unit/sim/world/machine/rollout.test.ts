/** Tests update strategies and grace periods: the order and times in which pods start and stop. */
import { describe, expect, test } from 'vitest';
import { appendOnly, primaryWithReplicas } from '../../../../../scenarios/catalog/persistence/deployment.ts';
import type { PlanEntry, PodUpdate, ProcessSpec, Topology } from '../../../../../sim/index.ts';
import { withSuccessors } from '../../../../../sim/model/topology/sparePods.ts';
import { validateTopology } from '../../../../../sim/model/topology/validateTopology.ts';
import { type FaultRun, FAULT_MS, runFault } from '../../../../support/sim/faultWorld.ts';

/** Returns a topology with the first `count` servers of a primary and its replicas, run as containers. */
const containers = (count: number, process: Partial<ProcessSpec> = {}): Topology => {
  const { machines, processes, ...rest } = primaryWithReplicas(appendOnly('always'));
  return {
    ...rest,
    machines: machines.slice(0, count),
    processes: processes.slice(0, count).map((one) => ({ ...one, restart: 'always', isContainer: true, ...process })),
  };
};

const set = (count: number, update: PodUpdate, process: Partial<ProcessSpec> = {}): Topology => {
  const topology = containers(count, process);
  return {
    ...topology,
    machines: topology.machines.map((machine) => ({ ...machine, pod: { set: 'redis', graceMs: 3000, update } })),
  };
};

const UPDATE = { do: 'rollingUpdate', target: 'redis-main', with: { startMs: 500 } } as const;

/** Returns the starts, exits and kills of servers, timed in seconds after the plan step and rounded down to 0.5 s. */
const eventsOf = ({ records }: FaultRun): readonly string[] =>
  records
    .filter(({ at, kind }) => at >= FAULT_MS * 1000 && ['start', 'exit', 'kill'].includes(kind))
    .filter(({ node }) => /^redis-[^/]+$/.test(node))
    .map(({ at, kind, node }) => `${Math.floor(at / 500_000) / 2 - FAULT_MS / 1000} ${kind} ${node.slice(6)}`);

describe('a StatefulSet', () => {
  test('a StatefulSet update does not replace pods with ordinals below its partition', () => {
    const run = runFault(UPDATE, set(3, { strategy: 'rolling', partition: 2 }));
    expect(eventsOf(run)).toEqual(['0 exit replica-2', '0.5 start replica-2']);
    expect(run.strike.outcome).toMatch(/^1 pod replaced/);
  });

  test('a StatefulSet update continues only once the new pod has been ready for minReadyMs', () => {
    const run = runFault(UPDATE, set(3, { strategy: 'rolling', partition: 1, minReadyMs: 3000 }));
    expect(eventsOf(run)).toEqual([
      '0 exit replica-2',
      '0.5 start replica-2',
      '3.5 exit replica-1',
      '4 start replica-1',
    ]);
  });

  test.each<PodUpdate>([{ strategy: 'onDelete' }, { strategy: 'rolling', partition: 3 }])(
    'an update that replaces no pod leaves downtime unmeasured: %o',
    (update) => {
      const run = runFault(UPDATE, set(3, update));
      expect(eventsOf(run)).toEqual([]);
      expect(run.strike.outcome).toMatch(/^no pod was replaced/);
      expect(run.report.outcome?.availability.downtime.measured).toBe(false);
    },
  );
});

describe('a Deployment', () => {
  test('a Deployment with the Recreate strategy starts no pod until all old pods have stopped', () => {
    const pause = { when: { atMs: FAULT_MS - 100 }, do: 'pause', target: 'redis-replica-1', forMs: 5000 };
    const run = runFault([{ when: { atMs: FAULT_MS }, ...UPDATE }, pause], set(2, { strategy: 'recreate' }));
    expect(eventsOf(run).slice(-2)).toEqual(['3.5 start main', '3.5 start replica-1']);
    expect(eventsOf(run)).toContain('3 kill replica-1');
    expect(run.strike.outcome).toBe('2 pods replaced after 3.5 s');
  });

  test('a Deployment without a surge replaces up to maxUnavailable pods at a time', () => {
    const run = runFault(UPDATE, set(3, { strategy: 'rolling', unavailableMax: 2, minReadyMs: 2000 }));
    expect(eventsOf(run).slice(0, 4).toSorted()).toEqual([
      '0 exit replica-1',
      '0 exit replica-2',
      '0.5 start replica-1',
      '0.5 start replica-2',
    ]);
    // The primary gets SIGTERM at 2.5 s, and waits for its replicas for the whole grace period.
    expect(eventsOf(run)[4]).toBe('5.5 kill main');
    expect(run.strike.outcome).toMatch(/^3 pods replaced/);
  });

  const SURGE: PodUpdate = { strategy: 'rolling', surgeMax: 1, minReadyMs: 2000 };

  test('a surge update briefly runs two primaries, causes no outage, and leaves an empty server', () => {
    const run = runFault(UPDATE, set(1, SURGE, { persistentData: false }));
    expect(eventsOf(run)).toEqual(['0.5 start main-new', '3 exit main']);
    const { ledger, unavailableMs, failures, nodes } = run.report;
    expect(failures).toEqual([]);
    expect(unavailableMs).toBeLessThan(300);
    expect(ledger.lostWrites[0]).toMatchObject({ cause: 'held only by an old pod that a new one replaced' });
    expect(ledger.lostWrites[0]?.acknowledgedMs).toBeLessThan(1000);
    expect(nodes.map(({ name, state }) => `${name} ${state}`)).toEqual(['redis-main dead', 'redis-main-new running']);
  });

  test('when old and new pods overlap on one volume, writes to the old pod after the new pod starts are lost', () => {
    const { ledger, failures } = runFault(UPDATE, set(1, SURGE, { persistentData: true })).report;
    expect(failures).toEqual([]);
    const times = ledger.lostWrites.map(({ acknowledgedMs }) => acknowledgedMs - FAULT_MS);
    expect(Math.min(...times)).toBeGreaterThan(490);
    expect(Math.max(...times)).toBeGreaterThan(2900);
    expect(ledger.lostWrites[0]?.chain[0]?.rulePhrase?.code).toBe('rule.volumeShared');
  });

  test('a Deployment update respects both maxSurge and maxUnavailable', () => {
    const run = runFault(UPDATE, set(3, { ...SURGE, minReadyMs: 1000 }));
    expect(eventsOf(run)).toEqual([
      '0.5 start replica-2-new',
      '2 exit replica-2',
      '2.5 start replica-1-new',
      '4 exit replica-1',
      '4.5 start main-new',
      '6 exit main',
    ]);
    expect(run.report.failures).toEqual([]);
  });

  test('a surge update keeps the old pod while the new pod is not ready', () => {
    const readiness = {
      asks: [{ command: ['DBSIZE'], wants: ['never'] }],
      delayMs: 0,
      everyMs: 1000,
      timeoutMs: 500,
      failures: 1000,
      successes: 1,
    };
    const run = runFault(UPDATE, set(1, SURGE, { probes: { readiness } }));
    expect(eventsOf(run)).toEqual(['0.5 start main-new']);
    expect(run.strike.outcome).toBe('0 pods replaced; waiting for redis-main');
    expect(run.report.ledger.lost).toBe(0);
  });

  test('a Deployment with maxSurge replaces its pod correctly in two consecutive rolling updates', () => {
    const topology = set(1, SURGE, { persistentData: true });
    const twice = [0, 4000].map((afterMs): PlanEntry => ({ when: { atMs: FAULT_MS + afterMs }, ...UPDATE }));
    const run = runFault(twice, topology);
    expect(eventsOf(run)).toEqual(['0.5 start main-new', '3 exit main', '4.5 start main', '7 exit main-new']);
    expect(run.report.failures).toEqual([]);
    const expanded = withSuccessors(topology, () => true);
    expect(withSuccessors(expanded, () => true)).toBe(expanded);
    expect(validateTopology(JSON.parse(JSON.stringify(expanded)), 'topology')).toMatchObject(expanded);
  });
});

describe('the grace period of a server that does not react to SIGTERM', () => {
  const killOf = (step: Omit<PlanEntry, 'when'>, topology: Topology): string | undefined =>
    eventsOf(
      runFault(
        [
          { when: { atMs: FAULT_MS }, target: 'redis-main', ...step },
          { when: { atMs: FAULT_MS - 100 }, do: 'pause', target: 'redis-main', forMs: 6000 },
        ],
        topology,
      ),
    )[0];

  test.each([{ do: 'terminate' }, { do: 'recreate' }, { do: 'upgrade', with: { to: 'redis-8.2' } }])(
    "$do kills an unresponsive server after its container's grace period",
    (step) => expect(killOf(step, containers(1, { graceMs: 1500 }))).toBe('1.5 kill main'),
  );

  test("a plan step's graceMs overrides the container's grace period", () =>
    expect(killOf({ do: 'recreate', with: { graceMs: 500 } }, containers(1, { graceMs: 1500 }))).toBe('0.5 kill main'));

  test("deletePod kills an unresponsive server after the pod's grace period, without probes or hooks", () =>
    expect(killOf({ do: 'deletePod' }, set(1, { strategy: 'rolling' }))).toBe('3 kill main'));
});
