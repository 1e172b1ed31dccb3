/**
 * Tests clusters that mix real nodes of Redis 7.2 and 8.8 or Valkey 8 and 9 with engine nodes of the same version. They
 * must agree on shard IDs, forgotten nodes and failovers.
 */
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import {
  type ClusterProcess,
  clusterNodesLine,
  follow,
  makeCluster,
  startNode,
  untilServing,
  withDirectory,
  withNodes,
} from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine } from '../support/machine/testMachine.ts';
import { eventually } from '../support/redisServer.ts';
import { BINARY_VERSIONS, type VersionedKind, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';
import { type Four, untilIncludes } from '../support/valkeySlots.ts';

const shardOf = (node: ClusterProcess | undefined): string => node?.cli('CLUSTER', 'MYSHARDID') ?? '';
const knows = (by: ClusterProcess, node: ClusterProcess): boolean => clusterNodesLine(by, node) !== '';

requireVersions(() =>
  describe.each(fewerInCi(['redis-8.8', 'valkey-9', 'redis-7.2', 'valkey-8'] as const))(
    'a mixed cluster of real and engine nodes of %s',
    (version) => {
      simulatedTest('CLUSTER FORGET spreads to all nodes from either a real node or an engine node', async () => {
        await withNodes(
          [`real ${version}`, `our ${version}`, `our ${version}`, `real ${version}`, `our ${version}`],
          async (nodes) => {
            await makeCluster(nodes.slice(0, 3));
            const [told = '', other = ''] = nodes.slice(0, 2).map(({ name }) => name);
            for (const [index, extra] of nodes.slice(3).entries()) {
              nodes[0]?.cli('CLUSTER', 'MEET', '127.0.0.1', String(extra.port));
              await untilServing(nodes.slice(0, 3), 4);
              await extra.stop();
              // Send CLUSTER FORGET to a real node the first time, and to an engine node the second time.
              const teller = nodes.find(({ name }) => name === [told, other][index]) as ClusterProcess;
              expect(teller.cli('CLUSTER', 'FORGET', extra.name)).toBe('OK');
              await eventually(
                () => nodes.slice(0, 3).some((node) => knows(node, extra)),
                (isKnown) => !isKnown,
              );
              expect(teller.cli('CLUSTER', 'FORGET', extra.name)).toBe('OK');
            }
          },
        );
      });

      simulatedTest.each([
        [`real ${version}`, `our ${version}`],
        [`our ${version}`, `real ${version}`],
      ] as const)(
        'a primary (%s) and its replica (%s) share a shard ID, which survives a failover',
        async (first, second) => {
          await withNodes([first, 'faultline', `our ${version}`, second], async ([primary, old, third, replica]) => {
            const nodes = [primary, old, third].map((node) => node as ClusterProcess);
            await makeCluster(nodes);
            expect(shardOf(primary)).toMatch(/^[0-9a-f]{40}$/);
            expect(shardOf(primary)).not.toBe(shardOf(third));
            await follow(replica as ClusterProcess, primary as ClusterProcess);
            await eventually(
              () => shardOf(replica),
              (shard) => shard === shardOf(primary),
            );
            // The primaries must know the replica before they can vote for it.
            await untilServing(nodes, 4);
            const shard = shardOf(primary);
            await primary?.stop();
            await eventually(
              () => replica?.cli('INFO', 'replication') ?? '',
              (text) => text.includes('role:master'),
            );
            await untilServing(
              [old, third, replica].map((node) => node as ClusterProcess),
              4,
            );
            expect(shardOf(replica)).toBe(shard);
          });
        },
      );

      simulatedTest.each([
        [`real ${version}`, `our ${version}`],
        [`our ${version}`, `real ${version}`],
      ] as const)(
        'a replica (%s) deletes the keys of a slot when its primary (%s) loses the slot',
        async (second, first) => {
          await withNodes([first, `our ${version}`, second], async ([old, taker, replica]) => {
            const nodes = [old, taker, replica] as [ClusterProcess, ClusterProcess, ClusterProcess];
            await makeCluster(nodes.slice(0, 2));
            await follow(nodes[2], nodes[0]);
            // {b} is in slot 3300, {c} in 7365.
            nodes[0].cli('MSET', '{b}1', 'value', '{b}2', 'value');
            nodes[0].cli('SET', '{c}', 'value');
            await eventually(
              () => nodes[2].cli('DBSIZE'),
              (count) => count === '3',
            );
            nodes[1].cli('CLUSTER', 'SETSLOT', '3300', 'NODE', nodes[1].name);
            await eventually(
              () => nodes.map((node) => node.cli('DBSIZE')).join(),
              (counts) => counts === '1,0,1',
            );
          });
        },
      );

      simulatedTest.each([
        [`real ${version}`, `our ${version}`],
        [`our ${version}`, `real ${version}`],
      ] as const)('nodes.conf of %s is read by %s', async (writer, reader) => {
        await withDirectory(async (directory) => {
          const node = await startNode(writer, [], { directory });
          const [shard, name] = [shardOf(node), node.name];
          node.cli('CLUSTER', 'ADDSLOTSRANGE', '0', '16383');
          await eventually(
            () => machine().files.read(join(directory, 'nodes.conf')),
            (text) => text.includes(' 0-16383') && text.includes(`shard-id=${shard} `),
          );
          await node.stop('SIGTERM');
          const next = await startNode(reader, [], { port: node.port, directory });
          try {
            expect([shardOf(next), next.name]).toEqual([shard, name]);
            await untilServing([next], 1);
          } finally {
            await next.stop();
          }
        });
      });
    },
  ),
);

/** Returns how many pongs the node has sent without being asked. */
const broadcastsOf = (node: ClusterProcess): number => {
  const info = node.cli('CLUSTER', 'INFO');
  const count = (name: string): number => Number(new RegExp(`messages_${name}:(\\d+)`).exec(info)?.[1] ?? 0);
  return count('pong_sent') - count('ping_received') - count('meet_received');
};

/** Returns whether a node broadcasts its new role after CLUSTER REPLICATE, and after a failover has replaced it. */
const announcementsOf = async (kind: VersionedKind): Promise<readonly boolean[]> => {
  const announcements: boolean[] = [];
  await withNodes([kind, kind, kind, kind], async (nodes) => {
    const [primary, second, third, replica] = nodes as Four;
    await makeCluster([primary, second, third]);
    replica.cli('CLUSTER', 'MEET', '127.0.0.1', String(primary.port));
    await untilServing(nodes, 4);
    const beforeFollowing = broadcastsOf(replica);
    await follow(replica, primary);
    announcements.push(broadcastsOf(replica) > beforeFollowing);
    const beforeFailover = broadcastsOf(primary);
    expect(replica.cli('CLUSTER', 'FAILOVER', 'TAKEOVER')).toBe('OK');
    await untilIncludes(() => primary.cli('INFO', 'replication'), 'master_link_status:up');
    announcements.push(broadcastsOf(primary) > beforeFailover);
  });
  return announcements;
};

// `makeCluster` uses a command that Redis 6.2 lacks.
requireVersions(() =>
  simulatedTest.each(BINARY_VERSIONS.filter((version) => version !== 'redis-6.2'))(
    'a node of %s announces that it has become a replica whenever a real one does',
    async (version) => {
      expect(await announcementsOf(`our ${version}`)).toEqual(await announcementsOf(`real ${version}`));
    },
  ),
);
