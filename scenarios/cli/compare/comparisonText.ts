/** Formats a comparison of environments: metrics side by side, verdicts, event orders and the differences. */
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, table, wrap } from '../../node/io/tables.ts';
import { rounded } from './comparison.ts';
import type { EnvironmentComparison, MetricDistribution, MetricRow } from '../documents/compareDocument.ts';

export const comparisonText = (style: Style, comparison: EnvironmentComparison, isQuiet: boolean): string => {
  const { colours } = style;
  const { scenario, ok, differences, notDone, untested, worlds } = comparison;
  const outcome = ok
    ? colours.green(translate`the same`)
    : colours.red(untested === null ? translate`DIFFERENT` : translate`NOT COMPARED`);
  const head = [
    `${outcome}  ${colours.bold(scenario)}  ${worlds.join(', ')}`,
    ...(untested === null ? [] : [indent(colours.red(wrap(style, untested, 2)))]),
  ].join('\n');
  const end = differences.map((line) => indent(colours.red(wrap(style, line, 2))));
  if (isQuiet) return [head, ...end].join('\n');
  return [
    head,
    ...notDone.map((line) => indent(colours.yellow(wrap(style, `! ${translate`skipped: ${line}`}`, 2)))),
    metricsText(style, comparison),
    slowRunsText(style, comparison),
    verdictsText(style, comparison),
    ordersText(style, comparison),
    ...end,
  ]
    .filter((text) => text !== '')
    .join('\n');
};

const spreadText = (spread: MetricDistribution | null): string =>
  spread === null
    ? translate`none`
    : translate`${rounded(spread.median)} (${rounded(spread.min)} to ${rounded(spread.max)}; ${spread.runs})`;

const metricsText = (style: Style, { figures, worlds, tolerance }: EnvironmentComparison): string => {
  const others = worlds.slice(1);
  const list = (row: MetricRow, of: (world: string) => string): string => others.map(of).join('; ') || row.unit;
  return (
    table(
      style,
      ['metric', ...worlds, 'difference', 'rank', 'resolution'],
      figures.map((row) => [
        `${localize(undefined, row.name)}, ${localize(undefined, row.unit)}`,
        ...worlds.map((world) => spreadText(row.spreads[world] ?? null)),
        list(row, (world) => String(row.differences[world] ?? '-') + (row.differs ? ' !' : '')),
        list(row, (world) => (row.ranks[world] === undefined ? '-' : `${row.ranks[world]} %`)),
        list(row, (world) => String(row.smallestShown[world] ?? '-')),
      ]),
    ) +
    `\n${indent(wrap(style, translate`median (min to max; runs); medians may differ by ${tolerance.percent} %, or by ${tolerance.ms} ms or ${plural(tolerance.points, 'percentage point')}; 'rank': percentage of simulated runs at or below the median; 'resolution': the smallest difference that this many runs can detect`))}`
  );
};

const slowRunsText = (style: Style, { slowRuns }: EnvironmentComparison): string => {
  if (slowRuns === undefined) return '';
  const counts = Object.entries(slowRuns.counts).map(([world, { slow, runs }]) => `${world} ${slow}/${runs}`);
  return indent(
    wrap(
      style,
      translate`runs with a write outage above ${slowRuns.aboveMs} ms, which the durations leave out: ${counts.join(', ')}`,
    ),
  );
};

const verdictsText = (style: Style, { verdicts, worlds }: EnvironmentComparison): string =>
  table(
    style,
    ['invariant', ...worlds],
    verdicts.map(({ name, counts, differs }) => [
      differs ? style.colours.red(name) : name,
      ...worlds.map(
        (world) =>
          Object.entries(counts[world] ?? {})
            .map(([verdict, count]) => `${localize({ code: `verdict.${verdict}`, values: {} })} ${count}`)
            .join(', ') || '-',
      ),
    ]),
  );

const ordersText = (style: Style, { orders, worlds }: EnvironmentComparison): string =>
  orders.length === 0
    ? ''
    : [
        indent(translate`most common order of events`),
        ...orders.flatMap(({ part, orders: byWorld }) => [
          indent(`  ${localize(undefined, part)}`),
          ...worlds.map((world) => indent(indent(wrap(style, `  ${world}: ${byWorld[world]?.join(', ') ?? ''}`, 6)))),
        ]),
      ].join('\n');
