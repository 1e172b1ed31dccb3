/** Lists the timers of Node.js, and takes one away from the real clock. Source: `lib/internal/timers.js`. */
import timers from 'node:timers';
import { closureOf } from './inspector.ts';

/** The longest delay of a real timer, 24 days. */
const NEVER_MS = 2 ** 31 - 1;

interface TimeoutFields extends NodeJS.Timeout {
  _idleTimeout: number;
  readonly _destroyed: boolean;
  readonly _repeat: number | null;
  readonly _timerArgs?: readonly unknown[];
  _onTimeout(...args: readonly unknown[]): void;
}

export const scheduleOf = (timeout: NodeJS.Timeout): { readonly delayMs: number; readonly repeats: boolean } => {
  const { _idleTimeout: delayMs, _repeat: repeat } = timeout as TimeoutFields;
  return { delayMs, repeats: repeat !== null };
};

/** Whether a timer has neither fired for the last time, nor been cleared. */
export const isTimeoutPending = (timeout: NodeJS.Timeout): boolean => !(timeout as TimeoutFields)._destroyed;

/** Calls a timer's callback, and returns true, unless the timer has been cleared. */
export const fireTimeout = (timeout: NodeJS.Timeout): boolean => {
  const fields = timeout as TimeoutFields;
  if (fields._destroyed) return false;
  fields._onTimeout(...(fields._timerArgs ?? []));
  return true;
};

/** Keeps the real clock from firing a timer, and the timer from keeping the process alive. */
export const suspendTimeout = (timeout: NodeJS.Timeout): void => {
  (timeout as TimeoutFields)._idleTimeout = NEVER_MS;
  (Object.getPrototypeOf(timeout) as NodeJS.Timeout).refresh.call(timeout.unref());
};

/** A ring of the timers with one delay, which begins and ends at its head. */
interface Link {
  readonly _idleNext: Link;
}

/** Returns the callbacks of the real timers that have yet to fire, with their arguments. */
export const pendingTimeouts = (): readonly { readonly call: unknown; readonly args: readonly unknown[] }[] => {
  const sample = timers.setTimeout(() => {});
  timers.clearTimeout(sample);
  const lists = (closureOf(sample.refresh)?.['timerListMap'] ?? {}) as Readonly<Record<string, Link>>;
  return Object.values(lists).flatMap((head) => {
    const ring: TimeoutFields[] = [];
    for (let link = head._idleNext; link !== head; link = link._idleNext) ring.push(link as Link & TimeoutFields);
    return ring.map(({ _onTimeout: call, _timerArgs: args = [] }) => ({ call, args }));
  });
};
