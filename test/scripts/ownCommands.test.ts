/** A failover causes the same downtime whether a plan step starts it, or a command that the test itself sends. */
import { expect, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { connect, ignore } from './clients.ts';
import { run } from './helpers.ts';

type Send = (sim: Simulation, target: string, argv: readonly [string, ...string[]]) => Promise<unknown>;

const byStep: Send = (sim, target, argv) => sim.inject({ do: 'command', target, with: { argv } });
const byCall: Send = (sim, target, argv) => sim.node(target).call(...argv);

/** The two commands arrive at slightly different times, and the availability probes write every 100 ms. */
const TOLERANCE_MS = 300;

const COMMANDS: Readonly<Record<string, (sim: Simulation, send: Send) => Promise<unknown>>> = {
  'SENTINEL FAILOVER': (sim, send) => send(sim, 's1', ['SENTINEL', 'FAILOVER', sim.sentinel.name]),
  'a long CLIENT PAUSE': (sim, send) => send(sim, 'n1', ['CLIENT', 'PAUSE', '8000']),
  'SENTINEL FAILOVER before an unrelated fault': async (sim, send) => {
    await send(sim, 's1', ['SENTINEL', 'FAILOVER', sim.sentinel.name]);
    await sim.sleep(15_000);
    await sim.pause('s3', { forMs: 10 });
  },
};

test.each(Object.entries(COMMANDS))('writes that are discarded after %s count as downtime', async (_, disturb) => {
  const downtimeMsOf = async (send: Send): Promise<number> => {
    let totalMs = NaN;
    await run(
      async (sim) => {
        const client = await connect('ioredis', 'sentinel', sim);
        setInterval(() => client.set('b', 'v').catch(ignore), 50);
        await sim.sleep(3000);
        await disturb(sim, send);
        await sim.sleep(25_000);
        const downtime = sim.report().outcome?.availability.downtime;
        if (downtime?.measured === true && 'totalMs' in downtime.value) totalMs = downtime.value.totalMs;
      },
      { deployment: 'sentinel', seeds: 1 },
    );
    return totalMs;
  };
  const expectedMs = await downtimeMsOf(byStep);
  expect(expectedMs).toBeGreaterThan(1000);
  expect(Math.abs((await downtimeMsOf(byCall)) - expectedMs)).toBeLessThan(TOLERANCE_MS);
});
