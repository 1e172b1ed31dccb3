/**
 * A cluster node does not use the bus while it loads its data. A primary that loads for longer than the node timeout is
 * therefore replaced, although it still replies to clients.
 */
import { describe, expect } from 'vitest';
import { ErrorReply } from '../../engine/protocol/reply.ts';
import {
  type ClusterProcess,
  clusterNodesLine,
  follow,
  makeCluster,
  startNode,
  untilServing,
  withDirectory,
} from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerKind, eventually } from '../support/redisServer.ts';
import { RawClient } from '../support/rawClient.ts';
import { requireRedis } from '../support/requireRedis.ts';

const QUICK: readonly string[] = ['--cluster-node-timeout', '2000'];
/** The number of keys that take eight seconds to load with `SLOW_LOAD`. Clients get replies during the load. */
const KEYS = 400;
const SLOW_LOAD: readonly string[] = ['--key-load-delay', '20000', '--loading-process-events-interval-bytes', '1024'];
const VALUE = 'x'.repeat(1000);

const answerOf = async (port: number, ...words: readonly string[]): Promise<string> => {
  const client = await RawClient.open(port);
  try {
    const reply = await client.run(...words);
    return reply instanceof ErrorReply ? reply.text : 'no error';
  } finally {
    client.close();
  }
};

requireRedis(() => {
  describe.each<ServerKind>(['redis', 'faultline'])(
    'a %s primary that loads for longer than the node timeout',
    (kind) => {
      simulatedTest('a primary that loads too slowly is failed over and becomes a replica of its replacement', () =>
        withDirectory(async (directory) => {
          const nodes: ClusterProcess[] = [];
          try {
            nodes.push(await startNode(kind, QUICK, { directory }));
            for (let index = 0; index < 3; index++) nodes.push(await startNode(kind, QUICK));
            const [old, second, , heir] = nodes as unknown as readonly [
              ClusterProcess,
              ClusterProcess,
              ClusterProcess,
              ClusterProcess,
            ];
            await makeCluster(nodes.slice(0, 3));
            await follow(heir, old);
            await untilServing(nodes, 4);
            // {b} is in slot 3300.
            old.cli('MSET', ...Array.from({ length: KEYS }, (_, key) => [`{b}${key}`, VALUE]).flat());
            old.cli('SAVE');
            await old.stop();
            let hasLoaded = false;
            const restart = startNode(kind, [...QUICK, ...SLOW_LOAD], old);
            void restart.then(() => {
              hasLoaded = true;
            });
            await eventually(
              () => old.cli('PING'),
              (answer) => answer.startsWith('LOADING'),
            );
            await eventually(
              () => clusterNodesLine(second, heir),
              (line) => / master /.test(line) && line.endsWith(' 0-5461'),
            );
            expect(await answerOf(old.port, 'GET', '{b}1')).toBe('CLUSTERDOWN The cluster is down');
            expect(await answerOf(old.port, 'CLUSTER', 'INFO')).toBe('LOADING Redis is loading the dataset in memory');
            expect(hasLoaded).toBe(false);
            nodes.push(await restart);
            await eventually(
              () => clusterNodesLine(second, old),
              (line) => line.includes(` slave ${heir.name} `),
            );
          } finally {
            await Promise.all(nodes.map((node) => node.stop()));
          }
        }),
      );
    },
  );

  simulatedTest.each<ServerKind>(['redis', 'faultline'])(
    'a %s replica in a full sync is shown as loading, and clients are not directed to it',
    async (kind) => {
      const nodes: ClusterProcess[] = [];
      try {
        const options = ['--enable-debug-command', 'yes', '--repl-diskless-sync-delay', '0'];
        nodes.push(
          await startNode('redis', options),
          await startNode(kind, [...options, '--loading-process-events-interval-bytes', '1024']),
        );
        const [primary, replica] = nodes as [ClusterProcess, ClusterProcess];
        await makeCluster([primary]);
        await follow(replica, primary);
        const health = (): string =>
          primary
            .cli('CLUSTER', 'SHARDS')
            .match(/health\n\w+/g)
            ?.map((line) => line.slice(7))
            .join() ?? '';
        await eventually(health, (seen) => seen === 'online,online');
        expect(primary.cli('CLUSTER', 'SLOTS')).toContain(String(replica.port));
        primary.cli('DEBUG', 'POPULATE', '250', 'key', '1000');
        replica.cli('CONFIG', 'SET', 'key-load-delay', '20000');
        primary.cli('DEBUG', 'CHANGE-REPL-ID');
        primary.cli('CLIENT', 'KILL', 'TYPE', 'replica');
        await eventually(health, (seen) => seen === 'online,loading');
        expect(primary.cli('CLUSTER', 'SLOTS')).not.toContain(String(replica.port));
        await eventually(health, (seen) => seen === 'online,online');
        const client = await RawClient.open(replica.port);
        await client.run('READONLY');
        const writes = "#!lua\nreturn redis.call('GET', KEYS[1])";
        expect(await client.run('EVAL', writes, '1', 'k')).toMatchObject({
          text: `MOVED 7629 127.0.0.1:${primary.port}`,
        });
        expect(await client.run('EVAL', writes.replace('lua', 'lua flags=no-writes'), '1', 'k')).toBeNull();
        client.close();
      } finally {
        await Promise.all(nodes.map((node) => node.stop()));
      }
    },
  );

  simulatedTest.each<ServerKind>(['redis', 'faultline'])(
    'a restarted %s replica keeps its expired keys and resumes with a partial resync',
    (kind) =>
      withDirectory(async (directory) => {
        const nodes: ClusterProcess[] = [];
        try {
          nodes.push(
            await startNode(kind, ['--enable-debug-command', 'yes']),
            await startNode(kind, [], { directory }),
          );
          const [primary, replica] = nodes as [ClusterProcess, ClusterProcess];
          await makeCluster([primary]);
          await follow(replica, primary);
          primary.cli('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
          primary.cli('SET', 'short', 'value', 'PX', '1');
          await eventually(
            () => replica.cli('DBSIZE'),
            (count) => count === '1',
          );
          replica.cli('SAVE');
          await replica.stop();
          const again = await startNode(kind, [], replica);
          nodes.push(again);
          await eventually(
            () => again.cli('INFO', 'replication'),
            (text) => text.includes('master_link_status:up'),
          );
          expect(again.log()).toContain('keys loaded: 1, keys expired: 0');
          expect(primary.cli('INFO', 'stats')).toMatch(/sync_full:1\r\n?sync_partial_ok:1/);
        } finally {
          await Promise.all(nodes.map((node) => node.stop()));
        }
      }),
  );
});
