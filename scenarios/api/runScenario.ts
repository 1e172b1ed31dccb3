/**
 * Public wrappers of the simulator's single-scenario functions. They also accept a scenario's name, and validate their
 * arguments.
 */
import { said } from '../../engine/core/said.ts';
import {
  type AsyncRun,
  type Run,
  SHRINK_PARTS,
  type ShrinkOptions,
  type Shrunk,
  shrink as shrinkResolved,
} from '../../sim/search/explore/shrink.ts';
import {
  type ExpandedScenario,
  type FailureClass,
  type OwnParts,
  type RunOptions,
  type RunReport,
  type Verification,
  expandScenario as expandResolved,
  verifyScenario as verifyResolved,
} from '../../sim/index.ts';
import type { FieldDescriptions } from '../../sim/base/schema/field.ts';
import { FREE_TEXT, listOf } from '../../sim/base/schema/stored.ts';
import {
  FLAG,
  FUNCTION,
  checkArgument,
  checkOptions,
  integer,
  isObject,
  oneOfNames,
  predicateField,
} from '../authoring/checkOptions.ts';
import { withSecretNames } from '../node/runtime/secrets.ts';
import { withFittedPlan } from '../node/runner/fittedPlan.ts';
import { replayLine } from '../node/io/replayLine.ts';
import { withOrigin } from '../node/replay/resultOrigin.ts';
import { customModuleFlags } from '../node/replay/savedModules.ts';
import {
  BINARY_OPTIONS,
  type BinaryOptions,
  CUSTOM_CODE,
  type CustomCode,
  type LoadedCode,
  inlineCode,
  loadCode,
} from './customCode.ts';
import { SAVE_DIRECTORY_DEFAULT, commandFor } from './librarySave.ts';
import { isPath, pathOf } from '../node/io/paths.ts';
import { type ScenarioSource, builtInName, scenarioOf, scenarioWith } from './scenarioOf.ts';
import { checkBinaryNames } from '../node/binary/binaries.ts';
import { runEachAsync } from '../node/runner/runAsync.ts';
import { Tapes } from '../../sim/applications/tapes.ts';
import { type Runs, runEach } from '../../sim/run/run.ts';

/** Options for `runScenario`, including applications and custom code that must be loaded from files. */
export interface SingleRunOptions extends Omit<RunOptions, keyof CustomCode | 'realServers' | 'test'>, CustomCode {}

const OBJECT = predicateField(said`an object`, isObject);
const SEED = integer(0);

const OPTIONS: FieldDescriptions<SingleRunOptions> = {
  ...CUSTOM_CODE,
  onAppLine: FUNCTION,
  onServerLine: FUNCTION,
  writeTrace: FUNCTION,
  sink: OBJECT,
  replay: FREE_TEXT,
  tapes: OBJECT,
  endsEarly: FLAG,
  onEnd: FUNCTION,
};

/**
 * Runs a scenario once, and returns its report. The seed is 1 by default. Throws `ScenarioError` if the arguments are
 * invalid.
 */
export function runScenario(scenario: ScenarioSource, seed?: number, options?: RunOptions & BinaryOptions): RunReport;
/** Runs a scenario once with applications or modules. These must be loaded first, so await the report. */
export function runScenario(
  scenario: ScenarioSource,
  seed: number,
  options: SingleRunOptions,
): Promise<RunReport> | RunReport;
export function runScenario(
  source: ScenarioSource,
  seed: number = 1,
  options: SingleRunOptions = {},
): Promise<RunReport> | RunReport {
  checkArgument('runScenario', 'seed', seed, SEED);
  checkOptions('runScenario', options, OPTIONS);
  const given = scenarioWith('runScenario', source, options.workloads);
  const builtIn = builtInName(source);
  function* run(code: LoadedCode): Runs<RunReport> {
    const scenario = withFittedPlan(given, code.modules);
    if (code.modules.binaries !== undefined) checkBinaryNames(code.modules.binaries, scenario);
    const apps = withSecretNames(code.modules.apps ?? [], [scenario.topology]);
    const target = isPath(source) ? pathOf(source) : scenario.name;
    const replay =
      options.replay ?? [replayLine(target, seed), ...customModuleFlags({ ...code.modules, apps })].join(' ');
    const { tapes = new Tapes() } = options;
    const report = yield [scenario, seed, { ...options, ...code.parts, replay, tapes }];
    return withOrigin(report, {
      reproduce: () => {
        const command =
          options.replay ??
          commandFor({ scenario, builtIn, code, saveTo: SAVE_DIRECTORY_DEFAULT }, seed, { report, tapes });
        return command === null ? [] : [`reproduce: ${command}`];
      },
    });
  }
  const code = inlineCode(options);
  return code === null ? loadCode(options).then((loaded) => runEachAsync(run(loaded))) : runEach(run(code));
}

/** Verifies determinism: runs the scenario twice and reports the first event that differs. */
export const verifyScenario = (
  scenario: ScenarioSource,
  seed: number,
  bugs: readonly string[] = [],
  own: OwnParts & BinaryOptions = {},
): Verification => {
  checkArgument('verifyScenario', 'seed', seed, SEED);
  checkArgument('verifyScenario', 'bugs', bugs, CUSTOM_CODE.bugs);
  checkOptions('verifyScenario', own, { ...BINARY_OPTIONS, checks: listOf(FUNCTION), workloads: listOf(FUNCTION) });
  const code = inlineCode(own);
  return verifyResolved(
    withFittedPlan(scenarioWith('verifyScenario', scenario, own.workloads), code?.modules ?? {}),
    seed,
    bugs,
    code?.parts,
  );
};

/** Returns the scenario with the plan that `seed` generates, as a list of steps. */
export const expandScenario = (scenario: ScenarioSource, seed: number): ExpandedScenario => {
  checkArgument('expandScenario', 'seed', seed, SEED);
  return expandResolved(scenarioOf('expandScenario', scenario, false), seed);
};

const SHRINK_OPTIONS: FieldDescriptions<ShrinkOptions> = {
  keeps: listOf(oneOfNames(said`part of a run`, SHRINK_PARTS)),
  runsMax: integer(0),
  isOver: FUNCTION,
  onProgress: FUNCTION,
};

/**
 * Shrinks a failing run to a smaller scenario that fails in the same way. `failure` is the failure to preserve, or
 * `null` for the earliest one. Throws `ScenarioError` if the run does not fail, or does not fail in that way.
 */
export function shrink(
  scenario: ScenarioSource,
  seed: number,
  failure: FailureClass | null,
  run: Run,
  options?: ShrinkOptions,
): Shrunk;
/**
 * Shrinks a failing run with an asynchronous `run` function, as needed for an application or an asynchronous property.
 */
export function shrink(
  scenario: ScenarioSource,
  seed: number,
  failure: FailureClass | null,
  run: AsyncRun,
  options?: ShrinkOptions,
): PromiseLike<Shrunk> | Shrunk;
export function shrink(
  scenario: ScenarioSource,
  seed: number,
  failure: FailureClass | null,
  run: AsyncRun,
  options: ShrinkOptions = {},
): PromiseLike<Shrunk> | Shrunk {
  checkArgument('shrink', 'seed', seed, SEED);
  checkArgument('shrink', 'run', run, FUNCTION);
  checkOptions('shrink', options, SHRINK_OPTIONS);
  return shrinkResolved(scenarioOf('shrink', scenario, false), seed, failure, run, options);
}
