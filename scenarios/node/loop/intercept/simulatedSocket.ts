/**
 * Gives a real `net.Socket` a simulated connection, by replacing its native handle. All else is Node's own code, so its
 * events, errors and options are those of the Node.js that runs the test.
 */
import { channel } from 'node:diagnostics_channel';
import net from 'node:net';
import tls from 'node:tls';
import { currentProcess, runOutsideScript } from '../context.ts';
import {
  clearPendingWrite,
  handleOf,
  isMocked,
  keepPlainHandles,
  resetSocket,
  swapHandles,
} from '../../internals/sockets.ts';
import type { InterceptedCall } from '../replace.ts';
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

/** What a mock calls on the handle of a TLS socket, to act out a handshake. */
const handshakeOf = (socket: net.Socket): object => ({
  getALPNNegotiatedProtocol: () => false,
  onhandshakedone: () => socket.emit('secure'),
  onnewsession: () => {},
});

/** Makes each native handle that Node.js gives this socket inside a script a simulated one. */
export const simulateSocket = (socket: net.Socket): void => {
  const isNew = swapHandles(socket, (handle) => {
    const process = currentProcess();
    // A mock that lets a connection pass gives the socket the handle of a second one.
    if (process === undefined || handle instanceof TcpHandle) return handle;
    runOutsideScript(() => handle.close());
    return Object.assign(new TcpHandle(process, socket), socket instanceof tls.TLSSocket && handshakeOf(socket));
  });
  if (!isNew) return;
  defineMethods(socket, {
    // Node's own accepts only a native handle.
    resetAndDestroy: () => {
      if (!(handleOf(socket) instanceof TcpHandle)) return prototype.resetAndDestroy.call(socket);
      const reset = (): unknown => resetSocket(socket);
      return socket.connecting ? socket.once('connect', reset) : reset();
    },
  });
};

/** Node's own `connect` publishes each socket here, before it creates the handle. */
const connects = channel('net.client.socket');
/** The key of the current subscriber. Jest loads this module again for each test file, but shares the channel. */
const SUBSCRIBER = Symbol.for('faultline.subscriber');

const onConnect = (message: unknown): void => {
  if (currentProcess() !== undefined) simulateSocket((message as { readonly socket: net.Socket }).socket);
};

/** Simulates every socket that a script connects, also through a `connect` that a mock has kept from before Faultline. */
export const simulateConnectingSockets = (): void =>
  runOutsideScript(() => {
    connects.unsubscribe(Reflect.get(connects, SUBSCRIBER) as typeof onConnect);
    connects.subscribe(onConnect);
    Reflect.set(connects, SUBSCRIBER, onConnect);
  });

/**
 * Makes a call of `WRITE_METHOD` work on a simulated handle too. Node.js passes the results of a native write through
 * memory that is not reachable from here.
 */
export const withSimulatedWrite = (call: InterceptedCall): InterceptedCall => {
  const socket = call.self as net.Socket;
  const handle = handleOf(socket);
  if (socket.connecting || !(handle instanceof TcpHandle)) return call;
  const real = (...args: readonly unknown[]): void => {
    const [, data, encoding, done] = args as readonly [boolean, Chunk | Write[], BufferEncoding, WriteCallback?];
    const chunks = (Array.isArray(data) ? data : [{ chunk: data, encoding }]).map(bytesOf);
    clearPendingWrite(socket);
    handle.write(Buffer.concat(chunks), done ?? (() => {}));
  };
  return { ...call, real };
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
  // A mock ends the handshake itself.
  return Object.assign(makeSecure(socket, options.servername), { secureConnecting: true })
    .on('ready', () => isMocked(socket) || socket.emit('secure'))
    .on('secure', () => Object.assign(socket, { authorized: true, secureConnecting: false }).emit('secureConnect'));
};
