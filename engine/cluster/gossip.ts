/**
 * The wire format of gossip: consecutive entries of 104 bytes, one per node. Entries are read in place, because in a
 * large cluster most contain nothing new and only a few of their fields are needed.
 *
 * Invariant: entries that pass `isValidGossip` contain only names and addresses that nodes.conf can store. A slice
 * of an entry keeps the whole message in memory: call `detach` before storing it.
 * Source: clusterMsgDataGossip in cluster.h of Redis 7.0.
 */
import type { Bytes } from '../core/bytes.ts';
import {
  IP_BYTES,
  NODE_NAME_LENGTH,
  padded,
  readName,
  readText,
  readU16,
  readU32,
  u16,
  u32,
  u32Pair,
} from './busWire.ts';

export const GOSSIP_BYTES = 104;
const PING_SENT_AT = 40;
const PONG_RECEIVED_AT = 44;
const IP_AT = 48;
const PORT_AT = 94;
const BUS_PORT_AT = 96;
const FLAGS_AT = 98;

export interface GossipEntry {
  readonly name: Bytes;
  /** When the pending ping was sent, in wall-clock seconds, or 0 if no ping is pending. */
  readonly pingSentSeconds: number;
  readonly pongReceivedSeconds: number;
  readonly ip: Bytes;
  readonly port: number;
  readonly busPort: number;
  readonly flags: number;
}

/** Encodes the ping and pong times of a gossip entry, which come between the name and the address. */
export const encodeGossipTimes = (pingSentSeconds: number, pongReceivedSeconds: number): string =>
  u32Pair(pingSentSeconds, pongReceivedSeconds);

/** Encodes the address and flags of a gossip entry, which rarely change. */
export const encodeGossipAddress = ({
  ip,
  port,
  busPort,
  flags,
}: Pick<GossipEntry, 'ip' | 'port' | 'busPort' | 'flags'>): string =>
  [padded(ip, IP_BYTES), u16(port), u16(busPort), u16(flags), u32(0)].join('');

/** Decodes the gossip entry at offset `at`. */
export const readEntry = (entries: Bytes, at: number): GossipEntry => ({
  name: readName(entries, at),
  pingSentSeconds: readU32(entries, at + PING_SENT_AT),
  pongReceivedSeconds: readPongSeconds(entries, at),
  ip: readText(entries, at + IP_AT, IP_BYTES),
  port: readU16(entries, at + PORT_AT),
  busPort: readU16(entries, at + BUS_PORT_AT),
  flags: readFlags(entries, at),
});

/** Reads the pong time of the gossip entry at offset `at`. */
export const readPongSeconds = (entries: Bytes, at: number): number => readU32(entries, at + PONG_RECEIVED_AT);
export const readFlags = (entries: Bytes, at: number): number => readU16(entries, at + FLAGS_AT);

/** Whether all entries have valid names and addresses. Invalid values would make nodes.conf unreadable. */
export const isValidGossip = (entries: Bytes): boolean => {
  for (let at = 0; at < entries.length; at += GOSSIP_BYTES) {
    if (!isName(entries, at) || !isAddress(entries, at + IP_AT)) return false;
  }
  return true;
};

/** Whether a valid node ID, 40 lower-case hexadecimal digits, starts at offset `from`. */
export const isName = (text: Bytes, from: number): boolean => {
  for (let at = from; at < from + NODE_NAME_LENGTH; at++) {
    const code = text.charCodeAt(at);
    if (code < 0x30 || code > 0x66 || (code > 0x39 && code < 0x61)) return false;
  }
  return true;
};

const COMMA = 0x2c;
const AT_SIGN = 0x40;

/** Whether the address field at `from` has only valid characters, up to its first zero byte or its end. */
export const isAddress = (text: Bytes, from: number): boolean => {
  for (let at = from; at < from + IP_BYTES; at++) {
    const code = text.charCodeAt(at);
    if (code === 0) return true;
    if (code < 0x21 || code > 0x7e || code === COMMA || code === AT_SIGN) return false;
  }
  return true;
};
