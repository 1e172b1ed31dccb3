/** The native handles of `net.Socket` and `net.Server`. Source: `lib/net.js` of Node.js 26. */
import net from 'node:net';
import type tls from 'node:tls';
import { hiddenValueOf, symbolsOf } from './symbols.ts';

/** The method of a socket through which every write passes, whichever function the caller has used. */
export const WRITE_METHOD = '_writeGeneric';
/** The method of a server that gets the resolved address and port of `listen`. It uses the handle, if there is one. */
export const LISTEN_METHOD = '_listen2';

const { prototype } = net.Socket;

/** Returns the native handle of a socket, a server or a compression stream. */
export const handleOf = (owner: object): object | null => (Reflect.get(owner, '_handle') as object | undefined) ?? null;

/** Whether a server has accepted the socket. */
export const isAccepted = (socket: net.Socket): boolean => Boolean(Reflect.get(socket, 'server'));

/** Whether a mock, such as nock 15 or MSW 3, gets the socket's data and decides where it goes. */
export const isMocked = (socket: net.Socket): boolean => Object.hasOwn(socket, WRITE_METHOD);

export const setHandle = (server: net.Server, handle: object): void => void Reflect.set(server, '_handle', handle);

/** Makes a server forget its handle and its connections, so that it can listen again. */
export const resetServer = (server: net.Server): void => void Object.assign(server, { _handle: null, _connections: 0 });

/** Passes each handle that Node.js gives a socket through `swap`. Returns false if the socket already does that. */
export const swapHandles = (socket: net.Socket, swap: (handle: { close(): void }) => object): boolean => {
  if (Object.hasOwn(socket, '_handle')) return false;
  Object.defineProperty(socket, '_handle', {
    configurable: true,
    get: () => Reflect.get(prototype, '_handle', socket),
    set: (handle: { close(): void } | null) => {
      Reflect.set(prototype, '_handle', handle && swap(handle), socket);
    },
  });
  return true;
};

/** Drops the data that a socket kept while it was connecting, as `WRITE_METHOD` does before it writes. */
export const clearPendingWrite = (socket: net.Socket): void =>
  void Object.assign(socket, { _pendingData: null, _pendingEncoding: '' });

/** Restarts the timer of `socket.setTimeout`. */
export const restartTimeout = (socket: net.Socket): void => Reflect.get(socket, '_unrefTimer').call(socket);

/** Does what `resetAndDestroy` does for a connected socket, without asking for a native handle. */
export const resetSocket = (socket: net.Socket): unknown => Reflect.get(socket, '_reset').call(socket);

/** Lets a socket with the prototype of `TLSSocket` get a new handle as a plain one does, between connection attempts. */
export const keepPlainHandles = (socket: net.Socket): void => {
  for (const key of symbolsOf(prototype, 'kReinitializeHandle')) Reflect.set(socket, key, Reflect.get(prototype, key));
};

/** The functions of a socket's option `onread`. */
export interface OnRead {
  readonly callback: (count: number, buffer: Uint8Array) => unknown;
  readonly nextBuffer: (() => Uint8Array) | null;
}

export const onReadOf = (socket: net.Socket): OnRead =>
  ({ callback: hiddenValueOf(socket, 'kBufferCb'), nextBuffer: hiddenValueOf(socket, 'kBufferGen') }) as OnRead;

/** Returns the listener of `connection` with which a TLS server begins a handshake. */
export const handshakeListenerOf = (server: tls.Server): ((socket: net.Socket) => void) | undefined =>
  server.listeners('connection').find(({ name }) => name === 'tlsConnectionListener') as () => void;
