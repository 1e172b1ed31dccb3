/**
 * fast-check arbitraries for deployments and plans (`faultline/arbitraries`), for custom property tests:
 *
 *     await fc.assert(fc.property(scenarios({ durationMs: 20_000 }), fc.nat(1000), (scenario, seed) =>
 *       runScenario(scenario, seed).ledger.bugs === 0), { numRuns: 20 });
 *
 * Every generated topology is valid, and its plan can be applied to it. fast-check shrinks topologies to fewer nodes,
 * and plans to fewer and earlier steps. The same fast-check seed gives the same scenario. Requires fast-check 4 or 5 to be
 * installed.
 */
import * as fc from 'fast-check';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { chaosOn } from '../authoring/chaosOn.ts';
import { clusterTopology, sentinelTopology, topologyOf } from '../authoring/topologies.ts';

/** Limits on the generated values. */
export const ARBITRARY_BOUNDS = {
  replicasMax: 3,
  sentinelsMax: 5,
  clusterPrimariesMax: 4,
  clusterReplicasMax: 2,
  entriesMax: 6,
  strikeMsMin: 5000,
} as const;

const persistence: fc.Arbitrary<readonly (readonly string[])[]> = fc.constantFrom(
  [['save', '']],
  [
    ['save', ''],
    ['appendonly', 'yes'],
  ],
  [
    ['save', ''],
    ['appendonly', 'yes'],
    ['appendfsync', 'always'],
  ],
);
const restart: fc.Arbitrary<'no' | 'always'> = fc.constantFrom('no', 'always');

/** Generates topologies with a primary, one or more replicas and no sentinels. */
export const replicationTopologies = (): fc.Arbitrary<Topology> =>
  fc
    .record({ replicas: fc.integer({ min: 1, max: ARBITRARY_BOUNDS.replicasMax }), directives: persistence })
    .map(({ replicas, directives }) =>
      topologyOf('a generated primary and its replicas', [
        { name: 'n1', directives },
        ...Array.from({ length: replicas }, (_, index) => ({ name: `n${index + 2}`, follows: 'n1', directives })),
      ]),
    );

/**
 * Generates topologies with a primary, replicas and sentinels. Each sentinel has its own machine, and the quorum is any
 * value that the sentinels can reach.
 */
export const sentinelTopologies = (): fc.Arbitrary<Topology> =>
  fc
    .record({
      replicas: fc.integer({ min: 1, max: ARBITRARY_BOUNDS.replicasMax }),
      restart,
      directives: persistence,
      watch: fc
        .integer({ min: 1, max: ARBITRARY_BOUNDS.sentinelsMax })
        .chain((sentinels) =>
          fc.record({ sentinels: fc.constant(sentinels), quorum: fc.integer({ min: 1, max: sentinels }) }),
        ),
    })
    .map(({ watch, ...rest }) =>
      sentinelTopology({ ...rest, ...watch, placement: 'apart', downAfterMs: 2000, failoverTimeoutMs: 10_000 }),
    );

/** Generates cluster topologies with three or more primaries and their replicas. */
export const clusterTopologies = (): fc.Arbitrary<Topology> =>
  fc
    .record({
      primaries: fc.integer({ min: 3, max: ARBITRARY_BOUNDS.clusterPrimariesMax }),
      replicasEach: fc.integer({ min: 1, max: ARBITRARY_BOUNDS.clusterReplicasMax }),
      restart,
      directives: persistence,
    })
    .map((plan) => clusterTopology({ ...plan, nodeTimeoutMs: 2000 }));

/** Generates replication, Sentinel and cluster topologies. */
export const topologies = (): fc.Arbitrary<Topology> =>
  fc.oneof(replicationTopologies(), sentinelTopologies(), clusterTopologies());

/** Generates plans of independently timed faults and restarts on the nodes of `topology`, within `durationMs`. */
export const plans = (topology: Topology, durationMs: number): fc.Arbitrary<readonly PlanEntry[]> => {
  const process = fc.constantFrom(...topology.processes.map(({ name }) => name));
  const machine = fc.constantFrom(...topology.machines.map(({ name }) => name));
  const when = fc
    .integer({ min: ARBITRARY_BOUNDS.strikeMsMin, max: Math.max(ARBITRARY_BOUNDS.strikeMsMin, durationMs) })
    .map((atMs) => ({ atMs }));
  const forMs = fc.integer({ min: 100, max: 10_000 });
  const entry: fc.Arbitrary<PlanEntry> = fc
    .oneof(
      fc.record({ when, do: fc.constant('kill'), target: process }),
      fc.record({ when, do: fc.constant('start'), target: process }),
      fc.record({ when, do: fc.constant('pause'), target: process, forMs }),
      fc.record({ when, do: fc.constant('power'), target: machine, forMs }),
      fc.record({
        when,
        do: fc.constant('lossy'),
        target: machine,
        forMs,
        with: fc.record({ percent: fc.integer({ min: 1, max: 90 }) }),
      }),
      fc.record({
        when,
        do: fc.constant('clog'),
        target: machine,
        forMs,
        with: fc.record({ delayMs: fc.integer({ min: 1, max: 3000 }) }),
      }),
      fc.record({
        when,
        do: fc.constant('clockJump'),
        target: machine,
        with: fc.record({ byMs: fc.integer({ min: -5000, max: 5000 }) }),
      }),
      fc.record({
        when,
        do: fc.constant('partition'),
        forMs,
        with: machine.map((alone) => ({
          groups: [[alone], topology.machines.map(({ name }) => name).filter((name) => name !== alone)],
        })),
      }),
    )
    .map((drawn): PlanEntry => ({ ...drawn, mayMiss: true }));
  return fc.array(entry, { maxLength: ARBITRARY_BOUNDS.entriesMax });
};

export interface ScenarioOptions {
  /** Length of the fault phase in simulated ms. Default: 30,000. */
  readonly durationMs?: number;
  /** The arbitrary that generates the topology. Default: any topology. */
  readonly topology?: fc.Arbitrary<Topology>;
}

/** Generates scenarios, each with a deployment, matching clients and a plan. */
export const scenarios = ({
  durationMs = 30_000,
  topology = topologies(),
}: ScenarioOptions = {}): fc.Arbitrary<ResolvedScenario> =>
  topology.chain((drawn) =>
    plans(drawn, durationMs).map((plan) => ({ ...chaosOn(drawn), plan, durationMs, expects: { verdicts: {} } })),
  );
