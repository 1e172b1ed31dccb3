/**
 * Writes a failure as two files: a saved run for `faultline replay` and `faultline run`, and a regression test. File
 * names derive from the scenario, seed and invariant, so the same search writes the same files.
 */
import { createHash } from 'node:crypto';
import { linkSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { FailureClass } from '../../../sim/search/explore/failureClass.ts';
import { PROPERTY_CHECK } from '../../../sim/run/property.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { type SavedRun, saveRun, savedRunText } from '../../authoring/savedRun.ts';
import { regressionTestText } from '../../authoring/regressionTest.ts';
import { pathFrom, makeDirectory } from '../io/files.ts';
import { type CustomModules, NO_CUSTOM_MODULES } from '../replay/customModules.ts';
import { redactedEnv } from '../runtime/secrets.ts';
import { recordApps } from './recordApps.ts';
import { type Outputs, writeTextFile, writeTextFiles } from '../io/outputs.ts';
import type { RunnerSetup } from './runner.ts';
import { customModuleFlags, savedModuleNames } from '../replay/savedModules.ts';
import { binaryArgument } from '../binary/binaries.ts';

export interface SavedFailure extends FailureClass {
  readonly scenario: ExpandedScenario;
  readonly seed: number;
  readonly traceHash: string;
  readonly detail: string;
}

export interface FailureFiles {
  /** The path of the saved run. */
  readonly file: string;
  readonly test: string;
  readonly replay: string;
}

/** Converts text to a form that is safe to use in a file name. */
export const safeName = (text: string): string =>
  text
    .replace(/[^A-Za-z0-9-]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 60);

/**
 * Writes the saved run and its regression test, creating `directory`. A non-zero `ordinal` distinguishes failures with
 * the same invariant and seed.
 */
export const writeFailure = async (
  directory: string,
  failure: SavedFailure,
  { planted, own: all }: RunnerSetup,
  outputs: Outputs,
  ordinal: number = 0,
): Promise<FailureFiles> => {
  const { scenario, seed, traceHash } = failure;
  // Drop the user's `--property` unless it is what failed: it need not hold for a run shrunk for another failure.
  const own = failure.check === PROPERTY_CHECK ? all : { ...all, property: null };
  const name = `${safeName(scenario.name)}-seed${seed}-${safeName(failure.check)}${ordinal === 0 ? '' : `-${ordinal + 1}`}`;
  const file = join(directory, `${name}.json`);
  const test = join(directory, `${name}.test.ts`);
  const replay = replayCommandFor(file, own);
  const names = savedModuleNames(directory, own);
  const saved = savedRunText(
    saveRun(await recordApps(scenario, seed, { planted, own }), seed, traceHash, { failure, planted, own: names }),
  );
  const testText = regressionTestText({
    ...failure,
    planted,
    replay,
    own: names,
    binary: own.binaries?.servers.map(binaryArgument) ?? [],
    binaryModules: own.binaries?.modules.map(({ path }) => path) ?? [],
    apps: (own.apps ?? []).map((app) => ({
      ...app,
      env: redactedEnv(app, [scenario]),
      file: pathFrom(directory, app.file),
    })),
  });
  outputs.attempt(() => {
    makeDirectory(directory);
    writeTextFiles([
      { path: file, text: saved },
      { path: test, text: testText },
    ]);
  });
  return { file, test, replay };
};

/** Saves a run that did not fail but is worth replaying, and returns the file's path. */
export const writeInteresting = async (
  directory: string,
  name: string,
  scenario: ExpandedScenario,
  seed: number,
  traceHash: string,
  { planted, own }: RunnerSetup,
  outputs: Outputs,
): Promise<string> => {
  const file = join(directory, `${safeName(scenario.name)}-${name}.json`);
  const saved = savedRunText(
    saveRun(await recordApps(scenario, seed, { planted, own }), seed, traceHash, {
      planted,
      own: savedModuleNames(directory, own),
    }),
  );
  outputs.attempt(() => {
    makeDirectory(directory);
    writeTextFile(file, saved);
  });
  return file;
};

/**
 * Returns the command that replays a saved run. It has no `--app` flags, because applications are replayed from their
 * recordings.
 */
export const replayCommandFor = (file: string, own: CustomModules = NO_CUSTOM_MODULES): string =>
  [`${FAULTLINE} replay`, quoteArgument(file), ...customModuleFlags({ ...own, apps: [] })].join(' ');

const hasText = (file: string, text: string): boolean => {
  try {
    return readFileSync(file, 'utf8').trimEnd() === text;
  } catch {
    return false;
  }
};

/**
 * Saves a test's run in `directory`, which it creates, and returns the file's path. The file is named
 * `<scenario>-seed-<seed>.json`. If a different run is already saved under that name, the name also gets a hash of the
 * contents, so that tests never overwrite each other's failures.
 */
export const saveUnderFreeName = (directory: string, saved: SavedRun): string => {
  const text = savedRunText(saved);
  const stem = join(directory, `${saved.scenario.name.replace(/[^\w.-]+/g, '-')}-seed-${saved.seed}`);
  const [usual, unique] = [
    `${stem}.json`,
    `${stem}-${createHash('sha256').update(text).digest('hex').slice(0, 8)}.json`,
  ];
  makeDirectory(directory);
  writeTextFile(unique, text);
  try {
    // Unlike a rename, a link fails if a parallel test has taken the name.
    linkSync(unique, usual);
  } catch {
    if (!hasText(usual, text)) return unique;
  }
  rmSync(unique, { force: true });
  return usual;
};
