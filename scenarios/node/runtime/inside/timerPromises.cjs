// @ts-check
/** `timers/promises`, built on the global timers, which are simulated. */
'use strict';

/** @typedef {(...values: any[]) => void} Call */
/** @typedef {{ signal?: AbortSignal }} Abortable */

/** @type {(signal: AbortSignal) => Error} */
const abortError = ({ reason }) =>
  Object.assign(new Error('The operation was aborted', { cause: reason }), { name: 'AbortError', code: 'ABORT_ERR' });

/**
 * Calls `ended` when the signal aborts. Returns a function that removes the listener.
 * @type {(signal: AbortSignal | undefined, ended: (error: Error) => void) => () => void}
 */
const onAbort = (signal, ended) => {
  if (signal === undefined) return () => {};
  const heard = () => ended(abortError(signal));
  signal.addEventListener('abort', heard, { once: true });
  return () => signal.removeEventListener('abort', heard);
};

/**
 * Returns a promise that resolves when a timer fires, or rejects if the signal aborts first.
 * @type {(begin: (done: () => void) => () => void, value: unknown, options?: Abortable) => Promise<any>}
 */
const timed = (begin, value, { signal } = {}) =>
  new Promise((resolve, reject) => {
    if (signal?.aborted === true) {
      reject(abortError(signal));
      return;
    }
    const stop = begin(() => {
      forget();
      resolve(value);
    });
    const forget = onAbort(signal, (error) => {
      stop();
      reject(error);
    });
  });

/** @type {(delay?: number, value?: unknown, options?: Abortable) => Promise<any>} */
const sleep = (delay, value, options) =>
  timed(
    (done) => {
      const timer = setTimeout(done, delay);
      return () => clearTimeout(timer);
    },
    value,
    options,
  );

/** @type {(value?: unknown, options?: Abortable) => Promise<any>} */
const soon = (value, options) =>
  timed(
    (done) => {
      const timer = setImmediate(done);
      return () => clearImmediate(timer);
    },
    value,
    options,
  );

/**
 * Implements `setInterval` of `timers/promises`. Ticks are queued until the iterator consumes them.
 * @type {(delay?: number, value?: unknown, options?: Abortable) => AsyncGenerator<unknown>}
 */
const every = async function* every(delay, value, { signal } = {}) {
  let due = 0;
  let wake = () => {};
  const stopped = () => {
    if (signal?.aborted === true) throw abortError(signal);
  };
  stopped();
  const timer = setInterval(() => {
    due++;
    wake();
  }, delay);
  const forget = onAbort(signal, () => wake());
  try {
    for (;;) {
      if (due === 0)
        await new Promise((resolve) => {
          wake = () => resolve(undefined);
        });
      stopped();
      for (; due > 0; due--) yield value;
    }
  } finally {
    clearInterval(timer);
    forget();
  }
};

const timers = {
  setTimeout: sleep,
  setImmediate: soon,
  setInterval: every,
  scheduler: {
    wait: (/** @type {number} */ delay, /** @type {Abortable} */ options) => sleep(delay, undefined, options),
    yield: () => soon(),
  },
};

module.exports = { timers };
