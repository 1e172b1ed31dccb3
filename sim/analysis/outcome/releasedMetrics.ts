/**
 * Computes JSON fields such as `unavailableMs`, which resemble the downtime but are defined differently. Released
 * versions publish these fields, so their values must not change. They are derived only here. New code uses
 * `availability.ts`.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { ProbeRecord } from '../../world/client/probe.ts';
import type { RunReport, ZoneOutage } from '../../model/report.ts';
import { worstDowntime, worstGroup } from './availability.ts';
import type { Availability, ClientGroup, Downtime } from '../../model/results/outcome.ts';
import { LATE_MS, lengthWithin } from './spans.ts';

const ceilMs = (micros: number): number => Math.ceil(micros / MICROS_PER_MS);

/** Returns each zone's write and read outage. If a zone has a probe for each slot range, the longest outage counts. */
export const zoneOutages = (probes: readonly ProbeRecord[], endMicros: number): readonly ZoneOutage[] => {
  const zones = new Map<string, ZoneOutage>();
  for (const { spec, write, read } of probes) {
    const known = zones.get(spec.zone);
    zones.set(spec.zone, {
      zone: spec.zone,
      writeMs: Math.max(known?.writeMs ?? 0, ceilMs(write.totalMicros(endMicros))),
      readMs: Math.max(known?.readMs ?? 0, ceilMs(read.totalMicros(endMicros))),
    });
  }
  return [...zones.values()];
};

export const withDiscarded = (zone: ZoneOutage, { groups, endMs }: Availability): ZoneOutage => {
  const group = groups.find(({ kind, name }) => kind === 'zone' && name === zone.zone);
  return group === undefined || group.discarded.length === 0
    ? zone
    : { ...zone, discardedMs: lengthWithin(group.discarded, 0, endMs) };
};

/** Computes `unavailableMs`: how long the least affected zone had no write acknowledged. */
export const unavailableMsOf = (zones: readonly ZoneOutage[]): number =>
  zones.length === 0 ? 0 : Math.min(...zones.map(({ writeMs }) => writeMs));

/** Computes a lesson's `unavailable` metric: like `unavailableMs`, but only among the zones that no fault isolated. */
export const refusedMsOf = ({
  zones,
  outcome,
  unavailableMs,
}: Pick<RunReport, 'zones' | 'outcome' | 'unavailableMs'>): number => {
  const reached = zones.filter(({ zone }) =>
    outcome?.availability.groups.some(({ kind, name, isCutOff }) => kind === 'zone' && name === zone && !isCutOff),
  );
  return reached.length === 0 ? unavailableMs : unavailableMsOf(reached);
};

/**
 * Downtime category, as written to JSON reports:
 *
 * - `serves on`: no downtime that an availability probe would notice.
 * - `recovers`: service recovered while the fault was active.
 * - `when repaired`: service recovered only after the fault ended.
 * - `not even repaired`: service never recovered.
 */
export type DowntimeCategory = 'serves on' | 'recovers' | 'when repaired' | 'not even repaired';

const CATEGORIES: Readonly<Record<Downtime['recovery'], DowntimeCategory>> = {
  uninterrupted: 'serves on',
  recovered: 'recovers',
  afterRepair: 'when repaired',
  never: 'not even repaired',
};

export interface RowMetrics {
  readonly availability: DowntimeCategory;
  readonly writeOutageMs: number;
  readonly waitingOutageMs?: number;
  readonly readOutageMs: number;
}

/**
 * Computes the outage fields for one fault in the results of `faultline check`, for the time from `fromMs` to `toMs`.
 * `waitingClient` names a client that has no timeout. Its outage is reported separately, as `waitingOutageMs`.
 */
export const rowMetricsOf = (
  { downtime, groups }: Availability,
  probes: readonly ProbeRecord[],
  { fromMs, toMs, waitingClient }: { readonly fromMs: number; readonly toMs: number; readonly waitingClient: string },
): RowMetrics => {
  const builtIn = groups.filter(({ kind }) => kind !== 'application');
  const known = downtime.measured ? downtime : worstDowntime(builtIn);
  const counted = builtIn.filter(({ isCutOff }) => !isCutOff).flatMap(({ members }) => members);
  const watching = probes.filter(({ spec }) => counted.includes(spec.name));
  const [from, to] = [fromMs * MICROS_PER_MS, toMs * MICROS_PER_MS];
  // A client that retries for a second does not notice a shorter interruption.
  const isBrief =
    known.measured &&
    'totalMs' in known.value &&
    known.value.totalMs < LATE_MS &&
    worstGroup(groups)?.kind !== 'client' &&
    watching.every(({ write }) => write.within(from, to) === 0);
  const waiting = builtIn.find(({ name }) => name === waitingClient);
  const outageMsOf = (group: ClientGroup | undefined): number => lengthWithin(group?.outages ?? [], fromMs, toMs);
  return {
    availability: isBrief ? 'serves on' : known.measured ? CATEGORIES[known.value.recovery] : 'not even repaired',
    writeOutageMs: outageMsOf(worstGroup(builtIn.filter((group) => group !== waiting))),
    ...(waiting === undefined ? {} : { waitingOutageMs: outageMsOf(waiting) }),
    readOutageMs: ceilMs(Math.max(0, ...watching.map(({ read }) => read.within(from, to)))),
  };
};
