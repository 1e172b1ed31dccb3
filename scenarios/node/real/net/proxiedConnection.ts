/**
 * A proxied connection between two machines on the loopback: the client's socket, a socket to the server, and a
 * `LinkPipe` for each direction.
 *
 *     opening --link is up--> connecting --connected--> open --both ends closed, or a reset--> closed
 *     opening, connecting, open --one machine loses power--> orphaned: data from the other end gets a RST
 *
 * Invariant: like data, a close or reset reaches the other end only if and when the link lets it through.
 */
import { type Socket, createConnection } from 'node:net';
import { LinkPipe, type PipeMessage } from './linkPipe.ts';
import type { LinkRules, LinkState } from './linkRules.ts';

/** An end of a link: a machine or a client. */
export interface LinkEnd {
  readonly machine: string;
  /** Whether this end is Faultline's monitoring client, whose traffic bypasses all faults. */
  readonly isObserver: boolean;
}

export interface ProxiedConnectionDependencies {
  readonly rules: LinkRules;
  readonly from: LinkEnd;
  readonly to: LinkEnd;
  readonly caller: Socket;
  /** The address on which the server really listens, and the source address to connect from. */
  readonly target: { readonly host: string; readonly port: number; readonly localAddress: string };
  over(): void;
}

const HEALTHY_LINK: LinkState = Object.freeze({ isCut: false, delayMs: 0, lossPercent: 0, bytesPerSecond: null });

export class ProxiedConnection {
  readonly from: LinkEnd;
  readonly to: LinkEnd;
  private readonly deps: ProxiedConnectionDependencies;
  private readonly forth: LinkPipe;
  private readonly back: LinkPipe;
  private serverSocket: Socket | null = null;
  private isCallerLost = false;
  private isCalledLost = false;

  constructor(deps: ProxiedConnectionDependencies) {
    this.deps = deps;
    this.from = deps.from;
    this.to = deps.to;
    const { caller } = deps;
    this.forth = new LinkPipe({
      link: (piece) => this.link(piece, this.from, this.to),
      draw: Math.random,
      deliver: (piece) => this.deliverToServer(piece),
      flow: (mayRead) => flow(caller, mayRead),
    });
    this.back = new LinkPipe({
      link: (piece) => this.link(piece, this.to, this.from),
      draw: Math.random,
      deliver: (piece) => this.deliverToClient(piece),
      flow: (mayRead) => this.serverSocket !== null && flow(this.serverSocket, mayRead),
    });
    this.forth.send({ kind: 'open' });
    this.join(caller, this.forth, this.back);
  }

  /** Resets both ends immediately, regardless of link faults. */
  reset(): void {
    this.forth.clear();
    this.back.clear();
    this.deps.caller.resetAndDestroy();
    this.serverSocket?.resetAndDestroy();
    this.closed();
  }

  /** Drops any end of the connection that is on `machine`, which has lost power. The other end is not notified. */
  lose(machine: string): void {
    if (this.from.machine !== machine && this.to.machine !== machine) return;
    this.forth.clear();
    this.back.clear();
    if (this.from.machine === machine) {
      this.isCallerLost = true;
      this.deps.caller.destroy();
    }
    if (this.to.machine === machine) {
      this.isCalledLost = true;
      this.serverSocket?.destroy();
    }
    this.closed();
  }

  /** Destroys both sockets at the end of the run. */
  drop(): void {
    this.forth.clear();
    this.back.clear();
    this.deps.caller.destroy();
    this.serverSocket?.destroy();
  }

  private link(piece: PipeMessage, from: LinkEnd, to: LinkEnd): LinkState | null {
    if (from.isObserver || to.isObserver) return HEALTHY_LINK;
    const { rules } = this.deps;
    const link = rules.between(from.machine, to.machine);
    if (piece.kind !== 'open' || link === null) return link;
    // The TCP handshake needs a round trip, so combine the faults of both directions.
    const answer = rules.between(to.machine, from.machine);
    return answer === null
      ? null
      : {
          ...link,
          isCut: link.isCut || answer.isCut,
          lossPercent: Math.min(100, link.lossPercent + answer.lossPercent),
          delayMs: link.delayMs + answer.delayMs,
        };
  }

  private deliverToServer(piece: PipeMessage): void {
    const { caller, target } = this.deps;
    if (piece.kind === 'open') {
      const called = createConnection({ ...target, noDelay: true, allowHalfOpen: true });
      this.serverSocket = called;
      this.join(called, this.back, this.forth);
      return;
    }
    if (this.isCalledLost || this.serverSocket === null || this.serverSocket.destroyed) caller.resetAndDestroy();
    else give(this.serverSocket, piece, this.forth);
  }

  private deliverToClient(piece: PipeMessage): void {
    const { caller } = this.deps;
    if (this.isCallerLost || caller.destroyed) this.serverSocket?.resetAndDestroy();
    else give(caller, piece, this.back);
  }

  /** Forwards a socket's data and closure to the pipe `out`, and its `drain` events to the pipe `into`. */
  private join(socket: Socket, out: LinkPipe, into: LinkPipe): void {
    socket.on('data', (chunk: Buffer) => out.send({ kind: 'data', chunk }));
    socket.on('end', () => out.send({ kind: 'end' }));
    socket.on('drain', () => into.setFull(false));
    socket.on('error', () => out.send({ kind: 'reset' }));
    socket.on('close', () => this.closed());
  }

  private closed(): void {
    if (this.deps.caller.destroyed && (this.serverSocket === null || this.serverSocket.destroyed)) this.deps.over();
  }
}

const flow = (socket: Socket, mayRead: boolean): void => {
  if (mayRead === !socket.isPaused()) return;
  if (mayRead) socket.resume();
  else socket.pause();
};

const give = (socket: Socket, piece: PipeMessage, pipe: LinkPipe): void => {
  if (piece.kind === 'data') {
    if (!socket.write(piece.chunk)) pipe.setFull(true);
  } else if (piece.kind === 'end') socket.end();
  else socket.resetAndDestroy();
};
