/**
 * Checks that the engine supports every command and option in the COMMAND DOCS of each real version, except those that
 * docs/reference/versions.md lists.
 */
import { expect, test } from 'vitest';
import { encodeReply } from '../../engine/protocol/encode.ts';
import { ErrorReply, type Reply } from '../../engine/protocol/reply.ts';
import { type DocumentedCall, documentedCalls } from '../support/documentedCommands.ts';
import { RawClient } from '../support/rawClient.ts';
import { startServerProcess } from '../support/redisServer.ts';
import { unsupportedCommands } from '../support/unsupportedCommands.ts';
import { availableVersions, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

/** Commands that would stop or block the server, or make it open a connection. Only their existence is compared. */
const NOT_SENT =
  /^(?:SHUTDOWN|MIGRATE|REPLICAOF|SLAVEOF|FAILOVER|P?SYNC|REPLCONF|MONITOR|DEBUG|CLIENT REPLY|CLUSTER)\b/;

const KEYS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  string: [['SET', 'k', '1']],
  bitmap: [['SET', 'k', '1']],
  generic: [['RPUSH', 'k', '1']],
  server: [['SET', 'k', '1']],
  list: [['RPUSH', 'k', '1']],
  set: [['SADD', 'k', '1']],
  hash: [['HSET', 'k', '1', '1']],
  'sorted-set': [['ZADD', 'k', '1', '1']],
  geo: [['GEOADD', 'k', '1', '1', '1']],
  stream: [
    ['XADD', 'k', '1', '1', '1'],
    ['XGROUP', 'CREATE', 'k', '1', '0'],
  ],
};

const errorOf = (reply: Reply): string | null => (reply instanceof ErrorReply ? reply.text : null);

/** Returns the server's error for the call, or null if the server accepts the call. */
const refusalOf = async (port: number, { command, group, words }: DocumentedCall): Promise<string | null> => {
  const client = await RawClient.open(port);
  try {
    if (NOT_SENT.test(command)) {
      const [info] = (await client.run('COMMAND', 'INFO', command.replace(' ', '|'))) as readonly Reply[];
      return info === null ? 'unknown command' : null;
    }
    for (const line of [['FLUSHALL'], ...(KEYS[group] ?? [])]) await client.run(...line);
    // A save that an earlier call began may still be running.
    const error = errorOf(await client.run(...words));
    return /in progress|child process/.test(error ?? '') ? null : error;
  } finally {
    client.close();
  }
};

/** Returns the RESP3 form of an INCREX reply, and the fragmentation fields of MEMORY STATS that monitoring reads. */
const laterReplies = async (port: number): Promise<readonly unknown[]> => {
  const client = await RawClient.open(port);
  await client.run('HELLO', '3');
  const sum: Reply = await client.run('INCREX', 'f', 'BYFLOAT', '0.25');
  const stats: Reply = await client.run('MEMORY', 'STATS');
  client.close();
  return [errorOf(sum) === null && encodeReply(sum, 3), encodeReply(stats, 3).match(/[\w.-]*fragmentation\S*/g)];
};

const VERSIONS = [
  'redis-8.8',
  'valkey-9',
  'redis-7.0',
  'redis-7.2',
  'redis-7.4',
  'redis-8.2',
  'valkey-8',
  'valkey-8.1',
] as const;

requireVersions(() =>
  test.each(fewerInCi(availableVersions(VERSIONS)))(
    'the engine accepts every documented command of %s, except those listed as unsupported',
    async (version) => {
      const [real, ours] = await Promise.all([
        startServerProcess(`real ${version}`),
        startServerProcess(`our ${version}`),
      ]);
      try {
        const client = await RawClient.open(real.port);
        const calls = documentedCalls(await client.run('COMMAND', 'DOCS'));
        client.close();
        const missing = new Set<string>();
        for (const call of calls) {
          const [theirs, own] = await Promise.all([refusalOf(real.port, call), refusalOf(ours.port, call)]);
          const isUnknown = /unknown (?:sub)?command|Modules are not/i.test(own ?? '');
          if (isUnknown) missing.add(call.command);
          else if (own !== null && own !== theirs && (theirs === null || /syntax|not supported/.test(own)))
            missing.add(call.name);
        }
        const [theirs, own] = await Promise.all([real, ours].map(({ port }) => laterReplies(port)));
        expect(own).toEqual(theirs);
        expect(calls.length).toBeGreaterThan(600);
        expect([...missing].sort()).toEqual([...unsupportedCommands(version)].sort());
      } finally {
        await Promise.all([real.stop(), ours.stop()]);
      }
    },
  ),
);
