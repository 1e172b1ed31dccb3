/**
 * A row of the table of log messages. A row is selected by the message and by the state of the server that wrote it.
 *
 * Invariant: a row's texts are general facts about Redis, filled in with values from the log line. They claim nothing
 * about a particular incident.
 */
import type { Phrase, Wording } from '../../../../engine/core/message.ts';
import type { MessageName } from '../../../world/events/logMessages.ts';

/** The state of the server that logged a message. `starting` is a primary or replica that is not ready yet. */
export type WriterState = 'starting' | 'primary' | 'replica' | 'sentinel';

/** Context about the server that logged a message, taken from the other lines of its log. */
export interface WriterContext {
  /** The text for a replica's primary: "its primary 10.0.0.1:6379", or "its primary" if no line has the address. */
  readonly itsPrimary: Wording;
}

export interface MessageExplanation {
  readonly meaning: Phrase;
  /** The usual causes of the log message, the most common first. */
  readonly causes: Phrase;
  /** Advice on what to check or do next. It must make sense without `meaning` and `causes`. */
  readonly next: Phrase;
}

export interface MessageRow {
  /** The row's stable ID, which appears in JSON reports and is the row's anchor in the manual. */
  readonly id: string;
  /**
   * The names that `decodeMessage` gives this log message. If `decodeMessage` does not know the message, omit `names`
   * and begin the `words` pattern with `^`.
   */
  readonly names?: readonly MessageName[];
  /**
   * The pattern that the log message must match. In a row without `names`, the matched text can appear in reports, so
   * the pattern must not match a secret.
   */
  readonly words?: RegExp;
  /** The server states to which the row applies. If absent, it applies to every state, including an unknown state. */
  readonly states?: readonly WriterState[];
  /**
   * The severity: `problem` for a failure, `step` for a consequence of a problem or a command, and `notice` for a
   * message that healthy servers log too.
   */
  readonly weight: 'problem' | 'step' | 'notice';
  /** A message as a server writes it, without the line's prefix. */
  readonly example: string;
  /** Builds the explanation. `groups` are the capture groups of `words`, with '' for a group that did not match. */
  readonly explain: (writer: WriterContext, ...groups: string[]) => MessageExplanation;
}
