/** Interrupts real runs of Vitest on a small project, and resumes them as `.ci/run` and `npm run nightly` do. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../tools/ci/runFiles.ts';

const moduleAt = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);

const CONFIG = `import { resultsReporter } from ${moduleAt('../support/resultsReporter.ts')};
class ByName {
  shard = (files) => files;
  sort = (files) => files.toSorted((left, right) => left.moduleId.localeCompare(right.moduleId));
}
export default { test: { globals: true, maxWorkers: 1, reporters: [resultsReporter], sequence: { sequencer: ByName } } };`;

const MAIN = `import { runFiles } from ${moduleAt('../tools/ci/runFiles.ts')};
process.stdout.write('\\n' + JSON.stringify(runFiles(process.argv.slice(2), 'results.tsv')));`;

/** Writes a project with one test file for each body. In a body, `isFirst` is true in the first run only. */
const projectIn = (cwd: string, bodies: Record<string, string>) => {
  mkdirSync(join(cwd, 'test'));
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(cwd, 'vitest.config.ts'), CONFIG);
  writeFileSync(join(cwd, 'main.js'), MAIN);
  for (const [name, body] of Object.entries(bodies))
    writeFileSync(
      join(cwd, `test/${name}.test.ts`),
      `import { appendFileSync } from 'node:fs';
      const isFirst = process.env.RUN === '1';
      test('works', async () => { appendFileSync('started', '${name}'); ${body} });`,
    );
  let runs = 0;
  return (...names: readonly string[]) => {
    writeFileSync(join(cwd, 'started'), '');
    const env = { ...process.env, RUN: String(++runs) };
    const files = names.map((name) => `test/${name}.test.ts`);
    const { stdout } = spawnSync(process.execPath, ['main.js', ...files], { cwd, env, encoding: 'utf8' });
    return {
      ...JSON.parse(stdout.split('\n').at(-1) ?? ''),
      started: readFileSync(join(cwd, 'started'), 'utf8'),
      results: readResults(join(cwd, 'results.tsv')).flatMap((line) => /^(?:passed|failed)\t[^.]+/.exec(line) ?? []),
    };
  };
};

const interruptWith = (signal: string): string =>
  `if (isFirst) { process.kill(process.ppid, '${signal}'); await new Promise(() => process.once('disconnect', process.exit)); }`;

test.for(['SIGINT', 'SIGKILL'])('after %s, only the files that have not passed run again', (signal) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-resumed-'));
  const run = projectIn(folder.path, { a: '', b: 'expect(1).toBe(2);', c: interruptWith(signal), d: '' });
  expect(run(...'abcd')).toMatchObject({ hasPassed: false, unfinished: ['test/c.test.ts', 'test/d.test.ts'] });
  expect(run(...'abcd')).toEqual({
    hasPassed: false,
    unfinished: [],
    started: 'bcd',
    results: ['passed\ttest/a', 'failed\ttest/b', 'passed\ttest/c', 'passed\ttest/d'],
  });
});

test('an unhandled error before an interruption also fails the resumed run', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-resumed-'));
  const rejects = "Promise.reject(new Error('lost')); await new Promise((done) => setTimeout(done, 10));";
  const run = projectIn(folder.path, { a: rejects, b: interruptWith('SIGKILL') });
  expect(run(...'ab')).toMatchObject({ unfinished: ['test/b.test.ts'] });
  expect(run(...'ab')).toMatchObject({ hasPassed: false, unfinished: [], started: 'ab' });
});

test('a run passes only if Vitest has run every file', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-resumed-'));
  const run = projectIn(folder.path, { a: '' });
  expect(run('a', 'unknown')).toMatchObject({ hasPassed: false, unfinished: ['test/unknown.test.ts'] });
  expect(run('a')).toMatchObject({ hasPassed: true, started: '' });
});
