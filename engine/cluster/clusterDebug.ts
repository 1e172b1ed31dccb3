/**
 * The DEBUG subcommands for the cluster bus: CLUSTERLINK KILL and DROP-CLUSTER-PACKET-FILTER. Source: debug.c of Redis
 * 7.0, for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';
import { parseInt64 } from '../core/integers.ts';
import { isKeyword } from '../commands/arguments.ts';
import { OK, type Reply, error } from '../protocol/reply.ts';
import type { Cluster } from './cluster.ts';

const NO_CLUSTER = error('ERR Debug option only available for cluster mode enabled setup!');

/** Handles `DEBUG CLUSTERLINK KILL <to|from|all> <node>`. `args` starts at KILL. */
export const killClusterLink = (cluster: Cluster | null, args: readonly Bytes[]): Reply => {
  const [action, direction, name] = args;
  if (!isKeyword(action, 'kill') || direction === undefined || name === undefined || args.length !== 3) {
    return error("ERR unknown subcommand or wrong number of arguments for 'clusterlink'. Try DEBUG HELP.");
  }
  if (cluster === null) return NO_CLUSTER;
  const node = cluster.state.nodes.get(name);
  if (node === undefined) return error(`ERR Unknown node ${name}`);
  const isAll = isKeyword(direction, 'all');
  const isTo = isAll || isKeyword(direction, 'to');
  const isFrom = isAll || isKeyword(direction, 'from');
  // Redis 7.0.15 also sends OK after this error, which desynchronises the client. The engine does not.
  if (!isTo && !isFrom) return error(`ERR Unknown direction ${direction}`);
  // `fail` also removes the link from the node.
  if (isTo) node.link?.fail('killed by DEBUG');
  if (isFrom) node.inboundLink?.fail('killed by DEBUG');
  return OK;
};

/** Handles `DEBUG DROP-CLUSTER-PACKET-FILTER <type>`, which drops received messages of that type (-1 for none). */
export const dropClusterPackets = (cluster: Cluster | null, type: Bytes): Reply => {
  if (cluster === null) return NO_CLUSTER;
  cluster.dropFilter = Number(parseInt64(type) ?? 0n);
  return OK;
};
