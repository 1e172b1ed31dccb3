/**
 * The types of a scenario file's topology.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */
import type { DockerDnsInput, HealthProbesInput, PreStopInput, ProcessInput, RestartDelaysInput } from './processInput.ts';

/** An inline deployment: the servers and their replication roles. */
export interface TopologyInput {
  /** The deployment's name in reports. */
  readonly name?: string;
  /** The servers. */
  readonly processes: readonly ProcessInput[];
  /** The machines (default: one per process). */
  readonly machines?: readonly Machine[];
  /** Proxies, through which clients connect by default. */
  readonly proxies?: readonly Proxy[];
  /** How sentinels without directives monitor the primaries. */
  readonly watch?: Watch;
  /** Creates a cluster from the data nodes, like `redis-cli --cluster create`; clients start once it is up. */
  readonly cluster?: Cluster;
  /** The dataset size and write rate to simulate (default: a tiny dataset). */
  readonly size?: SizeInput;
  /** A Kubernetes operator that manages the servers; they become its pods, with its probes and hooks. */
  readonly operator?: KubeOperator;
  /** A managed service: one endpoint, which it moves to a replica when the primary is lost. */
  readonly managed?: Managed;
  /** Latencies between zones (default: 0.6 ms for pairs that are not listed). */
  readonly distances?: readonly Distance[];
  /** How DNS behaves without a fault. */
  readonly dns?: DnsInput;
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
  readonly restartDelays?: RestartDelaysInput;
  /** It runs in HAProxy's image, which lets connections finish when it is stopped. */
  readonly isContainer?: boolean;
  /** It is a container in a Docker network, so its names resolve only while it runs. */
  readonly dockerDns?: DockerDnsInput;
  /** The container's startup, liveness and readiness probes. */
  readonly probes?: HealthProbesInput;
  /** The hook that runs before the container gets SIGTERM. */
  readonly preStop?: PreStopInput;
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
export interface SizeInput {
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
export interface DnsInput {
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
