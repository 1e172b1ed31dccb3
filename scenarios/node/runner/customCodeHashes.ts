/**
 * Hashes the user's custom code. Machines that share a search compare these hashes and never send the code itself. A
 * file's hash covers its relative imports; imported packages are not hashed, because the user's lockfile is assumed to
 * pin them.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Said, said } from '../../../engine/index.ts';
import type { AppModule, AppSpec } from '../runtime/spec.ts';
import { type Binaries, binaryFlags } from '../binary/binaries.ts';
import { shownPath } from '../io/files.ts';
import type { CustomModules } from '../replay/customModules.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import { appFlags } from '../replay/savedModules.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { redactedEnv } from '../runtime/secrets.ts';

export interface CustomCodeHash {
  /** The command-line flag that names the code, quoted for a shell, such as `--module own.mjs`. */
  readonly flag: string;
  readonly hash: string;
}

const DIGITS = 16;
const FILES_MAX = 1000;
const RELATIVE = /\b(?:from|import|require)\s*\(?\s*(['"])(\.{1,2}\/[^'"\n]+)\1/g;
const ENDINGS: readonly string[] = ['', '.ts', '.js', '.mjs', '.cjs', '.json', '/index.ts', '/index.js'];

export const customCodeHashes = ({
  checks,
  workloads,
  property,
  apps = [],
  binaries,
  base,
}: CustomModules): readonly CustomCodeHash[] => [
  ...[...new Set([...checks, ...workloads])].map((address) => codeOf('--module', fileURLToPath(address))),
  ...(property === null ? [] : [codeOf('--property', fileURLToPath(property))]),
  ...apps.map(appCodeHash),
  ...(binaries === undefined ? [] : binaryCode(binaries)),
  ...baseHashes(base),
];

/**
 * Returns the command-line flag and hash of each baseline binary of `--against`. Each hash gets the suffix ` base`, so
 * that a file used as the baseline never matches the same file given with `--binary`.
 */
export const baseHashes = (base: Binaries | undefined): readonly CustomCodeHash[] =>
  (base === undefined ? [] : binaryCode(base)).map(({ flag, hash }) => ({
    flag: flag.replace('--binary', '--against'),
    hash: `${hash} base`,
  }));

/**
 * Returns the command-line flag (`--binary PATH` or `--binary-module PATH`) and hash of each server binary and Redis
 * module. The same file may have another path on another machine, so compare the hashes, not the flags. For
 * `--binary NAME=PATH`, the hash ends with NAME (a process or version), so the same file under another name differs.
 */
const binaryCode = ({ servers, modules }: Binaries): readonly CustomCodeHash[] =>
  binaryFlags({
    servers: servers
      .toSorted((left, right) => (left.name < right.name ? -1 : 1))
      .map((file) => ({ ...file, sha256: file.sha256 + file.name })),
    modules,
  });

/**
 * Returns null if both lists have the same binaries and modules. Otherwise returns a description of each list for an
 * error message: its command-line flags, each with the first digits of the file's SHA-256.
 */
export const differentBinaries = (
  one: readonly CustomCodeHash[],
  other: readonly CustomCodeHash[],
): readonly [Said | string, Said | string] | null => {
  const binaries = (own: readonly CustomCodeHash[]): readonly CustomCodeHash[] =>
    own.filter(({ flag }) => /^--(?:binary|against)/.test(flag));
  const key = (own: readonly CustomCodeHash[]): string =>
    binaries(own)
      .map(({ hash }) => hash)
      .join();
  const text = (own: readonly CustomCodeHash[]): Said | string =>
    binaries(own)
      .map(({ flag, hash }) => `${flag} (SHA-256 ${hash.slice(0, DIGITS)})`)
      .join(' ') || said`no --binary`;
  return key(one) === key(other) ? null : [text(one), text(other)];
};

const codeOf = (flag: string, file: string): CustomCodeHash => ({
  flag: `${flag} ${quoteArgument(shownPath(file))}`,
  hash: hashOf(textsFrom(file)),
});

/**
 * Returns an application's `--app` flag and the hash of its source files. The bundle that Vite builds is not hashed,
 * because it may contain the path of the application's directory, which differs between machines.
 */
export const appCodeHash = ({ file, mocks, service }: AppSpec): CustomCodeHash => ({
  flag: `--app ${service === undefined ? '' : `${service.name}=`}${quoteArgument(shownPath(file))}`,
  hash: hashOf([...textsFrom(file), ...(mocks === undefined ? [] : textsFrom(mocks.file))]),
});

/** An application's settings without its code. They are plain data, so they can be sent to other machines. */
export type AppSettings = Omit<AppSpec, keyof AppModule | 'mocks'>;

/** Returns an application's settings, with placeholders for its secrets and for those of `scenarios`. */
export const appSettings = (app: AppSpec, scenarios: readonly ResolvedScenario[] = []): AppSettings => {
  const { name, instances, zone, restart, service, progress } = app;
  const inFile =
    service === undefined ? {} : { service: { ...service, env: redactedEnv({ ...app, env: service.env }, scenarios) } };
  return { name, instances, zone, env: redactedEnv(app, scenarios), restart, ...inFile, ...(progress && { progress }) };
};

/** Returns a hash of the applications' settings, with the command-line flags that set them, such as `--instances`. */
export const appSettingsHashes = ({ apps = [] }: CustomModules): readonly CustomCodeHash[] =>
  apps.length === 0
    ? []
    : [
        {
          flag: appFlags(apps)
            .filter((flag) => !flag.startsWith('--app '))
            .join(' '),
          hash: hashOf([JSON.stringify(apps.map((app) => appSettings(app)))]),
        },
      ];

const hashOf = (texts: readonly string[]): string => {
  const hash = createHash('sha256');
  // Normalise line endings, which Git may have converted on this machine.
  for (const text of texts) hash.update(text.replaceAll('\r\n', '\n')).update('\0');
  return hash.digest('hex').slice(0, DIGITS);
};

/** Returns the contents of a file and of its transitive relative imports, in the order of discovery. */
const textsFrom = (first: string): readonly string[] => {
  const files = [first];
  const texts: string[] = [];
  for (let index = 0; index < files.length && index < FILES_MAX; index++) {
    const file = files[index] as string;
    const text = readFileSync(file, 'utf8');
    texts.push(text);
    for (const [, , path = ''] of text.matchAll(RELATIVE)) {
      const named = resolve(dirname(file), path);
      // A TypeScript import may name the compiled `.js` file of a `.ts` module.
      const found = [...ENDINGS.map((ending) => `${named}${ending}`), named.replace(/js$/, 'ts')].find(isFile);
      if (found !== undefined && !files.includes(found)) files.push(found);
    }
  }
  return texts;
};

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
