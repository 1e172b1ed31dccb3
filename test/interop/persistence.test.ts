/** Tests saving, loading and shutdown on a real server and on the engine. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import { type ServerKind, type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { RawClient } from '../support/rawClient.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { count, fields, until, untilLinked } from '../support/serverState.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];

const hasSnapshot = ({ directory }: ServerProcess): boolean => existsSync(join(directory, 'dump.rdb'));

describe('persistence on redis-server and on the engine', () =>
  requireRedis(() => {
    it.each(KINDS)(
      'rdb-del-sync-files makes %s remove the RDB file of a full sync if persistence is off',
      async (kind) => {
        const options = ['--rdb-del-sync-files', 'yes', '--repl-diskless-sync', 'no'];
        await withServers([startServerProcess(kind, options)], async (primary) => {
          if (primary === undefined) return;
          primary.cli('SET', 'key', 'value');
          const replicaof = ['--replicaof', '127.0.0.1', String(primary.port)];
          const replicas = [
            startServerProcess(kind, [...options, ...replicaof]),
            startServerProcess(kind, [...options, ...replicaof, '--save', '900 1']),
          ];
          await withServers(replicas, async (forgetful, saving) => {
            if (forgetful === undefined || saving === undefined) return;
            await Promise.all([untilLinked(forgetful), untilLinked(saving)]);
            await until(
              () => Promise.resolve(hasSnapshot(primary)),
              (has) => !has,
            );
            expect([forgetful, saving].map(hasSnapshot)).toEqual([false, true]);
            // A file written by an explicit SAVE is not removed.
            primary.cli('SAVE');
            expect(primary.log()).toContain(
              'Removing the RDB file used to feed replicas in a persistence-less instance',
            );
            expect(forgetful.log()).toContain(
              'Removing the RDB file obtained from the master. This replica has persistence disabled',
            );
          });
          expect(hasSnapshot(primary)).toBe(true);
        });
      },
    );

    it.each(KINDS.flatMap((kind) => ['', '900 1'].map((points) => [kind, points] as const)))(
      'FLUSHALL aborts BGSAVE, and writes an empty RDB file only with save points (%s, save "%s")',
      async (kind, points) => {
        await withServers(
          [
            startServerProcess(kind, [
              '--save',
              points,
              '--rdb-key-save-delay',
              '5000',
              '--enable-debug-command',
              'local',
            ]),
          ],
          async (server) => {
            if (server === undefined) return;
            server.cli('DEBUG', 'POPULATE', '1000');
            server.cli('BGSAVE');
            expect(server.cli('FLUSHALL')).toBe('OK');
            expect(hasSnapshot(server)).toBe(points !== '');
            await until(
              () => count(server, 'rdb_bgsave_in_progress'),
              (runs) => runs === 0,
            );
            expect(await fields(server, 'rdb_last_bgsave_status', 'rdb_changes_since_last_save', 'rdb_saves')).toEqual([
              'ok',
              points === '' ? '1000' : '0',
              '1',
            ]);
            expect(server.log()).toContain('Background saving terminated by signal 10');
            expect(readdirSync(server.directory).filter((name) => name.endsWith('.rdb'))).toEqual(
              points === '' ? [] : ['dump.rdb'],
            );
            server.cli('SET', 'key', 'value');
            if (points !== '') expect(server.cli('DEBUG', 'RELOAD', 'NOSAVE')).toBe('OK');
            expect(server.cli('DBSIZE')).toBe(points === '' ? '1' : '0');
          },
        );
      },
    );

    it.each(KINDS)('SAVE on %s blocks until it has finished, also during an AOF rewrite', async (kind) => {
      await withServers(
        [startServerProcess(kind, ['--rdb-key-save-delay', '2000', '--enable-debug-command', 'local'])],
        async (server) => {
          if (server === undefined) return;
          server.cli('DEBUG', 'POPULATE', '300');
          server.cli('BGREWRITEAOF');
          const from = performance.now();
          expect(server.cli('SAVE')).toBe('OK');
          expect(performance.now() - from).toBeGreaterThan(590);
          await until(
            () => count(server, 'aof_rewrite_in_progress'),
            (runs) => runs === 0,
          );
          expect(await fields(server, 'aof_last_bgrewrite_status', 'rdb_saves')).toEqual(['ok', '1']);
          server.cli('DEBUG', 'RELOAD', 'NOSAVE');
          expect(server.cli('DBSIZE')).toBe('300');
        },
      );
    });

    it.each(KINDS)('SHUTDOWN on %s sends REPLCONF GETACK, and exits once the replica is in sync', async (kind) => {
      const options = ['--repl-diskless-sync-delay', '0', '--repl-ping-replica-period', '1000'];
      await withServers([startServerProcess(kind, options)], async (primary) => {
        if (primary === undefined) return;
        await withServers(
          [startServerProcess('redis', [...options, '--replicaof', '127.0.0.1', String(primary.port)])],
          async (replica) => {
            if (replica === undefined) return;
            await untilLinked(replica);
            const write = ['SET', 'key', 'value'];
            primary.cli(...write);
            const before = await until(
              () => count(replica, 'master_repl_offset'),
              (offset) => offset > 0,
            );
            const client = await RawClient.open(primary.port);
            void client.run(...write);
            void client.run('SHUTDOWN');
            await until(
              () => Promise.resolve(primary.exitStatus()),
              (how) => how !== null,
            );
            client.close();
            const sent = [write, ['REPLCONF', 'GETACK', '*']].map(
              (words) => encodeCommand(words.map((word) => bytes(word))).length,
            );
            await until(
              () => count(replica, 'master_repl_offset'),
              (offset) => offset === before + (sent[0] ?? 0) + (sent[1] ?? 0),
            );
            expect(primary.log()).toContain('1 of 1 replicas are in sync when shutting down.');
          },
        );
      });
    });
  }));
