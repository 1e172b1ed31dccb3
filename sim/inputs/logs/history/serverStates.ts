/**
 * The states of each data node over time, from its own log: why it could not accept writes, and the state of its
 * replication link.
 *
 * | reason     | begins with                          | ends with                         |
 * |------------|--------------------------------------|-----------------------------------|
 * | `process`  | a shutdown, a fatal error or a start | being ready, or a failed shutdown |
 * | `role`     | becoming a replica                   | becoming a primary                |
 * | `snapshot` | a failed save                        | a successful one, or a start      |
 * | `aof`      | a failed write to the AOF            | its recovery, or a start          |
 * | `cluster`  | finding the cluster down, or a start | finding it up                     |
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { lastUpTo, within } from '../within.ts';
import { type LogEvent, isKind } from './logEvent.ts';
import type { LogHistory } from './logHistory.ts';

type Reason = 'process' | 'role' | 'snapshot' | 'aof' | 'cluster';

/** A period in which a server could not accept writes for one reason. */
export interface WriteBlocker {
  readonly reason: Reason;
  readonly first: LogEvent;
  /** The last log event that shows that the server could not accept writes. */
  last: LogEvent;
  /** The event that ended the period, or null if the log shows none. */
  end: LogEvent | null;
}

interface State {
  readonly atMs: number;
  readonly blockers: readonly WriteBlocker[];
}

/**
 * If a log begins less than this long before "Cluster state changed: ok", the cluster is assumed to be down from its
 * first line.
 */
const OUTAGE_MS_USUAL = 60 * MS_PER_SECOND;
/** How long a primary may keep a replica's old connection: `repl-timeout` plus a margin. */
const STALE_MS = 70 * MS_PER_SECOND;

/** Whether an event is of a kind that only a fully started server logs. */
export const showsReady: (event: LogEvent) => boolean = isKind(
  'role',
  'replicaOnline',
  'resumeAccepted',
  'synced',
  'clusterUp',
);

const diskReason = ({ entry }: LogEvent): Reason => (entry.name.startsWith('aof') ? 'aof' : 'snapshot');

const statesOf = (history: LogHistory, node: string): readonly State[] => {
  const events = history.of(node);
  const stopsWrites = history.given.only('stop-writes-on-bgsave-error')?.value !== 'no';
  const [open, states] = [new Map<Reason, WriteBlocker>(), new Array<State>()];
  const set = (reason: Reason, holds: boolean, event: LogEvent): void => {
    const standing = open.get(reason);
    if (standing !== undefined) standing[holds ? 'last' : 'end'] = event;
    if (holds === (standing !== undefined)) return;
    if (holds) open.set(reason, { reason, first: event, last: event, end: null });
    else open.delete(reason);
    states.push({ atMs: event.atMs, blockers: [...open.values()] });
  };
  const [first, known] = [events[0], events.find(isKind('starting', 'clusterUp', 'clusterDown'))];
  if (first !== undefined && known?.kind === 'clusterUp' && known.atMs - first.atMs < OUTAGE_MS_USUAL)
    set('cluster', true, first);
  for (const event of events) {
    const { kind } = event;
    const isPrimary = event.kind === 'role' ? event.isPrimary : event.asPrimary;
    if (isPrimary !== null) set('role', !isPrimary, event);
    if (isKind('stopping', 'ended', 'crashed', 'starting', 'dataLoaded')(event)) set('process', true, event);
    else if (kind === 'shutdownFailed' || (showsReady(event) && open.get('process')?.last.kind !== 'stopping'))
      set('process', false, event);
    if (kind === 'starting') for (const reason of ['snapshot', 'aof'] as const) set(reason, false, event);
    if (kind === 'writable' || (kind === 'MISCONF' && (stopsWrites || diskReason(event) === 'aof')))
      set(diskReason(event), kind === 'MISCONF', event);
    if (kind === 'clusterUp' || kind === 'clusterDown' || (kind === 'starting' && history.isCluster))
      set('cluster', kind !== 'clusterUp', event);
  }
  return states;
};

export class ServerStates {
  private readonly history: LogHistory;
  private readonly states: ReadonlyMap<string, readonly State[]>;

  constructor(history: LogHistory) {
    this.history = history;
    const servers = history.nodes.filter(({ isSentinel }) => !isSentinel);
    this.states = new Map(servers.map(({ name }) => [name, statesOf(history, name)]));
  }

  /**
   * Returns the reasons why a node could not accept writes at `fromMs`, or at any time until `toMs`. Empty if its log
   * was not given.
   */
  writeBlockers(node: string, fromMs: number, toMs: number = -Infinity): readonly WriteBlocker[] {
    const states = this.states.get(node) ?? [];
    const later = within(states, fromMs, toMs);
    return [...new Set([lastUpTo(states, fromMs) ?? [], later].flat().flatMap(({ blockers }) => blockers))];
  }

  /**
   * Returns the event at which a replica lost its link to `primary`, if the link was down at `atMs`. The event may come
   * from the log of the replica or of the primary.
   */
  linkLoss(replica: string, primary: string, atMs: number): LogEvent | undefined {
    const { history } = this;
    const isOfReplica = (event: LogEvent): boolean => 'other' in event && event.other === replica;
    const joins = (['replicaOnline', 'resumeAccepted'] as const).flatMap((kind) =>
      history.between(kind, -Infinity, atMs, primary).filter(isOfReplica),
    );
    const joinedMs = joins.reduce((latest, join) => Math.max(latest, join.atMs), -Infinity);
    const sinceMs = Math.max(joinedMs, lastUpTo(history.all('synced', replica), atMs)?.atMs ?? -Infinity);
    const own = within(history.of(replica), sinceMs, atMs).find(
      isKind('linkLost', 'connectFailed', 'starting', 'ended'),
    );
    const losses = history.between('replicaLost', -Infinity, atMs, primary).filter(isOfReplica);
    const hasNoOther =
      history.between('starting', -Infinity, joinedMs, primary).length > 0 && losses.length >= joins.length;
    const dropped = losses.find((loss) => loss.atMs > sinceMs && (hasNoOther || loss.atMs > sinceMs + STALE_MS));
    return (dropped?.atMs ?? Infinity) < (own?.atMs ?? Infinity) ? dropped : own;
  }
}
