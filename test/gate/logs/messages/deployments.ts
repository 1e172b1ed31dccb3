/** Small deployments of real binaries, for the tests of log messages and their advice. */
import { type ClusterProcess, SLOTS, follow, startNode, untilServing } from '../../../support/clusterNodes.ts';
import { type ServerProcess, startServerProcess } from '../../../support/redisServer.ts';
import { type SentinelProcess, startSentinelProcess } from '../../../support/sentinelProcess.ts';
import type { VersionedKind } from '../../../support/versionPrograms.ts';
import { untilReply } from './rowCases.ts';

const QUICK = ['--cluster-node-timeout', '2000', '--hz', '10', '--repl-ping-replica-period', '1'];

export const monitor = (kind: VersionedKind, { port }: ServerProcess, ...lines: string[]): Promise<SentinelProcess> =>
  startSentinelProcess(kind, [
    `sentinel monitor orders 127.0.0.1 ${port} 1`,
    'sentinel down-after-milliseconds orders 2000',
    'sentinel failover-timeout orders 4000',
    ...lines,
  ]);

/** Starts a primary, a replica with these directives and a sentinel, and waits until the sentinel knows both. */
export const deploySentinel = async (kind: VersionedKind, ...directives: string[]) => {
  const primary = await startServerProcess(kind, ['--repl-diskless-sync', 'no']);
  const replica = await startServerProcess(kind, ['--replicaof', '127.0.0.1', String(primary.port), ...directives]);
  await untilReply(replica, 'INFO replication', 'link_status:up');
  const sentinel = await monitor(kind, primary);
  await untilReply(sentinel, 'SENTINEL REPLICAS orders', 'link-status\nok');
  return { primary, replica, sentinel };
};

/** Starts three primaries and a replica of the first. `makeCluster` needs ADDSLOTSRANGE, which Redis 6.2 lacks. */
export const deployCluster = async (kind: VersionedKind) => {
  const start = (): Promise<ClusterProcess> => startNode(kind, QUICK);
  const [primary, voter, other, replica] = [await start(), await start(), await start(), await start()];
  const slots = Array.from({ length: SLOTS }, (_, slot) => String(slot));
  for (const [index, node] of [primary, voter, other].entries()) {
    node.cli('CLUSTER', 'SET-CONFIG-EPOCH', String(index + 1));
    node.cli('CLUSTER', 'ADDSLOTS', ...slots.splice(0, Math.ceil(SLOTS / 3)));
    if (node !== primary) node.cli('CLUSTER', 'MEET', '127.0.0.1', String(primary.port));
  }
  await follow(replica, primary);
  await untilServing([primary, voter, other, replica], 4);
  for (const node of [voter, other]) await untilReply(node, `CLUSTER REPLICAS ${primary.name}`, replica.name);
  return { primary, voter, other, replica };
};
