/** Scenario scripts that fail on purpose. The argument is a folder that gets a subfolder with each recording. */
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';

const record = (name, options, body) => {
  const saveTo = process.argv[2] === undefined ? null : `${process.argv[2]}/${name}`;
  return assert.rejects(simulate({ deployment: 'standalone', seeds: [2], saveTo, ...options }, body), /recorded/);
};
const connect = (...options) => new Redis(...options).on('error', () => {});

await record('chaos', { deployment: 'sentinel', machines: ['a', 'b'] }, async (sim) => {
  let slowestMs = 0;
  for (const name of ['a', 'b'])
    void sim.spawn(name, async () => {
      const redis = connect(sim.sentinel);
      for (; ; await sim.sleep(500)) {
        const start = Date.now();
        await redis.rpush('list', name).catch(() => {});
        slowestMs = Math.max(slowestMs, Date.now() - start);
      }
    });
  await sim.chaos(6);
  assert.ok(slowestMs < 2000, 'recorded');
});

await record('respawn', { machines: ['a'] }, async (sim) => {
  const write = () => sim.spawn('a', () => connect(sim.url).incr('n'));
  await write();
  await sim.kill('a');
  await write();
  assert.fail('recorded');
});

await record('keepalive', {}, async (sim) => {
  const redis = connect(sim.url, { keepAlive: 3000, retryStrategy: null });
  const popped = redis.blpop('queue', 0).catch(() => {});
  await sim.sleep(300);
  await sim.power('n1');
  await popped;
  await sim.heal();
  await connect(sim.url).set('k', 'v');
  assert.fail('recorded');
});

await record('pauses', { deployment: 'sentinel' }, async (sim) => {
  await sim.pause('n1', { forMs: 1000 });
  await sim.sleep(500);
  await sim.pause('n1', { forMs: 10_000 });
  await sim.sleep(9000);
  await sim.node('primary').call('SET', 'k', 'v');
  assert.fail('recorded');
});
