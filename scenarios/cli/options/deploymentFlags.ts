/**
 * Parses `-f`, `--profile`, `--env`, `--chart` and `--as`, which specify a deployment in the style of `docker compose`
 * and `helm`.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { DeploymentChoice, DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { holdsSecret } from '../../node/runtime/secrets.ts';
import { readTextFile } from '../../node/io/files.ts';
import { envFlag } from '../../node/io/replayLine.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import type { SizeFlags } from './sizeFlags.ts';
import { versionNamed } from './versionFlag.ts';

/** The raw deployment flags, as parsed by commander. */
export interface DeploymentFlags extends SizeFlags {
  readonly file?: readonly string[];
  readonly profile?: readonly string[];
  readonly env?: readonly string[];
  readonly as?: string;
  readonly chart?: string;
  readonly failoverDelay?: string;
  /** Whether known defects of the simulated Redis or Valkey version are tolerated. False with `--no-excuses`. */
  readonly excuses?: boolean;
}

/**
 * Reads `files`, and then the files given with `-f`. Each `-f` file overrides the files before it, whereas `files` do
 * not override each other. Throws `ScenarioError`.
 */
export const deploymentFiles = (
  files: readonly string[],
  { file: together = [] }: DeploymentFlags,
  read: (path: string) => DeploymentFile = (file) => ({ file, text: readTextFile(file) }),
): readonly DeploymentFile[] =>
  [...files, ...together].map((file, index): DeploymentFile => ({
    ...read(file),
    ...(index > 0 && index >= files.length ? { isChange: true } : {}),
  }));

/** Parses `--as` into the version that all servers run as. Throws `ConfigError`. */
export const versionChoice = ({ as }: { readonly as?: string | undefined }): Pick<DeploymentChoice, 'as'> =>
  as === undefined ? {} : { as: versionNamed('--as', as) };

/**
 * Returns the options for importing a deployment. Its variables come from the shell, as with Compose, and `--env`
 * overrides them. Throws `ConfigError`.
 */
export const choiceOf = ({ env = [], profile = [], as, chart }: DeploymentFlags): DeploymentChoice => ({
  ...versionChoice({ as }),
  ...(chart === undefined ? {} : { chart }),
  profiles: profile,
  variables: Object.fromEntries([
    ...Object.entries(process.env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const])),
    ...env.map(variableOf),
  ]),
});

/** Returns the names of the variables whose values come from the shell rather than from `--env NAME=value`. */
export const inheritedNames = ({ env = [] }: DeploymentFlags): readonly string[] =>
  Object.keys(process.env).filter((name) => !env.some((text) => text.startsWith(`${name}=`)));

/**
 * Formats the deployment flags for a replay command, omitting values that are passwords in `topology`. With `hasApps`,
 * `--env` is left out because the applications' flags include it.
 */
export const deploymentArguments = (
  files: readonly string[],
  { file = [], profile = [], env = [], as, chart }: DeploymentFlags,
  hasApps: boolean,
  topology: Topology,
): readonly string[] => [
  ...files.map(quoteArgument),
  ...file.map((path) => `-f ${quoteArgument(path)}`),
  ...profile.map((name) => `--profile ${quoteArgument(name)}`),
  ...(hasApps
    ? []
    : env.map(variableOf).map(([name, value]) => envFlag(name, holdsSecret(name, value, [topology]) ? null : value))),
  ...(chart === undefined ? [] : [`--chart ${quoteArgument(chart)}`]),
  ...(as === undefined ? [] : [`--as ${as}`]),
];

/** Parses an `--env` value: `NAME=value`, or `NAME` to use the value in the environment. Throws `ConfigError`. */
export const variableOf = (text: string): readonly [string, string] => {
  const place = text.indexOf('=');
  if (place > 0) return [text.slice(0, place), text.slice(place + 1)];
  const value = Object.hasOwn(process.env, text) ? process.env[text] : undefined;
  if (value !== undefined) return [text, value];
  // Quote only the name in the error, because the rest may be a password.
  const name = text.replace(/\W.*/s, '…');
  throw new ConfigError(said`--env: '${name}' is not in NAME=value form and is not set in the environment`);
};

/** Returns `{ excuses: false }` if `--no-excuses` was given, and `{}` otherwise. */
export const excusesIn = ({ excuses }: Pick<DeploymentFlags, 'excuses'>): Pick<DeploymentFlags, 'excuses'> =>
  excuses === false ? { excuses } : {};
