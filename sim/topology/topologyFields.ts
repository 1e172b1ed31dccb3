/**
 * The description of a topology as a scenario has it. Importers write all of it; who writes one by hand needs names,
 * roles and who follows whom: `byHand.ts` adds the rest.
 */
import { SLOTS, VERSION_NAMES } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { address, flag, name, number, place, text, whole, words } from '../schema/parameters.ts';
import {
  type Described,
  type ObjectField,
  type Place,
  list,
  made,
  needed,
  object,
  or,
  orNull,
} from '../schema/field.ts';
import { type WrittenProcess, type WrittenTopology, topologyByHand } from './byHand.ts';
import { LIMIT_BYTES_MAX } from './memorySizes.ts';
import { POD, PRE_STOP, PROBES, RESTART_DELAYS } from './platformFields.ts';
import { readPhrases } from './readPhrases.ts';
import {
  type AskSentinels,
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
  RESTART_POLICIES,
  type SlotRange,
  TOPOLOGY_MACHINES_MAX,
  TOPOLOGY_PROCESSES_MAX,
} from './topology.ts';

const ALIASES_MAX = 16;
const DIRECTIVES_MAX = 512;
const SENTINELS_MAX = 64;
const ENTRYPOINT_TRIES_MAX = 1000;
const ENTRYPOINT_MS_MAX = 3_600_000;
const WARNINGS_MAX = 256;
const RESTARTS_MAX = 1_000_000;
const PORT_MAX = 65535;
/** A year. */
const CLOCK_OFFSET_MS_MAX = 31_536_000_000;
/** A day. */
const WATCH_MS_MAX = 86_400_000;
const DISTANCES_MAX = 256;
const DISTANCE_MS_MAX = 60_000;
const KINDS = ['redis', 'sentinel'] as const;

const MACHINE: ObjectField = object<MachineSpec>(
  'Machine',
  'a computer, or a pod: it has power, a clock, a disk and an address',
  {
    name: needed(name('its name')),
    zone: or('zone-a', name('the zone that it stands in')),
    address: address('its IPv4 address; without it the next free one from 10.0.0.1 on'),
    host: name('the computer that it shares with other machines: they lose power together'),
    clockOffsetMs: whole('ms', 'how far its wall clock is ahead at the start, or with a minus behind', {
      min: -CLOCK_OFFSET_MS_MAX,
      max: CLOCK_OFFSET_MS_MAX,
    }),
    pod: POD,
  },
);

const ASKED_SERVICE: ObjectField = object<AskedService>(
  'AskedService',
  'they stand behind a service, which hands each question to one of the pods that seem to be ready',
  {
    timeoutMs: needed(whole('ms', 'that one question may last', { min: 1, max: ENTRYPOINT_MS_MAX })),
    questions: needed(whole('', 'how often it asks, although it was answered', { min: 1, max: ENTRYPOINT_TRIES_MAX })),
  },
);

const ASK: ObjectField = object<AskSentinels>('AskSentinels', 'the sentinels that it asks for the primary', {
  primaryName: needed(text('the name under which they watch it')),
  sentinels: needed(list('asked in this order', SENTINELS_MAX, place('a sentinel'), 1)),
  password: needed(orNull(text('what the sentinels want to hear'))),
  tries: needed(whole('rounds', 'how often all of them are asked', { min: 1, max: ENTRYPOINT_TRIES_MAX })),
  pauseMs: needed(whole('ms', 'between two rounds', { max: ENTRYPOINT_MS_MAX })),
  otherwise: needed(text('what it does if none answers', ['exit', 'primary', 'directives'])),
  mustAnswer: flag('the primary that they name must take connections'),
  service: ASKED_SERVICE,
});

const NODE_NAMES: ObjectField = object<NodeNames>(
  'NodeNames',
  'names of the nodes of a cluster, which must have addresses',
  {
    names: needed(list('the names', TOPOLOGY_PROCESSES_MAX, text('a name'))),
    tries: needed(whole('', 'how often each is looked up', { min: 1, max: ENTRYPOINT_TRIES_MAX })),
    pauseMs: needed(whole('ms', 'between two of them', { min: 1, max: ENTRYPOINT_MS_MAX })),
    whileRunning: needed(flag('only running containers have a name')),
  },
);

const ENTRYPOINT: ObjectField = object<Entrypoint>(
  'Entrypoint',
  "what the image's entrypoint does over the network before each later start; importers write it",
  {
    ask: needed(orNull(ASK)),
    waitForPrimaryMs: needed(whole('ms', "how long it waits for the primary's port", { max: ENTRYPOINT_MS_MAX })),
    nodes: NODE_NAMES,
    follows: orNull(place('whom it follows then, null being nobody; without it the primary in `directives`')),
  },
);

const PROCESS: ObjectField = object<WrittenProcess>(
  'Process',
  'a data node or a sentinel',
  {
    name: needed(name('its name; clients reach it by that')),
    kind: or('redis', text('a data node, or a sentinel', KINDS)),
    follows: name('the data node whose replica it is from its start; without it a primary'),
    zone: name('the zone of its machine, where that is not among `machines`; without it `zone-a`'),
    machine: name('the machine that it runs on; without it one of its own, with its name'),
    port: whole('', 'where it listens; without it 6379, for a sentinel 26379', { min: 1, max: PORT_MAX }),
    aliases: or([], list('further names that lead to its machine', ALIASES_MAX, text('a name'))),
    directives: list(
      'lines of its configuration, `["appendonly", "yes"]`; a sentinel without any watches all primaries',
      DIRECTIVES_MAX,
      words('a line'),
    ),
    configFile: text(
      'what the entrypoint does with its configuration file at a later start; without it `none`, for a sentinel `kept`',
      ['none', 'rewritten', 'set', 'kept', 'ofPod'],
    ),
    entrypoint: ENTRYPOINT,
    restart: or('no', text("its container's restart policy", RESTART_POLICIES)),
    restartsMax: whole('times', 'how often that starts it again; without it always', { min: 1, max: RESTARTS_MAX }),
    persistentData: or(true, flag('its data are on a volume, which outlives the container')),
    isContainer: flag('it is the main process of a container, which ends with it'),
    origin: text('where it comes from, for messages'),
    version: text('of Redis or Valkey; without it `redis-7.0`', VERSION_NAMES),
    memoryBytesMax: whole(
      'bytes',
      'of memory that its container may take: a server that needs more is killed; without it there is no limit',
      { min: 1, max: LIMIT_BYTES_MAX },
    ),
    restartDelays: RESTART_DELAYS,
    probes: PROBES,
    preStop: PRE_STOP,
    services: list('those of its aliases that lead to it only while its pod is ready', ALIASES_MAX, text('a name')),
  },
  (process, place) => {
    checkProcess(process, place);
    return process;
  },
);

const checkProcess = ({ kind, follows, directives = [], configFile }: WrittenProcess, { wrong }: Place): void => {
  if (kind === 'redis' && directives.some(([word]) => word?.toLowerCase() === 'sentinel'))
    wrong('directives', said`has 'sentinel' lines, but the kind is redis`);
  if (kind === 'sentinel' && follows !== undefined)
    wrong('follows', said`is for a data node: a sentinel finds its primary by its directives`);
  if (kind === 'sentinel' && configFile === 'none')
    wrong('configFile', said`must not be none: a sentinel does not start without a configuration file`);
};

const RANGE: ObjectField = object<SlotRange>(
  'SlotRange',
  'slots, both ends included',
  {
    first: needed(whole('', 'the first slot', { max: SLOTS - 1 })),
    last: needed(whole('', 'the last slot', { max: SLOTS - 1 })),
  },
  (range, { wrong }) => {
    if (range.last < range.first) wrong('last', said`must be a whole number from ${range.first} to ${SLOTS - 1}`);
    return range;
  },
);

/** All fields of its two forms. */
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
    slots: list('of a primary: its slots', SLOTS, RANGE),
    primary: whole('', 'of a replica: the place of its primary in `create`, from 0', {
      max: TOPOLOGY_PROCESSES_MAX - 1,
    }),
  },
  (part, { wrong }) => {
    if (part.kind === 'primary' && part.slots === undefined)
      wrong('slots', said`is missing: it must be ${said`a list`}`);
    if (part.kind === 'replica' && part.primary === undefined)
      wrong('primary', said`is missing: it must be ${said`a number`}`);
    return part.kind === 'primary'
      ? { kind: part.kind, slots: part.slots }
      : { kind: part.kind, primary: part.primary };
  },
);

const CLUSTER: ObjectField = object<ClusterSetup>(
  'Cluster',
  'makes the data nodes a cluster, as `redis-cli --cluster create` does; clients start when it is up',
  {
    create: list(
      'the nodes, first the primaries, then the replicas; without it all data nodes',
      TOPOLOGY_PROCESSES_MAX,
      text('a data node'),
    ),
    replicas: or(0, whole('', 'replicas of each primary', { max: TOPOLOGY_PROCESSES_MAX })),
    parts: list('the role of each node, where `redis-cli` would decide otherwise', TOPOLOGY_PROCESSES_MAX, PART),
  },
);

const WATCH: ObjectField = object<NonNullable<WrittenTopology['watch']>>(
  'Watch',
  'how sentinels without directives watch the primaries, each under the name of its process',
  {
    quorum: whole('sentinels', 'that must agree before one asks for votes; without it a majority', {
      min: 1,
      max: TOPOLOGY_PROCESSES_MAX,
    }),
    downAfterMs: whole('ms', 'without an answer until a sentinel holds a server to be down; without it 30000', {
      min: 1,
      max: WATCH_MS_MAX,
    }),
    failoverTimeoutMs: whole('ms', 'the limit of each step of a failover; without it 180000', {
      min: 1,
      max: WATCH_MS_MAX,
    }),
    parallelSyncs: whole('replicas', 'that synchronise with a new primary at once; without it 1', {
      min: 1,
      max: TOPOLOGY_PROCESSES_MAX,
    }),
  },
);

const DISTANCE: ObjectField = object<Distance>(
  'Distance',
  'how far apart two zones are',
  {
    zones: needed(list('the two zones', 2, name('a zone'), 2)),
    ms: needed(number('ms', 'what a segment usually takes, one way', { min: 1, max: DISTANCE_MS_MAX })),
    jitterMs: number('ms', 'up to so much more, drawn for each segment', { max: DISTANCE_MS_MAX }),
  },
  (distance, { wrong }) => {
    const [left, right] = distance.zones;
    if (left === right) wrong('zones', said`must be two different ones`);
    return distance;
  },
);

const LEFT_OUT: ObjectField = object<LeftOut>('LeftOut', 'a service that was left out, though it may run Redis', {
  name: needed(text('its name')),
  kind: needed(text('what it may be', KINDS)),
});

const OMISSION: ObjectField = object<Omission>(
  'Omission',
  'something that is not modelled, and can change data loss or downtime',
  { name: needed(text('its kind', OMISSION_NAMES)), text: needed(text('the warning that reports it')) },
);

const FIELDS: Described<WrittenTopology> = {
  name: or('this scenario', text('what reports call the deployment')),
  processes: needed(list('the servers', TOPOLOGY_PROCESSES_MAX, PROCESS, 1)),
  machines: list('the computers; without it one for each process', TOPOLOGY_MACHINES_MAX, MACHINE),
  watch: WATCH,
  cluster: CLUSTER,
  distances: list('latencies between zones; those that are not here are 0.6 ms apart', DISTANCES_MAX, DISTANCE),
  warnings: or([], list('what an importer assumed', WARNINGS_MAX, text('a line'))),
  notes: list('what is true of the model for any file', WARNINGS_MAX, text('a line')),
  leftOut: list('services that an importer left out', TOPOLOGY_PROCESSES_MAX, LEFT_OUT),
  omissions: list('what an importer could not model', WARNINGS_MAX, OMISSION),
  chart: text('the Helm chart whose behaviour is modelled'),
  unplaced: list(
    'containers of one Compose project whose host nothing names',
    TOPOLOGY_MACHINES_MAX,
    name('a machine'),
  ),
  phrases: made('name, warnings and notes for other languages', readPhrases),
  redacted: made('marks that the passwords are placeholders', (value) => (value instanceof Map ? value : {})),
  tlsExpiresMs: whole(
    'ms',
    'of the run, when the certificates of TLS expire, by the clock of each machine; without it not in this run',
    { min: 1, max: WATCH_MS_MAX },
  ),
};

export const TOPOLOGY: ObjectField = object<WrittenTopology>(
  'Topology',
  'the deployment itself: the servers, and who follows whom',
  FIELDS,
  topologyByHand,
);
