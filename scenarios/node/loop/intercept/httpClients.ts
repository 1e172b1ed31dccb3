/**
 * Gives each process of a script its own pools of HTTP connections. Node.js would share them
 * between machines, between runs, and with real code.
 */
import http from 'node:http';
import { compileFunction, runInThisContext } from 'node:vm';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type AnyFunction, type InterceptedCall, intercept, invoke } from '../replace.ts';
import { type AgentInternals, DISPATCHERS, UNDICI } from '../../internals/http.ts';
import { builtinSource, realProcess } from '../../internals/process.ts';

const perProcess = <Value>(make: (process: ScriptProcess) => Value): ((process: ScriptProcess) => Value) => {
  const made = new WeakMap<ScriptProcess, Value>();
  return (process) => made.get(process) ?? (made.set(process, make(process)).get(process) as Value);
};

/** An option of a request, which becomes part of the name of its agent's pool. */
const POOL = 'faultlinePool';
let pools = 0;

/** The name of a process's pools, and the agents that have one. They forget it when the process or its run ends. */
const poolOf = perProcess((process) => {
  const [name, agents] = [`:simulated-${++pools}:`, new Set<AgentInternals>()];
  const forget = (): void => {
    for (const agent of agents)
      for (const lists of [agent.sockets, agent.freeSockets, agent.requests])
        for (const key of Object.keys(lists).filter((one) => one.includes(name))) {
          if (lists !== agent.requests) agent.totalSocketCount -= lists[key]?.length ?? 0;
          Reflect.deleteProperty(lists, key);
        }
  };
  process.cleanups.add(forget);
  return { name, agents };
});

const interceptAgents = (): void => {
  intercept(http.Agent.prototype, 'addRequest', (process, { self, args: [request, options, ...rest], real }) => {
    const { name, agents } = poolOf(process);
    agents.add(self as AgentInternals);
    process.loop.hooks.traffic?.requested(process, request as http.ClientRequest);
    return real(request, typeof options === 'object' ? { ...options, [POOL]: name } : options, ...rest);
  });
  const nameOf = ({ args, real }: InterceptedCall): string =>
    `${String(real(...args))}${(args[0] as Record<string, string> | undefined)?.[POOL] ?? ''}`;
  intercept(http.Agent.prototype, 'getName', (_, call) => nameOf(call), nameOf);
};

/** The globals that undici must take from the test, which under Jest are not those of Node's own code. */
const GLOBALS = [
  ...['Timeout', 'Interval', 'Immediate'].flatMap((kind) => [`set${kind}`, `clear${kind}`]),
  'queueMicrotask',
  'Date',
  'performance',
];

/** Node's own global object, whose `fetch` Jest passes on to its tests. */
const nodeGlobal = runInThisContext('globalThis') as Record<string | symbol, unknown>;
let evaluateUndici: AnyFunction | undefined;
let parserModule: object | undefined;

const { Module, Instance } = nodeGlobal['WebAssembly'] as Record<
  'Module' | 'Instance',
  new (...args: unknown[]) => object
>;
/** Compiles undici's HTTP parser on this thread, and only once. */
const wasm = {
  Module: function (code: unknown): object {
    return (parserModule ??= new Module(code));
  },
  Instance,
  compile: async (code: unknown) => (parserModule ??= new Module(code)),
  instantiate: async (module: unknown, imports: unknown) => new Instance(module, imports),
};

/**
 * Evaluates Node's bundled undici again, and returns the globals in which it has left its dispatchers. A new agent would
 * not do, because all agents of one evaluation share the clock of their timeouts.
 */
const dispatchersOf = perProcess((process): Record<symbol, object | undefined> => {
  const source = builtinSource(UNDICI);
  if (source === undefined)
    process.refuse('fetch', "fetch under Node's permission model", 'use http.request, or mock it');
  const names = ['module', 'exports', 'require', 'globalThis', 'WebAssembly', ...GLOBALS];
  evaluateUndici ??= compileFunction(source as string, names, { filename: `node:${UNDICI}` }) as AnyFunction;
  const own = Object.fromEntries(DISPATCHERS.map((key) => [key, undefined])) as Record<symbol, object | undefined>;
  const scope = new Proxy(own, { get: (_, key) => Reflect.get(key in own ? own : nodeGlobal, key) });
  const module = { exports: {} };
  const require = (name: string): unknown => realProcess.getBuiltinModule(name);
  evaluateUndici(
    module,
    module.exports,
    require,
    scope,
    wasm,
    ...GLOBALS.map((name) => Reflect.get(globalThis, name) ?? nodeGlobal[name]),
  );
  return own;
});

/** `fetch`, `WebSocket` and `EventSource` all send through the global dispatcher. A mock in its place is left alone. */
const interceptDispatchers = (): void => {
  // Reading this global loads undici.
  void nodeGlobal['Headers'];
  const keys = new Map(DISPATCHERS.map((key) => [nodeGlobal[key] as object | undefined, key]));
  for (const [dispatcher, key] of keys)
    if (dispatcher !== undefined && !('isMockActive' in dispatcher))
      intercept(dispatcher, 'dispatch', (process, { args, real }) => {
        const own = dispatchersOf(process)[key];
        return own === undefined ? real(...args) : invoke(own, 'dispatch', args);
      });
};

/**
 * undici cancels the body of a response that is collected unread. The collector runs at no fixed time, so whatever a
 * script registers for finalization stays alive until its run has ended.
 */
const postponeFinalizers = (): void =>
  intercept(
    (nodeGlobal['FinalizationRegistry'] as typeof FinalizationRegistry).prototype,
    'register',
    ({ loop }, { args, real }) => {
      const kept = [args[0]];
      if (loop.state !== 'ended') loop.atEnd(() => kept.pop());
      return real(...args);
    },
  );

export const interceptHttpClients = (): void => {
  postponeFinalizers();
  interceptAgents();
  interceptDispatchers();
};
