/**
 * `npm run clients`: measures ioredis, node-redis and BullMQ during failovers, and writes `docs/reference/clients.md`.
 * Earlier results are kept for cases that are not measured again.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { WORKERS_MAX, parseCount } from '../../../scenarios/cli/options/options.ts';
import { progressBar } from '../../../scenarios/cli/output/progress.ts';
import { CLIENT_CASES, type ClientCase, type MeasuredClientCase, isSameCase, nameOf } from './clientMetrics.ts';
import { pageFacts, runReal, runVirtual } from './clientRuns.ts';
import { CASES_ON_REAL_REDIS } from './clientRows.ts';
import { clientsPage } from './clientsPage.ts';
import { readRecord, recordText } from './clientsRecord.ts';

interface Flags {
  readonly world: string;
  readonly runs: string;
  readonly parallel?: string;
  readonly only: string;
  readonly page?: boolean;
}

const RUNS_MAX = 1000;
const PAGE: string = join(packageRoot(), 'docs/reference/clients.md');
const RECORD: string = join(packageRoot(), 'test', 'measurements', 'clients.jsonl');

/** The number of cases to measure before saving, so that an interruption keeps the results so far. */
const BATCH = 6;

const work = async ({ world, runs, parallel, only, page = false }: Flags): Promise<void> => {
  if (world !== 'virtual' && world !== 'real')
    throw new ConfigError(`--world: must be virtual or real, not '${world}'`);
  const options = {
    runs: parseCount(runs, '--runs', RUNS_MAX),
    parallel: parallel === undefined ? availableParallelism() : parseCount(parallel, '--parallel', WORKERS_MAX),
  };
  const all =
    world === 'virtual' ? CLIENT_CASES : CLIENT_CASES.filter((cell) => CASES_ON_REAL_REDIS.includes(nameOf(cell)));
  const cells = all.filter((cell) => nameOf(cell).includes(only));
  if (cells.length === 0)
    throw new ConfigError(
      `--only: no measurement name contains '${only}'; names look like '${nameOf(all[0] as ClientCase)}'`,
    );
  if (page) {
    write([]);
    return;
  }
  const batch = Math.max(BATCH, Math.ceil(options.parallel / options.runs));
  const bar = progressBar(cells.length * options.runs, false, 'runs');
  try {
    for (let first = 0; first < cells.length; first += batch) {
      const onProgress = (done: number): void => bar.update(first * options.runs + done);
      write(
        await (world === 'virtual' ? runVirtual : runReal)(cells.slice(first, first + batch), {
          ...options,
          onProgress,
        }),
      );
    }
  } finally {
    bar.stop();
  }
};

/** Merges new results into the record and regenerates the page. Drops results of cases that are no longer listed. */
const write = (measured: readonly MeasuredClientCase[]): void => {
  const known = readRecord(readFileSync(RECORD, 'utf8'));
  const cells = (['virtual', 'real'] as const).flatMap((world) =>
    CLIENT_CASES.flatMap((cell) => {
      const isIt = (other: MeasuredClientCase): boolean => other.world === world && isSameCase(cell)(other);
      return measured.find(isIt) ?? known.find(isIt) ?? [];
    }),
  );
  writeFileSync(RECORD, `${recordText(cells)}\n`);
  writeFileSync(PAGE, `${clientsPage(cells, pageFacts())}\n`);
};

const program = new Command('clients')
  .description('Measure client libraries during failovers and generate docs/reference/clients.md')
  .option(
    '--world <world>',
    'Run in the simulation (virtual), or run a subset of the rows on real Redis (real, Linux only)',
    'virtual',
  )
  .option('--runs <count>', 'Set the number of runs per setting and fault; simulated runs use seeds from 1', '5')
  .option('--parallel <count>', 'Set the number of parallel runs (default: number of cores)')
  .option('--only <text>', "Run only measurements whose name contains this text, e.g. 'ioredis defaults killed'", '')
  .option('--page', 'Regenerate docs/reference/clients.md from the recorded metrics without running anything')
  .action(work);

program.parseAsync().catch((error: unknown) => {
  if (!(error instanceof ConfigError || error instanceof ScenarioError)) throw error;
  process.stderr.write(`clients: ${error.message}\n`);
  process.exitCode = 2;
});
