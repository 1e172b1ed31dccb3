/**
 * The few events of a run that explanations are made of, with nodes by their names. It is filled during the run, or from
 * a trace.
 *
 * Always holds: it only reads, so the trace does not depend on it. Milestones are in the order of their events.
 */
import {
  type Bytes,
  CLUSTER_BY_HAND,
  type ClusterNote,
  type Note,
  SENTINEL_EVENT,
  type SentinelNote,
  type StepNote,
} from '../../engine/index.ts';
import type { Phrase } from '../text/phrase.ts';

/** How a process ended. `why`: the platform's reason. */
export interface Ending {
  readonly kind: 'exit' | 'kill' | 'power';
  readonly status?: number;
  readonly why?: Phrase | undefined;
}

/** Errors with which a running server rejects writes. */
export const REFUSALS = ['NOREPLICAS', 'MISCONF', 'LOADING', 'READONLY'] as const;

type Refusal = (typeof REFUSALS)[number];

interface Votes {
  readonly votes: number;
  readonly known: number;
  readonly quorum: number;
}

/** `other` is the primary that the event is about. */
type Happening =
  | {
      readonly kind: 'role';
      readonly isPrimary: boolean;
      readonly primary: string | null;
      readonly isStart: boolean;
      readonly isEmpty: boolean;
    }
  | { readonly kind: 'ended'; readonly end: Ending }
  | { readonly kind: 'synced'; readonly isFull: boolean }
  | { readonly kind: 'suspected'; readonly other: string; readonly quorum?: number; readonly timeoutMs?: number }
  | { readonly kind: 'cleared' | 'candidate'; readonly other: string }
  | { readonly kind: 'agreed' | 'failed'; readonly other: string; readonly agreeing?: number; readonly of?: number }
  | ({ readonly kind: 'elected'; readonly other: string; readonly isForced: boolean } & Votes)
  | ({ readonly kind: 'notElected'; readonly other: string } & Votes)
  | { readonly kind: 'noGoodReplica' | 'timedOut' | 'delayed'; readonly other: string }
  | { readonly kind: 'migrating'; readonly slot: number }
  | { readonly kind: 'sentinelUp' | 'tilt' | 'clusterDown' | 'tooOld' | 'ASK' | 'MOVED' | Refusal };

export type Milestone = { readonly atMs: number; readonly event: number; readonly node: string } & Happening;

export type MilestoneOf<Kind extends Milestone['kind']> = Milestone & { readonly kind: Kind };

/** Finds the process at `host:port`, or with a cluster's node ID. */
export type NameOf = (placeOrId: Bytes) => string | null;

const MILESTONES_MAX = 20_000;
/** Marks that come with every request or tick are logged once in this time. */
export const REPEAT_MS = 1000;

const MARKS: Readonly<Record<string, 'tooOld' | 'ASK' | 'MOVED' | Refusal>> = {
  clusterDataTooOld: 'tooOld',
  clusterAskAnswered: 'ASK',
  clusterMovedAnswered: 'MOVED',
  minReplicasRefused: 'NOREPLICAS',
  misconfRefused: 'MISCONF',
  loadingRefused: 'LOADING',
  readOnlyRefused: 'READONLY',
};

const SHARE = /^(\d+) of (\d+)/;

export class MilestoneLog {
  readonly milestones: Milestone[] = [];
  /** When the log became full. Nothing is known of later times. */
  fullAtMs: number = Infinity;
  private readonly nameOf: NameOf;
  private readonly running: Set<string> = new Set();
  /** Data nodes whose last role was primary, even if they are down. */
  private readonly primaries: Set<string> = new Set();
  /** Data nodes that started without data. */
  private readonly empty: Set<string> = new Set();
  /** By sentinel and monitored name: the primary that it sees. */
  private readonly seen: Map<string, string> = new Map();
  private readonly lastDown: Map<string, string> = new Map();
  private readonly repeatedAt: Map<string, number> = new Map();

  constructor(nameOf: NameOf) {
    this.nameOf = nameOf;
  }

  dataNote(node: string, note: Note, event: number, atMs: number): void {
    this.add(node, event, atMs, this.ofDataNode(node, note, atMs));
  }

  sentinelNote(node: string, note: Note, event: number, atMs: number): void {
    if (!this.running.has(node)) this.add(node, event, atMs, { kind: 'sentinelUp' });
    this.running.add(node);
    this.add(node, event, atMs, this.ofSentinel(node, note));
  }

  /** Of each run of redis-cli, the first slot that it marks as migrating. */
  toolNote(tool: string, { step, slot, node }: StepNote, event: number, atMs: number): void {
    if (step !== 'migrating' || slot === null || this.repeatedAt.has(tool)) return;
    this.repeatedAt.set(tool, atMs);
    this.add(this.named(node), event, atMs, { kind: 'migrating', slot });
  }

  ended(node: string, end: Ending, event: number, atMs: number): void {
    this.running.delete(node);
    this.add(node, event, atMs, { kind: 'ended', end });
  }

  private add(node: string, event: number, atMs: number, happening: Happening | null): void {
    if (happening === null) return;
    if (this.milestones.length < MILESTONES_MAX) this.milestones.push({ atMs, event, node, ...happening });
    else this.fullAtMs = Math.min(this.fullAtMs, atMs);
  }

  private named(place: Bytes): string {
    return this.nameOf(place) ?? place;
  }

  private ofDataNode(node: string, note: Note, atMs: number): Happening | null {
    switch (note.kind) {
      case 'role': {
        const [isStart, isPrimary] = [!this.running.has(node), note.role === 'primary'];
        this.running.add(node);
        if (isPrimary) this.primaries.add(node);
        else this.primaries.delete(node);
        const primary = note.primary === null ? null : this.named(note.primary);
        return { kind: 'role', isPrimary, primary, isStart, isEmpty: this.empty.has(node) };
      }
      case 'history':
        if (note.reason === 'start' && note.digestLo === 0 && note.digestHi === 0) this.empty.add(node);
        else this.empty.delete(node);
        return note.reason === 'full-sync' || note.reason === 'partial-sync'
          ? { kind: 'synced', isFull: note.reason === 'full-sync' }
          : null;
      case 'leader':
        return elected(this.named(note.name), note);
      case 'cluster':
        return this.ofCluster(note);
      case 'mark': {
        const kind = MARKS[note.name];
        if (kind === undefined || atMs < (this.repeatedAt.get(`${node} ${kind}`) ?? -Infinity) + REPEAT_MS) return null;
        this.repeatedAt.set(`${node} ${kind}`, atMs);
        return { kind };
      }
      default:
        return null;
    }
  }

  private ofCluster({ event, node, detail }: ClusterNote): Happening | null {
    if (event === 'down') return { kind: 'clusterDown' };
    if (event === 'ok' || event === 'told') return null;
    const other = this.named(node);
    if (event === 'recovered') return { kind: 'cleared', other };
    if (event === 'election') return detail === CLUSTER_BY_HAND ? null : { kind: 'candidate', other };
    if (!this.primaries.has(other)) return null;
    if (event === 'pfail') return { kind: 'suspected', other };
    const share = SHARE.exec(detail);
    return { kind: 'failed', other, ...(share === null ? {} : { agreeing: Number(share[1]), of: Number(share[2]) }) };
  }

  private ofSentinel(node: string, note: Note): Happening | null {
    if (note.kind === 'sentinel' && note.event === SENTINEL_EVENT.tilt) return { kind: 'tilt' };
    if (note.kind === 'mark') {
      // A mark does not name its primary, so this takes the one that the sentinel last found to be down.
      const other = note.name === 'sentinelFailoverDelayed' ? this.lastDown.get(node) : undefined;
      return other === undefined ? null : { kind: 'delayed', other };
    }
    if (!('name' in note) || note.name === null || note.name === undefined) return null;
    const key = `${node} ${note.name}`;
    const other = this.seen.get(key);
    if (note.kind === 'belief' && note.primary !== null) {
      this.seen.set(key, this.named(note.primary));
      return other === undefined || other === this.seen.get(key) ? null : { kind: 'cleared', other };
    }
    if (other === undefined) return null;
    if (note.kind === 'odown') {
      this.lastDown.set(node, other);
      return { kind: 'agreed', other, agreeing: note.agreeing, of: note.quorum };
    }
    if (note.kind === 'leader') return elected(other, note);
    return note.kind === 'sentinel' ? ofEvent(other, note) : null;
  }
}

const elected = (other: string, { votes, known, quorum, isForced }: Votes & { isForced: boolean }): Happening => ({
  kind: 'elected',
  other,
  votes,
  known,
  quorum,
  isForced,
});

/** Only events about the primary itself have a tally. */
const ofEvent = (other: string, { event, tally }: SentinelNote): Happening | null => {
  if (event === SENTINEL_EVENT.abortNoGoodReplica) return { kind: 'noGoodReplica', other };
  if (event === SENTINEL_EVENT.abortReplicaTimeout || event === SENTINEL_EVENT.abortPrimaryTimeout)
    return { kind: 'timedOut', other };
  if (tally === undefined) return null;
  const { votes, known, quorum, expiredMs } = tally;
  if (event === SENTINEL_EVENT.abortNotElected) return { kind: 'notElected', other, votes, known, quorum };
  return event === SENTINEL_EVENT.sdown
    ? { kind: 'suspected', other, quorum, ...(expiredMs === null ? {} : { timeoutMs: expiredMs }) }
    : { kind: 'cleared', other };
};
