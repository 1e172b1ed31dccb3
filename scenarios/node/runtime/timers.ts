/** An application's `setTimeout`, `setInterval` and `setImmediate`, on the simulated process's clock. */
import type { Timer } from '../../../engine/index.ts';
import { ms } from '../../../engine/index.ts';
import { Immediate, Immediates } from './immediates.ts';
import { Handle } from './handle.ts';
import type { RuntimeRealm, TimerHost } from './runtime.ts';
import { MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../engine/core/units.ts';

/** Node's maximum timer delay. As in Node, a delay that is out of range becomes 1 ms. */
const DELAY_MS_MAX = 2_147_483_647;

/** Returns the result of `process.hrtime(since)` when the monotonic clock reads `nowMicros`. */
export const hrtimeOf = (nowMicros: number, since: readonly [number, number] = [0, 0]): readonly [number, number] => {
  const micros = nowMicros - since[0] * MICROS_PER_SECOND - since[1] / NANOS_PER_MICRO;
  return [Math.floor(micros / MICROS_PER_SECOND), Math.round((micros % MICROS_PER_SECOND) * NANOS_PER_MICRO)];
};

/** What was passed to `setTimeout` or `setInterval`, apart from the delay. */
interface Origin {
  readonly callback: object;
  readonly values: readonly unknown[];
}

/** A timer. Stack traces show the name of its class, which is therefore that of Node.js. */
export class Timeout {
  readonly repeats: boolean;
  /** It is null for the timers of Node.js and of Faultline. */
  origin: Origin | null = null;
  private timers: Timers;
  private readonly call: () => void;
  private callInContext: () => void;
  private readonly delayMs: number;
  private armed: Timer | null = null;
  private isCleared = false;
  private handle: Handle;

  constructor(timers: Timers, delay: unknown, call: () => void, repeats: boolean) {
    const wanted = Math.trunc(Number(delay));
    this.timers = timers;
    this.handle = new Handle(timers.realm);
    this.delayMs = wanted >= 1 && wanted <= DELAY_MS_MAX ? wanted : 1;
    this.call = call;
    this.callInContext = timers.realm.inContext(call);
    this.repeats = repeats;
    this.arm();
  }

  ref(): this {
    this.handle.setRef(true);
    return this;
  }

  unref(): this {
    this.handle.setRef(false);
    return this;
  }

  hasRef(): boolean {
    return this.handle.isRef;
  }

  /** Starts the delay again, also after the timer has fired. A cleared timer stays cleared. */
  refresh(): this {
    this.moveTo((this.origin && this.timers.heir()) ?? this.timers);
    return this;
  }

  /** Starts the delay again, as a timer of that process. */
  moveTo(timers: Timers): void {
    this.disarm();
    if (timers !== this.timers) {
      this.timers = timers;
      this.handle = Object.assign(new Handle(timers.realm), { isRef: this.handle.isRef });
      this.callInContext = timers.realm.inContext(this.call);
    }
    if (!this.isCleared) this.arm();
  }

  /** Fires the timer without waiting for its delay. */
  fireNow(): void {
    this.disarm();
    this.fire();
  }

  close(): this {
    this.stop();
    return this;
  }

  /** Converts the timer to a numeric ID, for code that stores timers as numbers as in a browser. */
  [Symbol.toPrimitive](): number {
    return this.timers.idOf(this);
  }

  [Symbol.dispose](): void {
    this.stop();
  }

  stop(): void {
    this.isCleared = true;
    this.disarm();
  }

  private disarm(): void {
    if (this.armed !== null) this.timers.host.clearTimer(this.armed);
    this.armed = null;
    this.timers.pending.delete(this);
    this.handle.setActive(false);
  }

  private arm(): void {
    this.handle.setActive(true);
    this.timers.pending.add(this);
    this.armed = this.timers.host.setTimer(ms(this.delayMs), () => {
      this.armed = null;
      this.timers.pending.delete(this);
      this.fire();
    });
  }

  /** As in Node, an interval starts again after its callback, and so after the timers that the callback has set. */
  private fire(): void {
    try {
      this.callInContext();
    } finally {
      if (this.armed === null && this.repeats && !this.isCleared) this.arm();
      this.handle.setActive(this.armed !== null);
    }
  }
}

export const isSimulatedTimer = (timer: unknown): timer is Timeout | Immediate =>
  timer instanceof Timeout || timer instanceof Immediate;

export class Timers {
  readonly host: TimerHost;
  readonly realm: RuntimeRealm;
  readonly pending: Set<Timeout> = new Set();
  /** Returns the timers that take over a refreshed one, if this process can no longer fire it. */
  readonly heir: () => Timers | null;
  private readonly immediates: Immediates;
  private readonly byId: Map<number, Timeout> = new Map();
  private readonly ids: WeakMap<Timeout, number> = new WeakMap();

  constructor(host: TimerHost, realm: RuntimeRealm, heir: () => Timers | null) {
    this.heir = heir;
    this.host = host;
    this.realm = realm;
    this.immediates = new Immediates(host, realm);
  }

  set(delay: unknown, call: () => void, repeats = false): Timeout {
    const timer = new Timeout(this, delay, call, repeats);
    return this.realm.isInBackground() ? timer.unref() : timer;
  }

  clear(timer: unknown): void {
    if (isSimulatedTimer(timer)) timer.stop();
    else if (typeof timer !== 'object') this.byId.get(Number(timer))?.stop();
  }

  idOf(timer: Timeout): number {
    const known = this.ids.get(timer);
    if (known !== undefined) return known;
    const id = this.byId.size + 1;
    this.ids.set(timer, id);
    this.byId.set(id, timer);
    return id;
  }

  /** The functions of Node's module `timers`, which are globals too. */
  functions(): Readonly<Record<string, unknown>> {
    const clear = (timer: unknown): void => this.clear(timer);
    const setter =
      (repeats: boolean) =>
      (call: unknown, delay?: unknown, ...values: readonly unknown[]): Timeout => {
        const timer = this.start(call, values, (bound) => this.set(delay, bound, repeats));
        timer.origin = { callback: call as object, values };
        return timer;
      };
    return {
      setTimeout: setter(false),
      setInterval: setter(true),
      setImmediate: (call: unknown, ...values: readonly unknown[]) =>
        this.start(call, values, (bound) => this.immediates.set(bound)),
      clearTimeout: clear,
      clearInterval: clear,
      clearImmediate: clear,
    };
  }

  /** Creates a timer with `set`. The callback gets that timer as `this`, and `values` as its arguments. */
  private start<Made>(call: unknown, values: readonly unknown[], set: (bound: () => void) => Made): Made {
    if (typeof call !== 'function') {
      const Own = this.realm.global['TypeError'] as TypeErrorConstructor;
      throw Object.assign(new Own('The "callback" argument must be of type function'), {
        code: 'ERR_INVALID_ARG_TYPE',
      });
    }
    const timer: Made = set(() => void call.apply(timer, values));
    return timer;
  }
}
