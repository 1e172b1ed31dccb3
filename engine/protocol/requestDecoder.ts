/**
 * Decodes requests from a byte stream, in multibulk or inline form, however the input is split.
 *
 * Invariant: every byte belongs to exactly one of a returned command, `skippedTotal` and `buffered`, so that a
 * replica can count and pass on exactly what it has applied. Nothing is searched or copied twice: the parsed part of an
 * incomplete request is kept until the rest arrives.
 * Source: processInputBuffer, processInlineBuffer and processMultibulkBuffer in networking.c of Redis 7.0, for
 * behaviour.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { ProtocolError } from '../core/errors.ts';
import { parseInt64 } from '../core/integers.ts';
import { InputBuffer, LINE_LENGTH_MAX } from './inputBuffer.ts';
import { splitArguments } from './splitArguments.ts';

/**
 * Longest bulk string and longest request: 511 MiB. That is slightly less than `proto-max-bulk-len` (512 MiB), because
 * some JavaScript engines limit strings to 2^29 - 24 characters, and a value must fit into one together with the rest
 * of its request.
 */
export const FRAME_LENGTH_MAX: number = 511 * 1024 * 1024;

const ARGUMENTS_MAX = 0x7fffffff;
const UNAUTHENTICATED_ARGUMENTS_MAX = 10;
const UNAUTHENTICATED_BULK_LENGTH_MAX = 16384;
/** For requests with more arguments than this, the array is not allocated in advance. */
const PREPARED_ARGUMENTS_MAX = 64;

/** The maximum number of digits that the fast path of `readCount` parses. */
const COUNT_DIGITS_MAX = 9;

const CR = 13;
const STAR = 42;
const DOLLAR = 36;

/** What `readCount` returns when the line is not complete. */
const INCOMPLETE = -2;
/** What `readCount` returns for any negative count. */
const NEGATIVE = -1;
/** What `readCount` returns when the line is not an integer. */
const INVALID = -3;

/** Decodes multibulk and inline requests from a byte stream. */
export class RequestDecoder {
  /** While this is `false`, Redis's stricter limits for unauthenticated clients apply. */
  isAuthenticated = true;
  /**
   * Whether the input is the primary's replication stream. If so, bulk strings may have any length, and an inline
   * command means that the stream is corrupt.
   */
  isPrimaryStream = false;
  /** The maximum length of a bulk string (`proto-max-bulk-len`). */
  bulkLengthMax: number = FRAME_LENGTH_MAX;
  /** Total bytes of empty lines and empty requests skipped so far. */
  skippedTotal = 0;
  /** Number of commands returned so far. */
  returned = 0;

  private readonly input = new InputBuffer();
  /**
   * The arguments of the request that is being decoded, of which the first `filled` are valid; null between requests.
   */
  private argv: Bytes[] | null = null;
  private argumentCount = 0;
  private filled = 0;
  /** Length of the next bulk string, or -1 if its header comes next. */
  private bulkLength = -1;
  /** The number of bytes needed before parsing can continue, or 0 if the end of a line is needed. */
  private needed = 1;
  /**
   * Parts of the current or last request that are no longer in the input buffer. The position of the remainder is
   * stored alongside.
   */
  private parts: Bytes[] = [];
  private partsLength = 0;
  private frameStart = 0;
  private frameEnd = 0;

  push(chunk: Bytes): void {
    // The last request is not needed any more.
    if (this.argv === null && this.input.length === 0) this.forgetFrame();
    this.input.push(chunk);
  }

  /** Number of bytes not yet returned as a command: unparsed input, plus the parsed part of an incomplete request. */
  get buffered(): number {
    return this.input.length + (this.argv === null ? 0 : this.partsLength);
  }

  /** Number of bytes that have not been parsed. */
  get unparsed(): number {
    return this.input.length;
  }

  /** Number of input bytes since the buffer was last drained, including those of requests already returned. */
  get held(): number {
    return this.input.heldLength + this.partsLength;
  }

  /** The arguments received so far for an incomplete request. */
  get begun(): readonly Bytes[] {
    return this.argv === null ? [] : this.argv.slice(0, this.filled);
  }

  /** The encoded length of the last command returned. */
  get frameLength(): number {
    return this.partsLength + this.frameEnd - this.frameStart;
  }

  /** Returns the last command exactly as it appeared in the input. Valid until the next `push` or `next`. */
  takeFrame(): Bytes {
    const last = this.input.text.slice(this.frameStart, this.frameEnd);
    return bytes(this.parts.length === 0 ? last : this.parts.join('') + last);
  }

  /**
   * Returns the next command, which is never empty, or `null` if more input is needed. Throws `ProtocolError` for
   * invalid input, after which the connection must be closed.
   */
  next(): readonly Bytes[] | null {
    const input = this.input;
    if (this.argv === null) this.forgetFrame();
    if (!input.ready(this.needed)) return null;
    this.frameStart = input.at;
    for (;;) {
      if (this.argv === null) {
        if (input.at >= input.text.length) {
          this.needed = 1;
          input.release();
          return null;
        }
        if (input.text.charCodeAt(input.at) !== STAR) {
          const command = this.readInline();
          if (command === null) return null;
          if (command.length > 0) {
            this.returned++;
            return command;
          }
          continue;
        }
        if (!this.startFrame()) return null;
        if (this.argv === null) continue;
      }
      return this.readArguments(this.argv as Bytes[]) ? this.finishFrame() : null;
    }
  }

  private forgetFrame(): void {
    if (this.partsLength > 0) this.parts = [];
    this.partsLength = 0;
    this.frameStart = this.input.at;
    this.frameEnd = this.input.at;
  }

  /** Reads `*<count>`. Returns false if more input is needed. An empty request is skipped and leaves `argv` null. */
  private startFrame(): boolean {
    const input = this.input;
    const start = input.at;
    const count = this.readCount('mbulk', ARGUMENTS_MAX);
    if (count === INCOMPLETE) return false;
    if (count === INVALID) throw new ProtocolError('Protocol error: invalid multibulk length');
    if (count > UNAUTHENTICATED_ARGUMENTS_MAX && !this.isAuthenticated) {
      throw new ProtocolError('Protocol error: unauthenticated multibulk length');
    }
    if (count <= 0) {
      this.skippedTotal += input.at - start;
      return true;
    }
    this.frameStart = start;
    this.argv = count <= PREPARED_ARGUMENTS_MAX ? new Array<Bytes>(count) : [];
    this.argumentCount = count;
    this.filled = 0;
    this.bulkLength = -1;
    return true;
  }

  /** Reads arguments as far as possible. Returns true if the request is complete. */
  private readArguments(argv: Bytes[]): boolean {
    const input = this.input;
    const text = input.text;
    const textLength = text.length;
    const count = this.argumentCount;
    let filled = this.filled;
    while (filled < count) {
      let length = this.bulkLength;
      if (length < 0) {
        length = this.readBulkLength();
        if (length < 0) return this.suspend(filled, -1, this.needed);
      }
      const start = input.at;
      const end = start + length;
      if (end + 2 > textLength) return this.suspend(filled, length, length + 2);
      argv[filled++] = text.slice(start, end) as Bytes;
      input.at = end + 2;
      this.bulkLength = -1;
    }
    return true;
  }

  /** Saves the parsed part of an incomplete request. Always returns false. */
  private suspend(filled: number, bulkLength: number, needed: number): boolean {
    const input = this.input;
    this.filled = filled;
    this.bulkLength = bulkLength;
    this.needed = needed;
    if (input.at > this.frameStart) {
      this.parts.push(input.text.slice(this.frameStart, input.at) as Bytes);
      this.partsLength += input.at - this.frameStart;
      this.frameStart = input.at;
    }
    input.release();
    return false;
  }

  private finishFrame(): readonly Bytes[] {
    const argv = this.argv as Bytes[];
    this.argv = null;
    this.returned++;
    this.needed = 1;
    this.frameEnd = this.input.at;
    return argv;
  }

  /** Reads `$<length>`. Returns a negative number if more input is needed, and sets `needed` to the amount. */
  private readBulkLength(): number {
    const input = this.input;
    const first = input.text.charCodeAt(input.at);
    const start = input.at;
    const length = this.readCount('bulk', Number.MAX_SAFE_INTEGER, first === DOLLAR);
    if (length === INCOMPLETE) return INCOMPLETE;
    const max = this.isPrimaryStream ? FRAME_LENGTH_MAX : Math.min(this.bulkLengthMax, FRAME_LENGTH_MAX);
    if (length < 0 || length > max || this.partsLength + start - this.frameStart + length > FRAME_LENGTH_MAX) {
      throw new ProtocolError('Protocol error: invalid bulk length');
    }
    if (length > UNAUTHENTICATED_BULK_LENGTH_MAX && !this.isAuthenticated) {
      throw new ProtocolError('Protocol error: unauthenticated bulk length');
    }
    return length;
  }

  /**
   * Reads and consumes a type character, an integer, CR and one more byte. Returns `INCOMPLETE` and sets `needed` if
   * more input is needed. As in Redis, the type is checked only when the line is complete.
   */
  private readCount(what: 'mbulk' | 'bulk', max: number, isTyped = true): number {
    const input = this.input;
    const text = input.text;
    const start = input.at + 1;
    let value = 0;
    let index = start;
    for (; index < start + COUNT_DIGITS_MAX; index++) {
      const digit = text.charCodeAt(index) - 48;
      if (!(digit >= 0 && digit <= 9)) break;
      value = value * 10 + digit;
    }
    // The usual case: digits without a leading zero, then CR and another byte.
    if (
      isTyped &&
      text.charCodeAt(index) === CR &&
      index > start &&
      index + 1 < text.length &&
      (index === start + 1 || text.charCodeAt(start) !== 48)
    ) {
      input.at = index + 2;
      return value <= max ? value : INVALID;
    }
    return this.readCountSlow(what, max, isTyped);
  }

  private readCountSlow(what: 'mbulk' | 'bulk', max: number, isTyped: boolean): number {
    const input = this.input;
    const end = input.text.indexOf('\r', input.at);
    if (end < 0 || end + 1 >= input.text.length) {
      if (end < 0 && input.text.length - input.at > LINE_LENGTH_MAX) {
        throw new ProtocolError(`Protocol error: too big ${what} count string`);
      }
      this.needed = 0;
      return INCOMPLETE;
    }
    if (!isTyped) throw new ProtocolError(`Protocol error: expected '$', got '${input.text.charAt(input.at)}'`);
    const value = parseInt64(input.text.slice(input.at + 1, end) as Bytes);
    input.at = end + 2;
    if (value === null || value > BigInt(max)) return INVALID;
    return value < 0n ? NEGATIVE : Number(value);
  }

  /**
   * Reads an inline request. Returns its arguments, an empty array for an empty line (which is skipped), or `null` if
   * the line is incomplete.
   */
  private readInline(): readonly Bytes[] | null {
    const input = this.input;
    const start = input.at;
    const end = input.text.indexOf('\n', start);
    if (end < 0) {
      if (input.text.length - start > LINE_LENGTH_MAX)
        throw new ProtocolError('Protocol error: too big inline request');
      this.needed = 0;
      return null;
    }
    const lineEnd = end > start && input.text.charCodeAt(end - 1) === CR ? end - 1 : end;
    const argv = splitArguments(input.text.slice(start, lineEnd) as Bytes);
    if (argv === null) throw new ProtocolError('Protocol error: unbalanced quotes in request');
    if (lineEnd > start && this.isPrimaryStream) throw new ProtocolError('Master using the inline protocol. Desync?');
    input.at = end + 1;
    if (argv.length === 0) {
      this.skippedTotal += input.at - start;
      return argv;
    }
    this.needed = 1;
    this.frameStart = start;
    this.frameEnd = input.at;
    return argv;
  }
}
