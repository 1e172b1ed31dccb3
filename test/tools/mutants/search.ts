/**
 * Searches for an injected bug seed by seed, until the bug violates an invariant that holds at that seed without it.
 */
import { type OwnParts, type ResolvedScenario, type RunReport, runScenario } from '../../../sim/index.ts';

/** Liveness invariants, which the plan alone can violate. They do not count as detecting a bug. */
const LIVENESS: readonly string[] = [
  'convergence',
  'service-restored',
  'fresh-reads',
  'sentinels-agree',
  'one-writable-primary',
  'slot-maps-agree',
  'config-epochs-unique',
  'model-agrees',
];

export interface Detection {
  readonly seed: number;
  /** The names of the invariants that detected the bug. An exception in the engine appears as `crash: …`. */
  readonly checks: readonly string[];
}

const violated = (report: RunReport): readonly string[] =>
  report.verdicts
    .filter(({ name, verdict }) => verdict === 'violated' && !LIVENESS.includes(name))
    .map(({ name }) => name);

/** A bug to search for, with its scenario and any custom workloads and invariants. */
export interface BugSearchTarget {
  readonly bug: string;
  readonly scenario: ResolvedScenario;
  readonly own?: OwnParts;
}

/** The result of a run with the bug: the violated invariants, and the report, or null if the run threw. */
interface MutantRun {
  readonly checks: readonly string[];
  readonly report: RunReport | null;
}

const tryWith = ({ scenario, bug, own = {} }: BugSearchTarget, seed: number): MutantRun => {
  try {
    const report = runScenario(scenario, seed, { ...own, bugs: [bug] });
    return { checks: violated(report), report };
  } catch (failure) {
    if (!(failure instanceof Error)) throw failure;
    return { checks: [`crash: ${failure.message}`], report: null };
  }
};

/** Returns the safety invariants that are violated at this seed with the bug injected. */
export const checksWith = (hunted: BugSearchTarget, seed: number): readonly string[] => tryWith(hunted, seed).checks;

/** Runs a seed with the bug, and keeps only the violations that do not also occur without it. */
export const tryAgainst = (hunted: BugSearchTarget, seed: number): MutantRun => {
  const { checks, report } = tryWith(hunted, seed);
  const without = checks.length === 0 ? [] : violated(runScenario(hunted.scenario, seed, hunted.own));
  return { checks: checks.filter((name) => !without.includes(name)), report };
};

/** Returns the first seed at which the bug is detected, or null if there is none up to `seedsMax`. */
export const findDetectingSeed = (hunted: BugSearchTarget, seedsMax: number): Detection | null => {
  for (let seed = 1; seed <= seedsMax; seed++) {
    const { checks } = tryAgainst(hunted, seed);
    if (checks.length > 0) return { seed, checks };
  }
  return null;
};
