/**
 * The model of a deployment: its processes and their machines. A scenario starts from a topology, which is imported
 * from Compose or other files, or read from JSON.
 */
import type { DatasetSize } from './size.ts';
import { ScenarioError, type VersionName, configName } from '../../../engine/index.ts';
import type { Phrase } from '../../base/text/phrase.ts';
import type { KubeOperator } from './kubeOperator.ts';
import type { ManagedServiceSpec } from './managed.ts';
import type { Dns, DockerDns } from './dns.ts';
import type { HealthProbes, Pod, PreStop, RestartDelays, Sidecar, Wrapper } from './platform.ts';
import { DOWN_AFTER_MS_DEFAULT, FAILOVER_TIMEOUT_MS_DEFAULT } from './sentinelDirectives.ts';
import type { StartScript } from './startScript.ts';

/** The Redis version that is simulated for a process that does not set `version`. */
export const VERSION_DEFAULT: VersionName = 'redis-7.0';

/** A machine or pod, with its own power, clock, disk and address. */
export interface MachineSpec {
  readonly name: string;
  readonly zone: string;
  /** The IPv4 address. A plan action can change it on a restart. */
  readonly address: string;
  /**
   * The physical host that the machine shares with others. Containers on one host have different addresses but lose
   * power together. Default: a dedicated host.
   */
  readonly host?: string;
  /** The initial offset of the wall clock. Positive is ahead and negative is behind. Default: 0. */
  readonly clockOffsetMs?: number;
  /** Present if the machine is a Kubernetes pod. */
  readonly pod?: Pod;
}

/** `redis` is a data node. `sentinel` monitors data nodes and performs failovers. */
export type ProcessKind = 'redis' | 'sentinel';

/** The container restart policies, which apply after a process or its machine goes down. */
export const RESTART_POLICIES = ['no', 'always', 'on-failure', 'unless-stopped'] as const;

export type RestartPolicy = (typeof RESTART_POLICIES)[number];

/** What the image's entrypoint does with the configuration file on a restart. */
export type ConfigFileKeeping =
  /** There is no configuration file: all directives are command-line options, and CONFIG REWRITE is refused. */
  | 'none'
  /** The entrypoint writes a new file at every start, so changes made by the node are lost. */
  | 'rewritten'
  /** The entrypoint sets its own directives in the existing file, and keeps all others. */
  | 'set'
  /** The entrypoint writes the file once; after that only the node changes it. */
  | 'kept'
  /**
   * An init container writes the file and runs `entrypoint` when the pod is created and when its machine boots. A
   * container that restarts within its pod finds the file unchanged.
   */
  | 'ofPod';

/** The sentinels that an entrypoint asks for the primary. */
export interface AskSentinels {
  /** The name under which the sentinels monitor the primary. */
  readonly primaryName: string;
  /** The `host:port` of each sentinel, tried in order until one replies. */
  readonly sentinels: readonly string[];
  /** The sentinels' password, or `null` if they have none. */
  readonly password: string | null;
  /** How many times the entrypoint tries the list of sentinels. `pauseMs` is the pause between rounds. */
  readonly tries: number;
  readonly pauseMs: number;
  /**
   * What to do if no sentinel replies:
   *
   * - `exit`: exit with status 1.
   * - `primary`: use the primary that the sentinel on this machine knew before its restart. Failing that, use this
   *   process or, for a sentinel, the data node on its machine.
   * - `directives`: start with the process's own directives, as on the first start.
   */
  readonly otherwise: 'exit' | 'primary' | 'directives';
  /**
   * Require the reported primary to accept connections. If it does not, the sentinels are asked again, and the process
   * eventually exits with status 1.
   */
  readonly mustAnswer?: boolean;
  /** The service through which the sentinels are reached. Default: each sentinel is asked directly. */
  readonly service?: AskedService;
  /** The data nodes that are asked for their role if no sentinel replies. The first primary among them is used. */
  readonly servers?: AskedServers;
  /** Whether a data node keeps the role in its existing configuration file if the entrypoint finds no primary. */
  readonly keepsRole?: boolean;
  /**
   * How long the entrypoint waits for a failover to a healthy replica if the sentinels still report the restarting node
   * as the primary.
   */
  readonly failoverWaitMs?: number;
  /**
   * Whether the entrypoint is the init script of the redis-ha Helm chart, which forces a failover if the primary does
   * not reply. The script runs once per pod, and has its own retry counts and pauses.
   */
  readonly forcesFailover?: boolean;
}

export interface AskedServers {
  /** The `host:port` of each data node to query. */
  readonly places: readonly string[];
  /** How long the data nodes are polled, once a second, until one reports that it is a primary. */
  readonly waitMs: number;
}

/**
 * A platform service in front of the sentinels. It routes each query to a pod that it considers ready, even if that pod
 * has since gone down.
 */
export interface AskedService {
  /** The timeout for one query. */
  readonly timeoutMs: number;
  /** How many times the entrypoint asks the sentinels for the primary, even if an earlier query got a reply. */
  readonly questions: number;
}

/**
 * What the image's entrypoint does over the network before the process starts. The first start skips this and uses
 * `directives`.
 */
export interface Entrypoint {
  /** The sentinels to ask. If `null`, none are asked and the primary in `directives` is used. */
  readonly ask: AskSentinels | null;
  /** How long to wait for the primary's port to open before exiting with status 1. 0 disables the wait. */
  readonly waitForPrimaryMs: number;
  /** The node names to resolve, for a cluster node whose image updates the addresses in nodes.conf. */
  readonly nodes?: NodeNames;
  /**
   * The primary that a data node replicates from after a restart, as `host:port`, or `null` for none. Use it when the
   * `replicaof` in `directives` is not really in the node's configuration, but represents a REPLICAOF command that was
   * sent once, such as by a Kubernetes operator. Default: the primary in `directives`.
   */
  readonly follows?: string | null;
  /** The user's own start script. It replaces the other fields and `configFile`. */
  readonly script?: StartScript;
}

/** The names of a cluster's nodes. The entrypoint waits for each of them to resolve. */
export interface NodeNames {
  readonly names: readonly string[];
  /** Number of lookup attempts per name. `pauseMs` is the pause between attempts. */
  readonly tries: number;
  readonly pauseMs: number;
  /** Whether a name resolves only while its container is running, as in Docker. Pod names persist. */
  readonly whileRunning: boolean;
}

export interface ProcessSpec {
  readonly name: string;
  /** The kind of process. `proxy` appears only in a topology's `proxies`. */
  readonly kind: ProcessKind | 'proxy';
  /** The name of the machine that the process runs on. */
  readonly machine: string;
  readonly port: number;
  /** DNS names of the process's machine: the service, container and host names. */
  readonly aliases: readonly string[];
  /**
   * Directives that the image's entrypoint passes to the server on every start, in order, such as `['replicaof',
   * 'redis-main', '6379']`.
   */
  readonly directives: readonly (readonly string[])[];
  /**
   * How the configuration file is handled on a restart. Default: `none` for a data node, and `kept` for a sentinel,
   * which requires a file.
   */
  readonly configFile?: ConfigFileKeeping;
  /** What the entrypoint does before a restart. Default: the process starts immediately. */
  readonly entrypoint?: Entrypoint;
  readonly restart: RestartPolicy;
  /** Maximum number of restarts by the restart policy, as in `on-failure:3`. Default: unlimited. */
  readonly restartsMax?: number;
  /**
   * Whether the data directory is on a volume that outlives the container. Otherwise see `dataDirectory`.
   */
  readonly persistentData: boolean;
  /** The data directory, if it is not on a persistent volume. By default, it survives restarts and reboots. */
  readonly dataDirectory?: DataDirectory;
  /**
   * When a cluster node loses its nodes.conf: at every restart, only when its container or pod is replaced, or never.
   * Default: whenever the node loses its data.
   */
  readonly nodesFileLostAt?: 'restart' | 'replacement' | 'never';
  /**
   * Whether this is the main process of a container, which stops when the process exits. If absent or `false`, a child
   * process that is saving a snapshot keeps running for a while after `kill -9`.
   */
  readonly isContainer?: boolean;
  /** The container's PID 1. Absent if PID 1 is the server or behaves like the server. */
  readonly wrapper?: Wrapper;
  /** Present for a container in a Docker network, whose names resolve only while it runs. */
  readonly dockerDns?: DockerDns;
  /** Where the process is defined, for use in messages, such as `replication.compose.yaml: services.redis-main`. */
  readonly origin: string;
  /** The Redis or Valkey version. A plan action can change it. Default: Redis 7.0. */
  readonly version?: VersionName;
  /**
   * Whether this sentinel resolves each hostname only once, as versions before Redis 6.2 do. This applies only while
   * the sentinel's version is `redis-6.2`.
   */
  readonly resolvesOnce?: boolean;
  /** The container's memory limit, in bytes. A server that exceeds it is killed. Default: no limit. */
  readonly memoryBytesMax?: number;
  /** The restart backoff. Default: Docker's backoff. */
  readonly restartDelays?: RestartDelays;
  readonly probes?: HealthProbes;
  readonly preStop?: PreStop;
  readonly sidecar?: Sidecar;
  /**
   * The time between SIGTERM and SIGKILL when the container is stopped (`stop_grace_period`). In a pod, it overrides
   * `Pod.graceMs`.
   */
  readonly graceMs?: number;
  /** The names in `aliases` that are Kubernetes Services. They route to the pod only while it is ready. */
  readonly services?: readonly string[];
  /** The definition that takes effect when the process's container or pod is next replaced. Default: no change. */
  readonly next?: Revision;
}

/** A data directory that is not on a volume. */
export interface DataDirectory {
  readonly path: string;
  /** The mount path of a writable volume that the container has but does not use for its data. */
  readonly unusedMount?: string;
  /** The chart value without which no volume is created, although the values ask for one. */
  readonly missingValue?: string;
  /** Whether every restart empties the directory, as in a pod without a volume. Ignored with `persistentData`. */
  readonly isLostAtRestart?: boolean;
}

/** An image of an unsupported version, such as `redis 5.0.14`, and the nearest version, which is simulated instead. */
export interface SubstitutedImage {
  readonly image: string;
  readonly version: VersionName;
}

/** The new settings that a process gets when its container or pod is replaced, as in a rolling update. */
export interface Revision extends Pick<
  ProcessSpec,
  'directives' | 'entrypoint' | 'configFile' | 'persistentData' | 'wrapper'
> {
  /** Whether the first container with these settings starts with an empty data directory, as on a new volume. */
  readonly startsEmpty: boolean;
}

/** A cluster that is created from empty nodes as soon as all of them respond. Clients start afterwards. */
export interface ClusterSetup {
  /** The processes in the order in which they are passed to redis-cli: first the primaries, then the replicas. */
  readonly create: readonly string[];
  /** Number of replicas per primary. If `parts` is given, the largest such number. */
  readonly replicas: number;
  /** The role of each node, overriding the assignment that redis-cli would make. */
  readonly parts?: readonly ClusterPart[];
  /** Whether each node is introduced to every other, so that a large cluster need not wait for gossip. */
  readonly meetsAll?: boolean;
  /** Whether the nodes start with the nodes.conf of the finished cluster. On real Redis, it is created as usual. */
  readonly isFormed?: boolean;
}

/** The role of a node in a new cluster. */
export type ClusterPart =
  | { readonly kind: 'primary'; readonly slots: readonly SlotRange[] }
  /** A replica. `primary` is the index of its primary in the list of roles. */
  | { readonly kind: 'replica'; readonly primary: number };

/** An inclusive range of slots. */
export interface SlotRange {
  readonly first: number;
  readonly last: number;
}

/**
 * A service that the importer ignored but that may run Redis. If the imported deployment seems to lack a data node or a
 * sentinel, this service may be it.
 */
export interface LeftOut {
  readonly name: string;
  readonly kind: ProcessKind;
}

/**
 * The parts of a deployment that may not be modelled:
 *
 * - `proxy`: a proxy in front of Redis, other than an HAProxy whose configuration was read.
 * - `operator`: an operator.
 * - `patch`: a Kustomize patch.
 * - `sidecar`: a sidecar that restarts servers. Only earlier releases report it.
 * - `service`: a service that may run Redis.
 * - `script`: a start script, Kubernetes probe or hook, or the commands that another container sends.
 * - `setting`: a setting.
 * - `storage`: storage that is cleared more often than the container is replaced.
 * - `file`: a file that was not provided.
 * - `client`: clients that stay connected to a replica to which a proxy has sent them.
 */
export const OMISSION_NAMES = [
  'proxy',
  'operator',
  'patch',
  'sidecar',
  'service',
  'script',
  'setting',
  'storage',
  'file',
  'client',
] as const;

export type OmissionName = (typeof OMISSION_NAMES)[number];

/** Something that is not modelled and can affect data loss or downtime. */
export interface Omission {
  readonly name: OmissionName;
  /** The warning or note that reports the unmodelled part. */
  readonly text: string;
}

/** A service or Job that empties servers each time that the files are deployed. */
export interface Erasure {
  /** The name of the service or Job. */
  readonly by: string;
  /** Where it is defined. */
  readonly origin: string;
  /** The command that it sends, such as `FLUSHALL`. */
  readonly command: string;
  /** The names of the data nodes that it empties. */
  readonly nodes: readonly string[];
}

/** The latency between two zones, in both directions. */
export interface Distance {
  /** The names of the two zones. */
  readonly zones: readonly string[];
  readonly ms: number;
  readonly jitterMs?: number;
}

/** A port of the Docker host that is forwarded to a server. */
export interface PublishedPort {
  readonly port: number;
  /** The name of the process. */
  readonly process: string;
}

/** The machines and processes of a deployment. */
export interface Topology {
  readonly name: string;
  readonly machines: readonly MachineSpec[];
  readonly processes: readonly ProcessSpec[];
  /**
   * The instances of HAProxy through which clients connect. Their `directives` are the lines of haproxy.cfg, and their
   * `port` is the one for writes.
   */
  readonly proxies?: readonly ProcessSpec[];
  readonly cluster?: ClusterSetup;
  /** The dataset size and write rate. Default: only what the clients write. */
  readonly size?: DatasetSize;
  /** The Kubernetes operator that manages the servers. */
  readonly operator?: KubeOperator;
  /** The managed service that the servers belong to. */
  readonly managed?: ManagedServiceSpec;
  /** Latencies between zones. Default: 0.6 ms, as between zones of one region. */
  readonly distances?: readonly Distance[];
  /**
   * When the TLS certificates expire, measured from the start of the run. Default: they do not expire during the run.
   */
  readonly tlsExpiresMs?: number;
  /** The DNS settings. Default: nothing is cached, and lookups take no time. */
  readonly dns?: Dns;
  /** Whether connections to the address of a deleted pod are refused. Default: they are dropped, and time out. */
  readonly refusesOldAddresses?: boolean;
  /** What the importer assumed or ignored, one line each, with the file and key. */
  readonly warnings: readonly string[];
  readonly leftOut?: readonly LeftOut[];
  readonly omissions?: readonly Omission[];
  readonly erasures?: readonly Erasure[];
  readonly substitutedImages?: readonly SubstitutedImage[];
  /** The Helm chart whose behaviour is modelled. */
  readonly chart?: string;
  /** The chart's version. */
  readonly chartVersion?: string;
  /**
   * What the importer had to assume because the files do not identify it: the Helm chart (`chart`), or only the chart's
   * version (`version`).
   */
  readonly chartAssumed?: 'chart' | 'version';
  /**
   * Machines that are containers of one Compose project and have no specified host. Runs treat each as a separate host.
   * `faultline check` also tests a fault in which those in one zone go down together, as if they shared one Docker
   * host.
   */
  readonly unplaced?: readonly string[];
  /**
   * Whether the servers accept only clients on their own machine. If so, `check` never separates clients from servers.
   */
  readonly isLocal?: boolean;
  /**
   * Whether a Compose project publishes a data node's port on all interfaces of its host (`published`) or does not
   * (`internal`).
   */
  readonly exposure?: 'published' | 'internal';
  /** The ports at which an application alongside the deployment reaches servers as `localhost`. */
  readonly published?: readonly PublishedPort[];
  /**
   * General notes for the user that are not about a particular input file, such as how the simulated Redis version
   * differs from the version of the images.
   */
  readonly notes?: readonly string[];
  /** Localisable forms of the name, warnings and notes, keyed by their English text. */
  readonly phrases?: Readonly<Record<string, Phrase>>;
  /**
   * Present if the passwords have been redacted. Maps each placeholder to the real password. Serialised to JSON as an
   * empty object.
   */
  readonly redacted?: ReadonlyMap<string, string> | Readonly<Record<string, never>>;
}

/** The passwords that importers assume when the files do not contain the real one. They are not secrets. */
export const ASSUMED_PASSWORDS = {
  ofChart: 'drawn-by-the-chart',
  ofSecret: 'from-a-secret',
  ofHash: 'given-as-a-hash',
} as const;

/** Topology fields that were added after Faultline 0.10. Hashes saved by releases up to 0.10 do not include them. */
export const LATER_FIELDS: readonly string[] = [
  'isOrdered',
  'holdsVolume',
  'isLostAtRestart',
  'nodesFileLostAt',
  'wrapper',
  'resolvesOnce',
];

/** The largest number of machines in a topology. */
export const TOPOLOGY_MACHINES_MAX = 256;
/** The largest number of processes in a topology. */
export const TOPOLOGY_PROCESSES_MAX = 512;

/** Returns the physical host of a process: its machine, or the host that the machine shares with others. */
export const hostOf = ({ machines }: Topology, { machine }: ProcessSpec): string =>
  machines.find(({ name }) => name === machine)?.host ?? machine;

/** Returns how the entrypoint handles the process's configuration file. */
export const configFileOf = ({ kind, configFile }: ProcessSpec): ConfigFileKeeping =>
  configFile ?? (kind === 'sentinel' ? 'kept' : 'none');

/**
 * Returns the values of the process's last directive with the given name or its legacy alias, or `null` if there is
 * none.
 */
export const directiveOf = ({ directives }: Pick<ProcessSpec, 'directives'>, name: string): readonly string[] | null =>
  directives.findLast(([word = '']) => word === name || configName(word) === name)?.slice(1) ?? null;

/** Returns the longest `down-after-milliseconds` of the sentinels, or 0 if there are none. */
export const downAfterMsOf = (topology: Topology): number => sentinelTimeoutOf(topology, 'down-after-milliseconds');

/**
 * Returns the largest value of a timeout among the sentinels, in ms, or 0 without sentinels. As in Redis, a sentinel's
 * last directive takes effect. `monitored` restricts the result to one primary name.
 */
export const sentinelTimeoutOf = (
  { processes }: Pick<Topology, 'processes'>,
  option: 'down-after-milliseconds' | 'failover-timeout',
  monitored?: string,
): number =>
  Math.max(
    0,
    ...processes
      .filter(({ kind }) => kind === 'sentinel')
      .map(({ directives }) =>
        Number(
          directives.findLast(([, word, name]) => word === option && (monitored ?? name) === name)?.[3] ??
            (option === 'failover-timeout' ? FAILOVER_TIMEOUT_MS_DEFAULT : DOWN_AFTER_MS_DEFAULT),
        ),
      ),
  );

/** Returns whether the process is a data node in a cluster. */
export const isClusterNode = (process: ProcessSpec): boolean =>
  process.kind === 'redis' && directiveOf(process, 'cluster-enabled')?.[0] === 'yes';

/** Returns whether the process expects TLS on the port. */
export const speaksTls = (process: ProcessSpec, port: number = process.port): boolean =>
  directiveOf(process, 'tls-port')?.[0] === String(port);

/**
 * Returns the password of the default user, or `null` if there is none. ACL users are loaded last, so a `user default
 * …` line takes precedence over `requirepass`.
 */
export const passwordOf = (process: Pick<ProcessSpec, 'directives'>): string | null => {
  const rules = process.directives.findLast(([word, name]) => word === 'user' && name === 'default')?.slice(2);
  const password = rules === undefined ? directiveOf(process, 'requirepass')?.[0] : passwordIn(rules);
  return password === undefined || password === '' ? null : password;
};

/** Returns the last password that the ACL rules add, unless a later rule clears the passwords. */
const passwordIn = (rules: readonly string[]): string | undefined => {
  const last = rules.findLast(
    (rule) => rule.startsWith('>') || ['nopass', 'resetpass', 'reset'].includes(rule.toLowerCase()),
  );
  return last?.startsWith('>') === true ? last.slice(1) : undefined;
};

/**
 * Returns the text of a file, given the name that the scenario uses for it. Throws `ScenarioError` if the file does not
 * exist.
 */
export type ReadText = (file: string) => string;

/** Thrown for a file that exists but cannot be read. Such a file must not be treated as missing. */
export class UnreadableFileError extends ScenarioError {}
