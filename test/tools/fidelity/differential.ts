/**
 * The differential test: a generated plan runs once on real servers, and the simulation must be able to produce that
 * outcome. Medians would not do, because a plan can have several outcomes.
 */
import { type MeasuredRun, isWithin, rounded } from '../../../scenarios/cli/compare/comparison.ts';
import type { ComparedMetrics } from '../../../scenarios/node/real/comparedMetrics.ts';

const PROMOTIONS: readonly string[] = ['election-won', 'promoted'];

/** The nodes that became a primary after the first fault. */
const promotedIn = ({ orders }: ComparedMetrics): string =>
  Object.keys(orders)
    .filter((node) => orders[node]?.some((event) => PROMOTIONS.includes(event)))
    .toSorted()
    .join(', ') || 'nobody';

/** The availability probe's timeout, and therefore the resolution of measured downtime. */
const PROBE_STEP_MS = 1000;

const METRICS: readonly {
  name: string;
  unit: 'ms' | '%';
  step?: number;
  of: (figures: ComparedMetrics) => number | null;
}[] = [
  { name: 'acknowledged writes lost', unit: '%', of: ({ lostPercent }) => lostPercent },
  { name: 'first promotion', unit: 'ms', of: ({ failoverMs }) => failoverMs },
  { name: 'downtime', unit: 'ms', step: PROBE_STEP_MS, of: ({ downtimeMs }) => downtimeMs ?? null },
];

/**
 * Returns a line for each result of the real run that the simulation did not reproduce. Each metric must be within
 * `compare`'s tolerance of the range of the simulated runs that promoted the same nodes.
 */
export const unexplained = (real: MeasuredRun, simulated: readonly MeasuredRun[]): readonly string[] => {
  if (real.notDone.length > 0) return real.notDone.map((step) => `not run on real servers: ${step}`);
  if (real.figures.acknowledged === 0) return ['not measured: the real servers acknowledged no writes'];
  const promoted = promotedIn(real.figures);
  const alike = simulated.map(({ figures }) => figures).filter((figures) => promotedIn(figures) === promoted);
  if (alike.length === 0) {
    const seen = [...new Set(simulated.map(({ figures }) => promotedIn(figures)))];
    return [`promoted: real ${promoted}; simulated ${seen.join(' or ')}`];
  }
  return METRICS.flatMap(({ name, unit, step = 0, of }) => {
    const value = of(real.figures);
    const values = alike.flatMap((figures) => of(figures) ?? []);
    if (value === null || values.length === 0)
      return value === null && values.length < alike.length ? [] : [`${name}: measured in only one environment`];
    const [min, max] = [Math.min(...values), Math.max(...values)];
    return isWithin(Math.min(max + step, Math.max(min - step, value)), value, unit)
      ? []
      : [`${name}: real ${rounded(value)} ${unit}; simulated ${rounded(min)} to ${rounded(max)} ${unit}`];
  });
};
