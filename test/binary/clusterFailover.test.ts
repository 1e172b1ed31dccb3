/**
 * Tests automatic and manual failover in mixed clusters. An engine replica replaces a Redis primary and vice versa,
 * with votes from both kinds of node.
 */
import { describe, expect } from 'vitest';
import {
  type ClusterProcess,
  clusterNodesLine,
  follow,
  makeCluster,
  untilServing,
  withNodes,
} from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerKind, eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const TIMEOUT: readonly string[] = ['--cluster-node-timeout', '2000'];
const OTHER: Readonly<Record<ServerKind, ServerKind>> = { redis: 'faultline', faultline: 'redis' };

/** Creates a cluster with the first three nodes as primaries and the rest as their replicas, and waits for sync. */
const create = async (nodes: readonly ClusterProcess[]): Promise<void> => {
  await makeCluster(nodes.slice(0, 3));
  for (const [index, replica] of nodes.slice(3).entries()) await follow(replica, nodes[index] as ClusterProcess);
  await untilServing(nodes, nodes.length);
};

const slotsOf = (line: string): string => line.split(' ').slice(8).join(' ');

requireRedis(() =>
  describe('failover in mixed clusters', () => {
    for (const kind of ['redis', 'faultline'] as const) {
      simulatedTest(
        `a ${OTHER[kind]} replica replaces a ${kind} primary with votes from Redis and the engine`,
        async () => {
          const kinds: readonly ServerKind[] = [kind, 'redis', 'faultline', OTHER[kind], 'redis', 'faultline'];
          await withNodes(
            kinds,
            async (nodes) => {
              await create(nodes);
              const [old, second, third, heir] = nodes as unknown as readonly [
                ClusterProcess,
                ClusterProcess,
                ClusterProcess,
                ClusterProcess,
              ];
              const slots = slotsOf(clusterNodesLine(second, old));
              await old.stop();
              for (const voter of [second, third]) {
                await eventually(
                  () => clusterNodesLine(voter, heir),
                  (line) => slotsOf(line) === slots && /^[^ ]+ [^ ]+ master/.test(line),
                  30_000,
                );
                await eventually(
                  () => voter.cli('CLUSTER', 'INFO'),
                  (text) => text.includes('cluster_state:ok'),
                );
              }
              expect(clusterNodesLine(second, old)).toMatch(/ master,fail /);
              // A majority of three primaries is two, so both the Redis node and the engine node must have voted.
              const granted = [second, third].map((voter) => /Failover auth granted to /.test(voter.log()));
              expect(granted).toEqual([true, true]);
            },
            TIMEOUT,
          );
        },
      );

      simulatedTest(
        `CLUSTER FAILOVER hands a ${kind} primary's slots to a ${OTHER[kind]} replica without losing a write`,
        async () => {
          const kinds: readonly ServerKind[] = [kind, 'redis', 'faultline', OTHER[kind]];
          await withNodes(
            kinds,
            async (nodes) => {
              await create(nodes);
              const [old, second, , heir] = nodes as unknown as readonly [
                ClusterProcess,
                ClusterProcess,
                ClusterProcess,
                ClusterProcess,
              ];
              const slots = slotsOf(clusterNodesLine(second, old));
              // {b} is in slot 3300.
              expect(old.cli('SET', '{b}:key', 'value')).toBe('OK');
              expect(heir.cli('CLUSTER', 'FAILOVER')).toBe('OK');
              await eventually(
                () => clusterNodesLine(second, heir),
                (line) => slotsOf(line) === slots,
              );
              await eventually(
                () => clusterNodesLine(second, old),
                (line) => line.includes('slave'),
              );
              await eventually(
                () => old.cli('INFO', 'replication'),
                (text) => text.includes('master_link_status:up'),
              );
              expect(second.cli('GET', '{b}:key')).toContain(`MOVED 3300 127.0.0.1:${heir.port}`);
              expect(heir.cli('GET', '{b}:key')).toBe('value');
            },
            TIMEOUT,
          );
        },
      );
    }
  }),
);
