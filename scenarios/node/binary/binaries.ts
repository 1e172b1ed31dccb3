/**
 * The binaries and modules that the user has named.
 *
 * Always holds: they come from flags or library options, never from a file that was read.
 */
import { createHash } from 'node:crypto';
import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import { basename, delimiter, join, resolve } from 'node:path';
import { ConfigError, said } from '../../../engine/index.ts';
import { VERSION_NAMES, type VersionName } from '../../../engine/versions.ts';
import { drawsDeployment } from '../../../sim/fault/expandPlan.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import { quoteArgument } from '../../../sim/text/command.ts';
import { unknownName } from '../../../sim/text/nearest.ts';
import { allProcesses } from '../../../sim/topology/proxies.ts';
import type { SavedBinary } from '../../authoring/savedRun.ts';
import { checkPlatform } from './toolchain.ts';

export interface ProgramFile {
  /** Absolute. */
  readonly path: string;
  readonly sha256: string;
}

export interface ServerFile extends ProgramFile {
  /** The process or version that it runs; empty for all others. */
  readonly name: string;
  /** The modelled version that is nearest to it. Known once it has been tested. */
  readonly version?: VersionName;
}

/** Plain data: it goes to workers. */
export interface Binaries {
  readonly servers: readonly ServerFile[];
  /** Every real data node loads these. */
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

/** As in a shell, a word without a slash is looked up on the PATH. */
const serverFile = (word: string): ServerFile => {
  const [, name = '', given = word] = NAMED.exec(word) ?? [];
  if (given === '') throw new ConfigError(said`--binary: the path is empty; is the server installed?`);
  const directories = given.includes('/')
    ? []
    : (process.env['PATH'] ?? '').split(delimiter).filter((one) => one !== '');
  return { name, ...fileAt('--binary', given, directories.map((one) => resolve(join(one, given))).find(isExecutable)) };
};

/** `servers`: each `PATH` or `NAME=PATH`. Throws `ConfigError` for a file that is no binary. */
export const readBinaries = (servers: readonly string[], modules: readonly string[]): Binaries => {
  if (servers.length === 0) throw new ConfigError(said`--binary-module: requires --binary`);
  const files = servers.map(serverFile);
  const twice = files.find(({ name }, index) => files.findIndex((one) => one.name === name) !== index);
  if (twice !== undefined)
    throw new ConfigError(
      twice.name === ''
        ? said`--binary: only one can apply to all servers; use NAME=PATH or VERSION=PATH for the others`
        : said`--binary: ${twice.name} is specified twice`,
    );
  return { servers: files, modules: modules.map((path) => fileAt('--binary-module', path)) };
};

/** Throws `ConfigError` if a binary is for neither a version nor a server of the scenario. Drawn servers go by version. */
export const checkBinaryNames = (
  { servers }: Binaries,
  { topology, plan = [] }: Pick<ResolvedScenario, 'topology'> & Partial<Pick<ResolvedScenario, 'plan'>>,
): void => {
  const processes = (drawsDeployment({ plan }) ? [] : allProcesses(topology)).filter(
    ({ kind }) => kind === 'redis' || kind === 'sentinel',
  );
  const known = [...processes.map(({ name }) => name), ...VERSION_NAMES];
  const unknown = servers.find(({ name }) => name !== '' && !known.includes(name));
  if (unknown !== undefined)
    throw new ConfigError(said`--binary: ${unknownName(said`server or version`, unknown.name, known)}`);
};

/** As `--binary` takes it. */
export const binaryWord = ({ name, path }: ServerFile): string => (name === '' ? path : `${name}=${path}`);

/** The flags that name them, each with the hash of its file. */
export const binaryFlags = (
  binaries: Binaries | undefined,
): readonly { readonly flag: string; readonly hash: string }[] => [
  ...(binaries?.servers ?? []).map((file) => ({
    flag: `--binary ${quoteArgument(binaryWord(file))}`,
    hash: file.sha256,
  })),
  ...(binaries?.modules ?? []).map(({ path, sha256 }) => ({
    flag: `--binary-module ${quoteArgument(path)}`,
    hash: sha256,
  })),
];

/** As a saved run records them. */
export const savedBinaries = ({ servers, modules }: Binaries): readonly SavedBinary[] =>
  [...servers, ...modules].map((file) => ({
    ...('name' in file && file.name !== '' ? { name: String(file.name) } : {}),
    file: basename(file.path),
    sha256: file.sha256,
  }));
