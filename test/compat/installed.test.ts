/**
 * Somebody who wrote these programs and command lines for an earlier build, and has this one installed: everything goes
 * on working. The corpus is copied beside the installed package (`npm run test:installed`).
 */
import { spawn } from 'node:child_process';
import { cpSync, existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { FAULTLINE } from '../../sim/text/command.ts';
import { CORPUS, GENERATIONS } from './generations.ts';
import { type Line, brokenIn, judgedIn, shapeOf } from './shape.ts';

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

interface Sharded {
  readonly shard: { readonly build: string };
}

/** Fields of a merged report that hold prose or wall-clock time. */
const WORDED: ReadonlySet<string> = new Set(['detail', 'cause', 'detailPhrase', 'means', 'wallMs']);

/** What a command says on standard error without anything being wrong. */
const NOTICES = /^faultline: (?:checking |--resume: an earlier release made ).*\n/gm;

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
      // A command that takes more than half a minute reports its progress.
      said.errors = `${said.errors}${text}`.replace(/^\d+ of \d+ [a-z ]+\n/gm, '');
    });
    child.on('close', (status) => resolve({ status, ...said }));
  });

const faultline = (generation: string, line: string): Promise<Said> =>
  run(generation, '../node_modules/faultline/bin/faultline', ...line.split(' '));

const FINE = { status: 0, errors: '' };

describe.each(GENERATIONS)('for %s', (generation) => {
  const folder = join(CORPUS, generation);
  const lines = JSON.parse(readFileSync(join(folder, 'lines.json'), 'utf8')) as readonly Line[];

  test.concurrent.each(lines)('$line', async ({ line, status, shape, judged, files }) => {
    const said = await faultline(generation, line);
    expect(said.errors.replace(NOTICES, '')).toEqual(status === 2 ? expect.stringMatching(/^faultline: .+\n$/) : '');
    expect(said.status).toBe(status);
    const document: unknown = shape === null ? null : JSON.parse(said.out);
    if (shape !== null) expect(brokenIn(shapeOf(document), shape)).toEqual([]);
    expect(judgedIn(document)).toEqual(
      judged.map((one) => ({ ...one, checks: expect.arrayContaining([...one.checks]) as unknown })),
    );
    if (line.startsWith('replay failures/') && shape !== null)
      expect(document).toMatchObject({ replayed: { failsAsSaved: true } });
    // It went on with the rounds that the state has, and did not begin anew.
    if (line.includes('--resume') && shape !== null)
      expect((document as { readonly rounds: number }).rounds).toBeGreaterThan(1);
    if (shape?.['baseline'] !== undefined)
      expect(document).toMatchObject({ baseline: { compared: 1, regressions: [] } });
    expect(files.filter((name) => !existsSync(join(project, generation, name)))).toEqual([]);
  });

  test.concurrent.each(readdirSync(join(folder, 'programs')).filter((name) => name.endsWith('.mjs')))(
    'programs/%s',
    async (name) => {
      expect(
        await run(generation, ...(name === 'browser.mjs' ? ['--conditions=browser'] : []), `programs/${name}`),
      ).toMatchObject(FINE);
    },
  );

  // `merge` refuses the shards of another build, whose seeds may be other runs. So they get the name of this build.
  for (const command of existsSync(join(folder, 'shards')) ? ['run', 'explore'] : []) {
    test.concurrent(`shards of ${command} merge to the same report`, async () => {
      const read = (name: string): Sharded =>
        JSON.parse(readFileSync(join(folder, `shards/${command}-${name}.json`), 'utf8')) as Sharded;
      const { build } = (
        JSON.parse(
          (await faultline(generation, 'run scenarios/short.json --seeds 2 --shard 1/2 --workers 1 --json')).out,
        ) as Sharded
      ).shard;
      const files = ['1', '2'].map((name) => {
        const [report, file] = [read(name), `${command}-${name}.json`];
        writeFileSync(
          join(project, generation, file),
          JSON.stringify({ ...report, shard: { ...report.shard, build } }),
        );
        return file;
      });
      const { status, out, errors } = await faultline(
        generation,
        `merge ${files.join(' ')} --out failures/planted --workers 1 --json`,
      );
      expect({ status, errors }).toEqual({ status: 1, errors: '' });
      expect(brokenIn(shapeOf(JSON.parse(out)), shapeOf(read('merged')))).toEqual([]);
      expect(JSON.parse(out)).toMatchObject(
        JSON.parse(
          JSON.stringify(read('merged'), (name, value: unknown) => (WORDED.has(name) ? undefined : value)).replaceAll(
            'npx faultline',
            FAULTLINE,
          ),
        ) as object,
      );
    });
  }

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
