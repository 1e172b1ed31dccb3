/**
 * Selects the replica to promote: it must be healthy; then priority, offset and run ID decide.
 * Source: sentinelSelectSlave, compareSlavesForPromotion in sentinel.c of Redis 7.0.
 */
import { compare, lower } from '../core/bytes.ts';
import type { Unfitness } from '../core/obstacles.ts';
import type { WatchedPrimary, WatchedReplica } from './instance.ts';
import type { Sentinel } from './sentinel.ts';

/** The maximum age of a candidate replica's last valid reply, in ping periods. */
const AVAILABLE_PING_PERIODS = 5;
/**
 * The maximum age of a candidate's last INFO, in INFO periods. `INFO_PING_PERIODS` applies while the primary is down.
 */
const INFO_PERIODS = 3;
const INFO_PING_PERIODS = 5;
/** How long a candidate's link may have been down before the primary's SDOWN, in `down-after-milliseconds` periods. */
const LINK_DOWN_AFTERS = 10;

/** Returns the best replica to promote, or null if none is suitable. */
export const selectReplica = (sentinel: Sentinel, primary: WatchedPrimary): WatchedReplica | null => {
  const replicas = [...primary.replicas.values()];
  const candidates = replicas.filter((replica) => unfitnessOf(sentinel, primary, replica) === null);
  for (const replica of candidates.length === 0 ? replicas : []) {
    const reason = unfitnessOf(sentinel, primary, replica) as Unfitness;
    sentinel.host.obstacle?.({ kind: 'unfit', instance: sentinel.formatEndpoint(replica.address), reason });
  }
  return candidates.sort(byPreference)[0] ?? null;
};

/** Returns why the replica cannot be promoted, or null if it can. */
const unfitnessOf = (sentinel: Sentinel, primary: WatchedPrimary, replica: WatchedReplica): Unfitness | null => {
  const now = sentinel.nowMs;
  const { ping, info } = sentinel.periods;
  const { isSdown, link, priority, infoMs, primaryLinkDownMs } = replica;
  const infoAgeMsMax = primary.isSdown ? ping * INFO_PING_PERIODS : info * INFO_PERIODS;
  const linkDownMsMax = (primary.isSdown ? now - primary.sdownSinceMs : 0) + primary.downAfterMs * LINK_DOWN_AFTERS;
  if (isSdown || link.isDisconnected || now - link.lastAvailableMs > ping * AVAILABLE_PING_PERIODS) return 'down';
  if (priority === 0 && !sentinel.services.bugs.promotesPriorityZero) return 'priority';
  if (now - infoMs > infoAgeMsMax) return 'noInfo';
  return primaryLinkDownMs > linkDownMsMax ? 'oldData' : null;
};

/** Lower priority first, then greater offset, then smaller run ID. Replicas without a run ID come last. */
const byPreference = (left: WatchedReplica, right: WatchedReplica): number => {
  if (left.priority !== right.priority) return left.priority - right.priority;
  if (left.replOffset !== right.replOffset) return right.replOffset - left.replOffset;
  if (left.runId === null || right.runId === null) return left.runId === right.runId ? 0 : left.runId === null ? 1 : -1;
  return compare(lower(left.runId), lower(right.runId));
};
