/**
 * An application's `setImmediate`. An immediate takes no simulated time, so it runs before any timer that was set with
 * it. A loop of immediates would then stop the clock, so from some depth on each takes a millisecond.
 *
 * Invariant: immediates run in the order in which they were set.
 */
import { type Timer, ms } from '../../../engine/index.ts';
import { Handle } from './handle.ts';
import type { RuntimeRealm, TimerHost } from './runtime.ts';

/** The length of a chain of immediates, each set by the one before, that runs without simulated time passing. */
const DEPTH_MAX = 100;

interface Pending {
  readonly depth: number;
  readonly call: () => void;
  timer: Timer;
}

export class Immediate {
  readonly handle: Handle;
  readonly stop: () => void;

  constructor(immediates: Immediates) {
    this.handle = new Handle(immediates.realm);
    this.stop = () => immediates.remove(this);
  }

  ref(): this {
    this.handle.setRef(this.handle.isActive);
    return this;
  }

  unref(): this {
    this.handle.setRef(false);
    return this;
  }

  hasRef(): boolean {
    return this.handle.isRef && this.handle.isActive;
  }

  [Symbol.dispose](): void {
    this.stop();
  }
}

export class Immediates {
  readonly realm: RuntimeRealm;
  private readonly host: TimerHost;
  private readonly pending: Map<Immediate, Pending> = new Map();
  /** The pending immediates that wait for a millisecond. */
  private readonly delayed: Set<Immediate> = new Set();
  /** The depth of the immediate that ran last, and when it returned. That time is null while it runs. */
  private last: { readonly depth: number; atMicros: number | null } = { depth: 0, atMicros: -1 };

  constructor(host: TimerHost, realm: RuntimeRealm) {
    this.host = host;
    this.realm = realm;
  }

  set(call: () => void): Immediate {
    const { last, host, delayed } = this;
    const depth = last.atMicros === null || last.atMicros === host.monotonicMicros() ? last.depth + 1 : 0;
    const immediate = new Immediate(this);
    if (depth < DEPTH_MAX) this.hasten();
    else delayed.add(immediate);
    this.pending.set(immediate, { depth, call: this.realm.inContext(call), timer: this.arm(immediate) });
    immediate.handle.setActive(true);
    return this.realm.isInBackground() ? immediate.unref() : immediate;
  }

  remove(immediate: Immediate): void {
    const timer = this.pending.get(immediate)?.timer;
    if (timer !== undefined) this.host.clearTimer(timer);
    this.pending.delete(immediate);
    this.delayed.delete(immediate);
    immediate.handle.setActive(false);
  }

  /** Makes the delayed immediates due, so that a new one does not overtake them. */
  private hasten(): void {
    for (const immediate of this.delayed) {
      const pending = this.pending.get(immediate) as Pending;
      this.delayed.delete(immediate);
      this.host.clearTimer(pending.timer);
      pending.timer = this.arm(immediate);
    }
  }

  private arm(immediate: Immediate): Timer {
    return this.host.setTimer(ms(this.delayed.has(immediate) ? 1 : 0), () => {
      const { depth, call } = this.pending.get(immediate) as Pending;
      this.remove(immediate);
      this.last = { depth, atMicros: null };
      try {
        call();
      } finally {
        this.last.atMicros = this.host.monotonicMicros();
      }
    });
  }
}
