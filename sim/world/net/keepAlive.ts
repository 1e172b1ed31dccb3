/**
 * TCP keepalive for one end of a connection. After the idle time it probes the peer, and gives up after a number of
 * unanswered probes. By default these are three, a third of the idle time apart, as Redis sets them on Linux.
 *
 * The single timer is re-armed only when it fires, so traffic costs nothing. Probes and their replies are not separate
 * events.
 */
import { micros } from '../../../engine/core/units.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import { KEEPALIVE_PROBES_MAX } from './limits.ts';
import type { SimSocket } from './simSocket.ts';

export class KeepAlive {
  private readonly timer: ClosureEvent;
  private readonly socket: SimSocket;
  private readonly idleMicros: number;
  private readonly intervalMicros: number;
  private readonly probesMax: number;
  private unanswered = 0;

  constructor(
    socket: SimSocket,
    idleMicros: number,
    intervalMicros?: number,
    probesMax: number = KEEPALIVE_PROBES_MAX,
  ) {
    this.timer = new ClosureEvent(KIND.keepAlive, socket.node, socket.id, 0, () => this.due());
    this.socket = socket;
    this.idleMicros = idleMicros;
    this.intervalMicros = intervalMicros ?? Math.ceil(idleMicros / probesMax);
    this.probesMax = probesMax;
  }

  arm(): void {
    const { kernel } = this.socket.stack;
    kernel.schedule(this.timer, micros(kernel.now + this.idleMicros));
  }

  stop(): void {
    this.socket.stack.kernel.cancel(this.timer);
  }

  private due(): void {
    const { socket } = this;
    const { kernel } = socket.stack;
    const idleEnd = socket.lastHeardAt + this.idleMicros;
    // Do not probe before the idle time ends, or during a retransmission, which detects a dead peer itself.
    if (kernel.now < idleEnd && this.unanswered === 0) return kernel.schedule(this.timer, micros(idleEnd));
    if (socket.out === null || socket.out.isRetransmitting()) return this.arm();
    if (kernel.now - socket.lastHeardAt < this.idleMicros || this.isAnswered(socket)) {
      this.unanswered = 0;
      socket.lastHeardAt = kernel.now;
      return this.arm();
    }
    if (socket.isClosed() || socket.isLost()) return;
    if (this.unanswered === this.probesMax) return socket.fail('timeout');
    this.unanswered++;
    kernel.schedule(this.timer, micros(kernel.now + this.intervalMicros));
  }

  /** Sends a probe and returns whether it is acknowledged. A rebooted or closed peer resets the connection. */
  private isAnswered(socket: SimSocket): boolean {
    const out = socket.out;
    const back = socket.in;
    if (out === null || back === null || back.link.cuts > 0) return false;
    const obstacle = out.obstacle();
    if (obstacle === 'cut' || obstacle === 'down') return false;
    if (obstacle === null && !out.receiver.isClosed()) return true;
    socket.fail('reset');
    return false;
  }
}
