/** Scenario scripts that fail on purpose. The argument is a folder that gets a subfolder with each recording. */
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';

const record = (name, options, body) => {
  const saveTo = process.argv[2] === undefined ? null : `${process.argv[2]}/${name}`;
  return assert.rejects(simulate({ deployment: 'standalone', seeds: [2], saveTo, ...options }, body), /recorded/);
};
const connect = (...options) => new Redis(...options).on('error', () => {});

for (const kind of ['restarted', 'silent'])
  await record(kind, { deployment: 'sentinel' }, async (sim) => {
    const redis = connect({ ...sim.sentinel, socketTimeout: 2000, maxRetriesPerRequest: 1 });
    const began = Date.now();
    const { status } = await sim.everyFault(() => redis.incr('n'), { kinds: [kind], recovery: false });
    assert.ok(status === 'fulfilled' && Date.now() < began + 1000, 'recorded');
  });

await record('killedBefore', { machines: ['a'] }, async (sim) => {
  const work = () => sim.spawn('a', () => connect(sim.url).incr('n'));
  const { status } = await sim.everyFault(work, { kinds: ['killedBefore'], recovery: false });
  assert.ok(status === 'fulfilled', 'recorded');
});

await record('service', { machines: ['web'] }, async (sim) => {
  const options = { env: { PORT: '3000' }, args: ['requests'], port: 3000, restart: true };
  const { exits, output } = await sim.start('web', new URL('service/server.mjs', import.meta.url), options);
  const count = async () => (await fetch('http://web:3000/count')).text();
  assert.equal(await count(), '1');
  await assert.rejects(fetch('http://web:3000/crash'));
  await sim.sleep(2000);
  assert.deepEqual([await count(), [...exits], [...output]], ['2', [3], []]);
  assert.fail('recorded');
});
