/**
 * The bandwidth of a network card or a disk, for simulating a declared data size. There are two queues: one for
 * snapshots, and one for the data of write commands. Writes never wait for a snapshot, but they delay it. This
 * approximates a real device, which interleaves the two.
 */
import { type Bytes, ballastBytes } from '../../../engine/index.ts';
import { MICROS_PER_SECOND } from '../../../engine/core/units.ts';

export class Bandwidth {
  /** The time at which all queued writes will have been transferred, in simulated microseconds. */
  streamFreeAt = 0;
  private bulkFreeAt = 0;
  private readonly bytesPerSecond: number;
  private readonly freeUntil: number;

  /** Transfers before the time `freeUntil` are instantaneous. */
  constructor(bytesPerSecond: number, freeUntil: number) {
    this.bytesPerSecond = bytesPerSecond;
    this.freeUntil = freeUntil;
  }

  /** Queues the ballast (simulated data volume) of `chunk` at time `at`, and returns the time its transfer ends. */
  pass(chunk: Bytes, at: number): number {
    return Math.max(this.stream(ballastBytes(chunk, 'written'), at), this.bulk(ballastBytes(chunk, 'stored'), at));
  }

  /** Queues `size` bytes of a snapshot at time `at`, and returns the time their transfer ends. */
  bulk(size: number, at: number): number {
    if (size === 0 || at < this.freeUntil) return at;
    this.bulkFreeAt = Math.max(this.bulkFreeAt, this.streamFreeAt, at) + this.microsFor(size);
    return this.bulkFreeAt;
  }

  /** Queues `size` bytes of writes at time `at`, and returns the time their transfer ends. */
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
