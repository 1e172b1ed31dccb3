/** Turns the result of a sweep of a service into its report, and saves the recordings of its failures. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { runScenario } from '../../../sim/index.ts';
import type { OutageRow } from '../../../sim/model/results/testActions.ts';
import { saveRun, savedRunText } from '../../index.ts';
import { makeDirectory, shownPath } from '../../node/io/files.ts';
import { type Outputs, writeTextFile } from '../../node/io/outputs.ts';
import { libraryAdvice } from '../../node/service/libraryAdvice.ts';
import type { ServiceOptions } from '../../node/service/serviceOptions.ts';
import { QUEUED_MS_MAX } from '../../node/service/serviceRound.ts';
import { requestText } from '../../node/service/serviceSecrets.ts';
import type { JudgedFailure, ServiceResult, TrialResult } from '../../node/service/serviceSweep.ts';
import { narrowestFault } from '../../node/sweep/acceptance.ts';
import { type Remark, notJudged, notTried, textsOf } from '../../node/sweep/remarks.ts';
import { isOutage } from '../../node/sweep/round.ts';
import type { Trial } from '../../node/sweep/sweepPlan.ts';
import { faultSentence, lengthText, listText, outageSentence, someText } from '../../node/sweep/sweepText.ts';
import type { SweepEntry, SweepFailure, SweepReport, SweptFault } from '../documents/sweepDocument.ts';

/** A failure, and the fault under which it happened. */
type Occurrence = JudgedFailure & { readonly of: TrialResult };
type Alike = readonly [Occurrence, ...Occurrence[]];

export interface ReportSetup {
  readonly options: ServiceOptions;
  /** Where the recordings go. */
  readonly directory: string;
  readonly outputs: Outputs;
}

const RESULTS = ['failed', 'unsteady', 'accepted'] as const;
const VERDICTS = ['exit', 'unrecovered', 'slow', 'twice', 'unwritten', 'error'] as const;
const SLUG_LENGTH_MAX = 60;

const faultOf = ({ name, trial, failures, whyUntried, answer }: TrialResult): SweptFault => ({
  name,
  fault: trial.fault,
  result:
    whyUntried === null
      ? (RESULTS.find((one) => failures.some(({ result }) => result === one)) ?? 'passed')
      : 'untried',
  ...(answer !== undefined && whyUntried === null && { answer: { got: answer.got, status: answer.status } }),
  verdicts: [...new Set(failures.map(({ verdict }) => verdict))],
});

/** Each kind of fault at each command gets an entry of its own, since different bugs can have one message. */
const entriesOf = (alike: Alike, { trials }: ServiceResult): readonly SweepEntry[] => {
  const [all, [{ message }]] = [trials.map(({ trial }) => trial), alike];
  const placeOf = (one: Trial): string =>
    isOutage(one) ? one.fault : `${one.fault} ${one.pattern} ${one.command.sent?.hash}`;
  const entries = groupBy(
    alike.map(({ of }) => of.trial),
    placeOf,
  ).map((same) => ({
    ...narrowestFault(same, all),
    ...(!isOutage(same[0]) && same[0].pattern !== 'MULTI' && { at: same[0].pattern }),
    error: message,
    reason: 'TODO',
  }));
  // One entry covers both MULTI and EXEC.
  return groupBy(entries, (entry) => JSON.stringify(entry)).map(([entry]) => entry);
};

/** A crash or a wait says nothing about its cause, so those at different commands are listed apart. */
const causeOf = ({ result, verdict, message, of: { trial } }: Occurrence): string =>
  `${result} ${message} ${(verdict === 'slow' || verdict === 'exit') && !isOutage(trial) ? trial.pattern : ''}`;

const unfollowedRemarks = (trials: readonly TrialResult[]): readonly Remark[] =>
  groupBy(
    trials.filter(({ unfollowed, failures }) => unfollowed.length > 0 && failures.length === 0),
    ({ unfollowed }) => unfollowed.join(),
  ).map((same) =>
    notJudged(
      `a job that may be lost with ${listText(
        same.map(({ name }) => name),
        'and',
      )}, since ${someText(same[0].unfollowed)} did not follow within ${lengthText(QUEUED_MS_MAX)} (to fail on that, let --call wait for the job without a time limit)`,
    ),
  );

/** Returns the path, which is the same for the same fault of the same sweep. */
const saveRecording = (
  { evidence: { recording }, of }: Occurrence,
  { options, directory, outputs }: ReportSetup,
  { name, outages }: { readonly name: string; readonly outages: readonly OutageRow[] },
): string | null => {
  if (typeof recording === 'string') return null;
  const { scenario, seed, test } = recording;
  const identity = JSON.stringify([options.scenario.name, options.command, name, of.name, test.failure?.text]);
  const slug = of.name
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .slice(0, SLUG_LENGTH_MAX)
    .replace(/-$/, '');
  const file = join(directory, `sweep-${slug}-${createHash('sha256').update(identity).digest('hex').slice(0, 8)}.json`);
  let path: string | null = null;
  outputs.attempt(() => {
    const saved = saveRun(scenario, seed, runScenario(scenario, seed).traceHash, { test: { ...test, name, outages } });
    makeDirectory(directory);
    writeTextFile(file, savedRunText(saved));
    path = shownPath(file);
  });
  return path;
};

const untriedRemarks = (trials: readonly TrialResult[]): readonly Remark[] =>
  groupBy(
    trials.filter(({ whyUntried }) => whyUntried !== null),
    ({ whyUntried }) => whyUntried,
  ).map((same) => notTried(`${someText(same.map(({ name }) => name))}, since ${same[0].whyUntried}`));

export const sweepReportOf = (result: ServiceResult, setup: ReportSetup): SweepReport => {
  const [{ trials, usual, redact, libraries, reasons }, { options }] = [result, setup];
  const [request, outages] = [redact(requestText(options)), trials.flatMap(({ row }) => row ?? [])];
  const occurrences = trials
    .flatMap((of) => of.failures.map((failure): Occurrence => ({ ...failure, of })))
    .filter((one) => one.result !== 'accepted');
  const rankOf = ([one]: Alike): number =>
    VERDICTS.indexOf(one.verdict) + (one.result === 'failed' ? 0 : VERDICTS.length);
  const recordings = new Map<object, string | null>();
  const failures = groupBy(occurrences, causeOf)
    .toSorted((left, right) => rankOf(left) - rankOf(right))
    .map((alike): SweepFailure => {
      const [first] = alike;
      const [{ verdict, message, evidence }, { trial }] = [first, first.of];
      const { reaction, answer, commands, laterCommands, log } = evidence;
      return {
        ...{ verdict, message, isSteady: first.result === 'failed', faults: alike.map(({ of }) => of.name) },
        story: [isOutage(trial) ? outageSentence(trial) : faultSentence(trial), reaction].filter((one) => one !== ''),
        ...{ answer, commands, laterCommands, log },
        recording: recordings.getOrInsertComputed(evidence, () =>
          saveRecording(first, setup, { name: request, outages }),
        ),
        ...(typeof evidence.recording === 'string' && { whyUnsaved: evidence.recording }),
        accept: entriesOf(alike, result),
      };
    });
  const stale = result.stale.map(({ entry, state }) => ({ ...(entry as SweepEntry), isTried: state === 'tried' }));
  const needsAdvice = occurrences.some(
    ({ verdict, message, of }) =>
      verdict === 'slow' ||
      verdict === 'twice' ||
      message.endsWith('got no answer') ||
      (verdict === 'unrecovered' && of.trial.fault === 'silent'),
  );
  const remarks = [
    ...usual.remarks,
    ...untriedRemarks(trials),
    ...unfollowedRemarks(trials),
    ...trials.flatMap((one) => one.remarks),
  ];
  return {
    ok: stale.length === 0 && failures.every(({ isSteady }) => !isSteady),
    ...{ request, faults: trials.map(faultOf), outages, failures, accepted: reasons, stale },
    advice: needsAdvice ? libraryAdvice(libraries, options.command) : [],
    notTried: textsOf(remarks, 'Not tried').map(redact),
    notJudged: textsOf(remarks, 'Not judged').map(redact),
  };
};
