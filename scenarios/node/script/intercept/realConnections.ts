/**
 * Keeps a script (a `simulate()` test body) from sending on connections that other code has opened.
 *
 * Invariant: a script's data never enters a real socket or its buffer, also after the script has ended. Nor does that
 * of other code that the script has woken. Only printing and the pipes of module loaders are let through.
 */
import net from 'node:net';
import { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { WRITE_METHOD, handleOf } from '../../internals/sockets.ts';
import { runOutsideScript, wakingProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { activeHandles, isBuiltinLoaded, realProcess } from '../../internals/process.ts';
import { type InterceptedCall, intercept } from './replace.ts';
import { TcpHandle } from './tcpHandle.ts';

/** How long, in real time, a new connection must be silent before its handshake counts as finished. */
const QUIET_MS = 25;
const QUIET_CHECKS_MAX = 40;

export const refuseRealConnection = ({ refuse }: ScriptProcess): never =>
  refuse('socket.write', 'real connections', 'create a Redis client inside the body, and mock others');

const guardedWrite = (process: ScriptProcess, { self, args, real }: InterceptedCall): unknown => {
  const { fd, connecting, remotePort } = self as net.Socket & { readonly fd?: number };
  const handle = handleOf(self as net.Socket);
  if (!handle || handle instanceof TcpHandle) return real(...args);
  const isLoaderPipe = !connecting && remotePort === undefined && process.isLoading();
  return fd === 1 || fd === 2 || isLoaderPipe ? runOutsideScript(() => real(...args)) : refuseRealConnection(process);
};

/** Applies `guard` to a script's calls of `owner[name]`, and to those of other code that a script has woken. */
const guardCalls = (owner: object, name: string, guard: typeof guardedWrite): void =>
  intercept(owner, name, guard, (call) => {
    const process = wakingProcess();
    return process === undefined ? call.real(...call.args) : guard(process, call);
  });

let http2Session: object | undefined;

/** Returns the prototype of HTTP/2 client sessions, which Node.js does not export, if anything has loaded HTTP/2. */
const http2SessionPrototype = (): object | undefined => {
  if (http2Session !== undefined || !isBuiltinLoaded('http2')) return http2Session;
  const createConnection = (): Duplex => new Duplex({ read: () => {}, write: (_chunk, _encoding, done) => done() });
  const session = realProcess.getBuiltinModule('node:http2').connect('http://localhost', { createConnection });
  session.on('error', () => {}).destroy();
  return (http2Session = Object.getPrototypeOf(session) as object);
};

export const guardRealConnections = (): void => {
  // The second catches callers that have kept `write` from before, or that use the one of `Duplex`.
  for (const name of ['write', WRITE_METHOD]) guardCalls(net.Socket.prototype, name, guardedWrite);
  guardCalls(net.Socket.prototype, 'end', (process, call) => {
    const [data] = call.args;
    return data && typeof data !== 'function' ? guardedWrite(process, call) : call.real(...call.args);
  });
  // An HTTP/2 session writes in native code, without its socket's methods.
  guardCalls(http2SessionPrototype() ?? {}, 'request', ({ refuse }) =>
    refuse('session.request', 'HTTP/2', 'use HTTP/1.1, or mock that client'),
  );
};

const awaited = new WeakSet<net.Socket>();

const isNewlyConnecting = (handle: unknown): handle is net.Socket =>
  handle instanceof net.Socket && handle.connecting && !awaited.has(handle);

/**
 * Waits, for about a second at most, until the real sockets that are connecting have finished their handshakes. Until
 * then, their clients would queue a body's request, and send it later from a callback that is not the body's.
 */
export const awaitRealConnections = async (): Promise<void> => {
  const sockets = activeHandles().filter(isNewlyConnecting);
  for (const socket of sockets) awaited.add(socket);
  const trafficOf = (): number => sockets.reduce((sum, socket) => sum + socket.bytesRead + socket.bytesWritten, 0);
  for (let checks = 0, before = -1; sockets.length > 0 && checks < QUIET_CHECKS_MAX; checks++) {
    if (before === trafficOf() && !sockets.some(({ connecting }) => connecting)) return;
    before = trafficOf();
    await sleep(QUIET_MS);
  }
};
