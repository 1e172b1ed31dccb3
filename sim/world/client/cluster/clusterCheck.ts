/**
 * Finds the problems that `redis-cli --cluster check` reports. They must be fixed before slots can be moved or nodes
 * added.
 * Source: clusterManagerCheckCluster in redis-cli.c of Redis 7.0, read for its behaviour.
 */
import { SLOTS } from '../../../../engine/index.ts';
import { type Phrase, phrase } from '../../../base/text/phrase.ts';
import type { AdminClusterView } from './clusterAdmin.ts';

/** Returns the slots that no reachable node claims. */
export const uncoveredSlots = ({ members }: AdminClusterView): readonly number[] => {
  const isCovered = new Uint8Array(SLOTS);
  for (const { slots } of members) for (const slot of slots) isCovered[slot] = 1;
  return Array.from({ length: SLOTS }, (_, slot) => slot).filter((slot) => isCovered[slot] === 0);
};

/** Returns the cluster's first problem (disagreement, open slots or uncovered slots), or null if it is healthy. */
export const clusterProblem = (picture: AdminClusterView): Phrase | null => {
  if (!picture.agrees) return phrase('admin.disagree');
  if (picture.members.some(({ importing, migrating }) => importing.size + migrating.size > 0))
    return phrase('admin.openSlots');
  const { length: count } = uncoveredSlots(picture);
  return count === 0 ? null : phrase('admin.uncovered', { count });
};
