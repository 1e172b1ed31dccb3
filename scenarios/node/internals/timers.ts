/** Takes a timer that Node.js has set away from the real clock. Source: `lib/internal/timers.js`. */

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
