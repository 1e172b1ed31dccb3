/**
 * What is in the files of the user's own code, as hashes: machines that share a search compare these, and never send
 * the code itself. A file counts with what it imports by relative paths; packages are the lockfile's affair.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Said, said } from '../../../engine/index.ts';
import type { AppModule, AppSpec } from '../app/appSpec.ts';
import { type Binaries, binaryFlags } from '../binary/binaries.ts';
import { shownPath } from '../io/files.ts';
import type { OwnModules } from './ownModules.ts';
import { quoteArgument } from '../../../sim/text/command.ts';
import { appFlags } from './savedOwn.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import { redactedEnv } from '../app/js/appSecrets.ts';

export interface OwnCode {
  /** As a shell takes it: `--module own.mjs`. */
  readonly flag: string;
  readonly hash: string;
}

const DIGITS = 16;
const FILES_MAX = 1000;
const RELATIVE = /\b(?:from|import|require)\s*\(?\s*(['"])(\.{1,2}\/[^'"\n]+)\1/g;
const ENDINGS: readonly string[] = ['', '.ts', '.js', '.mjs', '.cjs', '.json', '/index.ts', '/index.js'];

export const ownCode = ({ checks, workloads, property, apps = [], binaries, base }: OwnModules): readonly OwnCode[] => [
  ...[...new Set([...checks, ...workloads])].map((address) => codeOf('--module', fileURLToPath(address))),
  ...(property === null ? [] : [codeOf('--property', fileURLToPath(property))]),
  ...apps.map(appCode),
  ...(binaries === undefined ? [] : binaryCode(binaries)),
  ...baseCode(base),
];

/** The flags that name the base. Their hashes differ from those of the same files as `--binary`. */
export const baseCode = (base: Binaries | undefined): readonly OwnCode[] =>
  (base === undefined ? [] : binaryCode(base)).map(({ flag, hash }) => ({
    flag: flag.replace('--binary', '--against'),
    hash: `${hash} base`,
  }));

/** A server's hash ends with the process or version that it runs. Its path may differ between machines. */
const binaryCode = ({ servers, modules }: Binaries): readonly OwnCode[] =>
  binaryFlags({
    servers: servers
      .toSorted((left, right) => (left.name < right.name ? -1 : 1))
      .map((file) => ({ ...file, sha256: file.sha256 + file.name })),
    modules,
  });

/** Null if both have the same binaries and modules. Otherwise the flags of each, with the beginnings of their SHA-256. */
export const differentBinaries = (
  one: readonly OwnCode[],
  other: readonly OwnCode[],
): readonly [Said | string, Said | string] | null => {
  const binaries = (own: readonly OwnCode[]): readonly OwnCode[] =>
    own.filter(({ flag }) => /^--(?:binary|against)/.test(flag));
  const key = (own: readonly OwnCode[]): string =>
    binaries(own)
      .map(({ hash }) => hash)
      .join();
  const text = (own: readonly OwnCode[]): Said | string =>
    binaries(own)
      .map(({ flag, hash }) => `${flag} (SHA-256 ${hash.slice(0, DIGITS)})`)
      .join(' ') || said`no --binary`;
  return key(one) === key(other) ? null : [text(one), text(other)];
};

const codeOf = (flag: string, file: string): OwnCode => ({
  flag: `${flag} ${quoteArgument(shownPath(file))}`,
  hash: hashOf(textsFrom(file)),
});

/** Of the sources: what Vite makes of them may name the directory. */
export const appCode = ({ file, standIns, service }: AppSpec): OwnCode => ({
  flag: `--app ${service === undefined ? '' : `${service.name}=`}${quoteArgument(shownPath(file))}`,
  hash: hashOf([...textsFrom(file), ...(standIns === undefined ? [] : textsFrom(standIns.file))]),
});

/** What an application is given beside its code. It is plain data, and may travel. */
export type AppSettings = Omit<AppSpec, keyof AppModule | 'standIns'>;

/** With placeholders for its secrets: those of the scenarios that it takes part in. */
export const appSettings = (app: AppSpec, scenarios: readonly ResolvedScenario[] = []): AppSettings => {
  const { name, instances, zone, restart, service, progress } = app;
  const inFile =
    service === undefined ? {} : { service: { ...service, env: redactedEnv({ ...app, env: service.env }, scenarios) } };
  return { name, instances, zone, env: redactedEnv(app, scenarios), restart, ...inFile, ...(progress && { progress }) };
};

/** A hash of these settings, and the flags behind them. */
export const settingsOf = ({ apps = [] }: OwnModules): readonly OwnCode[] =>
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
  // Git may have given them other line ends here.
  for (const text of texts) hash.update(text.replaceAll('\r\n', '\n')).update('\0');
  return hash.digest('hex').slice(0, DIGITS);
};

/** Of the file and of all that it reaches, in the order in which they are named. */
const textsFrom = (first: string): readonly string[] => {
  const files = [first];
  const texts: string[] = [];
  for (let place = 0; place < files.length && place < FILES_MAX; place++) {
    const file = files[place] as string;
    const text = readFileSync(file, 'utf8');
    texts.push(text);
    for (const [, , path = ''] of text.matchAll(RELATIVE)) {
      const named = resolve(dirname(file), path);
      // TypeScript may name what will be made of a module.
      const found = [...ENDINGS.map((ending) => `${named}${ending}`), named.replace(/js$/, 'ts')].find(isFile);
      if (found !== undefined && !files.includes(found)) files.push(found);
    }
  }
  return texts;
};

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
