/**
 * `faultline quorum`: simulates how many sentinels or cluster primaries can fail before failover stops working, and
 * prints the results as tables. The exit status is 1 if a run contradicts the result that the voting rules predict.
 */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import { onBorder } from '../../catalog/quorum/borders.ts';
import { PRIMARIES_MAX, clusterCells, type ClusterCell } from '../../catalog/quorum/clusterCells.ts';
import { SENTINELS_MAX, quorumCells, type QuorumCell } from '../../catalog/quorum/cells.ts';
import { type ClusterRow, clusterRow } from '../../catalog/quorum/clusterTable.ts';
import { quorumReport, type QuorumRow, quorumRow } from '../../catalog/quorum/table.ts';
import type { CellRun } from '../../catalog/quorum/cellRun.ts';
import type { ClusterCellRun } from '../../catalog/quorum/clusterCellRun.ts';
import { clusterText } from './clusterText.ts';
import { WORKERS_MAX, parseCount, parseSeed } from '../options/options.ts';
import { progressBar } from '../output/progress.ts';
import { quorumText } from './quorumText.ts';
import type { QuorumJob, QuorumRun } from './quorumWorker.ts';
import { styleFor } from '../../node/io/tables.ts';
import { WorkerPool, runAll } from '../../node/io/workerPool.ts';
import { storedPool } from '../../node/store/storedPool.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';

type Cell = QuorumJob['cell'];

export interface QuorumFlags {
  readonly seeds?: string;
  readonly seed?: string;
  readonly sentinels?: string;
  readonly primaries?: string;
  readonly only?: string;
  readonly workers?: string;
  readonly fresh?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/**
 * The default number of seeds for a borderline case: one whose result changes if one node more or fewer fails. Every
 * other case gets one seed.
 */
const BORDER_SEEDS = { sentinel: 3, cluster: 2 } as const;
const SEEDS_MAX = 100_000;
/** Cases of the Cluster table get `--seeds` divided by this number. Sentinel cases get all the seeds. */
const CLUSTER_SEEDS_SHARE = 5;
const TABLES = ['sentinel', 'cluster'] as const;

export const quorumCommand = async (flags: QuorumFlags): Promise<number> => {
  const seeds = flags.seeds === undefined ? 1 : parseCount(flags.seeds, '--seeds', SEEDS_MAX);
  const firstSeed = flags.seed === undefined ? 1 : parseSeed(flags.seed);
  if (!Number.isSafeInteger(firstSeed + Math.max(seeds, BORDER_SEEDS.sentinel)))
    throw new ConfigError(said`--seed: ${firstSeed} is too large to be the first of ${seeds} seeds`);
  const sentinels =
    flags.sentinels === undefined ? SENTINELS_MAX : parseCount(flags.sentinels, '--sentinels', SENTINELS_MAX);
  const primaries =
    flags.primaries === undefined ? PRIMARIES_MAX : parseCount(flags.primaries, '--primaries', PRIMARIES_MAX);
  const workers =
    flags.workers === undefined ? availableParallelism() : parseCount(flags.workers, '--workers', WORKERS_MAX);
  const tables = TABLES.filter((table) => flags.only === undefined || flags.only === table);
  if (tables.length === 0)
    throw new ConfigError(said`--only: expected ${TABLES[0]} or ${TABLES[1]}, got '${flags.only ?? ''}'`);
  const cells = {
    sentinel: tables.includes('sentinel') ? quorumCells(sentinels) : [],
    cluster: tables.includes('cluster') ? clusterCells(primaries) : [],
  };
  const runs = new Map<Cell, QuorumRun[]>([...cells.sentinel, ...cells.cluster].map((cell) => [cell, []]));
  const sentinelRow = (cell: QuorumCell): QuorumRow => quorumRow(cell, runs.get(cell) as readonly CellRun[]);
  const rowOf = (cell: ClusterCell): ClusterRow => clusterRow(cell, runs.get(cell) as readonly ClusterCellRun[]);
  const jobsOf = (some: readonly Cell[], from: number, to: number): readonly QuorumJob[] =>
    some.flatMap((cell) => Array.from({ length: to - from }, (_, index) => ({ cell, seed: firstSeed + from + index })));
  const threads = new WorkerPool<QuorumJob, QuorumRun>({ program: builtProgram('quorumWorker'), setup: null, workers });
  const pool = flags.fresh === true ? threads : storedPool(threads, 'quorum');
  const run = async (given: readonly QuorumJob[]): Promise<void> => {
    // Run the largest deployments first: they take longest, and would otherwise keep one worker busy at the end.
    const jobs = given.toReversed();
    const bar = progressBar(jobs.length, flags.quiet === true, 'runs');
    const results = await runAll(pool, jobs, (done) => bar.update(done)).finally(() => bar.stop());
    for (const [index, result] of results.toReversed().entries())
      runs.get((given[index] as QuorumJob).cell)?.push(result);
  };
  try {
    await run([
      ...jobsOf(cells.sentinel, 0, seeds),
      ...jobsOf(cells.cluster, 0, Math.ceil(seeds / CLUSTER_SEEDS_SHARE)),
    ]);
    if (flags.seeds === undefined)
      await run([
        ...jobsOf(
          onBorder(cells.sentinel, (cell) => `${sentinelRow(cell).odown} ${sentinelRow(cell).failover}`),
          1,
          BORDER_SEEDS.sentinel,
        ),
        ...jobsOf(
          onBorder(cells.cluster, (cell) => rowOf(cell).state),
          1,
          BORDER_SEEDS.cluster,
        ),
      ]);
  } finally {
    await pool.close();
  }
  const report = quorumReport(cells.sentinel.map(sentinelRow));
  const cluster = cells.cluster.map(rowOf);
  const ok = report.ok && cluster.every(({ differs }) => differs.length === 0);
  if (flags.json === true) {
    process.stdout.write(`${JSON.stringify({ ...report, cluster, ok } satisfies JsonDocuments['quorum'], null, 2)}\n`);
  } else {
    const style = styleFor(process.stdout);
    const texts = [
      ...(tables.includes('sentinel') ? [quorumText(style, report, flags.quiet === true)] : []),
      ...(tables.includes('cluster') ? [clusterText(style, cluster, flags.quiet === true)] : []),
    ];
    process.stdout.write(`${texts.join(flags.quiet === true ? '\n' : '\n\n')}\n`);
  }
  return ok ? 0 : 1;
};
