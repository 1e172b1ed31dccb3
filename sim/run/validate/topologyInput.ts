/**
 * The types of a scenario file's topology.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */
import type { DockerDnsInput, HealthProbesInput, PreStopInput, ProcessInput, RestartDelaysInput } from './processInput.ts';

/** An inline deployment: the servers and their replication roles. */
export interface TopologyInput {
  /** The deployment's name in reports. */
  readonly name?: string;
  /** The server processes: data nodes and sentinels. */
  readonly processes: readonly ProcessInput[];
  /** The deployment's machines or pods (default: one per process). */
  readonly machines?: readonly Machine[];
  /** The HAProxy instances in front of the data nodes; by default, clients connect through them. */
  readonly proxies?: readonly Proxy[];
  /** The monitoring settings of the sentinels that have no `directives` of their own. */
  readonly watch?: Watch;
  /** The Redis Cluster to create from the data nodes, as with `redis-cli --cluster create`; clients start once the cluster is up. */
  readonly cluster?: Cluster;
  /** The dataset size and write rate to simulate (default: a tiny dataset). */
  readonly size?: SizeInput;
  /** The Kubernetes operator that manages the servers; each server then runs in a pod, by default with the probes and preStop hooks that the operator configures. */
  readonly operator?: KubeOperator;
  /** A managed Redis service with one endpoint; when the primary is lost, the service promotes a replica and points the endpoint to it. */
  readonly managed?: Managed;
  /** Latencies between zones (default: 0.6 ms for pairs that are not listed). */
  readonly distances?: readonly Distance[];
  /** How DNS behaves while no DNS fault is injected. */
  readonly dns?: DnsInput;
  /** Warnings about what the importer assumed or ignored in the deployment's files; set by importers. */
  readonly warnings?: readonly string[];
  /** General notes on the model, such as how the simulated Redis version differs from that of the images; set by importers. */
  readonly notes?: readonly string[];
  /** The services in the deployment's files that were ignored, although they may run Redis; set by importers. */
  readonly leftOut?: readonly LeftOut[];
  /** The parts of the deployment that are not modelled and can affect data loss or downtime; set by importers. */
  readonly omissions?: readonly Omission[];
  /** The services and Jobs that empty servers at each deployment; set by importers. */
  readonly erasures?: readonly Erasure[];
  /** The Helm chart whose behaviour is modelled. */
  readonly chart?: string;
  /** The version of the Helm chart that `chart` names. */
  readonly chartVersion?: string;
  /** The container images of unsupported versions, each simulated as the nearest supported version; set by importers. */
  readonly substitutedImages?: readonly SubstitutedImage[];
  /** What the importer had to assume because the files do not identify it: the Helm chart (`chart`), or only the chart's version (`version`). */
  readonly chartAssumed?: 'chart' | 'version';
  /** Whether the Compose project publishes a data node's port on all interfaces of its host (`published`) or does not (`internal`). */
  readonly exposure?: 'published' | 'internal';
  /** Whether connections to a deleted pod's address are refused instead of dropped. */
  readonly refusesOldAddresses?: boolean;
  /** Whether the servers accept only clients on their own machine. */
  readonly isLocal?: boolean;
  /** The machines that are containers of one Compose project and have no specified host. A run treats each as a separate host. The `check` command also takes down all those in a zone together, as one Docker host. */
  readonly unplaced?: readonly string[];
  /** The ports of the Docker host that are forwarded to servers, which an application reaches as `localhost`. */
  readonly published?: readonly PublishedPort[];
  /** When the TLS certificates expire, measured from the start of the run on each machine's own clock (default: not during the run). */
  readonly tlsExpiresMs?: number;
}

/** A machine or a pod, with its own power, clock, disk and address. */
interface Machine {
  /** The machine's name. */
  readonly name: string;
  /** The availability zone that the machine is in. */
  readonly zone?: string;
  /** The machine's IPv4 address (default: the next free one, starting at 10.0.0.1). */
  readonly address?: string;
  /** The name of the physical host that the machine runs on; machines on the same host lose power together (default: a dedicated host). */
  readonly host?: string;
  /** The initial offset of the machine's wall clock; positive is ahead, negative is behind. */
  readonly clockOffsetMs?: number;
  /** The settings that make a machine a Kubernetes pod. */
  readonly pod?: Pod;
}

/** The settings that make a machine a Kubernetes pod. */
interface Pod {
  /** The name of the StatefulSet or Deployment that the pod belongs to; pods get their ordinals in the order of `machines`. */
  readonly set: string;
  /** The termination grace period of the pod's containers, including the time that their preStop hooks take. */
  readonly graceMs: number;
  /** Whether the pod is reached through its own Service, so that its address stays the same when the pod is replaced. */
  readonly keepsAddress?: boolean;
  /** The disruption budget: how many pods of this pod's StatefulSet or Deployment may be unavailable at a time while Kubernetes nodes are drained (default: all). */
  readonly awayMax?: number;
  /** Whether the pod may share a Kubernetes node with another pod of its StatefulSet or Deployment, because no anti-affinity rule prevents that. */
  readonly mayShare?: boolean;
  /** Whether the pod can run only on one Kubernetes node; if so, the `check` command does not drain that node. */
  readonly isPinned?: boolean;
  /** Whether the pod is absent at the start, and is created only when its StatefulSet or Deployment needs another pod, as in a scale-up or the surge of a rolling update. */
  readonly isSpare?: boolean;
  /** How the `rollingUpdate` action replaces the pods of this pod's StatefulSet or Deployment (default: one at a time, as in a StatefulSet). */
  readonly update?: PodUpdate;
  /** Whether the pod is recreated only once all pods with lower ordinals in its StatefulSet are ready (`podManagementPolicy: OrderedReady`). */
  readonly isOrdered?: boolean;
  /** Whether the pod belongs to a Deployment rather than a StatefulSet. If a pod is evicted from an unreachable Kubernetes node, a Deployment starts a replacement on another node. */
  readonly inDeployment?: boolean;
  /** Whether the pod's volume attaches to only one Kubernetes node at a time, so that no replacement pod starts while that node is unreachable. */
  readonly holdsVolume?: boolean;
  /** How long the pod stays on a Kubernetes node that is marked unreachable before the pod is evicted, like `tolerationSeconds` (default: 300000). */
  readonly toleratesMs?: number;
}

/** How the `rollingUpdate` action replaces the pods of this pod's StatefulSet or Deployment (default: one at a time, as in a StatefulSet). */
interface PodUpdate {
  /** How an update replaces the pods. `rolling` replaces a few at a time, from last to first. `recreate` terminates all pods before any new one starts. `onDelete` replaces none. `operator` lets the operator of a RedisFailover delete them, the primary last. */
  readonly strategy: 'rolling' | 'recreate' | 'onDelete' | 'operator';
  /** The StatefulSet's `partition`: an update does not replace pods with a lower ordinal (default: 0). */
  readonly partition?: number;
  /** How many new pods may run in addition to the old ones during an update, like `maxSurge` (default: 0). */
  readonly surgeMax?: number;
  /** How many pods may be unavailable during an update, like `maxUnavailable` (default: 0 if `surgeMax` is above 0, otherwise 1). */
  readonly unavailableMax?: number;
  /** How long a new pod must be ready before the update continues. */
  readonly minReadyMs?: number;
}

/** An HAProxy between clients and the data nodes. */
interface Proxy {
  /** The proxy's name, which clients also use as its hostname. */
  readonly name: string;
  /** The lines of the proxy's haproxy.cfg (default: the proxy checks each data node every second, and forwards connections to the one that is the primary). */
  readonly config?: readonly string[];
  /** The proxy's port to which clients send writes (default: the first port that a TCP frontend of the proxy binds). */
  readonly port?: number;
  /** The availability zone of the proxy's machine, if `machines` does not list that machine (default: `zone-a`). */
  readonly zone?: string;
  /** The name of the machine that the proxy runs on (default: a dedicated machine named after the proxy). */
  readonly machine?: string;
  /** Additional DNS names for the proxy; if several proxies have the same alias, clients that use it are spread over them. */
  readonly aliases?: readonly string[];
  /** The restart policy of the proxy's container, as in Docker. */
  readonly restart?: 'no' | 'always' | 'on-failure' | 'unless-stopped';
  /** How many times the restart policy may restart the proxy (default: unlimited). */
  readonly restartsMax?: number;
  /** The restart backoff: how long a container that has exited waits before it restarts (default: Docker's backoff, or that of Kubernetes for servers that an operator manages). */
  readonly restartDelays?: RestartDelaysInput;
  /** Whether the proxy runs in HAProxy's container image, whose stop signal lets open connections finish; otherwise, stopping the proxy closes them immediately. */
  readonly isContainer?: boolean;
  /** The DNS settings of a container in a Docker network; with this field, the container's names resolve only while the container runs. */
  readonly dockerDns?: DockerDnsInput;
  /** The container's startup, liveness and readiness probes. */
  readonly probes?: HealthProbesInput;
  /** The Kubernetes preStop hook, which runs before the container gets SIGTERM. */
  readonly preStop?: PreStopInput;
  /** The grace period between the stop signal and SIGKILL for the proxy's container; overrides the pod's `graceMs`. */
  readonly graceMs?: number;
  /** The names in `aliases` that are Kubernetes Services, which route to the proxy only while its pod is ready. */
  readonly services?: readonly string[];
  /** The lines of the proxy's haproxy.cfg, each split into words; set by importers instead of `config`. */
  readonly directives?: readonly (readonly string[])[];
  /** The kind of process, which is always `proxy`; set by importers. */
  readonly kind?: 'proxy';
  /** Has no effect, because a proxy stores no data; set by importers. */
  readonly persistentData?: boolean;
  /** Where the proxy is defined, such as a file and a key, for use in messages. */
  readonly origin?: string;
}

/** The monitoring settings of the sentinels that have no `directives` of their own. */
interface Watch {
  /** The name under which the sentinels monitor the primary; further primaries get this name with 2, 3 and so on appended (default: each primary's process name; the `up` command and `sentinelTopology` use `mymain`). */
  readonly name?: string;
  /** How many sentinels must agree that the primary is down before one of them starts an election (default: a majority). */
  readonly quorum?: number;
  /** The sentinels' `down-after-milliseconds`: the time without a valid reply before a sentinel marks a server SDOWN (default: 30000). */
  readonly downAfterMs?: number;
  /** The sentinels' `failover-timeout`: the timeout for each step of a failover (default: 180000). */
  readonly failoverTimeoutMs?: number;
  /** The sentinels' `parallel-syncs`: how many replicas sync with a new primary at the same time (default: 1). */
  readonly parallelSyncs?: number;
}

/** The Redis Cluster to create from the data nodes, as with `redis-cli --cluster create`; clients start once the cluster is up. */
interface Cluster {
  /** The names of the data nodes that form the cluster, primaries first, then replicas (default: all data nodes). */
  readonly create?: readonly string[];
  /** The number of replicas for each primary, like `--cluster-replicas`. */
  readonly replicas?: number;
  /** The role of each node, in the order of `create` (default: the roles that `redis-cli` would assign). */
  readonly parts?: readonly ClusterPart[];
  /** Whether each node is introduced to every other with CLUSTER MEET, so that a large cluster need not wait for gossip. */
  readonly meetsAll?: boolean;
  /** Whether the simulated nodes start with the nodes.conf of the finished cluster, so that it need not be created. */
  readonly isFormed?: boolean;
}

/** The initial role of one cluster node. */
interface ClusterPart {
  /** Whether the cluster node starts as a primary or as a replica. */
  readonly kind: 'primary' | 'replica';
  /** The ranges of hash slots that the node owns; required for a primary. */
  readonly slots?: readonly SlotRange[];
  /** The zero-based index in `create` of the node's primary; required for a replica. */
  readonly primary?: number;
}

/** An inclusive range of hash slots. */
interface SlotRange {
  /** The first hash slot of the range. */
  readonly first: number;
  /** The last hash slot of the range, inclusive. */
  readonly last: number;
}

/** The dataset size and write rate to simulate (default: a tiny dataset). */
export interface SizeInput {
  /** The memory that all keys use, such as 20GB. */
  readonly data: number | string;
  /** The write rate, measured as the growth of the replication stream, such as 30MB/s (default: 0). */
  readonly writeRate?: number | string;
  /** The number of keys, such as 20M (default: one for each KB of `data`). */
  readonly keys?: number | string;
  /** The number of write commands per second (default: `writeRate` divided by the average key size). */
  readonly writesPerSecond?: number;
  /** The network, disk and CPU speeds of each server, each as a rate such as 200MB/s. */
  readonly speeds?: Speeds;
}

/** The network, disk and CPU speeds of each server, each as a rate such as 200MB/s. */
interface Speeds {
  /** The outgoing network bandwidth of each server (default: 10Gbit/s). */
  readonly network?: number | string;
  /** The throughput of each server's disk (default: 250MB/s). */
  readonly disk?: number | string;
  /** How much of its dataset a server's CPU can save to a snapshot per second (default: derived from the average key size). */
  readonly save?: number | string;
  /** How much of its dataset a server's CPU can load from a snapshot per second (default: derived from the average key size). */
  readonly load?: number | string;
  /** How many bytes of write commands a server's CPU can execute per second (default: derived from the average write size). */
  readonly write?: number | string;
  /** How much of its dataset a server's CPU can free per second (default: derived from the average key size). */
  readonly flush?: number | string;
  /** How fast a server forks, in bytes of its memory per second (default: 80GB/s). */
  readonly fork?: number | string;
}

/** The Kubernetes operator that manages the servers; each server then runs in a pod, by default with the probes and preStop hooks that the operator configures. */
interface KubeOperator {
  /** The kind of custom resource that the operator reconciles: `RedisFailover` for spotahome's operator, the others for OT-CONTAINER-KIT's. */
  readonly resource: 'RedisFailover' | 'RedisReplication' | 'RedisSentinel' | 'RedisCluster';
  /** The name of the operator's process and machine, which faults can target. */
  readonly name?: string;
  /** The name of the Service that routes to the pods that the operator has labelled as primary; must be one of the primary's `aliases`. */
  readonly primaryService?: string;
  /** The settings that the operator applies with CONFIG SET; a restarted server lacks them until the operator next reconciles. */
  readonly directives?: readonly (readonly string[])[];
}

/** A managed Redis service with one endpoint; when the primary is lost, the service promotes a replica and points the endpoint to it. */
interface Managed {
  /** The DNS name of the managed service's endpoint, which clients connect to. */
  readonly endpoint?: string;
  /** The assumed time from the loss of the primary until the endpoint resolves to a new primary. */
  readonly delayMs?: number;
}

/** The latency between two zones. */
interface Distance {
  /** The names of the two zones that the latency applies to. */
  readonly zones: readonly string[];
  /** The typical one-way latency between the two zones. */
  readonly ms: number;
  /** The maximum random delay added to each packet between the two zones. */
  readonly jitterMs?: number;
}

/** How DNS behaves while no DNS fault is injected. */
export interface DnsInput {
  /** How long each machine caches the result of a DNS lookup of a server's name; does not apply to Kubernetes Services (default: 0). */
  readonly ttlMs?: number;
  /** How much longer a DNS lookup takes if the name does not exist (default: 0). */
  readonly unknownNameMs?: number;
}

/** A service in the deployment's files that the importer ignored, although it may run Redis. */
interface LeftOut {
  /** The name of the ignored service. */
  readonly name: string;
  /** Whether the ignored service may run a data node (`redis`) or a sentinel. */
  readonly kind: 'redis' | 'sentinel';
}

/** A part of the deployment that is not modelled and can affect data loss or downtime. */
interface Omission {
  /** Which kind of part is not modelled. */
  readonly name: 'proxy' | 'operator' | 'patch' | 'sidecar' | 'service' | 'script' | 'setting' | 'storage' | 'file' | 'client';
  /** The warning that reports the unmodelled part. */
  readonly text: string;
}

/** A service or Job that empties servers at each deployment. */
interface Erasure {
  /** The name of the service or Job. */
  readonly by: string;
  /** Where it is defined. */
  readonly origin: string;
  /** The command that it sends. */
  readonly command: string;
  /** The data nodes that it empties. */
  readonly nodes: readonly string[];
}

/** A container image of an unsupported version, which is simulated as the nearest supported version. */
interface SubstitutedImage {
  /** The image's product and version, such as `redis 5.0.14`. */
  readonly image: string;
  /** The supported version that is simulated instead of the image's version. */
  readonly version: 'redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9';
}

/** A port of the Docker host that is forwarded to a server. */
interface PublishedPort {
  /** The published port on the Docker host. */
  readonly port: number;
  /** The name of the process that the port is forwarded to. */
  readonly process: string;
}
