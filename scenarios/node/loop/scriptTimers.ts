/**
 * Schedules the timers of one process of a script.
 *
 * Linux ends a wait late by about a thousandth of its length, and Redis keeps a key through the millisecond of its
 * expiry. So a key usually outlives a short timer of its TTL, but not a long one. Here timers are exact, and are late
 * only where that decides whether a key exists: a long timer waits for the end of a key's last millisecond.
 * Source: select_estimate_accuracy in fs/select.c of Linux, and keyIsExpired in db.c of Redis 7.0.
 *
 * Invariant: the timers of a process fire in the order in which they are due.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Timer } from '../../../engine/index.ts';
import { PHASE } from './eventLoop.ts';
import type { ScriptProcess } from './scriptProcess.ts';

/** From this length on, a real timer and a round trip usually add up to another millisecond. */
const LONG_MS = 200;

interface ScriptTimer extends Timer {
  cancel(): void;
}

export class ScriptTimers {
  private readonly process: ScriptProcess;
  /** When the latest late timer fires. */
  private wakeMicros = -1;

  constructor(process: ScriptProcess) {
    this.process = process;
  }

  /** Only an immediate has no delay. */
  set(delayMs: number, call: () => void): ScriptTimer {
    const { process } = this;
    if (delayMs === 0) return { timer: true, cancel: process.post(call, 0, PHASE.check) };
    const { run } = process.loop;
    const delayMicros = process.simulated.machine.clock.virtualDelay(delayMs * MICROS_PER_MS);
    const dueMicros = run.nowMicros + delayMicros;
    const fire = (): void => {
      const goneMicros = delayMs < LONG_MS ? null : run.world.observers.ledger.expiries.goneAfter(dueMicros);
      this.wakeMicros = Math.max(this.wakeMicros, goneMicros ?? -1);
      if (this.wakeMicros < run.nowMicros) call();
      else timer.cancel = process.post(call, this.wakeMicros - run.nowMicros, PHASE.timers);
    };
    const timer: ScriptTimer = { timer: true, cancel: process.post(fire, delayMicros, PHASE.timers) };
    return timer;
  }

  clear(timer: Timer): void {
    (timer as ScriptTimer).cancel();
  }
}
