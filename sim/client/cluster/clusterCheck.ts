/**
 * What `redis-cli --cluster check` finds wrong. Slots are not moved, and nodes not added, before that is put right.
 * Source: clusterManagerCheckCluster in redis-cli.c of Redis 7.0, read for its behaviour.
 */
import { SLOTS } from '../../../engine/index.ts';
import { type Phrase, phrase } from '../../text/phrase.ts';
import type { ClusterPicture } from './clusterAdmin.ts';

/** Slots that no node which answers says it has. */
export const uncoveredSlots = ({ members }: ClusterPicture): readonly number[] => {
  const isCovered = new Uint8Array(SLOTS);
  for (const { slots } of members) for (const slot of slots) isCovered[slot] = 1;
  return Array.from({ length: SLOTS }, (_, slot) => slot).filter((slot) => isCovered[slot] === 0);
};

/** Null: the cluster is in order. */
export const clusterProblem = (picture: ClusterPicture): Phrase | null => {
  if (!picture.agrees) return phrase('admin.disagree');
  if (picture.members.some(({ importing, migrating }) => importing.size + migrating.size > 0))
    return phrase('admin.openSlots');
  const { length: count } = uncoveredSlots(picture);
  return count === 0 ? null : phrase('admin.uncovered', { count });
};
