/**
 * Compares with real Valkey the errors that contain the server's name: during a busy script, after a failed save and
 * while loading.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ErrorReply } from '../../engine/protocol/reply.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireVersions } from '../support/versionPrograms.ts';
import { until } from '../support/serverState.ts';

const OPTIONS: readonly string[] = [
  '--enable-protected-configs',
  'yes',
  '--busy-reply-threshold',
  '1',
  '--save',
  '3600',
  '1',
  '--key-load-delay',
  '20000',
  '--loading-process-events-interval-bytes',
  '1024',
];

const errorsOf = async ({ port, directory }: ServerProcess, primary: ServerProcess): Promise<readonly string[]> => {
  const [client, other] = [await RawClient.open(port), await RawClient.open(port)];
  const answer = async (...words: readonly string[]): Promise<string> => {
    const reply = await client.run(...words);
    return reply instanceof ErrorReply ? reply.text : '';
  };
  const refused = (...words: readonly string[]): Promise<string> =>
    until(
      () => answer(...words),
      (text) => text !== '',
    );
  const errors: string[] = [];
  const script = other.run('EVAL', 'while true do end', '0');
  errors.push(await refused('PING'), await answer('FUNCTION', 'KILL'));
  await client.run('SCRIPT', 'KILL');
  await script;
  // Make BGSAVE fail: the RDB file cannot replace a directory of the same name.
  mkdirSync(join(directory, 'taken'));
  await client.run('CONFIG', 'SET', 'dbfilename', 'taken');
  await client.run('BGSAVE');
  errors.push(await refused('SET', 'k', 'v'), await answer('EVAL', '#!lua\nreturn 1', '0'));
  await client.run('CONFIG', 'SET', 'dbfilename', 'dump.rdb', 'stop-writes-on-bgsave-error', 'no');
  await client.run('REPLICAOF', '127.0.0.1', String(primary.port));
  errors.push(await refused('PING'), await answer('CONFIG', 'SET', 'dir', '/'));
  client.close();
  other.close();
  return errors;
};

requireVersions(() =>
  test.each(['valkey-8', 'valkey-9'] as const)(
    'error replies contain the name Valkey in the same cases as on a real %s',
    async (version) => {
      const kinds = [
        startServerProcess('redis', ['--repl-diskless-sync', 'no', '--enable-debug-command', 'yes']),
        startServerProcess(`real ${version}`, OPTIONS),
        startServerProcess(`our ${version}`, OPTIONS),
      ];
      await withServers(kinds, async (primary, ...servers) => {
        primary?.cli('DEBUG', 'POPULATE', '500', 'key', '500');
        const [theirs, ours] = await Promise.all(servers.map((server) => errorsOf(server, primary as ServerProcess)));
        expect(ours).toEqual(theirs);
        expect(ours?.filter((text) => text.includes(' Valkey is '))).toHaveLength(6);
      });
    },
  ),
);
