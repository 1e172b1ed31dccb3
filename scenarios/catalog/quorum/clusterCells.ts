/**
 * The cells of the Cluster availability table. Each has a number of primaries and replicas, and a number of primaries
 * that fail simultaneously or in turn. This file also predicts each result from the voting rules.
 *
 * Source: the Redis Cluster specification (majority of primaries, one replica of each failed one).
 */

export const PRIMARIES_MAX = 5;
const REPLICAS_MAX = 1;

/** How primaries fail: simultaneously (`at once`), or each after the previous failure is handled (`one by one`). */
export type FailureOrder = 'at once' | 'one by one';

/** How many of the slots are served at the end. */
export type SlotsServed = 'all' | 'part' | 'nothing';

export interface ClusterCell {
  readonly primaries: number;
  /** Number of replicas per primary. */
  readonly replicas: number;
  readonly failed: number;
  readonly order: FailureOrder;
  /** The value of `cluster-require-full-coverage`. */
  readonly fullCoverage: boolean;
}

export const clusterCells = (
  primariesMax: number = PRIMARIES_MAX,
  replicasMax: number = REPLICAS_MAX,
): readonly ClusterCell[] => {
  const cells: ClusterCell[] = [];
  for (let primaries = 1; primaries <= primariesMax; primaries++) {
    for (let replicas = 0; replicas <= replicasMax; replicas++) {
      for (const order of ['at once', 'one by one'] as const) {
        for (const fullCoverage of [true, false]) {
          // Start `one by one` at two failures, since a single failure is the same as `at once`.
          const least = order === 'at once' ? 1 : 2;
          for (let failed = least; failed <= primaries; failed++)
            cells.push({ primaries, replicas, failed, order, fullCoverage });
        }
      }
    }
  }
  return cells;
};

const majorityOf = (primaries: number): number => Math.floor(primaries / 2) + 1;

/** Predicts from the majority and coverage rules how many slots are served after the failures. */
export const expectedService = ({ primaries, replicas, failed, order, fullCoverage }: ClusterCell): SlotsServed => {
  if (order === 'at once' || replicas === 0) {
    if (primaries - failed < majorityOf(primaries)) return 'nothing';
    if (replicas > 0) return 'all';
    return fullCoverage ? 'nothing' : 'part';
  }
  // Each failed primary is replaced before the next fails, so only one voter is ever missing.
  return primaries - 1 >= majorityOf(primaries) ? 'all' : 'nothing';
};
