/** Renders the Markdown tables of `docs/reference/fidelity-real-time.md`, with a row per scenario and environment. */
import { rounded } from '../../../scenarios/cli/compare/comparison.ts';
import type { EnvironmentComparison, MetricRow } from '../../../scenarios/cli/documents/compareDocument.ts';

const medians = ({ spreads, unit }: MetricRow, world: string): string => {
  const spread = spreads[world] ?? null;
  return spread === null ? '–' : `${rounded(spread.median)} ${unit} (${rounded(spread.min)}–${rounded(spread.max)})`;
};

const runsOf = ({ figures }: EnvironmentComparison, world: string): number =>
  Math.max(0, ...figures.map(({ spreads }) => spreads[world]?.runs ?? 0));

/** Whether every environment has a run. */
export const isMeasured = (comparison: EnvironmentComparison): boolean =>
  comparison.worlds.every((world) => runsOf(comparison, world) > 0);

/** Returns a comparison's differences, or none unless every environment was measured. */
export const differencesOf = (comparison: EnvironmentComparison): readonly string[] =>
  isMeasured(comparison) ? comparison.differences : [];

const resultOf = (comparison: EnvironmentComparison): string => {
  if (!isMeasured(comparison)) return 'not measured';
  return comparison.ok ? 'the same' : 'different';
};

const runsCell = (comparison: EnvironmentComparison, world: string): string => {
  const slow = comparison.slowRuns?.counts[world]?.slow;
  const runs = runsOf(comparison, world);
  return `${runs}${slow === undefined || runs === 0 ? '' : ` (${slow} slow)`}`;
};

/** Returns a scenario's table rows, one for each environment. */
const rowsOf = (comparison: EnvironmentComparison): readonly string[] =>
  comparison.worlds
    .map((world, index) => [
      index === 0 ? `\`${comparison.scenario}\`` : '',
      world,
      runsCell(comparison, world),
      ...comparison.figures.map((row) => medians(row, world)),
      String(comparison.verdicts.filter(({ counts }) => (counts[world]?.['not observable'] ?? 0) > 0).length),
      index === 0 ? '' : resultOf(comparison),
    ])
    .map((cells) => `| ${cells.join(' | ')} |`);

/** Renders the comparisons as a table, in the given order. They must all have the same metrics. */
export const fidelityTable = (comparisons: readonly EnvironmentComparison[]): string => {
  const figures = comparisons[0]?.figures.map(({ name }) => name) ?? [];
  const head = ['scenario', 'world', 'runs', ...figures, 'invariants not observable', 'result'];
  return [`| ${head.join(' | ')} |`, `|${head.map(() => '---').join('|')}|`, ...comparisons.flatMap(rowsOf), ''].join(
    '\n',
  );
};
