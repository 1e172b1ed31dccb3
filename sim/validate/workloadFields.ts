/** The schema of workloads: the kinds of clients, the fields of each kind, and how a client connects. */
import { said } from '../../engine/core/said.ts';
import { OUTSIDE, OUTSIDE_CLIENTS_MAX } from '../app/outside/arrivals.ts';
import { APP_RECORDING } from '../app/readRecording.ts';
import { readableKeys } from '../client/work/keys.ts';
import { CLIENT_DEFAULTS } from '../client/defaultClients.ts';
import { flag, hostPort, name, oneByteText, text, whole } from '../schema/parameters.ts';
import {
  CLIENT_LIBRARIES,
  type ClientSpec,
  type ClientWork,
  type LockSpec,
  type ProbeSpec,
  type QueueSpec,
  type RateChange,
  type WaitSpec,
  type WorkloadKind,
  type WorkloadSpec,
} from '../scenario.ts';
import type { ClusterService, FollowedService, Locator, ServerChoice } from '../topology/serviceLocator.ts';
import type { SentinelService } from '../topology/sentinelService.ts';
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
} from '../schema/field.ts';
import { listOf } from '../schema/stored.ts';
import { readAs } from '../schema/readField.ts';

const CLIENTS_MAX = 64;
const PROBES_MAX = 16;
const APPS_MAX = 100;
/** The maximum request rate of one client. */
const OPERATIONS_PER_SECOND_MAX = 1000;
const VALUE_BYTES_MAX = 1_048_576;
const READER_SERVERS_MAX = 16;
const SENTINELS_MAX = 16;
const CLUSTER_NODES_MAX = 512;
const TIME_MS_MAX = 600_000;
const WAIT_REPLICAS_MAX = 512;
const KEYS_MAX = 1024;
const RATES_MAX = 64;
const COMMANDS_MAX = 256;
/** The upper limit of times within a run: one day. */
const RUN_MS_MAX = 86_400_000;

interface WorkloadRow {
  /** A one-sentence description of this kind of workload. */
  readonly says: string;
  /** The kind-specific fields that this kind of workload accepts. */
  readonly fields: readonly (keyof ClientWork)[];
}

const WRITES: readonly (keyof ClientWork)[] = ['like', 'keys', 'hashTag', 'loop', 'thinkMs'];

const WORKLOADS: Readonly<Record<WorkloadKind, WorkloadRow>> = {
  setAdd: {
    says: 'Adds unique members to its own set with SADD. The write ledger tracks them.',
    fields: [...WRITES, 'wait', 'valueBytes'],
  },
  register: {
    says: 'Writes unique values to a few keys of its own with SET. The write ledger tracks them.',
    fields: [...WRITES, 'wait', 'valueBytes', 'ttlMs'],
  },
  reader: {
    says: 'Reads the keys that other clients SET, and measures how stale the values are.',
    fields: ['servers', 'readsFrom'],
  },
  sharedRegister: {
    says: 'Runs GET, SET and compare-and-set (WATCH) on a key shared by all clients of this kind.',
    fields: WRITES,
  },
  queue: {
    says: 'Pushes unique elements (RPUSH) to a list shared by all clients of this kind, or consumes them.',
    fields: [...WRITES, 'queue'],
  },
  counter: { says: 'Runs INCRBY and GET on a key shared by all clients of this kind.', fields: WRITES },
  lock: {
    says: 'Acquires a lock shared by all clients of this kind with SET NX PX, holds it for a while, and releases it with WATCH.',
    fields: [...WRITES, 'lock'],
  },
  multiKey: { says: 'Writes several keys in one slot with MSET or MULTI, and reads them with MGET.', fields: WRITES },
  commands: {
    says: 'Sends the commands that it lists, in random order. No invariant follows its replies.',
    fields: ['keys', 'hashTag', 'loop', 'thinkMs', 'valueBytes', 'commands', 'newKeysAfter', 'countsChanges'],
  },
};

const KINDS = Object.keys(WORKLOADS) as readonly WorkloadKind[];
/** All client fields that are specific to some kinds of workload. */
const WORK_FIELDS: readonly (keyof ClientWork)[] = [
  ...new Set(Object.values(WORKLOADS).flatMap(({ fields }) => fields)),
];

const checkDuplicates = (field: string, names: readonly string[], { reject }: ValidationContext): void => {
  const twice = names.findIndex((candidate, index) => names.indexOf(candidate) !== index);
  if (twice >= 0) reject(`${field}[${twice}]`, said`'${names[twice] ?? ''}' is specified twice`);
};

const SERVICE: FieldDescriptions<SentinelService> = {
  name: needed(name('the name under which the sentinels monitor the primary')),
  sentinels: needed(
    list('the sentinels, in the order in which they are first queried', SENTINELS_MAX, hostPort('a sentinel'), 1),
  ),
  password: { ...text('the password of the sentinels'), min: 1 },
};

const SENTINEL: ObjectField = object<FollowedService>(
  'Sentinel',
  'asks the sentinels for the primary before each connection, and verifies its role',
  {
    ...SERVICE,
    listens: or(false, flag('also subscribe to one sentinel, and switch as soon as it announces a new primary')),
  },
  (service, at) => {
    checkDuplicates('sentinels', service.sentinels, at);
    return service;
  },
);

const SENTINEL_ONCE: ObjectField = object<SentinelService>(
  'SentinelOnce',
  'a deliberate client bug: asks the sentinels once at startup and keeps that address forever',
  SERVICE,
  (service, at) => {
    checkDuplicates('sentinels', service.sentinels, at);
    return service;
  },
);

const CLUSTER: ObjectField = object<ClusterService>(
  'ClusterNodes',
  'fetches the slot map from any node and follows redirections',
  { nodes: needed(list('the startup nodes', CLUSTER_NODES_MAX, hostPort('a node'), 1)) },
  (service, at) => {
    checkDuplicates('nodes', service.nodes, at);
    return service;
  },
);

export const LOCATOR_FIELDS: readonly (keyof ServerChoice)[] = ['server', 'sentinel', 'sentinelOnce', 'cluster'];

const LOCATOR: FieldDescriptions<Locator> = {
  server: hostPort('the server to connect to; its name is resolved on each connection'),
  sentinel: SENTINEL,
  sentinelOnce: SENTINEL_ONCE,
  cluster: CLUSTER,
  password: { ...text('the AUTH password of the data nodes'), min: 1 },
};

/** A client's connection settings as written. All are optional, since they can be inferred from the deployment. */
export type WrittenLocator = { readonly [Name in keyof Locator]?: Locator[Name] };

/** A client or availability probe as written, where the zone and connection settings are optional. */
export type WrittenClientSpec<Spec extends ClientSpec | ProbeSpec> = Omit<Spec, keyof Locator | 'zone'> &
  Partial<Pick<Spec, 'zone'>> &
  WrittenLocator;

export interface WrittenWorkload extends Omit<WorkloadSpec, 'clients' | 'probes'> {
  readonly clients?: readonly WrittenClientSpec<ClientSpec>[];
  readonly probes?: readonly WrittenClientSpec<ProbeSpec>[];
}

const checkLocator = (client: WrittenLocator, { reject }: ValidationContext): void => {
  const [first, second] = LOCATOR_FIELDS.filter((way) => client[way] !== undefined);
  if (first !== undefined && second !== undefined)
    reject(second, said`conflicts with ${first}: specify only one way to connect`);
};

const QUEUE: ObjectField = object<QueueSpec>(
  'Queue',
  "the client's role in its queue",
  {
    side: needed(text('whether it pushes elements or consumes them', ['producer', 'consumer'])),
    takesBy: text('the command that a consumer uses (default: `LPOP`)', ['LPOP', 'BLPOP', 'LMOVE']),
  },
  (queue, { reject }) => {
    if (queue.side === 'producer' && queue.takesBy !== undefined) reject('takesBy', said`applies only to consumers`);
    return queue;
  },
);

const LOCK: ObjectField = object<LockSpec>('Lock', 'how long locks are held (default: 2 s of a 5 s lease)', {
  leaseMs: needed(whole('ms', 'the expiry (PX) of the lock key', { min: 1, max: TIME_MS_MAX })),
  holdMs: needed(whole('ms', 'how long the client holds the lock before releasing it', { min: 1, max: TIME_MS_MAX })),
});

const WAIT: ObjectField = object<WaitSpec>('Wait', 'sends WAIT after each write, on the same connection', {
  replicas: needed(whole('', 'how many replicas must acknowledge the write', { min: 1, max: WAIT_REPLICAS_MAX })),
  timeoutMs: needed(whole('ms', 'how long the server waits for them; 0 waits forever', { max: TIME_MS_MAX })),
  onDisk: flag('send WAITAOF instead, for the AOFs of the primary and of those replicas (Redis 7.2 and later)'),
});

const RATE: ObjectField = object<RateChange>('Rate', "a change in a client's request rate", {
  atMs: needed(whole('ms', 'when the change starts, from the start of the run', { max: RUN_MS_MAX })),
  operationsPerSecond: needed(
    whole('operations per second', 'the new rate', { min: 1, max: OPERATIONS_PER_SECOND_MAX }),
  ),
  overMs: whole('ms', 'the duration of a linear ramp to the new rate (default: immediate)', {
    min: 1,
    max: RUN_MS_MAX,
  }),
});

export const COMMANDS: Field = list(
  'what it chooses from, such as `HSET <hash> <member> <value>`: `<value>`, `<member>`, `<number>`, `<ms>` and `<seconds>` become random values, any other `<name>` becomes a key, and ` ; ` joins commands that are sent together. `<a|b>` is one of these words, `<bytes:N>` a value of that length, `<numbers:N>` the words 1 to N, `<at-ms>` and `<at-seconds>` a Unix time, `<reply:XADD>` a recent reply to that command, and `<lua-library>` the code of the function library `lib`',
  COMMANDS_MAX,
  { ...oneByteText('a command'), min: 1 },
  1,
);

const CLIENT: ObjectField = object<WrittenClientSpec<ClientSpec>>(
  'Client',
  'a client that sends requests to the servers',
  {
    name: needed(name('its name')),
    zone: name('its zone (default: the zone of the first machine)'),
    kind: or(CLIENT_DEFAULTS.kind, text('what it does', KINDS)),
    operationsPerSecond: or(
      CLIENT_DEFAULTS.operationsPerSecond,
      whole('operations per second', 'the request rate; in a closed loop, the maximum rate', {
        min: 1,
        max: OPERATIONS_PER_SECOND_MAX,
      }),
    ),
    ...LOCATOR,
    timeoutMs: or(
      CLIENT_DEFAULTS.timeoutMs,
      whole('ms', 'the timeout after which it abandons an operation and closes the connection; 0 disables it', {
        max: TIME_MS_MAX,
      }),
    ),
    wait: WAIT,
    valueBytes: whole('bytes', 'the size that values are padded to', { min: 1, max: VALUE_BYTES_MAX }),
    keys: whole('', 'how many keys it cycles through (default: one, or four for registers)', { min: 1, max: KEYS_MAX }),
    hashTag: name('a hash tag for all its keys, which puts them in one cluster slot'),
    loop: text(
      '`open` sends at the set rate regardless of replies; `closed` waits for the previous reply (default: `open`)',
      ['open', 'closed'],
    ),
    thinkMs: whole('ms', 'in a closed loop, the delay between a reply and the next operation', {
      min: 1,
      max: TIME_MS_MAX,
    }),
    commands: COMMANDS,
    newKeysAfter: whole('operations', 'how soon it moves on to new keys (default: never)', { min: 1, max: 1_000_000 }),
    countsChanges: flag('send some commands in a transaction with INFO, to see whether they change data'),
    queue: QUEUE,
    lock: LOCK,
    servers: list(
      'servers that a reader queries in turn, instead of `server`',
      READER_SERVERS_MAX,
      hostPort('a server'),
    ),
    readsFrom: text('where a reader with `sentinel` sends its reads (default: the primary)', ['primary', 'replicas']),
    fromMs: whole('ms', 'when it starts, from the start of the run (default: immediately)', { max: RUN_MS_MAX }),
    untilMs: whole('ms', 'when it stops, from the start of the run (default: at the end)', { min: 1, max: RUN_MS_MAX }),
    like: text(
      'the client library whose defaults it imitates: it waits indefinitely and retries commands that got no reply',
      CLIENT_LIBRARIES,
    ),
    ttlMs: whole('ms', 'the expiry (PX) of each of its keys', { min: 1, max: RUN_MS_MAX }),
    rates: list('bursts and ramps: changes to `operationsPerSecond`, in chronological order', RATES_MAX, RATE, 1),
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

const checkClient = (client: WrittenClientSpec<ClientSpec>, at: ValidationContext): void => {
  const { kind, like, loop, thinkMs, servers, readsFrom, fromMs, untilMs } = client;
  const { reject } = at;
  for (const field of WORK_FIELDS) {
    if (client[field] !== undefined && !WORKLOADS[kind].fields.includes(field))
      reject(field, said`is not supported by clients of kind ${kind}`);
  }
  if (kind === 'commands' && client.commands === undefined) reject('commands', said`is required for this kind`);
  if (thinkMs !== undefined && loop !== 'closed') reject('thinkMs', said`applies only to a closed loop`);
  if (fromMs !== undefined && untilMs !== undefined && fromMs >= untilMs)
    reject('untilMs', said`must be later than fromMs`);
  checkRates(client, at);
  checkLocator(client, at);
  const way = LOCATOR_FIELDS.find((field) => client[field] !== undefined);
  if (like !== undefined && (way === 'cluster' || way === 'sentinelOnce'))
    reject('like', said`applies only to clients that use server or sentinel, not ${way}`);
  if (servers !== undefined && way !== undefined && way !== 'server')
    reject('servers', said`can replace server, but cannot be used with sentinels or a cluster`);
  if (readsFrom !== undefined && way !== undefined && way !== 'sentinel')
    reject('readsFrom', said`requires sentinel, which provides the list of replicas`);
};

/** Checks that each rate change starts after the previous change has finished and before the client stops. */
const checkRates = (
  { rates = [], thinkMs, untilMs = Infinity }: WrittenClientSpec<ClientSpec>,
  { reject }: ValidationContext,
): void => {
  if (rates.length > 0 && thinkMs !== undefined)
    reject('rates', said`conflicts with thinkMs, which also sets the request rate`);
  let from = 0;
  for (const [index, { atMs, overMs = 0 }] of rates.entries()) {
    if (atMs < from)
      reject(`rates[${index}].atMs`, said`must be ${from} or later, after the previous change has finished`);
    if (atMs >= untilMs) reject(`rates[${index}].atMs`, said`must be before untilMs`);
    from = atMs + Math.max(1, overMs);
  }
};

const PROBE: ObjectField = object<WrittenClientSpec<ProbeSpec>>(
  'Probe',
  'an availability probe: writes and reads every 100 ms to measure the downtime in its zone',
  {
    name: needed(name('its name')),
    zone: name('its zone (default: the zone of the first machine)'),
    ...LOCATOR,
    key: oneByteText('the key that it writes and reads; in a cluster, the key represents its slot range'),
    leavesNoKey: flag('write with `SET … XX`, which stores nothing'),
  },
  (probe, at) => {
    checkLocator(probe, at);
    return probe;
  },
);

export const WORKLOAD: ObjectField = object<WrittenWorkload>(
  'Workload',
  'the clients and probes (default: three clients, and one probe per zone)',
  {
    clients: list('the clients (default: two that add to sets and one that writes registers)', CLIENTS_MAX, CLIENT),
    probes: list(
      'the availability probes (default: one per zone, and in a cluster one per zone and slot range)',
      PROBES_MAX,
      PROBE,
    ),
    apps: generated('recordings of the applications in a saved run', (value, path) =>
      readAs(listOf(APP_RECORDING, APPS_MAX), value, path),
    ),
    outside: generated('recordings of the outside clients of an interactive run', (value, path) =>
      readAs(listOf(OUTSIDE, OUTSIDE_CLIENTS_MAX), value, path),
    ),
  },
  (workload, { reject }) => {
    const { clients = [], probes = [], apps = [], outside = [] } = workload;
    const seen = new Set<string>();
    for (const [part, all] of Object.entries({ clients, probes, apps, outside })) {
      for (const [index, one] of all.entries()) {
        if (seen.has(one.name)) reject(`${part}[${index}].name`, said`'${one.name}' is specified twice`);
        seen.add(one.name);
      }
    }
    if (clients.some(({ kind }) => kind === 'reader') && readableKeys(clients as readonly ClientSpec[]).length === 0) {
      reject('clients', said`a reader requires a client that writes registers without ttlMs`);
    }
    return workload;
  },
);
