/**
 * What is seen in a window of time: the messages, if they are few enough to be told apart, and the gravest operation of
 * each lane and column. The page never gets more than it can draw.
 */
import type { MessageIndex } from './messageIndex.ts';
import { type OperationColumns, gravestByColumn } from '../operations.ts';
import { NONE, type Recording } from '../recording.ts';
import { firstAtLeast } from '../sorted.ts';

/** Above so many arrows in one window none is drawn. */
export const ARROWS_MAX = 400;
/** Columns of one request: more than any screen and what lies beside it. */
export const COLUMNS_MAX = 32_768;
/** Above so many operations in one window none comes with its text. */
const TEXTS_MAX = 2000;

export interface SliceRequest {
  /** Times that bound the columns of the picture, virtual microseconds, rising; one more than there are columns. */
  readonly edges: Float64Array;
  /** Which of the recording's words are shown: 1 or 0 by index of `Recording.words`. */
  readonly words: Uint8Array;
  /** Whose messages are shown: 1 or 0 by index of `Recording.nodes`, for both ends; absent: everybody's. */
  readonly talkers?: Uint8Array;
  /** Lane of each node, by index of `Recording.nodes`; `NONE` for what has no lane. */
  readonly laneOf: Int16Array;
  readonly lanes: number;
}

/** A message between two nodes. Its times are in simulated microseconds. */
export interface Arrow {
  readonly row: number;
  readonly sentAt: number;
  readonly at: number;
  readonly from: string;
  readonly to: string;
  /** Its name in the trace, and its decoded text. */
  readonly word: string;
  readonly text: string;
  readonly isDropped: boolean;
}

/** Null if the record is no message. */
export const arrowAt = (recording: Recording, row: number): Arrow | null => {
  const message = row < recording.count ? (recording.rows.message[row] ?? NONE) : NONE;
  if (message === NONE) return null;
  const { sentAt, at, from, to, word } = recording.message(message);
  const text = recording.withNames(recording.text(message));
  return { row, sentAt, at, from, to, word, text, isDropped: recording.messages.isDropped[message] === 1 };
};

/** One operation for each lane and column that has any: the gravest. */
export interface OperationSlice {
  /**
   * Where the operations of a lane begin; one more than there are lanes. Within a lane they stand in the order of time.
   */
  readonly starts: Int32Array;
  readonly columns: number;
  readonly column: Uint16Array;
  /** The simulated time, in microseconds. */
  readonly at: Float64Array;
  /** Place in `FATES`. */
  readonly fate: Uint8Array;
  readonly row: Int32Array;
  /** What each was; empty where there are too many. */
  readonly texts: readonly string[];
}

export interface Slice {
  /** Null if there are too many. */
  readonly messages: readonly Arrow[] | null;
  readonly operations: OperationSlice;
}

/**
 * How far behind the window's end an arrival may lie whose departure is inside it: the longest that is still looked
 * for.
 */
const LATENCY_LOOK_MICROS = 2_000_000;

/** `index` must have been made for the request's words and lanes. */
export const sliceMessages = (
  recording: Recording,
  index: MessageIndex,
  { edges }: SliceRequest,
): Slice['messages'] => {
  const { messages } = recording;
  const [from, to] = [edges[0] as number, edges[edges.length - 1] as number];
  const first = firstAtLeast(index.at, from, 0, index.count);
  const last = firstAtLeast(index.at, to, first, index.count);
  if (last - first > ARROWS_MAX) return null;
  // What left inside the window may arrive behind it: those arrows are drawn up to its edge.
  const seen: number[] = [];
  for (let place = first; place < index.count; place++) {
    const message = index.shown[place] as number;
    if ((messages.sentAt[message] as number) <= to) seen.push(message);
    else if ((index.at[place] as number) > to + LATENCY_LOOK_MICROS) break;
    if (seen.length > ARROWS_MAX) return null;
  }
  return seen.flatMap((message) => arrowAt(recording, messages.row[message] as number) ?? []);
};

export const sliceOperations = (
  recording: Recording,
  operations: OperationColumns,
  { edges, laneOf, lanes }: SliceRequest,
): OperationSlice => {
  const nodeOf = new Int32Array(lanes).fill(NONE);
  laneOf.forEach((lane, node) => {
    if (lane >= 0) nodeOf[lane] = node;
  });
  const starts = new Int32Array(lanes + 1);
  const found: number[] = [];
  const columns: number[] = [];
  for (let lane = 0; lane < lanes; lane++) {
    const node = nodeOf[lane] as number;
    if (node >= 0)
      gravestByColumn(operations, node, edges, (operation, column) => {
        found.push(operation);
        columns.push(column);
      });
    starts[lane + 1] = found.length;
  }
  const row = Int32Array.from(found, (operation) => operations.row[operation] as number);
  return {
    starts,
    row,
    columns: edges.length - 1,
    column: Uint16Array.from(columns),
    at: Float64Array.from(found, (operation) => operations.at[operation] as number),
    fate: Uint8Array.from(found, (operation) => operations.fate[operation] as number),
    texts:
      found.length > TEXTS_MAX ? [] : Array.from(row, (each) => String(recording.detail(each)?.['operation'] ?? '')),
  };
};

/** Memory that a slice may hand over instead of copying it. */
export const buffersOf = ({ operations }: Slice): ArrayBuffer[] =>
  Object.values(operations).flatMap((value: unknown) =>
    ArrayBuffer.isView(value) && value.buffer instanceof ArrayBuffer ? [value.buffer] : [],
  );
