/**
 * Tests replicas that receive a complete snapshot but cannot use it. Their old data is flushed anyway, and an RDB file
 * of a newer format stays on disk.
 */
import { mkdirSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  type ServerKind,
  type ServerProcess,
  eventually,
  startServerProcess,
  withServers,
} from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

const REFUSED = /Failed trying to [^:]*/;

requireRedis(() =>
  it.each<ServerKind>(['redis', 'faultline'])(
    'a %s replica loses its old data even if it cannot rename the received snapshot',
    (kind) =>
      withServers(
        [startServerProcess('redis', ['--repl-diskless-sync-delay', '0']), startServerProcess(kind)],
        async (primary, replica) => {
          if (primary === undefined || replica === undefined) return;
          // Make the rename fail: the RDB file cannot replace a directory of the same name.
          mkdirSync(join(replica.directory, 'dump.rdb', 'inside'), { recursive: true });
          replica.cli('SET', 'old', 'data');
          replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
          const log = await eventually(replica.log, (text) => REFUSED.test(text));
          expect(REFUSED.exec(log)?.[0]).toBe(
            'Failed trying to rename the temp DB into dump.rdb in MASTER <-> REPLICA synchronization',
          );
          const steps = ['Flushing old data', 'Loading DB in memory', 'Failed trying to rename'].map((step) =>
            log.indexOf(step),
          );
          expect(steps).toEqual(steps.toSorted((left, right) => left - right));
          expect(replica.cli('REPLICAOF', 'NO', 'ONE')).toBe('OK');
          expect(replica.cli('DBSIZE')).toBe('0');
        },
      ),
  ),
);

requireVersions(() =>
  it.each<VersionedKind>(['real redis-7.2', 'our redis-7.2'])(
    '%s fails to restart after receiving the snapshot of a newer primary',
    async (kind) => {
      using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-newer-'));
      await withServers(
        [startServerProcess('real redis-8.8', ['--repl-diskless-sync-delay', '0'])],
        async (primary) => {
          const start = (): Promise<ServerProcess> =>
            startServerProcess(kind, ['--replicaof', '127.0.0.1', String(primary?.port)], [], [], null, directory.path);
          const replica = await start();
          await eventually(replica.log, (text) =>
            text.includes('Failed trying to load the MASTER synchronization DB from disk'),
          );
          await replica.stop();
          await expect(start()).rejects.toThrow(/exited with status 1\n[^]*Can't handle RDB format version 14/);
        },
      );
    },
  ),
);
