/**
 * Runs a scenario with many seeds, for a test.
 *
 * Each worker thread loads the custom invariants and workloads from their files. If any is passed as a function, it
 * cannot be sent to a worker, so all runs use the calling thread and the result's `notes` report that. The `property`
 * option always runs in the calling thread.
 *
 * Invariant: results are in the order of their seeds, whatever the number of workers.
 */
import { availableParallelism } from 'node:os';
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import {
  type AnyProperty,
  type NeverExercised,
  NO_COVERAGE,
  type ResolvedScenario,
  type RunOutcome,
  type Topology,
  addCoverage,
  expandScenario,
  neverExercised,
  redactSecrets,
} from '../../sim/index.ts';
import { thrownText } from '../../sim/run/property.ts';
import { type FieldDescriptions, hasField, orNull } from '../../sim/base/schema/field.ts';
import { ANYTHING } from '../../sim/base/schema/stored.ts';
import { checkScenario } from '../../sim/run/validate/checkScenario.ts';
import { chaosOn } from '../authoring/chaosOn.ts';
import { FUNCTION, checkArgument, checkOptions, integer, predicateField } from '../authoring/checkOptions.ts';
import { withSecretNames } from '../node/runtime/secrets.ts';
import { withFittedPlan } from '../node/runner/fittedPlan.ts';
import { evaluateProperty } from '../node/runner/evaluateProperty.ts';
import { loadCustomModules } from '../node/runner/loadCustomModules.ts';
import { NO_CUSTOM_MODULES } from '../node/replay/customModules.ts';
import { withOrigin } from '../node/replay/resultOrigin.ts';
import { appFlags } from '../node/replay/savedModules.ts';
import { seedPool } from '../node/runner/seedPool.ts';
import { type SeedResult, runSeed } from '../node/runner/seedResult.ts';
import { CODE, CUSTOM_CODE, type CustomCode, type LoadedCode, isFunction, loadCode } from './customCode.ts';
import { deployment } from './deployment.ts';
import { type FailedRun, failureText } from './libraryFailure.ts';
import { type ReplaySetup, SAVE_DIRECTORY_DEFAULT, canBeSaved, commandFor, saveSeed } from './librarySave.ts';
import { type FilePath, PATH, isPath, pathOf, urlOf } from '../node/io/paths.ts';
import { SCENARIO, type ScenarioSource, builtInName, scenarioWith } from './scenarioOf.ts';
import { checkBinaryNames } from '../node/binary/binaries.ts';
import { recordLoadedApps } from '../node/runner/recordApps.ts';

/** Options for `explore`. Specify exactly one of `scenario` and `topology`. */
export interface ExploreOptions extends CustomCode {
  /** The name of a built-in scenario, the path of a JSON scenario, or a scenario from `defineScenario`. */
  readonly scenario?: ScenarioSource;
  /** A deployment, or the path of its file. Suitable clients are added, and each seed generates its own fault plan. */
  readonly topology?: Topology | FilePath;
  /** The number of seeds to run, starting at seed 1, or a list of seeds. */
  readonly seeds: number | readonly number[];
  /**
   * A check on the report of each run. The run fails if this function throws, returns `false`, or returns a description
   * of what is wrong. The function may be asynchronous. You can also pass the path of a module that exports it as
   * `property`.
   */
  readonly property?: AnyProperty | FilePath;
  /** Number of worker threads. Default: the number of cores. */
  readonly workers?: number;
  /** Directory in which failed runs are saved, or `null` to disable saving. Default: `faultline-failures`. */
  readonly saveTo?: FilePath | null;
  /** Called after each run, with the number of finished runs. */
  readonly onProgress?: (done: number) => void;
}

/** The result of `explore`. */
export interface Exploration {
  readonly scenario: string;
  readonly runs: number;
  readonly failed: readonly FailedRun[];
  /** Data loss and downtime of every run. `outcome` is `null` if the run ended with an error. */
  readonly outcomes?: readonly { readonly seed: number; readonly outcome: RunOutcome | null }[];
  /** The behaviour that no run exercised. Use it to detect a search that passed without testing anything. */
  readonly never: NeverExercised;
  /** Notes on how the runs were executed. */
  readonly notes: readonly string[];
}

/**
 * Thrown by `expectHolds`. Its message reports the first failures. Its `cause` is the first error that a property
 * threw.
 */
export class FoundFailure extends Error {
  override readonly name = 'FoundFailure';
  readonly exploration: Exploration;

  constructor(exploration: Exploration) {
    const cause = exploration.failed.find((run) => run.cause !== undefined)?.cause;
    super(failureText(exploration), cause === undefined ? {} : { cause });
    this.exploration = exploration;
    // Hide `exploration`, which holds the outcome of every run, because test runners print enumerable fields.
    Object.defineProperty(this, 'exploration', { enumerable: false });
  }
}

const OPTIONS: FieldDescriptions<ExploreOptions> = {
  scenario: SCENARIO,
  topology: predicateField(
    said`a topology or the path of a deployment file`,
    (value) => isPath(value) || (hasField(value, 'processes') && hasField(value, 'machines')),
  ),
  seeds: ANYTHING,
  property: orNull(CODE),
  ...CUSTOM_CODE,
  workers: integer(1),
  saveTo: orNull(PATH),
  onProgress: FUNCTION,
};

/**
 * Runs a scenario with every seed, on one thread per core. Pass the result to `expectHolds` or to a matcher.
 *
 * Rejects with `ScenarioError` if the options are invalid or the scenario cannot run. A failed run does not cause a
 * rejection.
 */
export const explore = async (options: ExploreOptions): Promise<Exploration> => {
  checkOptions('explore', options, OPTIONS);
  const { checks = [], workloads = [], saveTo = SAVE_DIRECTORY_DEFAULT } = options;
  const chosen = chosenScenario(options);
  const seeds = seedsOf(options.seeds);
  // The plan may refer to a custom workload by name. Those are not loaded yet, so validate the scenario now only if
  // there are no custom workloads.
  if (workloads.length === 0) checkScenario(chosen);
  const property = await propertyOf(options);
  const code = await loadCode(options);
  const scenario = withFittedPlan(chosen, code.modules);
  if (code.modules.binaries !== undefined) {
    checkBinaryNames(code.modules.binaries, scenario);
    checkScenario(scenario, code.parts);
  }
  const setup = {
    scenario,
    builtIn: builtInName(options.scenario),
    code,
    saveTo: saveTo === null ? null : pathOf(saveTo),
  };
  const isBound = [...checks, ...workloads].some(isFunction);
  const workers = isBound ? 1 : Math.min(options.workers ?? availableParallelism(), seeds.length);
  const results = await runAll(scenario, seeds, code, workers, options.onProgress);
  let coverage = NO_COVERAGE;
  const failed: FailedRun[] = [];
  for (const made of results) {
    const { result, cause } = await withVerdict(made, property);
    if ('report' in result) coverage = addCoverage(coverage, result.report);
    if ('error' in result || result.report.failures.length > 0)
      failed.push({
        ...(await failedRun(setup, result, options.property ?? undefined)),
        ...(cause === undefined ? {} : { cause }),
      });
  }
  return withOrigin(
    {
      scenario: scenario.name,
      runs: results.length,
      failed,
      outcomes: results.map((result) => ({
        seed: result.seed,
        outcome: 'report' in result ? (result.report.outcome ?? null) : null,
      })),
      never: neverExercised(coverage, scenario),
      notes: isBound ? [ONE_THREAD] : [],
    },
    {
      reproduce: (seed) => {
        const command = failed.find((run) => run.seed === seed)?.replay ?? commandFor(setup, seed);
        return [command === null ? `to reproduce in this test: seeds: [${seed}]` : `reproduce: ${command}`];
      },
    },
  );
};

const ONE_THREAD =
  'invariants and workloads passed as functions cannot be sent to worker threads, so all runs used one thread';

const EXPLORATION = predicateField(
  said`the result of explore`,
  (value) => hasField(value, 'failed') && hasField(value, 'never'),
);

/**
 * Throws `FoundFailure` unless every run passed and each `sometimes` assertion was true in at least one run. The
 * message has the seed, the plan, what failed, and the command that reproduces it.
 */
export const expectHolds = (exploration: Exploration): void => {
  checkArgument('expectHolds', 'exploration', exploration, EXPLORATION);
  if (exploration.failed.length + (exploration.never.sometimes ?? []).length > 0) throw new FoundFailure(exploration);
};

const chosenScenario = ({ scenario, topology, workloads = [] }: ExploreOptions): ResolvedScenario => {
  if (scenario === undefined && topology !== undefined)
    return redactSecrets(chaosOn(isPath(topology) ? deployment(topology) : topology));
  if (scenario === undefined || topology !== undefined)
    throw new ScenarioError(said`explore: specify exactly one of scenario and topology`);
  const resolved = scenarioWith('explore', scenario, workloads);
  // The built-in scenarios have no secrets.
  return builtInName(scenario) === null ? redactSecrets(resolved) : resolved;
};

const propertyOf = async ({ property }: ExploreOptions): Promise<AnyProperty | null> =>
  isPath(property)
    ? (await loadCustomModules({ ...NO_CUSTOM_MODULES, property: urlOf(property).href })).property
    : (property ?? null);

const seedsOf = (seeds: number | readonly number[]): readonly number[] => {
  const list = Number.isSafeInteger(seeds) ? Array.from({ length: seeds as number }, (_, index) => index + 1) : seeds;
  if (!Array.isArray(list) || list.length === 0 || !list.every((seed) => Number.isSafeInteger(seed) && seed >= 0)) {
    throw new ScenarioError(said`explore: seeds must be a count of at least 1, or a list of non-negative integers`);
  }
  return list;
};

const runAll = async (
  scenario: ResolvedScenario,
  seeds: readonly number[],
  { given: { bugs = [] }, modules, parts }: LoadedCode,
  workers: number,
  onProgress: (done: number) => void = (): void => {},
): Promise<readonly SeedResult[]> => {
  if (workers > 1) {
    const pool = seedPool<'report'>({ scenarios: [scenario], planted: bugs, own: modules }, workers);
    return pool.runAndClose(
      seeds.map((seed) => ({ kind: 'report', scenario: 0, seed })),
      onProgress,
    );
  }
  const results: SeedResult[] = [];
  for (const seed of seeds) {
    results.push(await runSeed(scenario, seed, parts, bugs));
    onProgress(results.length);
  }
  return results;
};

/** Evaluates the property on a run. Returns the result with the property's failures added, and any error it threw. */
const withVerdict = async (
  result: SeedResult,
  property: AnyProperty | null,
): Promise<{ readonly result: SeedResult; readonly cause?: unknown }> => {
  if (!('report' in result)) return { result };
  let cause: unknown;
  const report = await evaluateProperty(property, result.report, (error) => {
    cause = error;
    return thrownText(error);
  });
  return { result: { ...result, report }, cause };
};

const failedRun = async (
  { scenario, code, saveTo }: ReplaySetup,
  result: SeedResult,
  property: unknown,
): Promise<FailedRun> => {
  const { checks = [], workloads = [], bugs = [] } = code.given;
  const { seed } = result;
  const expanded = expandScenario(scenario, seed);
  const isSaved = saveTo !== null && canBeSaved(code);
  const hasApps = (code.modules.apps ?? []).length > 0;
  const recorded = isSaved && hasApps ? await recordLoadedApps(expanded, seed, code.parts, bugs) : expanded;
  return {
    seed,
    plan: expanded.plan,
    hasOwn: [...checks, ...workloads, property].some((part) => typeof part === 'function'),
    ...('report' in result
      ? {
          failures: result.report.failures,
          frames: [],
          ...(result.report.outcome === undefined ? {} : { outcome: result.report.outcome }),
          ...(result.report.explanation?.account && { account: result.report.explanation.account }),
        }
      : { failures: [result.error], frames: result.frames }),
    replay: isSaved ? saveSeed(saveTo, recorded, result, code, property) : null,
    appFlags: appFlags(withSecretNames(code.modules.apps ?? [], [scenario.topology])),
  };
};
