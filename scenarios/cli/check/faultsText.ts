/**
 * Formats the table of faults for the terminal, the worst first. Interchangeable faults, such as killing either of two
 * identical replicas, share one row.
 */
import { groupBy } from '../../../sim/base/groupBy.ts';
import { PER_CENT } from '../../../engine/core/units.ts';
import {
  NOTHING,
  SHOWN_VERDICTS,
  downtimeLabel,
  lossLabel,
  redundancyLabel,
  shownVerdict,
  verdictLabel,
} from '../../check/rowLabels.ts';
import { variedName } from '../../check/variants.ts';
import { type CheckReport, type CheckRow, runsIn } from '../../check/table.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Colours, type Style, indent, plural, table, wrap } from '../../node/io/tables.ts';
import { harmPhrases } from '../../../sim/analysis/outcome/appMetrics.ts';
import { joinMessages } from '../../../sim/base/text/phrase.ts';
import { byHarm } from '../../check/summary/harms.ts';

export const verdictText = (colours: Colours, row: Pick<CheckRow, 'verdict' | 'outcome'>): string => {
  const verdict = shownVerdict(row);
  const paint = {
    'serves on': colours.green,
    recovers: colours.cyan,
    'not measured': colours.yellow,
    'down meanwhile': colours.yellow,
    'needs a hand': colours.yellow,
    'loses data': colours.red,
  };
  return paint[verdict](localize(verdictLabel(verdict)));
};

export const lossText = ({ outcome }: Pick<CheckRow, 'outcome'>): string => localize(lossLabel(outcome.data));
export const downtimeText = ({ outcome }: Pick<CheckRow, 'outcome'>): string =>
  localize(downtimeLabel(outcome.downtime));

/** Formats the number of faults for each verdict, such as `48 faults: available 40, recovers 4, …`. */
export const countsText = (rows: readonly CheckRow[]): string =>
  `${plural(rows.length, 'fault')}: ${SHOWN_VERDICTS.flatMap((verdict) => {
    const count = rows.filter((row) => shownVerdict(row) === verdict).length;
    return count === 0 && (verdict === 'not measured' || verdict === 'down meanwhile')
      ? []
      : [`${localize(verdictLabel(verdict))} ${count}`];
  }).join(', ')}`;

/**
 * Returns the tables of single faults and of fault pairs. With `hasLegend`, a full legend follows them. Otherwise only
 * the symbols in the tables (`~`, `@`, `+N`) are explained.
 */
export const faultsText = (style: Style, report: CheckReport, hasLegend: boolean): readonly string[] => {
  const { faults, seeds } = report;
  const order: typeof byHarm = (left, right) => byHarm(left, right, report);
  const each = (count: number, rows: readonly CheckRow[]): string => {
    const most = Math.max(count, ...rows.map(({ runs }) => runs));
    return seeds.asNeeded === true || most > count ? translate`up to ${plural(most, 'seed')}` : plural(count, 'seed');
  };
  const singles = faults.filter(({ kinds }) => kinds.length === 1);
  const pairs = faults.filter(({ kinds }) => kinds.length > 1);
  const tables = [
    singles.length === 0
      ? ''
      : section(style, translate`Single faults, ${each(seeds.singles, singles)} each`, singles, order),
    pairs.length === 0
      ? ''
      : section(style, translate`Pairs of faults, ${each(seeds.pairs || seeds.singles, pairs)} each`, pairs, order),
  ].filter((text) => text !== '');
  if (hasLegend) return [...tables, faults.length === 0 ? '' : legend(style, report)];
  return [
    [tables.join('\n\n'), ...symbolNotes(faults).map((sign) => indent(style.colours.dim(wrap(style, sign, 2))))].join(
      '\n',
    ),
  ];
};

/** Formats a one-line result for a fault case whose runs have just finished. */
export const rowLine = (colours: Colours, row: CheckRow): string =>
  translate`${row.cell}: ${verdictText(colours, row)}; data loss ${lossText(row)}; downtime ${downtimeText(row)} (${plural(row.runs, 'run')})`;

/** If a table has at least this many harmless faults, one summary line replaces their rows. */
const FOLDED_MIN = 4;

const section = (style: Style, title: string, rows: readonly CheckRow[], order: typeof byHarm): string => {
  const { colours } = style;
  const harmless = rows.filter(isHarmless);
  const folded = new Set(harmless.length < FOLDED_MIN ? [] : harmless);
  const hasApps = rows.some(({ app }) => app !== undefined);
  const shown = rows.filter((row) => !folded.has(row));
  const body = [...groupBy(shown, ({ cell, sameAs = cell }) => sameAs)]
    .sort(([left], [right]) => order(left, right))
    .map(([row, ...twins]) => [
      twins.length === 0 ? row.component : `${row.component} (+${twins.length})`,
      variedName(faultText(row), row.race?.variant),
      `${verdictText(colours, row)}${row.isMarginal === true ? ' ~' : ''}`,
      `${row.recovered}/${row.runs}`,
      lossText(row),
      downtimeText(row),
      localize(redundancyLabel(row.outcome.redundancy)),
      ...(hasApps ? appTexts(row) : []),
      String(row.seed),
    ]);
  const drawn = table(
    style,
    [
      'component',
      'fault',
      'verdict',
      'recovered',
      'data loss',
      'downtime',
      'in sync',
      ...(hasApps ? ['app: downtime', 'app: lost', 'app: duplicates'] : []),
      'seed',
    ],
    body,
  );
  const runs = runsIn(harmless);
  const others = translate`${folded.size} harmless faults: no data loss, no downtime, no replica left out of sync (${plural(runs, 'run')})`;
  return [
    colours.bold(title),
    ...(body.length === 0 ? [] : [drawn]),
    ...shown.toSorted(byHarm).flatMap((row) => harmLines(style, row)),
    ...(folded.size === 0 ? [] : [indent(colours.green(wrap(style, others, 2)))]),
  ].join('\n');
};

/**
 * Returns a line that lists a fault's effects on the application, such as lost jobs, for which the table has no column.
 * Returns no line if there are none.
 */
const harmLines = (style: Style, { cell, app }: CheckRow): readonly string[] => {
  const harms = harmPhrases({ ...app?.harms, duplicates: 0 });
  return harms.length === 0 ? [] : [indent(wrap(style, `${cell}: ${localize(joinMessages(harms, 'list'))}`, 2))];
};

const appTexts = ({ app }: Pick<CheckRow, 'app'>): readonly string[] => {
  if (app === undefined) return ['', '', ''];
  const { downtime, lostShare, harms = {} } = app;
  const { duplicates = 0 } = harms;
  return [
    localize(downtimeLabel(downtime)),
    lostShare.max === 0 ? NOTHING : translate`${(lostShare.max * PER_CENT).toFixed(2)} %`,
    duplicates === null ? translate`not measured` : duplicates === 0 ? NOTHING : String(duplicates),
  ];
};

/**
 * Whether a fault was harmless: all replicas ended up in sync, and no client was affected. Clients that the fault
 * itself partitioned from the servers do not count.
 */
const isHarmless = (row: CheckRow): boolean => {
  const { readOutageMs, app, problems, outcome } = row;
  return (
    shownVerdict(row) === 'serves on' &&
    downtimeLabel(outcome.downtime) === NOTHING &&
    readOutageMs.max + problems.length + harmPhrases(app?.harms ?? {}).length === 0 &&
    row.isMarginal !== true &&
    (outcome.size?.interruptions.length ?? 0) === 0 &&
    outcome.redundancy.measured &&
    outcome.redundancy.value.state !== 'degraded'
  );
};

/** Translates the name of a fault (`kill`) or of a fault pair (`kill + power`). */
const faultText = ({ failures }: CheckRow): string =>
  failures.map(({ fault }) => localize(undefined, fault)).join(' + ');

const symbolNotes = (rows: readonly CheckRow[]): readonly string[] => [
  ...(rows.some(({ isMarginal }) => isMarginal === true)
    ? [translate`~: marginal; the result changes at half or twice the assumed speeds.`]
    : []),
  ...(rows.some(({ race }) => race?.variant !== undefined)
    ? [translate`@: a race; the worst run had that start time, or a deleted pod's address refused connections.`]
    : []),
  ...(rows.some((row) => row.sameAs !== undefined && !isHarmless(row))
    ? [translate`(+N): the row also stands for N interchangeable faults, which --json lists.`]
    : []),
];

const legend = (style: Style, { faults }: CheckReport): string =>
  indent(
    wrap(
      style,
      [
        translate`Each column shows its worst run. recovered: runs in which writes continued or recovered during the fault. downtime: time during which writes failed or were later discarded. in sync: time until all replicas are in sync again. seed: the seed of the worst run.`,
        translate`available: no write got an error reply, and writes never failed for more than a second.`,
        ...symbolNotes(faults),
        ...(faults.some(({ outcome: { downtime } }) => downtime.measured && downtime.value.recovery === 'afterRepair')
          ? [translate`while that lasts: writes recovered by themselves, but only after the fault had ended.`]
          : []),
        ...(faults.every(({ app }) => app === undefined)
          ? []
          : [
              translate`app: the downtime of the most affected instance, the percentage of its acknowledged writes that were lost in this run, and the commands that were executed twice because its client library retried them.`,
            ]),
      ].join(' '),
    ),
  );
