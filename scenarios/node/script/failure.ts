/**
 * Builds the error for a `simulate()` test that failed with one seed. It says what reruns have shown, explains the
 * run, and saves a recording.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { failureClasses } from '../../../sim/search/explore/failureClass.ts';
import { thrownText, withProperty } from '../../../sim/run/property.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { saveRun } from '../../index.ts';
import { quotedAccount } from '../io/accountText.ts';
import { actionLines, deploymentLines } from '../io/actionText.ts';
import { shownPath } from '../io/files.ts';
import { saveUnderFreeName } from '../runner/failureFiles.ts';
import type { CustomModules } from '../runner/customModules.ts';
import { customModuleFlags, savedModuleNames } from '../runner/savedModules.ts';
import { diagnose, timeText } from './diagnose.ts';
import { messageOf, withText } from './errorText.ts';
import type { ScriptResult, ScriptSetup } from './runScript.ts';
import { toldTest } from './toldTest.ts';
import type { SavedTest } from '../../../sim/model/results/testActions.ts';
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

const UNCAUGHT_LINE =
  'Nothing caught this error. As an unhandled rejection or an uncaught exception, it would end a real process.';

const seedLine = ({ failure, report, endedMicros }: ScriptResult): string => {
  const start = `The test failed with seed ${report.seed}`;
  if (failure?.isInvariant !== true) return `${start}, at ${timeText(endedMicros / MICROS_PER_MS)} of simulated time.`;
  return failuresOf(report).every(({ kind }) => kind === 'entry')
    ? `${start}: a step of the scenario's plan had no effect. The body must outlast that plan.`
    : `${start}: its body finished, but the run violates a built-in invariant.`;
};

/** Saves a failed run. Returns the command that opens it, or why it was not saved, or null if there is nothing to save. */
export const saveRecording = (
  { saveTo, modules, servers }: FailureSetup,
  result: ScriptResult,
  test: SavedTest,
): { readonly command: string } | { readonly problem: string } | null => {
  const { recording, report, failure } = result;
  if (saveTo === null || recording === null) return null;
  // `faultline replay` cannot rerun the test's assertions. A failed assertion is therefore saved as a property without
  // code, which a replay reports as not evaluated.
  const isOwn = failure?.isInvariant !== true;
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
    return { command: [`${FAULTLINE} view`, quoteArgument(file), ...customModuleFlags(modules)].join(' ') };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { problem: error.message };
  }
};

const saveLines = (setup: FailureSetup, result: ScriptResult, test: SavedTest): readonly string[] => {
  const saved = saveRecording(setup, result, test);
  if (saved === null) return [];
  return [
    'command' in saved ? `Open the recording:  ${saved.command}` : `The recording was not saved: ${saved.problem}`,
  ];
};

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
      ...saveLines(setup, shown, test),
    ],
  ];
  return withText(error, paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n'));
};
