/**
 * Computes how many entries of a stream precede an ID, if that can be known, for a group's `entries-read` and `lag`.
 * Source: t_stream.c of Redis 7.0 (streamRangeHasTombstones, streamEstimateDistanceFromFirstEverEntry,
 * streamReplyWithCGLag) and of 7.2, for behaviour.
 */
import { ENTRIES_READ_UNKNOWN, type StreamGroup } from './streamGroup.ts';
import { type StreamId, type Wide, compareIds, difference, isZeroId, plusSigned } from './streamId.ts';
import type { StreamValue } from './streamValue.ts';
import type { Behaviour } from '../versions.ts';

/** Whether XDEL may have deleted entries from `start` on. The stream remembers only the highest deleted ID. */
const hasTombstonesFrom = (stream: Readonly<StreamValue>, start: StreamId): boolean => {
  const { maxDeletedId } = stream;
  if (stream.size === 0 || isZeroId(maxDeletedId) || compareIds(stream.firstId, maxDeletedId) > 0) return false;
  return compareIds(start, maxDeletedId) <= 0;
};

/** Returns how many entries were ever added up to an ID, or `ENTRIES_READ_UNKNOWN` if that cannot be determined. */
export const entriesUpTo = (stream: Readonly<StreamValue>, id: StreamId): Wide => {
  const { entriesAdded, size, firstId, lastId, maxDeletedId } = stream;
  if (entriesAdded === 0) return 0;
  const toLast = compareIds(id, lastId);
  if (size === 0 && toLast <= 0) return entriesAdded;
  if (toLast === 0) return entriesAdded;
  if (toLast > 0) return ENTRIES_READ_UNKNOWN;
  if (!isZeroId(maxDeletedId) && compareIds(maxDeletedId, firstId) >= 0) return ENTRIES_READ_UNKNOWN;
  const toFirst = compareIds(id, firstId);
  if (toFirst > 0) return ENTRIES_READ_UNKNOWN;
  return plusSigned(entriesAdded, toFirst < 0 ? -size : 1 - size);
};

/** Number of entries that the group has not read yet; null if it is unknown. */
export const lagOf = (
  stream: Readonly<StreamValue>,
  group: Readonly<StreamGroup>,
  { countsWhatIsLeft }: Behaviour,
): Wide | null => {
  const { size, firstId } = stream;
  if (stream.entriesAdded === 0 || (countsWhatIsLeft && size === 0)) return 0;
  if (countsWhatIsLeft && compareIds(group.lastId, firstId) < 0 && compareIds(stream.maxDeletedId, firstId) < 0)
    return size;
  if (group.entriesRead !== ENTRIES_READ_UNKNOWN && !hasTombstonesFrom(stream, group.lastId)) {
    return difference(group.entriesRead, stream.entriesAdded);
  }
  const read = entriesUpTo(stream, group.lastId);
  return read === ENTRIES_READ_UNKNOWN ? null : difference(read, stream.entriesAdded);
};

/** Updates a group's last ID and `entries-read` counter after it has read an entry. */
export const advance = (stream: Readonly<StreamValue>, group: StreamGroup, id: StreamId): void => {
  if (group.entriesRead !== ENTRIES_READ_UNKNOWN && !hasTombstonesFrom(stream, id)) {
    group.entriesRead = plusSigned(group.entriesRead, 1);
  } else if (stream.entriesAdded !== 0) group.entriesRead = entriesUpTo(stream, id);
  group.lastId = id;
};
