// @ts-check
/**
 * Instruments Redis client libraries to record an application's calls, their results, and the library's retries. The
 * promise that the application awaits can end differently from the command on the wire. Libraries are recognised by
 * their classes, so forks and renamed packages work too. This file is loaded inside the application's context.
 */
'use strict';

/** @typedef {((error: string | null) => void) & { retried: (command: string) => void, written: () => void, dropped: () => void }} Call */
/** @typedef {(command: string, role: 'whole' | 'part') => Call} Asked */

/** @typedef {(channel: string, isWanted: boolean) => void} Subscribes */

/** @type {(prototype: object, ...names: string[]) => boolean} */
const has = (prototype, ...names) =>
  names.every((name) => typeof Object.getOwnPropertyDescriptor(prototype, name)?.value === 'function');

const WATCHED = new WeakSet();

/**
 * Returns a hook that instruments any Redis client classes that a loaded module exports.
 * @type {(asked: Asked, subscribes: Subscribes) => (path: string, loaded: any) => void}
 */
module.exports = (asked, subscribes) => (_path, loaded) => {
  if (Object(loaded) !== loaded) return;
  // Read property descriptors rather than values, because getters may load further modules.
  for (const { value } of Object.values(Object.getOwnPropertyDescriptors(loaded))) {
    const prototype = typeof value === 'function' ? value.prototype : undefined;
    if (Object(prototype) !== prototype || WATCHED.has(prototype)) continue;
    WATCHED.add(prototype);
    if (has(prototype, 'sendCommand', 'connect', 'duplicate') && 'defineCommand' in prototype)
      watchIoredis(prototype, asked, subscribes);
    else if (has(prototype, 'sendCommand', 'fillResult')) watchPipeline(prototype);
    else if (has(prototype, 'sendCommand', '_execute')) watchService(prototype, asked);
    // This excludes node-redis 4, which sends most commands through a private method that cannot be counted.
    else if (has(prototype, 'SUBSCRIBE', ...Object.keys(SENDERS))) watchNodeRedis(prototype, asked, subscribes);
  }
};

const messageOf = (/** @type {any} */ error) => String(error?.message ?? error);

/**
 * Patches a method, if the class has it, so that `heard` is called first.
 * @type {(prototype: any, method: string, heard: (client: any, ...given: any[]) => void) => void}
 */
const before = (prototype, method, heard) => {
  const real = prototype[method];
  if (typeof real !== 'function') return;
  prototype[method] = function watching(/** @type {any[]} */ ...given) {
    heard(this, ...given);
    return real.apply(this, given);
  };
};

/**
 * The channels and patterns that each client subscribes to, with their command prefix ('', 'p' or 's').
 * @type {WeakMap<object, Map<string, string>>}
 */
const CHANNELS = new WeakMap();

/**
 * Updates a client's subscriptions for a command. The pseudo-command 'close' ends them all.
 * @type {(subscribes: Subscribes, client: object, command: string, named: any[]) => void}
 */
const noteChannels = (subscribes, client, command, named) => {
  const [matched, kind = '', leaves] = /^([ps]?)(un)?subscribe$/i.exec(command) ?? [];
  if (matched === undefined && command !== 'close') return;
  const own = CHANNELS.get(client) ?? new Map();
  const isWanted = matched !== undefined && leaves === undefined;
  const all = [...own].flatMap(([channel, of]) => (matched === undefined || of === kind ? [channel] : []));
  CHANNELS.set(client, own);
  for (const channel of named.length === 0 && !isWanted ? all : named.map(String)) {
    if (own.has(channel) === isWanted) continue;
    if (isWanted) own.set(channel, kind);
    else own.delete(channel);
    subscribes(channel, isWanted);
  }
};

/** @type {(command: any, settled: (error: string | null) => void) => void} */
const watchEnds = (command, settled) => {
  const { resolve, reject } = command;
  command.resolve = (/** @type {any} */ value) => {
    settled(null);
    resolve(value);
  };
  command.reject = (/** @type {any} */ error) => {
    settled(messageOf(error));
    reject(error);
  };
};

/**
 * The callbacks to run when a cluster pipeline settles, keyed by the pipeline and by each of its commands.
 * @type {WeakMap<object, (() => void)[]>}
 */
const PIPELINE_ENDS = new WeakMap();

/**
 * Instruments ioredis pipelines. In a cluster they retry failed commands, so only the last results count.
 * @type {(prototype: any) => void}
 */
const watchPipeline = (prototype) => {
  const { sendCommand } = prototype;
  prototype.sendCommand = function queued(/** @type {any} */ command, /** @type {any[]} */ ...rest) {
    if (this.isCluster === true) {
      const ends = PIPELINE_ENDS.get(this) ?? [];
      if (!PIPELINE_ENDS.has(this)) watchEnds(this, () => ends.splice(0).forEach((end) => end()));
      PIPELINE_ENDS.set(this, ends).set(command, ends);
    }
    return sendCommand.call(this, command, ...rest);
  };
};

/**
 * Reports the result of a pipelined command's last attempt. Each attempt has a new `resolve` and `reject`.
 * @type {(command: any, call: (error: string | null) => void, ends: (() => void)[]) => void}
 */
const watchAttempts = (command, call, ends) => {
  const { initPromise } = command;
  /** @type {string | null} */
  let last = null;
  const watch = () => watchEnds(command, (error) => void (last = error));
  command.initPromise = () => {
    initPromise.call(command);
    watch();
  };
  watch();
  ends.push(() => call(last));
};

/**
 * Instruments an ioredis client class. Each command is wrapped only once, although it may pass `sendCommand`
 * several times, and a cluster client replaces its `resolve` and `reject`.
 * @type {(prototype: any, asked: Asked, subscribes: Subscribes) => void}
 */
const watchIoredis = (prototype, asked, subscribes) => {
  const { sendCommand } = prototype;
  /** The calls of each client that have no result yet. @type {WeakMap<object, Set<Call>>} */
  const open = new WeakMap();
  // ioredis never settles the queued calls of a client that is closed while offline, so record them as dropped.
  before(prototype, 'disconnect', (client, reconnects) => {
    if (reconnects) return;
    noteChannels(subscribes, client, 'close', []);
    for (const call of open.get(client) ?? []) call.dropped();
  });
  prototype.sendCommand = function sent(/** @type {any} */ command, /** @type {any[]} */ ...rest) {
    if (!WATCHED.has(command)) {
      WATCHED.add(command);
      const name = String(command.name);
      const isPart = name === 'multi' || (command.inTransaction === true && name !== 'exec');
      const call = asked(name, isPart ? 'part' : 'whole');
      const { toWritable } = command;
      let wasWritten = false;
      const ends = PIPELINE_ENDS.get(command);
      const calls = open.get(this) ?? new Set();
      open.set(this, calls.add(call));
      const settled = (/** @type {string | null} */ error) => {
        calls.delete(call);
        call(error);
      };
      if (ends === undefined) watchEnds(command, settled);
      else watchAttempts(command, settled, ends);
      // Ignore subscriptions on ioredis's internal cluster connections, which the library itself replaces.
      if (!String(this.options?.connectionName).startsWith('ioredis-cluster'))
        noteChannels(subscribes, this, name === 'quit' ? 'close' : name, name === 'quit' ? [] : command.args);
      command.toWritable = (/** @type {any[]} */ ...given) => {
        if (wasWritten && !isPart) call.retried(name);
        wasWritten = true;
        call.written();
        return toWritable.apply(command, given);
      };
    }
    return sendCommand.call(this, command, ...rest);
  };
};

/**
 * Receives each command while a node-redis Sentinel or Cluster client delegates a call to one of its connections.
 * @type {((command: string) => void) | null}
 */
let handedOver = null;

/** @type {(commands: any) => string[]} */
const namesOf = (commands) => Array.from(commands, ({ args }) => String(args[0]));

/**
 * The node-redis methods that send commands. Each function names the commands whose results the caller gets.
 * @type {Record<string, (...given: any[]) => string[]>}
 */
const SENDERS = {
  sendCommand: (args) => [String(args?.[0] ?? '')],
  _executePipeline: namesOf,
  _executeMulti: () => ['exec'],
};

/**
 * Instruments the single-connection client of node-redis, which never retries a command.
 * @type {(prototype: any, asked: Asked, subscribes: Subscribes) => void}
 */
const watchNodeRedis = (prototype, asked, subscribes) => {
  for (const method of ['', 'P', 'S'].flatMap((kind) => [`${kind}SUBSCRIBE`, `${kind}UNSUBSCRIBE`]))
    before(prototype, method, (client, named = []) => noteChannels(subscribes, client, method, [named].flat()));
  for (const method of ['destroy', 'close', 'QUIT'])
    before(prototype, method, (client) => noteChannels(subscribes, client, 'close', []));
  for (const [method, commandsOf] of Object.entries(SENDERS)) {
    const real = prototype[method];
    prototype[method] = function sent(/** @type {any[]} */ ...given) {
      const commands = commandsOf(...given);
      if (handedOver !== null) {
        for (const command of commands) handedOver(command);
        return real.apply(this, given);
      }
      const calls = commands.map((command) => asked(command, 'whole'));
      return watched(real.apply(this, given), calls);
    };
  }
};

/**
 * Instruments a node-redis Sentinel or Cluster client. It retries commands, so its outer promise gives the result.
 * @type {(prototype: any, asked: Asked) => void}
 */
const watchService = (prototype, asked) => {
  const real = prototype._execute;
  prototype._execute = function sent(/** @type {any[]} */ ...given) {
    const place = given.findIndex((value) => typeof value === 'function');
    const hand = given[place];
    if (hand === undefined) return real.apply(this, given);
    const call = asked('', 'whole');
    let attempts = 0;
    given[place] = (/** @type {any[]} */ ...client) => {
      const outer = handedOver;
      handedOver = attempts++ === 0 ? () => {} : (command) => call.retried(command);
      try {
        return hand(...client);
      } finally {
        handedOver = outer;
      }
    };
    return watched(real.apply(this, given), [call]);
  };
};

/**
 * Reports a promise's result to `calls`. Rethrows errors, so that an unhandled rejection stays unhandled.
 * @type {(made: Promise<any>, calls: Call[]) => Promise<any>}
 */
const watched = (made, calls) =>
  made.then(
    (value) => {
      for (const call of calls) call(null);
      return value;
    },
    (error) => {
      for (const call of calls) call(messageOf(error));
      throw error;
    },
  );
