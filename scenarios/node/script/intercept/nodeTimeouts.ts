/**
 * Moves the timers that Node.js sets internally, such as that of `socket.setTimeout`, to a script's simulated clock.
 * They do not use the global `setTimeout`, so they are taken over when an async hook reports them.
 */
import type { Timeout } from '../../runtime/appTimers.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

/** The longest delay of a real timer, 24 days. */
const NEVER_MS = 2 ** 31 - 1;

/** Node's `Timeout`. Clearing it sets `_destroyed`. */
interface NodeTimeout extends NodeJS.Timeout {
  _idleTimeout: number;
  readonly _destroyed: boolean;
  readonly _repeat: number | null;
  readonly _timerArgs?: readonly unknown[];
  _onTimeout(...args: readonly unknown[]): void;
}

const adopted = new WeakMap<ScriptProcess, Map<NodeTimeout, Timeout>>();

/** Returns the timers that a process has adopted. The real ones are cleared when it ends, since they would hold its memory. */
const timersOf = (process: ScriptProcess): Map<NodeTimeout, Timeout> => {
  const known = adopted.get(process);
  if (known !== undefined) return known;
  const timers = new Map<NodeTimeout, Timeout>();
  adopted.set(process, timers);
  process.cleanups.add(() => timers.forEach((_, timeout) => timeout.close()));
  return timers;
};

export const adoptTimeout = (process: ScriptProcess, resource: object): void => {
  const timeout = resource as NodeTimeout;
  const timers = timersOf(process);
  const fire = (): void => (timeout._destroyed ? timer.stop() : timeout._onTimeout(...(timeout._timerArgs ?? [])));
  const timer = process.timers.set(timeout._idleTimeout, fire, timeout._repeat !== null);
  timer.unref();
  // Node.js reuses the object of a timer that has been cleared.
  timers.get(timeout)?.stop();
  timers.set(timeout, timer);
  timeout._idleTimeout = NEVER_MS;
  (Object.getPrototypeOf(timeout) as NodeTimeout).refresh.call(timeout.unref());
  timeout.refresh = () => {
    timer.refresh();
    return timeout;
  };
};
