/** Scenario scripts that fail on purpose. The argument is a folder that gets a subfolder with each recording. */
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';

const record = (name, options, body) => {
  const saveTo = process.argv[2] === undefined ? null : `${process.argv[2]}/${name}`;
  return assert.rejects(simulate({ deployment: 'standalone', seeds: [2], saveTo, ...options }, body), /recorded/);
};
const connect = (...options) => new Redis(...options).on('error', () => {});

await record('traps', { deployment: 'sentinel', machines: ['a'] }, async (sim) => {
  for (const fault of ['requestLost', 'replyLost', 'delayed', 'paused', 'primaryLost', 'killed']) {
    await sim.atCommand('INCR count:*', fault, { machine: 'a', nth: 2 });
    await sim.spawn('a', async () => {
      const redis = connect(sim.sentinel);
      await redis.incr('count:first');
      await redis.incr(`count:${fault}`);
      redis.disconnect();
    });
    await sim.sleep(4000);
    await sim.heal();
    await sim.wait('healthy');
  }
  assert.fail('recorded');
});

await record('sweep', {}, async (sim) => {
  const redis = connect(sim.url);
  const options = { kinds: ['replyLost', 'delayed'], lengthsMs: [200], repeats: Infinity };
  const { status, value } = await sim.everyFault(() => redis.incr('n'), options);
  assert.ok(status === 'fulfilled' && value === 1, 'recorded');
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

await record('groups', { deployment: { processes: [{ name: 'cache' }, { name: 'queue' }] } }, async (sim) => {
  for (const name of ['cache', 'queue']) await connect(sim.node(name).url).set('k', 'v');
  await sim.kill('queue', { forMs: 500 });
  await sim.sleep(2000);
  assert.equal(sim.report().outcome.serverGroups.length, 2);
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
