/** Detects a nearly full heap before V8 aborts the process. */
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import { BYTES_PER_MIB } from '../../../engine/core/units.ts';

/** The fraction of the heap limit above which V8 may abort the process at any time. */
const HEAP_SHARE_MAX = 0.9;
/** The part of the heap limit that V8 reserves for the young generation. */
const YOUNG_BYTES = 48 * BYTES_PER_MIB;

/** The heap limit in MB if it is nearly reached; otherwise null. */
export const fullHeapMb = (): number | null => {
  const limit = getHeapStatistics().heap_size_limit - YOUNG_BYTES;
  const used = getHeapSpaceStatistics().reduce(
    (sum, { space_name: name, space_used_size: bytes }) => sum + (name.startsWith('new') ? 0 : bytes),
    0,
  );
  return used < limit * HEAP_SHARE_MAX ? null : Math.round(limit / BYTES_PER_MIB);
};
