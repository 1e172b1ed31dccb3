/** Plays a run by advancing the displayed time, either at a fixed speed or slowing down at each key event. */
import type { Pace } from './pace.ts';

export const SPEEDS: readonly number[] = [0.01, 0.1, 0.5, 1, 2, 5, 10, 30];

/**
 * The playback speed reported while paused. The diagram needs a speed to decide how long delivered messages stay
 * visible.
 */
const RATE_STILL = 0.3;
/** The interval, in real seconds, over which the current playback rate is measured. */
const RATE_STEP = 0.1;

export class Player {
  private readonly moved: (at: number) => void;
  private endAt = 0;
  private at = 0;
  private before: number | null = null;
  private until: { readonly at: number; readonly speed: number; readonly arrived: () => void } | null = null;
  private pace: Pace | null = null;
  /**
   * The playback speed in simulated seconds per real second, or null for a variable speed that slows down at each key
   * event.
   */
  speed: number | null = null;
  /** The time beyond which playback and seeking cannot go, in virtual microseconds. */
  limit: number = Infinity;
  /** Whether playback restarts when it reaches the end. */
  isLooping = false;
  /** Called when playback starts or stops. */
  onPlaying: (isPlaying: boolean) => void = () => undefined;

  /** `moved` receives each new playback time, in virtual microseconds. */
  constructor(moved: (at: number) => void) {
    this.moved = moved;
  }

  get isPlaying(): boolean {
    return this.before !== null;
  }

  get now(): number {
    return this.at;
  }

  /** The target time of the `playTo` in progress, or null. */
  get goal(): number | null {
    return this.until?.at ?? null;
  }

  /** The current playback rate, in simulated seconds per real second. */
  get rate(): number {
    if (this.until !== null) return this.until.speed;
    if (this.speed !== null) return this.speed;
    const { pace } = this;
    if (pace === null || !this.isPlaying) return RATE_STILL;
    const here = pace.seconds(this.at);
    return Math.max(RATE_STILL, (pace.at(here + RATE_STEP) - pace.at(here)) / RATE_STEP / 1e6);
  }

  load(endAt: number, pace: Pace | null = null, at = 0): void {
    this.pause();
    this.endAt = endAt;
    this.pace = pace;
    this.until = null;
    this.at = at;
  }

  /** Starts playback. At the end of the run, it restarts from the beginning. */
  play(): void {
    if (this.isPlaying) return;
    if (this.at >= this.endAt) this.at = 0;
    this.before = performance.now();
    this.onPlaying(true);
    requestAnimationFrame((time) => this.frame(time));
  }

  /**
   * Plays up to `at` in `seconds` of real time, then stops and calls `arrived`. If playback is paused first, `arrived`
   * is not called.
   */
  playTo(at: number, seconds: number, arrived: () => void): void {
    this.pause();
    if (at <= this.at || seconds <= 0) {
      this.seek(at);
      arrived();
      return;
    }
    this.until = { at, speed: (at - this.at) / 1e6 / seconds, arrived };
    this.play();
  }

  pause(): void {
    const wasPlaying = this.isPlaying;
    this.before = null;
    this.until = null;
    if (wasPlaying) this.onPlaying(false);
  }

  seek(at: number): void {
    this.at = Math.min(this.endAt, this.limit, Math.max(0, at));
    this.moved(this.at);
  }

  private next(seconds: number): number {
    const { until, speed, pace, at } = this;
    if (until !== null) return Math.min(until.at, at + seconds * 1e6 * until.speed);
    return speed === null && pace !== null ? pace.at(pace.seconds(at) + seconds) : at + seconds * 1e6 * (speed ?? 1);
  }

  private frame(time: number): void {
    if (this.before === null) return;
    const { until } = this;
    const seconds = Math.max(0, time - this.before) / 1000;
    this.before = time;
    this.seek(this.next(seconds));
    if (until !== null && this.at >= until.at) {
      this.pause();
      until.arrived();
      return;
    }
    if (this.at >= Math.min(this.endAt, this.limit)) {
      if (!this.isLooping) {
        this.pause();
        return;
      }
      this.at = this.pace?.at(0) ?? 0;
    }
    if (this.isPlaying) requestAnimationFrame((next) => this.frame(next));
  }
}
