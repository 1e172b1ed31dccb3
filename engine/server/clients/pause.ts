/**
 * Pauses of requests, for CLIENT PAUSE, FAILOVER, shutdown and slot migration. Times are wall-clock milliseconds.
 * Source: networking.c of Redis 7.0 (pauseClients, unpauseClients, updateClientPauseTypeAndEndTime).
 */

export type PauseScope = 'all' | 'write';
export type PauseReason = 'client' | 'failover' | 'shutdown' | 'migration';

export class Pause {
  private readonly reasons: Map<PauseReason, { readonly scope: PauseScope; readonly untilMs: number }> = new Map();

  /**
   * Starts or extends the pause for `reason`. An existing pause is never shortened or reduced from `all` to `write`.
   */
  start(reason: PauseReason, scope: PauseScope, untilMs: number): void {
    const known = this.reasons.get(reason);
    this.reasons.set(reason, {
      scope: known?.scope === 'all' ? 'all' : scope,
      untilMs: Math.max(untilMs, known?.untilMs ?? 0),
    });
  }

  end(reason: PauseReason): void {
    this.reasons.delete(reason);
  }

  /** Whether there is a pause, possibly one that has ended since `scope` was last called. */
  get isActive(): boolean {
    return this.reasons.size > 0;
  }

  /** Returns which commands are paused now, or null if none are. Removes expired pauses. */
  scope(nowMs: number): PauseScope | null {
    if (this.reasons.size === 0) return null;
    let scope: PauseScope | null = null;
    for (const [reason, pause] of this.reasons) {
      if (pause.untilMs < nowMs) this.reasons.delete(reason);
      else if (scope !== 'all') scope = pause.scope;
    }
    return scope;
  }
}
