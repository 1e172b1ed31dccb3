/**
 * Benchmarks the wall time of a sweep of about a minute under Vitest, with the plugin `shardSweeps` against without. It also
 * shows what each worker has spent, since that limits the gain. The ratio is `against / value`: higher is better.
 *
 *     npm run build && node test/tools/bench/shards.ts [ROUNDS]
 */
import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { outsideProject } from '../../support/outsideProject.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const ROUNDS = 3;
const SEEDS = 2;
const TIME_SHARE_MAX = 0.65;

const TEST = `
import { simulate } from 'faultline/test';
import { appendFileSync } from 'node:fs';
import { Queue, Worker } from 'bullmq';
import { afterAll, expect, test } from 'vitest';

const quiet = (client) => client.on('error', () => {});
const seconds = ({ user, system }) => ((user + system) / 1e6).toFixed(1);

afterAll(() => appendFileSync('workers', \`\${process.uptime().toFixed(1)} s, with \${seconds(process.cpuUsage())} s of CPU, \${seconds(process.threadCpuUsage())} s in its main thread\\n\`));

test('jobs are done', () =>
  simulate({ deployment: 'sentinel', seeds: ${SEEDS} }, async (sim) => {
    const [queue, done] = [quiet(new Queue('mail', { connection: sim.sentinel })), new Set()];
    await queue.waitUntilReady();
    await quiet(new Worker('mail', async (job) => void done.add(job.name), { connection: sim.sentinel })).waitUntilReady();
    let added = 0;
    await sim.everyFault(async () => {
      for (const to of ['1', '2', '3']) await queue.add(to, { to }).then(() => added++);
      await sim.until(() => done.size === 3, { timeoutMs: 130_000 }).catch(() => {});
    }, { kinds: ['requestLost', 'replyLost', 'delayed', 'primaryLost'] });
    // A failover may lose one job.
    expect(done.size).toBeGreaterThanOrEqual(added - 1);
  }), 3_600_000);
`;

/** Vitest would transform the linked package, unlike an installed one. */
const CONFIG = `
import { shardSweeps } from 'faultline/vitest';
export default { plugins: process.env.PLUGIN ? [shardSweeps()] : [], test: { server: { deps: { external: [/dist.lib/] } } } };
`;

const wallMsOf = (hasPlugin: boolean, progress: Progress): number => {
  const { directory, type } = outsideProject();
  try {
    symlinkSync(join(packageRoot(), 'node_modules/bullmq'), join(directory, 'node_modules/bullmq'), 'dir');
    writeFileSync(join(directory, 'jobs.test.js'), TEST);
    writeFileSync(join(directory, 'vitest.config.js'), CONFIG);
    const start = performance.now();
    const { status, out, errors } = type(
      `PLUGIN=${hasPlugin ? 1 : ''} '${process.execPath}' node_modules/vitest/vitest.mjs run`,
    );
    const wallMs = Math.round(performance.now() - start);
    if (status !== 0 || errors.includes('dividing') !== hasPlugin || /takes over|repeating/.test(errors))
      throw new Error(`the sweep has failed, or was not divided as it should be:\n${out}${errors}`);
    progress(`${hasPlugin ? 'with' : 'without'} shardSweeps: ${wallMs} ms; ${/passed [^;\n]*/.exec(errors)?.[0]}`);
    for (const line of readFileSync(join(directory, 'workers'), 'utf8').trim().split('\n'))
      progress(`  a worker: ${line}`);
    return wallMs;
  } finally {
    rmSync(directory, { recursive: true });
  }
};

/** Returns the round with the median ratio. */
export const shardsBench = (progress: Progress, rounds: number = ROUNDS): readonly BenchRow[] => {
  const rows = Array.from({ length: rounds }, (): BenchRow => {
    const [against, value] = [wallMsOf(false, progress), wallMsOf(true, progress)];
    const name = 'sweep: BullMQ on Sentinel with shardSweeps, against without';
    return { name, unit: 'ms', value, against, target: 1 / TIME_SHARE_MAX, ratio: against / value };
  });
  return rows.sort((left, right) => left.ratio - right.ratio).slice(rounds >> 1, (rounds >> 1) + 1);
};

if (import.meta.main) {
  const print = (line: string): void => void process.stdout.write(`${line}\n`);
  for (const { name, ratio } of shardsBench(print, Number(process.argv[2] ?? ROUNDS)))
    print(`${name}: ${(1 / ratio).toFixed(2)} of the time; the target is at most ${TIME_SHARE_MAX}`);
}
