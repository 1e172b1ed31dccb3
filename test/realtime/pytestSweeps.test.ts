/** Runs the Python tests of `every_fault` and `at_command` once, and checks the result and the report of each. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PYTEST, hasToolchain, runInCopy } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';

/** What the report of each failing test contains, in order. */
const FAILURES: Readonly<Record<string, readonly string[]>> = {
  retried: [
    "assert b'3' == b'4'",
    '- Faultline -',
    'The test passes without a fault, but fails with 1 fault.',
    'replyLost at DECRBY stock. Redis executed the command, and the connection was reset before its reply.',
    "test_sweeps.py:64: AssertionError: assert b'3' == b'4'",
    'The client sent it again; it ran twice, with the replies 4 and then 3.',
    "faultline.at_command('DECRBY stock', 'replyLost')",
    'The run is saved.',
  ],
  assertion_in_block: ['AssertionError', 'OK and then nil', "faultline.at_command('SET lock:*', 'replyLost', nth=2)"],
  outcome_in_block: ['my own verdict', "faultline.at_command('INCRBY a', 'delayed', seconds=0.05)"],
  lost_write: ["assert None == b'paid'", "faultline.at_command('SET order', 'primaryLost')"],
  error_without_fault: ['ValueError: a plain bug', 'The test failed before every_fault injected any fault.'],
  nothing_to_answer: [
    'RuntimeError: taken twice',
    'the block raised RuntimeError, but no client raised an error',
    'read `fault.error` after the block',
    "faultline.at_command('INCRBY a', 'replyLost')",
  ],
  type_error: ['TypeError: the JSON object', 'it ran twice', "faultline.at_command('LPOP jobs', 'replyLost')"],
  wrapped_assertion: ['AssertionError', 'RuntimeError: the order failed', 'with the replies 4 and then 3'],
  swallowed: ['an exception left `with fault` and was caught'],
  never_entered: ['a round never entered `with fault`'],
  entered_twice: ['a round entered `with fault` twice'],
  left_early: ['the loop was left before its end'],
  never_iterated: ['the loop was left before its end'],
  nested: ['loops cannot be nested'],
  no_command: ['no command was sent'],
  missed_command: ['this round did not send the command INCRBY a, which the first round sent'],
  hidden_by_accepted: ['fails with 1 fault.', 'Unrecovered: EVAL got NOSCRIPT', 'Only an entry whose `error` matches'],
  outage_at: ['FaultlineError', 'silent is an outage, which begins at no command'],
  unknown_kind: ['FaultlineError', 'kinds', 'primaryLost'],
  unfired: ["the fault delayed never began, because fewer than 2 commands of 'outside' matched 'GET a'"],
  unfired_before_reset: ["the fault replyLost never began, because no command matched 'GET a'"],
};

const IDLE = 'since nothing uses Redis in the background.';
const UNCHECKED = `Not checked: the recovery, ${IDLE}`;
const BY_ERRORS = `The recovery is judged by error replies alone, ${IDLE}`;
const UNREPLACED = `3 faults at 2 commands. ${BY_ERRORS} Not applicable: 1 fault, because no replica replaced the lost primary.`;
const SUMMARY = [
  'blocked_loop passed: 1 fault (1 outage). The recovery is judged by error replies alone, since the event loop cannot run while the round ends.',
  `errors_are_kept passed: 2 faults at 1 command. ${UNCHECKED}`,
  `idempotent passed: 6 faults (3 at 1 command, 3 outages). ${BY_ERRORS}`,
  `repeats[2] passed: 2 faults at 2 commands. Left out: 2 repeats of SET item:*; raising \`repeats\` tries all. ${UNCHECKED}`,
  `repeats[None] passed: 4 faults at 4 commands. ${UNCHECKED}`,
  `unreplaced[False] passed: ${UNREPLACED}`,
  `unreplaced[True] passed: ${UNREPLACED}`,
  `unreplaced_silence passed: 1 fault (1 outage). ${BY_ERRORS} Not applicable: 1 fault, because the deployment did not fail over within 180 s.`,
];

if (hasToolchain(PYTEST)) {
  const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
  let output = '';
  beforeAll(async () => {
    ({ output } = await runInCopy(
      'test/support/pythonSweeps',
      ['pytest', '-n', '2', '--tb=short', 'test_sweeps.py'],
      {},
      parent,
    ));
  }, 180_000);
  afterAll(() => rmSync(parent, { recursive: true }));

  test('only the expected Python tests of faults at commands fail', () => {
    expect(output).toContain(`${Object.keys(FAILURES).length} failed, 9 passed`);
  });

  test('the summary of pytest has one line for each sweep that has not failed', () => {
    expect(output).toContain(`=\n${SUMMARY.map((line) => `test_sweeps.py::test_${line}\n`).join('')}=`);
  });

  test('an exception of the block passes exactly if it is an answer to the fault', { timeout: 180_000 }, async () => {
    const answers = await runInCopy('test/support/pythonSweeps', ['pytest', '-n', '2', 'test_answers.py'], {}, parent);
    expect(answers.status, answers.output).toBe(0);
  });

  test.each(Object.entries(FAILURES))('the report of the Python test %s explains its failure', (name, pieces) => {
    let rest = output.split(/^[_=]{3,} /m).find((section) => section.startsWith(`test_${name} _`)) ?? '';
    for (const piece of pieces) {
      expect(rest).toContain(piece);
      rest = rest.slice(rest.indexOf(piece));
    }
  });
} else reportMissing('the plugin: see install_python in .ci/install');
