/** A message of the cluster bus as one line, such as `FAILOVER_AUTH_ACK epoch=15`. */
import { MESSAGE_TYPES, type MessageType, NODE_FLAG, decodeMessage } from './busMessage.ts';
import { readU16, readU32 } from './busWire.ts';
import { GOSSIP_BYTES, readEntry, readFlags } from './gossip.ts';
import type { Bytes } from '../core/bytes.ts';

const LENGTH_AT = 4;
const LENGTH_END = 8;
const TYPE_AT = 12;
/** Valkey sets the highest bit of the type if a message has a short header. */
const TYPE_BITS = 0x7fff;

/** The names that Redis uses for these message types. */
export const BUS_TEXTS = {
  'auth-req': 'FAILOVER_AUTH_REQUEST',
  'auth-ack': 'FAILOVER_AUTH_ACK',
  fail: 'FAIL',
} as const;

/** Returns the whole messages at the start of `stream`, of any type and version, and what follows them. */
export const splitBusMessages = (stream: string): { readonly messages: readonly string[]; readonly rest: string } => {
  const messages: string[] = [];
  let rest = stream;
  while (rest.length >= LENGTH_END) {
    const length = Math.max(LENGTH_END, readU32(rest as Bytes, LENGTH_AT));
    if (rest.length < length) break;
    messages.push(rest.slice(0, length));
    rest = rest.slice(length);
  }
  return { messages, rest };
};

/** Returns the name of a message's type. Reads only the first 14 bytes. */
export const busType = (message: string): string => {
  const number = readU16(message as Bytes, TYPE_AT) & TYPE_BITS;
  const type = MESSAGE_TYPES[number];
  const names: Partial<Record<MessageType, string>> = BUS_TEXTS;
  return type === undefined ? `bus type=${number}` : (names[type] ?? type.toUpperCase());
};

/** Formats a bus message as one line. `formatUserData` formats user data: the channel and payload of a PUBLISH. */
export const busText = (message: string, formatUserData: (words: readonly string[]) => string): string => {
  const decoded = decodeMessage(message as Bytes);
  if (typeof decoded === 'string') return busType(message);
  const { header, body } = decoded;
  const start = `${busType(message)} epoch=${header.currentEpoch}`;
  switch (body.kind) {
    case 'gossip':
      return `${start} config-epoch=${header.configEpoch}${suspicionsIn(body.entries)}`;
    case 'fail':
      return `${start} node=${body.name}`;
    case 'update':
      return `${start} owner=${body.name} config-epoch=${body.configEpoch}`;
    case 'publish':
      return `${start} ${formatUserData([body.channel, body.message])}`;
    case 'none':
      return start;
  }
};

const suspicionsIn = (entries: Bytes): string => {
  let text = '';
  for (let at = 0; at < entries.length; at += GOSSIP_BYTES) {
    const flags = readFlags(entries, at) & (NODE_FLAG.fail | NODE_FLAG.pfail);
    if (flags !== 0) text += ` ${flags === NODE_FLAG.pfail ? 'pfail' : 'fail'}=${readEntry(entries, at).name}`;
  }
  return text;
};
