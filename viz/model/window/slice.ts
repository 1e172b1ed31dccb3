/**
 * Extracts what the timeline draws for a visible time range. That is the messages, if they are few enough to tell
 * apart, and each client's worst operation outcome in each short interval (column). The web UI thus never receives more
 * than it can draw.
 */
import type { MessageIndex } from './messageIndex.ts';
import { type OperationColumns, worstByColumn } from '../operations.ts';
import { NONE, type Recording } from '../recording.ts';
import type { Miss } from '../story/flights.ts';
import { firstAtLeast } from '../sorted.ts';

/** The maximum number of message arrows in a time range. If there are more, none is drawn. */
export const ARROWS_MAX = 400;
/** The maximum number of columns in a request, which exceeds any screen plus its margins. */
export const COLUMNS_MAX = 32_768;
/** The maximum number of operations in a time range for which texts are included. */
const TEXTS_MAX = 2000;

export interface SliceRequest {
  /** The ascending column boundaries, in virtual microseconds. There is one more boundary than there are columns. */
  readonly edges: Float64Array;
  /** Which message types are shown: 1 or 0 for each entry of `Recording.words`. */
  readonly words: Uint8Array;
  /**
   * Which nodes' messages are shown: 1 or 0 for each entry of `Recording.nodes`. Both ends must be 1. Defaults to all
   * nodes.
   */
  readonly talkers?: Uint8Array;
  /** The lane of each entry of `Recording.nodes`, or `NONE` for a node without a lane. */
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
  /** The message's name in the trace. `text` is its decoded content. */
  readonly word: string;
  readonly text: string;
  readonly miss?: Miss;
}

/** Returns the arrow for a trace record, or null if the record is not a message. */
export const arrowAt = (recording: Recording, row: number): Arrow | null => {
  const message = row < recording.count ? (recording.rows.message[row] ?? NONE) : NONE;
  if (message === NONE) return null;
  const { sentAt, at, from, to, word, miss } = recording.message(message);
  const text = recording.withNames(recording.text(message));
  return { row, sentAt, at, from, to, word, text, ...(miss !== undefined && { miss }) };
};

/**
 * The client operation with the worst outcome in each timeline row (lane) and time interval (column) that has any
 * operations.
 */
export interface OperationSlice {
  /** The index of each lane's first operation, plus a final end index. Within a lane, operations are in time order. */
  readonly starts: Int32Array;
  readonly columns: number;
  readonly column: Uint16Array;
  /** The simulated time, in microseconds. */
  readonly at: Float64Array;
  /** The outcome of each operation, as an index into `OPERATION_RESULTS`. */
  readonly fate: Uint8Array;
  readonly row: Int32Array;
  /** The text of each operation. Empty if there are too many operations. */
  readonly texts: readonly string[];
}

export interface Slice {
  /** The messages in the range, or null if there are too many to draw. */
  readonly messages: readonly Arrow[] | null;
  readonly operations: OperationSlice;
}

/** How far past the end of the range to search for messages that were sent inside it. */
const LATENCY_LOOK_MICROS = 2_000_000;

/**
 * Returns the arrows in a time range, or null if there are too many. `index` must have been built for the request's
 * filter.
 */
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
  // A message sent inside the range may arrive after it. Its arrow is drawn up to the edge.
  const seen: number[] = [];
  for (let position = first; position < index.count; position++) {
    const message = index.shown[position] as number;
    if ((messages.sentAt[message] as number) <= to) seen.push(message);
    else if ((index.at[position] as number) > to + LATENCY_LOOK_MICROS) break;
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
      worstByColumn(operations, node, edges, (operation, column) => {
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

/** Returns a slice's buffers, which the worker can transfer instead of copying. */
export const buffersOf = ({ operations }: Slice): ArrayBuffer[] =>
  Object.values(operations).flatMap((value: unknown) =>
    ArrayBuffer.isView(value) && value.buffer instanceof ArrayBuffer ? [value.buffer] : [],
  );
