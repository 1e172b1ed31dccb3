/**
 * Saves a run made through the library, and builds the command that replays it. Functions cannot be saved: the file
 * only records that they were used.
 */
import { errorClass, failureClasses } from '../../sim/search/explore/failureClass.ts';
import {
  type ExpandedScenario,
  type ResolvedScenario,
  type RunReport,
  expandScenario,
  redactSecrets,
  runScenario,
} from '../../sim/index.ts';
import { type OwnNames, saveRun } from '../index.ts';
import { pathFrom } from '../node/io/files.ts';
import { replayLine } from '../node/io/replayLine.ts';
import { replayCommandFor, saveUnderFreeName } from '../node/runner/failureFiles.ts';
import { type SeedResult, failedSeed } from '../node/runner/seedResult.ts';
import { withRecordings } from '../node/runner/recordApps.ts';
import { type LoadedCode, isFunction, moduleUrlsOf } from './customCode.ts';
import { isPath, pathOf } from '../node/io/paths.ts';
import { savedBinaries } from '../node/binary/binaries.ts';
import { customModuleFlags } from '../node/replay/savedModules.ts';
import type { Tapes } from '../../sim/applications/tapes.ts';

/** Where runs are saved by default. */
export const SAVE_DIRECTORY_DEFAULT = 'faultline-failures';

/**
 * Whether a run can be saved for replay. It cannot if a workload was passed as a function: functions cannot be saved,
 * and the replay would differ without that workload.
 */
export const canBeSaved = ({ given: { workloads = [] } }: LoadedCode): boolean => !workloads.some(isFunction);

/**
 * Saves the run in `directory`, creating it if necessary, and returns the replay command. `result` must already include
 * any failure that the test's `property` reported, and `scenario` the recordings of its applications.
 */
export const saveSeed = (
  directory: string,
  scenario: ExpandedScenario,
  result: SeedResult,
  { given: { checks = [], workloads = [], bugs: planted = [] }, modules }: LoadedCode,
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
  const file = saveUnderFreeName(
    directory,
    saveRun(scenario, seed, hash, { planted, own, ...(failure === undefined ? {} : { failure }) }),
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
 * no command can reproduce it. A run with applications cannot be repeated synchronously, so unless it is given as `made`,
 * only its scenario is saved, and the command runs the applications again.
 */
export const commandFor = (
  { scenario, builtIn, code, saveTo }: ReplaySetup,
  seed: number,
  made?: { readonly report: RunReport; readonly tapes: Tapes },
): string | null => {
  const { checks = [], workloads = [], bugs = [] } = code.given;
  if (builtIn !== null && checks.length + workloads.length + bugs.length === 0)
    return [replayLine(builtIn, seed), ...customModuleFlags(code.modules)].join(' ');
  if (saveTo === null || !canBeSaved(code)) return null;
  const expanded = expandScenario(builtIn === null ? redactSecrets(scenario) : scenario, seed);
  if ((code.modules.apps ?? []).length === 0) return saveSeed(saveTo, expanded, repeated(expanded, seed, code), code);
  if (made !== undefined)
    return saveSeed(saveTo, withRecordings(expanded, made.tapes), { seed, report: made.report }, code);
  const file = saveUnderFreeName(saveTo, saveRun(expanded, seed, '', { planted: bugs }));
  return [replayLine(file, seed), ...customModuleFlags(code.modules)].join(' ');
};

const repeated = (
  scenario: ExpandedScenario,
  seed: number,
  { parts, given: { bugs = [] } }: LoadedCode,
): SeedResult => {
  try {
    return { seed, report: runScenario(scenario, seed, { ...parts, bugs }) };
  } catch (failure) {
    return failedSeed(seed, failure);
  }
};
