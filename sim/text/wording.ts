/** Formats the times, sizes and other quantities of a run's outcome as messages. */
import { type Phrase, type Wording, allOf, phrase } from './phrase.ts';
import type { DataLoss, Downtime, Measurement, Redundancy, Scope, SyncLoop } from '../outcome/outcome.ts';
import { said } from '../../engine/core/said.ts';
import { msAsSeconds } from '../../engine/core/units.ts';

/** The shortest duration shown in seconds. Shorter durations are shown in ms, so that they do not read as zero. */
const SECONDS_FROM_MS = 100;
/** The maximum number of names shown in a list. Further names are only counted. */
const NAMES_MAX = 3;

/** Formats a point in time of the run, such as `20.0 s`. */
export const instant = (ms: number): Phrase => phrase('unit.seconds', { value: msAsSeconds(ms, 1) });

/** Formats a duration, such as `5.5 s` or `40 ms`. */
export const duration = (ms: number): Phrase =>
  ms > 0 && ms < SECONDS_FROM_MS ? phrase('unit.ms', { value: Math.ceil(ms) }) : instant(ms);

/** Formats a size, such as `20 GB`, `1.6 GB` or `512 KB`. A KB is 1024 bytes, as in Redis. */
export const amountText = (bytes: number): string => {
  let [value, unit] = [bytes, 'B'];
  for (const larger of ['KB', 'MB', 'GB', 'TB']) if (value >= 1000) [value, unit] = [value / 1024, larger];
  return `${Number(value.toPrecision(value < 10 ? 2 : 3))} ${unit}`;
};

export const rateText = (bytesPerSecond: number): string => `${amountText(bytesPerSecond)}/s`;

export const loopPhrase = ({ node, cause, attempts }: SyncLoop): Phrase =>
  phrase('size.loop', { node, cause: phrase(`size.${cause}`), attempts });

/** Formats a list of at most `max` names, such as `a, b, c and 2 more`. */
export const listed = (names: readonly Wording[], max: number = NAMES_MAX): Wording =>
  names.length <= max
    ? allOf(names, 'list')
    : phrase('list.more', { names: allOf(names.slice(0, max), 'list'), count: names.length - max });

/** Describes a measured value, or the reason why it could not be measured. */
export const described = <Value>(measurement: Measurement<Value>, describe: (value: Value) => Phrase): Phrase =>
  measurement.measured ? describe(measurement.value) : phrase('unmeasured', { reason: measurement.reason.phrase });

/** Describes the extent of a data loss as a noun phrase, such as `the whole dataset`. */
export const extentPhrase = ({ extent, spanMs, rpoMs, node, clients, atSize }: DataLoss): Phrase => {
  const values = { time: duration(rpoMs ?? spanMs), node: node ?? '?', clients: listed(clients) };
  const unbounded = extent === 'isolated' ? 'isolatedThroughout' : extent === 'snapshot' ? 'overdue' : extent;
  const told = phrase(`extent.${rpoMs === null ? unbounded : extent}`, values);
  if (atSize === undefined) return told;
  const amount = amountText(atSize.bytes);
  return 'keys' in atSize
    ? phrase('size.lostKeys', { extent: told, keys: atSize.keys, amount })
    : phrase('size.lost', { extent: told, writes: atSize.writes, amount });
};

export const downtimePhrase = (downtime: Downtime): Phrase => {
  if ('totalMs' in downtime)
    return downtime.recovery === 'uninterrupted' ? phrase('downtime.none') : duration(downtime.totalMs);
  const since = instant(downtime.sinceMs);
  const outage =
    downtime.recovery === 'never'
      ? phrase('downtime.never', { since })
      : phrase('downtime.afterRepair', { since, until: instant(downtime.untilMs) });
  return downtime.otherMs === 0 ? outage : phrase('downtime.andOthers', { outage, time: duration(downtime.otherMs) });
};

export const redundancyPhrase = (redundancy: Redundancy): Phrase => {
  switch (redundancy.state) {
    case 'none':
    case 'kept':
      return phrase(`redundancy.${redundancy.state}`);
    case 'restored':
      return phrase(redundancy.isAfterRepair ? 'redundancy.afterRepair' : 'redundancy.restored', {
        at: instant(redundancy.atMs),
      });
    case 'degraded': {
      const { inSync, replicas, missing } = redundancy;
      const counted = phrase('redundancy.degraded', { inSync, replicas });
      const code = missing.length > replicas - inSync ? 'redundancy.noPrimary' : 'redundancy.missing';
      return missing.length === 0 ? counted : phrase(code, { counted, nodes: listed(missing) });
    }
  }
};

export const chartPhrases = ({
  chart,
  chartVersion: version,
  chartAssumed,
}: Pick<Scope, 'chart' | 'chartVersion' | 'chartAssumed'>): readonly Phrase[] => {
  if (chart === null) return [];
  if (version === undefined) return [phrase('scope.chart', { chart })];
  // The name of Bitnami's older chart already ends with a version, which is dropped here.
  const [name = chart] = chart.split(' ');
  return [
    chartAssumed === undefined
      ? phrase('scope.chart', { chart: `${name} ${version}` })
      : phrase(chartAssumed === 'chart' ? 'scope.chartAssumed' : 'scope.chartVersionAssumed', { chart: name, version }),
  ];
};

const placementPhrase = ({ machines, containers, zones }: Pick<Scope, 'machines' | 'containers' | 'zones'>): Phrase => {
  if (containers === undefined) return phrase('scope.placement', { machines, zones });
  return machines > containers
    ? phrase('scope.mixed', { containers, machines: machines - containers, zones })
    : phrase('scope.containers', { containers, zones });
};

/** Describes what was simulated: software, placement and load. `placement` defaults to the machine and zone counts. */
export const scopePhrase = (
  { versions, operationsPerSecond, isOutsideOnly, size, ...scope }: Scope,
  placement: Phrase = placementPhrase(scope),
): Phrase => {
  const software = allOf([...versions, ...chartPhrases(scope)], 'list');
  if (size === undefined && isOutsideOnly === true) return phrase('scope.outside', { software, placement });
  if (size === undefined) return phrase('scope', { software, placement, rate: operationsPerSecond });
  const { data, keys, writeRate } = size;
  return phrase('scope.sized', { software, placement, data: amountText(data), keys, rate: rateText(writeRate) });
};

/** Returns a line that lists the assumed speeds, or no line if no dataset size is declared. */
export const speedPhrases = ({ size }: Pick<Scope, 'size'>): readonly Phrase[] => {
  if (size === undefined) return [];
  const values = Object.entries(size.speeds).map(([name, speed]) => [name, rateText(speed)] as const);
  return [phrase('size.speeds', Object.fromEntries(values) as Record<keyof typeof size.speeds, string>)];
};

/** Returns lines that describe how an operator or a managed service is modelled, and what is not modelled. */
export const unmodelledPhrases = ({
  unmodelled = [],
  operator,
  failoverDelayMs,
}: Pick<Scope, 'unmodelled' | 'operator' | 'failoverDelayMs'>): readonly Phrase[] => [
  ...(failoverDelayMs === undefined ? [] : [phrase('summary.managed', { delay: duration(failoverDelayMs) })]),
  ...(operator === undefined
    ? []
    : [said`Operator: ${operator}, modelled from its source code, which was read but not run`]),
  ...(unmodelled.length === 0 ? [] : [phrase('summary.unmodelled', { names: unmodelled.join(', ') })]),
];
