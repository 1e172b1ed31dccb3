/**
 * Tests two cluster nodes that change their addresses while disconnected from each other. Each contacts a third node,
 * whose gossip corrects the address of a node that is flagged as failing. Without a third node they never reconnect.
 * Redis and the engine behave alike.
 */
import { describe, expect } from 'vitest';
import { type ClusterProcess, startNode, untilServing } from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine } from '../support/machine/testMachine.ts';
import { type ServerKind, eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const NODE_TIMEOUT_MS = 1500;
const DIRECTIVES: readonly string[] = ['--cluster-node-timeout', String(NODE_TIMEOUT_MS)];

/** Returns the name, port, flags and link state of every node in CLUSTER NODES, sorted by name. */
const known = (node: ClusterProcess): readonly string[] =>
  node
    .cli('CLUSTER', 'NODES')
    .split('\n')
    .map((line) => {
      const [name, address, flags, , , , , link] = line.trim().split(' ');
      return [name, address?.replace(/^.*:([0-9]+)@.*$/, '$1'), flags?.replace('myself,', ''), link].join(' ');
    })
    .sort();

const restartElsewhere = async (
  nodes: ClusterProcess[],
  directories: readonly string[],
  which: readonly number[],
): Promise<void> => {
  await Promise.all(which.map((index) => (nodes[index] as ClusterProcess).stop()));
  await Promise.all(
    which.map(async (index) => {
      const { kind, port } = nodes[index] as ClusterProcess;
      nodes[index] = await startNode(kind, DIRECTIVES, { directory: directories[index] as string });
      expect((nodes[index] as ClusterProcess).port).not.toBe(port);
    }),
  );
};

/** Runs nodes of these kinds, each with its directory, as a cluster of primaries. */
const withCluster = async (
  kinds: readonly ServerKind[],
  use: (nodes: ClusterProcess[], directories: readonly string[]) => Promise<void>,
): Promise<void> => {
  const directories = kinds.map(() => machine().files.temporary('node'));
  const nodes: ClusterProcess[] = [];
  try {
    for (const [index, kind] of kinds.entries())
      nodes.push(await startNode(kind, DIRECTIVES, { directory: directories[index] as string }));
    const [first, ...others] = nodes as [ClusterProcess, ...ClusterProcess[]];
    for (const { port } of others) first.cli('CLUSTER', 'MEET', '127.0.0.1', String(port));
    const share = Math.ceil(16_384 / nodes.length);
    for (const [index, node] of nodes.entries()) {
      node.cli('CLUSTER', 'SET-CONFIG-EPOCH', String(index + 1));
      node.cli('CLUSTER', 'ADDSLOTSRANGE', String(index * share), String(Math.min(16_383, (index + 1) * share - 1)));
    }
    await untilServing(nodes, nodes.length);
    await use(nodes, directories);
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
    for (const directory of directories) machine().files.remove(directory);
  }
};

requireRedis(() =>
  describe('cluster nodes that change their addresses', () => {
    simulatedTest.each([
      [['faultline', 'faultline', 'redis']],
      [['redis', 'redis', 'faultline']],
    ] as readonly (readonly [readonly ServerKind[]])[])(
      "in the cluster %j, the third node's gossip reconnects two nodes that changed ports",
      async (kinds) => {
        await withCluster(kinds, async (nodes, directories) => {
          await restartElsewhere(nodes, directories, [0, 1]);
          const expected = nodes.map(({ name, port }) => `${name} ${port} master connected`).sort();
          for (const node of nodes)
            await eventually(
              () => known(node),
              (seen) => String(seen) === String(expected),
              40_000,
            );
          await untilServing(nodes, nodes.length);
          const slots = nodes.map((node) => node.cli('CLUSTER', 'SLOTS'));
          expect(slots).toEqual(nodes.map(() => slots[2]));
        });
      },
    );

    simulatedTest(
      'cluster-announce-ip applies immediately, and a node relearns its address once it is cleared',
      async () => {
        await withCluster(['redis', 'faultline'], async (nodes) => {
          for (const node of nodes) {
            const own = (): string => /(\S+):[0-9]+@\S+ myself/.exec(node.cli('CLUSTER', 'NODES'))?.[1] ?? '';
            node.cli('CONFIG', 'SET', 'cluster-announce-ip', '127.0.0.2');
            expect(own()).toBe('127.0.0.2');
            node.cli('CONFIG', 'SET', 'cluster-announce-ip', '');
            await eventually(own, (address) => address === '127.0.0.1');
          }
        });
      },
    );

    simulatedTest.each([['redis', 'faultline']] as const)(
      '%s and %s nodes that both change ports cannot reconnect without a third node',
      async (...kinds) => {
        await withCluster(kinds, async (nodes, directories) => {
          await restartElsewhere(nodes, directories, [0, 1]);
          // Each node keeps trying the other's old address, and there is no third node to correct it.
          for (const [index, node] of nodes.entries()) {
            const other = nodes[1 - index] as ClusterProcess;
            await eventually(
              () => known(node),
              (seen) => seen.some((line) => line.startsWith(other.name) && line.endsWith('disconnected')),
            );
            const line = known(node).find((one) => one.startsWith(other.name)) ?? '';
            expect(line).not.toContain(` ${other.port} `);
          }
        });
      },
    );
  }),
);
