// @ts-check
/**
 * Replaces the clock, randomness, abort signals and stack traces of an application's context with simulated ones. This
 * file is loaded inside that context.
 */
'use strict';

/**
 * Formats a source position for a stack trace, or returns null if the frame is not the application's.
 * @typedef {(path: string, line: number, column: number) => string | null} Shown
 */

/** @type {(now: () => number, random: () => number, shown: Shown) => void} */
exports.simulate = (now, random, shown) => {
  globalThis.Date = ownDate(now);
  Math.random = random;
  Reflect.set(Error, 'prepareStackTrace', stacksWith(shown));
};

/** Replaces what would use Node's own microtask queue or timers, in a context that has a queue of its own. */
exports.isolate = () => {
  globalThis.queueMicrotask = (call) => {
    void Promise.resolve().then(call);
  };
  globalThis.AbortSignal = ownSignal();
  callAllHandlersHere();
  // @ts-expect-error: the mock of fetch supports neither streams nor redirects.
  globalThis.Response = Response;
};

class Response {
  /** @param {any} [body] @param {{ status?: number, statusText?: string, headers?: any }} [options] */
  constructor(body = '', { status = 200, statusText = '', headers } = {}) {
    this.content = Buffer.from(body ?? '');
    this.status = status;
    this.ok = status >= 200 && status < 300;
    this.statusText = statusText;
    this.headers = new Headers(headers);
  }

  /** @param {unknown} value @param {object} [options] */
  static json(value, options) {
    const response = new Response(JSON.stringify(value), options);
    response.headers.set('content-type', 'application/json');
    return response;
  }

  async text() {
    return this.content.toString();
  }

  async json() {
    return JSON.parse(this.content.toString());
  }

  async arrayBuffer() {
    return new Uint8Array(this.content).buffer;
  }
}

/**
 * Patches `Promise.prototype.then` to wrap handlers created outside the application's `vm` context, such as
 * `console.log`. Unwrapped, they would wait in Node's main microtask queue, which does not advance during a simulation.
 */
const callAllHandlersHere = () => {
  const { prototype } = Promise;
  const { then } = prototype;
  const { isPrototypeOf } = Object.prototype;
  /** @type {(handler: any) => any} */
  const here = (handler) =>
    typeof handler !== 'function' || isPrototypeOf.call(Function.prototype, handler)
      ? handler
      : (/** @type {unknown} */ value) => handler(value);
  Reflect.set(prototype, 'then', function handled(/** @type {any} */ resolved, /** @type {any} */ rejected) {
    // @ts-expect-error: this function is called as a method.
    return then.call(this, here(resolved), here(rejected));
  });
};

/**
 * Builds a stack formatter that cuts the stack where the simulator calls into the application.
 * @type {(shown: Shown) => (error: unknown, sites: readonly NodeJS.CallSite[]) => string}
 */
const stacksWith = (shown) => (error, sites) => {
  const outermost = sites.findIndex((site) => site.getFileName() === 'faultline:pump');
  const frames = sites.slice(0, outermost < 0 ? undefined : outermost).flatMap((site) => {
    const path = site.getFileName();
    const line = site.getLineNumber();
    const column = site.getColumnNumber();
    if (typeof path !== 'string' || line === null || column === null) return [String(site)];
    const place = shown(path, line, column);
    return place === null
      ? []
      : [String(site).replace(`${site.getScriptNameOrSourceURL()}:${line}:${column}`, () => place)];
  });
  return [Error.prototype.toString.call(error), ...frames.map((frame) => `    at ${frame}`)].join('\n');
};

/**
 * Builds a `Date` class on the simulated clock. As usual, calling it without `new` returns a string.
 * @type {(now: () => number) => DateConstructor}
 */
const ownDate = (now) => {
  const Real = Date;
  /** @type {any} */
  const Own = function Date(/** @type {[]} */ ...given) {
    const date = given.length === 0 ? new Real(now()) : new Real(...given);
    return new.target === undefined ? new Real(now()).toString() : Object.setPrototypeOf(date, new.target.prototype);
  };
  Own.prototype = Real.prototype;
  Own.prototype.constructor = Own;
  Object.assign(Own, { now, parse: Real.parse, UTC: Real.UTC });
  Object.defineProperty(Own, 'length', { value: 7 });
  return Own;
};

/**
 * Builds an `AbortSignal` whose `timeout` uses simulated timers. The rest is Node's.
 * @type {() => typeof AbortSignal}
 */
const ownSignal = () => {
  const Real = AbortSignal;
  /** @type {any} */
  const Own = function AbortSignal() {
    throw new TypeError('Illegal constructor');
  };
  Own.prototype = Real.prototype;
  const timeout = (/** @type {number} */ delay) => {
    const controller = new AbortController();
    setTimeout(
      () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
      delay,
    ).unref();
    return controller.signal;
  };
  return Object.assign(Own, {
    timeout,
    abort: (/** @type {unknown} */ reason) => Real.abort(reason),
    any: (/** @type {AbortSignal[]} */ signals) => Real.any(signals),
  });
};
