/** Compares the median time from killing a primary to `+switch-master` on the engine and on real binaries. */
import { describe, expect } from 'vitest';
import { runCell } from '../../scenarios/catalog/quorum/cellRun.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine, sleep } from '../support/machine/testMachine.ts';
import { type ServerProcess, eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SentinelDeployment } from '../support/sentinelDeployment.ts';

const REAL_RUNS = 9;
const VIRTUAL_RUNS = 20;
const TIMING = { downAfterMs: 2000, failoverTimeoutMs: 18_000 };
/** The maximum relative difference between the two medians. */
const TOLERANCE = 0.1;

const median = (values: readonly number[]): number =>
  [...values].sort((left, right) => left - right)[values.length >> 1] as number;

/** Returns the failover time of real binaries in milliseconds. `delayMs` shifts the kill between two PINGs. */
const realRun = async (delayMs: number): Promise<number> => {
  let tookMs = 0;
  await SentinelDeployment.with(
    { servers: ['redis', 'redis'], sentinels: ['redis', 'redis', 'redis'], quorum: 2, ...TIMING },
    async (deployment) => {
      await sleep(delayMs);
      const killedAt = machine().nowMs();
      const old = deployment.servers[0] as ServerProcess;
      await old.stop();
      // Wait for the event itself, because queries return the new primary a little earlier, from its promotion on.
      const switches = await eventually(
        () => deployment.sentinels.flatMap(({ events }) => events.filter(({ event }) => event === '+switch-master')),
        (events) => events.length > 0,
      );
      tookMs = Math.min(...switches.map(({ atMs }) => atMs)) - killedAt;
    },
  );
  return tookMs;
};

requireRedis(() =>
  describe('the time from killing a primary to +switch-master', () => {
    simulatedTest('the median failover time of the engine is within 10 percent of that of real sentinels', async () => {
      const real: number[] = [];
      for (let run = 0; run < REAL_RUNS; run++) real.push(await realRun((run * 1000) / REAL_RUNS));
      const virtual = Array.from(
        { length: VIRTUAL_RUNS },
        (_, index) => runCell({ sentinels: 3, quorum: 2, failed: 0 }, index + 1, TIMING).failoverMs ?? Infinity,
      );
      const ratio = median(virtual) / median(real);
      expect(Math.abs(ratio - 1), `virtual ${virtual.join(' ')} ms, real ${real.join(' ')} ms`).toBeLessThan(TOLERANCE);
    });
  }),
);
