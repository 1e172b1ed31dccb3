/**
 * `npm run clients`: measures ioredis, node-redis and BullMQ through failovers, and writes `docs/clients.md`. What is
 * not measured anew stays as it was.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { WORKERS_MAX, parseCount } from '../../cli/options/options.ts';
import { progressBar } from '../../cli/output/progress.ts';
import { CELLS, type ClientCell, type MeasuredCell, isSameCell, nameOf } from './clientFigures.ts';
import { pageFacts, runReal, runVirtual } from './clientRuns.ts';
import { CELLS_ON_REAL_REDIS } from './clientRows.ts';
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
const PAGE: string = join(packageRoot(), 'docs', 'clients.md');
const RECORD: string = join(packageRoot(), 'scenarios', 'clients', 'figures.jsonl');

/** Measured at once, and then written: whoever interrupts it keeps what there is. */
const BATCH = 6;

const work = async ({ world, runs, parallel, only, page = false }: Flags): Promise<void> => {
  if (world !== 'virtual' && world !== 'real') throw new ConfigError(`--world: '${world}' is neither virtual nor real`);
  const options = {
    runs: parseCount(runs, '--runs', RUNS_MAX),
    parallel: parallel === undefined ? availableParallelism() : parseCount(parallel, '--parallel', WORKERS_MAX),
  };
  const all = world === 'virtual' ? CELLS : CELLS.filter((cell) => CELLS_ON_REAL_REDIS.includes(nameOf(cell)));
  const cells = all.filter((cell) => nameOf(cell).includes(only));
  if (cells.length === 0)
    throw new ConfigError(
      `--only: nothing that is measured has '${only}' in its name, as '${nameOf(all[0] as ClientCell)}' has`,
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

/** What was not measured now stays, unless nobody wants it any more. */
const write = (measured: readonly MeasuredCell[]): void => {
  const known = readRecord(readFileSync(RECORD, 'utf8'));
  const cells = (['virtual', 'real'] as const).flatMap((world) =>
    CELLS.flatMap((cell) => {
      const isIt = (other: MeasuredCell): boolean => other.world === world && isSameCell(cell)(other);
      return measured.find(isIt) ?? known.find(isIt) ?? [];
    }),
  );
  writeFileSync(RECORD, `${recordText(cells)}\n`);
  writeFileSync(PAGE, `${clientsPage(cells, pageFacts())}\n`);
};

const program = new Command('clients')
  .description('client libraries through failovers, and docs/clients.md from that')
  .option('--world <world>', 'virtual or real: a share of the rows on real Redis, on Linux', 'virtual')
  .option('--runs <count>', 'of each setting against each failure; virtual ones with the seeds from 1', '5')
  .option('--parallel <count>', 'runs at the same time (default: the cores)')
  .option('--only <text>', "measure only what has this in its name: 'ioredis defaults killed'", '')
  .option('--page', 'run nothing: write the page from the figures that there are')
  .action(work);

program.parseAsync().catch((error: unknown) => {
  if (!(error instanceof ConfigError || error instanceof ScenarioError)) throw error;
  process.stderr.write(`clients: ${error.message}\n`);
  process.exitCode = 2;
});
