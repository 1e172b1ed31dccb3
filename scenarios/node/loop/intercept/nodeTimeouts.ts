/**
 * Moves the timers that Node.js sets internally, such as that of `socket.setTimeout`, to a script's simulated clock.
 * They do not use the global `setTimeout`, so they are taken over when an async hook reports them.
 */
import type { Timeout } from '../../runtime/timers.ts';
import { fireTimeout, scheduleOf, suspendTimeout } from '../../internals/timers.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

const adopted = new WeakMap<ScriptProcess, Map<NodeJS.Timeout, Timeout>>();

/** Returns the timers that a process has adopted. The real ones are cleared when it ends, since they would hold its memory. */
const timersOf = (process: ScriptProcess): Map<NodeJS.Timeout, Timeout> => {
  const known = adopted.get(process);
  if (known !== undefined) return known;
  const timers = new Map<NodeJS.Timeout, Timeout>();
  adopted.set(process, timers);
  process.cleanups.add(() => timers.forEach((_, timeout) => timeout.close()));
  return timers;
};

export const adoptTimeout = (process: ScriptProcess, resource: object): void => {
  const timeout = resource as NodeJS.Timeout;
  const timers = timersOf(process);
  const { delayMs, repeats } = scheduleOf(timeout);
  const fire = (): void => void (fireTimeout(timeout) || timer.stop());
  const timer = process.timers.set(delayMs, fire, repeats);
  timer.unref();
  // Node.js reuses the object of a timer that has been cleared.
  timers.get(timeout)?.stop();
  timers.set(timeout, timer);
  suspendTimeout(timeout);
  timeout.refresh = () => {
    timer.refresh();
    return timeout;
  };
};
