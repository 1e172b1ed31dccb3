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

requireRedis(() => {
  test(
    `sockets, servers, timers and clocks behave in a body and in an application as they do in Node.js`,
    { timeout: 1_800_000 },
    () =>
      withServers([startServerProcess('redis')], async ({ port }) => {
        const words = [port, await freePort(), SEED, COUNT, ...(IS_NIGHTLY ? ['nightly'] : [])].map(String);
        const observed = async (side: string): Promise<Record<string, string[]>> => {
          const argv = ['test/support/twin/main.mjs', side, ...words];
          return JSON.parse((await promisify(execFile)(process.execPath, argv, { maxBuffer: Infinity })).stdout);
        };
        const real = await observed('real');
        expect(Object.keys(real).length).toBeGreaterThan(COUNT);
        for (const side of ['simulated', 'app']) {
          const simulated = await observed(side);
          for (const [title, lines] of Object.entries(real))
            expect.soft(simulated[title], `${side}: ${title}`).toEqual(lines);
        }
      }),
  );
});
