/**
 * The clients' operations and their outcomes: acknowledged, failed, unknown, or acknowledged but lost. Each lost write
 * points to two trace records: the one that made the loss inevitable, and the one that erased the write.
 *
 * Invariant: each client's operations are contiguous, in order of completion. A run can have a hundred thousand
 * operations, so they are stored in typed arrays. The worst outcome in each block of operations is precomputed, so that
 * `worstOperation` can search a range quickly.
 */
import type { LostWrite, RunReport } from '../../sim/model/report.ts';
import { KIND } from '../../sim/base/time/kinds.ts';
import { NONE, type Recording } from './recording.ts';
import { nextAtLeast } from './sorted.ts';

export type OperationResult = 'acknowledged' | 'failed' | 'unknown' | 'lost';

/** The operation outcomes, from least to most severe. The `fate` column holds indexes into this list. */
export const OPERATION_RESULTS: readonly OperationResult[] = ['acknowledged', 'failed', 'unknown', 'lost'];
const LOST = 3;

export interface Loss {
  readonly write: LostWrite;
  /** The trace row of the write's acknowledgement, or `NONE` if it is not in the recording. */
  readonly row: number;
  /**
   * The trace row of the first event that led to the loss; `lostRow` is the last. Both are `NONE` if only the end of
   * the run shows the loss.
   */
  readonly doomedRow: number;
  readonly lostRow: number;
}

export interface OperationColumns {
  /** The index of each client's first operation, in the order of `Recording.nodes`, plus a final end index. */
  readonly starts: Int32Array;
  /** The completion time of each operation, in virtual microseconds. */
  readonly at: Float64Array;
  /** The outcome of each operation, as an index into `OPERATION_RESULTS`. */
  readonly fate: Uint8Array;
  /** The trace row of each operation's completion. */
  readonly row: Int32Array;
  /**
   * The index of the operation with the worst outcome in each block of `BLOCK` operations. `largeBlocks` has the same
   * for each block of `LARGE_BLOCK` operations.
   */
  readonly blocks: Int32Array;
  readonly largeBlocks: Int32Array;
}

const BLOCK = 32;
const LARGE_BLOCK = BLOCK * BLOCK;

/** The summary of all operations that the web UI receives up front. Details are fetched per time range. */
export interface OperationsView {
  readonly losses: readonly Loss[];
  /**
   * The worst outcome in each of `STRIP_COLUMNS` equal parts of the run. Each value is an index in `OPERATION_RESULTS`
   * plus 1, or 0 if that part has no operations.
   */
  readonly strip: Uint8Array;
}

export const STRIP_COLUMNS = 2048;

export interface Operations extends OperationsView {
  readonly columns: OperationColumns;
}

export const buildOperations = (recording: Recording, report: RunReport): Operations => {
  const { lostWrites } = report.ledger;
  const lost = new Map(lostWrites.map((write, index) => [keyOf(write.client, write.operation), index]));
  const ackRows: number[] = lostWrites.map(() => NONE);
  const { rows, nodes, count } = recording;
  const starts = new Int32Array(nodes.length + 1);
  const completions: number[] = [];
  for (let row = 0; row < count; row++) {
    if (rows.kind[row] !== KIND.complete) continue;
    completions.push(row);
    const position = (rows.node[row] as number) + 1;
    starts[position] = (starts[position] as number) + 1;
  }
  for (let node = 0; node < nodes.length; node++)
    starts[node + 1] = (starts[node + 1] as number) + (starts[node] as number);
  const next = starts.slice();
  const at = new Float64Array(completions.length);
  const fate = new Uint8Array(completions.length);
  const row = new Int32Array(completions.length);
  for (const completion of completions) {
    const node = rows.node[completion] as number;
    const position = next[node] as number;
    next[node] = position + 1;
    at[position] = rows.at[completion] as number;
    row[position] = completion;
    const detail = recording.detail(completion);
    const outcome = detail?.['outcome'];
    const loss =
      outcome === 'ok' && lost.size > 0
        ? lost.get(keyOf(nodes[node] as string, String(detail?.['operation'])))
        : undefined;
    if (loss !== undefined) ackRows[loss] = completion;
    fate[position] = loss !== undefined ? LOST : outcome === 'ok' ? 0 : outcome === 'failed' ? 1 : 2;
  }
  const losses = lostWrites.map((write, index): Loss => {
    const chain = write.chain
      .map(({ event }) => event - 1)
      .filter((event) => event >= 0)
      .sort((left, right) => left - right);
    return { write, row: ackRows[index] ?? NONE, doomedRow: chain[0] ?? NONE, lostRow: chain.at(-1) ?? NONE };
  });
  const blocks = worstPerBlock(
    fate,
    Int32Array.from(fate, (_, index) => index),
  );
  const columns = { starts, at, fate, row, blocks, largeBlocks: worstPerBlock(fate, blocks) };
  return { columns, losses, strip: stripOf(columns, recording) };
};

const stripOf = (columns: OperationColumns, { endAt, nodes }: Recording): Uint8Array => {
  const strip = new Uint8Array(STRIP_COLUMNS);
  const edges = Float64Array.from({ length: STRIP_COLUMNS + 1 }, (_, edge) => (edge * (endAt + 1)) / STRIP_COLUMNS);
  nodes.forEach((_, node) =>
    worstByColumn(columns, node, edges, (operation, column) => {
      strip[column] = Math.max(strip[column] as number, (columns.fate[operation] as number) + 1);
    }),
  );
  return strip;
};

/** Returns the operation with the worst outcome in each group of `BLOCK` candidates. The first wins a tie. */
const worstPerBlock = (fate: Uint8Array, candidates: Int32Array): Int32Array => {
  const made = new Int32Array(Math.ceil(candidates.length / BLOCK));
  for (let block = 0; block < made.length; block++) {
    let best = candidates[block * BLOCK] as number;
    for (let position = block * BLOCK + 1; position < Math.min(candidates.length, (block + 1) * BLOCK); position++) {
      const candidate = candidates[position] as number;
      if ((fate[candidate] as number) > (fate[best] as number)) best = candidate;
    }
    made[block] = best;
  }
  return made;
};

/** Returns the operation with the worst outcome in the non-empty range `[from, to)`. The first wins a tie. */
export const worstOperation = ({ fate, blocks, largeBlocks }: OperationColumns, from: number, to: number): number => {
  let best = from;
  for (let position = from; position < to;) {
    let candidate = position;
    if (position % LARGE_BLOCK === 0 && position + LARGE_BLOCK <= to) {
      candidate = largeBlocks[position / LARGE_BLOCK] as number;
      position += LARGE_BLOCK;
    } else if (position % BLOCK === 0 && position + BLOCK <= to) {
      candidate = blocks[position / BLOCK] as number;
      position += BLOCK;
    } else position++;
    if ((fate[candidate] as number) > (fate[best] as number)) best = candidate;
  }
  return best;
};

/**
 * Splits time into intervals (columns) at the times `edges`. For each interval in which the client `node` has
 * operations, calls `found` with the operation that had the worst outcome.
 */
export const worstByColumn = (
  columns: OperationColumns,
  node: number,
  edges: Float64Array,
  found: (operation: number, column: number) => void,
): void => {
  const { starts, at } = columns;
  const end = starts[node + 1] as number;
  let from = nextAtLeast(at, edges[0] as number, starts[node] as number, end);
  for (let column = 0; column + 1 < edges.length && from < end; column++) {
    // The search returns immediately if no operation lies before the next edge.
    const to = nextAtLeast(at, edges[column + 1] as number, from, end);
    if (to > from) found(worstOperation(columns, from, to), column);
    from = to;
  }
};

const keyOf = (client: string, operation: string): string => `${client} ${operation}`;
