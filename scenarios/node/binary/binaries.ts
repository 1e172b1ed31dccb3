/**
 * The real server binaries and Redis modules that the user has specified.
 *
 * Invariant: binary paths come only from flags or library options, never from the contents of a file.
 */
import { createHash } from 'node:crypto';
import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import { basename, delimiter, join, resolve } from 'node:path';
import { ConfigError, said } from '../../../engine/index.ts';
import { VERSION_NAMES, type VersionName } from '../../../engine/versions.ts';
import { generatesDeployment } from '../../../sim/fault/expandPlan.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import { allProcesses } from '../../../sim/model/topology/proxies.ts';
import type { SavedBinary } from '../../authoring/savedRun.ts';
import { checkPlatform } from './toolchain.ts';

export interface ProgramFile {
  /** The absolute path of the binary or module. */
  readonly path: string;
  readonly sha256: string;
}

export interface ServerFile extends ProgramFile {
  /** The process name or version that this binary is used for, or '' if it is the default for all other servers. */
  readonly name: string;
  /** The closest Redis or Valkey version that Faultline models. Set once the binary has passed its self-test. */
  readonly version?: VersionName;
}

/** The server binaries and modules of a run. This is plain data, so it can be sent to workers. */
export interface Binaries {
  readonly servers: readonly ServerFile[];
  /** The Redis modules that every real data node loads. */
  readonly modules: readonly ProgramFile[];
}

const ELF = '\x7fELF';
const NAMED = /^([^=/]+)=(.*)$/s;

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
};

const fileAt = (flag: string, given: string, path: string = resolve(given)): ProgramFile => {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true)
    throw new ConfigError(said`${flag}: ${given}: file not found`);
  checkPlatform();
  const content = readFileSync(path);
  if (content.toString('latin1', 0, ELF.length) !== ELF)
    throw new ConfigError(
      said`${flag}: ${given}: not a Linux binary; if it is a script, name the program that it starts`,
    );
  return { path, sha256: createHash('sha256').update(content).digest('hex') };
};

/** Resolves a `--binary` value. As in a shell, a name without a slash is looked up on the PATH. */
const serverFile = (word: string): ServerFile => {
  const [, name = '', given = word] = NAMED.exec(word) ?? [];
  if (given === '') throw new ConfigError(said`--binary: the path is empty; is the server installed?`);
  const directories = given.includes('/')
    ? []
    : (process.env['PATH'] ?? '').split(delimiter).filter((one) => one !== '');
  return {
    name,
    ...fileAt('--binary', given, directories.map((directory) => resolve(join(directory, given))).find(isExecutable)),
  };
};

/**
 * Locates and hashes the files. Each server is `PATH` or `NAME=PATH`. Throws `ConfigError` if a file is not a binary.
 */
export const readBinaries = (servers: readonly string[], modules: readonly string[]): Binaries => {
  if (servers.length === 0) throw new ConfigError(said`--binary-module: requires --binary`);
  const files = servers.map(serverFile);
  const twice = files.find(({ name }, index) => files.findIndex((file) => file.name === name) !== index);
  if (twice !== undefined)
    throw new ConfigError(
      twice.name === ''
        ? said`--binary: only one can apply to all servers; use NAME=PATH or VERSION=PATH for the others`
        : said`--binary: ${twice.name} is specified twice`,
    );
  return { servers: files, modules: modules.map((path) => fileAt('--binary-module', path)) };
};

/**
 * Throws `ConfigError` if the NAME in `NAME=PATH` is neither a version nor a server of the scenario. Randomly generated
 * deployments accept only versions.
 */
export const checkBinaryNames = (
  { servers }: Binaries,
  { topology, plan = [] }: Pick<ResolvedScenario, 'topology'> & Partial<Pick<ResolvedScenario, 'plan'>>,
): void => {
  const processes = (generatesDeployment({ plan }) ? [] : allProcesses(topology)).filter(
    ({ kind }) => kind === 'redis' || kind === 'sentinel',
  );
  const known = [...processes.map(({ name }) => name), ...VERSION_NAMES];
  const unknown = servers.find(({ name }) => name !== '' && !known.includes(name));
  if (unknown !== undefined)
    throw new ConfigError(said`--binary: ${unknownName(said`server or version`, unknown.name, known)}`);
};

/** Formats a server binary as a `--binary` value: `PATH` or `NAME=PATH`. */
export const binaryArgument = ({ name, path }: ServerFile): string => (name === '' ? path : `${name}=${path}`);

/** Returns the `--binary` and `--binary-module` flags for these binaries, each with its file's hash. */
export const binaryFlags = (
  binaries: Binaries | undefined,
): readonly { readonly flag: string; readonly hash: string }[] => [
  ...(binaries?.servers ?? []).map((file) => ({
    flag: `--binary ${quoteArgument(binaryArgument(file))}`,
    hash: file.sha256,
  })),
  ...(binaries?.modules ?? []).map(({ path, sha256 }) => ({
    flag: `--binary-module ${quoteArgument(path)}`,
    hash: sha256,
  })),
];

/** Returns the names and hashes by which a saved run identifies its binaries. */
export const savedBinaries = ({ servers, modules }: Binaries): readonly SavedBinary[] =>
  [...servers, ...modules].map((file) => ({
    ...('name' in file && file.name !== '' ? { name: String(file.name) } : {}),
    file: basename(file.path),
    sha256: file.sha256,
  }));
