/**
 * Builds the error for a `simulate()` test that failed with one seed. It reruns the seed, finds the random faults that
 * the failure needs, saves a recording, and explains the run.
 */
import { inspect } from 'node:util';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { failureClasses } from '../../../sim/explore/failureClass.ts';
import { minimise } from '../../../sim/explore/minimise.ts';
import type { StrikeReport } from '../../../sim/index.ts';
import { thrownText, withProperty } from '../../../sim/run/property.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/text/command.ts';
import { renderMessage } from '../../../sim/text/phrase.ts';
import { instant } from '../../../sim/text/formatValues.ts';
import { saveRun } from '../../index.ts';
import { userFrames } from '../app/js/userFrames.ts';
import { quotedAccount } from '../io/accountText.ts';
import { shownPath } from '../io/files.ts';
import { saveUnderFreeName } from '../runner/failureFiles.ts';
import type { CustomModules } from '../runner/customModules.ts';
import { customModuleFlags, savedModuleNames } from '../runner/savedModules.ts';
import { framesOf } from './callSites.ts';
import { firstDifference } from './difference.ts';
import { hasFakeTimers } from './intercept/time.ts';
import { type ScriptResult, type ScriptSetup, runScript } from './runScript.ts';
import { THE_OTHERS } from '../../../sim/fault/linkKinds.ts';
import { failuresOf } from '../../../sim/run/failures.ts';
import { quotedEvidence } from '../io/evidenceText.ts';

export interface FailureSetup extends ScriptSetup {
  /** The directory for the recording, or null. */
  readonly saveTo: string | null;
  /** The real server binaries of the run, if any. A replay of the recording needs them too. */
  readonly modules: CustomModules;
}

/** Hints that explain the CLI flags which the run summary in a test's error message may mention. */
const FLAG_NOTES = [
  ['--progress', '--progress is the option progress of simulate().'],
  ['--verbose', `--verbose is a flag of '${FAULTLINE} replay', for the recording.`],
] as const;

const timeText = (ms: number): string => renderMessage(instant(ms));

/**
 * Returns a key that is equal for runs that fail in the same way. The key is the violated invariant, or the error's
 * location in the test. An error without a location is identified by its message, ignoring numbers.
 */
const signatureOf = ({ failure, report }: ScriptResult): string | null => {
  if (failure === null) return null;
  if (failure.isInvariant === true) return failureClasses(report)[0]?.check ?? '';
  const { error } = failure;
  const [frame] = userFrames(error);
  return frame === undefined ? thrownText(error).replace(/\d+/g, '') : `${(error as Error).name} ${frame}`;
};

const endingOf = ({ failure, endedMicros, redact }: ScriptResult): string =>
  `at ${timeText(endedMicros / MICROS_PER_MS)}, the test ${failure === null ? 'passes' : `fails: ${redact(thrownText(failure.error))}`}`;

const seedLine = ({ failure, report, endedMicros }: ScriptResult): string => {
  const start = `The test failed with seed ${report.seed}`;
  if (failure?.isInvariant !== true) return `${start}, at ${timeText(endedMicros / MICROS_PER_MS)} of simulated time.`;
  return failuresOf(report).every(({ kind }) => kind === 'entry')
    ? `${start}: a step of the scenario's plan had no effect. The body must outlast that plan.`
    : `${start}: its body finished, but the run violates a built-in invariant.`;
};

const determinismLines = (first: ScriptResult, second: ScriptResult): readonly string[] => {
  const isSame = signatureOf(first) === signatureOf(second) && first.report.traceHash === second.report.traceHash;
  const difference =
    (first.recording && second.recording && firstDifference(first.recording, second.recording)) ??
    (isSame ? null : [endingOf(first), endingOf(second)]);
  if (difference === null) return [];
  return [
    'The test is not deterministic: two runs of this seed differ, first here.',
    `  first run:   ${difference[0]}`,
    `  second run:  ${difference[1]}`,
    "Look for state that outlives the body, and import 'faultline/test' before libraries that keep Math.random or Date.",
  ];
};

/** Returns a run that fails in the same way with a minimal subset of the random faults. */
const shrink = async (setup: ScriptSetup, failed: ScriptResult): Promise<ScriptResult> => {
  let smallest = failed;
  const search = minimise<number, readonly number[], boolean>([...failed.randomFaults.keys()], function* (faults) {
    return yield faults;
  });
  for (let step = search.next(); step.done !== true;) {
    const result = await runScript(setup, failed.report.seed, { faults: step.value });
    const isSame = signatureOf(result) === signatureOf(failed);
    if (isSame) smallest = result;
    step = search.next(isSame);
  }
  return smallest;
};

const faultLine = ({ atMs, entry, resolved, sides = [] }: StrikeReport): string => {
  const { groups, ...parameters } = entry.with ?? {};
  const options = Object.entries({ ...parameters, ...(entry.forMs !== undefined && { forMs: entry.forMs }) });
  const target = Array.isArray(groups)
    ? sides.map((side, index) => (String(groups[index]) === THE_OTHERS ? THE_OTHERS : side.join(' '))).join(' | ')
    : resolved;
  const words = [`${entry.do} ${target ?? ''}`, ...options.map(([name, value]) => `${name}: ${String(value)}`)];
  return `  ${timeText(atMs ?? 0)}  ${words.join(', ')}`;
};

const shrinkLines = (
  { randomFaults: all }: ScriptResult,
  { randomFaults: needed }: ScriptResult,
): readonly string[] => {
  if (all.size === 0) return [];
  if (needed.size === 0) return ['It also fails without any random fault, as shown here.'];
  return [
    `It needs ${needed.size} of the ${all.size} random ${all.size === 1 ? 'fault' : 'faults'} before the failure:`,
    ...[...needed.values()]
      .flat()
      .sort((left, right) => (left.atMs ?? 0) - (right.atMs ?? 0))
      .map(faultLine),
  ];
};

const saveLines = ({ saveTo, modules, servers }: FailureSetup, result: ScriptResult): readonly string[] => {
  const { recording, report, failure, steps, endedMicros } = result;
  if (saveTo === null || recording === null) return [];
  // `faultline replay` cannot rerun the test's assertions. A failed assertion is therefore saved as a property without
  // code, which a replay reports as not evaluated.
  const isOwn = failure?.isInvariant !== true;
  const test = steps.save(endedMicros, isOwn ? { text: messageOf(failure?.error), origin: failure?.error } : null);
  const message = thrownText(test.failure?.text.split('\n\n')[0]);
  const [kind] = failureClasses(isOwn ? withProperty(() => message, report) : report);
  const saved = saveRun(recording, report.seed, report.traceHash, {
    own: { ...savedModuleNames(saveTo, modules), ...(isOwn && { property: null }) },
    planted: servers.bugs ?? [],
    test,
    ...(kind !== undefined && { failure: kind }),
  });
  try {
    const file = shownPath(saveUnderFreeName(saveTo, saved));
    return [[`Open the recording:  ${FAULTLINE} view`, quoteArgument(file), ...customModuleFlags(modules)].join(' ')];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return [`The recording was not saved: ${error.message}`];
  }
};

const messageOf = (thrown: unknown): string => String((thrown as Partial<Error> | null)?.message ?? inspect(thrown));

/** Appends text to an error's message and to its stack, since test runners may print either. */
const withText = (thrown: unknown, text: string): Error => {
  const isError = typeof (thrown as Partial<Error> | null)?.stack === 'string' && Object.isExtensible(thrown);
  const error = isError ? (thrown as Error) : new Error(messageOf(thrown), { cause: thrown });
  const message = `${messageOf(error).trimEnd()}\n\n${text}\n`;
  const stack = [`${error.name}: ${message}`, ...framesOf(error)].join('\n');
  for (const [name, value] of Object.entries({ message, stack }))
    Reflect.defineProperty(error, name, { value, writable: true, configurable: true });
  // Jest drops the message of a failed `node:assert` if it is marked as generated.
  if ('generatedMessage' in error) error.generatedMessage = false;
  return error;
};

/** Returns the test's error, extended with the seed, an account of the run and the command that opens its recording. */
export const explainFailure = async (setup: FailureSetup, failed: ScriptResult): Promise<Error> => {
  const { seed } = failed.report;
  // A test body that has enabled fake timers cannot be rerun.
  const again = hasFakeTimers() ? null : await runScript(setup, seed, { faults: null });
  const isRepeatable = again !== null && signatureOf(again) === signatureOf(failed);
  const result = isRepeatable ? await shrink(setup, failed) : failed;
  const { error } = result.failure ?? {};
  const { explanation, strikes, apps = [] } = result.report;
  const account = quotedAccount(explanation?.account);
  const paragraphs = [
    [seedLine(result), ...(isRepeatable ? shrinkLines(failed, result) : [])],
    again === null ? [] : determinismLines(failed, again),
    // Omit the run summary if the error message already contains it, or if there was no fault or command to describe.
    messageOf(error).includes(account) || strikes.length + apps.length === 0 ? [] : [account],
    result.failure?.isInvariant === true ? [quotedEvidence(result.report)].filter(Boolean) : [],
    FLAG_NOTES.flatMap(([flag, note]) => (account.includes(flag) ? [note] : [])),
    [`Repeat this seed:    run the test with FAULTLINE_SEED=${seed}`, ...saveLines(setup, result)],
  ];
  return withText(error, paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n'));
};
