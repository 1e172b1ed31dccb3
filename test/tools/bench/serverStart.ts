/** Benchmarks the server's start-up against that of bare Node.js. Unbundled, it would take about 7 times as long. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { SERVER } from '../../support/programs.ts';
import { freePort } from '../../support/redisServer.ts';
import type { BenchRow } from './server.ts';

const ROUNDS = 5;
const READY = 'Ready to accept';

const msUntilReady = async (argv: readonly string[]): Promise<number> => {
  const beganMs = performance.now();
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  try {
    for await (const line of createInterface(child.stdout))
      if (line.includes(READY)) return performance.now() - beganMs;
    throw new Error('the server exited before it was ready');
  } finally {
    child.kill('SIGKILL');
    await exited;
  }
};

/** Measures the fastest of five starts. The ratio is `against / value`, so higher is better. */
export const serverStartBench = async (): Promise<BenchRow> => {
  const argv = [SERVER, '--port', String(await freePort()), '--bind', '127.0.0.1', '--save', ''];
  let [value, against] = [Infinity, Infinity];
  for (let round = 0; round < ROUNDS; round++) {
    against = Math.min(against, await msUntilReady(['-p', `'${READY}'`]));
    value = Math.min(value, await msUntilReady(argv));
  }
  return {
    name: 'server: start, against Node.js alone',
    unit: 'ms',
    value,
    against,
    target: 0.25,
    ratio: against / value,
  };
};
