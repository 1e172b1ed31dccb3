/** The interfaces that simulated timers, sockets and randomness need from a simulated process. */
import type { Context } from 'node:vm';
import type { Bytes } from '../../../engine/index.ts';
import type { AppHost } from '../../../sim/applications/appHost.ts';

export interface RuntimeHost extends Pick<
  AppHost,
  'monotonicMicros' | 'setTimer' | 'clearTimer' | 'entropy' | 'connect'
> {
  /** Looks up a name. `isUnanswered` means that the DNS server did not respond. */
  resolve(name: Bytes, done: (addresses: readonly Bytes[], isUnanswered?: boolean) => void): void;
}

export type TimerHost = Pick<RuntimeHost, 'monotonicMicros' | 'setTimer' | 'clearTimer'>;

export interface RuntimeRealm {
  readonly global: Record<string, unknown>;
  /** The number of timers, connections, servers and lookups that keep the process alive. */
  waiting: number;
  /** Whether the running code's timers are not to keep the process alive. */
  isInBackground(): boolean;
  /** Queues a callback, like `process.nextTick`. */
  tick(call: () => void): void;
  /** Binds a callback to the current asynchronous context. */
  inContext<Args extends readonly unknown[]>(call: (...args: Args) => void): (...args: Args) => void;
}

/** What the module loader needs of a program's `vm` context. */
export interface LoaderRealm extends Pick<RuntimeRealm, 'global' | 'tick'> {
  readonly context: Context;
  run<Value>(code: string): Value;
}

/** What `inside/globals.cjs` exports. */
export interface InsideGlobals {
  simulate(
    now: () => number,
    random: () => number,
    shown: (path: string, line: number, column: number) => string | null,
    isCut: boolean,
  ): void;
}
