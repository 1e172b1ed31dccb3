/**
 * Propagates consumer group reads as their effects, one command per entry, so that replicas and the AOF reach the same
 * state without repeating the read.
 * Source: t_stream.c of Redis 7.0 (streamPropagateXCLAIM, streamPropagateGroupID, streamPropagateConsumerCreation), for
 * behaviour.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import type { PendingEntry, StreamGroup } from '../../keyspace/streamGroup.ts';
import { type StreamId, idText } from '../../keyspace/streamId.ts';
import type { Behaviour } from '../../versions.ts';

const XACK = bytes('XACK');
const XCLAIM = bytes('XCLAIM');
const XGROUP = bytes('XGROUP');
const SETID = bytes('SETID');
const CREATECONSUMER = bytes('CREATECONSUMER');
const ENTRIESREAD = bytes('ENTRIESREAD');
const TIME = bytes('TIME');
const RETRYCOUNT = bytes('RETRYCOUNT');
const FORCE = bytes('FORCE');
const JUSTID = bytes('JUSTID');
const LASTID = bytes('LASTID');
const ZERO = bytes('0');

/** Collects the commands to propagate instead of the original one. */
export class GroupPropagation {
  readonly commands: (readonly Bytes[])[] = [];
  /** The number of XCLAIM commands in `commands`. */
  claims = 0;

  /**
   * Adds an XCLAIM for a pending entry that was delivered, or dropped because it was deleted. Adds an XACK instead if
   * the entry has no owner. `id` is the ID as the client wrote it, and `lastId` is sent as the group's last ID.
   */
  claim(
    key: Bytes,
    group: StreamGroup,
    { consumer, deliveredMs, deliveries }: PendingEntry,
    id: Bytes,
    lastId: StreamId = group.lastId,
  ): void {
    if (consumer === null) {
      this.commands.push([XACK, key, group.name, id]);
      return;
    }
    this.claims++;
    this.commands.push([
      XCLAIM,
      key,
      group.name,
      consumer.name,
      ZERO,
      id,
      TIME,
      bytes(String(deliveredMs)),
      RETRYCOUNT,
      bytes(String(deliveries)),
      FORCE,
      JUSTID,
      LASTID,
      idText(lastId),
    ]);
  }

  /** Adds an XGROUP SETID, for a change of the group's position that no XCLAIM carries. */
  groupId(key: Bytes, group: StreamGroup, { countsEntriesRead }: Behaviour): void {
    this.commands.push([
      XGROUP,
      SETID,
      key,
      group.name,
      idText(group.lastId),
      ...(countsEntriesRead ? [ENTRIESREAD, bytes(String(group.entriesRead))] : []),
    ]);
  }

  newConsumer(key: Bytes, group: StreamGroup, consumer: Bytes): void {
    this.commands.push([XGROUP, CREATECONSUMER, key, group.name, consumer]);
  }
}
