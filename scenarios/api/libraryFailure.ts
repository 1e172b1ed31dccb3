/** What a failed exploration says: enough to see what happened, and to see it again. */
import type { NeverExercised } from '../../sim/explore/coverage.ts';
import type { RunOutcome } from '../../sim/outcome/outcome.ts';
import type { PlanEntry, PlanTime } from '../../sim/scenario.ts';
import { describeTarget } from '../authoring/describeEntry.ts';
import { shrinkLine } from '../node/io/replayLine.ts';
import { MICROS_PER_SECOND, MS_PER_SECOND } from '../../engine/core/units.ts';

/** A run that was not as it must be. */
export interface FailedRun {
  readonly seed: number;
  /** As its seed drew it. */
  readonly plan: readonly PlanEntry[];
  /** What was wrong, one line each. */
  readonly failures: readonly string[];
  /** What the run lost, and its downtime. Missing if it ended in an error. */
  readonly outcome?: RunOutcome;
  /** Of a run that ended in an error of one's own code: where it was thrown, innermost first. */
  readonly frames: readonly string[];
  /** The command that runs it again; null: it was not saved. */
  readonly replay: string | null;
  /** Functions took part (checks, workloads, a property), which that command does not know. */
  readonly hasOwn: boolean;
  /** The flags that name the applications that took part. */
  readonly appFlags?: readonly string[];
}

interface Told {
  readonly scenario: string;
  readonly runs: number;
  readonly failed: readonly FailedRun[];
  readonly notes: readonly string[];
  readonly never: Pick<NeverExercised, 'sometimes'>;
}

/** Runs that are told in full; of the others only the seeds. */
const TOLD_MAX = 3;

export const failureText = ({ scenario, runs, failed, notes, never: { sometimes = [] } }: Told): string => {
  const rest = failed.slice(TOLD_MAX).map(({ seed }) => seed);
  return [
    ...(failed.length === 0 ? [] : [`${scenario}: ${failed.length} of ${runs} runs are not as they must be`]),
    ...sometimes.map((name) => `${scenario}: in none of ${runs} runs was it true that: ${name}`),
    ...failed.slice(0, TOLD_MAX).flatMap(runLines),
    ...(rest.length === 0 ? [] : ['', `and with the seeds ${rest.join(', ')}`]),
    ...notes.map((note) => `(${note})`),
  ].join('\n');
};

const runLines = ({
  seed,
  plan,
  failures,
  outcome,
  frames,
  replay,
  hasOwn,
  appFlags,
}: FailedRun): readonly string[] => [
  '',
  `seed ${seed}`,
  ...failures.map((failure) => `  ${failure}`),
  ...frames.map((frame) => `    at ${frame}`),
  ...(outcome?.summary ?? [])
    .filter(({ topic }) => topic === 'data' || topic === 'downtime')
    .map(({ text }) => `  ${text}`),
  '  the plan:',
  ...plan.map((entry) => `    ${planLine(entry)}`),
  ...(replay === null ? [] : [`  again: ${replay}`]),
  // Without functions that took part nobody could say whether a smaller run still fails.
  ...(replay === null || hasOwn || frames.length > 0 ? [] : [`  smaller: ${shrinkLine(replay, appFlags)}`]),
  ...(hasOwn || replay === null ? [`  again, in this test, with what is your own: seeds: [${seed}]`] : []),
];

const planLine = (entry: PlanEntry): string => `${timeText(entry.when)}  ${entry.do}  ${describeTarget(entry)}`;

const timeText = (when: PlanTime): string => {
  if ('atMs' in when) return `${when.atMs / MS_PER_SECOND} s`;
  if ('atMicros' in when) return `${when.atMicros / MICROS_PER_SECOND} s`;
  const { after, nth = 1, delayMs = 0 } = when;
  return `after ${after.kind}${after.node === undefined ? '' : ` of ${after.node}`} (${nth}.)${delayMs === 0 ? '' : ` + ${delayMs} ms`}`;
};
