/** Assertions that apply to the story (the step-by-step explanation) of any run. */
import { expect } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { korean } from '../../scenarios/locale/ko/index.ts';
import { stepPhrases } from '../../sim/analysis/story/stepWords.ts';
import { CHAIN_MAX, whyOf } from '../../sim/analysis/story/why.ts';
import type { ResolvedScenario, RunReport } from '../../sim/index.ts';
import { downtimeMsOf } from '../../sim/analysis/outcome/metrics.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import { storyFlaws } from '../support/storyFlaws.ts';
import { readingProblems } from '../support/readableReport.ts';
import { falseSteps } from '../support/stepFacts.ts';
import { fewerInCi } from '../support/tiers.ts';

/**
 * The scenarios whose story facts are checked even if their plan is fixed. The check repeats the run, so only the
 * nightly run takes all; otherwise every fifth is taken.
 */
const REPEATED: readonly string[] = fewerInCi(scenarios, { every: 5 }).map(({ name }) => name);

/** Pairs a pattern in a scenario's headline (`teaches`) with the code of a step that its story must then contain. */
const CLAUSES: readonly (readonly [clause: RegExp, code: RegExp])[] = [
  [/HAProxy/, /^(?:routed|connectionsKept)/],
  [/operator promotes/, /^operated/],
  [/WAIT.*\blost\b/, /^doomed\.waited/],
  [/hold the lock/, /^lockTaken/],
  [/(?:is|then) demoted/, /^demoted/],
  [/stops accepting writes/, /^(?:clusterDown|rejects)/],
  [/flushes its data/, /^(?:flushed|discarded\.emptied)/],
  [/retries forever|never gets its data/, /^(?:unsynced|loop)/],
  [/overflows? .*full sync/, /^overflowed/],
  [/\bTILT\b/, /^tilt/],
  [/restart(?:s|ed) empty|comes back empty/, /^(?:back|promoted)\.empty/],
];

/**
 * Asserts that a run's story is in order, is complete in both languages and adds up to the outcome, and that each
 * sentence is true at its time.
 */
export const expectTrueStory = (scenario: ResolvedScenario, report: RunReport): void => {
  const { seed } = report;
  const { steps = [], account, accounts = {} } = report.explanation ?? {};
  if (!Array.isArray(scenario.plan) || REPEATED.includes(scenario.name))
    expect(falseSteps(scenario, report)).toEqual([]);
  expect(steps.map(({ atMs }) => atMs)).toEqual(steps.map(({ atMs }) => atMs).sort((left, right) => left - right));
  expect(readingProblems(scenario, report)).toEqual([]);
  expect(storyFlaws(steps)).toEqual([]);
  for (const [index, step] of steps.entries()) {
    expect(step.causes.filter((cause) => cause >= index)).toEqual([]);
    const { title, reason } = stepPhrases(step);
    expect(`${step.text} ${renderMessage(title, korean)} ${renderMessage(reason, korean)}`).not.toMatch(
      /\{[a-z]\w*[,:|}]|undefined|NaN|Infinity|\[object|story\.|setAdd/,
    );
    expect(whyOf(steps, index).length).toBeLessThanOrEqual(CHAIN_MAX);
  }
  const { loss, downtime } = accounts;
  expect((loss?.shares ?? []).reduce((sum, { writes }) => sum + writes, 0)).toBe(report.ledger.lost);
  if (downtime !== undefined && downtime.phases.length > 0) {
    expect(downtime.phases.reduce((sum, { ms }) => sum + ms, 0)).toBe(downtimeMsOf(report));
    expect(downtime.phases.filter(({ ms }) => ms <= 0)).toEqual([]);
  }
  for (const [clause, code] of CLAUSES.filter(
    ([one]) => Array.isArray(scenario.plan) && seed === 1 && one.test(scenario.teaches),
  ))
    expect(
      steps.map((step) => step.code),
      `${scenario.teaches} ${clause}`,
    ).toContainEqual(expect.stringMatching(code));
  // Data loss or downtime must be attributed to a fault of the plan.
  const isHarmed = report.ledger.lost > 0 || steps.some(({ code }) => /^(?:served|stuck)\b/.test(code));
  if (isHarmed) expect(Object.values(account?.faults ?? {}).flat()).not.toEqual([]);
};
