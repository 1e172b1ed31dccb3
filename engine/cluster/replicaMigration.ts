/**
 * Replica migration: a primary without a working replica gets a replica from the primary that has the most.
 * Source: clusterHandleSlaveMigration in cluster.c of Redis 7.0.
 */
import { mark } from '../core/marks.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';

/** How long a primary must be orphaned before a replica migrates to it, since its own replica may return. */
const MIGRATION_DELAY_MS = 5000;

/**
 * Returns how many healthy replicas this node's primary has, if it can give one to a primary that has none. To give
 * one, it needs at least two, and no other primary may have more. Otherwise returns 0.
 */
export const donorReplicaCount = (state: ClusterState): number => {
  const { myself } = state;
  const own = myself.primary;
  if (myself.isPrimary || own === null || !isLivePrimary(own)) return 0;
  const ownReplicas = own.healthyReplicas;
  if (ownReplicas < 2) return 0;
  let hasOrphans = false;
  for (const node of state.allNodes) {
    if (!isLivePrimary(node)) continue;
    const replicas = node.healthyReplicas;
    if (replicas > ownReplicas) return 0;
    if (replicas === 0 && node.slots.count > 0 && node.mayGetReplicas) hasOrphans = true;
  }
  return hasOrphans ? ownReplicas : 0;
};

/** Whether the node is another primary with a known address that is not marked FAIL. */
const isLivePrimary = (node: ClusterNode): boolean =>
  !node.isMyself && !node.hasNoAddress && !node.isHandshake && node.isPrimary && !node.isFail;

export const migrateToOrphan = (state: ClusterState, replicasMax: number): void => {
  const {
    myself,
    services: { host, settings },
  } = state;
  const own = myself.primary;
  if (!state.isOk || own === null) return;
  if (
    own.replicas.filter((replica) => !replica.isFail && !replica.isPfail).length <=
    settings.number('cluster-migration-barrier')
  )
    return;
  const now = state.nowMs;
  let candidate: ClusterNode = myself;
  let target: ClusterNode | null = null;
  for (const node of state.nodes.values()) {
    const replicas = node.isPrimary ? node.healthyReplicas : 0;
    if (node.isPrimary && !node.isFail && node.mayGetReplicas && replicas === 0) {
      if (node.orphanedMs === 0) node.orphanedMs = now;
      if (target === null && node.slots.count > 0) target = node;
    } else node.orphanedMs = 0;
    if (!node.isPrimary || replicas !== replicasMax) continue;
    // As in Redis, failed replicas count too: while the replica with the smallest ID is down, none migrates.
    for (const replica of node.replicas) if (replica.name < candidate.name) candidate = replica;
  }
  // Only the replica with the smallest ID migrates, so that no two migrate at the same time.
  if (target === null || candidate !== myself || now - target.orphanedMs <= MIGRATION_DELAY_MS) return;
  host.log('warning', `Migrating to orphaned master ${target.name}`);
  mark(host, 'clusterReplicaMigrated');
  state.becomeReplicaOf(target);
};
