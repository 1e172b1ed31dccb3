/**
 * Tests slot ownership in unusual cases: a node that was down while slots moved, a takeover by a replica that has just
 * started, and a new primary. Each test runs on a Redis cluster and on an engine cluster.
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
import { machine, sleep } from '../support/machine/testMachine.ts';
import { type ServerKind, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
/** Options for fast gossip and no automatic failover. */
const BY_HAND: readonly string[] = ['--cluster-node-timeout', '1500', '--cluster-replica-no-failover', 'yes'];

const slotsIn = (line: string): string => line.split(' ').slice(8).join(' ');

const moveSlot = (slot: number, from: ClusterProcess, to: ClusterProcess): void => {
  to.cli('CLUSTER', 'SETSLOT', String(slot), 'IMPORTING', from.name);
  from.cli('CLUSTER', 'SETSLOT', String(slot), 'MIGRATING', to.name);
  for (const node of [to, from]) node.cli('CLUSTER', 'SETSLOT', String(slot), 'NODE', to.name);
};

requireRedis(() =>
  describe.each(KINDS)('slot ownership on %s nodes', (kind) => {
    simulatedTest(
      "a node that was down during a slot migration still votes for the replica of the slot's new owner",
      () =>
        withDirectory(async (directory) => {
          const quick = ['--cluster-node-timeout', '2500'];
          const nodes: ClusterProcess[] = [];
          try {
            nodes.push(
              await startNode(kind, quick),
              await startNode(kind, quick),
              await startNode(kind, quick, { directory }),
              await startNode(kind, quick),
            );
            const [first, second, absent, replica] = nodes as unknown as readonly [
              ClusterProcess,
              ClusterProcess,
              ClusterProcess,
              ClusterProcess,
            ];
            await makeCluster([first, second, absent]);
            await follow(replica, second);
            await untilServing(nodes, 4);
            await absent.stop();
            moveSlot(5, first, second);
            moveSlot(6000, second, first);
            second.signal('SIGSTOP');
            const back = await startNode(kind, quick, absent);
            nodes.push(back);
            await eventually(
              () => slotsIn(clusterNodesLine(back, first)),
              (slots) => slots.endsWith(' 6000'),
            );
            expect(slotsIn(clusterNodesLine(back, first))).toBe('0-5461 6000');
            second.signal('SIGCONT');
            await eventually(
              () => slotsIn(clusterNodesLine(back, second)),
              (slots) => slots.startsWith('5 '),
            );
            await untilServing([back], 4);
            await second.stop();
            await eventually(
              () => slotsIn(clusterNodesLine(back, replica)),
              (slots) => slots === '5 5462-5999 6001-10923',
            );
            expect(back.log()).toContain(`Failover auth granted to ${replica.name}`);
          } finally {
            await Promise.all(nodes.map((node) => node.stop()));
          }
        }),
    );

    simulatedTest('a replica that starts while its primary is down gets a new epoch with FAILOVER TAKEOVER', () =>
      withDirectory(async (directory) => {
        const nodes: ClusterProcess[] = [];
        try {
          nodes.push(
            await startNode(kind, BY_HAND),
            await startNode(kind, BY_HAND),
            await startNode(kind, BY_HAND, { directory }),
          );
          const [first, second, replica] = nodes as unknown as readonly [
            ClusterProcess,
            ClusterProcess,
            ClusterProcess,
          ];
          await makeCluster([first, second]);
          await follow(replica, second);
          await untilServing(nodes, 3);
          await Promise.all([second.stop(), replica.stop()]);
          const again = await startNode(kind, BY_HAND, replica);
          nodes.push(again);
          expect(again.cli('CLUSTER', 'FAILOVER', 'TAKEOVER')).toBe('OK');
          await eventually(
            () => clusterNodesLine(first, again),
            (line) => / - \d+ \d+ 3 connected 8192-16383$/.test(line),
          );
        } finally {
          await Promise.all(nodes.map((node) => node.stop()));
        }
      }),
    );

    simulatedTest('a replica migrates from a primary with two replicas to a primary that gets its first slot', () =>
      withNodes(
        [kind, kind, kind, kind],
        async (nodes) => {
          const [rich, poor, ...replicas] = nodes as unknown as readonly [
            ClusterProcess,
            ClusterProcess,
            ClusterProcess,
            ClusterProcess,
          ];
          await makeCluster([rich]);
          for (const replica of replicas) await follow(replica, rich);
          poor.cli('CLUSTER', 'MEET', '127.0.0.1', String(rich.port));
          for (const node of nodes)
            await eventually(
              () => clusterNodesLine(node, poor),
              (line) => line.includes(' - '),
            );
          await eventually(
            () => clusterNodesLine(poor, rich),
            (line) => slotsIn(line) === '0-16383',
          );
          moveSlot(5, rich, poor);
          await eventually(
            () => replicas.map((replica) => clusterNodesLine(poor, replica).includes(` ${poor.name} `)),
            (follows) => follows.includes(true),
          );
        },
        BY_HAND,
      ),
    );

    simulatedTest('a primary deletes the keys of a lost slot without propagating that to its replica or AOF', () =>
      withDirectory(async (directory) => {
        const nodes: ClusterProcess[] = [];
        try {
          const kept = ['--appendonly', 'yes', '--appendfsync', 'always'];
          nodes.push(
            await startNode(kind, [...BY_HAND, ...kept], { directory }),
            await startNode(kind, BY_HAND),
            await startNode(kind, BY_HAND),
          );
          const [old, taker, replica] = nodes as unknown as readonly [ClusterProcess, ClusterProcess, ClusterProcess];
          await makeCluster([old, taker]);
          await follow(replica, old);
          // {b} is in slot 3300, {c} in 7365.
          old.cli('MSET', '{b}1', 'value', '{b}2', 'value');
          old.cli('SET', '{c}', 'value');
          await eventually(
            () => replica.cli('DBSIZE'),
            (count) => count === '3',
          );
          const changes = /rdb_changes_since_last_save:\d+/;
          const before = changes.exec(old.cli('INFO', 'persistence'))?.[0];
          taker.cli('CLUSTER', 'SETSLOT', '3300', 'NODE', taker.name);
          await eventually(
            () => old.cli('DBSIZE'),
            (count) => count === '1',
          );
          expect(changes.exec(old.cli('INFO', 'persistence'))?.[0]).toBe(before);
          old.cli('SET', '{c}', 'later');
          expect(old.cli('WAIT', '1', '5000')).toBe('1');
          expect(replica.cli('DBSIZE')).toBe('3');
          await old.stop();
          const again = await startNode(kind, [...BY_HAND, ...kept], old);
          nodes.push(again);
          expect(again.cli('DBSIZE')).toBe('3');
          expect(clusterNodesLine(again, again)).toContain(`[3300-<-${taker.name}]`);
        } finally {
          await Promise.all(nodes.map((node) => node.stop()));
        }
      }),
    );

    simulatedTest('a replica that is not allowed to fail over logs the reason', () =>
      withNodes(
        [kind, kind, kind, kind],
        async (nodes) => {
          const [old, second, third, replica] = nodes as unknown as readonly [
            ClusterProcess,
            ClusterProcess,
            ClusterProcess,
            ClusterProcess,
          ];
          await makeCluster([old, second, third]);
          await follow(replica, old);
          await untilServing(nodes, 4);
          await old.stop();
          await eventually(
            () => clusterNodesLine(replica, old),
            (line) => /,fail[, ]/.test(line),
          );
          // The replica does not log why it cannot fail over during the first seconds after the failure.
          await sleep(6000);
          replica.cli('CONFIG', 'SET', 'cluster-replica-no-failover', 'no');
          await eventually(
            () => replica.log(),
            (text) =>
              text.includes(
                'Currently unable to failover: Disconnected from master for longer than allowed. ' +
                  "Please check the 'cluster-replica-validity-factor' configuration option.",
              ),
          );
        },
        [
          '--cluster-node-timeout',
          '500',
          '--cluster-replica-no-failover',
          'yes',
          '--cluster-replica-validity-factor',
          '1',
          '--repl-ping-replica-period',
          '1',
        ],
      ),
    );

    simulatedTest('CONFIG REWRITE on a cluster replica omits replicaof, and the replica restarts from that file', () =>
      withDirectory(async (directory) => {
        const file = join(directory, 'redis.conf');
        machine().files.write(file, 'cluster-enabled yes\nrepl-diskless-sync-delay 0\n');
        const start = (): ReturnType<typeof startServerProcess> =>
          startServerProcess(kind, [], [], [file], null, directory);
        await withNodes(
          [kind],
          async (nodes) => {
            const [primary] = nodes as [ClusterProcess];
            await makeCluster([primary]);
            await withServers([start()], async (server) => {
              const replica = { ...server, kind, name: server?.cli('CLUSTER', 'MYID') } as ClusterProcess;
              await follow(replica, primary);
              expect(replica.cli('CONFIG', 'GET', 'replicaof')).toBe(`replicaof\n127.0.0.1 ${primary.port}`);
              expect(replica.cli('CONFIG', 'REWRITE')).toBe('OK');
            });
            expect(machine().files.read(file)).not.toMatch(/^(replicaof|slaveof)/m);
            await withServers([start()], async (server) => {
              await eventually(
                () => server?.cli('INFO', 'replication') ?? '',
                (text) => text.includes('master_link_status:up'),
              );
            });
          },
          BY_HAND,
        );
      }),
    );
  }),
);
