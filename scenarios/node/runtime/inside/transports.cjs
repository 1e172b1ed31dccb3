// @ts-check
/**
 * Runs pino's transports in the application's own thread. It replaces the modules through which pino's packages start a
 * worker thread and talk to it. This file is loaded inside the application's context.
 */
'use strict';

/**
 * Creates the replacement modules. `load` returns a built-in module, or a promise of a file's namespace.
 * @type {(load: (name: string) => any) => object}
 */
const transportsOf = (load) => {
  /** @type {typeof import('node:events')} */
  const EventEmitter = load('events');
  // Store pino's configuration, because pino sends it before a transport can listen for it.
  /** @type {unknown} */
  let config;
  const parentPort = {
    on: (/** @type {string} */ _name, /** @type {(message: unknown) => void} */ listener) =>
      process.nextTick(() => config !== undefined && listener(config)),
    off: () => {},
  };

  class ThreadStream extends EventEmitter {
    ready = false;
    closed = false;
    destroyed = false;
    writable = true;
    writableEnded = false;
    /** @type {any} */
    destination = null;
    /** Calls that were made before the transport was ready. @type {(() => void)[]} */
    waiting = [];

    /** @param {{ filename: string, workerData: unknown }} options */
    constructor({ filename, workerData }) {
      super();
      this.on('message', (message) => {
        config = message;
      });
      this.open(filename, workerData).catch((error) => process.nextTick(() => this.emit('error', error)));
    }

    /** @param {string} filename @param {unknown} options */
    async open(filename, options) {
      const { default: exported } = await load(filename);
      const destination = await (exported.default ?? exported)(options);
      destination.on('error', (/** @type {unknown} */ error) => this.emit('error', error));
      destination.on('close', () => {
        this.closed = true;
        this.destroyed = true;
        this.emit('close');
      });
      this.destination = destination;
      this.ready = true;
      for (const call of this.waiting.splice(0)) call();
      this.emit('ready');
    }

    /** @param {() => void} call */
    whenReady(call) {
      if (this.ready) call();
      else this.waiting.push(call);
    }

    /** @param {string} text */
    write(text) {
      if (this.writable) this.whenReady(() => this.destination.write(text));
      return this.writable;
    }

    end() {
      if (!this.writable) return;
      this.writable = false;
      this.writableEnded = true;
      this.whenReady(() => {
        this.destination.end();
        this.emit('finish');
      });
    }

    /** @param {() => void} [done] */
    flush(done) {
      if (done !== undefined) this.whenReady(() => setImmediate(done));
    }

    flushSync() {}

    ref() {}

    unref() {}
  }

  return {
    'thread-stream': ThreadStream,
    'real-require': {
      realImport: load,
      realRequire: (/** @type {string} */ path) => load('module').createRequire(process.argv[1])(path),
    },
    worker_threads: { parentPort, workerData: { workerData: { pinoWillSendConfig: true } } },
  };
};

module.exports = transportsOf;
