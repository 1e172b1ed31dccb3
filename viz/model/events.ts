/**
 * Lists a run's events as text, one page at a time, as the textual counterpart of the timeline. Filters use search
 * patterns, and the matching rows are cached for the next page.
 */
import { KIND } from '../../sim/time/kinds.ts';
import type { PhraseTable } from '../../engine/core/message.ts';
import { SENTENCES } from '../texts/sentences.ts';
import { NONE, type Recording } from './recording.ts';
import { type SearchPattern, matcherOf } from './search.ts';
import { describe } from './story/why.ts';

/** The maximum number of event rows in one response. */
export const EVENTS_MAX = 500;

export interface EventRequest {
  readonly node: string;
  readonly kind: string;
  readonly word: string;
  /** The search text. An event must contain all of its words. */
  readonly text: string;
  /** The index of the first row to return, or null to centre the window on `around`. */
  readonly from: number | null;
  /** A time in virtual microseconds. The window is centred on the last event at or before it. */
  readonly around: number;
  readonly count: number;
}

export interface EventRow {
  readonly row: number;
  readonly at: number;
  readonly node: string;
  readonly kind: string;
  readonly text: string;
}

export interface EventWindow {
  /** The number of events that match the filter. */
  readonly total: number;
  /** The index of the first of `rows` among the matching events. */
  readonly from: number;
  /** The index of the last matching event at or before `around`, or `NONE` if there is none. */
  readonly nowPlace: number;
  readonly rows: readonly EventRow[];
}

export interface WordCount {
  readonly word: string;
  readonly count: number;
}

export class EventList {
  private readonly recording: Recording;
  private readonly sentences: PhraseTable;
  private filter = '';
  /** The trace rows that match the filter, or null if there is no filter. */
  private rows: Int32Array | null = null;

  constructor(recording: Recording, sentences: PhraseTable = SENTENCES.en) {
    this.recording = recording;
    this.sentences = sentences;
  }

  window(request: EventRequest): EventWindow {
    this.applyFilter(request);
    const { recording } = this;
    const total = this.rows?.length ?? recording.count;
    const count = Math.max(0, Math.min(EVENTS_MAX, request.count));
    const nowPlace = this.indexAt(request.around);
    const wanted = request.from ?? nowPlace - Math.floor(count / 2);
    const from = Math.max(0, Math.min(total - count, wanted));
    const length = Math.min(count, total - from);
    return {
      total,
      from,
      nowPlace,
      rows: Array.from({ length }, (_, index) => eventRow(recording, this.rowAt(from + index), this.sentences)),
    };
  }

  private rowAt(position: number): number {
    return this.rows === null ? position : (this.rows[position] as number);
  }

  /** Returns the index of the last matching event at or before `at`. */
  private indexAt(at: number): number {
    const { recording } = this;
    let low = 0;
    let high = this.rows?.length ?? recording.count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((recording.rows.at[this.rowAt(middle)] as number) <= at) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? NONE : low - 1;
  }

  private applyFilter({ node, kind, word, text }: EventRequest): void {
    const key = JSON.stringify([node, kind, word, text]);
    if (key === this.filter) return;
    this.filter = key;
    const pattern: SearchPattern = {
      node: node.toLowerCase(),
      kind: kind.toLowerCase(),
      word: word.toLowerCase(),
      words: text
        .toLowerCase()
        .split(/\s+/)
        .filter((each) => each !== ''),
    };
    if (node + kind + word + text.trim() === '') {
      this.rows = null;
      return;
    }
    const isMatch = matcherOf(this.recording, pattern, this.sentences);
    const found: number[] = [];
    for (let row = 0; row < this.recording.count; row++) if (isMatch(row)) found.push(row);
    this.rows = Int32Array.from(found);
  }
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
