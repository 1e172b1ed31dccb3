/** Renders the causal chain from a decision back to the fault. Each line gives a time, an event and its record ID. */
import { type Phrase, renderMessage } from '../../base/text/phrase.ts';
import type { CauseRecord, CauseRecords } from './causeRecord.ts';
import { CAUSE_WORDS, type CauseWords, causePhrase, causeTable } from '../../base/text/causeWords.ts';
import { microsAsSeconds } from '../../../engine/core/units.ts';

/** The maximum number of lines in a causal chain. */
const LINES_MAX = 32;

/** Returns the causal chain that led to the record `id`. The result is empty if that record is not a decision. */
export const explain = (records: CauseRecords, id: number, words: CauseWords = CAUSE_WORDS): readonly string[] => {
  const table = causeTable(words);
  return chainOf(records, id).map((line) => renderMessage(line, table));
};

/** Returns a causal chain as report fields: in English, and as localisable messages. */
export const becauseOf = (
  records: CauseRecords,
  id: number,
): { readonly because: readonly string[]; readonly becausePhrases: readonly Phrase[] } => {
  const becausePhrases = chainOf(records, id);
  return { because: becausePhrases.map((line) => renderMessage(line)), becausePhrases };
};

/** Returns the causal chain of the record `id` as messages, one per line. */
const chainOf = (records: CauseRecords, id: number): readonly Phrase[] => {
  const first = records.find(id);
  if (first === undefined) return [];
  const visited = new Set<number>();
  const lines: Phrase[] = [];
  const visit = (record: CauseRecord): void => {
    if (visited.has(record.id) || lines.length >= LINES_MAX) return;
    visited.add(record.id);
    const sentence = sentenceOf(records, record);
    lines.push(lines.length === 0 ? sentence : causePhrase('because', { sentence }));
    for (const cause of causesOf(records, record)) visit(cause);
  };
  visit(first);
  return lines;
};

const sentenceOf = (records: CauseRecords, record: CauseRecord): Phrase => {
  const { id, at, said, rank, because } = record;
  const sentence = causePhrase('sentence', { seconds: microsAsSeconds(at, 3), what: said, id });
  const [last] = because;
  const isPlain = last !== undefined && last > 0 && causeBehind(records, record, last) === undefined;
  // A timeout's first cause is the last message received, which is an ordinary event and has no line of its own.
  return rank === SILENT && isPlain ? causePhrase('silence', { sentence, last }) : sentence;
};

const SILENT = 1;

const causesOf = (records: CauseRecords, record: CauseRecord): readonly CauseRecord[] =>
  record.because.flatMap((id) => causeBehind(records, record, id) ?? []);

/**
 * Resolves a cause ID to its record. If `id` is an ordinary event, returns the highest-ranked decision that the same
 * node made during that event and before `record`.
 */
const causeBehind = (records: CauseRecords, record: CauseRecord, id: number): CauseRecord | undefined => {
  const direct = records.find(id);
  if (direct !== undefined) return direct;
  const before = records.inside(id, record.node).filter((other) => other.id < record.id && other.rank < record.rank);
  let closest: CauseRecord | undefined;
  for (const other of before) if (closest === undefined || other.rank > closest.rank) closest = other;
  return closest;
};
