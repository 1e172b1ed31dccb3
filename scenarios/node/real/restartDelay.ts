/**
 * When a restart policy starts a process again: the rule of `sim/machine/restartPolicy.ts`, by the wall clock.
 */
import { DOCKER_DELAYS, type RestartDelays } from '../../../sim/topology/platform.ts';
import type { RestartPolicy } from '../../../sim/topology/topology.ts';

const BOOT_MS = 100;

export class RestartDelay {
  private readonly policy: RestartPolicy;
  private readonly delays: RestartDelays;
  private delayMs: number;
  private startedAt = 0;
  private restartsLeft: number;

  constructor(policy: RestartPolicy, restartsMax?: number, delays: RestartDelays = DOCKER_DELAYS) {
    this.policy = policy;
    this.delays = delays;
    this.delayMs = delays.firstMs;
    this.restartsLeft = restartsMax ?? Infinity;
  }

  /** How long after this end it starts again; null: it does not. */
  ended(failed: boolean, nowMs: number): number | null {
    if (this.policy === 'no' || (this.policy === 'on-failure' && !failed)) return null;
    if (this.restartsLeft-- <= 0) return null;
    const { firstMs, nextMs, maxMs, resetAfterMs } = this.delays;
    const delayMs = nowMs - this.startedAt > resetAfterMs ? firstMs : this.delayMs;
    this.delayMs = Math.min(delayMs === firstMs ? nextMs : delayMs * 2, maxMs);
    this.startedAt = nowMs + delayMs;
    return delayMs;
  }

  /** The same after the machine came up without anybody's hand. */
  atBoot(): number | null {
    return this.policy === 'always' || this.policy === 'unless-stopped' ? BOOT_MS : null;
  }
}
