/** The few domain events of a run that explanations are made of, in their order. */
import { type DomainEvent, REFUSALS } from '../events/domainEvent.ts';

const MILESTONES_MAX = 20_000;

export class MilestoneLog {
  readonly milestones: DomainEvent[] = [];
  /** When the log became full. Nothing is known of later times. */
  fullAtMs: number = Infinity;

  add(event: DomainEvent): void {
    const milestone = milestoneOf(event);
    if (milestone === null) return;
    if (this.milestones.length < MILESTONES_MAX) this.milestones.push(milestone);
    else this.fullAtMs = Math.min(this.fullAtMs, event.atMs);
  }
}

const KEPT: ReadonlySet<DomainEvent['kind']> = new Set([
  ...(['role', 'ended', 'sentinelUp', 'tilt', 'synced', 'agreed', 'elected', 'notElected'] as const),
  ...(['noGoodReplica', 'timedOut', 'delayed', 'migrating', 'clusterDown', 'tooOld', 'ASK', 'MOVED'] as const),
  ...REFUSALS,
]);

const milestoneOf = (event: DomainEvent): DomainEvent | null => {
  switch (event.kind) {
    case 'suspected':
    case 'failed':
      return event.isPrimary ? event : null;
    case 'cleared':
      // A cluster's node may have become a replica since it was suspected.
      return event.isPrimary || event.monitored === undefined ? event : null;
    case 'candidate':
      return event.monitored === undefined && !event.isManual ? event : null;
    case 'announced': {
      // A sentinel stops suspecting a primary that it has replaced.
      const { former } = event;
      return former === null || former.other === event.other
        ? null
        : { ...event, kind: 'cleared', ...former, isPrimary: true };
    }
    case 'notElected':
      return event.known === 0 ? null : event;
    default:
      return KEPT.has(event.kind) ? event : null;
  }
};
