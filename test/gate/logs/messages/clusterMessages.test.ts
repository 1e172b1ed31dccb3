/** Makes real binaries log each Cluster message, and checks that they behave as the message table describes. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { CLUSTER_MESSAGES } from '../../../../sim/inputs/logs/messages/clusterMessages.ts';
import { type ClusterProcess, freeNodePort, startNode } from '../../../support/clusterNodes.ts';
import { machine } from '../../../support/machine/testMachine.ts';
import { withServers } from '../../../support/redisServer.ts';
import type { VersionedKind } from '../../../support/versionPrograms.ts';
import { deployCluster } from './deployments.ts';
import { type RowCase, alarmsOf, exitStatusOf, launch, testRows } from './rowCases.ts';

const PANIC_STATUS = 139;

const shortId = ({ name }: ClusterProcess): string => name.slice(0, 8);

const launchNode = async (kind: VersionedKind, directory: string) =>
  launch(kind, directory, ['--bind', '127.0.0.1', '--port', String(await freeNodePort()), '--cluster-enabled', 'yes']);

const CASES: readonly RowCase[] = [
  {
    title: 'a paused primary is replaced, and returns as a replica',
    rows: ['node-failed', 'node-failed', 'vote-granted', 'election-won', 'node-reconfigured'],
    run: async (kind, logged) => {
      const { primary, voter, other, replica } = await deployCluster(kind);
      expect(alarmsOf([primary, voter, other, replica])).toEqual([]);
      primary.signal('SIGSTOP');
      expect(await logged(voter, 'node-failed')).toContain(shortId(primary));
      expect(await logged(replica, 'node-failed')).toContain(shortId(primary));
      expect(await logged(voter, 'vote-granted')).toContain(shortId(replica));
      await logged(replica, 'election-won');
      expect(replica.cli('ROLE')).toMatch(/^master/);
      primary.signal('SIGCONT');
      expect(await logged(primary, 'node-reconfigured')).toContain(shortId(replica));
      expect(primary.cli('ROLE')).toMatch(/^slave/);
    },
  },
  {
    title: 'elections without a majority fail until the replica is too stale',
    rows: ['node-failed', 'cluster-down', 'election-waiting', 'election-expired', 'replica-too-stale', 'election-won'],
    run: async (kind, logged) => {
      const { primary, voter, other, replica } = await deployCluster(kind);
      replica.cli('CONFIG', 'SET', 'cluster-replica-no-failover', 'yes');
      await primary.stop();
      await logged(replica, 'node-failed');
      await logged(voter, 'cluster-down');
      expect(voter.cli('GET', 'key')).toContain('CLUSTERDOWN');
      other.signal('SIGSTOP');
      replica.cli('CONFIG', 'SET', 'cluster-replica-no-failover', 'no');
      await logged(replica, 'election-waiting');
      await logged(replica, 'election-expired');
      await logged(replica, 'replica-too-stale');
      other.signal('SIGCONT');
      replica.cli('CONFIG', 'SET', 'cluster-replica-validity-factor', '0');
      await logged(replica, 'election-won');
    },
  },
  {
    title: 'a manual failover times out if a voter does not know the primary',
    rows: ['vote-denied', 'manual-failover-timed-out'],
    run: async (kind, logged) => {
      const { primary, voter, other, replica } = await deployCluster(kind);
      await other.stop();
      expect(voter.cli('CLUSTER', 'FORGET', primary.name)).toBe('OK');
      primary.signal('SIGSTOP');
      expect(replica.cli('CLUSTER', 'FAILOVER', 'FORCE')).toBe('OK');
      expect(await logged(voter, 'vote-denied')).toContain(shortId(replica));
      await logged(replica, 'manual-failover-timed-out');
      expect(replica.cli('ROLE')).toMatch(/^slave/);
    },
  },
  {
    title: 'a node exits if its file is truncated',
    rows: ['cluster-file-corrupt'],
    run: async (kind, logged) => {
      const directory = machine().files.temporary('node');
      machine().files.write(join(directory, 'nodes.conf'), `${'a1'.repeat(20)} 127.0`);
      const node = await launchNode(kind, directory);
      await logged(node, 'cluster-file-corrupt');
      expect(await exitStatusOf(node)).toBe(kind === 'real valkey-9' ? PANIC_STATUS : 1);
    },
  },
  {
    title: 'a second node in the same directory exits',
    rows: ['cluster-file-locked'],
    needsRealMachine: true,
    run: async (kind, logged) => {
      // Use 6.2 to hold the lock. Later versions save nodes.conf by replacing it, which leaves the new file unlocked.
      await withServers([startNode('real redis-6.2')], async ({ directory }) => {
        const second = await launchNode(kind, directory);
        try {
          expect(await logged(second, 'cluster-file-locked')).toContain('nodes.conf');
          expect(await exitStatusOf(second)).toBe(1);
        } finally {
          await second.stop();
        }
      });
    },
  },
];

testRows(CLUSTER_MESSAGES, CASES);
