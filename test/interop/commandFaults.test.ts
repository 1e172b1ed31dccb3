/**
 * Runs each program of `test/support/commandFaults` on a real server behind a proxy that injects its fault, and as the
 * body of `simulate` with `sim.atCommand`. The client must observe the same results and events, and leave the same data.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';

const MAIN = join(import.meta.dirname, '../support/commandFaults/main.mjs');
/** CI runs the fixed programs only with each library's default configuration. */
const LIBRARIES = fewerInCi(Infinity, 2);
const GENERATED = fewerInCi(1500, 60);

requireRedis(() =>
  test('clients observe a fault at a command as they do on a real server behind a proxy', { timeout: 1_800_000 }, () =>
    withServers([startServerProcess('redis')], async ({ port }) => {
      const observed = async (side: string): Promise<Record<string, string[]>> => {
        const argv = [MAIN, side, port, LIBRARIES, SEED, GENERATED].map(String);
        return JSON.parse((await promisify(execFile)(process.execPath, argv, { maxBuffer: Infinity })).stdout);
      };
      const [real, simulated] = await Promise.all([observed('real'), observed('simulated')]);
      expect(Object.keys(real).length).toBeGreaterThan(GENERATED);
      for (const [title, lines] of Object.entries(real)) {
        expect.soft(lines.join('\n'), title).not.toContain('FAILED');
        expect.soft(simulated[title], title).toEqual(lines);
      }
    }),
  ),
);
