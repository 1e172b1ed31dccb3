/** Takes from a failed run of a sweep what its report needs, so that the run itself need not be kept. */
import type { TestAction } from '../../../../sim/model/results/testActions.ts';
import { withoutAnsi } from '../../../../sim/base/text/withoutAnsi.ts';
import type { PlannedFault } from '../../live/sweep/sweepPlan.ts';
import { reactionSentence } from '../../live/sweep/sweepText.ts';
import { sourceLineOf } from '../commandOrigins.ts';
import { inexcusableIn, isAssertion } from '../errorKinds.ts';
import { messageOf } from '../errorText.ts';
import { type FailureSetup, saveRecording } from '../failure.ts';
import type { ScriptResult } from '../runScript.ts';
import { toldTest } from '../toldTest.ts';
import type { SweepTarget } from './everyFault.ts';

/** The failures at the same line of the test, with the same fault, and commands that are alike. All but `faults` is of the first. */
export interface FailureKind {
  readonly faults: PlannedFault[];
  /** The value of `FAULTLINE_FAULT` that repeats it. */
  readonly number: number;
  readonly error: unknown;
  /** The source line of the command. */
  readonly line: string | undefined;
  /** What the client and the function did after the fault, or null if the fault never began. */
  readonly sequel: readonly string[] | null;
  /** The error on one line, with its source line. */
  readonly failure: string;
  /** What the test did. Only the first kind of failure has this. */
  readonly actions: readonly TestAction[];
  /** The command that opens the recording, or why there is none. Null if none is wanted. */
  readonly recording: string | null;
}

const MESSAGE_LENGTH_MAX = 300;
/** The number of kinds of failure whose runs are saved. `FAULTLINE_FAULT` saves any other. */
const RECORDINGS_MAX = 10;

/** Returns the start of an error's message on one line. Runners put the compared values on its next lines. */
export const summaryOf = (error: unknown, { redact }: ScriptResult, lengthMax: number = MESSAGE_LENGTH_MAX): string => {
  const text = redact(withoutAnsi(messageOf(error)))
    .replace(/\s+/g, ' ')
    .trim();
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
};

const outcomeSentence = (result: ScriptResult): string => {
  const { outcome } = result.sweep;
  const { error, escaped } = result.failure ?? {};
  if (escaped === 'uncaught' && !isAssertion(error))
    return 'An error was not handled, which would end a real process and fails the test.';
  if (escaped === 'task' && !isAssertion(error))
    return 'A task threw, which fails the test. If this error is acceptable, catch it inside the task.';
  if (outcome === null) return '';
  if (outcome.status === 'fulfilled') return 'The function resolved.';
  if (result.sweep.unanswered.has(outcome) && error === outcome.reason)
    return 'The function rejected, although no call of a client had failed. If this error is acceptable, let the body look at the result.';
  return inexcusableIn(outcome.reason) === undefined
    ? `The function rejected: ${summaryOf(outcome.reason, result)}`
    : '';
};

/** Describes a failure, and saves its run. `earlier` is the number of kinds before it. */
export const failureKindOf = (
  setup: FailureSetup,
  result: ScriptResult,
  { call, fault, number }: SweepTarget & { readonly number: number },
  earlier: number,
): FailureKind => {
  const [{ round }, { error } = {}] = [result.sweep, result.failure ?? undefined];
  const { sent } = fault.command;
  const told = earlier < RECORDINGS_MAX ? toldTest(result, round === null ? [] : [round.stepIndex]) : null;
  const [place, saved] = [sourceLineOf(error), told && saveRecording(setup, result, told.test)];
  return {
    faults: [],
    number,
    error,
    line: sent === null ? undefined : sourceLineOf(call.origins.originOf(sent)),
    sequel: round === null || round.isUnhit ? null : [reactionSentence(round, call.round), outcomeSentence(result)],
    failure: `${summaryOf(error, result)}${place === undefined ? '' : ` (${place})`}`,
    actions: earlier === 0 ? (told?.actions ?? []) : [],
    recording: saved && ('command' in saved ? saved.command : `not saved: ${saved.problem}`),
  };
};
