/**
 * The wire format of cluster bus messages: a common header of 2256 bytes, then a body that depends on the type. Numbers
 * are in network byte order.
 *
 * Invariant: `decodeMessage` rejects a message whose length does not match its type and counts, so a peer cannot cause
 * an out-of-bounds read. Decoded names, slots and addresses are slices that keep the whole message in memory: call
 * `detach` before storing them.
 * Source: cluster.h of Redis 7.0 (clusterMsg and its members), version 1.
 */
import { type Bytes, bytes, detach, slice } from '../core/bytes.ts';
import { type Extensions, WRONG_LENGTH, encodeExtensions, readExtensions } from './busExtensions.ts';
import {
  IP_BYTES,
  NODE_NAME_LENGTH,
  padded,
  readName,
  readText,
  readU16,
  readU32,
  readU64,
  u16,
  u32,
  u64,
} from './busWire.ts';
import { GOSSIP_BYTES, isAddress, isName, isValidGossip } from './gossip.ts';
import { BITMAP_BYTES } from './slots.ts';

export const MESSAGE_TYPES = [
  'ping',
  'pong',
  'meet',
  'fail',
  'publish',
  'auth-req',
  'auth-ack',
  'update',
  'mfstart',
  'module',
  'publishshard',
] as const;
export type MessageType = (typeof MESSAGE_TYPES)[number];

const SIGNATURE = 'RCmb';
const VERSION = 1;
const HEADER_BYTES = 2256;
const LENGTH_BYTES = 8;
const NO_NAME: Bytes = bytes('\0'.repeat(NODE_NAME_LENGTH));
/** The zero bytes between the extension count and the bus port: reserved space and the unset plaintext port. */
const UNUSED: string = '\0'.repeat(32);
/** The largest length that a message may declare. */
const MESSAGE_BYTES_MAX = 64 * 1024 * 1024;

/** Bits of `flags` in headers and gossip: a node's role, and its state as the sender sees it. */
export const NODE_FLAG = {
  primary: 1,
  replica: 2,
  pfail: 4,
  fail: 8,
  myself: 16,
  handshake: 32,
  noAddress: 64,
  meet: 128,
  migrateTo: 256,
  noFailover: 512,
  primaryFailed: 8192,
} as const;

/** Bits of the first message flag. */
export const MESSAGE_FLAG = { paused: 1, forceAck: 2, hasExtensions: 4 } as const;

export interface Header {
  readonly type: MessageType;
  readonly sender: Bytes;
  /** The slot bitmap of the sender, or of its primary if the sender is a replica. */
  readonly slots: Bytes;
  readonly primary: Bytes | null;
  /** The sender's IP address, or empty if the receiver should take it from the connection. */
  readonly ip: Bytes;
  readonly port: number;
  readonly busPort: number;
  readonly flags: number;
  readonly isOk: boolean;
  readonly messageFlags: number;
  readonly currentEpoch: number;
  readonly configEpoch: number;
  readonly offset: number;
  /** The result of `encodeIdentity` for this header, if the sender has cached it. */
  readonly identity?: string;
}

/** The body of a PING, PONG or MEET. The entries are in wire format: see `gossip.ts`. */
export interface GossipBody extends Extensions {
  readonly kind: 'gossip';
  readonly entries: Bytes;
}

export type MessageBody =
  | GossipBody
  | { readonly kind: 'fail'; readonly name: Bytes }
  | { readonly kind: 'publish'; readonly channel: Bytes; readonly message: Bytes }
  | { readonly kind: 'update'; readonly configEpoch: number; readonly name: Bytes; readonly slots: Bytes }
  | { readonly kind: 'none' };

export interface BusMessage {
  readonly header: Header;
  readonly body: MessageBody;
}

const NONE: readonly string[] = [];

/** Encodes a message in wire format. */
export const encodeMessage = (header: Header, body: MessageBody): Bytes => {
  const count = body.kind === 'gossip' ? body.entries.length / GOSSIP_BYTES : 0;
  const extensions =
    body.kind === 'gossip' && (body.hostname !== null || body.shard !== undefined) ? encodeExtensions(body) : NONE;
  const data = extensions.length === 0 ? encodeBody(body) : encodeBody(body) + extensions.join('');
  const messageFlags = header.messageFlags | (extensions.length > 0 ? MESSAGE_FLAG.hasExtensions : 0);
  return bytes(
    SIGNATURE +
      u32(HEADER_BYTES + data.length) +
      u16(VERSION) +
      u16(header.port) +
      u16(MESSAGE_TYPES.indexOf(header.type)) +
      u16(count) +
      u64(header.currentEpoch) +
      u64(header.configEpoch) +
      u64(header.offset) +
      (header.identity ?? encodeIdentity(header)) +
      u16(extensions.length) +
      UNUSED +
      u16(header.busPort) +
      u16(header.flags) +
      String.fromCharCode(header.isOk ? 0 : 1, messageFlags, 0, 0) +
      data,
  );
};

/** Encodes the sender's name, slots, primary and IP address. These fields fill most of the header and rarely change. */
export const encodeIdentity = ({
  sender,
  slots,
  primary,
  ip,
}: Pick<Header, 'sender' | 'slots' | 'primary' | 'ip'>): string =>
  [sender, slots, primary ?? NO_NAME, padded(ip, IP_BYTES)].join('');

const encodeBody = (body: MessageBody): string => {
  switch (body.kind) {
    case 'gossip':
      return body.entries;
    case 'fail':
      return body.name;
    case 'publish':
      return u32(body.channel.length) + u32(body.message.length) + body.channel + body.message;
    case 'update':
      return u64(body.configEpoch) + body.name + body.slots;
    case 'none':
      return '';
  }
};

/**
 * Returns the length in bytes of the first message in `input`, null if more input is needed, or an error text if the
 * input is not a bus message.
 */
export const messageLength = (input: Bytes): number | null | string => {
  if (input.length < LENGTH_BYTES)
    return SIGNATURE.startsWith(input.slice(0, SIGNATURE.length)) ? null : 'wrong signature';
  if (!input.startsWith(SIGNATURE)) return 'wrong signature';
  const length = readU32(input, 4);
  return length < HEADER_BYTES || length > MESSAGE_BYTES_MAX ? 'impossible length' : length;
};

/** Decodes `text`, which must be exactly one message. Returns an error text if the message is invalid. */
export const decodeMessage = (text: Bytes): BusMessage | string => {
  if (readU16(text, 8) !== VERSION) return 'another version';
  const type = MESSAGE_TYPES[readU16(text, 12)];
  if (type === undefined) return 'unknown type';
  const primary = readName(text, 2128);
  const header: Header = {
    type,
    sender: readName(text, 40),
    slots: slice(text, 80, 80 + BITMAP_BYTES),
    primary: primary === NO_NAME ? null : primary,
    ip: readText(text, 2168, IP_BYTES),
    port: readU16(text, 10),
    busPort: readU16(text, 2248),
    flags: readU16(text, 2250),
    isOk: text.charCodeAt(2252) === 0,
    messageFlags: text.charCodeAt(2253),
    currentEpoch: readU64(text, 16),
    configEpoch: readU64(text, 24),
    offset: readU64(text, 32),
  };
  if (!isName(text, 40) || !isAddress(text, 2168)) return 'impossible name or address';
  if (
    !Number.isSafeInteger(header.currentEpoch) ||
    !Number.isSafeInteger(header.configEpoch) ||
    !Number.isSafeInteger(header.offset)
  ) {
    return 'impossible epoch or offset';
  }
  const body = decodeBody(text, header);
  return typeof body === 'string' ? body : { header, body };
};

const decodeBody = (text: Bytes, header: Header): MessageBody | string => {
  const length = text.length - HEADER_BYTES;
  switch (header.type) {
    case 'ping':
    case 'pong':
    case 'meet':
      return decodeGossip(text, header);
    case 'fail':
      return length === NODE_NAME_LENGTH ? { kind: 'fail', name: readName(text, HEADER_BYTES) } : WRONG_LENGTH;
    case 'publish':
    case 'publishshard': {
      if (length < LENGTH_BYTES) return WRONG_LENGTH;
      const channel = readU32(text, HEADER_BYTES);
      const message = readU32(text, HEADER_BYTES + 4);
      const from = HEADER_BYTES + LENGTH_BYTES;
      if (length !== LENGTH_BYTES + channel + message) return WRONG_LENGTH;
      return {
        kind: 'publish',
        channel: detach(slice(text, from, from + channel)),
        message: detach(slice(text, from + channel)),
      };
    }
    case 'update':
      return length === 8 + NODE_NAME_LENGTH + BITMAP_BYTES && Number.isSafeInteger(readU64(text, HEADER_BYTES))
        ? {
            kind: 'update',
            configEpoch: readU64(text, HEADER_BYTES),
            name: readName(text, HEADER_BYTES + 8),
            slots: slice(text, HEADER_BYTES + 8 + NODE_NAME_LENGTH),
          }
        : WRONG_LENGTH;
    case 'auth-req':
    case 'auth-ack':
    case 'mfstart':
      return length === 0 ? { kind: 'none' } : WRONG_LENGTH;
    case 'module':
      return 'modules are not known here';
  }
};

const decodeGossip = (text: Bytes, header: Header): MessageBody | string => {
  const count = readU16(text, 14);
  const end = HEADER_BYTES + count * GOSSIP_BYTES;
  if (end > text.length) return WRONG_LENGTH;
  const entries = slice(text, HEADER_BYTES, end);
  if (!isValidGossip(entries)) return 'impossible name or address';
  if ((header.messageFlags & MESSAGE_FLAG.hasExtensions) === 0) {
    return end === text.length ? { kind: 'gossip', entries, hostname: null } : WRONG_LENGTH;
  }
  const extensions = readExtensions(text, end, readU16(text, 2214));
  return typeof extensions === 'string' ? extensions : { kind: 'gossip', entries, ...extensions };
};
