/** The pytest plugin, from its wheel, in a folder without Node.js packages. */
import { join } from 'node:path';
import { tmpdir } from 'node:os';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { CORPUS, GENERATIONS } from '../compat/generations.ts';
import { PYTEST, PYTHON_BIN, hasToolchain, runInCopy } from '../support/examples.ts';
import { blocksOf } from '../support/manualPages.ts';
import { reportMissing } from '../support/requireTool.ts';

const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
afterAll(() => rmSync(parent, { recursive: true }));

const run = (line: string, variables = {}) =>
  runInCopy('test/support/python', ['/bin/sh', '-c', line], variables, parent);

/** A folder with the files of the guide, which names each in its first line. */
const guideFolder = (): string => {
  const folder = mkdtempSync(join(parent, 'guide-'));
  for (const { text } of blocksOf('docs/guides/pytest.md')) {
    const [, name] = /^# (\S+)\n/.exec(text) ?? [];
    if (name !== undefined) writeFileSync(join(folder, name), text);
  }
  return folder;
};

/** The Python tests that compare a downtime with the real clock. */
const TIMED = 'skipped_time or gap_between_successes';

if (hasToolchain(PYTEST)) {
  test('the guide works, and its failing test shows its report and saves its run', { tags: 'nightly' }, async () => {
    const line = 'pytest -n 2; echo REPLAY; faultline replay faultline-failures/*';
    const { output } = await runInCopy(guideFolder(), ['/bin/sh', '-c', line], {}, parent);
    const [report, replay] = output.split('REPLAY');
    expect(report).toContain('1 failed, 2 passed');
    expect(report).toMatch(
      /-+ Faultline -+\n.*Redis lost 1 acknowledged write .*was lost because .*faultline view faultline-failures/s,
    );
    expect(replay).toContain('Redis lost 1 acknowledged write');
    expect(output).not.toContain('npx');
  });

  test('tests pass and fail as they say, and each failure has its own saved run', async () => {
    const { output } = await run(`pytest -n 2 -k 'not (${TIMED})'; echo SAVED; ls faultline-failures`);
    const [report, saved = ''] = output.split('SAVED');
    expect(report).toContain('2 failed, 9 passed');
    expect(saved.match(/test_fails_with_an_assertion/g)).toHaveLength(2);
  });

  test('the downtime agrees with the real clock', { tags: 'nightly', repeats: 2 }, async () =>
    expect(await run(`pytest -k '${TIMED}'`)).toMatchObject({ status: 0, output: expect.stringContaining('2 passed') }),
  );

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
} else reportMissing('the plugin: see install_python in .ci/install');
