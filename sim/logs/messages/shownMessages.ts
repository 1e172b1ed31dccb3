/** Selects the log messages whose explanations a report shows, in the terminal and in the web UI. */
import { groupBy } from '../../groupBy.ts';
import type { LoggedMessage } from './loggedMessages.ts';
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
): ((location: LogLocation) => boolean) => {
  const keys = new Set(statements.flatMap(({ lines }) => lines.map(({ file, line }) => `${line} ${file}`)));
  return ({ file, line }) => keys.has(`${line} ${file}`);
};

const isExcerpt = ({ lines }: LogReport): boolean => lines.understood + lines.notUnderstood <= EXCERPT_LINES_MAX;

/**
 * Returns whether a report begins with its message explanations, as it does for a short excerpt that shows a problem.
 */
export const opensWithMessages = (report: LogReport): boolean =>
  isExcerpt(report) && report.incidents.length + report.unexplained.length > 0;

/**
 * Returns the messages to explain, each once, the most relevant first. For a short excerpt, or with `isVerbose`, these
 * are all known messages. Otherwise they are only the messages that no incident explains, and ongoing problems that are
 * not part of a primary's failure.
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
  const rankOf = (message: LoggedMessage): number =>
    RANKS[message.weight] + (isReason(message) || isUntold(message) ? 2 : 0) + Number(isAdvised(message));
  const wanted = messages.filter((message) => isVerbose || isExcerpt(report) || isOpen(message));
  return groupBy(
    wanted.sort((a, b) => rankOf(b) - rankOf(a)),
    ({ id }) => id,
  ).map(([first]) => first);
};
