/**
 * Follows the connections that code outside a script opens as a client, to know which of them
 * are busy. A client keeps new requests while its connection is busy. Accepted sockets and the pipes to other processes
 * are not followed.
 */
import { createHook } from 'node:async_hooks';
import { type EventEmitter, errorMonitor } from 'node:events';
import net from 'node:net';
import { basename } from 'node:path';
import timers from 'node:timers';
import { HTTP_CLIENT_FILE, HTTP_CLIENT_FRAME } from '../../internals/asyncResources.ts';
import { fileOfFunction } from '../../internals/inspector.ts';
import { handleOf, isAccepted, onReadOf } from '../../internals/sockets.ts';
import { isTimeoutPending } from '../../internals/timers.ts';
import { packageOf } from '../../runtime/modules/loadProblems.ts';
import { callSites, callerFile } from '../../errors/callSites.ts';
import { runOutsideScript } from '../context.ts';
import { addRealLibrary, isGuarded } from './realLibraries.ts';
import { TcpHandle } from './tcpHandle.ts';

const FRAMES_MAX = 20;
/** How long a lost connection counts as reconnecting in any case, since its client may act only when it has closed. */
const CLOSING_MS = 25;

interface Connection {
  readonly place: string;
  /** The file that has opened it. Node's HTTP clients have none. */
  readonly file: string | undefined;
  /** The socket's `bytesRead` at its latest write. */
  readAtWrite: number | null;
  /** The timers that `file` has set when the connection was lost. */
  readonly retries: NodeJS.Timeout[];
}

const connections = new Map<net.Socket, Connection>();

/** The places whose servers are Faultline's own, where no request can do harm. */
const ignored = new Set<string>();

export const ignoreConnectionsTo = (place: string): void => void ignored.add(place);

const isRead = (socket: net.Socket): boolean =>
  socket.listenerCount('data') + socket.listenerCount('readable') > 0 || Boolean(onReadOf(socket).callback);

/** Returns what a connection is busy with, or null. */
const activityOf = (socket: net.Socket, { readAtWrite, retries }: Connection): string | null => {
  if (retries.some(isTimeoutPending)) return 'is still waiting to reconnect';
  if (socket.destroyed) return null;
  if (socket.connecting) return 'is still connecting';
  return readAtWrite === socket.bytesRead && socket.writable && isRead(socket) ? 'still awaits a reply' : null;
};

/** Describes a connection that is connecting, awaits a reply or is about to reconnect. Returns null if none is. */
export const busyConnection = (): string | null => {
  for (const [socket, connection] of connections) {
    const [{ place, file }, activity] = [connection, activityOf(socket, connection)];
    const opener = file === undefined ? '' : `, which ${packageOf(file) ?? basename(file)} opened,`;
    if (activity !== null) return `the real connection to ${place}${opener} ${activity}`;
  }
  return null;
};

/** Collects the timers that the connection's file sets until Node's next iteration. */
const collectRetries = ({ file, retries }: Connection): void => {
  const init = (_id: number, type: string, _trigger: number, resource: object): void => {
    if (type === 'Timeout' && callerFile(init, FRAMES_MAX) === file) retries.push(resource as NodeJS.Timeout);
  };
  const hook = createHook({ init }).enable();
  runOutsideScript(() => timers.setImmediate(() => hook.disable()));
};

const watchLoss = (socket: net.Socket, connection: Connection): void => {
  const onLoss = (): void => {
    connection.retries.push(runOutsideScript(() => timers.setTimeout(() => {}, CLOSING_MS).unref()));
    collectRetries(connection);
    socket.prependOnceListener('close', () => collectRetries(connection));
  };
  (socket as EventEmitter).once(errorMonitor, onLoss);
  socket.prependOnceListener('end', () => void (socket.writableEnded || onLoss()));
};

const closeAllOf = (name: string, error: Error): void => {
  for (const [socket, { file = '' }] of connections)
    if (packageOf(file) === name) runOutsideScript(() => socket.on('error', () => {}).destroy(error));
};

const follow = (socket: net.Socket, place: string, file: string | undefined): void => {
  if (ignored.has(place)) return;
  for (const [other, { retries }] of connections)
    if (other.closed && !retries.some(isTimeoutPending)) connections.delete(other);
  const connection: Connection = { place, file, readAtWrite: socket.bytesWritten > 0 ? 0 : null, retries: [] };
  connections.set(socket, connection);
  if (file === undefined) return;
  const name = packageOf(file);
  if (name !== null) addRealLibrary(name, (error) => closeAllOf(name, error));
  if (!isGuarded(name)) watchLoss(socket, connection);
};

/** Follows a socket that the caller has just begun to connect. */
export const followNewSocket = (socket: net.Socket, place: string): void => {
  const isHttp = callSites(followNewSocket, FRAMES_MAX).some((site) => HTTP_CLIENT_FRAME.test(String(site)));
  follow(socket, place, isHttp ? undefined : callerFile(followNewSocket, FRAMES_MAX));
};

/** Follows a client's socket that was opened before Faultline was loaded. Its listeners show whose it is. */
export const followOldSocket = (socket: unknown): void => {
  if (!(socket instanceof net.Socket) || connections.has(socket) || isAccepted(socket)) return;
  const { connecting, destroyed, remoteAddress, remotePort } = socket;
  if (ignored.has(`${remoteAddress}:${remotePort}`)) return;
  if (destroyed || handleOf(socket) instanceof TcpHandle || (!connecting && remotePort === undefined)) return;
  const files = ['error', 'close', 'data']
    .flatMap((event) => socket.listeners(event))
    .flatMap((listener) => fileOfFunction(listener) ?? []);
  const file = files.find((one) => packageOf(one) !== null) ?? files.find((one) => !one.startsWith('node:'));
  const isHttp = files.some((one) => HTTP_CLIENT_FILE.test(one));
  follow(socket, connecting ? 'a server' : `${remoteAddress}:${remotePort}`, isHttp ? undefined : file);
};

/** Notes that code outside a script writes to a socket. */
export const noteWrite = (socket: net.Socket): void => {
  // A socket that does not keep the process alive cannot be found until it is used.
  followOldSocket(socket);
  const connection = connections.get(socket);
  if (connection !== undefined) connection.readAtWrite = socket.bytesRead;
};
