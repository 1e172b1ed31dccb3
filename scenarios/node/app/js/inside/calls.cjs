// @ts-check
/**
 * Sees what an application asks of its client library, and what it gets: the promise that its code waits for may come
 * to another end than the command on its connection. This file is loaded inside the application's context.
 */
'use strict';

/** @typedef {(error: string | null) => void} Settled */
/** @typedef {(command: string) => Settled} Asked */

/** The classes of each library, by the ends of their modules' paths. */
const LIBRARIES = /** @type {const} */ ([
  [/[\\/]ioredis[\\/]built[\\/](?:Redis|cluster[\\/]index)\.js$/, 'ioredis'],
  [/[\\/]@redis[\\/]client[\\/]dist[\\/]lib[\\/]client[\\/]index\.js$/, 'node-redis'],
  [/[\\/]@redis[\\/]client[\\/]dist[\\/]lib[\\/](?:sentinel|cluster)[\\/]index\.js$/, 'node-redis service'],
]);

/** Gets every module that was loaded. @type {(asked: Asked) => (path: string, loaded: any) => void} */
module.exports = (asked) => (path, loaded) => {
  const library = LIBRARIES.find(([end]) => end.test(path))?.[1];
  const prototype = loaded?.default?.prototype;
  if (library === undefined || prototype === undefined) return;
  if (library === 'ioredis') watchIoredis(prototype, asked);
  else if (library === 'node-redis') watchPromises(prototype, 'sendCommand', asked);
  else watchService(prototype, asked);
};

const messageOf = (/** @type {any} */ error) => String(error?.message ?? error);

/** A command may pass here several times, and on the way through a cluster its ends are replaced. @type {(prototype: any, asked: Asked) => void} */
const watchIoredis = (prototype, asked) => {
  const { sendCommand } = prototype;
  prototype.sendCommand = function sent(/** @type {any} */ command, /** @type {any[]} */ ...rest) {
    if (!SEEN.has(command)) {
      SEEN.add(command);
      const settled = asked(String(command.name));
      const { resolve, reject } = command;
      command.resolve = (/** @type {any} */ value) => {
        settled(null);
        resolve(value);
      };
      command.reject = (/** @type {any} */ error) => {
        settled(messageOf(error));
        reject(error);
      };
    }
    return sendCommand.call(this, command, ...rest);
  };
};

const SEEN = new WeakSet();

/** Greater than 0 while a sentinel's or cluster's client hands a command to one of its connections. */
let handingOver = 0;

/** @type {(prototype: any, name: string, asked: Asked) => void} */
const watchPromises = (prototype, name, asked) => {
  const real = prototype[name];
  if (typeof real !== 'function') return;
  prototype[name] = function sent(/** @type {any[]} */ ...given) {
    const made = real.apply(this, given);
    return handingOver > 0 ? made : watched(made, asked(Array.isArray(given[0]) ? String(given[0][0]) : ''));
  };
};

/** It sends a command again where that failed for reasons of its own, so its own promise counts. @type {(prototype: any, asked: Asked) => void} */
const watchService = (prototype, asked) => {
  const real = prototype._execute;
  if (typeof real !== 'function') return;
  prototype._execute = function sent(/** @type {any[]} */ ...given) {
    const place = given.findIndex((value) => typeof value === 'function');
    const hand = given[place];
    if (hand === undefined) return real.apply(this, given);
    given[place] = (/** @type {any[]} */ ...client) => {
      handingOver++;
      try {
        return hand(...client);
      } finally {
        handingOver--;
      }
    };
    return watched(real.apply(this, given), asked(''));
  };
};

/** Rejected where nobody handles it, as the promise itself would be. @type {(made: Promise<any>, settled: Settled) => Promise<any>} */
const watched = (made, settled) =>
  made.then(
    (value) => {
      settled(null);
      return value;
    },
    (error) => {
      settled(messageOf(error));
      throw error;
    },
  );
