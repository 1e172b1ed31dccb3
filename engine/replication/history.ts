/**
 * A node's position in replication: replication ID and offset, the second ID that it had before its promotion, and the
 * backlog of what it last produced or applied.
 *
 * Always holds: the backlog ends at `offset`; `secondId` is valid up to `secondOffset`, not beyond. Offsets count bytes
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
  /** PSYNC with the second ID is accepted if it wants this byte or an earlier one; -1: no second ID. */
  secondOffset = -1;
  /** Its positions are the same numbers as `offset`. Null until the first replica comes. */
  backlog: Backlog | null = null;
  /** Bytes written while there was no backlog. They are not in `offset`, but in the positions of notes. */
  bytesWithoutBacklog = 0;
  /** The same since the process started. The AOF counts them, so that WAITAOF works without replicas. */
  uncounted = 0;
  /** The data were removed for those of a primary, which have not come yet: `id` and `offset` tell what there was. */
  isEmptied = false;
  private readonly random: Random;

  constructor(random: Random) {
    this.random = random;
    this.id = random.hex(REPLICATION_ID_LENGTH);
  }

  /** The position as notes give it. */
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

  /** An ID for data whose history nobody has told us. */
  unknownId(): Bytes {
    return this.random.hex(REPLICATION_ID_LENGTH);
  }

  /** A new ID for the same data; the old one is forgotten. */
  newId(): void {
    this.id = this.random.hex(REPLICATION_ID_LENGTH);
    this.secondId = NO_ID;
    this.secondOffset = -1;
    this.bytesWithoutBacklog = 0;
  }

  /** Promotion: replicas that have no more of the old history than we do can still continue it by the old ID. */
  shiftId(): void {
    this.checkBacklog();
    this.isEmptied = false;
    this.secondId = this.id;
    this.secondOffset = this.offset + 1;
    this.id = this.random.hex(REPLICATION_ID_LENGTH);
    this.bytesWithoutBacklog = 0;
  }

  /** Our primary continues the same history under another ID. */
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

  /** Returns true if the backlog may have become too long. */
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
   * The bytes that a replica with history `id` still misses, from byte `wanted` (its offset + 1) on. Null if only a
   * snapshot helps: the history is another one, or the backlog does not reach back that far.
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
