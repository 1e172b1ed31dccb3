/** A TCP segment in flight. The same object is the simulation event that fires when the segment arrives. */
import type { Bytes } from '../../../engine/core/bytes.ts';
import type { TraceDetail } from '../../base/time/traceEvent.ts';
import { KIND } from '../../base/time/kinds.ts';
import { SimEvent } from '../../base/time/simEvent.ts';
import type { Flow } from './flow.ts';
import { messageName } from './messageName.ts';

/** The segment flag for the end of the stream: the sender has closed the connection. */
export const FIN = 1;
/** The segment flag for the last packet of the handshake, after which the listener can accept the connection. */
export const ACCEPT = 2;

/** Bytes in flight. The event belongs to the receiver's machine. */
export class Segment extends SimEvent {
  declare readonly flow: Flow;
  declare chunk: Bytes;
  declare flags: number;
  /** When the segment is sent. It is never sent if the process is killed before then. */
  declare departure: number;
  /** The next segment sent. */
  declare next: Segment | null;

  constructor(flow: Flow, chunk: Bytes, flags: number) {
    super(KIND.segment, flow.receiver.node, flow.receiver.id, chunk.length);
    this.flow = flow;
    this.chunk = chunk;
    this.flags = flags;
    this.departure = 0;
    this.next = null;
  }

  override fire(): void {
    this.flow.arrive(this);
  }

  override detail(): TraceDetail {
    const { sender, receiver } = this.flow;
    const dropped = this.flow.obstacle() ?? (this.b > 0 && receiver.rejectsData() ? 'closed' : null);
    return {
      connection: this.a,
      from: sender.nodeName,
      sent: this.departure,
      bytes: this.b,
      message: messageName(this.chunk),
      ...((this.flags & FIN) !== 0 ? { fin: true } : {}),
      ...(dropped === null ? {} : { dropped }),
    };
  }

  override payload(): string {
    return this.chunk;
  }

  /** Merges the next queued segment into this one. */
  join(chunk: Bytes, flags: number): void {
    this.chunk = (this.chunk + chunk) as Bytes;
    this.flags |= flags;
    this.b = this.chunk.length;
  }
}
