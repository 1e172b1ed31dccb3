/** Tests the messages for common mistakes in a scenario file. */
import { expect, test } from 'vitest';
import { readScenario } from '../../../../../scenarios/authoring/resolve.ts';
import { type RunReport, runScenario } from '../../../../../sim/index.ts';

const run = (processes: readonly object[], ...plan: readonly object[]): RunReport =>
  runScenario(
    readScenario(
      { name: 'mine', topology: { processes }, plan, durationMs: 8000, settlingMs: 5000 },
      's.json',
      () => '',
    ),
    1,
  );

test.each([
  [
    {
      port: 7000,
      directives: [
        ['appendonly', 'yes'],
        ['appendfsync', 'often'],
      ],
    },
    "directives[1]: 'appendfsync often': argument(s) must be one of",
  ],
  [{ follows: 'a', directives: [['nosuch', '1']] }, "directives[0]: 'nosuch 1': Bad directive"],
  [{ directives: [['requirepass', 'two', 'words']] }, "directives[0]: 'requirepass [redacted] [redacted]'"],
  [{ next: { directives: [['maxmemory', 'lots']] } }, "next.directives[0]: 'maxmemory lots'"],
  [
    { kind: 'sentinel', directives: [['sentinel', 'monitor', 'm', '10.0.0.1', '6379', '0']] },
    "directives[0]: 'sentinel monitor m 10.0.0.1 6379 0': Quorum must be 1 or greater",
  ],
])('the error for an invalid directive gives its path in the scenario: %j', (process, message) => {
  expect(() => run([{ name: 'a' }, { name: 'b', ...process }])).toThrow(`s.json: topology.processes[1].${message}`);
});

test('the error for a directive of another version names the process and its version', () => {
  const directives = [['dual-channel-replication-enabled', 'yes']];
  expect(() => run([{ name: 'a', directives }])).toThrow("a: directives: redis-7.0 rejects 'dual-channel");
  expect(run([{ name: 'a', directives, version: 'valkey-9' }]).ok).toBe(true);
});

test.each([
  ['no', { do: 'power', forMs: 1000 }, true],
  ['no', { do: 'kill' }, true],
  ['no', { do: 'kill', forMs: 1000 }, false],
  ['no', { do: 'stop' }, false],
  ['always', { do: 'power', forMs: 1000 }, false],
])(
  'the summary blames the restart policy only if it kept a replica down (restart %s, %j: %s)',
  (restart, step, isReported) => {
    const { outcome } = run([{ name: 'a' }, { name: 'b', follows: 'a', restart }], {
      when: { atMs: 6000 },
      target: 'b',
      ...step,
    });
    expect(outcome?.summary.some(({ text }) => text.startsWith('Still down: b, for lack of a restart policy'))).toBe(
      isReported,
    );
  },
);

test('a planned command that is interrupted by a kill fails the run, unless its step sets mayMiss', () => {
  const server = [{ name: 'a', restart: 'always' }];
  const action = { when: { atMs: 2000 }, do: 'command', target: 'a', with: { argv: ['BLPOP', 'x', '3'] } };
  const kill = { when: { atMs: 3000 }, do: 'kill', target: 'a' };
  expect(run(server, action, kill).failures).toEqual([
    `plan step 'command' on a did not finish (no reply). If another step is meant to interrupt it, set "mayMiss": true on it`,
  ]);
  expect(run(server, { ...action, mayMiss: true }, kill).failures).toEqual([]);
  expect(run(server, { ...action, with: { argv: ['SETT'] } }, kill).failures.join()).not.toContain('mayMiss');
});

test('a plan step whose target matches nothing gives exactly one failure', () => {
  expect(run([{ name: 'a' }], { when: { atMs: 2000 }, do: 'kill', target: 'a replica' }).failures).toEqual([
    `plan step 'kill' was not exercised: its target matched nothing. If this is intended, set "mayMiss": true on the step`,
  ]);
});
