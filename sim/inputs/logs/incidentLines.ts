/** Formats a log analysis report as lines for the terminal and the web UI. */
import type { Phrase } from '../../../engine/core/message.ts';
import { allOf, said } from '../../../engine/core/said.ts';
import { MS_PER_MINUTE, MS_PER_SECOND } from '../../../engine/core/units.ts';
import { groupBy } from '../../base/groupBy.ts';
import { statement } from '../../model/results/outcome.ts';
import { duration } from '../../base/text/formatValues.ts';
import {
  type Assumption,
  type CitedStatement,
  type IncidentFindings,
  type LogIncident,
  type LogStatement,
  type LogTopic,
  assumptionPhrase,
} from './incidents/finding.ts';
import { durationRange } from './incidents/outageBounds.ts';
import type { LogLocation } from './read/givenSettings.ts';
import { occurrencesOf } from './messages/loggedMessages.ts';
import type { LogReport } from './logReport.ts';
import { clockText, dayText } from './logTime.ts';
import type { TimelineRow } from './logTimeline.ts';

const LOSSES: readonly unknown[] = ['bytes', 'some', 'everything'];
/** Kinds of statements about intermediate steps. A short report omits them if it has enough other events. */
const DETAILS: readonly LogStatement['kind'][] = [
  ...(['inSync', 'following', 'replicaLost', 'attempted', 'agreed', 'stopped', 'restarted'] as const),
  ...(['converted', 'cleared', 'replicaBack', 'replicaDown', 'delayed', 'clusterUp'] as const),
  ...(['voted', 'loaded', 'resumeRefused'] as const),
];
/** Kinds of statements about turning points, which a short report drops last. */
const TURNING_POINTS: readonly LogStatement['kind'][] = [
  'promoted',
  'demoted',
  'started',
  'suspected',
  'failed',
  'truncated',
];
const EVENTS_MIN = 5;
const TEARDOWN_MS = 5 * MS_PER_SECOND;
const FLAPPING_MIN = 3;
const FLAPPING_GAP_MS_MAX = 15 * MS_PER_MINUTE;
/**
 * The assumptions that a short report does not print next to a conclusion. They are rarely false, or would not change
 * what the reader does.
 */
const ROUTINE_ASSUMPTIONS: readonly Assumption[] = [
  ...(['served', 'anyWrites', 'stayed', 'twoServers', 'emptyBuffer', 'readOnly', 'noProxy', 'noReboot'] as const),
];

const titleOf = (topic: LogTopic): Phrase =>
  ({
    what: said`State`,
    cause: said`Cause`,
    writes: said`Downtime`,
    time: said`Downtime`,
    failover: said`Failover`,
    loss: said`Data loss`,
    change: said`Untested advice`,
  })[topic];

export interface IncidentLine {
  readonly title: Phrase;
  readonly statements: readonly LogStatement[];
}

/**
 * Groups an incident's statements by topic, such as cause or data loss. Statements about timeline events are skipped.
 */
export const incidentLines = ({ statements }: LogIncident): readonly IncidentLine[] =>
  groupBy(
    statements.filter(({ event }) => event === undefined),
    ({ topic }) => titleOf(topic).code,
  ).map((same) => ({ title: titleOf(same[0].topic), statements: same }));

/**
 * Returns an incident's events in time order. If there are more than `max`, it prefers to keep turning points (such as
 * a promotion), causes, and the first event of each kind.
 */
export const eventsOf = ({ statements }: LogIncident, max: number = Infinity): readonly LogStatement[] => {
  const all = statements
    .filter(({ event }) => event !== undefined)
    .sort(
      ({ event, lines: [line] }, { event: other, lines: [its] }) =>
        (event?.atMs ?? 0) - (other?.atMs ?? 0) ||
        (line?.file === its?.file ? (line?.line ?? 0) - (its?.line ?? 0) : 0),
    );
  const [cut] = statements.find(({ kind }) => kind === 'cutOff')?.lines ?? [];
  const isCutOff = ({ lines: [line] }: LogStatement): boolean => line?.file === cut?.file && line?.line === cut?.line;
  const main =
    max === Infinity || all.length <= EVENTS_MIN
      ? all
      : all.filter((candidate) => !DETAILS.includes(candidate.kind) || isCutOff(candidate));
  const some = main.length < 2 ? all : main;
  const firsts = new Set(groupBy(some, ({ kind }) => kind).map(([first]) => first));
  const rankOf = (one: LogStatement): number =>
    2 * Number(firsts.has(one)) +
    Number(one.topic !== 'what' || TURNING_POINTS.includes(one.kind) || isCutOff(one)) -
    Number(one.kind === 'announced' && all.some(({ kind }) => kind === 'promoted'));
  const kept = new Set(some.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, max));
  return some.filter((candidate) => kept.has(candidate));
};

/**
 * Appends a statement's assumptions to its text. The assumption that the logs are complete is printed once, at the end
 * of the report.
 */
export const assumingPhrase = ({ phrase, assumes = [] }: LogStatement, isShort: boolean): Phrase => {
  const own = assumes.filter((name) => name !== 'complete' && !(isShort && ROUTINE_ASSUMPTIONS.includes(name)));
  return own.length === 0 ? phrase : said`${phrase} This assumes that ${assumptionPhrase(own)}.`;
};

/** Returns whether an incident has an outage whose end the logs do not show. */
export const hasOpenOutage = ({ outage }: LogIncident): boolean => outage?.ended === null;

/**
 * Returns whether an open outage was detected or has lasted. Otherwise it may be only the moment at which the deployment
 * was stopped, and its logs collected.
 */
const isConfirmed = ({ statements, fromMs, toMs }: LogIncident): boolean =>
  toMs - fromMs > TEARDOWN_MS || statements.some(({ kind }) => ['suspected', 'agreed', 'failed'].includes(kind));

/**
 * Sorts incidents by severity, worst first: open outages, then by data loss, then by the length of the outage. A loss of
 * all data precedes an open outage that is not confirmed.
 */
export const bySeverity = (incidents: readonly LogIncident[]): readonly LogIncident[] => {
  const ranksOf = ({ loss, outage, kind, statements, fromMs }: LogIncident): readonly number[] => [
    Number(loss?.extent === 'everything'),
    Number(outage?.ended === null),
    Number(LOSSES.includes(loss?.extent)),
    outage === undefined ? -1 : durationRange(outage.began, outage.ended)[0],
    Number(loss !== undefined) + Number(kind === 'primary'),
    Number(statements.some(({ topic }) => topic === 'cause')),
    fromMs,
  ];
  const ranks = new Map(
    incidents.map((incident) => [
      incident,
      [Number(hasOpenOutage(incident) && isConfirmed(incident)), ...ranksOf(incident)],
    ]),
  );
  return incidents.toSorted(
    (a, b) =>
      ranks
        .get(b)
        ?.map((rank, index) => rank - (ranks.get(a)?.[index] ?? 0))
        .find(Boolean) ?? 0,
  );
};

/**
 * Returns a sentence for the headline if an incident lost all data or no data, or rolled a replica back. Other amounts
 * of loss cannot be proven, since they depend on what clients wrote.
 */
const provenLoss = ({ loss, statements }: LogIncident, isAlone: boolean): readonly CitedStatement[] => {
  const proof = statements.find(({ topic }) => topic === 'loss');
  const none =
    proof?.kind === 'inSync'
      ? said`No write from before its shutdown was lost.`
      : said`No acknowledged write was lost.`;
  const sentence =
    loss?.extent === 'everything'
      ? said`All its data was likely lost.`
      : proof?.kind === 'rolledBack'
        ? said`It returned with older data, and overwrote a replica's copy.`
        : loss?.extent === 'none' && isAlone && none;
  return sentence && proof ? [{ ...statement(sentence), lines: proof.lines }] : [];
};

/** Returns the summary and the proven data loss of an incident that the headline does not cover. */
export const briefOf = (incident: LogIncident): readonly CitedStatement[] => [
  incident.summary,
  ...provenLoss(incident, false),
];

/** Returns a sentence for the headline if `incident` is one of many failovers of its shard in a short time. */
const flapping = (incidents: readonly LogIncident[], incident: LogIncident): readonly CitedStatement[] => {
  const seriesByPrimary = new Map<string, LogIncident[]>();
  let own: readonly LogIncident[] = [];
  for (const next of incidents) {
    if (next.successor === undefined) continue;
    const known = seriesByPrimary.get(next.node) ?? [];
    const series = next.fromMs - (known.at(-1)?.fromMs ?? 0) <= FLAPPING_GAP_MS_MAX ? known : [];
    series.push(next);
    seriesByPrimary.delete(next.node);
    seriesByPrimary.set(next.successor, series);
    if (next === incident) own = series;
  }
  const [first, last] = [own[0], own.at(-1)];
  if (own.length < FLAPPING_MIN || first === undefined || last === undefined) return [];
  const sentence = said`The primary changed ${own.length} times in ${duration(last.fromMs - first.fromMs)}, last to ${last.successor ?? ''}.`;
  return [{ ...statement(sentence), lines: last.summary.lines }];
};

/** Returns the notable log lines that no incident explains, and that are not in the table of known Redis messages. */
export const unknownLines = ({ unexplained, messages = [] }: LogReport): LogReport['unexplained'] =>
  unexplained.filter(
    ({ file, line }) => !messages.flatMap(occurrencesOf).some((one) => one.file === file && one.line === line),
  );

/**
 * Returns the report's headline: the worst incident and its data loss. Empty if the report only explains individual
 * messages.
 */
export const headlineOf = (report: LogReport): readonly CitedStatement[] => {
  const { incidents, unexplained, nodes } = report;
  const [gravest] = bySeverity(incidents);
  const isAlone =
    unexplained.length === 0 && incidents.every(({ kind, loss }) => kind !== 'primary' || loss?.extent === 'none');
  if (gravest !== undefined) return [gravest.summary, ...provenLoss(gravest, isAlone), ...flapping(incidents, gravest)];
  const count = unknownLines(report).reduce((sum, one) => sum + one.count, 0);
  if (count === 0 && (unexplained.length > 0 || nodes.length === 0)) return [];
  const sentence =
    count > 0
      ? said`${count} {0|line is|lines are} not explained, so an incident cannot be ruled out.`
      : said`No incident found in these lines.`;
  return [{ ...statement(sentence), lines: [] }];
};

export const incidentTitle = ({ kind, node, successor, fromMs, outage }: IncidentFindings): Phrase => {
  const when = `${dayText(fromMs)} ${clockText(fromMs)}`;
  if (successor !== undefined) return said`${when}: failover from ${node} to ${successor}`;
  if (kind === 'primary')
    return outage === undefined ? said`${when}: primary ${node}` : said`${when}: outage of ${node}`;
  if (kind === 'replication') return said`${when}: replica ${node}`;
  if (kind === 'server') return said`${when}: server ${node}`;
  if (kind === 'disk') return said`${when}: disk of ${node}`;
  return kind === 'cluster' ? said`${when}: cluster node ${node}` : said`${when}: sentinel ${node}`;
};

/** Formats cited lines as `a.log:3,7 b.log:12`, without the `folder` that all files share. */
export const citationsText = (lines: readonly LogLocation[], folder: string): string =>
  groupBy(lines, ({ file }) => file)
    .map(
      (same) =>
        `${same[0].file.slice(folder.length)}:${same
          .map(({ line }) => line)
          .sort((a, b) => a - b)
          .join(',')}`,
    )
    .join(' ');

/** Returns the folder shared by all cited files, with a trailing slash, or '' if there is none. */
export const commonFolder = ({ incidents, unexplained, messages = [] }: LogReport): string => {
  const places = [
    ...incidents.flatMap(({ statements }) => statements.flatMap(({ lines }) => lines)),
    ...unexplained,
    ...messages,
  ];
  const files = new Set(places.map(({ file }) => file));
  const [first = ''] = files;
  const folders = [...first.matchAll(/\//g)].map(({ index }) => first.slice(0, index + 1));
  return folders.findLast((folder) => [...files].every((file) => file.startsWith(folder))) ?? '';
};

/** Returns the report's caveats: how many lines were read and understood, and what the conclusions assume. */
export const limitPhrases = ({ lines, nodes, notes, incidents, unexplained }: LogReport): readonly Phrase[] => {
  const undated = said`These lines have no times. Give them as the server wrote them, to learn what happened.`;
  if (nodes.length === 0) return lines.understood === 0 ? [undated] : [];
  const sentinels = nodes.filter(({ kind }) => kind === 'sentinel').length;
  const writers = allOf([
    ...(nodes.length === sentinels ? [] : [said`${nodes.length - sentinels} {0|server|servers}`]),
    ...(sentinels === 0 ? [] : [said`${sentinels} {0|sentinel|sentinels}`]),
  ]);
  const read = said`Read ${lines.understood + lines.notUnderstood} {0|line|lines} of ${writers}`;
  const isAssumed = incidents.some(({ statements }) => statements.some(({ assumes }) => assumes?.includes('complete')));
  return [
    ...notes.map(({ phrase }) => phrase),
    lines.notUnderstood === 0
      ? said`${read}; all were understood.`
      : said`${read}; ${lines.notUnderstood} {1|was|were} not understood.`,
    ...(isAssumed ? [said`The conclusions assume that these logs have no gaps, and that no clock jumped.`] : []),
    ...(incidents.length + unexplained.length > 0
      ? []
      : [said`A short stall leaves no line, and a restart without data files looks like a first start.`]),
  ];
};

export const unexplainedPhrase = ({ phrase, count }: LogReport['unexplained'][number]): Phrase =>
  count === 1 ? phrase : said`${phrase} (${count} times)`;

export const rowPhrase = ({ phrase, count, untilMs }: TimelineRow): Phrase =>
  count === 1 ? phrase : said`${phrase} (${count} times, until ${clockText(untilMs)})`;

/** Groups timeline rows of different servers within the same tenth of a second, to show them side by side. */
export const timelineLines = (rows: readonly TimelineRow[]): readonly (readonly [TimelineRow, ...TimelineRow[]])[] => {
  let line: TimelineRow[] = [];
  return groupBy(rows, (row) => {
    if (
      Math.floor(row.atMs / 100) !== Math.floor((line[0]?.atMs ?? 0) / 100) ||
      line.some(({ node }) => node === row.node)
    )
      line = [];
    line.push(row);
    return line;
  });
};
