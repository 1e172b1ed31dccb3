/**
 * The extensions that may follow the gossip section of a PING, PONG or MEET: the sender's hostname and, since Redis
 * 7.2, its shard ID and forgotten nodes. Each has a length, a type, and a payload padded to a multiple of eight bytes.
 * Unknown types are skipped.
 * Source: cluster.h of Redis 7.2 (clusterMsgPingExt and its members).
 */
import { type Bytes, EMPTY, detach } from '../core/bytes.ts';
import { NODE_NAME_LENGTH, padded, readName, readText, readU16, readU32, readU64, u16, u32, u64 } from './busWire.ts';

/** A node that was removed with CLUSTER FORGET. */
export interface ForgottenNode {
  readonly name: Bytes;
  /** The remaining time for which the node is blacklisted. */
  readonly seconds: number;
}

export interface Extensions {
  readonly hostname: Bytes | null;
  readonly shard?: Bytes;
  readonly forgotten?: readonly ForgottenNode[];
}

const TYPE = { hostname: 0, forgotten: 2, shard: 3 } as const;
const HEADER_BYTES = 8;
const HOSTNAME_FORM = /^[-.0-9A-Za-z]*$/;
const NAME_FORM = /^[0-9a-f]{40}$/;

/** Encodes the extensions in wire format, one string per extension. */
export const encodeExtensions = ({ hostname, shard, forgotten = [] }: Extensions): readonly string[] => [
  ...(hostname === null
    ? []
    : [encodeExtension(TYPE.hostname, padded(hostname, Math.ceil((hostname.length + 1) / 8) * 8))]),
  ...forgotten.map(({ name, seconds }) => encodeExtension(TYPE.forgotten, name + u64(seconds))),
  ...(shard === undefined ? [] : [encodeExtension(TYPE.shard, shard)]),
];

const encodeExtension = (type: number, content: string): string =>
  u32(HEADER_BYTES + content.length) + u16(type) + u16(0) + content;

/**
 * Decodes the extensions, which must end exactly at the end of the message. Returns an error text if they are invalid.
 */
export const readExtensions = (text: Bytes, from: number, count: number): Extensions | string => {
  let at = from;
  let hostname: Bytes | null = null;
  let shard: Bytes | null = null;
  const forgotten: ForgottenNode[] = [];
  for (let index = 0; index < count; index++) {
    if (at + HEADER_BYTES > text.length) return WRONG_LENGTH;
    const length = readU32(text, at);
    if (length < HEADER_BYTES || length % 8 !== 0 || at + length > text.length) return WRONG_LENGTH;
    const type = readU16(text, at + 4);
    const content = at + HEADER_BYTES;
    const payloadBytes = length - HEADER_BYTES;
    if (type === TYPE.hostname) hostname = readText(text, content, payloadBytes);
    else if (type === TYPE.shard && payloadBytes >= NODE_NAME_LENGTH) shard = detach(readName(text, content));
    else if (type === TYPE.forgotten && payloadBytes >= NODE_NAME_LENGTH + 8) {
      forgotten.push({ name: detach(readName(text, content)), seconds: readU64(text, content + NODE_NAME_LENGTH) });
    }
    at += length;
  }
  if (at !== text.length) return WRONG_LENGTH;
  if (!HOSTNAME_FORM.test(hostname ?? EMPTY)) return 'impossible hostname';
  if (
    !NAME_FORM.test(shard ?? ANY_NAME) ||
    !forgotten.every(({ name, seconds }) => NAME_FORM.test(name) && Number.isSafeInteger(seconds))
  )
    return 'impossible name';
  return { hostname, ...(shard === null ? {} : { shard }), ...(forgotten.length === 0 ? {} : { forgotten }) };
};

const ANY_NAME = '0'.repeat(NODE_NAME_LENGTH);
export const WRONG_LENGTH = 'length and content do not agree';
