/**
 * Checks that each built-in Sentinel scenario meets its expectations and that its metrics show what it teaches. A
 * variant with one change to the plan or deployment must give the opposite result.
 */
import { describe, expect, test } from 'vitest';
import { clientsOf, sentinelDeployment } from '../../scenarios/catalog/sentinel/deployment.ts';
import type {
  ExpandedScenario,
  FailoverReport,
  PlanEntry,
  ResolvedScenario,
  RunReport,
  Topology,
} from '../../sim/index.ts';
import { runScenario } from '../../sim/index.ts';
import { sentinelFailovers } from '../../sim/model/report.ts';
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { listedScenario, safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS = fewerInCi([1, 2, 3]);

type Change = (scenario: ExpandedScenario) => ResolvedScenario;

const run = cachedRuns();
const reports = (name: string): readonly RunReport[] => SEEDS.map((seed) => run(name, seed));

/** Runs a variant of the scenario with each seed, asserts only the safety invariants, and returns the reports. */
const changed = (name: string, change: Change): readonly RunReport[] =>
  SEEDS.map((seed) => {
    const report = runScenario({ ...change(listedScenario(name)), expects: { verdicts: {} } }, seed);
    expect({ seed, problems: safetyProblems(report) }).toEqual({ seed, problems: [] });
    return report;
  });

const withPlan =
  (change: (plan: readonly PlanEntry[]) => readonly PlanEntry[]): Change =>
  (scenario) => ({ ...scenario, plan: change(scenario.plan) });

const onTopology =
  (topology: Topology): Change =>
  (scenario) => ({ ...scenario, topology, workload: clientsOf(topology) });

type Directives = ResolvedScenario['topology']['processes'][number]['directives'];

/** Returns a change that appends `directives` to the selected processes, overriding their earlier values. */
const withDirectivesOf =
  (isMeant: (name: string) => boolean, directives: Directives): Change =>
  (scenario) => ({
    ...scenario,
    topology: {
      ...scenario.topology,
      processes: scenario.topology.processes.map((process) =>
        isMeant(process.name) ? { ...process, directives: [...process.directives, ...directives] } : process,
      ),
    },
  });

/** Returns a change that appends the directives to all data nodes (`n1`, `n2`, …). */
const withDirectives = (...directives: Directives): Change =>
  withDirectivesOf((name) => /^n\d+$/.test(name), directives);

const failovers = (report: RunReport): readonly FailoverReport[] => sentinelFailovers(report);
const switched = (report: RunReport): readonly FailoverReport[] =>
  failovers(report).filter(({ switchedMs }) => switchedMs !== null);
const roleOf = (report: RunReport, node: string): string | null | undefined =>
  report.nodes.find(({ name }) => name === node)?.role;
const writeMs = (report: RunReport, zone: string): number =>
  report.zones.find((one) => one.zone === zone)?.writeMs ?? -1;
const losers = (report: RunReport): readonly string[] =>
  [...new Set(report.ledger.lostWrites.map(({ client }) => client))].sort();

testEveryScenario(/^sentinel\/(?!chaos)/, SEEDS, run);

describe('failures of the primary', () => {
  test.each([
    ['sentinel/primary-killed', 'redis-main'],
    ['sentinel/primary-power-loss', 'redis-main'],
    ['sentinel/primary-paused', 'n1'],
    ['sentinel/primary-isolated', 'redis-main'],
    ['sentinel/primary-disk-full', 'n1'],
  ])('in %s, the old primary %s rejoins as a replica after one failover', (name, primary) => {
    for (const report of reports(name)) {
      expect(roleOf(report, primary)).toBe('replica');
      expect(report.nodes.filter(({ role }) => role === 'primary').length).toBe(1);
      expect(switched(report).length).toBe(1);
      // The report traces the failover back to its cause.
      expect(failovers(report)[0]?.because.length).toBeGreaterThan(1);
    }
  });

  test('a command that blocks for less than down-after-milliseconds causes no failover', () => {
    const short = withPlan((plan) => plan.map((entry) => ({ ...entry, with: { argv: ['DEBUG', 'SLEEP', '2'] } })));
    for (const report of changed('sentinel/primary-paused', short)) {
      expect(failovers(report)).toEqual([]);
      expect(roleOf(report, 'n1')).toBe('primary');
    }
  });

  test('only the client isolated with the primary loses writes, mostly after the failover', () => {
    for (const report of reports('sentinel/primary-isolated')) {
      expect(losers(report)).toEqual(['C1']);
      const beside = report.ledger.lostWrites.filter(({ cause }) =>
        cause.startsWith('accepted by a primary that had already been replaced'),
      );
      expect(beside.length * 2).toBeGreaterThan(report.ledger.lost);
    }
  });

  test('a full disk causes no failover or downtime when the AOF is disabled', () => {
    for (const report of changed('sentinel/primary-disk-full', withDirectives(['appendonly', 'no']))) {
      expect(failovers(report)).toEqual([]);
      expect(report.unavailableMs).toBe(0);
    }
  });
});

describe('minority-primary', () => {
  test('minority-side clients lose a third of all writes, while the majority waits a few seconds', () => {
    for (const report of reports('sentinel/minority-primary')) {
      expect(losers(report)).toEqual(['C1', 'C2']);
      expect(report.ledger.lost / report.ledger.acknowledged).toBeGreaterThan(0.3);
      expect(report.ledger.lost / report.ledger.acknowledged).toBeLessThan(0.36);
      expect(writeMs(report, 'minority')).toBe(0);
      expect(writeMs(report, 'majority')).toBeGreaterThan(3000);
      expect(writeMs(report, 'majority')).toBeLessThan(9000);
    }
  });

  test('an isolated primary loses far fewer writes with min-replicas-to-write 2, but 3 also blocks the majority', () => {
    const unbounded = reports('sentinel/minority-primary').map(({ ledger }) => ledger.lost);
    for (const [index, report] of reports('sentinel/minority-primary-min-replicas').entries()) {
      expect(report.ledger.lost * 6).toBeLessThan(unbounded[index] ?? 0);
      expect(writeMs(report, 'minority')).toBeGreaterThan(45_000);
    }
    const one = changed('sentinel/minority-primary-min-replicas', withDirectives(['min-replicas-to-write', '1']));
    for (const [index, { ledger }] of one.entries())
      expect(ledger.lost * 10).toBeGreaterThan((unbounded[index] ?? 0) * 9);
    for (const report of changed(
      'sentinel/minority-primary-min-replicas',
      withDirectives(['min-replicas-to-write', '3']),
    )) {
      expect(writeMs(report, 'majority')).toBeGreaterThan(45_000);
    }
  });
});

describe('the number of sentinels that a failover needs', () => {
  test('the survivor of two sentinels cannot be elected, but three sentinels fail over', () => {
    for (const report of reports('sentinel/two-sentinels')) {
      expect(failovers(report).map(({ outcome }) => outcome)).toContain('-failover-abort-not-elected');
      expect(roleOf(report, 'n1')).toBe('primary');
    }
    const three = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 1, placement: 'beside' });
    for (const report of changed('sentinel/two-sentinels', onTopology(three))) expect(switched(report).length).toBe(1);
  });

  test('five sentinels with quorum 2 fail over with two of them dead, but not with three', () => {
    for (const report of reports('sentinel/quorum-against-majority')) {
      expect(failovers(report).length).toBeGreaterThan(0);
      expect(switched(report)).toEqual([]);
    }
    const twoDead = withPlan((plan) =>
      plan.map((entry) =>
        entry.target === 'a majority of the sentinels' ? { ...entry, target: 'a minority of the sentinels' } : entry,
      ),
    );
    for (const report of changed('sentinel/quorum-against-majority', twoDead)) expect(switched(report).length).toBe(1);
  });

  test('another sentinel completes the failover after the leader dies', () => {
    for (const report of reports('sentinel/crash-of-the-leader')) {
      const ended = failovers(report).find(({ outcome }) => outcome === 'its sentinel ended');
      const [finished] = switched(report);
      expect(report.sentinels?.find(({ name }) => name === ended?.sentinel)?.state).toBe('dead');
      expect(finished?.sentinel).not.toBe(ended?.sentinel);
      expect(finished?.atMs).toBeGreaterThan((ended?.atMs ?? 0) + 36_000 - 1000);
    }
  });

  test.each([
    ['sentinel/helm-three-pods', 1],
    ['sentinel/helm-five-pods', 2],
  ])('%s fails over after losing %i pods, but not after losing one more', (name, pods) => {
    for (const report of reports(name)) expect(switched(report).length).toBe(1);
    const another = withPlan((plan) =>
      plan.flatMap((entry) =>
        entry.do === 'power' && entry.target === 'redis-node-0'
          ? [entry, { ...entry, target: `redis-node-${pods}` }]
          : [entry],
      ),
    );
    for (const report of changed(name, another)) {
      // A pod that returns restores the majority.
      const backMs = report.strikes.find(({ entry }) => entry.do === 'boot')?.atMs ?? Infinity;
      expect(switched(report).filter(({ atMs }) => atMs < backMs)).toEqual([]);
    }
  });
});

describe('the choice of the replica to promote', () => {
  test('the replica with the lowest replica-priority is promoted, but never one with priority 0', () => {
    for (const report of reports('sentinel/replica-priorities')) {
      expect(switched(report).map(({ chosen }) => chosen)).toEqual(['10.0.0.3:6379']);
      expect(failovers(report).map(({ outcome }) => outcome)).toContain('-failover-abort-no-good-slave');
      expect(roleOf(report, 'n4')).toBe('replica');
    }
    const last = withDirectivesOf((name) => name === 'n4', [['replica-priority', '200']]);
    for (const report of changed('sentinel/replica-priorities', last)) {
      expect(switched(report).map(({ chosen }) => chosen)).toEqual(['10.0.0.3:6379', '10.0.0.4:6379']);
    }
  });

  test('a stale replica is not promoted, unless it has not yet noticed that its link is down', () => {
    for (const report of reports('sentinel/stale-replica-refused')) {
      expect(failovers(report).map(({ outcome }) => outcome)).toContain('-failover-abort-no-good-slave');
    }
    for (const report of changed('sentinel/stale-replica-refused', withDirectives(['repl-timeout', '60']))) {
      expect(switched(report).map(({ chosen }) => chosen)).toEqual(['10.0.0.2:6379']);
      // Thirty writes a second, from the cut at 15 s to the kill at 45 s.
      expect(report.ledger.lost).toBeGreaterThan(800);
      expect(report.unavailableMs).toBeLessThan(9000);
    }
  });
});

describe('clients', () => {
  test('clients subscribed to sentinel events lose fewer writes during SENTINEL FAILOVER', () => {
    const listening: Change = (scenario) => ({
      ...scenario,
      workload: {
        ...scenario.workload,
        clients: scenario.workload.clients.map((client) =>
          client.sentinel === undefined ? client : { ...client, sentinel: { ...client.sentinel, listens: true } },
        ),
      },
    });
    const deaf = reports('sentinel/manual-failover-under-load');
    for (const [index, { ledger }] of changed('sentinel/manual-failover-under-load', listening).entries()) {
      expect(ledger.lost).toBeGreaterThan(0);
      expect(ledger.lost * 3).toBeLessThan((deaf[index]?.ledger.lost ?? 0) * 2);
    }
  });

  test('a client that never asks Sentinel again loses writes and stays down, unlike one that does', () => {
    for (const report of reports('sentinel/stubborn-client')) {
      expect(losers(report)).toEqual(['C1']);
      expect(writeMs(report, 'stubborn')).toBeGreaterThan(60_000);
      expect(writeMs(report, 'asking')).toBeLessThan(9000);
    }
  });
});

describe('failures that sentinels miss or handle late', () => {
  test('a quickly restarted primary keeps its role, and loses no write if it has an AOF', () => {
    for (const report of reports('sentinel/unpersisted-primary-reborn')) expect(roleOf(report, 'n1')).toBe('primary');
    for (const report of changed('sentinel/unpersisted-primary-reborn', withDirectives(['appendonly', 'yes']))) {
      expect(report.ledger.lost).toBe(0);
    }
  });

  test('a flapping primary is never replaced, but a single 5 s outage causes a failover', () => {
    for (const report of reports('sentinel/flapping-primary')) expect(failovers(report)).toEqual([]);
    const onePiece = withPlan((plan) => plan.slice(0, 1).map((entry) => ({ ...entry, forMs: 5000 })));
    for (const report of changed('sentinel/flapping-primary', onePiece)) expect(switched(report).length).toBe(1);
  });

  test('clock jumps delay a failover only if they put a majority of the sentinels into TILT mode', () => {
    for (const report of reports('sentinel/clock-jump')) {
      expect(switched(report)[0]?.atMs).toBeGreaterThan(50_000);
      expect(report.sentinels?.some(({ isTilted }) => isTilted)).toBe(false);
    }
    const few = withPlan((plan) =>
      plan.map((entry) => (entry.do === 'clockJump' ? { ...entry, target: 'a minority of the sentinels' } : entry)),
    );
    for (const report of changed('sentinel/clock-jump', few)) expect(report.unavailableMs).toBeLessThan(9000);
  });
});
