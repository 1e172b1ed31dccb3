/** The interfaces that simulated timers, sockets and randomness need from an application process or a script's task. */
import type { Bytes } from '../../../engine/index.ts';
import type { AppHost } from '../../../sim/applications/appHost.ts';
import type { Realm } from './realm.ts';

export interface RuntimeHost extends Pick<
  AppHost,
  'monotonicMicros' | 'setTimer' | 'clearTimer' | 'entropy' | 'connect'
> {
  /** Looks up a name. `isUnanswered` means that the DNS server did not respond; only a script's host reports that. */
  resolve(name: Bytes, done: (addresses: readonly Bytes[], isUnanswered?: boolean) => void): void;
}

export type RuntimeRealm = Pick<Realm, 'global' | 'waiting' | 'isUsers' | 'enter' | 'tick' | 'inContext'>;

/** What the module loader needs of a realm. */
export type LoaderRealm = Pick<Realm, 'context' | 'global' | 'run' | 'tick'>;

/** What `inside/globals.cjs` exports. */
export interface InsideGlobals {
  simulate(
    now: () => number,
    random: () => number,
    shown: (path: string, line: number, column: number) => string | null,
  ): void;
  isolate(): void;
}
