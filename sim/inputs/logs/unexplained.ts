/**
 * Finds the log lines that may matter, but that no statement of the report covers. If such a line is close to an
 * incident, the report does not claim that no data was lost.
 */
import type { Phrase } from '../../../engine/core/message.ts';
import { said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { groupBy } from '../../base/groupBy.ts';
import { type Statement, statement } from '../../model/results/outcome.ts';
import { type LogEvent, isNotable } from './history/logEvent.ts';
import type { LogHistory } from './history/logHistory.ts';
import { START_MESSAGES } from './history/loggedNodes.ts';
import { sentenceOf } from './incidents/eventStatements.ts';
import type { IncidentFindings, LogStatement } from './incidents/finding.ts';
import { clockText } from './logTime.ts';
import { RECORD_LENGTH_MAX } from './read/recordSplitter.ts';
import type { LogLocation } from './read/givenSettings.ts';
import type { UnorderedLine } from './read/logCollector.ts';
import { lastBefore, lastUpTo, within } from './within.ts';

/**
 * A log line that the report does not explain, grouped with similar lines of the same server. The text of an unknown
 * message is not kept.
 */
export interface Unexplained extends Statement, LogLocation {
  /** The number of similar lines. `line` is the first of them. */
  readonly count: number;
}

/** A log line is relevant to an incident of its server if the two are within this time of each other. */
const NEAR_MS = 60 * MS_PER_SECOND;
/**
 * How many unexplained lines before an incident are checked. An earlier line matters if it was still being repeated
 * around the time of the incident.
 */
const EARLIER_MAX = 200;
const HEALTHY: readonly string[] = [
  ...START_MESSAGES,
  ...['routine', 'ready', 'sentinelId', 'ownAddress', 'addressUpdated', 'slotAssigned', 'backlogFreed'],
  ...['replicaAsks', 'backlogCreated', 'snapshotStarted', 'channelOffered', 'channelStreamed', 'replicaOnline'],
  // One node's suspicion has no effect until a majority marks the peer as failed.
  'possiblyFailing',
];
const REASSURING: readonly LogStatement['kind'][] = ['nothing', 'saved', 'inSync'];

const eventPhrase = (history: LogHistory, event: LogEvent): Phrase => {
  const { kind, node, entry } = event;
  if (kind === 'mixed') return said`The lines of the data nodes cannot be told apart, and were not used.`;
  if (entry.message === '' && kind === 'warning') return said`${node} logged a warning that Faultline does not know.`;
  if (kind === 'otherHistory')
    return said`${node} started without data, and then gave a full sync to a replica with another history. If that replica had data, it is gone.`;
  if (kind === 'roleDiffers') return said`${node} changed its role without announcing it.`;
  return sentenceOf(history, event)?.[1] ?? said`${node} logged: ${entry.message}`;
};

const strayPhrase = ({ kind, signal }: UnorderedLine): Phrase => {
  if (signal !== undefined)
    return said`A server received ${signal.name} at ${clockText(signal.ms)} UTC. Its local time is unknown, and no shutdown is logged at that moment.`;
  return kind === 'message'
    ? said`This line reports an error or a signal that belongs to no event.`
    : said`This line has over ${RECORD_LENGTH_MAX} characters, and was skipped.`;
};

/**
 * Returns whether a warning is part of the long crash report that Redis logs after a failed assertion or a fatal
 * signal. The crash event already explains such lines.
 */
const isOfCrashReport = (history: LogHistory, { kind, node, atMs }: LogEvent): boolean =>
  kind === 'warning' &&
  history
    .between('crashed', atMs - MS_PER_SECOND, atMs + MS_PER_SECOND, node)
    .some(({ entry, reason }) => entry.name === 'crashed' || reason.includes('signal'));

/**
 * Returns whether a server that started empty, perhaps in a replaced container, may have emptied a replica whose log is
 * missing.
 */
const mayHaveEmptied = (history: LogHistory, event: LogEvent): boolean => {
  if (event.kind !== 'otherHistory' || history.covers(event.other, event.atMs, event.atMs)) return false;
  const role = lastUpTo(history.all('role', event.node), event.atMs);
  return role?.change === 'started' && role.isEmpty && history.isSetup(role) && event.atMs - role.atMs < NEAR_MS;
};

/** Returns whether a healthy server may log this event at any time. */
const isHealthy = (event: LogEvent): boolean =>
  HEALTHY.includes(event.entry.name) || /^\+(?:monitor|set|slave|sentinel) /.test(event.entry.message);

/**
 * Returns the notable log events that belong to no incident. If there are no incidents, `explained` is null, and any
 * event that a healthy server would not log is returned too.
 */
export const unexplainedEvents = (
  history: LogHistory,
  events: readonly LogEvent[],
  explained: ReadonlySet<LogEvent> | null,
): readonly LogEvent[] =>
  events.filter((event) => {
    const isOpen =
      explained === null ? isNotable(event) || !isHealthy(event) : isNotable(event) && !explained.has(event);
    return (isOpen || mayHaveEmptied(history, event)) && !history.isSetup(event) && !isOfCrashReport(history, event);
  });

/** Returns the report's unexplained lines, sorted by time. Lines without a timestamp come last. */
export const unexplainedOf = (
  history: LogHistory,
  untold: readonly LogEvent[],
  strays: readonly UnorderedLine[],
): readonly Unexplained[] => [
  ...groupBy(
    untold,
    ({ node, kind, entry }) =>
      `${node} ${kind} ${entry.name} ${entry.name === 'warning' || entry.name === 'event' ? entry.groups[0] : ''}`,
  ).map((same) => {
    const { file, line } = same[0].entry;
    const count = same.reduce(
      (sum, { kind, entry }) => sum + (kind === 'roleDiffers' || kind === 'mixed' ? 1 : entry.count),
      0,
    );
    return { file, line, count, ...statement(eventPhrase(history, same[0])) };
  }),
  ...strays
    .filter(({ row }) => row?.weight !== 'notice')
    .map((stray) => ({ file: stray.file, line: stray.line, count: stray.count, ...statement(strayPhrase(stray)) })),
];

/** Removes an incident's claims that no data was lost, if an unexplained log line may contradict them. */
export const withoutDoubtfulClaims = (incident: IncidentFindings, untold: readonly LogEvent[]): IncidentFindings => {
  const { node, successor, fromMs, toMs, statements, loss } = incident;
  const isDoubted = [...lastBefore(untold, fromMs, EARLIER_MAX), ...within(untold, fromMs, toMs + NEAR_MS)].some(
    (event) => event.untilMs >= fromMs - NEAR_MS && (event.node === node || event.node === successor),
  );
  if (!isDoubted) return incident;
  const kept = statements.filter(({ kind, topic }) => topic !== 'loss' || !REASSURING.includes(kind));
  return { ...incident, ...(loss?.extent === 'none' && { loss: { extent: 'unknown' } }), statements: kept };
};
