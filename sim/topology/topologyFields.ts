/**
 * The schema of a topology in a scenario. Importers fill in every field. A manually written topology needs only names,
 * roles and each replica's primary; `expandTopology` adds the rest.
 */
import { SIZE } from './sizeFields.ts';
import { SLOTS, VERSION_NAMES } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { address, flag, hostPort, name, number, text, whole, words } from '../schema/parameters.ts';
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
} from '../schema/field.ts';
import { type WrittenProcess, type WrittenTopology, expandTopology } from './expandTopology.ts';
import { DNS, DOCKER_DNS } from './dns.ts';
import { KUBE_OPERATOR, operatedTopology } from './kubeOperatorFields.ts';
import { MANAGED, checkManaged } from './managed.ts';
import { LIMIT_BYTES_MAX } from './memorySizes.ts';
import { ON_SERVER_EXIT, ON_STOP, type Wrapper } from './platform.ts';
import { MS_MAX, POD, PRE_STOP, PROBES, RESTART_DELAYS, SIDECAR } from './platformFields.ts';
import { readPhrases } from './readPhrases.ts';
import {
  type AskSentinels,
  type AskedServers,
  type AskedService,
  type ClusterPart,
  type ClusterSetup,
  type Distance,
  type Entrypoint,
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
export const VERSION_FIELD: Field = text('the Redis or Valkey version (default: `redis-7.0`)', VERSION_NAMES);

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
    name: needed(name('its name')),
    zone: or('zone-a', name('its zone')),
    address: address('its IPv4 address (default: the next free one, starting at 10.0.0.1)'),
    host: name('the physical host that it shares with other machines; they lose power together'),
    clockOffsetMs: whole('ms', 'the initial offset of its wall clock; positive is ahead, negative is behind', {
      min: -CLOCK_OFFSET_MS_MAX,
      max: CLOCK_OFFSET_MS_MAX,
    }),
    pod: POD,
  },
);

const ASKED_SERVICE: ObjectField = object<AskedService>(
  'AskedService',
  'the sentinels are behind a Service, which routes each query to one of the pods that appear ready',
  {
    timeoutMs: needed(whole('ms', 'the timeout for one query', { min: 1, max: ENTRYPOINT_MS_MAX })),
    questions: needed(
      whole('', 'how many queries it sends, even if they succeed', { min: 1, max: ENTRYPOINT_TRIES_MAX }),
    ),
  },
);

const ASK: ObjectField = object<AskSentinels>(
  'AskSentinels',
  'the sentinels that the entrypoint asks for the primary',
  {
    primaryName: needed(text('the name under which they monitor the primary')),
    sentinels: needed(list('the sentinels, queried in this order', SENTINELS_MAX, hostPort('a sentinel'), 1)),
    password: needed(orNull(text('the password of the sentinels'))),
    tries: needed(whole('rounds', 'how many times the whole list is tried', { min: 1, max: ENTRYPOINT_TRIES_MAX })),
    pauseMs: needed(whole('ms', 'the pause between rounds', { max: ENTRYPOINT_MS_MAX })),
    otherwise: needed(text('what it does if no sentinel replies', ['exit', 'primary', 'directives'])),
    mustAnswer: flag('the primary that they report must accept connections'),
    service: ASKED_SERVICE,
    servers: object<AskedServers>('AskedServers', 'the data nodes that are asked if no sentinel replies', {
      places: needed(list('the data nodes, queried in this order', TOPOLOGY_PROCESSES_MAX, hostPort('a data node'))),
      waitMs: needed(whole('ms', 'how long they are queried until one is a primary', { max: ENTRYPOINT_MS_MAX })),
    }),
    keepsRole: flag('a data node that learns of no primary keeps its last role'),
    failoverWaitMs: whole('ms', 'how long a restarted primary waits for a failover', { max: ENTRYPOINT_MS_MAX }),
    forcesFailover: flag('run the init script of redis-ha, which forces a failover if the primary does not reply'),
  },
);

const NODE_NAMES: ObjectField = object<NodeNames>('NodeNames', 'cluster node names that must resolve', {
  names: needed(list('the hostnames', TOPOLOGY_PROCESSES_MAX, text('a name'))),
  tries: needed(whole('', 'lookup attempts per name', { min: 1, max: ENTRYPOINT_TRIES_MAX })),
  pauseMs: needed(whole('ms', 'the pause between attempts', { min: 1, max: ENTRYPOINT_MS_MAX })),
  whileRunning: needed(flag('only running containers resolve')),
});

const ENTRYPOINT: ObjectField = object<Entrypoint>(
  'Entrypoint',
  "what the image's entrypoint does over the network before each restart; set by importers",
  {
    ask: needed(orNull(ASK)),
    waitForPrimaryMs: needed(whole('ms', "how long it waits for the primary's port", { max: ENTRYPOINT_MS_MAX })),
    nodes: NODE_NAMES,
    follows: orNull(
      hostPort(
        'the primary to replicate from after a restart, or null for none (default: the primary in `directives`)',
      ),
    ),
    script: START_SCRIPT,
  },
);

const CONFIG_FILE = text(
  'what the entrypoint does with its configuration file on restart (default: `none`, or `kept` for a sentinel)',
  ['none', 'rewritten', 'set', 'kept', 'ofPod'],
);

const WRAPPER: ObjectField = object<Wrapper>('Wrapper', "a container's process 1, if that is not the server", {
  onStop: or('forwards', text('whether it forwards SIGTERM, ignores it, or exits and so kills the server', ON_STOP)),
  onServerExit: or(
    'exits',
    text('whether it exits with the server, exits with status 0, or keeps running', ON_SERVER_EXIT),
  ),
});

const REVISION: ObjectField = object<Revision>(
  'Revision',
  'the definition that a process gets when its container or pod is next replaced',
  {
    directives: needed(list('its new configuration lines', DIRECTIVES_MAX, words('a line'))),
    configFile: CONFIG_FILE,
    entrypoint: ENTRYPOINT,
    persistentData: or(true, flag('its data is on a volume, which outlives the container')),
    wrapper: WRAPPER,
    startsEmpty: or(false, flag('the first new container has an empty data directory')),
  },
);

const DATA_DIRECTORY: ObjectField = object<DataDirectory>(
  'DataDirectory',
  'a data directory that is not on a lasting volume',
  {
    path: needed(text('its path')),
    unusedMount: text('where the container has a volume instead'),
    isLostAtRestart: flag('every restart empties it, as in a pod without a volume; ignored with `persistentData`'),
  },
);

const PROCESS: ObjectField = object<WrittenProcess>(
  'Process',
  'a data node or a sentinel',
  {
    name: needed(name('its name, which clients also use as its hostname')),
    kind: or('redis', text('whether it is a data node or a sentinel', KINDS)),
    follows: name(
      "the data node that it initially replicates from, with that node's password as masterauth unless it has its own; write a replicaof directive to leave that out (default: none, it is a primary)",
    ),
    zone: name('the zone of its machine, if that is not listed in `machines` (default: `zone-a`)'),
    machine: name('the machine that it runs on (default: a dedicated machine with the same name)'),
    port: whole('', 'the port that it listens on (default: 6379, or 26379 for a sentinel)', { min: 1, max: PORT_MAX }),
    aliases: or([], list('additional DNS names for its machine', ALIASES_MAX, text('a name'))),
    directives: list(
      'its configuration lines, such as `["appendonly", "yes"]`; a sentinel without any monitors all primaries',
      DIRECTIVES_MAX,
      words('a line'),
    ),
    configFile: CONFIG_FILE,
    entrypoint: ENTRYPOINT,
    restart: or('no', text("its container's restart policy", RESTART_POLICIES)),
    restartsMax: whole('times', 'the maximum number of restarts (default: unlimited)', { min: 1, max: RESTARTS_MAX }),
    persistentData: or(true, flag('its data is on a volume, which outlives the container')),
    dataDirectory: DATA_DIRECTORY,
    nodesFileLostAt: text('when a cluster node loses its nodes.conf (default: with its data)', [
      'restart',
      'replacement',
      'never',
    ]),
    isContainer: flag('it is the main process of a container, which exits with it'),
    wrapper: WRAPPER,
    dockerDns: DOCKER_DNS,
    origin: text('where it was defined, for use in messages'),
    version: VERSION_FIELD,
    resolvesOnce: flag('as a sentinel of `redis-6.2`, it looks a name up only once, like older versions'),
    memoryBytesMax: whole(
      'bytes',
      "the container's memory limit; a server that exceeds it is killed (default: no limit)",
      { min: 1, max: LIMIT_BYTES_MAX },
    ),
    restartDelays: RESTART_DELAYS,
    probes: PROBES,
    preStop: PRE_STOP,
    sidecar: SIDECAR,
    graceMs: whole('ms', "the grace period of its container between SIGTERM and SIGKILL; it overrides the pod's", {
      max: MS_MAX,
    }),
    services: list('the aliases that resolve to it only while its pod is ready', ALIASES_MAX, text('a name')),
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
  'an inclusive range of slots',
  {
    first: needed(whole('', 'the first slot', { max: SLOTS - 1 })),
    last: needed(whole('', 'the last slot', { max: SLOTS - 1 })),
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
  'the role of one node',
  {
    kind: needed(text('its role', ['primary', 'replica'])),
    slots: list('for a primary: its slots', SLOTS, RANGE),
    primary: whole('', 'for a replica: the zero-based index of its primary in `create`', {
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
  'creates a cluster from the data nodes, like `redis-cli --cluster create`; clients start once it is up',
  {
    create: list(
      'the nodes, primaries first, then replicas (default: all data nodes)',
      TOPOLOGY_PROCESSES_MAX,
      text('a data node'),
    ),
    replicas: or(0, whole('', 'replicas per primary', { max: TOPOLOGY_PROCESSES_MAX })),
    parts: list('the role of each node, overriding what `redis-cli` would choose', TOPOLOGY_PROCESSES_MAX, PART),
    meetsAll: flag('introduce each node to every other, so that a large cluster need not wait for gossip'),
  },
);

const WATCH: ObjectField = object<NonNullable<WrittenTopology['watch']>>(
  'Watch',
  'how sentinels without directives monitor the primaries',
  {
    name: name(
      'the monitored name, numbered from the second primary on (default: the process name; `up` and `sentinelTopology` use `mymain`)',
    ),
    quorum: whole('sentinels', 'how many sentinels must agree before one starts an election (default: a majority)', {
      min: 1,
      max: TOPOLOGY_PROCESSES_MAX,
    }),
    downAfterMs: whole('ms', 'the time without a reply before a sentinel marks a server SDOWN (default: 30000)', {
      min: 1,
      max: WATCH_MS_MAX,
    }),
    failoverTimeoutMs: whole('ms', 'the timeout for each step of a failover (default: 180000)', {
      min: 1,
      max: WATCH_MS_MAX,
    }),
    parallelSyncs: whole('replicas', 'how many replicas sync with a new primary at the same time (default: 1)', {
      min: 1,
      max: TOPOLOGY_PROCESSES_MAX,
    }),
  },
);

const DISTANCE: ObjectField = object<Distance>(
  'Distance',
  'the latency between two zones',
  {
    zones: needed(list('the two zones', 2, name('a zone'), 2)),
    ms: needed(number('ms', 'the typical one-way latency', { min: 1, max: DISTANCE_MS_MAX })),
    jitterMs: number('ms', 'the maximum random delay added to each packet', { max: DISTANCE_MS_MAX }),
  },
  (distance, { reject }) => {
    const [left, right] = distance.zones;
    if (left === right) reject('zones', said`must be two different zones`);
    return distance;
  },
);

const LEFT_OUT: ObjectField = object<LeftOut>('LeftOut', 'a service that was ignored, although it may run Redis', {
  name: needed(text('its name')),
  kind: needed(text('what it may run', KINDS)),
});

const PUBLISHED_PORT: ObjectField = object<PublishedPort>(
  'PublishedPort',
  'a port of the Docker host that is forwarded to a server',
  { port: needed(whole('', 'the port of the host', { min: 1, max: PORT_MAX })), process: needed(name('the server')) },
);

const SUBSTITUTED_IMAGE: ObjectField = object<SubstitutedImage>(
  'SubstitutedImage',
  'an image of an unsupported version, which runs as the nearest one',
  { image: needed(text('its product and version')), version: needed(VERSION_FIELD) },
);

const OMISSION: ObjectField = object<Omission>(
  'Omission',
  'something that is not modelled and can affect data loss or downtime',
  { name: needed(text('its kind', OMISSION_NAMES)), text: needed(text('the warning that reports it')) },
);

const FIELDS: FieldDescriptions<WrittenTopology> = {
  name: or('this scenario', text("the deployment's name in reports")),
  processes: needed(list('the servers', TOPOLOGY_PROCESSES_MAX, PROCESS, 1)),
  machines: list('the machines (default: one per process)', TOPOLOGY_MACHINES_MAX, MACHINE),
  proxies: list('proxies, through which clients connect by default', TOPOLOGY_MACHINES_MAX, PROXY),
  watch: WATCH,
  cluster: CLUSTER,
  size: SIZE,
  operator: KUBE_OPERATOR,
  managed: MANAGED,
  distances: list('latencies between zones (default: 0.6 ms for pairs that are not listed)', DISTANCES_MAX, DISTANCE),
  dns: DNS,
  warnings: or([], list('assumptions made by an importer', WARNINGS_MAX, text('a line'))),
  notes: list('notes on the model that apply to any file', WARNINGS_MAX, text('a line')),
  leftOut: list('services that an importer ignored', TOPOLOGY_PROCESSES_MAX, LEFT_OUT),
  omissions: list('what an importer could not model', WARNINGS_MAX, OMISSION),
  chart: text('the Helm chart whose behaviour is modelled'),
  chartVersion: text('the version of that chart'),
  substitutedImages: list('the images that run as another version', TOPOLOGY_PROCESSES_MAX, SUBSTITUTED_IMAGE),
  chartAssumed: text('what the files do not identify: the chart, or only its version', ['chart', 'version']),
  exposure: text('whether Compose publishes a server on all interfaces', ['published', 'internal']),
  refusesOldAddresses: flag("whether connections to a deleted pod's address are refused instead of dropped"),
  isLocal: flag('whether the servers accept only clients on their own machine'),
  unplaced: list(
    'containers in one Compose project that have no host specified',
    TOPOLOGY_MACHINES_MAX,
    name('a machine'),
  ),
  published: list('ports of the Docker host that lead to servers', TOPOLOGY_PROCESSES_MAX, PUBLISHED_PORT),
  phrases: generated('the name, warnings and notes in translatable form', readPhrases),
  redacted: generated('indicates that the passwords are placeholders', (value) => (value instanceof Map ? value : {})),
  tlsExpiresMs: whole(
    'ms',
    "when the TLS certificates expire, from the start of the run, by each machine's clock (default: not during the run)",
    { min: 1, max: WATCH_MS_MAX },
  ),
};

export const TOPOLOGY: ObjectField = object<WrittenTopology>(
  'Topology',
  'an inline deployment: the servers and their replication roles',
  FIELDS,
  (written, place) => operatedTopology(checkManaged(expandTopology(written, place), place), place),
);
