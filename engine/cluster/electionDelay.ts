/**
 * Computes when a replica starts its election: after replicas with more data, and after higher-ranked failed shards.
 * Source: clusterHandleSlaveFailover and clusterGetSlaveRank of Redis 7.0; clusterGetFailedPrimaryRank of Valkey 9.1.
 */
import { mark } from '../core/marks.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { broadcastPong } from './messenger.ts';

const STEP_MS_MAX = 500;
const STEPS_PER_NODE_TIMEOUT = 30;
const STEPS_PER_RANK = 2;
const EMPTY_REPLICA_MS = 500;

/** Returns the base unit of election delays: the time allowed for a FAIL message to reach every node. */
const stepMs = ({ behaviour, nodeTimeoutMs }: ClusterState): number =>
  behaviour.scalesElectionDelay
    ? Math.min(STEP_MS_MAX, Math.floor(nodeTimeoutMs / STEPS_PER_NODE_TIMEOUT))
    : STEP_MS_MAX;

/** Sets the time of a new election. */
export const scheduleElection = (state: ClusterState): void => {
  const {
    election,
    behaviour,
    nowMs,
    services: { host, random },
  } = state;
  const isManual = state.manualFailover !== null;
  const step = stepMs(state);
  const offset = state.services.offset();
  election.votes = 0;
  election.wasSent = false;
  election.rank = isManual ? 0 : rankOf(state);
  election.shardRank = isManual ? 0 : shardRankOf(state);
  election.timeMs =
    nowMs +
    (step === 0 ? 0 : random.below(step)) +
    step * (1 + election.rank * STEPS_PER_RANK + election.shardRank) +
    (behaviour.delaysEmptyReplica && offset === 0 ? EMPTY_REPLICA_MS : 0);
  if (isManual || isBestReplica(state)) {
    if (!isManual) host.log('notice', 'This is the best ranked replica and can initiate the election immediately.');
    election.timeMs = nowMs;
    state.mustHandleFailover = true;
  }
  const shardRank = behaviour.ranksFailedPrimaries ? `, primary rank #${election.shardRank}` : '';
  host.log(
    'warning',
    `Start of election delayed for ${election.timeMs - nowMs} milliseconds ` +
      `(rank #${election.rank}${shardRank}, offset ${offset}).`,
  );
  // Send our replication offset to the shard's other replicas, so that those with less data delay their elections.
  broadcastPong(state, 'siblings');
};

/** Adjusts the start time of a pending automatic election, if the ranks have changed since it was scheduled. */
export const rescheduleElection = (state: ClusterState): void => {
  const {
    election,
    services: { host },
  } = state;
  const rank = rankOf(state);
  if (rank > election.rank) {
    const addedMs = (rank - election.rank) * STEPS_PER_RANK * stepMs(state);
    election.timeMs += addedMs;
    election.rank = rank;
    mark(host, 'clusterElectionDelayedByRank');
    host.log('warning', `Replica rank updated to #${rank}, added ${addedMs} milliseconds of delay.`);
  }
  const shardRank = shardRankOf(state);
  if (shardRank !== election.shardRank) {
    const addedMs = (shardRank - election.shardRank) * stepMs(state);
    election.timeMs += addedMs;
    election.shardRank = shardRank;
    host.log('notice', `Failed primary rank updated to #${shardRank}, added ${addedMs} milliseconds of delay.`);
  }
  if (election.timeMs > state.nowMs && isBestReplica(state)) {
    election.timeMs = state.nowMs;
    host.log('notice', 'Myself become the best ranked replica, initiate the election immediately.');
  }
};

/**
 * Whether this replica may skip the election delay because it is certain to rank first. The rank is certain once every
 * other replica of the shard has reported the primary as failed, and so has sent its final offset.
 */
export const isBestReplica = ({ behaviour, election, myself, services }: ClusterState): boolean =>
  behaviour.electsBestAtOnce &&
  election.rank === 0 &&
  election.shardRank === 0 &&
  services.offset() !== 0 &&
  myself.primary?.replicas.every((replica) => replica === myself || replica.seesPrimaryFailed) === true;

/** Returns the number of sibling replicas that start their election before this replica. */
const rankOf = ({ myself, behaviour, services }: ClusterState): number => {
  const own = services.offset();
  const goesFirst = ({ offset, name }: ClusterNode): boolean =>
    offset > own || (behaviour.breaksRankTies && offset === own && name < myself.name);
  return (
    myself.primary?.replicas.filter((replica) => replica !== myself && !replica.neverFailsOver && goesFirst(replica))
      .length ?? 0
  );
};

/** How many shards with a smaller ID have a failed primary and can still replace it. */
const shardRankOf = (state: ClusterState): number => {
  if (!state.behaviour.ranksFailedPrimaries) return 0;
  const validMs = state.nodeTimeoutMs * state.services.settings.number('cluster-replica-validity-factor');
  return state.allNodes.filter(
    (node) =>
      node.isFail &&
      node.isVoter &&
      node.replicas.length > 0 &&
      (validMs === 0 || state.nowMs - node.failMs <= validMs) &&
      node.shard < state.myself.shard,
  ).length;
};
