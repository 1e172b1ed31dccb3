/**
 * Benchmarks Faultline's server against redis-server over real TCP, with every default test of redis-benchmark and 50
 * connections. The servers alternate for each test, so that other load affects both alike. The targets are Redis's rate
 * without pipelining, and 0.6 of it with a pipeline of 16.
 */
import { execFile } from 'node:child_process';
import { type ServerProcess, hasRedis, startServerProcess } from '../../support/redisServer.ts';

export interface BenchRow {
  readonly name: string;
  /** The measured value, such as the median requests per second. `against` is the baseline's value. */
  readonly value: number;
  readonly unit: string;
  /** The ratio to reach. */
  readonly target: number;
  readonly against: number;
  readonly ratio: number;
}

const CLIENTS = 50;
/** The timeout for redis-benchmark, which would wait forever for a server that has exited. */
const BENCHMARK_MS_MAX = 60_000;
/** Test names for `redis-benchmark -t`. Each LRANGE test in `LONG` also runs the LPUSH that fills its list. */
const SHORT: readonly string[] = [
  'ping_inline',
  'ping_mbulk',
  'set',
  'get',
  'incr',
  'lpush',
  'rpush',
  'lpop',
  'rpop',
  'sadd',
  'hset',
  'spop',
  'zadd',
  'zpopmin',
  'mset',
];
const LONG: readonly string[] = ['lrange_100', 'lrange_300', 'lrange_500', 'lrange_600'];
const TESTS: readonly string[] = [...SHORT, ...LONG];

interface Load {
  readonly pipeline: number;
  readonly requests: number;
  readonly target: number;
}

const LOADS: readonly Load[] = [
  { pipeline: 1, requests: 20_000, target: 1 },
  { pipeline: 16, requests: 100_000, target: 0.6 },
];
/** The divisor of the request count for the LRANGE tests, whose replies have hundreds of elements. */
const LONG_FEWER = 4;

/** Returns one result row per command and load, or null if redis-server is not installed. */
export const serverBench = async (repetitions = 5): Promise<readonly BenchRow[] | null> => {
  if (!hasRedis) return null;
  const ours = await startServerProcess('faultline');
  const redis = await startServerProcess('redis');
  try {
    const rows: BenchRow[] = [];
    for (const load of LOADS) rows.push(...(await compare(ours, redis, load, repetitions)));
    return rows;
  } finally {
    await ours.stop();
    await redis.stop();
  }
};

const compare = async (
  ours: ServerProcess,
  redis: ServerProcess,
  load: Load,
  repetitions: number,
): Promise<readonly BenchRow[]> => {
  const rows: BenchRow[] = [];
  for (const test of TESTS) {
    const measured: { readonly value: number; readonly against: number; readonly ratio: number }[] = [];
    // The first round warms up both servers. Each ratio is taken within one round, so that noise affects both alike.
    for (let round = 0; round <= repetitions; round++) {
      const value = await rate(ours, load, test);
      const against = await rate(redis, load, test);
      if (round > 0) measured.push({ value, against, ratio: value / against });
    }
    const median = measured.toSorted((left, right) => left.ratio - right.ratio)[Math.floor(measured.length / 2)];
    if (median === undefined) throw new Error('no repetition was measured');
    rows.push({
      name: `server ${test.toUpperCase()}, ${CLIENTS} connections, pipeline ${load.pipeline}`,
      unit: 'requests/s',
      target: load.target,
      ...median,
    });
  }
  return rows;
};

/** Runs one redis-benchmark test, and returns the requests per second. */
const rate = async (server: ServerProcess, load: Load, test: string): Promise<number> => {
  const requests = LONG.includes(test) ? load.requests / LONG_FEWER : load.requests;
  // LPUSH adds one element per request, so flush to give each LRANGE test a list of the same length.
  server.cli('FLUSHALL');
  const text = await output('redis-benchmark', [
    '-p',
    String(server.port),
    '-c',
    String(CLIENTS),
    '-P',
    String(load.pipeline),
    '-n',
    String(requests),
    '-t',
    test,
    '--csv',
  ]);
  const lines = text
    .trim()
    .split('\n')
    .map((line) => line.split(',').map((cell) => cell.replaceAll('"', '')));
  const found = lines.find(([name]) => name?.split(' ')[0]?.toLowerCase() === test && !name.includes('needed'));
  if (found === undefined) throw new Error(`redis-benchmark said nothing of ${test}: ${text}`);
  return Number(found[1]);
};

const output = (program: string, words: readonly string[]): Promise<string> =>
  new Promise((resolve, reject) => {
    execFile(program, words, { timeout: BENCHMARK_MS_MAX }, (error, text) =>
      error === null ? resolve(text) : reject(error),
    );
  });
