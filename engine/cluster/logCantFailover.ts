/**
 * Logs why a replica cannot take over from its failed primary. The same reason is logged at most every five minutes,
 * and nothing is logged during the time that a normal failover takes.
 * Source: clusterLogCantFailover in cluster.c of Redis 7.0.
 */
import type { ClusterState } from './clusterState.ts';

export type CantFailoverReason = 'data too old' | 'waits to start' | 'expired' | 'waits for votes';

/** The exact log texts of Redis, which operators and tools search for. */
const TEXTS: Readonly<Record<CantFailoverReason, string>> = {
  'data too old':
    "Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' configuration option.",
  'waits to start': 'Waiting the delay before I can start a new failover.',
  expired: 'Failover attempt expired.',
  'waits for votes': 'Waiting for votes, but majority still not reached.',
};

const REPEAT_SECONDS = 5 * 60;
/** The time, in addition to the node timeout, within which a normal election finishes. */
const ORDINARY_MS = 5000;

export const logCantFailover = (state: ClusterState, reason: CantFailoverReason): void => {
  const {
    cantFailover,
    nowMs,
    myself: { primary },
    services: { host },
  } = state;
  const seconds = Math.floor(nowMs / 1000);
  if (reason === cantFailover.reason && seconds - cantFailover.loggedSeconds < REPEAT_SECONDS) return;
  cantFailover.reason = reason;
  if (primary?.isFail === true && nowMs - primary.failMs < state.nodeTimeoutMs + ORDINARY_MS) return;
  cantFailover.loggedSeconds = seconds;
  host.log('warning', `Currently unable to failover: ${TEXTS[reason]}`);
};
