/** An application's `setTimeout`, `setInterval` and `setImmediate`, on the simulated process's clock. */
import type { Timer } from '../../../engine/index.ts';
import { ms } from '../../../engine/index.ts';
import { Immediate, AppImmediates } from './appImmediates.ts';
import { Handle } from './handle.ts';
import type { RuntimeHost, RuntimeRealm } from './runtime.ts';
import { MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../engine/core/units.ts';

/** Node's maximum timer delay. As in Node, a delay that is out of range becomes 1 ms. */
const DELAY_MS_MAX = 2_147_483_647;

/** Returns the result of `process.hrtime(since)` when the monotonic clock reads `nowMicros`. */
export const hrtimeOf = (nowMicros: number, since: readonly [number, number] = [0, 0]): readonly [number, number] => {
  const micros = nowMicros - since[0] * MICROS_PER_SECOND - since[1] / NANOS_PER_MICRO;
  return [Math.floor(micros / MICROS_PER_SECOND), Math.round((micros % MICROS_PER_SECOND) * NANOS_PER_MICRO)];
};

/** A timer. Stack traces show the name of its class, which is therefore that of Node.js. */
export class Timeout {
  private readonly timers: AppTimers;
  private readonly call: () => void;
  private readonly delayMs: number;
  private readonly repeats: boolean;
  private armed: Timer | null = null;
  private isCleared = false;
  private readonly handle: Handle;

  constructor(timers: AppTimers, delay: unknown, call: () => void, repeats: boolean) {
    const wanted = Math.trunc(Number(delay));
    this.timers = timers;
    this.handle = new Handle(timers.realm);
    this.delayMs = wanted >= 1 && wanted <= DELAY_MS_MAX ? wanted : 1;
    this.call = call;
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
    this.disarm();
    if (!this.isCleared) this.arm();
    return this;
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
    this.handle.setActive(false);
  }

  private arm(): void {
    this.handle.setActive(true);
    this.armed = this.timers.host.setTimer(ms(this.delayMs), () => {
      this.armed = null;
      this.fire();
    });
  }

  /** As in Node, an interval starts again after its callback, and so after the timers that the callback has set. */
  private fire(): void {
    try {
      this.call();
    } finally {
      if (this.armed === null && this.repeats && !this.isCleared) this.arm();
      this.handle.setActive(this.armed !== null);
    }
  }
}

export const isSimulatedTimer = (timer: unknown): timer is Timeout | Immediate =>
  timer instanceof Timeout || timer instanceof Immediate;

export class AppTimers {
  readonly host: RuntimeHost;
  readonly realm: RuntimeRealm;
  private readonly immediates: AppImmediates;
  private readonly byId: Map<number, Timeout> = new Map();
  private readonly ids: WeakMap<Timeout, number> = new WeakMap();

  constructor(host: RuntimeHost, realm: RuntimeRealm) {
    this.host = host;
    this.realm = realm;
    this.immediates = new AppImmediates(host, realm);
  }

  set(delay: unknown, call: () => void, repeats = false): Timeout {
    const timer = new Timeout(this, delay, this.realm.inContext(call), repeats);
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
    return {
      setTimeout: (call: unknown, delay?: unknown, ...values: readonly unknown[]) =>
        this.start(call, values, (bound) => this.set(delay, bound)),
      setInterval: (call: unknown, delay?: unknown, ...values: readonly unknown[]) =>
        this.start(call, values, (bound) => this.set(delay, bound, true)),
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
