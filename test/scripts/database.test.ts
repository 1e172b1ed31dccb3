/** Tests `sim.startDatabase`. `test/interop/postgres.test.ts` compares the database's answers with real PostgreSQL's. */
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import pg from 'pg';
import { serialize } from 'pg-protocol';
import { beforeAll, describe, expect, test } from 'vitest';
import {
  type PreparedDatabase,
  type SimulateError,
  type SimulateOptions,
  type Simulation,
  type StartedDatabase,
  postgres,
} from '../../scenarios/api/test.ts';
import { faultline } from '../support/programs.ts';
import { WireClient } from '../support/postgres/wireClient.ts';
import { capturePrinted, failureOf, recordingOf, run } from './helpers.ts';

const SCHEMA = `CREATE EXTENSION pgcrypto; CREATE TABLE orders (id serial PRIMARY KEY, note text, at timestamptz DEFAULT now());
  INSERT INTO orders (note) VALUES (gen_random_uuid())`;
const CHILD = `const client = new (require('pg').Client)(process.argv[1]);
  client.connect().then(() => client.query(process.argv[2])).then(() => client.end())`;
const INSERT = 'INSERT INTO orders DEFAULT VALUES';

const printed = capturePrinted();
let shop: PreparedDatabase;

beforeAll(async () => {
  shop = await postgres({ setUp: (url) => execFileSync(process.execPath, ['-e', CHILD, url, SCHEMA]) });
});

type Body = (db: StartedDatabase, sim: Simulation) => unknown;

const withDatabase = (body: Body) => async (sim: Simulation) => body(await sim.startDatabase('b', shop), sim);
const check = (body: Body, options?: SimulateOptions) => run(withDatabase(body), options);
const messageOf = async (body: Body, options?: SimulateOptions) =>
  (await failureOf(withDatabase(body), options)).message;
const countIn = async (db: StartedDatabase) => (await db.query('SELECT count(*) FROM orders')).rows[0]?.['count'];

const clientOf = async (url: string) => {
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  return client;
};

describe('the prepared state', () => {
  test('each run begins with it, whatever the last one has changed, loaded or left open', async () => {
    const seen: unknown[] = [];
    const body: Body = async (db) => {
      seen.push((await db.query(`${INSERT}; SELECT id, pg_database_size('postgres') FROM orders ORDER BY id`)).rows);
      const client = await clientOf(db.url);
      await client.query(`CREATE EXTENSION citext; CREATE ROLE clerk; ALTER TABLE orders ADD vector tsvector;
        INSERT INTO orders (vector, note) SELECT to_tsvector('english', 'orders'), md5(n::text) FROM generate_series(1, 20000) n;
        SELECT length(repeat('x', 150000000)); ALTER DATABASE postgres SET search_path = nowhere`);
      await client.query('VACUUM FULL orders');
      await client.query('BEGIN; DROP TABLE orders');
    };
    await check(body, { seeds: 3 });
    expect(seen).toEqual([seen[0], seen[0], seen[0]]);
    expect(seen[0]).toMatchObject([{ id: 1 }, { id: 2 }]);
  });

  test('its rows are a minute old, the clock is that of the machine, and random values follow the seed', async () => {
    const values = new Map<number, Set<string>>();
    const body: Body = async (db, sim) => {
      const now = async () => Number((await db.query('SELECT now()')).rows[0]?.['now']) - Date.now();
      const [{ at, ...random } = {}] = (
        await db.query('SELECT at, random(), gen_random_uuid(), gen_random_bytes(8)::text FROM orders')
      ).rows;
      expect(Math.round((Date.now() - Number(at)) / 10_000)).toBe(6);
      expect(Math.abs(await now())).toBeLessThan(2);
      await sim.inject({ do: 'clockJump', target: 'b', with: { byMs: -60_000 } });
      await sim.sleep(1);
      expect(Math.round((await now()) / 1000)).toBe(-60);
      for (const value of Object.values(random))
        values.set(sim.seed, (values.get(sim.seed) ?? new Set()).add(`${value}`));
    };
    await check(body, { seeds: [1, 2, 1], shared: ['values'] });
    expect([...values.values()].map(({ size }) => size)).toEqual([3, 3]);
    expect(new Set([...values.values()].flatMap((set) => [...set])).size).toBe(6);
  });
});

describe('query', () => {
  test('it converts parameters and rows, and rejects with the error of PostgreSQL', () =>
    check(async (db) => {
      const values = [[1, 2], { a: 'é' }, new Date(5), null, true];
      const sql = 'SELECT $1::int[] a, $2::jsonb b, $3::timestamptz c, $4::text d, $5::bool e';
      expect((await db.query(sql, values)).rows.map(Object.values)).toEqual([values]);
      await expect(db.query('TABLE missing')).rejects.toMatchObject({ code: '42P01' });
      await expect(db.query(5 as never)).rejects.toThrow(/query: sql/);
    }));

  test('it sees only what is committed, and is not counted as a race', async () => {
    await check(async (db, sim) => {
      const client = await clientOf(db.url);
      await client.query(`BEGIN; ${INSERT}`);
      void sim.sleep(1000).then(() => client.query('ROLLBACK'));
      expect(await countIn(db)).toBe(1);
    });
    expect(printed()).toBe('');
  });
});

describe('faults', () => {
  const leaveOpen = (sim: Simulation, db: StartedDatabase) =>
    sim.spawn('a', async () => void (await (await clientOf(db.url)).query(`BEGIN; ${INSERT}`)));

  test.for(['kill', 'power'] as const)('%s of a client rolls its transaction back', (fault) =>
    check(async (db, sim) => {
      await leaveOpen(sim, db);
      await sim[fault]('a');
      expect(await countIn(db)).toBe(1);
    }),
  );

  test.for(['kill', 'power'] as const)('after %s, the database returns with what was committed', (fault) =>
    check(async (db, sim) => {
      await (await clientOf(db.url)).query(INSERT);
      await leaveOpen(sim, db);
      await sim[fault]('b', { forMs: 2000 });
      await sim.sleep(1);
      expect(await countIn(db)).toBe(2);
      if (fault === 'kill') await expect(clientOf(db.url)).rejects.toThrow('ECONNREFUSED');
      await sim.sleep(3000);
      expect((await (await clientOf(db.url)).query('TABLE orders')).rowCount).toBe(2);
    }),
  );

  test.for(['pause', 'partition'] as const)('%s of the database delays a statement', (fault) =>
    check(async (db, sim) => {
      const [client, start] = [await clientOf(db.url), Date.now()];
      await sim[fault]('b', { forMs: 5000 });
      await client.query(INSERT);
      expect(Date.now() - start).toBeGreaterThanOrEqual(5000);
    }),
  );

  test('a transaction whose client is paused is waited for, however long', () =>
    check(async (db, sim) => {
      void sim.spawn('a', async () => {
        const client = await clientOf(db.url);
        await client.query(`BEGIN; ${INSERT}`);
        await sim.sleep(200);
        await client.query('COMMIT');
      });
      await sim.sleep(100);
      await sim.pause('a', { forMs: 90_000 });
      expect(await countIn(db)).toBe(2);
    }));

  test('pg_sleep takes simulated time, others wait for it, and statement_timeout ends it', () =>
    check(async (db) => {
      const [client, start] = [await clientOf(db.url), Date.now()];
      await client.query('BEGIN');
      await Promise.all([client.query('SELECT pg_sleep(40); COMMIT'), countIn(db)]);
      await expect(client.query('SET statement_timeout = 2000; SELECT pg_sleep(40)')).rejects.toMatchObject({
        code: '57014',
      });
      expect(Math.round((Date.now() - start) / 1000)).toBe(42);
    }));
});

describe('one session', () => {
  const race: Body = async (db, sim) => {
    const [first, second] = [await clientOf(db.url), await clientOf(db.url)];
    await first.query('BEGIN');
    await Promise.all([second.query(INSERT), sim.sleep(5).then(() => first.query('COMMIT'))]);
  };

  test('a test that passes counts the waits of all its runs', async () => {
    await check(race, { seeds: 2 });
    expect(printed()).toBe(
      'simulate: Not tried: 2 races in SQL, where a statement waited for the transaction of another connection.\n',
    );
  });

  test.for([
    [['BEGIN', 'get', 'COMMIT', 'del'], ''],
    [
      ['BEGIN', 'incr', 'COMMIT'],
      "simulate: Not tried: a reader between INCR k of 'test' and the COMMIT that follows it",
    ],
    [
      ['incr', 'BEGIN', 'del', 'COMMIT'],
      "simulate: Not tried: a reader between DEL k of 'test' and the COMMIT that follows it",
    ],
  ] as const)('a pass after %j names a write to Redis only if it precedes the commit', async ([steps, remark]) => {
    await check(async (db, sim) => {
      const client = await clientOf(db.url);
      for (const step of steps) await (/[A-Z]/.test(step) ? client.query(step) : sim.node('primary').call(step, 'k'));
    });
    expect(printed().split(' (on real', 1)).toEqual([remark]);
  });

  test('the line of a sweep counts them too', async () => {
    await check(async (db, sim) => {
      await race(db, sim);
      await sim.everyFault(() => sim.node('primary').call('GET', 'k'), { kinds: ['delayed'], lengthsMs: [5] });
    });
    expect(printed()).toMatch(/^sim.everyFault: passed 1 fault.*\n {2}Not tried: 2 races in SQL/);
  });

  test('a query of the pool inside a transaction fails with both statements', async () => {
    const message = await messageOf(async (db) => {
      const pool = new pg.Pool({ connectionString: db.url });
      await (await pool.connect()).query("BEGIN; UPDATE orders SET note = 'hunter2'");
      await pool.query('SELECT 1').catch(() => {});
    });
    expect(message).toContain(
      "A statement has waited 30 s for another connection's open transaction, so the wait is taken as one that cannot end.\n  Waiting (test): SELECT 1\n  The other connection's last statement (test): BEGIN; UPDATE orders SET note = '…'",
    );
    expect(message).toMatch(
      /test → b +SELECT 1 → waits for a transaction of test {2}\(30.0 s\)\n +Waited: the simulated database has one session/,
    );
  });

  test('a lock is waited for, while its holder and others go on', () =>
    check(async (db, sim) => {
      const [first, second, order] = [await clientOf(db.url), await clientOf(db.url), [] as string[]];
      await first.query('SELECT pg_advisory_lock(7)');
      const locked = second.query({ name: 'lock', text: 'SELECT pg_advisory_lock($1)', values: [7] });
      void locked.then(() => order.push('locked'));
      await sim.sleep(60_000);
      order.push(`${await countIn(db)} row`);
      await first.end();
      await locked;
      expect(order).toEqual(['1 row', 'locked']);
    }));

  test.for([
    ['DECLARE c CURSOR WITH HOLD FOR SELECT 1', 'SELECT 1', "another connection's cursor WITH HOLD"],
    [
      'SELECT pg_advisory_lock(1)',
      'BEGIN; SELECT pg_advisory_xact_lock(1)',
      'A transaction waits for an advisory lock',
    ],
    [INSERT, 'SELECT 1', 'currval() and lastval() lose their values'],
    ['SELECT 1', 'SET transaction_timeout = 10; SELECT pg_sleep(1)', "PGlite's only session has ended"],
  ] as const)('%s and then %s of another connection fail the test', async ([own, other, problem]) => {
    const message = await messageOf(async (db) => {
      const [first, second] = [await clientOf(db.url), await clientOf(db.url)];
      await first.query(own);
      await second.query(other).catch(() => {});
      await first.query('SELECT lastval()').catch(() => {});
    });
    expect(message).toContain(problem);
    await check(async (db) => expect(await countIn(db)).toBe(1));
  });

  test('endless recursion ends in an error, and leaves the next run intact', async () => {
    const sql = 'CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN f(); END $$; SELECT f()';
    expect(await messageOf((db) => db.query(sql))).toMatch(/stack/i);
    await check(async (db) => expect(await countIn(db)).toBe(1));
  });
});

describe('connections', () => {
  test('any user and one name of a database are accepted', () =>
    check(async ({ host }) => {
      for (const name of ['shop', 'postgres', 'shop']) await clientOf(`postgres://nobody:x@${host}/${name}`);
      await expect(clientOf(`postgres://nobody@${host}/other`)).rejects.toThrow('only one, which is in use as "shop"');
      await expect(clientOf(`postgres://nobody@${host}/shop?ssl=true`)).rejects.toThrow('does not support SSL');
    }));

  test('an unknown setting of a connection fails the test', async () => {
    const body: Body = async (db) => (await clientOf(`${db.url}?options=--unknown%3D1`)).query('SELECT 1');
    expect(await messageOf(body)).toContain('unrecognized configuration parameter "unknown"');
  });

  const STARTUP = serialize.startup({ user: 'postgres' });

  test.for([
    ['HTTP', Buffer.from('GET / HTTP/1.1\r\n\r\n'), 'invalid message length'],
    ['an old protocol', Buffer.of(0, 0, 0, 8, 0, 2, 0, 0), 'unsupported frontend protocol'],
    ['an unknown message', Buffer.concat([STARTUP, Buffer.of(63, 0, 0, 0, 4)]), 'invalid frontend message type'],
    ['a huge message', Buffer.concat([STARTUP, Buffer.of(81, 127, 0, 0, 0)]), 'invalid message length'],
    ['a cancellation', serialize.cancel(1, 2), ''],
  ] as const)('%s ends only its connection', ([, data, problem]) =>
    check(async (db) => {
      const socket = connect(db.port, db.host);
      socket.write(data);
      expect(Buffer.concat(await socket.toArray()).toString()).toContain(problem);
      expect(await countIn(db)).toBe(1);
    }),
  );

  test('a COPY among other statements is an error of that query', () =>
    check(async (db) => {
      const client = await WireClient.open(db.url);
      expect((await client.query('SELECT; COPY orders FROM STDIN')).slice(-2)).toEqual([
        'error 57014',
        'readyForQuery I',
      ]);
      expect(await countIn(db)).toBe(1);
    }));
});

describe('a failure', () => {
  test('it lists the statements before the fault without their values, also in its recording', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-sql-'));
    const body: Body = async (db, sim) => {
      const place = async () => {
        const [client, redis] = [await clientOf(db.url), new Redis(sim.url)];
        await client.query('INSERT INTO orders (id, note) VALUES ($1, $2)', [1, 'bound']).catch(() => {});
        await client.query("INSERT INTO orders (id, note) VALUES (5, 'inline') /* remark */");
        await client.query('BEGIN');
        await redis.set('job', 1);
        await client.query('COMMIT');
      };
      await sim.everyFault(() => sim.spawn('a', place), { kinds: ['killedBefore'], recovery: false });
      const other = await clientOf(db.url);
      for (let count = 0; count < 300; count++)
        await other.query(`SELECT ${count} AS ${'abcdefghijklmnop'[count % 16]}`);
      expect(await sim.node('primary').call('EXISTS', 'job')).toBe(
        await countIn(db).then((count) => Number(count) - 1),
      );
    };
    const error = (await failureOf(withDatabase(body), { saveTo: folder.path })) as SimulateError;
    expect(error.message).toMatch(
      /a → b +INSERT INTO orders \(id, note\) VALUES \(\$1, \$2\) → ERROR 23505 orders_pkey\n.*VALUES \(5, '…'\) → INSERT 0 1\n.*BEGIN → BEGIN\n/,
    );
    const recording = readFileSync(recordingOf(error), 'utf8');
    expect(error.message + recording).not.toMatch(/bound|inline|remark/);
    expect(faultline('replay', recordingOf(error)).out).toContain("VALUES (5, '…') → INSERT 0 1");
  });

  test('a password in the SQL of a source line is not saved', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-sql-'));
    const body: Body = (db) => db.query("ALTER ROLE nobody PASSWORD 'kept0ut0fFiles'");
    const recording = readFileSync(recordingOf(await failureOf(withDatabase(body), { saveTo: folder.path })), 'utf8');
    expect(recording).toContain('ALTER ROLE nobody');
    expect(recording).not.toContain('kept0ut');
  });

  test('it shows the rollback of a connection that has ended', async () => {
    const message = await messageOf(async (db, sim) => {
      await sim.spawn('a', async () => void (await (await clientOf(db.url)).query(`BEGIN; ${INSERT}`)));
      await sim.kill('a');
      expect(await countIn(db)).toBe(2);
    });
    expect(message).toMatch(/a → b +The connection ends\. → ROLLBACK/);
  });
});

test.for<[Body, string]>([
  [(_, sim) => sim.startDatabase('a', shop), 'this database is already running'],
  [(_, sim) => sim.startDatabase('a', Promise.resolve(shop) as never), 'must be the result of await postgres()'],
  [(_, sim) => sim.spawn('b', () => {}), "'b' runs a database; add another machine for the task"],
  [(_, sim) => sim.start('b', 'server.js'), "'b' already has a database"],
  [() => postgres(), 'call it once before simulate()'],
])('a wrong call says what to do (%#)', async ([body, problem]) => expect(await messageOf(body)).toContain(problem));

test.for([
  ['test', "'test' runs the body or a task; add another machine for the database"],
  ['n1', "'n1' is a server of the deployment"],
  ['db', "add it to the options: machines: ['db']"],
] as const)('the machine %s cannot have a database', async ([machine, problem]) =>
  expect((await failureOf((sim) => sim.startDatabase(machine, shop))).message).toContain(problem),
);

describe('an SQL error that is caught in a sweep', () => {
  /** A task runs `always`, and after a lost reply `afterFault`. It catches every error, as a web framework does. */
  const sweep =
    (always: readonly string[], afterFault: readonly string[]): Body =>
    (db, sim) => {
      const work = async () => {
        const [client, redis] = [await clientOf(db.url), new Redis(sim.url).on('error', () => {})];
        const isRepeated = (await redis.incr('n')) === 2;
        for (const sql of [...always, ...(isRepeated ? afterFault : [])]) await client.query(sql).catch(() => {});
      };
      return sim.everyFault(() => sim.spawn('a', work), { kinds: ['replyLost'], recovery: false });
    };

  test.for([
    ["UPDATE orders SET note = 'private' WERE id = 1", /'a' sent SQL with a syntax error \(42601\).*note = '…' WERE/s],
    ['DELETE FROM ordres', /an undefined table \(42P01\).*DELETE FROM ordres/s],
    ['SELECT nose FROM orders', /an undefined column/],
    ['SELECT nwo()', /an undefined function/],
  ] as const)('fails the test if only a fault leads to %s', async ([sql, expected]) =>
    expect(await messageOf(sweep(['SELECT * FROM migrations'], [sql]))).toMatch(expected),
  );

  test('passes and is named if it also occurs without a fault', async () => {
    await check(sweep(["SELECT 1, 'a' FROM migrations"], ["SELECT 2, 'b' FROM migrations"]));
    expect(printed()).toMatch(/Not judged: .*SQL that fails even without a fault \(SELECT .* FROM migrations\)/);
  });

  test('passes if the code then creates what was missing', () =>
    check(sweep([], ['SELECT * FROM failures', 'CREATE TABLE failures ()'])));

  test('fails the test if the code then creates something else', async () =>
    expect(await messageOf(sweep([], ['SELECT * FROM failures', 'CREATE TABLE audit ()']))).toMatch(/42P01/));

  test('passes if a fault can cause it', () => check(sweep([], ['INSERT INTO orders (id) VALUES (1)'])));
});
