/**
 * The members of Node's modules that would leave state in the real process. A program gets its own in their place:
 * one that keeps the state for that start, ends it with the start, has no effect, or is refused.
 */
import type { AsyncHook } from 'node:async_hooks';
import type { Domain } from 'node:domain';
import { EventEmitter } from 'node:events';
import type http from 'node:http';
import type { Session } from 'node:inspector';
import { DOMAIN_STACK, builtinModule } from '../../internals/process.ts';
import type { AnyFunction } from '../replace.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { privateName } from '../intercept/registries.ts';
import type { Setting } from '../sharedState.ts';

type Members = Readonly<Record<string, unknown>>;

export interface OwnParts {
  readonly script: ScriptProcess;
  readonly global: Members;
  /** Returns one of the program's own modules. */
  builtin(name: string): unknown;
}

const callOf = (module: string, name: string): AnyFunction => builtinModule(module)[name] as AnyFunction;

const setting = (module: string, name: string, ...args: readonly unknown[]): Setting => ({
  get: () => callOf(module, `get${name}`)(...args),
  set: (value) => void callOf(module, `set${name}`)(...args, value),
});

const RESULT_ORDER = setting('dns', 'DefaultResultOrder');
const ZIP_SIZE = setting('zlib', 'MaxZipContentSize');

/** The settings that Node's own code reads. They take effect for all programs, and `SharedState` restores them. */
export const SETTINGS: Readonly<Record<string, readonly Setting[]>> = {
  dns: [RESULT_ORDER],
  'dns/promises': [RESULT_ORDER],
  net: [setting('net', 'DefaultAutoSelectFamily'), setting('net', 'DefaultAutoSelectFamilyAttemptTimeout')],
  stream: [false, true].map((isObjectMode) => setting('stream', 'DefaultHighWaterMark', isObjectMode)),
};

/** Returns functions that do nothing, in place of those that tune what the simulation does not have. */
const ignoring = (...names: readonly string[]): Members => Object.fromEntries(names.map((name) => [name, () => {}]));

const refusing = ({ script }: OwnParts, module: string, what: string, ...names: readonly string[]): Members =>
  Object.fromEntries(
    names.map((name) => [
      name,
      function (): never {
        return script.refuse(`${module}.${name}`, what, 'start the program without that call');
      },
    ]),
  );

/** Returns the getter and setter of a value that nothing else reads. */
const stored = (name: string, initial: unknown): Members => {
  let value = initial;
  return { [`get${name}`]: () => value, [`set${name}`]: (...args: unknown[]) => void (value = args.at(-1)) };
};

/** Node.js finds the default agent in the real module, so that has the program's during each call. */
const agentMembers = ({ builtin }: OwnParts, name: 'http' | 'https'): Members => {
  const real = builtinModule(name) as { Agent: typeof http.Agent; globalAgent: unknown };
  const withAgent =
    (call: AnyFunction): AnyFunction =>
    (...args) => {
      const { globalAgent } = real;
      real.globalAgent = (builtin(name) as Members)['globalAgent'];
      try {
        return call(...args);
      } finally {
        real.globalAgent = globalAgent;
      }
    };
  return {
    globalAgent: new real.Agent({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
    request: withAgent(callOf(name, 'request')),
    get: withAgent(callOf(name, 'get')),
  };
};

const httpMembers = (parts: OwnParts): Members => ({
  ...agentMembers(parts, 'http'),
  ...ignoring('setMaxIdleHTTPParsers'),
  setGlobalProxyFromEnv: (env: object = (parts.global['process'] as NodeJS.Process).env) => {
    if (Object.entries(env).some(([name, value]) => /^https?_proxy$/i.test(name) && value))
      parts.script.refuse('http.setGlobalProxyFromEnv', 'a global proxy', 'start the program without its variables');
    return () => {};
  },
});

const hookMembers = ({ script }: OwnParts): Members => ({
  createHook: (callbacks: unknown) => {
    const hook = callOf('async_hooks', 'createHook')(callbacks) as AsyncHook;
    const enable = hook.enable.bind(hook);
    const disable = (): void => void hook.disable();
    return Object.assign(hook, { enable: () => (enable(), script.atEnd(disable), hook) });
  },
});

const v8Members = (parts: OwnParts): Members => ({
  ...ignoring('setFlagsFromString', 'setHeapSnapshotNearHeapLimit', 'setHeapProfileNearHeapLimit'),
  ...ignoring('takeCoverage', 'stopCoverage'),
  ...refusing(parts, 'v8', 'profiling', 'startCpuProfile', 'startHeapProfile', 'GCProfiler', 'writeHeapSnapshot'),
  promiseHooks: Object.fromEntries(
    Object.entries(builtinModule('v8')['promiseHooks'] as Record<string, (hook: unknown) => () => void>).map(
      ([name, add]) => [
        name,
        (hook: unknown) => {
          const stop = add(hook);
          parts.script.atEnd(stop);
          return stop;
        },
      ],
    ),
  ),
});

const inspectorMembers = (parts: OwnParts, name: string): Members => ({
  ...ignoring('close'),
  ...refusing(parts, 'inspector', 'a debugger', 'open', 'waitForDebugger'),
  Session: class extends (builtinModule(name)['Session'] as typeof Session) {
    override connect(): void {
      super.connect();
      parts.script.atEnd(() => this.disconnect());
    }
  },
});

/** A domain that the program has entered would get the uncaught errors of the test. */
const domainMembers = ({ script }: OwnParts): Members => {
  const stack = (): readonly Domain[] => builtinModule('domain')[DOMAIN_STACK] as Domain[];
  const earlier = [...stack()];
  script.atEnd(() => {
    for (const domain of stack().filter((one) => !earlier.includes(one))) domain.exit();
  });
  return {
    get _stack() {
      return stack();
    },
  };
};

const clusterMembers = ({ builtin }: OwnParts): Members => {
  const setupPrimary = (settings: object): void =>
    void Object.assign((builtin('cluster') as Members)['settings'] as object, settings);
  return Object.assign(new EventEmitter(), {
    settings: {},
    workers: {},
    setupPrimary,
    setupMaster: setupPrimary,
  }) as object as Members;
};

/** Returns a class whose channels reach only each other. */
export const broadcastChannelOf = (script: ScriptProcess): object =>
  class BroadcastChannel extends (builtinModule('worker_threads')[
    'BroadcastChannel'
  ] as typeof globalThis.BroadcastChannel) {
    constructor(name: string) {
      super(privateName(script, name));
      Object.defineProperty(this, 'name', { value: String(name) });
      script.atEnd(() => this.close());
    }
  };

const threadMembers = ({ global }: OwnParts): Members => {
  const data = new Map<unknown, unknown>();
  return {
    ...{ isMainThread: true, parentPort: null, workerData: null, threadId: 0 },
    BroadcastChannel: global['BroadcastChannel'],
    getEnvironmentData: (key: unknown) => data.get(key),
    setEnvironmentData: (key: unknown, value: unknown) => void data.set(key, value),
  };
};

const zlibMembers = ({ script }: OwnParts): Members => {
  // Node.js opens an archive without the program's `fs`, and would change the real file.
  const open = (): never => script.refuse('zlib.ZipFile', 'opening an archive in place', 'use fs with zlib.ZipBuffer');
  return {
    ZipFile: Object.assign(function ZipFile() {}, { open, openSync: open }),
    // Node.js warns when this experimental setting is read, so it is shared only once a program sets it.
    setMaxZipContentSize: (size: never) => {
      script.loop.shared.shareSetting(ZIP_SIZE);
      ZIP_SIZE.set(size);
    },
  };
};

export const OWN_MEMBERS: Readonly<Record<string, (parts: OwnParts) => Members>> = {
  _http_agent: ({ builtin }) => ({ globalAgent: (builtin('http') as Members)['globalAgent'] }),
  async_hooks: hookMembers,
  cluster: clusterMembers,
  crypto: (parts) => refusing(parts, 'crypto', 'changing the provider of OpenSSL', 'setEngine', 'setFips'),
  dns: ({ builtin }) => {
    const promises = builtin('dns/promises') as Members;
    return { promises, getServers: promises['getServers'], setServers: promises['setServers'] };
  },
  'dns/promises': () => stored('Servers', callOf('dns', 'getServers')()),
  domain: domainMembers,
  http: httpMembers,
  https: (parts) => agentMembers(parts, 'https'),
  inspector: (parts) => inspectorMembers(parts, 'inspector'),
  'inspector/promises': (parts) => inspectorMembers(parts, 'inspector/promises'),
  os: () => stored('Priority', 0),
  repl: (parts) => refusing(parts, 'repl', 'a terminal', 'start', 'REPLServer'),
  sys: () => ignoring('setTraceSigInt'),
  tls: () => ignoring('setDefaultCACertificates'),
  trace_events: (parts) => refusing(parts, 'trace_events', 'profiling', 'createTracing'),
  util: () => ignoring('setTraceSigInt'),
  v8: v8Members,
  worker_threads: threadMembers,
  zlib: zlibMembers,
};
