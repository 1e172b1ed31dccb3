/** Runs the Python tests of the option `accept` of `every_fault`, and checks the verdict and the report of each. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { PYTEST, hasToolchain, runInCopy } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';

/** What the report of each failing test contains, in order. */
type Failures = Readonly<Record<string, readonly string[]>>;

const ENTRY = '{"fault": "replyLost", "at": "INCRBY a", "error": "^AssertionError: assert 2 == 1$", "reason": ""},';
const REFUSED = 'so `accept` is refused for it';
const FAILURES: Failures = {
  test_second_loop: ['fails with 1 fault. It accepts 1 other failure.', ENTRY],
  test_other_error: [ENTRY, 'accept[0]', 'failed with another error: AssertionError: assert 2 == 1'],
  test_never_tried: ['accept[1] (replyLost at DEL a) matches no failure', 'never tried'],
  test_without_fault: ['before every_fault injected any fault'],
  test_after_loop: ['ValueError: afterwards', 'failed after the loop', 'called 2 times'],
  test_collected: ["assert ['a mail was lost'] == []", 'failed after the loop'],
  test_measured: ['fails with 1 fault.', String.raw`r"^ValueError: lost 5000000000 in \d[\d.e+-]* s$"`],
  test_each_problem: ['AssertionError: EVAL a got NOSCRIPT', '2. restarted', 'Unrecovered: EVAL b got NOSCRIPT'],
  test_any_fault: [
    'fails with 3 faults, in 1 way.',
    'in 2 other rounds (restarted, resetTwice)',
    '{"error": "^Unrecovered: The fault was over for 1 s, and the subscription did not return$", "reason": ""},',
  ],
  test_after_break: ['outside the body of a `for` loop'],
  test_misuse: ['loops cannot be nested'],
  test_not_resumed: ['did not reach that loop'],
  test_leaked_state: ['`accept` cannot cover it', 'keep state in function-scoped fixtures'],
  test_skip_after_failure: [ENTRY],
  test_teardown: ['its teardown raised ZeroDivisionError', REFUSED],
  test_subtest: [REFUSED],
  test_thread: ['on the thread'],
  test_script_and_length: [
    'fails with 2 faults. It accepts 1 other failure.',
    '"at": "EVAL k", "script": "06d3d9", "error"',
    '"at": "EVAL k", "script": "e0e1f9", "from_seconds": 0.3, "error"',
  ],
  test_many: ['fails with 9 faults, in 8 ways', '5. replyLost at INCRBY e', '.5.json', 'Not shown: 3 more.', '.txt'],
  'TestUnittest.test_cleanup': ['in the cleanup', REFUSED],
  'TestUnittest.test_reported': ['AssertionError: 2 != 1', '"at": "INCRBY b"'],
  test_caught: ['the loop was left before its end'],
};
const PLUGIN_FAILURES: Failures = {
  'test_check[False]': ['check 2 == 1', REFUSED],
  'test_check[True]': ['check 2 == 1', REFUSED],
  'test_assume[False]': ['1 Failed Assumptions', REFUSED],
  'test_assume[True]': ['1 Failed Assumptions', REFUSED],
  test_timeout: ['Timeout'],
  test_rerun: ['fails with 1 fault. It accepts 1 other failure.'],
};

const expectReports = (output: string, failures: Failures): void => {
  for (const [name, pieces] of Object.entries(failures)) {
    let rest = output.split(/^[_=]{3,} /m).find((section) => section.startsWith(`${name} _`)) ?? '';
    for (const piece of pieces) {
      expect(rest, name).toContain(piece);
      rest = rest.slice(rest.indexOf(piece));
    }
  }
};

if (hasToolchain(PYTEST)) {
  const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
  afterAll(() => rmSync(parent, { recursive: true }));
  const run = (line: string) => runInCopy('test/support/pythonSweeps', ['/bin/sh', '-c', line], {}, parent);

  test('accept covers only the failures of rounds, and each test has one verdict', { timeout: 180_000 }, async () => {
    const { output } = await run('pytest -n 2 --tb=short test_accept.py test_messages.py');
    expectReports(output, FAILURES);
    // The subtest is counted too.
    expect(output).toContain(`${Object.keys(FAILURES).length + 1} failed, 47 passed, 1 skipped, 1 xfailed`);
    expect(output).toContain('test_fresh passed: 0 faults at 1 command; accepted 1 failure (known).');
    expect(output).not.toContain('Unrecovered: EVAL a');
    expect(output).toMatch(
      /test_no_repetition passed: .*\n {2}Not judged: .*; any assertions after an accepted failure \(test_accept.py:\d+\); what the test's variables had collected in 2 rounds, since it was called again\.\n/,
    );
  });

  test('accept erases no failure of another plugin', { tags: 'nightly' }, async () => {
    const { output } = await run('pytest --tb=short test_plugins.py');
    expectReports(output, PLUGIN_FAILURES);
    expect(output).toContain(`${Object.keys(PLUGIN_FAILURES).length} failed, 1 passed`);
  });

  test('JUnit XML has one case with all failures, also with -x', { tags: 'nightly' }, async () => {
    const { output } = await run('pytest -x test_accept.py -k "many or caught" --junitxml=a.xml >/dev/null; cat a.xml');
    expect(output.match(/<testcase /g)).toHaveLength(1);
    expect(output).toMatch(/<failure .*5\. replyLost at INCRBY e.*<\/failure>/s);
  });

  test("a test's next run removes its own files, and no others", { tags: 'nightly' }, async () => {
    const { output } = await run(
      `pytest test_accept.py -k "many or other_error" >/dev/null; cat faultline-failures/*.txt; ls faultline-failures
       sed 's/"abcdefg"/""/' test_accept.py >next; mv next test_accept.py
       pytest test_accept.py -k many >/dev/null; echo NEXT; ls faultline-failures`,
    );
    const [first = '', next = ''] = output.split('NEXT');
    expect(first).toMatch(/8\. replyLost at INCRBY item:1.*in 1 other round.*"at": "INCRBY item:\*"/s);
    expect(first.match(/^test_accept.py-test_many.*json$/gm)).toHaveLength(8);
    expect(next).toMatch(/^\n\S+test_many\S+\.1\.json\n\S+test_other_error\S+\.1\.json\n$/);
  });

  test('the debugger opens once, at the first failure that is not accepted', { tags: 'nightly' }, async () => {
    const { output } = await run(
      String.raw`printf 'p "COUNT", count\nc\n' | pytest --pdb test_accept.py -k second_loop`,
    );
    expect(output.match(/entering PDB/g)).toHaveLength(1);
    expect(output).toMatch(/With --pdb.*\('COUNT', 2\).*1 failed/s);
  });

  test('Ctrl-C in a later call of a test interrupts pytest', { tags: 'nightly' }, async () => {
    expect(await run('pytest test_interrupt.py')).toMatchObject({ status: 2 });
  });
} else reportMissing('the plugin: see install_python in .ci/install');
