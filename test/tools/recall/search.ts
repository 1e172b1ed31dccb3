/**
 * Looks for known bugs in one release, as `explore --no-excuses --no-mutate` does. The bugs do not guide the search:
 * they only decide which failures are worth shrinking.
 */
import { findScenario } from '../../../scenarios/index.ts';
import { withBinaryVersions } from '../../../scenarios/node/binary/binaryVersions.ts';
import { realServers } from '../../../scenarios/node/binary/realServers.ts';
import { testedBinaries } from '../../../scenarios/node/binary/selfTest.ts';
import { candidateFailures } from '../../../sim/explore/candidate.ts';
import { type FailureClass, detailOf } from '../../../sim/explore/failureClass.ts';
import { shrink } from '../../../sim/explore/shrink.ts';
import { expandScenario } from '../../../sim/fault/expandPlan.ts';
import type { RunReport } from '../../../sim/report.ts';
import { runScenario, runUntilConverged } from '../../../sim/run/run.ts';
import type { ExpandedScenario, ResolvedScenario } from '../../../sim/scenario.ts';
import type { Bug, Family } from './bugs.ts';

/** The path of a release's server. */
export type PathOf = (release: string) => string;

export interface Find {
  readonly issue: string;
  readonly seed: number;
  readonly scenario: ExpandedScenario;
  readonly detail: string;
}

const runOn = (path: string, scenario: ResolvedScenario, seed: number, run = runUntilConverged): RunReport =>
  run(scenario, seed, { realServers: realServers(testedBinaries([path], [])) });

export const scenarioFor = (family: Family, path: string): ResolvedScenario => ({
  ...withBinaryVersions(findScenario(`${family}/random`) as ResolvedScenario, testedBinaries([path], [])),
  excuses: false,
});

/** Other known defects of the fixed release are excused. A step without a target is no failure. */
const fails = (path: string, scenario: ExpandedScenario, seed: number, check?: string): boolean => {
  const excusing = { ...scenario, excuses: true };
  return candidateFailures(excusing, { seed, plan: scenario.plan }, runOn(path, excusing, seed)).some(
    (failure) => failure.check === (check ?? failure.check),
  );
};

/** With `check`, the fixed release may fail other checks, since a run that is not yet shrunk can meet a second bug. */
const isBug = (bug: Bug, scenario: ExpandedScenario, seed: number, pathOf: PathOf, check?: string): boolean =>
  bug.trigger?.test(JSON.stringify(scenario)) !== false &&
  // A bug without an excuse must not be another known defect.
  (bug.symptom === undefined
    ? runOn(pathOf(bug.affected), { ...scenario, excuses: true }, seed).defects?.some(
        ({ issue }) => issue === bug.issue,
      ) === true
    : fails(pathOf(bug.affected), scenario, seed)) &&
  !fails(pathOf(bug.fixed), scenario, seed, check) &&
  (bug.stillIn === undefined || fails(pathOf(bug.stillIn), scenario, seed));

/** Runs one seed, and returns the bugs that its failures show after shrinking. `bugs` are all of one release. */
export const searchSeed = (
  bugs: readonly Bug[],
  given: ResolvedScenario,
  seed: number,
  { path, pathOf, shrinkRuns }: { readonly path: string; readonly pathOf: PathOf; readonly shrinkRuns: number },
): { readonly failures: readonly FailureClass[]; readonly finds: readonly Find[] } => {
  const scenario = expandScenario(given, seed);
  const excused = runOn(path, { ...scenario, excuses: true }, seed);
  const met = (excused.defects ?? []).map(({ issue }) => issue);
  const report = bugs.some(({ issue }) => met.includes(issue)) ? runOn(path, given, seed) : excused;
  const failures = candidateFailures(given, { seed }, report);
  const remaining = candidateFailures(given, { seed }, excused).map(({ check }) => check);
  const finds = bugs.flatMap((bug): readonly Find[] => {
    const shows = (failure: FailureClass): boolean =>
      bug.symptom?.test(detailOf(report, failure)?.detail ?? '') ??
      (met.includes(bug.issue) && !remaining.includes(failure.check));
    for (const failure of failures.filter(shows)) {
      if (!isBug(bug, scenario, seed, pathOf, failure.check)) break;
      const shrunk = shrink(scenario, seed, failure, (smaller, at) => runOn(path, smaller, at), {
        runsMax: shrinkRuns,
      });
      const failsInFull = !runOn(path, shrunk.scenario, seed, runScenario).ok;
      if (failsInFull && bug.symptom?.test(shrunk.detail) !== false && isBug(bug, shrunk.scenario, seed, pathOf))
        return [{ issue: bug.issue, seed, scenario: shrunk.scenario, detail: shrunk.detail }];
    }
    return [];
  });
  return { failures, finds };
};
