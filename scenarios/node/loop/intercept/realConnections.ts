/**
 * Keeps a script from sending on connections that other code has opened.
 *
 * Invariant: a script's data never enters a real socket or its buffer, also after the script has ended. Nor does that
 * of other code that the script has woken. Only printing and the pipes of module loaders are let through.
 */
import net from 'node:net';
import { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { WRITE_METHOD, handleOf } from '../../internals/sockets.ts';
import { runOutsideScript } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { activeHandles, isBuiltinLoaded, realProcess } from '../../internals/process.ts';
import { busyConnection, followOldSocket, noteWrite } from './realSockets.ts';
import { type InterceptedCall, guardCalls } from '../replace.ts';
import { withSimulatedWrite } from './simulatedSocket.ts';
import { TcpHandle } from './tcpHandle.ts';

/** The real time between two looks at a busy connection. */
const QUIET_MS = 25;
/** How long a body waits for a busy connection. It is well below the default timeouts of Vitest and Jest. */
const BUSY_MS_MAX = 2000;

export const refuseRealConnection = ({ refuse }: ScriptProcess): never =>
  refuse(
    'socket.write',
    'real connections',
    'create a Redis client inside the body, or import its module only there, with import(); mock other clients',
  );

const guardedWrite = (process: ScriptProcess, { self, args, real }: InterceptedCall): unknown => {
  const handle = handleOf(self as net.Socket);
  if (!handle || handle instanceof TcpHandle) return real(...args);
  // Reading the port makes a socket remember its peer, so a simulated one is left alone.
  const { fd, connecting, remotePort } = self as net.Socket & { readonly fd?: number };
  const isLoaderPipe = !connecting && remotePort === undefined && process.isLoading();
  if (isLoaderPipe && fd !== 1 && fd !== 2) process.loop.waits.addLoadWork(handle);
  return fd === 1 || fd === 2 || isLoaderPipe ? runOutsideScript(() => real(...args)) : refuseRealConnection(process);
};

const realWrite = ({ self, args, real }: InterceptedCall): unknown => {
  noteWrite(self as net.Socket);
  return real(...args);
};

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
  guardCalls(net.Socket.prototype, 'write', guardedWrite, realWrite);
  // This also catches callers that have kept `write` from before, or that use the one of `Duplex`.
  guardCalls(
    net.Socket.prototype,
    WRITE_METHOD,
    (process, call) => guardedWrite(process, withSimulatedWrite(call)),
    (call) => realWrite(withSimulatedWrite(call)),
  );
  guardCalls(net.Socket.prototype, 'end', (process, call) => {
    const [data] = call.args;
    return data && typeof data !== 'function' ? guardedWrite(process, call) : call.real(...call.args);
  });
  // An HTTP/2 session writes in native code, without its socket's methods.
  guardCalls(http2SessionPrototype() ?? {}, 'request', ({ refuse }) =>
    refuse('session.request', 'HTTP/2', 'use HTTP/1.1, or mock that client'),
  );
};

/**
 * Waits until no real connection is busy, and rejects if one stays so. Its client would queue a script's request, and send
 * it later from a callback that is not the script's.
 */
export const awaitRealConnections = async (): Promise<void> => {
  for (const handle of activeHandles()) followOldSocket(handle);
  // A handshake has pauses, so a connection that was busy must be idle twice in a row.
  for (let waitedMs = 0, wasBusy = false; ; waitedMs += QUIET_MS) {
    const busy = busyConnection();
    if (busy === null && !wasBusy) return;
    if (busy !== null && waitedMs >= BUSY_MS_MAX)
      throw new ScenarioError(
        `simulate: ${busy} after ${BUSY_MS_MAX / MS_PER_SECOND} s, so its client could queue a request of the body and send it to the real server; await its work or close it before simulate(), or mock that client`,
      );
    wasBusy = busy !== null;
    await sleep(QUIET_MS);
  }
};
