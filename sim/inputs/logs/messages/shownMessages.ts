/** Selects the log messages whose explanations a report shows, in the terminal and in the web UI. */
import { groupBy } from '../../../base/groupBy.ts';
import { bySeverity, hasOpenOutage, unknownLines } from '../incidentLines.ts';
import { type LoggedMessage, occurrencesOf } from './loggedMessages.ts';
import type { LogReport } from '../logReport.ts';
import type { LogLocation } from '../read/givenSettings.ts';
import { EXCERPT_LINES_MAX } from './messageTable.ts';

/**
 * The base display priority of a log message, by severity. A `step` that caused an incident, such as a shutdown, gets a
 * bonus that puts it above the resulting problems.
 */
const RANKS = { notice: 0, step: 4, problem: 5 };

const isAmong = (
  statements: readonly { readonly lines: readonly LogLocation[] }[],
): ((message: LoggedMessage) => boolean) => {
  const keys = new Set(statements.flatMap(({ lines }) => lines.map(({ file, line }) => `${line} ${file}`)));
  return (message) => occurrencesOf(message).some(({ file, line }) => keys.has(`${line} ${file}`));
};

const isExcerpt = ({ lines }: LogReport): boolean => lines.understood + lines.notUnderstood <= EXCERPT_LINES_MAX;

/** Returns a test for harmless advice, such as that on the kernel's settings, if it could hide an unknown warning. */
const isDistracting = (report: LogReport): ((message: LoggedMessage) => boolean) => {
  const hasUnknown = unknownLines(report).length > 0;
  const isCited = isAmong([{ lines: report.unexplained }, ...report.incidents.flatMap(({ statements }) => statements)]);
  return (message) => hasUnknown && message.weight === 'notice' && !isCited(message);
};

/** Returns a test for a message whose problem has ended, and is neither the headline's nor that of an open outage. */
const isPast = ({ incidents }: LogReport): ((message: LoggedMessage) => boolean) => {
  const current = bySeverity(incidents).filter((incident, index) => index === 0 || hasOpenOutage(incident));
  const isCited = isAmong(incidents.flatMap(({ statements }) => statements));
  const isCurrent = isAmong(current.flatMap(({ statements }) => statements));
  return (message) => !message.isOngoing && isCited(message) && !isCurrent(message);
};

/** Returns whether a report begins with the `shown` explanations, as it does for a short excerpt that shows a problem. */
export const opensWithMessages = (report: LogReport, shown: readonly LoggedMessage[]): boolean =>
  isExcerpt(report) && report.incidents.length + report.unexplained.length > 0 && !shown.some(isDistracting(report));

/**
 * Returns the messages to explain, each once, the most relevant first. For a short excerpt, or with `isVerbose`, these
 * are all known messages. Otherwise they are only the messages that no incident explains, and ongoing problems that are
 * not part of a primary's failure. Past problems follow the others, and during an open outage need `isVerbose`.
 */
export const shownMessages = (report: LogReport, isVerbose: boolean): readonly LoggedMessage[] => {
  const { incidents, unexplained, messages = [] } = report;
  const statements = incidents.flatMap((incident) => incident.statements);
  const isUntold = isAmong([{ lines: unexplained }]);
  const isOfPrimary = isAmong(
    incidents.flatMap((incident) => (incident.kind === 'primary' ? incident.statements : [])),
  );
  const isReason = isAmong(statements.filter(({ event, topic }) => event !== undefined && topic !== 'what'));
  const isAdvised = isAmong(statements.filter(({ basis }) => basis === 'advice'));
  const isOpen = (message: LoggedMessage): boolean =>
    isUntold(message) || (message.weight === 'problem' && message.isOngoing && !isOfPrimary(message));
  const [isOver, isNoise, isUrgent] = [isPast(report), isDistracting(report), incidents.some(hasOpenOutage)];
  const rankOf = (message: LoggedMessage): number =>
    isOver(message)
      ? RANKS[message.weight] / 2
      : RANKS[message.weight] + (isReason(message) || isUntold(message) ? 2 : 0) + Number(isAdvised(message));
  const isLeftOut = (message: LoggedMessage): boolean => isNoise(message) || (isUrgent && isOver(message));
  const wanted = messages.filter((one) => isVerbose || ((isExcerpt(report) || isOpen(one)) && !isLeftOut(one)));
  // Of the servers that logged a message, the latest speaks for all, with the highest rank that any of them has.
  return groupBy(wanted, ({ id, monitored }) => `${id} ${monitored}`)
    .map((same) => ({ latest: same.at(-1) ?? same[0], rank: Math.max(...same.map(rankOf)) }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ latest }) => latest);
};
