/** Tests the pytest plugin, installed from its wheel, in a folder without Node.js packages. */
import { join } from 'node:path';
import { tmpdir } from 'node:os';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { CORPUS, NEWEST } from '../compat/generations.ts';
import { PYTEST, PYTHON_BIN, hasToolchain, runInCopy } from '../support/examples.ts';
import { blocksOf } from '../support/manualPages.ts';
import { reportMissing } from '../support/requireTool.ts';

const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
afterAll(() => rmSync(parent, { recursive: true }));

const run = (line: string, variables = {}) =>
  runInCopy('test/support/python', ['/bin/sh', '-c', line], variables, parent);

/** Creates a folder with the files in the pytest guide. Each code block names its file in its first line. */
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
  test(
    "the pytest guide's examples run, and its failing tests print a report and save their runs",
    { tags: 'nightly' },
    async () => {
      const line = 'pytest -n 2; echo REPLAY; faultline replay faultline-failures/*partition*';
      const { output } = await runInCopy(guideFolder(), ['/bin/sh', '-c', line], {}, parent);
      const [report, replay] = output.split('REPLAY');
      expect(report).toContain('2 failed, 4 passed');
      expect(report).toMatch(/ends_the_session passed: \d+ faults \(.*, 8 outages\)\.\n(?! {2}Not tried)/);
      expect(report).toContain("faultline.at_command('DECRBY stock', 'replyLost')");
      expect(report).toMatch(
        /-+ Faultline -+\n.*Redis lost 1 acknowledged write .*was lost because .*faultline view faultline-failures/s,
      );
      expect(replay).toContain('Redis lost 1 acknowledged write');
      expect(output).not.toContain('npx');
    },
  );

  test("the plugin's Python tests pass or fail as expected, and each failure saves its own run", async () => {
    const { output } = await run(`pytest -n 2 -k 'not (${TIMED})'; echo SAVED; ls faultline-failures`);
    const [report, saved = ''] = output.split('SAVED');
    expect(report).toContain('2 failed, 9 passed');
    expect(saved.match(/test_fails_with_an_assertion/g)).toHaveLength(2);
  });

  test(
    'the downtime that the pytest plugin reports agrees with the real clock',
    { tags: 'nightly', repeats: 2 },
    async () =>
      expect(await run(`pytest -k '${TIMED}'`)).toMatchObject({
        status: 0,
        output: expect.stringContaining('2 passed'),
      }),
  );

  test('the pytest tests of the last release still pass', async () => {
    const result = await runInCopy(join(CORPUS, NEWEST, 'python'), ['pytest', '-q'], {}, parent);
    expect(result).toMatchObject({ status: 0, output: expect.stringMatching(/\d+ passed/) });
  });

  test('the pytest plugin explains that Node.js is missing from the PATH', async () => {
    const { status, output } = await run('pytest -q -k mistakes', { PATH: PYTHON_BIN });
    expect(status).toBe(1);
    expect(output).toMatch(/_\nFaultline needs Node.js 26.1 or newer on the PATH, and found none\n=/);
  });

  test('the pytest plugin reports a misspelt deployment name with a suggestion', async () => {
    expect((await run('pytest -q -k mistakes -o faultline=sentinal')).output).toMatch(/did you mean sentinel/);
  });
} else reportMissing('the plugin: see install_python in .ci/install');
