/** A scenario script whose write is lost unless it waits for the replicas. The argument is a folder for the recording. */
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';

const failover = (replicas) => async (sim) => {
  const old = sim.node('primary');
  await old.call('SET', 'kept', 'v');
  await sim.sleep(1000);
  if (replicas === 0) await sim.partition(['primary', 'test']);
  await old.call('SET', 'k', 'v');
  await old.call('WAIT', replicas, 1000);
  await sim.kill('primary');
  await sim.wait('failover');
  await sim.heal();
  await sim.wait('healthy');
  assert.equal(await sim.node('primary').call('GET', 'k'), 'v');
};

const options = { deployment: 'sentinel', version: 'redis-7.4', settings: { hz: 20 }, saveTo: process.argv[2] ?? null };
await simulate({ ...options, seeds: 2 }, failover(2));
await assert.rejects(simulate({ ...options, seeds: [1] }, failover(0)), { code: 'ERR_ASSERTION' });
