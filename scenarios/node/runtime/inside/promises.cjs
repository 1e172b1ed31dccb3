// @ts-check
/**
 * Node's promise-based functions, reimplemented for a simulated application. This file is loaded inside the
 * application's context, because promises that Node creates outside it would settle only after the run.
 */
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
 * Adds a listener to an `EventEmitter` or `EventTarget`, and returns a function that removes it.
 * @type {(source: any, name: string | symbol, call: Call) => () => void}
 */
const listen = (source, name, call) => {
  if (typeof source.on === 'function') {
    source.on(name, call);
    return () => source.removeListener(name, call);
  }
  source.addEventListener(name, call);
  return () => source.removeEventListener(name, call);
};

/**
 * Implements `events.once`.
 * @type {(source: any, name: string | symbol, options?: Abortable) => Promise<unknown[]>}
 */
const once = (source, name, { signal } = {}) =>
  new Promise((resolve, reject) => {
    if (signal?.aborted === true) {
      reject(abortError(signal));
      return;
    }
    /** @type {(() => void)[]} */
    const heard = [];
    /** @type {(settle: () => void) => void} */
    const end = (settle) => {
      for (const forget of heard) forget();
      settle();
    };
    heard.push(listen(source, name, (...values) => end(() => resolve(values))));
    if (name !== 'error' && typeof source.on === 'function')
      heard.push(listen(source, 'error', (error) => end(() => reject(error))));
    heard.push(onAbort(signal, (error) => end(() => reject(error))));
  });

/**
 * Implements `events.on`. Emitted events are buffered until the iterator consumes them.
 * @type {(source: any, name: string | symbol, options?: Abortable & { close?: readonly string[] }) => AsyncIterableIterator<unknown[]>}
 */
const on = (source, name, { signal, close = [] } = {}) => {
  if (signal?.aborted === true) throw abortError(signal);
  /** @type {unknown[][]} */
  const events = [];
  /** @type {{ resolve: (result: IteratorResult<unknown[]>) => void, reject: (error: unknown) => void }[]} */
  const asked = [];
  /** @type {{ error: unknown } | null} */
  let failure = null;
  let isOver = false;
  /** @type {(() => void)[]} */
  const heard = [];
  const end = () => {
    isOver = true;
    for (const forget of heard) forget();
    for (const { resolve } of asked.splice(0)) resolve({ value: undefined, done: true });
  };
  /** @type {(error: unknown) => void} */
  const fail = (error) => {
    const first = asked.shift();
    if (first === undefined) failure = { error };
    else first.reject(error);
    end();
  };
  heard.push(
    listen(source, name, (...values) => {
      const first = asked.shift();
      if (first === undefined) events.push(values);
      else first.resolve({ value: values, done: false });
    }),
  );
  if (name !== 'error' && typeof source.on === 'function') heard.push(listen(source, 'error', fail));
  for (const last of close) heard.push(listen(source, last, end));
  heard.push(onAbort(signal, fail));
  return {
    next: () =>
      new Promise((resolve, reject) => {
        const value = events.shift();
        if (value !== undefined) resolve({ value, done: false });
        else if (failure !== null) {
          reject(failure.error);
          failure = null;
        } else if (isOver) resolve({ value: undefined, done: true });
        else asked.push({ resolve, reject });
      }),
    return: async () => {
      end();
      return { value: undefined, done: true };
    },
    throw: async (error) => {
      fail(error);
      return { value: undefined, done: true };
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
};

const custom = Symbol.for('nodejs.util.promisify.custom');

/** Implements `util.promisify`. @type {(call: any) => unknown} */
const promisify = (call) => {
  if (typeof call !== 'function')
    throw Object.assign(new TypeError('The "original" argument must be of type function'), {
      code: 'ERR_INVALID_ARG_TYPE',
    });
  /** @type {(this: unknown, ...values: unknown[]) => Promise<unknown>} */
  const promising = function promising(...values) {
    return new Promise((resolve, reject) => {
      call.call(this, ...values, /** @type {Call} */ (error, value) => (error ? reject(error) : resolve(value)));
    });
  };
  return (
    call[custom] ??
    Object.defineProperties(
      Object.setPrototypeOf(promising, Object.getPrototypeOf(call)),
      Object.getOwnPropertyDescriptors(call),
    )
  );
};

/** Implements `util.callbackify`. @type {(call: (...values: any[]) => Promise<unknown>) => Call} */
const callbackify = (call) =>
  function called(/** @type {any[]} */ ...values) {
    const done = values.pop();
    // @ts-expect-error: only the caller knows the type of `this`.
    call.apply(this, values).then(
      (value) => process.nextTick(done, null, value),
      (error) => process.nextTick(done, error ?? new Error('rejected')),
    );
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

module.exports = { on, once, promisify, callbackify, timers, custom };
