/**
 * `npm run bench`: measures every performance target of the project, as the median ratio to a baseline measured in the
 * same run. Progress goes to standard error. With `--json`, the output is a single JSON document.
 */
import { styleFor, table } from '../../../scenarios/node/io/tables.ts';
import { parseFlags } from '../../support/flags.ts';
import { bareHeapRate } from './bareHeap.ts';
import { busMessageBench, clusterBench, hundredNodesBench } from './cluster.ts';
import { databaseBench } from './database.ts';
import { eventQueueRate, kernelRate } from './eventQueue.ts';
import { linearizabilityBench } from './linearizability.ts';
import { liveBench } from './live.ts';
import { memoryBench } from './memory.ts';
import { pageBench } from './page.ts';
import { pytestBench } from './pytest.ts';
import { PYTEST, hasToolchain } from '../../support/examples.ts';
import { measure as rdbBench } from './rdb.ts';
import { type ScenarioRow, appsBench, replicationBench, sentinelBench } from './scenario.ts';
import type { BenchRow } from './server.ts';
import { serverBench } from './server.ts';
import { sizeBench } from './size.ts';
import { workersBench } from './workers.ts';
import { binariesBench } from './binaries.ts';
import { binarySearchBench, hasPerf } from './binarySearch.ts';
import { missingTools } from '../../support/tools.ts';
import { checkBench } from './check.ts';
import { serverStartBench } from './serverStart.ts';
import { scriptsBench } from './scripts.ts';
import { answersBench } from './answers.ts';
import { shardsBench } from './shards.ts';
import { shortRunsBench } from './shortRuns.ts';

const { values } = parseFlags({ options: { json: { type: 'boolean', default: false } } });

const EVENTS = 2_000_000;
const REPETITIONS = 7;

const progress = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

/** Measures `rate` and the baseline heap alternately, and returns the repetition with the median ratio. */
const againstBareHeap = (name: string, target: number, rate: (events: number) => number): BenchRow => {
  const repetitions = [];
  for (let repetition = 0; repetition <= REPETITIONS; repetition++) {
    const against = bareHeapRate(EVENTS);
    const value = rate(EVENTS);
    if (repetition > 0) repetitions.push({ value, against, ratio: value / against });
    progress(`${name}: ${Math.round(value)} events a second, bare heap ${Math.round(against)}`);
  }
  const median = repetitions.sort((left, right) => left.ratio - right.ratio)[Math.floor(REPETITIONS / 2)];
  if (median === undefined) throw new Error('no repetition was measured');
  return { name, unit: 'events/s', target, ...median };
};

const main = async (): Promise<void> => {
  // Use the same V8 compiler settings as the CLI.
  const scenarios = [
    await replicationBench(progress),
    await sentinelBench(progress),
    await appsBench(progress),
    await clusterBench(progress),
    await hundredNodesBench(progress),
  ];
  const rows: BenchRow[] = [
    ...answersBench(progress),
    ...checkBench(progress),
    againstBareHeap('event queue, 256 pending', 0.6, eventQueueRate),
    // This row has no target. It shows the cost of event numbering, cause tracking and the trace hash.
    againstBareHeap('kernel with causes and hash', 0, kernelRate),
    ...scenarios,
    ...scriptsBench(progress),
    await databaseBench(progress),
    ...(await shortRunsBench(progress)),
    ...shardsBench(progress),
    ...sizeBench(progress),
    busMessageBench(progress),
    linearizabilityBench(progress),
  ];
  progress('workers: a campaign on one thread and on two');
  rows.push(await workersBench(progress), await serverStartBench());
  progress('server: redis-benchmark against both servers, in turn');
  const server = await serverBench();
  if (server === null) progress('server: skipped, redis-server is missing (apt-get install redis-server redis-tools)');
  else rows.push(...server, ...(await liveBench(progress)));
  if (server !== null && !missingTools.includes('gcc')) rows.push(...binariesBench(progress));
  else progress('real binaries: skipped, redis-server or gcc is missing');
  if (server !== null && !missingTools.includes('gcc') && hasPerf()) rows.push(...binarySearchBench(progress));
  else progress('explore --binary: skipped, redis-server, gcc or perf is missing (apt-get install linux-perf)');
  if (server !== null && hasToolchain(PYTEST)) rows.push(await pytestBench(progress));
  else progress('pytest: skipped, redis-server or the plugin is missing (see .ci/install)');
  if (missingTools.includes('chromium')) progress('web UI: skipped, chromium is missing');
  else rows.push(...(await pageBench(progress)));
  const memory = await memoryBench(progress);
  if (memory !== null) rows.push(memory);
  progress('snapshots: a million keys saved and loaded by both servers');
  const snapshots = await rdbBench(progress);
  if (snapshots !== null) rows.push(...snapshots);
  process.stdout.write(values.json ? `${JSON.stringify(rows, null, 2)}\n` : text(rows, scenarios));
};

const text = (rows: readonly BenchRow[], scenarios: readonly ScenarioRow[]): string => {
  const style = styleFor(process.stdout);
  const lines = rows.map((row) => [
    row.name,
    String(Math.round(row.value)),
    row.unit,
    String(Math.round(row.against)),
    row.ratio.toFixed(2),
    ...(row.target === 0 ? ['-', '-'] : [String(row.target), row.ratio >= row.target ? 'reached' : 'falls short']),
  ]);
  return [
    table(style, ['figure', 'value', 'unit', 'against', 'ratio', 'target', ''], lines),
    '',
    ...scenarios.flatMap(({ name, eventsPerVirtualSecond }) => [
      `Events per virtual second of the ${name}`,
      table(
        style,
        ['kind', 'events'],
        Object.entries(eventsPerVirtualSecond).map(([kind, rate]) => [kind, String(rate)]),
      ),
      '',
    ]),
  ].join('\n');
};

await main();
