/**
 * The differences between Redis and Valkey versions that are visible to an operator. The engine tests for each
 * difference by name and never compares version numbers. A process keeps the same version from start to exit.
 *
 * Source: Redis's rdb.h and the functions listed in `CHANGES`, in each version. Snapshots, defaults and reported
 * version numbers were checked against running servers.
 */

/** The version that the engine implements and reports by default. */
export const REDIS_VERSION = '7.0.15';

export const VERSION_NAMES = [
  'redis-7.0',
  'redis-7.2',
  'redis-7.4',
  'redis-8.2',
  'redis-8.8',
  'valkey-8',
  'valkey-9',
] as const;

export type VersionName = (typeof VERSION_NAMES)[number];

/** Of Redis, in their order. */
const RELEASES = ['7.0', '7.2', '7.4', '8.2', '8.8'] as const;

type Release = (typeof RELEASES)[number];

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
  /** The product's own signature, which the server can also read. */
  readonly readsOwn?: string;
  /** The format version of DUMP and MIGRATE payloads. The server accepts this version and older Redis versions. */
  readonly payload: number;
}

interface Change {
  /** The first version of Redis with the change; null: none has it. */
  readonly since: Release | null;
  /** The first version of Valkey, null: none; without this, it has what came with Redis 7.2. */
  readonly valkey?: 8 | 9 | null;
  /** The function in the source where the change was made. */
  readonly source: string;
  /** What an operator notices. */
  readonly noticed: string;
}

export type ChangeName =
  | 'abortsNested'
  | 'answersWhileEmptying'
  | 'answersWhileLoading'
  | 'blocksInScripts'
  | 'claimsBeforeMoving'
  | 'claimsWhenReading'
  | 'closesBesideChild'
  | 'comparesEqual'
  | 'comparesValues'
  | 'coordinatesFailovers'
  | 'countsSets'
  | 'countsWhatIsLeft'
  | 'cutsSlowCommands'
  | 'deletesAcknowledged'
  | 'expiresBeforeRestore'
  | 'expiresFields'
  | 'expiresFieldsWhenFull'
  | 'freesPastForServer'
  | 'givesEntriesBack'
  | 'incrementsWithinBounds'
  | 'keepsCapitals'
  | 'keepsFieldExpiry'
  | 'keepsPxat'
  | 'keepsSetWord'
  | 'knowsLibraries'
  | 'knowsProducers'
  | 'knowsShards'
  | 'mapsWhileLoading'
  | 'opensSnapshotChannel'
  | 'placesFieldsAnywhere'
  | 'popsTogether'
  | 'queuesWhenFull'
  | 'ranksWithScore'
  | 'readsAnywhere'
  | 'saysItsVersion'
  | 'saysPrimary'
  | 'seesIdleConsumers'
  | 'selectsInTransactions'
  | 'setsExpiringFields'
  | 'setsKeysTogether'
  | 'setsNothingPast'
  | 'sharesConsumers'
  | 'sharesEntriesRead'
  | 'showsShortScores'
  | 'spreadsForget'
  | 'staysInBrokenStream'
  | 'syncsByMillisecond'
  | 'tellsOfLostSlots'
  | 'trimsWithReferences'
  | 'unlinksForServer'
  | 'waitsForFiles'
  | 'waitsForOwnWrites'
  | 'waitsInScripts'
  | 'waitsThroughReload';

export const CHANGES: Readonly<Record<ChangeName, Change>> = {
  abortsNested: {
    since: null,
    valkey: 8,
    source: 'multi.json',
    noticed: 'MULTI or WATCH inside a transaction aborts it. In Redis that command fails, and the transaction goes on.',
  },
  answersWhileEmptying: {
    since: '8.2',
    source: 'replicationEmptyDbCallback',
    noticed:
      'A replica that removes its old data for a new snapshot answers LOADING meanwhile. Before it is silent, so that sentinels may find it down.',
  },
  answersWhileLoading: {
    since: '8.8',
    valkey: 8,
    source: 'cluster-nodes.json',
    noticed: 'CLUSTER NODES, INFO, MYID and MYSHARDID answer while a node loads its data.',
  },
  blocksInScripts: {
    since: '7.2',
    source: 'blpop.json',
    noticed: 'Scripts may call BLPOP and its like, and WAIT, which answer at once there.',
  },
  claimsBeforeMoving: {
    since: '8.8',
    source: 'streamReplyWithRange',
    noticed:
      'The XCLAIM of an XREADGROUP in the stream names the last entry that the group had before. Earlier, the one that it delivers.',
  },
  claimsWhenReading: {
    since: '8.8',
    source: 'xreadCommand',
    noticed: 'XREADGROUP with CLAIM also gets entries that other consumers have left pending for so long.',
  },
  closesBesideChild: {
    since: '7.2',
    source: 'unlinkClient',
    noticed:
      'Clients and replicas that are dropped hear of it at once, even while a child saves. Before, when the child ends.',
  },
  comparesEqual: {
    since: null,
    valkey: 9,
    source: 'setGenericCommand',
    noticed: 'SET knows IFEQ: it sets a key only if it has this value. DELIFEQ deletes so.',
  },
  comparesValues: {
    since: '8.8',
    source: 'setGenericCommand',
    noticed:
      'SET knows IFEQ, IFNE, IFDEQ and IFDNE: it sets a key only if it has this value or digest, or has not. DELEX deletes so, and DIGEST tells the digest.',
  },
  coordinatesFailovers: {
    since: null,
    valkey: 9,
    source: 'sentinelFailoverSendFailover',
    noticed:
      'SENTINEL FAILOVER … COORDINATED has the primary hand its role over, so no write is lost. A plain one promotes a replica beside it.',
  },
  countsSets: {
    since: '8.8',
    source: 'zunionInterDiffGenericCommand',
    noticed: 'ZUNION, ZINTER and their like know AGGREGATE COUNT: in how many of the sets a member is.',
  },
  countsWhatIsLeft: {
    since: '7.2',
    valkey: null,
    source: 'streamReplyWithCGLag',
    noticed:
      'The lag of a group that XINFO shows leaves out entries that were deleted before the group got them. Before, it may count them.',
  },
  cutsSlowCommands: {
    since: '8.8',
    source: 'slowlogCreateEntry',
    noticed:
      'slowlog-entry-max-argc and slowlog-entry-max-string-len say how much of a command SLOWLOG keeps. Before, 32 arguments and 128 bytes of each.',
  },
  deletesAcknowledged: {
    since: '8.2',
    source: 'xackdelCommand',
    noticed:
      'XACKDEL, XDELEX, XADD and XTRIM delete entries of a stream together with what groups know of them, or only once all groups have acknowledged them.',
  },
  expiresBeforeRestore: {
    since: '8.2',
    source: 'restoreCommand',
    noticed:
      'RESTORE with REPLACE removes a key that has expired before all else, which the stream shows. Before, clients that watched that key were not told of its new value.',
  },
  expiresFields: {
    since: '7.4',
    valkey: 9,
    source: 'hexpireGenericCommand',
    noticed: 'Fields of hashes can expire: HEXPIRE, HTTL, HPERSIST and their like.',
  },
  expiresFieldsWhenFull: {
    since: '8.2',
    valkey: 9,
    source: 'hexpire.json',
    noticed: 'HEXPIRE and its like work when memory is full. Redis 7.4 refuses them with OOM.',
  },
  freesPastForServer: {
    since: '8.8',
    source: 'setGenericCommand',
    noticed:
      'The key that a SET with a time that has passed removes goes as UNLINK with lazyfree-lazy-server-del. In Valkey, with lazyfree-lazy-expire.',
  },
  incrementsWithinBounds: {
    since: '8.8',
    source: 'increxCommand',
    noticed: 'INCREX adds to a number within bounds, and sets its time to live.',
  },
  givesEntriesBack: {
    since: '8.8',
    source: 'xnackCommand',
    noticed: 'XNACK: a consumer gives entries of a stream back to its group, and anyone may claim them at once.',
  },
  keepsCapitals: {
    since: '7.2',
    source: 'blmoveCommand',
    noticed:
      'The BLMOVE of a client that has waited stands in the stream as LMOVE with LEFT and RIGHT as the client wrote them. Before, in small letters.',
  },
  keepsFieldExpiry: {
    since: '8.2',
    source: 'hincrbyfloatCommand',
    noticed: 'HINCRBYFLOAT stands in the stream and in append-only files as HSETEX with KEEPTTL. Before, as HSET.',
  },
  keepsPxat: {
    since: '7.2',
    source: 'setGenericCommand',
    noticed:
      'SET with PXAT stands in the stream and in append-only files as it came. Before, without its other options.',
  },
  keepsSetWord: {
    since: '8.8',
    source: 'setGenericCommand',
    noticed:
      'SET with a time and no other option stands in the stream and in append-only files with the word SET as the client wrote it. Before, in capitals.',
  },
  knowsLibraries: {
    since: '7.2',
    source: 'clientSetinfoCommand',
    noticed:
      'CLIENT SETINFO: libraries say their name and version, which CLIENT LIST shows. CLIENT NO-TOUCH: reads do not count for eviction.',
  },
  knowsProducers: {
    since: '8.8',
    source: 'xaddCommand',
    noticed:
      'XADD with IDMP: a producer that does not know whether its entry was added sends it again, and it is added once. Replicas and snapshots know that too.',
  },
  knowsShards: {
    since: '7.2',
    source: 'updateShardId',
    noticed: 'A primary and its replicas have the ID of their shard in common: CLUSTER MYSHARDID, and in nodes.conf.',
  },
  mapsWhileLoading: {
    since: '7.2',
    source: 'cluster-slots.json',
    noticed:
      'CLUSTER SLOTS and SHARDS answer while a node loads its data. Before, clients that ask it for the map of slots get LOADING.',
  },
  opensSnapshotChannel: {
    since: '8.2',
    source: 'replication.c',
    noticed:
      'A replica takes the stream while it loads a snapshot, over a second connection, so its primary reaches the output limit for replicas later.',
  },
  placesFieldsAnywhere: {
    since: '8.8',
    source: 'hexpireGenericCommand',
    noticed:
      'In HEXPIRE and its like, HSETEX and HGETEX, FIELDS and the options stand in any order. Before, FIELDS is the last of them.',
  },
  popsTogether: {
    since: '7.2',
    source: 'spopWithCountCommand',
    noticed:
      'SPOP with a count stands in the stream and in append-only files as one SREM. Before, as a transaction with one for each member.',
  },
  queuesWhenFull: {
    since: '7.4',
    valkey: 8,
    source: 'processCommand',
    noticed:
      'Transactions that only read or delete run when memory is full. Before, all that stands between MULTI and EXEC is refused with OOM, also when Sentinel changes a role.',
  },
  ranksWithScore: { since: '7.2', source: 'genericZrankCommand', noticed: 'ZRANK and ZREVRANK know WITHSCORE.' },
  readsAnywhere: {
    since: null,
    valkey: 8,
    source: 'readonlyCommand',
    noticed: 'READONLY and READWRITE are taken without a cluster too. Redis answers with an error there.',
  },
  saysItsVersion: {
    since: null,
    valkey: 8,
    source: 'syncWithPrimary',
    noticed:
      'A replica tells its primary which version it is. From 9 on a primary sends the snapshot in its own format, if all that wait for it read that.',
  },
  saysPrimary: {
    since: null,
    valkey: 8,
    source: 'sentinelCommand',
    noticed:
      'Sentinels also know SENTINEL PRIMARY, PRIMARIES, GET-PRIMARY-ADDR-BY-NAME and IS-PRIMARY-DOWN-BY-ADDR by these names.',
  },
  seesIdleConsumers: {
    since: '7.2',
    source: 'streamCreateConsumer',
    noticed:
      'A consumer of a stream is there from its first request on, and XINFO says how long it has been inactive. Before, it was there once it had got an entry.',
  },
  selectsInTransactions: {
    since: '7.2',
    source: 'propagatePendingCommands',
    noticed:
      'In the stream and in append-only files, SELECT stands after the MULTI of a transaction. Before, in front of it.',
  },
  setsExpiringFields: { since: '8.2', valkey: 9, source: 'hsetexCommand', noticed: 'HSETEX, HGETEX and HGETDEL.' },
  setsKeysTogether: {
    since: '8.8',
    valkey: 9,
    source: 'msetexCommand',
    noticed: 'MSETEX sets several keys with one time to live, all or none of them.',
  },
  setsNothingPast: {
    since: '8.8',
    valkey: 8,
    source: 'setGenericCommand',
    noticed: 'SET with a time that has passed removes the key at once. Before, it sets the key, which then expires.',
  },
  sharesConsumers: {
    since: '8.8',
    source: 'xreadCommand',
    noticed: 'Replicas know a consumer that XREADGROUP has made, though it has got nothing. Before, only with NOACK.',
  },
  sharesEntriesRead: {
    since: '7.4',
    valkey: 8,
    source: 'streamReplyWithRange',
    noticed:
      'XREADGROUP also stands in the stream as XGROUP SETID, so that replicas know how many entries a group has read. Before, they may show another lag.',
  },
  showsShortScores: {
    since: '7.2',
    source: 'd2string',
    noticed:
      'Scores come with as few digits as tell them apart: ZSCORE answers 0.1. Before, with 17: 0.10000000000000001.',
  },
  spreadsForget: {
    since: '7.2',
    source: 'clusterProcessPingExtensions',
    noticed:
      'CLUSTER FORGET at one node reaches all. Before, it must be said to every node within a minute, or gossip brings the node back.',
  },
  staysInBrokenStream: {
    since: null,
    valkey: 8,
    source: 'prepareClientToWrite',
    noticed:
      'A replica that cannot understand the stream stands still, with its link up, until its primary drops it after repl-timeout. In Redis it synchronises anew within a second.',
  },
  syncsByMillisecond: {
    since: '7.4',
    valkey: 8,
    source: 'flushAppendOnlyFile',
    noticed:
      'appendfsync everysec syncs a second after the last sync. Before, as soon as the clock shows another second.',
  },
  tellsOfLostSlots: {
    since: '7.2',
    source: 'delKeysInSlot',
    noticed:
      'When a primary deletes keys because another one has their slot now, its replicas and its append-only file delete them too. Before, they keep them.',
  },
  trimsWithReferences: {
    since: '8.8',
    source: 'streamTrim',
    noticed: 'XADD and XTRIM with ~ also trim with DELREF or ACKED. Before, they remove nothing then.',
  },
  unlinksForServer: {
    since: '7.2',
    source: 'restoreCommand',
    noticed:
      'With lazyfree-lazy-server-del, SPOP and RESTORE that remove a key stand in the stream as UNLINK. Before, GETDEL did with lazyfree-lazy-user-del.',
  },
  waitsForFiles: {
    since: '7.2',
    source: 'waitaofCommand',
    noticed: 'WAITAOF: a client waits until its writes are on the disks of this node and of replicas.',
  },
  waitsForOwnWrites: {
    since: '7.2',
    source: 'call',
    noticed:
      "WAIT waits for what its client has written. Before, for all that was written until the client's last command.",
  },
  waitsInScripts: {
    since: '7.4',
    valkey: 8,
    source: 'waitaof.json',
    noticed: 'Scripts may call WAITAOF, which answers at once there.',
  },
  waitsThroughReload: {
    since: '7.2',
    source: 'scanDatabaseForDeletedKeys',
    noticed:
      'XREAD BLOCK at a replica that gets a new snapshot is answered at the next entry. Before, at once, if the snapshot has one that it waits for.',
  },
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

const isBy = (release: Release, since: Release | null): boolean =>
  since !== null && RELEASES.indexOf(release) >= RELEASES.indexOf(since);

const redis = (release: Release, number: string, snapshots: number): Version => ({
  name: `redis-${release}`,
  product: 'redis',
  number,
  compatible: number,
  snapshots: redisSnapshots(snapshots),
  behaviour: behaviourOf(({ since }) => isBy(release, since)),
  defaults: {},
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

const valkey = (major: 8 | 9, number: string, snapshots: Snapshots, defaults: Version['defaults'] = {}): Version => ({
  name: `valkey-${major}`,
  product: 'valkey',
  number,
  compatible: '7.2.4',
  snapshots,
  behaviour: behaviourOf(({ since, valkey: first }) =>
    first === undefined ? isBy('7.2', since) : first !== null && major >= first,
  ),
  defaults: { ...VALKEY_DEFAULTS, ...defaults },
});

const VALKEY_9_SIGNATURE = 'VALKEY080';

const VERSIONS: Readonly<Record<VersionName, Version>> = {
  'redis-7.0': redis('7.0', REDIS_VERSION, 10),
  'redis-7.2': redis('7.2', '7.2.11', 11),
  'redis-7.4': redis('7.4', '7.4.7', 12),
  'redis-8.2': redis('8.2', '8.2.3', 12),
  'redis-8.8': redis('8.8', '8.8.0', 14),
  'valkey-8': valkey(8, '8.0.1', redisSnapshots(11), { 'io-threads-do-reads': 'yes' }),
  'valkey-9': valkey(9, '9.1.0', {
    ...redisSnapshots(11),
    signature: VALKEY_9_SIGNATURE,
    readsOwn: VALKEY_9_SIGNATURE,
    payload: 80,
  }),
};

/** As programs of that version call themselves. */
export const productName = ({ product }: Version): string => (product === 'valkey' ? 'Valkey' : 'Redis');

/** A server that nobody gave a version: Redis 7.0, which also reads files of 7.2. */
export const OWN_VERSION: Version = {
  ...VERSIONS['redis-7.0'],
  snapshots: { ...VERSIONS['redis-7.0'].snapshots, readMax: 11 },
};

export const versionOf = (name: VersionName | undefined): Version =>
  name === undefined ? OWN_VERSION : VERSIONS[name];

/** Why such a snapshot is refused, in Redis's words; null: it can be read. */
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

/** How the snapshot begins that replicas get, which have said that they are of these versions; null: one has not. */
export const signatureFor = (
  { snapshots: { signature, sent } }: Version,
  replicas: readonly (string | null)[],
): string =>
  replicas.every((number) => number !== null && Number.parseInt(number, 10) >= OWN_FORMAT_SINCE) ? signature : sent;

/** The version of Valkey that first read and wrote snapshots of its own. */
const OWN_FORMAT_SINCE = 9;

/** Whether RESTORE takes a value of that version. */
export const takesPayload = ({ snapshots: { payload, readMax } }: Version, version: number): boolean =>
  version === payload || version <= Math.min(payload, readMax);

/**
 * Returns whether sentinels can promote a replica that is at its memory limit. This depends on the version, because
 * they send REPLICAOF NO ONE inside MULTI and EXEC.
 */
export const promotesWhenFull = (version: VersionName): boolean => VERSIONS[version].behaviour.queuesWhenFull;

/** Returns whether a replica can load the snapshots sent by a primary of the given version. */
export const readsSnapshotsOf = (replica: VersionName, primary: VersionName): boolean =>
  snapshotProblem(versionOf(replica), versionOf(primary).snapshots.sent) === null;
