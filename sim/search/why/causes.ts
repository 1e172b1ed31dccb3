/**
 * Finds the causes of a run's harms (data loss, downtime, lost redundancy and violated invariants) by rerunning it with
 * changes. `docs/reference/causes.md` describes the method.
 */
import { said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../../inputs/importers/deployment/importDeployment.ts';
import { groupBy } from '../../base/groupBy.ts';
import { statement } from '../../model/results/outcome.ts';
import type { RunReport } from '../../model/report.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import { quoteArgument } from '../../base/text/command.ts';
import { renderMessage } from '../../base/text/phrase.ts';
import { describeCost, describeExperiment, describeUndetermined } from './describeCauses.ts';
import type { Change, RunEvidence } from './change.ts';
import { changesOf } from './changes.ts';
import { ExperimentRunner, type Trials } from './experimentRunner.ts';
import { amountOf, harmsIn, isClearlyLess, observe, worsened } from './observation.ts';
import type { Causes, ChangeReport, Experiment, RunObservation } from '../../model/results/experiments.ts';
import { type CauseFinding, Search } from './search.ts';
import { locateSettings } from './locateSettings.ts';

export interface CauseOptions {
  /** The deployment files behind the scenario, used to locate settings. */
  readonly files?: readonly DeploymentFile[];
  /** The command that repeats the run. Default: the one in its report. */
  readonly replay?: string | null;
  /**
   * Maximum number of runs, not counting the original. Default: 39, or 119 if there are more than 22 changes to try.
   */
  readonly runsMax?: number;
  /** A filter for the changes to try. If it is set, changes are tried only individually. */
  readonly only?: (change: Change) => boolean;
  /** The IDs of changes that are not to be tried. */
  readonly untried?: readonly string[];
  /** Called before the first run, with the maximum number of runs. */
  readonly onBudget?: (runsMax: number) => void;
}

/** The default limits on experiment runs, for few and for many candidate changes. The original run is not counted. */
const RUNS = { small: 39, large: 119 } as const;
const SMALL_CHANGES_MAX = 22;

/**
 * Searches for the causes of what went wrong in `report`. `scenario` must contain the plan that was run to produce
 * `report`.
 */
export function* searchCauses(
  scenario: ExpandedScenario,
  report: RunReport,
  options: CauseOptions = {},
): Trials<Causes> {
  const { files = [], replay = report.replay, only, untried = [] } = options;
  const original = observe(report);
  const harms = harmsIn(original);
  const evidence: RunEvidence = {
    report,
    has: (...kinds) => harms.some(({ kind }) => kinds.includes(kind)),
    hasStep: (code) => report.explanation?.steps.some((step) => code.test(step.code)) === true,
  };
  const all = changesOf(scenario).filter(({ id }) => !untried.includes(id));
  const fitting = all.filter(
    (change) => harms.length > 0 && change.fits?.(evidence) !== false && only?.(change) !== false,
  );
  // Try the fixes first, in case the run limit is reached: there are few, and they match this run's symptoms.
  const changes = (['fix', 'step', 'setting'] as const).flatMap((kind) =>
    fitting.filter((change) => change.kind === kind),
  );
  const runsMax = options.runsMax ?? (changes.length <= SMALL_CHANGES_MAX ? RUNS.small : RUNS.large);
  options.onBudget?.(runsMax);
  const lab = new ExperimentRunner(scenario, all, report.seed, original, runsMax);
  const findings = yield* new Search(lab, report.seed).find(harms, changes, only === undefined);
  const resultOf = (set: readonly Change[]): RunObservation | null | undefined =>
    lab.result({ changes: set, seed: report.seed });
  const reportOf = (change: Change): ChangeReport => {
    const { id, kind, label, short = label, lines = [], planIndexes } = change;
    const result = resultOf([change]);
    const known = { ...(planIndexes && { planIndexes }), ...(result && { result }) };
    return { id, kind, text: renderMessage(label), places: locateSettings(lines, files), label: short, ...known };
  };
  const confirmed = rankExperiments(findings, original, (set) => resultOf(set) as RunObservation);
  const experiments = confirmed.map(({ set, result, helped }): Experiment => {
    const reduces = helped.map(({ harm }) => harm);
    const reports = set.map(reportOf);
    const worse = worsened(original, result);
    const cost = describeCost(set, original, result, worse);
    const weakened = worse.filter(({ kind }) => kind === 'invariant' || kind === 'redundancy');
    const price = describeCost(set, original, result, weakened);
    return {
      ...describeExperiment(set, reports, reduces, original, result),
      changes: reports,
      reduces,
      seeds: [...new Set(helped.flatMap(({ harmed }) => harmed))],
      result,
      cost: cost === null ? null : statement(said`Cost: ${cost}`),
      ...(price === null ? {} : { price: statement(price) }),
      replay:
        replay === null || replay === ''
          ? null
          : `${replay} --change ${quoteArgument(set.map(({ id }) => id).join(','))}`,
    };
  });
  const rest = changes.filter((change) => confirmed.every(({ set }) => !set.includes(change)));
  const isUndecided = (change: Change): boolean => {
    const result = resultOf([change]) ?? null;
    const mayHelp = ({ harm, isSteady, unconfirmed }: CauseFinding): boolean =>
      isSteady
        ? unconfirmed.flat().includes(change)
        : isClearlyLess(harm, amountOf(original, harm), amountOf(result ?? original, harm));
    return result === null || findings.some(mayHelp);
  };
  return {
    original,
    harms: findings.map((finding) => ({
      harm: finding.harm,
      seeds: finding.seeds,
      harmedSeeds: finding.harmed,
      experiments: confirmed.flatMap(({ helped }, index) => (helped.includes(finding) ? [index] : [])),
      ...(finding.causes.length > 0
        ? {}
        : { note: describeUndetermined(finding, rest.length === 0 || !rest.every(isUndecided), original) }),
    })),
    experiments,
    tried: rest.filter((change) => !isUndecided(change)).map(reportOf),
    undecided: findings.some(({ isSteady }) => isSteady) ? rest.filter(isUndecided).map(reportOf) : [],
    runs: lab.runs,
    runsMax,
  };
}

interface ConfirmedExperiment {
  readonly set: readonly Change[];
  readonly result: RunObservation;
  readonly helped: readonly CauseFinding[];
}

/**
 * Sorts the experiments that helped: changes to specific settings first, then broad changes such as a shorter timeout,
 * then removed plan steps. Within each group, the order prefers experiments that reduce the most serious problem (such
 * as data loss), then those that make nothing worse, and then those that remove the problem entirely.
 */
const rankExperiments = (
  findings: readonly CauseFinding[],
  original: RunObservation,
  resultOf: (set: readonly Change[]) => RunObservation,
): readonly ConfirmedExperiment[] => {
  const pairs = findings.flatMap((finding) => finding.causes.map((set) => ({ finding, set })));
  const keysOf = ({ set, result, helped }: ConfirmedExperiment): readonly number[] => [
    Number(set.some(({ kind }) => kind === 'step')),
    set.filter(({ isBlunt, isProtective }) => isBlunt === true || isProtective === true).length,
    findings.indexOf(helped[0] as CauseFinding),
    worsened(original, result).length,
    -helped.length,
    Math.sign(amountOf(result, (helped[0] as CauseFinding).harm)),
    set.filter(({ kind }) => kind === 'fix').length,
  ];
  return groupBy(pairs, ({ set }) => set.map(({ id }) => id).join())
    .map((same): ConfirmedExperiment => ({
      set: same[0].set,
      result: resultOf(same[0].set),
      helped: same.map(({ finding }) => finding),
    }))
    .sort((left, right) => {
      const others = keysOf(right);
      return (
        keysOf(left)
          .map((key, index) => key - (others[index] ?? 0))
          .find((difference) => difference !== 0) ?? 0
      );
    });
};
