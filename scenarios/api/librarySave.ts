/**
 * Saves a run made through the library, and builds the command that replays it. Functions cannot be saved: the file
 * only records that they were used.
 */
import { errorClass, failureClasses } from '../../sim/search/explore/failureClass.ts';
import { type ExpandedScenario, type ResolvedScenario, expandScenario, redactSecrets } from '../../sim/index.ts';
import { type OwnNames, saveRun } from '../index.ts';
import { pathFrom } from '../node/io/files.ts';
import { replayLine } from '../node/io/replayLine.ts';
import { replayCommandFor, saveUnderFreeName } from '../node/runner/failureFiles.ts';
import { type SeedResult, runSeed } from '../node/runner/seedResult.ts';
import { recordLoadedApps } from '../node/runner/recordApps.ts';
import { type LoadedCode, isFunction, moduleUrlsOf } from './customCode.ts';
import { isPath, pathOf } from '../node/io/paths.ts';
import { savedBinaries } from '../node/binary/binaries.ts';
import { customModuleFlags } from '../node/replay/savedModules.ts';

/** Where runs are saved by default. */
export const SAVE_DIRECTORY_DEFAULT = 'faultline-failures';

/**
 * Whether a run can be saved for replay. It cannot if a workload was passed as a function: functions cannot be saved,
 * and the replay would differ without that workload.
 */
export const canBeSaved = ({ given: { workloads = [] } }: LoadedCode): boolean => !workloads.some(isFunction);

/**
 * Saves the run in `directory`, creating it if necessary, and returns the replay command. `result` must already include
 * any failure that the test's `property` reported.
 */
export const saveSeed = (
  directory: string,
  scenario: ExpandedScenario,
  result: SeedResult,
  { given: { checks = [], workloads = [], bugs: planted = [] }, modules, parts }: LoadedCode,
  property?: unknown,
): string => {
  const { seed } = result;
  const { apps = [], binaries } = modules;
  const [failure] = 'report' in result ? failureClasses(result.report) : [errorClass(result.error)];
  const nameOf = (part: unknown): string | null => (isPath(part) ? pathFrom(directory, pathOf(part)) : null);
  const own: OwnNames = {
    ...(checks.length === 0 ? {} : { checks: checks.map(nameOf) }),
    ...(workloads.length === 0 ? {} : { workloads: workloads.map(nameOf).filter((name) => name !== null) }),
    ...(property === undefined ? {} : { property: nameOf(property) }),
    ...(apps.length === 0 ? {} : { apps: apps.map((app) => pathFrom(directory, app.file)) }),
    ...(binaries === undefined ? {} : { binaries: savedBinaries(binaries) }),
  };
  const hash = 'report' in result ? result.report.traceHash : '';
  const recorded = apps.length === 0 ? scenario : recordLoadedApps(scenario, seed, parts, planted);
  const file = saveUnderFreeName(
    directory,
    saveRun(recorded, seed, hash, { planted, own, ...(failure === undefined ? {} : { failure }) }),
  );
  return replayCommandFor(file, { ...modules, property: moduleUrlsOf([property])[0] ?? null });
};

/** The inputs needed to repeat and save a run. */
export interface ReplaySetup {
  readonly scenario: ResolvedScenario;
  /** The scenario's name if it is built in, or null. */
  readonly builtIn: string | null;
  readonly code: LoadedCode;
  readonly saveTo: string | null;
}

/**
 * Returns the command that reproduces an unsaved run, first repeating and saving the run if necessary. Returns null if
 * no command can reproduce it.
 */
export const commandFor = ({ scenario, builtIn, code, saveTo }: ReplaySetup, seed: number): string | null => {
  const { checks = [], workloads = [], bugs = [] } = code.given;
  if (builtIn !== null && checks.length + workloads.length + bugs.length === 0)
    return [replayLine(builtIn, seed), ...customModuleFlags(code.modules)].join(' ');
  if (saveTo === null || !canBeSaved(code)) return null;
  const expanded = expandScenario(builtIn === null ? redactSecrets(scenario) : scenario, seed);
  return saveSeed(saveTo, expanded, runSeed(expanded, seed, code.parts, bugs), code);
};
