/** Describes the parts of a run's outcome as localisable messages. */
import { type Phrase, joinMessages, phrase } from '../../base/text/phrase.ts';
import type { DataLoss, Downtime, Measurement, Redundancy, Scope, SyncLoop } from './outcome.ts';
import { said } from '../../../engine/core/said.ts';
import { amountText, duration, instant, listPhrase, rateText } from '../../base/text/formatValues.ts';

export const loopPhrase = ({ node, cause, attempts }: SyncLoop): Phrase =>
  phrase('size.loop', { node, cause: phrase(`size.${cause}`), attempts });

/** Describes a measured value, or the reason why it could not be measured. */
export const describeMeasurement = <Value>(
  measurement: Measurement<Value>,
  describe: (value: Value) => Phrase,
): Phrase =>
  measurement.measured ? describe(measurement.value) : phrase('unmeasured', { reason: measurement.reason.phrase });

/** Describes the extent of a data loss as a noun phrase, such as `the whole dataset`. */
export const extentPhrase = ({ extent, spanMs, rpoMs, node, clients, atSize }: DataLoss): Phrase => {
  const values = { time: duration(rpoMs ?? spanMs), node: node ?? '?', clients: listPhrase(clients) };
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
      return missing.length === 0 ? counted : phrase(code, { counted, nodes: listPhrase(missing) });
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
  const software = joinMessages([...versions, ...chartPhrases(scope)], 'list');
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
