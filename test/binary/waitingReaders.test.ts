/**
 * Tests clients that are blocked in XREAD on a replica during a full sync. The engine is compared with Redis 7.0 and
 * Valkey 8, which behave differently.
 */
import { expect, test } from 'vitest';
import { encodeReply } from '../../engine/protocol/encode.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';
import { count, until, untilInSync } from '../support/serverState.ts';
import { simulateEachTest } from '../support/machine/simulatedTest.ts';

const DIRECTIVES: readonly string[] = ['--repl-diskless-sync-delay', '0', '--enable-debug-command', 'local'];

/** Returns the replies to two blocked readers: one of a new stream, and one of a stream that predates the sync. */
const told = async (kind: VersionedKind): Promise<readonly string[]> => {
  const answers: string[] = [];
  await withServers(
    [startServerProcess(kind, DIRECTIVES), startServerProcess(kind, DIRECTIVES)],
    async (...servers) => {
      const [primary, replica] = servers as [ServerProcess, ServerProcess];
      replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
      primary.cli('XADD', 'known', '1-1', 'f', 'v');
      await until(
        () => count(replica, 'master_repl_offset'),
        (offset) => offset > 0,
      );
      await untilInSync(primary, [replica]);
      const [first, second, writer] = [
        await RawClient.open(replica.port),
        await RawClient.open(replica.port),
        await RawClient.open(primary.port),
      ];
      const known = first.run('XREAD', 'BLOCK', '0', 'STREAMS', 'known', '$');
      const fresh = second.run('XREAD', 'BLOCK', '0', 'STREAMS', 'fresh', '0');
      await until(
        () => count(replica, 'blocked_clients'),
        (clients) => clients === 2,
      );
      const syncs = await count(primary, 'sync_full');
      await writer.run('MULTI');
      for (const words of [
        ['DEBUG', 'CHANGE-REPL-ID'],
        ['CLIENT', 'KILL', 'TYPE', 'replica'],
        ['XADD', 'known', '2-1', 'f', 'v'],
        ['XADD', 'fresh', '2-1', 'f', 'v'],
      ])
        await writer.run(...words);
      await writer.run('EXEC');
      await until(
        () => count(primary, 'sync_full'),
        (now) => now > syncs,
      );
      await untilInSync(primary, [replica]);
      for (const [key, answer] of [
        ['fresh', fresh],
        ['known', known],
      ] as const) {
        await writer.run('XADD', key, '3-1', 'f', 'v');
        answers.push(encodeReply(await answer, 2));
      }
      for (const client of [first, second, writer]) client.close();
    },
  );
  return answers;
};

simulateEachTest();

requireVersions(() =>
  test.each([
    ['redis-7.0', false],
    ['valkey-8', true],
  ] as const)(
    'clients blocked in XREAD during a full sync get the same replies as on a real %s replica',
    async (version, waits) => {
      const [theirs, ours] = [await told(`real ${version}`), await told(`our ${version}`)];
      expect(ours).toEqual(theirs);
      expect(ours[1]?.includes('3-1')).toBe(waits);
    },
  ),
);
