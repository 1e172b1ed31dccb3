/**
 * Somebody who wrote these programs for an earlier build, and has this one installed: everything goes
 * on working. The corpus is copied beside the installed package (`npm run test:installed`).
 */
import { spawn } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, inject, test } from 'vitest';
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

const run = (folder: string, ...words: readonly string[]): Promise<Said> =>
  new Promise((resolve) => {
    const child = spawn(process.execPath, words, {
      cwd: join(project, folder),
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

/** The files of all generations in this folder that end so, by their path in the project. */
const filesIn = (folder: string, ending: string): readonly string[] =>
  GENERATIONS.flatMap((generation) =>
    readdirSync(join(CORPUS, generation, folder))
      .filter((name) => name.endsWith(ending))
      .map((name) => `${generation}/${folder}/${name}`),
  );

const REGRESSION_TESTS = filesIn('failures', '.test.ts');

const isForBrowsers = (path: string): boolean => /\/browser\.\w+$/.test(path);

/** Runs a program in the folder of its generation. */
const runProgram = (path: string, folder = ''): Promise<Said> =>
  run(path.split('/')[0] ?? '', ...(isForBrowsers(path) ? ['--conditions=browser'] : []), join(project, folder, path));

test.concurrent.each(filesIn('programs', '.mjs'))('%s', async (path) => {
  expect(await runProgram(path)).toMatchObject(FINE);
});

test.concurrent('strict TypeScript, compiled and run', async () => {
  const all = [...filesIn('programs', 'typed.ts'), ...filesIn('programs/names', '.ts')];
  const sources = all.filter((path) => !isForBrowsers(path));
  const bundled = ['--module', 'esnext', '--moduleResolution', 'bundler'];
  const emitted = ['--rootDir', '.', '--outDir', 'compiled'];
  for (const words of [
    ['--module', 'nodenext', ...emitted, ...sources],
    [...bundled, '--noEmit', ...sources, ...REGRESSION_TESTS],
    [...bundled, ...emitted, '--customConditions', 'browser', ...all.filter(isForBrowsers)],
  ])
    expect(await run('.', TSC, ...STRICT, ...words)).toEqual({ ...FINE, out: '' });
  for (const path of all)
    expect(await runProgram(path.replace(/\.ts$/, '.js'), 'compiled'), path).toEqual({ ...FINE, out: '' });
});

test.concurrent('regression tests that a search wrote fail for as long as the bug is there', async () => {
  const { status, out } = await run('.', VITEST, 'run', ...REGRESSION_TESTS);
  expect(status).toBe(1);
  expect(out).toContain(`${REGRESSION_TESTS.length} failed (${REGRESSION_TESTS.length})`);
  for (const path of REGRESSION_TESTS) expect(out).toContain(path);
});
