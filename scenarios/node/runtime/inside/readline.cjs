// @ts-check
/**
 * `readline` for a simulated application. There is no terminal, so it only splits a stream into lines, without editing.
 */
'use strict';

const { EventEmitter, on } = require('events');
const { StringDecoder } = require('string_decoder');

/** @typedef {{ input: NodeJS.ReadableStream, output?: NodeJS.WritableStream, prompt?: string, signal?: AbortSignal }} Options */

class Interface extends EventEmitter {
  /** @param {Options} options */
  constructor({ input, output, prompt = '> ', signal }) {
    super();
    this.input = input;
    this.output = output;
    this.line = '';
    this.terminal = false;
    this.closed = false;
    this.shownPrompt = prompt;
    /** @type {((line: string) => void) | null} */
    this.asked = null;
    const decoder = new StringDecoder('utf8');
    /** @type {(chunk: Buffer | string) => void} */
    const heard = (chunk) => this.cut(typeof chunk === 'string' ? chunk : decoder.write(chunk));
    const ended = () => {
      this.cut(decoder.end());
      if (this.line !== '') this.tell(this.line);
      this.close();
    };
    this.forget = () => {
      input.removeListener('data', heard);
      input.removeListener('end', ended);
    };
    input.on('data', heard);
    input.on('end', ended);
    signal?.addEventListener('abort', () => this.close(), { once: true });
  }

  /** @param {string} text */
  cut(text) {
    // Do not split at a trailing \r, which may be the first half of \r\n.
    const lines = (this.line + text).split(/\r\n|\n|\r(?!$)/);
    this.line = lines.pop() ?? '';
    for (const line of lines) this.tell(line);
  }

  /** @param {string} line */
  tell(line) {
    const { asked } = this;
    this.asked = null;
    const whole = line.replace(/\r$/, '');
    if (asked === null) this.emit('line', whole);
    else asked(whole);
  }

  /** @param {string} query @param {any[]} rest */
  question(query, ...rest) {
    this.output?.write(query);
    this.asked = rest.at(-1);
  }

  /** @param {string} prompt */
  setPrompt(prompt) {
    this.shownPrompt = prompt;
  }

  getPrompt() {
    return this.shownPrompt;
  }

  prompt() {
    this.output?.write(this.shownPrompt);
  }

  pause() {
    this.input.pause();
    this.emit('pause');
    return this;
  }

  resume() {
    this.input.resume();
    this.emit('resume');
    return this;
  }

  close() {
    if (this.closed) return;
    this.closed = true;
    this.line = '';
    this.forget();
    this.pause();
    this.emit('close');
  }

  async *[Symbol.asyncIterator]() {
    try {
      for await (const [line] of on(this, 'line', { close: ['close'] })) yield line;
    } finally {
      this.close();
    }
  }
}

class PromisingInterface extends Interface {
  /** @override @param {string} query @returns {any} */
  question(query) {
    return new Promise((resolve) => {
      super.question(query, resolve);
    });
  }
}

/**
 * Builds `createInterface`, which accepts an options object or the legacy arguments `(input, output)`.
 * @type {(Made: typeof Interface) => (input: any, output?: NodeJS.WritableStream) => Interface}
 */
const creator = (Made) => (input, output) =>
  new Made(typeof input.on === 'function' ? { input, ...(output === undefined ? {} : { output }) } : input);

module.exports = {
  Interface,
  createInterface: creator(Interface),
  promises: { Interface: PromisingInterface, createInterface: creator(PromisingInterface) },
};
