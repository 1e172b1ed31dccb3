/**
 * CLUSTER FAILOVER: the primary pauses writes, and the replica catches up and requests votes. The votes are granted
 * even though the primary has not failed.
 * Source: resetManualFailover, manualFailoverCheckTimeout, clusterHandleManualFailover in cluster.c of Redis 7.0.
 */
import { mark } from '../core/marks.ts';
import type { BusLink } from './busLink.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { sendManualFailoverStart, sendPing } from './messenger.ts';

const MANUAL_FAILOVER_MS = 5000;
/** The length of the write pause, as a multiple of the manual failover timeout. */
const PAUSE_TIMES = 2;

const timeoutMs = ({ behaviour, services }: ClusterState): number =>
  behaviour.setsManualTimeout ? services.settings.number('cluster-manual-failover-timeout') : MANUAL_FAILOVER_MS;

/** Discards the previous election, in versions that do so. Redis 7.0 keeps its timer and votes. */
const discardElection = (state: ClusterState): void => {
  if (state.behaviour.restartsManualElection) state.election.timeMs = 0;
};

export const resetManualFailover = (state: ClusterState): void => {
  if ((state.manualFailover?.replica ?? null) !== null) state.services.pauseWrites(null);
  state.manualFailover = null;
};

/** Starts a manual failover on this replica. With `isForced` it does not contact the primary, which may be down. */
export const startManualFailover = (state: ClusterState, isForced: boolean): void => {
  resetManualFailover(state);
  const { host } = state.services;
  state.manualFailover = {
    endMs: state.nowMs + timeoutMs(state),
    replica: null,
    primaryOffset: -1,
    canStart: isForced,
    cause: host.cause(),
  };
  if (isForced) {
    host.log('warning', 'Forced failover user request accepted.');
    discardElection(state);
    state.mustHandleManualFailover = true;
    return;
  }
  host.log('warning', 'Manual failover user request accepted.');
  if (state.myself.primary !== null) sendManualFailoverStart(state, state.myself.primary);
};

/** Handles a replica's MFSTART message on the primary: pauses writes and sends the current offset. */
export const acceptManualFailover = (state: ClusterState, replica: ClusterNode, link: BusLink): void => {
  resetManualFailover(state);
  const now = state.nowMs;
  state.manualFailover = {
    endMs: now + timeoutMs(state),
    replica,
    primaryOffset: -1,
    canStart: false,
    cause: state.services.host.cause(),
  };
  state.services.pauseWrites(now + timeoutMs(state) * PAUSE_TIMES);
  state.services.host.log('warning', `Manual failover requested by replica ${replica.name}.`);
  // Send the offset over the link that the replica opened, because the outbound link may be down.
  sendPing(state, link, 'ping');
};

export const checkManualFailoverTimeout = (state: ClusterState): void => {
  if (state.manualFailover === null || state.manualFailover.endMs >= state.nowMs) return;
  state.services.host.log('warning', 'Manual failover timed out.');
  mark(state.services.host, 'clusterManualFailoverTimedOut');
  resetManualFailover(state);
};

/** Allows the election to start once this replica has reached the offset of its paused primary. */
export const handleManualFailover = (state: ClusterState): void => {
  const failover = state.manualFailover;
  state.mustHandleManualFailover = false;
  if (failover === null || failover.canStart || failover.primaryOffset === -1) return;
  if (failover.primaryOffset !== state.services.offset()) return;
  failover.canStart = true;
  discardElection(state);
  mark(state.services.host, 'clusterManualFailoverReady');
  state.mustHandleFailover = true;
  state.services.host.log('warning', 'All master replication stream processed, manual failover can start.');
};
