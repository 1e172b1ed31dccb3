/** Sums up a run with an outage as a row of the sweep's table. */
import type { OutageRow } from '../../../../sim/model/results/testActions.ts';
import { isAssertion } from '../../errors/errorKinds.ts';
import { type Redacting, summaryOf } from '../../errors/failureText.ts';
import type { ScriptFailure } from '../../loop/loopHooks.ts';
import type { PlannedOutage } from '../../sweep/outages.ts';
import { outageText } from '../../sweep/sweepText.ts';
import type { EveryFault } from './everyFault.ts';

const ERROR_LENGTH_MAX = 40;

interface EndedRun extends Redacting {
  readonly failure: ScriptFailure | null;
  readonly sweep: EveryFault;
}

export const outageRowOf = (outage: PlannedOutage, run: EndedRun): OutageRow => {
  const { afterBody, round, answer: own } = run.sweep;
  const answer = round?.isPostponed === true ? afterBody.answer : own;
  const crash = [run.failure, ...afterBody.failures].find(
    (one) => one?.escaped === 'uncaught' && !isAssertion(one.error),
  );
  const summary = (error: unknown): string => summaryOf(error, run, ERROR_LENGTH_MAX);
  const got = (): Pick<OutageRow, 'got' | 'error'> => {
    if (crash) return { got: 'crash', error: summary(crash.error) };
    if (answer?.problem?.kind === 'rejects') return { got: 'error', error: summary(answer.problem.reason) };
    // A flood, for example, has ended the run before the call.
    if (answer === null && run.failure !== null) return { got: 'nothing', error: summary(run.failure.error) };
    return { got: answer?.problem === null ? 'result' : 'nothing' };
  };
  return {
    ...{ fault: outage.fault, name: outageText(outage), ...got() },
    ...(answer !== null && !crash && { waitedMs: Math.round(answer.tookMs) }),
    ...afterBody.workedAgain,
  };
};
