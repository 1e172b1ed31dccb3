/**
 * Looks for known bugs in one release, as `explore --no-excuses --no-mutate` does. The bugs do not guide the search:
 * they only decide which failures are worth shrinking.
 */
import { findScenario } from '../../../scenarios/index.ts';
import { withBinaryVersions } from '../../../scenarios/node/binary/binaryVersions.ts';
import { realServers } from '../../../scenarios/node/binary/realServers.ts';
import { testedBinaries } from '../../../scenarios/node/binary/selfTest.ts';
import { candidateFailures } from '../../../sim/search/explore/candidate.ts';
import { type FailureClass, detailOf } from '../../../sim/search/explore/failureClass.ts';
import { shrink } from '../../../sim/search/explore/shrink.ts';
import { expandScenario } from '../../../sim/fault/expandPlan.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import { runScenario, runUntilConverged } from '../../../sim/run/run.ts';
import type { ExpandedScenario, ResolvedScenario } from '../../../sim/model/scenario.ts';
import { releasePath } from '../../support/releasePath.ts';
import type { Bug, Family } from './bugs.ts';

/** The values of `--binary`. */
type BinaryFlags = readonly string[];

/** Returns the binaries for a search of the bug in a release. They are installed at their first use. */
export const binariesFor = ({ affected, upgradedFrom }: Bug, release: string = affected): BinaryFlags =>
  upgradedFrom === undefined
    ? [releasePath(release)]
    : [releasePath(upgradedFrom), `${affected.replace(/\.\d+$/, '')}=${releasePath(release)}`];

export interface FoundBug {
  readonly issue: string;
  readonly seed: number;
  readonly scenario: ExpandedScenario;
  readonly detail: string;
}

const runOn = (binaries: BinaryFlags, scenario: ResolvedScenario, seed: number, run = runUntilConverged): RunReport =>
  run(scenario, seed, { realServers: realServers(testedBinaries(binaries, [])) });

export const scenarioFor = (family: Family, binaries: BinaryFlags): ResolvedScenario => ({
  ...withBinaryVersions(findScenario(`${family}/random`) as ResolvedScenario, testedBinaries(binaries, [])),
  excuses: false,
});

/** Returns whether the scenario fails on these binaries. Known defects and steps without a target are not failures. */
const fails = (binaries: BinaryFlags, scenario: ExpandedScenario, seed: number, check?: string): boolean => {
  const excusing = { ...scenario, excuses: true };
  return candidateFailures(excusing, { seed, plan: scenario.plan }, runOn(binaries, excusing, seed)).some(
    (failure) => failure.check === (check ?? failure.check),
  );
};

/**
 * Returns whether a failure is this bug: it occurs on the affected release and not on the fixed one. With `check`, the
 * fixed release may violate other invariants, since an unshrunk run can hit a second bug.
 */
const isBug = (bug: Bug, scenario: ExpandedScenario, seed: number, check?: string): boolean =>
  bug.trigger?.test(JSON.stringify(scenario)) !== false &&
  // A bug that is not listed as a known defect must still fail when known defects are tolerated.
  (bug.symptom === undefined
    ? runOn(binariesFor(bug), { ...scenario, excuses: true }, seed).defects?.some(
        ({ issue }) => issue === bug.issue,
      ) === true
    : fails(binariesFor(bug), scenario, seed)) &&
  !fails(binariesFor(bug, bug.fixed), scenario, seed, check) &&
  (bug.stillIn === undefined || fails(binariesFor(bug, bug.stillIn), scenario, seed));

/** Runs one seed, and returns the bugs that its shrunk failures show. All `bugs` must affect the same release. */
export const searchSeed = (
  bugs: readonly Bug[],
  given: ResolvedScenario,
  seed: number,
  { binaries, shrinkRuns }: { readonly binaries: BinaryFlags; readonly shrinkRuns: number },
): { readonly failures: readonly FailureClass[]; readonly finds: readonly FoundBug[] } => {
  const scenario = expandScenario(given, seed);
  const excused = runOn(binaries, { ...scenario, excuses: true }, seed);
  const met = (excused.defects ?? []).map(({ issue }) => issue);
  const report = bugs.some(({ issue }) => met.includes(issue)) ? runOn(binaries, given, seed) : excused;
  const failures = candidateFailures(given, { seed }, report);
  const remaining = candidateFailures(given, { seed }, excused).map(({ check }) => check);
  const finds = bugs.flatMap((bug): readonly FoundBug[] => {
    const shows = (failure: FailureClass): boolean =>
      bug.symptom?.test(detailOf(report, failure)?.detail ?? '') ??
      (met.includes(bug.issue) && !remaining.includes(failure.check));
    for (const failure of failures.filter(shows)) {
      if (!isBug(bug, scenario, seed, failure.check)) break;
      const shrunk = shrink(scenario, seed, failure, (smaller, at) => runOn(binaries, smaller, at), {
        runsMax: shrinkRuns,
      });
      const failsInFull = !runOn(binaries, shrunk.scenario, seed, runScenario).ok;
      if (failsInFull && bug.symptom?.test(shrunk.detail) !== false && isBug(bug, shrunk.scenario, seed))
        return [{ issue: bug.issue, seed, scenario: shrunk.scenario, detail: shrunk.detail }];
    }
    return [];
  });
  return { failures, finds };
};
