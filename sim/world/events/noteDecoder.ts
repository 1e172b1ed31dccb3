/**
 * Turns the engine's instrumentation events into domain events, during a run or from a trace.
 *
 * Invariant: the decoder only reads, so it cannot affect the trace. Subscribers receive the events in order.
 */
import type { Bytes, Note, Obstacle, StepNote } from '../../../engine/index.ts';
import { BETWEEN_SERVERS } from '../../model/proxy/proxyConfig.ts';
import { DataNodeDecoder } from './dataNodeDecoder.ts';
import type { DomainEventBody, EventPeer, Origin, ProcessTermination, Subscriber } from './domainEvent.ts';
import { SentinelDecoder } from './sentinelDecoder.ts';

/** Returns the name of the process with a given `host:port` or cluster node ID, or null if there is none. */
export type ProcessNameLookup = (endpointOrId: Bytes) => string | null;

export class NoteDecoder {
  private readonly subscribers: Set<Subscriber> = new Set();
  private readonly peerAt: (address: Bytes) => EventPeer;
  private readonly dataNodes: DataNodeDecoder;
  private readonly sentinels: SentinelDecoder;
  private readonly tools: Set<string> = new Set();

  constructor(nameOf: ProcessNameLookup) {
    this.peerAt = (address) => ({ other: nameOf(address) ?? address, address });
    this.dataNodes = new DataNodeDecoder(this.peerAt);
    this.sentinels = new SentinelDecoder(this.peerAt);
  }

  /** Calls `subscriber` with each decoded event. Returns a function that unsubscribes. */
  subscribe(subscriber: Subscriber): () => void {
    this.subscribers.add(subscriber);
    return () => this.subscribers.delete(subscriber);
  }

  dataNote(origin: Origin, note: Note): void {
    this.emit(origin, this.dataNodes.decode(origin, note));
  }

  sentinelNote(origin: Origin, note: Note): void {
    this.emit(origin, this.sentinels.decode(origin.node, note));
  }

  /** Emits a `migrating` event for the first slot that each redis-cli run marks as migrating. */
  toolNote(origin: Origin, { step, slot, node }: StepNote): void {
    if (step !== 'migrating' || slot === null || this.tools.has(origin.node)) return;
    this.tools.add(origin.node);
    this.emit({ ...origin, node: this.peerAt(node).other }, [{ kind: 'migrating', slot }]);
  }

  /**
   * Emits the event for a problem that a server reported, such as a denied vote. An output buffer overflow does not
   * name its replica, so its event is delayed until the server disconnects that replica.
   */
  obstacle(origin: Origin, obstacle: Obstacle): void {
    if (obstacle.kind === 'overflowed') return this.dataNodes.overflowed(origin.node, obstacle);
    if (obstacle.kind === 'crashed') return this.emit(origin, [obstacle]);
    const { instance, ...rest } = obstacle;
    this.emit(origin, [{ ...rest, ...this.peerAt(instance) }]);
  }

  /** Emits a proxy's routing change. `endpoints` lists the servers that may get its next connection. */
  routed(origin: Origin, endpoints: Bytes | null): void {
    const servers = (endpoints?.split(BETWEEN_SERVERS) ?? []).map((endpoint) => this.peerAt(endpoint as Bytes).other);
    this.emit(origin, [{ kind: 'routed', servers }]);
  }

  ended(origin: Origin, end: ProcessTermination): void {
    this.dataNodes.ended(origin.node);
    this.sentinels.ended(origin.node);
    this.emit(origin, [{ kind: 'ended', end }]);
  }

  private emit(origin: Origin, happenings: readonly DomainEventBody[]): void {
    for (const happening of happenings) {
      const event = { ...origin, ...happening };
      for (const subscriber of this.subscribers) subscriber(event);
    }
  }
}
