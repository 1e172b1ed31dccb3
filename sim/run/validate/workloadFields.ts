/** The schema of workloads: the kinds of clients, the fields of each kind, and how a client connects. */
import { said } from '../../../engine/core/said.ts';
import { OUTSIDE, OUTSIDE_CLIENTS_MAX } from '../../applications/outside/arrivals.ts';
import { APP_RECORDING } from '../../applications/readRecording.ts';
import { readableKeys } from '../../world/client/work/keys.ts';
import { CLIENT_DEFAULTS } from '../../world/client/defaultClients.ts';
import { flag, hostPort, name, oneByteText, text, whole } from '../../base/schema/parameters.ts';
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
} from '../../model/scenario.ts';
import type { ClusterService, FollowedService, Locator, ServerChoice } from '../../model/topology/serviceLocator.ts';
import type { SentinelService } from '../../model/topology/sentinelService.ts';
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
} from '../../base/schema/field.ts';
import { listOf } from '../../base/schema/stored.ts';
import { readAs } from '../../base/schema/readField.ts';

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
    says: 'Sends the commands listed in `commands`, in random order. No invariant checks the replies.',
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
    list(
      'the `host:port` of each sentinel, in the order in which the client first queries them',
      SENTINELS_MAX,
      hostPort("a sentinel's `host:port`"),
      1,
    ),
  ),
  password: { ...text('the password of the sentinels'), min: 1 },
};

const SENTINEL: ObjectField = object<FollowedService>(
  'Sentinel',
  "the settings for connecting through Sentinel: before each connection, the client asks the sentinels for the primary, and then verifies that server's role",
  {
    ...SERVICE,
    listens: or(
      false,
      flag(
        'whether the client also subscribes to one sentinel, and reconnects as soon as that sentinel announces a new primary',
      ),
    ),
  },
  (service, at) => {
    checkDuplicates('sentinels', service.sentinels, at);
    return service;
  },
);

const SENTINEL_ONCE: ObjectField = object<SentinelService>(
  'SentinelOnce',
  'the settings for a deliberately faulty Sentinel client, which asks the sentinels for the primary only at startup and keeps that address forever',
  SERVICE,
  (service, at) => {
    checkDuplicates('sentinels', service.sentinels, at);
    return service;
  },
);

const CLUSTER: ObjectField = object<ClusterService>(
  'ClusterNodes',
  'the settings for connecting to a Redis Cluster: the client fetches the slot map from any node and follows redirections',
  {
    nodes: needed(
      list(
        'the `host:port` of each cluster node that the client knows at startup; the client discovers the other nodes from these',
        CLUSTER_NODES_MAX,
        hostPort("a cluster node's `host:port`"),
        1,
      ),
    ),
  },
  (service, at) => {
    checkDuplicates('nodes', service.nodes, at);
    return service;
  },
);

export const LOCATOR_FIELDS: readonly (keyof ServerChoice)[] = ['server', 'sentinel', 'sentinelOnce', 'cluster'];

const LOCATOR: FieldDescriptions<Locator> = {
  server: hostPort('the `host:port` of the server to connect to; the hostname is resolved again for each connection'),
  sentinel: SENTINEL,
  sentinelOnce: SENTINEL_ONCE,
  cluster: CLUSTER,
  password: { ...text('the AUTH password of the data nodes'), min: 1 },
};

/** A client's connection settings in a scenario file. All are optional, since the deployment can supply them. */
export type WrittenLocator = { readonly [Name in keyof Locator]?: Locator[Name] };

/** A client or availability probe in a scenario file, where the zone and connection settings are optional. */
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
  'whether a `queue` client is a producer or a consumer, and how it takes elements (default: a producer)',
  {
    side: needed(text('whether the client pushes elements to the queue or consumes them', ['producer', 'consumer'])),
    takesBy: text('the command with which a consumer takes elements from the queue (default: `LPOP`)', [
      'LPOP',
      'BLPOP',
      'LMOVE',
    ]),
  },
  (queue, { reject }) => {
    if (queue.side === 'producer' && queue.takesBy !== undefined) reject('takesBy', said`applies only to consumers`);
    return queue;
  },
);

const LOCK: ObjectField = object<LockSpec>(
  'Lock',
  "the lease and the holding time of a `lock` client's locks (default: a 5 s lease, held for 2 s)",
  {
    leaseMs: needed(whole('ms', 'the expiry (PX) of the lock key', { min: 1, max: TIME_MS_MAX })),
    holdMs: needed(whole('ms', 'how long the client holds the lock before releasing it', { min: 1, max: TIME_MS_MAX })),
  },
);

const WAIT: ObjectField = object<WaitSpec>(
  'Wait',
  'the WAIT command that the client sends after each write, on the same connection (default: no WAIT)',
  {
    replicas: needed(whole('', 'how many replicas must acknowledge the write', { min: 1, max: WAIT_REPLICAS_MAX })),
    timeoutMs: needed(
      whole('ms', 'how long WAIT waits for the replicas to acknowledge the write; 0 waits forever', {
        max: TIME_MS_MAX,
      }),
    ),
    onDisk: flag(
      'whether the client sends WAITAOF instead of WAIT, to wait until the primary and the replicas have fsynced the write to their AOFs (Redis 7.2 and later)',
    ),
  },
);

const RATE: ObjectField = object<RateChange>('Rate', "a change in a client's request rate", {
  atMs: needed(
    whole('ms', 'when the request rate starts to change, measured from the start of the run', { max: RUN_MS_MAX }),
  ),
  operationsPerSecond: needed(
    whole('operations per second', "the client's request rate after the change", {
      min: 1,
      max: OPERATIONS_PER_SECOND_MAX,
    }),
  ),
  overMs: whole('ms', 'the duration of a linear ramp to the new rate (default: immediate)', {
    min: 1,
    max: RUN_MS_MAX,
  }),
});

export const COMMANDS: Field = list(
  'the commands from which a `commands` client picks at random, such as `HSET <hash> <member> <value>`. ` ; ` joins commands that are sent together. `<value>` becomes a unique value. `<member>`, `<number>`, `<ms>` and `<seconds>` become random values. `<a|b>` becomes either `a` or `b`. `<bytes:N>` becomes a value of N bytes. `<numbers:N>` becomes the arguments 1 to N. `<at-ms>` and `<at-seconds>` become a Unix time. `<reply:XADD>` becomes a recent reply to XADD. `<lua-library>` becomes the code of a function library named `lib`. Any other `<name>` becomes a key',
  COMMANDS_MAX,
  { ...oneByteText('a command'), min: 1 },
  1,
);

const CLIENT: ObjectField = object<WrittenClientSpec<ClientSpec>>(
  'Client',
  'a client that sends requests to the servers',
  {
    name: needed(name("the client's name")),
    zone: name('the availability zone that the client runs in (default: the zone of the first machine)'),
    kind: or(CLIENT_DEFAULTS.kind, text('the kind of workload that the client runs', KINDS)),
    operationsPerSecond: or(
      CLIENT_DEFAULTS.operationsPerSecond,
      whole(
        'operations per second',
        "the client's request rate; if `loop` is `closed`, this is the maximum rate, and `thinkMs` overrides it",
        { min: 1, max: OPERATIONS_PER_SECOND_MAX },
      ),
    ),
    ...LOCATOR,
    timeoutMs: or(
      CLIENT_DEFAULTS.timeoutMs,
      whole(
        'ms',
        'how long the client waits for a reply before it abandons the operation and closes the connection; 0 waits forever, and so does a client with `like`',
        { max: TIME_MS_MAX },
      ),
    ),
    wait: WAIT,
    valueBytes: whole('bytes', 'the size that the client pads its values to (default: no padding)', {
      min: 1,
      max: VALUE_BYTES_MAX,
    }),
    keys: whole(
      '',
      'how many keys the client uses (default: 1; 4 for a `register` client; 2 for each key placeholder of a `commands` client)',
      { min: 1, max: KEYS_MAX },
    ),
    hashTag: name("a hash tag for all of the client's keys, which puts them in one cluster slot"),
    loop: text(
      'whether the client sends at its request rate regardless of replies (`open`), or waits for each reply before the next operation (`closed`) (default: `open`)',
      ['open', 'closed'],
    ),
    thinkMs: whole(
      'ms',
      'how long the client waits between a reply and its next operation; requires `loop` to be `closed` (default: derived from `operationsPerSecond`)',
      { min: 1, max: TIME_MS_MAX },
    ),
    commands: COMMANDS,
    newKeysAfter: whole(
      'operations',
      'the number of operations after which a `commands` client switches to new keys, so that later writes do not hide wrong data (default: never)',
      { min: 1, max: 1_000_000 },
    ),
    countsChanges: flag(
      'whether a `commands` client wraps some commands in a transaction with INFO, to record which commands change data',
    ),
    queue: QUEUE,
    lock: LOCK,
    servers: list(
      'the `host:port` of each server that a `reader` client queries in turn, instead of `server`',
      READER_SERVERS_MAX,
      hostPort("a server's `host:port`"),
    ),
    readsFrom: text(
      'whether a `reader` client that connects through `sentinel` reads from the primary or from the replicas (default: `primary`)',
      ['primary', 'replicas'],
    ),
    fromMs: whole('ms', 'when the client starts, measured from the start of the run (default: immediately)', {
      max: RUN_MS_MAX,
    }),
    untilMs: whole('ms', 'when the client stops, measured from the start of the run (default: at the end)', {
      min: 1,
      max: RUN_MS_MAX,
    }),
    like: text(
      'the client library whose default behaviour the client imitates; the client then waits indefinitely for replies, and retries commands that got no reply when it reconnects',
      CLIENT_LIBRARIES,
    ),
    ttlMs: whole('ms', 'the expiry (PX) of each key that a `register` client writes (default: no expiry)', {
      min: 1,
      max: RUN_MS_MAX,
    }),
    rates: list(
      "changes to the client's `operationsPerSecond` during the run, such as bursts and ramps, in chronological order",
      RATES_MAX,
      RATE,
      1,
    ),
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
  'an availability probe: a client that writes and reads every 100 ms to measure the downtime in its zone',
  {
    name: needed(name("the availability probe's name")),
    zone: name(
      'the zone in which the availability probe runs and measures downtime (default: the zone of the first machine)',
    ),
    ...LOCATOR,
    key: oneByteText(
      "the key that the availability probe writes and reads; in a cluster, the probe measures the slot range that contains this key (default: `probe:` and the probe's name)",
    ),
    leavesNoKey: flag(
      'whether the availability probe writes with `SET … XX`, which creates no key; the probe then cannot notice writes that are acknowledged and later discarded',
    ),
  },
  (probe, at) => {
    checkLocator(probe, at);
    return probe;
  },
);

export const WORKLOAD: ObjectField = object<WrittenWorkload>(
  'Workload',
  'the clients that send requests, and the availability probes that measure downtime (default: three clients and one probe per zone; in a cluster, four clients and one probe per zone and slot range)',
  {
    clients: list(
      'the clients that send requests (default: two `setAdd` clients and one `register` client; in a cluster, two of each)',
      CLIENTS_MAX,
      CLIENT,
    ),
    probes: list(
      'the availability probes, which write and read to measure downtime (default: one per zone; in a cluster, one per zone and slot range)',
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
