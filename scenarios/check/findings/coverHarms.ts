/**
 * Accounts for the harms of a table.
 *
 * Always holds: each is inherent, or is covered by a finding of at least its severity, or leaves a finding undecided.
 */
import { groupBy } from '../../../sim/groupBy.ts';
import { applyFix } from '../../../sim/importers/fix/applyFix.ts';
import type { Fix } from '../../../sim/importers/fix/fix.ts';
import { statement } from '../../../sim/outcome/outcome.ts';
import type { Topology } from '../../../sim/topology/topology.ts';
import type { FaultTable } from '../faultTable.ts';
import { rankedRows } from '../summary/harms.ts';
import type { CheckReport } from '../table.ts';
import { findCauses } from './causes.ts';
import { type Proposal, type Suspect, fixesOf, proposalsOf } from './findingRules.ts';
import { type Harm, harmsOf, inherentWords } from './harm.ts';
import { UNEXPLAINED } from './unexplained.ts';

/** A harm, and the proposals whose fixes lessen it together. `faults`: its fault, and those that this stands for. */
export interface Covered extends Harm {
  readonly causes: readonly Proposal[];
  readonly faults: readonly string[];
}

export interface Coverage extends Required<Pick<CheckReport, 'inherent'>> {
  /** In the order of the report. */
  readonly covered: readonly Covered[];
  /** False if time ran out first. */
  readonly isCovered: boolean;
}

/** `proved`: the suspects that their own runs have shown. `others`: the faults that rules have run, selected or not. */
export const coverHarms = async (
  table: FaultTable,
  proved: readonly Suspect[],
  others: readonly string[],
  fixed: (fixes: readonly Fix[]) => Topology,
): Promise<Coverage> => {
  const [topology, report] = [table.topology, table.adopt()];
  const order = [...new Set([...rankedRows(report), ...report.faults].map(({ cell }) => cell))];
  const unselected = [...new Set(others)].filter((cell) => !order.includes(cell));
  const harms = [
    ...table.measured().toSorted((left, right) => order.indexOf(left.row.cell) - order.indexOf(right.row.cell)),
    ...(await table.repeat(unselected.map((cell) => ({ topology, cell, seeds: 1 })))),
  ].flatMap((one) => (typeof one === 'string' ? [] : harmsOf(one, topology, report.isCache === true)));
  const proposals = proposalsOf(topology);
  const testable = proposals.filter(({ suspicion: { mend } }) => mend !== null && applyFix(topology, mend) !== null);
  const proofOf = ({ id }: Proposal): Harm | undefined =>
    harms.find(({ row }) => proved.some((one) => one.id === id && one.proof.name === row.cell));
  // Of two fixes that help alike, prefer that of a rule about this very fault, or of one that has no other evidence.
  const specific = testable.filter(({ suspicion }) => suspicion.proof(topology) === null);
  const candidatesFor = (harm: Harm): readonly Proposal[] => {
    const rank = (one: Proposal): number =>
      proofOf(one)?.row === harm.row ? -1 : specific.includes(one) ? 0 : fixesOf([one]).length;
    return testable.filter(({ suspicion }) => suspicion.mayCause(harm)).sort((left, right) => rank(left) - rank(right));
  };
  const open = harms.filter((harm) => inherentWords(harm, false) === null);
  const found = await findCauses(new Map(open.map((harm) => [harm, candidatesFor(harm)])), table, fixed);
  const faultsOf = ({ row: { cell } }: Harm): readonly string[] => [
    cell,
    ...report.faults.flatMap((twin) => (twin.sameAs === cell ? twin.cell : [])),
  ];
  const causesOf = (harm: Harm, tested: readonly Proposal[]): readonly Proposal[] => {
    // One rule's fix may include that of another.
    const isIncluded = (one: Proposal): boolean => fixesOf([...tested, one]).length === fixesOf(tested).length;
    if (tested.length > 0) return testable.filter((one) => tested.includes(one) || (proofOf(one) && isIncluded(one)));
    // Without a fix to try, a rule that a failed primary has proved stands for the other faults of primaries.
    const untested = proposals.findLast(
      (one) => !testable.includes(one) && proofOf(one) && one.suspicion.mayCause(harm),
    );
    if (untested !== undefined && harm.hitsPrimary) return [untested];
    return inherentWords(harm, true) === null ? proposals.filter(({ id }) => id === UNEXPLAINED[harm.kind].id) : [];
  };
  const all = harms
    .filter((harm) => !open.includes(harm) || found.has(harm))
    .map((harm) => ({
      ...harm,
      faults: faultsOf(harm),
      causes: open.includes(harm) ? causesOf(harm, found.get(harm) ?? []) : [],
    }));
  const inherent = all.flatMap((harm) => {
    const words = harm.causes.length === 0 && order.includes(harm.row.cell) ? inherentWords(harm, true) : null;
    return words === null ? [] : [{ ...statement(words), faults: harm.faults }];
  });
  return {
    covered: all.filter(({ causes }) => causes.length > 0),
    inherent: groupBy(inherent, ({ text }) => text).map((same) => ({
      ...same[0],
      faults: same.flatMap(({ faults }) => faults),
    })),
    isCovered: all.length === harms.length && report.outcome.coverage.notRun.length === 0,
  };
};
