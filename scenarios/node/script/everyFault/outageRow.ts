/** Sums up a run with an outage as a row of the sweep's table. */
import type { OutageRow } from '../../../../sim/model/results/testActions.ts';
import { isAssertion } from '../../errors/errorKinds.ts';
import { type Redacting, summaryOf } from '../../errors/failureText.ts';
import type { ScriptFailure } from '../../loop/loopHooks.ts';
import type { PlannedOutage } from '../../sweep/outages.ts';
import { outageText } from '../../sweep/sweepText.ts';
import type { CallsSeen } from './afterBody.ts';
import type { EveryFault } from './everyFault.ts';

const ERROR_LENGTH_MAX = 40;

interface EndedRun extends Redacting {
  readonly failure: ScriptFailure | null;
  readonly sweep: EveryFault;
}

/** `survived` is set for an outage after which the run has gone on with another. */
export const outageRowOf = (outage: PlannedOutage, run: EndedRun, survived?: CallsSeen): OutageRow => {
  const { afterBody, round, answer: own } = run.sweep;
  const { answer: later, workedAgain } = survived ?? afterBody;
  const answer = round?.isPostponed === true ? later : own;
  const failures = survived === undefined ? [run.failure, ...afterBody.failures] : [];
  const crash = failures.find((one) => one?.escaped === 'uncaught' && !isAssertion(one.error));
  const summary = (error: unknown): string => summaryOf(error, run, ERROR_LENGTH_MAX);
  const got = (): Pick<OutageRow, 'got' | 'error'> => {
    if (crash) return { got: 'crash', error: summary(crash.error) };
    if (answer?.problem?.kind === 'rejects') return { got: 'error', error: summary(answer.problem.reason) };
    // A flood, for example, has ended the run before the call.
    if (answer === null && failures[0]) return { got: 'nothing', error: summary(failures[0].error) };
    return { got: answer?.problem === null ? 'result' : 'nothing' };
  };
  return {
    ...{ fault: outage.fault, name: outageText(outage), ...got() },
    ...(answer !== null && !crash && { waitedMs: Math.round(answer.tookMs) }),
    ...workedAgain,
  };
};
