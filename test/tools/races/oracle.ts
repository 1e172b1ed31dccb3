/**
 * Compares the default check of a fault with two references: `--seeds 30`, and 30 plain seeds that use none of the code
 * that looks for races. All runs end early; `test/gate/shortcuts/seeds.test.ts` shows that this changes no
 * outcome.
 */
import { type CaseOutcome, runFaultCase } from '../../../scenarios/check/caseRun.ts';
import { scenarioByFaultName } from '../../../scenarios/check/caseScenario.ts';
import { checkDeployment } from '../../../scenarios/check/checkDeployment.ts';
import { faultCaseNamed } from '../../../scenarios/check/failures.ts';
import { isEmptying } from '../../../scenarios/check/races.ts';
import { breachesOf, parseRequirements } from '../../../scenarios/check/requirements.ts';
import type { CheckJob, CheckRunner } from '../../../scenarios/check/runs.ts';
import { rowOf } from '../../../scenarios/check/table.ts';
import type { DeploymentFile } from '../../../sim/index.ts';

const SEEDS = 30;
const REQUIREMENTS: readonly string[] = ['rpo<=2s', 'rto<=5s', 'rto<=20s'];

/** The result of checking a fault with one method. */
export interface RaceCheckResult {
  /** Whether the method finds the loss of a whole shard or dataset when no requirement is given. */
  readonly losesAll: boolean;
  /** For each requirement, whether no run breaks it. */
  readonly passes: readonly boolean[];
  readonly runs: number;
}

export interface RaceCheckResults {
  readonly byDefault: RaceCheckResult;
  readonly bySeeds: RaceCheckResult;
  readonly plain: RaceCheckResult;
  /** The results of a released `checkDeployment`, by default and with `--seeds 30`. */
  readonly released?: { readonly byDefault: RaceCheckResult; readonly bySeeds: RaceCheckResult };
}

export const checkResultsFor = async (
  file: DeploymentFile,
  fault: string,
  released?: typeof checkDeployment,
): Promise<RaceCheckResults> => {
  const known = new Map<string, CaseOutcome>();
  // The reference runs also end early, but their clients skip no operations.
  const run = ({ scenario, seed, endsEarly = false, sendsAll }: Omit<CheckJob, 'hasApps'>): CaseOutcome => {
    const isThinned = endsEarly && sendsAll !== true;
    const key = JSON.stringify([{ ...scenario, name: '' }, seed, isThinned]);
    const outcome = known.get(key) ?? runFaultCase(scenario, seed, {}, true, isThinned);
    known.set(key, outcome);
    return outcome;
  };
  const runner: CheckRunner = async (jobs, _phase, done) => {
    for (const [index, job] of jobs.entries()) done(index, run(job));
    // Yield to the event loop, so that Vitest's worker can reply to its parent.
    await new Promise(setImmediate);
  };
  const options = { runner, only: fault, findings: false };
  const answerOf = async (check: typeof checkDeployment, more: object): Promise<RaceCheckResult> => {
    const [row] = (await check([file], { ...options, ...more })).report.faults;
    if (row === undefined) throw new Error(`${fault} was not run in\n${file.text}`);
    const passes: boolean[] = [];
    for (const require of REQUIREMENTS)
      passes.push((await check([file], { ...options, ...more, require })).required?.broken.length === 0);
    return { losesAll: isEmptying(row), passes, runs: row.runs + (row.race?.runs ?? 0) };
  };
  const both = async (check: typeof checkDeployment) => ({
    byDefault: await answerOf(check, {}),
    bySeeds: await answerOf(check, { seeds: SEEDS }),
  });
  const { topology, report } = await checkDeployment([file], options);
  const scenario = scenarioByFaultName(topology, fault, report.withinMs);
  const outcomes = Array.from({ length: SEEDS }, (_, index) => run({ scenario, seed: index + 1 }));
  const row = rowOf(faultCaseNamed(topology, fault), outcomes);
  return {
    ...(await both(checkDeployment)),
    plain: {
      losesAll: outcomes.some(isEmptying),
      passes: REQUIREMENTS.map((text) => breachesOf(parseRequirements(text), row).length === 0),
      runs: SEEDS,
    },
    ...(released === undefined ? {} : { released: await both(released) }),
  };
};

export interface Rates {
  /** The number of total losses that the reference finds. `found` counts those that the default check also finds. */
  readonly losses: number;
  readonly found: number;
  /** The number of requirements that the reference passes. `passed` counts those that the default check also passes. */
  readonly passes: number;
  readonly passed: number;
  /** The number of requirements that the default check passes but the reference does not. */
  readonly falsePasses: number;
}

export const ratesOf = (pairs: readonly (readonly [own: RaceCheckResult, reference: RaceCheckResult])[]): Rates => {
  const requirements = pairs.flatMap(([own, reference]) =>
    reference.passes.map((passes, index) => [own.passes[index], passes] as const),
  );
  return {
    losses: pairs.filter(([, reference]) => reference.losesAll).length,
    found: pairs.filter(([own, reference]) => reference.losesAll && own.losesAll).length,
    passes: requirements.filter(([, reference]) => reference).length,
    passed: requirements.filter(([own, reference]) => reference && own).length,
    falsePasses: requirements.filter(([own, reference]) => !reference && own).length,
  };
};
