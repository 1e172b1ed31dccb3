/** Decides whether the engine agrees with the real binary, for one scenario on one version. */
import type { Tolerance } from '../../../sim/model/scenario.ts';
import { isWithin, marginsOf, medianOf, rounded } from '../../../scenarios/cli/compare/comparison.ts';
import { slowRunsLine, slowRunsOf } from '../../../scenarios/cli/compare/slowRuns.ts';
import type { SweepMetrics, SweepRun } from './sweepRun.ts';

/** The engine's run and the binary's run with the same seed. */
export interface Pair {
  readonly engine: SweepRun;
  readonly binary: SweepRun;
}

export type RowResult =
  | { readonly kind: 'open' }
  | { readonly kind: 'excluded'; readonly why: string }
  | { readonly kind: 'compared'; readonly seeds: number; readonly differences: readonly string[] };

/** The minimum number of seeds for a meaningful median. */
export const SEEDS_MIN = 3;

type Sides = readonly [engine: readonly SweepMetrics[], binary: readonly SweepMetrics[]];

const medianDifference = (
  sides: Sides,
  name: string,
  unit: 'ms' | '%',
  of: (run: SweepMetrics) => number | null,
  tolerance: Tolerance,
): readonly string[] => {
  const [engine = null, binary = null] = sides.map((runs) => {
    const values = runs.flatMap((run) => of(run) ?? []).sort((left, right) => left - right);
    return values.length === 0 ? null : medianOf(values);
  });
  const agrees =
    engine === null || binary === null ? engine === binary : isWithin(engine, binary, unit, marginsOf(tolerance));
  const shown = (median: number | null): string => {
    if (median === null) return 'not measured';
    return unit === 'ms' ? `${(median / 1000).toFixed(1)} s` : `${rounded(median)} ${unit}`;
  };
  return agrees ? [] : [`${name}: engine ${shown(engine)}, binary ${shown(binary)}`];
};

/** Compares the promoted nodes. The choice among equal replicas is random, so only "always" versus "never" counts. */
const promotionDifferences = ([engine, binary]: Sides): readonly string[] => {
  const only = (world: string, own: readonly SweepMetrics[], other: readonly SweepMetrics[]): readonly string[] => {
    if (own.every(({ promoted }) => promoted.length > 0) && other.every(({ promoted }) => promoted.length === 0))
      return [`only the ${world} promotes a replica`];
    return (own[0]?.promoted ?? [])
      .filter((node) => own.every(({ promoted }) => promoted.includes(node)))
      .filter((node) => !other.some(({ promoted }) => promoted.includes(node)))
      .map((node) => `only the ${world} promotes ${node}`);
  };
  return [...only('engine', engine, binary), ...only('binary', binary, engine)];
};

/**
 * Compares the median downtimes. Runs above `slowMs` had a split vote, and are compared by their proportion instead.
 */
const downtimeDifferences = (sides: Sides, tolerance: Tolerance): readonly string[] => {
  const { slowMs = Infinity } = tolerance;
  const columns = sides.map((runs, index) => ({
    world: index === 0 ? 'engine' : 'binary',
    runs: runs.map(({ downtimeMs }) => ({ figures: { unavailableMs: downtimeMs ?? 0 } })),
  }));
  const slow = slowRunsOf(columns, slowMs);
  const fast = ({ downtimeMs }: SweepMetrics): number | null => ((downtimeMs ?? 0) > slowMs ? null : downtimeMs);
  return [...medianDifference(sides, 'downtime', 'ms', fast, tolerance), ...(slow.differs ? [slowRunsLine(slow)] : [])];
};

export const rowResult = (pairs: readonly Pair[], tolerance: Tolerance = {}): RowResult => {
  const refusal = pairs.flatMap(({ engine, binary }) => [engine, binary]).find((run) => 'refused' in run);
  if (refusal !== undefined) return { kind: 'excluded', why: refusal.refused };
  if (pairs.length < SEEDS_MIN) return { kind: 'open' };
  const sides = [pairs.map(({ engine }) => engine), pairs.map(({ binary }) => binary)] as unknown as Sides;
  const differences = [
    ...medianDifference(sides, 'loss', '%', ({ lostPercent }) => lostPercent, tolerance),
    ...downtimeDifferences(sides, tolerance),
    ...promotionDifferences(sides),
  ];
  return { kind: 'compared', seeds: pairs.length, differences };
};

export const differs = (result: RowResult): boolean => result.kind === 'compared' && result.differences.length > 0;
