/** Helpers for tests of whole runs: loading built-in scenarios, and finding safety problems in a report. */
import { readFileSync } from 'node:fs';
import { findScenario, resolve } from '../../scenarios/index.ts';
import type { ExpandedScenario, PlanEntry, ResolvedScenario, RunReport } from '../../sim/index.ts';
import { isExpanded } from '../../sim/fault/expandPlan.ts';
import type { ReadText } from '../../sim/model/topology/topology.ts';

/** The liveness and freshness invariants, which a plan may legitimately violate. All others are safety invariants. */
const LIVENESS: readonly string[] = [
  'convergence',
  'service-restored',
  'fresh-reads',
  'sentinels-agree',
  'one-writable-primary',
  'slot-maps-agree',
  'config-epochs-unique',
  'redirects-bounded',
  'stall-is-excusable',
  'clients-served',
];

export const readSeed: ReadText = (file) =>
  readFileSync(new URL(`../../scenarios/seeds/${file}`, import.meta.url), 'utf8');

export const resolvedScenario = (name: string): ResolvedScenario => {
  const scenario = findScenario(name);
  if (scenario === null) throw new Error(`no scenario is called ${name}`);
  return resolve(scenario, readSeed);
};

/** Returns a built-in scenario whose plan is a list of steps, for tests that edit it. Throws for a generated plan. */
export const listedScenario = (name: string): ExpandedScenario => {
  const scenario = resolvedScenario(name);
  if (!isExpanded(scenario)) throw new Error(`the plan of ${name} is a generator`);
  return scenario;
};

/** Returns a built-in scenario with another plan and duration, and without expectations. */
export const withPlan = (
  name: string,
  plan: readonly PlanEntry[],
  durationMs: number,
  settlingMs: number,
): ResolvedScenario => ({ ...resolvedScenario(name), plan, durationMs, settlingMs, expects: { verdicts: {} } });

/**
 * Returns the problems that no plan can justify: unexplained losses, safety violations and inconsistent ledger totals.
 */
export const safetyProblems = (report: RunReport): string[] => {
  const { ledger } = report;
  const problems = report.verdicts
    .filter(
      ({ name, verdict, expected }) => verdict === 'violated' && expected !== 'violated' && !LIVENESS.includes(name),
    )
    .map(({ name, detail, event }) => `${name}: ${detail}${event === undefined ? '' : ` (event ${event})`}`);
  if (ledger.acknowledged !== ledger.survived + ledger.superseded + ledger.lost + ledger.unknown) {
    problems.push(
      `acknowledged ${ledger.acknowledged} is not survived ${ledger.survived} + superseded ${ledger.superseded}` +
        ` + lost ${ledger.lost} + unknown ${ledger.unknown}`,
    );
  }
  if (ledger.lost !== ledger.permitted + ledger.bugs) {
    problems.push(`lost ${ledger.lost} is not permitted ${ledger.permitted} + bugs ${ledger.bugs}`);
  }
  for (const write of ledger.lostWrites.filter((one) => !one.permitted).slice(0, 3)) {
    problems.push(
      `${write.operation} at ${write.position}: ${write.cause}: ${write.chain
        .map((step) => `${step.node} ${step.atMs} ms ${step.what} [${step.rule}]`)
        .join('; ')}`,
    );
  }
  return problems;
};
