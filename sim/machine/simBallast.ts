/** What ballast costs a running process, at the declared speeds. During the warm-up it costs nothing. */
import { type Ballast, type BallastWork, type Bytes, type Ms, ballastBytes, ms } from '../../engine/index.ts';
import { MICROS_PER_MS, MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../engine/core/units.ts';
import type { RunSize } from '../net/network.ts';
import { Bandwidth } from '../time/bandwidth.ts';
import type { Running } from './running.ts';

/** The kernel accepts writes that the disk needs this long for, and then blocks the writer. */
const WRITE_BEHIND_MICROS = 2 * MICROS_PER_SECOND;

export class SimBallast implements Ballast {
  private readonly running: Running;
  private readonly size: RunSize;
  /** Shared by the process and its children. */
  private readonly disk: Bandwidth;

  constructor(running: Running, size: RunSize) {
    this.running = running;
    this.size = size;
    this.disk = new Bandwidth(size.speeds.disk, size.warmMicros);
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

  /** The time that a child takes for this part of a snapshot. `isForFile`: it also goes to the disk. */
  childNanos(chunk: Bytes, isForFile: boolean): number {
    const size = ballastBytes(chunk);
    return (isForFile ? this.micros('save', size) : this.cpuMicros('save', size)) * NANOS_PER_MICRO;
  }

  /** The process has appended this to a file. Snapshots are accounted for by their writers. */
  appended(chunk: Bytes): void {
    this.disk.stream(ballastBytes(chunk, 'written'), this.running.currentMicros());
    this.waitForDisk(WRITE_BEHIND_MICROS);
  }

  /** Blocks the process until the disk is at most this far behind with appended writes. */
  waitForDisk(behindMicros: number): void {
    const waitMicros = this.disk.streamFreeAt - behindMicros - this.running.currentMicros();
    if (waitMicros > 0) this.running.costExact(waitMicros * NANOS_PER_MICRO);
  }

  /** CPU and disk work at the same time. */
  private micros(work: BallastWork, size: number): number {
    const now = this.running.currentMicros();
    const usesDisk = work === 'save' || work === 'load' || work === 'store';
    return Math.max(this.cpuMicros(work, size), usesDisk ? this.disk.bulk(size, now) - now : 0);
  }

  private cpuMicros(work: BallastWork, size: number): number {
    const { running } = this;
    if (work === 'store' || running.kernel.now < this.size.warmMicros) return 0;
    const speed = this.size.speeds[work === 'parse' ? 'load' : work];
    return Math.floor((size / speed) * MICROS_PER_SECOND * running.process.slowness);
  }
}
