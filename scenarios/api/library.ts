/**
 * Faultline in somebody else's tests: what `import 'faultline'` gives on Node. `docs/library.md` is its manual.
 *
 * Own checks and workloads come as modules, by URL, which each worker loads for itself. Functions cannot cross to a
 * worker: with any of these everything runs on this one thread, and `notes` says so. A property always runs here, and
 * costs no worker.
 *
 * What always holds: results stand in the order of their seeds, whatever the number of workers.
 */
import { availableParallelism } from 'node:os';
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import {
  type CheckFactory,
  type NeverExercised,
  NO_COVERAGE,
  type Property,
  type ResolvedScenario,
  type Scenario,
  type Topology,
  type WorkloadFactory,
  addCoverage,
  expandScenario,
  importDeployment,
  neverExercised,
  redactSecrets,
  withProperty,
} from '../../sim/index.ts';
import { checkScenario } from '../../sim/validate/checkScenario.ts';
import { unknownName } from '../../sim/text/nearest.ts';
import { chaosOn } from '../authoring/chaosOn.ts';
import { findScenario, resolve, scenarios } from '../index.ts';
import type { AppSpec } from '../node/app/appSpec.ts';
import { type AppOptions, loadApp } from '../node/app/js/loadApp.ts';
import { readTextFile, readerBeside, readerIn } from '../node/io/files.ts';
import { type FailedRun, failureText } from './libraryFailure.ts';
import { type SeedResult, runSeed } from '../node/runner/seedResult.ts';
import { addressesOf, saveFailed } from './librarySave.ts';
import { NOTHING_OWN, type OwnModules, loadOwn } from '../node/runner/ownModules.ts';
import { appFlags } from '../node/runner/savedOwn.ts';
import { withSecretNames } from '../node/app/js/appSecrets.ts';
import { seedPool } from '../node/runner/seedPool.ts';

export * from '../../sim/index.ts';
export * from '../index.ts';
export * from '../authoring/plan.ts';
export { CHAOS } from '../authoring/chaos.ts';
export { chaosOn } from '../authoring/chaosOn.ts';
export { clusterHolds, everythingHolds, sentinelsHold } from '../authoring/expectations.ts';
export { clusterTopology, sentinelTopology, topologyOf } from '../authoring/topologies.ts';
export type { AppOptions } from '../node/app/js/loadApp.ts';
export { type NodeCheckOptions, checkDeployment } from './libraryCheck.ts';
export type { FailedRun } from './libraryFailure.ts';

/** Options for `explore`. Specify exactly one of `scenario` and `topology`. */
export interface ExploreOptions {
  readonly scenario?: string | Scenario;
  readonly topology?: Topology;
  /** The number of seeds to run, starting at seed 1, or a list of seeds. */
  readonly seeds: number | readonly number[];
  /** Number of worker threads. Default: the number of cores. */
  readonly workers?: number;
  /**
   * A function that inspects one run and returns a description of what is wrong, or `null` or `undefined` if the run
   * passes. May also be the URL of a module that exports such a function.
   */
  readonly property?: Property | URL;
  readonly checks?: readonly (CheckFactory | URL)[];
  readonly workloads?: readonly (WorkloadFactory | URL | App)[];
  /** Directory in which failed runs are saved, or `null` to disable saving. Default: `faultline-failures`. */
  readonly saveTo?: string | null;
  /** Names of bugs to inject into the engine, to test whether your custom invariants detect them. */
  readonly bugs?: readonly string[];
  readonly onProgress?: (done: number) => void;
}

/** The result of `explore`. */
export interface Exploration {
  readonly scenario: string;
  readonly runs: number;
  readonly failed: readonly FailedRun[];
  /** What no run exercised. Use it to detect a search that passed without testing anything. */
  readonly never: NeverExercised;
  /** Notes on how the runs were executed. */
  readonly notes: readonly string[];
}

/** Thrown by `expectHolds`. The message is a report of the first failures. */
export class FoundFailure extends Error {
  override readonly name = 'FoundFailure';
  readonly exploration: Exploration;

  constructor(exploration: Exploration) {
    super(failureText(exploration));
    this.exploration = exploration;
  }
}

/** An application that runs in the simulation with its own packages. Pass it in `workloads`. */
export class App {
  readonly file: URL;
  readonly options: AppOptions;

  constructor(file: URL, options: AppOptions) {
    this.file = file;
    this.options = options;
  }
}

/**
 * Creates a workload that runs the application in `file`. See the applications guide for what is available to it in the
 * simulation.
 */
export const app = (file: URL, options: AppOptions = {}): App => new App(file, options);

/**
 * Runs the scenario with every seed. Rejects with `ScenarioError` if the options are invalid. A failed run does not
 * cause a rejection.
 */
export const explore = async (options: ExploreOptions): Promise<Exploration> => {
  const scenario = scenarioOf(options);
  const seeds = seedsOf(options.seeds);
  // A workload may be meant by its name in the plan.
  if ((options.workloads ?? []).length === 0) checkScenario(scenario);
  const property = await propertyOf(options);
  const { results, notes, apps } = await runAll(scenario, seeds, options);
  let coverage = NO_COVERAGE;
  const failed: FailedRun[] = [];
  for (const result of results.map((one) => judged(one, property))) {
    if ('report' in result) coverage = addCoverage(coverage, result.report);
    if ('error' in result || result.report.failures.length > 0)
      failed.push(await failedRun(scenario, result, options, apps));
  }
  return { scenario: scenario.name, runs: results.length, failed, never: neverExercised(coverage, scenario), notes };
};

/** Throws `FoundFailure` unless every run passed and each `sometimes` assertion was true in at least one run. */
export const expectHolds = (exploration: Exploration): void => {
  if (exploration.failed.length + (exploration.never.sometimes ?? []).length > 0) throw new FoundFailure(exploration);
};

/**
 * Loads deployment files (Docker Compose, Helm values, or redis.conf and its related files) as a single topology.
 * Throws `ScenarioError` if they are invalid.
 */
export const deployment = (...paths: readonly string[]): Topology => {
  const [first = ''] = paths;
  // Names in messages are short where there is one file.
  if (paths.length === 1)
    return importDeployment([{ file: basename(first), text: readTextFile(first) }], readerBeside(dirname(first)));
  return importDeployment(
    paths.map((file) => ({ file, text: readTextFile(file) })),
    readerBeside('.'),
  );
};

const scenarioOf = ({ scenario, topology }: ExploreOptions): ResolvedScenario => {
  if ((scenario === undefined) === (topology === undefined))
    throw new ScenarioError(said`explore: specify exactly one of scenario and topology`);
  if (topology !== undefined) return redactSecrets(chaosOn(topology));
  const found = typeof scenario === 'string' ? findScenario(scenario) : (scenario ?? null);
  if (found === null)
    throw new ScenarioError(
      said`${'explore'}: ${unknownName(
        said`scenario`,
        String(scenario),
        scenarios.map(({ name }) => name),
      )}`,
    );
  const resolved = resolve(found, readerIn(null));
  // The built-in scenarios have no secrets.
  return scenarios.includes(found) ? resolved : redactSecrets(resolved);
};

const propertyOf = async ({ property }: ExploreOptions): Promise<Property | null> =>
  property instanceof URL ? (await loadOwn({ ...NOTHING_OWN, property: property.href })).property : (property ?? null);

const seedsOf = (seeds: number | readonly number[]): readonly number[] => {
  const list = typeof seeds === 'number' ? Array.from({ length: seeds }, (_, index) => index + 1) : seeds;
  if (list.length === 0 || !list.every((seed) => Number.isSafeInteger(seed) && seed >= 0)) {
    throw new ScenarioError(said`explore: seeds must be a count of at least 1, or a list of non-negative integers`);
  }
  return list;
};

interface Outcome {
  readonly results: readonly SeedResult[];
  readonly apps: readonly AppSpec[];
  readonly notes: readonly string[];
}

const runAll = async (
  scenario: ResolvedScenario,
  seeds: readonly number[],
  options: ExploreOptions,
): Promise<Outcome> => {
  const { checks = [], workloads = [], bugs = [], onProgress = (): void => {} } = options;
  const own = [...checks, ...workloads];
  const apps = await Promise.all(
    workloads.filter((part) => part instanceof App).map(({ file, options: how }) => loadApp(fileURLToPath(file), how)),
  );
  const modules: OwnModules = { checks: addressesOf(checks), workloads: addressesOf(workloads), property: null, apps };
  const isBound = own.some((part) => typeof part === 'function');
  const workers = Math.min(options.workers ?? availableParallelism(), seeds.length);
  if (!isBound && workers > 1) {
    // A module that cannot be loaded is said before any thread begins.
    await loadOwn(modules);
    const pool = seedPool<'report'>({ scenarios: [scenario], planted: bugs, own: modules }, workers);
    return {
      results: await pool.runAndClose(
        seeds.map((seed) => ({ kind: 'report', scenario: 0, seed })),
        onProgress,
      ),
      apps,
      notes: [],
    };
  }
  const loaded = await loadOwn(modules);
  const parts = {
    checks: [...loaded.checks, ...checks.filter((part): part is CheckFactory => typeof part === 'function')],
    workloads: [
      ...loaded.workloads,
      ...workloads.filter((part): part is WorkloadFactory => typeof part === 'function'),
    ],
  };
  const results: SeedResult[] = [];
  for (const seed of seeds) {
    results.push(runSeed(scenario, seed, parts, bugs));
    onProgress(results.length);
    // Whoever waits beside us gets a turn.
    await Promise.resolve();
  }
  return {
    results,
    apps,
    notes: isBound
      ? ['invariants and workloads passed as functions cannot be sent to worker threads, so all runs used one thread']
      : [],
  };
};

/** The result with what the property finds wrong. */
const judged = (result: SeedResult, property: Property | null): SeedResult =>
  'report' in result ? { ...result, report: withProperty(property, result.report) } : result;

const failedRun = async (
  scenario: ResolvedScenario,
  result: SeedResult,
  options: ExploreOptions,
  apps: readonly AppSpec[],
): Promise<FailedRun> => {
  const { checks = [], workloads = [], property, bugs = [], saveTo = SAVED_IN } = options;
  const { seed } = result;
  const expanded = expandScenario(scenario, seed);
  const hasOwn = [...checks, ...workloads, ...(property === undefined ? [] : [property])].some(
    (part) => !(part instanceof URL || part instanceof App),
  );
  // A workload that is a function is part of the run and of no file: without it, it would be another run.
  const isWhole = workloads.every((part) => part instanceof URL || part instanceof App);
  return {
    seed,
    plan: expanded.plan,
    hasOwn,
    ...('report' in result
      ? {
          failures: result.report.failures,
          frames: [],
          ...(result.report.outcome === undefined ? {} : { outcome: result.report.outcome }),
        }
      : { failures: [result.error], frames: result.frames }),
    replay:
      saveTo === null || !isWhole
        ? null
        : await saveFailed(saveTo, expanded, result, { checks, workloads, property, apps }, bugs),
    appFlags: appFlags(withSecretNames(apps, [scenario.topology])),
  };
};

const SAVED_IN = 'faultline-failures';
