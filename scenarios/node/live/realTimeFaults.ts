/** Adapts the faults of a sweep to the real clock, for the control API and for `faultline sweep`. */
import { keySlot } from '../../../engine/index.ts';
import { type PlannedOutage, comesAfterBody } from '../sweep/outages.ts';
import { type Remark, notTried } from '../sweep/remarks.ts';
import type { Round } from '../sweep/round.ts';
import { outageText } from '../sweep/sweepText.ts';

/** A delay takes real time here, so the default has no long one. */
export const REAL_LENGTHS_MS: readonly number[] = [200, 3000];
/** Many clients reconnect only at their next command, so waiting for that would make each round slow. */
export const REAL_RECONNECT_MS_MAX = 500;
/** A client sits out a restart in real time. Skipping a long one would only put the servers' clocks ahead of its own. */
const RESTART_MS = 2000;
const OTHER_SLOTS = 'an outage that may have missed its shard, since the keys change between rounds (use fixed keys)';

/**
 * Shortens a restart, and lets the longer outages last until their round ends. The servers' time cannot be skipped while
 * the caller's code runs, so a silent primary is replaced before that.
 */
export const inRealTime = ({ forMs, ...outage }: PlannedOutage): PlannedOutage => ({
  ...outage,
  ...(forMs !== undefined && !comesAfterBody(outage) && { forMs: RESTART_MS }),
  ...(outage.fault === 'silent' && { isBefore: true }),
});

/** Both restarts have the same length here, so the name says which is over before the call. */
export const realOutageName = (outage: PlannedOutage): string =>
  `${outageText(outage)}${outage.fault === 'restarted' && outage.isBefore ? ', earlier' : ''}`;

/** An outage of one shard is aimed at the first round's key, and a real client's random keys do not repeat. */
export const missedShard = ({ outage, own, world }: Round): readonly Remark[] => {
  if (outage === null || outage.key === null || !['demoted', 'silent', 'resharded'].includes(outage.fault)) return [];
  const slots = new Set(own.flatMap(({ subjects }) => subjects.flatMap(({ keys }) => keys.map((key) => keySlot(key)))));
  const isCluster = world.groups.of(outage.primary).topology.cluster !== undefined;
  return isCluster && slots.size > 0 && !slots.has(keySlot(outage.key)) ? [notTried(OTHER_SLOTS)] : [];
};
