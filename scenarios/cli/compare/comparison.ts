/**
 * Compares the verdicts, metrics and event order of many runs of one scenario across environments, such as the
 * simulation and real Redis.
 *
 * The first environment is the reference. An invariant's verdict differs if another environment produces a verdict that
 * the reference never did. `not observable` is ignored, and `not exercised` counts as `holds`. A metric differs if its
 * medians are further apart than both the relative and the absolute tolerance. An event order differs if two events
 * always occur in opposite orders in the two environments, or if an event occurs in every run of one environment and in
 * no run of the other.
 */
import type { Tolerance, Verdict } from '../../../sim/model/scenario.ts';
import type { ComparedMetrics } from '../../node/real/comparedMetrics.ts';
import { type RoleEventOrders, eventOrdersByRole, orderDifferences } from './eventOrders.ts';
import { slowRunsLine, slowRunsOf } from './slowRuns.ts';
import type {
  EnvironmentComparison,
  Margins,
  MetricDistribution,
  MetricRow,
  VerdictRow,
} from '../documents/compareDocument.ts';

/** The results of one run that are compared between environments. */
export interface MeasuredRun {
  readonly verdicts: Readonly<Record<string, Verdict>>;
  readonly figures: ComparedMetrics;
  /** The plan steps that this environment could not perform. */
  readonly notDone: readonly string[];
  /** Messages about what the run failed to test, such as a plan step that never ran. Only simulated runs have them. */
  readonly untested?: readonly string[];
}

export interface EnvironmentRuns {
  /** The name of the environment, such as `virtual` or `real`. */
  readonly world: string;
  readonly runs: readonly MeasuredRun[];
}

/** The default tolerance, which a scenario can override. */
const TOLERANCE: Margins = { percent: 20, ms: 500, points: 1 };

export const marginsOf = (stated: Tolerance): Margins => {
  const { percent, ms, points } = { ...TOLERANCE, ...stated };
  return { percent, ms, points };
};

const hasDowntime = ({ downtimeMs }: ComparedMetrics): boolean => downtimeMs !== undefined;

const METRICS: readonly {
  readonly name: string;
  readonly unit: MetricRow['unit'];
  readonly of: (figures: ComparedMetrics) => number | null;
  /** Whether a run's results include this metric, which stored results may lack. Default: always. */
  readonly isIn?: (figures: ComparedMetrics) => boolean;
}[] = [
  { name: 'acknowledged writes lost', unit: '%', of: ({ lostPercent }) => lostPercent },
  { name: 'failover', unit: 'ms', of: ({ failoverMs }) => failoverMs },
  { name: 'write outage', unit: 'ms', of: ({ unavailableMs }) => unavailableMs },
  { name: 'downtime', unit: 'ms', of: ({ downtimeMs }) => downtimeMs ?? null, isIn: hasDowntime },
  {
    name: 'downtime of partitioned clients',
    unit: 'ms',
    of: ({ downtimeMs, cutOffMs }) => cutOffMs ?? (typeof downtimeMs === 'number' ? 0 : null),
    isIn: hasDowntime,
  },
];

/** Compares the runs of each environment with those of the first environment in `columns`. */
export const compareEnvironments = (
  scenario: string,
  columns: readonly EnvironmentRuns[],
  stated: Tolerance = {},
): EnvironmentComparison => {
  const { slowMs } = stated;
  const tolerance = marginsOf(stated);
  const slowRuns = slowMs === undefined ? undefined : slowRunsOf(columns, slowMs);
  const fast = columns.map(({ world, runs }) => ({
    world,
    runs: runs.filter(({ figures }) => figures.unavailableMs <= (slowMs ?? Infinity)),
  }));
  const verdicts = verdictRows(columns);
  const figures = METRICS.map(({ name, unit, of, isIn }) =>
    metricRow({ name, unit, tolerance }, withMetric(unit === 'ms' ? fast : columns, isIn), of),
  );
  const parts = new Map(
    columns.map(({ world, runs }) => [world, eventOrdersByRole(runs.map((run) => run.figures.orders))] as const),
  );
  const [first, ...others] = columns;
  const orderLines =
    first === undefined
      ? []
      : others.flatMap(({ world }) =>
          orderDifferences(parts.get(first.world) ?? [], parts.get(world) ?? []).map(
            (line) => `${first.world} and ${world}: ${line}`,
          ),
        );
  const untested =
    first !== undefined && first.runs.every((run) => (run.untested ?? []).length > 0)
      ? (first.runs[0]?.untested?.[0] ?? null)
      : null;
  const differences = [
    ...verdicts
      .filter(({ differs }) => differs)
      .map(
        ({ name, counts }) =>
          `${name}: ${columns
            .map(({ world }) => `${world} ${Object.keys(counts[world] ?? {}).join(' or ')}`)
            .join(', ')}`,
      ),
    ...figures
      .filter(({ differs }) => differs)
      .map(
        (row) =>
          `${row.name}: median ${columns
            .map(({ world }) => `${world} ${shown(row.spreads[world] ?? null, row.unit)}`)
            .join(', ')}`,
      ),
    ...(slowRuns?.differs === true ? [slowRunsLine(slowRuns)] : []),
    ...orderLines,
  ];
  return {
    scenario,
    worlds: columns.map(({ world }) => world),
    tolerance,
    verdicts,
    figures,
    ...(slowRuns === undefined ? {} : { slowRuns }),
    orders: orderRows(columns, parts),
    notDone: [...new Set(columns.flatMap(({ runs }) => runs.flatMap(({ notDone }) => notDone)))],
    untested,
    differences,
    ok: untested === null && differences.length === 0,
  };
};

/**
 * Keeps only the runs whose results include a metric, as `isIn` decides. An environment with no such run is dropped,
 * unless it is the first one, with which the others are compared.
 */
const withMetric = (
  columns: readonly EnvironmentRuns[],
  isIn?: (figures: ComparedMetrics) => boolean,
): readonly EnvironmentRuns[] =>
  isIn === undefined
    ? columns
    : columns
        .map(({ world, runs }) => ({ world, runs: runs.filter(({ figures }) => isIn(figures)) }))
        .filter(({ runs }, index) => index === 0 || runs.length > 0);

const shown = (spread: MetricDistribution | null, unit: string): string =>
  spread === null ? 'none' : `${rounded(spread.median)} ${unit}`;

export const rounded = (value: number): number => Math.round(value * 100) / 100;

const verdictRows = (columns: readonly EnvironmentRuns[]): readonly VerdictRow[] => {
  const names = [...new Set(columns.flatMap(({ runs }) => runs.flatMap(({ verdicts }) => Object.keys(verdicts))))];
  return names.map((name) => {
    const counts: Record<string, Record<string, number>> = {};
    for (const { world, runs } of columns) {
      const count: Record<string, number> = {};
      for (const { verdicts } of runs) {
        const verdict = verdicts[name];
        if (verdict !== undefined) count[verdict] = (count[verdict] ?? 0) + 1;
      }
      counts[world] = count;
    }
    const seen = columns.map(({ world }) =>
      Object.keys(counts[world] ?? {}).flatMap((verdict) => comparable(verdict) ?? []),
    );
    const [first = [], ...others] = seen;
    return {
      name,
      counts,
      differs: first.length > 0 && others.some((other) => other.some((verdict) => !first.includes(verdict))),
    };
  });
};

/** Normalises a verdict for comparison: `not exercised` counts as `holds`, and `not observable` returns null. */
const comparable = (verdict: string): string | null => {
  if (verdict === 'not observable') return null;
  return verdict === 'not exercised' ? 'holds' : verdict;
};

const metricRow = (
  { name, unit, tolerance }: Pick<MetricRow, 'name' | 'unit'> & Pick<EnvironmentComparison, 'tolerance'>,
  columns: readonly EnvironmentRuns[],
  of: (figures: ComparedMetrics) => number | null,
): MetricRow => {
  const values = columns.map(({ runs }) => sorted(runs.flatMap(({ figures }) => of(figures) ?? [])));
  const [first = []] = values;
  const base = spreadOf(first);
  const spreads: Record<string, MetricDistribution | null> = {};
  const differences: Record<string, number> = {};
  const ranks: Record<string, number> = {};
  const smallestShown: Record<string, number> = {};
  let differs = false;
  for (const [index, { world }] of columns.entries()) {
    const own = values[index] ?? [];
    const spread = spreadOf(own);
    spreads[world] = spread;
    if (index === 0) continue;
    if (spread === null || base === null) {
      // The metric differs if one environment never measured it and the other measured it in every run.
      differs ||=
        (spread === null) !== (base === null) &&
        (own.length === columns[index]?.runs.length || first.length === columns[0]?.runs.length);
      continue;
    }
    differences[world] = rounded(spread.median - base.median);
    ranks[world] = Math.round((first.filter((value) => value <= spread.median).length * 100) / first.length);
    smallestShown[world] = rounded(uncertainty(own) + uncertainty(first));
    differs ||= !isWithin(base.median, spread.median, unit, tolerance);
  }
  return { name, unit, spreads, differences, ranks, smallestShown, differs };
};

const sorted = (values: readonly number[]): readonly number[] => [...values].sort((left, right) => left - right);

const spreadOf = (values: readonly number[]): MetricDistribution | null => {
  const [min] = values;
  const max = values.at(-1);
  return min === undefined || max === undefined ? null : { runs: values.length, min, median: medianOf(values), max };
};

/** Returns the median of `values`, which must be sorted. */
export const medianOf = (values: readonly number[]): number => {
  const middle = (values.length - 1) / 2;
  return ((values[Math.floor(middle)] ?? 0) + (values[Math.ceil(middle)] ?? 0)) / 2;
};

export const isWithin = (
  left: number,
  right: number,
  unit: MetricRow['unit'],
  tolerance: Margins = TOLERANCE,
): boolean => {
  const apart = Math.abs(left - right);
  return (
    apart <= (unit === 'ms' ? tolerance.ms : tolerance.points) || apart <= (Math.abs(left) * tolerance.percent) / 100
  );
};

const NORMAL_95 = 1.96;

/**
 * Returns the margin of error of the median at 95 % confidence, from order statistics. With few runs, the confidence
 * interval reaches from the smallest value to the largest.
 */
const uncertainty = (values: readonly number[]): number => {
  const count = values.length;
  const median = medianOf(values);
  const below = Math.max(0, Math.floor((count - NORMAL_95 * Math.sqrt(count)) / 2));
  return Math.max(median - (values[below] ?? median), (values[count - 1 - below] ?? median) - median);
};

const orderRows = (
  columns: readonly EnvironmentRuns[],
  parts: ReadonlyMap<string, readonly RoleEventOrders[]>,
): EnvironmentComparison['orders'] => {
  const names = [...new Set([...parts.values()].flat().map(({ part }) => part))].sort();
  return names.map((part) => ({
    part,
    orders: Object.fromEntries(
      columns.map(({ world }) => [world, parts.get(world)?.find((orders) => orders.part === part)?.usual ?? []]),
    ),
  }));
};
