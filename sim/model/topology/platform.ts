/**
 * Topology data that describes how the platform restarts, probes and terminates containers and pods. Importers fill it
 * in. Where a field is absent, Docker's behaviour applies, which involves no probes or hooks.
 *
 * Source: Kubernetes, "Pod Lifecycle", "Liveness, Readiness, and Startup Probes", "Container Lifecycle Hooks" and
 * "Disruptions"; Docker, "Start containers automatically".
 */

/** Restart backoff for a container that has exited: first `firstMs`, then `nextMs`, doubling each time after that. */
export interface RestartDelays {
  readonly firstMs: number;
  readonly nextMs: number;
  readonly maxMs: number;
  /** The backoff resets once the container has run for longer than this. */
  readonly resetAfterMs: number;
}

export const DOCKER_DELAYS: RestartDelays = { firstMs: 100, nextMs: 200, maxMs: 60_000, resetAfterMs: 10_000 };
export const KUBERNETES_DELAYS: RestartDelays = { firstMs: 0, nextMs: 10_000, maxMs: 300_000, resetAfterMs: 600_000 };

export const ON_STOP = ['forwards', 'ignores', 'exits'] as const;
export const ON_SERVER_EXIT = ['exits', 'succeeds', 'stays'] as const;

/** A container's PID 1, such as a shell, when the server is not PID 1 itself. */
export interface Wrapper {
  /**
   * How the wrapper handles the stop signal. `forwards`: it passes the signal on, and waits for the server. `ignores`:
   * the server runs until it is killed after the grace period. `exits`: the server is killed immediately.
   */
  readonly onStop: (typeof ON_STOP)[number];
  /**
   * How the wrapper reacts when the server exits. `exits`: it exits as the server did. `succeeds`: it exits with status
   * 0, which `on-failure` does not restart. `stays`: the container keeps running, so no restart policy acts.
   */
  readonly onServerExit: (typeof ON_SERVER_EXIT)[number];
}

/** A command that a Kubernetes probe sends to a server, as `redis-cli` would. */
export interface HealthQuestion {
  readonly command: readonly string[];
  /** The reply must contain one of these strings. Error replies can match too. */
  readonly wants: readonly string[];
  /** The reply must contain none of these strings. */
  readonly rejects?: readonly string[];
  /** The server to query, as `host:port`. Default: the container itself. */
  readonly server?: string;
  /** Skip this command once the container has returned an expected reply to it. */
  readonly once?: boolean;
}

export interface HealthProbe {
  /** The commands to send, in order. Each must return an expected reply. Empty for a probe that only connects. */
  readonly asks: readonly HealthQuestion[];
  /** Delay between the container's start and the first probe. */
  readonly delayMs: number;
  readonly everyMs: number;
  /** The timeout for all commands together. */
  readonly timeoutMs: number;
  /**
   * Number of consecutive failures after which the probe counts as failed. It counts as passed after `successes`
   * consecutive successes.
   */
  readonly failures: number;
  readonly successes: number;
}

/** Returns the minimum time from the last reply of a hung container until the probe counts as failed. */
export const probeFailureDelayMs = ({ everyMs, timeoutMs, failures }: HealthProbe): number =>
  (failures - 1) * Math.max(everyMs, timeoutMs) + timeoutMs;

/** The Kubernetes probes of a container. The liveness and readiness probes wait until `startup` has succeeded. */
export interface HealthProbes {
  readonly startup?: HealthProbe;
  /** The liveness probe. A container that fails it is terminated and then restarted according to its restart policy. */
  readonly liveness?: HealthProbe;
  /**
   * The readiness probe. A container that fails it keeps running but is not ready, and a rolling update waits for it.
   */
  readonly readiness?: HealthProbe;
}

/** A preStop hook that requests or awaits a Sentinel failover if the primary is in the pod that is being stopped. */
export interface HandOver {
  /** The port of the sentinel in the same pod. `primaryName` is the name under which it monitors the primary. */
  readonly sentinelPort: number;
  readonly primaryName: string;
  /** The sentinel's password, or `null` if it has none. */
  readonly password: string | null;
  /** How long to pause writes on the container's own server with CLIENT PAUSE. Default: writes are not paused. */
  readonly pauseWritesMs?: number;
  /** Whether the hook requests the failover rather than only waiting for it. */
  readonly orders: boolean;
  /** How long the hook waits for the sentinel to report a new primary. */
  readonly waitMs: number;
  /** Exit the hook without waiting if the sentinel refuses the request or is down. */
  readonly endsIfRefused?: boolean;
  /** The name of the sentinels' service, if they have pods of their own. */
  readonly sentinelHost?: string;
  /** Whether the hook requests a coordinated failover, which Valkey 9 has. */
  readonly isCoordinated?: boolean;
  /** How long the hook sleeps after it has requested the failover and waited for it. */
  readonly lingerMs?: number;
  /**
   * Whether the hook checks the role of its own server and waits for its demotion. Default: the hook waits until the
   * sentinel reports another primary.
   */
  readonly awaitsDemotion?: boolean;
}

/** The sidecar of the chart redis-ha, which restarts a server that disagrees with the sentinels about the primary. */
export interface Sidecar {
  readonly everyMs: number;
  /**
   * How long the sidecar waits before it checks again that its server disagrees with the sentinels about the primary.
   */
  readonly recheckMs: number;
  /** The number of consecutive rounds without a sentinel's reply after which the sidecar sends SENTINEL RESET. */
  readonly resetAfter: number;
}

export const FAILOVER_SCRIPTS = ['sleep', 'demotion', 'cluster'] as const;

/**
 * The preStop hook that a Kubernetes operator gives its pods. It requests a failover if the pod's server is a primary,
 * and does not pause writes.
 */
export interface FailoverHook {
  /**
   * - `sleep`: SENTINEL FAILOVER, a sleep of `waitMs`, then SAVE.
   * - `demotion`: SENTINEL FAILOVER, then it waits up to `waitMs` for its server to become a replica.
   * - `cluster`: CLUSTER FAILOVER on the most advanced replica.
   */
  readonly script: (typeof FAILOVER_SCRIPTS)[number];
  /**
   * The `host:port` of each sentinel behind the Service that the hook queries. `primaryName` is the name under which
   * they monitor the primary, and `password` is their password.
   */
  readonly sentinels?: readonly string[];
  readonly primaryName?: string;
  readonly password?: string;
  readonly waitMs?: number;
}

/** The hook that runs before a container receives SIGTERM. */
export interface PreStop {
  readonly sleepMs?: number;
  readonly handOver?: HandOver;
  /** An operator's failover hook. If it is set, the other fields are ignored. */
  readonly failover?: FailoverHook;
}

export const UPDATE_STRATEGIES = ['rolling', 'recreate', 'onDelete', 'operator'] as const;

/** How an update replaces the pods of a StatefulSet or Deployment. */
export interface PodUpdate {
  /**
   * - `rolling`: a few pods at a time, from last to first.
   * - `recreate`: all pods are terminated before any new one starts.
   * - `onDelete`: an update replaces no pod.
   * - `operator`: the operator of a RedisFailover deletes the pods, the primary last.
   */
  readonly strategy: (typeof UPDATE_STRATEGIES)[number];
  /** The number of pods, counted from the first, that an update does not replace. Default: 0. */
  readonly partition?: number;
  /** How many new pods may run in addition to the old ones. Default: 0, so that an old pod is terminated first. */
  readonly surgeMax?: number;
  /** How many pods may be unavailable during a rolling update. Default: 0 if `surgeMax` is above 0, otherwise 1. */
  readonly unavailableMax?: number;
  /** How long a new pod must be ready before the update continues. Default: 0. */
  readonly minReadyMs?: number;
}

/** The settings of a machine that is a Kubernetes pod. */
export interface Pod {
  /** The StatefulSet or Deployment that the pod belongs to. Pods get their ordinals in the order of `machines`. */
  readonly set: string;
  /** The termination grace period of the pod's containers, including their hooks. */
  readonly graceMs: number;
  /** Whether other nodes know the pod by its service address, which stays the same when the pod is replaced. */
  readonly keepsAddress?: boolean;
  /**
   * Maximum number of pods in the set that may be unavailable during a node drain (the disruption budget). Default:
   * all.
   */
  readonly awayMax?: number;
  /**
   * Whether the pod may share a host with another pod of its set (no anti-affinity). Default: each pod has its own
   * host.
   */
  readonly mayShare?: boolean;
  /** Whether the pod can run on only one Kubernetes node. If so, `faultline check` does not drain that node. */
  readonly isPinned?: boolean;
  /** Whether the pod exists only after a scale-up, or as an extra pod of a rolling update (`maxSurge`). */
  readonly isSpare?: boolean;
  /** How the pod's StatefulSet or Deployment is updated. Default: one pod at a time, as in a StatefulSet. */
  readonly update?: PodUpdate;
  /** Whether the pod belongs to a Deployment, which replaces an evicted pod without waiting for the pod's node. */
  readonly inDeployment?: boolean;
  /**
   * Whether the pod is recreated only once all earlier pods of its set are ready (`podManagementPolicy: OrderedReady`).
   */
  readonly isOrdered?: boolean;
  /** How long the pod stays on a lost node before it is evicted (`tolerationSeconds`). Default: five minutes. */
  readonly toleratesMs?: number;
  /**
   * Whether the pod's volume attaches to only one Kubernetes node at a time. If so, no replacement pod starts while the
   * pod's node is unreachable.
   */
  readonly holdsVolume?: boolean;
}

/**
 * The time without heartbeats after which Kubernetes considers a node lost, and marks its pods as not ready
 * (`node-monitor-grace-period`).
 */
export const NODE_LOST_MS = 50_000;
const TOLERATES_MS_DEFAULT = 300_000;

/** Whether the pod is replaced after it is evicted from a lost node. */
export const leavesLostNode = (pod: Pod | undefined): pod is Pod =>
  pod?.inDeployment === true && pod.holdsVolume !== true;

/** Returns the time from the last heartbeat of a pod's node until the pod is evicted. */
export const evictedAfterMs = ({ toleratesMs = TOLERATES_MS_DEFAULT }: Pod): number => NODE_LOST_MS + toleratesMs;
