/**
 * Compares a check with its baseline: faults, findings and requirements.
 *
 * Invariant: every fault in either report is compared, or is listed with the reason why it could not be. If the
 * deployment is unchanged, a result that differs only because of different seeds is not a regression.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { type Scope, statement } from '../../../sim/model/results/outcome.ts';
import { amountText, duration, listPhrase, rateText } from '../../../sim/base/text/formatValues.ts';
import { SPEED_NAMES } from '../../../sim/model/topology/size.ts';
import type { DeploymentCheck } from '../../check/checkDeployment.ts';
import type { Finding } from '../../check/findings/finding.ts';
import { type Requirements, judgeRequirements, parseRequirements } from '../../check/requirements.ts';
import type { CheckReport, CheckRow } from '../../check/table.ts';
import type { Baseline } from './baselineFile.ts';
import type { BaselineChange, BaselineComparison, CheckInputs, ComparisonGap } from '../documents/baselineDocument.ts';
import { type EarlierRows, TOLERANCE, faultKindOf, rowChanges, worstRows } from '../../check/rowChanges.ts';
import { violatesOnlyUnknown } from './knownChecks.ts';
import { byHarm } from '../../check/summary/harms.ts';

/** The current check, which is compared with the baseline. */
export interface CurrentCheck extends Pick<DeploymentCheck, 'report' | 'required'> {
  /** The findings in the user's files. */
  readonly findings: readonly Finding[];
  /** The ids of the accepted findings. */
  readonly accepted: readonly string[];
  readonly require: string | null;
  readonly inputs: CheckInputs;
}

type PartialComparison = Pick<BaselineComparison, 'regressions' | 'improvements' | 'gaps'>;

const change = (kind: BaselineChange['kind'], subject: string, says: Said): BaselineChange => ({
  kind,
  subject,
  ...statement(says),
});

const gap = (kind: ComparisonGap['kind'], names: readonly string[], why: Said): readonly ComparisonGap[] =>
  names.length === 0 ? [] : [{ kind, names, ...statement(said`${why}: ${listPhrase(names)}`) }];

/** Compares the present check with the baseline. */
export const compareChecks = (baseline: Baseline, present: CurrentCheck): BaselineComparison => {
  const cells = present.report.faults
    .filter((row) => violatesOnlyUnknown(row, baseline.inputs.known))
    .map(({ cell }) => cell);
  const without = (report: CheckReport): CheckReport => ({
    ...report,
    faults: report.faults.filter(({ cell }) => !cells.includes(cell)),
  });
  const explained = baseline.explained?.filter((cell) => !cells.includes(cell)) ?? null;
  const comparison = compareKnown(
    { ...baseline, report: without(baseline.report), explained },
    { ...present, report: without(present.report) },
  );
  const why = said`Not compared, because they violate an invariant that the release of the baseline did not check`;
  return { ...comparison, gaps: [...comparison.gaps, ...gap('invariants', cells, why)] };
};

const compareKnown = (baseline: Baseline, present: CurrentCheck): BaselineComparison => {
  const header = { file: baseline.file, tolerance: TOLERANCE };
  const [wasServed, isServed] = [baseline.report.unserved === undefined, present.report.unserved === undefined];
  if (!wasServed || !isServed) {
    const names = [...baseline.report.faults, ...present.report.faults].map(({ cell }) => cell);
    return {
      ...header,
      compared: 0,
      regressions: wasServed ? [change('unserved', '', said`stops the deployment from serving its clients`)] : [],
      improvements: isServed ? [change('unserved', '', said`makes the deployment serve its clients`)] : [],
      gaps: gap('unknown', names, said`Not compared, because one of the deployments serves no clients`),
    };
  }
  const { compared, ...faults } = compareFaults(baseline, present.report);
  const parts = [compareRequirements(baseline, present), compareFindings(baseline, present, faults), faults];
  const regressions = parts.flatMap((part) => part.regressions);
  const improvements = parts.flatMap((part) => part.improvements);
  const gaps = parts.flatMap((part) => part.gaps);
  const why =
    baseline.caveat ??
    (isResampled(baseline, present)
      ? said`The deployment is unchanged, and these results differ only because of other seeds or options`
      : null);
  if (why === null) return { ...header, compared, regressions, improvements, gaps };
  const differing = [...new Set([...regressions, ...improvements].map(({ subject }) => subject))];
  return {
    ...header,
    compared,
    regressions: [],
    improvements: [],
    gaps: [...gaps, ...gap('sampling', differing, why)],
  };
};

/** Whether the current check ran the baseline's unchanged deployment, but with different seeds or fault durations. */
const isResampled = ({ inputs, report }: Baseline, present: CurrentCheck): boolean => {
  const runs = new Map(report.faults.map((row) => [row.cell, row.runs]));
  return (
    inputs.fingerprint !== null &&
    inputs.fingerprint === present.inputs.fingerprint &&
    (inputs.firstSeed !== present.inputs.firstSeed ||
      report.withinMs !== present.report.withinMs ||
      present.report.faults.some((row) => (runs.get(row.cell) ?? row.runs) !== row.runs))
  );
};

/**
 * Returns why a report does not contain a fault: time ran out (`notRun`), or the options excluded it (`notSelected`).
 * Returns null if neither applies.
 */
const skipReasonOf = ({ outcome, seeds }: CheckReport, { cell, kinds }: CheckRow): 'notRun' | 'notSelected' | null => {
  if (outcome.coverage.notRun.includes(cell)) return 'notRun';
  return !cell.includes(outcome.coverage.only ?? '') || (kinds.length > 1 && seeds.pairs === 0) ? 'notSelected' : null;
};

const compareFaults = (
  { report: then, isExhaustive, size }: Baseline,
  now: CheckReport,
): PartialComparison & { readonly compared: number } => {
  const earlier = new Map(then.faults.map((row) => [row.cell, row]));
  const present = new Set(now.faults.map(({ cell }) => cell));
  const missing = then.faults.filter(({ cell }) => !present.has(cell));
  const missingFor = (skip: ReturnType<typeof skipReasonOf>): readonly CheckRow[] =>
    missing.filter((row) => skipReasonOf(now, row) === skip);
  const removedKinds = new Set(missingFor(null).map(faultKindOf));
  const worstOfKind = new Map(groupBy(then.faults, faultKindOf).map((same) => [faultKindOf(same[0]), worstRows(same)]));
  const counterpartOf = (row: CheckRow): EarlierRows | null => {
    const same = earlier.get(row.cell);
    if (same !== undefined) return worstRows([same]);
    // A baseline that is not exhaustive may lack a fault that was possible in its deployment.
    // Such a fault counts as added only if another of the same kind has disappeared, as when a node is renamed.
    const isNew =
      skipReasonOf(then, row) === null && (isExhaustive || (removedKinds.has(faultKindOf(row)) && !row.isSharedHost));
    return isNew ? (worstOfKind.get(faultKindOf(row)) ?? null) : null;
  };
  const rows = now.faults.toSorted(byHarm).map((row) => ({ row, counterpart: counterpartOf(row) }));
  const changes = rows.flatMap(({ row, counterpart }) => {
    const isNew = !earlier.has(row.cell);
    const name = isNew ? said`${row.cell} (new, against the worst of its kind)` : row.cell;
    // A fault that the baseline lacks, such as the kill of an added node, is compared with the baseline's worst fault
    // of the same kind. Doing better than that worst case is not an improvement, so it is not reported as one.
    return (counterpart === null ? [] : rowChanges(counterpart, row, name))
      .filter(({ direction }) => !isNew || direction !== 'better')
      .map((one) => ({ ...one, cell: row.cell }));
  });
  const going = (direction: 'worse' | 'better'): readonly BaselineChange[] =>
    changes.flatMap((one) => (one.direction === direction ? [change(one.kind, one.cell, one.says)] : []));
  const namesOf = (some: readonly CheckRow[]): readonly string[] => some.map(({ cell }) => cell);
  const added = rows.filter(({ row, counterpart }) => counterpart !== null && !earlier.has(row.cell));
  const alone = rows.filter(({ counterpart }) => counterpart === null);
  const unknown = [...new Set(changes.filter(({ direction }) => direction === 'unknown').map(({ cell }) => cell))];
  return {
    compared: rows.length - alone.length,
    regressions: going('worse'),
    improvements: going('better'),
    gaps: [
      ...gap('notRun', now.outcome.coverage.notRun, said`Not compared, because the time ran out`),
      ...gap('notSelected', namesOf(missingFor('notSelected')), said`Not compared, because they are not selected now`),
      ...gap(
        'notInBaseline',
        namesOf(alone.map(({ row }) => row)),
        said`Not compared, because the baseline has no result for such a fault`,
      ),
      ...gap('unknown', unknown, said`Compared only in part, because the baseline lacks their data loss or downtime`),
      ...gap(
        'added',
        namesOf(added.map(({ row }) => row)),
        said`New, and compared with the worst earlier fault of their kind`,
      ),
      ...gap('removed', namesOf(missingFor(null)), said`No longer in the deployment`),
      ...(then.withinMs === now.withinMs ? [] : [lengthGap(then, now)]),
      ...sizeGaps(size, now.outcome.scope.size),
    ],
  };
};

const lengthGap = (then: CheckReport, now: CheckReport): ComparisonGap => ({
  kind: 'sampling',
  names: [],
  ...statement(said`Faults last ${duration(now.withinMs)} now, and lasted ${duration(then.withinMs)} in the baseline`),
});

const sizeText = (size: Scope['size']): Said =>
  size === undefined
    ? said`a tiny dataset`
    : said`${amountText(size.data)} in ${size.keys} keys at ${rateText(size.writeRate)}`;

/** Reports a difference in dataset size or speeds, which can change results even for an unchanged deployment. */
const sizeGaps = (then: Scope['size'], now: Scope['size']): readonly ComparisonGap[] => {
  if (then?.data !== now?.data || then?.keys !== now?.keys || then?.writeRate !== now?.writeRate) {
    const why = said`The declared size differs, which can change results: ${sizeText(now)} now, and ${sizeText(then)} in the baseline`;
    return [{ kind: 'size', names: [], ...statement(why) }];
  }
  const speeds = SPEED_NAMES.filter((name) => then?.speeds[name] !== now?.speeds[name]);
  return gap('size', speeds, said`These speeds differ from those of the baseline, which can change results`);
};

/**
 * Whether a finding that the baseline lacks only explains data loss or downtime that the baseline already had. Such a
 * finding is not a regression.
 */
const isOldHarm = ({ covers = [] }: Finding, { explained }: Baseline, { regressions }: PartialComparison): boolean => {
  // Normally the baseline must contain one of the faults that the finding explains. Skip that test if it may lack
  // the finding, since `--only` may have excluded those faults.
  return (
    covers.some((name) => explained?.includes(name) ?? true) &&
    !regressions.some(({ subject }) => covers.includes(subject))
  );
};

const compareFindings = (
  baseline: Baseline,
  { findings, accepted, inputs }: CurrentCheck,
  faults: PartialComparison,
): PartialComparison => {
  const ids = findings.map(({ id }) => id);
  const counted = findings.filter(({ isAdvisory }) => isAdvisory !== true).map(({ id }) => id);
  const added = counted.filter((id) => !baseline.findings.includes(id) && !accepted.includes(id));
  const renamed = findings.flatMap((finding) =>
    added.includes(finding.id) && isOldHarm(finding, baseline, faults) ? finding.id : [],
  );
  const fresh = added.filter((id) => !renamed.includes(id));
  const gone = baseline.findings.filter((id) => !ids.includes(id));
  const wasSought = (id: string): boolean => baseline.inputs.rules.includes(id);
  const isSought = (id: string): boolean => inputs.rules.includes(id);
  const skipped = statement(said`Findings are not compared, because this check did not look for them`);
  return {
    regressions: fresh.filter(wasSought).map((id) => change('finding', id, said`adds the finding ${id}`)),
    improvements: gone.filter(isSought).map((id) => change('finding', id, said`resolves the finding ${id}`)),
    gaps: [
      ...gap(
        'rollout',
        gone.filter((id) => isSought(id) && baseline.hazardous.includes(id)),
        said`DO NOT DEPLOY THIS CHANGE DIRECTLY. Check the earlier files, and follow the rollout steps of these findings`,
      ),
      ...gap(
        'findings',
        fresh.filter((id) => !wasSought(id)),
        said`Not compared, because the baseline did not look for these findings`,
      ),
      ...gap('findings', renamed, said`New findings for harms that the baseline already has`),
      ...(inputs.rules.length === 0 && baseline.inputs.rules.length > 0
        ? [{ kind: 'findings' as const, names: gone, ...skipped }]
        : []),
    ],
  };
};

/**
 * Whether any fault in the report breaks the single requirement `part`, such as `rto<=15s`. A `survives` requirement
 * limits which faults count: with `survives=1machine`, only the failures of one machine do.
 */
const breaks = (report: CheckReport, part: string, { survives }: Requirements): boolean => {
  const faults = report.faults.filter(
    ({ kinds }) =>
      survives === null ||
      (kinds.length <= survives.count && kinds.every((kind) => survives.kind === 'failure' || kind === survives.kind)),
  );
  return judgeRequirements(parseRequirements(part), { ...report, faults }, []).broken.length > 0;
};

/** Evaluates each current requirement on both reports, since the baseline may have had other requirements or none. */
const compareRequirements = (baseline: Baseline, { report, required, require }: CurrentCheck): PartialComparison => {
  if (require === null || required === null) return { regressions: [], improvements: [], gaps: [] };
  const all = parseRequirements(require);
  const wasMet = baseline.required?.met === require;
  const parts = require.split(',').map((text) => {
    const part = text.trim();
    return { part, before: !wasMet && breaks(baseline.report, part, all), after: breaks(report, part, all) };
  });
  const omitted = required.reasons
    .flatMap(({ phrase: { code, values } }) => (code === 'require.omitted' ? [values['name'] as string] : []))
    .filter((name) => wasMet || baseline.omissions?.includes(name) === false);
  const isComplete = baseline.report.faults.every((row) => skipReasonOf(report, row) === null);
  return {
    regressions: [
      ...parts
        .filter(({ before, after }) => after && !before)
        .map(({ part }) => change('requirement', part, said`breaks the requirement ${part}`)),
      ...omitted.map((name) =>
        change('requirement', name, said`adds a part that is not modelled (${name}), so the requirements are not met`),
      ),
    ],
    improvements: parts
      .filter(({ before, after }) => before && !after && isComplete && baseline.required?.ok === false)
      .map(({ part }) => change('requirement', part, said`meets the requirement ${part}`)),
    gaps: [],
  };
};
