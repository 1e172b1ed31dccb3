/**
 * Loads the target of `run` and `replay`: a scenario name, a deployment file (which gets the default scenario's plan),
 * a JSON scenario, or a saved run.
 */
import { withFittedPlan } from '../../node/runner/fittedPlan.ts';
import { parseJson } from '../../node/io/parseJson.ts';
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve as resolvePath } from 'node:path';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, oneOf, said } from '../../../engine/core/said.ts';
import type { FailureClass } from '../../../sim/search/explore/failureClass.ts';
import { checkScenario } from '../../../sim/run/validate/checkScenario.ts';
import { inFile } from '../../../sim/base/schema/problems.ts';
import { nearest } from '../../../sim/base/text/nearest.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { type DeploymentFile, importDeployment } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { redactSecrets, redactTopology } from '../../../sim/model/secrets/placeholders.ts';
import type { ReadText, Topology } from '../../../sim/model/topology/topology.ts';
import { independentNamesOf } from '../../../sim/inputs/importers/deployment/checkedGroup.ts';
import { serverGroupsOf } from '../../../sim/model/topology/serverGroups.ts';
import { findScenario, scenarios } from '../../catalog/builtIn.ts';
import { isSavedRun, readSavedRun } from '../../authoring/savedRun.ts';
import { readScenario, resolve } from '../../authoring/resolve.ts';
import { scenarioFor } from '../../check/importedScenario.ts';
import type { SavedRun } from '../../index.ts';
import { deploymentFileOf } from '../../authoring/resolve.ts';
import { assignAppZones, servicesIn } from './appFlags.ts';
import { withSecretNames } from '../../node/runtime/secrets.ts';
import { checkBinaryNames } from '../../node/binary/binaries.ts';
import { withoutRecordings } from '../../node/runner/recordApps.ts';
import {
  type DeploymentFlags,
  choiceOf,
  deploymentArguments,
  deploymentFiles,
  versionChoice,
} from './deploymentFlags.ts';
import { readTextFile, readerBeside, readerIn, recordingReader, shownPath } from '../../node/io/files.ts';
import { loadCustomModules } from '../../node/runner/loadCustomModules.ts';
import { type CustomModules, NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import { customModuleFlags, modulesForSavedRun, notEvaluatedWarning } from '../../node/replay/savedModules.ts';
import { withDelay } from './delayFlag.ts';
import { type SizeFlags, sizeArguments, sizeChoiceOf } from './sizeFlags.ts';
import { applySize } from '../../../sim/inputs/importers/deployment/applySize.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { runAs, versionNamed } from './versionFlag.ts';
import { forAddedClients } from '../../catalog/builtIn.ts';

export interface Input {
  readonly scenario: ResolvedScenario;
  /** All servers of the deployment files. `scenario` has only their main group. Absent for other inputs. */
  readonly deployment?: Topology;
  /** The name of the scenario's group of servers, if each group of the files has an input. */
  readonly group?: string;
  /** The target as the user typed it. The replay command repeats it. */
  readonly argument: string;
  /** The `simulate` test from which the saved run was recorded. */
  readonly test?: SavedRun['test'];
  /** The seed of a saved run, or null for any other input. */
  readonly seed: number | null;
  /** The bugs that were injected in the saved run. */
  readonly planted: readonly string[];
  /** How the saved run failed, or null if it passed or the input is not a saved run. */
  readonly failure: FailureClass | null;
  /** The command that repeats the run, without `--seed`. Absent if a plain `faultline run TARGET` repeats it. */
  readonly again?: string;
  /** The custom modules to run the scenario with, if any. */
  readonly own?: CustomModules;
  /** The paths of the applications that the saved run was recorded with. */
  readonly appFiles?: readonly string[];
  /** Set if the saved run needs a custom invariant or property that was not loaded. Explains how to load it. */
  readonly unjudged?: Sentence | null;
  /** Whether the run was saved with a real server binary, but `--binary` is not given now. */
  readonly lacksBinary?: boolean;
  /**
   * The texts of the input file and of the other files that the importer tried to read, by name. Unreadable files map
   * to null.
   */
  readonly texts?: ReadonlyMap<string, string | null>;
  /** The files that the scenario was loaded from, each named by the path that reports show. */
  readonly files?: readonly DeploymentFile[];
  /** Whether the scenario comes from the `--resume` file, and differs from the one that `argument` loads now. */
  readonly isStored?: boolean;
}

/** The default fields of an input that is not a saved run. */
const FRESH = { seed: null, planted: [], failure: null } as const;

/** Converts a saved run to an input. Throws `ConfigError` if custom modules that the run used are missing. */
export const savedInput = (
  { scenario, seed, planted, failure, test, own = {} }: SavedRun,
  argument: string,
  given: CustomModules,
): Input => ({
  scenario: (given.apps ?? []).length === 0 ? scenario : withoutRecordings(scenario),
  argument,
  seed,
  planted: planted ?? [],
  failure: failure ?? null,
  ...(test === undefined ? {} : { test }),
  own: modulesForSavedRun(argument, own, given),
  appFiles: (own.apps ?? []).map((file) => shownPath(join(dirname(argument), file))),
  unjudged: notEvaluatedWarning(own, given, seed, test !== undefined),
  lacksBinary: (own.binaries ?? []).length > 0 && given.binaries === undefined,
});

/**
 * Loads and validates all targets, so that an invalid plan is reported before anything runs. Rejects with
 * `ScenarioError` or `ConfigError`. With `isEachGroup`, deployment files give an input for each group of servers.
 */
export const loadInputs = async (
  targets: readonly string[],
  given: CustomModules = NO_CUSTOM_MODULES,
  flags: DeploymentFlags = {},
  world: 'virtual' | 'real' = 'virtual',
  isEachGroup: boolean = false,
): Promise<readonly Input[]> => {
  const inputs = [
    ...targets.map((target) => loadInput(target, given, flags)),
    ...(flags.file === undefined ? [] : [loadMergedFiles(flags.file, given, flags)]),
  ]
    .flatMap((input) => (isEachGroup ? forEachGroup(input) : input))
    .map((input) => applyNoExcuses(applyFailoverDelay(applySizeFlags(input, flags), flags), flags))
    .map((input) => {
      // Let the plan target applications only in a new simulated run, not in a saved run or on real processes.
      const own = input.seed === null && world === 'virtual' ? { ...input.own } : { ...input.own, apps: [] };
      return { ...input, scenario: withFittedPlan(input.scenario, own) };
    });
  for (const input of inputs) await checkInput(input);
  return inputs;
};

const forEachGroup = (input: Input): readonly Input[] =>
  input.deployment === undefined || independentNamesOf(input.deployment).length < 2
    ? [input]
    : serverGroupsOf(input.deployment).map(({ name, topology }) => ({
        ...input,
        group: name,
        scenario: scenarioFor(topology),
      }));

const applyNoExcuses = (input: Input, { excuses }: DeploymentFlags): Input => {
  const { scenario, argument, own = NO_CUSTOM_MODULES } = input;
  if (excuses !== false) return input;
  const again = input.again ?? [`${FAULTLINE} run`, quoteArgument(argument), ...customModuleFlags(own)].join(' ');
  return { ...input, scenario: { ...scenario, excuses }, again: `${again} --no-excuses` };
};

const applyFailoverDelay = (input: Input, { failoverDelay }: DeploymentFlags): Input => {
  const { scenario, argument, seed, own = NO_CUSTOM_MODULES } = input;
  if (failoverDelay === undefined) return input;
  if (seed !== null) throw new ConfigError(said`${argument} is a saved run, so its failover delay cannot be changed`);
  const again = input.again ?? [`${FAULTLINE} run`, quoteArgument(argument), ...customModuleFlags(own)].join(' ');
  return {
    ...input,
    scenario: withDelay(scenario, failoverDelay),
    again: `${again} --failover-delay ${failoverDelay}`,
  };
};

const applySizeFlags = (input: Input, flags: SizeFlags): Input => {
  const words = sizeArguments(flags);
  const { scenario, argument, seed, own = NO_CUSTOM_MODULES } = input;
  if (words.length === 0) return input;
  if (seed !== null) throw new ConfigError(said`${argument} is a saved run, so its size cannot be changed`);
  const again = input.again ?? [`${FAULTLINE} run`, quoteArgument(argument), ...customModuleFlags(own)].join(' ');
  const topology = applySize(scenario.topology, sizeChoiceOf(flags));
  return { ...input, scenario: { ...scenario, topology }, again: [again, ...words].join(' ') };
};

/** Checks that the input's scenario can run. Rejects with a `ScenarioError` that names the file if it cannot. */
export const checkInput = async ({ scenario, argument, own = NO_CUSTOM_MODULES }: Input): Promise<void> => {
  const { parts } = await loadCustomModules(own);
  named(argument, () => checkScenario(scenario, parts));
  if (own.binaries !== undefined) checkBinaryNames(own.binaries, scenario);
};

/** Runs `check`, and prefixes any `ScenarioError` with the file name. */
const named = (argument: string, check: () => void): void => {
  try {
    check();
  } catch (error) {
    throw error instanceof ScenarioError ? inFile(argument, error) : error;
  }
};

/** Loads a scenario by name or path, with the custom modules in `given`. Throws `ScenarioError` or `ConfigError`. */
export const loadInput = (
  argument: string,
  given: CustomModules = NO_CUSTOM_MODULES,
  flags: DeploymentFlags = {},
): Input => {
  const found = findScenario(argument);
  const scenario = found !== null && (given.apps ?? []).length > 0 ? forAddedClients(found) : found;
  if (flags.chart !== undefined && scenario !== null) throw withoutValues(argument);
  if (scenario !== null)
    return applyVersionFlags(
      { scenario: resolve(scenario, readerIn(null), versionChoice(flags).as), argument, ...FRESH, own: given },
      flags,
    );
  if (/\.(?:ya?ml|json)$/i.test(argument) || existsSync(argument)) return loadFile(argument, given, flags);
  const names = nearest(
    argument,
    scenarios.map(({ name }) => name),
  );
  throw new ScenarioError(
    names.length === 0
      ? said`unknown scenario '${argument}'; run '${FAULTLINE} list' to see all scenarios`
      : said`unknown scenario '${argument}'; did you mean ${oneOf(names)}? Run '${FAULTLINE} list' to see all scenarios`,
  );
};

const withoutValues = (argument: string): ConfigError => new ConfigError(said`--chart: ${argument} has no Helm values`);

const loadFile = (path: string, given: CustomModules, flags: DeploymentFlags): Input => {
  const text = readTextFile(path);
  const texts = new Map<string, string | null>([[basename(path), text]]);
  const read = /\.json$/i.test(path) ? readerIn(dirname(path)) : readerBeside(dirname(path));
  const noting: ReadText = (file) => {
    if (!texts.has(file)) texts.set(file, null);
    const found = read(file);
    texts.set(file, found);
    return found;
  };
  const input = loadText(path, text, noting, given, flags);
  const files = [...texts].flatMap(([file, found]) =>
    found === null ? [] : [{ file: shownPath(resolvePath(dirname(path), file)), text: found }],
  );
  return { ...input, texts, files };
};

const loadText = (path: string, text: string, read: ReadText, given: CustomModules, flags: DeploymentFlags): Input => {
  if (/\.[cm]?[jt]s$/i.test(path))
    throw new ScenarioError(
      said`${path}: is code, but a scenario file is JSON; run a script with node or your test runner (docs/guides/scenarios.md), or an application with --app`,
    );
  if (!/\.json$/i.test(path)) {
    const input = deployed(
      importDeployment([{ file: basename(path), text }], read, servicesIn(given.apps ?? []), choiceOf(flags)),
      path,
      given,
    );
    return [flags.env, flags.profile, flags.as, flags.chart].every((flag) => flag === undefined)
      ? input
      : withReplayCommand(input, [path], { ...flags, file: [] });
  }
  const value = parseJson(text, path);
  const { chart } = flags;
  if (chart !== undefined && (isSavedRun(value) || deploymentFileOf(value) === null)) throw withoutValues(path);
  if (isSavedRun(value)) {
    if (flags.as !== undefined)
      throw new ConfigError(said`--as: ${path} is a saved run, so its versions cannot be changed`);
    return savedInput(readSavedRun(value, path), path, given);
  }
  const isAlone = given.workloads.length + (given.apps ?? []).length === 0;
  const scenario = redactSecrets(
    readScenario(value, path, read, isAlone, { ...versionChoice(flags), ...(chart === undefined ? {} : { chart }) }),
  );
  const own = given.apps === undefined ? given : { ...given, apps: withSecretNames(given.apps, [scenario.topology]) };
  return applyVersionFlags({ scenario, argument: path, ...FRESH, own }, flags);
};

/** Applies `--as` to all servers of the scenario, and adds `--as` and `--chart` to the replay command. */
const applyVersionFlags = (input: Input, { as, chart }: DeploymentFlags): Input =>
  as === undefined && chart === undefined
    ? input
    : {
        ...input,
        scenario: as === undefined ? input.scenario : runAs(input.scenario, versionNamed('--as', as)),
        again: [
          `${FAULTLINE} run`,
          quoteArgument(input.argument),
          ...(chart === undefined ? [] : [`--chart ${quoteArgument(chart)}`]),
          ...(as === undefined ? [] : [`--as ${as}`]),
          ...customModuleFlags(input.own ?? NO_CUSTOM_MODULES),
        ].join(' '),
      };

/** Loads the files given with `-f` as one deployment. */
export const loadMergedFiles = (files: readonly string[], given: CustomModules, flags: DeploymentFlags): Input => {
  const named = deploymentFiles([], flags);
  const { read, found } = recordingReader(readerBeside('.'));
  const topology = importDeployment(named, read, servicesIn(given.apps ?? []), choiceOf(flags));
  return { ...withReplayCommand(deployed(topology, files.join(' '), given), [], flags), files: [...named, ...found] };
};

const deployed = (imported: Topology, argument: string, given: CustomModules): Input => {
  const topology = redactTopology(imported);
  const { apps = [] } = given;
  return {
    scenario: scenarioFor(topology),
    deployment: topology,
    argument,
    ...FRESH,
    own: apps.length === 0 ? given : { ...given, apps: assignAppZones(topology, apps) },
  };
};

const withReplayCommand = (input: Input, files: readonly string[], flags: DeploymentFlags): Input => {
  const {
    scenario: { topology },
    own = NO_CUSTOM_MODULES,
  } = input;
  return {
    ...input,
    again: [
      `${FAULTLINE} run`,
      ...deploymentArguments(files, flags, (own.apps ?? []).length > 0, topology),
      ...customModuleFlags(own),
    ].join(' '),
  };
};

/** Reads a saved run. Throws `ScenarioError` for anything else. */
export const loadSavedRun = (path: string): SavedRun => {
  const value = parseJson(readTextFile(path), path);
  if (!isSavedRun(value))
    throw new ScenarioError(said`${path}: not a saved run; create one with '${FAULTLINE} run --save FILE'`);
  return readSavedRun(value, path);
};
