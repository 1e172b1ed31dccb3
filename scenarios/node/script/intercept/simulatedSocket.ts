/**
 * Gives a real `net.Socket` a simulated connection, by replacing its native handle. All else is Node's own code, so its
 * events, errors and options are those of the Node.js that runs the test.
 */
import net from 'node:net';
import tls from 'node:tls';
import { currentProcess, runOutsideScript } from '../context.ts';
import { invoke } from './replace.ts';
import { type SocketInternals, TcpHandle, type WriteCallback } from './tcpHandle.ts';

const { prototype } = net.Socket;

type Chunk = string | Uint8Array;
interface Write {
  readonly chunk: Chunk;
  readonly encoding: BufferEncoding;
}

const bytesOf = ({ chunk, encoding }: Write): Uint8Array =>
  typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk;

const defineMethods = (socket: net.Socket, methods: object): void => {
  for (const [name, value] of Object.entries(methods))
    Object.defineProperty(socket, name, { value, writable: true, configurable: true });
};

export const hasRealHandle = (socket: net.Socket): boolean => {
  const { _handle: handle } = socket as SocketInternals;
  return Boolean(handle) && !(handle instanceof TcpHandle);
};

/** Makes each handle that Node.js gives this socket inside a script a simulated one. */
export const simulateSocket = (given: net.Socket): void => {
  const socket = given as SocketInternals;
  if (Object.hasOwn(socket, '_handle')) return;
  Object.defineProperty(socket, '_handle', {
    configurable: true,
    get: () => Reflect.get(prototype, '_handle', socket),
    set: (handle: { close(): void } | null) => {
      const process = handle === null ? undefined : currentProcess();
      if (process !== undefined) runOutsideScript(() => handle?.close());
      Reflect.set(prototype, '_handle', process === undefined ? handle : new TcpHandle(process, socket), socket);
    },
  });
  const inherited = (name: string, ...args: readonly unknown[]): unknown =>
    Reflect.get(prototype, name).apply(socket, args);
  defineMethods(socket, {
    // Node.js passes the results of a native write through memory that is not reachable from here.
    _writeGeneric: (isMany: boolean, data: Chunk | Write[], encoding: BufferEncoding, done: WriteCallback) => {
      const { _handle: handle } = socket;
      if (socket.connecting || !(handle instanceof TcpHandle))
        return inherited('_writeGeneric', isMany, data, encoding, done);
      Object.assign(socket, { _pendingData: null, _pendingEncoding: '' });
      return handle.write(Buffer.concat((Array.isArray(data) ? data : [{ chunk: data, encoding }]).map(bytesOf)), done);
    },
    // Node's own accepts only a native handle.
    resetAndDestroy: () => {
      if (!(socket._handle instanceof TcpHandle)) return inherited('resetAndDestroy');
      const reset = (): unknown => invoke(socket, '_reset', []);
      return socket.connecting ? socket.once('connect', reset) : reset();
    },
  });
};

/** Makes a socket look like a `TLSSocket`. Its handshake is simulated, but it has no certificates and encrypts nothing. */
export const makeSecure = (socket: net.Socket, servername: string | undefined): net.Socket => {
  Object.setPrototypeOf(socket, tls.TLSSocket.prototype);
  defineMethods(socket, { getPeerCertificate: () => ({}), getProtocol: () => 'TLSv1.3', getCipher: () => undefined });
  // That of `TLSSocket` expects a native handle.
  const reinitialize = Object.getOwnPropertySymbols(prototype).filter(
    ({ description }) => description === 'kReinitializeHandle',
  );
  for (const key of reinitialize) Reflect.set(socket, key, Reflect.get(prototype, key));
  return Object.assign(socket, {
    encrypted: true,
    authorized: false,
    authorizationError: null,
    alpnProtocol: false,
    servername,
  });
};

/** Returns a socket for `tls.connect`. */
export const secureSocket = (options: tls.ConnectionOptions): net.Socket => {
  const { allowHalfOpen, highWaterMark, signal, onread } = options as Readonly<Record<string, unknown>>;
  const socket = new net.Socket({ allowHalfOpen, highWaterMark, signal, onread } as net.SocketConstructorOpts);
  return makeSecure(socket, options.servername).on('ready', () =>
    Object.assign(socket, { authorized: true }).emit('secureConnect'),
  );
};
