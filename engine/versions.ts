/**
 * The differences between Redis and Valkey versions that are visible to an operator. The engine tests for each
 * difference by name and never compares version numbers. A process keeps the same version from start to exit.
 *
 * Source: Redis's rdb.h and the functions listed in `CHANGES`, in each version. Snapshots, defaults and reported
 * version numbers were checked against running servers.
 */
import { type Change, RELEASES, type Release, type ValkeyRelease } from './changes/change.ts';
import { CLUSTER_CHANGES, type ClusterChange } from './changes/cluster.ts';
import { DATA_CHANGES, type DataChange } from './changes/data.ts';
import { REDIS_7_CHANGES, type Redis7Change } from './changes/redis7.ts';
import { REPLICATION_CHANGES, type ReplicationChange } from './changes/replication.ts';
import type { VersionName } from './changes/versionNames.ts';

export { VERSION_NAMES, type VersionName } from './changes/versionNames.ts';
export { type Circumstance, UNMODELLED } from './changes/unmodelled.ts';

/** The version that the engine implements and reports by default. */
export const REDIS_VERSION = '7.0.15';

/**
 * The snapshot formats of a version. A snapshot starts with a signature, and a server rejects signatures that it does
 * not recognise.
 */
interface Snapshots {
  /** The signature of snapshot files. */
  readonly signature: string;
  /** The signature of snapshots sent to replicas. Valkey 9 sends a format that the replica can read. */
  readonly sent: string;
  /** The newest RDB format version of Redis that the server can read. */
  readonly readMax: number;
  /** An additional, product-specific snapshot signature that the server can read, such as Valkey 9's. */
  readonly readsOwn?: string;
  /** The format version of DUMP and MIGRATE payloads. The server accepts this version and older Redis versions. */
  readonly payload: number;
}

export type ChangeName = ClusterChange | DataChange | Redis7Change | ReplicationChange;

/** The differences between versions that the engine models. */
export const CHANGES: Readonly<Record<ChangeName, Change>> = {
  ...REDIS_7_CHANGES,
  ...DATA_CHANGES,
  ...REPLICATION_CHANGES,
  ...CLUSTER_CHANGES,
};

/** Which of the version-dependent changes apply to a server. */
export type Behaviour = Readonly<Record<ChangeName, boolean>>;

export interface Version {
  readonly name: VersionName;
  readonly product: 'redis' | 'valkey';
  /** The version number reported by INFO. Valkey also reports the Redis version that it is compatible with. */
  readonly number: string;
  readonly compatible: string;
  readonly snapshots: Snapshots;
  readonly behaviour: Behaviour;
  /** Directives whose default differs from Redis 7.0. */
  readonly defaults: Readonly<Record<string, string>>;
}

const redisSnapshots = (version: number): Snapshots => {
  const signature = `REDIS${String(version).padStart(4, '0')}`;
  return { signature, sent: signature, readMax: version, payload: version };
};

const behaviourOf = (has: (change: Change) => boolean): Behaviour =>
  Object.fromEntries(Object.entries(CHANGES).map(([name, change]) => [name, has(change)])) as Behaviour;

const isAtLeast = (release: Release, since: Release | null): boolean =>
  since !== null && RELEASES.indexOf(release) >= RELEASES.indexOf(since);

const redis = (release: Release, number: string, snapshots: number, defaults: Version['defaults'] = {}): Version => ({
  name: `redis-${release}`,
  product: 'redis',
  number,
  compatible: number,
  snapshots: redisSnapshots(snapshots),
  behaviour: behaviourOf(({ since }) => isAtLeast(release, since)),
  defaults,
});

const VALKEY_DEFAULTS: Version['defaults'] = {
  'lazyfree-lazy-eviction': 'yes',
  'lazyfree-lazy-expire': 'yes',
  'lazyfree-lazy-server-del': 'yes',
  'lazyfree-lazy-user-del': 'yes',
  'lazyfree-lazy-user-flush': 'yes',
  'replica-lazy-flush': 'yes',
  'repl-backlog-size': '10485760',
  'syslog-ident': 'valkey',
};

const valkey = (
  release: ValkeyRelease,
  number: string,
  snapshots: Snapshots,
  defaults: Version['defaults'] = {},
): Version => ({
  name: `valkey-${release}`,
  product: 'valkey',
  number,
  compatible: '7.2.4',
  snapshots,
  behaviour: behaviourOf(({ since, valkey: first }) =>
    first === undefined ? isAtLeast('7.2', since) : first !== null && release >= first,
  ),
  defaults: { ...VALKEY_DEFAULTS, ...defaults },
});

const VALKEY_9_SIGNATURE = 'VALKEY080';

const VERSIONS: Readonly<Record<VersionName, Version>> = {
  'redis-6.2': redis('6.2', '6.2.6', 9, { 'acl-pubsub-default': 'allchannels', bind: '', 'repl-diskless-sync': 'no' }),
  'redis-7.0': redis('7.0', REDIS_VERSION, 10),
  'redis-7.2': redis('7.2', '7.2.11', 11),
  'redis-7.4': redis('7.4', '7.4.7', 12),
  'redis-8.2': redis('8.2', '8.2.3', 12),
  'redis-8.8': redis('8.8', '8.8.0', 14),
  'valkey-8': valkey(8, '8.0.1', redisSnapshots(11), { 'io-threads-do-reads': 'yes' }),
  'valkey-8.1': valkey(8.1, '8.1.1', redisSnapshots(11)),
  'valkey-9': valkey(9, '9.1.0', {
    ...redisSnapshots(11),
    signature: VALKEY_9_SIGNATURE,
    readsOwn: VALKEY_9_SIGNATURE,
    payload: 80,
  }),
};

/** Returns the product name that a server of this version uses in messages. */
export const productName = ({ product }: Pick<Version, 'product'>): string =>
  product === 'valkey' ? 'Valkey' : 'Redis';

/** The version used when none is specified: Redis 7.0, extended to read the RDB files of 7.2. */
export const ENGINE_DEFAULT_VERSION: Version = {
  ...VERSIONS['redis-7.0'],
  snapshots: { ...VERSIONS['redis-7.0'].snapshots, readMax: 11 },
};

/** Returns the description of a version. Default: Redis 7.0. */
export const versionOf = (name: VersionName | undefined): Version =>
  name === undefined ? ENGINE_DEFAULT_VERSION : VERSIONS[name];

/** Returns Redis's error message if this version cannot read a snapshot with this signature, or else null. */
export const snapshotProblem = ({ snapshots }: Version, signature: string): string | null => {
  if (signature === snapshots.readsOwn) return null;
  const [, number] = /^REDIS([0-9]{4})$/.exec(signature) ?? [];
  if (number === undefined) return 'Wrong signature trying to load DB from file';
  return Number(number) < 1 || Number(number) > snapshots.readMax
    ? `Can't handle RDB format version ${Number(number)}`
    : null;
};

/** Returns whether a server of this version can start from a snapshot with this signature. */
export const readsSnapshot = (version: VersionName, signature: string): boolean =>
  snapshotProblem(versionOf(version), signature) === null;

/**
 * Returns the snapshot signature to use for replicas with these reported versions (null if a replica reported none).
 */
export const signatureFor = (
  { snapshots: { signature, sent } }: Version,
  replicas: readonly (string | null)[],
): string =>
  replicas.every((number) => number !== null && Number.parseInt(number, 10) >= VALKEY_FORMAT_SINCE) ? signature : sent;

/** The first major version of Valkey with its own snapshot format. */
const VALKEY_FORMAT_SINCE = 9;

/** Returns whether RESTORE accepts a payload with this format version. */
export const acceptsPayload = ({ snapshots: { payload, readMax } }: Version, version: number): boolean =>
  version === payload || version <= Math.min(payload, readMax);

/**
 * Returns whether sentinels can promote a replica that is at its memory limit. This depends on the version, because
 * they send REPLICAOF NO ONE inside MULTI and EXEC.
 */
export const promotesWhenFull = (version: VersionName): boolean => VERSIONS[version].behaviour.queuesWhenFull;

/** Returns whether protected mode applies to a server that has a `bind` line. */
export const protectsWhenBound = (version: VersionName | undefined): boolean =>
  versionOf(version).behaviour.protectsWhenBound;

/** Returns whether a primary of this version replicates absolute expiry times, so that its replicas have the same. */
export const replicatesAbsoluteExpiry = (version: VersionName): boolean =>
  VERSIONS[version].behaviour.replicatesAbsoluteExpiry;

/** Returns whether the AOF is a directory of files. */
export const splitsAof = (version: VersionName): boolean => VERSIONS[version].behaviour.splitsAof;

/** Returns whether a replica can load the snapshots sent by a primary of the given version. */
export const readsSnapshotsOf = (replica: VersionName, primary: VersionName): boolean =>
  snapshotProblem(versionOf(replica), versionOf(primary).snapshots.sent) === null;
