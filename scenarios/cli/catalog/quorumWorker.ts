/** A worker thread of the availability tables: gets cells one at a time, and answers each with its runs. */
import { parentPort } from 'node:worker_threads';
import { type ClusterCellRun, runClusterCell } from '../../catalog/quorum/clusterCellRun.ts';
import type { ClusterCell } from '../../catalog/quorum/clusterCells.ts';
import type { QuorumCell } from '../../catalog/quorum/cells.ts';
import { type CellRun, runCell } from '../../catalog/quorum/cellRun.ts';

export interface QuorumJob {
  readonly cell: QuorumCell | ClusterCell;
  readonly seeds: readonly number[];
}

export type QuorumRuns = readonly (CellRun | ClusterCellRun)[];

const work = ({ cell, seeds }: QuorumJob): QuorumRuns =>
  seeds.map((seed) => ('sentinels' in cell ? runCell(cell, seed) : runClusterCell(cell, seed)));

parentPort?.on('message', (job: QuorumJob) => parentPort?.postMessage(work(job)));
