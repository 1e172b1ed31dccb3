/** Tests commands sent by a plan that delete acknowledged writes, or that get no reply when they succeed. */
import { describe, expect, test } from 'vitest';
import type { RunReport } from '../../sim/index.ts';
import { causesOf, command, runCase, verdictOf } from './reportedCase.ts';

const SET = 'set:C1';
const removedBy = (name: string): string => `removed by ${name}, sent by the plan`;
const short = { durationMs: 4000, settlingMs: 3000, workload: { clients: [{ name: 'C1' }] } };
const pair = (plan: readonly object[], fields: object = {}): RunReport =>
  runCase('flushall', { with: { ...short, plan, ...fields } });

const expectRemoved = (report: RunReport, name: string): void => {
  expect(report.failures).toEqual([]);
  expect(causesOf(report)).toEqual([removedBy(name)]);
  expect(report.ledger).toMatchObject({ bugs: 0, unknown: 0 });
};

describe('a plan command that removes data', () => {
  test('FLUSHALL removes exactly the writes before it', () => {
    const report = runCase('flushall');
    expectRemoved(report, 'FLUSHALL');
    expect(verdictOf(report, 'model-agrees')?.verdict).toBe('holds');
    const { lostWrites, survived } = report.ledger;
    expect(lostWrites.length).toBeGreaterThan(150);
    expect(survived).toBeGreaterThan(30);
    expect(Math.max(...lostWrites.map(({ invokedMs }) => invokedMs))).toBeLessThan(8003);
    expect(lostWrites[0]?.chain).toMatchObject([
      { node: 'n1', what: 'it executed FLUSHALL', atMs: expect.closeTo(8000, -1) as number },
    ]);
  });

  test.each([
    ['FLUSHDB', ['flushdb', 'ASYNC']],
    ['DEL', ['DEL', 'other', SET]],
    ['UNLINK', ['UNLINK', SET]],
    ['DEL', ['EXPIRE', SET, '-1']],
    ['PEXPIREAT', ['PEXPIRE', SET, '500']],
    ['RENAME', ['RENAME', SET, 'old']],
    ['MOVE', ['MOVE', SET, '1']],
    ['SWAPDB', ['SWAPDB', '0', '1']],
    ['SINTERSTORE', ['SINTERSTORE', SET, 'none']],
    ['SET', ['SET', SET, 'text']],
    ['DEL', ['EVAL', 'return redis.call("DEL", KEYS[1])', '1', SET]],
  ])('lost writes are attributed to %s when the plan sends %j', (name, argv) => {
    const report = pair([command(2000, 'n1', ...argv)]);
    expectRemoved(report, name);
    expect(report.ledger.lost).toBeGreaterThanOrEqual(19);
  });

  test.each([
    ['SREM', ['SREM', SET, 'C1:3', 'C1:4']],
    ['SREM', ['SPOP', SET, '2']],
  ])('lost set members are reported as removed by %s when a plan step sends %j', (name, argv) => {
    const report = pair([command(2000, 'n1', ...argv)]);
    expectRemoved(report, name);
    expect(report.ledger.lost).toBe(2);
  });

  test.each([
    ['deleting another key', [['DEL', 'other']]],
    ['adding a member to the set', [['SADD', SET, 'extra']]],
    ['copying the key', [['COPY', SET, 'backup']]],
    ['setting a long TTL', [['EXPIRE', SET, '1000']]],
    ['swapping two other databases', [['SWAPDB', '1', '2']]],
    [
      'flushing another database in a script',
      [['EVAL', 'redis.call("SELECT", 1) redis.call("SET", "a", "b") redis.call("FLUSHDB")', '0']],
    ],
    [
      'renaming the key and renaming it back',
      [['EVAL', 'redis.call("RENAME", KEYS[1], "a") redis.call("RENAME", "a", KEYS[1])', '1', SET]],
    ],
  ])("a plan command that leaves the client's data intact loses no write: %s", (_, commands) => {
    const { failures, ledger } = pair(commands.map((argv) => command(2000, 'n1', ...argv)));
    expect(failures).toEqual([]);
    expect(ledger.survived).toBe(ledger.acknowledged);
  });

  test('FLUSHALL sent to a replica is refused, and no write is lost', () => {
    expect(pair([command(2000, 'n2', 'FLUSHALL')])).toMatchObject({
      ok: false,
      ledger: { lost: 0 },
      strikes: [{ refused: true }],
    });
  });

  test.each([
    [2000, 4],
    [4500, 0],
  ])('FLUSHALL at %i ms counts as one lost write per key, however often the key was overwritten', (atMs, survived) => {
    const report = pair([command(atMs, 'n1', 'FLUSHALL')], {
      durationMs: 5000,
      workload: { clients: [{ name: 'C1', kind: 'register', keys: 4, untilMs: 4000 }] },
    });
    expectRemoved(report, 'FLUSHALL');
    expect(report.ledger).toMatchObject({ lost: 4, survived });
  });

  test.each([[['appendonly', 'yes']], [['save', '3600', '1']]])(
    'writes removed by FLUSHALL stay attributed to it after a restart with %j',
    (directive) => {
      const report = pair(
        [
          command(1000, 'n1', 'SAVE'),
          command(3000, 'n1', 'FLUSHALL'),
          { when: { atMs: 3500 }, do: 'kill', target: 'n1' },
        ],
        {
          topology: { processes: [{ name: 'n1', restart: 'always', directives: [directive] }] },
          workload: { clients: [{ name: 'C1', untilMs: 2500 }] },
        },
      );
      expect(report.failures).toEqual([]);
      expect(report.ledger).toMatchObject({ survived: 0, bugs: 0, lost: report.ledger.acknowledged });
      expect(causesOf(report)).toEqual([removedBy('FLUSHALL')]);
    },
  );

  test.each([
    ['and resumes', [{ when: { atMs: 8500 }, do: 'kill', target: 'n2' }]],
    [
      'and is promoted',
      [
        { when: { atMs: 8400 }, do: 'stop', target: 'n1' },
        { when: { atMs: 8500 }, do: 'kill', target: 'n2' },
        { when: { atMs: 9000 }, do: 'promote', target: 'n2' },
      ],
    ],
  ])('safety invariants hold when a replica restarts from the snapshot that FLUSHALL saved, %s', (how, plan) => {
    const report = pair([command(8000, 'n1', 'FLUSHALL'), ...plan], {
      topology: {
        processes: [
          { name: 'n1' },
          { name: 'n2', follows: 'n1', restart: 'always', directives: [['save', '3600', '1']] },
        ],
      },
      durationMs: 10_000,
      workload: { clients: [{ name: 'C1', untilMs: 7000 }] },
    });
    expect(
      report.verdicts.filter(
        ({ name, verdict }) => verdict === 'violated' && name !== 'service-restored' && name !== 'convergence',
      ),
    ).toEqual([]);
    if (how === 'and resumes') expectRemoved(report, 'FLUSHALL');
  });

  test.each(['redis-7.0', 'valkey-8'])(
    'writes removed by FLUSHALL stay attributed to it after a Sentinel failover on %s',
    (version) => {
      const plan = [command(11_000, 'n1', 'FLUSHALL'), command(12_000, 'n1', 'SHUTDOWN')];
      expectRemoved(runCase('shutdown-command', { version, with: { plan, workload: short.workload } }), 'FLUSHALL');
    },
  );

  test('FLUSHALL loses no write if a replica that never received it is promoted', () => {
    const plan = [
      {
        when: { atMs: 11_000 },
        do: 'partition',
        with: { groups: [['n1'], ['n2', 'n3', 's1', 's2', 's3']] },
        forMs: 9000,
      },
      command(12_000, 'n1', 'FLUSHALL'),
    ];
    const report = runCase('shutdown-command', {
      with: { plan, workload: { clients: [{ name: 'C1', untilMs: 10_000 }] } },
    });
    expect(report).toMatchObject({
      failures: [],
      strikes: [{}, { outcome: 'OK' }],
      ledger: { lost: 0, survived: report.ledger.acknowledged },
    });
  });

  const move = (atMs: number): object => ({
    when: { atMs },
    do: 'moveSlots',
    target: 'n1',
    with: { to: 'n2', slots: '3300-3300' },
  });
  const clustered = (plan: readonly object[], untilMs = 12_000): RunReport =>
    runCase('move-source-dies-redis', {
      with: {
        plan,
        durationMs: 12_000,
        settlingMs: 3000,
        expects: {},
        workload: { clients: [{ name: 'C1', keys: 5, hashTag: 'b', untilMs }] },
      },
    });

  test.each([
    ['in its shard', [command(8000, 'n1', 'FLUSHALL')], 12_000],
    ['before its slot moves', [command(8000, 'n1', 'FLUSHALL'), move(10_000)], 12_000],
    ['before its empty slot moves', [command(8000, 'n1', 'FLUSHALL'), move(10_000)], 7000],
    ['after its slot has moved', [move(8000), command(10_000, 'n2', 'FLUSHALL')], 12_000],
  ])('the loss of a cluster key is attributed to a FLUSHALL %s', (_, plan, untilMs) =>
    expectRemoved(clustered(plan, untilMs), 'FLUSHALL'),
  );

  test('FLUSHALL on one shard loses no writes of other shards', () => {
    expect(clustered([command(7000, 'n2', 'FLUSHALL'), move(8000), command(10_000, 'n1', 'FLUSHALL')])).toMatchObject({
      failures: [],
      ledger: { lost: 0 },
    });
  });
});

describe('a plan command that gets no reply', () => {
  test.each(['redis-7.0', 'redis-8.2', 'valkey-8'])(
    'SHUTDOWN of %s succeeds, and the primary is replaced',
    (version) => {
      const report = runCase('shutdown-command', { version });
      expect(report).toMatchObject({
        failures: [],
        strikes: [{ phrase: { code: 'strike.exited', values: { status: 0 } } }],
      });
      expect(report.failovers).toContainEqual(expect.objectContaining({ outcome: 'switched' }));
    },
  );

  const debugging = {
    topology: { processes: [{ name: 'n1', restart: 'always', directives: [['enable-debug-command', 'yes']] }] },
  };

  test.each([
    [['shutdown', 'nosave'], 0],
    [['SHUTDOWN', 'SAVE'], 0],
    [['SHUTDOWN', 'NOW', 'FORCE'], 0],
    [['DEBUG', 'SEGFAULT'], 139],
  ])('the plan command %j counts as successful when the server exits', (argv, status) => {
    expect(pair([command(2000, 'n1', ...argv)], debugging)).toMatchObject({
      failures: [],
      strikes: [{ phrase: { code: 'strike.exited', values: { status } } }],
    });
  });

  test('SHUTDOWN of a sentinel succeeds', () => {
    expect(runCase('shutdown-command', { with: { ...short, plan: [command(2000, 's1', 'SHUTDOWN')] } })).toMatchObject({
      failures: [],
      strikes: [{ phrase: { code: 'strike.exited' } }],
    });
  });

  test('the plan command CLIENT REPLY OFF counts as sent without waiting for a reply', () => {
    expect(pair([command(2000, 'n1', 'CLIENT', 'REPLY', 'OFF')])).toMatchObject({
      failures: [],
      strikes: [{ phrase: { code: 'strike.sent' } }],
    });
  });

  const paused = { when: { atMs: 1000 }, do: 'pause', target: 'n1' };

  test.each([
    ['ABORT finds no shutdown in progress', [command(2000, 'n1', 'SHUTDOWN', 'ABORT')], /No shutdown in progress/],
    ['an option is wrong', [command(2000, 'n1', 'SHUTDOWN', 'SOON')], /syntax error/],
    [
      'the snapshot cannot be saved',
      [command(2000, 'n1', 'SHUTDOWN', 'SAVE'), { when: { atMs: 1000 }, do: 'fullDisk', target: 'n1' }],
      /Errors trying to SHUTDOWN/,
    ],
    [
      'the server is killed before it reads the command',
      [command(2000, 'n1', 'SHUTDOWN'), paused, { when: { atMs: 3000 }, do: 'kill', target: 'n1' }],
      /^no reply$/,
    ],
    [
      'the server is dead',
      [command(2000, 'n1', 'SHUTDOWN'), { when: { atMs: 1000 }, do: 'kill', target: 'n1', forMs: 2000 }],
      /refused/i,
    ],
  ])('a SHUTDOWN step is reported as refused if %s', (_, plan, outcome) => {
    const {
      ok,
      strikes: [step],
    } = pair(plan, debugging);
    expect(step).toMatchObject({ refused: true, outcome: expect.stringMatching(outcome) as string });
    expect(ok).toBe(false);
  });
});
