/**
 * Redis 6.2 replicates a TTL as a duration, but converts it to an absolute time for the append-only file, so that
 * loading the file does not extend it. RESTORE is an exception: it keeps its duration.
 * Source: feedAppendOnlyFile in aof.c of Redis 6.2, for behaviour.
 */
import { type Bytes, bytes, lower } from '../core/bytes.ts';
import { parseInt64 } from '../core/integers.ts';
import { MS_PER_SECOND } from '../core/units.ts';

const PEXPIREAT = bytes('PEXPIREAT');
const PXAT = bytes('PXAT');

/** Returns the command as the AOF stores it, with a relative expiry converted to an absolute time from `nowMs`. */
export const withAbsoluteExpiry = (argv: readonly Bytes[], nowMs: number): readonly Bytes[] => {
  const [name, key, third, option, duration] = argv;
  if (name === undefined || key === undefined || third === undefined) return argv;
  const time = (value: Bytes, unitMs: number, fromMs: number): Bytes =>
    bytes(String((parseInt64(value) ?? 0n) * BigInt(unitMs) + BigInt(fromMs)));
  switch (lower(name) as string) {
    case 'expire':
      return [PEXPIREAT, key, time(third, MS_PER_SECOND, nowMs)];
    case 'pexpire':
      return [PEXPIREAT, key, time(third, 1, nowMs)];
    case 'expireat':
      return [PEXPIREAT, key, time(third, MS_PER_SECOND, 0)];
    case 'set':
      return option !== undefined && duration !== undefined && lower(option) === 'px'
        ? [name, key, third, PXAT, time(duration, 1, nowMs)]
        : argv;
    default:
      return argv;
  }
};
