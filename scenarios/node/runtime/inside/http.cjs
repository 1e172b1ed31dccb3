// @ts-check
/**
 * `http.createServer` for a simulated application. It uses no network: the function that simulates web users (`users`
 * in the mocks module) calls `request`, which invokes the server's handler directly. This file is loaded inside the
 * application's context.
 */
'use strict';

const { EventEmitter } = require('events');
const { Readable, Writable } = require('stream');

/** @typedef {{ method?: string, url?: string, headers?: Readonly<Record<string, string>>, body?: unknown, timeoutMs?: number }} Asked */
/** @typedef {{ status: number, headers: Record<string, any>, body: string }} Answered */

const DEFAULT_PORT = 80;

/** The exports of `require('http')`. The loader fills in `STATUS_CODES` and `METHODS` from Node's own module. */
const http = {
  /** @type {Record<number, string>} */
  STATUS_CODES: {},
  /** @type {string[]} */
  METHODS: [],
  maxHeaderSize: 16_384,
  validateHeaderName: () => {},
  validateHeaderValue: () => {},
};

/** Creates a stub socket for an incoming request. */
const userSocket = () =>
  Object.assign(new EventEmitter(), {
    remoteAddress: '127.0.0.1',
    remotePort: 50_000,
    remoteFamily: 'IPv4',
    localAddress: '127.0.0.1',
    encrypted: false,
    readable: true,
    writable: true,
    destroyed: false,
    setTimeout: () => {},
    setKeepAlive: () => {},
    setNoDelay: () => {},
    ref: () => {},
    unref: () => {},
    cork: () => {},
    uncork: () => {},
    pause: () => {},
    resume: () => {},
    end: () => {},
    destroy: () => {},
  });

class IncomingMessage extends Readable {
  /** @param {any} socket */
  constructor(socket) {
    super();
    this.socket = this.connection = socket;
    this.httpVersion = '1.1';
    this.httpVersionMajor = this.httpVersionMinor = 1;
    this.complete = false;
    this.method = 'GET';
    this.url = '/';
    /** @type {Record<string, string>} */
    this.headers = {};
    /** @type {string[]} */
    this.rawHeaders = [];
    this.trailers = {};
    /** @type {string[]} */
    this.rawTrailers = [];
  }

  /** @override */
  _read() {}

  setTimeout() {
    return this;
  }
}

class OutgoingMessage extends Writable {
  constructor() {
    super();
    this.statusCode = 200;
    /** @type {string | undefined} */
    this.statusMessage = undefined;
    this.headersSent = false;
    this.sendDate = true;
    /** The headers, keyed by lower-case name. @type {Map<string, [name: string, value: any]>} */
    this.fields = new Map();
    /** @type {Buffer[]} */
    this.chunks = [];
  }

  // Older packages read the legacy properties `finished` and `_header`.
  get finished() {
    return this.writableEnded;
  }

  get _header() {
    return this.headersSent ? 'HTTP/1.1' : null;
  }

  /** @param {string} name @param {any} value */
  setHeader(name, value) {
    if (this.headersSent)
      throw Object.assign(new Error('Cannot set headers after they are sent to the client'), {
        code: 'ERR_HTTP_HEADERS_SENT',
      });
    if (value === undefined)
      throw Object.assign(new TypeError(`Invalid value "undefined" for header "${name}"`), {
        code: 'ERR_HTTP_INVALID_HEADER_VALUE',
      });
    this.fields.set(name.toLowerCase(), [name, value]);
    return this;
  }

  /** @param {string} name @param {any} value */
  appendHeader(name, value) {
    const before = this.getHeader(name);
    return this.setHeader(name, before === undefined ? value : [before, value].flat());
  }

  /** @param {Iterable<[string, any]>} headers */
  setHeaders(headers) {
    for (const [name, value] of headers) this.setHeader(name, value);
    return this;
  }

  /** @param {string} name */
  getHeader(name) {
    return this.fields.get(name.toLowerCase())?.[1];
  }

  /** @param {string} name */
  hasHeader(name) {
    return this.fields.has(name.toLowerCase());
  }

  /** @param {string} name */
  removeHeader(name) {
    this.fields.delete(name.toLowerCase());
  }

  getHeaderNames() {
    return [...this.fields.keys()];
  }

  getHeaders() {
    return Object.fromEntries([...this.fields].map(([key, [, value]]) => [key, value]));
  }

  flushHeaders() {
    if (!this.headersSent) this._implicitHeader();
  }

  /** Sends the default headers through `this.writeHead`, because packages may have replaced that method. */
  _implicitHeader() {
    this.writeHead(this.statusCode);
  }

  /** @param {number} status @param {any[]} rest */
  writeHead(status, ...rest) {
    const headers = rest.find((value) => typeof value === 'object' && value !== null) ?? {};
    if (Array.isArray(headers))
      for (let at = 0; at < headers.length; at += 2) this.setHeader(headers[at], headers[at + 1]);
    else for (const [name, value] of Object.entries(headers)) this.setHeader(name, value);
    this.statusCode = status;
    this.statusMessage =
      typeof rest[0] === 'string' ? rest[0] : (this.statusMessage ?? http.STATUS_CODES[status] ?? '');
    this.headersSent = true;
    return this;
  }

  writeContinue() {}

  /** @override @param {any} chunk @param {any[]} rest */
  write(chunk, ...rest) {
    this.flushHeaders();
    return super.write(chunk, ...rest);
  }

  /** @override @param {any[]} given */
  end(...given) {
    this.flushHeaders();
    return super.end(...given);
  }

  /** @override @param {Buffer} chunk @param {unknown} _ @param {() => void} done */
  _write(chunk, _, done) {
    this.chunks.push(chunk);
    done();
  }

  setTimeout() {
    return this;
  }
}

class ServerResponse extends OutgoingMessage {
  /** @param {IncomingMessage} req */
  constructor(req) {
    super();
    this.req = req;
    this.socket = this.connection = req.socket;
  }

  assignSocket() {}

  detachSocket() {}
}

/** The listening servers, by port. @type {Map<number, Server>} */
const listening = new Map();
/** The servers that are listening or have open requests, and so keep the process alive. @type {Set<Server>} */
const servers = new Set();
/** Requests queued until the first server listens; null after that. @type {(() => void)[] | null} */
let early = [];

class Server extends EventEmitter {
  /** @param {any[]} given */
  constructor(...given) {
    super();
    this.listening = false;
    this.port = 0;
    this.open = 0;
    this.keepAliveTimeout = 5000;
    this.headersTimeout = 60_000;
    this.requestTimeout = 300_000;
    this.timeout = 0;
    this.maxRequestsPerSocket = 0;
    const handler = given.find((value) => typeof value === 'function');
    if (handler !== undefined) this.on('request', handler);
  }

  /** @param {any[]} given */
  listen(...given) {
    const [place] = given;
    const wanted = Number(typeof place === 'object' && place !== null ? place.port : place) || DEFAULT_PORT;
    const done = given.find((value) => typeof value === 'function');
    if (done !== undefined) this.once('listening', done);
    process.nextTick(() => {
      if (listening.has(wanted)) {
        this.emit(
          'error',
          Object.assign(new Error(`listen EADDRINUSE: address already in use :::${wanted}`), {
            code: 'EADDRINUSE',
            syscall: 'listen',
            port: wanted,
          }),
        );
        return;
      }
      listening.set(wanted, this);
      servers.add(this);
      this.port = wanted;
      this.listening = true;
      this.emit('listening');
      const calls = early ?? [];
      early = null;
      for (const call of calls) call();
    });
    return this;
  }

  /**
   * Stops accepting requests, and calls `done` once the open requests have finished.
   * @param {(error?: Error) => void} [done]
   */
  close(done) {
    if (!this.listening) {
      if (done !== undefined)
        process.nextTick(done, Object.assign(new Error('Server is not running.'), { code: 'ERR_SERVER_NOT_RUNNING' }));
      return this;
    }
    if (done !== undefined) this.once('close', done);
    this.listening = false;
    listening.delete(this.port);
    this.endIfIdle();
    return this;
  }

  endIfIdle() {
    if (this.listening || this.open > 0) return;
    servers.delete(this);
    process.nextTick(() => this.emit('close'));
  }

  address() {
    return this.listening ? { address: '127.0.0.1', family: 'IPv4', port: this.port } : null;
  }

  setTimeout() {
    return this;
  }

  ref() {
    return this;
  }

  unref() {
    return this;
  }

  closeIdleConnections() {}

  closeAllConnections() {}
}

/**
 * Builds the request object and body that the server's handler receives.
 * @type {(asked: Asked, path: string, host: string) => { req: IncomingMessage, content: Buffer | null }}
 */
const messageOf = ({ method, headers = {}, body }, path, host) => {
  const isData = body === undefined || typeof body === 'string' || body instanceof Uint8Array;
  const content = body === undefined ? null : Buffer.from(isData ? /** @type {string} */ (body) : JSON.stringify(body));
  const req = new IncomingMessage(userSocket());
  const all = {
    host,
    ...(isData ? {} : { 'content-type': 'application/json' }),
    ...(content === null ? {} : { 'content-length': String(content.length) }),
    ...headers,
  };
  req.method = method ?? (content === null ? 'GET' : 'POST');
  req.url = path;
  req.headers = Object.fromEntries(Object.entries(all).map(([name, value]) => [name.toLowerCase(), String(value)]));
  req.rawHeaders = Object.entries(req.headers).flat();
  return { req, content };
};

/** @type {(place: URL) => Server | undefined} */
const serverFor = ({ port }) => (port === '' ? [...listening.values()][0] : listening.get(Number(port)));

/**
 * Sends a request to the application's server. Waits if no server has started listening yet.
 * @type {(asked: Asked) => Promise<Answered>}
 */
const request = (asked) =>
  new Promise((resolve, reject) => {
    const place = new URL(asked.url ?? '/', 'http://localhost');
    const begin = () => {
      const server = serverFor(place);
      if (server === undefined) {
        reject(Object.assign(new Error(`connect ECONNREFUSED ${place.host}`), { code: 'ECONNREFUSED' }));
        return;
      }
      const { req, content } = messageOf(asked, place.pathname + place.search, place.host);
      const res = new ServerResponse(req);
      server.open++;
      const timer =
        asked.timeoutMs === undefined
          ? null
          : setTimeout(() => {
              reject(
                Object.assign(new Error(`no answer to ${req.method} ${req.url} within ${asked.timeoutMs} ms`), {
                  name: 'TimeoutError',
                  code: 'ETIMEDOUT',
                }),
              );
              req.emit('aborted');
              res.destroy();
            }, asked.timeoutMs);
      res.on('error', () => {});
      res.once('close', () => {
        if (timer !== null) clearTimeout(timer);
        server.open--;
        server.endIfIdle();
        if (!res.writableFinished) reject(Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }));
      });
      res.once('finish', () =>
        resolve({ status: res.statusCode, headers: res.getHeaders(), body: Buffer.concat(res.chunks).toString() }),
      );
      server.emit('request', req, res);
      if (content !== null) req.push(content);
      req.complete = true;
      req.push(null);
    };
    if (early === null) begin();
    else early.push(begin);
  });

class Agent extends EventEmitter {
  /** @param {object} [options] */
  constructor(options = {}) {
    super();
    this.options = options;
  }

  destroy() {}
}

Object.assign(http, {
  Agent,
  IncomingMessage,
  OutgoingMessage,
  Server,
  ServerResponse,
  globalAgent: new Agent(),
  createServer: (/** @type {any[]} */ ...given) => new Server(...given),
});

module.exports = { http, request, servers };
