/**
 * Vitest's global setup for `npm run test:installed`. It installs this package into an empty folder from the tarball
 * that would be published, and in the nightly run also from a git URL. Tools such as Vitest and TypeScript are linked
 * from this repository. `test/support/programs.ts` then also uses the installed package.
 */
import { pathToFileURL } from 'node:url';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { IS_NIGHTLY } from '../support/tiers.ts';
import { outsideNpm } from './outsideNpm.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /**
     * The project that installed the package from the tarball. `fromGit` and `repository` exist only in the nightly
     * run.
     */
    readonly fromTarball: string;
    readonly fromGit: string;
    /** The path of the tarball that `npm pack` created. */
    readonly tarball: string;
    /** The git URL of the sources. */
    readonly repository: string;
  }
}

/**
 * The other packages of the test project: its test runner, compiler, client libraries and the optional peer dependency.
 */
const OWN_PACKAGES = [
  'vitest',
  'typescript',
  'fast-check',
  '@types/node',
  'ioredis',
  'iovalkey',
  'redis',
  'bullmq',
  'pg',
  '@types/pg',
];

const ROOT = packageRoot();
const directory = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-installed-')));

const run = (cwd: string, program: string, ...words: readonly string[]): string => {
  return execFileSync(program, words, {
    cwd,
    env: { ...outsideNpm(), npm_config_loglevel: 'error' },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
};

/** Copies the working tree, including uncommitted files, into a new git repository, and returns its URL. */
const repository = (): string => {
  const copy = join(directory, 'repository');
  for (const file of run(ROOT, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0')) {
    if (file !== '') cpSync(join(ROOT, file), join(copy, file));
  }
  run(copy, 'git', 'init', '--quiet');
  run(copy, 'git', 'add', '--all');
  run(
    copy,
    'git',
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@localhost',
    'commit',
    '--quiet',
    '--message',
    'As it is',
  );
  return `git+${pathToFileURL(copy).href}`;
};

const install = (name: string, source: string): string => {
  const project = join(directory, name);
  mkdirSync(project);
  writeFileSync(
    join(project, 'package.json'),
    JSON.stringify({ name: 'somebody-else', private: true, type: 'module' }),
  );
  run(project, 'npm', 'install', '--save-dev', '--allow-git=root', '--no-audit', '--no-fund', source);
  for (const owned of OWN_PACKAGES) {
    const link = join(project, 'node_modules', owned);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(ROOT, 'node_modules', owned), link, 'dir');
  }
  return project;
};

export const setup = (project: TestProject): void => {
  run(ROOT, 'npm', 'pack', '--pack-destination', directory);
  const tarball = readdirSync(directory).find((file) => file.endsWith('.tgz'));
  if (tarball === undefined) throw new Error('npm pack made no package');
  const fromTarball = install('내 프로젝트 from tarball', join(directory, tarball));
  project.provide('tarball', join(directory, tarball));
  project.provide('fromTarball', fromTarball);
  if (IS_NIGHTLY) {
    const url = repository();
    project.provide('repository', url);
    project.provide('fromGit', install('from-git', url));
  }
  process.env['FAULTLINE_INSTALLED'] = join(fromTarball, 'node_modules/faultline');
};

export const teardown = (): Promise<void> => rm(directory, { recursive: true, force: true });
