/**
 * Runs each program of `test/support/twin` on real Node.js with a real server, as the body of `simulate`, and as an
 * application. All must observe the same events, in the same order, with the same error fields.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { freePort, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SEED } from '../support/seed.ts';
import { IS_NIGHTLY, fewerInCi } from '../support/tiers.ts';

const COUNT = fewerInCi(1000, 150);
/** An application has the runtime of a body, so CI gives it all written programs, but only the first generated ones. */
const APP_COUNT = fewerInCi(1000, 15);
/** Simulated latencies depend on the port, so it is fixed. With this one, an application's second handshake is slow. */
const SIMULATED_PORT = 40_019;

requireRedis(() => {
  test(
    `sockets, servers, timers and clocks behave in a body and in an application as they do in Node.js`,
    { timeout: 1_800_000 },
    () =>
      withServers([startServerProcess('redis')], async ({ port }) => {
        const closedPort = await freePort();
        const observed = async (side: string, count: number): Promise<Record<string, string[]>> => {
          const ownPort = side === 'real' ? port : SIMULATED_PORT;
          const words = [ownPort, closedPort, SEED, count, ...(IS_NIGHTLY ? ['nightly'] : [])].map(String);
          const argv = ['test/support/twin/main.mjs', side, ...words];
          return JSON.parse((await promisify(execFile)(process.execPath, argv, { maxBuffer: Infinity })).stdout);
        };
        const real = await observed('real', COUNT);
        expect(Object.keys(real).length).toBeGreaterThan(COUNT);
        const simulated = await observed('simulated', COUNT);
        for (const [title, lines] of Object.entries(real)) expect.soft(simulated[title], title).toEqual(lines);
        const inApp = Object.entries(await observed('app', APP_COUNT));
        expect(inApp.length).toBeGreaterThanOrEqual(Object.keys(real).length - 2 * (COUNT - APP_COUNT));
        for (const [title, lines] of inApp) expect.soft(lines, `app: ${title}`).toEqual(real[title]);
      }),
  );
});
