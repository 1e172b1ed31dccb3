/**
 * Reads the commands of an append-only file, one after another, from a given offset.
 *
 * Invariant: `end` of an item is the offset after its last byte, so a file that is cut there contains only whole
 * items. Numbers and line ends are accepted as loosely as Redis accepts them. Annotations are lines that begin with
 * `#`.
 * Source: aof.c of Redis 7.0 (loadSingleAppendOnlyFile), for what it accepts.
 */
import { type Bytes, EMPTY, bytes, detach } from '../core/bytes.ts';
import type { RdbSource } from './rdbInput.ts';

export type AofItem =
  | { readonly kind: 'command'; readonly argv: readonly Bytes[]; readonly end: number }
  | { readonly kind: 'annotation'; readonly text: Bytes; readonly end: number }
  /** The file ends after a whole item. */
  | { readonly kind: 'end' }
  /** The file ends in the middle of an item. */
  | { readonly kind: 'short' }
  /** There is no valid command at `offset`. */
  | { readonly kind: 'bad'; readonly offset: number };

const BLOCK_BYTES = 65536;
/** Longest header line. */
const LINE_LENGTH_MAX = 1024;
const ARGUMENTS_MAX = 0x7fffffff;

const HASH = 35;
const STAR = 42;

/** Why part of a command could not be read: the file is truncated, or its content is invalid. */
type ReadFailure = 'short' | 'bad';

export class AofReader {
  private readonly source: RdbSource;
  /** The buffered bytes of the file, starting at offset `base`. The bytes before index `at` have been consumed. */
  private text: Bytes = EMPTY;
  private base: number;
  private at = 0;

  constructor(source: RdbSource, from: number) {
    this.source = source;
    this.base = from;
  }

  /** Offset of the next item. */
  get offset(): number {
    return this.base + this.at;
  }

  next(): AofItem {
    const start = this.offset;
    if (!this.fill(1)) return { kind: 'end' };
    const first = this.text.charCodeAt(this.at);
    const line = this.line();
    if (isReadFailure(line)) {
      const isTruncated = line === 'short' && (first === HASH || first === STAR);
      return isTruncated ? { kind: 'short' } : { kind: 'bad', offset: start };
    }
    if (first === HASH) return { kind: 'annotation', text: detach(line), end: this.offset };
    const count = first === STAR ? leadingInteger(line) : null;
    if (count === null || count < 1 || count > ARGUMENTS_MAX) return { kind: 'bad', offset: start };
    const argv: Bytes[] = [];
    while (argv.length < count) {
      const argument = this.argument();
      if (argument === 'short') return { kind: 'short' };
      if (argument === 'bad') return { kind: 'bad', offset: start };
      argv.push(argument.value);
    }
    return { kind: 'command', argv, end: this.offset };
  }

  private argument(): { readonly value: Bytes } | ReadFailure {
    if (!this.fill(1)) return 'short';
    if (this.text.charAt(this.at) !== '$') return 'bad';
    const line = this.line();
    if (isReadFailure(line)) return line;
    const length = leadingInteger(line);
    if (length === null || length < 0) return 'bad';
    // The CRLF after the argument is skipped without being checked.
    if (this.offset + length + 2 > this.source.size) return 'short';
    this.fill(length + 2);
    const value = bytes(this.text.slice(this.at, this.at + length));
    this.at += length + 2;
    return { value };
  }

  /** The rest of the line, without its line feed. */
  private line(): Bytes | ReadFailure {
    let end = this.text.indexOf('\n', this.at);
    if (end < 0) {
      const isWhole = !this.fill(LINE_LENGTH_MAX);
      end = this.text.indexOf('\n', this.at);
      if (end < 0) return isWhole ? 'short' : 'bad';
    }
    const line = bytes(this.text.slice(this.at, end));
    this.at = end + 1;
    return line;
  }

  /** Makes `count` bytes available. Returns false if the file has fewer. */
  private fill(count: number): boolean {
    const missing = count - (this.text.length - this.at);
    if (missing <= 0) return true;
    const more = this.source.read(this.base + this.text.length, Math.max(missing, BLOCK_BYTES));
    this.text = bytes(this.text.slice(this.at) + more);
    this.base += this.at;
    this.at = 0;
    return this.text.length >= count;
  }
}

const isReadFailure = (line: Bytes | ReadFailure): line is ReadFailure => line === 'short' || line === 'bad';

/** Parses the number after a line's type character, like atoi. Returns null if there is no digit. */
const leadingInteger = (line: Bytes): number | null => {
  const digits = /^\s*([+-]?[0-9]{1,15})/.exec(line.slice(1))?.[1];
  return digits === undefined ? null : Number(digits);
};
