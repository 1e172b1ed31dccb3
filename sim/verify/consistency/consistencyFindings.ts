/** The first violation that a consistency check found, with the calls that prove it; further ones are only counted. */
import type { Call } from '../../world/client/call.ts';
import type { LockConflict } from '../../model/report.ts';
import type { Wording } from '../../base/text/phrase.ts';
import { type CheckResult, comparedAll, violated } from '../check.ts';
import { byInvocation } from './model.ts';
import { observeCall } from '../evidence/observations.ts';

/** The maximum number of calls that a report shows as evidence. */
const EVIDENCE_MAX = 16;

export class ConsistencyFindings {
  private first: {
    readonly detail: Wording;
    readonly evidence: readonly Call[];
    readonly lock?: LockConflict | undefined;
  } | null = null;
  private count = 0;

  /** Records a violation. Its trace event is that of the last reply in `evidence`. */
  add(detail: Wording, evidence: readonly (Call | null | undefined)[], lock?: LockConflict): void {
    this.count++;
    this.first ??= {
      detail,
      lock,
      evidence: [...new Set(evidence.filter((call) => call !== null && call !== undefined))].sort(byInvocation),
    };
  }

  /** Builds the result. `what` names the things that were compared; the report prefixes it with their count. */
  result(comparisons: number, what: Wording): CheckResult {
    if (this.first === null) return comparedAll(comparisons, what);
    const { detail, evidence, lock } = this.first;
    const event = [...evidence]
      .sort((left, right) => (left.completedAt ?? 0) - (right.completedAt ?? 0))
      .at(-1)?.completedBy;
    return {
      ...violated(detail, this.count, comparisons),
      evidence: evidence.slice(-EVIDENCE_MAX),
      observations: evidence.slice(-EVIDENCE_MAX).map(observeCall),
      ...(lock === undefined ? {} : { lock }),
      ...(event === undefined ? {} : { event }),
    };
  }
}
