/**
 * `npm run determinism`: runs each of 1,000 random scenarios twice, on all cores, and prints progress and a summary. If
 * two runs differ, prints the seed and the first differing event, and exits with status 1.
 *
 *     npm run determinism -- [--runs N] [--first SEED] [--workers W]
 */
import { availableParallelism } from 'node:os';
import { describeDifference } from '../../../scenarios/node/runner/verify.ts';
import { WorkerPool } from '../../../scenarios/node/io/workerPool.ts';
import { verifyScenario } from '../../../sim/index.ts';
import { countOf, parseFlags } from '../../support/flags.ts';
import type { TwoRuns } from './runTwice.ts';
import { determinismScenario } from './determinismScenario.ts';

const PROGRESS_STEP = 50;

const { values } = parseFlags({
  options: {
    runs: { type: 'string', default: '1000' },
    first: { type: 'string', default: '1' },
    workers: { type: 'string' },
  },
});
const runs = countOf('runs', values.runs);
const first = countOf('first', values.first);
const workers = values.workers === undefined ? availableParallelism() : countOf('workers', values.workers);
const seeds = Array.from({ length: runs }, (_, index) => first + index);

const results = await new WorkerPool<number, TwoRuns>({
  program: new URL('./worker.ts', import.meta.url),
  setup: null,
  workers,
}).runAndClose(seeds, (done) => {
  if (done % PROGRESS_STEP === 0 || done === runs) process.stderr.write(`${done} of ${runs}\n`);
});
const differing = results.filter(({ hashes: [once, again] }) => once !== again);
const byTopology = new Map<string, number>();
for (const { topology } of results) byTopology.set(topology, (byTopology.get(topology) ?? 0) + 1);
for (const [topology, count] of [...byTopology].sort(([left], [right]) => (left < right ? -1 : 1))) {
  process.stdout.write(`${String(count).padStart(6)}  ${topology}\n`);
}
for (const { seed } of differing) {
  const verified = verifyScenario(determinismScenario(seed), seed);
  process.stdout.write(
    `seed ${seed}: ${verified.equal ? 'differed, and does not any more' : describeDifference(verified)}\n`,
  );
}
const events = results.reduce((sum, one) => sum + one.events, 0);
process.stdout.write(`${runs} worlds run twice, ${events} events each time: ${differing.length} differ\n`);
process.exitCode = differing.length === 0 ? 0 : 1;
