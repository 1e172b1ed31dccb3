/**
 * Adds simulated time to a process for its work on ballast, the placeholder data that represents a dataset's declared
 * size. The time follows from the declared CPU and disk speeds, and is zero during the run's initial warm-up.
 */
import { type Ballast, type BallastWork, type Bytes, type Ms, ballastBytes, ms } from '../../../engine/index.ts';
import { MICROS_PER_MS, MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../engine/core/units.ts';
import type { RunSize } from '../net/network.ts';
import { Bandwidth } from '../../base/time/bandwidth.ts';
import type { Incarnation } from './incarnation.ts';

/** The kernel buffers writes until the disk is this far behind, and then blocks the writer. */
const WRITE_BEHIND_MICROS = 2 * MICROS_PER_SECOND;

export class SimBallast implements Ballast {
  private readonly running: Incarnation;
  private readonly size: RunSize;
  /** The disk's bandwidth, which the process shares with its children. */
  private readonly disk: Bandwidth;

  constructor(running: Incarnation, size: RunSize) {
    this.running = running;
    this.size = size;
    this.disk = new Bandwidth(size.speeds.disk, size.warmMicros);
  }

  get isFilling(): boolean {
    return this.running.kernel.now < this.size.warmMicros;
  }

  spend(work: BallastWork, size: number): void {
    this.running.costExact(this.micros(work, size) * NANOS_PER_MICRO);
  }

  begin(work: BallastWork, size: number): Ms {
    return ms(this.micros(work, size) / MICROS_PER_MS);
  }

  keysIn(size: number): number {
    return Math.floor(size / this.size.keyBytes);
  }

  writesIn(size: number): number {
    return Math.floor(size / this.size.writeBytes);
  }

  /**
   * Returns the time that a child process needs for the ballast in this chunk of a snapshot, including the disk write
   * if `isForFile` is set.
   */
  childNanos(chunk: Bytes, isForFile: boolean): number {
    const size = ballastBytes(chunk);
    return (isForFile ? this.micros('save', size) : this.cpuMicros('save', size)) * NANOS_PER_MICRO;
  }

  /**
   * Adds the disk time for the ballast of client writes in a chunk that is appended to a file. The ballast of snapshots
   * is accounted for elsewhere.
   */
  appended(chunk: Bytes): void {
    this.disk.stream(ballastBytes(chunk, 'written'), this.running.currentMicros());
    this.waitForDisk(WRITE_BEHIND_MICROS);
  }

  /** Blocks the process until the disk needs at most `behindMicros` to finish writing what has been appended. */
  waitForDisk(behindMicros: number): void {
    const waitMicros = this.disk.streamFreeAt - behindMicros - this.running.currentMicros();
    if (waitMicros > 0) this.running.costExact(waitMicros * NANOS_PER_MICRO);
  }

  /** Returns the duration of the work: the longer of its CPU time and its disk time, since the two overlap. */
  private micros(work: BallastWork, size: number): number {
    const now = this.running.currentMicros();
    const usesDisk = work === 'save' || work === 'load' || work === 'store';
    return Math.max(this.cpuMicros(work, size), usesDisk ? this.disk.bulk(size, now) - now : 0);
  }

  private cpuMicros(work: BallastWork, size: number): number {
    const { running } = this;
    if (work === 'store' || this.isFilling) return 0;
    const speed = this.size.speeds[work === 'parse' ? 'load' : work];
    return Math.floor((size / speed) * MICROS_PER_SECOND * running.process.slowness);
  }
}
