/**
 * The types of a process in a scenario file's topology.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */

/** A data node or a sentinel. */
export interface ProcessInput {
  /** Its name, which clients also use as its hostname. */
  readonly name: string;
  /** Whether it is a data node or a sentinel. */
  readonly kind?: 'redis' | 'sentinel';
  /** The data node that it initially replicates from, with that node's password as masterauth unless it has its own; write a replicaof directive to leave that out (default: none, it is a primary). */
  readonly follows?: string;
  /** The zone of its machine, if that is not listed in `machines` (default: `zone-a`). */
  readonly zone?: string;
  /** The machine that it runs on (default: a dedicated machine with the same name). */
  readonly machine?: string;
  /** The port that it listens on (default: 6379, or 26379 for a sentinel). */
  readonly port?: number;
  /** Additional DNS names for its machine. */
  readonly aliases?: readonly string[];
  /** Its configuration lines, such as `["appendonly", "yes"]`; a sentinel without any monitors all primaries. */
  readonly directives?: readonly (readonly string[])[];
  /** What the entrypoint does with its configuration file on restart (default: `none`, or `kept` for a sentinel). */
  readonly configFile?: 'none' | 'rewritten' | 'set' | 'kept' | 'ofPod';
  /** What the image's entrypoint does over the network before each restart; set by importers. */
  readonly entrypoint?: Entrypoint;
  /** Its container's restart policy. */
  readonly restart?: 'no' | 'always' | 'on-failure' | 'unless-stopped';
  /** The maximum number of restarts (default: unlimited). */
  readonly restartsMax?: number;
  /** Its data is on a volume, which outlives the container. */
  readonly persistentData?: boolean;
  /** A data directory that is not on a lasting volume. */
  readonly dataDirectory?: DataDirectory;
  /** When a cluster node loses its nodes.conf (default: with its data). */
  readonly nodesFileLostAt?: 'restart' | 'replacement' | 'never';
  /** It is the main process of a container, which exits with it. */
  readonly isContainer?: boolean;
  /** A container's process 1, if that is not the server. */
  readonly wrapper?: Wrapper;
  /** It is a container in a Docker network, so its names resolve only while it runs. */
  readonly dockerDns?: DockerDnsInput;
  /** Where it was defined, for use in messages. */
  readonly origin?: string;
  /** The Redis or Valkey version (default: `redis-7.0`). */
  readonly version?: 'redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9';
  /** As a sentinel of `redis-6.2`, it looks a name up only once, like older versions. */
  readonly resolvesOnce?: boolean;
  /** The container's memory limit; a server that exceeds it is killed (default: no limit). */
  readonly memoryBytesMax?: number;
  /** How long a container that has exited waits before it restarts. */
  readonly restartDelays?: RestartDelaysInput;
  /** The container's startup, liveness and readiness probes. */
  readonly probes?: HealthProbesInput;
  /** The hook that runs before the container gets SIGTERM. */
  readonly preStop?: PreStopInput;
  /** Restarts a data node that disagrees with the sentinels of its entrypoint about the primary, as redis-ha's sidecar does. */
  readonly sidecar?: Sidecar;
  /** The grace period of its container between SIGTERM and SIGKILL; it overrides the pod's. */
  readonly graceMs?: number;
  /** The aliases that resolve to it only while its pod is ready. */
  readonly services?: readonly string[];
  /** The definition that a process gets when its container or pod is next replaced. */
  readonly next?: Revision;
}

/** What the image's entrypoint does over the network before each restart; set by importers. */
interface Entrypoint {
  /** The sentinels that the entrypoint asks for the primary. */
  readonly ask: AskSentinels | null;
  /** How long it waits for the primary's port. */
  readonly waitForPrimaryMs: number;
  /** Cluster node names that must resolve. */
  readonly nodes?: NodeNames;
  /** The primary to replicate from after a restart, or null for none (default: the primary in `directives`). */
  readonly follows?: string | null;
  /** A start script that runs at every start after the first; set by importers. */
  readonly script?: StartScript;
}

/** The sentinels that the entrypoint asks for the primary. */
interface AskSentinels {
  /** The name under which they monitor the primary. */
  readonly primaryName: string;
  /** The sentinels, queried in this order. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password: string | null;
  /** How many times the whole list is tried. */
  readonly tries: number;
  /** The pause between rounds. */
  readonly pauseMs: number;
  /** What it does if no sentinel replies. */
  readonly otherwise: 'exit' | 'primary' | 'directives';
  /** The primary that they report must accept connections. */
  readonly mustAnswer?: boolean;
  /** The sentinels are behind a Service, which routes each query to one of the pods that appear ready. */
  readonly service?: AskedService;
  /** The data nodes that are asked if no sentinel replies. */
  readonly servers?: AskedServers;
  /** A data node that learns of no primary keeps its last role. */
  readonly keepsRole?: boolean;
  /** How long a restarted primary waits for a failover. */
  readonly failoverWaitMs?: number;
  /** Run the init script of redis-ha, which forces a failover if the primary does not reply. */
  readonly forcesFailover?: boolean;
}

/** The sentinels are behind a Service, which routes each query to one of the pods that appear ready. */
interface AskedService {
  /** The timeout for one query. */
  readonly timeoutMs: number;
  /** How many queries it sends, even if they succeed. */
  readonly questions: number;
}

/** The data nodes that are asked if no sentinel replies. */
interface AskedServers {
  /** The data nodes, queried in this order. */
  readonly places: readonly string[];
  /** How long they are queried until one is a primary. */
  readonly waitMs: number;
}

/** Cluster node names that must resolve. */
interface NodeNames {
  /** The hostnames. */
  readonly names: readonly string[];
  /** Lookup attempts per name. */
  readonly tries: number;
  /** The pause between attempts. */
  readonly pauseMs: number;
  /** Only running containers resolve. */
  readonly whileRunning: boolean;
}

/** A start script that runs at every start after the first; set by importers. */
interface StartScript {
  /** The init containers of its pod. */
  readonly init?: readonly ScriptContainer[];
  /** A container that runs a script. */
  readonly container: ScriptContainer;
  /** The container's host name. */
  readonly ownName: string;
  /** That name with its domain. */
  readonly fullName: string;
  /** The server that the image's own entrypoint starts. */
  readonly program: string;
  /** The path of the data directory. */
  readonly dataPath: string;
  /** The names that it resolves without DNS. */
  readonly hosts: readonly ScriptHost[];
  /** The passwords that its texts refer to. */
  readonly secrets: readonly ScriptSecret[];
  /** The server's command at the first start. */
  readonly server: readonly string[];
  /** The configuration that the first start produced. */
  readonly directives: readonly (readonly string[])[];
}

/** A container that runs a script. */
interface ScriptContainer {
  /** The key of its command, for use in messages. */
  readonly key: string;
  /** Its command. */
  readonly command: readonly string[];
  /** The image's `/bin/sh` (default: unknown). */
  readonly sh?: 'dash' | 'ash' | 'alpine';
  /** Its variables. */
  readonly environment: readonly string[];
  /** The files that it may read. */
  readonly files: readonly ScriptFile[];
  /** Its directories. */
  readonly directories: readonly string[];
  /** Its mounted directories. */
  readonly volumes: readonly ScriptVolume[];
  /** The directories that may have other files. */
  readonly unlisted: readonly string[];
  /** The paths that are known not to exist. */
  readonly missing: readonly string[];
  /** The files that its first start wrote. */
  readonly written: readonly ScriptFile[];
}

/** A file of a container. */
interface ScriptFile {
  /** Its path. */
  readonly path: string;
  /** Its text (default: unknown). */
  readonly text?: string;
  /** A server cannot replace it. */
  readonly isPinned?: boolean;
}

/** A mounted directory. */
interface ScriptVolume {
  /** Its path. */
  readonly path: string;
  /** The volume and the directory in it. */
  readonly name: string;
  /** How long its files last. */
  readonly lasts: 'always' | 'pod' | 'start';
}

/** A name that a script resolves without DNS. */
interface ScriptHost {
  /** The name. */
  readonly name: string;
  /** Its address. */
  readonly address: string;
  /** What the address leads to. */
  readonly kind: 'fixed' | 'service' | 'outside' | 'absent';
  /** The ports that lead to other ports. */
  readonly ports?: readonly ScriptPort[];
}

/** A port of a Service. */
interface ScriptPort {
  /** The port of the Service. */
  readonly port: number;
  /** The port of its pods. */
  readonly target: number;
}

/** A password that a script uses. */
interface ScriptSecret {
  /** The password. */
  readonly password: string;
}

/** A data directory that is not on a lasting volume. */
interface DataDirectory {
  /** Its path. */
  readonly path: string;
  /** Where the container has a volume instead. */
  readonly unusedMount?: string;
  /** Every restart empties it, as in a pod without a volume; ignored with `persistentData`. */
  readonly isLostAtRestart?: boolean;
}

/** A container's process 1, if that is not the server. */
interface Wrapper {
  /** Whether it forwards SIGTERM, ignores it, or exits and so kills the server. */
  readonly onStop?: 'forwards' | 'ignores' | 'exits';
  /** Whether it exits with the server, exits with status 0, or keeps running. */
  readonly onServerExit?: 'exits' | 'succeeds' | 'stays';
}

/** It is a container in a Docker network, so its names resolve only while it runs. */
export interface DockerDnsInput {
  /** The names in its /etc/hosts, which always resolve for it. */
  readonly hosts?: readonly string[];
  /** The unknown names whose lookups take `dns.unknownNameMs` (default: `all`). */
  readonly forwards?: 'all' | 'dotted' | 'none';
}

/** How long a container that has exited waits before it restarts. */
export interface RestartDelaysInput {
  /** The first delay. */
  readonly firstMs: number;
  /** The second delay, which doubles with each further restart. */
  readonly nextMs: number;
  /** At most. */
  readonly maxMs: number;
  /** How long the container must run before the delay is reset. */
  readonly resetAfterMs: number;
}

/** The container's startup, liveness and readiness probes. */
export interface HealthProbesInput {
  /** The other probes wait until it succeeds; a container that fails it is terminated. */
  readonly startup?: HealthProbe;
  /** A container that fails it is terminated, then restarted by its restart policy. */
  readonly liveness?: HealthProbe;
  /** A container that fails it is not ready, and a rolling update waits for it. */
  readonly readiness?: HealthProbe;
}

/** A health check that the platform runs on a container. */
interface HealthProbe {
  /** The commands, run in order; each must get its expected reply; none for a probe that only connects. */
  readonly asks: readonly HealthQuestion[];
  /** The delay between the container's start and the first probe. */
  readonly delayMs: number;
  /** The interval between probes. */
  readonly everyMs: number;
  /** The timeout for all commands together. */
  readonly timeoutMs: number;
  /** Consecutive failures before the probe counts as failed. */
  readonly failures: number;
  /** Consecutive successes before the probe counts as passed. */
  readonly successes: number;
}

/** A command and its expected reply. */
interface HealthQuestion {
  /** The command and its arguments. */
  readonly command: readonly string[];
  /** The reply must contain one of these. */
  readonly wants: readonly string[];
  /** The reply must contain none of these. */
  readonly rejects?: readonly string[];
  /** The server to query (default: the container itself). */
  readonly server?: string;
  /** Skip this command once the container has replied as expected. */
  readonly once?: boolean;
}

/** The hook that runs before the container gets SIGTERM. */
export interface PreStopInput {
  /** How long the hook sleeps. */
  readonly sleepMs?: number;
  /** Fails over to another server if the primary is in this pod. */
  readonly handOver?: HandOver;
  /** The hook of an operator's pod, in place of the other fields: orders a failover if its server is a primary. */
  readonly failover?: FailoverHook;
}

/** Fails over to another server if the primary is in this pod. */
interface HandOver {
  /** The port of the sentinel in the same pod. */
  readonly sentinelPort: number;
  /** The name under which that sentinel monitors the primary. */
  readonly primaryName: string;
  /** The sentinel's password. */
  readonly password: string | null;
  /** How long the server pauses writes (default: no pause). */
  readonly pauseWritesMs?: number;
  /** Trigger the failover; otherwise only wait for it. */
  readonly orders: boolean;
  /** How long to wait for the sentinel to report a new primary. */
  readonly waitMs: number;
  /** Do not wait if the sentinel rejects the failover or is down. */
  readonly endsIfRefused?: boolean;
  /** The name of the sentinels' service (default: the sentinel is in the same pod). */
  readonly sentinelHost?: string;
  /** Request a coordinated failover. */
  readonly isCoordinated?: boolean;
  /** How long the hook sleeps after the failover that it requested. */
  readonly lingerMs?: number;
  /** Wait until the server itself is a replica, rather than for the sentinel's reply. */
  readonly awaitsDemotion?: boolean;
}

/** The hook of an operator's pod, in place of the other fields: orders a failover if its server is a primary. */
interface FailoverHook {
  /** After the order, sleep and save, or wait for the demotion; or CLUSTER FAILOVER. */
  readonly script: 'sleep' | 'demotion' | 'cluster';
  /** The sentinels behind the Service that it asks. */
  readonly sentinels?: readonly string[];
  /** The name under which they monitor the primary. */
  readonly primaryName?: string;
  /** The password of the sentinels. */
  readonly password?: string;
  /** How long the hook sleeps or waits. */
  readonly waitMs?: number;
}

/** Restarts a data node that disagrees with the sentinels of its entrypoint about the primary, as redis-ha's sidecar does. */
interface Sidecar {
  /** The interval between comparisons. */
  readonly everyMs: number;
  /** The time until a disagreement is checked again. */
  readonly recheckMs: number;
  /** Rounds without a reply before SENTINEL RESET. */
  readonly resetAfter: number;
}

/** The definition that a process gets when its container or pod is next replaced. */
interface Revision {
  /** Its new configuration lines. */
  readonly directives: readonly (readonly string[])[];
  /** What the entrypoint does with its configuration file on restart (default: `none`, or `kept` for a sentinel). */
  readonly configFile?: 'none' | 'rewritten' | 'set' | 'kept' | 'ofPod';
  /** What the image's entrypoint does over the network before each restart; set by importers. */
  readonly entrypoint?: Entrypoint;
  /** Its data is on a volume, which outlives the container. */
  readonly persistentData?: boolean;
  /** A container's process 1, if that is not the server. */
  readonly wrapper?: Wrapper;
  /** The first new container has an empty data directory. */
  readonly startsEmpty?: boolean;
}
