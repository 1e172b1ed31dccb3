/**
 * The cells of the quorum grid. They are the cells of `faultline quorum`, with common types for Sentinel and Cluster.
 */
import { type QuorumCell, canDetect, canFailOver, majorityOf } from '../../scenarios/catalog/quorum/cells.ts';
import { type ClusterCell, expectedService } from '../../scenarios/catalog/quorum/clusterCells.ts';

export type GridCell = QuorumCell | ClusterCell;

/** The result of a cell: how far the failover gets for Sentinel, or which slots are served at the end for Cluster. */
export type GridResult = 'failover' | 'noLeader' | 'noQuorum' | 'all' | 'part' | 'nothing';

export const GRID_SEED = 1;

export const isOfSentinel = (cell: GridCell): cell is QuorumCell => 'sentinels' in cell;

/** Predicts the result of one failure case in the quorum table by counting votes, without simulating. */
export const countedResult = (cell: GridCell): GridResult => {
  if (!isOfSentinel(cell)) return expectedService(cell);
  return canFailOver(cell) ? 'failover' : canDetect(cell) ? 'noLeader' : 'noQuorum';
};

/**
 * The numbers that explain a result in the quorum table: how many nodes survive, and how many must agree or vote.
 * `unowned` counts failed primaries without a replacement.
 */
export type Arithmetic =
  | { readonly kind: 'agree' | 'votes'; readonly left: number; readonly needed: number }
  | { readonly kind: 'unowned'; readonly count: number };

export const arithmeticOf = (cell: GridCell): Arithmetic => {
  if (isOfSentinel(cell)) {
    const { sentinels, quorum, failed } = cell;
    const left = sentinels - failed;
    if (!canDetect(cell)) return { kind: 'agree', left, needed: quorum };
    return { kind: 'votes', left, needed: Math.max(quorum, majorityOf(sentinels)) };
  }
  const { primaries, replicas, failed, order } = cell;
  // When primaries fail one by one, each promoted replica votes in the next election.
  const [left, needed] = [primaries - (order === 'at once' || replicas === 0 ? failed : 1), majorityOf(primaries)];
  return replicas === 0 && left >= needed ? { kind: 'unowned', count: failed } : { kind: 'votes', left, needed };
};
