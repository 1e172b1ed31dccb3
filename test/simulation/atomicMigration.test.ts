/**
 * Valkey's atomic slot migration under load, with faults in the middle. `n1` gives slots to `n2`; `n5` and `n6` are
 * their replicas.
 */
import { describe, expect, test } from 'vitest';
import {
  afterStep,
  at,
  clog,
  command,
  kill,
  moveSlots,
  partition,
  pause,
  power,
  start,
} from '../../scenarios/authoring/plan.ts';
import { MOVED_TAG, slotClients, threeAndThree } from '../../scenarios/catalog/cluster/deployment.ts';
import { type LostWrite, type PlanEntry, type RunReport, runScenario } from '../../sim/index.ts';
import { causesOf, verdictOf } from './reportedCase.ts';
import { safetyProblems, withPlan } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS = fewerInCi([1, 2, 3, 4, 5, 6, 7, 8], 2);
const MOVE_MS = 5000;
const move = (atMs: number, from = 'n1', to = 'n2'): PlanEntry =>
  moveSlots(at(atMs), from, to, '1000-3000', { atomic: true });
/** Latency between source and target, so that writes and faults can occur between the migration's states. */
const SLOW = [clog(at(4000), 'n1', 'n2', 150), clog(at(4000), 'n2', 'n1', 150)];
const preventPause = (atMs: number, value: '0' | '1'): PlanEntry =>
  command(at(atMs), 'n1', 'DEBUG', 'SLOTMIGRATION', 'PREVENT-PAUSE', value);
const HELD = [preventPause(4000, '1'), move(MOVE_MS)];

const run = (seed: number, plan: readonly PlanEntry[], durationMs = 9000, ...more: readonly string[][]): RunReport => {
  const nodes = threeAndThree({ nodeTimeoutMs: 2000, directives: [['enable-debug-command', 'yes'], ...more] });
  const topology = { ...nodes, processes: nodes.processes.map((spec) => ({ ...spec, version: 'valkey-9' as const })) };
  const scenario = withPlan('cluster/resharding', plan, durationMs, 4000);
  const report = runScenario({ ...scenario, topology, workload: slotClients(topology) }, seed);
  expect(safetyProblems(report)).toEqual([]);
  expect(verdictOf(report, 'model-agrees')?.verdict).toBe('holds');
  expect(verdictOf(report, 'no-key-lost-or-doubled')?.verdict).not.toBe('violated');
  expect(report.strikes.filter(({ atMs }) => atMs === null)).toEqual([]);
  return report;
};

const outcomes = ({ strikes }: RunReport): readonly string[] =>
  strikes.filter(({ entry }) => entry.do === 'moveSlots').map(({ outcome }) => outcome);

/** Returns whether the lost write was to the migrating slot, which two of the clients use exclusively. */
const isMigrating = ({ operation }: LostWrite): boolean => operation.includes(`{${MOVED_TAG}}`);

const MIGRATED = '2,001 slots migrated atomically';

describe.each(SEEDS)('atomic slot migration with seed %i', (seed) => {
  test('migrating slots and back again gives clients MOVED, never ASK or TRYAGAIN, and loses no write', () => {
    const report = run(seed, [...SLOW, move(MOVE_MS), move(8000, 'n2', 'n1')], 11_000);
    expect(outcomes(report)).toEqual([MIGRATED, MIGRATED]);
    expect(report.ledger).toMatchObject({ lost: 0, unknown: 0 });
    for (const name of ['no-key-lost-or-doubled', 'equal-offset-equal-data', 'slot-maps-agree', 'convergence'])
      expect(verdictOf(report, name)?.verdict, name).toBe('holds');
    const marks = Object.keys(report.marks);
    expect(marks).toEqual(expect.arrayContaining(['clusterMovedAnswered', 'writeHeldByPause']));
    expect(marks.filter((name) => /Ask|TryAgain/.test(name))).toEqual([]);
  });

  test("the target's replica has the migrated keys when it is promoted", () => {
    const report = run(seed, [move(MOVE_MS), command(at(6000), 'n6', 'CLUSTER', 'FAILOVER')]);
    expect(report.nodes.find(({ name }) => name === 'n6')?.role).toBe('primary');
    expect(report.ledger).toMatchObject({ lost: 0, unknown: 0 });
  });

  test.each<readonly [string, PlanEntry, RegExp]>([
    ['CLUSTER CANCELSLOTMIGRATIONS', command(at(6000), 'n1', 'CLUSTER', 'CANCELSLOTMIGRATIONS'), /is cancelled/],
    ['a failover of the source', command(at(6000), 'n5', 'CLUSTER', 'FAILOVER'), /no longer owned|Connection lost/],
    ['a failover of the target', command(at(6000), 'n6', 'CLUSTER', 'FAILOVER'), /Connection lost to target/],
  ])('%s aborts an atomic migration without loss, and a retry succeeds', (_name, fault, message) => {
    const again = moveSlots(at(8000), 'the primary of slot 0', 'the primary of slot 6000', '1000-3000', {
      atomic: true,
    });
    const report = run(seed, [...HELD, fault, preventPause(7500, '0'), again]);
    expect(outcomes(report)).toEqual([expect.stringMatching(message), MIGRATED]);
    expect(report.ledger).toMatchObject({ lost: 0, unknown: 0 });
  });

  test('FLUSHALL on the migration target loses only keys in slots that the target already owned', () => {
    const report = run(seed, [...HELD, command(at(6000), 'n2', 'FLUSHALL')]);
    expect(outcomes(report)[0]).toMatch(/Connection lost to target/);
    expect(causesOf(report)).toEqual(['removed by FLUSHALL, sent by the plan']);
    expect(report.ledger.lostWrites.filter(isMigrating)).toEqual([]);
  });

  test.each([
    ['n1', 'replicating'],
    ['n1', 'failover-granted'],
    ['n2', 'replicating'],
    ['n2', 'failover-granted'],
  ])('the cluster recovers if %s is killed while the migration source is in the state %s', (victim, state) => {
    const report = run(seed, [...SLOW, move(MOVE_MS), kill(afterStep(state, 1, 50), victim)], 18_000);
    expect(outcomes(report)[0]).not.toBe(MIGRATED);
    expect(report.ledger.unknown).toBe(0);
    // Only writes that the killed node had not yet replicated may be lost, as in any failover.
    expect(report.ledger.lost).toBeLessThan(3);
    expect(verdictOf(report, 'service-restored')?.verdict).toBe('holds');
  });

  test('a target that restarts from its AOF aborts the migration, and no write is lost', () => {
    const report = run(seed, [...HELD, kill(at(6000), 'n2'), start(at(6200), 'n2')], 9000, ['appendonly', 'yes']);
    expect(outcomes(report)[0]).toMatch(/Connection lost to target/);
    expect(report.ledger).toMatchObject({ lost: 0, unknown: 0 });
  });

  test('migrated keys are lost if the target dies before its replica has received them', () => {
    const report = run(
      seed,
      [move(MOVE_MS), partition(afterStep('waiting-to-snapshot'), [['n2'], ['n6']]), power(at(5300), 'n2')],
      14_000,
    );
    expect(outcomes(report)).toEqual([MIGRATED]);
    expect(causesOf(report)).toContainEqual(expect.stringMatching(/^migrated, then /));
    expect(report.ledger.lostWrites.some(isMigrating)).toBe(true);
  });

  test('writes are lost if a migration source resumes them before it learns that the target owns the slots', () => {
    const report = run(
      seed,
      [...SLOW, move(MOVE_MS), pause(afterStep('failover-granted', 1, 50), 'n2', 3000)],
      12_000,
      ['cluster-manual-failover-timeout', '500'],
      ['cluster-node-timeout', '8000'],
    );
    expect(outcomes(report)[0]).toMatch(/may have succeeded with lost writes/);
    expect(report.ledger.lost).toBeGreaterThan(0);
    expect(Math.min(...report.ledger.lostWrites.map(({ acknowledgedMs }) => acknowledgedMs))).toBeGreaterThan(7500);
  });

  test("slots keep one owner per epoch if the target's replica is elected during the handover", () => {
    const failover = command(afterStep('failover-granted', 1, 150), 'n6', 'CLUSTER', 'FAILOVER', 'FORCE');
    const report = run(seed, [...SLOW, clog(at(4000), 'n2', 'n6', 50), move(MOVE_MS), failover], 12_000);
    expect(verdictOf(report, 'one-owner-per-slot-and-epoch')?.verdict).toBe('holds');
  });

  test('a partition between source and target aborts the migration after repl-timeout', () => {
    const report = run(
      seed,
      [...HELD, partition(at(6000), [['n1'], ['n2']], 5000)],
      12_000,
      ['repl-timeout', '3'],
      ['repl-ping-replica-period', '1'],
    );
    expect(outcomes(report)[0]).toMatch(/Timed out after too long with no interaction/);
    expect(report.ledger).toMatchObject({ lost: 0, unknown: 0 });
  });
});
