/**
 * Tests files written by servers and sentinels of earlier builds. This build must load them and give the same replies,
 * and redis-server must load what this build then writes. Ports in the files are replaced with free ports.
 */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { freeNodePort, startNode } from '../support/clusterNodes.ts';
import { type ServerKind, type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { fields } from '../support/sentinelDeployment.ts';
import { startSentinelProcess } from '../support/sentinelProcess.ts';
import { repliesTo, rewriteAof } from '../compat/dataSet.ts';
import { CORPUS, GENERATIONS } from '../compat/generations.ts';

const BUS_OFFSET = 10_000;
const directories: string[] = [];

/** Copies `source` to a new temporary directory, and returns its path. */
const copyOf = (source: string): string => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-compat-'));
  directories.push(directory);
  cpSync(source, directory, { recursive: true });
  return directory;
};

/** Replaces the ports in a file with free ports, so that the server cannot accidentally reach another process. */
const withFreePorts = async (text: string): Promise<string> => {
  let changed = text;
  for (const port of new Set([...text.matchAll(/\b70\d\d\b/g)].map(([found]) => Number(found)))) {
    const free = await freeNodePort();
    changed = changed
      .replace(new RegExp(`\\b${port + BUS_OFFSET}\\b`, 'g'), String(free + BUS_OFFSET))
      .replace(new RegExp(`\\b${port}\\b`, 'g'), String(free));
  }
  return changed;
};

describe.each(GENERATIONS.filter((generation) => existsSync(join(CORPUS, generation, 'data'))))(
  'data files written by %s',
  (generation) =>
    requireRedis(() => {
      const data = join(CORPUS, generation, 'data');
      const read = (file: string): string => readFileSync(join(data, file), 'latin1');

      afterAll(() => {
        for (const directory of directories.splice(0)) rmSync(directory, { recursive: true });
      });

      test.concurrent.each<[string, string, (server: ServerProcess) => Promise<unknown>]>([
        ['snapshot', 'no', async (server) => server.cli('SAVE')],
        ['append-only', 'yes', rewriteAof],
        ['append-only-text', 'yes', async () => {}],
      ])(
        "the simulated server and real Redis both load every key from an older release's %s files",
        async (name, appendonly, rewrite) => {
          const directory = copyOf(join(data, name));
          for (const kind of ['faultline', 'redis'] satisfies ServerKind[]) {
            await withServers(
              [startServerProcess(kind, ['--appendonly', appendonly], [], [], null, directory)],
              async (server) => {
                expect(repliesTo(server.port, read('asked.redis'))).toBe(read('answers.txt'));
                await rewrite(server);
              },
            );
          }
        },
      );

      test.concurrent('a redis.conf and an ACL file written by an earlier build load with the same settings', async () => {
        const directory = copyOf(join(data, 'configuration'));
        await withServers(
          [startServerProcess('faultline', [], [], [join(directory, 'redis.conf')], null, directory)],
          async (server) => {
            const settings = fields(
              server.cli(
                'CONFIG',
                'GET',
                'maxclients',
                'replica-priority',
                'maxmemory',
                'maxmemory-policy',
                'masterauth',
                'repl-backlog-size',
                'client-output-buffer-limit',
                'notify-keyspace-events',
                'latency-tracking-info-percentiles',
              ),
            );
            expect(Object.fromEntries(settings)).toEqual({
              maxclients: '500',
              'replica-priority': '50',
              maxmemory: '104857600',
              'maxmemory-policy': 'allkeys-lru',
              masterauth: 'two words',
              'repl-backlog-size': '2097152',
              'client-output-buffer-limit': 'normal 0 0 0 slave 67108864 16777216 30 pubsub 33554432 8388608 60',
              'notify-keyspace-events': 'xK',
              'latency-tracking-info-percentiles': '50 99',
            });
            expect(server.cli('ACL', 'LIST').split('\n')).toEqual(
              read('configuration/users.acl').trimEnd().split('\n'),
            );
            expect(server.cli('--user', 'reader', '--pass', 'secret', '--no-auth-warning', 'SET', 'tmp:1', 'x')).toBe(
              'OK',
            );
          },
        );
      });

      test.concurrent('a sentinel restores its state from a configuration file written by an earlier build', async () => {
        const lines = (await withFreePorts(read('sentinel.conf')))
          .split('\n')
          .filter((line) => !/^(?:port|bind|dir|logfile) /.test(line));
        const sentinel = await startSentinelProcess('faultline', lines);
        try {
          const known = fields(sentinel.cli('SENTINEL', 'MASTER', 'mymain'));
          expect(Object.fromEntries(known)).toMatchObject({
            quorum: '2',
            'down-after-milliseconds': '2000',
            'failover-timeout': '6000',
            'parallel-syncs': '2',
            'config-epoch': '1',
            'num-slaves': '2',
            'num-other-sentinels': '1',
          });
          const written = (text: string): readonly string[] =>
            text
              .split('\n')
              .filter((line) => line.startsWith('sentinel '))
              .toSorted();
          expect(written(sentinel.configuration())).toEqual(written(lines.join('\n')));
          expect(sentinel.cli('SENTINEL', 'MYID')).toBe(/myid (\w+)/.exec(lines.join('\n'))?.[1]);
        } finally {
          await sentinel.stop();
          sentinel.remove();
        }
      });

      test.concurrent('a cluster node restores its state from a nodes.conf written by an earlier build', async () => {
        const directory = mkdtempSync(join(tmpdir(), 'faultline-compat-'));
        directories.push(directory);
        writeFileSync(join(directory, 'nodes.conf'), await withFreePorts(read('nodes.conf')), 'latin1');
        const node = await startNode('faultline', [], { directory });
        try {
          // Compare each node's ID, flags, primary, epoch and slots, but not its address or times.
          const nodes = (text: string): readonly string[] =>
            text
              .split('\n')
              .filter((line) => /^\w{40} /.test(line))
              .map((line) => line.split(' '))
              .map(([id, , flags, primary, , , epoch, , ...slots]) => [id, flags, primary, epoch, ...slots].join(' '))
              .toSorted();
          expect(nodes(node.cli('CLUSTER', 'NODES'))).toEqual(nodes(read('nodes.conf')));
          expect(node.cli('CLUSTER', 'INFO')).toContain('cluster_current_epoch:3');
        } finally {
          await node.stop();
        }
      });
    }),
);
