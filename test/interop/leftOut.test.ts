/**
 * Checks that the list "What is left out" in `docs/reference/server.md` is exactly what the engine lacks compared with
 * redis-server 7.0: server and sentinel commands, directives, DEBUG subcommands and INFO fields.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { MapReply, type Reply, Status } from '../../engine/protocol/reply.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerKind, type ServerProcess, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { type SentinelProcess, startSentinelProcess } from '../support/sentinelProcess.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];

/** Returns the names in backticks in one item of the list "What is left out". */
const listed = (point: string): readonly string[] => {
  const text = readFileSync(join(packageRoot(), 'docs/reference/server.md'), 'utf8');
  const section = /\n## What is left out\n([\s\S]*?)(?:\n##|$)/.exec(text)?.[1] ?? '';
  const line = section.split(/\n(?=- |\n)/).find((one) => one.trimStart().startsWith(`- ${point}:`));
  if (line === undefined) throw new Error(`the list has no point "${point}"`);
  return [...line.matchAll(/`([^`]+)`/g)].map(([, name]) => name as string).toSorted();
};

/** Returns the names of the commands and subcommands in a COMMAND reply. */
const commandNames = (rows: Reply): string[] =>
  (rows as readonly (readonly Reply[])[]).flatMap((row) => {
    const subcommands = Array.isArray(row[9]) ? (row[9] as readonly (readonly Reply[])[]) : [];
    return [String(row[0]), ...subcommands.map(([name]) => String(name))];
  });

/** Returns the names that redis-server has and the engine lacks. */
const missing = ([theirs, ours]: readonly (readonly string[])[]): readonly string[] => {
  const known = new Set(ours);
  return [...new Set(theirs)].filter((name) => !known.has(name)).toSorted();
};

const upper = (names: readonly string[]): readonly string[] =>
  names.map((name) => name.toUpperCase().replace('|', ' ')).toSorted();

describe("the manual's list of unsupported Redis features", () =>
  requireRedis(() => {
    let servers: readonly ServerProcess[] = [];
    let sentinels: readonly SentinelProcess[] = [];

    const ask = async (ports: readonly number[], ...words: readonly string[]): Promise<readonly Reply[]> =>
      Promise.all(
        ports.map(async (port) => {
          const client = await RawClient.open(port);
          const reply = await client.run(...words);
          client.close();
          return reply;
        }),
      );
    const askServers = (...words: readonly string[]): Promise<readonly Reply[]> =>
      ask(
        servers.map(({ port }) => port),
        ...words,
      );

    beforeAll(async () => {
      servers = await Promise.all(KINDS.map((kind) => startServerProcess(kind, ['--enable-debug-command', 'yes'])));
      sentinels = await Promise.all(KINDS.map((kind) => startSentinelProcess(kind, [])));
    });
    afterAll(async () => {
      await Promise.all([...servers, ...sentinels].map((one) => one.stop()));
      for (const sentinel of sentinels) sentinel.remove();
    });

    test('the manual lists exactly the Redis commands that the engine lacks', async () => {
      const names = (await askServers('COMMAND')).map(commandNames);
      expect(names[0]?.length).toBeGreaterThan(300);
      expect(upper(missing(names))).toEqual(listed('Commands'));
      expect(missing(names.toReversed())).toEqual([]);
    });

    test('a simulated sentinel supports every command that a real sentinel does', async () => {
      const names = (
        await ask(
          sentinels.map(({ port }) => port),
          'COMMAND',
        )
      ).map(commandNames);
      expect(names[0]?.length).toBeGreaterThan(40);
      expect(upper(missing(names))).toEqual([]);
    });

    test('the manual lists exactly the directives that the engine lacks', async () => {
      const names = (await askServers('CONFIG', 'GET', '*')).map((reply) =>
        reply instanceof MapReply
          ? reply.entries.map(([name]) => String(name))
          : (reply as readonly Reply[]).filter((_, index) => index % 2 === 0).map(String),
      );
      expect(names[0]?.length).toBeGreaterThan(150);
      expect(missing(names)).toEqual(listed('Directives'));
    });

    test('the manual lists exactly the DEBUG subcommands that the engine lacks', async () => {
      const names = (await askServers('DEBUG', 'HELP')).map((lines) =>
        (lines as readonly Reply[])
          .map((line) => /^([A-Z][A-Z-]+)/.exec(line instanceof Status ? line.text : String(line))?.[1])
          .filter((name) => name !== undefined),
      );
      expect(names[0]?.length).toBeGreaterThan(30);
      expect(missing(names)).toEqual(listed('Subcommands of DEBUG'));
    });

    test('the manual lists exactly the INFO fields that the engine lacks', async () => {
      const names = (await askServers('INFO', 'everything')).map((text) =>
        String(text)
          .split('\r\n')
          .map((line) => line.split(':')[0] ?? '')
          .filter(
            (name) =>
              name !== '' && !name.startsWith('#') && !/^(?:cmdstat|latency_percentiles_usec|errorstat)_/.test(name),
          ),
      );
      expect(names[0]?.length).toBeGreaterThan(120);
      expect(missing(names)).toEqual(listed('Lines of INFO'));
    });
  }));
