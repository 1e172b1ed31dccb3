/**
 * Classifies each fix as recommended, a trade-off or rejected, and chooses the change to make first. Reports and
 * `--fix` only read the result.
 *
 * Invariant: the fix that the report recommends first has been run against all selected faults, if it can be simulated.
 * Its `worse` field lists each fault whose result it worsens.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { statement } from '../../../sim/model/results/outcome.ts';
import type { Wording } from '../../../sim/base/text/phrase.ts';
import { listPhrase } from '../../../sim/base/text/formatValues.ts';
import type { FaultTable } from '../faultTable.ts';
import { rankedRows } from '../summary/harms.ts';
import type { CheckReport, CheckRow } from '../table.ts';
import { DATA_RULES } from './dataRules.ts';
import type { FindingsResult } from './findFindings.ts';
import type { Finding, FixDecision } from './finding.ts';
import { isUsable, phraseLookup } from './fixText.ts';
import { type SideEffect, sideEffectsOf } from './sideEffects.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { severityOf } from './harm.ts';

export interface DecisionTools {
  readonly table: FaultTable;
  /** Runs the fault table of a fixed topology, with only one seed per fault unless `isThorough` is set. */
  readonly tableOf: (topology: Topology, isThorough: boolean) => Promise<CheckReport | null>;
  /** The ID of a finding whose fix the user has asked about. */
  readonly asked: string | undefined;
  /** The IDs of the findings that the user has accepted. */
  readonly accepted: readonly string[];
}

type FindingFix = NonNullable<Finding['mend']>;

const NAMED_MAX = 6;

/** Returns the findings with a decision on each fix, and the fixes that `--fix` may write. */
export const decideFixes = async (found: FindingsResult, tools: DecisionTools): Promise<FindingsResult> => {
  const decided = new Map(found.findings.map((finding) => [finding.id, withDecision(finding)]));
  const compare = async ({ id }: Finding): Promise<Finding> => {
    const finding = decided.get(id) as Finding;
    const fix = found.fixes.find((candidate) => candidate.id === id);
    if (fix === undefined || !isUsable(finding.mend) || finding.mend.compared !== undefined) return finding;
    const after = await tools.tableOf(fix.fixed.topology, id === tools.asked);
    const compared = after === null ? finding : await withTable(finding, finding.mend, after, tools.table);
    decided.set(id, compared);
    return compared;
  };
  const selected = tools.table.cells.map(({ name }) => name);
  const harms = found.covered.filter(({ row }) => selected.includes(row.cell));
  const lead = rankedRows(tools.table.report())[0]?.cell;
  const candidates = [
    ...found.findings.flatMap(({ id }) =>
      DATA_RULES.some((rule) => rule.id === id && rule.needsNoFault) ? { id, first: {} } : [],
    ),
    ...helping(harms.filter((harm) => harm.row.cell === lead || severityOf(harm) !== 'low')),
    // Next, consider the findings in order of severity. Skip this if some rule's runs are incomplete, because that rule
    // might have produced a more severe finding.
    ...found.findings.flatMap(({ id, severity }) =>
      severity === 'low' || found.unfinished.length > 0 ? [] : { id, first: {} },
    ),
    ...helping(harms),
  ];
  for (const { id, first } of candidates) {
    const finding = decided.get(id) as Finding;
    // Never recommend `single-node` as the first change, because running one server is a choice rather than a defect.
    if (
      (finding.isAdvisory && !finding.covers?.includes(lead ?? '')) ||
      tools.accepted.includes(id) ||
      id === 'single-node'
    )
      continue;
    const compared = await compare(finding);
    if (compared.mend === null ? compared.advice === undefined : !isUsable(compared.mend)) continue;
    decided.set(id, { ...compared, first: compared.mend === null ? {} : first });
    break;
  }
  for (const finding of found.findings) if (finding.id === tools.asked) await compare(finding);
  return {
    ...found,
    findings: [...decided.values()],
    fixes: found.fixes.filter(({ id, fixed }) => !fixed.isManual && isUsable(decided.get(id)?.mend ?? null)),
  };
};

const helping = (harms: FindingsResult['covered']): readonly Required<Pick<Finding, 'id' | 'first'>>[] =>
  harms.flatMap(({ causes, row }) => causes.map(({ id }) => ({ id, first: { helps: row.cell } })));

const decision = (kind: FixDecision['kind'], reason: Said): FixDecision => ({ kind, ...statement(reason) });

const withFix = (finding: Finding, mend: FindingFix): Finding => ({ ...finding, mend });

/**
 * Marks a finding's fix as recommended, a trade-off or rejected, by whether it removed the problem in a rerun and
 * whether it causes new problems.
 */
const withDecision = (finding: Finding): Finding => {
  const { mend, phrases = {} } = finding;
  if (mend === null) return finding;
  const words = phraseLookup(phrases);
  const [worse] = mend.worse ?? [];
  const grave = mend.folded?.find(
    ({ isFixed, severity }) => !isFixed && (severity === 'high' || severity === 'critical'),
  );
  const own = !mend.verified
    ? decision(
        'rejected',
        worse === undefined ? said`it does not help: ${words(mend.evidence)}` : said`it ${worse.phrase}`,
      )
    : grave !== undefined
      ? decision('rejected', said`with it, ${words(grave.says)}`)
      : worse === undefined
        ? decision('recommended', said`it removes the problem from the run that showed it`)
        : decision('trade-off', said`it ${worse.phrase}`);
  return withFix(finding, { ...mend, decision: own });
};

/**
 * Revises the decision on a fix, using `after`, the results of the faults rerun with the fix. The fix is rejected if
 * some fault now loses a dataset, stops the service permanently or violates an invariant.
 */
const withTable = async (
  finding: Finding,
  mend: FindingFix,
  after: CheckReport,
  table: FaultTable,
): Promise<Finding> => {
  if (after.unserved !== undefined) {
    const why = phraseLookup(after.phrases ?? {})(after.unserved);
    return withFix(finding, {
      ...mend,
      decision: decision('rejected', said`the deployment does not work with it: ${why}`),
    });
  }
  const effects = await sideEffectsOf(table, after);
  const own = after.faults.some(({ cell }) => cell === finding.proof.failure) ? [] : (mend.worse ?? []);
  const worse = [...own, ...effects];
  const rowOf = ({ cell }: SideEffect): CheckRow => after.faults.find((row) => row.cell === cell) as CheckRow;
  const grave = effects.find(({ isGrave }) => isGrave === true);
  const [worst] = grave === undefined ? worse : [grave];
  const others = effects.filter((effect) => rowOf(effect).sameAs === undefined).map(({ cell }) => cell);
  const more = [...new Set(others)].filter((cell) => cell !== (worst as Partial<SideEffect> | undefined)?.cell);
  const left = after.outcome.coverage.notRun.length;
  const count = after.faults.length;
  const result = (): Wording => {
    if (worst === undefined && count === 1) return said`it does not make the selected fault worse`;
    if (worst === undefined) return said`it makes none of ${count} {0|fault|faults} worse`;
    return more.length === 0
      ? said`it ${worst.phrase}`
      : said`it ${worst.phrase}, and also makes ${listPhrase(more, NAMED_MAX)} worse`;
  };
  const reason = left === 0 ? said`${result()}` : said`${result()}; time ran out before ${left} more were run with it`;
  const kind = grave !== undefined ? 'rejected' : worst !== undefined || left > 0 ? 'trade-off' : 'recommended';
  return withFix(finding, { ...mend, worse, compared: count, decision: decision(kind, reason) });
};
