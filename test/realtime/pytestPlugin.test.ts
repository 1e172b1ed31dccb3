/** The pytest plugin, from its wheel, in a folder without Node.js packages. */
import { join } from 'node:path';
import { tmpdir } from 'node:os';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { CORPUS, GENERATIONS } from '../compat/generations.ts';
import { PYTEST, PYTHON_BIN, hasToolchain, runInCopy } from '../support/examples.ts';

const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
afterAll(() => rmSync(parent, { recursive: true }));

const run = (line: string, variables = {}) =>
  runInCopy('test/support/python', ['/bin/sh', '-c', line], variables, parent);

test("the manual's test is the one that runs here", () => {
  const [shown = 'none'] = /@pytest\.mark[^`]*/.exec(readFileSync('docs/guides/pytest.md', 'utf8')) ?? [];
  expect(readFileSync('test/support/python/test_split_brain.py', 'utf8')).toContain(shown);
});

if (hasToolchain(PYTEST)) {
  test('a failing test shows its own report and saves its run, also in parallel', { timeout: 170_000 }, async () => {
    const { output } = await run('pytest -n 2; echo REPLAY; faultline replay faultline-failures/*');
    const [report, replay] = output.split('REPLAY');
    expect(report).toContain('1 failed, 6 passed');
    expect(report).toMatch(
      /-+ Faultline -+\n.*Redis lost 1 acknowledged write .*was lost because .*faultline view faultline-failures/s,
    );
    expect(replay).toContain('Redis lost 1 acknowledged write');
    expect(output).not.toContain('npx');
  });

  test.each(GENERATIONS.filter((name) => existsSync(join(CORPUS, name, 'python'))))(
    'the tests of %s pass',
    async (name) => {
      const result = await runInCopy(join(CORPUS, name, 'python'), ['pytest', '-q'], {}, parent);
      expect(result).toMatchObject({ status: 0, output: expect.stringMatching(/\d+ passed/) });
    },
  );

  test('without Node.js it says so', async () => {
    const { status, output } = await run('pytest -q -k mistakes', { PATH: PYTHON_BIN });
    expect(status).toBe(1);
    expect(output).toMatch(/_\nFaultline needs Node.js 20.19 or newer on the PATH, and found none\n=/);
  });

  test('a wrong target is an error of the test', async () => {
    expect((await run('pytest -q -k mistakes -o faultline=sentinal')).output).toMatch(/did you mean sentinel/);
  });
} else test.skip('needs the plugin: see install_python in .ci/install', () => {});
