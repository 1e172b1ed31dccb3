/**
 * Redirects the sockets of a script (a `simulate()` test body) to the simulated network.
 *
 * Invariant: a script never uses a real socket, and other code never connects a real socket to a simulated address.
 */
import dgram from 'node:dgram';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import { netOf } from '../../app/js/appNet.ts';
import { AppSocket, connectOptionsOf } from '../../app/js/appSocket.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type AnyFunction, type InterceptedCall, intercept, invoke, sourceOf } from './replace.ts';
import { isSimulatedAddress, onlySimulated } from './simulatedAddresses.ts';

const MOCK_IT = 'mock it, or call it before or after simulate()';

/**
 * Connects a real socket unless the address is simulated. The arguments are flattened because `net.connect` passes them
 * to `socket.connect` as one array.
 */
const connectUnlessSimulated = ({ self, args, real }: InterceptedCall): unknown => {
  const { host, port } = connectOptionsOf(args.flat());
  if (!isSimulatedAddress(String(host), Number(port))) return real(...args);
  const socket = Object.assign(self instanceof net.Socket ? self : new net.Socket(), { connecting: true });
  setImmediate(() => socket.destroy(onlySimulated('net.connect', `${host}:${port}`)));
  return socket;
};

/** Turns a `net.Socket` that is about to connect into a simulated one. It keeps its identity and its listeners. */
const connectInstead = (process: ScriptProcess, { self, args }: InterceptedCall): unknown => {
  if (self instanceof tls.TLSSocket)
    process.refuse('tls.connect', 'real TLS', "import 'faultline/test' before the library that calls it");
  const { timeout = 0, readableEncoding } = self as net.Socket;
  const fields = Object.entries(new AppSocket(process)).filter(([name]) => !name.startsWith('_'));
  const socket = Object.setPrototypeOf(self, AppSocket.prototype) as AppSocket;
  Object.assign(socket, Object.fromEntries(fields));
  if (readableEncoding !== null) socket.setEncoding(readableEncoding);
  return socket.setTimeout(timeout).connect(...args.flat());
};

const interceptSockets = (): void => {
  for (const name of ['connect', 'createConnection'])
    intercept(net, name, (process, { args }) => new AppSocket(process).connect(...args), connectUnlessSimulated);
  intercept(tls, 'connect', (process, { args }) => invoke(netOf(process).tls, 'connect', args), connectUnlessSimulated);
  intercept(net.Socket.prototype, 'connect', connectInstead, connectUnlessSimulated);
  intercept(net.Socket.prototype, 'setTimeout', (_, { self, args: [timeout, listener] }) => {
    const socket = Object.assign(self as net.Socket, { timeout });
    return typeof listener === 'function' ? socket.once('timeout', listener as AnyFunction) : socket;
  });
  intercept(net.Server.prototype, 'listen', ({ refuse }) =>
    refuse('server.listen', 'servers in a test', 'call the handler directly, or run the whole program with app()'),
  );
  for (const name of ['bind', 'connect', 'send'])
    intercept(dgram.Socket.prototype, name, ({ refuse }) => refuse(`dgram.${name}`, 'UDP', MOCK_IT));
};

export const interceptNetwork = (): void => {
  interceptSockets();
  // A function whose source differs from Node.js's is a mock installed by the test, and is left alone.
  for (const [protocol, owner] of Object.entries({ http, https }))
    for (const name of ['get', 'request'] as const)
      if (
        /return new ClientRequest\(|ReflectConstruct\(ClientRequest|const req = request\(/.test(sourceOf(owner[name]))
      )
        intercept(owner, name, ({ refuse }) => refuse(`${protocol}.${name}`, 'HTTP requests', MOCK_IT));
  if (/undici/i.test(sourceOf(globalThis.fetch)))
    intercept(globalThis, 'fetch', async ({ refuse }) => refuse('fetch', 'HTTP requests', MOCK_IT));
};
