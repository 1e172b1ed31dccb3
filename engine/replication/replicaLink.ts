/**
 * A replica as its primary sees it.
 *
 *   handshake --PSYNC, no partial--> waitStart --child starts--> waitEnd --child done, diskless--> online (held until ACK)
 *       |                                                          '-----child done, disk--> sendFile --> online
 *       '-----PSYNC, partial--> online
 *
 * From Redis 8 on a replica may ask for its snapshot over a second connection, a link of its own (`mainId`). The first
 * one waits for it (`waitChannel`), then gets the stream at once (`sendBoth`), and is online when the snapshot is
 * loaded. In Valkey the first one stays in `handshake`, and enters `sendBoth` with a second PSYNC (`channelId`).
 *
 * From `waitEnd` on, the stream is buffered for the replica, and sent after the snapshot. `isRdbOnly` ones never get
 * it.
 */
import type { File } from '../host.ts';
import { type Bytes, EMPTY } from '../core/bytes.ts';
import type { Client } from '../commands/client.ts';
import { type Transitions, assertTransition } from '../core/transitions.ts';
import type { CauseId } from '../core/units.ts';
import { type SnapshotParts, WHOLE, areSameParts } from '../persistence/rdbFormat.ts';

export type ReplicaLinkState =
  | 'handshake'
  | 'waitStart'
  | 'waitEnd'
  | 'sendFile'
  | 'online'
  | 'waitChannel'
  | 'sendBoth';

const NEXT: Transitions<ReplicaLinkState> = {
  handshake: ['waitStart', 'online'],
  waitStart: ['waitEnd', 'waitChannel'],
  waitEnd: ['sendFile', 'online'],
  sendFile: ['online'],
  online: ['sendBoth'],
  waitChannel: ['sendBoth'],
  sendBoth: ['online'],
};

export const enter = (link: ReplicaLink, state: ReplicaLinkState): void => {
  assertTransition(NEXT, link.state, state);
  link.state = state;
};

export interface ReplicaLink {
  readonly client: Client;
  state: ReplicaLinkState;
  /** As announced by REPLCONF. */
  listeningPort: number;
  announcedAddress: Bytes;
  capaEof: boolean;
  capaPsync2: boolean;
  /** As it said, in `9.1.2`; null: it did not. */
  version: string | null;
  /** Its cluster node ID; null: it did not send one. */
  nodeId: Bytes | null;
  /** It sent SYNC instead of PSYNC: it gets no FULLRESYNC line, and sends no acknowledgements. */
  isOldSync: boolean;
  /**
   * `REPLCONF rdb-only`: it wants the snapshot but not the stream. `rdb-filter-only`: it wants only these parts of the
   * snapshot.
   */
  isRdbOnly: boolean;
  parts: SnapshotParts;
  /** It can take the snapshot over a second connection. */
  capaChannel: boolean;
  /** It is that second connection: the ID of the first one's client. */
  mainId: number | null;
  /** Valkey: it is that second connection. */
  isDualChannel: boolean;
  /** Valkey: it is the first connection: the ID of the second one's client. */
  channelId: number | null;
  /** Offset of its snapshot, for other replicas that join the same save. */
  snapshotOffset: number;
  /** Last acknowledged offset (0: none yet), and the wall-clock second when it arrived. */
  ackOffset: number;
  ackUnixSeconds: number;
  /** What is on the replica's disk, if it says so. */
  diskOffset: number;
  /** The event that brought the last acknowledgement. */
  ackCause: CauseId;
  /** Diskless: wall-clock second since which its connection has accepted nothing; 0: it accepts data. */
  fullSinceUnixSeconds: number;
  /** Diskless: the stream is sent after the first ACK. */
  startStreamOnAck: boolean;
  /** The snapshot file that is being sent, and how many bytes are sent. */
  file: File | null;
  fileSent: number;
}

export const newReplicaLink = (client: Client, cause: CauseId): ReplicaLink => ({
  client,
  state: 'handshake',
  listeningPort: 0,
  announcedAddress: EMPTY,
  capaEof: false,
  capaPsync2: false,
  version: null,
  nodeId: null,
  capaChannel: false,
  mainId: null,
  isDualChannel: false,
  channelId: null,
  isOldSync: false,
  isRdbOnly: false,
  parts: WHOLE,
  snapshotOffset: 0,
  ackOffset: 0,
  diskOffset: 0,
  ackUnixSeconds: 0,
  ackCause: cause,
  fullSinceUnixSeconds: 0,
  startStreamOnAck: false,
  file: null,
  fileSent: 0,
});

/** Whether the stream is sent to this replica, or buffered for it. */
export const hasStream = ({ state, isRdbOnly }: ReplicaLink): boolean =>
  !isRdbOnly && (state === 'waitEnd' || state === 'sendFile' || state === 'online' || state === 'sendBoth');

/** The replica's address as INFO, ROLE and Sentinel show it. */
export const linkAddress = (link: ReplicaLink): Bytes =>
  link.announcedAddress === EMPTY ? link.client.connection.remoteAddress : link.announcedAddress;

/** Whether one snapshot can serve both. */
export const wantSameSnapshot = (one: ReplicaLink, other: ReplicaLink): boolean =>
  areSameParts(one.parts, other.parts) && one.isDualChannel === other.isDualChannel;

const isValkeyMainChannel = ({ state, channelId }: ReplicaLink): boolean => state === 'sendBoth' && channelId !== null;

/** The replica's state as INFO replication shows it. */
export const linkStateWord = (link: ReplicaLink): string =>
  isValkeyMainChannel(link) ? 'bg_transfer' : (STATE_WORDS[link.state] ?? 'wait_bgsave');

/** The field by which INFO replication tells the two connections of a dual-channel sync apart. */
export const linkTypeField = (link: ReplicaLink): string =>
  link.isDualChannel ? ',type=rdb-channel' : isValkeyMainChannel(link) ? ',type=main-channel' : '';

const STATE_WORDS: Readonly<Partial<Record<ReplicaLinkState, string>>> = {
  online: 'online',
  sendFile: 'send_bulk',
  sendBoth: 'send_bulk_and_stream',
};
