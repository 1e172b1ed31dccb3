/** What a story is made of: steps of the run's explanation (`sim/story`), placed on the page's timeline. */
import type { ExplanationStep } from '../../../sim/story/step.ts';
import type { Phrase } from '../../../sim/text/phrase.ts';
import type { RunReport } from '../../../sim/report.ts';
import type { FaultSpan } from '../faults.ts';
import type { Lane } from '../lanes.ts';
import type { Moment } from '../moments.ts';
import type { OperationsView } from '../operations.ts';

/** What a caption tells. */
export interface Sentence extends Pick<ExplanationStep, 'code' | 'values' | 'tone'> {
  /** The simulated time, in microseconds. */
  readonly at: number;
}

export interface StoryMoment extends Sentence, Pick<ExplanationStep, 'facts' | 'about'> {
  /** The last moment tells the outcome in the sentences of the account. */
  readonly headline?: readonly Phrase[];
  /** Its record, or `NONE`. */
  readonly row: number;
  /** Its index among the steps of the explanation. */
  readonly step: number;
  /** Whether the user injected it. */
  readonly isInjected: boolean;
  /** Whether it has a chain of causes. */
  readonly hasWhy: boolean;
}

/** What a story is told from: all of it is in what the page is told of a run. */
export interface StorySource {
  readonly report: RunReport;
  readonly lanes: readonly Lane[];
  readonly moments: readonly Moment[];
  readonly faults: readonly FaultSpan[];
  readonly operations: Pick<OperationsView, 'losses'>;
  readonly names: readonly (readonly [string, string])[];
  /** How many steps at the end of the plan the user added by forking. */
  readonly injected: number;
}
