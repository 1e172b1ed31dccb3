/** Invariant: a replica whose priority is 0, as the sentinel knows it, is never promoted. */
import type { CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import { observe } from '../evidence/observations.ts';

export class PriorityZero implements Check {
  readonly name = 'priority-zero-never-promoted';
  readonly isSafety = true;
  private readonly violations: Violations = new Violations();
  private compared = 0;

  sentinelNote(view: SentinelView, note: Note, cause: CauseId): void {
    if (note.kind !== 'selected') return;
    this.compared++;
    const [node, { replica, priority }] = [view.name, note];
    if (priority === 0)
      this.violations.add(phrase('election.priorityZero', { node, replica }), cause, [
        observe(view, phrase('seen.selectsPriority', { node, replica, priority })),
      ]);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.chosen'));
  }
}
