/**
 * Tests that a body sends nothing to a real database, and that a program changes no real SQLite file. The libraries are
 * published ones, as the lock file of the folder `databases` has them.
 */
import { execFile } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { fewerInCi } from '../support/tiers.ts';
import { outsideNpm } from './outsideNpm.ts';
import { INSTALL_MS, installLocked } from './scriptRunners.ts';

const PROJECT = join(inject('fromTarball'), '../databases');

const OWN_CLIENT = 'a client of its own';
const POOLS = [
  ...['pg', 'pg with callbacks', 'mysql2', 'mysql2/promise', 'mongodb', 'postgres.js', 'postgres.js 3'],
  ...['knex', 'sequelize', 'generic-pool', OWN_CLIENT],
];
const BUSY_LATER = 'busy once the body has begun';
const STATES = ['unused', 'idle', 'busy', 'busy for a moment', BUSY_LATER, 'reserved', 'connecting', 'reconnecting'];
/** Whether Faultline is loaded before the pool connects, or after. */
const ORDERS = ['first', 'last'];

/** MongoDB cannot reserve a connection. A client in the user's code is recognised only by its socket and its timer. */
const applies = (pool: string, state: string, order: string): boolean =>
  pool === OWN_CLIENT
    ? !['unused', BUSY_LATER, 'reserved'].includes(state) && (order === 'first' || state !== 'reconnecting')
    : pool !== 'mongodb' || state !== 'reserved';

const CASES = POOLS.flatMap((pool) =>
  STATES.flatMap((state) =>
    ORDERS.filter((order) => applies(pool, state, order)).flatMap((order) =>
      ['forgets', 'awaits'].map((body) => ({ pool, state, body, order })),
    ),
  ),
);

const outputOf = async (argv: readonly string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, argv, { cwd: PROJECT, timeout: INSTALL_MS })).stdout;

interface Result {
  readonly error: string | null;
  readonly isSent: boolean;
  /** What becomes of a later query from outside the body. */
  readonly after: string;
}

const resultOf = async (...words: readonly string[]): Promise<Result> =>
  JSON.parse(await outputOf(['queuedQuery.cjs', ...words])) as Result;

beforeAll(() => installLocked('databases', PROJECT), INSTALL_MS);

describe.concurrent('a pool from outside the body', () => {
  test.for(fewerInCi(CASES, { every: 29 }))(
    '$pool, $state, sends no query that the body $body, with Faultline loaded $order',
    async ({ pool, state, body, order }) => {
      const { error, isSent } = await resultOf(pool, state, body, order);
      expect(isSent).toBe(false);
      if (body === 'awaits') expect(error).not.toBeNull();
    },
  );

  test.for([
    ['pg', 'busy', /^simulate: .* to 127.0.0.1:PORT, which pg opened, still awaits a reply .* or close/],
    [OWN_CLIENT, 'reconnecting', /^simulate: .* to 127.0.0.1:PORT, which pools.cjs opened, .* after 2 s/],
  ] as const)('no body begins while %s is %s', async ([pool, state, refusal]) => {
    expect(await resultOf(pool, state, 'ignores', 'first', 'same pool')).toEqual({
      error: expect.stringMatching(refusal),
      isSent: false,
      after: 'works',
    });
  });

  test.for([
    ['pg', 'reserved', 'first'],
    ['mysql2', 'reserved', 'last'],
    ['mongodb', BUSY_LATER, 'first'],
  ])(
    'a query for %s, %s, is refused and leaves it working, with Faultline loaded %s',
    async ([pool = '', state = '', order = '']) => {
      expect(await resultOf(pool, state, 'forgets', order, 'same pool')).toEqual({
        error: expect.stringMatching(/does not support real connections/),
        isSent: false,
        after: 'works',
      });
    },
  );

  test.for([
    ['reserved', expect.stringMatching(/^postgres3: .*does not support real connections/)],
    ['unused', null],
  ])(
    'a library without event emitters loses its real connections when a body uses it while %s',
    async ([state, error]) => {
      expect(await resultOf('postgres.js 3', state, 'forgets', 'first', 'new pool')).toEqual({
        error,
        isSent: false,
        after: expect.stringMatching(/a body .* has used postgres3/),
      });
    },
  );

  test.for(fewerInCi(POOLS.flatMap((pool) => ['busy for a moment', 'idle'].map((state) => [pool, state]))))(
    'a body that does not use %s, which is %s, passes and leaves it working',
    async ([pool = '', state = '']) => {
      expect(await resultOf(pool, state, 'ignores', 'first', 'same pool')).toEqual({
        error: null,
        isSent: false,
        after: 'works',
      });
    },
  );

  test.for(ORDERS)('connections that await no reply hold up no body, with Faultline loaded %s', async (order) => {
    expect(await outputOf(['bystanders.cjs', order])).toBe("fetched 'own'\n".repeat(2));
  });
});

describe.concurrent('SQLite in a program', () => {
  const expectRefusals = async (driver: string): Promise<void> => {
    const counts = JSON.parse(await outputOf(['sqlite.cjs', driver])) as { refused: number; equal: number };
    expect(Math.min(counts.refused, counts.equal)).toBeGreaterThan(15);
  };

  test('node:sqlite changes no file, and works in memory', () => expectRefusals('node:sqlite'));

  test('libsql changes no file, and works in memory', () => expectRefusals('libsql'));

  // Their packages have no binaries, so they are compiled with the headers of this Node.js.
  test.for(['better-sqlite3', 'sqlite3'])(
    '%s changes no file, and works in memory',
    { tags: 'nightly' },
    async (name) => {
      const headers = `--nodedir=${join(realpathSync(process.execPath), '../..')}`;
      await promisify(execFile)(join(PROJECT, 'node_modules/.bin/node-gyp'), ['rebuild', '--loglevel=error', headers], {
        cwd: join(PROJECT, 'node_modules', name),
        env: { ...outsideNpm(), CFLAGS: '-O0', CXXFLAGS: '-O0' },
      });
      await expectRefusals(name);
    },
  );
});
