/** Takes from a failed run of a sweep what its report needs, so that the run itself need not be kept. */
import { BYTES_PER_MIB } from '../../../../engine/core/units.ts';
import type { TestAction } from '../../../../sim/model/results/testActions.ts';
import { matchesMessage, mayVary, messageShape, narrowestError } from '../../sweep/acceptance.ts';
import { isOutage } from '../../sweep/round.ts';
import type { Trial } from '../../sweep/sweepPlan.ts';
import { reactionSentence } from '../../sweep/sweepText.ts';
import { callPath } from '../../errors/callPath.ts';
import { sourceLineOf } from '../body/commandOrigins.ts';
import { signatureOf } from '../repeat/diagnose.ts';
import { inexcusableIn, isAssertion } from '../../errors/errorKinds.ts';
import { type FailureSetup, type Saved, saveRecording } from './failure.ts';
import { failureText, summaryOf } from '../../errors/failureText.ts';
import type { ScriptResult } from '../run/runScript.ts';
import { regressionCall } from './regressionCall.ts';
import { toldTest } from './toldTest.ts';
import { type ClientAdvice, adviceFor } from '../everyFault/clientAdvice.ts';
import type { FailedTrial, FailureList } from '../repeat/runSweep.ts';
import { causeOf } from '../repeat/foundFailure.ts';
import { messagesWithOtherSeed } from '../repeat/otherSeed.ts';
import { comesAfterBody, isAway } from '../../sweep/outages.ts';

export interface FailureMessage {
  /** The message on one line. */
  readonly text: string;
  /** The `error` of its entry of `accept`. */
  readonly pattern: RegExp;
  /** Whether it is about a client that has stayed broken. */
  readonly isOfClient: boolean;
}

/**
 * The failures with the same fault and message, at the same line of the test, whose commands have the same shape and
 * source lines. All but `faults` is of the first.
 */
export interface FailureKind extends Pick<FailedTrial, 'number' | 'acceptance'> {
  readonly faults: Trial[];
  /** Whether the test runner has recorded the failure, so that it cannot be accepted. */
  readonly isRecorded: boolean;
  readonly error: unknown;
  /** Is equal for the failures of one assertion or invariant. */
  readonly signature: string | null;
  /** Is equal if their messages also differ only in numbers and IDs. */
  readonly cause: string;
  /** The source line of the command. */
  readonly line: string | undefined;
  /** What the client and the function did after the fault, or null if the fault never began. */
  readonly sequel: readonly string[] | null;
  /** The run's own failure, and what else has stayed broken. */
  readonly messages: readonly [FailureMessage, ...FailureMessage[]];
  /** The options that cure the clients which any of its faults has left stuck. */
  readonly advice: ClientAdvice[];
  /** The call of `sim` that repeats it, or one for each of its outages. */
  readonly regressions: Set<string>;
  readonly isRecovery: boolean;
  /** Whether a call has waited too long while Redis was away. */
  readonly isSlow: boolean;
  /** What the test did. Only the first kind of failure has this. */
  readonly actions: readonly TestAction[];
  /** The recording, or null if none is wanted. */
  readonly saved: Saved | null;
}

/** No more runs are saved once a sweep has written this much. `FAULTLINE_FAULT` saves any other. */
const SAVED_LENGTH_MAX = 64 * BYTES_PER_MIB;

/** Matches the words of the recovery check, whose numbers do not vary. */
const CHECK_WORDS = /^.* (?:for 2 minutes, and (?:(?:all|none of) \d+ calls)?|waited more than [\d.]+)/;
const POSTPONED = 'The function opens its own connection, so the outage came after the body, before the later calls.';
const UNCALLED = 'The run ended before the function was called.';

const outcomeSentence = (result: ScriptResult, isAfterBody: boolean): string => {
  const { outcome } = result.sweep;
  const { error, escaped } = result.failure ?? {};
  if (escaped === 'uncaught' && !isAssertion(error))
    return 'An error was not handled, which would end a real process and fails the test.';
  if (escaped === 'task' && !isAssertion(error))
    return 'A task threw, which fails the test. If this error is acceptable, catch it inside the task.';
  if (outcome === null || isAfterBody) return '';
  if (outcome.status === 'fulfilled') return 'The function resolved.';
  if (result.sweep.unanswered.has(outcome) && error === outcome.reason)
    return 'The function rejected, although no call of a client had failed. If this error is acceptable, let the body look at the result.';
  return inexcusableIn(outcome.reason) === undefined
    ? `The function rejected: ${summaryOf(outcome.reason, result)}`
    : '';
};

const isOfCaller = ({ failure, sweep }: ScriptResult): boolean =>
  sweep.afterBody.failures.some((one) => one === failure && one.isOfCaller);

/** Returns a text that is equal for the failures that are listed as one. */
const failureKeyOf = (result: ScriptResult, { call, fault, unrecovered }: FailedTrial): string => {
  const sent = isOutage(fault) ? null : fault.command.whole.command;
  const [shape, lines] = [isOutage(fault) ? fault : fault.command.shape, sent && callPath(call.origins.originOf(sent))];
  const message = result.failure?.isInvariant ? '' : messageShape(failureText(result.failure?.error, result));
  // A client that lets its callers wait is one failure, whichever outage shows it.
  const place = isOfCaller(result) && isAway(fault) ? [] : [shape, lines, fault.fault];
  return JSON.stringify([
    call.index,
    ...place,
    signatureOf(result),
    message,
    unrecovered.map(({ error }) => messageShape(failureText(error, result))),
  ]);
};

/** Describes a failure, and saves its run. `isFirst` is set for the first failure of a sweep. */
const failureKindOf = (
  setup: FailureSetup,
  result: ScriptResult,
  trial: FailedTrial,
  isFirst: boolean,
): Omit<FailureKind, 'faults' | 'messages' | 'advice'> => {
  const { call, fault, number, acceptance } = trial;
  const [{ round, hasInjected, isCalled }, { error } = {}] = [result.sweep, result.failure ?? undefined];
  const sent = isOutage(fault) ? null : fault.command.sent;
  const isSaved = setup.files !== null && setup.files.written < SAVED_LENGTH_MAX;
  const told = isFirst || isSaved ? toldTest(result, round?.stepIndexes ?? []) : null;
  return {
    number,
    acceptance,
    regressions: new Set([regressionCall(result, trial)]),
    isRecovery: result.failure?.isRecovery === true && !isOfCaller(result),
    isSlow: result.sweep.afterBody.slowCall !== null,
    isRecorded: result.runner.hasRecorded,
    error,
    signature: signatureOf(result),
    cause: causeOf(result),
    line: sent === null ? undefined : sourceLineOf(call.origins.originOf(sent)),
    sequel:
      round !== null && hasInjected
        ? [
            reactionSentence(round, call.round),
            outcomeSentence(result, comesAfterBody(fault)),
            ...(isCalled ? [] : [UNCALLED]),
            round.isPostponed && !comesAfterBody(fault) ? POSTPONED : '',
          ]
        : null,
    actions: isFirst ? result.log.withoutStartUp(told?.actions ?? []) : [],
    saved: told && saveRecording(setup, result, told.test, number),
  };
};

/** The kinds of failure of one seed's sweep. */
export class FailureKinds implements FailureList {
  readonly #setup: FailureSetup;
  readonly #kinds: { readonly key: string; readonly kind: FailureKind }[] = [];

  constructor(setup: FailureSetup) {
    this.#setup = setup;
  }

  get size(): number {
    return this.#kinds.length;
  }

  get all(): readonly FailureKind[] {
    return this.#kinds.map(({ kind }) => kind);
  }

  async add(result: ScriptResult, trial: FailedTrial): Promise<void> {
    const key = failureKeyOf(result, trial);
    const failures = [result.failure, ...trial.unrecovered];
    const texts = failures.map((failure) => failureText(failure?.error, result));
    const isAlike = ({ pattern }: FailureMessage, index: number): boolean =>
      (index === 0 && result.failure?.isInvariant === true) || matchesMessage(pattern, texts[index] ?? '');
    const known = this.#kinds.find((one) => one.key === key && one.kind.messages.every(isAlike));
    const advice = result.sweep.hasInjected
      ? adviceFor(result.sweep.clients?.stuck ?? [], trial.fault.fault, trial.call.options.withinMs)
      : [];
    known?.kind.advice.push(...advice);
    if (isOutage(trial.fault)) known?.kind.regressions.add(regressionCall(result, trial));
    if (known !== undefined) return void known.kind.faults.push(trial.fault);
    const described = failureKindOf(this.#setup, result, trial, this.size === 0);
    const isAcceptable = !described.isRecorded && described.sequel !== null;
    const others =
      isAcceptable && texts.some((text) => mayVary(text.replace(CHECK_WORDS, '')))
        ? await messagesWithOtherSeed(this.#setup, result.seed, trial)
        : [];
    const messages = texts.map((text, index): FailureMessage => {
      const isOfClient = result.sweep.afterBody.failures.some((one) => one === failures[index] && one.isOfClient);
      return { text, pattern: narrowestError(text, others), isOfClient };
    }) as [FailureMessage];
    this.#kinds.push({ key, kind: { ...described, messages, advice: [...advice], faults: [trial.fault] } });
  }
}
