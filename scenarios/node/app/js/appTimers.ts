/** An application's `setTimeout`, `setInterval` and `setImmediate`, on the simulated process's clock. */
import type { Timer } from '../../../../engine/index.ts';
import { ms } from '../../../../engine/index.ts';
import { Handle } from './handle.ts';
import type { RuntimeHost, RuntimeRealm } from './runtime.ts';
import { MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../../engine/core/units.ts';

/** Node's maximum timer delay. As in Node, a delay that is out of range becomes 1 ms. */
const DELAY_MS_MAX = 2_147_483_647;

/** Returns the result of `process.hrtime(since)` when the monotonic clock reads `nowMicros`. */
export const hrtimeOf = (nowMicros: number, since: readonly [number, number] = [0, 0]): readonly [number, number] => {
  const micros = nowMicros - since[0] * MICROS_PER_SECOND - since[1] / NANOS_PER_MICRO;
  return [Math.floor(micros / MICROS_PER_SECOND), Math.round((micros % MICROS_PER_SECOND) * NANOS_PER_MICRO)];
};

export class AppTimer {
  private readonly timers: AppTimers;
  private readonly call: () => void;
  private readonly delayMs: number;
  private readonly repeats: boolean;
  private armed: Timer | null = null;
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

  refresh(): this {
    this.stop();
    this.arm();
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

  stop(): void {
    if (this.armed !== null) this.timers.host.clearTimer(this.armed);
    this.armed = null;
    this.handle.setActive(false);
  }

  private arm(): void {
    this.handle.setActive(true);
    this.armed = this.timers.host.setTimer(ms(this.delayMs), () => {
      this.armed = null;
      this.handle.setActive(false);
      if (this.repeats) this.arm();
      this.timers.realm.enter(this.call);
    });
  }
}

export class AppTimers {
  readonly host: RuntimeHost;
  readonly realm: RuntimeRealm;
  private readonly byId: Map<number, AppTimer> = new Map();
  private readonly ids: WeakMap<AppTimer, number> = new WeakMap();

  constructor(host: RuntimeHost, realm: RuntimeRealm) {
    this.host = host;
    this.realm = realm;
  }

  set(delay: unknown, call: () => void, repeats = false): AppTimer {
    const timer = new AppTimer(this, delay, this.realm.inContext(call), repeats);
    return this.realm.isUsers ? timer.unref() : timer;
  }

  clear(timer: unknown): void {
    const found = timer instanceof AppTimer ? timer : this.byId.get(Number(timer));
    found?.stop();
  }

  idOf(timer: AppTimer): number {
    const known = this.ids.get(timer);
    if (known !== undefined) return known;
    const id = this.byId.size + 1;
    this.ids.set(timer, id);
    this.byId.set(id, timer);
    return id;
  }

  /** The functions of Node's module `timers`, which are globals too. */
  functions(): Readonly<Record<string, unknown>> {
    type Callback = (...values: readonly unknown[]) => void;
    const clear = (timer: unknown): void => this.clear(timer);
    return {
      setTimeout: (call: Callback, delay?: unknown, ...values: readonly unknown[]) =>
        this.set(delay, () => call(...values)),
      setInterval: (call: Callback, delay?: unknown, ...values: readonly unknown[]) =>
        this.set(delay, () => call(...values), true),
      setImmediate: (call: Callback, ...values: readonly unknown[]) => this.set(0, () => call(...values)),
      clearTimeout: clear,
      clearInterval: clear,
      clearImmediate: clear,
    };
  }
}
