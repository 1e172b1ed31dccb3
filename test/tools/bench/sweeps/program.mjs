/**
 * Prints the CPU time of ten runs of one program on Sentinel, after five others, as JSON.
 *
 *     node program.mjs app|start
 */
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('../../../support/apps/counter.cjs', import.meta.url));
const DURATION_MS = 60_000;

const KINDS = {
  async app() {
    const { app, runScenario, sentinelTopology } = await import('faultline');
    const scenario = {
      name: 'idle',
      topology: sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, downAfterMs: 3000, failoverTimeoutMs: 5000 }),
      workload: { clients: [] },
      plan: [],
      durationMs: DURATION_MS,
      settlingMs: 0,
    };
    return (seed) => runScenario(scenario, seed, { workloads: [app(PROGRAM)] });
  },
  async start() {
    const { simulate } = await import('faultline/test');
    return (seed) =>
      simulate({ deployment: 'sentinel', machines: ['web'], seeds: [seed] }, async (sim) => {
        await sim.start('web', PROGRAM);
        await sim.sleep(DURATION_MS);
      });
  },
};

const run = await KINDS[process.argv[2]]();
for (let seed = 1; seed <= 5; seed++) await run(seed);
const start = process.cpuUsage();
for (let seed = 6; seed <= 15; seed++) await run(seed);
const { user, system } = process.cpuUsage(start);
process.stdout.write(`${JSON.stringify({ cpuMs: Math.round((user + system) / 1000) })}\n`);
