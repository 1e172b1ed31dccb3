/**
 * Whether and when a restart policy starts a process again, for simulated and for real runs. The delays are data of the
 * topology: Docker's start at 100 ms, double up to a minute, and reset after the process has run for ten seconds. The
 * number of restarts never resets.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { DOCKER_DELAYS, type RestartDelays } from '../topology/platform.ts';
import type { RestartPolicy } from '../topology/topology.ts';

/** From the boot of a machine until its processes start. */
const BOOT_MS = 100;

export class RestartBackoff {
  readonly policy: RestartPolicy;
  /** Null: no limit. */
  readonly restartsMax: number | null;
  restarts = 0;
  private readonly delays: RestartDelays;
  private nextMs: number;
  /** From when the process counts as running, in microseconds. */
  private runsFrom = 0;

  constructor(policy: RestartPolicy, restartsMax: number | null = null, delays: RestartDelays = DOCKER_DELAYS) {
    this.policy = policy;
    this.restartsMax = restartsMax;
    this.delays = delays;
    this.nextMs = delays.firstMs;
  }

  /** The process has exited. Returns the milliseconds until it restarts; null if it does not. */
  ended(failed: boolean, nowMicros: number): number | null {
    const { policy, delays } = this;
    if (policy === 'no' || (policy === 'on-failure' && !failed) || this.restarts >= (this.restartsMax ?? Infinity))
      return null;
    this.restarts++;
    const delayMs = nowMicros - this.runsFrom > delays.resetAfterMs * MICROS_PER_MS ? delays.firstMs : this.nextMs;
    this.nextMs = Math.min(delayMs === delays.firstMs ? delays.nextMs : delayMs * 2, delays.maxMs);
    // Saved runs of Docker containers count from the end of the next delay, and must keep their trace hashes.
    this.runsFrom = nowMicros + (delays === DOCKER_DELAYS ? this.nextMs : delayMs) * MICROS_PER_MS;
    return delayMs;
  }

  /**
   * The same after its machine has booted without an operator. A container that was running at the power loss has
   * `failed`: Docker records the exit status 255 for it.
   */
  atBoot(failed: boolean): number | null {
    const { policy } = this;
    const isRetried = policy === 'on-failure' && failed && this.restarts < (this.restartsMax ?? Infinity);
    return policy === 'always' || policy === 'unless-stopped' || isRetried ? BOOT_MS : null;
  }
}
