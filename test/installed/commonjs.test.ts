/**
 * The package in a service in CommonJS, in the folder `commonjs`: its types under an older TypeScript that resolves modules as Node did before
 * `exports`, its classes under Jest; and what Are The Types Wrong says of it. Packages come from the registry, as that folder's lock file has them.
 */
import { execFile } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { expectCases, expectCounts } from './scriptRunners.ts';

const SOURCES = join(import.meta.dirname, 'commonjs');
const INSTALL_MS = 600_000;
/** `.ci/install` has downloaded the packages. Without the first flag, npm asks the registry about each of them again. */
const FROM_CACHE = ['--prefer-offline', '--fetch-timeout=60000', '--no-audit', '--no-fund'];

describe('a service in CommonJS', () => {
  const project = join(inject('fromTarball'), '../commonjs');

  const npm = (...words: readonly string[]): Promise<string> =>
    new Promise((resolve, reject) => {
      execFile('npm', words, { cwd: project, env: { ...process.env, NO_COLOR: '1' } }, (failure, out, errors) => {
        if (failure === null) resolve(out + errors);
        else reject(new Error(`${failure.message}\n${out}${errors}`));
      });
    });

  beforeAll(async () => {
    cpSync(SOURCES, project, { recursive: true });
    await npm('ci', ...FROM_CACHE);
    await npm('install', '--no-save', ...FROM_CACHE, inject('tarball'));
  }, INSTALL_MS);

  test('compiles', async () => void (await npm('run', 'types')));

  test('runs under Jest', async () => {
    expect(await npm('test')).toContain('6 passed, 6 total');
  });

  test('simulate works under Jest, also in a second file of one process', () => {
    for (const name of ['ioredis', 'iovalkey', 'redis', 'bullmq', 'vite'])
      symlinkSync(resolve('node_modules', name), join(project, 'node_modules', name));
    cpSync(join(import.meta.dirname, 'scripts/onJest.cjs'), join(project, 'scripts/onJestAgain.cjs'));
    const jest = (files: string): readonly string[] => [
      'node_modules/jest/bin/jest.js',
      '--runInBand',
      '--config',
      JSON.stringify({ testRegex: `scripts/${files}.cjs$`, transform: {} }),
    ];
    for (const kind of ['pipe', 'file', 'terminal'] as const) {
      if (kind === 'pipe') expectCases(project, jest('onJest(Again)?'), /2 failed, 16 passed/, kind);
      else expectCases(project, jest('onJest'), /1 failed, 8 passed/, kind);
      if (kind === 'file') expectCounts(project, [...jest('countsOnJest'), '--json']);
    }
  });

  test('the types are right for every way to import them', async () => {
    // Vitest is an ES module only, and so is its entry.
    expect(await npm('exec', '--', 'attw', inject('tarball'), '--exclude-entrypoints', 'vitest')).toContain(
      'No problems found',
    );
  });
});
