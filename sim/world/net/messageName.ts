/**
 * Names the content of a segment in a word or two, for traces and the timeline: `PING`, `PUBLISH __sentinel__:hello`,
 * `+PONG`, `-MOVED`, `bulk`, `bus`. Reads only the first bytes, and runs only if a trace is written.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';

/** Commands whose label includes their first argument, because the command name alone is not informative. */
const WITH_SUBCOMMAND: ReadonlySet<string> = new Set([
  'SENTINEL',
  'CLUSTER',
  'CONFIG',
  'CLIENT',
  'REPLCONF',
  'PUBLISH',
  'SUBSCRIBE',
  'SCRIPT',
  'DEBUG',
]);
/** The maximum length of a word in a label. Longer words are truncated. */
const WORD_MAX = 24;
const SIGNATURE_BUS = 'RCmb';

/** Returns a short label for a segment's content, or `''` if the segment is empty. */
export const messageName = (chunk: Bytes): string => {
  if (chunk.length === 0) return '';
  if (chunk.startsWith(SIGNATURE_BUS)) return 'bus';
  switch (chunk[0]) {
    case '*':
      return requestName(chunk);
    case '+':
    case '-':
      return chunk.slice(0, WORD_MAX).split(/[ \r]/, 1)[0] as string;
    case ':':
      return 'integer';
    case '$':
      return 'bulk';
    case '%':
      return 'map';
    case '_':
      return 'null';
    default:
      return 'bytes';
  }
};

/** The first word or two of an array of bulk strings; `array` if it holds anything else. */
const requestName = (chunk: Bytes): string => {
  const parts = chunk.slice(0, 128).split('\r\n');
  if (parts[1]?.[0] !== '$' || parts[2] === undefined) return 'array';
  const word = parts[2].slice(0, WORD_MAX).toUpperCase();
  if (!/^[A-Z_]+$/.test(word)) return 'array';
  const second = parts[4];
  return WITH_SUBCOMMAND.has(word) && second !== undefined ? `${word} ${second.slice(0, WORD_MAX)}` : word;
};
