/**
 * A worker thread of `faultline quorum`: receives a table cell and a seed, simulates them and replies with the result.
 */
import { parentPort } from 'node:worker_threads';
import { type ClusterCellRun, runClusterCell } from '../../catalog/quorum/clusterCellRun.ts';
import type { ClusterCell } from '../../catalog/quorum/clusterCells.ts';
import type { QuorumCell } from '../../catalog/quorum/cells.ts';
import { type CellRun, runCell } from '../../catalog/quorum/cellRun.ts';

export interface QuorumJob {
  readonly cell: QuorumCell | ClusterCell;
  readonly seed: number;
}

export type QuorumRun = CellRun | ClusterCellRun;

const work = ({ cell, seed }: QuorumJob): QuorumRun =>
  'sentinels' in cell ? runCell(cell, seed) : runClusterCell(cell, seed);

parentPort?.on('message', (job: QuorumJob) => parentPort?.postMessage(work(job)));
