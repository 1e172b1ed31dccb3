/**
 * Checks that each incident scenario reproduces its original bug report, or shows that it has been fixed. Proportions
 * and event orders from the bug report are checked too.
 */
import { describe, expect, test } from 'vitest';
import { SENTINEL_EVENT } from '../../engine/protocol/sentinelNames.ts';
import { incidents } from '../../scenarios/index.ts';
import { runReportText } from '../../scenarios/cli/output/runReport.ts';
import { styleFor } from '../../scenarios/node/io/tables.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import { sentinelFailovers } from '../../sim/model/report.ts';
import { resolvedScenario, safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';
import { expectTrueStory } from './expectTrueStory.ts';

const SEED = 1;

/** Returns the run's failures and safety violations. Violations that the incident expects are not included. */
const problems = (report: RunReport): readonly string[] => [...report.failures, ...safetyProblems(report)];

const reports = new Map<string, RunReport>();
const run = (name: string): RunReport => {
  const report = reports.get(name) ?? runScenario(resolvedScenario(`incidents/${name}`), SEED);
  reports.set(name, report);
  return report;
};

const outcomes = (report: RunReport): readonly string[] => sentinelFailovers(report).map(({ outcome }) => outcome);

test.each(incidents.map(({ scenario }) => scenario.name))('%s reproduces the reported incident', (name) => {
  const report = run(name.slice('incidents/'.length));
  expect({ replay: report.replay, problems: problems(report) }).toEqual({ replay: report.replay, problems: [] });
  expect(report.ledger.bugs).toBe(0);
  const scenario = resolvedScenario(name);
  for (const seed of fewerInCi([SEED, 2, 3]))
    expectTrueStory(scenario, seed === SEED ? report : runScenario(scenario, seed));
});

test("an incident's run report links to the original bug report", () => {
  const text = runReportText(styleFor({}), resolvedScenario('incidents/redis-2087'), run('redis-2087'));
  expect(text).toContain('\nReported: https://github.com/redis/redis/issues/2087\n');
});

describe('details from the original incident reports', () => {
  test('jepsen-2013 loses more than half of all acknowledged writes', () => {
    const { lost, acknowledged } = run('jepsen-2013').ledger;
    expect(lost * 2).toBeGreaterThan(acknowledged);
  });

  test('no failover in redis-5677 finds a good replica, but the first in redis-5677-in-time succeeds', () => {
    const attempts = outcomes(run('redis-5677'));
    expect(attempts.filter((outcome) => outcome === SENTINEL_EVENT.abortNoGoodReplica).length).toBeGreaterThan(1);
    expect(attempts).not.toContain('switched');
    expect(outcomes(run('redis-5677-in-time'))[0]).toBe('switched');
  });

  test('no leader is elected in redis-7753, but the failover succeeds after SENTINEL RESET', () => {
    expect(new Set(outcomes(run('redis-7753')))).toEqual(new Set([SENTINEL_EVENT.abortNotElected]));
    expect(outcomes(run('redis-7753-reset'))).toEqual(['switched']);
  });

  test('the second failover in redis-12570 promotes the original primary', () => {
    const chosen = sentinelFailovers(run('redis-12570'))
      .filter(({ outcome }) => outcome === 'switched')
      .map((failover) => failover.chosen);
    expect(chosen).toEqual(['10.0.0.2:6379', '10.0.0.1:6379']);
  });

  test('in charts-8224, two unrelated servers end as primary and replica with the same data', () => {
    const nodes = run('charts-8224').nodes.filter(({ name }) => name === 'stranger' || name === 'n1');
    expect(nodes.map(({ role }) => role).sort()).toEqual(['primary', 'replica']);
    expect(new Set(nodes.map(({ digest }) => digest)).size).toBe(1);
  });

  test('in redis-6771, a failover puts two primaries on the machine that is later lost', () => {
    const failedOver = run('redis-6771').failovers?.[0];
    expect(failedOver).toMatchObject({ name: 'n1', replica: 'n5', outcome: 'serves' });
    const { processes } = resolvedScenario('incidents/redis-6771').topology;
    expect(processes.filter(({ machine }) => machine === 'n3').map(({ name }) => name)).toEqual(['n3', 'n5']);
  });
});
