/**
 * Reduces a failure message to its kind of cause, without the names, numbers and addresses of a particular run.
 *
 * Invariant: rewording a message does not change the `code` derived from it. If the message is listed in
 * `causeTemplates.ts`, its `cause` does not change either.
 */
import { kindOf, plainFinding } from '../../verify/evidence/findings.ts';
import { lossClass } from '../../verify/ledger/lossExplanation.ts';
import { type Phrase, type Wording, renderMessage } from '../../base/text/phrase.ts';
import type { LostWrite, RunReport } from '../../model/report.ts';
import { CAUSE_TEMPLATES } from '../../base/text/causeTemplates.ts';

export interface Cause {
  /** An English pattern, such as `* voted in epoch * for * and for *`. Identifies the cause when there is no `code`. */
  readonly cause: string;
  /**
   * Message codes with the values that are the same in every run, such as `election.votedForTwoOf(mymain)`. Absent for
   * custom invariants.
   */
  readonly code?: string;
  /** The pattern in the current wording, for display. Absent if it equals `cause`. */
  readonly label?: string;
}

/** The maximum length of a cause's text pattern. Longer patterns are truncated. */
export const CAUSE_LENGTH_MAX = 160;
/** The maximum length of a cause's code, which is the limit for text in saved runs. */
const CODE_LENGTH_MAX = 400;
const PLACEHOLDER_PATTERN = /\{(\w+)\}/g;

/**
 * The prefix of `Cause.code` for violations about a Redis key or a process exit. Older saved runs describe the same
 * causes with codes that lack this prefix.
 */
const KIND_PREFIX = 'kind:';

/**
 * Whether two failures have the same cause. Compares their codes if both or neither start with `kind:`. Otherwise, or
 * if a code is missing, compares their English text patterns.
 */
export const sameCause = (left: Cause, right: Cause): boolean =>
  left.code !== undefined && left.code.startsWith(KIND_PREFIX) === right.code?.startsWith(KIND_PREFIX)
    ? left.code === right.code
    : left.cause === right.cause;

/** Derives a run-independent cause from one message of a violated invariant, by masking node names and numbers. */
export const findingCauseOf = (finding: Wording, report: RunReport): Cause => {
  const { cause, code = '' } = causeOf(finding, report);
  const kind = kindOf(finding);
  return causeWith(
    cause,
    kind === null ? code : KIND_PREFIX + kind,
    withoutNames(renderMessage(plainFinding(finding)), report),
  );
};

/** Builds a `Cause`, omitting an empty `code` and a `label` that equals `cause`. */
export const causeWith = (cause: string, code: string, label: string): Cause => ({
  cause,
  ...(code === '' ? {} : { code: code.slice(0, CODE_LENGTH_MAX) }),
  ...(label === cause ? {} : { label }),
});

/**
 * Derives a cause from the first statement of a message, which is the part before any semicolon. A message that is a
 * plain string comes from custom code, and its cause gets no `code`.
 */
export const causeOf = (message: Wording, report: RunReport): Cause => {
  const mask = (text: string): string => withoutNames(text, report);
  return causeWith(
    mask(releasedText(message)),
    typeof message === 'string' ? '' : codeOf(message, firstStatement, mask),
    mask(renderMessage(message)),
  );
};

/**
 * Derives the cause of a lost write from the whole message that explains it. If the platform terminated a process, its
 * reason is ignored, because it contains the names and numbers of one run.
 */
export const lossCauseOf = ({ cause, phrase }: LostWrite): Cause => {
  if (phrase === undefined) return { cause };
  const kind = lossClass(phrase);
  return causeWith(releasedText(kind), codeOf(kind, whole, whole), renderMessage(kind));
};

/**
 * Returns a key for a lost write's cause that stays the same if the message is reworded. The key is the message's fixed
 * English text from `CAUSE_TEMPLATES`, or its code if it is not listed there.
 */
export const lossKeyOf = ({ cause, phrase }: LostWrite): string =>
  phrase === undefined ? cause : releasedText(lossClass(phrase), (later) => codeOf(later, whole, whole));

/** Renders a message with its fixed text. `later` renders messages that have none. */
const releasedText = (message: Wording | number, later: (message: Phrase) => string = renderMessage): string => {
  if (typeof message !== 'object') return String(message);
  return (
    CAUSE_TEMPLATES[message.code]?.replace(PLACEHOLDER_PATTERN, (placeholder, name: string) =>
      releasedText(message.values[name] ?? placeholder, later),
    ) ?? later(message)
  );
};

/**
 * Builds an identifier such as `election.votedForTwoOf(mymain)` from a message's code and values. `mask` removes
 * run-specific names and numbers from each value, and a value with nothing else in it is dropped. If the message is in
 * `CAUSE_TEMPLATES`, `part` selects a part of its template, and only the values in that part are used.
 */
const codeOf = (
  message: Wording | number,
  part: (template: string) => string,
  mask: (text: string) => string,
): string => {
  if (typeof message === 'number') return '';
  if (typeof message === 'string') return mask(message).replace(/^\*$/, '');
  const released = CAUSE_TEMPLATES[message.code];
  const template = released === undefined ? null : part(released);
  const names =
    template === null
      ? Object.keys(message.values).sort()
      : [...template.matchAll(PLACEHOLDER_PATTERN)].map(([, name = '']) => name);
  const values = names
    .map((name) => codeOf(message.values[name] ?? '', part, mask))
    .filter((code) => code !== '')
    .join(',');
  // A message that only wraps or joins other messages contributes no code of its own.
  if (template !== null && /^\{\w+\}(?:, \{\w+\})?$/.test(template)) return values;
  // Messages share one code if `part` selects the same text from their templates, such as the same first statement.
  const code = Object.entries(CAUSE_TEMPLATES).find(([, other]) => part(other) === template)?.[0] ?? message.code;
  return values === '' ? code : `${code}(${values})`;
};

const whole = (text: string): string => text;

const firstStatement = (text: string): string =>
  text.replace(/ \(and (?:\d+|\{count\}) more\)$/, '').split('; ')[0] ?? '';

/** Returns a text's first statement, with `*` replacing node names, numbers, IDs, addresses, and lists of these. */
const withoutNames = (detail: string, report: RunReport): string => {
  const names = [...report.nodes, ...(report.sentinels ?? [])]
    .map(({ name }) => name)
    .sort((left, right) => right.length - left.length);
  let text = firstStatement(detail);
  for (const name of names)
    text = text.split(new RegExp(`(?<![\\w.:-])${name.replaceAll('.', '\\.')}(?![\\w-])`)).join('*');
  return text
    .replace(/[\w.:+-]*\d[\w.:+-]*/g, '*')
    .replace(/\*(?:(?:, | and | )\*)+/g, '*')
    .slice(0, CAUSE_LENGTH_MAX);
};
