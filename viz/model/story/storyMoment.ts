/**
 * The types of a run's story, which is the series of captions that the web UI shows. Each event of the story (a moment)
 * is a step of the run's explanation (`sim/analysis/story`), positioned on the timeline.
 */
import type { ExplanationStep } from '../../../sim/model/results/explanation.ts';
import type { Phrase } from '../../../sim/base/text/phrase.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { FaultSpan } from '../faults.ts';
import type { Lane } from '../lanes.ts';
import type { Moment } from '../moments.ts';
import type { OperationsView } from '../operations.ts';

/** The content of a caption above the diagram. */
export interface Sentence extends Pick<ExplanationStep, 'code' | 'values' | 'tone'> {
  /** The simulated time, in microseconds. */
  readonly at: number;
}

export interface StoryMoment extends Sentence, Pick<ExplanationStep, 'facts' | 'about'> {
  /** The sentences that summarise the run's outcome. Only the last event of the narrative has them. */
  readonly headline?: readonly Phrase[];
  /** The moment's trace row, or `NONE`. */
  readonly row: number;
  /** The moment's index among the steps of the run's explanation. */
  readonly step: number;
  /** Whether the moment is an action that the user injected. */
  readonly isInjected: boolean;
  /** Whether the moment has a chain of causes. */
  readonly hasWhy: boolean;
}

/** The input for building a story. All of it is part of the run data that the web UI receives. */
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
