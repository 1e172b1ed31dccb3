/**
 * A network card or a disk that ballast passes through. Snapshots wait for each other. The stream of writes waits only
 * for itself and delays snapshots instead, because a grain of a snapshot stands for many small transfers that would
 * interleave with it.
 */
import { type Bytes, ballastBytes } from '../../engine/index.ts';
import { MICROS_PER_SECOND } from '../../engine/core/units.ts';

export class Bandwidth {
  /** When all writes so far will have passed, in simulated microseconds. */
  streamFreeAt = 0;
  private bulkFreeAt = 0;
  private readonly bytesPerSecond: number;
  private readonly freeUntil: number;

  /** Before `freeUntil` nothing takes time. */
  constructor(bytesPerSecond: number, freeUntil: number) {
    this.bytesPerSecond = bytesPerSecond;
    this.freeUntil = freeUntil;
  }

  /** Queues the ballast of `chunk` at time `at`, and returns when it has passed. */
  pass(chunk: Bytes, at: number): number {
    return Math.max(this.stream(ballastBytes(chunk, 'written'), at), this.bulk(ballastBytes(chunk, 'stored'), at));
  }

  /** The same for so many bytes of a snapshot. */
  bulk(size: number, at: number): number {
    if (size === 0 || at < this.freeUntil) return at;
    this.bulkFreeAt = Math.max(this.bulkFreeAt, this.streamFreeAt, at) + this.microsFor(size);
    return this.bulkFreeAt;
  }

  /** The same for so many bytes of writes. */
  stream(size: number, at: number): number {
    if (size === 0 || at < this.freeUntil) return at;
    this.streamFreeAt = Math.max(this.streamFreeAt, at) + this.microsFor(size);
    if (this.bulkFreeAt > at) this.bulkFreeAt += this.microsFor(size);
    return this.streamFreeAt;
  }

  private microsFor(size: number): number {
    return Math.floor((size / this.bytesPerSecond) * MICROS_PER_SECOND);
  }
}
