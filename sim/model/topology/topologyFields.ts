/**
 * The schema of a topology in a scenario. Importers fill in every field. A manually written topology needs only names,
 * roles and each replica's primary; `expandTopology` adds the rest.
 */
import { SIZE } from './sizeFields.ts';
import { SLOTS, VERSION_NAMES } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { address, flag, hostPort, name, number, text, whole, words } from '../../base/schema/parameters.ts';
import {
  type Field,
  type FieldDescriptions,
  type ObjectField,
  type ValidationContext,
  generated,
  list,
  needed,
  object,
  or,
  orNull,
} from '../../base/schema/field.ts';
import { type WrittenProcess, type WrittenTopology, expandTopology } from './expandTopology.ts';
import { DNS, DOCKER_DNS } from './dns.ts';
import { KUBE_OPERATOR, operatedTopology } from './kubeOperatorFields.ts';
import { MANAGED, checkManaged } from './managed.ts';
import { LIMIT_BYTES_MAX } from './memorySizes.ts';
import { MS_MAX, POD, PRE_STOP, PROBES, RESTART_DELAYS, SIDECAR, WRAPPER } from './platformFields.ts';
import { readPhrases } from './readPhrases.ts';
import {
  type AskSentinels,
  type AskedServers,
  type AskedService,
  type ClusterPart,
  type ClusterSetup,
  type Distance,
  type Entrypoint,
  type Erasure,
  type LeftOut,
  type MachineSpec,
  type NodeNames,
  OMISSION_NAMES,
  type Omission,
  type PublishedPort,
  RESTART_POLICIES,
  type SlotRange,
  TOPOLOGY_MACHINES_MAX,
  TOPOLOGY_PROCESSES_MAX,
  type Revision,
  type DataDirectory,
  type SubstitutedImage,
} from './topology.ts';
import { PROXY } from './writtenProxies.ts';
import { START_SCRIPT } from './startScript.ts';

/** The name of a version that can be simulated. */
export const VERSION_FIELD: Field = text(
  'the Redis or Valkey version that the server runs (default: `redis-7.0`)',
  VERSION_NAMES,
);

const ALIASES_MAX = 16;
const DIRECTIVES_MAX = 512;
const SENTINELS_MAX = 64;
const ENTRYPOINT_TRIES_MAX = 1000;
const ENTRYPOINT_MS_MAX = 3_600_000;
const WARNINGS_MAX = 256;
const RESTARTS_MAX = 1_000_000;
const PORT_MAX = 65535;
/** The largest clock offset: one year. */
const CLOCK_OFFSET_MS_MAX = 31_536_000_000;
/** The upper limit of sentinel timeouts and of `tlsExpiresMs`: one day. */
const WATCH_MS_MAX = 86_400_000;
const DISTANCES_MAX = 256;
const DISTANCE_MS_MAX = 60_000;
const KINDS = ['redis', 'sentinel'] as const;

const MACHINE: ObjectField = object<MachineSpec>(
  'Machine',
  'a machine or a pod, with its own power, clock, disk and address',
  {
    name: needed(name("the machine's name")),
    zone: or('zone-a', name('the availability zone that the machine is in')),
    address: address("the machine's IPv4 address (default: the next free one, starting at 10.0.0.1)"),
    host: name(
      'the name of the physical host that the machine runs on; machines on the same host lose power together (default: a dedicated host)',
    ),
    clockOffsetMs: whole(
      'ms',
      "the initial offset of the machine's wall clock; positive is ahead, negative is behind",
      { min: -CLOCK_OFFSET_MS_MAX, max: CLOCK_OFFSET_MS_MAX },
    ),
    pod: POD,
  },
);

const ASKED_SERVICE: ObjectField = object<AskedService>(
  'AskedService',
  'the Kubernetes Service through which the entrypoint reaches the sentinels; the Service routes each query to one of the pods that it considers ready',
  {
    timeoutMs: needed(
      whole('ms', "the timeout for one query to the sentinels' Service", { min: 1, max: ENTRYPOINT_MS_MAX }),
    ),
    questions: needed(
      whole(
        '',
        'how many times the entrypoint asks for the primary, even if an earlier query got a reply; the last result is used',
        { min: 1, max: ENTRYPOINT_TRIES_MAX },
      ),
    ),
  },
);

const ASK: ObjectField = object<AskSentinels>(
  'AskSentinels',
  'how the entrypoint asks the sentinels for the current primary before the server restarts',
  {
    primaryName: needed(text('the name under which the sentinels monitor the primary')),
    sentinels: needed(
      list(
        'the `host:port` of each sentinel, in the order in which the entrypoint queries them',
        SENTINELS_MAX,
        hostPort("a sentinel's `host:port`"),
        1,
      ),
    ),
    password: needed(orNull(text('the password of the sentinels, or null if they have none'))),
    tries: needed(
      whole('rounds', 'how many times the entrypoint tries the whole list of sentinels', {
        min: 1,
        max: ENTRYPOINT_TRIES_MAX,
      }),
    ),
    pauseMs: needed(
      whole('ms', 'how long the entrypoint waits before it tries the list of sentinels again', {
        max: ENTRYPOINT_MS_MAX,
      }),
    ),
    otherwise: needed(
      text(
        "what the entrypoint does if it finds no primary. `exit` exits with status 1. `primary` uses the primary that the sentinel on this machine last knew, or else this machine's data node. `directives` starts the server with the process's own `directives`",
        ['exit', 'primary', 'directives'],
      ),
    ),
    mustAnswer: flag(
      'whether the primary that the sentinels report must accept a connection; if it does not, the entrypoint asks again, and exits with status 1 after the last try',
    ),
    service: ASKED_SERVICE,
    servers: object<AskedServers>(
      'AskedServers',
      'the data nodes that the entrypoint asks for their role if no sentinel replies; the first primary among them is used',
      {
        places: needed(
          list(
            'the `host:port` of each data node, in the order in which the entrypoint queries them',
            TOPOLOGY_PROCESSES_MAX,
            hostPort("a data node's `host:port`"),
          ),
        ),
        waitMs: needed(
          whole('ms', 'how long the entrypoint keeps polling the data nodes for one that is a primary', {
            max: ENTRYPOINT_MS_MAX,
          }),
        ),
      },
    ),
    keepsRole: flag(
      'whether a data node keeps the role in its existing configuration file if the entrypoint finds no primary',
    ),
    failoverWaitMs: whole(
      'ms',
      'how long the entrypoint waits for a failover if the sentinels still report the restarting node as the primary (default: 0)',
      { max: ENTRYPOINT_MS_MAX },
    ),
    forcesFailover: flag(
      'whether the entrypoint is the init script of the redis-ha Helm chart, which forces a failover if the primary does not reply',
    ),
  },
);

const NODE_NAMES: ObjectField = object<NodeNames>(
  'NodeNames',
  "the hostnames that a cluster node's entrypoint resolves before the server restarts, to update the addresses in nodes.conf",
  {
    names: needed(list("the hostnames of the cluster's nodes", TOPOLOGY_PROCESSES_MAX, text('a hostname'))),
    tries: needed(
      whole('', 'how many times the entrypoint looks up each hostname before it exits with status 1', {
        min: 1,
        max: ENTRYPOINT_TRIES_MAX,
      }),
    ),
    pauseMs: needed(
      whole('ms', 'how long the entrypoint waits between lookups of a hostname', { min: 1, max: ENTRYPOINT_MS_MAX }),
    ),
    whileRunning: needed(flag('whether a hostname resolves only while its container is running, as in Docker')),
  },
);

const ENTRYPOINT: ObjectField = object<Entrypoint>(
  'Entrypoint',
  "what the image's entrypoint does over the network before each restart; set by importers",
  {
    ask: needed(orNull(ASK)),
    waitForPrimaryMs: needed(
      whole(
        'ms',
        "how long the entrypoint waits for the primary's port to open before it exits with status 1; 0 skips the wait",
        { max: ENTRYPOINT_MS_MAX },
      ),
    ),
    nodes: NODE_NAMES,
    follows: orNull(
      hostPort(
        'the `host:port` of the primary that the data node replicates from after a restart, or null to restart as a primary; applies only if `ask` is null (default: the primary in `directives`)',
      ),
    ),
    script: START_SCRIPT,
  },
);

const CONFIG_FILE = text(
  "what happens to the server's configuration file on a restart (default: `none`, or `kept` for a sentinel). With `none`, there is no file, so CONFIG REWRITE fails. With `rewritten`, the entrypoint writes a new file at every start. With `set`, the entrypoint sets its own directives in the existing file and keeps the others. With `kept`, only the server changes the file. With `ofPod`, an init container writes the file when the pod starts, and a container restart keeps it",
  ['none', 'rewritten', 'set', 'kept', 'ofPod'],
);

const REVISION: ObjectField = object<Revision>(
  'Revision',
  'the new settings that a process gets when its container or pod is next replaced, as in a rolling update',
  {
    directives: needed(
      list(
        'the configuration lines of the process after its container or pod is replaced',
        DIRECTIVES_MAX,
        words('a directive and its arguments'),
      ),
    ),
    configFile: CONFIG_FILE,
    entrypoint: ENTRYPOINT,
    persistentData: or(true, flag('whether the new container keeps its data on a volume that outlives the container')),
    wrapper: WRAPPER,
    startsEmpty: or(
      false,
      flag('whether the first container with the new settings starts with an empty data directory, as on a new volume'),
    ),
  },
);

const DATA_DIRECTORY: ObjectField = object<DataDirectory>(
  'DataDirectory',
  "the server's data directory, if it is not on a persistent volume",
  {
    path: needed(text('the path of the data directory in the container')),
    missingValue: text('the chart value without which no volume is created, although the values ask for one'),
    unusedMount: text('the mount path of a volume that the container has but does not use for its data'),
    isLostAtRestart: flag(
      'whether every restart empties the data directory, as in a pod without a volume; applies only if `persistentData` is false',
    ),
  },
);

const PROCESS: ObjectField = object<WrittenProcess>(
  'Process',
  'a server process: a data node or a sentinel',
  {
    name: needed(name("the process's name, which clients also use as its hostname")),
    kind: or('redis', text('whether the process is a data node (`redis`) or a sentinel', KINDS)),
    follows: name(
      "the name of the data node that this process initially replicates from (default: none). Unless the process sets `masterauth`, it gets that node's `requirepass` as its `masterauth`. For a replica without that password, write a `replicaof` directive instead",
    ),
    zone: name(
      "the availability zone of the process's machine, if `machines` does not list that machine (default: `zone-a`)",
    ),
    machine: name(
      'the name of the machine that the process runs on (default: a dedicated machine named after the process)',
    ),
    port: whole('', 'the port that the process listens on (default: 6379, or 26379 for a sentinel)', {
      min: 1,
      max: PORT_MAX,
    }),
    aliases: or([], list("additional DNS names for the process's machine", ALIASES_MAX, text('a DNS name'))),
    directives: list(
      'the process\'s configuration lines, such as `["appendonly", "yes"]`; a sentinel without this field monitors all primaries, with the settings in the topology\'s `watch`',
      DIRECTIVES_MAX,
      words('a directive and its arguments'),
    ),
    configFile: CONFIG_FILE,
    entrypoint: ENTRYPOINT,
    restart: or('no', text("the restart policy of the process's container, as in Docker", RESTART_POLICIES)),
    restartsMax: whole('times', 'how many times the restart policy may restart the process (default: unlimited)', {
      min: 1,
      max: RESTARTS_MAX,
    }),
    persistentData: or(true, flag('whether the server keeps its data on a volume that outlives the container')),
    dataDirectory: DATA_DIRECTORY,
    nodesFileLostAt: text(
      'when a cluster node loses its nodes.conf: at every restart or replacement (`restart`), only when its container or pod is replaced (`replacement`), or `never` (default: whenever the node loses its data)',
      ['restart', 'replacement', 'never'],
    ),
    isContainer: flag(
      'whether the server is the main process of a container, so that its child processes, such as a background save, are killed when it exits',
    ),
    wrapper: WRAPPER,
    dockerDns: DOCKER_DNS,
    origin: text('where the process is defined, such as a file and a key, for use in messages'),
    version: VERSION_FIELD,
    resolvesOnce: flag(
      'whether the sentinel resolves each hostname only once, as versions before Redis 6.2 do; applies only while the sentinel runs as `redis-6.2`',
    ),
    memoryBytesMax: whole(
      'bytes',
      "the container's memory limit; a server that exceeds it is killed (default: no limit)",
      { min: 1, max: LIMIT_BYTES_MAX },
    ),
    restartDelays: RESTART_DELAYS,
    probes: PROBES,
    preStop: PRE_STOP,
    sidecar: SIDECAR,
    graceMs: whole(
      'ms',
      "the grace period between SIGTERM and SIGKILL for the process's container; overrides the pod's `graceMs`",
      { max: MS_MAX },
    ),
    services: list(
      'the names in `aliases` that are Kubernetes Services, which route to the process only while its pod is ready',
      ALIASES_MAX,
      text('the DNS name of a Service'),
    ),
    next: REVISION,
  },
  (process, place) => {
    checkProcess(process, place);
    return process;
  },
);

const checkProcess = (
  { kind, follows, directives = [], configFile }: WrittenProcess,
  { reject }: ValidationContext,
): void => {
  if (kind === 'redis' && directives.some(([word]) => word?.toLowerCase() === 'sentinel'))
    reject('directives', said`has 'sentinel' lines, but kind is redis`);
  if (kind === 'sentinel' && follows !== undefined)
    reject('follows', said`applies only to data nodes: a sentinel gets its primary from its directives`);
  if (kind === 'sentinel' && configFile === 'none')
    reject('configFile', said`must not be none: a sentinel does not start without a configuration file`);
};

const RANGE: ObjectField = object<SlotRange>(
  'SlotRange',
  'an inclusive range of hash slots',
  {
    first: needed(whole('', 'the first hash slot of the range', { max: SLOTS - 1 })),
    last: needed(whole('', 'the last hash slot of the range, inclusive', { max: SLOTS - 1 })),
  },
  (range, { reject }) => {
    if (range.last < range.first) reject('last', said`must be an integer from ${range.first} to ${SLOTS - 1}`);
    return range;
  },
);

/** A `ClusterPart` before validation, with the fields of both a primary and a replica. */
interface WrittenPart {
  readonly kind: ClusterPart['kind'];
  readonly slots?: readonly SlotRange[];
  readonly primary?: number;
}

const PART: ObjectField = object<WrittenPart>(
  'ClusterPart',
  'the initial role of one cluster node',
  {
    kind: needed(text('whether the cluster node starts as a primary or as a replica', ['primary', 'replica'])),
    slots: list('the ranges of hash slots that the node owns; required for a primary', SLOTS, RANGE),
    primary: whole('', "the zero-based index in `create` of the node's primary; required for a replica", {
      max: TOPOLOGY_PROCESSES_MAX - 1,
    }),
  },
  (part, { reject }) => {
    if (part.kind === 'primary' && part.slots === undefined)
      reject('slots', said`is required and must be ${said`a list`}`);
    if (part.kind === 'replica' && part.primary === undefined)
      reject('primary', said`is required and must be ${said`a number`}`);
    return part.kind === 'primary'
      ? { kind: part.kind, slots: part.slots }
      : { kind: part.kind, primary: part.primary };
  },
);

const CLUSTER: ObjectField = object<ClusterSetup>(
  'Cluster',
  'the Redis Cluster to create from the data nodes, as with `redis-cli --cluster create`; clients start once the cluster is up',
  {
    create: list(
      'the names of the data nodes that form the cluster, primaries first, then replicas (default: all data nodes)',
      TOPOLOGY_PROCESSES_MAX,
      text("a data node's name"),
    ),
    replicas: or(
      0,
      whole('', 'the number of replicas for each primary, like `--cluster-replicas`', { max: TOPOLOGY_PROCESSES_MAX }),
    ),
    parts: list(
      'the role of each node, in the order of `create` (default: the roles that `redis-cli` would assign)',
      TOPOLOGY_PROCESSES_MAX,
      PART,
    ),
    meetsAll: flag(
      'whether each node is introduced to every other with CLUSTER MEET, so that a large cluster need not wait for gossip',
    ),
    isFormed: flag(
      'whether the simulated nodes start with the nodes.conf of the finished cluster, so that it need not be created',
    ),
  },
);

const WATCH: ObjectField = object<NonNullable<WrittenTopology['watch']>>(
  'Watch',
  'the monitoring settings of the sentinels that have no `directives` of their own',
  {
    name: name(
      "the name under which the sentinels monitor the primary; further primaries get this name with 2, 3 and so on appended (default: each primary's process name; the `up` command and `sentinelTopology` use `mymain`)",
    ),
    quorum: whole(
      'sentinels',
      'how many sentinels must agree that the primary is down before one of them starts an election (default: a majority)',
      { min: 1, max: TOPOLOGY_PROCESSES_MAX },
    ),
    downAfterMs: whole(
      'ms',
      "the sentinels' `down-after-milliseconds`: the time without a valid reply before a sentinel marks a server SDOWN (default: 30000)",
      { min: 1, max: WATCH_MS_MAX },
    ),
    failoverTimeoutMs: whole(
      'ms',
      "the sentinels' `failover-timeout`: the timeout for each step of a failover (default: 180000)",
      { min: 1, max: WATCH_MS_MAX },
    ),
    parallelSyncs: whole(
      'replicas',
      "the sentinels' `parallel-syncs`: how many replicas sync with a new primary at the same time (default: 1)",
      { min: 1, max: TOPOLOGY_PROCESSES_MAX },
    ),
  },
);

const DISTANCE: ObjectField = object<Distance>(
  'Distance',
  'the latency between two zones',
  {
    zones: needed(list('the names of the two zones that the latency applies to', 2, name('a zone'), 2)),
    ms: needed(number('ms', 'the typical one-way latency between the two zones', { min: 1, max: DISTANCE_MS_MAX })),
    jitterMs: number('ms', 'the maximum random delay added to each packet between the two zones', {
      max: DISTANCE_MS_MAX,
    }),
  },
  (distance, { reject }) => {
    const [left, right] = distance.zones;
    if (left === right) reject('zones', said`must be two different zones`);
    return distance;
  },
);

const LEFT_OUT: ObjectField = object<LeftOut>(
  'LeftOut',
  "a service in the deployment's files that the importer ignored, although it may run Redis",
  {
    name: needed(text('the name of the ignored service')),
    kind: needed(text('whether the ignored service may run a data node (`redis`) or a sentinel', KINDS)),
  },
);

const PUBLISHED_PORT: ObjectField = object<PublishedPort>(
  'PublishedPort',
  'a port of the Docker host that is forwarded to a server',
  {
    port: needed(whole('', 'the published port on the Docker host', { min: 1, max: PORT_MAX })),
    process: needed(name('the name of the process that the port is forwarded to')),
  },
);

const SUBSTITUTED_IMAGE: ObjectField = object<SubstitutedImage>(
  'SubstitutedImage',
  'a container image of an unsupported version, which is simulated as the nearest supported version',
  {
    image: needed(text("the image's product and version, such as `redis 5.0.14`")),
    version: needed({
      ...VERSION_FIELD,
      says: "the supported version that is simulated instead of the image's version",
    }),
  },
);

const ERASURE: ObjectField = object<Erasure>('Erasure', 'a service or Job that empties servers at each deployment', {
  by: needed(text('the name of the service or Job')),
  origin: needed(text('where it is defined')),
  command: needed(text('the command that it sends')),
  nodes: needed(list('the data nodes that it empties', TOPOLOGY_PROCESSES_MAX, text('the name of a data node'))),
});

const OMISSION: ObjectField = object<Omission>(
  'Omission',
  'a part of the deployment that is not modelled and can affect data loss or downtime',
  {
    name: needed(text('which kind of part is not modelled', OMISSION_NAMES)),
    text: needed(text('the warning that reports the unmodelled part')),
  },
);

const FIELDS: FieldDescriptions<WrittenTopology> = {
  name: or('this scenario', text("the deployment's name in reports")),
  processes: needed(list('the server processes: data nodes and sentinels', TOPOLOGY_PROCESSES_MAX, PROCESS, 1)),
  machines: list("the deployment's machines or pods (default: one per process)", TOPOLOGY_MACHINES_MAX, MACHINE),
  proxies: list(
    'the HAProxy instances in front of the data nodes; by default, clients connect through them',
    TOPOLOGY_MACHINES_MAX,
    PROXY,
  ),
  watch: WATCH,
  cluster: CLUSTER,
  size: SIZE,
  operator: KUBE_OPERATOR,
  managed: MANAGED,
  distances: list('latencies between zones (default: 0.6 ms for pairs that are not listed)', DISTANCES_MAX, DISTANCE),
  dns: DNS,
  warnings: or(
    [],
    list(
      "warnings about what the importer assumed or ignored in the deployment's files; set by importers",
      WARNINGS_MAX,
      text('a warning'),
    ),
  ),
  notes: list(
    'general notes on the model, such as how the simulated Redis version differs from that of the images; set by importers',
    WARNINGS_MAX,
    text('a note'),
  ),
  leftOut: list(
    "the services in the deployment's files that were ignored, although they may run Redis; set by importers",
    TOPOLOGY_PROCESSES_MAX,
    LEFT_OUT,
  ),
  omissions: list(
    'the parts of the deployment that are not modelled and can affect data loss or downtime; set by importers',
    WARNINGS_MAX,
    OMISSION,
  ),
  erasures: list(
    'the services and Jobs that empty servers at each deployment; set by importers',
    WARNINGS_MAX,
    ERASURE,
  ),
  chart: text('the Helm chart whose behaviour is modelled'),
  chartVersion: text('the version of the Helm chart that `chart` names'),
  substitutedImages: list(
    'the container images of unsupported versions, each simulated as the nearest supported version; set by importers',
    TOPOLOGY_PROCESSES_MAX,
    SUBSTITUTED_IMAGE,
  ),
  chartAssumed: text(
    "what the importer had to assume because the files do not identify it: the Helm chart (`chart`), or only the chart's version (`version`)",
    ['chart', 'version'],
  ),
  exposure: text(
    "whether the Compose project publishes a data node's port on all interfaces of its host (`published`) or does not (`internal`)",
    ['published', 'internal'],
  ),
  refusesOldAddresses: flag("whether connections to a deleted pod's address are refused instead of dropped"),
  isLocal: flag('whether the servers accept only clients on their own machine'),
  unplaced: list(
    'the machines that are containers of one Compose project and have no specified host. A run treats each as a separate host. The `check` command also takes down all those in a zone together, as one Docker host',
    TOPOLOGY_MACHINES_MAX,
    name("a machine's name"),
  ),
  published: list(
    'the ports of the Docker host that are forwarded to servers, which an application reaches as `localhost`',
    TOPOLOGY_PROCESSES_MAX,
    PUBLISHED_PORT,
  ),
  phrases: generated('the name, warnings and notes in translatable form', readPhrases),
  redacted: generated('indicates that the passwords are placeholders', (value) => (value instanceof Map ? value : {})),
  tlsExpiresMs: whole(
    'ms',
    "when the TLS certificates expire, measured from the start of the run on each machine's own clock (default: not during the run)",
    { min: 1, max: WATCH_MS_MAX },
  ),
};

export const TOPOLOGY: ObjectField = object<WrittenTopology>(
  'Topology',
  'an inline deployment: the servers and their replication roles',
  FIELDS,
  (written, place) => operatedTopology(checkManaged(expandTopology(written, place), place), place),
);
