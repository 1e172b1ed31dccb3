/**
 * Decodes RESP2 and RESP3 replies into `Reply` values, for simulated clients, sentinels and a replica's handshake.
 *
 * Invariant: no byte is parsed twice, however the input is split; nesting and counts are limited. If RESP2 and RESP3
 * encode the same thing differently, the result is the same where possible: `$-1` and `_` are null, blob errors are
 * `ErrorReply`, big numbers are bigint. Attributes are skipped.
 * Source: the RESP3 specification.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { ProtocolError } from '../core/errors.ts';
import { narrow, parseInt64, parseSafeInteger } from '../core/integers.ts';
import { InputBuffer, LINE_LENGTH_MAX } from './inputBuffer.ts';
import {
  BooleanReply,
  DoubleReply,
  ErrorReply,
  MapReply,
  NULL_ARRAY,
  OK,
  PushReply,
  type Reply,
  SetReply,
  Status,
  VerbatimReply,
} from './reply.ts';
import { FRAME_LENGTH_MAX } from './requestDecoder.ts';

const DEPTH_MAX = 64;
const ITEMS_MAX = 0x7fffffff;

/** An array or map that is not complete yet. */
interface OpenAggregate {
  readonly type: string;
  remaining: number;
  readonly items: Reply[];
}

/** Decodes RESP2 and RESP3 replies from a byte stream. */
export class ReplyDecoder {
  /** Whether to skip bare newlines, which a primary sends as keepalives while its replica waits for a reply. */
  skipsNewlines = false;
  private readonly input = new InputBuffer();
  private open: OpenAggregate[] = [];
  /**
   * The type of the bulk string whose contents come next. Its length is stored alongside, and is -1 if there is none.
   */
  private bulkType = '';
  private bulkLength = -1;
  private needed = 1;

  push(chunk: Bytes): void {
    this.input.push(chunk);
  }

  /** Number of bytes that have not been parsed yet. */
  get buffered(): number {
    return this.input.length;
  }

  /** Returns the bytes that have not been parsed, for the next reader (a snapshot after `+FULLRESYNC`). */
  takeRest(): Bytes {
    this.needed = 1;
    return this.input.takeRest();
  }

  /**
   * Returns the next complete reply, or `undefined` if more input is needed. Throws `ProtocolError` for invalid input.
   */
  next(): Reply | undefined {
    if (!this.input.ready(this.needed)) return undefined;
    for (;;) {
      let value = this.bulkLength >= 0 ? this.readBulk() : this.readHead();
      if (value === undefined) {
        this.input.release();
        return undefined;
      }
      // The start of an array or of a bulk string: its content comes next.
      if (value === CONTINUES) continue;
      for (;;) {
        const { open } = this;
        // Check the length first, because reading index -1 of an empty array is very slow in V8.
        if (open.length === 0) {
          this.needed = 1;
          return value;
        }
        const innermost = open[open.length - 1] as OpenAggregate;
        innermost.items.push(value);
        if (--innermost.remaining > 0) break;
        open.pop();
        const closed = closeAggregate(innermost);
        if (closed === CONTINUES) break;
        value = closed;
      }
    }
  }

  /** Reads a line. Returns its value, `CONTINUES`, or undefined if the line is not complete. */
  private readHead(): Reply | typeof CONTINUES | undefined {
    const input = this.input;
    if (this.skipsNewlines && this.open.length === 0) {
      while (input.text.charCodeAt(input.at) === 10) input.at++;
    }
    const end = input.text.indexOf('\r\n', input.at);
    if (end < 0) {
      // The limit is generous, because status lines and errors may be long.
      if (input.text.length - input.at > LINE_LENGTH_MAX * 16) throw new ProtocolError('Protocol error: too long line');
      this.needed = 0;
      return undefined;
    }
    const type = input.text.charAt(input.at);
    const line = input.text.slice(input.at + 1, end) as Bytes;
    input.at = end + 2;
    switch (type) {
      case '$':
      case '=':
      case '!':
        return this.startBulk(type, line);
      case '*':
      case '~':
      case '>':
      case '%':
      case '|':
        return this.startAggregate(type, line);
      default:
        return scalar(type, line);
    }
  }

  private startBulk(type: string, line: Bytes): Reply | typeof CONTINUES {
    const length = count(line, FRAME_LENGTH_MAX);
    if (length < 0) {
      if (type === '$') return null;
      throw new ProtocolError('Protocol error: invalid bulk length');
    }
    this.bulkType = type;
    this.bulkLength = length;
    return CONTINUES;
  }

  private readBulk(): Reply | undefined {
    const input = this.input;
    const end = input.at + this.bulkLength;
    if (end + 2 > input.text.length) {
      this.needed = this.bulkLength + 2;
      return undefined;
    }
    if (input.text.charCodeAt(end) !== 13 || input.text.charCodeAt(end + 1) !== 10) {
      throw new ProtocolError('Protocol error: bulk without its end');
    }
    const text = bytes(input.text.slice(input.at, end));
    input.at = end + 2;
    this.bulkLength = -1;
    if (this.bulkType === '$') return text;
    if (this.bulkType === '!') return new ErrorReply(text);
    if (text.length < 4 || text.charAt(3) !== ':') throw new ProtocolError('Protocol error: invalid verbatim string');
    return new VerbatimReply(text.slice(0, 3), bytes(text.slice(4)));
  }

  private startAggregate(type: string, line: Bytes): Reply | typeof CONTINUES {
    const length = count(line, ITEMS_MAX);
    if (length < 0) {
      if (type === '*') return NULL_ARRAY;
      throw new ProtocolError('Protocol error: invalid aggregate length');
    }
    const remaining = type === '%' || type === '|' ? length * 2 : length;
    const opened: OpenAggregate = { type, remaining, items: [] };
    if (remaining === 0) return closeAggregate(opened);
    if (this.open.length >= DEPTH_MAX) throw new ProtocolError('Protocol error: replies nested too deep');
    this.open.push(opened);
    return CONTINUES;
  }
}

/** The marker returned when a header has been read but its value is not complete yet. */
const CONTINUES: unique symbol = Symbol('continues');

/** Parses a bulk or aggregate length. A length of -1 denotes a null reply. */
const count = (line: Bytes, max: number): number => {
  const value = parseSafeInteger(line);
  if (value === null || value < -1 || value > max) throw new ProtocolError('Protocol error: invalid length');
  return value;
};

const closeAggregate = (open: OpenAggregate): Reply | typeof CONTINUES => {
  switch (open.type) {
    case '*':
      return open.items;
    case '~':
      return new SetReply(open.items);
    case '>':
      return new PushReply(open.items);
    // An attribute belongs to the next value and is skipped.
    case '|':
      return CONTINUES;
    default: {
      const entries: [Reply, Reply][] = [];
      for (let index = 0; index < open.items.length; index += 2) {
        entries.push([open.items[index] as Reply, open.items[index + 1] as Reply]);
      }
      return new MapReply(entries);
    }
  }
};

const scalar = (type: string, line: Bytes): Reply => {
  switch (type) {
    case '+':
      return line === 'OK' ? OK : new Status(line);
    case '-':
      return new ErrorReply(line);
    case ':':
      return integer(line);
    case '_':
      return null;
    case ',':
      return new DoubleReply(double(line));
    case '(':
      return bigNumber(line);
    case '#':
      if (line === 't' || line === 'f') return new BooleanReply(line === 't');
      throw new ProtocolError('Protocol error: invalid boolean');
    default:
      throw new ProtocolError('Protocol error: unknown reply type');
  }
};

const integer = (line: Bytes): number | bigint => {
  const small = parseSafeInteger(line);
  if (small !== null) return small;
  const wide = parseInt64(line);
  if (wide === null) throw new ProtocolError('Protocol error: invalid integer');
  return narrow(wide);
};

const bigNumber = (line: Bytes): bigint => {
  if (!/^-?[0-9]+$/.test(line)) throw new ProtocolError('Protocol error: invalid big number');
  return BigInt(line);
};

const double = (line: Bytes): number => {
  if (line === 'inf') return Infinity;
  if (line === '-inf') return -Infinity;
  if (line === 'nan' || line === '-nan') return NaN;
  if (!/^-?[0-9]+(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?$/.test(line))
    throw new ProtocolError('Protocol error: invalid double');
  return Number(line);
};
