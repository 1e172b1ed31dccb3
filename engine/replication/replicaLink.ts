/**
 * A replica as its primary sees it.
 *
 *   handshake --PSYNC, no partial--> waitStart --child starts--> waitEnd --child done, diskless--> online (held until ACK)
 *       |                                                          '-----child done, disk--> sendFile --> online
 *       '-----PSYNC, partial--> online
 *
 * Since Redis 8, a replica may request its snapshot on a second connection, which has its own link (`mainId`). The main
 * connection waits for it (`waitChannel`), then receives the stream immediately (`sendBoth`), and is online once the
 * snapshot is loaded. In Valkey the main connection stays in `handshake`, and enters `sendBoth` with a second PSYNC
 * (`channelId`).
 *
 * From `waitEnd` on, the stream is buffered for the replica and sent after the snapshot, unless it is `isRdbOnly`.
 */
import type { File } from '../host.ts';
import { type Bytes, EMPTY } from '../core/bytes.ts';
import type { Client } from '../commands/client.ts';
import { type Transitions, assertTransition } from '../core/transitions.ts';
import type { CauseId } from '../core/units.ts';
import { type SnapshotParts, WHOLE_SNAPSHOT, areSameParts } from '../persistence/rdbFormat.ts';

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
  /** The replica's listening port, as announced by REPLCONF. */
  listeningPort: number;
  announcedAddress: Bytes;
  capaEof: boolean;
  capaPsync2: boolean;
  /** The version that the replica announced, such as `9.1.2`, or null if it announced none. */
  version: string | null;
  /** The replica's cluster node ID, or null if it did not send one. */
  nodeId: Bytes | null;
  /** Whether the replica sent SYNC instead of PSYNC. It then gets no FULLRESYNC line and sends no ACKs. */
  isOldSync: boolean;
  /** Whether the client wants the snapshot but not the stream (`REPLCONF rdb-only`). */
  isRdbOnly: boolean;
  parts: SnapshotParts;
  /** Whether the replica can receive the snapshot on a second connection. */
  capaChannel: boolean;
  /** If this link is a replica's snapshot connection, the client ID of its main connection. */
  mainId: number | null;
  /** Whether this link is the snapshot connection of a Valkey dual-channel sync. */
  isDualChannel: boolean;
  /** If this link is the main connection of a Valkey dual-channel sync, the client ID of its snapshot connection. */
  channelId: number | null;
  /** The replication offset of the replica's snapshot, reused by replicas that join the same save. */
  snapshotOffset: number;
  /** The last offset that the replica acknowledged, or 0 if none. `ackUnixSeconds` is when it was last seen alive. */
  ackOffset: number;
  ackUnixSeconds: number;
  /** The offset up to which the replica has fsynced its AOF, if it reports that. */
  diskOffset: number;
  /** The event that brought the last acknowledgement. */
  ackCause: CauseId;
  /** In a diskless sync, the Unix second since which the send buffer has been full, or 0 if it is not full. */
  fullSinceUnixSeconds: number;
  /** Whether the stream starts only at the replica's first ACK, as it does after a diskless sync. */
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
  parts: WHOLE_SNAPSHOT,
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

/** Whether the same snapshot can be sent to both replicas. */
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
