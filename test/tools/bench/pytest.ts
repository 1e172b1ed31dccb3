/**
 * Benchmarks ten failover tests with the pytest plugin against real processes restarted per test. Can be run on its
 * own.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { runInCopy } from '../../support/examples.ts';
import { type Variables, withRealShape } from '../../support/realShapes.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const ROUNDS = 3;

const timed = async (variables: Variables): Promise<number> => {
  const began = performance.now();
  const { status, output } = await runInCopy('test/support/python', ['pytest', '-q', 'failovers.py'], variables);
  if (status !== 0) throw new Error(output);
  return performance.now() - began;
};

interface Started {
  readonly url: string;
  stop(): Promise<void>;
}

const startReal = (): Promise<Started> =>
  new Promise((resolve, reject) => {
    const ended: Promise<void> = withRealShape(
      'sentinel',
      ({ FAULTLINE_URL: url = '' }) => new Promise((end) => resolve({ url, stop: () => (end(), ended) })),
    ).catch(reject);
  });

/** Times the tests on real processes, through a mock control API whose reset replaces all processes. */
const timedOnReal = async (): Promise<number> => {
  const started: Started[] = [];
  const forward = async (path: string, body: string): Promise<string> => {
    if (path === '/reset') {
      await started.pop()?.stop();
      started.push(await startReal());
    }
    return (await fetch(`${started[0]?.url}${path}`, { method: 'POST', body })).text();
  };
  const control = createServer((request, response) => {
    void text(request).then(async (body) => response.end(await forward(request.url ?? '', body)));
  });
  await once(control.listen(0, '127.0.0.1'), 'listening');
  try {
    return await timed({ FAULTLINE_URL: `http://127.0.0.1:${(control.address() as AddressInfo).port}` });
  } finally {
    await started.pop()?.stop();
    control.close().closeAllConnections();
  }
};

/** Runs the benchmark, and returns the round with the median ratio of `against / value`. */
export const pytestBench = async (onProgress: Progress): Promise<BenchRow> => {
  const rows: BenchRow[] = [];
  while (rows.length < ROUNDS) {
    const [value, against] = [await timed({}), await timedOnReal()];
    onProgress(`pytest: ${Math.round(value)} ms with the plugin, ${Math.round(against)} ms on real processes`);
    rows.push({ name: 'pytest: ten failover tests', unit: 'ms', value, against, target: 2, ratio: against / value });
  }
  return rows.sort((left, right) => left.ratio - right.ratio)[ROUNDS >> 1] as BenchRow;
};

if (import.meta.main)
  process.stdout.write(`${JSON.stringify(await pytestBench((line) => process.stderr.write(`${line}\n`)), null, 2)}\n`);
