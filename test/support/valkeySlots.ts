/**
 * Helpers for testing migrating slots in a mixed cluster of Valkey and Faultline, on the real or a simulated machine.
 */
import { expect } from 'vitest';
import { type ClusterProcess, clusterNodesLine, follow, makeCluster, untilServing, withNodes } from './clusterNodes.ts';
import { eventually } from './redisServer.ts';
import type { VersionedKind } from './versionPrograms.ts';

/** The slot of the keys with the tag {b}. */
export const SLOT = '3300';

export type Four = readonly [ClusterProcess, ClusterProcess, ClusterProcess, ClusterProcess];

export const untilIncludes = (read: () => string, part: string): Promise<string> =>
  eventually(read, (text) => text.includes(part));

export const untilOnline = async (primary: ClusterProcess): Promise<void> => {
  primary.cli('SET', '{b}probe', '1');
  await eventually(
    () => primary.cli('INFO', 'replication'),
    (text) => /state=online,offset=([1-9][0-9]*)/.test(text),
  );
};

export const pairs = (version: 'valkey-8' | 'valkey-8.1' | 'valkey-9') =>
  [
    [`real ${version}`, `our ${version}`],
    [`our ${version}`, `real ${version}`],
  ] as const;

/** Asserts that a slot's migration state on a `first` primary reaches its `second` replica, and survives a failover. */
export const keepOpenSlot = (first: VersionedKind, second: VersionedKind): Promise<void> =>
  withNodes([first, first, second, second], async (nodes) => {
    const [source, target, third, replica] = nodes as Four;
    await makeCluster([source, target, third]);
    // This slot is open before the replica joins, so it arrives in the snapshot.
    expect(source.cli('CLUSTER', 'SETSLOT', '1', 'MIGRATING', target.name)).toBe('OK');
    replica.cli('CLUSTER', 'MEET', '127.0.0.1', String(source.port));
    await untilServing(nodes, 4);
    await follow(replica, source);
    expect(clusterNodesLine(replica, replica)).toContain(`[1->-${target.name}]`);
    await untilOnline(source);
    source.cli('SET', '{b}moved', 'value');
    expect(target.cli('CLUSTER', 'SETSLOT', SLOT, 'IMPORTING', source.name)).toBe('OK');
    expect(source.cli('CLUSTER', 'SETSLOT', SLOT, 'MIGRATING', target.name, 'TIMEOUT', '30000')).toBe('OK');
    expect(clusterNodesLine(replica, replica)).toContain(`[${SLOT}->-${target.name}]`);
    expect(replica.cli('CLUSTER', 'SETSLOT', SLOT, 'STABLE')).toMatch(/only with masters/);
    expect(source.cli('MIGRATE', '127.0.0.1', String(target.port), '{b}moved', '0', '30000')).toBe('OK');
    await untilIncludes(() => replica.cli('CLUSTER', 'COUNTKEYSINSLOT', SLOT), '1');
    await source.stop('SIGKILL');
    expect(replica.cli('CLUSTER', 'FAILOVER', 'TAKEOVER')).toBe('OK');
    await untilIncludes(() => clusterNodesLine(target, target), `[${SLOT}-<-${replica.name}]`);
    await untilIncludes(() => replica.cli('GET', '{b}moved'), `ASK ${SLOT} 127.0.0.1:${target.port}`);
  });
