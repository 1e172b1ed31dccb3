/** The text form of scores in snapshots and listpacks. Source: zzlInsertAt of Redis 7.0. */
import type { Bytes } from '../core/bytes.ts';
import { parseSafeInteger } from '../core/integers.ts';
import { doubleText } from '../protocol/decimalText.ts';

/** Half of the largest 64-bit integer. Greater scores are not stored as integers. */
const INTEGER_SCORE_MAX = 4611686018427387904;

/** Formats a score as it is stored, which ZSCAN exposes. Whole numbers are stored as integers. */
export const storedScoreText = (score: number): string =>
  Number.isInteger(score) && Math.abs(score) <= INTEGER_SCORE_MAX ? BigInt(score).toString() : doubleText(score);

/** Parses a stored score. Returns NaN if the text is not a number. */
export const scoreOf = (text: Bytes): number => {
  const whole = parseSafeInteger(text);
  if (whole !== null) return whole;
  if (/^[-+]?[0-9.]+(?:[eE][-+]?[0-9]+)?$/.test(text)) return Number(text);
  if (!/^[-+]?inf(?:inity)?$/i.test(text)) return NaN;
  return text.startsWith('-') ? -Infinity : Infinity;
};
