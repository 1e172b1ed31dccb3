/**
 * Parses CLUSTER NODES as redis-cli does: the members, their slots, and the slots that are migrating or importing.
 * Source: clusterManagerNodeLoadInfo in redis-cli.c of Redis 7.0, and the documentation of CLUSTER NODES.
 */
import { type Bytes, bytes, roleOfWord } from '../../../../engine/index.ts';

export interface ClusterNodeInfo {
  readonly id: string;
  /** The address, as `address:port`. */
  readonly place: Bytes;
  /** The node's cluster bus port, or 0 if it was not reported. */
  readonly busPort: number;
  readonly isMyself: boolean;
  readonly isPrimary: boolean;
  /** Whether the queried node sees this node as failed, disconnected, in handshake or without an address. */
  readonly isFailing: boolean;
  /** The ID of the node's primary, or null if the node is not a replica. */
  readonly primaryId: string | null;
  readonly slots: ReadonlySet<number>;
  /** The target node ID of each migrating slot. A node reports only its own migrations. */
  readonly migrating: ReadonlyMap<number, string>;
  readonly importing: ReadonlyMap<number, string>;
}

/**
 * Parses a CLUSTER NODES reply. `queriedNode` is used as the replying node's address, because a node does not know its
 * own address until it has met another node.
 */
export const readMembers = (text: string, queriedNode: Bytes): readonly ClusterNodeInfo[] =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => readMember(line.split(' '), queriedNode));

const readMember = (
  [id = '', address = '', flagText = '', primary = '', , , , link = '', ...slotWords]: readonly string[],
  queriedNode: Bytes,
): ClusterNodeInfo => {
  const flags = flagText.split(',');
  const isMyself = flags.includes('myself');
  const slots = new Set<number>();
  const migrating = new Map<number, string>();
  const importing = new Map<number, string>();
  for (const word of slotWords) readSlots(word, slots, migrating, importing);
  return {
    id,
    isMyself,
    place: isMyself ? queriedNode : bytes(address.split('@')[0] ?? ''),
    busPort: Number(/@(\d+)/.exec(address)?.[1] ?? 0),
    isPrimary: flags.some((flag) => roleOfWord(flag) === 'primary'),
    isFailing: link === 'disconnected' || ['fail', 'noaddr', 'handshake'].some((flag) => flags.includes(flag)),
    primaryId: primary === '-' ? null : primary,
    slots,
    migrating,
    importing,
  };
};

/** Returns a canonical string of the slot ownership in a CLUSTER NODES reply, for comparing two nodes' views. */
export const slotOwnershipKey = (text: string): string =>
  text
    .split('\n')
    .flatMap((line) => {
      const [id = '', , , , , , , , ...slotWords] = line.split(' ');
      const slots = slotWords.filter((word) => !word.startsWith('['));
      return slots.length === 0 ? [] : [`${id}:${slots.join(',')}`];
    })
    .sort()
    .join('|');

/** Parses one slot field of CLUSTER NODES: `5`, `0-99`, `[7->-id]` or `[7-<-id]`. */
const readSlots = (
  word: string,
  slots: Set<number>,
  migrating: Map<number, string>,
  importing: Map<number, string>,
): void => {
  const open = /^\[(\d+)-([<>])-(\w+)\]$/.exec(word);
  if (open !== null) {
    (open[2] === '>' ? migrating : importing).set(Number(open[1]), open[3] as string);
    return;
  }
  const [first, last = first] = word.split('-').map(Number);
  if (first === undefined || last === undefined) return;
  for (let slot = first; slot <= last; slot++) slots.add(slot);
};
