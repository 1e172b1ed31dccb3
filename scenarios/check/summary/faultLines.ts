/**
 * Describes the faults of a check for an operator, the worst first: what fails, what is lost, and for how long writes
 * fail. The terminal and the web UI both show these lines.
 */
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { type Wording, joinMessages } from '../../../sim/base/text/phrase.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { CheckReport, CheckRow } from '../table.ts';
import { HARM, downtimeHarm, isUnmeasured, lossHarm, rankedRows } from './harms.ts';
import { eventsOf, faultClause, lostText, outageText } from './rowText.ts';

/** A cell of the column "data lost" or "writes fail". */
export interface HarmCell {
  readonly words: Sentence;
  readonly tone: 'neutral' | 'warning' | 'bad';
}

/** A report line for the faults of one component that cause the same loss and downtime. */
export interface FaultLine {
  /** The start of the line, such as `If redis-main...`. */
  readonly subject: Sentence;
  /** The faults, such as `crashes or hangs`. `marks` lists any conditions under which the result occurs. */
  readonly events: Wording;
  readonly marks: readonly Sentence[];
  readonly rows: readonly [CheckRow, ...CheckRow[]];
  readonly lost: HarmCell;
  readonly fail: HarmCell;
}

/** Returns the report lines of a check's faults. Faults without data loss or downtime get no line. */
export const faultLines = (report: CheckReport, topology: Topology): readonly FaultLine[] => {
  const { faults } = report;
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
    marks: marksOf(row),
    lost: lostCell(row, report),
    fail: failCell(row, topology),
  }));
  return groupBy(cells, ({ subject, lost, fail, marks }) =>
    JSON.stringify([subject, lost.words, fail.words, marks]),
  ).map(([{ row: first, ...same }, ...alike]) => {
    const rows = [first, ...alike.map(({ row }) => row)] as const;
    return { ...same, rows, events: eventsIn(rows) };
  });
};

/** Groups lines by subject, ordered by each subject's worst line. */
export const bySubject = (lines: readonly FaultLine[]): readonly (readonly [FaultLine, ...FaultLine[]])[] =>
  groupBy(lines, ({ subject }) => JSON.stringify(subject));

/** Returns the faults whose results are not shown in any of the report lines in `lines`. */
export const withoutLine = (faults: readonly CheckRow[], lines: readonly FaultLine[]): readonly CheckRow[] =>
  faults.filter(({ cell, sameAs = cell }) => !lines.some(({ rows }) => rows.some((row) => row.cell === sameAs)));

/**
 * Returns the sentences that follow the fault lines. They cover `quiet`, the faults that got no line of their own, and
 * the losses and downtimes that no finding covers.
 */
export const closingSentences = (
  quiet: readonly CheckRow[],
  report: CheckReport,
  topology: Topology,
): readonly Said[] => {
  const missing = quiet.flatMap(({ fault, outcome: { redundancy } }) =>
    redundancy.measured && redundancy.value.state === 'degraded' ? [{ fault, names: redundancy.value.missing }] : [],
  );
  const stopped = topology.processes.flatMap(({ name, restart }) => (restart === 'no' ? name : []));
  const state = missing.every(
    ({ fault, names }) => ['kill', 'power'].includes(fault) && names.every((name) => stopped.includes(name)),
  )
    ? said`stopped, since it has no restart policy`
    : said`down or out of sync`;
  const isAlone = quiet.length === report.faults.length;
  const which = isAlone ? said`all of them` : said`the other ${quiet.length}`;
  const inherent = (report.inherent ?? []).map(({ phrase }) => phrase);
  return [
    ...(missing.length > 0
      ? [said`Writes survive ${which}, but after ${missing.length} {1|fault|faults} a replica stays ${state}.`]
      : quiet.length === 0 || isAlone
        ? []
        : [said`Writes survive ${which}.`]),
    ...(inherent.length === 0 ? [] : [said`Not counted as findings: ${joinMessages(inherent)}.`]),
  ];
};

const subjectOf = (row: CheckRow, faults: readonly CheckRow[]): Sentence => {
  const [[subject] = [''], second] = eventsOf(row);
  if (second !== undefined) return said`If two faults come together...`;
  const twins = new Set(faults.filter(({ sameAs }) => sameAs === row.cell).map(({ component }) => component)).size;
  return twins === 0 ? said`If ${subject}...` : said`If ${subject}, or one of ${twins} like it...`;
};

const marksOf = ({ race, isMarginal }: CheckRow): readonly Sentence[] => [
  ...((race?.variant ?? race?.downtimeVariant) === undefined ? [] : [said`with unlucky timing`]),
  ...(isMarginal === true ? [said`depends on the assumed speeds`] : []),
];

/**
 * Maps a special form of a fault to its basic form, such as `partition with clients` to `partition`. If both have the
 * same result, the report names only the basic form.
 */
const VARIANT_OF: Readonly<Record<string, string>> = {
  'partition with clients': 'partition',
  'lag then crash': 'power',
};

const eventsIn = (rows: FaultLine['rows']): Wording => {
  const has = (fault: string): boolean => rows.some((row) => row.fault === fault);
  const events = rows
    .filter(({ fault }) => !Object.hasOwn(VARIANT_OF, fault) || !has(VARIANT_OF[fault] ?? ''))
    .flatMap((row): readonly Wording[] =>
      row.kinds.length > 1 ? [faultClause(row)] : eventsOf(row).map(([, event]) => event),
    );
  return events.reduce((before, next, index) =>
    index === events.length - 1 ? said`${before} or ${next}` : said`${before}, ${next}`,
  );
};

export const lostCell = (row: CheckRow, { outcome }: CheckReport): HarmCell => {
  const { data } = row.outcome;
  if (!data.measured) return { words: said`not measured`, tone: 'warning' };
  if (data.value.extent === 'none' && outcome.coverage.partlyRun.includes(row.cell))
    return { words: said`none so far`, tone: 'neutral' };
  return { words: lostText(data.value), tone: data.value.extent === 'none' ? 'neutral' : 'bad' };
};

export const failCell = (row: CheckRow, topology: Topology): HarmCell => {
  const words = outageText(row, topology);
  if (words === null)
    return row.outcome.downtime.measured
      ? { words: said`no`, tone: 'neutral' }
      : { words: said`not measured`, tone: 'warning' };
  return { words, tone: downtimeHarm(row) === HARM.endless ? 'bad' : 'warning' };
};
