/**
 * Replies as values. Handlers return them, and `encode.ts` encodes them in the client's protocol version. The most
 * frequent types are plain JavaScript values, which need no allocation: a byte string is a bulk string, a number or
 * bigint an integer, null a null bulk string, an array an array.
 */
import type { Bytes } from '../core/bytes.ts';
import { bytes } from '../core/bytes.ts';

/** Redis looks for the end of an error's code in this many bytes. */
const CODE_LENGTH_MAX = 30;

/** `+OK` and similar replies. */
export class Status {
  readonly text: Bytes;
  constructor(text: string) {
    this.text = bytes(text);
  }
}

/** An error reply. `text` begins with its code: `ERR …`, `WRONGTYPE …`. */
export class ErrorReply {
  readonly text: Bytes;
  constructor(text: string) {
    this.text = bytes(text);
  }
  /**
   * The error code (the first word), by which INFO errorstats counts errors. It is `ERR` if that word is the whole
   * message or is too long.
   */
  get code(): string {
    const space = this.text.indexOf(' ');
    return space < 0 || space > CODE_LENGTH_MAX ? 'ERR' : this.text.slice(0, space);
  }
}

/** RESP3 map; a flat array of twice the length in RESP2. */
export class MapReply {
  readonly entries: readonly (readonly [Reply, Reply])[];
  constructor(entries: readonly (readonly [Reply, Reply])[]) {
    this.entries = entries;
  }
}

/** RESP3 set; an array in RESP2. */
export class SetReply {
  readonly items: readonly Reply[];
  constructor(items: readonly Reply[]) {
    this.items = items;
  }
}

/** An out-of-band message: a push in RESP3, an array in RESP2. */
export class PushReply {
  readonly items: readonly Reply[];
  constructor(items: readonly Reply[]) {
    this.items = items;
  }
}

/** A double in RESP3, a bulk string in RESP2. */
export class DoubleReply {
  readonly value: number;
  /** Whether to format the number with as few digits as possible. */
  readonly isShort: boolean;
  /** The text to send, if it has more digits than `value`. */
  readonly digits: string | undefined;
  constructor(value: number, isShort = false, digits?: string) {
    this.digits = digits;
    this.value = value;
    this.isShort = isShort;
  }
}

/** RESP3 boolean; 1 or 0 in RESP2. */
export class BooleanReply {
  readonly value: boolean;
  constructor(value: boolean) {
    this.value = value;
  }
}

/** RESP3 verbatim string (`txt:`); a bulk string in RESP2. */
export class VerbatimReply {
  readonly format: string;
  readonly text: Bytes;
  constructor(format: string, text: Bytes) {
    this.format = format;
    this.text = text;
  }
}

/** A reply that is already encoded. */
export class RawReply {
  readonly wire: Bytes;
  constructor(wire: string) {
    this.wire = bytes(wire);
  }
}

export type Reply =
  | Bytes
  | number
  | bigint
  | null
  | readonly Reply[]
  | Status
  | ErrorReply
  | MapReply
  | SetReply
  | PushReply
  | DoubleReply
  | BooleanReply
  | VerbatimReply
  | RawReply
  | typeof NULL_ARRAY
  | typeof NO_REPLY;

/** The null array reply: `*-1` in RESP2, `_` in RESP3. */
export const NULL_ARRAY: unique symbol = Symbol('null array');
/** No immediate reply: the client is blocked, or the command has no reply (REPLCONF ACK). */
export const NO_REPLY: unique symbol = Symbol('no reply');

/** The reply `+OK`. */
export const OK: Status = new Status('OK');
/** The reply to a command inside MULTI. */
export const QUEUED: Status = new Status('QUEUED');
/** The reply to PING. */
export const PONG: Status = new Status('PONG');

/** Creates an error reply. The text begins with its code, such as `ERR`. */
export const error = (text: string): ErrorReply => new ErrorReply(text);

/** The error for a key of another type. */
export const WRONG_TYPE: ErrorReply = error('WRONGTYPE Operation against a key holding the wrong kind of value');
/** The error for invalid arguments. */
export const SYNTAX_ERROR: ErrorReply = error('ERR syntax error');
/** The error for a value that is not an integer in range. */
export const NOT_AN_INTEGER: ErrorReply = error('ERR value is not an integer or out of range');
/** The error for a value that is not a number. */
export const NOT_A_FLOAT: ErrorReply = error('ERR value is not a valid float');
/** The error for a required key that does not exist. */
export const NO_SUCH_KEY: ErrorReply = error('ERR no such key');
