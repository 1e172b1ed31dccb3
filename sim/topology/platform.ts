/**
 * What the platform does with containers and pods, as data of a topology: when it starts them again, how it looks
 * whether they live, and how it ends them. Importers write it; whoever lacks a field is treated as by Docker, which
 * asks nobody.
 *
 * Source: Kubernetes, "Pod Lifecycle", "Liveness, Readiness, and Startup Probes", "Container Lifecycle Hooks" and
 * "Disruptions"; Docker, "Start containers automatically".
 */

/**
 * How long a container that has ended waits for its next start: first `firstMs`, then `nextMs` and twice as long each
 * time.
 */
export interface RestartDelays {
  readonly firstMs: number;
  readonly nextMs: number;
  readonly maxMs: number;
  /** Once it has run for longer than this, the next delay is the first one again. */
  readonly resetAfterMs: number;
}

export const DOCKER_DELAYS: RestartDelays = { firstMs: 100, nextMs: 200, maxMs: 60_000, resetAfterMs: 10_000 };
export const KUBERNETES_DELAYS: RestartDelays = { firstMs: 0, nextMs: 10_000, maxMs: 300_000, resetAfterMs: 600_000 };

/** What a probe asks a server, as `redis-cli` would. */
export interface HealthQuestion {
  readonly command: readonly string[];
  /** One of these must be in the answer, be it an error. */
  readonly wants: readonly string[];
  /** `host:port`; if missing: the container itself. */
  readonly server?: string;
  /** A container that has answered it once as wanted is not asked again. */
  readonly once?: boolean;
}

export interface HealthProbe {
  /** One after another; each must be answered as wanted. */
  readonly asks: readonly HealthQuestion[];
  /** From the container's start to the first time. */
  readonly delayMs: number;
  readonly everyMs: number;
  /** For all questions together. */
  readonly timeoutMs: number;
  /** So many failures, or successes, in a row are needed until it counts. */
  readonly failures: number;
  readonly successes: number;
}

/** From the last answer of a container that hangs until the probe has failed, at least. */
export const patienceMs = ({ everyMs, timeoutMs, failures }: HealthProbe): number =>
  (failures - 1) * Math.max(everyMs, timeoutMs) + timeoutMs;

/** The probes of a container. Until `startup` has succeeded, the others wait. */
export interface HealthProbes {
  readonly startup?: HealthProbe;
  /** A container that fails it is ended, and its restart policy starts it again. */
  readonly liveness?: HealthProbe;
  /** A container that fails it is not ready: nothing happens to it, but a rolling update waits. */
  readonly readiness?: HealthProbe;
}

/** A hook that makes another server the primary, if the container's pod has it. */
export interface HandOver {
  /** The sentinel in the same pod that is asked, and the name under which it knows the primary. */
  readonly sentinelPort: number;
  readonly primaryName: string;
  /** The sentinel's password; null: none. */
  readonly password: string | null;
  /** How long the container's own server takes no more writes (CLIENT PAUSE); if missing: it goes on. */
  readonly pauseWritesMs?: number;
  /** Whether it orders the failover, or only waits for it. */
  readonly orders: boolean;
  /** How long it waits until the sentinel names another primary. */
  readonly waitMs: number;
  /** If the sentinel refuses the order, or is gone, the hook does not wait. */
  readonly endsIfRefused?: boolean;
}

/** What happens before a container gets SIGTERM. */
export interface PreStop {
  readonly sleepMs?: number;
  readonly handOver?: HandOver;
}

/** A machine that is a pod. */
export interface Pod {
  /** The set that it belongs to, in which the order of machines is that of their ordinals. */
  readonly set: string;
  /** How long its containers may take to end, with their hooks. */
  readonly graceMs: number;
  /** The addresses that others know are those of its service, and stay when it is replaced. */
  readonly keepsAddress?: boolean;
  /** How many pods of its set may be away at once while nodes are drained (a disruption budget); if missing: all. */
  readonly awayMax?: number;
  /** Nothing keeps it off the computer of another pod of its set (no anti-affinity); if missing: they have one each. */
  readonly mayShare?: boolean;
  /** It is not there before its set is scaled up. */
  readonly isSpare?: boolean;
}
