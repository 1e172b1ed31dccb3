/**
 * The types of a process in a scenario file's topology.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */

/** A server process: a data node or a sentinel. */
export interface ProcessInput {
  /** The process's name, which clients also use as its hostname. */
  readonly name: string;
  /** Whether the process is a data node (`redis`) or a sentinel. */
  readonly kind?: 'redis' | 'sentinel';
  /** The name of the data node that this process initially replicates from (default: none). Unless the process sets `masterauth`, it gets that node's `requirepass` as its `masterauth`. For a replica without that password, write a `replicaof` directive instead. */
  readonly follows?: string;
  /** The availability zone of the process's machine, if `machines` does not list that machine (default: `zone-a`). */
  readonly zone?: string;
  /** The name of the machine that the process runs on (default: a dedicated machine named after the process). */
  readonly machine?: string;
  /** The port that the process listens on (default: 6379, or 26379 for a sentinel). */
  readonly port?: number;
  /** Additional DNS names for the process's machine. */
  readonly aliases?: readonly string[];
  /** The process's configuration lines, such as `["appendonly", "yes"]`; a sentinel without this field monitors all primaries, with the settings in the topology's `watch`. */
  readonly directives?: readonly (readonly string[])[];
  /** What happens to the server's configuration file on a restart (default: `none`, or `kept` for a sentinel). With `none`, there is no file, so CONFIG REWRITE fails. With `rewritten`, the entrypoint writes a new file at every start. With `set`, the entrypoint sets its own directives in the existing file and keeps the others. With `kept`, only the server changes the file. With `ofPod`, an init container writes the file when the pod starts, and a container restart keeps it. */
  readonly configFile?: 'none' | 'rewritten' | 'set' | 'kept' | 'ofPod';
  /** What the image's entrypoint does over the network before each restart; set by importers. */
  readonly entrypoint?: Entrypoint;
  /** The restart policy of the process's container, as in Docker. */
  readonly restart?: 'no' | 'always' | 'on-failure' | 'unless-stopped';
  /** How many times the restart policy may restart the process (default: unlimited). */
  readonly restartsMax?: number;
  /** Whether the server keeps its data on a volume that outlives the container. */
  readonly persistentData?: boolean;
  /** The server's data directory, if it is not on a persistent volume. */
  readonly dataDirectory?: DataDirectory;
  /** When a cluster node loses its nodes.conf: at every restart or replacement (`restart`), only when its container or pod is replaced (`replacement`), or `never` (default: whenever the node loses its data). */
  readonly nodesFileLostAt?: 'restart' | 'replacement' | 'never';
  /** Whether the server is the main process of a container, so that its child processes, such as a background save, are killed when it exits. */
  readonly isContainer?: boolean;
  /** The wrapper, such as a shell, that runs as the container's PID 1 and starts the server (default: the server is PID 1). */
  readonly wrapper?: Wrapper;
  /** The DNS settings of a container in a Docker network; with this field, the container's names resolve only while the container runs. */
  readonly dockerDns?: DockerDnsInput;
  /** Where the process is defined, such as a file and a key, for use in messages. */
  readonly origin?: string;
  /** The Redis or Valkey version that the server runs (default: `redis-7.0`). */
  readonly version?: 'redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9';
  /** Whether the sentinel resolves each hostname only once, as versions before Redis 6.2 do; applies only while the sentinel runs as `redis-6.2`. */
  readonly resolvesOnce?: boolean;
  /** The container's memory limit; a server that exceeds it is killed (default: no limit). */
  readonly memoryBytesMax?: number;
  /** The restart backoff: how long a container that has exited waits before it restarts (default: Docker's backoff, or that of Kubernetes for servers that an operator manages). */
  readonly restartDelays?: RestartDelaysInput;
  /** The container's startup, liveness and readiness probes. */
  readonly probes?: HealthProbesInput;
  /** The Kubernetes preStop hook, which runs before the container gets SIGTERM. */
  readonly preStop?: PreStopInput;
  /** The split-brain sidecar of the redis-ha Helm chart, which restarts the data node if the node and the sentinels in `entrypoint.ask` disagree about the primary. */
  readonly sidecar?: Sidecar;
  /** The grace period between SIGTERM and SIGKILL for the process's container; overrides the pod's `graceMs`. */
  readonly graceMs?: number;
  /** The names in `aliases` that are Kubernetes Services, which route to the process only while its pod is ready. */
  readonly services?: readonly string[];
  /** The new settings that a process gets when its container or pod is next replaced, as in a rolling update. */
  readonly next?: Revision;
}

/** What the image's entrypoint does over the network before each restart; set by importers. */
interface Entrypoint {
  /** How the entrypoint asks the sentinels for the current primary before the server restarts. */
  readonly ask: AskSentinels | null;
  /** How long the entrypoint waits for the primary's port to open before it exits with status 1; 0 skips the wait. */
  readonly waitForPrimaryMs: number;
  /** The hostnames that a cluster node's entrypoint resolves before the server restarts, to update the addresses in nodes.conf. */
  readonly nodes?: NodeNames;
  /** The `host:port` of the primary that the data node replicates from after a restart, or null to restart as a primary; applies only if `ask` is null (default: the primary in `directives`). */
  readonly follows?: string | null;
  /** The deployment's own start script, which runs at every start after the first, instead of the other `entrypoint` fields and `configFile`; set by importers. */
  readonly script?: StartScript;
}

/** How the entrypoint asks the sentinels for the current primary before the server restarts. */
interface AskSentinels {
  /** The name under which the sentinels monitor the primary. */
  readonly primaryName: string;
  /** The `host:port` of each sentinel, in the order in which the entrypoint queries them. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels, or null if they have none. */
  readonly password: string | null;
  /** How many times the entrypoint tries the whole list of sentinels. */
  readonly tries: number;
  /** How long the entrypoint waits before it tries the list of sentinels again. */
  readonly pauseMs: number;
  /** What the entrypoint does if it finds no primary. `exit` exits with status 1. `primary` uses the primary that the sentinel on this machine last knew, or else this machine's data node. `directives` starts the server with the process's own `directives`. */
  readonly otherwise: 'exit' | 'primary' | 'directives';
  /** Whether the primary that the sentinels report must accept a connection; if it does not, the entrypoint asks again, and exits with status 1 after the last try. */
  readonly mustAnswer?: boolean;
  /** The Kubernetes Service through which the entrypoint reaches the sentinels; the Service routes each query to one of the pods that it considers ready. */
  readonly service?: AskedService;
  /** The data nodes that the entrypoint asks for their role if no sentinel replies; the first primary among them is used. */
  readonly servers?: AskedServers;
  /** Whether a data node keeps the role in its existing configuration file if the entrypoint finds no primary. */
  readonly keepsRole?: boolean;
  /** How long the entrypoint waits for a failover if the sentinels still report the restarting node as the primary (default: 0). */
  readonly failoverWaitMs?: number;
  /** Whether the entrypoint is the init script of the redis-ha Helm chart, which forces a failover if the primary does not reply. */
  readonly forcesFailover?: boolean;
}

/** The Kubernetes Service through which the entrypoint reaches the sentinels; the Service routes each query to one of the pods that it considers ready. */
interface AskedService {
  /** The timeout for one query to the sentinels' Service. */
  readonly timeoutMs: number;
  /** How many times the entrypoint asks for the primary, even if an earlier query got a reply; the last result is used. */
  readonly questions: number;
}

/** The data nodes that the entrypoint asks for their role if no sentinel replies; the first primary among them is used. */
interface AskedServers {
  /** The `host:port` of each data node, in the order in which the entrypoint queries them. */
  readonly places: readonly string[];
  /** How long the entrypoint keeps polling the data nodes for one that is a primary. */
  readonly waitMs: number;
}

/** The hostnames that a cluster node's entrypoint resolves before the server restarts, to update the addresses in nodes.conf. */
interface NodeNames {
  /** The hostnames of the cluster's nodes. */
  readonly names: readonly string[];
  /** How many times the entrypoint looks up each hostname before it exits with status 1. */
  readonly tries: number;
  /** How long the entrypoint waits between lookups of a hostname. */
  readonly pauseMs: number;
  /** Whether a hostname resolves only while its container is running, as in Docker. */
  readonly whileRunning: boolean;
}

/** The deployment's own start script, which runs at every start after the first, instead of the other `entrypoint` fields and `configFile`; set by importers. */
interface StartScript {
  /** The pod's init containers, which run once for each pod. */
  readonly init?: readonly ScriptContainer[];
  /** The server's own container, which runs the start script. */
  readonly container: ScriptContainer;
  /** The container's host name. */
  readonly ownName: string;
  /** The container's host name, including its domain. */
  readonly fullName: string;
  /** The server program that the image's own entrypoint starts, such as `redis-server`. */
  readonly program: string;
  /** The path of the server's data directory in the container. */
  readonly dataPath: string;
  /** The hostnames that the script resolves without the simulated DNS. */
  readonly hosts: readonly ScriptHost[];
  /** The passwords that the script uses; its commands, variables and files contain only placeholders for them. */
  readonly secrets: readonly ScriptSecret[];
  /** The command line with which the script started the server at the first start. */
  readonly server: readonly string[];
  /** The server configuration that the script produced at the first start; on a restart, only the differences from it are applied to the process's `directives`. */
  readonly directives: readonly (readonly string[])[];
}

/** A container that runs a start script. */
interface ScriptContainer {
  /** The key under which the deployment file defines the container's command, for use in messages. */
  readonly key: string;
  /** The container's command and its arguments. */
  readonly command: readonly string[];
  /** Which shell the image has as `/bin/sh`: Debian's `dash`, BusyBox's `ash`, or ash with musl's regular expressions (`alpine`) (default: unknown). */
  readonly sh?: 'dash' | 'ash' | 'alpine';
  /** The container's environment variables, each as `NAME=value`. */
  readonly environment: readonly string[];
  /** The files in the container that the script may read. */
  readonly files: readonly ScriptFile[];
  /** The directories that exist in the container. */
  readonly directories: readonly string[];
  /** The volumes that are mounted in the container. */
  readonly volumes: readonly ScriptVolume[];
  /** The container's directories that may contain files that `files` does not list. */
  readonly unlisted: readonly string[];
  /** The paths in the `unlisted` directories that are known not to exist. */
  readonly missing: readonly string[];
  /** The files that the container wrote at its first start. */
  readonly written: readonly ScriptFile[];
}

/** A file in the container that runs a start script. */
interface ScriptFile {
  /** The file's path in the container. */
  readonly path: string;
  /** The file's contents (default: the file exists, but its contents are unknown). */
  readonly text?: string;
  /** Whether the file is mounted read-only or as a single file, so that the server cannot replace it with CONFIG REWRITE. */
  readonly isPinned?: boolean;
}

/** A volume that is mounted in the container that runs a start script. */
interface ScriptVolume {
  /** The volume's mount path in the container. */
  readonly path: string;
  /** A name that identifies the volume and the mounted directory in it; mounts with the same name in a pod share their files. */
  readonly name: string;
  /** How long the volume's files last: permanently (`always`), as long as the pod (`pod`), or until the container restarts (`start`). */
  readonly lasts: 'always' | 'pod' | 'start';
}

/** A hostname that a start script resolves without the simulated DNS. */
interface ScriptHost {
  /** The hostname that the script looks up. */
  readonly name: string;
  /** The IPv4 address that the hostname resolves to. */
  readonly address: string;
  /** What the hostname refers to. `fixed` is an entry of /etc/hosts, or the Service of a single pod. `service` is a Service that routes to one of its pods. `outside` is a host that is not simulated and is assumed to accept connections. `absent` is a name that does not resolve. */
  readonly kind: 'fixed' | 'service' | 'outside' | 'absent';
  /** The Service's ports that forward to a different port of its pods. */
  readonly ports?: readonly ScriptPort[];
}

/** A port of a Kubernetes Service that forwards to a different port of its pods. */
interface ScriptPort {
  /** The port that the Service exposes. */
  readonly port: number;
  /** The pods' port that the Service forwards to (`targetPort`). */
  readonly target: number;
}

/** A password that a start script uses. */
interface ScriptSecret {
  /** The password that replaces the placeholder when the script passes it to a server. */
  readonly password: string;
}

/** The server's data directory, if it is not on a persistent volume. */
interface DataDirectory {
  /** The path of the data directory in the container. */
  readonly path: string;
  /** The chart value without which no volume is created, although the values ask for one. */
  readonly missingValue?: string;
  /** The mount path of a volume that the container has but does not use for its data. */
  readonly unusedMount?: string;
  /** Whether every restart empties the data directory, as in a pod without a volume; applies only if `persistentData` is false. */
  readonly isLostAtRestart?: boolean;
}

/** The wrapper, such as a shell, that runs as the container's PID 1 and starts the server (default: the server is PID 1). */
interface Wrapper {
  /** What the wrapper (PID 1) does on SIGTERM. `forwards` passes the signal to the server. `ignores` leaves the server running until SIGKILL. `exits` kills the server immediately. */
  readonly onStop?: 'forwards' | 'ignores' | 'exits';
  /** What the wrapper (PID 1) does when the server exits. `exits` exits with the server's status. `succeeds` exits with status 0. `stays` keeps the container running, so the restart policy does not act. */
  readonly onServerExit?: 'exits' | 'succeeds' | 'stays';
}

/** The DNS settings of a container in a Docker network; with this field, the container's names resolve only while the container runs. */
export interface DockerDnsInput {
  /** The names in the container's /etc/hosts (`extra_hosts`), which the container resolves without DNS. */
  readonly hosts?: readonly string[];
  /** Which unknown names Docker forwards to the host's resolver, so that their lookups take `dns.unknownNameMs` longer: `all`, only names with a dot (`dotted`), or `none` (default: `all`). */
  readonly forwards?: 'all' | 'dotted' | 'none';
}

/** The restart backoff: how long a container that has exited waits before it restarts (default: Docker's backoff, or that of Kubernetes for servers that an operator manages). */
export interface RestartDelaysInput {
  /** The delay before the container's first restart. */
  readonly firstMs: number;
  /** The delay before the container's second restart; the delay doubles with each further restart. */
  readonly nextMs: number;
  /** The upper limit of the growing restart delay. */
  readonly maxMs: number;
  /** How long the container must run before the restart delay is reset to `firstMs`. */
  readonly resetAfterMs: number;
}

/** The container's startup, liveness and readiness probes. */
export interface HealthProbesInput {
  /** The startup probe; the other probes wait until this one succeeds, and a container that fails it is terminated. */
  readonly startup?: HealthProbe;
  /** The liveness probe; a container that fails it is terminated, then restarted by its restart policy. */
  readonly liveness?: HealthProbe;
  /** The readiness probe; a container that fails it is not ready, and a rolling update waits for that container. */
  readonly readiness?: HealthProbe;
}

/** A Kubernetes probe: a periodic health check of a container. */
interface HealthProbe {
  /** The commands that the probe sends, in order; each must get its expected reply. With an empty list, the probe only opens a connection. */
  readonly asks: readonly HealthQuestion[];
  /** The delay between the container's start and the first probe. */
  readonly delayMs: number;
  /** The interval between probes. */
  readonly everyMs: number;
  /** The timeout for one run of the probe, including all of its commands. */
  readonly timeoutMs: number;
  /** The number of consecutive failures after which the probe counts as failed (`failureThreshold`). */
  readonly failures: number;
  /** The number of consecutive successes after which the probe counts as passed (`successThreshold`). */
  readonly successes: number;
}

/** A command that a Kubernetes probe sends, and the reply that the probe expects. */
interface HealthQuestion {
  /** The Redis command that the probe sends, with its arguments. */
  readonly command: readonly string[];
  /** The strings that the probe accepts: the reply must contain at least one of them. */
  readonly wants: readonly string[];
  /** The strings that fail the probe: the reply must contain none of them. */
  readonly rejects?: readonly string[];
  /** The `host:port` that the probe sends the command to (default: the container's own server). */
  readonly server?: string;
  /** Whether later probes skip this command once the container has replied to it as expected. */
  readonly once?: boolean;
}

/** The Kubernetes preStop hook, which runs before the container gets SIGTERM. */
export interface PreStopInput {
  /** How long the preStop hook sleeps; the sleep comes before `handOver`. */
  readonly sleepMs?: number;
  /** The Sentinel failover that the preStop hook requests or waits for if the primary is in this pod. */
  readonly handOver?: HandOver;
  /** The preStop hook of a Kubernetes operator's pod, which requests a failover if the pod's server is a primary; `sleepMs` and `handOver` are then ignored. */
  readonly failover?: FailoverHook;
}

/** The Sentinel failover that the preStop hook requests or waits for if the primary is in this pod. */
interface HandOver {
  /** The port of the sentinel that the preStop hook queries. */
  readonly sentinelPort: number;
  /** The name under which the sentinels monitor the primary. */
  readonly primaryName: string;
  /** The sentinel's password, or null if it has none. */
  readonly password: string | null;
  /** How long the preStop hook pauses writes with CLIENT PAUSE, which it sends before it requests the failover (default: no pause). */
  readonly pauseWritesMs?: number;
  /** Whether the preStop hook requests the failover with SENTINEL FAILOVER; if false, the hook only waits for a failover. */
  readonly orders: boolean;
  /** How long the preStop hook waits at most for the failover. */
  readonly waitMs: number;
  /** Whether the preStop hook skips the wait if the sentinel rejects the failover or is down. */
  readonly endsIfRefused?: boolean;
  /** The DNS name of the sentinels' Service (default: the preStop hook queries the sentinel in its own pod). */
  readonly sentinelHost?: string;
  /** Whether the preStop hook adds COORDINATED to SENTINEL FAILOVER, an option of Valkey 9. */
  readonly isCoordinated?: boolean;
  /** How long the preStop hook sleeps after it has requested the failover and waited for it. */
  readonly lingerMs?: number;
  /** Whether the preStop hook waits until its own server is a replica (default: the hook waits until the sentinel reports another primary). */
  readonly awaitsDemotion?: boolean;
}

/** The preStop hook of a Kubernetes operator's pod, which requests a failover if the pod's server is a primary; `sleepMs` and `handOver` are then ignored. */
interface FailoverHook {
  /** Which script the preStop hook runs. `sleep` sends SENTINEL FAILOVER, sleeps for `waitMs`, then sends SAVE. `demotion` sends SENTINEL FAILOVER, then waits up to `waitMs` for the server to become a replica. `cluster` sends CLUSTER FAILOVER to the most advanced replica. */
  readonly script: 'sleep' | 'demotion' | 'cluster';
  /** The `host:port` of each sentinel behind the Service that the preStop hook queries. */
  readonly sentinels?: readonly string[];
  /** The name under which the sentinels monitor the primary. */
  readonly primaryName?: string;
  /** The password of the sentinels. */
  readonly password?: string;
  /** How long the `sleep` script sleeps, or the `demotion` script waits at most, after SENTINEL FAILOVER (default: 0). */
  readonly waitMs?: number;
}

/** The split-brain sidecar of the redis-ha Helm chart, which restarts the data node if the node and the sentinels in `entrypoint.ask` disagree about the primary. */
interface Sidecar {
  /** The interval at which the sidecar compares the data node's role with the primary that the sentinels report. */
  readonly everyMs: number;
  /** How long the sidecar waits to confirm a disagreement about the primary before it restarts the data node. */
  readonly recheckMs: number;
  /** The number of consecutive checks without a sentinel's reply after which the sidecar sends SENTINEL RESET. */
  readonly resetAfter: number;
}

/** The new settings that a process gets when its container or pod is next replaced, as in a rolling update. */
interface Revision {
  /** The configuration lines of the process after its container or pod is replaced. */
  readonly directives: readonly (readonly string[])[];
  /** What happens to the server's configuration file on a restart (default: `none`, or `kept` for a sentinel). With `none`, there is no file, so CONFIG REWRITE fails. With `rewritten`, the entrypoint writes a new file at every start. With `set`, the entrypoint sets its own directives in the existing file and keeps the others. With `kept`, only the server changes the file. With `ofPod`, an init container writes the file when the pod starts, and a container restart keeps it. */
  readonly configFile?: 'none' | 'rewritten' | 'set' | 'kept' | 'ofPod';
  /** What the image's entrypoint does over the network before each restart; set by importers. */
  readonly entrypoint?: Entrypoint;
  /** Whether the new container keeps its data on a volume that outlives the container. */
  readonly persistentData?: boolean;
  /** The wrapper, such as a shell, that runs as the container's PID 1 and starts the server (default: the server is PID 1). */
  readonly wrapper?: Wrapper;
  /** Whether the first container with the new settings starts with an empty data directory, as on a new volume. */
  readonly startsEmpty?: boolean;
}
