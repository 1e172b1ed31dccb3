/**
 * Tests the outcome of small runs whose result is evident from their plan. `test/gate` compares outcomes with an
 * independent client.
 */
import { describe, expect, test } from 'vitest';
import { runReportText } from '../../../../../scenarios/cli/output/runReport.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { defineScenario, resolve } from '../../../../../scenarios/index.ts';
import { at, kill } from '../../../../../scenarios/authoring/plan.ts';
import { type RunOutcome, type ScenarioFile, expandScenario, runScenario } from '../../../../../sim/index.ts';
import { changesById, withChanges } from '../../../../../sim/search/why/changes.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';

const outcomeOf = (file: Omit<ScenarioFile, 'name'>) =>
  runScenario(
    resolve(defineScenario({ name: 'small', durationMs: 15_000, settlingMs: 10_000, ...file }), () => ''),
    1,
  ).outcome as RunOutcome;
const lineOf = ({ summary }: RunOutcome, topic: string) => summary.find((line) => line.topic === topic)?.text;

const alone = (...directives: string[][]) => ({ processes: [{ name: 'n1', directives }] });
const PAIR = { processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }] };
const KILL = { when: { atMs: 10_000 }, do: 'kill', target: 'n1' } as const;

describe('data loss', () => {
  test('data loss is not measured if the server stays down, unless restartsIfDown is set', () => {
    const dead = { topology: alone(['save', '']), plan: [KILL] };
    expect(outcomeOf(dead)).toMatchObject({ data: { measured: false }, restarted: [] });
    expect(outcomeOf({ ...dead, restartsIfDown: true })).toMatchObject({
      data: { value: { extent: 'dataset', rpoMs: null, writes: 300 } },
      restarted: ['n1'],
      availability: { downtime: { value: { recovery: 'never' } } },
    });
  });

  test('with only snapshots, the RPO follows the save interval, whenever the crash happens', () => {
    for (const atMs of [7000, 10_000]) {
      const { data } = outcomeOf({
        topology: alone(['save', '5', '1']),
        plan: [{ ...KILL, when: { atMs }, forMs: 1000 }],
      });
      expect(data).toMatchObject({ value: { extent: 'snapshot', rpoMs: 6000 } });
    }
  });

  test('the RPO of a failover to a lagging replica equals the lag', () => {
    const { data } = outcomeOf({
      topology: {
        processes: [
          { name: 'n1', aliases: ['db'] },
          { name: 'n2', follows: 'n1' },
        ],
      },
      workload: { clients: [{ name: 'C1', server: 'db:6379' }] },
      plan: [
        { when: { atMs: 9200 }, do: 'lossy', with: { from: 'n1', to: 'n2', percent: 100 }, forMs: 800 },
        { when: { atMs: 10_000 }, do: 'power', target: 'n1' },
        { when: { atMs: 11_000 }, do: 'promote', target: 'n2' },
        { when: { atMs: 11_000 }, do: 'point', with: { name: 'db', to: 'n2' } },
      ],
    });
    expect(data).toMatchObject({
      value: { extent: 'recent', node: 'n1', rpoMs: expect.toSatisfy((ms: number) => ms >= 800 && ms <= 900) },
    });
  });

  test('FLUSHALL is reported as a loss of the whole dataset', () => {
    const { data } = outcomeOf({
      topology: alone(),
      plan: [{ when: { atMs: 10_000 }, do: 'command', target: 'n1', with: { argv: ['FLUSHALL'] } }],
    });
    expect(data).toMatchObject({ value: { extent: 'dataset' } });
  });

  test('data loss is reported as not measured if the only client increments a counter', () => {
    expect(
      outcomeOf({ topology: alone(), workload: { clients: [{ name: 'C1', kind: 'counter' }] } }).data,
    ).toMatchObject({ measured: false });
  });
});

describe('downtime', () => {
  test('a downtime of less than a second is still reported', () => {
    const { downtime } = outcomeOf({
      topology: alone(['appendonly', 'yes']),
      plan: [{ ...KILL, forMs: 500 }],
    }).availability;
    expect(downtime).toMatchObject({
      value: { recovery: 'recovered', totalMs: expect.toSatisfy((ms: number) => ms >= 400 && ms <= 700) },
    });
  });

  test('an outage that lasts until its fault is cleared is reported as afterRepair, with no total', () => {
    const { downtime } = outcomeOf({ topology: alone(), plan: [{ ...KILL, do: 'pause' }] }).availability;
    expect(downtime).toEqual({
      measured: true,
      value: {
        recovery: 'afterRepair',
        sinceMs: expect.closeTo(10_000, -3),
        untilMs: expect.closeTo(15_000, -3),
        otherMs: 0,
      },
    });
  });

  test('downtime is not measured in a cluster that was never created', () => {
    const processes = ['n1', 'n2', 'n3'].map((name) => ({ name }));
    const { availability } = outcomeOf({
      topology: { processes, cluster: {} },
      plan: [{ ...KILL, when: { atMs: 0 } }],
    });
    expect(availability).toMatchObject({ downtime: { measured: false }, groups: [] });
  });

  test('an outage that never ends fails any downtime limit, however large', () => {
    const expects = { downtimeMs: { max: 3_600_000 }, verdicts: { 'service-restored': 'any' } } as const;
    const failuresAfter = (step: typeof KILL & { forMs?: number }) =>
      runScenario(
        resolve(
          defineScenario({
            name: 'small',
            durationMs: 15_000,
            settlingMs: 5000,
            topology: alone(),
            plan: [step],
            expects,
          }),
          () => '',
        ),
        1,
      ).failures;
    expect(failuresAfter(KILL)).toEqual([expect.stringContaining('never recovered')]);
    expect(failuresAfter({ ...KILL, forMs: 1000 })).toEqual([]);
  });

  test('an outage that lasts into the recovery phase does not hide earlier outages', () => {
    const pause = { do: 'pause', target: 'n1' } as const;
    const outcome = outcomeOf({
      topology: alone(),
      plan: [
        { ...pause, when: { atMs: 2000 }, forMs: 4000 },
        { ...pause, when: { atMs: 10_000 } },
      ],
    });
    expect(lineOf(outcome, 'downtime')).toMatch(
      /^Downtime: from 10\.\d s to 15\.\d s, into the recovery phase, plus [34]\.\d s in other outages$/,
    );
  });

  test('a split brain counts discarded writes as downtime, and its report leads with the loss', () => {
    const scenario = resolvedScenario('sentinel/minority-primary');
    const report = runScenario(scenario, 1);
    const [minority, majority] = report.outcome?.availability.groups ?? [];
    expect(minority).toMatchObject({
      name: 'minority',
      isCutOff: true,
      downtime: { value: { totalMs: expect.toSatisfy((ms: number) => ms > 60_000) } },
    });
    expect(majority).toMatchObject({
      name: 'majority',
      isCutOff: false,
      downtime: report.outcome?.availability.downtime,
    });
    const text = runReportText(styleFor({}), scenario, report, { verbose: true });
    expect(text).toMatch(/^Redis lost 1,405 acknowledged writes after a network split /);
    expect(text).toContain('This is what the scenario expects.');
    expect(text.slice(text.indexOf('Injected faults'))).not.toMatch(/\bOK: |\d\.\d+\.\d+\.\d+:6379/);
  });
});

describe('redundancy', () => {
  test('a replica of an unused second primary does not count towards redundancy', () => {
    const { redundancy } = outcomeOf({
      topology: {
        processes: [{ name: 'n1', aliases: ['db'] }, ...['n2', 'n3'].map((name) => ({ name, follows: 'n1' }))],
      },
      plan: [
        { ...KILL, forMs: 2000 },
        { when: { atMs: 10_500 }, do: 'promote', target: 'n2' },
        { when: { atMs: 11_000 }, do: 'point', with: { name: 'db', to: 'n2' } },
      ],
      workload: { clients: [{ name: 'C1', server: 'db:6379' }] },
    });
    expect(redundancy).toMatchObject({ value: { state: 'degraded', replicas: 2, inSync: 0, missing: ['n1', 'n3'] } });
  });

  test('redundancy is reported as kept, restored or never restored', () => {
    const kill = { ...KILL, target: 'n2' };
    expect(outcomeOf({ topology: PAIR }).redundancy).toEqual({ measured: true, value: { state: 'kept' } });
    expect(
      outcomeOf({ topology: PAIR, plan: [{ ...kill, forMs: 2000 }], durationMs: 25_000 }).redundancy,
    ).toMatchObject({
      value: { state: 'restored', isAfterRepair: false, afterMs: expect.toSatisfy((ms: number) => ms >= 2000) },
    });
    expect(lineOf(outcomeOf({ topology: PAIR, plan: [kill] }), 'redundancy')).toBe(
      'Redundancy: never restored, 0 of 1 replica in sync at the end (down or out of sync: n2)',
    );
  });

  test('a partitioned replica counts as lost redundancy even before it notices the partition', () => {
    const { redundancy } = outcomeOf({
      topology: PAIR,
      plan: [{ when: { atMs: 10_000 }, do: 'partition', with: { groups: [['n1'], ['the others']] } }],
    });
    expect(redundancy).toMatchObject({ value: { state: 'restored', isAfterRepair: true } });
  });
});

test('the summary of a failed run without clients names the violated invariant as the cause', () => {
  const scenario = { ...resolvedScenario('sentinel/chaos'), workload: { clients: [], probes: [] } };
  const { outcome } = runScenario(scenario, 7, { bugs: ['votesTwice'] });
  expect(lineOf(outcome as RunOutcome, 'cause')).toMatch(/^Violated: one-vote-per-epoch: /);
});

describe('time in which a client sends nothing', () => {
  const clients = [{ name: 'C1', kind: 'setAdd', server: 'n1:6379', untilMs: 5000 }] as const;

  test('a fault after the last write is not measured without a probe', () => {
    const downtimeAt = (atMs: number) =>
      outcomeOf({
        topology: alone(['appendonly', 'yes']),
        workload: { clients, probes: [] },
        plan: [{ ...KILL, when: { atMs }, forMs: 2000 }],
      }).availability.downtime;
    expect(downtimeAt(1000)).toMatchObject({ value: { recovery: 'recovered' } });
    expect(downtimeAt(10_000)).toMatchObject({ reason: { phrase: { code: 'unmeasured.unwatched' } } });
  });

  test('a client that is refused until it stops is not said to fail to the end of the run', () => {
    const isolated = expandScenario(resolvedScenario('sentinel/primary-isolated'), 1);
    const scenario = { ...isolated, plan: [...isolated.plan, kill(at(26_200), 'redis-replica-1')] };
    const { outcome } = runScenario(withChanges(scenario, changesById(scenario, ['min-replicas-to-write=1'])), 1);
    expect(outcome?.availability.groups.find(({ name }) => name === 'C1')?.downtime).toMatchObject({
      reason: { text: 'C1 was not served from 20.0 s until it stopped at 60.0 s' },
    });
  });
});

test('the first line counts an earlier outage too, if the last one never ends', () => {
  const plan = [{ ...KILL, when: { atMs: 3000 }, forMs: 2000 }, KILL];
  const file = { name: 'small', durationMs: 15_000, settlingMs: 5000, topology: alone(['appendonly', 'yes']), plan };
  const { explanation } = runScenario(
    resolve(defineScenario(file), () => ''),
    1,
  );
  expect(JSON.stringify(explanation?.account)).toMatch(/Writes failed for 2\.\d s, and again from 10\.\d s to the end/);
});
