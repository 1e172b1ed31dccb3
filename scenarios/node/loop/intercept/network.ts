/**
 * Redirects the sockets of a script to the simulated network.
 *
 * Invariant: a script never uses a real socket, and other code never connects a real socket to a simulated address.
 */
import dgram from 'node:dgram';
import { type EventEmitter, errorMonitor } from 'node:events';
import net from 'node:net';
import timers from 'node:timers';
import tls from 'node:tls';
import { connectOptionsOf } from '../../runtime/nodeTcp.ts';
import { LISTEN_METHOD, isMocked, setHandle } from '../../internals/sockets.ts';
import { callerFile } from '../../errors/callSites.ts';
import { runOutsideScript, wakingProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { ANY_ADDRESS } from '../peers.ts';
import { interceptHttpClients } from './httpClients.ts';
import { ServerHandle } from './serverHandle.ts';
import { refuseRealConnection } from './realConnections.ts';
import { addSimulatedClient, createdByScripts } from './realLibraries.ts';
import { followNewSocket } from './realSockets.ts';
import { type InterceptedCall, intercept } from '../replace.ts';
import { isSimulatedAddress, onlySimulated } from '../simulatedAddresses.ts';
import { hasRealHandle, secureSocket, simulateConnectingSockets } from './simulatedSocket.ts';

/** Enough frames to reach the caller of `net.connect` or `tls.connect`. */
const CALLER_FRAMES = 12;
const MOCK_IT = 'mock it, or call it before or after simulate()';

/** Node.js leaves a socket as connecting if the call throws, as for a bad port. Every later body would wait for it. */
const connectReally = ({ self, args, real }: InterceptedCall): net.Socket => {
  try {
    return real(...args) as net.Socket;
  } catch (error) {
    if (self instanceof net.Socket) Object.assign(self, { connecting: false });
    throw error;
  }
};

/**
 * Connects a real socket unless the address is simulated. The arguments are flattened because `net.connect` passes them
 * to `socket.connect` as one array.
 */
const connectUnlessSimulated = ({ self, args, real }: InterceptedCall): unknown => {
  const { host, port, path } = connectOptionsOf(args.flat());
  const waker = wakingProcess();
  if (waker !== undefined) refuseRealConnection(waker);
  if (!isSimulatedAddress(String(host), Number(port))) {
    const opened = connectReally({ self, args, real });
    followNewSocket(opened, path || (port === undefined ? 'a server' : `${host ?? 'localhost'}:${port}`));
    return opened;
  }
  const socket = Object.assign(self instanceof net.Socket ? self : new net.Socket(), { connecting: true });
  timers.setImmediate(() => socket.destroy(onlySimulated('net.connect', `${host}:${port}`)));
  return socket;
};

/**
 * Fails the run if the destination can never be reached, since its client would retry for ever. A mock may answer for
 * any destination. If it lets the connection pass instead, the socket gets the error of the lookup, and `TcpHandle`
 * checks an address.
 */
const checkDestination = (process: ScriptProcess, socket: net.Socket, name: string, port: number): void => {
  const { destinations, abort } = process;
  const route = destinations.route(name, port);
  const problem = 'problem' in route ? route.problem : null;
  if (problem !== null && !isMocked(socket)) return abort(problem);
  (socket as EventEmitter).once(isMocked(socket) ? errorMonitor : 'lookup', (error: NodeJS.ErrnoException | null) => {
    const lasting = error?.syscall === 'getaddrinfo' && (problem ?? destinations.unresolved(name, port));
    if (lasting) abort(lasting);
  });
};

/** Lets Node.js connect the socket, on a handle that uses the simulated network. */
const connectSimulated = (process: ScriptProcess, { self, args, real }: InterceptedCall): unknown => {
  const socket = self as net.Socket;
  const { host, port, path } = connectOptionsOf(args.flat());
  if (hasRealHandle(socket) && socket instanceof tls.TLSSocket) {
    // It would stay as a real socket that is connecting, for which later tests wait.
    if (createdByScripts.has(socket)) runOutsideScript(() => socket.destroy());
    process.refuse('tls.connect', 'real TLS', "import 'faultline/test' before the library that calls it");
  }
  if (hasRealHandle(socket)) refuseRealConnection(process);
  if (path) process.refuse('net.connect', `Unix sockets such as ${path}`, 'specify a host and port');
  addSimulatedClient(callerFile(connectSimulated, CALLER_FRAMES));
  const [name, number] = [host || 'localhost', Number(port)];
  // Node.js throws for a port that is not valid. A mock takes the socket during this call.
  const result = real(...args);
  // A machine of the script has every port.
  if (process.peers.addressOf(name, number) === undefined) checkDestination(process, socket, name, number);
  return result;
};

const connectSecurely = ({ refuse }: ScriptProcess, { args }: InterceptedCall): net.Socket => {
  const [given] = args.slice(1).filter((arg) => typeof arg === 'object');
  const options: tls.ConnectionOptions = { ...(connectOptionsOf(args) as object), ...given };
  if (options.socket) refuse('tls.connect', 'TLS on an existing socket', 'specify a host and port');
  const socket = secureSocket(options);
  const secured = args.at(-1);
  if (typeof secured === 'function') socket.once('secureConnect', secured as () => void);
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket.connect(options as net.TcpNetConnectOpts);
};

/** Lets Node.js listen, on a handle that uses the simulated network. It has resolved the arguments of `listen` by now. */
const listenSimulated = (process: ScriptProcess, { self, args, real }: InterceptedCall): unknown => {
  const server = self as net.Server;
  const [given, port, ...rest] = args as readonly [string | null, number | null, ...unknown[]];
  if (port === null || port < 0)
    process.refuse('server.listen', 'Unix sockets, handles and file descriptors', 'specify a port');
  const address = given || ANY_ADDRESS;
  setHandle(server, new ServerHandle(process, server, address, port ?? 0));
  return real(address, port, ...rest);
};

const interceptSockets = (): void => {
  simulateConnectingSockets();
  intercept(tls, 'connect', connectSecurely, connectUnlessSimulated);
  intercept(net.Socket.prototype, 'connect', connectSimulated, connectUnlessSimulated);
  intercept(net.Server.prototype, LISTEN_METHOD, listenSimulated);
  for (const name of ['bind', 'connect', 'send'])
    intercept(dgram.Socket.prototype, name, ({ refuse }) => refuse(`dgram.${name}`, 'UDP', MOCK_IT));
};

export const interceptNetwork = (): void => {
  interceptSockets();
  interceptHttpClients();
};
