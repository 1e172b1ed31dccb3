/**
 * A run's explanation must name the faults that caused loss or downtime, and no others. Tested on built-in scenarios
 * and on generated plans.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { scenarios } from '../../../scenarios/index.ts';
import { type ExpandedScenario, type RunReport, expandScenario, runScenario } from '../../../sim/index.ts';
import { harmsIn, observe } from '../../../sim/search/why/observation.ts';
import { resolvedScenario } from '../../simulation/resolvedScenario.ts';
import { HAS_FIXED_CASES, SEED } from '../../support/seed.ts';
import { loaded } from '../causes/search.ts';
import { blamedSteps, isHarmed, isSameHarm, reportedCauses } from './oracle.ts';
import { generatedScenarios, withHarmlessStep } from './plans.ts';
import { fewerInCi } from '../../support/tiers.ts';

const TIMEOUT = { timeout: 3_600_000 };

/** The maximum fraction of runs in which the explanation may fail to name the responsible fault. */
const MISSED_MAX = HAS_FIXED_CASES ? 0 : 0.05;

const generated = generatedScenarios(fewerInCi(300, 50), SEED);
const reports = new Map<ExpandedScenario, RunReport>();

const reportOf = (scenario: ExpandedScenario): RunReport => {
  const report = reports.get(scenario) ?? runScenario(scenario, SEED);
  reports.set(scenario, report);
  return report;
};

const shown = ({ name, plan }: ExpandedScenario): string => `${name} ${JSON.stringify(plan)}`;

describe('explanations after adding a harmless plan step', () => {
  const catalogue = fewerInCi(scenarios, { every: 20 })
    .filter(({ name }) => name !== 'cluster/hundred-nodes')
    .map(({ name }) => expandScenario(resolvedScenario(name), SEED));

  test.each([
    ['in the catalogue', catalogue],
    ['in generated plans', generated],
  ])('a harmless extra step changes neither the reported causes nor the consequences %s', TIMEOUT, (_, all) => {
    const harmed = all.filter((one) => isHarmed(reportOf(one)) && reportOf(one).strikes.some(({ targets }) => targets));
    let compared = 0;
    for (const [index, scenario] of harmed.entries()) {
      const [report, added] = [reportOf(scenario), scenario.plan.length];
      const longer = withHarmlessStep(scenario, report, SEED + index);
      const other = runScenario(longer, SEED);
      if (!isSameHarm(report, other)) continue;
      compared++;
      expect.soft(reportedCauses(other, added), shown(longer)).toEqual(reportedCauses(report, added));
    }
    expect(harmed.length).toBeGreaterThan(all.length / 2);
    expect(compared).toBeGreaterThan(harmed.length * 0.75);
  });
});

test('a single fault that causes loss or downtime is named in at least 95 % of the runs', TIMEOUT, () => {
  const single = generated.filter((scenario) => scenario.plan.length === 1 && isHarmed(reportOf(scenario)));
  const missed = single.filter((scenario) => !blamedSteps(reportOf(scenario)).includes(0));
  expect(single.length).toBeGreaterThan(generated.length / 5);
  expect(missed.length, missed.map(shown).join('\n')).toBeLessThanOrEqual(single.length * MISSED_MAX);
});

test('the report names at least 95% of the faults without which a run would have no loss or downtime', TIMEOUT, () => {
  const several = generated.filter((scenario) => scenario.plan.length > 1 && isHarmed(reportOf(scenario)));
  const needed = several.flatMap((scenario) =>
    [...scenario.plan.keys()]
      .filter((index) => !isHarmed(runScenario({ ...scenario, plan: scenario.plan.toSpliced(index, 1) }, SEED)))
      .map((index) => ({ scenario, index })),
  );
  const missed = needed.filter(({ scenario, index }) => !blamedSteps(reportOf(scenario)).includes(index));
  expect(needed.length).toBeGreaterThan(several.length / 10);
  expect(
    missed.length,
    missed.map(({ scenario, index }) => `${index} of ${shown(scenario)}`).join('\n'),
  ).toBeLessThanOrEqual(Math.ceil(needed.length * MISSED_MAX));
});

test.each(['loss', 'downtime'] as const)(
  'the %s is attributed to a fault in at least 19 of 20 runs',
  TIMEOUT,
  (harm) => {
    // Generated scenarios have no loss or downtime without their plan, so a fault is always responsible.
    const harmed = generated.filter((scenario) =>
      harmsIn(observe(reportOf(scenario))).some(({ kind }) => kind === harm),
    );
    const missed = harmed.filter((scenario) => reportOf(scenario).explanation?.account?.faults[harm].length === 0);
    expect(harmed.length).toBeGreaterThan(generated.length / 10);
    expect(missed.length, missed.map(shown).join('\n')).toBeLessThanOrEqual(Math.ceil(harmed.length * MISSED_MAX));
  },
);

describe('the explanation of a run', () => {
  const runOf = (name: string): RunReport =>
    runScenario(loaded(JSON.parse(readFileSync(`test/gate/story/cases/${name}.json`, 'utf8')) as object), 1);
  const summaryOf = ({ outcome }: RunReport): string => outcome?.summary.map(({ text }) => text).join('\n') ?? '';

  test('the explanation blames a pause, and not the clock drift just after it', () => {
    const report = runOf('decoy');
    expect(report.explanation?.account?.headline[0]?.text).toBe('Writes failed for 4.0 s after n1 was paused.');
    expect(summaryOf(report)).toMatch(/^Cause of the downtime: n1 is paused\. (?!.*drift)/m);
  });

  test('the headline splits downtime into failed writes and acknowledged writes that were lost', () => {
    expect(runOf('lag-then-kill').explanation?.account?.headline.at(-1)?.text).toBe(
      'Writes failed or were lost for 11.5 s (writes fail: 4.6 s; OK, but lost: 6.9 s).',
    );
  });

  test('the explanation states that a primary without a snapshot lost all its data', () => {
    expect(runOf('never-saved').explanation?.account?.headline[1]?.text).toBe(
      'The loss covers all data that n1 served.',
    );
  });

  test('the explanation blames file damage only if the server exits at start-up', () => {
    expect(blamedSteps(runOf('undone-rename'))).toEqual([0]);
    expect(blamedSteps(runOf('damaged-snapshot'))).toEqual([0, 1]);
  });

  test('the summary quotes the last value of a repeated setting, which is the one in effect', () => {
    expect(summaryOf(runOf('dup'))).toContain('back within down-after-milliseconds (2000)');
  });

  test("writes lost for two reasons are split between the primary's kill and the replica's flush", () => {
    const shares = runOf('upgrade-reason').explanation?.accounts?.loss?.shares ?? [];
    expect(shares.map(({ writes, cause }) => [writes, cause.text])).toEqual([
      [600, 'replicated, then flushed by a replica for a snapshot that it never loaded'],
      [449, expect.stringMatching(/^not yet replicated .* n1 was killed because it did not exit within the grace/)],
    ]);
  });
});
