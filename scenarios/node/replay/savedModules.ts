/**
 * Matches the custom modules recorded in a saved run with those given to a command. A saved run never loads code: it
 * only lists its modules, and the user must name them again on the command line to replay it.
 */
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ConfigError } from '../../../engine/core/errors.ts';
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import type { OwnNames } from '../../index.ts';
import type { SavedBinary } from '../../authoring/savedRun.ts';
import { isSecretOf } from '../runtime/secrets.ts';
import type { AppSpec } from '../runtime/spec.ts';
import { binaryFlags, savedBinaries } from '../binary/binaries.ts';
import { pathFrom, shownPath } from '../io/files.ts';
import type { CustomModules } from './customModules.ts';
import { envFlag } from '../io/replayLine.ts';

/** Returns the module names to record in a saved run, with paths relative to `directory`. */
export const savedModuleNames = (
  directory: string,
  { checks, workloads, property, apps = [], binaries }: CustomModules,
): OwnNames => {
  const nameOf = (address: string): string => pathFrom(directory, fileURLToPath(address));
  return {
    ...(checks.length === 0 ? {} : { checks: checks.map(nameOf) }),
    ...(workloads.length === 0 ? {} : { workloads: workloads.map(nameOf) }),
    ...(property === null ? {} : { property: nameOf(property) }),
    ...(apps.length === 0 ? {} : { apps: apps.map(({ file }) => pathFrom(directory, file)) }),
    ...(binaries === undefined ? {} : { binaries: savedBinaries(binaries) }),
  };
};

/** Returns the flags that load these modules from the current directory, quoted for a shell and without duplicates. */
export const customModuleFlags = ({
  checks,
  workloads,
  property,
  apps = [],
  binaries,
}: CustomModules): readonly string[] => [
  ...flagsOf(
    [...checks, ...workloads].map((address) => shownPath(fileURLToPath(address))),
    property === null ? null : shownPath(fileURLToPath(property)),
  ),
  ...appFlags(apps),
  ...binaryFlags(binaries).map(({ flag }) => flag),
];

/**
 * Returns the command-line flags for the applications. Settings that come from a deployment file are omitted, and
 * secrets appear by name only.
 */
export const appFlags = (apps: readonly AppSpec[]): readonly string[] => {
  const said = apps.map(({ env, instances, service }) => ({
    env: Object.entries(env).filter(([name, value]) => service?.env[name] !== value),
    instances: instances === (service?.instances ?? 1) ? [] : [instances],
  }));
  return [
    ...apps.map(
      ({ file, service }) =>
        `--app ${service === undefined ? '' : `${service.name}=`}${quoteArgument(shownPath(file))}`,
    ),
    ...new Set(apps.flatMap(({ progress = [] }) => progress.map((pattern) => `--progress ${quoteArgument(pattern)}`))),
    ...[...new Set(said.flatMap(({ instances }) => instances))].map((count) => `--instances ${count}`),
    ...[
      ...new Set(
        said.flatMap(({ env }) =>
          env.map(([name, value]) => envFlag(name, apps.some((app) => isSecretOf(app, name)) ? null : value)),
        ),
      ),
    ],
    ...new Set(apps.flatMap(({ addOns = [] }) => addOns.map((name) => `--add-on ${quoteArgument(name)}`))),
    ...new Set(
      apps.flatMap(({ watchdogMs, watchdogMemoryMb }) => [
        ...(watchdogMs === undefined ? [] : [`--watchdog ${watchdogMs === 0 ? 'off' : `${watchdogMs}ms`}`]),
        ...(watchdogMemoryMb === undefined ? [] : [`--watchdog-memory ${watchdogMemoryMb}`]),
      ]),
    ),
    ...[
      ...new Set(
        apps.flatMap(({ mocks }) => (mocks === undefined ? [] : [`--mocks ${quoteArgument(shownPath(mocks.file))}`])),
      ),
    ],
  ];
};

const flagsOf = (modules: readonly string[], property: string | null): readonly string[] => [
  ...[...new Set(modules)].map((path) => `--module ${quoteArgument(path)}`),
  ...(property === null ? [] : [`--property ${quoteArgument(property)}`]),
];

/**
 * Selects the modules to load for a saved run. A module that the run lists contributes only the exports that the run
 * used; any other module contributes all of its exports. Throws `ConfigError` if a listed module is missing, because
 * the run would differ or go unchecked. Files are matched by base name, since they may have moved.
 */
export const modulesForSavedRun = (path: string, names: OwnNames, given: CustomModules): CustomModules => {
  const { checks = [], workloads = [], property = null } = names;
  const files = [...checks, ...workloads].filter((name) => name !== null);
  const has = (name: string): boolean =>
    [...given.checks, ...given.workloads].some((address) => hasBaseName(address, name));
  if (files.every(has) && (property === null || (given.property !== null && hasBaseName(given.property, property)))) {
    const wanted =
      (list: readonly (string | null)[]) =>
      (address: string): boolean =>
        !files.some((name) => hasBaseName(address, name)) ||
        list.some((name) => name !== null && hasBaseName(address, name));
    return {
      ...given,
      checks: given.checks.filter(wanted(checks)),
      workloads: given.workloads.filter(wanted(workloads)),
    };
  }
  const here = (name: string): string => shownPath(join(dirname(path), name));
  const flags = flagsOf(files.map(here), property === null ? null : here(property));
  throw new ConfigError(
    said`${path}: uses custom code, which is never loaded automatically; review the code, then run: ${FAULTLINE} replay ${quoteArgument(path)} ${flags.join(' ')}`,
  );
};

const hasBaseName = (address: string, name: string): boolean => basename(fileURLToPath(address)) === basename(name);

/**
 * Returns a warning if a test passed the saved run's invariant or property as a function rather than a file, and
 * `given` has no module to take its place. Otherwise returns null. `isScript` is set for a recording of `simulate`.
 */
export const notEvaluatedWarning = (
  { checks = [], property }: OwnNames,
  given: CustomModules,
  seed: number,
  isScript: boolean,
): Said | null => {
  const lacks = [
    ...(checks.includes(null) && given.checks.length === 0 ? [{ what: said`an invariant`, flag: '--module' }] : []),
    ...(property === null && given.property === null ? [{ what: said`a property`, flag: '--property' }] : []),
  ];
  const [first, second] = lacks;
  if (first === undefined) return null;
  if (isScript)
    return said`not evaluated: a replay does not run the test's assertions; run the test with FAULTLINE_SEED=${seed}`;
  const what = second === undefined ? first.what : said`${first.what} and ${second.what}`;
  return said`not evaluated: the test that found this failure passed ${what} inline, not as a file; rerun that test with seeds: [${seed}], or export the code from a module and pass ${lacks.map(({ flag }) => `${flag} FILE`).join(' ')}`;
};

const binariesText = (binaries: readonly SavedBinary[] = []): Sentence =>
  binaries.length === 0
    ? said`the engine`
    : binaries
        .map(
          ({ name, file, sha256 }) => `${name === undefined ? '' : `${name}=`}${file} (SHA-256 ${sha256.slice(0, 12)})`,
        )
        .join(', ');

/**
 * Returns a warning if the run was saved with different binaries from those given, otherwise null. Throws `ConfigError`
 * if the run needs binaries and none are given.
 */
export const binaryMismatchWarning = (
  path: string,
  { binaries: saved = [] }: OwnNames,
  given: CustomModules,
): Said | null => {
  const { binaries: now = [] } = savedModuleNames('.', given);
  if (saved.length > 0 && now.length === 0)
    throw new ConfigError(
      said`${path}: was saved with ${binariesText(saved)}, and a file never causes a program to be executed; add --binary PATH, or use '${FAULTLINE} run' to run it on the engine`,
    );
  const keyOf = (all: readonly SavedBinary[]): string =>
    all
      .map(({ name = '', sha256 }) => name + sha256)
      .sort()
      .join();
  return keyOf(saved) === keyOf(now)
    ? null
    : said`saved with ${binariesText(saved)}, but replayed with ${binariesText(now)}`;
};
