/** The table of known log messages. The first matching row wins, so specific rows precede general rows. */
import { said } from '../../../../engine/core/said.ts';
import { decodeMessage } from '../../../world/events/logMessages.ts';
import { CLUSTER_MESSAGES } from './clusterMessages.ts';
import { PERSISTENCE_MESSAGES } from './persistenceMessages.ts';
import { PROCESS_MESSAGES } from './processMessages.ts';
import { REPLICATION_MESSAGES } from './replicationMessages.ts';
import { SENTINEL_MESSAGES } from './sentinelMessages.ts';
import { START_FAILURE_MESSAGES } from './startMessages.ts';
import type { MessageExplanation, MessageRow, WriterState } from './messageRow.ts';

/** The message rows, grouped by their heading in the manual. */
export const MESSAGE_SECTIONS: Readonly<Record<string, readonly MessageRow[]>> = {
  'Processes and clients': [...PROCESS_MESSAGES, ...START_FAILURE_MESSAGES],
  Persistence: PERSISTENCE_MESSAGES,
  Replication: REPLICATION_MESSAGES,
  Sentinel: SENTINEL_MESSAGES,
  Cluster: CLUSTER_MESSAGES,
};

/** Input of up to this many lines is treated as an excerpt, for which the user wants each message explained. */
export const EXCERPT_LINES_MAX = 100;

const ROWS = Object.values(MESSAGE_SECTIONS).flat();
const UNNAMED = new RegExp(
  ROWS.flatMap(({ names, words }) => (names === undefined && words !== undefined ? words.source : [])).join('|'),
);

/**
 * Matches a log message against the table rows for messages that `decodeMessage` does not know. Returns the matched
 * text, or ''.
 */
export const knownPart = (message: string): string => UNNAMED.exec(message)?.[0] ?? '';

/** Returns the first table row that matches a log message. `state` is null if the server's state is unknown. */
export const rowOf = (message: string, state: WriterState | null): MessageRow | undefined => {
  const name = decodeMessage(message)?.name;
  return ROWS.find(
    ({ names, words, states }) =>
      (name === undefined ? names === undefined : names?.includes(name) === true) &&
      words?.test(message) !== false &&
      (states === undefined || (state !== null && states.includes(state))),
  );
};

/** Fills in a row's explanation for a message. `primary` is the primary of the logging server, or '' if unknown. */
export const explanationOf = ({ words, explain }: MessageRow, message: string, primary: string): MessageExplanation => {
  const groups: readonly (string | undefined)[] = words?.exec(message)?.slice(1) ?? [];
  const itsPrimary = primary === '' ? said`its primary` : said`its primary ${primary}`;
  return explain({ itsPrimary }, ...groups.map((group) => group ?? ''));
};
