/**
 * The hash of any data that can be sent to a worker.
 *
 * JSON would confuse values such as `Infinity` and `null`. V8's own format has several encodings of one value.
 */
import { createHash } from 'node:crypto';
import { serialize } from 'node:v8';

const textOf = (value: unknown): string => {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
  if (Array.isArray(value)) return `[${Array.from(value, textOf).join()}]`;
  const kind = Object.prototype.toString.call(value);
  // The order of the fields counts, because a run may iterate over them.
  if (kind === '[object Object]') return `{${textOf(Object.entries(value))}}`;
  return kind + textOf(value instanceof Map || value instanceof Set ? [...value] : serialize(value).toString('hex'));
};

/** Returns 64 hex digits. */
export const keyOf = (value: unknown): string => createHash('sha256').update(textOf(value)).digest('hex');
