/** A scenario script with SQL statements that fails on purpose. The argument is the folder for its recording. */
import assert from 'node:assert/strict';
import { postgres, simulate } from 'faultline/test';
import pg from 'pg';

const shop = await postgres();
const options = { deployment: 'standalone', machines: ['db'], seeds: [2], saveTo: process.argv[2] };
await assert.rejects(
  simulate(options, async (sim) => {
    const client = new pg.Client((await sim.startDatabase('db', shop)).url);
    await client.connect();
    await client.query('CREATE TABLE orders (id int)');
    await client.query('INSERT INTO orders VALUES (1)');
    await sim.node('n1').call('SET', 'order:1', 'paid');
    assert.fail('recorded');
  }),
  /recorded/,
);
