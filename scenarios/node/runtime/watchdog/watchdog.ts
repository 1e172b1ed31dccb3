/**
 * Ends a run whose application never yields or exhausts memory.
 *
 * Simulation events run in slices of `SLICE_MS` of real time. The `Sampler` terminates a slice whose CPU time exceeds
 * the limit plus `SLICE_MS`. Only a single event that is over the limit can make a slice take that long. A starved or
 * suspended process uses no CPU time, so it is not stopped. Memory is measured between slices, and by the `Sampler`
 * during a long event.
 *
 * Invariant: the watchdog changes no event. A run either ends with an `ApplicationError` or is unaffected.
 */
import { executionAsyncId } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';
import { runInNewContext } from 'node:vm';
import { type Said, said } from '../../../../engine/core/said.ts';
import { MICROS_PER_MS, MS_PER_SECOND, msAsSeconds } from '../../../../engine/core/units.ts';
import { ApplicationError } from '../../../../sim/applications/applicationError.ts';
import type { AppSpec } from '../spec.ts';
import { unwindAsyncContexts } from '../../internals/process.ts';
import { isDebugged } from '../modules/scriptNames.ts';
import { BYTES_PER_MB, heapLimitMb, liveBytes, usedBytes } from './memory.ts';
import { type Slice, samplerOfThread } from './sampler.ts';

/** The CPU time that one callback of an application may take, unless the user sets another limit. */
const WATCHDOG_MS_DEFAULT = 10_000;
/**
 * The default memory limit for one callback. V8 aborts the process if a single array grows to about twice this size.
 */
const CALLBACK_MB_DEFAULT = 512;
const SLICE_MS = 100;
/**
 * The number of simulation events between the watchdog's readings of the real clock. It also reads the clock after
 * every application callback.
 */
const EVENTS_PER_READING = 256;
/** After a forced garbage collection, memory must grow by this fraction of its limit before another is forced. */
const HEADROOM = 0.125;

/** Work that calls `pauses` between its steps. Returns `false` if it paused; the next call resumes. */
type GuardedWork = (pauses: (() => boolean) | null) => boolean;

/** The application process whose code is currently running. */
export interface WatchedProcess {
  /** Null between two callbacks. */
  readonly name: string | null;
  /** The lines of the current stack. */
  frames(): readonly string[];
}

/** The watchdog of one run. With several applications, the most generous limits apply. */
export class Watchdog {
  private readonly names: Set<string> = new Set();
  private limitMs = 0;
  private runMb = 0;
  private callbackMb = 0;
  private isOff = false;
  private running: WatchedProcess | null = null;
  private eventsUntilReading = 0;
  private pausesAt = 0;
  private bytesAtStart: number | null = null;
  private bytesAtSlice = 0;
  private bytesOfNextCollection = 0;
  private frames: readonly string[] = [];
  /** The process that was running at the latest sample of this slice. */
  private culprit: string | null = null;
  private isFull = false;

  /** Adds an application to watch. If its CPU or memory limit is higher than the watchdog's, the higher one applies. */
  add(spec: Pick<AppSpec, 'name' | 'watchdogMs' | 'watchdogMemoryMb' | 'stopsAtFirstLine' | 'isDebugged'>): this {
    const { name, watchdogMs = WATCHDOG_MS_DEFAULT, watchdogMemoryMb } = spec;
    this.names.add(name);
    this.isOff ||= watchdogMs === 0 || spec.stopsAtFirstLine === true || spec.isDebugged === true;
    this.limitMs = Math.max(this.limitMs, watchdogMs);
    this.runMb = Math.max(this.runMb, watchdogMemoryMb ?? Math.floor(heapLimitMb() / 2));
    this.callbackMb = Math.max(this.callbackMb, watchdogMemoryMb ?? Math.min(CALLBACK_MB_DEFAULT, this.runMb));
    return this;
  }

  /** Records which application process is running, or `null` when it has returned. */
  setRunning(process: WatchedProcess | null): void {
    this.running = process;
    this.eventsUntilReading = 0;
  }

  /** Runs `work` to completion in supervised slices. Throws `ApplicationError` when a limit is reached. */
  run(work: GuardedWork, now: () => number): void {
    if (this.isOff || isDebugged()) {
      work(null);
      return;
    }
    do this.checkMemory(now);
    while (!this.slice(work, now));
  }

  private readonly shouldPause = (): boolean => {
    if (this.eventsUntilReading-- > 0) return false;
    this.eventsUntilReading = EVENTS_PER_READING;
    return performance.now() >= this.pausesAt;
  };

  /** Runs one time slice of `work`, and returns whether the work is complete. */
  private slice(work: GuardedWork, now: () => number): boolean {
    const sampler = samplerOfThread();
    const asyncId = executionAsyncId();
    let result = (): boolean => false;
    const slice: Slice = {
      limitMs: this.limitMs + SLICE_MS,
      memoryMb: this.callbackMb,
      sample: (isLate) => this.sample(isLate),
      work: () => {
        try {
          const isComplete = work(this.shouldPause);
          result = () => isComplete;
        } catch (error) {
          result = () => {
            throw error;
          };
        }
      },
    };
    this.frames = [];
    this.culprit = null;
    this.pausesAt = performance.now() + SLICE_MS;
    if (sampler.isAvailable ? sampler.run(slice) : runInRealTime(slice)) return result();
    if (executionAsyncId() !== asyncId) unwindAsyncContexts();
    throw new ApplicationError(this.stopMessage(timeOf(now)), this.frames);
  }

  /**
   * Called in the middle of a long event. Captures the application's stack if the CPU limit (`isLate`) or the memory
   * limit is exceeded. Returns whether the memory limit is exceeded.
   */
  private sample(isLate: boolean): boolean {
    // Include garbage, because collecting it here could take longer than the CPU limit.
    this.isFull ||= usedBytes() > this.bytesAtSlice + this.callbackMb * BYTES_PER_MB;
    const frames = isLate || this.isFull ? (this.running?.frames() ?? []) : [];
    if (frames.length > this.frames.length) this.frames = frames;
    this.culprit = this.running?.name ?? this.culprit;
    return this.isFull;
  }

  private checkMemory(now: () => number): void {
    this.bytesAtSlice = usedBytes();
    this.bytesAtStart ??= this.bytesAtSlice;
    const limit = this.runMb * BYTES_PER_MB;
    if (this.bytesAtSlice <= Math.max(this.bytesAtStart + limit, this.bytesOfNextCollection)) return;
    this.bytesAtSlice = liveBytes();
    this.bytesOfNextCollection = this.bytesAtSlice + limit * HEADROOM;
    if (this.bytesAtSlice <= this.bytesAtStart + limit) return;
    throw new ApplicationError(
      said`${[...this.names].join(', ')}: stopped at ${timeOf(now)} of simulated time: memory has grown by more than ${this.runMb} MB; look for a leak, or raise the limit (--watchdog-memory, or watchdogMemoryMb in app() or sim.start)`,
    );
  }

  private stopMessage(time: Said): Said {
    const name = this.culprit ?? this.running?.name ?? [...this.names].join(', ');
    const limit = said`${this.limitMs / MS_PER_SECOND} s`;
    if (this.isFull)
      return said`${name}: stopped at ${time} of simulated time: one callback allocated more than ${this.callbackMb} MB; look for an endless loop, or raise the limit (--watchdog-memory, or watchdogMemoryMb in app() or sim.start)`;
    return this.running === null
      ? said`${name}: stopped at ${time} of simulated time: one event outside the application took more than ${limit} of CPU time; raise the limit (--watchdog, or watchdogMs in app() or sim.start)`
      : said`${name}: stopped at ${time} of simulated time: it ran for ${limit} of CPU time without yielding; look for an endless loop or a busy wait (the clock does not advance while code runs), or raise the limit (--watchdog, or watchdogMs in app() or sim.start)`;
  }
}

/**
 * Runs a slice under the wall-clock timeout of `vm`, for when the `Sampler` is unavailable. Returns false on timeout.
 */
const runInRealTime = ({ limitMs, work }: Slice): boolean => {
  try {
    runInNewContext('work()', { work }, { timeout: limitMs, filename: 'faultline:watchdog' });
    return true;
  } catch {
    return false;
  }
};

const timeOf = (now: () => number): Said => said`${msAsSeconds(now() / MICROS_PER_MS, 3)} s`;
