/** Runs the Python tests of the faults in which Redis is full, away or empty once, and checks what each prints. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PYTEST, hasToolchain, runInCopy } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';

/** What the report of each failing test says. */
const FAILURES: Readonly<Record<string, RegExp>> = {
  with_swallowed_write:
    /faultline\.at_command\('SET a', 'full', seconds=3\).*\{"fault": "full", "at": "SET a", "error"/s,
  with_lost_group: /fails with 1 fault\..*XREADGROUP orders got NOGROUP, and the client did not create the group/s,
  with_lost_function: /FCALL got Function not found.*\nOutage .*\nemptied +an error: ResponseError.* no\n/s,
  with_dead_listener: /1\. emptied\..*Unrecovered: .* the subscription did not return/s,
  without_fallback:
    /1\. full .*OutOfMemoryError.*Redis is optional.*2\. down\..*3\. emptied\..*TypeError.*\ndown +an error/s,
};

/** What some of the passes print. */
const PASSES: Readonly<Record<string, RegExp>> = {
  'accepted_wait[entries0]': /accepted 2 failures/,
  'accepted_wait[entries1]': /accepted 2 failures/,
  fallback: /\n {2}down +a result .* not judged\n {2}emptied +a result .* within /,
  loading: /\n {2}restarted for 2 s +a result .*\n {2}restarted for 2 s, earlier +a result/,
  'missing_data[asserts]': /^1 fault \(1 outage\)\.\n(?!.*called again)/,
  'missing_data[blocks]': /\n {2}emptied +an error: Stalled/,
  odd_message: /RuntimeError: \?\? 연결 \?x+…/,
  unchecked: /^1 fault at 1 command\.\n {2}Not tried: emptied \(needs the recovery check\)\.$/,
  worker: /\n {2}Outage +The caller got +After +Worked again\n {2}down +a result .*\n {2}frozen +a result/,
};

if (hasToolchain(PYTEST)) {
  const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
  let output = '';
  beforeAll(async () => {
    const command = ['pytest', '-n', '2', '--tb=short', 'test_outages.py'] as const;
    ({ output } = await runInCopy('test/support/pythonSweeps', command, {}, parent));
  }, 180_000);
  afterAll(() => rmSync(parent, { recursive: true }));

  test('only the expected Python tests of outages fail', () => {
    expect(output).toContain(`${Object.keys(FAILURES).length} failed, 17 passed`);
  });

  test.each(Object.entries(FAILURES))('the report explains why a Python test fails %s', (name, pattern) => {
    const section = output.split(/^[_=]{3,} /m).find((one) => one.startsWith(`test_fails_${name} _`));
    expect(section?.split('- Faultline -')[1]).toMatch(pattern);
  });

  test.each(Object.entries(PASSES))('the pass of the Python test %s says what has happened', (name, pattern) => {
    expect(new RegExp(`test_${RegExp.escape(name)} passed: (.*(?:\n  .*)*)`).exec(output)?.[1]).toMatch(pattern);
  });
} else reportMissing('the plugin: see install_python in .ci/install');
