/**
 * Extracts and rates the harms in the results table: each fault's data loss and downtime, which findings must explain.
 *
 * Invariant: for the same fault in the same kind of deployment, a larger loss or downtime never gets a lower severity.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { failsOver, primariesOf } from '../../../sim/inputs/importers/roles.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { MeasuredFault } from '../faultTable.ts';
import { rowChanges } from '../rowChanges.ts';
import { HARM, downtimeHarm, isLikely, isUnmeasured, lossHarm } from '../summary/harms.ts';
import type { CheckRow } from '../table.ts';
import type { FindingSeverity } from './finding.ts';

/** The data loss or the downtime of one fault. */
export interface Harm extends MeasuredFault {
  readonly kind: 'loss' | 'downtime';
  /** How serious the loss or downtime is, as a value of `HARM`. */
  readonly level: number;
  readonly hitsPrimary: boolean;
  readonly hitsOnlyProxy: boolean;
  /** Whether this is the downtime of a failed primary in a deployment that has no failover. */
  readonly isByDesign: boolean;
}

export const levelOf = (row: CheckRow, kind: Harm['kind']): number => {
  const { data, downtime, application } = row.outcome;
  const [loss, outage] = [lossHarm(row), downtimeHarm(row)];
  const isUnknown = kind === 'loss' ? !data.measured : !downtime.measured && application === null;
  // Rate an unmeasured result as an outage, so that it gets a finding. That is not needed if the fault has a serious
  // loss or outage anyway, or if a run violated an invariant, which fails the check.
  if (isUnknown && row.isUnsound !== true && Math.max(loss, outage) < HARM.outage) return HARM.outage;
  // A loss that is still unmeasured here counts as none, since the fault is reported for its outage or violation.
  return kind === 'downtime' ? outage : isUnknown ? HARM.none : loss;
};

/** Returns the data loss and the downtime of a fault, in that order, omitting those that did not occur. */
export const harmsOf = (measured: MeasuredFault, topology: Topology, isCache: boolean): readonly Harm[] => {
  const hit = measured.faultCase.failures.flatMap(({ component }) => component.processes);
  const ends = measured.faultCase.failures.flatMap(({ component }) => [...component.machines, ...component.others]);
  const hitsPrimary = primariesOf(topology).some(({ name }) => hit.includes(name));
  const hitsOnlyProxy =
    topology.proxies?.length === 1 && topology.proxies.some(({ machine }) => ends.includes(machine));
  return (['loss', 'downtime'] as const).flatMap((kind) => {
    const level = isCache && kind === 'loss' ? HARM.none : levelOf(measured.row, kind);
    const isByDesign = kind === 'downtime' && level < HARM.endless && hitsPrimary && !failsOver(topology);
    return level === HARM.none ? [] : [{ ...measured, kind, level, hitsPrimary, hitsOnlyProxy, isByDesign }];
  });
};

export const severityOf = ({ row, kind, level, isByDesign }: Harm): FindingSeverity => {
  if (row.kinds.length > 1 || level <= HARM.slow || (level === HARM.loss && !isLikely(row))) return 'low';
  if (level === HARM.long || isByDesign) return 'medium';
  return kind === 'loss' && level >= HARM.wide && isLikely(row) ? 'critical' : 'high';
};

/** Whether the same fault causes clearly less of this loss or downtime in `after`. */
export const isLessened = ({ row, kind, level }: Harm, after: CheckRow): boolean => {
  const { data } = after.outcome;
  // The earlier run lost a whole shard or dataset. If the new loss is unmeasured only because two primaries remain, the
  // writes that were seen to be lost were limited, so it is an improvement.
  if (level === HARM.emptied && !data.measured) return data.reason.phrase.code === 'unmeasured.split';
  if (isUnmeasured(row) && !isUnmeasured(after) && levelOf(after, kind) < level) return true;
  return rowChanges(row, after, '').some((change) => change.kind === kind && change.direction === 'better');
};

/**
 * Describes a loss or downtime that is small or follows from the design, such as a brief failover outage, or returns
 * null. `isUnexplained` means that no configuration problem was found to cause it.
 */
export const describeInherentHarm = (harm: Harm, isUnexplained: boolean): Said | null => {
  const { row, kind, level, isByDesign } = harm;
  if (level === HARM.small) return kind === 'loss' ? said`small losses` : said`brief downtime`;
  const ends = kind === 'downtime' && level < HARM.endless;
  if (ends && row.isSharedHost === true) return said`downtime while the only host is off`;
  if (ends && row.kinds.length > 1) return said`downtime during two faults at once`;
  if (!isUnexplained) return null;
  if (ends && harm.hitsOnlyProxy && !harm.hitsPrimary) return said`downtime of the only proxy`;
  if (isByDesign) return said`downtime of a primary that nothing replaces`;
  return extentOf(harm) === 'isolated' && level === HARM.loss && !isLikely(row)
    ? said`losing writes until a cut-off primary notices`
    : null;
};

const extentOf = ({ kind, row: { outcome } }: Harm): string | null =>
  kind === 'loss' && outcome.data.measured ? outcome.data.value.extent : null;

/** Whether an old primary may have accepted the lost writes. */
export const isSplitBrain = (harm: Harm): boolean => extentOf(harm) === 'isolated' || extentOf(harm) === 'recent';

export const isLostAtRestart = (harm: Harm): boolean => harm.kind === 'loss' && extentOf(harm) !== 'isolated';
