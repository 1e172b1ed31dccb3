/** Tries each of Node's internals that Faultline uses, so that a version that changes one fails with its name. */
import { createHook } from 'node:async_hooks';
import { spawnSync } from 'node:child_process';
import crypto from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import net from 'node:net';
import tls from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import * as resources from '../../../../scenarios/node/internals/asyncResources.ts';
import { syncExportsOf } from '../../../../scenarios/node/internals/builtinExports.ts';
import { requestPrototypes, resolverBinding } from '../../../../scenarios/node/internals/dns.ts';
import { BOOKKEEPING, listenersOf } from '../../../../scenarios/node/internals/emitters.ts';
import { closureOf, fileOfFunction, hiddenOf, keysOf } from '../../../../scenarios/node/internals/inspector.ts';
import * as web from '../../../../scenarios/node/internals/http.ts';
import * as own from '../../../../scenarios/node/internals/process.ts';
import * as sockets from '../../../../scenarios/node/internals/sockets.ts';
import {
  fireTimeout,
  isTimeoutPending,
  pendingTimeouts,
  scheduleOf,
  suspendTimeout,
} from '../../../../scenarios/node/internals/timers.ts';
import { ZLIB_HANDLES } from '../../../../scenarios/node/internals/zlib.ts';
import { ServerHandle } from '../../../../scenarios/node/loop/intercept/serverHandle.ts';
import { TcpHandle } from '../../../../scenarios/node/loop/intercept/tcpHandle.ts';
import { sources } from '../../../support/sources.ts';

const FUNCTION = expect.any(Function);

/** The methods of a handle that Node.js calls only if they exist, or only for pipes, descriptors and IPv6. */
const OPTIONAL =
  'setNoDelay setBlocking open bind6 connect6 setPendingInstances fchmod setTypeOfService getTypeOfService';

const listening = async <Server extends net.Server>(server: Server) => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { server, port: (server.address() as net.AddressInfo).port };
};

const connected = async (socket: net.Socket, port: number) => {
  await once(socket.connect(port, '127.0.0.1'), 'connect');
  onTestFinished(() => void socket.destroy());
  return socket;
};

const quietServer = () => listening(net.createServer((socket) => socket.on('error', () => {}).resume()));

const resourcesOf = (start: () => void) => {
  const seen: { type: string; resource: object }[] = [];
  const hook = createHook({ init: (_id, type, _trigger, resource) => void seen.push({ type, resource }) }).enable();
  start();
  hook.disable();
  return seen;
};

const INTERNALS: Record<string, Record<string, () => unknown>> = {
  'builtinExports.ts': {
    'can update the imports of a module that needs the prefix node:': async () => {
      const [imported, exports] = [await import('node:sqlite'), process.getBuiltinModule('node:sqlite')];
      const { backup } = exports;
      for (const value of [() => {}, backup]) {
        Reflect.set(exports, 'backup', value);
        syncExportsOf('sqlite');
        expect(imported.backup).toBe(value);
      }
    },
  },
  'emitters.ts': {
    'keeps the listeners of an emitter in a table': () => {
      const listeners = [() => 1, () => 2, () => 3];
      const stream = new net.Socket().removeAllListeners();
      for (const [index, listener] of listeners.entries()) stream.on(index === 0 ? 'a' : 'b', listener);
      expect([listenersOf(stream), listenersOf({})]).toEqual([listeners, undefined]);
      expect(Object.keys(stream)).toEqual(expect.arrayContaining([...BOOKKEEPING]));
    },
  },
  'process.ts': {
    'runs queued ticks on demand': () => {
      let hasRun = false;
      process.nextTick(() => (hasRun = true));
      own.runQueues();
      expect(hasRun).toBe(true);
    },
    'survives a faked uncaught exception': () => {
      const code = `(${own.unwindAsyncContexts.toString()})(); setTimeout(() => console.log('alive'))`;
      const { stdout } = spawnSync(process.execPath, ['-e', `const internal = process; ${code}`], { encoding: 'utf8' });
      expect([stdout, Reflect.get(process, '_fatalException')]).toEqual(['alive\n', FUNCTION]);
    },
    'lists open sockets': async () => {
      const socket = await connected(new net.Socket(), (await quietServer()).port);
      expect(own.activeHandles().includes(socket)).toBe(true);
    },
    'tells its watch mode of each module in a message': () =>
      expect(own.builtinSource('internal/modules/cjs/loader')).toMatch(/WATCH_REPORT_DEPENDENCIES[^]*'watch:require'/),
    'lists the loaded modules': () => {
      const require = createRequire(import.meta.url);
      require('seedrandom');
      expect(own.loadedModules()[require.resolve('seedrandom')]).toHaveProperty('exports');
      expect([own.isBuiltinLoaded('net'), own.isBuiltinLoaded('none')]).toEqual([true, false]);
      expect(own.loaderMembers()).toMatchObject({ _nodeModulePaths: FUNCTION });
    },
  },
  'sockets.ts': {
    'calls only the methods of a handle that the simulated ones have': () => {
      const called = [...(own.builtinSource('net') ?? '').matchAll(/\b_handle\.(\w+)\(/g)].map(([, name = '']) => name);
      const isKnown = (name: string) =>
        name in TcpHandle.prototype || name in ServerHandle.prototype || OPTIONAL.split(' ').includes(name);
      expect(called).toContain('readStart');
      expect(called.filter((name) => !isKnown(name))).toEqual([]);
    },
    'assigns the handle of a socket when it connects': async () => {
      const [socket, handles] = [new net.Socket(), [] as object[]];
      sockets.swapHandles(socket, (handle) => (handles.push(handle), handle));
      await connected(socket, (await quietServer()).port);
      expect(handles.map((handle) => handle === sockets.handleOf(socket))).toEqual([true]);
    },
    'gives an accepted socket its server': async () => {
      const { server, port } = await quietServer();
      const [[accepted], client] = await Promise.all([once(server, 'connection'), connected(new net.Socket(), port)]);
      expect([accepted, client].map(sockets.isAccepted)).toEqual([true, false]);
    },
    'sends every write through one method': async () => {
      const socket = await connected(new net.Socket(), (await quietServer()).port);
      const written: unknown[] = [];
      const wasMocked = sockets.isMocked(socket);
      Reflect.set(socket, sockets.WRITE_METHOD, (_isMany: boolean, data: unknown) => written.push(data));
      socket.write('a');
      expect([written, wasMocked, sockets.isMocked(socket)]).toEqual([['a'], false, true]);
    },
    'lets a server listen on a given handle': () => {
      const [server, calls] = [net.createServer(), [] as string[]];
      sockets.setHandle(server, { listen: () => (calls.push('listen'), 0), getAsyncId: () => 0 });
      Reflect.get(server, sockets.LISTEN_METHOD).call(server, '127.0.0.1', 1);
      sockets.resetServer(server);
      expect([calls, server.listening]).toEqual([['listen'], false]);
    },
    'restarts the timeout of a socket, and resets it': async () => {
      const socket = await connected(new net.Socket(), (await quietServer()).port);
      sockets.restartTimeout(socket);
      sockets.resetSocket(socket);
      expect(socket.destroyed).toBe(true);
    },
    'keeps the option onread in the socket': () => {
      const [callback, buffer] = [() => true, () => new Uint8Array(1)];
      const socket = new net.Socket({ onread: { callback, buffer } } as net.SocketConstructorOpts);
      expect(sockets.onReadOf(socket)).toEqual({ callback, nextBuffer: buffer });
    },
    'replaces a handle and begins a handshake in known functions': () => {
      const plain = {} as net.Socket;
      sockets.keepPlainHandles(plain);
      expect(Object.getOwnPropertySymbols(plain)).toHaveLength(1);
      expect(sockets.handshakeListenerOf(tls.createServer())).toEqual(FUNCTION);
    },
  },
  'http.ts': {
    'formats headers in one method, and lists the parsers of a server': async () => {
      const { server } = await listening(http.createServer());
      expect(Reflect.get(http.ServerResponse.prototype, web.HEADER_METHOD)).toEqual(FUNCTION);
      const list = web.connectionsListOf(server);
      expect([list?.active(), list?.expired(1, 1)]).toEqual([[], []]);
    },
    'keeps the pools of an agent by name': () =>
      expect(new http.Agent()).toMatchObject({ sockets: {}, freeSockets: {}, requests: {}, totalSocketCount: 0 }),
    'implements fetch with undici and its global dispatcher': () => {
      expect(new Headers()).toBeDefined();
      expect(own.builtinSource(web.UNDICI)?.includes('globalDispatcher')).toBe(true);
      expect(web.DISPATCHERS.map((key) => Reflect.get(globalThis, key)?.dispatch)).toContainEqual(FUNCTION);
    },
  },
  'dns.ts': {
    'resolves through one binding, with a class for each kind of request': () => {
      expect(resolverBinding).toHaveProperty('getaddrinfo');
      expect(new Set(Object.values(requestPrototypes())).size).toBe(3);
      expect(own.builtinSource('dns')?.includes('.hostname = hostname')).toBe(true);
    },
  },
  'timers.ts': {
    'keeps the delay and the callback in a timer': () => {
      const calls: unknown[] = [];
      const timeout = setInterval((value) => calls.push(value), 70, 'a');
      expect(scheduleOf(timeout)).toEqual({ delayMs: 70, repeats: true });
      suspendTimeout(timeout);
      const fired = fireTimeout(timeout);
      expect(isTimeoutPending(timeout)).toBe(true);
      clearInterval(timeout);
      expect(isTimeoutPending(timeout)).toBe(false);
      expect([fired, fireTimeout(timeout), calls, timeout.hasRef()]).toEqual([true, false, ['a'], false]);
    },
    'lists the pending timers, also those that do not keep the process alive': () => {
      const call = (word: string) => word;
      const timeout = setTimeout(call, 60_000, 'a').unref();
      expect(pendingTimeouts()).toContainEqual({ call, args: ['a'] });
      clearTimeout(timeout);
      expect(pendingTimeouts().map((one) => one.call)).not.toContain(call);
    },
  },
  'inspector.ts': {
    'reads captured variables, private fields and the keys of a WeakMap': () => {
      const [key, count] = [{}, NaN];
      const holder = new (class {
        #held = key;
        read = () => [this.#held, count];
      })();
      expect(closureOf(holder.read)).toMatchObject({ count });
      expect(hiddenOf(holder).slots.get('#held')).toBe(key);
      expect(keysOf(new WeakMap([[key, 1]]))[0]).toBe(key);
    },
    'knows the file of a function, also of a bound one': () => {
      const require = createRequire(import.meta.url);
      const { alea } = require('seedrandom') as { alea: () => void };
      const file = require.resolve('seedrandom/lib/alea.js');
      expect([alea, net.connect, alea.bind(null)].map(fileOfFunction)).toEqual([file, 'node:net', file]);
    },
  },
  'zlib.ts': {
    'compresses with handles that also work synchronously': () => {
      expect(ZLIB_HANDLES.length).toBeGreaterThan(2);
      for (const handle of ZLIB_HANDLES)
        expect(['init', 'write', 'writeSync'].map((name) => typeof Reflect.get(handle, name))).toEqual(
          Array(3).fill('function'),
        );
    },
  },
  'asyncResources.ts': {
    'names its file requests, timers and jobs': () => {
      const [file] = resourcesOf(() => fs.stat('.', () => {}));
      const [timer] = resourcesOf(() => clearTimeout(setTimeout(() => {})));
      const [job] = resourcesOf(() => crypto.pbkdf2('a', 'b', 1, 1, 'sha1', () => {}));
      expect(file?.type).toMatch(resources.FILE_REQUEST);
      expect(timer?.type).toMatch(resources.TIMER);
      expect(job?.type).toMatch(resources.JOB);
      expect([resources.NODE_TYPES.has(file?.type ?? ''), resources.hasCallback(job?.resource ?? {})]).toEqual([
        true,
        true,
      ]);
    },
    'opens the connections of its HTTP clients in known functions': async () => {
      const { port } = await quietServer();
      const stack = await new Promise<string | undefined>((resolve) => {
        const createConnection = () => (resolve(new Error().stack), net.connect(port, '127.0.0.1'));
        http
          .request({ createConnection })
          .on('error', () => {})
          .destroy();
      });
      expect(stack?.split(/\n +at /).some((frame) => resources.HTTP_CLIENT_FRAME.test(frame))).toBe(true);
    },
    'has its HTTP client in the files that are searched for': () => {
      const files = [http.ClientRequest, http.Agent].map((call) => fileOfFunction(call) ?? '');
      expect(files.filter((file) => resources.HTTP_CLIENT_FILE.test(file))).toHaveLength(2);
    },
    'has the files and functions that stacks are searched for': () => {
      const files = Object.keys(own.nodeBinding('natives') ?? {}).map((name) => `node:${name}`);
      expect(files).toContain(resources.WEB_CRYPTO_FILE);
      expect(files.some((file) => resources.HOOK_DISPATCHER_FILE.test(file))).toBe(true);
      const loaders = files.filter((file) => resources.LOADER_FILE.test(file));
      const functions = loaders.flatMap((file) =>
        [...(own.builtinSource(file.slice('node:'.length)) ?? '').matchAll(/function (\w+)/g)].map(
          ([, name]) => `${name} ${file}`,
        ),
      );
      expect(functions.some((frame) => resources.IMPORT_FRAME.test(frame))).toBe(true);
    },
  },
};

test.each(
  Object.entries(INTERNALS).flatMap(([file, facts]) =>
    Object.entries(facts).map(([fact, verify]) => ({ file, fact, verify })),
  ),
)('Node.js $fact', async ({ file, fact, verify }) => {
  try {
    await verify();
  } catch (cause) {
    const advice = `Adapt scenarios/node/internals/${file} and the code that uses it.`;
    throw new Error(`Faultline assumes that Node.js ${fact}, but ${process.version} does not. ${advice}`, { cause });
  }
});

test("only scenarios/node/internals names Node's internals", () => {
  // The modules in `inside` imitate Node's classes, and the others use the internals of libraries and test runners.
  const others =
    /\/(?:internals|inside|testRunner|examples|clients|postgres)\/|\/loop\/(?:intercept\/clients|replace)\.ts$/;
  const internal = /(?:\.|['"]|\{ )_(?!_|isStdio)[a-z]\w+|node:internal|getOwnPropertySymbols|nodeBinding/g;
  expect(
    sources
      .filter(({ path }) => /^scenarios\/(?:node|api)\//.test(path) && !others.test(path))
      .flatMap(({ path, withStrings }) => (withStrings.match(internal) ?? []).map((name) => `${path}: ${name}`)),
  ).toEqual([]);
});
