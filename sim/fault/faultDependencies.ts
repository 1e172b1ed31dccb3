/** The parts of a simulation that faults and actions operate on. */
import type { ClusterWatch } from '../verify/watch/clusterWatch.ts';
import type { GroupViews } from '../verify/views/groupViews.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { SentinelView } from '../verify/views/sentinelView.ts';
import type { AdminTask } from '../world/client/cluster/clusterAdmin.ts';
import type { Operator } from '../world/client/operator.ts';
import type { Network } from '../world/net/network.ts';
import type { NetStack } from '../world/net/netStack.ts';
import type { SimSocket } from '../world/net/simSocket.ts';
import type { PlanEntry } from '../model/scenario.ts';
import type { Machine } from '../world/machine/machine.ts';
import type { Pods } from '../world/machine/pods.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import type { Kernel } from '../base/time/kernel.ts';
import type { DisruptionLog } from '../verify/causes/disruptionLog.ts';
import type { Holds } from './holds.ts';

/** A command that a step `atCommand` has waited for. It, or its reply, is being held on its connection. */
export interface CaughtCommand {
  /** The command's name and first key, or the channel of a Pub/Sub message. */
  readonly label: string;
  readonly isMessage: boolean;
  readonly sender: SimProcess;
  /** The sender's end of the connection. */
  readonly socket: SimSocket;
  /** The data node that serves the connection, or null if it is unknown. */
  readonly server: SimProcess | null;
  /** The replicas that `primaryLost` has kept the command from. */
  readonly replicas: readonly NodeView[];
  /** Lets what is held continue. */
  release(): void;
}

/** The commands that users' code sends in a run. */
export interface UserCommands {
  /** The names of the machines that run users' code. */
  readonly senders: readonly string[];
  /** Whether something in the deployment replaces a dead primary with a replica. */
  readonly failsOver: boolean;
  /** Calls `caught` at the command that the step waits for. Returns a function that ends the wait. */
  arm(entry: PlanEntry, caught: (command: CaughtCommand) => void): () => void;
  /** Makes the connections that replace the open ones between two groups of machines break at their first command. */
  resetSuccessors(left: readonly NetStack[], right: readonly NetStack[], withinMs: number): void;
}

export interface FaultDependencies {
  readonly kernel: Kernel;
  readonly network: Network;
  /** All machines by name, in topology order, including client machines. */
  readonly machines: ReadonlyMap<string, Machine>;
  /** All processes by name: data nodes, clients and availability probes. */
  readonly processes: ReadonlyMap<string, SimProcess>;
  /** Names of the clients and availability probes. Each runs on a machine of the same name. */
  readonly clients: ReadonlySet<string>;
  /** The data nodes, sorted by name. */
  readonly views: readonly NodeView[];
  /** The sentinels, sorted by name. */
  readonly sentinels: readonly SentinelView[];
  /** Roles such as `the primary` refer to the main group. Default: all servers are one group. */
  readonly groups?: GroupViews;
  /** Returns the most recently elected sentinel, running or not, or `null` if none has been elected. */
  sentinelLeader(): SentinelView | null;
  /** The cluster nodes and slot owners. Empty if there is no cluster. */
  readonly cluster: Pick<ClusterWatch, 'nodes' | 'nameOf' | 'owner' | 'owners'>;
  /** Which faults affected which processes. Faults register themselves when injected. */
  readonly disruptions: DisruptionLog;
  /** The faults that currently share an effect. */
  readonly holds: Holds;
  readonly commands: UserCommands;
  readonly pods: Pods;
  readonly proxies?: readonly SimProcess[];
  readonly operator: Operator;
  readonly operatorProcess: SimProcess;
  /** Returns the server's password, or `null` if it has none. */
  passwordOf(process: SimProcess): string | null;
  /**
   * Starts a process that performs a task over the network. The processes are named `redis-cli`, `redis-cli-2`, and so
   * on.
   */
  startTool(task: AdminTask): SimProcess;
  /** The password of the cluster nodes. */
  readonly clusterPassword: string | undefined;
  /** Returns how long servers have loaded or synced a declared dataset so far. */
  syncingMs(): number;
  /**
   * The primary that each client or sentinel currently sees, as `address:port`. For a sentinel, this is its first
   * monitored primary.
   */
  readonly beliefs: ReadonlyMap<string, string>;
  /** Called when a machine has powered on again without a plan action. Restart policies then start its processes. */
  bootedByItself(machine: Machine): void;
  /**
   * Starts those of the given processes that are down. This applies only to servers, proxies, and the clients that the
   * `up` command or `simulate` connects.
   */
  restart(processes: readonly SimProcess[]): void;
}
