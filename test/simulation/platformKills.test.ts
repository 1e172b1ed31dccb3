/**
 * Checks that when the platform kills a process, the explanation of lost writes names the reason: the memory limit, the
 * liveness probe or the grace period.
 */
import { describe, expect, test } from 'vitest';
import { lossClass } from '../../sim/verify/ledger/lossExplanation.ts';
import { type RunReport, failureClasses } from '../../sim/index.ts';
import { command, runCase, verdictOf } from './reportedCase.ts';

const expectNamed = ({ ledger: { lostWrites } }: RunReport, reason: RegExp): void => {
  expect(lostWrites.length).toBeGreaterThan(0);
  expect(
    lostWrites
      .filter(
        ({ permitted, cause, chain }) =>
          !permitted || !reason.test(cause) || !chain.some(({ what }) => reason.test(what)),
      )
      .slice(0, 1),
  ).toEqual([]);
};

const alone = (process: object, plan: readonly object[], fields: object = {}): RunReport =>
  runCase('killed-for-memory', {
    with: {
      topology: { processes: [{ name: 'n1', restart: 'always', ...process }] },
      plan,
      durationMs: 15_000,
      settlingMs: 5000,
      ...fields,
    },
  });

describe('a memory limit', () => {
  test('lost writes are attributed to an OOM kill during a snapshot for a replica', { tags: 'nightly' }, () => {
    const report = runCase('killed-for-memory');
    expectNamed(
      report,
      /was killed because it exceeded its memory limit of 36,000,000 bytes while creating a snapshot for a replica/,
    );
    expect(report.ledger.lostWrites.slice(0, 1).map(({ phrase }) => phrase && lossClass(phrase).code)).toEqual([
      'cause.allDied',
    ]);
  });

  test('lost writes are attributed to an OOM kill when no snapshot is in progress', () => {
    expectNamed(
      alone({ memoryBytesMax: 15_000_000, directives: [['save', '']] }, [], { durationMs: 7000 }),
      /was killed because it exceeded its memory limit of 15,000,000 bytes$/,
    );
  });

  test.each([
    ['BGSAVE', /while writing a snapshot to disk/],
    ['BGREWRITEAOF', /while rewriting its AOF/],
  ])('lost writes are attributed to an OOM kill during %s', (name, reason) => {
    expectNamed(
      alone(
        {
          memoryBytesMax: 26_000_000,
          directives: [
            ['save', ''],
            ['rdb-key-save-delay', '20000'],
          ],
        },
        [command(8000, 'n1', name)],
      ),
      reason,
    );
  });

  test('an OOM kill is named as the reason when the server stays down and no write can be verified', () => {
    const report = alone({ memoryBytesMax: 15_000_000, restart: 'no' }, [], { durationMs: 7000 });
    expect(verdictOf(report, 'service-restored')?.excuse).toMatch(/n1 was killed because it exceeded its memory limit/);
    expect(verdictOf(report, 'ledger-no-bugs')).toMatchObject({ verdict: 'not exercised', comparisons: 0 });
  });

  test('an OOM kill is named as the cause of the failover that follows', () => {
    const sentinels = ['s1', 's2', 's3'].map((name) => ({ name, kind: 'sentinel' }));
    const topology = {
      processes: [{ name: 'n1', memoryBytesMax: 30_000_000 }, { name: 'n2', follows: 'n1' }, ...sentinels],
      watch: { downAfterMs: 1000 },
    };
    const workload = { clients: [{ name: 'C1', valueBytes: 50_000, operationsPerSecond: 40, untilMs: 16_000 }] };
    const { failovers = [] } = runCase('killed-for-memory', {
      with: { topology, workload, plan: [], durationMs: 16_000, settlingMs: 5000 },
    });
    expect(failovers[0]?.because.join('\n')).toMatch(/n1 was killed because it exceeded its memory limit/);
  });

  test('two OOM kills that differ only in the memory limit are grouped as the same failure', () => {
    const classes = [14_000_000, 15_000_000].map((memoryBytesMax) =>
      failureClasses(alone({ memoryBytesMax }, [], { durationMs: 7000, expects: { lost: { max: 0 } } })),
    );
    expect(classes[0]).toHaveLength(1);
    expect(classes[0]).toEqual(classes[1]);
    expect(JSON.stringify(classes[0])).not.toMatch(/memory/);
  });
});

describe('probes and grace periods', () => {
  const liveness = {
    asks: [{ command: ['PING'], wants: ['PONG'] }],
    delayMs: 0,
    everyMs: 1000,
    timeoutMs: 1000,
    failures: 2,
    successes: 1,
  };
  const probed = { probes: { liveness }, directives: [['save', '']] };
  const light = { workload: { clients: [{ name: 'C1' }] } };
  const pause = (forMs: number): object => ({ when: { atMs: 3000 }, do: 'pause', target: 'n1', forMs });

  test('lost writes are attributed to a failed liveness probe when the server exits on SIGTERM', () => {
    expectNamed(
      alone(probed, [pause(6000)], light),
      /was terminated because it failed its liveness probe \(no reply within 1,000 ms\)$/,
    );
  });

  test('lost writes are attributed to a failed liveness probe and a kill after the grace period', () => {
    expectNamed(
      alone(probed, [pause(40_000)], { ...light, durationMs: 45_000 }),
      /was killed because it failed its liveness probe .* grace period of 30,000 ms$/,
    );
  });

  test('lost writes are attributed to a kill at the end of the SIGTERM grace period', () => {
    const terminate = { when: { atMs: 4000 }, do: 'terminate', target: 'n1', with: { graceMs: 2000 }, forMs: 3000 };
    expectNamed(
      alone({}, [pause(5000), terminate], light),
      /was killed because it did not exit within the grace period of 2,000 ms after SIGTERM$/,
    );
  });

  test('a kill by the plan is not attributed to a probe or a limit', () => {
    const {
      ledger: {
        lostWrites: [first],
      },
    } = alone(probed, [{ when: { atMs: 3000 }, do: 'kill', target: 'n1' }], light);
    expect(first).toMatchObject({ phrase: { code: 'cause.diedAlone' }, chain: [{ what: 'it was killed' }] });
  });
});
