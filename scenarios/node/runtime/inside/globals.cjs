// @ts-check
/**
 * Replaces the clock, randomness and stack traces of an application's context with simulated ones. This
 * file is loaded inside that context.
 */
'use strict';

/**
 * Formats a source position for a stack trace, or returns null if the frame is not the application's.
 * @typedef {(path: string, line: number, column: number) => string | null} Shown
 */

/** @type {(now: () => number, random: () => number, shown: Shown, isCut: boolean) => void} */
exports.simulate = (now, random, shown, isCut) => {
  globalThis.Date = ownDate(now);
  Math.random = random;
  Reflect.set(Error, 'prepareStackTrace', stacksWith(shown, isCut));
};

/** Matches the files of Node.js through which Faultline calls a program. */
const CALLER = /^node:(?:internal\/(?:async_local_storage\/|process\/task_queues)|async_hooks)/;

/**
 * Builds a stack formatter that shows source lines, and omits Faultline's own frames. With `isCut`, a stack ends where
 * Faultline calls the program. An application's output is part of its run, and what follows differs between threads.
 * @type {(shown: Shown, isCut: boolean) => (error: unknown, sites: readonly NodeJS.CallSite[]) => string}
 */
const stacksWith = (shown, isCut) => (error, sites) => {
  const outermost = isCut ? sites.findIndex((site) => CALLER.test(site.getFileName() ?? '')) : -1;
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
