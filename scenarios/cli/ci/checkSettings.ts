/**
 * Resolves the settings of `check` from its flags and `faultline.yaml`, and locates the deployment files. A flag
 * overrides the value in the file; `--env` overrides a single variable.
 */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { readTextFile } from '../../node/io/files.ts';
import { escapeControls, translate } from '../../node/io/language.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import type { CheckFlags } from '../options/checkOptions.ts';
import { deploymentFiles } from '../options/deploymentFlags.ts';
import { sizeChoiceOf } from '../options/sizeFlags.ts';
import type { SizeChoice } from '../../../sim/inputs/importers/deployment/applySize.ts';
import { type ConfigFile, findConfigFile, pathIn, readConfig } from './configFile.ts';
import { type DeploymentPaths, pathArguments, unreadOverride } from '../../check/inputs/findDeployment.ts';
import { selectDeployment } from '../../check/inputs/selectDeployment.ts';
import { DISK } from './diskTree.ts';
import { STDIN_ARGUMENT, STDIN_NAME, readStandardInput } from './standardInput.ts';
import type { LoadOptions } from '../../check/checkDeployment.ts';

/** The settings of one check. */
export interface CheckSettings {
  readonly config: ConfigFile | null;
  readonly paths: DeploymentPaths;
  /** The command-line flags, merged with the equivalent settings from the configuration file. */
  readonly flags: CheckFlags;
  /** A notice for stderr that names the files that were chosen automatically, or null if none is needed. */
  readonly chosen: string | null;
}

/** Merges the command line with `faultline.yaml` and finds the deployment. Throws `ConfigError` or `ScenarioError`. */
export const checkSettings = (named: readonly string[], given: CheckFlags): CheckSettings => {
  const file = given.config === false ? null : (given.config ?? findConfigFile());
  const config = file === null ? null : readConfig(file);
  const typed = { files: named, overrides: given.file ?? [] };
  const paths = deploymentOnDisk(named.length + typed.overrides.length > 0 ? typed : pathsOf(config));
  const flags = { ...(config === null ? {} : flagsOf(config, given)), ...given };
  const env = [...Object.entries(config?.values.env ?? {}).map((pair) => pair.join('=')), ...(given.env ?? [])];
  if (flags.fix === true && [...paths.files, ...paths.overrides].includes(STDIN_ARGUMENT))
    throw new ConfigError(said`--fix: cannot change standard input; check the files that it was made from`);
  const words = pathArguments(paths);
  const chosen =
    file !== null
      ? translate`checking ${words} with the settings in ${file}`
      : words === pathArguments(typed)
        ? null
        : translate`checking ${words}`;
  const unread = unreadOverride(paths, DISK);
  const notice =
    unread === undefined
      ? chosen
      : translate`${chosen ?? translate`checking ${words}`}, without ${unread}; to include it as docker compose does, add -f ${quoteArgument(unread)}`;
  return { config, paths, flags: { ...flags, env }, chosen: notice === null ? null : escapeControls(notice) };
};

/**
 * Returns the deployment among the named files and folders. If it has no use for one of the files, they stay as they
 * were named, so that the importer says what is wrong with that file. Throws `ConfigError`.
 */
export const deploymentOnDisk = (named: DeploymentPaths): DeploymentPaths => {
  const { unused = [], ...paths } = selectDeployment(named, DISK);
  return { below: [], ...(unused.length === 0 ? paths : named) };
};

/** Resolves a path given in the configuration file. Throws `ConfigError` if the path does not exist. */
const existingPath = (config: ConfigFile, key: string, path: string): string => {
  const found = pathIn(config, path);
  if (existsSync(found)) return found;
  throw new ConfigError(said`${config.file}:${config.lineOf(key)}: ${key}: ${found}: no such file or directory`);
};

const pathsOf = (config: ConfigFile | null): DeploymentPaths => {
  if (config === null) return { files: ['.'], overrides: [] };
  const listed = (key: 'files' | 'overrides'): readonly string[] | undefined =>
    config.values[key]?.map((path, index) =>
      path === STDIN_ARGUMENT ? path : existingPath(config, `${key}[${index}]`, path),
    );
  return { files: listed('files') ?? [dirname(config.file)], overrides: listed('overrides') ?? [] };
};

const flagsOf = (config: ConfigFile, given: CheckFlags): CheckFlags => {
  const { profiles, chart, as, placement, spread, require, failOn, accept, baseline, seeds, pairs, within, budget } =
    config.values;
  const place =
    typeof placement === 'string' && given.place === undefined
      ? existingPath(config, 'placement', placement)
      : undefined;
  const info = given.info ?? config.values.info?.map((path, index) => existingPath(config, `info[${index}]`, path));
  const { slowDns, dnsTtl, cache, supervised } = config.values;
  // Ignore `progress` without `--app`, so that the same file also works for a check with no application.
  const progress = given.app === undefined ? undefined : [config.values.progress ?? []].flat();
  const ofRuns = { progress, profile: profiles, chart, as, place, spread, supervised, within, info, slowDns, dnsTtl };
  const ofGate = {
    require: require === undefined ? undefined : [require].flat().join(','),
    accept: accept?.omissions,
    failOn,
    cache,
    baseline: baseline === undefined ? undefined : pathIn(config, baseline),
    seeds: seeds?.toString(),
    pairs,
    budget,
  };
  const isGate = given.show === undefined && given.upgradeTo === undefined;
  return Object.fromEntries(
    Object.entries({ ...ofRuns, ...(isGate ? ofGate : {}) }).filter(([, value]) => value !== undefined),
  );
};

/** Reads the deployment's files, including standard input if it is listed. Rejects if a file cannot be read. */
export const readDeployment = async ({ files, overrides }: DeploymentPaths): Promise<readonly DeploymentFile[]> => {
  const input = [...files, ...overrides].includes(STDIN_ARGUMENT) ? await readStandardInput() : '';
  return deploymentFiles(files, { file: overrides }, (file) =>
    file === STDIN_ARGUMENT ? { file: STDIN_NAME, text: input } : { file, text: readTextFile(file) },
  );
};

/**
 * Reads the placement, which assigns processes to machines and zones. It comes from the `--place` file, or else from
 * `faultline.yaml`. Returns `null` if there is none. Throws `ScenarioError`.
 */
export const readPlacement = ({
  config,
  flags: { place },
}: CheckSettings): NonNullable<LoadOptions['place']> | null => {
  if (place !== undefined) return { file: place, text: readTextFile(place) };
  return config === null || config.placementText === null
    ? null
    : { file: config.file, text: config.placementText, isExcerpt: true };
};

/** Returns the dataset size from the configuration file, with fields overridden by flags. Throws `ConfigError`. */
export const sizeIn = ({ config, flags }: CheckSettings): SizeChoice => {
  const choice = sizeChoiceOf(flags);
  const { size: own } = config?.values ?? {};
  // Like any other flag, `--info` takes precedence over the size in the configuration file.
  const isReplaced = flags.info !== undefined && config?.values.info === undefined;
  const speeds = own?.speeds === undefined ? {} : { speeds: { ...own.speeds, ...choice.size?.speeds } };
  return { ...choice, size: { ...(isReplaced ? {} : own), ...choice.size, ...speeds } };
};

/** Returns the `--config` or `--no-config` argument that gives another command the same configuration. */
export const configArguments = ({ config, flags }: CheckSettings): readonly string[] => {
  if (config !== null) return [`--config ${quoteArgument(config.file)}`];
  return flags.config === false ? ['--no-config'] : [];
};
