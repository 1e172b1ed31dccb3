/** The basic deployments, with timeouts short enough for tests and demonstrations. */
import { MANAGED_DEFAULT } from '../../sim/model/topology/managed.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { clusterTopology, sentinelTopology, topologyOf } from './topologies.ts';

export const SHAPES = ['standalone', 'replication', 'sentinel', 'cluster', 'managed'] as const;

export type Shape = (typeof SHAPES)[number];

/** The value of `down-after-milliseconds` and `cluster-node-timeout` in the basic deployments. */
const DETECTION_MS = 2000;
const FAILOVER_TIMEOUT_MS = 5000;
/** Starts full syncs immediately. By default, Redis waits 5 s for further replicas. */
const DIRECTIVES: readonly (readonly string[])[] = [['repl-diskless-sync-delay', '0']];

export const isShape = (name: string): name is Shape => SHAPES.some((shape) => shape === name);

/** Options for a basic deployment. Options that do not apply to the chosen kind are ignored. */
export interface ShapeOptions {
  readonly primaries?: number;
  /** The number of replicas per primary. */
  readonly replicas?: number;
  readonly sentinels?: number;
  readonly quorum?: number;
  /** The failure detection time: `down-after-milliseconds` or `cluster-node-timeout`. */
  readonly detectionMs?: number;
  /** Further directives of every data node. */
  readonly directives?: readonly (readonly string[])[];
}

/**
 * Builds a basic deployment with data nodes `n1`, `n2`, … and sentinels `s1`, `s2`, …. Nothing is persisted, and only a
 * managed service restarts servers.
 */
export const shapeTopology = (shape: Shape, options: ShapeOptions = {}): Topology => {
  const {
    primaries = 3,
    replicas = shape === 'cluster' || shape === 'managed' ? 1 : 2,
    sentinels = 3,
    quorum = 2,
  } = options;
  const { detectionMs = DETECTION_MS } = options;
  const directives = [...DIRECTIVES, ...(options.directives ?? [])];
  if (shape === 'sentinel') {
    const timeouts = { downAfterMs: detectionMs, failoverTimeoutMs: FAILOVER_TIMEOUT_MS };
    return sentinelTopology({ name: shape, replicas, sentinels, quorum, placement: 'apart', directives, ...timeouts });
  }
  if (shape === 'cluster')
    return clusterTopology({ name: shape, primaries, replicasEach: replicas, nodeTimeoutMs: detectionMs, directives });
  const others = Array.from({ length: shape === 'standalone' ? 0 : replicas }, (_, index) => `n${index + 2}`);
  const topology = topologyOf(shape, [
    { name: 'n1', directives },
    ...others.map((name) => ({ name, follows: 'n1', directives })),
  ]);
  return shape === 'managed' ? { ...topology, managed: MANAGED_DEFAULT } : topology;
};
