/** Every failover that a sentinel began, for the report. */
import type { CauseId } from '../../../engine/index.ts';
import { type DomainEvent, eventName, isAbort } from '../../world/events/domainEvent.ts';
import type { FailoverReport } from '../../model/report.ts';
import type { CauseRecords } from '../causes/causeRecord.ts';
import { becauseOf } from '../causes/explain.ts';

interface Attempt {
  readonly name: string;
  readonly sentinel: string;
  readonly atMs: number;
  readonly event: number;
  epoch: number | null;
  chosen: string | null;
  switchedMs: number | null;
  outcome: string;
}

const UNFINISHED = 'unfinished';

export class FailoverLog {
  private readonly attempts: Attempt[] = [];

  add(happened: DomainEvent): void {
    const { node: sentinel, monitored: name, atMs, event } = happened;
    const isOpen = (one: Attempt): boolean => one.sentinel === sentinel && one.outcome === UNFINISHED;
    if (happened.kind === 'ended') for (const one of this.attempts.filter(isOpen)) one.outcome = 'its sentinel ended';
    if (name === undefined) return;
    if (happened.kind === 'candidate')
      this.attempts.push({
        name,
        sentinel,
        atMs,
        event,
        epoch: null,
        chosen: null,
        switchedMs: null,
        outcome: UNFINISHED,
      });
    const attempt = this.attempts.findLast((candidate) => isOpen(candidate) && candidate.name === name);
    if (attempt === undefined) return;
    if (happened.kind === 'elected') attempt.epoch = happened.epoch;
    else if (happened.kind === 'selected') attempt.chosen = happened.address;
    else if (isAbort(happened)) attempt.outcome = eventName(happened);
    else if (happened.kind === 'announced')
      Object.assign(
        attempt,
        happened.address === attempt.chosen ? { switchedMs: atMs, outcome: 'switched' } : { outcome: 'overtaken' },
      );
  }

  report(records: CauseRecords): FailoverReport[] {
    return this.attempts.map((attempt) => ({ ...attempt, ...becauseOf(records, attempt.event as CauseId) }));
  }
}
