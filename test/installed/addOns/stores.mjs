/**
 * `node stores.mjs STORE PORT` lets a body and a program erase a real store through a published native add-on, and prints
 * their errors with what is left in the store. `node stores.mjs harmless` uses add-ons that only compute.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from 'faultline/test';

const [, , name, port] = process.argv;
const folder = mkdtempSync(join(import.meta.dirname, 'store-'));
const path = JSON.stringify(join(folder, 'data'));

/** Each defines `open`, `put`, `get` and `erase`. */
const STORES = {
  'classic-level': `import { ClassicLevel } from 'classic-level';
    export const open = () => new ClassicLevel(${path}), erase = (db) => db.clear();
    export const put = (db, key) => db.put(key, 'kept'), get = (db, key) => db.get(key);`,
  lmdb: `import * as lmdb from 'lmdb';
    export const open = () => lmdb.open({ path: ${path} }), erase = (db) => db.clearSync();
    export const put = (db, key) => db.put(key, 'kept'), get = (db, key) => db.get(key);`,
  '@valkey/valkey-glide': `import { GlideClient } from '@valkey/valkey-glide';
    export const open = () => GlideClient.createClient({ addresses: [{ host: '127.0.0.1', port: ${port} }] });
    export const erase = (db) => db.flushall(), put = (db, key) => db.set(key, 'kept'), get = (db, key) => db.get(key);`,
  ...Object.fromEntries(
    [
      ['libsql', "import Database from 'libsql'"],
      ['node:sqlite', "import { DatabaseSync as Database } from 'node:sqlite'"],
    ].map(([driver, line]) => [
      driver,
      `${line}; let remove;
      export const open = () => new Database(${path}), erase = (db) => (remove ?? db.prepare('DELETE FROM t')).run();
      export const put = (db, key) => {
        db.exec("CREATE TABLE IF NOT EXISTS t (key, value); INSERT INTO t VALUES ('" + key + "', 'kept')");
        remove = db.prepare('DELETE FROM t');
      };
      export const get = (db, key) => db.prepare('SELECT value FROM t WHERE key = ?').get(key)?.value;`,
    ]),
  ),
};

const HARMLESS = `import assert from 'node:assert';
  import bcrypt from 'bcrypt';
  import { hash, verify } from '@node-rs/argon2';
  import { isNativeAccelerationEnabled, pack, unpack } from 'msgpackr';
  import Database from 'libsql';
  export const use = async () => {
    assert(await bcrypt.compare('word', await bcrypt.hash('word', 4)));
    assert(await verify(await hash('word'), 'word'));
    assert(isNativeAccelerationEnabled && unpack(pack('é'.repeat(99))).length === 99);
    assert.equal(new Database(':memory:').prepare('SELECT 1 AS one').get().one, 1);
  };`;

const write = (file, text) => (writeFileSync(join(folder, file), text), join(folder, file));
const endOf = (body) =>
  simulate({ deployment: 'standalone', machines: ['web'], saveTo: null }, body).then(
    () => 'passed',
    ({ message }) => message.split('\n')[0],
  );

const library = write('library.mjs', STORES[name] ?? HARMLESS);
const start = (code) => (sim) => sim.start('web', write('main.mjs', `import * as own from './library.mjs'; ${code}`));

if (name === 'harmless') {
  const program = await endOf(start('await own.use();'));
  console.log(JSON.stringify([program, await endOf(async () => (await import(library)).use())]));
} else {
  const { open, put, get, erase } = await import(library);
  const db = await open();
  await put(db, 'first');
  const ends = [
    await endOf(() => erase(db)),
    await endOf(async () => erase(await open())),
    await endOf(start('await own.erase(await own.open());')),
  ];
  const unrelated = await endOf(() => {});
  await put(db, 'second');
  console.log(JSON.stringify({ ends, unrelated, left: await get(db, 'first') }));
  await db.close();
}
