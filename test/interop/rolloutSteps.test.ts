/** What `check` says about rolling out its fixes, confirmed on real servers. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { type ServerKind, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { startSentinelProcess } from '../support/sentinelProcess.ts';

const KEYS = 1000;

/** The number of keys after a server with snapshots is restarted with the AOF enabled. */
const keysAfterRollout = async (kind: ServerKind, isPrepared: boolean): Promise<number> => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-rollout-'));
  const start = (...more: readonly string[]) =>
    startServerProcess(kind, ['--save', '60 1', ...more], [], [], null, directory);
  let keys = Number.NaN;
  try {
    await withServers([start()], async (old) => {
      old.cli('MSET', ...Array.from({ length: KEYS }, (_, index) => [`key:${index}`, 'value']).flat());
      if (isPrepared) {
        old.cli('CONFIG', 'SET', 'appendonly', 'yes');
        const wanted = [
          'aof_enabled:1',
          'aof_rewrite_in_progress:0',
          'aof_rewrite_scheduled:0',
          'aof_last_bgrewrite_status:ok',
        ];
        await eventually(
          () => old.cli('INFO', 'persistence'),
          (info) => wanted.every((field) => info.includes(field)),
        );
      }
      expect(await old.stop('SIGTERM')).toBe(0);
    });
    await withServers([start('--appendonly', 'yes')], async (fresh) => {
      keys = Number(
        await eventually(
          () => fresh.cli('DBSIZE'),
          (reply) => /^\d+$/.test(reply),
        ),
      );
    });
    return keys;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
};

describe('rollouts on real servers', () =>
  requireRedis(() => {
    test.each(['redis', 'faultline'] as const)(
      '%s: enabling the AOF by a restart loses all keys, unless CONFIG SET came first',
      async (kind) => {
        expect(await keysAfterRollout(kind, false)).toBe(0);
        expect(await keysAfterRollout(kind, true)).toBe(KEYS);
      },
    );

    test('a server without a password accepts a login as the default user', () =>
      withServers([startServerProcess('redis')], (server) => {
        expect(server.cli('AUTH', 'default', 'new-password')).toBe('OK');
        expect(server.cli('AUTH', 'new-password')).toMatch(/^ERR/);
        return Promise.resolve();
      }));

    test('a failover after CLIENT PAUSE WRITE keeps every write that the old primary acknowledged', () =>
      withServers(
        [startServerProcess('redis', ['--repl-diskless-sync-delay', '0']), startServerProcess('redis')],
        async (primary, replica) => {
          replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
          await eventually(
            () => replica.cli('INFO', 'replication'),
            (info) => info.includes('master_link_status:up'),
          );
          const sentinel = await startSentinelProcess('redis', [`sentinel monitor shop 127.0.0.1 ${primary.port} 1`]);
          const writer = new Redis(primary.port, '127.0.0.1', { retryStrategy: () => null }).on(
            'error',
            () => undefined,
          );
          let acknowledged = 0;
          const writing = (async () => {
            for (;;) acknowledged = await writer.incr('counter');
          })().catch(() => undefined);
          try {
            await eventually(
              () => sentinel.cli('SENTINEL', 'REPLICAS', 'shop'),
              (reply) => /master-link-status\nok/.test(reply) && acknowledged > 0,
            );
            // After a diskless sync the stream begins only with the replica's first ACK, up to a second after its link is up.
            await eventually(
              () => replica.cli('GET', 'counter'),
              (counter) => Number(counter) > 0,
            );
            primary.cli('CLIENT', 'PAUSE', '60000', 'WRITE');
            await eventually(
              () => sentinel.cli('SENTINEL', 'FAILOVER', 'shop'),
              (reply) => reply === 'OK',
            );
            await eventually(
              () => sentinel.cli('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'shop'),
              (reply) => reply.endsWith(String(replica.port)),
            );
            expect(await primary.stop('SIGTERM')).toBe(0);
            await writing;
            expect(Number(replica.cli('GET', 'counter'))).toBe(acknowledged);
          } finally {
            writer.disconnect();
            await sentinel.stop();
            sentinel.remove();
          }
        },
      ));
  }));
