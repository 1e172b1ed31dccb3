/**
 * Tests the invariants with bugs injected into the engine. Each bug must be caught with every seed, by a named
 * invariant that holds without it. No write that a bug loses may be classed as an expected loss.
 */
import { describe, expect, test } from 'vitest';
import type { PlantedBugs, SentinelBugs } from '../../engine/index.ts';
import { type PlanEntry, type ResolvedScenario, type RunReport, runScenario } from '../../sim/index.ts';
import { cachedRuns } from './everyScenario.ts';
import { resolvedScenario } from './resolvedScenario.ts';
import { sentinelScenario } from './sentinelScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

interface Case {
  readonly bug: keyof PlantedBugs | keyof SentinelBugs;
  /** The name of a built-in scenario, or a description of the scenario in `resolved`. */
  readonly scenario: string;
  readonly resolved?: ResolvedScenario;
  /** The invariants that the bug must violate in every run. */
  readonly caughtBy: readonly string[];
}

const primaryDies: PlanEntry = { when: { atMs: 5000 }, do: 'kill', target: 'the primary' };
const SENTINEL_TIMES = { durationMs: 15_000, settlingMs: 10_000 };

/** Latency on the links between sentinels, so that several of them request votes in the same epoch. */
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

/** Shortens a scenario to end soon after the bug shows, because a diverged replica reconnects until the run ends. */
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
const clean = cachedRuns();

const verdictOf = (report: RunReport, name: string): string | undefined =>
  report.verdicts.find((verdict) => verdict.name === name)?.verdict;

describe.each(cases)('the injected bug $bug in $scenario', ({ bug, scenario, resolved, caughtBy }) => {
  test.each(SEEDS)('the expected invariants catch the injected bug with seed %i, and hold without it', (seed) => {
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

describe('the classification of writes lost to an injected bug', () => {
  test('a write that was acknowledged but never executed is classed as a bug', () => {
    for (const seed of SEEDS) {
      const { ledger } = runScenario(resolvedScenario('replication/replica-power-loss'), seed, {
        bugs: ['acknowledgedWriteDropped'],
      });
      // Without the bug this scenario loses nothing, so the bug causes every loss.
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

  test('a lost write counts as an expected loss if the primary executed it, and as a bug otherwise', () => {
    const { ledger } = runScenario(resolvedScenario('replication/primary-isolated'), 3, {
      bugs: ['acknowledgedWriteDropped'],
    });
    expect(ledger.permitted).toBeGreaterThan(50);
    expect(ledger.bugs).toBeGreaterThan(0);
    for (const write of ledger.lostWrites) expect(write.permitted).toBe(write.position !== null);
  });

  test('writes lost to the injected bug partialSyncBeyondFork count as bugs, not as expected losses', () => {
    for (const seed of SEEDS) {
      const { ledger } = runScenario(primaryIsolated, seed, { bugs: ['partialSyncBeyondFork'] });
      expect(ledger.bugs).toBeGreaterThan(50);
      expect(ledger.permitted).toBe(0);
      for (const { chain } of ledger.lostWrites) expect(chain.some((step) => step.rule === null)).toBe(true);
    }
  });

  test('no loss is classed as expected after promoting a replica that does not advance its offset', () => {
    for (const seed of SEEDS) {
      const report = runScenario(resolvedScenario('replication/primary-power-loss'), seed, {
        bugs: ['offsetNotAdvanced'],
      });
      expect(verdictOf(report, 'history-prefix')).toBe('violated');
      // With wrong offsets, the ledger cannot explain even the losses that the plan causes without the bug.
      expect(report.ledger.permitted).toBe(0);
      const plan = new Set(
        clean('replication/primary-power-loss', seed).ledger.lostWrites.map((write) => write.operation),
      );
      const added = report.ledger.lostWrites.filter((write) => write.permitted && !plan.has(write.operation));
      expect(added.map((write) => [write.operation, write.cause])).toEqual([]);
    }
  });
});

test('an unknown bug name is rejected with the list of available bugs', () => {
  expect(() => runScenario(resolvedScenario('replication/link-cut'), 1, { bugs: ['everything'] })).toThrow(
    "no bug named 'everything'; available: offsetNotAdvanced",
  );
});
