/**
 * The contents of a file, and how much of it would survive a power loss.
 *
 * Invariant: bytes before `durable` survive, except those whose sync failed (the kernel considers such pages clean
 * and never writes them again). All later bytes can be read, but are at risk. A truncation is durable at once.
 */
import { ballastBytes } from '../../../engine/core/ballast.ts';
import { type Bytes, bytes } from '../../../engine/core/bytes.ts';
import { ChunkList } from '../../../engine/core/chunkList.ts';
import type { RandomStream } from '../../base/random/streams.ts';

/** The size of a sector, which a disk writes either completely or not at all. */
const SECTOR_BYTES = 512;

interface Range {
  readonly from: number;
  readonly to: number;
}

export class Inode {
  content: ChunkList = new ChunkList();
  /** The number of bytes of ballast (simulated bulk data) that the placeholders in `content` represent. */
  ballastBytes = 0;
  durable = 0;
  /** Whether the file is waiting for kernel write-back. */
  isDirty = false;
  /** Number of syncs in progress. `syncEndsAt` is when the last of them completes, unless the disk hangs. */
  syncsRunning = 0;
  syncEndsAt = 0;
  /**
   * The writes that are not durable yet, oldest first. Each has its end offset in this file, and its sequence number
   * among all writes to the disk.
   */
  pending: { readonly end: number; readonly order: number }[] = [];
  private unwritten: Range[] = [];

  get size(): number {
    return this.content.length;
  }

  append(chunk: Bytes, hasBallast: boolean = false): void {
    if (hasBallast) this.ballastBytes += ballastBytes(chunk);
    this.content.append(chunk);
  }

  /** Records the bytes appended since the last call as one write with this sequence number. */
  stamp(order: number): void {
    if (this.size > (this.pending.at(-1)?.end ?? this.durable)) this.pending.push({ end: this.size, order });
  }

  read(from: number, length: number): Bytes {
    const size = this.content.length;
    const start = Math.min(from, size);
    return this.content.read(start, Math.min(start + length, size));
  }

  truncate(size: number): void {
    const length = this.content.length;
    if (size > length) this.content.append(bytes('\0'.repeat(size - length)));
    else {
      if (this.ballastBytes > 0) this.ballastBytes -= ballastBytes(this.content.read(size));
      this.content.truncate(size);
    }
    this.durable = Math.min(this.durable, size);
    this.pending = this.pending.flatMap((write) => (write.end <= size ? [write] : []));
    this.unwritten = this.unwritten
      .filter((range) => range.from < size)
      .map((range) => ({ from: range.from, to: Math.min(range.to, size) }));
  }

  /** Marks everything before `target` as durable. */
  synced(target: number): void {
    this.durable = Math.max(this.durable, Math.min(target, this.size));
    this.pending = this.pending.filter((write) => write.end > this.durable);
  }

  /** Records a failed sync: its bytes count as written but are not on disk. */
  syncFailed(target: number): void {
    if (target > this.durable) this.unwritten.push({ from: this.durable, to: target });
    this.synced(target);
  }

  /**
   * Applies a power loss to the file. Synced data survives, and so does unsynced data up to offset `keptEnd`, rounded
   * to a sector boundary. If `keptEnd` is `null`, each unsynced sector is randomly kept or zeroed.
   */
  losePower(random: RandomStream, keptEnd: number | null): void {
    const size = this.size;
    let kept = this.content.read(0, this.durable);
    for (const { from, to } of this.unwritten) {
      kept = bytes(kept.slice(0, from) + '\0'.repeat(to - from) + kept.slice(to));
    }
    if (this.durable < size) kept = bytes(kept + (keptEnd === null ? this.scattered(random) : this.prefix(keptEnd)));
    this.replace(kept);
  }

  /** Flips one bit. */
  rot(position: number, bit: number): void {
    const { durable, unwritten, pending, isDirty, syncsRunning, syncEndsAt } = this;
    const content = this.content.read();
    const flipped = String.fromCharCode(content.charCodeAt(position) ^ (1 << bit));
    this.replace(bytes(content.slice(0, position) + flipped + content.slice(position + 1)));
    Object.assign(this, { durable, unwritten, pending, isDirty, syncsRunning, syncEndsAt });
  }

  private prefix(keptEnd: number): Bytes {
    const { durable, size } = this;
    const end = keptEnd >= size ? size : Math.max(durable, keptEnd - (keptEnd % SECTOR_BYTES));
    return this.content.read(durable, end);
  }

  private scattered(random: RandomStream): Bytes {
    const { durable, size } = this;
    let out = '';
    let keptLength = 0;
    for (let from = durable; from < size;) {
      const to = Math.min(size, from - (from % SECTOR_BYTES) + SECTOR_BYTES);
      const isKept = random.below(2) === 0;
      out += isKept ? this.content.read(from, to) : '\0'.repeat(to - from);
      if (isKept) keptLength = out.length;
      from = to;
    }
    return bytes(out.slice(0, keptLength));
  }

  private replace(content: Bytes): void {
    this.content = new ChunkList();
    this.content.append(content);
    if (this.ballastBytes > 0) this.ballastBytes = ballastBytes(content);
    this.durable = content.length;
    this.unwritten = [];
    this.pending = [];
    this.isDirty = false;
    this.syncsRunning = 0;
    this.syncEndsAt = 0;
  }
}
