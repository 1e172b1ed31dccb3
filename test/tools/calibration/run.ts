/**
 * `npm run calibrate`: measures the speeds of the redis-server on this machine at 0.2 GB, and tests what the simulation
 * predicts from them at 1 and 4 GB. It needs 10 GB of memory and an idle machine, and takes about ten minutes. The exit
 * status is 1 if a time is off by more than 25 %, or if a sync loops on one side only.
 */
import { sentinelTopology } from '../../../scenarios/authoring/topologies.ts';
import { runFaultCase } from '../../../scenarios/check/caseRun.ts';
import { planProof } from '../../../scenarios/check/findings/proofs.ts';
import { disconnected } from '../../../scenarios/check/sizeScenarios.ts';
import { styleFor, table } from '../../../scenarios/node/io/tables.ts';
import type { SizeOutcome } from '../../../sim/model/results/outcome.ts';
import { SPEED_NAMES, type Speeds } from '../../../sim/model/topology/size.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { parseFlags } from '../../support/flags.ts';
import { type DatasetShape, type RealTimes, loopsOnReal, withRealPair } from './realSizes.ts';

parseFlags({}, 'Usage: npm run calibrate\n\nIt has no options, needs 10 GB of memory, and takes about ten minutes.');

const MIB = 1024 * 1024;
const SAMPLES = 5;
const ERROR_MAX = 0.25;
const WRITE_RATE = 10 * MIB;
/** The output buffer limits to try on real servers, as multiples of the predicted limit. */
const LIMIT_FACTORS = [0.7, 1.4];

/** Returns the key count and value size for a dataset of this size, at about 1 KB per key. */
const shapeOf = (gibibytes: number): DatasetShape => ({ keys: Math.round(gibibytes * MIB), valueBytes: 880 });

/** Derives speeds from measured times. Network and disk are set high: loopback and the page cache outpace the CPU. */
const speedsOf = (real: RealTimes): Speeds => ({
  network: 4096 * MIB,
  disk: 4096 * MIB,
  save: real.dataBytes / real.saveSeconds,
  load: real.dataBytes / real.loadSeconds,
  write: real.writtenBytes / real.writeSeconds,
  flush: real.dataBytes / real.flushSeconds,
  fork: real.dataBytes / real.forkSeconds,
});

const deployment = (data: number, writeRate: number, speeds: Speeds, limitBytes: number): Topology => ({
  ...sentinelTopology({
    replicas: 1,
    sentinels: 1,
    quorum: 1,
    placement: 'apart',
    downAfterMs: 600_000,
    directives: [
      ['repl-diskless-sync-delay', '0'],
      ['save', '3600', '1'],
      ['client-output-buffer-limit', 'replica', String(limitBytes), '0', '0'],
    ],
  }),
  size: { data, writeRate, speeds },
});

const simulate = (topology: Topology, proofOf: ReturnType<typeof disconnected>): SizeOutcome => {
  const proof = proofOf(topology);
  const size = proof === null ? undefined : runFaultCase(proof.scenario, 1).outcome.size;
  if (size === undefined) throw new Error('the simulation measured nothing');
  return size;
};

const resync = disconnected(5000);
const restart = planProof('restart', () => [{ do: 'kill', target: 'n1', forMs: 500 }]);

/** The output buffer limit below which the simulated sync loops. */
const predictedLimit = (data: number, speeds: Speeds): number => {
  let [low, high] = [8 * MIB, 8192 * MIB];
  while (high / low > 1.03) {
    const middle = Math.round(Math.sqrt(low * high));
    if (simulate(deployment(data, WRITE_RATE, speeds, middle), resync).loops.length > 0) low = middle;
    else high = middle;
  }
  return high;
};

const rows: string[][] = [];
const compare = (what: string, real: string, simulated: string, agrees: boolean, error = ''): void => {
  rows.push([what, real, simulated, error, agrees ? 'agrees' : 'DIFFERS']);
  process.stderr.write(`${rows.at(-1)?.join('  ')}\n`);
  if (!agrees) process.exitCode = 1;
};

const compareTimes = (label: string, real: RealTimes, speeds: Speeds): void => {
  // The write rate is just high enough to overflow the replication backlog.
  const topology = deployment(real.dataBytes, MIB / 2, speeds, 0);
  for (const [what, seconds, ms] of [
    ['full sync', real.syncSeconds, simulate(topology, resync).longestSyncMs],
    ['load', real.loadSeconds, simulate(topology, restart).longestLoadMs],
  ] as const) {
    const error = (ms ?? NaN) / 1000 / seconds - 1;
    const simulated = `${((ms ?? NaN) / 1000).toFixed(1)} s`;
    compare(
      `${label}: ${what}`,
      `${seconds.toFixed(1)} s`,
      simulated,
      Math.abs(error) <= ERROR_MAX,
      `${Math.round(error * 100)} %`,
    );
  }
};

const speedsFlag = (speeds: Speeds): string =>
  (['save', 'load', 'write', 'flush', 'fork'] as const)
    .map((name) => `${name}=${Math.round(speeds[name] / MIB)}MB/s`)
    .join(',');

const small = await withRealPair({ keys: 2 * MIB, valueBytes: 30 }, (real) => real);
process.stdout.write(
  `keys of ${Math.round(small.dataBytes / 2 / MIB)} bytes: --speeds ${speedsFlag(speedsOf(small))}\n`,
);
// Each measurement lasts only a second or two, so take the median of several.
const samples: Speeds[] = [];
while (samples.length < SAMPLES) samples.push(await withRealPair(shapeOf(0.2), speedsOf));
const median = (name: keyof Speeds): number =>
  samples.map((one) => one[name]).toSorted((a, b) => a - b)[SAMPLES >> 1] ?? NaN;
const speeds = Object.fromEntries(SPEED_NAMES.map((name) => [name, median(name)])) as Record<keyof Speeds, number>;
process.stdout.write(`keys of 1 KB: --speeds ${speedsFlag(speeds)}\n`);
await withRealPair(shapeOf(1), async (real, primary, replica) => {
  compareTimes('1 GB', real, speeds);
  const limit = predictedLimit(real.dataBytes, speeds);
  for (const side of LIMIT_FACTORS) {
    const limitBytes = Math.round(limit * side);
    const loops = await loopsOnReal(primary, replica, shapeOf(1), { writeRate: WRITE_RATE, limitBytes });
    const word = (isLoop: boolean): string => (isLoop ? 'loops' : 'converges');
    compare(`1 GB, 10 MB/s, limit ${Math.round(limitBytes / MIB)} MB`, word(loops), word(side < 1), loops === side < 1);
  }
});
await withRealPair(shapeOf(4), (real) => compareTimes('4 GB', real, speeds));
process.stdout.write(`${table(styleFor(process.stdout), ['', 'real', 'simulated', 'error', ''], rows)}\n`);
