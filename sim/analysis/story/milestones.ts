/** Records, in order, the few events from which a run's explanation is built, such as role changes and elections. */
import { type DomainEvent, REFUSALS } from '../../world/events/domainEvent.ts';

const MILESTONES_MAX = 20_000;

export class MilestoneLog {
  readonly milestones: DomainEvent[] = [];
  /** When the log became full, or Infinity if it has not. Later events are not recorded. */
  fullAtMs: number = Infinity;
  private readonly retries: Map<string, Record<'count' | 'seenMs' | 'keptMs', number>> = new Map();

  add(event: DomainEvent): void {
    const milestone = milestoneOf(event);
    if (milestone === null || this.isRepeated(milestone)) return;
    if (this.milestones.length < MILESTONES_MAX) this.milestones.push(milestone);
    else this.fullAtMs = Math.min(this.fullAtMs, event.atMs);
  }

  /**
   * Returns whether to skip recording a repeated failure, such as a failed reconnect. The first few are kept, and then
   * one per `RETRY_GAP_MS`.
   */
  private isRepeated({ kind, node, atMs, text = '', ...rest }: DomainEvent): boolean {
    if (!RETRIED.has(kind)) return false;
    // Ignore the text of a sync event: it is a replication position, which differs between attempts.
    const key = `${node} ${kind} ${kind === 'syncBegan' ? '' : text} ${'other' in rest ? rest.other : ''}`;
    const last = this.retries.get(key);
    const count = last === undefined || atMs - last.seenMs > RETRY_GAP_MS ? 1 : last.count + 1;
    const isKept = count <= RETRIES_KEPT || atMs - (last?.keptMs ?? 0) >= RETRY_GAP_MS;
    this.retries.set(key, { count, seenMs: atMs, keptMs: isKept ? atMs : (last?.keptMs ?? 0) });
    return !isKept;
  }
}

const RETRIED: ReadonlySet<DomainEvent['kind']> = new Set([
  'connectFailed',
  'syncFailed',
  'syncBegan',
  'pingRefused',
] as const);
const RETRIES_KEPT = 5;
const RETRY_GAP_MS = 10_000;

const KEPT: ReadonlySet<DomainEvent['kind']> = new Set([
  ...(['role', 'ended', 'sentinelUp', 'tilt', 'synced', 'agreed', 'elected', 'notElected'] as const),
  ...(['noGoodReplica', 'timedOut', 'delayed', 'migrating', 'clusterDown', 'tooOld', 'ASK', 'MOVED'] as const),
  ...([
    'orderRefused',
    'voteDenied',
    'crashed',
    'unfit',
    'connectionsKept',
    'overflowed',
    'routed',
    'newId',
    'clusterUp',
    'replicaFound',
    'selected',
    'switched',
  ] as const),
  ...RETRIED,
  ...REFUSALS,
  ...(['memoryFull', 'memoryFreed'] as const),
]);

const milestoneOf = (event: DomainEvent): DomainEvent | null => {
  switch (event.kind) {
    case 'suspected':
    case 'failed':
      return event.isPrimary ? event : null;
    case 'cleared':
      // In a cluster, keep the event even for a replica, which may have been a primary when it was marked PFAIL.
      return event.isPrimary || event.monitored === undefined ? event : null;
    case 'candidate':
      return event.monitored === undefined && !event.isManual ? event : null;
    case 'announced': {
      // A sentinel's switch to a new primary ends its SDOWN of the former primary.
      const { former } = event;
      return former === null || former.other === event.other
        ? null
        : { ...event, kind: 'cleared', ...former, isPrimary: true };
    }
    case 'discarded':
      return event.isEarly ? event : null;
    case 'notElected':
      return event.known === 0 ? null : event;
    default:
      return KEPT.has(event.kind) ? event : null;
  }
};
