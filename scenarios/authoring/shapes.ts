/** The four basic deployments, with timeouts short enough for tests and demonstrations. */
import type { Topology } from '../../sim/topology/topology.ts';
import { clusterTopology, sentinelTopology, topologyOf } from './topologies.ts';

export const SHAPES = ['standalone', 'replication', 'sentinel', 'cluster'] as const;

export type Shape = (typeof SHAPES)[number];

/** `down-after-milliseconds` and `cluster-node-timeout`. */
const DETECTION_MS = 2000;
const FAILOVER_TIMEOUT_MS = 5000;
/** Redis would wait 5 s for further replicas before each full sync. */
const directives: readonly (readonly string[])[] = [['repl-diskless-sync-delay', '0']];

export const isShape = (name: string): name is Shape => SHAPES.some((shape) => shape === name);

/** Data nodes are named `n1`, `n2`, …, and sentinels `s1`, `s2`, …. Nothing is persisted or restarted. */
export const shapeTopology = (shape: Shape): Topology => {
  if (shape === 'sentinel') {
    const timeouts = { downAfterMs: DETECTION_MS, failoverTimeoutMs: FAILOVER_TIMEOUT_MS };
    return sentinelTopology({
      name: shape,
      replicas: 2,
      sentinels: 3,
      quorum: 2,
      placement: 'apart',
      directives,
      ...timeouts,
    });
  }
  if (shape === 'cluster')
    return clusterTopology({ name: shape, primaries: 3, replicasEach: 1, nodeTimeoutMs: DETECTION_MS, directives });
  const replicas = shape === 'standalone' ? [] : ['n2', 'n3'].map((name) => ({ name, follows: 'n1', directives }));
  return topologyOf(shape, [{ name: 'n1', directives }, ...replicas]);
};
