/**
 * `node sqlite.cjs DRIVER` runs programs that use SQLite in generated ways. The oracle is the same program in a real
 * process: if that changes a file, the simulated one must be refused, and otherwise it must print the same.
 */
const assert = require('node:assert');
const { execFileSync } = require('node:child_process');
const { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const { simulate } = require('faultline/test');

const driver = process.argv[2];

const SYNCHRONOUS = `const exec = (db, sql) => db.exec(sql), run = (db, sql, ...values) => db.prepare(sql).run(...values);
const get = (db, sql) => db.prepare(sql).get();`;

/** Each defines `Database`, `exec`, `run` and `get`, and `backup` if the driver has one. */
const DRIVERS = {
  'node:sqlite': `const { DatabaseSync: Database, backup } = require('node:sqlite'); ${SYNCHRONOUS}`,
  'better-sqlite3': `const Database = require('better-sqlite3'), backup = (db, file) => db.backup(file); ${SYNCHRONOUS}`,
  libsql: `const Database = require('libsql'); ${SYNCHRONOUS}`,
  sqlite3: `const { Database } = require('sqlite3');
const call = (name) => (db, ...args) => require('node:util').promisify(db[name]).call(db, ...args);
const [exec, run, get] = ['exec', 'run', 'get'].map(call), backup = (db, file) => call('step')(db.backup(file), -1);`,
};

const WRITE = "await exec(db, 'CREATE TABLE other.notes (id)')";
const SPELLINGS = [
  (sql) => sql,
  (sql) => `/* ; ' */ -- "\n ${sql.toLowerCase().replace(' ', '/**/')}`,
  (sql) => `SELECT '--', 'it''s' AS [/*], 1 AS "'", 2 AS \`'\`;\n${sql};`,
];
const STATEMENTS = [
  ...["'dev.db'", "DATABASE 'new.db'", "':memory:' || '.db'", '"new.db"', "':memory:'", "DATABASE ''"].map((file) => [
    `ATTACH ${file} AS other`,
    WRITE,
  ]),
  ...["VACUUM INTO 'copy.db'", "VACUUM main INTO 'copy' || '.db'", 'VACUUM'].map((sql) => [sql, '']),
  ["INSERT INTO stock VALUES ('; ATTACH ''dev.db'' AS other')", ''],
  ['CREATE TABLE attachments (vacuum)', ''],
].filter(([sql]) => driver !== 'node:sqlite' || !sql.includes('"'));

const USES = [
  "await exec(new Database('dev.db'), 'DELETE FROM orders')",
  "await exec(new Database(require('node:path').resolve('new.db')), 'CREATE TABLE notes (id)')",
  "await exec(new db.constructor('dev.db'), 'DELETE FROM orders')",
  "await exec(new (class extends Database {})('dev.db'), 'DELETE FROM orders')",
  "await exec(new Database(''), 'CREATE TABLE notes (id)')",
  `await run(db, 'ATTACH ? AS other', 'dev.db'); ${WRITE}`,
  "await run(db, 'VACUUM INTO ?', 'copy.db')",
  "await run(db, 'INSERT INTO stock VALUES (?)', 'attach dev.db as other')",
  ...(driver === 'libsql' ? [] : ["await backup(db, 'dev.db')"]),
  ...(driver === 'node:sqlite'
    ? [
        "await exec(new Database(require('node:url').pathToFileURL('dev.db')), 'DELETE FROM orders')",
        "await exec(new Database(Buffer.from('dev.db')), 'DELETE FROM orders')",
        "db.createTagStore().run`VACUUM INTO ${'copy.db'}`",
        "db.createTagStore().run`INSERT INTO stock VALUES (${'VACUUM INTO x'})`",
      ]
    : []),
  ...STATEMENTS.flatMap(([sql, then]) =>
    SPELLINGS.map((spell) => `await exec(db, ${JSON.stringify(spell(sql))}); ${then}`),
  ),
];

/** The program catches its errors, as one with a fallback would. */
const programOf = (use) => `${DRIVERS[driver]}
(async () => {
  const db = new Database(':memory:');
  await exec(db, 'CREATE TABLE stock (count); INSERT INTO stock VALUES (5)');
  ${use};
  console.log((await get(db, 'SELECT count(*) AS count FROM stock')).count);
})().catch((error) => console.log(error.message));`;

const runReally = (text) => {
  writeFileSync(join(__dirname, `real-${process.pid}.cjs`), text);
  return execFileSync(process.execPath, ['--no-warnings', join(__dirname, `real-${process.pid}.cjs`)]).toString();
};

const filesIn = (folder) => readdirSync(folder).map((name) => `${name} ${readFileSync(join(folder, name), 'hex')}`);

const main = async () => {
  const root = mkdtempSync(join(__dirname, 'sqlite-'));
  process.chdir(root);
  runReally(programOf("await exec(new Database('dev.db'), 'CREATE TABLE orders (id); INSERT INTO orders VALUES (1)')"));
  const counts = { refused: 0, equal: 0 };
  for (const [index, use] of USES.entries()) {
    const [folder, file] = [mkdtempSync(join(root, 'case-')), join(root, `${index}.cjs`)];
    process.chdir(folder);
    writeFileSync('dev.db', readFileSync('../dev.db'));
    writeFileSync(file, programOf(use));
    const before = filesIn(folder);
    let printed;
    await simulate({ deployment: 'standalone', machines: ['web'], saveTo: null }, async (sim) => {
      const { output } = await sim.start('web', file);
      await sim.sleep(10);
      printed = `${output.join('\n')}\n`;
    }).catch(({ message }) => (printed = message));
    assert.deepEqual(filesIn(folder), before, `a real file has changed: ${use}`);
    const really = runReally(programOf(use));
    assert.match(really, /^\d\n$/, use);
    const changes = String(filesIn(folder)) !== String(before);
    if (changes) assert.match(printed, /does not support SQLite files.*':memory:'/, use);
    else assert.equal(printed, really, use);
    counts[changes ? 'refused' : 'equal']++;
  }
  rmSync(root, { recursive: true });
  console.log(JSON.stringify(counts));
};

void main();
