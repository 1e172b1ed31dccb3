/**
 * Tests the model of a managed service: its endpoint moves after the stated delay, and an application's downtime beyond
 * that delay is measured.
 */
import { describe, expect, test } from 'vitest';
import { at, kill, partition, pause, power } from '../../scenarios/authoring/plan.ts';
import { readScenario } from '../../scenarios/index.ts';
import { withDelay } from '../../scenarios/cli/options/delayFlag.ts';
import { appWorkloads } from '../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../scenarios/node/app/loadApp.ts';
import { type PlanEntry, expandScenario, runScenario } from '../../sim/index.ts';
import { APP_METRICS } from '../../sim/analysis/outcome/appMetrics.ts';
import { falseSteps } from '../support/stepFacts.ts';
import { resolvedScenario } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';
import { runAsync } from '../../scenarios/node/runner/runAsync.ts';

const withPlan = (plan: readonly PlanEntry[]) => ({ ...resolvedScenario('managed/closes'), plan, durationMs: 50_000 });

describe.each(['closes', 'silent', 'readonly', 'empty'])('managed/%s', (name) => {
  test.each([2000, 30_000])(
    'a managed Redis service is unavailable for its configured failover delay of %i ms',
    (delayMs) => {
      const scenario = withDelay(resolvedScenario(`managed/${name}`), `${delayMs}ms`);
      const report = runScenario(scenario, 1);
      const [{ fromMs = 0, toMs, primary } = {}, ...others] = report.managed?.interruptions ?? [];
      expect([report.failures, others, falseSteps(scenario, report)]).toEqual([[], [], []]);
      expect([fromMs, primary]).toEqual([report.strikes[0]?.atMs, name === 'empty' ? 'n1' : 'n2']);
      expect(toMs).toBeGreaterThanOrEqual(fromMs + delayMs);
      expect(toMs).toBeLessThan(fromMs + 150 + delayMs);
      expect(report.outcome?.summary.at(-1)?.text).toMatch(/is assumed, so these figures say nothing about a provider/);
    },
  );
});

test("the seed varies the time of a managed service's fault, and keeps its steps simultaneous", () => {
  const plans = [1, 2, 3].map((seed) =>
    expandScenario(resolvedScenario('managed/empty'), seed).plan.map(({ when }) => when),
  );
  for (const [first, second] of plans)
    expect([first, second]).toEqual([{ atMs: expect.toSatisfy((ms: number) => ms >= 10_000 && ms < 15_000) }, first]);
  expect(new Set(plans.map((plan) => JSON.stringify(plan))).size).toBe(3);
});

test.each<[string, readonly PlanEntry[], readonly string[]]>([
  ['a long pause of the primary', [pause(at(10_000), 'n1', 20_000)], ['n2']],
  ['a pause shorter than the failover delay', [pause(at(10_000), 'n1', 2000)], ['n1']],
  ['the primary is partitioned', [partition(at(10_000), [['n1', 'C1'], ['the others']], 20_000)], ['n2']],
  ['the clients are partitioned', [partition(at(10_000), [['the clients'], ['the others']], 20_000)], []],
  ['a replica is killed', [kill(at(10_000), 'n2')], []],
  ['two failovers', [kill(at(10_000), 'n1'), power(at(30_000), 'n2', 10_000)], ['n2', 'n1']],
])('a managed service ends with exactly one primary after %s', (_, plan, primaries) => {
  const scenario = withPlan(plan);
  const report = runScenario(scenario, 1);
  expect(report.managed?.interruptions.map(({ primary }) => primary)).toEqual(primaries);
  expect(report.nodes.filter(({ role }) => role === 'primary').map(({ name }) => name)).toEqual([
    primaries.at(-1) ?? 'n1',
  ]);
  expect(report.verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  expect(falseSteps(scenario, report)).toEqual([]);
});

test('when both nodes fail, lost writes are blamed on the servers going down, not on replication lag', () => {
  const { lostWrites } = runScenario(resolvedScenario('managed/empty'), 1).ledger;
  expect(new Set(lostWrites.map(({ cause }) => cause))).toEqual(new Set(['held only by servers that went down']));
});

describe('an application on a managed service', () => {
  /**
   * Runs the application, and returns its reported downtime and the longest gap between writes that it measured itself.
   */
  const run = async (name: string, settings: string) => {
    const app = await loadApp('test/support/endpointWriter.mjs', { watchdogMs: 0 });
    const workloads = appWorkloads({ ...app, env: { SETTINGS: settings } });
    const { apps = [], outcome } = await runAsync(resolvedScenario(`managed/${name}`), 1, { workloads });
    const line = outcome?.summary.find(({ text }) => text.startsWith('Downtime beyond'))?.text;
    const row = APP_METRICS.find(({ key }) => key === 'beyondDelayMs')?.of(apps[0] ?? expect.fail('no report'));
    return { line, row, beyondMs: apps[0]?.beyondDelayMs ?? NaN, gapMs: Number(apps[0]?.output.at(-1)?.text) };
  };

  test.each(
    fewerInCi([
      ['closes', 'retryStrategy: () => 8000'],
      ['silent', 'socketTimeout: 7000'],
      ['readonly', 'reconnectOnError: () => true'],
      ['empty', 'retryStrategy: () => 2000'],
    ]),
  )(
    "on managed/%s with %s, the reported extra downtime is the application's outage minus the failover delay",
    async (name, settings) => {
      const { beyondMs, gapMs } = await run(name, settings);
      expect(Math.abs(gapMs - 5000 - beyondMs)).toBeLessThan(200);
    },
  );

  test('an application that stays connected to the old primary is reported as never recovering', async () => {
    expect(await run('readonly', '')).toMatchObject({ line: expect.stringMatching(/never/), row: null });
  });
});

test.each([
  [[{ name: 'a' }, { name: 'b' }], /needs exactly one primary/],
  [[{ name: 'a' }, { name: 's', kind: 'sentinel' }], /no sentinels/],
  [[{ name: 'primary-endpoint' }], /'primary-endpoint' is specified twice/],
])('a managed topology with %j is rejected', (processes, message) => {
  const scenario = { name: 'a', topology: { managed: {}, processes }, plan: [] };
  expect(() => readScenario(scenario, 'a.json', () => '')).toThrow(message);
});
