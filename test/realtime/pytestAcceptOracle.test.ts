/** Generates Python programs with two known vulnerable pairs of a fault and a command, and sweeps them with `accept`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { PYTEST, hasToolchain, runInCopy } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';
import { fewerInCi } from '../support/tiers.ts';

/** Each step has a vulnerable form and a remedy. `KEY` stands for its key, and `once` is a client that never retries. */
const STEPS = [
  {
    fault: 'replyLost',
    bug: ['INCRBY', 'client.incr(KEY)'],
    remedy: ['SET', 'client.set(KEY, 1)'],
    check: 'client.get(KEY) == b"1"',
  },
  {
    fault: 'requestLost',
    bug: ['HSET', 'ignoring(lambda: once.hset(KEY, "id", token))'],
    remedy: ['HSET', 'client.hset(KEY, "id", token)'],
    check: 'client.hgetall(KEY) == {b"id": token}',
  },
  {
    fault: 'replyLost',
    bug: ['RPUSH', 'client.rpush(KEY, token)'],
    remedy: ['RPUSH', 'client.pipeline().delete(KEY).rpush(KEY, token).execute()'],
    check: 'client.lrange(KEY, 0, -1) == [token]',
  },
  {
    fault: 'requestLost',
    bug: ['SADD', 'ignoring(lambda: once.sadd(KEY, "a", "b", "c"))'],
    remedy: ['SADD', 'client.sadd(KEY, "a", "b", "c")'],
    check: 'client.smembers(KEY) == {b"a", b"b", b"c"}',
  },
] as const;
type Step = (typeof STEPS)[number];

const HEADER = `import contextlib, uuid
from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

def ignoring(call):
    with contextlib.suppress(RedisError):
        call()
`;

/** Returns a test that takes `steps`, of which `bugs` are vulnerable. */
const programOf = (name: string, steps: readonly Step[], bugs: readonly Step[], accept: readonly string[]): string => {
  const lines = (lineOf: (step: Step) => string): string =>
    steps.map((step) => lineOf(step).replaceAll('KEY', `f"${keyOf(step)}:{order}"`)).join('\n');
  return `
def test_${name}(faultline):
    client, once = (Redis(*faultline.addresses["n1"], retry=Retry(NoBackoff(), count)) for count in (1, 0))
    for fault in faultline.every_fault(kinds=["requestLost", "replyLost"], accept=[${accept.join(' ')}]):
        order, token = uuid.uuid4(), uuid.uuid4().hex.encode()
        with fault:
${lines((step) => `            ${(bugs.includes(step) ? step.bug : step.remedy)[1]}`)}
            once.ping()
${lines((step) => `        assert ${step.check}`)}
`;
};

const keyOf = (step: Step): string => step.bug[0].toLowerCase();
const pairOf = (step: Step, form: 'bug' | 'remedy' = 'bug'): string =>
  `{"fault": "${step.fault}", "at": "${step[form][0]} ${keyOf(step)}:*"`;
const entryOf = (step: Step, form?: 'remedy'): string => `${pairOf(step, form)}, "reason": "known"},`;

/** Every ordered choice of two vulnerable steps. */
const PROGRAMS = STEPS.flatMap((first) =>
  STEPS.filter((one) => one !== first).map((second) => [first, second] as const),
);

if (hasToolchain(PYTEST)) {
  const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
  afterAll(() => rmSync(parent, { recursive: true }));

  /** Runs the tests, and returns the report of each that has failed. */
  const run = async (tests: readonly string[], flags: readonly string[], variables: Record<string, string>) => {
    const folder = mkdtempSync(join(parent, 'program-'));
    writeFileSync(join(folder, 'test_program.py'), [HEADER, ...tests].join(''));
    const { output } = await runInCopy(folder, ['pytest', '--tb=short', ...flags], variables, parent);
    const reportOf = (name: string): string =>
      output.split(/^[_=]{3,} /m).find((section) => section.startsWith(`test_${name} _`)) ?? '';
    return { output, reportOf, entriesOf: (name: string) => reportOf(name).match(/\{"fault": .*"reason".*/g) ?? [] };
  };

  test.each(fewerInCi(PROGRAMS, 1).map((bugs) => [bugs.map(keyOf).join(' and '), bugs] as const))(
    'a sweep of a program with bugs at %s reports exactly those that are not accepted',
    { timeout: 300_000 },
    async (_, bugs) => {
      const [first, second] = bugs;
      const third = STEPS.find((step) => !bugs.includes(step)) as Step;
      const steps = [first, third, second];
      const both = bugs.map((step) => entryOf(step));
      const pairsIn = (entries: readonly string[]) => entries.map((entry) => entry.split(', "error"')[0]);
      const before = await run(
        [
          programOf('none', steps, bugs, []),
          programOf('one', steps, bugs, [entryOf(first)]),
          programOf('both', steps, bugs, both),
          programOf('remedy', steps, [second], [entryOf(first, 'remedy'), entryOf(second)]),
        ],
        [],
        { CI: '' },
      );
      expect(pairsIn(before.entriesOf('none')), before.output).toEqual(bugs.map((step) => pairOf(step)));
      expect(pairsIn(before.entriesOf('one'))).toEqual([pairOf(second)]);
      expect(before.output).toMatch(/test_both passed: .*; accepted 2 failures \(known\)\./);
      expect(before.reportOf('remedy')).toMatch(/accept\[0\] .* matches no failure.* tried and passed/s);
      expect(before.output).toContain('3 failed, 1 passed');

      const pasted = before.entriesOf('none').map((entry) => entry.replace('"reason": ""', '"reason": "pasted"'));
      const after = await run(
        [programOf('pasted', steps, bugs, pasted), programOf('new_bug', steps, steps, pasted)],
        ['-vv'],
        { CI: 'true' },
      );
      expect(after.output).toContain('accepted 2 failures (pasted).');
      expect(pairsIn(after.entriesOf('new_bug'))).toEqual([pairOf(third)]);
      expect(after.output).toContain('1 failed, 1 passed');
    },
  );
} else reportMissing('the plugin: see install_python in .ci/install');
