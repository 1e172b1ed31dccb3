/**
 * Uses one SQL client to set up a database, and then in a body and in two programs.
 *
 *     node main.mjs CLIENT
 */
import { postgres, simulate } from 'faultline/test';
import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import { CLIENTS } from './clients.mjs';

const [CLIENT] = process.argv.slice(2);
const OPTIONS = { deployment: 'standalone', machines: ['a', 'b', 'db'], saveTo: null };
const ITEMS = Array.from({ length: 24 }, (_, index) => `item${index}`);

const shop = await postgres({
  async setUp(url) {
    const store = await CLIENTS[CLIENT](url);
    await store.run('CREATE TABLE orders (id serial PRIMARY KEY, item text UNIQUE)');
    await store.close();
  },
});

const countIn = async (db) => (await db.query('SELECT count(*) FROM orders')).rows[0].count;

await simulate({ ...OPTIONS, seeds: 2 }, async (sim) => {
  const db = await sim.startDatabase('db', shop);
  const store = await CLIENTS[CLIENT](db.url);
  const inside = (index) => () => sim.sleep(5).then(() => assert.notEqual(index % 4, 0));
  const results = await Promise.allSettled([...ITEMS, 'item1'].map((item, index) => store.add(item, inside(index))));
  assert.equal(results.filter(({ status }) => status === 'fulfilled').length, 18);
  assert.equal((await store.list()).length, 18);
  assert.equal(await countIn(db), 18);
});

const start = async (sim, machines) => {
  const db = await sim.startDatabase('db', shop);
  for (const name of machines)
    await sim.start(name, 'service.mjs', { env: { CLIENT, DATABASE_URL: db.url }, port: 3000 });
  return db;
};

const get = async (url) => {
  const response = await fetch(url);
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  return text;
};

await simulate({ ...OPTIONS, seeds: 2 }, async (sim) => {
  await start(sim, ['a', 'b']);
  await Promise.all(ITEMS.map((item, index) => get(`http://${'ab'[index % 2]}:3000/${item}`)));
  await sim.kill('a', { forMs: 1000 });
  await sim.sleep(2000);
  assert.equal(await get('http://a:3000/'), '24');
});

const { failures, message } = await simulate(OPTIONS, async (sim) => {
  const db = await start(sim, ['a']);
  await sim.everyFault(() => get(`http://a:3000/${crypto.randomUUID()}`), {
    kinds: ['killed', 'killedBefore', 'replyLost'],
  });
  assert.equal(await new Redis(sim.url).scard('queue'), await countIn(db));
}).then(
  () => assert.fail('the lost job was not found'),
  (error) => error,
);
// A kill inside the transaction rolls it back, so only the one after the commit loses a job.
assert.deepEqual(
  failures?.map(({ fault, command }) => `${fault} ${command}`),
  ['killedBefore SADD queue'],
  message,
);
assert.match(message, /a → db +insert into .*orders.* → INSERT 0 1[^]*a → db +commit;? → COMMIT/i);
