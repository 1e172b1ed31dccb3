/**
 * Hashes any data that can be sent to a worker.
 *
 * The encoding is custom: JSON confuses values such as `Infinity` and `null`, and V8's format has several encodings of
 * one value.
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

/** Returns the SHA-256 hash of a value as 64 hex digits. */
export const keyOf = (value: unknown): string => createHash('sha256').update(textOf(value)).digest('hex');
