/** Tests the cluster commands that a Valkey primary sends its replicas, with real and engine nodes in both roles. */
import { expect } from 'vitest';
import { clusterNodesLine, follow, makeCluster, untilServing, withNodes } from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type Four, SLOT, keepOpenSlot, pairs, untilIncludes, untilOnline } from '../support/valkeySlots.ts';
import { requireVersions } from '../support/versionPrograms.ts';

requireVersions(() => {
  simulatedTest.each([...pairs('valkey-9'), ...pairs('valkey-8')])(
    'the slot migration state of a primary (%s) reaches its replica (%s) and survives a failover',
    keepOpenSlot,
  );

  simulatedTest.each(pairs('valkey-9'))(
    'SETSLOT on a primary (%s) fails if its replica (%s) does not acknowledge it',
    (first, second) =>
      withNodes([first, first, second], async (nodes) => {
        const [source, target, replica] = nodes as Four;
        await makeCluster([source, target]);
        await follow(replica, source);
        await untilOnline(source);
        replica.signal('SIGSTOP');
        try {
          expect(source.cli('CLUSTER', 'SETSLOT', SLOT, 'MIGRATING', target.name, 'TIMEOUT', '100')).toContain(
            'NOREPLICAS Not enough good replicas to write.',
          );
        } finally {
          replica.signal('SIGCONT');
        }
        expect(clusterNodesLine(source, source)).not.toContain('->-');
      }),
  );

  simulatedTest.each(pairs('valkey-9'))(
    'a primary (%s) refuses SHUTDOWN SAFE, and hands over to its replica (%s) at SIGTERM',
    (first, second) =>
      withNodes(
        [first, first, second, second],
        async (nodes) => {
          const [primary, other, third, replica] = nodes as Four;
          await makeCluster([primary, other, third]);
          // A real primary accepts a replica's node ID only if it already knows that node.
          replica.cli('CLUSTER', 'MEET', '127.0.0.1', String(primary.port));
          await untilIncludes(() => clusterNodesLine(primary, replica), ' connected');
          await follow(replica, primary);
          for (const voter of [other, third])
            await untilIncludes(() => clusterNodesLine(voter, replica), ` ${primary.name} `);
          await untilServing(nodes, 4);
          await untilOnline(primary);
          expect(primary.cli('SHUTDOWN', 'SAFE')).toContain('Errors trying to SHUTDOWN');
          await primary.stop('SIGTERM');
          // The node timeout is longer than the test, so only the handover can promote the replica.
          await untilIncludes(() => replica.cli('INFO', 'replication'), 'role:master');
          await untilIncludes(() => replica.cli('GET', '{b}probe'), '1');
        },
        ['--shutdown-on-sigterm', 'failover', '--cluster-node-timeout', '600000'],
      ),
  );
});
