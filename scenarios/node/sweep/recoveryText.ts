/** Says what has stayed broken after a fault, and why the recovery of a test is checked only in part or not at all. */
import { messageShape } from './acceptance.ts';
import { lostListenersText } from './wire.ts';
import { type Redacting, summaryOf } from '../errors/failureText.ts';
import type { UsualRecovery, CallProblem, RecoveryProblem, Unrecovered } from './recoveryCheck.ts';

export interface RunWording extends Redacting {
  /** Returns the words that name a machine, such as ` of 'web'`, or '' if it needs no name. */
  readonly ofMachine: (machine: string) => string;
}

const REASON_LENGTH_MAX = 60;
const ERROR_LENGTH_MAX = 200;

const problemText = (problem: RecoveryProblem, run: RunWording): string => {
  switch (problem.kind) {
    case 'rejects':
      return `failed with ${summaryOf(problem.reason, run, ERROR_LENGTH_MAX)}`;
    case 'hangs':
      return 'did not settle';
    case 'refused':
      return `got ${problem.code} for ${problem.command}`;
    case 'unserved':
      return `ended without a successful command${run.ofMachine(problem.machine)}`;
    case 'listeners':
      return lostListenersText(problem.wanted, problem.found, run.ofMachine(problem.wanted.machine));
  }
};

const callsText = ({ problem, attempts }: Unrecovered, run: RunWording): string => {
  const last = problemText(problem, run);
  if (attempts.length === 0) return last;
  return attempts.every((one) => messageShape(problemText(one, run)) === messageShape(last))
    ? `all ${attempts.length} calls ${last}`
    : `none of ${attempts.length} calls worked; the last ${last}`;
};

/** Says how long the deployment has been well. */
export const periodText = (isHealthy: boolean): string =>
  isHealthy ? 'Redis was healthy for 2 minutes' : 'The fault was over for 2 minutes';

export const brokenSentence = (unrecovered: Unrecovered, isHealthy: boolean, run: RunWording): string =>
  `${periodText(isHealthy)}, and ${callsText(unrecovered, run)}`;

export const uncheckedSentence = (why: string): string => `Not checked: the recovery, since ${why}.`;

const laterCallText = (problem: CallProblem, run: RunWording): string =>
  problem.kind === 'hangs'
    ? 'a later call does not settle even without a fault'
    : `a later call fails even without a fault (${summaryOf(problem.reason, run, REASON_LENGTH_MAX)})`;

/** Whether the run without a fault has shown anything that a run with a fault can be compared with. */
export const isUsable = ({ calls, listeners }: UsualRecovery): boolean =>
  listeners.length > 0 || [...calls.values()].some(({ problem, served }) => problem === null || served.size > 0);

/** Says what the check cannot judge, or returns ''. */
export const baselineSentence = (baseline: UsualRecovery, run: RunWording): string => {
  const problem = [...baseline.calls.values()].find((usual) => usual.problem !== null)?.problem;
  if (!problem) return '';
  return isUsable(baseline)
    ? `The recovery is judged by replies and listeners alone, since ${laterCallText(problem, run)}.`
    : uncheckedSentence(laterCallText(problem, run));
};
