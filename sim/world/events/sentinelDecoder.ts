/** Decodes the domain events of sentinels from their instrumentation events. */
import { type Bytes, INSTANCE_WORD, type Note, SENTINEL_EVENT, type SentinelNote } from '../../../engine/index.ts';
import { elected, voted } from './dataNodeDecoder.ts';
import type { DomainEventBody, EventPeer } from './domainEvent.ts';

/** The domain event kind for each sentinel event whose only data is the server that it concerns. */
export const PLAIN_EVENTS: Readonly<
  Record<string, 'agreementEnded' | 'noGoodReplica' | 'timedOut' | 'switched' | 'failoverEnded'>
> = {
  [SENTINEL_EVENT.noOdown]: 'agreementEnded',
  [SENTINEL_EVENT.abortNoGoodReplica]: 'noGoodReplica',
  [SENTINEL_EVENT.abortReplicaTimeout]: 'timedOut',
  [SENTINEL_EVENT.abortPrimaryTimeout]: 'timedOut',
  [SENTINEL_EVENT.switchPrimary]: 'switched',
  [SENTINEL_EVENT.failoverEnd]: 'failoverEnded',
  [SENTINEL_EVENT.failoverEndForTimeout]: 'failoverEnded',
};

/** The state that a sentinel has reported for one monitored name. */
interface Watch {
  /** The primary that the sentinel currently announces. */
  primary: EventPeer | null;
  epoch: number;
}

export class SentinelDecoder {
  private readonly peerAt: (address: Bytes) => EventPeer;
  private readonly running: Set<string> = new Set();
  /** The announced primary and epoch, keyed by sentinel and monitored name. */
  private readonly watches: Map<string, Watch> = new Map();
  /** The primary that each sentinel last marked ODOWN. */
  private readonly lastDown: Map<string, EventPeer> = new Map();

  constructor(peerAt: (address: Bytes) => EventPeer) {
    this.peerAt = peerAt;
  }

  decode(node: string, note: Note): readonly DomainEventBody[] {
    const happening = this.ofNote(node, note);
    const found = happening === null ? [] : [happening];
    if (this.running.has(node)) return found;
    this.running.add(node);
    return [{ kind: 'sentinelUp' }, ...found];
  }

  ended(node: string): void {
    this.running.delete(node);
  }

  private ofNote(node: string, note: Note): DomainEventBody | null {
    if (note.kind === 'mark') {
      // The "failover delayed" report names no primary, so use the primary that this sentinel last marked ODOWN.
      const peer = note.name === 'sentinelFailoverDelayed' ? this.lastDown.get(node) : undefined;
      return peer === undefined ? null : { kind: 'delayed', ...peer };
    }
    if (note.kind === 'sentinel' && (note.event === SENTINEL_EVENT.tilt || note.event === SENTINEL_EVENT.noTilt))
      return { kind: note.event === SENTINEL_EVENT.tilt ? 'tilt' : 'tiltEnded', text: textOf(note) };
    if (!('name' in note) || note.name === null || note.name === undefined) return null;
    const key = `${node} ${note.name}`;
    const watch = this.watches.get(key) ?? { primary: null, epoch: 0 };
    this.watches.set(key, watch);
    const happening = note.kind === 'sentinel' ? this.ofEvent(watch, note) : this.ofDecision(watch, note);
    if (happening === null) return null;
    if (happening.kind === 'agreed') this.lastDown.set(node, { other: happening.other, address: happening.address });
    return { ...happening, monitored: note.name, ...(note.kind === 'sentinel' ? { text: textOf(note) } : {}) };
  }

  private ofDecision(watch: Watch, note: Note): DomainEventBody | null {
    const { primary } = watch;
    if (note.kind === 'vote') return voted(note);
    if (note.kind === 'selected') return { kind: 'selected', ...this.peerAt(note.replica) };
    if (note.kind === 'belief' && note.primary !== null) {
      watch.primary = this.peerAt(note.primary);
      return { kind: 'announced', ...watch.primary, former: primary };
    }
    if (primary === null) return null;
    if (note.kind === 'odown') return { kind: 'agreed', ...primary, agreeing: note.agreeing, of: note.quorum };
    return note.kind === 'leader' ? elected(primary, note) : null;
  }

  private ofEvent(watch: Watch, { event, instance, detail, tally }: SentinelNote): DomainEventBody | null {
    // If the primary's process has moved to another address, the monitored address matches no process. Keep using the
    // process name that was found for it earlier.
    const peer = (): EventPeer => {
      const found = instance === null ? UNKNOWN_PEER : this.peerAt(instance);
      const isOwn = instance === null || (found.other === instance && watch.primary?.address === instance);
      return isOwn ? (watch.primary ?? UNKNOWN_PEER) : found;
    };
    const words = (): readonly string[] => detail.split(' ');
    const isPrimary = detail.startsWith(INSTANCE_WORD.primary);
    switch (event) {
      case SENTINEL_EVENT.sdown: {
        const timeoutMs = tally?.expiredMs ?? null;
        const numbers = { ...(tally && { quorum: tally.quorum }), ...(timeoutMs === null ? {} : { timeoutMs }) };
        return { kind: 'suspected', ...peer(), isPrimary, ...numbers };
      }
      case SENTINEL_EVENT.noSdown:
        return { kind: 'cleared', ...peer(), isPrimary };
      case SENTINEL_EVENT.newEpoch:
        watch.epoch = Number(words()[0]);
        return null;
      case SENTINEL_EVENT.tryFailover:
        return { kind: 'candidate', ...peer(), epoch: watch.epoch, isManual: false };
      case SENTINEL_EVENT.abortNotElected: {
        // Without a vote count, `known` is 0, and explanations omit the event.
        const { votes = 0, known = 0, quorum = 0 } = tally ?? {};
        return { kind: 'notElected', ...peer(), votes, known, quorum };
      }
      case SENTINEL_EVENT.monitor:
        return { kind: 'monitoring', quorum: Number(words().at(-1)) };
      case SENTINEL_EVENT.set:
        return words().at(-2)?.toLowerCase() === 'quorum'
          ? { kind: 'quorumSet', quorum: Number(words().at(-1)) }
          : null;
      case SENTINEL_EVENT.sentinel:
      case SENTINEL_EVENT.sentinelInvalidAddress:
        return { kind: event === SENTINEL_EVENT.sentinel ? 'sentinelFound' : 'sentinelDropped', id: words()[1] ?? '' };
      case SENTINEL_EVENT.replica:
        return { kind: 'replicaFound' };
      case SENTINEL_EVENT.resetPrimary:
        return { kind: 'reset' };
      default: {
        const kind = PLAIN_EVENTS[event];
        return kind === undefined ? null : { kind, ...peer() };
      }
    }
  }
}

const UNKNOWN_PEER: EventPeer = { other: '', address: '' };

const textOf = ({ event, detail }: SentinelNote): string => `${event} ${detail}`;
