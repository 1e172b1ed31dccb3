/**
 * Validates a sentinel's configuration by starting a sentinel with it, on a `Host` that does nothing. This way the
 * engine itself decides which lines are rejected, and with which message.
 */
import { type Directive, type Host, type VersionName, NO_CAUSE, bytes, startSentinel } from '../../../engine/index.ts';

/** Starts a sentinel with these directives to validate them. Throws `ConfigError` for the first rejected line. */
export const trySentinel = (directives: readonly Directive[], version: VersionName = 'redis-7.0'): void => {
  startSentinel(NOOP_HOST, directives, { configFile: bytes('sentinel.conf'), version });
};

const nothing = (): void => {};
const never = (): never => {
  throw new Error('a trial sentinel only reads its configuration');
};
const TIMER = Object.freeze({ timer: true }) as ReturnType<Host['setTimer']>;
const MOMENT = 0 as ReturnType<Host['wallMs']>;

const NOOP_HOST: Host = Object.freeze({
  pid: 1,
  wallMs: () => MOMENT,
  wallMicros: () => 0,
  monotonicMicros: () => 0 as ReturnType<Host['monotonicMicros']>,
  setTimer: () => TIMER,
  clearTimer: nothing,
  entropy: (count: number) => bytes('0'.repeat(count)),
  resolve: nothing,
  listen: nothing,
  listenUnix: nothing,
  connect: () => ({ cancel: nothing }),
  tls: { configure: () => null, listen: nothing },
  files: Object.freeze({
    changeDirectory: never,
    open: never,
    exists: () => false,
    list: () => [],
    makeDirectory: nothing,
    rename: nothing,
    remove: nothing,
    syncDirectory: nothing,
  }),
  scripts: Object.freeze({ isExecutable: () => false, run: () => null }),
  startChild: never,
  onTurnEnd: nothing,
  cost: nothing,
  block: nothing,
  exit: nothing,
  log: nothing,
  note: nothing,
  cause: () => NO_CAUSE,
});
