/**
 * Tests snapshots and AOFs written during random writes. redis-check-rdb and redis-check-aof must accept them, and the
 * engine and redis-server must load each other's files with the same digest.
 *
 * @module-tag nightly
 */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type ServerKind, type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SEED } from '../support/seed.ts';
import { Load } from '../support/load.ts';
import { runsOf } from '../support/randomCommands.ts';
import { count, digest, fields, until, untilKeysExpired } from '../support/serverState.ts';

/** The number of snapshots and AOF rewrites in each test. */
const ROUNDS = runsOf(4);
const TEST_MS = 60_000 + ROUNDS * 10_000;
const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
const FORMS: readonly (readonly string[])[] = [
  ['--aof-use-rdb-preamble', 'yes', '--aof-timestamp-enabled', 'no'],
  ['--aof-use-rdb-preamble', 'no', '--aof-timestamp-enabled', 'yes'],
];

const withDirectory = async (use: (directory: string) => Promise<void>): Promise<void> => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-files-'));
  await use(directory.path);
};

const start = (kind: ServerKind, directory: string, ...directives: readonly string[]): Promise<ServerProcess> =>
  startServerProcess(kind, ['--dir', directory, '--enable-debug-command', 'local', ...directives]);

/** Runs a checker on the file. Returns `sound` if the checker accepts it, or else the checker's output. */
const verdict = (program: string, file: string): string => {
  const { status, stdout, stderr } = spawnSync(program, [file], { encoding: 'latin1' });
  return status === 0 ? 'sound' : `${stdout}${stderr}`;
};

const checkRdb = (directory: string): string => verdict('redis-check-rdb', join(directory, 'dump.rdb'));
const checkAof = (directory: string): string =>
  verdict('redis-check-aof', join(directory, 'appendonlydir/appendonly.aof.manifest'));

const ask = async (server: ServerProcess, name: 'BGSAVE' | 'BGREWRITEAOF'): Promise<void> => {
  const [running, status, done] =
    name === 'BGSAVE'
      ? ['rdb_bgsave_in_progress', 'rdb_last_bgsave_status', 'rdb_saves']
      : ['aof_rewrite_in_progress', 'aof_last_bgrewrite_status', 'aof_rewrites'];
  const before = await count(server, done as string);
  server.cli(name);
  const answer = await until(
    () => fields(server, running as string, status as string, done as string),
    ([isRunning, , saves]) => isRunning === '0' && Number(saves) > before,
  );
  expect(answer[1], name).toBe('ok');
};

/** Starts a server of the given kind on the directory, and returns the digest of the data that it loaded. */
const loadedBy = async (kind: ServerKind, directory: string, appends: 'yes' | 'no'): Promise<string> => {
  let found = '';
  await withServers([start(kind, directory, '--appendonly', appends)], async (server) => {
    if (server !== undefined) found = await digest(server);
  });
  return found;
};

describe('files written under load', () =>
  requireRedis(() => {
    for (const kind of KINDS) {
      const other: ServerKind = kind === 'redis' ? 'faultline' : 'redis';
      it.each(FORMS)(
        `files that ${kind} writes under load are valid and load in ${other}, with %s %s %s %s`,
        (...form) =>
          withDirectory(async (directory) => {
            const because = `FAULTLINE_INTEROP_SEED=${SEED}`;
            let expected = '';
            await withServers([start(kind, directory, '--appendonly', 'yes', ...form)], async (server) => {
              if (server === undefined) return;
              const load = new Load(server.port, SEED);
              try {
                for (let round = 0; round < ROUNDS; round++) {
                  await ask(server, 'BGSAVE');
                  expect(checkRdb(directory), because).toBe('sound');
                  await ask(server, 'BGREWRITEAOF');
                }
              } finally {
                await load.stop();
              }
              expect(load.answered, because).toBeGreaterThan(500);
              await untilKeysExpired(server);
              expected = await digest(server);
              expect(server.cli('SAVE')).toBe('OK');
              await server.stop('SIGTERM');
            });
            expect(checkRdb(directory), because).toBe('sound');
            expect(checkAof(directory), because).toBe('sound');
            expect(await loadedBy(other, directory, 'no'), `${because}: the snapshot`).toBe(expected);
            expect(await loadedBy(other, directory, 'yes'), `${because}: the append-only file`).toBe(expected);
            expect(checkAof(directory), `${because}: after ${other} had it`).toBe('sound');
            expect(await loadedBy(kind, directory, 'yes'), `${because}: back again`).toBe(expected);
          }),
        TEST_MS,
      );
    }
  }));
