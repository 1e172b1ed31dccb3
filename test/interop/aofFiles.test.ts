/**
 * Compares the AOF files and manifest with Redis after each step, while the AOF is switched on and off, and rewrites
 * and saves run, fail and overlap.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { count, fields, until } from '../support/serverState.ts';
import { fewerInCi } from '../support/tiers.ts';

type Step = (server: ServerProcess) => Promise<string> | string;

const runs =
  (...words: readonly string[]): Step =>
  (server) =>
    server.cli(...words);

const killed = ({ log }: ServerProcess): number => log().split('terminated by signal 9').length;

/** Kills the most recently started child process, and waits until the server has logged that. */
const killChild: Step = async (server) => {
  const before = killed(server);
  process.kill(Number([...server.log().matchAll(/started by pid (\d+)/g)].at(-1)?.[1]), 'SIGKILL');
  await until(
    () => Promise.resolve(killed(server)),
    (now) => now > before,
  );
  return '';
};

const inTransaction =
  (...words: readonly string[]): Step =>
  async ({ port }) => {
    const client = await RawClient.open(port);
    for (const argv of [['MULTI'], ['INCR', 'counter'], words, ['INCR', 'counter']]) await client.run(...argv);
    const replies = JSON.stringify(await client.run('EXEC'));
    client.close();
    return replies;
  };

const STEPS = {
  on: runs('CONFIG', 'SET', 'appendonly', 'yes'),
  off: runs('CONFIG', 'SET', 'appendonly', 'no'),
  onInExec: inTransaction('CONFIG', 'SET', 'appendonly', 'yes'),
  rewriteInExec: inTransaction('BGREWRITEAOF'),
  /** Makes later child processes take ten seconds. */
  slow: runs('CONFIG', 'SET', 'rdb-key-save-delay', '100000'),
  fast: runs('CONFIG', 'SET', 'rdb-key-save-delay', '0'),
  keep: runs('CONFIG', 'SET', 'aof-disable-auto-gc', 'yes'),
  drop: runs('CONFIG', 'SET', 'aof-disable-auto-gc', 'no'),
  save: runs('BGSAVE'),
  rewrite: runs('BGREWRITEAOF'),
  write: runs('INCR', 'counter'),
  load: (server) => `${server.cli('DEBUG', 'LOADAOF')} ${server.cli('DBSIZE')} ${server.cli('GET', 'counter')}`,
  fail: killChild,
  begun: async (server) =>
    String(
      await until(
        () => count(server, 'aof_rewrite_in_progress'),
        (isRunning) => isRunning === 1,
      ),
    ),
  idle: async (server) =>
    String(
      await until(
        () => fields(server, 'aof_rewrite_in_progress', 'aof_rewrite_scheduled', 'rdb_bgsave_in_progress'),
        (busy) => busy.join('') === '000',
      ),
    ),
} satisfies Readonly<Record<string, Step>>;

const COURSES: readonly string[] = [
  'on idle write off write on idle off rewrite idle write load on idle rewrite idle load',
  'slow on write off on fail begun write fast fail idle off',
  'slow save on write off on fast fail idle write rewrite idle load',
  'on idle slow rewrite fail write rewrite fail write rewrite off write fast on idle load',
  'slow rewrite on off rewrite fail fast rewrite idle on idle',
  'keep on idle rewrite idle slow rewrite fail fast rewrite idle off rewrite idle load drop load',
  'onInExec idle write rewriteInExec idle load',
];

const files = async (server: ServerProcess): Promise<string> => {
  const directory = join(server.directory, 'appendonlydir');
  const manifest = join(directory, 'appendonly.aof.manifest');
  const figures = await fields(
    server,
    'aof_enabled',
    'aof_last_bgrewrite_status',
    'aof_rewrites',
    'aof_rewrites_consecutive_failures',
  );
  return [
    ...(existsSync(directory) ? readdirSync(directory).sort() : []),
    existsSync(manifest) ? readFileSync(manifest, 'utf8') : 'no manifest',
    ...figures,
  ].join('\n');
};

describe('AOF files compared with redis-server', () =>
  requireRedis(() => {
    it.each(fewerInCi(COURSES, 2))('the AOF files match those of Redis after each of the steps: %s', (course) =>
      withServers(
        (['redis', 'faultline'] as const).map((kind) => startServerProcess(kind, ['--enable-debug-command', 'local'])),
        async (theirs, ours) => {
          if (theirs === undefined || ours === undefined) return;
          for (const server of [theirs, ours]) server.cli('DEBUG', 'POPULATE', '100');
          for (const name of course.split(' ')) {
            const step: Step = STEPS[name as keyof typeof STEPS];
            expect(await step(ours), name).toBe(await step(theirs));
            // Files are removed in the background.
            const found = await until(
              () => Promise.all([theirs, ours].map(files)),
              ([first, second]) => first === second,
            );
            expect(found[0], name).toBe(found[1]);
          }
        },
      ),
    );

    it.each(['redis', 'faultline'] as const)(
      'DEBUG LOADAOF makes a %s server without an AOF exit with status 1',
      (kind) =>
        withServers([startServerProcess(kind, ['--enable-debug-command', 'local'])], async (server) => {
          if (server === undefined) return;
          expect(() => server.cli('DEBUG', 'LOADAOF')).toThrow('Server closed the connection');
          expect(
            await until(
              () => Promise.resolve(server.exitStatus()),
              (how) => how !== null,
            ),
          ).toBe(1);
        }),
    );
  }));
