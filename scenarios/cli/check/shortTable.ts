/** The faults of a check in an operator's words: what fails, what is lost, and for how long writes fail. */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { groupBy } from '../../../sim/groupBy.ts';
import type { Wording } from '../../../sim/text/phrase.ts';
import type { Topology } from '../../../sim/topology/topology.ts';
import { HARM, downtimeHarm, isUnmeasured, lossHarm, rankedRows } from '../../check/summary/harms.ts';
import { eventsOf, faultClause, lostWords, outageWords } from '../../check/summary/rowWords.ts';
import { type CheckReport, type CheckRow, runsIn } from '../../check/table.ts';
import { say, worded } from '../../node/io/language.ts';
import { type Style, indent, table, wrap } from '../../node/io/tables.ts';

/** Further rows are only counted. */
const ROWS_MAX = 9;
const EVENTS_WIDTH = 54;

interface Line {
  readonly subject: string;
  readonly rows: readonly [CheckRow, ...CheckRow[]];
  readonly lost: string;
  readonly fail: string;
}

export const shortTable = (style: Style, report: CheckReport, topology: Topology): string => {
  const { faults } = report;
  if (faults.length === 0) return '';
  const ranked = rankedRows(report);
  const others = faults.filter((row) => row.sameAs === undefined && !ranked.includes(row));
  const unknown = others.filter(isUnmeasured);
  const all = [
    ...ranked.slice(0, 1),
    ...unknown,
    ...ranked.slice(1),
    ...others.filter((row) => !unknown.includes(row) && lossHarm(row) > HARM.none),
  ];
  const cells = all.map((row) => ({
    row,
    subject: subjectOf(row, faults),
    lost: lostText(style, row, report),
    fail: failText(style, row, topology),
  }));
  const lines = groupBy(cells, ({ subject, lost, fail, row }) =>
    JSON.stringify([subject, lost, fail, marksOf(row)]),
  ).map(([first, ...alike]): Line => ({ ...first, rows: [first.row, ...alike.map(({ row }) => row)] }));
  const shown = lines.slice(0, ROWS_MAX);
  const [head, ...body] = groupBy(shown, ({ subject }) => subject).flatMap((own) => [
    [own[0].subject, '', ''],
    ...own.map(({ rows, lost, fail }) => [`- ${eventsText(rows)}`, lost, fail]),
  ]);
  const isIn = (some: readonly Line[], { cell, sameAs = cell }: CheckRow): boolean =>
    some.some(({ rows }) => rows.some((row) => row.cell === sameAs));
  const rest = restText(
    faults.filter((row) => !isIn(lines, row)),
    faults.filter((row) => isIn(lines.slice(ROWS_MAX), row)).length,
    report,
  );
  return [
    ...(head === undefined ? [] : [table(style, [head[0] ?? '', 'data lost', 'writes fail'], body, EVENTS_WIDTH)]),
    indent(wrap(style, rest, 0)),
  ].join('\n');
};

const subjectOf = (row: CheckRow, faults: readonly CheckRow[]): string => {
  const [[subject] = [''], second] = eventsOf(row);
  if (second !== undefined) return say`If two faults come together...`;
  const twins = new Set(faults.filter(({ sameAs }) => sameAs === row.cell).map(({ component }) => component)).size;
  return twins === 0 ? say`If ${worded(subject)}...` : say`If ${worded(subject)}, or one of ${twins} like it...`;
};

const marksOf = ({ race, isMarginal }: CheckRow): readonly Sentence[] => [
  ...((race?.variant ?? race?.downtimeVariant) === undefined ? [] : [said`with unlucky timing`]),
  ...(isMarginal === true ? [said`depends on the assumed speeds`] : []),
];

/** A variant of a fault is not named if it does the same harm. */
const VARIANT_OF: Readonly<Record<string, string>> = {
  'partition with clients': 'partition',
  'lag then crash': 'power',
};

const eventsText = (rows: Line['rows']): string => {
  const has = (fault: string): boolean => rows.some((row) => row.fault === fault);
  const events = rows
    .filter(({ fault }) => !Object.hasOwn(VARIANT_OF, fault) || !has(VARIANT_OF[fault] ?? ''))
    .flatMap((row): readonly Wording[] =>
      row.kinds.length > 1 ? [faultClause(row)] : eventsOf(row).map(([, event]) => event),
    );
  const text = worded(
    events.reduce((before, next, index) =>
      index === events.length - 1 ? said`${before} or ${next}` : said`${before}, ${next}`,
    ),
  );
  return [text, ...marksOf(rows[0]).map((mark) => `(${worded(mark)})`)].join(' ');
};

const lostText = ({ colours }: Style, row: CheckRow, { outcome }: CheckReport): string => {
  const { data } = row.outcome;
  if (!data.measured) return colours.yellow(say`not measured`);
  if (data.value.extent === 'none' && outcome.coverage.partlyRun.includes(row.cell)) return say`none so far`;
  const text = worded(lostWords(data.value));
  return lossHarm(row) > HARM.small ? colours.red(text) : text;
};

const failText = ({ colours }: Style, row: CheckRow, topology: Topology): string => {
  const words = outageWords(row, topology);
  if (words === null) return row.outcome.downtime.measured ? say`no` : colours.yellow(say`not measured`);
  const harm = downtimeHarm(row);
  return harm === HARM.endless
    ? colours.red(worded(words))
    : harm === HARM.outage
      ? colours.yellow(worded(words))
      : worded(words);
};

/** `quiet`: the faults that cost no writes. `unshown`: the number of those that do, and have no row. */
const restText = (quiet: readonly CheckRow[], unshown: number, { faults }: CheckReport): string => {
  const degraded = quiet.filter(
    ({ outcome: { redundancy } }) => redundancy.measured && redundancy.value.state === 'degraded',
  ).length;
  const isAlone = quiet.length === faults.length;
  const which = isAlone ? say`all of them` : say`the other ${quiet.length}`;
  const survived =
    degraded === 0
      ? say`Writes survive ${which}.`
      : say`Writes survive ${which}, but after ${degraded} a replica stays out of sync.`;
  return [
    say`${faults.length} {0|fault|faults} in ${runsIn(faults)} {1|run|runs}.`,
    ...(unshown === 0 ? [] : [say`--verbose shows ${unshown} more that do harm.`]),
    ...(quiet.length === 0 || (isAlone && degraded === 0) ? [] : [survived]),
  ].join(' ');
};
