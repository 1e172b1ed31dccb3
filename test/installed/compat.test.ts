/**
 * Somebody who wrote these programs for an earlier build, and has this one installed: everything goes
 * on working. The corpus is copied beside the installed package (`npm run test:installed`).
 */
import { spawn } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { CORPUS, GENERATIONS } from '../compat/generations.ts';

const TSC = join(packageRoot(), 'node_modules/typescript/bin/tsc');
const VITEST = join(packageRoot(), 'node_modules/vitest/vitest.mjs');
/** As strict as a project can be; the compiler's own defaults for modules differ from one version to the next. */
const STRICT = [
  '--ignoreConfig',
  '--strict',
  '--exactOptionalPropertyTypes',
  '--noUncheckedIndexedAccess',
  '--target',
  'es2023',
  '--skipLibCheck',
  '--types',
  '',
];

interface Said {
  readonly status: number | null;
  readonly out: string;
  readonly errors: string;
}

const project = inject('fromTarball');

beforeAll(() => {
  for (const generation of GENERATIONS)
    cpSync(join(CORPUS, generation), join(project, generation), { recursive: true });
});

const run = (generation: string, ...words: readonly string[]): Promise<Said> =>
  new Promise((resolve) => {
    const child = spawn(process.execPath, words, {
      cwd: join(project, generation),
      env: { ...process.env, NO_COLOR: '1' },
    });
    const said = { out: '', errors: '' };
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      said.out += text;
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      said.errors += text;
    });
    child.on('close', (status) => resolve({ status, ...said }));
  });

const FINE = { status: 0, errors: '' };

describe.each(GENERATIONS)('for %s', (generation) => {
  const folder = join(CORPUS, generation);
  test.concurrent.each(readdirSync(join(folder, 'programs')).filter((name) => name.endsWith('.mjs')))(
    'programs/%s',
    async (name) => {
      expect(
        await run(generation, ...(name === 'browser.mjs' ? ['--conditions=browser'] : []), `programs/${name}`),
      ).toMatchObject(FINE);
    },
  );

  test.concurrent('strict TypeScript, compiled and run', async () => {
    const names = readdirSync(join(folder, 'programs/names')).map((name) => `programs/names/${name}`);
    const tests = readdirSync(join(folder, 'failures'))
      .filter((name) => name.endsWith('.test.ts'))
      .map((name) => `failures/${name}`);
    const sources = ['programs/typed.ts', ...names.filter((name) => !name.endsWith('/browser.ts'))];
    const inBrowser = ['--customConditions', 'browser', 'programs/names/browser.ts'];
    for (const words of [
      ['--module', 'nodenext', '--rootDir', '.', '--outDir', 'compiled', ...sources],
      ['--module', 'esnext', '--moduleResolution', 'bundler', '--noEmit', ...sources, ...tests],
      ['--module', 'esnext', '--moduleResolution', 'bundler', '--rootDir', '.', '--outDir', 'compiled', ...inBrowser],
    ])
      expect(await run(generation, TSC, ...STRICT, ...words)).toEqual({ ...FINE, out: '' });
    const imports = sources.map((source) => `await import('./compiled/${source.replace(/\.ts$/, '.js')}')`).join(';');
    expect(await run(generation, '--input-type=module', '-e', imports)).toEqual({ ...FINE, out: '' });
    expect(await run(generation, '--conditions=browser', 'compiled/programs/names/browser.js')).toEqual({
      ...FINE,
      out: '',
    });
  });

  test.concurrent('regression tests that a search wrote fail for as long as the bug is there', async () => {
    const tests = readdirSync(join(folder, 'failures'))
      .filter((name) => name.endsWith('.test.ts'))
      .map((name) => name.replace('.test.ts', ''));
    const { status, out } = await run(
      generation,
      VITEST,
      'run',
      '--dir',
      'failures',
      '--exclude',
      '**/{own,planted}/**',
    );
    expect(status).toBe(1);
    expect(out).toContain(`${tests.length} failed (${tests.length})`);
    for (const name of tests) expect(out).toContain(`${name}.test.ts`);
  });
});
