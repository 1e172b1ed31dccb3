/**
 * Stands in for the native TCP handle of a `net.Server` in a script. All else is Node's own
 * code. Source: the calls that `lib/net.js` makes in Node.js 26.
 */
import type net from 'node:net';
import tls from 'node:tls';
import type { PeerPlace } from '../../../../sim/run/live/peerNetwork.ts';
import { Handle } from '../../runtime/handle.ts';
import { SOCKET_ERROR_CODES } from '../../runtime/nodeTcp.ts';
import { handleOf, handshakeListenerOf, resetServer } from '../../internals/sockets.ts';
import type { PeerEnd } from '../peers.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { watchRequests } from './requestTimeouts.ts';
import { makeSecure, simulateSocket } from './simulatedSocket.ts';
import { TcpHandle, contextOf, describeEndpoint, errnoOf } from './tcpHandle.ts';

/** Replaces the listener with which a `tls.Server` would begin a real handshake. A real connection still gets one. */
const skipHandshakes = (server: tls.Server): void => {
  const real = handshakeListenerOf(server);
  if (real === undefined) return;
  server.off('connection', real).prependListener('connection', (socket: net.Socket) => {
    if (handleOf(socket) instanceof TcpHandle) server.emit('secureConnection', makeSecure(socket, undefined));
    else real.call(server, socket);
  });
};

export class ServerHandle {
  /** Creates the socket of an accepted connection. Node.js sets it. */
  onconnection: ((status: number, handle: TcpHandle) => void) | null = null;
  readonly #process: ScriptProcess;
  readonly #server: net.Server;
  readonly #inContext: (call: () => void) => void;
  readonly #alive: Handle;
  #place: PeerPlace;
  #unlisten: (() => void) | null = null;

  constructor(process: ScriptProcess, server: net.Server, address: string, port: number) {
    this.#process = process;
    this.#server = server;
    this.#alive = new Handle(process.realm);
    this.#inContext = contextOf(process);
    this.#place = { address, port, isTls: server instanceof tls.Server };
    if (server instanceof tls.Server) skipHandshakes(server);
    // A server that was created outside the body can then listen again in the next run.
    process.cleanups.add(() => this.#forget());
  }

  listen(): number {
    const result = this.#process.peers.listen(this.#place, () => this.#accept());
    if (typeof result === 'string') return errnoOf(SOCKET_ERROR_CODES[result]);
    [this.#place, this.#unlisten] = [result.place, result.close];
    this.#alive.setActive(true);
    return 0;
  }

  getsockname(out: object): number {
    return describeEndpoint(out, this.#place);
  }

  close(): void {
    this.#unlisten?.();
    this.#unlisten = null;
    this.#alive.setActive(false);
  }

  ref(): void {
    this.#alive.setRef(true);
  }

  unref(): void {
    this.#alive.setRef(false);
  }

  #forget(): void {
    if (handleOf(this.#server) === this) resetServer(this.#server);
  }

  #accept(): PeerEnd {
    const server = this.#server;
    const handle = new TcpHandle(this.#process, undefined, this.#inContext);
    const adopt = (socket: net.Socket): void => {
      handle.adopt(socket);
      simulateSocket(socket);
      watchRequests(this.#process, server, socket, handle);
    };
    return handle.endFor(null, () => {
      if (this.#unlisten === null) return void handle.reset(() => {});
      server.prependOnceListener('connection', adopt);
      this.onconnection?.(0, handle);
      server.off('connection', adopt);
    });
  }
}
