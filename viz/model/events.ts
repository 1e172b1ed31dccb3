/** A run's events as text, and the count of its messages by type. */
import { KIND } from '../../sim/base/time/kinds.ts';
import type { PhraseTable } from '../../engine/core/message.ts';
import type { Recording } from './recording.ts';
import { describe } from './story/why.ts';

export interface EventRow {
  readonly row: number;
  readonly at: number;
  readonly node: string;
  readonly kind: string;
  readonly text: string;
}

export interface WordCount {
  readonly word: string;
  readonly count: number;
}

export const eventRow = (recording: Recording, row: number, sentences: PhraseTable): EventRow => ({
  row,
  at: recording.rows.at[row] as number,
  node: recording.nodeName(row),
  kind: recording.kindName(row),
  text: describe(recording, row, sentences),
});

/** Counts the run's messages by type, most frequent first. */
export const messageWords = (recording: Recording): readonly WordCount[] => {
  const counts = new Map<string, number>();
  for (let index = 0; index < recording.messageCount; index++) {
    const row = recording.messages.row[index] as number;
    if (recording.rows.kind[row] !== KIND.segment) continue;
    const word = recording.word(row);
    counts.set(word, (counts.get(word) ?? 0) + 1);
  }
  return [...counts]
    .map(([word, count]) => ({ word, count }))
    .sort((left, right) => right.count - left.count || (left.word < right.word ? -1 : 1));
};
