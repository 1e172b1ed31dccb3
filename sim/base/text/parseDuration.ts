/** Reads the durations that users write in flags, requirements, matchers and searches. */
import { MICROS_PER_MS, MS_PER_MINUTE, MS_PER_SECOND } from '../../../engine/core/units.ts';

const MS_PER: Readonly<Record<string, number>> = {
  ms: 1,
  s: MS_PER_SECOND,
  m: MS_PER_MINUTE,
  h: 60 * MS_PER_MINUTE,
  d: 24 * 60 * MS_PER_MINUTE,
};

/** Returns the milliseconds of a duration such as `500ms`, `1.5s`, `2m`, `1h` or `1d`, or null for any other text. */
export const parseDuration = (text: string): number | null => {
  const [, amount, unit = ''] = /^(\d{1,9}(?:\.\d+)?)\s*(ms|[smhd])$/.exec(text.toLowerCase()) ?? [];
  if (amount === undefined) return null;
  return Math.floor(Number(amount) * (MS_PER[unit] ?? 1) * MICROS_PER_MS + 0.5) / MICROS_PER_MS;
};
