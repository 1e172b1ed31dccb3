/**
 * The scenario file format as types: a parameter that a fault does not accept is a compile error. Generated from the scenario schema
 * by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */

/** The target of a step: a role, a process name or a machine name. */
export type Target =
  | 'the primary'
  | 'the current primary'
  | 'a replica'
  | 'the most advanced replica'
  | 'the least advanced replica'
  | 'a sentinel'
  | 'the sentinel leader'
  | 'a voter'
  | 'the sentinels'
  | 'a minority of the sentinels'
  | 'a majority of the sentinels'
  | 'the primaries'
  | 'a minority of the primaries'
  | 'a majority of the primaries'
  | 'a proxy'
  | 'the proxies'
  | 'the clients'
  | 'a minority of the machines'
  | 'a majority of the machines'
  | 'the dead nodes'
  | (string & {});

/** A scenario. */
export interface ScenarioFile {
  /** The location of the JSON Schema, for editors. */
  readonly $schema?: string;
  /** The name shown in reports. */
  readonly name: string;
  /** A one-line description of what it demonstrates. */
  readonly teaches?: string;
  /** The deployment to simulate. */
  readonly topology: Topology | File;
  /** The clients and probes (default: three clients, and one probe per zone). */
  readonly workload?: Workload;
  /** The faults and actions applied to the deployment. */
  readonly plan?: readonly Strike[] | Chaos;
  /** How long the workload and the plan run. */
  readonly durationMs?: number;
  /** The length of the fault-free recovery phase that follows. */
  readonly settlingMs?: number;
  /** If some data cannot be read back at the end, start the servers that are down first. */
  readonly restartsIfDown?: boolean;
  /** The Unix time on the servers' clocks at the start (default: 1700000000). */
  readonly startUnixSeconds?: number;
  /** In a saved run, the version of `random` that drew it; it has no effect. */
  readonly drawnByVersion?: number;
  /** 'spread' (default) gives each cluster node's timer a random phase; 'aligned' repeats runs that were saved without this field. */
  readonly timers?: 'spread' | 'aligned';
  /** False makes the known defects of the servers' versions fail the run (default: true). */
  readonly excuses?: boolean;
  /** The expected results; safety invariants must hold even if they are not listed. */
  readonly expects?: Expectations;
}

/** An inline deployment: the servers and their replication roles. */
interface Topology {
  /** The deployment's name in reports. */
  readonly name?: string;
  /** The servers. */
  readonly processes: readonly Process[];
  /** The machines (default: one per process). */
  readonly machines?: readonly Machine[];
  /** Proxies, through which clients connect by default. */
  readonly proxies?: readonly Proxy[];
  /** How sentinels without directives monitor the primaries. */
  readonly watch?: Watch;
  /** Creates a cluster from the data nodes, like `redis-cli --cluster create`; clients start once it is up. */
  readonly cluster?: Cluster;
  /** The dataset size and write rate to simulate (default: a tiny dataset). */
  readonly size?: Size;
  /** A Kubernetes operator that manages the servers; they become its pods, with its probes and hooks. */
  readonly operator?: KubeOperator;
  /** A managed service: one endpoint, which it moves to a replica when the primary is lost. */
  readonly managed?: Managed;
  /** Latencies between zones (default: 0.6 ms for pairs that are not listed). */
  readonly distances?: readonly Distance[];
  /** How DNS behaves without a fault. */
  readonly dns?: Dns;
  /** Assumptions made by an importer. */
  readonly warnings?: readonly string[];
  /** Notes on the model that apply to any file. */
  readonly notes?: readonly string[];
  /** Services that an importer ignored. */
  readonly leftOut?: readonly LeftOut[];
  /** What an importer could not model. */
  readonly omissions?: readonly Omission[];
  /** The Helm chart whose behaviour is modelled. */
  readonly chart?: string;
  /** The version of that chart. */
  readonly chartVersion?: string;
  /** The images that run as another version. */
  readonly substitutedImages?: readonly SubstitutedImage[];
  /** What the files do not identify: the chart, or only its version. */
  readonly chartAssumed?: 'chart' | 'version';
  /** Whether Compose publishes a server on all interfaces. */
  readonly exposure?: 'published' | 'internal';
  /** Whether connections to a deleted pod's address are refused instead of dropped. */
  readonly refusesOldAddresses?: boolean;
  /** Whether the servers accept only clients on their own machine. */
  readonly isLocal?: boolean;
  /** Containers in one Compose project that have no host specified. */
  readonly unplaced?: readonly string[];
  /** Ports of the Docker host that lead to servers. */
  readonly published?: readonly PublishedPort[];
  /** When the TLS certificates expire, from the start of the run, by each machine's clock (default: not during the run). */
  readonly tlsExpiresMs?: number;
}

/** A data node or a sentinel. */
interface Process {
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
  readonly dockerDns?: DockerDns;
  /** Where it was defined, for use in messages. */
  readonly origin?: string;
  /** The Redis or Valkey version (default: `redis-7.0`). */
  readonly version?: 'redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9';
  /** As a sentinel of `redis-6.2`, it looks a name up only once, like older versions. */
  readonly resolvesOnce?: boolean;
  /** The container's memory limit; a server that exceeds it is killed (default: no limit). */
  readonly memoryBytesMax?: number;
  /** How long a container that has exited waits before it restarts. */
  readonly restartDelays?: RestartDelays;
  /** The container's startup, liveness and readiness probes. */
  readonly probes?: HealthProbes;
  /** The hook that runs before the container gets SIGTERM. */
  readonly preStop?: PreStop;
  /** Restarts a data node that disagrees with the sentinels of its entrypoint about the primary, as redis-ha's sidecar does. */
  readonly sidecar?: Sidecar;
  /** The grace period of its container between SIGTERM and SIGKILL, outside a pod. */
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
interface DockerDns {
  /** The names in its /etc/hosts, which always resolve for it. */
  readonly hosts?: readonly string[];
  /** The unknown names whose lookups take `dns.unknownNameMs` (default: `all`). */
  readonly forwards?: 'all' | 'dotted' | 'none';
}

/** How long a container that has exited waits before it restarts. */
interface RestartDelays {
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
interface HealthProbes {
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
interface PreStop {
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

/** A machine or a pod, with its own power, clock, disk and address. */
interface Machine {
  /** Its name. */
  readonly name: string;
  /** Its zone. */
  readonly zone?: string;
  /** Its IPv4 address (default: the next free one, starting at 10.0.0.1). */
  readonly address?: string;
  /** The physical host that it shares with other machines; they lose power together. */
  readonly host?: string;
  /** The initial offset of its wall clock; positive is ahead, negative is behind. */
  readonly clockOffsetMs?: number;
  /** Makes the machine a Kubernetes pod. */
  readonly pod?: Pod;
}

/** Makes the machine a Kubernetes pod. */
interface Pod {
  /** Its StatefulSet; ordinals follow the order of the machines. */
  readonly set: string;
  /** The termination grace period of its containers, including their hooks. */
  readonly graceMs: number;
  /** It has a Service whose address stays the same when the pod is replaced. */
  readonly keepsAddress?: boolean;
  /** How many pods of the set may be unavailable at a time while nodes are drained (default: all). */
  readonly awayMax?: number;
  /** It may share a Kubernetes node with another pod of its set. */
  readonly mayShare?: boolean;
  /** It can run only on its host, so check does not drain its node. */
  readonly isPinned?: boolean;
  /** It does not exist until its set is scaled up. */
  readonly isSpare?: boolean;
  /** How `rollingUpdate` replaces the pods of the set (default: one at a time, as in a StatefulSet). */
  readonly update?: PodUpdate;
  /** It is created again only once all earlier pods of its set are ready (`OrderedReady`). */
  readonly isOrdered?: boolean;
  /** Its set is a Deployment, which replaces a pod that is evicted from a lost node. */
  readonly inDeployment?: boolean;
  /** Its volume is attached to one node at a time, so no successor starts while that node is lost. */
  readonly holdsVolume?: boolean;
  /** How long it stays on a lost node before it is evicted (default: 300000). */
  readonly toleratesMs?: number;
}

/** How `rollingUpdate` replaces the pods of the set (default: one at a time, as in a StatefulSet). */
interface PodUpdate {
  /** A few pods at a time, all at once, none, or as the operator deletes them. */
  readonly strategy: 'rolling' | 'recreate' | 'onDelete' | 'operator';
  /** How many pods, counted from the first, are not replaced. */
  readonly partition?: number;
  /** How many new pods may run in addition to the old ones (default: 0). */
  readonly surgeMax?: number;
  /** How many pods may be unavailable (default: 0 with a surge, otherwise 1). */
  readonly unavailableMax?: number;
  /** How long a new pod must be ready before the update continues. */
  readonly minReadyMs?: number;
}

/** An HAProxy between clients and the data nodes. */
interface Proxy {
  /** Its name, which clients also use as its hostname. */
  readonly name: string;
  /** The lines of its haproxy.cfg (default: it checks each data node every second, and uses the one that is the primary). */
  readonly config?: readonly string[];
  /** The port to which clients send writes (default: the first that it binds). */
  readonly port?: number;
  /** The zone of its machine, if that is not listed in `machines` (default: `zone-a`). */
  readonly zone?: string;
  /** The machine that it runs on (default: a dedicated machine with the same name). */
  readonly machine?: string;
  /** Additional DNS names; proxies that share one share the clients. */
  readonly aliases?: readonly string[];
  /** Its container's restart policy. */
  readonly restart?: 'no' | 'always' | 'on-failure' | 'unless-stopped';
  /** The maximum number of restarts (default: unlimited). */
  readonly restartsMax?: number;
  /** How long a container that has exited waits before it restarts. */
  readonly restartDelays?: RestartDelays;
  /** It runs in HAProxy's image, which lets connections finish when it is stopped. */
  readonly isContainer?: boolean;
  /** It is a container in a Docker network, so its names resolve only while it runs. */
  readonly dockerDns?: DockerDns;
  /** The container's startup, liveness and readiness probes. */
  readonly probes?: HealthProbes;
  /** The hook that runs before the container gets SIGTERM. */
  readonly preStop?: PreStop;
  /** The grace period of its container between SIGTERM and SIGKILL, outside a pod. */
  readonly graceMs?: number;
  /** The aliases that resolve to it only while its pod is ready. */
  readonly services?: readonly string[];
  /** `config`, split into words; set by importers. */
  readonly directives?: readonly (readonly string[])[];
  /** Set by importers. */
  readonly kind?: 'proxy';
  /** Set by importers; a proxy has no data. */
  readonly persistentData?: boolean;
  /** Where it was defined, for use in messages. */
  readonly origin?: string;
}

/** How sentinels without directives monitor the primaries. */
interface Watch {
  /** The monitored name, numbered from the second primary on (default: the process name; `up` and `sentinelTopology` use `mymain`). */
  readonly name?: string;
  /** How many sentinels must agree before one starts an election (default: a majority). */
  readonly quorum?: number;
  /** The time without a reply before a sentinel marks a server SDOWN (default: 30000). */
  readonly downAfterMs?: number;
  /** The timeout for each step of a failover (default: 180000). */
  readonly failoverTimeoutMs?: number;
  /** How many replicas sync with a new primary at the same time (default: 1). */
  readonly parallelSyncs?: number;
}

/** Creates a cluster from the data nodes, like `redis-cli --cluster create`; clients start once it is up. */
interface Cluster {
  /** The nodes, primaries first, then replicas (default: all data nodes). */
  readonly create?: readonly string[];
  /** Replicas per primary. */
  readonly replicas?: number;
  /** The role of each node, overriding what `redis-cli` would choose. */
  readonly parts?: readonly ClusterPart[];
  /** Introduce each node to every other, so that a large cluster need not wait for gossip. */
  readonly meetsAll?: boolean;
}

/** The role of one node. */
interface ClusterPart {
  /** Its role. */
  readonly kind: 'primary' | 'replica';
  /** For a primary: its slots. */
  readonly slots?: readonly SlotRange[];
  /** For a replica: the zero-based index of its primary in `create`. */
  readonly primary?: number;
}

/** An inclusive range of slots. */
interface SlotRange {
  /** The first slot. */
  readonly first: number;
  /** The last slot. */
  readonly last: number;
}

/** The dataset size and write rate to simulate (default: a tiny dataset). */
interface Size {
  /** The memory that all keys use, such as 20GB. */
  readonly data: number | string;
  /** The growth of the replication stream, such as 30MB/s (default: 0). */
  readonly writeRate?: number | string;
  /** The number of keys, such as 20M (default: one for each KB). */
  readonly keys?: number | string;
  /** The number of writes a second (default: each has the size of a key). */
  readonly writesPerSecond?: number;
  /** The speeds of each server, such as 200MB/s. */
  readonly speeds?: Speeds;
}

/** The speeds of each server, such as 200MB/s. */
interface Speeds {
  /** What each server can send (default: 10Gbit/s). */
  readonly network?: number | string;
  /** The throughput of its disk (default: 250MB/s). */
  readonly disk?: number | string;
  /** How fast its CPU makes a snapshot (default: by the key size). */
  readonly save?: number | string;
  /** How fast its CPU loads a snapshot (default: by the key size). */
  readonly load?: number | string;
  /** How fast its CPU executes writes (default: by the write size). */
  readonly write?: number | string;
  /** How fast its CPU frees a dataset (default: by the key size). */
  readonly flush?: number | string;
  /** How much memory it forks in a second (default: 80GB/s). */
  readonly fork?: number | string;
}

/** A Kubernetes operator that manages the servers; they become its pods, with its probes and hooks. */
interface KubeOperator {
  /** The custom resource that it reconciles. */
  readonly resource: 'RedisFailover' | 'RedisReplication' | 'RedisSentinel' | 'RedisCluster';
  /** The name of its process and machine, which faults can target. */
  readonly name?: string;
  /** An alias of the primary that leads to the pods which the operator has labelled as primary. */
  readonly primaryService?: string;
  /** Settings that it applies with CONFIG SET; a restarted server lacks them until the next pass. */
  readonly directives?: readonly (readonly string[])[];
}

/** A managed service: one endpoint, which it moves to a replica when the primary is lost. */
interface Managed {
  /** The DNS name that clients connect to. */
  readonly endpoint?: string;
  /** The assumed time from the loss of the primary until the endpoint moves. */
  readonly delayMs?: number;
}

/** The latency between two zones. */
interface Distance {
  /** The two zones. */
  readonly zones: readonly string[];
  /** The typical one-way latency. */
  readonly ms: number;
  /** The maximum random delay added to each packet. */
  readonly jitterMs?: number;
}

/** How DNS behaves without a fault. */
interface Dns {
  /** The time to live: how long each machine caches an answer about a server's name, other than a Kubernetes Service (default: 0). */
  readonly ttlMs?: number;
  /** How long the answer takes that a name does not exist (default: 0). */
  readonly unknownNameMs?: number;
}

/** A service that was ignored, although it may run Redis. */
interface LeftOut {
  /** Its name. */
  readonly name: string;
  /** What it may run. */
  readonly kind: 'redis' | 'sentinel';
}

/** Something that is not modelled and can affect data loss or downtime. */
interface Omission {
  /** Its kind. */
  readonly name: 'proxy' | 'operator' | 'patch' | 'sidecar' | 'service' | 'script' | 'setting' | 'storage' | 'file' | 'client';
  /** The warning that reports it. */
  readonly text: string;
}

/** An image of an unsupported version, which runs as the nearest one. */
interface SubstitutedImage {
  /** Its product and version. */
  readonly image: string;
  /** The Redis or Valkey version (default: `redis-7.0`). */
  readonly version: 'redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9';
}

/** A port of the Docker host that is forwarded to a server. */
interface PublishedPort {
  /** The port of the host. */
  readonly port: number;
  /** The server. */
  readonly process: string;
}

/** A deployment file next to the scenario. */
interface File {
  /** A Compose file, Kubernetes manifests, Helm values, redis.conf or nodes.conf. */
  readonly file: string;
  /** How DNS behaves without a fault. */
  readonly dns?: Dns;
  /** The dataset size and write rate to simulate (default: a tiny dataset). */
  readonly size?: Size;
}

/** The clients and probes (default: three clients, and one probe per zone). */
interface Workload {
  /** The clients (default: two that add to sets and one that writes registers). */
  readonly clients?: readonly Client[];
  /** The availability probes (default: one per zone, and in a cluster one per zone and slot range). */
  readonly probes?: readonly Probe[];
}

/** A client that sends requests to the servers. */
interface Client {
  /** Its name. */
  readonly name: string;
  /** Its zone (default: the zone of the first machine). */
  readonly zone?: string;
  /** What it does. */
  readonly kind?: 'setAdd' | 'register' | 'reader' | 'sharedRegister' | 'queue' | 'counter' | 'lock' | 'multiKey' | 'commands';
  /** The request rate; in a closed loop, the maximum rate. */
  readonly operationsPerSecond?: number;
  /** The server to connect to; its name is resolved on each connection. */
  readonly server?: string;
  /** Asks the sentinels for the primary before each connection, and verifies its role. */
  readonly sentinel?: Sentinel;
  /** A deliberate client bug: asks the sentinels once at startup and keeps that address forever. */
  readonly sentinelOnce?: SentinelOnce;
  /** Fetches the slot map from any node and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** The AUTH password of the data nodes. */
  readonly password?: string;
  /** The timeout after which it abandons an operation and closes the connection; 0 disables it. */
  readonly timeoutMs?: number;
  /** Sends WAIT after each write, on the same connection. */
  readonly wait?: Wait;
  /** The size that values are padded to. */
  readonly valueBytes?: number;
  /** How many keys it cycles through (default: one, or four for registers). */
  readonly keys?: number;
  /** A hash tag for all its keys, which puts them in one cluster slot. */
  readonly hashTag?: string;
  /** `open` sends at the set rate regardless of replies; `closed` waits for the previous reply (default: `open`). */
  readonly loop?: 'open' | 'closed';
  /** In a closed loop, the delay between a reply and the next operation. */
  readonly thinkMs?: number;
  /** What it chooses from, such as `HSET <hash> <member> <value>`: `<value>`, `<member>`, `<number>`, `<ms>` and `<seconds>` become random values, any other `<name>` becomes a key, and ` ; ` joins commands that are sent together. `<a|b>` is one of these words, `<bytes:N>` a value of that length, `<numbers:N>` the words 1 to N, `<at-ms>` and `<at-seconds>` a Unix time, `<reply:XADD>` a recent reply to that command, and `<lua-library>` the code of the function library `lib`. */
  readonly commands?: readonly string[];
  /** How soon it moves on to new keys (default: never). */
  readonly newKeysAfter?: number;
  /** Send some commands in a transaction with INFO, to see whether they change data. */
  readonly countsChanges?: boolean;
  /** The client's role in its queue. */
  readonly queue?: Queue;
  /** How long locks are held (default: 2 s of a 5 s lease). */
  readonly lock?: Lock;
  /** Servers that a reader queries in turn, instead of `server`. */
  readonly servers?: readonly string[];
  /** Where a reader with `sentinel` sends its reads (default: the primary). */
  readonly readsFrom?: 'primary' | 'replicas';
  /** When it starts, from the start of the run (default: immediately). */
  readonly fromMs?: number;
  /** When it stops, from the start of the run (default: at the end). */
  readonly untilMs?: number;
  /** The client library whose defaults it imitates: it waits indefinitely and retries commands that got no reply. */
  readonly like?: 'ioredis' | 'node-redis';
  /** The expiry (PX) of each of its keys. */
  readonly ttlMs?: number;
  /** Bursts and ramps: changes to `operationsPerSecond`, in chronological order. */
  readonly rates?: readonly Rate[];
}

/** Asks the sentinels for the primary before each connection, and verifies its role. */
interface Sentinel {
  /** The name under which the sentinels monitor the primary. */
  readonly name: string;
  /** The sentinels, in the order in which they are first queried. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password?: string;
  /** Also subscribe to one sentinel, and switch as soon as it announces a new primary. */
  readonly listens?: boolean;
}

/** A deliberate client bug: asks the sentinels once at startup and keeps that address forever. */
interface SentinelOnce {
  /** The name under which the sentinels monitor the primary. */
  readonly name: string;
  /** The sentinels, in the order in which they are first queried. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password?: string;
}

/** Fetches the slot map from any node and follows redirections. */
interface ClusterNodes {
  /** The startup nodes. */
  readonly nodes: readonly string[];
}

/** Sends WAIT after each write, on the same connection. */
interface Wait {
  /** How many replicas must acknowledge the write. */
  readonly replicas: number;
  /** How long the server waits for them; 0 waits forever. */
  readonly timeoutMs: number;
  /** Send WAITAOF instead, for the AOFs of the primary and of those replicas (Redis 7.2 and later). */
  readonly onDisk?: boolean;
}

/** The client's role in its queue. */
interface Queue {
  /** Whether it pushes elements or consumes them. */
  readonly side: 'producer' | 'consumer';
  /** The command that a consumer uses (default: `LPOP`). */
  readonly takesBy?: 'LPOP' | 'BLPOP' | 'LMOVE';
}

/** How long locks are held (default: 2 s of a 5 s lease). */
interface Lock {
  /** The expiry (PX) of the lock key. */
  readonly leaseMs: number;
  /** How long the client holds the lock before releasing it. */
  readonly holdMs: number;
}

/** A change in a client's request rate. */
interface Rate {
  /** When the change starts, from the start of the run. */
  readonly atMs: number;
  /** The new rate. */
  readonly operationsPerSecond: number;
  /** The duration of a linear ramp to the new rate (default: immediate). */
  readonly overMs?: number;
}

/** An availability probe: writes and reads every 100 ms to measure the downtime in its zone. */
interface Probe {
  /** Its name. */
  readonly name: string;
  /** Its zone (default: the zone of the first machine). */
  readonly zone?: string;
  /** The server to connect to; its name is resolved on each connection. */
  readonly server?: string;
  /** Asks the sentinels for the primary before each connection, and verifies its role. */
  readonly sentinel?: Sentinel;
  /** A deliberate client bug: asks the sentinels once at startup and keeps that address forever. */
  readonly sentinelOnce?: SentinelOnce;
  /** Fetches the slot map from any node and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** The AUTH password of the data nodes. */
  readonly password?: string;
  /** The key that it writes and reads; in a cluster, the key represents its slot range. */
  readonly key?: string;
  /** Write with `SET … XX`, which stores nothing. */
  readonly leavesNoKey?: boolean;
}

/** A step of the plan: a fault or an action. */
export type Strike =
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'power'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'kill'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'pause'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'slow'; readonly target: Target; readonly forMs?: number; readonly with: { readonly times: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'clockJump'; readonly target: Target; readonly with: { readonly byMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'drift'; readonly target: Target; readonly forMs?: number; readonly with: { readonly ppm: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'partition'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly groups: readonly (readonly Target[])[]; readonly oneWay?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'clog'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly delayMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'jitter'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly upToMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'lossy'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly percent: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'bandwidth'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly bytesPerSecond: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'reset'; readonly target?: Target; readonly with?: { readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'silentNames'; readonly target?: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'slowNames'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly delayMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'wrongName'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly name: string; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'point'; readonly target?: Target; readonly with: { readonly name: string; readonly to: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'slowDisk'; readonly target: Target; readonly forMs?: number; readonly with: { readonly byMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'stuckDisk'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'fullDisk'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly roomBytes?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'ioError'; readonly target: Target; readonly forMs?: number; readonly with: { readonly on: 'read' | 'write' | 'sync'; readonly times?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'lyingFsync'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'tornWrites'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'undoneRename'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'bitRot'; readonly target: Target; readonly with: { readonly file: string }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'recreate'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'newAddress'; readonly target: Target; readonly forMs?: number; readonly with: { readonly address: string }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'terminate'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'upgrade'; readonly target: Target; readonly with: { readonly to: 'redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9'; readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'stop'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'deletePod'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'rollingUpdate'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'drain'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'scale'; readonly target: Target; readonly with: { readonly pods: number; readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'moveSlots'; readonly target: Target; readonly with: { readonly to: Target; readonly slots: number | string; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean; readonly atomic?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'fixSlots'; readonly target: Target; readonly with?: { readonly withUnreachable?: boolean; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'addNode'; readonly target: Target; readonly with: { readonly member: Target; readonly follows?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'moveReplica'; readonly target: Target; readonly with: { readonly to: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'removeNode'; readonly target: Target; readonly with?: { readonly to?: Target; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'boot'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'start'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'command'; readonly target: Target; readonly with: { readonly argv: readonly (string | { readonly idOf: Target })[]; readonly stranger?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'promote'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'follow'; readonly target: Target; readonly with: { readonly primary: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'heal'; readonly target?: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'repair'; readonly target?: Target; readonly mayMiss?: boolean };

/** A fixed time in the run. */
interface AtMs {
  /** Time since the start of the run. */
  readonly atMs: number;
  /** The seed delays the step by up to this much; such steps move together (default: 0). */
  readonly jitterMs?: number;
}

/** A time relative to an event. */
interface AfterEvent {
  /** An event in a process, matched by kind and fields. */
  readonly after: Event;
  /** Which occurrence of the event (default: the first). */
  readonly nth?: number;
  /** Delay between the event and the step. */
  readonly delayMs?: number;
}

/** An event in a process, matched by kind and fields. */
interface Event {
  /** What occurred. */
  readonly kind: 'failover' | 'note.history' | 'note.stream' | 'note.write' | 'note.moved' | 'note.step' | 'note.redirect' | 'note.saved' | 'note.leftOut' | 'note.evicted' | 'note.logged' | 'note.role' | 'note.sync' | 'note.replica' | 'note.belief' | 'note.sentinel' | 'note.vote' | 'note.leader' | 'note.odown' | 'note.epoch' | 'note.cluster' | 'note.slots' | 'note.selected' | 'note.mark';
  /** The process in which it occurs (default: any). */
  readonly node?: string;
  /** Field values that the event must have, as strings. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** The first time at which a node is in a state. */
interface InState {
  /** When the step begins to wait. */
  readonly atMs: number;
  /** The state: `saving` has a child that writes a snapshot or an AOF; `restarted` has restarted within the last second; `handshake` has reached its primary, and waits for a sync; `syncing` receives or loads the snapshot of a full sync; `synced` has completed a sync within the last second; `electing` is a sentinel in a failover, or a replica that has asked for votes within the last second; `promoted` has become a primary within the last second; `migrating` is moving a slot away; `importing` is receiving a slot. */
  readonly waitsFor: 'saving' | 'restarted' | 'handshake' | 'syncing' | 'synced' | 'electing' | 'promoted' | 'migrating' | 'importing';
  /** Delay between reaching the state and the step. */
  readonly delayMs?: number;
}

/** A fixed time in the run, in microseconds. */
interface AtMicros {
  /** Time since the start of the run. */
  readonly atMicros: number;
}

/** A random plan, generated from each seed. */
interface Chaos {
  /** `chaos` draws the plan; `random` also draws the deployment, its settings and the clients. */
  readonly generate: 'chaos' | 'random';
  /** For `random`: its version; each keeps drawing the same runs (default: 1). */
  readonly generatorVersion?: number;
  /** For `random` from version 2: the write commands of the servers (default: those that the binaries describe). */
  readonly serverCommands?: readonly ServerCommand[];
  /** For `random`: servers start as the first, and may be upgraded to the others. */
  readonly versions?: readonly ('redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9')[];
  /** For `random`: further commands for its clients, written as a client's `commands`. */
  readonly commands?: readonly string[];
  /** The kinds to choose from (default: all that apply to this deployment). */
  readonly kinds?: readonly ('power' | 'kill' | 'pause' | 'slow' | 'recreate' | 'newAddress' | 'partition' | 'clog' | 'lossy' | 'bandwidth' | 'reset' | 'clockJump' | 'drift' | 'silentNames' | 'slowNames' | 'wrongName' | 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'undoneRename' | 'lyingFsync' | 'tornWrites' | 'bitRot' | 'save' | 'rewrite' | 'setting' | 'sentinelFailover' | 'clusterFailover' | 'failover' | 'promote' | 'follow' | 'stop' | 'repair' | 'partitionWhileSyncing' | 'powerInFailover' | 'pauseLeader' | 'clockJumpOnVoter' | 'killAtSave' | 'twoAtOnce' | 'faultInHealing')[];
  /** The application instances that faults aim at besides the servers (default: all that the run loads). */
  readonly apps?: readonly string[];
  /** The maximum number of steps in a plan (default: 14, and 20 for `random`). */
  readonly entriesMax?: number;
}

/** A write command that a server has described. */
interface ServerCommand {
  /** Its name, in upper case. */
  readonly name: string;
  /** The placeholder of its keys, or `key` if it works on every type. */
  readonly keyType: string;
  /** Whether it can add data. */
  readonly adds: boolean;
  /** Give half of the search to such commands, as to those of the user's modules. */
  readonly isPreferred?: boolean;
  /** Ways to call it, written as a client's `commands`. */
  readonly forms: readonly string[];
}

/** The expected results; safety invariants must hold even if they are not listed. */
interface Expectations {
  /** The expected verdict of each invariant; `any` accepts every verdict. */
  readonly verdicts?: Readonly<Record<string, 'holds' | 'violated' | 'unknown' | 'not exercised' | 'not observable' | 'any'>>;
  /** The node that accepts writes at the end; several in a cluster. */
  readonly primary?: string | readonly string[];
  /** The primary that each process replicates from at the end. */
  readonly follows?: Readonly<Record<string, string>>;
  /** Limits on each client's downtime and errors. */
  readonly clients?: Readonly<Record<string, ClientExpectation>>;
  /** Lines that must or must not be logged. */
  readonly logs?: readonly LogExpectation[];
  /** Writes acknowledged. */
  readonly acknowledged?: Bounds;
  /** Lost writes. */
  readonly lost?: Bounds;
  /** Unexpected lost writes. */
  readonly bugs?: Bounds;
  /** Unverified writes. */
  readonly unknown?: Bounds;
  /** Ms without writes in the least affected zone; writes that are discarded later count as service, so a split brain can meet this bound: prefer downtimeMs. */
  readonly unavailableMs?: Bounds;
  /** Lost writes acknowledged by WAIT. */
  readonly waitedLost?: Bounds;
  /** Full syncs. */
  readonly fullSyncs?: Bounds;
  /** Maximum staleness ms. */
  readonly staleMs?: Bounds;
  /** Failovers. */
  readonly failovers?: Bounds;
  /** Longest failover ms. */
  readonly failoverMs?: Bounds;
  /** Rejected plan steps. */
  readonly refused?: Bounds;
  /** Invariants violated. */
  readonly violated?: Bounds;
  /** The downtime that reports print, in ms; it includes the time in which writes are accepted and later discarded. */
  readonly downtimeMs?: Bounds;
  /** The allowed difference between the medians of the simulation and real Redis in the `compare` command. */
  readonly tolerance?: Tolerance;
  /** Events that must occur in this order; other events may occur in between, and the same events may also occur earlier. */
  readonly order?: readonly Event[];
}

/** Limits on a client's downtime and errors. */
interface ClientExpectation {
  /** Total time without a reply, in ms. */
  readonly outageMs?: Bounds;
  /** How many operations may fail with each error. */
  readonly errors?: Readonly<Record<string, Bounds>>;
}

/** Inclusive bounds for a metric; omit one to leave that side unbounded. */
interface Bounds {
  /** At least. */
  readonly min?: number;
  /** At most. */
  readonly max?: number;
}

/** Log lines that contain a given text. */
interface LogExpectation {
  /** The text that the line must contain. */
  readonly text: string;
  /** The process that logs it (default: any). */
  readonly node?: string;
  /** The number of matching lines (default: at least one). */
  readonly times?: Bounds;
}

/** The allowed difference between the medians of the simulation and real Redis in the `compare` command. */
interface Tolerance {
  /** Relative tolerance for a metric. */
  readonly percent?: number;
  /** Absolute tolerance for a duration. */
  readonly ms?: number;
  /** Tolerance for a percentage, in percentage points. */
  readonly points?: number;
  /** The write outage above which a run is slow; the share of slow runs is compared, and the durations of the others. */
  readonly slowMs?: number;
}
