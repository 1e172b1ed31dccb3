/**
 * Assigns each data loss and downtime (harm) in the results table to the findings that cause it.
 *
 * Invariant: no loss or downtime goes unreported. Each is reported in one of three ways: as unavoidable in this kind of
 * deployment, as explained by a finding that is at least as severe, or as a search for its cause that did not finish.
 */
import { groupBy } from '../../../sim/base/groupBy.ts';
import { applyFix } from '../../../sim/inputs/importers/fix/applyFix.ts';
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import { statement } from '../../../sim/model/results/outcome.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { FaultTable } from '../faultTable.ts';
import { rankedRows } from '../summary/harms.ts';
import type { CheckReport } from '../table.ts';
import { findCauses } from './causes.ts';
import { type Proposal, type Suspect, fixesOf, proposalsOf } from './findingRules.ts';
import { type Harm, describeInherentHarm, harmsOf } from './harm.ts';
import { UNEXPLAINED } from './unexplained.ts';

/**
 * A fault's data loss or downtime, with the configuration problems whose fixes reduce it (`causes`). `faults` names
 * that fault and the equivalent faults on other nodes.
 */
export interface CoveredHarm extends Harm {
  readonly causes: readonly Proposal[];
  readonly faults: readonly string[];
}

export interface Coverage extends Required<Pick<CheckReport, 'inherent'>> {
  /** The losses and downtimes that findings account for, in report order. */
  readonly covered: readonly CoveredHarm[];
  /** Whether every loss and downtime was examined before time ran out. */
  readonly isCovered: boolean;
}

/**
 * Finds which configuration problems cause each loss and downtime in the fault table. `proved` lists the problems that
 * a run has already confirmed. `others` names the faults that were run to test for problems; they are examined even if
 * the user did not select them. `fixed` returns the topology with the given fixes applied.
 */
export const coverHarms = async (
  table: FaultTable,
  proved: readonly Suspect[],
  others: readonly string[],
  fixed: (fixes: readonly Fix[]) => Topology,
): Promise<Coverage> => {
  const [topology, report] = [table.topology, table.adoptExtraSeeds()];
  const order = [...new Set([...rankedRows(report), ...report.faults].map(({ cell }) => cell))];
  const unselected = [...new Set(others)].filter((cell) => !order.includes(cell));
  const harms = [
    ...table.measured().toSorted((left, right) => order.indexOf(left.row.cell) - order.indexOf(right.row.cell)),
    ...(await table.repeat(unselected.map((cell) => ({ topology, cell, seeds: 1 })))),
  ].flatMap((one) => (typeof one === 'string' ? [] : harmsOf(one, topology, report.isCache === true)));
  const proposals = proposalsOf(topology);
  const testable = proposals.filter(({ suspicion: { mend } }) => mend !== null && applyFix(topology, mend) !== null);
  const proofOf = ({ id }: Proposal): Harm | undefined =>
    harms.find(({ row }) => proved.some((suspect) => suspect.id === id && suspect.proof.name === row.cell));
  // Order the fixes to try. First come the fixes for problems that a run of this same fault confirmed. Next come those
  // whose rule has no test run of its own (`specific`), and then the rest.
  const specific = testable.filter(({ suspicion }) => suspicion.proof(topology) === null);
  const candidatesFor = (harm: Harm): readonly Proposal[] => {
    const rank = (proposal: Proposal): number =>
      proofOf(proposal)?.row === harm.row ? -1 : specific.includes(proposal) ? 0 : fixesOf([proposal]).length;
    return testable.filter(({ suspicion }) => suspicion.mayCause(harm)).sort((left, right) => rank(left) - rank(right));
  };
  const open = harms.filter((harm) => describeInherentHarm(harm, false) === null);
  const found = await findCauses(new Map(open.map((harm) => [harm, candidatesFor(harm)])), table, fixed);
  const faultsOf = ({ row: { cell } }: Harm): readonly string[] => [
    cell,
    ...report.faults.flatMap((twin) => (twin.sameAs === cell ? twin.cell : [])),
  ];
  const causesOf = (harm: Harm, tested: readonly Proposal[]): readonly Proposal[] => {
    // If fixes helped (`tested`), their problems are the causes. So is any other confirmed problem whose fix is already
    // among those fixes.
    const isIncluded = (proposal: Proposal): boolean =>
      fixesOf([...tested, proposal]).length === fixesOf(tested).length;
    if (tested.length > 0)
      return testable.filter((proposal) => tested.includes(proposal) || (proofOf(proposal) && isIncluded(proposal)));
    // Some confirmed problems have no fix that could be tested. If the fault hit a primary, assume that such a problem
    // is the cause, provided that its rule says it may cause this loss or downtime.
    const untested = proposals.findLast(
      (proposal) => !testable.includes(proposal) && proofOf(proposal) && proposal.suspicion.mayCause(harm),
    );
    if (untested !== undefined && harm.hitsPrimary) return [untested];
    return describeInherentHarm(harm, true) === null
      ? proposals.filter(({ id }) => id === UNEXPLAINED[harm.kind].id)
      : [];
  };
  const all = harms
    .filter((harm) => !open.includes(harm) || found.has(harm))
    .map((harm) => ({
      ...harm,
      faults: faultsOf(harm),
      causes: open.includes(harm) ? causesOf(harm, found.get(harm) ?? []) : [],
    }));
  const inherent = all.flatMap((harm) => {
    const words = harm.causes.length === 0 && order.includes(harm.row.cell) ? describeInherentHarm(harm, true) : null;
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
