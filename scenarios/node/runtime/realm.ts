/**
 * The JavaScript realm of one application process: a `vm` context with its own globals and microtask queue. Node would
 * drain its main microtask queue only after the whole run. The realm's queue is drained within the simulation event
 * that called the application, so no simulated time passes.
 *
 * Invariant: `enter` returns only when no ticks or microtasks are left. All timer and network callbacks reach the
 * application through `enter`.
 */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { type Context, Script, constants, createContext, runInContext } from 'node:vm';
import { UnhandledRejections } from './unhandledRejections.ts';

type Call = () => void;
/** The origin of an uncaught error, as Node passes it to `uncaughtException` listeners. */
export type UncaughtErrorOrigin = 'uncaughtException' | 'unhandledRejection';
type UncaughtErrorHandler = (error: unknown, origin: UncaughtErrorOrigin, promise?: unknown) => void;

/** Runs the pending ticks. It is a script because the context drains its microtasks whenever a script ends. */
const PUMP: Script = new Script('__pump()', { filename: 'faultline:pump' });

export class Realm {
  readonly context: Context;
  readonly global: Record<string, unknown>;
  /** Whether AsyncLocalStorage is in use, so that timers and ticks must preserve their async context. */
  keepsStores = false;
  /**
   * The number of pending timers, connections and DNS lookups. Node exits when none is left, but a simulated process
   * does so only after it has received a signal.
   */
  waiting = 0;
  /** Called whenever all pending ticks and microtasks have run. */
  atRest: Call | null = null;
  /**
   * Called with true when the simulator calls into the application's code, and with false when that code has returned.
   */
  onTurn: (isInside: boolean) => void = () => {};
  private abortError: Error | null = null;
  private readonly due: Call[] = [];
  private readonly failed: UncaughtErrorHandler;
  private readonly rejections: UnhandledRejections = new UnhandledRejections();
  private isInside = false;
  /**
   * Stores true while the mock that simulates web users runs. That mock shares the application's process, but must not
   * keep it alive.
   */
  private readonly users: AsyncLocalStorage<boolean> = new AsyncLocalStorage();

  /** `failed` receives the application's uncaught exceptions and unhandled rejections. */
  constructor(failed: UncaughtErrorHandler) {
    this.failed = failed;
    // DONT_CONTEXTIFY gives the context an ordinary global object, whose lookups are 70 times faster.
    this.context = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
    this.global = runInContext('globalThis', this.context) as Record<string, unknown>;
    this.global['__pump'] = () => {
      for (let call = this.due.shift(); call !== undefined; call = this.due.shift()) call();
    };
  }

  /**
   * Calls into the application, then runs its ticks and microtasks until none is left, and reports unhandled
   * rejections. If called from within the application, it only queues a tick.
   */
  enter(call: Call): void {
    this.due.push(call);
    if (this.isInside) return;
    this.isInside = true;
    this.onTurn(true);
    try {
      do {
        this.pump();
        if (this.abortError !== null) throw this.abortError;
        if (this.due.length === 0)
          for (const { reason, promise } of this.rejections.take()) this.failed(reason, 'unhandledRejection', promise);
      } while (this.due.length > 0);
    } finally {
      this.isInside = false;
    }
    this.atRest?.();
    this.onTurn(false);
  }

  /** Ends the run with this error as soon as the application returns. The application cannot catch it. */
  abort(error: Error): void {
    this.abortError ??= error;
  }

  /** Queues a callback, like `process.nextTick`. */
  tick(call: Call): void {
    this.due.push(call);
  }

  /** Binds a timer or tick callback to the current async context, if AsyncLocalStorage is in use. */
  inContext<Args extends readonly unknown[]>(call: (...args: Args) => void): (...args: Args) => void {
    return this.keepsStores ? AsyncResource.bind(call) : call;
  }

  /** Runs `call` as code of the `users` mock if `areUsers` is true, and otherwise as code of the application. */
  asUsers<Value>(areUsers: boolean, call: () => Value): Value {
    this.keepsStores = true;
    return this.users.run(areUsers, call);
  }

  get isUsers(): boolean {
    return this.keepsStores && this.users.getStore() === true;
  }

  run<Value>(code: string): Value {
    return runInContext(code, this.context) as Value;
  }

  private pump(): void {
    try {
      // `displayErrors: false` stops Node from adding source lines to an error's stack.
      PUMP.runInContext(this.context, { displayErrors: false });
    } catch (error) {
      if (this.abortError === null) this.failed(error, 'uncaughtException');
    }
  }
}
