/**
 * Compares FUNCTION with redis-server 7.0 when no library is loaded. Also tests `redis-cli --cluster add-node`, which
 * copies functions to the new node, between the engine and Redis.
 *
 * @module-tag nightly
 */
import { execFile } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { startNode, untilServing, withNodes } from '../support/clusterNodes.ts';
import { type ServerKind, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { WireClient } from '../support/sentinelSides.ts';

const EMPTY_SET = '\n\0]\x9b\\@\x0f\x7f\xa2\xda';

const REQUESTS: readonly (readonly string[])[] = [
  ['LIST'],
  ['list', 'WITHCODE', 'LIBRARYNAME', 'x*'],
  ['LIST', 'bla'],
  ['LIST', 'LIBRARYNAME'],
  ['LIST', 'WITHCODE', 'WITHCODE'],
  ['LIST', 'LIBRARYNAME', 'a', 'LIBRARYNAME', 'b'],
  ['DUMP'],
  ['DUMP', 'x'],
  ['STATS'],
  ['FLUSH'],
  ['FLUSH', 'ASYNC'],
  ['FLUSH', 'sync'],
  ['FLUSH', 'bla'],
  ['FLUSH', 'SYNC', 'x'],
  ['DELETE', 'x'],
  ['DELETE'],
  ['KILL'],
  ['bla'],
  ['RESTORE', EMPTY_SET],
  ['RESTORE', EMPTY_SET, 'FLUSH'],
  ['RESTORE', EMPTY_SET, 'append'],
  ['RESTORE', EMPTY_SET, 'REPLACE'],
  ['RESTORE', EMPTY_SET, 'bla'],
  ['RESTORE', EMPTY_SET, 'FLUSH', 'x'],
  ['RESTORE', 'abc'],
  ['RESTORE', `${EMPTY_SET.slice(0, -1)}x`],
  ['RESTORE'],
];

const answers = async (kind: ServerKind): Promise<readonly string[]> => {
  const server = await startServerProcess(kind, []);
  try {
    const got: string[] = [];
    for (const protocol of ['2', '3']) {
      const client = await WireClient.open(server.port);
      await client.ask(['HELLO', protocol]);
      for (const words of REQUESTS) got.push(`${words.join(' ')}: ${await client.ask(['FUNCTION', ...words])}`);
      client.close();
    }
    const persistence = server.cli('INFO', 'persistence');
    got.push(/rdb_changes_since_last_save:[0-9]+/.exec(persistence)?.[0] ?? persistence);
    return got;
  } finally {
    await server.stop();
  }
};

const addNode = (added: number, entry: number): Promise<string> =>
  new Promise((resolve, reject) => {
    execFile(
      'redis-cli',
      ['--cluster', 'add-node', `127.0.0.1:${added}`, `127.0.0.1:${entry}`],
      (failure, said, complaints) => {
        if (failure === null) resolve(said);
        else reject(new Error(`${failure.message}\n${said}\n${complaints}`));
      },
    );
  });

describe('FUNCTION with no libraries loaded', () =>
  requireRedis(() => {
    it('FUNCTION replies match redis-server byte for byte when no library is loaded', async () => {
      expect(await answers('faultline')).toEqual(await answers('redis'));
    });

    it.each([
      ['redis', 'faultline'],
      ['faultline', 'redis'],
    ] as const)(
      'redis-cli --cluster add-node copies functions from a %s node to a new %s node',
      async (kind, other) => {
        await withNodes([kind], async ([entry]) => {
          if (entry === undefined) throw new Error('no node');
          entry.cli('CLUSTER', 'ADDSLOTSRANGE', '0', '16383');
          await untilServing([entry], 1);
          const added = await startNode(other);
          try {
            const said = await addNode(added.port, entry.port);
            expect(said).toContain('Send FUNCTION RESTORE');
            expect(said).toContain('[OK] New node added correctly.');
            expect(said).not.toMatch(/\[ERR\]|ERR /);
            await untilServing([entry, added], 2);
          } finally {
            await added.stop();
          }
        });
      },
    );
  }));
