/** Runs one cell of the Cluster availability table, in which primaries fail simultaneously or 40 s apart. */
import { type ClusterOutcome, type PlanEntry, type ResolvedScenario, observeCluster } from '../../../sim/index.ts';
import { at, kill } from '../../authoring/plan.ts';
import { clusterTopology } from '../../authoring/topologies.ts';
import type { ClusterCell } from './clusterCells.ts';

const CLUSTER_NODE_TIMEOUT_MS = 5000;

export interface ClusterCellRun extends ClusterOutcome {
  readonly seed: number;
}

/** The earliest fault time. It leaves room for the cluster to form, which takes about ten seconds. */
const FAULT_MS_MIN = 25_000;
const FAULT_MS_SPREAD = 5000;
const FAULT_MS_STEP = 3929;
/** The interval between successive failures: long enough for a failover and for FAIL to reach every node. */
const BETWEEN_MS = 40_000;
/** The time observed after the last failure. It allows two retries of a split vote, each after four node timeouts. */
const HORIZON_MS = 60_000;

const firstFaultMsOf = (seed: number): number => FAULT_MS_MIN + ((seed * FAULT_MS_STEP) % FAULT_MS_SPREAD);

const timesOf = ({ failed, order }: ClusterCell, seed: number): readonly number[] =>
  Array.from({ length: failed }, (_, index) => firstFaultMsOf(seed) + (order === 'at once' ? 0 : index * BETWEEN_MS));

/** The scenario that `runClusterCell` runs with this seed. */
export const scenarioOfClusterCell = (cell: ClusterCell, seed: number): ResolvedScenario =>
  clusterCellScenario(cell, timesOf(cell, seed));

export const runClusterCell = (cell: ClusterCell, seed: number): ClusterCellRun => {
  const [firstStrikeMs, times] = [firstFaultMsOf(seed), timesOf(cell, seed)];
  const lastStrikeMs = times.at(-1) ?? firstStrikeMs;
  return {
    seed,
    ...observeCluster(
      {
        scenario: clusterCellScenario(cell, times),
        firstStrikeMs,
        lastStrikeMs,
        horizonMs: HORIZON_MS,
        quietMs: 2 * CLUSTER_NODE_TIMEOUT_MS,
      },
      seed,
    ),
  };
};

/** Builds the scenario for a cell of the Cluster table, in a form that `faultline run` also accepts. */
const clusterCellScenario = (cell: ClusterCell, timesMs: readonly number[]): ResolvedScenario => ({
  name: `quorum/cluster-${cell.primaries}-${cell.replicas}-${cell.failed}-${cell.order.replaceAll(' ', '-')}`,
  teaches: `${cell.primaries} primaries with ${cell.replicas} replicas each: ${cell.failed} of them fail ${cell.order}`,
  topology: clusterTopology({
    primaries: cell.primaries,
    replicasEach: cell.replicas,
    nodeTimeoutMs: CLUSTER_NODE_TIMEOUT_MS,
    directives: [
      ['repl-diskless-sync-delay', '0'],
      ['cluster-require-full-coverage', cell.fullCoverage ? 'yes' : 'no'],
      ['cluster-allow-replica-migration', 'no'],
    ],
  }),
  workload: { clients: [], probes: [] },
  plan: timesMs.map((timeMs, index): PlanEntry => kill(at(timeMs), `n${index + 1}`)),
  durationMs: (timesMs.at(-1) ?? 0) + HORIZON_MS,
  settlingMs: 0,
  expects: { verdicts: {} },
});
