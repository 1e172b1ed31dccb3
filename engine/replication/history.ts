/**
 * A node's position in replication: replication ID and offset, the second ID that it had before its promotion, and the
 * backlog of what it last produced or applied.
 *
 * Invariant: the backlog ends at `offset`; `secondId` is valid up to `secondOffset`, not beyond. Offsets count bytes
 * of the stream. PSYNC names the next byte wanted, which is one more.
 * Source: replication.c of Redis 7.0 (shiftReplicationId, masterTryPartialResynchronization, feedReplicationBuffer).
 */
import { sizeOf } from '../core/ballast.ts';
import { type Bytes, bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { type ReplOffset, replOffset } from '../core/units.ts';
import type { Random } from '../core/random.ts';
import { Backlog } from './backlog.ts';

export const NO_ID: Bytes = bytes('0'.repeat(40));
export const REPLICATION_ID_LENGTH = 40;

export class ReplicationHistory {
  id: Bytes;
  offset: ReplOffset = replOffset(0);
  secondId: Bytes = NO_ID;
  /** The highest offset that a PSYNC with the second ID may request, or -1 if there is no second ID. */
  secondOffset = -1;
  /** The replication backlog, indexed by replication offset. Null until the first replica connects. */
  backlog: Backlog | null = null;
  /** The bytes written while there was no backlog. They count in instrumentation events, but not in `offset`. */
  bytesWithoutBacklog = 0;
  /**
   * All bytes written without a backlog since the start. The AOF counts them, so that WAITAOF works without replicas.
   */
  uncounted = 0;
  /** Whether the data was flushed for a full sync that has not completed. `id` and `offset` describe the old data. */
  isEmptied = false;
  private readonly random: Random;

  constructor(random: Random) {
    this.random = random;
    this.id = random.hex(REPLICATION_ID_LENGTH);
  }

  /** The offset that instrumentation events report, which includes writes made without a backlog. */
  get position(): ReplOffset {
    return replOffset(this.offset + this.bytesWithoutBacklog);
  }

  /** The position as the AOF counts it. */
  get logOffset(): number {
    return this.offset + this.uncounted;
  }

  createBacklog(): void {
    assert(this.backlog === null, 'the backlog exists already');
    this.backlog = new Backlog(this.offset);
  }

  /** Returns a random replication ID for data whose history is unknown. */
  unknownId(): Bytes {
    return this.random.hex(REPLICATION_ID_LENGTH);
  }

  /** Generates a new replication ID for the same data, and forgets the old IDs. */
  newId(): void {
    this.id = this.random.hex(REPLICATION_ID_LENGTH);
    this.secondId = NO_ID;
    this.secondOffset = -1;
    this.bytesWithoutBacklog = 0;
  }

  /** Generates a new ID on promotion, keeping the old one so that replicas that are not ahead can partially resync. */
  shiftId(): void {
    this.checkBacklog();
    this.isEmptied = false;
    this.secondId = this.id;
    this.secondOffset = this.offset + 1;
    this.id = this.random.hex(REPLICATION_ID_LENGTH);
    this.bytesWithoutBacklog = 0;
  }

  /** Switches to the primary's new replication ID for the same history, keeping the old ID as the second ID. */
  followNewId(id: Bytes): void {
    this.checkBacklog();
    this.secondId = this.id;
    this.secondOffset = this.offset + 1;
    this.id = id;
  }

  /** Replaces our history by another node's. */
  adopt(id: Bytes, offset: ReplOffset): void {
    this.isEmptied = false;
    this.id = id;
    this.offset = offset;
    this.secondId = NO_ID;
    this.secondOffset = -1;
    this.bytesWithoutBacklog = 0;
    this.backlog = null;
  }

  private checkBacklog(): void {
    assert(this.backlog === null || this.backlog.end === this.offset, 'the backlog must end at the offset');
  }

  /** Appends to the replication stream. Returns true if the backlog may need trimming. */
  append(chunk: Bytes, backlogBytesMax: number, hasBallast: boolean = false): boolean {
    const size = sizeOf(chunk, hasBallast);
    if (this.backlog === null) {
      this.bytesWithoutBacklog += size;
      this.uncounted += size;
      return false;
    }
    const isLonger = this.backlog.append(chunk, backlogBytesMax, hasBallast);
    this.offset = replOffset(this.offset + size);
    assert(this.backlog.end === this.offset, 'the backlog must end at the offset');
    return isLonger;
  }

  /**
   * Returns the stream that a replica with history `id` is missing, from byte `wanted` (its offset + 1). Returns null
   * if it needs a full sync, because its history differs or the backlog does not reach back that far.
   */
  continuation(id: Bytes, wanted: number): Bytes | null {
    const known = id === this.id || (id === this.secondId && wanted <= this.secondOffset);
    if (!known || this.backlog === null) return null;
    const from = wanted - 1;
    if (from < this.backlog.start || from > this.backlog.end) return null;
    this.checkBacklog();
    return this.backlog.read(from);
  }
}
