/** Formats the failures of an exploration: what happened in each failed run, and how to reproduce it. */
import type { NeverExercised } from '../../sim/search/explore/coverage.ts';
import type { RunOutcome } from '../../sim/model/results/outcome.ts';
import type { PlanEntry, PlanTime } from '../../sim/model/scenario.ts';
import type { RunAccount } from '../../sim/model/results/explanation.ts';
import { describeTarget } from '../authoring/describeTarget.ts';
import { quotedAccount } from '../node/io/accountText.ts';
import { shrinkLine } from '../node/io/replayLine.ts';
import { MICROS_PER_SECOND, MS_PER_SECOND } from '../../engine/core/units.ts';
import { indent } from '../node/io/tables.ts';

/** A run that failed. */
export interface FailedRun {
  readonly seed: number;
  /** The plan generated from the run's seed. */
  readonly plan: readonly PlanEntry[];
  /** The failures, one line each. */
  readonly failures: readonly string[];
  /** The run's data loss and downtime. Absent if the run ended with an error. */
  readonly outcome?: RunOutcome;
  /** An account of what happened in the run. Absent if the run ended with an error. */
  readonly account?: RunAccount;
  /** The stack frames of an error that your code threw, innermost first. Empty if it threw none. */
  readonly frames: readonly string[];
  /** The value that the property threw, if any, such as a failed assertion. */
  readonly cause?: unknown;
  /** The command that replays the run, or `null` if the run was not saved. */
  readonly replay: string | null;
  /** Whether the run used functions (invariants, workloads or a property) that the replay command does not include. */
  readonly hasOwn: boolean;
  /** The command-line flags that specify the run's applications. */
  readonly appFlags?: readonly string[];
}

interface FailureSummary {
  readonly scenario: string;
  readonly runs: number;
  readonly failed: readonly FailedRun[];
  readonly notes: readonly string[];
  readonly never: Pick<NeverExercised, 'sometimes'>;
}

/** The number of failed runs described in full. Further runs are listed only by seed. */
const DETAILED_RUNS_MAX = 3;

export const failureText = ({ scenario, runs, failed, notes, never: { sometimes = [] } }: FailureSummary): string => {
  const rest = failed.slice(DETAILED_RUNS_MAX).map(({ seed }) => seed);
  return [
    ...(failed.length === 0 ? [] : [`${scenario}: ${failed.length} of ${runs} runs failed`]),
    ...sometimes.map((name) => `${scenario}: never true in ${runs} runs: ${name}`),
    ...failed.slice(0, DETAILED_RUNS_MAX).flatMap(runLines),
    ...(rest.length === 0 ? [] : ['', `other failing seeds: ${rest.join(', ')}`]),
    ...notes.map((note) => `(${note})`),
  ].join('\n');
};

const runLines = ({
  seed,
  plan,
  failures,
  account,
  frames,
  replay,
  hasOwn,
  appFlags,
}: FailedRun): readonly string[] => [
  '',
  `seed ${seed}`,
  ...failures.map((failure) => `  ${failure}`),
  ...frames.map((frame) => `    at ${frame}`),
  ...(account === undefined ? [] : [indent(quotedAccount(account))]),
  '  plan:',
  ...plan.map((entry) => `    ${planLine(entry)}`),
  ...(replay === null ? [] : [`  reproduce: ${replay}`]),
  // Offer `shrink` only if the failure does not involve the test's own functions, which that command cannot load.
  ...(replay === null || hasOwn || frames.length > 0 ? [] : [`  shrink: ${shrinkLine(replay, appFlags)}`]),
  ...(hasOwn || replay === null ? [`  to reproduce in this test, with your custom code: seeds: [${seed}]`] : []),
];

const planLine = (entry: PlanEntry): string => `${timeText(entry.when)}  ${entry.do}  ${describeTarget(entry)}`;

const timeText = (when: PlanTime): string => {
  if ('waitsFor' in when) return `from ${when.atMs / MS_PER_SECOND} s, in state ${when.waitsFor}`;
  if ('atMs' in when) return `${when.atMs / MS_PER_SECOND} s`;
  if ('atMicros' in when) return `${when.atMicros / MICROS_PER_SECOND} s`;
  const { after, nth = 1, delayMs = 0 } = when;
  return `after ${after.kind}${after.node === undefined ? '' : ` of ${after.node}`} (occurrence ${nth})${delayMs === 0 ? '' : ` + ${delayMs} ms`}`;
};
