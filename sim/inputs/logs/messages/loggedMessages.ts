/** Matches a user's log lines against the table of known messages, and fills their values into the explanations. */
import { groupBy } from '../../../base/groupBy.ts';
import { type Statement, statement } from '../../../model/results/outcome.ts';
import { type LogEvent, isKind, isSync } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import type { Citation } from '../incidents/finding.ts';
import type { MessageExplanation, MessageRow } from './messageRow.ts';
import { explanationOf, rowOf } from './messageTable.ts';
import { REPEAT_GAP_MS_MAX, type UnorderedLine } from '../read/logCollector.ts';
import type { LogLocation } from '../read/givenSettings.ts';
import { within } from '../within.ts';

/** The general meaning of a log message. It claims nothing about a particular incident. */
export interface LoggedMessage extends Citation {
  /** The ID of the message's entry in the manual's list of log messages. */
  readonly id: string;
  /**
   * The severity: `problem` for a failure, `step` for a consequence of a problem or a command, and `notice` for a
   * message that healthy servers log too.
   */
  readonly weight: 'problem' | 'step' | 'notice';
  /** How often the server logged the message. `line` and the explanation are those of its latest wording. */
  readonly count: number;
  /** The first occurrence, if that is another line. */
  readonly first?: LogLocation;
  /** The name under which a sentinel monitors the primary that the message is about. */
  readonly monitored?: string;
  /**
   * Whether the problem may be ongoing: the server's log ends soon after this message last appears, without a recovery.
   */
  readonly isOngoing: boolean;
  readonly meaning: Statement;
  /** The usual causes of this log message. */
  readonly causes: Statement;
  /** Advice on what to check after seeing this log message. */
  readonly next: Statement;
}

const STATES = { M: 'primary', S: 'replica', X: 'sentinel' } as const;

const rowFor = ({ entry: { message, role }, isStarting }: LogEvent): MessageRow | undefined =>
  message === '' ? undefined : rowOf(message, isStarting ? 'starting' : (STATES[role as keyof typeof STATES] ?? null));

const primaryOf = ({ asPrimary, subject }: LogEvent): string => (asPrimary === true ? '' : subject);

export const explanationFor = (event: LogEvent): MessageExplanation | undefined => {
  const row = rowFor(event);
  return row && explanationOf(row, event.entry.message, primaryOf(event));
};

const isOngoing = (history: LogHistory, { node, untilMs }: LogEvent): boolean =>
  within(history.of(node), untilMs, Infinity).every(
    (event) =>
      event.untilMs - untilMs < REPEAT_GAP_MS_MAX &&
      !isSync(event) &&
      !isKind('role', 'writable', 'cleared', 'switched', 'clusterUp', 'tiltEnded')(event),
  );

const toLoggedMessage = (
  row: MessageRow,
  line: Citation & Pick<LoggedMessage, 'count' | 'isOngoing' | 'first' | 'monitored'>,
  primary: string,
): LoggedMessage => {
  const { meaning, causes, next } = explanationOf(row, line.text, primary);
  const texts = { meaning: statement(meaning), causes: statement(causes), next: statement(next) };
  return { id: row.id, weight: row.weight, ...line, ...texts };
};

/** Returns the lines by which other parts of a report may refer to a message. */
export const occurrencesOf = (message: LoggedMessage): readonly LogLocation[] =>
  message.first === undefined ? [message] : [message.first, message];

/** Returns each known message once per server and monitored primary, sorted by the time of its latest line. Messages without a timestamp come last. */
export const loggedMessages = (
  history: LogHistory,
  events: readonly LogEvent[],
  strays: readonly UnorderedLine[],
): readonly LoggedMessage[] => {
  const found = groupBy(events, ({ entry }) => entry).flatMap(([event]) => {
    const row = rowFor(event);
    return row === undefined ? [] : { row, event };
  });
  const repeats = groupBy(found.toReversed(), ({ row, event }) => `${row.id} ${event.node} ${event.monitored}`);
  const dated = repeats.toReversed().map((same) => {
    const [{ row, event }] = same;
    const { entry, monitored } = event;
    const first = same.at(-1)?.event.entry ?? entry;
    const line = {
      ...{ file: entry.file, line: entry.line, text: entry.message, isOngoing: isOngoing(history, event) },
      count: same.reduce((sum, one) => sum + one.event.entry.count, 0),
      ...(first !== entry && { first: { file: first.file, line: first.line } }),
      ...(monitored && { monitored }),
    };
    return toLoggedMessage(row, line, primaryOf(event));
  });
  const undated = strays.flatMap(({ row, file, line, count, message = '' }) =>
    row === undefined
      ? []
      : toLoggedMessage(row, { file, line, text: history.given.redactor()(message), count, isOngoing: false }, ''),
  );
  return [...dated, ...undated];
};
