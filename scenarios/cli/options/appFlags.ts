/** Parses the flags for running applications: `--app`, `--instances`, `--env`, `--mocks`, `--add-on` and the watchdog limits. */
import { existsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { checkedPatterns } from '../../../sim/applications/progress.ts';
import { importApplication } from '../../../sim/inputs/importers/deployment/importApplication.ts';
import type { DeploymentChoice, DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ReadText, Topology } from '../../../sim/model/topology/topology.ts';
import { type DeploymentFlags, choiceOf, deploymentFiles, variableOf } from './deploymentFlags.ts';
import { readTextFile, readerBeside } from '../../node/io/files.ts';
import { durationMsOf, parseCount } from './options.ts';
import { withSecretNames } from '../../node/runtime/secrets.ts';
import type { AppSpec } from '../../node/runtime/spec.ts';
import { type AppOptions, WATCHDOG_MB_MAX, WATCHDOG_MS_MAX, loadApp } from '../../node/app/loadApp.ts';

/** The raw application flags, as parsed by commander. */
export interface AppFlags extends DeploymentFlags {
  readonly app?: readonly string[];
  readonly progress?: readonly string[];
  readonly instances?: string;
  readonly mocks?: string;
  readonly addOn?: readonly string[];
  readonly watchdog?: string;
  readonly watchdogMemory?: string;
}

const INSTANCES_MAX = 100;

/** The deployment's files and import options, and a reader for the files that they refer to. */
export interface DeploymentTexts {
  readonly files: readonly DeploymentFile[];
  readonly read: ReadText;
  readonly choice: DeploymentChoice;
}

/**
 * Loads the applications given with `--app`. `deployment` is called only if an application replaces a service, and
 * throws if there is no deployment. With `hasDeployment`, `--env` is allowed without `--app`. Rejects with a
 * `ConfigError` or `ScenarioError` that names the flag or the file.
 */
export const appsOf = async (
  { app = [], progress = [], instances, env = [], mocks, addOn = [], watchdog, watchdogMemory }: AppFlags,
  deployment: () => DeploymentTexts = noDeployment,
  hasDeployment: boolean = false,
): Promise<readonly AppSpec[]> => {
  if (app.length === 0) {
    if (progress.length > 0) throw new ConfigError(said`--progress: requires --app`);
    if (instances !== undefined) throw new ConfigError(said`--instances: requires --app`);
    if (env.length > 0 && !hasDeployment) throw new ConfigError(said`--env: requires --app or a deployment file`);
    if (mocks !== undefined) throw new ConfigError(said`--mocks: requires --app`);
    if (addOn.length > 0) throw new ConfigError(said`--add-on: requires --app`);
    if (watchdog !== undefined || watchdogMemory !== undefined)
      throw new ConfigError(said`${watchdog === undefined ? '--watchdog-memory' : '--watchdog'}: requires --app`);
    return [];
  }
  const options = {
    env: Object.fromEntries(env.map(variableOf)),
    progress: checkedPatterns(progress, '--progress'),
    ...(instances === undefined ? {} : { instances: parseCount(instances, '--instances', INSTANCES_MAX) }),
    ...(mocks === undefined ? {} : { mocks }),
    addOns: addOn,
    ...(watchdog === undefined ? {} : { watchdogMs: parseWatchdog(watchdog) }),
    ...(watchdogMemory === undefined
      ? {}
      : { watchdogMemoryMb: parseCount(watchdogMemory, '--watchdog-memory', WATCHDOG_MB_MAX) }),
  };
  const apps: AppSpec[] = [];
  for (const text of app) {
    const { service, file } = splitAppArgument(text);
    if (service !== null && apps.some((other) => other.service?.name === service))
      throw new ConfigError(said`--app: service ${service} is specified twice`);
    apps.push(
      service === null ? await loadApp(file, options) : await deployedApp(service, file, options, deployment()),
    );
  }
  return apps;
};

const parseWatchdog = (text: string): number => {
  const ms = durationMsOf(text);
  if (text === 'off' || (ms >= 1 && ms <= WATCHDOG_MS_MAX)) return ms;
  throw new ConfigError(
    said`--watchdog: expected off or a duration such as 500ms, 30s or 5m (one day at most), got '${text}'`,
  );
};

/** Reads the deployment in which `--app SERVICE=FILE` replaces a service. Throws unless there is exactly one. */
export const deploymentIn = (
  [path = '', ...others]: readonly string[],
  flags: DeploymentFlags = {},
): DeploymentTexts => {
  const choice = choiceOf(flags);
  if (path === '' && flags.file !== undefined)
    return { files: deploymentFiles([], flags), read: readerBeside('.'), choice };
  if (others.length > 0 || !/\.(?:ya?ml|conf)$/i.test(path))
    throw new ConfigError(
      said`--app SERVICE=FILE: replaces a service, so it requires exactly one deployment file; --app FILE works with any scenario`,
    );
  return { files: [{ file: basename(path), text: readTextFile(path) }], read: readerBeside(dirname(path)), choice };
};

const noDeployment = (): never => {
  throw new ConfigError(said`--app SERVICE=FILE: requires a deployment file that defines the service`);
};

/** Splits an `--app` value of the form `SERVICE=FILE` or `FILE`. The name of an existing file is never split at `=`. */
const splitAppArgument = (text: string): { readonly service: string | null; readonly file: string } => {
  const [, service = null, file = text] = existsSync(text) ? [] : (/^([A-Za-z0-9._-]{1,63})=(.+)$/s.exec(text) ?? []);
  return { service, file };
};

interface AppOverrides extends Pick<AppOptions, 'progress' | 'addOns' | 'watchdogMs' | 'watchdogMemoryMb'> {
  readonly env: Readonly<Record<string, string>>;
  readonly instances?: number;
  readonly mocks?: string;
}

/** Loads an application that replaces a service. Flags take precedence over the service's settings in the file. */
const deployedApp = async (
  service: string,
  file: string,
  { instances, env, ...given }: AppOverrides,
  { files, read, choice }: DeploymentTexts,
): Promise<AppSpec> => {
  const { environment, replicas, restart, zone, host, fromSecrets } = importApplication(files, service, read, choice);
  const app = await loadApp(file, {
    ...given,
    name: service,
    instances: instances ?? replicas,
    env: { ...environment, ...env },
    restart,
    ...(zone === null ? {} : { zone }),
  });
  // Keep only the variables that the deployment file itself sets for the service. Those whose values came from `--env`
  // are left out, because the replay command must pass them again.
  const inFile = Object.entries(environment).filter(
    ([name, value]) => env[name] !== value || choice.variables?.[name] !== value,
  );
  const own = { name: service, env: Object.fromEntries(inFile), instances: replicas, host, zone };
  return fromSecrets === undefined
    ? { ...app, service: own }
    : { ...app, secretNames: fromSecrets, service: { ...own, fromSecrets } };
};

/** Returns the names of the services that the applications replace. */
export const servicesIn = (apps: readonly AppSpec[]): readonly string[] =>
  apps.flatMap(({ service }) => service?.name ?? []);

/**
 * Gives a zone to each application that replaces a service and has no zone yet. It gets the zone of the service's host,
 * or the zone of the first machine if that host is unknown. Also records which of the applications' variables hold the
 * deployment's passwords.
 */
export const assignAppZones = (topology: Topology, apps: readonly AppSpec[]): readonly AppSpec[] =>
  withSecretNames(apps, [topology]).map((app) => {
    const { machines } = topology;
    const { service } = app;
    if (service === undefined || service.zone !== null) return app;
    const beside = machines.find(({ name, host = name }) => host === service.host) ?? machines[0];
    return beside === undefined ? app : { ...app, zone: beside.zone };
  });
