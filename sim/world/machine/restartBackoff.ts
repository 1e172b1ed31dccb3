/**
 * Decides whether and when a restart policy restarts a process, in simulated and real runs. The delays come from the
 * topology. Docker's delays start at 100 ms, double up to a minute, and reset after the process has run for ten
 * seconds. The number of restarts never resets.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { DOCKER_DELAYS, type RestartDelays } from '../../model/topology/platform.ts';
import type { RestartPolicy } from '../../model/topology/topology.ts';

/** The delay between a machine's boot and the start of its processes. */
const BOOT_MS = 100;

export class RestartBackoff {
  readonly policy: RestartPolicy;
  /** The maximum number of restarts, or null for no limit. */
  readonly restartsMax: number | null;
  restarts = 0;
  private readonly delays: RestartDelays;
  private nextMs: number;
  /** The time from which the process counts as running, in microseconds. */
  private runsFrom = 0;

  constructor(policy: RestartPolicy, restartsMax: number | null = null, delays: RestartDelays = DOCKER_DELAYS) {
    this.policy = policy;
    this.restartsMax = restartsMax;
    this.delays = delays;
    this.nextMs = delays.firstMs;
  }

  /** Records that the process has exited. Returns the restart delay in milliseconds, or null for no restart. */
  ended(failed: boolean, nowMicros: number): number | null {
    const { policy, delays } = this;
    if (policy === 'no' || (policy === 'on-failure' && !failed) || this.restarts >= (this.restartsMax ?? Infinity))
      return null;
    this.restarts++;
    const delayMs = nowMicros - this.runsFrom > delays.resetAfterMs * MICROS_PER_MS ? delays.firstMs : this.nextMs;
    this.nextMs = Math.min(delayMs === delays.firstMs ? delays.nextMs : delayMs * 2, delays.maxMs);
    this.runsFrom = nowMicros + delayMs * MICROS_PER_MS;
    return delayMs;
  }

  /**
   * Returns the start delay after an unattended boot, or null if the process stays down. A container that was running
   * at the power loss counts as `failed`, because Docker records exit status 255 for it.
   */
  atBoot(failed: boolean): number | null {
    const { policy } = this;
    const isRetried = policy === 'on-failure' && failed && this.restarts < (this.restartsMax ?? Infinity);
    return policy === 'always' || policy === 'unless-stopped' || isRetried ? BOOT_MS : null;
  }
}
