/**
 * The description of what clients do: the kinds of workloads, the fields of each, and where a client connects.
 */
import { said } from '../../engine/core/said.ts';
import { TAPE } from '../app/readTape.ts';
import { readableKeys } from '../client/work/keys.ts';
import { CLIENT_DEFAULTS } from '../client/usualClients.ts';
import { flag, name, oneByteText, place, text, whole } from '../schema/parameters.ts';
import { CLIENT_LIBRARIES } from '../scenario.ts';
import type {
  ClientSpec,
  ClientWork,
  ClusterService,
  FollowedService,
  LockSpec,
  Locator,
  ProbeSpec,
  QueueSpec,
  RateChange,
  SentinelService,
  ServerChoice,
  WaitSpec,
  WorkloadKind,
  WorkloadSpec,
} from '../scenario.ts';
import { type Described, type ObjectField, type Place, list, made, needed, object, or } from '../schema/field.ts';
import { listOf } from '../schema/stored.ts';
import { readAs } from '../schema/readField.ts';

const CLIENTS_MAX = 64;
const PROBES_MAX = 16;
const APPS_MAX = 100;
/** Of one client. */
const OPERATIONS_PER_SECOND_MAX = 1000;
const VALUE_BYTES_MAX = 1_048_576;
const READER_SERVERS_MAX = 16;
const SENTINELS_MAX = 16;
const CLUSTER_NODES_MAX = 512;
const TIME_MS_MAX = 600_000;
const WAIT_REPLICAS_MAX = 512;
const KEYS_MAX = 1024;
const RATES_MAX = 64;
/** A day. */
const RUN_MS_MAX = 86_400_000;

interface WorkloadRow {
  /** What it does, in one sentence. */
  readonly says: string;
  /** The fields that not every kind has. */
  readonly fields: readonly (keyof ClientWork)[];
}

const WRITES: readonly (keyof ClientWork)[] = ['like', 'keys', 'hashTag', 'loop', 'thinkMs'];

const WORKLOADS: Readonly<Record<WorkloadKind, WorkloadRow>> = {
  setAdd: {
    says: 'SADD of unique members to a set of its own; the write ledger follows them.',
    fields: [...WRITES, 'wait', 'valueBytes'],
  },
  register: {
    says: 'SET of unique values to a few keys of its own; the write ledger follows them.',
    fields: [...WRITES, 'wait', 'valueBytes', 'ttlMs'],
  },
  reader: {
    says: 'GET of the keys that other clients SET: how old is what it sees?',
    fields: ['servers', 'readsFrom'],
  },
  sharedRegister: {
    says: 'GET, SET and compare-and-set (WATCH) of a key that all clients of this kind share.',
    fields: WRITES,
  },
  queue: {
    says: 'RPUSH of unique elements to a list that all clients of this kind share, or taking them from there.',
    fields: [...WRITES, 'queue'],
  },
  counter: { says: 'INCRBY and GET of a key that all clients of this kind share.', fields: WRITES },
  lock: {
    says: 'SET NX PX of a key that all clients of this kind share, work for a while, and release by WATCH.',
    fields: [...WRITES, 'lock'],
  },
  multiKey: { says: 'MSET, or MULTI, over several keys of one slot, and MGET.', fields: WRITES },
};

const KINDS = Object.keys(WORKLOADS) as readonly WorkloadKind[];
/** Fields that not every kind has. */
const WORK_FIELDS: readonly (keyof ClientWork)[] = [
  ...new Set(Object.values(WORKLOADS).flatMap(({ fields }) => fields)),
];

const checkTwice = (field: string, names: readonly string[], { wrong }: Place): void => {
  const twice = names.findIndex((one, index) => names.indexOf(one) !== index);
  if (twice >= 0) wrong(`${field}[${twice}]`, said`'${names[twice] ?? ''}' is given twice`);
};

const SERVICE: Described<SentinelService> = {
  name: needed(name('the name under which the sentinels watch the primary')),
  sentinels: needed(
    list('the sentinels, in the order in which they are asked first', SENTINELS_MAX, place('a sentinel'), 1),
  ),
  password: { ...text('what the sentinels want to hear'), min: 1 },
};

const SENTINEL: ObjectField = object<FollowedService>(
  'Sentinel',
  'it asks sentinels for the primary before each connect, and makes sure that it is one',
  {
    ...SERVICE,
    listens: or(false, flag('it listens to one sentinel too, and leaves a primary as soon as it is told of another')),
  },
  (service, at) => {
    checkTwice('sentinels', service.sentinels, at);
    return service;
  },
);

const SENTINEL_ONCE: ObjectField = object<SentinelService>(
  'SentinelOnce',
  'it does it wrong: it asks sentinels at its start, and keeps that address for ever',
  SERVICE,
  (service, at) => {
    checkTwice('sentinels', service.sentinels, at);
    return service;
  },
);

const CLUSTER: ObjectField = object<ClusterService>(
  'ClusterNodes',
  'it asks any node which node has which slots, and follows redirections',
  { nodes: needed(list('the nodes that it is told of', CLUSTER_NODES_MAX, place('a node'), 1)) },
  (service, at) => {
    checkTwice('nodes', service.nodes, at);
    return service;
  },
);

export const WAYS: readonly (keyof ServerChoice)[] = ['server', 'sentinel', 'sentinelOnce', 'cluster'];

const LOCATOR: Described<Locator> = {
  server: place('it goes to this server, whose name it looks up at each connect'),
  sentinel: SENTINEL,
  sentinelOnce: SENTINEL_ONCE,
  cluster: CLUSTER,
  password: { ...text('AUTH of the data nodes'), min: 1 },
};

/** The way to a server, which may go without saying. */
export type WrittenWay = { readonly [Name in keyof Locator]?: Locator[Name] };

/** A client as it is written: its zone may go without saying, too. */
export type Written<Spec extends ClientSpec | ProbeSpec> = Omit<Spec, keyof Locator | 'zone'> &
  Partial<Pick<Spec, 'zone'>> &
  WrittenWay;

export interface WrittenWorkload extends Omit<WorkloadSpec, 'clients' | 'probes'> {
  readonly clients?: readonly Written<ClientSpec>[];
  readonly probes?: readonly Written<ProbeSpec>[];
}

const checkWay = (client: WrittenWay, { wrong }: Place): void => {
  const [first, second] = WAYS.filter((way) => client[way] !== undefined);
  if (first !== undefined && second !== undefined)
    wrong(second, said`contradicts ${first}: there is one way to the server`);
};

const QUEUE: ObjectField = object<QueueSpec>(
  'Queue',
  'which side of its queue a client is on',
  {
    side: needed(text('it puts elements there, or takes them', ['producer', 'consumer'])),
    takesBy: text('how a consumer takes them; without it `LPOP`', ['LPOP', 'BLPOP', 'LMOVE']),
  },
  (queue, { wrong }) => {
    if (queue.side === 'producer' && queue.takesBy !== undefined) wrong('takesBy', said`is for a consumer`);
    return queue;
  },
);

const LOCK: ObjectField = object<LockSpec>('Lock', 'how long locks are held; without it 2 s of a lease of 5 s', {
  leaseMs: needed(whole('ms', "PX of the lock's key", { min: 1, max: TIME_MS_MAX })),
  holdMs: needed(whole('ms', 'how long it works before it releases the lock', { min: 1, max: TIME_MS_MAX })),
});

const WAIT: ObjectField = object<WaitSpec>('Wait', 'it sends WAIT behind each write, on the same connection', {
  replicas: needed(whole('', 'how many replicas must have the write', { min: 1, max: WAIT_REPLICAS_MAX })),
  timeoutMs: needed(whole('ms', 'how long the server may wait for them; 0: for ever', { max: TIME_MS_MAX })),
});

const RATE: ObjectField = object<RateChange>('Rate', 'a change of how often a client asks', {
  atMs: needed(whole('ms', 'of the run, when it begins', { max: RUN_MS_MAX })),
  operationsPerSecond: needed(whole('operations a second', 'the new rate', { min: 1, max: OPERATIONS_PER_SECOND_MAX })),
  overMs: whole('ms', 'that it takes to get there, evenly; without it at once', { min: 1, max: RUN_MS_MAX }),
});

const CLIENT: ObjectField = object<Written<ClientSpec>>(
  'Client',
  'a program that works with the servers',
  {
    name: needed(name('its name')),
    zone: name('the zone that it stands in; without it that of the first machine'),
    kind: or(CLIENT_DEFAULTS.kind, text('what it does', KINDS)),
    operationsPerSecond: or(
      CLIENT_DEFAULTS.operationsPerSecond,
      whole('operations a second', 'how often it asks; in a closed loop at most', {
        min: 1,
        max: OPERATIONS_PER_SECOND_MAX,
      }),
    ),
    ...LOCATOR,
    timeoutMs: or(
      CLIENT_DEFAULTS.timeoutMs,
      whole('ms', 'after which it gives an operation up, and its connection; 0: never', { max: TIME_MS_MAX }),
    ),
    wait: WAIT,
    valueBytes: whole('bytes', 'that its values are padded to', { min: 1, max: VALUE_BYTES_MAX }),
    keys: whole('', 'how many keys it uses in turn; without it one, or four registers', { min: 1, max: KEYS_MAX }),
    hashTag: name('all its keys have this hash tag, so they are in one slot of a cluster'),
    loop: text(
      '`open` sends at that rate whatever comes back, `closed` when the last answer has come; without it `open`',
      ['open', 'closed'],
    ),
    thinkMs: whole('ms', 'in a closed loop: from an answer to the next operation', { min: 1, max: TIME_MS_MAX }),
    queue: QUEUE,
    lock: LOCK,
    servers: list('a reader asks these in turn, instead of `server`', READER_SERVERS_MAX, place('a server')),
    readsFrom: text('whom a reader with `sentinel` reads from; without it the primary', ['primary', 'replicas']),
    fromMs: whole('ms', 'of the run, when its work begins; without it at once', { max: RUN_MS_MAX }),
    untilMs: whole('ms', 'of the run, when its work is over; without it at the end', { min: 1, max: RUN_MS_MAX }),
    like: text(
      'whose habits it has: as that library does by default, it waits as long as it takes, and sends again what had no answer',
      CLIENT_LIBRARIES,
    ),
    ttlMs: whole('ms', 'after which each of its keys expires (PX)', { min: 1, max: RUN_MS_MAX }),
    rates: list('bursts and ramps: how `operationsPerSecond` changes, in the order of the times', RATES_MAX, RATE, 1),
  },
  (client, at) => {
    checkClient(client, at);
    return client;
  },
  {
    by: 'kind',
    rows: KINDS.map((kind) => ({
      name: kind,
      says: WORKLOADS[kind].says,
      needs: [],
      refuses: WORK_FIELDS.filter((field) => !WORKLOADS[kind].fields.includes(field)),
      fields: {},
    })),
  },
);

const checkClient = (client: Written<ClientSpec>, at: Place): void => {
  const { kind, like, loop, thinkMs, servers, readsFrom, fromMs, untilMs } = client;
  const { wrong } = at;
  for (const field of WORK_FIELDS) {
    if (client[field] !== undefined && !WORKLOADS[kind].fields.includes(field))
      wrong(field, said`is nothing that a client of the kind ${kind} has`);
  }
  if (thinkMs !== undefined && loop !== 'closed') wrong('thinkMs', said`is for a closed loop`);
  if (fromMs !== undefined && untilMs !== undefined && fromMs >= untilMs)
    wrong('untilMs', said`must be later than fromMs`);
  checkRates(client, at);
  checkWay(client, at);
  const way = WAYS.find((one) => client[one] !== undefined);
  if (like !== undefined && (way === 'cluster' || way === 'sentinelOnce'))
    wrong('like', said`is for clients with server or sentinel, not with ${way}`);
  if (servers !== undefined && way !== undefined && way !== 'server')
    wrong('servers', said`are instead of a server, not of sentinels`);
  if (readsFrom !== undefined && way !== undefined && way !== 'sentinel')
    wrong('readsFrom', said`needs sentinel, which lists the replicas`);
};

/** A change that comes before the last one is over, or when the client is gone, is none. */
const checkRates = ({ rates = [], thinkMs, untilMs = Infinity }: Written<ClientSpec>, { wrong }: Place): void => {
  if (rates.length > 0 && thinkMs !== undefined) wrong('rates', said`contradict thinkMs, which says how often it asks`);
  let from = 0;
  for (const [index, { atMs, overMs = 0 }] of rates.entries()) {
    if (atMs < from) wrong(`rates[${index}].atMs`, said`must be ${from} or later, when the change before it is over`);
    if (atMs >= untilMs) wrong(`rates[${index}].atMs`, said`must be before untilMs`);
    from = atMs + Math.max(1, overMs);
  }
};

const PROBE: ObjectField = object<Written<ProbeSpec>>(
  'Probe',
  'writes and reads every 100 ms, and so measures how long its zone is without service',
  {
    name: needed(name('its name')),
    zone: name('the zone that it stands in; without it that of the first machine'),
    ...LOCATOR,
    key: oneByteText('what it writes and reads; in a cluster it stands for its range of slots'),
  },
  (probe, at) => {
    checkWay(probe, at);
    return probe;
  },
);

export const WORKLOAD: ObjectField = object<WrittenWorkload>(
  'Workload',
  'who works with the servers; without it three clients and a probe in each zone',
  {
    clients: list('the clients; without it two that add to sets, and one that sets registers', CLIENTS_MAX, CLIENT),
    probes: list('one for each zone, and in a cluster for each range of slots; without it these', PROBES_MAX, PROBE),
    apps: made('applications that took part when a run was saved', (value, path) =>
      readAs(listOf(TAPE, APPS_MAX), value, path),
    ),
  },
  (workload, { wrong }) => {
    const { clients = [], probes = [], apps = [] } = workload;
    const seen = new Set<string>();
    for (const [part, all] of Object.entries({ clients, probes, apps })) {
      for (const [index, one] of all.entries()) {
        if (seen.has(one.name)) wrong(`${part}[${index}].name`, said`'${one.name}' is given twice`);
        seen.add(one.name);
      }
    }
    if (clients.some(({ kind }) => kind === 'reader') && readableKeys(clients as readonly ClientSpec[]).length === 0) {
      wrong('clients', said`a reader needs a client that writes registers`);
    }
    return workload;
  },
);
