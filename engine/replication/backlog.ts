/**
 * The last bytes of the replication stream, for replicas that reconnect. As in Redis they are kept in blocks, and the
 * oldest block is dropped only if the rest is at least as long as `repl-backlog-size` and no connected replica still
 * needs it. So a backlog is mostly longer than configured, and a single slow replica keeps it long.
 * Source: replication.c of Redis 7.0 (feedReplicationBuffer, incrementalTrimReplicationBacklog).
 */
import { usableBytes } from '../core/allocation.ts';
import type { Bytes } from '../core/bytes.ts';
import { ChunkList } from '../core/chunkList.ts';

const BLOCK_BYTES_MIN = 16 * 1024;
/** The backlog size divided by this gives the maximum block size, which is at least `BLOCK_BYTES_MIN`. */
const BLOCK_PART = 16;
const BLOCK_HEADER_BYTES = 40;
/** The memory overhead of a block: its header plus a list node. */
const BLOCK_OVERHEAD_BYTES = BLOCK_HEADER_BYTES + 24;

/** The stream's largest block for a backlog of this size. */
export const blockBytesMax = (backlogBytes: number): number =>
  Math.max(Math.floor(backlogBytes / BLOCK_PART), BLOCK_BYTES_MIN);

/** How much of the blocks' memory counts against `maxmemory`. The rest is there only for slow replicas. */
export const countedBytesMax = (backlogBytes: number): number =>
  backlogBytes + (Math.floor(backlogBytes / BLOCK_BYTES_MIN) + 1) * BLOCK_OVERHEAD_BYTES;

export class Backlog {
  private readonly chunks: ChunkList;
  /** Start of each block; the first is the start of the backlog. */
  private readonly blocks: number[] = [];
  /** Position at which the last block is full. */
  private lastBlockEnd: number;

  constructor(startAt: number) {
    this.chunks = new ChunkList(startAt);
    this.lastBlockEnd = startAt;
  }

  /** Position of the first byte held; `end` is the position after the last. */
  get start(): number {
    return this.chunks.start;
  }

  get end(): number {
    return this.chunks.end;
  }

  get length(): number {
    return this.chunks.length;
  }

  /** The memory of all blocks. Replicas share them, so this includes the stream that waits for replicas. */
  get memoryBytes(): number {
    return this.lastBlockEnd - this.start + this.blocks.length * BLOCK_OVERHEAD_BYTES;
  }

  read(from: number): Bytes {
    return this.chunks.read(from);
  }

  /** Appends to the backlog. Returns true if a new block was started, in which case the backlog may need trimming. */
  append(chunk: Bytes, bytesMax: number, hasBallast: boolean = false): boolean {
    if (hasBallast) this.chunks.appendBallast(chunk);
    else this.chunks.append(chunk);
    if (this.end <= this.lastBlockEnd) return false;
    const blockMax = blockBytesMax(bytesMax);
    while (this.lastBlockEnd < this.end) {
      this.blocks.push(this.lastBlockEnd);
      this.lastBlockEnd += usableBytes(
        Math.min(Math.max(this.end - this.lastBlockEnd, BLOCK_BYTES_MIN), blockMax),
        BLOCK_HEADER_BYTES,
      );
    }
    return true;
  }

  /** Drops old blocks. `neededFrom` is the first position that has not yet been sent to some connected replica. */
  trim(bytesMax: number, neededFrom: number): void {
    const { blocks } = this;
    const dropped = this.spareBlocks(bytesMax, neededFrom);
    if (dropped === 0) return;
    if (dropped === 1) blocks.shift();
    else blocks.splice(0, dropped);
    this.chunks.dropBefore(blocks[0] as number);
  }

  startIfTrimmed(bytesMax: number, neededFrom: number): number {
    return this.blocks[this.spareBlocks(bytesMax, neededFrom)] ?? this.start;
  }

  private spareBlocks(bytesMax: number, neededFrom: number): number {
    const mayBegin = (start: number | undefined): boolean =>
      start !== undefined && start <= neededFrom && this.end - start > bytesMax;
    let spare = 0;
    while (mayBegin(this.blocks[spare + 1])) spare++;
    return spare;
  }
}
