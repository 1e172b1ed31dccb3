/**
 * Parses the cursor and the options of SCAN, SSCAN, HSCAN and ZSCAN.
 * Source: scanGenericCommand in db.c of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import { type ErrorReply, NOT_AN_INTEGER, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { parseInt64 } from '../../core/integers.ts';
import { isKeyword } from '../arguments.ts';
import type { Call } from '../command.ts';
import { globMatch } from '../glob.ts';

const INVALID_CURSOR = error('ERR invalid cursor');

const COUNT_DEFAULT = 10;
/** The largest cursor that Redis accepts. */
const CURSOR_MAX = 2n ** 64n - 1n;

export interface ScanOptions {
  readonly count: number;
  readonly pattern: Bytes | null;
  readonly type: Bytes | null;
  /** Whether NOVALUES or NOSCORES was given. */
  readonly isBare: boolean;
}

/**
 * Reads a cursor like C's strtoul: the text ends at a zero byte, empty text is 0, negative numbers wrap. A cursor that
 * no scan has returned starts at the end of the list.
 */
export const readCursor = (argument: Bytes): number | ErrorReply => {
  const zero = argument.indexOf('\0');
  const text = zero < 0 ? argument : argument.slice(0, zero);
  if (text === '') return 0;
  if (!/^[-+]?[0-9]+$/.test(text)) return INVALID_CURSOR;
  const negative = text.startsWith('-');
  const size = BigInt(negative || text.startsWith('+') ? text.slice(1) : text);
  if (size > CURSOR_MAX) return INVALID_CURSOR;
  return Number(negative && size > 0n ? CURSOR_MAX + 1n - size : size);
};

/** The scan options that omit values, each with its command and the version change that introduced it. */
const BARE = [
  { word: 'novalues', command: 'hscan', change: 'scansFieldsOnly' },
  { word: 'noscores', command: 'zscan', change: 'scansMembersOnly' },
] as const;

/** Parses MATCH, COUNT and the options specific to `command`. */
export const readScanOptions = (
  { keyspace }: Call,
  argv: readonly Bytes[],
  command: 'scan' | 'sscan' | 'hscan' | 'zscan',
): ScanOptions | ErrorReply => {
  let isBare = false;
  let count = COUNT_DEFAULT;
  let pattern: Bytes | null = null;
  let type: Bytes | null = null;
  for (let index = command === 'scan' ? 2 : 3; index < argv.length; index++) {
    const option = argv[index];
    const bare = BARE.find(({ word, change }) => keyspace.version.behaviour[change] && isKeyword(option, word));
    if (bare !== undefined) {
      if (bare.command !== command)
        return error(`ERR ${bare.word.toUpperCase()} option can only be used in ${bare.command.toUpperCase()}`);
      isBare = true;
      continue;
    }
    const value = argv[++index];
    if (value === undefined) return SYNTAX_ERROR;
    if (isKeyword(option, 'count')) {
      const parsed = parseInt64(value);
      if (parsed === null) return NOT_AN_INTEGER;
      if (parsed < 1n) return SYNTAX_ERROR;
      count = Number(parsed);
    } else if (isKeyword(option, 'match')) {
      pattern = value;
    } else if (isKeyword(option, 'type') && command === 'scan') {
      type = value;
    } else {
      return SYNTAX_ERROR;
    }
  }
  return { count, pattern, type, isBare };
};

export const scanMatches = (options: ScanOptions, name: Bytes): boolean =>
  options.pattern === null || options.pattern === '*' || globMatch(options.pattern, name);
