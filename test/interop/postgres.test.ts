/**
 * Two clients send generated statements to a simulated database, and break their connections. Real PostgreSQL then gets
 * the steps in the order in which they were executed, and must answer with the same messages.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  ROLES,
  SCHEMA,
  type Step,
  TOPICS,
  conversationOf,
  openClient,
  perform,
} from '../support/postgres/conversations.ts';
import { startPostgres } from '../support/postgres/realPostgres.ts';
import type { WireClient } from '../support/postgres/wireClient.ts';
import { requireTool } from '../support/requireTool.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';

const MAIN = join(import.meta.dirname, '../support/postgres/main.mjs');
const SET_UPS = join(import.meta.dirname, '../support/postgres/setUps.mjs');
const LENGTH = 80;
/** A notification after `UNLISTEN *`, and a name that an invalid statement has taken. */
const FOUND = [20_270_300, 20_270_694];
const SEEDS = [...new Set([...Array.from({ length: fewerInCi(1000, 64) }, (_, index) => SEED + index), ...FOUND])];

interface Result {
  readonly seed: number;
  readonly done: readonly { readonly step: Step; readonly answers: readonly string[] }[];
  readonly waiting: readonly (Step | null)[];
  readonly statuses: readonly string[];
  readonly error: string | null;
}

const simulated = async (seeds: readonly number[]): Promise<readonly Result[]> => {
  const argv = [MAIN, String(LENGTH), ...seeds.map(String)];
  return JSON.parse((await promisify(execFile)(process.execPath, argv, { maxBuffer: 2 ** 28 })).stdout);
};

requireTool('postgres', () => {
  let [real, admin, results] = [] as unknown as [
    Awaited<ReturnType<typeof startPostgres>>,
    WireClient,
    readonly Result[],
  ];

  beforeAll(async () => {
    [real, results] = await Promise.all([startPostgres(), simulated(SEEDS)]);
    admin = await openClient(`${real.url}/postgres`, 0);
    await admin.query(ROLES);
  }, 3_600_000);
  afterAll(() => real.stop());

  /** The server notices the end of a connection a moment later. */
  const connectionsFallTo = (count: number): Promise<void> =>
    expect
      .poll(
        () => admin.query("SELECT count(*) FROM pg_stat_activity WHERE datname = 'shop' AND backend_type ~ 'client'"),
        { interval: 1 },
      )
      .toContain(`dataRow ["${count}"]`);

  const replay = async ({ seed, done }: Result): Promise<Result['done']> => {
    await admin.query('DROP DATABASE IF EXISTS shop (FORCE)');
    await admin.query('CREATE DATABASE shop');
    const url = `${real.url}/shop`;
    const owner = await openClient(url, 0);
    await owner.query(SCHEMA);
    owner.end();
    const clients = await Promise.all(conversationOf(seed, LENGTH).startups.map((one) => openClient(url, one)));
    const replayed = [];
    for (const { step } of done) {
      replayed.push({ step, answers: await perform(clients[step.client] as WireClient, step) });
      if (step.do !== 'break') continue;
      await connectionsFallTo(1);
      clients[step.client] = await openClient(url, step.startup);
    }
    for (const client of clients) client.end();
    return replayed;
  };

  test.for(SEEDS)('conversation %i gets the answers of real PostgreSQL', async (seed) => {
    const result = results.find((one) => one.seed === seed) as Result;
    expect(result.done).toEqual(await replay(result));
  });

  test('the conversations execute every statement that is valid', () => {
    const executed = results.flatMap(({ done }) =>
      done.flatMap(({ step, answers }) => (step.do === 'query' && !/error/.test(answers.join()) ? step.sql : [])),
    );
    const shapeOf = (sql: string): string => sql.replace(/[#\d]/g, '');
    const shapes = new Set(executed.map(shapeOf));
    expect(
      Object.values(TOPICS)
        .flat()
        .filter((sql) => !shapes.has(shapeOf(sql))),
    ).toEqual(['SELEC']);
  });

  test('a conversation fails only with the error about a wait that cannot end, and only if it has such a wait', () => {
    const failed = results.filter(({ error }) => error !== null);
    for (const { seed, error, waiting, statuses, done } of failed) {
      const [waiter, title] = [waiting.findIndex((step) => step !== null), `seed ${seed}`];
      expect(error, title).toMatch(/^A (?:statement|transaction) .* cannot end/);
      if (error?.includes('advisory lock')) expect(JSON.stringify(waiting), title).toContain('pg_advisory_lock');
      else if (error?.includes('cursor WITH HOLD')) expect(JSON.stringify(done), title).toContain('DECLARE CURSOR');
      else expect(statuses[1 - waiter], title).not.toBe('I');
    }
    expect(failed.length).toBeGreaterThan(0);
    expect(failed.length).toBeLessThan(results.length / 4);
  });

  test('a seed gives the same answers, values and trace in another process and order', async () => {
    const seeds = SEEDS.slice(0, fewerInCi(200, 16));
    expect((await simulated(seeds.toReversed())).toReversed()).toEqual(results.slice(0, seeds.length));
  });
});

test.concurrent.for([
  ['throws', /^relation "missing" does not exist\n$/],
  ['leaves a pool open', /^setUp has ended; await its work there/],
  ['waits for its own transaction', /^postgres: A statement has waited 1\d s .* cannot end/],
] as const)('a setUp that %s gets an error, and its process ends', async ([mistake, error]) =>
  expect((await promisify(execFile)(process.execPath, [SET_UPS, mistake])).stdout).toMatch(error),
);
