/** A summary of a server's INFO and CLUSTER NODES state, for visualisations. Reading it has no side effects. */
import type { ClusterState } from '../../cluster/clusterState.ts';
import type { PrimarySide } from '../../replication/primarySide.ts';
import type { Config } from '../config/config.ts';

/** A server's position in its replication stream. */
export interface ReplicationStatus {
  readonly id: string;
  readonly offset: number;
  /** The offset of the first byte in the backlog, or `null` if there is no backlog. */
  readonly backlogFrom: number | null;
}

/** One node's view of its cluster. */
export interface ClusterStatus {
  /** Whether the cluster state is `ok`. Otherwise the node replies CLUSTERDOWN. */
  readonly isOk: boolean;
  /** Whether the node knows no other node. */
  readonly isAlone: boolean;
  readonly busPort: number;
  /** The IDs of the nodes that this node has marked PFAIL. `failed` lists the nodes marked FAIL. */
  readonly suspected: readonly string[];
  readonly failed: readonly string[];
  /** The slots that this node is migrating away. `importing` lists the slots that it is receiving. */
  readonly migrating: readonly number[];
  readonly importing: readonly number[];
}

/** The state of a data server, apart from its keys. */
export interface ServerStatus {
  readonly replication: ReplicationStatus;
  readonly cluster: ClusterStatus | null;
  /** The values of `dbfilename` and `appendfilename`. */
  readonly fileNames: { readonly rdb: string; readonly aof: string };
}

export const statusOf = (
  config: Config,
  primarySide: PrimarySide,
  cluster: ClusterState | undefined,
): ServerStatus => ({
  replication: primarySide.position,
  cluster: cluster === undefined ? null : clusterStatus(cluster),
  fileNames: { rdb: config.text('dbfilename'), aof: config.text('appendfilename') },
});

const clusterStatus = ({ isOk, nodes, myself, migratingTo, importingFrom }: ClusterState): ClusterStatus => {
  const [suspected, failed]: [string[], string[]] = [[], []];
  let known = 0;
  for (const { name, isPfail, isFail, isHandshake } of nodes.values()) {
    if (!isHandshake) known++;
    if (isPfail) suspected.push(name);
    if (isFail) failed.push(name);
  }
  const [migrating, importing] = [[...migratingTo.keys()], [...importingFrom.keys()]];
  return { isOk, isAlone: known === 1, busPort: myself.busPort, suspected, failed, migrating, importing };
};
