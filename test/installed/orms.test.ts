/**
 * Runs SQL clients and ORMs, with their default pools, on a simulated database. The packages are published ones, as the
 * lock file of the folder `orms` has them.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, inject, test } from 'vitest';
import { fewerInCi } from '../support/tiers.ts';
import { INSTALL_MS, installLocked, runNode } from './scriptRunners.ts';

const PROJECT = join(inject('fromTarball'), '../orms');
/** CI runs the two drivers, and Prisma with its generated client. */
const CLIENTS = ['pg', 'postgres', 'Prisma', 'knex', 'Drizzle on pg', 'TypeORM', 'Drizzle on postgres', 'Sequelize'];
/** Generating a client needs neither Prisma's native engine, which it would download, nor its check for updates. */
const OFFLINE = { CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: '/bin/true' };

const run = (argv: readonly string[], env = {}) =>
  promisify(execFile)(process.execPath, argv, { cwd: PROJECT, env: { ...process.env, ...env }, timeout: INSTALL_MS });

beforeAll(async () => {
  await installLocked('orms', PROJECT);
  await run(['node_modules/prisma/build/index.js', 'generate', '--schema', 'schema.prisma'], OFFLINE);
}, INSTALL_MS);

test.concurrent.for(fewerInCi(CLIENTS, 3))('%s sets up a database, shares it, and shows a lost job', async (client) => {
  expect((await run(['main.mjs', client])).stderr).toMatch(/^simulate: Not tried: \d+ races in SQL/);
});

test('postgres() says what to install if PGlite is missing', () => {
  const script = "require('faultline/test').postgres().catch(({ message }) => console.log(message))";
  expect(runNode(inject('fromTarball'), ['--input-type=commonjs', '-e', script]).output).toBe(
    'postgres: PGlite is not installed; run npm install --save-dev @electric-sql/pglite@0.6\n',
  );
});
