/** The cells of the quorum grid: those of `faultline quorum`, with one vocabulary for Sentinel and Cluster. */
import { type QuorumCell, canDetect, canFailOver } from '../../scenarios/catalog/quorum/cells.ts';
import { type ClusterCell, expectedService } from '../../scenarios/catalog/quorum/clusterCells.ts';

export type GridCell = QuorumCell | ClusterCell;

/** Of Sentinel: how far the failover gets. Of Cluster: which slots are served in the end. */
export type GridResult = 'failover' | 'noLeader' | 'noQuorum' | 'all' | 'part' | 'nothing';

export const GRID_SEED = 1;

export const isOfSentinel = (cell: GridCell): cell is QuorumCell => 'sentinels' in cell;

/** What follows from counting alone. */
export const countedResult = (cell: GridCell): GridResult => {
  if (!isOfSentinel(cell)) return expectedService(cell);
  return canFailOver(cell) ? 'failover' : canDetect(cell) ? 'noLeader' : 'noQuorum';
};
