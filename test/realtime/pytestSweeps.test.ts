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
    "test_sweeps.py:65: AssertionError: assert b'3' == b'4'",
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
  idle_pool: ['fails with 2 faults.', 'SADD visitors got READONLY', 'waited 1 s for a reply to SADD visitors'],
  outage_at: ['FaultlineError', 'silent is an outage, which begins at no command'],
  unknown_kind: ['FaultlineError', 'kinds', 'primaryLost'],
  unfired: ["the fault delayed never began, because fewer than 2 commands of 'outside' matched 'GET a'"],
  unfired_before_reset: ["the fault replyLost never began, because no command matched 'GET a'"],
};

const IDLE = 'since nothing uses Redis in the background.';
const UNJUDGED = `\n  Not judged: the recovery, ${IDLE}`;
const BY_ERRORS = `\n  Not judged: the recovery beyond error replies, ${IDLE}`;
const UNREPLACED = `2 faults at 2 commands.\n  Not tried: primaryLost, since no replica replaced the lost primary.${BY_ERRORS}`;
const SUMMARY = [
  'blocked_loop passed: 1 fault (1 outage).\n  Not judged: the recovery beyond error replies, since the event loop cannot run while the round ends.',
  `errors_are_kept passed: 2 faults at 1 command.${UNJUDGED}`,
  `idempotent passed: 10 faults (4 at 1 command, 6 outages).${BY_ERRORS}`,
  `new_client[False] passed: 0 of 2 faults (2 outages).\n  Not tried: demoted and silent, since no client was connected (use the client in the round, before \`with fault\`).${BY_ERRORS}`,
  `new_client[True] passed: 2 faults (2 outages).\n  Not tried: demoted and silent for a connection that the block opens (use each client before the block).${BY_ERRORS}`,
  `repeats[2] passed: 2 faults at 2 commands.\n  Not tried: 2 repeats of SET item:* (raising \`repeats\` tries all).${UNJUDGED}`,
  `repeats[None] passed: 4 faults at 4 commands.${UNJUDGED}`,
  `unreplaced[False] passed: ${UNREPLACED.slice(0, -1)}; what the test's variables had collected in 2 rounds, since it was called again.`,
  `unreplaced[True] passed: ${UNREPLACED}`,
  `unreplaced_silence passed: 0 of 1 fault (1 outage).\n  Not tried: silent, since the deployment did not fail over within 180 s.${BY_ERRORS}`,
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
    expect(output).toContain(`${Object.keys(FAILURES).length} failed, 11 passed`);
  });

  test('the summary of pytest has a headline and the remarks of each sweep that has not failed', () => {
    const withoutTables = output.replaceAll(/^ {2}Outage .*\n(?: {2}.*\n)+/gm, '');
    expect(withoutTables).toContain(`=\n${SUMMARY.map((line) => `test_sweeps.py::test_${line}\n`).join('')}=`);
  });

  test('an exception of the block passes exactly if it is an answer to the fault', { timeout: 180_000 }, async () => {
    const answers = await runInCopy('test/support/pythonSweeps', ['pytest', '-n', '2', 'test_answers.py'], {}, parent);
    expect(answers.status, answers.output).toBe(0);
  });

  test('a command that the servers lack fails its Python test', { timeout: 180_000 }, async () => {
    const command = ['pytest', '--tb=short', 'test_missing_commands.py'] as const;
    const missing = (await runInCopy('test/support/pythonSweeps', command, {}, parent)).output;
    const sections = missing.split(/^[_=]{3,} /m).filter((section) => section.startsWith('test_fails_'));
    expect(missing).toContain('4 failed, 3 passed');
    expect(sections.map((text) => /has no command (\S+),/.exec(text)?.[1])).toEqual([
      'HEXPIRE',
      'JSON.GET',
      'HEXPIRE',
      'HEXPIRE',
    ]);
    expect(sections[0]).toMatch(/--as redis-7\.4.*faultline_missing_commands\("HEXPIRE"\)/s);
  });

  test.each(Object.entries(FAILURES))('the report of the Python test %s explains its failure', (name, pieces) => {
    let rest = output.split(/^[_=]{3,} /m).find((section) => section.startsWith(`test_${name} _`)) ?? '';
    for (const piece of pieces) {
      expect(rest).toContain(piece);
      rest = rest.slice(rest.indexOf(piece));
    }
  });
} else reportMissing('the plugin: see install_python in .ci/install');
