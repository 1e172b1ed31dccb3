/**
 * Why a replica does not take over from its failed primary although it should: a line in the log, which operators
 * search for. The same reason is given once in five minutes, and none while the primary's failure is so new that all
 * this is ordinary.
 * Source: clusterLogCantFailover in cluster.c of Redis 7.0.
 */
import type { ClusterState } from './clusterState.ts';

export type Standstill = 'data too old' | 'waits to start' | 'expired' | 'waits for votes';

/** Redis's words: people and programs look for them. */
const TEXTS: Readonly<Record<Standstill, string>> = {
  'data too old':
    "Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' configuration option.",
  'waits to start': 'Waiting the delay before I can start a new failover.',
  expired: 'Failover attempt expired.',
  'waits for votes': 'Waiting for votes, but majority still not reached.',
};

const REPEAT_SECONDS = 5 * 60;
/** After the node timeout: an election that goes well takes no longer. */
const ORDINARY_MS = 5000;

export const logStandstill = (state: ClusterState, reason: Standstill): void => {
  const {
    standstill,
    nowMs,
    myself: { primary },
    services: { host },
  } = state;
  const seconds = Math.floor(nowMs / 1000);
  if (reason === standstill.reason && seconds - standstill.loggedSeconds < REPEAT_SECONDS) return;
  standstill.reason = reason;
  if (primary?.isFail === true && nowMs - primary.failMs < state.nodeTimeoutMs + ORDINARY_MS) return;
  standstill.loggedSeconds = seconds;
  host.log('warning', `Currently unable to failover: ${TEXTS[reason]}`);
};
