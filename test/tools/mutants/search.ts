/**
 * Looks for a planted bug as a campaign would: seed after seed, until a check that holds at the same seed without the
 * bug is violated with it.
 */
import { type OwnParts, type ResolvedScenario, type RunReport, runScenario } from '../../../sim/index.ts';

/** What ends well or not for reasons of the plan: a bug is caught by what must always hold. */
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

export interface Catch {
  readonly seed: number;
  /** Names of the checks that saw it; an error of the engine's own stands as `crash: …`. */
  readonly checks: readonly string[];
}

const violated = (report: RunReport): readonly string[] =>
  report.verdicts
    .filter(({ name, verdict }) => verdict === 'violated' && !LIVENESS.includes(name))
    .map(({ name }) => name);

/** What is looked at, and with which workloads and checks beside those that are always there. */
export interface Hunted {
  readonly bug: string;
  readonly scenario: ResolvedScenario;
  readonly own?: OwnParts;
}

/** A run with the bug, and which checks complain; `report` is null if it ended in an error. */
interface Tried {
  readonly checks: readonly string[];
  readonly report: RunReport | null;
}

const tryWith = ({ scenario, bug, own = {} }: Hunted, seed: number): Tried => {
  try {
    const report = runScenario(scenario, seed, { ...own, bugs: [bug] });
    return { checks: violated(report), report };
  } catch (failure) {
    if (!(failure instanceof Error)) throw failure;
    return { checks: [`crash: ${failure.message}`], report: null };
  }
};

/** Which checks complain at this seed with the bug. */
export const checksWith = (hunted: Hunted, seed: number): readonly string[] => tryWith(hunted, seed).checks;

/** The same with only those checks that see the bug: they do not complain without it. */
export const tryAgainst = (hunted: Hunted, seed: number): Tried => {
  const { checks, report } = tryWith(hunted, seed);
  const without = checks.length === 0 ? [] : violated(runScenario(hunted.scenario, seed, hunted.own));
  return { checks: checks.filter((name) => !without.includes(name)), report };
};

/** The first seed that shows it; null: none of so many did. */
export const hunt = (hunted: Hunted, seedsMax: number): Catch | null => {
  for (let seed = 1; seed <= seedsMax; seed++) {
    const { checks } = tryAgainst(hunted, seed);
    if (checks.length > 0) return { seed, checks };
  }
  return null;
};
