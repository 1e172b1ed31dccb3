/**
 * Cluster elections. The replica of a failed primary waits (see `electionDelay.ts`), requests votes, and takes over
 * once a majority of the primaries has voted for it. Each primary votes at most once per epoch.
 * Source: clusterHandleSlaveFailover, clusterSendFailoverAuthIfNeeded,
 * clusterFailoverReplaceYourMaster in cluster.c of Redis 7.0.
 */
import { bytes } from '../core/bytes.ts';
import { type MarkName, mark } from '../core/marks.ts';
import { CLUSTER_BY_HAND } from '../core/notes.ts';
import { type BusMessage, MESSAGE_FLAG } from './busMessage.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { isBestReplica, rescheduleElection, scheduleElection } from './electionDelay.ts';
import { adoptLoadedSlots } from './loadedSlots.ts';
import { resetManualFailover } from './manualFailover.ts';
import { broadcastAuthRequest, broadcastPong, sendUpdate, sendVote } from './messenger.ts';
import { firstStaleClaim, noteEpochs } from './slotConfiguration.ts';
import { logCantFailover } from './logCantFailover.ts';

const AUTH_TIMEOUTS = 2;
const AUTH_MS_MIN = 2000;
/** The delay before a failed election is retried, as a multiple of the election timeout. */
const RETRY_WINDOWS = 2;
const VOTE_TIMEOUTS = 2;

/** Advances this replica's failover. Called at every tick, and after changes that may affect the election. */
export const handleReplicaFailover = (state: ClusterState): void => {
  const {
    election,
    myself,
    services: { host, settings, bugs },
  } = state;
  state.mustHandleFailover = false;
  const primary = myself.primary;
  const manual = state.manualFailover?.canStart === true;
  if (
    myself.isPrimary ||
    primary === null ||
    (primary.slots.count === 0 && !state.behaviour.failsOverEmptyShard) ||
    (!primary.isFail && !manual) ||
    (settings.flag('cluster-replica-no-failover') && !manual)
  ) {
    state.cantFailover.reason = null;
    return;
  }
  if (!manual && isDataTooOld(state)) {
    logCantFailover(state, 'data too old');
    return;
  }
  const windowMs = Math.max(state.nodeTimeoutMs * AUTH_TIMEOUTS, AUTH_MS_MIN);
  const now = state.nowMs;
  const ageMs = now - election.timeMs;
  if (ageMs > windowMs * RETRY_WINDOWS) {
    if (election.wasSent && election.votes < state.neededQuorum) mark(host, 'clusterElectionLost');
    scheduleElection(state);
    // If the election has no delay, Valkey requests votes immediately instead of on the next call of this function.
    if (state.behaviour.restartsManualElection && election.timeMs === now) requestVotes(state, primary);
    return;
  }
  if (!election.wasSent && state.manualFailover === null) rescheduleElection(state);
  if (state.nowMs < election.timeMs || ageMs > windowMs) {
    logCantFailover(state, state.nowMs < election.timeMs ? 'waits to start' : 'expired');
    return;
  }
  if (!election.wasSent) {
    requestVotes(state, primary);
    return;
  }
  if (election.votes < (bugs.electsWithOneVote ? 1 : state.neededQuorum)) {
    logCantFailover(state, 'waits for votes');
    return;
  }
  host.log('warning', "Failover election won: I'm the new master.");
  if (myself.configEpoch < election.epoch) {
    myself.configEpoch = election.epoch;
    host.log('warning', `configEpoch set to ${myself.configEpoch} after successful failover`);
  }
  host.note({
    kind: 'leader',
    name: primary.name,
    epoch: election.epoch,
    leader: myself.name,
    votes: election.votes,
    known: state.size,
    quorum: state.neededQuorum,
    isForced: false,
    because: [host.cause()],
  });
  replacePrimary(state);
};

/** Whether this replica has been out of contact with its primary for too long to take over. */
const isDataTooOld = (state: ClusterState): boolean => {
  const { settings } = state.services;
  const factor = settings.number('cluster-replica-validity-factor');
  if (factor === 0 || state.services.bugs.validityIgnored) return false;
  const timeoutMs = state.nodeTimeoutMs;
  const ageMs = state.services.dataAgeMs();
  const lateMs = ageMs > timeoutMs ? ageMs - timeoutMs : ageMs;
  const isTooOld = lateMs > settings.number('repl-ping-replica-period') * 1000 + timeoutMs * factor;
  if (isTooOld) mark(state.services.host, 'clusterDataTooOld');
  return isTooOld;
};

const requestVotes = (state: ClusterState, primary: ClusterNode): void => {
  const {
    election,
    services: { host },
  } = state;
  state.currentEpoch++;
  election.epoch = state.currentEpoch;
  election.wasSent = true;
  noteEpochs(state);
  host.log('warning', `Starting a failover election for epoch ${election.epoch}.`);
  host.note({
    kind: 'cluster',
    event: 'election',
    node: primary.name,
    detail: state.manualFailover === null ? `rank ${election.rank}` : CLUSTER_BY_HAND,
    epoch: election.epoch,
    because: [state.manualFailover?.cause ?? primary.failCause],
  });
  broadcastAuthRequest(state, state.manualFailover !== null || isBestReplica(state));
  state.saveDurably();
  state.mustUpdate = true;
};

/** Promotes this replica, and takes over all slots of its former primary. */
export const replacePrimary = (state: ClusterState): void => {
  const { myself, services } = state;
  const old = myself.primary;
  if (myself.isPrimary || old === null) return;
  state.setAsPrimary(myself);
  services.promote();
  state.moveSlotsOf(old, myself);
  noteEpochs(state);
  state.mustUpdate = true;
  state.saveDurably();
  broadcastPong(state, 'all');
  resetManualFailover(state);
  if (state.behaviour.deletesForeignKeysWhenPromoted) adoptLoadedSlots(state);
  if (state.behaviour.restartsManualElection) state.election.timeMs = 0;
};

/**
 * Resets this replica's election if another node's `configEpoch` has reached the election's epoch, because the election
 * can then no longer be won.
 */
export const abandonLostElection = (state: ClusterState, configEpoch: number): void => {
  const { election } = state;
  if (!state.behaviour.retriesLostElection || election.timeMs === 0 || !election.wasSent) return;
  if (configEpoch < election.epoch) return;
  state.services.host.log(
    'warning',
    `Failover election in progress for epoch ${election.epoch}, but received a claim with an equal or higher epoch ` +
      `${configEpoch}. Resetting the election since we cannot win an election in the past.`,
  );
  election.timeMs = 0;
  state.mustHandleFailover = true;
};

/** Handles a replica's vote request, and grants the vote if every condition is met. */
export const handleVoteRequest = (state: ClusterState, candidate: ClusterNode, { header }: BusMessage): void => {
  const {
    myself,
    behaviour,
    services: { host, bugs },
  } = state;
  if (!myself.isVoter) return;
  const primary = candidate.primary;
  const isForced = (header.messageFlags & MESSAGE_FLAG.forceAck) !== 0;
  const deny = (why: string, reached?: MarkName): void => {
    host.log('warning', `Failover auth denied to ${candidate.name}: ${why}`);
    host.obstacle?.({ kind: 'voteDenied', instance: bytes(`${candidate.ip}:${candidate.port}`), reason: why });
    if (reached !== undefined) mark(host, reached);
  };
  const pauses = !behaviour.votesWithoutPause && !bugs.clusterVotesTwice;
  if (behaviour.votesOnceSettled && !state.isSettled) deny('it is not safe to vote in this moment');
  else if (header.currentEpoch < state.currentEpoch) {
    deny(`reqEpoch (${header.currentEpoch}) < curEpoch(${state.currentEpoch})`, 'clusterVoteRefusedOldEpoch');
  } else if (state.lastVoteEpoch === state.currentEpoch && !bugs.clusterVotesTwice) {
    deny(`already voted for epoch ${state.currentEpoch}`, 'clusterVoteRefusedTwice');
  } else if (candidate.isPrimary) deny('it is a master node');
  else if (primary === null) deny("I don't know its master");
  else if (!primary.isFail && !isForced) deny('its master is up', 'clusterVoteRefusedPrimaryUp');
  else if (state.nowMs - primary.votedMs < state.nodeTimeoutMs * VOTE_TIMEOUTS && pauses) {
    deny(
      `can't vote about this master before ${state.nodeTimeoutMs * VOTE_TIMEOUTS - (state.nowMs - primary.votedMs)} milliseconds`,
      'clusterVoteRefusedTooSoon',
    );
  } else {
    const newer = firstStaleClaim(state, header.slots, header.configEpoch);
    if (newer !== null) {
      deny(
        `slot ${newer} epoch (${state.owners.at(newer)?.configEpoch ?? 0}) > reqEpoch (${header.configEpoch})`,
        'clusterVoteRefusedStaleSlots',
      );
      const owner = state.claimantOf(newer);
      if (behaviour.correctsCandidates && owner !== null) sendUpdate(state, candidate.link, owner);
      return;
    }
    primary.votedMs = state.nowMs;
    state.lastVoteEpoch = state.currentEpoch;
    state.saveDurably();
    sendVote(state, candidate);
    host.log('warning', `Failover auth granted to ${candidate.name} for epoch ${state.currentEpoch}`);
    host.note({
      kind: 'vote',
      name: primary.name,
      epoch: state.currentEpoch,
      voter: myself.name,
      candidate: candidate.name,
      because: [host.cause()],
    });
  }
};
