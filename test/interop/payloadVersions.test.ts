/** Tests DUMP, RESTORE and MIGRATE across versions. The engine must accept the same payloads as the real servers. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ErrorReply, type Reply } from '../../engine/protocol/reply.ts';
import type { VersionName } from '../../engine/versions.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, startServerProcess } from '../support/redisServer.ts';
import { REAL_VERSIONS, type VersionedKind, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

const KINDS: readonly VersionedKind[] = REAL_VERSIONS.flatMap((version): readonly VersionedKind[] => [
  `real ${version}`,
  `our ${version}`,
]);
const VALUES: readonly (readonly string[])[] = [
  ['SET', 'text', 'x'],
  ['RPUSH', 'list', 'a', '1', 'b'],
  ['SADD', 'numbers', '1', '2'],
  ['SADD', 'words', 'a', 'b'],
  ['HSET', 'hash', 'f', 'v'],
  ['ZADD', 'zset', '1', 'a'],
  ['XADD', 'stream', '1-1', 'f', 'v'],
];
const textOf = (reply: Reply): string => (reply instanceof ErrorReply ? reply.text : 'taken');

requireVersions(() =>
  describe('DUMP payloads across versions', () => {
    const servers = new Map<VersionedKind, ServerProcess>();
    const clients = new Map<VersionedKind, RawClient>();
    const run = (kind: VersionedKind, ...words: readonly string[]): Promise<Reply> =>
      (clients.get(kind) as RawClient).run(...words);

    beforeAll(async () => {
      for (const kind of KINDS) {
        servers.set(kind, await startServerProcess(kind));
        clients.set(kind, await RawClient.open((servers.get(kind) as ServerProcess).port));
        for (const value of VALUES) await run(kind, ...value);
      }
    });
    afterAll(async () => {
      for (const client of clients.values()) client.close();
      await Promise.all([...servers.values()].map((server) => server.stop()));
    });

    /** Runs `command` for each key of each source server, and returns whether each value was accepted or its error. */
    const takes = async (
      writers: readonly VersionedKind[],
      command: (writer: VersionedKind, key: string) => Promise<Reply>,
    ): Promise<readonly string[]> => {
      const answers: string[] = [];
      for (const writer of writers)
        for (const [, key = ''] of VALUES) answers.push(`${writer} ${key}: ${textOf(await command(writer, key))}`);
      return answers;
    };

    test.each(fewerInCi(REAL_VERSIONS, { every: 3 }))(
      'RESTORE accepts the same payloads in the engine as in a real %s',
      async (version: VersionName) => {
        const restoredBy = (reader: VersionedKind): Promise<readonly string[]> =>
          takes(KINDS, async (writer, key) =>
            run(reader, 'RESTORE', `${key}:restored`, '0', String(await run(writer, 'DUMP', key)), 'REPLACE'),
          );
        const theirs = await restoredBy(`real ${version}`);
        expect(await restoredBy(`our ${version}`)).toEqual(theirs);
        expect(theirs.some((answer) => answer.endsWith('taken'))).toBe(true);
      },
    );

    test.each(fewerInCi(REAL_VERSIONS, { every: 3 }))(
      'MIGRATE from other versions gives the same results for a simulated and a real %s target',
      async (version: VersionName) => {
        // A server cannot migrate a key to itself.
        const others = KINDS.filter((kind) => !kind.endsWith(version));
        const movedTo = (reader: VersionedKind): Promise<readonly string[]> =>
          takes(others, (writer, key) =>
            run(writer, 'MIGRATE', '127.0.0.1', String(servers.get(reader)?.port), key, '1', '5000', 'COPY', 'REPLACE'),
          );
        expect(await movedTo(`our ${version}`)).toEqual(await movedTo(`real ${version}`));
      },
    );
  }),
);
