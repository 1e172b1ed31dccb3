/**
 * Checks each command that a script gives to ioredis, iovalkey or node-redis, before the
 * client queues it. Guarding sockets is not enough: a client that is not ready keeps its commands, and sends them later
 * from a callback that is not the script's.
 *
 * A client belongs to the code that created it, or that last connected it. A client from before a run implies that its
 * library was loaded before the run, so the libraries are looked up in the cache of `require`.
 */
import { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { types } from 'node:util';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { OF_ANOTHER_RUN, checkUse } from '../borrowing.ts';
import { currentProcess, runAsClient, wakingProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { refuseRealConnection } from './realConnections.ts';
import { createdByScripts, guardRealLibraries } from './realLibraries.ts';
import { type InterceptedCall, intercept, sourceOf } from '../replace.ts';
import type { ClientClass } from '../loopHooks.ts';

/** Match the files that export a class of clients, pipelines or pools. */
const IOREDIS_FILE = /\/io(?:redis|valkey)[^/]*\/built\/(?:Redis|[Pp]ipeline|(?:redis|cluster)\/index)\.js$/;
const NODE_REDIS_FILE = /\/@redis\/client\/dist\/lib\/(?:(?:client|cluster|sentinel)\/index|client\/pool)\.js$/;
const QUEUE_FILE = /\/@redis\/client\/dist\/lib\/client\/commands-queue\.js$/;
/** Matches the names of the methods that queue commands. In node-redis 4, each command has a method that does. */
const SENDER = /^(?:sendCommand|_?execute|_execute(?:Multi|Pipeline)|multiExecutor|[PS]?SUBSCRIBE)$/;
const CLOSERS = ['disconnect', 'destroy', 'close', 'QUIT', 'quit'];
const COMMAND_METHOD = 'executor.call(';

interface Client {
  /** The client of an ioredis pipeline. */
  readonly redis?: Client;
  /** The client behind a proxy of node-redis. */
  readonly _self?: Client;
  readonly status?: string;
  readonly isOpen?: boolean;
  /** The pipelines in which ioredis is collecting commands. */
  readonly _autoPipelines?: Map<unknown, unknown>;
  /** Only node-redis 4 has this. */
  readonly commandsExecutor?: unknown;
  disconnect(): void;
}

const { cache } = createRequire(import.meta.url);
const owners = new WeakMap<Client, ScriptProcess>();
/** The command objects of ioredis that scripts have created. */
const scriptCommands = new WeakSet<object>();
const guarded = new WeakSet<object>();
/** The machine of the client whose method is running. */
let sender: string | null = null;

const clientOf = (self: Client): Client => self.redis ?? self._self ?? self;

const isOpen = (client: Client): boolean => client.isOpen ?? !['wait', 'end'].includes(client.status ?? 'end');

/** The script's timer would never send the pipeline that it has begun, and later commands would wait in it. */
const refuse = (process: ScriptProcess, client: Client): never => {
  client._autoPipelines?.clear();
  return refuseRealConnection(process);
};

const connect = (library: ClientClass, { self, args, real }: InterceptedCall): unknown => {
  const [client, process] = [clientOf(self as Client), currentProcess()];
  // Its address was meant for the simulation, and may be `localhost`.
  if (process === undefined && createdByScripts.has(client)) {
    if (client.status === 'wait') client.disconnect();
    return Promise.reject(new ScenarioError(OF_ANOTHER_RUN));
  }
  // Connecting an open client fails and changes nothing, unless the client is waiting to reconnect.
  if (!isOpen(client) || client.status === 'reconnecting') {
    if (process === undefined) owners.delete(client);
    else owners.set(client, process);
  }
  process?.loop.hooks.traffic?.clients?.connecting(client, process, library);
  return process === undefined ? real(...args) : runAsClient(client, () => real(...args));
};

const close = (process: ScriptProcess, { self, args, real }: InterceptedCall): unknown => {
  const client = clientOf(self as Client);
  // With this argument, ioredis reconnects.
  if (args[0] !== true && isOpen(client)) process.loop.hooks.traffic?.clients?.closing(client);
  return real(...args);
};

const send = (method: string, process: ScriptProcess, { self, args, real }: InterceptedCall): unknown => {
  const client = clientOf(self as Client);
  // A client of ioredis with `lazyConnect` connects at its first command.
  if (client.status !== 'wait') checkUse(owners.get(client) ?? refuse(process, client), process);
  const [command] = args;
  if (command instanceof Object && 'promise' in command) scriptCommands.add(command);
  const [outer, machine] = [sender, (owners.get(client) ?? process).simulated.name];
  const given = method.endsWith('SUBSCRIBE') ? [[method, command].flat()] : client.commandsExecutor ? [] : args;
  process.loop.hooks.traffic?.queued(machine, method, given, process.program?.Error);
  if ((command as { name?: unknown } | undefined)?.name === 'quit')
    process.loop.hooks.traffic?.clients?.closing(client);
  else if (!isOpen(client)) process.loop.hooks.traffic?.clients?.usedClosed(client);
  sender = machine;
  try {
    const result = real(...args);
    if (!types.isPromise(result) || process.loop.state === 'ended') return result;
    process.loop.waits.noteSimulatedWork();
    process.loop.hooks.traffic?.called(result, command, client);
    return result;
  } finally {
    sender = outer;
  }
};

/** The methods of node-redis 4 do not get the words of their commands, so those are taken from its queue. */
const watchQueue = (prototype: object): void => {
  guarded.add(prototype);
  if (!('getCommandToSend' in prototype)) return;
  intercept(prototype, 'addCommand', ({ loop, simulated, program }, { args, real }) => {
    const [words, options] = args as [readonly unknown[], { readonly chainId?: symbol } | undefined];
    // Of a transaction, only its EXEC has a row.
    if (options?.chainId === undefined || words[0] === 'EXEC')
      loop.hooks.traffic?.queued(sender ?? simulated.name, 'addCommand', [[...words]], program?.Error);
    return real(...args);
  });
};

const sendOutside = ({ self, args, real }: InterceptedCall): unknown => {
  const [isReal, waker] = [!owners.has(clientOf(self as Client)), wakingProcess()];
  if (isReal && waker !== undefined) refuseRealConnection(waker);
  // Drop a script's command that is still queued when other code has connected its client again, to a real server.
  return isReal && scriptCommands.has(args[0] as object) ? undefined : real(...args);
};

const guardClass = (prototype: object, library: ClientClass): void => {
  guarded.add(prototype);
  const onConnect = (call: InterceptedCall): unknown => connect(library, call);
  intercept(prototype, 'connect', (_, call) => onConnect(call), onConnect);
  for (const name of CLOSERS) if (Object.hasOwn(prototype, name)) intercept(prototype, name, close);
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
    if (SENDER.test(name) || (name !== 'constructor' && sourceOf(value).includes(COMMAND_METHOD)))
      intercept(prototype, name, (process, call) => send(name, process, call), sendOutside);
};

/** Guards the class that a loaded module exports, if it is one of a Redis client. */
export const guardModule = (file: string, exportsOf: () => unknown): void => {
  const path = file.replaceAll('\\', '/');
  if (!IOREDIS_FILE.test(path) && !NODE_REDIS_FILE.test(path) && !QUEUE_FILE.test(path)) return;
  type Exported = { readonly prototype?: object; readonly defaultOptions?: object } | undefined;
  const exported = exportsOf() as Readonly<Record<string, Exported>> | undefined;
  const { prototype, defaultOptions: defaults = {} } = exported?.['default'] ?? exported?.['RedisClientPool'] ?? {};
  if (prototype === undefined || guarded.has(prototype)) return;
  if (QUEUE_FILE.test(path)) watchQueue(prototype);
  else guardClass(prototype, { file: path, defaults });
};

export const guardClients = (): void => {
  // Every client is an event emitter, whose constructor calls this.
  intercept(EventEmitter, 'init', (process, { self, args, real }) => {
    owners.set(self as Client, process);
    createdByScripts.add(self as Client);
    return real(...args);
  });
  guardLoadedClients();
};

export const guardLoadedClients = (): void => {
  for (const file of Object.keys(cache)) guardModule(file, () => cache[file]?.exports);
  guardRealLibraries();
};
