/**
 * Builds the error for a `simulate()` test that failed with one seed. It says what reruns have shown, explains the
 * run, and saves a recording.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { failureClasses } from '../../../../sim/search/explore/failureClass.ts';
import { thrownText, withProperty } from '../../../../sim/run/property.ts';
import { FAULTLINE, quoteArgument } from '../../../../sim/base/text/command.ts';
import { type SavedRun, saveRun, savedRunText } from '../../../authoring/savedRun.ts';
import { quotedAccount } from '../../io/accountText.ts';
import { actionLines, deploymentLines } from '../../io/actionText.ts';
import { readTextFile } from '../../io/files.ts';
import { writeTextFile } from '../../io/outputs.ts';
import type { CustomModules } from '../../replay/customModules.ts';
import { customModuleFlags, savedModuleNames } from '../../replay/savedModules.ts';
import { sourceLineOf } from '../body/commandOrigins.ts';
import { diagnose, timeText } from '../repeat/diagnose.ts';
import { messageOf, withText } from '../../errors/errorText.ts';
import { withFailures } from './failureData.ts';
import { type Redacting, failureText } from '../../errors/failureText.ts';
import type { TestFiles } from './testFiles.ts';
import type { ScriptResult, ScriptSetup } from '../run/runScript.ts';
import { toldTest } from './toldTest.ts';
import type { OutageRow, SavedTest } from '../../../../sim/model/results/testActions.ts';
import { failuresOf } from '../../../../sim/run/failures.ts';
import { quotedEvidence } from '../../io/evidenceText.ts';

export interface FailureSetup extends ScriptSetup {
  /** Where recordings are saved, or null. */
  readonly files: TestFiles | null;
  /** The real server binaries of the run, if any. A replay of the recording needs them too. */
  readonly modules: CustomModules;
}

/** Hints that explain the CLI flags which the run summary in a test's error message may mention. */
const FLAG_NOTES = [
  ['--progress', '--progress is the option progress of simulate().'],
  ['--verbose', `--verbose is a flag of '${FAULTLINE} replay', for the recording.`],
] as const;

const UNCAUGHT_LINE =
  'Nothing caught this error. As an unhandled rejection or an uncaught exception, it would end a real process.';

const seedLine = ({ failure, report, endedMicros }: ScriptResult): string => {
  const start = `The test failed with seed ${report.seed}`;
  if (failure?.isInvariant !== true) return `${start}, at ${timeText(endedMicros / MICROS_PER_MS)} of simulated time.`;
  return failuresOf(report).every(({ kind }) => kind === 'entry')
    ? `${start}: a step of the scenario's plan had no effect. The body must outlast that plan.`
    : `${start}: its body finished, but the run violates a built-in invariant.`;
};

/** A saved file, or why it could not be saved. */
export type Saved =
  | { readonly file: string; readonly problem?: never }
  | { readonly file?: never; readonly problem: string };

export const trySaving = (write: () => string): Saved => {
  try {
    return { file: write() };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { problem: error.message };
  }
};

export const viewCommand = ({ modules }: FailureSetup, file: string): string =>
  [`${FAULTLINE} view`, quoteArgument(file), ...customModuleFlags(modules)].join(' ');

/** Saves a failed run, unless there is nothing to save. `fault` is the number of its fault of `sim.everyFault`. */
export const saveRecording = (
  { files, modules, servers }: FailureSetup,
  result: ScriptResult,
  test: SavedTest,
  fault?: number,
): Saved | null => {
  const { recording, report, failure, seed, redact } = result;
  if (files === null || recording === null) return null;
  // `faultline replay` cannot rerun the test's assertions. A failed assertion is therefore saved as a property without
  // code, which a replay reports as not evaluated.
  const isOwn = failure?.isInvariant !== true;
  const message = thrownText(test.failure?.text.split('\n\n')[0]);
  const [kind] = failureClasses(isOwn ? withProperty(() => message, report) : report);
  const saved = saveRun(recording, report.seed, report.traceHash, {
    own: { ...savedModuleNames(files.directory, modules), ...(isOwn && { property: null }) },
    planted: servers.bugs ?? [],
    test: { ...test, name: redact(files.title) },
    ...(kind !== undefined && { failure: kind }),
  });
  const run = { seed, ...(fault !== undefined && { fault }) };
  return trySaving(() => files.write({ ...run, extension: 'json' }, savedRunText(saved), redact));
};

/** Adds the table of a sweep to a recording, which was saved before the outages had run. */
export const addOutages = (file: string, rows: readonly OutageRow[], { redact }: Redacting): void => {
  const outages = rows.map(({ error, ...row }) => ({
    ...row,
    name: redact(row.name),
    ...(error !== undefined && { error: redact(error) }),
  }));
  try {
    const saved = JSON.parse(readTextFile(file, Infinity)) as SavedRun & { readonly test: SavedTest };
    writeTextFile(file, savedRunText({ ...saved, test: { ...saved.test, outages } }));
  } catch (error) {
    // The file is replaced whole or not at all, and the test's error has the table too.
    if (!(error instanceof ScenarioError || error instanceof SyntaxError)) throw error;
  }
};

const saveLines = (setup: FailureSetup, saved: Saved | null): readonly string[] => {
  if (saved === null) return [];
  const { file, problem } = saved;
  return [
    file === undefined ? `The recording was not saved: ${problem}` : `Open the recording:  ${viewCommand(setup, file)}`,
  ];
};

export const paragraphsText = (paragraphs: readonly (readonly string[])[]): string =>
  paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n');

const otherFailureLines = ({ otherErrors }: ScriptResult): readonly string[] =>
  otherErrors.map((error) => `This assertion failed too: ${messageOf(error).split('\n', 1).join()}`);

/**
 * Returns the test's error, extended with the seed, what the test did, and the command that opens its recording.
 * `passedSeed` is an earlier seed that has passed, if there is one.
 */
export const explainFailure = async (
  setup: FailureSetup,
  failed: ScriptResult,
  passedSeed: number | null,
): Promise<Error> => {
  const { shown, faultLines, testLines, isSeedEnough, keptSteps } = await diagnose(setup, failed, passedSeed);
  const { error } = shown.failure ?? {};
  const { report, endedMicros } = shown;
  const { explanation, seed } = report;
  const { test, actions } = toldTest(shown, keptSteps);
  // The account includes the cleanup after the body, which only a built-in invariant judges.
  const account = shown.failure?.isInvariant === true ? quotedAccount(explanation?.account) : '';
  const saved = saveRecording(setup, shown, test);
  const paragraphs = [
    [...(test.isUncaught === true ? [UNCAUGHT_LINE] : []), ...otherFailureLines(shown)],
    [seedLine(shown), ...(shown.sweep.hasBegun ? ['sim.everyFault has not injected a fault yet.'] : []), ...faultLines],
    testLines,
    actionLines(actions),
    ...(account === ''
      ? [deploymentLines(report, endedMicros)]
      : [[account], [quotedEvidence(report)].filter(Boolean)]),
    FLAG_NOTES.flatMap(([flag, note]) => (account.includes(flag) ? [note] : [])),
    [
      isSeedEnough
        ? `Repeat this seed:    run the test with FAULTLINE_SEED=${seed}`
        : `Try this seed alone: run the test with FAULTLINE_SEED=${seed}`,
      ...saveLines(setup, saved),
    ],
  ];
  const found = {
    message: failureText(error, shown),
    errorLine: sourceLineOf(error) ?? null,
    accept: null,
    regression: null,
  };
  return withFailures(withText(error, paragraphsText(paragraphs)), [
    { seed, fault: null, faultNumber: null, command: null, sourceLine: null, ...found, recording: saved?.file ?? null },
  ]);
};
