/**
 * Gives a real `net.Socket` a simulated connection, by replacing its native handle. All else is Node's own code, so its
 * events, errors and options are those of the Node.js that runs the test.
 */
import net from 'node:net';
import tls from 'node:tls';
import { currentProcess, runOutsideScript } from '../context.ts';
import {
  WRITE_METHOD,
  clearPendingWrite,
  handleOf,
  keepPlainHandles,
  resetSocket,
  swapHandles,
} from '../../internals/sockets.ts';
import { TcpHandle, type WriteCallback } from './tcpHandle.ts';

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
  const handle = handleOf(socket);
  return Boolean(handle) && !(handle instanceof TcpHandle);
};

/** Makes each handle that Node.js gives this socket inside a script a simulated one. */
export const simulateSocket = (socket: net.Socket): void => {
  const isNew = swapHandles(socket, (handle) => {
    const process = currentProcess();
    if (process === undefined) return handle;
    runOutsideScript(() => handle.close());
    return new TcpHandle(process, socket);
  });
  if (!isNew) return;
  const inherited = (name: string, ...args: readonly unknown[]): unknown =>
    Reflect.get(prototype, name).apply(socket, args);
  defineMethods(socket, {
    // Node.js passes the results of a native write through memory that is not reachable from here.
    [WRITE_METHOD]: (isMany: boolean, data: Chunk | Write[], encoding: BufferEncoding, done: WriteCallback) => {
      const handle = handleOf(socket);
      if (socket.connecting || !(handle instanceof TcpHandle))
        return inherited(WRITE_METHOD, isMany, data, encoding, done);
      clearPendingWrite(socket);
      return handle.write(Buffer.concat((Array.isArray(data) ? data : [{ chunk: data, encoding }]).map(bytesOf)), done);
    },
    // Node's own accepts only a native handle.
    resetAndDestroy: () => {
      if (!(handleOf(socket) instanceof TcpHandle)) return inherited('resetAndDestroy');
      const reset = (): unknown => resetSocket(socket);
      return socket.connecting ? socket.once('connect', reset) : reset();
    },
  });
};

/** Makes a socket look like a `TLSSocket`. Its handshake is simulated, but it has no certificates and encrypts nothing. */
export const makeSecure = (socket: net.Socket, servername: string | undefined): net.Socket => {
  Object.setPrototypeOf(socket, tls.TLSSocket.prototype);
  defineMethods(socket, { getPeerCertificate: () => ({}), getProtocol: () => 'TLSv1.3', getCipher: () => undefined });
  keepPlainHandles(socket);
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
