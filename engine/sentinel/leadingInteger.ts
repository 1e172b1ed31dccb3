/**
 * Numbers in `sentinel …` lines, read as Redis reads them: text after the digits is ignored, and no digits mean 0.
 * Source: the atoi and strtoull of sentinelHandleConfiguration in sentinel.c of Redis 7.0.
 */
import type { Bytes } from '../core/bytes.ts';

const leading = (text: Bytes): bigint => BigInt(/^[ \t\r\n]*\+?(-?[0-9]+)/.exec(text)?.[1] ?? '0');

/** Parses the leading integer of `text`, wrapped to 32 bits like a C int. */
export const leadingInt = (text: Bytes): number => Number(BigInt.asIntN(32, leading(text)));

/** Parses the leading integer of `text` as an epoch, clamped to the safe integers. Real epochs are never larger. */
export const leadingEpoch = (text: Bytes): number =>
  Math.max(0, Math.min(Number(leading(text)), Number.MAX_SAFE_INTEGER));
