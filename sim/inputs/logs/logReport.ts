/** Builds the report of collected logs: the incidents, the timeline, and what the logs leave uncertain. */
import type { Phrase } from '../../../engine/core/message.ts';
import { ConfigError } from '../../../engine/core/errors.ts';
import { type Said, said } from '../../../engine/core/said.ts';
import { groupBy } from '../../base/groupBy.ts';
import { type Statement, statement } from '../../model/results/outcome.ts';
import { duration, listPhrase } from '../../base/text/formatValues.ts';
import { LATE_MS, episodesOf } from './incidents/episodes.ts';
import { incidentSummary } from './incidents/incidentSummary.ts';
import type { IncidentFindings, LogIncident, LogTopic } from './incidents/finding.ts';
import { RECORD_LENGTH_MAX } from './read/recordSplitter.ts';
import { type LineCounts, type LogCollector } from './read/logCollector.ts';
import { LogHistory } from './history/logHistory.ts';
import { type LoggedRole, loggedRoles } from './history/loggedRoles.ts';
import { type LoggedMessage, loggedMessages } from './messages/loggedMessages.ts';
import { clockText, dayText, windowBoundMs } from './logTime.ts';
import { type TimelineRow, timelineOf } from './logTimeline.ts';
import { allIncidents } from './incidents/allIncidents.ts';
import type { PrimaryIncident } from './incidents/primaryIncident.ts';
import { type Unexplained, unexplainedEvents, unexplainedOf, withoutDoubtfulClaims } from './unexplained.ts';

/** A server whose log is part of the input. */
export interface NodeInLogs {
  /** The server's label in a log collector's output, or else the name of its log file. */
  readonly name: string;
  readonly kind: 'redis' | 'sentinel';
  /** The addresses under which the server appears in other logs. */
  readonly addresses: readonly string[];
  /** How far the server's clock is ahead of the others. All times in the report are corrected for this. */
  readonly clockAheadMs: number;
  /** The time of the server's first log line. */
  readonly fromMs: number;
  /** The time of the server's last log line. */
  readonly toMs: number;
  /** The server's roles, sorted by time. Absent for a sentinel. */
  readonly roles?: readonly LoggedRole[];
}

/** The result of analysing Redis logs. */
export interface LogReport {
  /** The incidents, sorted by time. Empty for healthy logs. */
  readonly incidents: readonly LogIncident[];
  /**
   * Logged warnings, role changes, flushes, restarts and failures that no incident explains. Empty for healthy logs.
   */
  readonly unexplained: readonly Unexplained[];
  /** The meanings of the known messages in the logs. Absent in the reports of 0.10 and earlier. */
  readonly messages?: readonly LoggedMessage[];
  /** The servers whose logs were given. */
  readonly nodes: readonly NodeInLogs[];
  /** The events of all servers, sorted by time. */
  readonly timeline: readonly TimelineRow[];
  /** How many lines of each kind were read. */
  readonly lines: Readonly<LineCounts>;
  /** Notes on what was assumed or skipped while reading the logs. */
  readonly notes: readonly Statement[];
}

/** A log report, plus the data needed to reproduce its incidents in a simulation. */
export interface LogAnalysis {
  readonly report: LogReport;
  readonly history: LogHistory;
  readonly primaries: readonly PrimaryIncident[];
}

const TOPICS: readonly LogTopic[] = ['what', 'cause', 'writes', 'time', 'failover', 'loss', 'change'];
/** The maximum number of primary failures to explain. The latest are kept. */
const EPISODES_MAX = 500;

const notesOf = (collector: LogCollector, history: LogHistory, hasIncidents: boolean): readonly Phrase[] => {
  const { kept } = collector;
  const { aliases, clocks } = history;
  const stamp = (ms: number): string => `${dayText(ms)} ${clockText(ms)}`;
  const [, ...apart] = groupBy([...clocks], ([, { group }]) => group).toSorted((a, b) => b.length - a.length);
  const mixed = [
    ...new Set(history.nodes.flatMap(({ isMixed, entries }) => (isMixed ? (entries[0]?.file ?? []) : []))),
  ];
  const shifted = [...clocks].filter(([, { aheadMs }]) => aheadMs !== 0);
  return [
    ...(mixed.length === 0
      ? []
      : [
          said`Warning: several servers wrote the lines of ${listPhrase(mixed)}, and cannot be told apart. Export the lines with the name of their pod or host, or in a file for each server.`,
        ]),
    ...history.jumps.map(
      ({ file, line }) =>
        said`The clock was set back at ${file}:${line}. The later times of that server are only estimated.`,
    ),
    ...groupBy(shifted, ([, { aheadMs }]) => Math.floor(aheadMs / 100 + 0.5)).map((same) => {
      const [names, aheadMs] = [listPhrase(same.map(([{ name }]) => name)), same[0][1].aheadMs];
      return aheadMs > 0
        ? said`The times of ${names} were ${duration(aheadMs)} ahead of the others, and are corrected.`
        : said`The times of ${names} were ${duration(-aheadMs)} behind the others, and are corrected.`;
    }),
    ...(apart.length === 0 || !hasIncidents
      ? []
      : [
          said`The times of ${listPhrase(apart.flat().map(([{ name }]) => name))} could not be compared with the others, and are assumed to agree.`,
        ]),
    ...[...aliases.assumed].map(
      (address) => said`${address} is assumed to be ${aliases.name(address)}, the only primary in these logs.`,
    ),
    ...(kept.fromMs === -Infinity
      ? []
      : [
          said`There were too many events: those before ${stamp(kept.fromMs)} were dropped. Use --since or --until to see others.`,
        ]),
    ...(kept.toMs === Infinity
      ? []
      : [
          said`There were too many events: those after ${stamp(kept.toMs)} were dropped. Use --since or --until to see others.`,
        ]),
  ];
};

const nothingFound = ({ strays }: LogCollector): Said => {
  const place = strays.find(({ kind }) => kind === 'overlong');
  return place === undefined
    ? said`no log line of Redis or Valkey found; such a line contains a date and a time, as in '1:M 23 Dec 2026 10:08:06.169 * Ready to accept connections'`
    : said`${place.file}:${place.line}: longer than ${RECORD_LENGTH_MAX} characters, and no other line is of Redis or Valkey; give one log entry per line`;
};

/** Analyses the collected logs. Throws `ConfigError` if they contain no line from Redis or Valkey. */
export const analyseLogs = (collector: LogCollector): LogAnalysis => {
  const history = new LogHistory(collector.finish(), collector.given);
  if (history.nodes.length === 0 && collector.strays.every(({ row }) => row === undefined))
    throw new ConfigError(nothingFound(collector));
  const { since, until } = collector.window;
  const fromMs = since === undefined ? -Infinity : windowBoundMs(since, history.endMs, false);
  const toMs = until === undefined ? Infinity : windowBoundMs(until, history.endMs, true);
  const episodes = episodesOf(history).filter(({ events, untilMs }) => events[0].atMs <= toMs && untilMs >= fromMs);
  const latest = episodes.slice(-EPISODES_MAX);
  const firstMs = episodes.length > EPISODES_MAX ? (latest[0]?.events[0].atMs ?? fromMs) : fromMs;
  const { primaries, others, told } = allIncidents(
    history,
    latest,
    Math.min(firstMs, latest[0]?.events[0].atMs ?? firstMs) - LATE_MS,
  );
  const isShown = (findings: IncidentFindings): boolean => findings.toMs >= firstMs && findings.fromMs <= toMs;
  const inWindow = history.events.filter(({ atMs, untilMs }) => untilMs >= fromMs && atMs <= toMs);
  const all = [...primaries, ...others.map((incident) => ({ incident, fault: undefined }))];
  const shown = all.filter(({ incident }) => isShown(incident));
  const untold = unexplainedEvents(history, inWindow, shown.length === 0 ? null : told);
  const incidents = shown
    .sort((left, right) => left.incident.fromMs - right.incident.fromMs)
    .map(({ incident, fault }): LogIncident => {
      const { statements, ...rest } = withoutDoubtfulClaims(incident, untold);
      const sorted = TOPICS.flatMap((topic) => statements.filter((candidate) => candidate.topic === topic));
      return { ...rest, statements: sorted, summary: incidentSummary(incident, fault) };
    });
  const nodes = history.nodes.map((node): NodeInLogs => ({
    name: node.name,
    kind: node.isSentinel ? 'sentinel' : 'redis',
    addresses: history.aliases.addressesOf(node.name),
    clockAheadMs: history.clocks.get(node)?.aheadMs ?? 0,
    fromMs: node.entries[0]?.ms ?? 0,
    toMs: node.entries.reduce((latest, { lastMs }) => Math.max(latest, lastMs), 0),
    ...(!node.isSentinel && { roles: loggedRoles(history, node.name) }),
  }));
  const notes = [
    ...notesOf(collector, history, incidents.length > 0),
    ...collector.notes,
    ...(firstMs === fromMs
      ? []
      : [
          said`Only the last ${EPISODES_MAX} of ${episodes.length} failures of primaries are explained. Use --until to see earlier ones.`,
        ]),
  ];
  const [timeline, unexplained] = [timelineOf(inWindow), unexplainedOf(history, untold, collector.strays)];
  const messages = loggedMessages(history, inWindow, collector.strays);
  return {
    report: { incidents, unexplained, messages, nodes, timeline, lines: collector.counts, notes: notes.map(statement) },
    history,
    primaries: primaries.filter(({ incident }) => isShown(incident)),
  };
};
