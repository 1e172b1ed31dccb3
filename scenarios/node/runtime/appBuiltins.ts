/**
 * The Node.js built-in modules of a simulated application. Modules that use no time, randomness or promises are Node's
 * own. The others create their promises in the application's `vm` context, because promises of Node's main context
 * would settle only after the run.
 */
import assert from 'node:assert';
import asyncHooks from 'node:async_hooks';
import buffer from 'node:buffer';
import constants from 'node:constants';
import diagnostics from 'node:diagnostics_channel';
import events, { EventEmitter } from 'node:events';
import http from 'node:http';
import { builtinModules, isBuiltin } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import querystring from 'node:querystring';
import stringDecoder from 'node:string_decoder';
import url from 'node:url';
import util from 'node:util';
import { cryptoOf, zlibOf } from './appCrypto.ts';
import { filesOf } from './disk/appFiles.ts';
import type { AppDisk } from './disk/appDisk.ts';
import { dnsOf, netOf, recordsOf, withOneResult } from './appNet.ts';
import type { SocketDependencies } from './appSocket.ts';
import type { AppHost } from '../../../sim/applications/appHost.ts';
import type { Realm } from './realm.ts';
import { mockAdviceFor } from './unsupportedError.ts';

/** What `inside/promises.cjs` exports. */
interface PromiseHelpers {
  readonly once: unknown;
  readonly on: unknown;
  readonly promisify: (call: unknown) => unknown;
  readonly callbackify: unknown;
  readonly timers: Readonly<Record<'setTimeout' | 'setImmediate', unknown>>;
  readonly custom: symbol;
}

/** What `inside/http.cjs` exports. */
export interface InsideHttp {
  readonly http: Readonly<Record<string, unknown>>;
  readonly request: (asked: unknown) => unknown;
  readonly servers: ReadonlySet<unknown>;
}

/** The built-in modules that the simulation does not support, each with a description for error messages. */
const UNSUPPORTED_MODULES: Readonly<Record<string, string>> = {
  child_process: 'child processes',
  cluster: 'child processes (run several instances instead)',
  dgram: 'UDP',
  http2: 'HTTP/2',
  worker_threads: 'worker threads',
};

export interface BuiltinDependencies extends SocketDependencies {
  readonly host: AppHost;
  readonly realm: Realm;
  /** Loads one of the `inside/*.cjs` modules, which run in the application's context. */
  readonly inside: (name: string) => unknown;
  readonly timerFunctions: Readonly<Record<string, unknown>>;
  readonly process: unknown;
  readonly performance: unknown;
  readonly name: string;
  readonly disk: AppDisk;
  readonly say: (text: string) => void;
  /** Returns the `require` function for the module at `path`. */
  requireFor(path: string): unknown;
}

/**
 * Builds the `events` module, whose `once` and `on` use the application's promises. Node's own class is not modified.
 */
const eventsOf = ({ once, on }: PromiseHelpers): unknown => {
  class AppEmitter extends EventEmitter {}
  // A plain function, because legacy code uses `EventEmitter.call(this)`, which a class does not allow.
  function Emitter(this: unknown, ...given: readonly unknown[]): unknown {
    return new.target === undefined
      ? EventEmitter.call(this as EventEmitter, ...(given as []))
      : Reflect.construct(AppEmitter, given, new.target);
  }
  Emitter.prototype = EventEmitter.prototype;
  return Object.assign(Emitter, events, { once, on, EventEmitter: Emitter, default: Emitter });
};

/** Builds the `http` or `https` module. `createServer` works, but outgoing requests need a mock. */
const httpOf = ({ inside, refuse }: BuiltinDependencies, name: string): unknown => {
  const { http: own } = inside('http') as InsideHttp;
  const ask = (call: string) => (): never => refuse(`${name}.${call}`, 'HTTP requests', mockAdviceFor(name));
  return {
    ...Object.assign(own, { METHODS: http.METHODS, STATUS_CODES: http.STATUS_CODES }),
    request: ask('request'),
    get: ask('get'),
  };
};

/** Builds the `os` module, which describes the same small machine on every real host. */
export const osOf = (hostname: string): Readonly<Record<string, unknown>> => ({
  EOL: '\n',
  constants: os.constants,
  hostname: () => hostname,
  platform: () => 'linux',
  type: () => 'Linux',
  release: () => '',
  version: () => '',
  arch: () => 'x64',
  machine: () => 'x86_64',
  endianness: () => 'LE',
  cpus: () => [{ model: '', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  availableParallelism: () => 1,
  loadavg: () => [0, 0, 0],
  totalmem: () => 2 ** 30,
  freemem: () => 2 ** 29,
  uptime: () => 0,
  tmpdir: () => '/tmp',
  homedir: () => '/root',
  userInfo: () => ({ username: 'root', uid: 0, gid: 0, shell: null, homedir: '/root' }),
  networkInterfaces: () => ({}),
});

/** Returns the built-in modules that are created at process start, by name. */
const eagerModulesOf = (deps: BuiltinDependencies, promising: PromiseHelpers): Readonly<Record<string, unknown>> => {
  const { realm, timerFunctions, performance, name: hostname, requireFor } = deps;
  const dns = dnsOf(deps);
  const records = recordsOf(deps);
  const lookup = promising.promisify(withOneResult(dns.lookup));
  return {
    assert,
    async_hooks: asyncHooks,
    buffer,
    constants,
    diagnostics_channel: diagnostics,
    path,
    querystring,
    string_decoder: stringDecoder,
    url,
    'assert/strict': assert.strict,
    'path/posix': path.posix,
    'util/types': util.types,
    events: eventsOf(promising),
    util: { ...util, promisify: promising.promisify, callbackify: promising.callbackify },
    ...netOf(deps),
    dns: { ...dns, ...records, promises: { lookup, ...records } },
    'dns/promises': { lookup, ...records },
    crypto: cryptoOf(deps),
    zlib: zlibOf(realm),
    timers: timerFunctions,
    'timers/promises': promising.timers,
    process: deps.process,
    perf_hooks: { performance },
    tty: { isatty: () => false },
    module: {
      createRequire: (place: string | URL) =>
        requireFor(String(place).startsWith('file:') ? url.fileURLToPath(place) : String(place)),
      builtinModules,
      isBuiltin,
    },
    os: osOf(hostname),
  };
};

/** Returns the loader of built-in modules. Some modules are created lazily, on first use. */
export const builtinsOf = (deps: BuiltinDependencies): ((name: string) => unknown) => {
  const { realm, timerFunctions, inside, refuse } = deps;
  const promising = inside('promises') as PromiseHelpers;
  for (const name of ['setTimeout', 'setImmediate'] as const)
    Object.assign(timerFunctions[name] as object, { [promising.custom]: promising.timers[name] });
  const known = new Map(Object.entries(eagerModulesOf(deps, promising)));
  const promisesOf = (name: string): unknown => (builtin(name) as { readonly promises: unknown }).promises;
  const made: Readonly<Record<string, () => unknown>> = {
    stream: () => inside('streams'),
    'stream/promises': () => promisesOf('stream'),
    readline: () => inside('readline'),
    'readline/promises': () => promisesOf('readline'),
    fs: () => filesOf(deps),
    'fs/promises': () => promisesOf('fs'),
    http: () => httpOf(deps, 'http'),
    https: () => httpOf(deps, 'https'),
  };
  const builtin = (name: string): unknown => {
    realm.keepsStores ||= name === 'async_hooks';
    if (!known.has(name)) known.set(name, (made[name] ?? (() => unsupportedModule(name, refuse)))());
    return known.get(name);
  };
  return builtin;
};

/**
 * Returns a stub for an unsupported module. The stub throws only when one of its functions is called, since libraries
 * often load modules that they never use.
 */
const unsupportedModule = (module: string, refuse: SocketDependencies['refuse']): unknown =>
  new Proxy(
    {},
    {
      get: (_, key) => {
        if (key === '__esModule' || key === 'then' || typeof key === 'symbol') return undefined;
        // Flags such as `isMainThread` and `isPrimary` are true: the application is never a worker.
        if (/^is[A-Z]/.test(key)) return key !== 'isWorker';
        return function used() {
          return refuse(`${module}.${key}`, UNSUPPORTED_MODULES[module] ?? `module '${module}'`, mockAdviceFor(module));
        };
      },
    },
  );
