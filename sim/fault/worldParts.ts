/** What faults and actions act on. */
import type { ClusterWatch } from '../check/watch/clusterWatch.ts';
import type { NodeView } from '../check/views/nodeView.ts';
import type { SentinelView } from '../check/views/sentinelView.ts';
import type { AdminTask } from '../client/cluster/clusterAdmin.ts';
import type { Operator } from '../client/operator.ts';
import type { Network } from '../net/network.ts';
import type { Machine } from '../machine/machine.ts';
import type { Pods } from '../machine/pods.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import type { Kernel } from '../time/kernel.ts';
import type { Hindrances } from './hindrances.ts';

export interface WorldParts {
  readonly kernel: Kernel;
  readonly network: Network;
  /** By name, in the order of the topology, with the clients' machines. */
  readonly machines: ReadonlyMap<string, Machine>;
  /** All processes by name: data nodes, clients, probes. */
  readonly processes: ReadonlyMap<string, SimProcess>;
  /** Names of clients and probes; each has a machine of the same name. */
  readonly clients: ReadonlySet<string>;
  /** The data nodes, ordered by name. */
  readonly views: readonly NodeView[];
  /** Ordered by name. */
  readonly sentinels: readonly SentinelView[];
  /** The sentinel that was elected last, dead or alive; null: none yet. */
  sentinelLeader(): SentinelView | null;
  /** The nodes of the cluster and the owners of slots; empty without a cluster. */
  readonly cluster: Pick<ClusterWatch, 'nodes' | 'nameOf' | 'owner' | 'owners'>;
  /** What affected whom; strikes add themselves. */
  readonly hindrances: Hindrances;
  readonly pods: Pods;
  readonly operator: Operator;
  readonly operatorProcess: SimProcess;
  /** The server's password; null: none. */
  passwordOf(process: SimProcess): string | null;
  /** Starts a process that does a task over the network: `redis-cli`, the next one `redis-cli-2`, and so on. */
  startTool(task: AdminTask): SimProcess;
  /** The password of the cluster's nodes. */
  readonly clusterPassword: string | undefined;
  /**
   * By client or sentinel: the primary that it believes in, as `address:port`. For a sentinel: that of its first name.
   */
  readonly beliefs: ReadonlyMap<string, string>;
  /** A machine is on again without an action; restart policies now start its processes. */
  bootedByItself(machine: Machine): void;
}
