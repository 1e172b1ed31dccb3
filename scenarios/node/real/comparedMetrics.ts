/** The metrics by which simulated and real runs are compared. Both environments measure them in the same way. */
import { SENTINEL_EVENT } from '../../../engine/index.ts';
import type { LedgerReport, StrikeReport } from '../../../sim/model/report.ts';
import { type DowntimeLengths, downtimeLengths } from '../../../sim/analysis/outcome/availability.ts';
import type { Availability } from '../../../sim/model/results/outcome.ts';
import { firstStepMsOf } from '../../../sim/analysis/outcome/partitions.ts';
import { type LoggedLine, eventOf, ordersOf } from './eventLog.ts';
import { PER_CENT } from '../../../engine/core/units.ts';

export interface ComparedMetrics extends Partial<DowntimeLengths> {
  readonly acknowledged: number;
  readonly lost: number;
  /** The percentage of acknowledged writes that were lost. */
  readonly lostPercent: number;
  /** The time without an acknowledged write, in the zone where that time was shortest. */
  readonly unavailableMs: number;
  /** The time from the first fault until a new primary was announced, or `null` if none was. */
  readonly failoverMs: number | null;
  /** The events of each node after the first fault, in order of first occurrence. */
  readonly orders: Readonly<Record<string, readonly string[]>>;
}

/** The log events that announce a new primary, for Sentinel and for Cluster. */
const FAILOVER_EVENTS: readonly string[] = [SENTINEL_EVENT.switchPrimary, 'election-won'];

export const comparedMetricsOf = (run: {
  readonly ledger: LedgerReport;
  readonly unavailableMs: number;
  readonly availability: Availability;
  readonly strikes: readonly StrikeReport[];
  readonly lines: readonly LoggedLine[];
}): ComparedMetrics => {
  const { acknowledged, lost } = run.ledger;
  const injectedAt = firstStepMsOf(run.strikes);
  const after = run.lines.filter(({ atMs }) => atMs >= injectedAt);
  const changeover = after.find(({ message }) => FAILOVER_EVENTS.includes(eventOf(message) ?? ''));
  return {
    acknowledged,
    lost,
    lostPercent: acknowledged === 0 ? 0 : (lost * PER_CENT) / acknowledged,
    unavailableMs: run.unavailableMs,
    ...downtimeLengths(run.availability),
    failoverMs: changeover === undefined ? null : changeover.atMs - injectedAt,
    orders: Object.fromEntries(ordersOf(after)),
  };
};
