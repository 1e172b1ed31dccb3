/**
 * Decides which values Redis would free in a background thread: values with many allocations. The engine only counts
 * them, for INFO.
 * Source: lazyfreeGetFreeEffort and freeObjAsync in lazyfree.c of Redis 7.0.
 */
import { HashValue } from './hashValue.ts';
import { ListValue } from './listValue.ts';
import { listNodes } from './memoryEstimate.ts';
import { radixNodes } from './radixNodes.ts';
import { SetValue } from './setValue.ts';
import { SortedSetValue } from './sortedSetValue.ts';
import { rawId } from './streamId.ts';
import type { StreamValue } from './streamValue.ts';
import type { Value } from './value.ts';

const ALLOCATIONS_MAX = 64;

const streamAllocations = (stream: StreamValue): number => {
  const [group] = stream.groups.values();
  return (
    radixNodes(stream.blocks.map(({ id }) => rawId(id))) +
    (group === undefined ? 0 : stream.groups.size * (1 + group.pending.size))
  );
};

const allocations = (value: Value): number => {
  if (typeof value === 'string') return 1;
  if (value instanceof ListValue) return listNodes(value);
  if (value instanceof SetValue) return value.encoding === 'hashtable' ? value.size : 1;
  if (value instanceof HashValue) return value.encoding === 'hashtable' ? value.size : 1;
  if (value instanceof SortedSetValue) return value.encoding === 'skiplist' ? value.size : 1;
  return streamAllocations(value);
};

export const isFreedLazily = (value: Value): boolean => allocations(value) > ALLOCATIONS_MAX;
