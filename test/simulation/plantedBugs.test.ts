/**
 * Bugs planted in the engine, and the checkers that must see them: each is caught at every seed, by a named check that
 * finds nothing without it, and no write that it lost is called permitted.
 */
import { describe, expect, test } from 'vitest';
import type { PlantedBugs, SentinelBugs } from '../../engine/index.ts';
import { type PlanEntry, type ResolvedScenario, type RunReport, runScenario } from '../../sim/index.ts';
import { rememberedRuns } from './everyScenario.ts';
import { resolvedScenario } from './resolved.ts';
import { sentinelScenario } from './sentinelWorld.ts';
import { fewerInCi } from '../support/tiers.ts';

interface Case {
  readonly bug: keyof PlantedBugs | keyof SentinelBugs;
  /** One of ours by name, or a description and the scenario itself. */
  readonly scenario: string;
  readonly resolved?: ResolvedScenario;
  /** Every one of these is violated in every run. */
  readonly caughtBy: readonly string[];
}

const primaryDies: PlanEntry = { when: { atMs: 5000 }, do: 'kill', target: 'the primary' };
const SENTINEL_TIMES = { durationMs: 15_000, settlingMs: 10_000 };

/** Sentinels hear of each other late, so that several ask for votes in one epoch. */
const lateSentinels: readonly PlanEntry[] = [
  ['s1', 's2'],
  ['s2', 's1'],
  ['s1', 's3'],
  ['s3', 's1'],
  ['s2', 's3'],
  ['s3', 's2'],
].map(([from, to]): PlanEntry => ({
  when: { atMs: 4000 },
  do: 'clog',
  with: { from: String(from), to: String(to), delayMs: 400 },
}));

/** Soon after the bug has shown: a replica that is out of step connects again and again until the run ends. */
const cutShort = (name: string, durationMs: number): ResolvedScenario => ({
  ...resolvedScenario(name),
  durationMs,
  settlingMs: 2000,
});
const linkCut = cutShort('replication/link-cut', 93_000);
const primaryIsolated = cutShort('replication/primary-isolated', 41_000);

const cases: readonly Case[] = [
  {
    bug: 'votesTwice',
    scenario: 'a failover with slow links between sentinels',
    caughtBy: ['one-vote-per-epoch'],
    resolved: sentinelScenario([...lateSentinels, primaryDies], {}, {}, undefined, SENTINEL_TIMES),
  },
  {
    bug: 'electsWithoutMajority',
    scenario: 'a failover',
    caughtBy: ['failover-needs-quorum-and-majority'],
    resolved: sentinelScenario([primaryDies], {}, {}, undefined, SENTINEL_TIMES),
  },
  {
    bug: 'promotesPriorityZero',
    scenario: 'a failover with a replica that must not be promoted',
    caughtBy: ['priority-zero-never-promoted'],
    resolved: sentinelScenario(
      [primaryDies],
      { directivesOf: { r2: [['replica-priority', '0']] } },
      {},
      undefined,
      SENTINEL_TIMES,
    ),
  },
  { bug: 'offsetNotAdvanced', scenario: 'replication/primary-power-loss', caughtBy: ['history-prefix'] },
  { bug: 'offsetNotAdvanced', scenario: 'replication/link-cut', resolved: linkCut, caughtBy: ['history-prefix'] },
  { bug: 'acknowledgedWriteDropped', scenario: 'replication/replica-power-loss', caughtBy: ['ledger-no-bugs'] },
  { bug: 'acknowledgedWriteDropped', scenario: 'replication/primary-power-loss', caughtBy: ['ledger-no-bugs'] },
  {
    bug: 'partialSyncBeyondFork',
    scenario: 'replication/primary-isolated',
    resolved: primaryIsolated,
    caughtBy: ['history-prefix', 'ledger-no-bugs'],
  },
];
const SEEDS = fewerInCi([0, 1, 2]);
const clean = rememberedRuns();

const verdictOf = (report: RunReport, name: string): string | undefined =>
  report.verdicts.find((verdict) => verdict.name === name)?.verdict;

describe.each(cases)('$bug in $scenario', ({ bug, scenario, resolved, caughtBy }) => {
  test.each(SEEDS)('seed %i is caught', (seed) => {
    const report = runScenario(resolved ?? resolvedScenario(scenario), seed, { bugs: [bug] });
    const without = resolved === undefined ? clean(scenario, seed) : runScenario(resolved, seed);
    expect(report.ok).toBe(false);
    for (const name of caughtBy) expect([name, verdictOf(report, name)]).toEqual([name, 'violated']);
    for (const name of caughtBy) expect([name, verdictOf(without, name)]).toEqual([name, 'holds']);
    expect(report.failures.join('\n')).toContain(caughtBy[0] as string);
    const violated = report.verdicts.find(({ verdict, name }) => verdict === 'violated' && name === 'history-prefix');
    if (violated !== undefined) expect(violated.event).toBeGreaterThan(0);
  });
});

describe('what a bug lost is never called permitted', () => {
  test('a write that was acknowledged and never executed', () => {
    for (const seed of SEEDS) {
      const { ledger } = runScenario(resolvedScenario('replication/replica-power-loss'), seed, {
        bugs: ['acknowledgedWriteDropped'],
      });
      // The scenario itself loses nothing: every loss is the bug's.
      expect(ledger.bugs).toBeGreaterThan(5);
      expect(ledger).toMatchObject({ permitted: 0, lost: ledger.bugs });
      for (const write of ledger.lostWrites) {
        expect(write).toMatchObject({
          permitted: false,
          position: null,
          cause: expect.stringContaining('never executed by a primary'),
        });
      }
    }
  });

  test('the same beside losses that are permitted: only executed writes are', () => {
    const { ledger } = runScenario(resolvedScenario('replication/primary-isolated'), 3, {
      bugs: ['acknowledgedWriteDropped'],
    });
    expect(ledger.permitted).toBeGreaterThan(50);
    expect(ledger.bugs).toBeGreaterThan(0);
    for (const write of ledger.lostWrites) expect(write.permitted).toBe(write.position !== null);
  });

  test('writes of an isolated primary that were to be discarded, and were kept beside the primary’s history', () => {
    for (const seed of SEEDS) {
      const { ledger } = runScenario(primaryIsolated, seed, { bugs: ['partialSyncBeyondFork'] });
      expect(ledger.bugs).toBeGreaterThan(50);
      expect(ledger.permitted).toBe(0);
      for (const { chain } of ledger.lostWrites) expect(chain.some((step) => step.rule === null)).toBe(true);
    }
  });

  test('a replica that does not count what it applied, and is promoted: no position explains a loss any more', () => {
    for (const seed of SEEDS) {
      const report = runScenario(resolvedScenario('replication/primary-power-loss'), seed, {
        bugs: ['offsetNotAdvanced'],
      });
      expect(verdictOf(report, 'history-prefix')).toBe('violated');
      // It loses no write that the plan does not lose by itself, unless as a bug; and even those it cannot explain.
      expect(report.ledger.permitted).toBe(0);
      const plan = new Set(
        clean('replication/primary-power-loss', seed).ledger.lostWrites.map((write) => write.operation),
      );
      const added = report.ledger.lostWrites.filter((write) => write.permitted && !plan.has(write.operation));
      expect(added.map((write) => [write.operation, write.cause])).toEqual([]);
    }
  });
});

test('a bug that does not exist is refused by name', () => {
  expect(() => runScenario(resolvedScenario('replication/link-cut'), 1, { bugs: ['everything'] })).toThrow(
    "no bug named 'everything'; available: offsetNotAdvanced",
  );
});
