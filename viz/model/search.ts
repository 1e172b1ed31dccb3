/**
 * Searches the records of a run. A pattern consists of free words, and of `node:`, `kind:` and `word:` for exact
 * fields. Two patterns joined by `not followed by` find events that did not happen:
 *
 *   vote node:redis-sentinel-2
 *   kind:complete failed
 *   word:sentinel +sdown not followed by +odown within 5000 ms on the same node
 *
 * Invariant: matches are in row order, and a search visits each row once.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { PhraseTable } from '../../engine/core/message.ts';
import { SENTENCES } from '../texts/sentences.ts';
import { NONE, type Recording } from './recording.ts';
import { describe } from './story/why.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { parseDuration } from '../../sim/base/text/parseDuration.ts';

/** The maximum number of matches that a search returns. */
export const MATCHES_MAX = 10_000;
/** The maximum length of a query, which may come from an untrusted link. */
const QUERY_LENGTH_MAX = 300;

/**
 * A search pattern, in lower case. Each non-empty field must match exactly, and each of `words` must occur in the
 * record's text.
 */
export interface SearchPattern {
  readonly node: string;
  readonly kind: string;
  readonly word: string;
  readonly words: readonly string[];
}

export interface Query {
  readonly find: SearchPattern;
  /** The `not followed by` clause: a pattern that must not occur within `withinMs` after a match. */
  readonly absent: { readonly pattern: SearchPattern; readonly withinMs: number; readonly isSameNode: boolean } | null;
}

export interface Matches {
  readonly rows: Int32Array;
  /** Whether the result was truncated at `MATCHES_MAX` matches. */
  readonly isCut: boolean;
  /**
   * The number of `not followed by` candidates that are too close to the end of the run to decide. They are not in
   * `rows`.
   */
  readonly undecided: number;
}

const ABSENT = /^(.*?)\s+not followed by\s+(.*?)\s+within\s+([\d.]+\s*[a-z]+)(?:\s+on\s+(the same|any) node)?$/i;

/** Parses a search query. Throws a one-line `ScenarioError` if it is invalid. */
export const parseQuery = (text: string): Query => {
  if (text.length > QUERY_LENGTH_MAX)
    throw new ScenarioError(said`a search query must be at most ${QUERY_LENGTH_MAX} characters`);
  const found = ABSENT.exec(text.trim());
  const [, first = '', then = '', limit = '', where = 'any'] = found ?? [];
  const withinMs = parseDuration(limit);
  if (withinMs === null) {
    if (/not followed by/i.test(text))
      throw new ScenarioError('specify a time limit: X not followed by Y within 5000 ms');
    return { find: parsePattern(text), absent: null };
  }
  return {
    find: parsePattern(first),
    absent: { pattern: parsePattern(then), withinMs, isSameNode: where.toLowerCase() === 'the same' },
  };
};

const parsePattern = (text: string): SearchPattern => {
  const fields = { node: '', kind: '', word: '' };
  const words: string[] = [];
  for (const word of text.trim().toLowerCase().split(/\s+/)) {
    const [name = '', ...rest] = word.split(':');
    if ((name === 'node' || name === 'kind' || name === 'word') && rest.length > 0) fields[name] = rest.join(':');
    else if (word !== '') words.push(word);
  }
  if (words.length === 0 && Object.values(fields).every((value) => value === ''))
    throw new ScenarioError(said`enter a search query`);
  return { ...fields, words };
};

/**
 * Returns a predicate for the rows that match a pattern, with texts rendered from `sentences`. Names are resolved once.
 */
const matcherOf = (
  recording: Recording,
  { node, kind, word, words }: SearchPattern,
  sentences: PhraseTable = SENTENCES.en,
): ((row: number) => boolean) => {
  const { rows } = recording;
  const nodes = recording.nodes.map((name) => node === '' || name.toLowerCase() === node);
  const wordsFit = recording.words.map((name) => word === '' || name.toLowerCase() === word);
  return (row) =>
    nodes[rows.node[row] as number] === true &&
    wordsFit[rows.word[row] as number] === true &&
    (kind === '' || recording.kindName(row).toLowerCase() === kind) &&
    (words.length === 0 || includesAll(textOf(recording, row, sentences), words));
};

/** Returns the searchable text of a record, in lower case. */
const textOf = (recording: Recording, row: number, sentences: PhraseTable): string => {
  const message = recording.rows.message[row] as number;
  const detail = message === NONE ? recording.detail(row) : recording.text(message);
  const said = `${recording.kindName(row)} ${recording.word(row)} ${describe(recording, row, sentences)}`;
  return (detail === null ? said : `${said} ${JSON.stringify(detail)}`).toLowerCase();
};

const includesAll = (text: string, words: readonly string[]): boolean => words.every((word) => text.includes(word));

export const search = (
  recording: Recording,
  { find, absent }: Query,
  sentences: PhraseTable = SENTENCES.en,
): Matches => {
  const isMatch = matcherOf(recording, find, sentences);
  const found: number[] = [];
  if (absent === null) {
    for (let row = 0; row < recording.count && found.length <= MATCHES_MAX; row++) if (isMatch(row)) found.push(row);
    return { rows: Int32Array.from(found.slice(0, MATCHES_MAX)), isCut: found.length > MATCHES_MAX, undecided: 0 };
  }
  const { rows } = recording;
  const follows = matcherOf(recording, absent.pattern, sentences);
  const within = absent.withinMs * MICROS_PER_MS;
  /**
   * The time of the next match of the second pattern, by node, or under -1 for any node. Rows are scanned backwards to
   * fill it.
   */
  const nextAt = new Map<number, number>();
  let undecided = 0;
  for (let row = recording.count - 1; row >= 0; row--) {
    const at = rows.at[row] as number;
    const nodeKey = absent.isSameNode ? (rows.node[row] as number) : -1;
    if (isMatch(row) && (nextAt.get(nodeKey) ?? Infinity) > at + within) {
      if (at + within > recording.endAt) undecided++;
      else found.push(row);
    }
    if (follows(row)) nextAt.set(nodeKey, at);
  }
  found.reverse();
  return { rows: Int32Array.from(found.slice(0, MATCHES_MAX)), isCut: found.length > MATCHES_MAX, undecided };
};
