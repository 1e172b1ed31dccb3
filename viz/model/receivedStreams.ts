/**
 * Counts the bytes that each end of a connection has accepted, and how many of them its program got.
 *
 * Invariant: a program gets a prefix of its stream. Once some data is discarded, so is all that follows it.
 */
import type { TraceRecord } from '../../sim/base/time/traceEvent.ts';

export interface ReceivedStream {
  accepted: number;
  discarded: number;
  /** The position from which the program got nothing. */
  unreadFrom: number;
}

export class ReceivedStreams {
  private readonly byNode: Map<string, Map<unknown, ReceivedStream>> = new Map();

  /** Must be called for every record of a trace, in order. Returns the stream that has accepted the record's data. */
  follow({ kind, node, detail, unread }: TraceRecord): ReceivedStream | null {
    if (unread !== undefined) for (const data of unread) this.discard(data.node, data.connection, data.bytes);
    if (kind !== 'segment' || detail === null || detail['dropped'] !== undefined) return null;
    const stream = this.streamOf(node, detail['connection']);
    stream.accepted += Number(detail['bytes']);
    return stream;
  }

  private discard(node: string, connection: number, bytes: number): void {
    const stream = this.streamOf(node, connection);
    stream.discarded += bytes;
    stream.unreadFrom = Math.min(stream.unreadFrom, stream.accepted - stream.discarded);
  }

  private streamOf(node: string, connection: unknown): ReceivedStream {
    let streams = this.byNode.get(node);
    if (streams === undefined) this.byNode.set(node, (streams = new Map()));
    let stream = streams.get(connection);
    if (stream === undefined) streams.set(connection, (stream = { accepted: 0, discarded: 0, unreadFrom: Infinity }));
    return stream;
  }
}
