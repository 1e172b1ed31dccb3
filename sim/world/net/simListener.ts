/** A listening port and its accept queue. Each event loop iteration accepts one connection. */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { type CauseId, NO_CAUSE } from '../../../engine/core/units.ts';
import type { Connection, ConnectionHandlers, Listener } from '../../../engine/host.ts';
import { ACCEPT_QUEUE_MAX } from './limits.ts';
import type { NetStack } from './netStack.ts';
import type { Owner, TurnWork } from './owner.ts';
import type { SimSocket } from './simSocket.ts';

export class SimListener implements Listener, TurnWork {
  readonly stack: NetStack;
  readonly owner: Owner;
  /** The bound address. Empty means all addresses of the machine. */
  readonly address: Bytes;
  readonly port: number;
  readonly isTimer = false;
  /** Whether the listener accepts only TLS connections. */
  isTls = false;
  cause: CauseId = NO_CAUSE;
  private readonly accept: (connection: Connection) => ConnectionHandlers;
  private readonly waiting: SimSocket[] = [];
  private isSubmitted = false;
  private isClosed = false;

  constructor(
    stack: NetStack,
    owner: Owner,
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
  ) {
    this.stack = stack;
    this.owner = owner;
    this.address = address;
    this.port = port;
    this.accept = accept;
  }

  isFull(): boolean {
    return this.waiting.length >= ACCEPT_QUEUE_MAX;
  }

  /** Queues a connection whose handshake is complete. Returns `false` if the listener is closed. */
  enqueue(socket: SimSocket): boolean {
    socket.listener = null;
    if (this.isClosed || this.isFull()) return false;
    this.waiting.push(socket);
    this.wake();
    return true;
  }

  /** Stops listening. Connections waiting to be accepted are reset when the event loop iteration ends. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.stack.removeListener(this);
    for (const socket of this.waiting) socket.reset();
    this.waiting.length = 0;
  }

  /** Called when the process exits. Waiting connections are closed together with its other connections. */
  abandon(): void {
    this.isClosed = true;
    this.stack.removeListener(this);
    this.waiting.length = 0;
  }

  isDue(): boolean {
    return this.isSubmitted && !this.isClosed;
  }

  runTurn(): void {
    this.isSubmitted = false;
    const socket = this.waiting.shift();
    if (socket === undefined) return;
    const handlers = this.accept(socket);
    if (!socket.isClosed()) socket.attach(handlers);
    this.wake();
  }

  private wake(): void {
    if (this.isSubmitted || this.waiting.length === 0) return;
    this.isSubmitted = true;
    this.owner.submit(this);
  }
}
