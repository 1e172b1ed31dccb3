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
    noticed:
      'MULTI or WATCH inside a transaction aborts it. In Redis that command fails, and the transaction continues.',
  },
  answersWhileEmptying: {
    since: '8.2',
    source: 'replicationEmptyDbCallback',
    noticed:
      'A replica replies LOADING while it discards its old data for a new snapshot. Previously it did not respond, so sentinels could mark it down.',
  },
  answersWhileLoading: {
    since: '8.8',
    valkey: 8,
    source: 'cluster-nodes.json',
    noticed: 'CLUSTER NODES, INFO, MYID and MYSHARDID work while a node loads its data.',
  },
  blocksInScripts: {
    since: '7.2',
    source: 'blpop.json',
    noticed: 'Scripts may call WAIT and blocking commands such as BLPOP, which return immediately.',
  },
  claimsBeforeMoving: {
    since: '8.8',
    source: 'streamReplyWithRange',
    noticed:
      "The XCLAIM that replicates an XREADGROUP names the group's previous last entry. Previously it named the delivered entry.",
  },
  claimsWhenReading: {
    since: '8.8',
    source: 'xreadCommand',
    noticed:
      'XREADGROUP with CLAIM also returns entries that have been pending with other consumers for the given time.',
  },
  closesBesideChild: {
    since: '7.2',
    source: 'unlinkClient',
    noticed:
      'Disconnected clients and replicas see the close immediately, even during a background save. Previously they saw it when the child exited.',
  },
  comparesEqual: {
    since: null,
    valkey: 9,
    source: 'setGenericCommand',
    noticed:
      'SET supports IFEQ, which sets a key only if it has the given value. DELIFEQ deletes under the same condition.',
  },
  comparesValues: {
    since: '8.8',
    source: 'setGenericCommand',
    noticed:
      'SET supports IFEQ, IFNE, IFDEQ and IFDNE, which compare the value or its digest. DELEX deletes under the same conditions, and DIGEST returns the digest.',
  },
  coordinatesFailovers: {
    since: null,
    valkey: 9,
    source: 'sentinelFailoverSendFailover',
    noticed:
      'SENTINEL FAILOVER … COORDINATED makes the primary hand over its role, so no write is lost. A plain failover promotes a replica while the primary still accepts writes.',
  },
  countsSets: {
    since: '8.8',
    source: 'zunionInterDiffGenericCommand',
    noticed: 'ZUNION, ZINTER and related commands support AGGREGATE COUNT: the number of sets that contain a member.',
  },
  countsWhatIsLeft: {
    since: '7.2',
    valkey: null,
    source: 'streamReplyWithCGLag',
    noticed:
      "A group's lag in XINFO excludes entries that were deleted before the group read them. Previously it could count them.",
  },
  cutsSlowCommands: {
    since: '8.8',
    source: 'slowlogCreateEntry',
    noticed:
      'slowlog-entry-max-argc and slowlog-entry-max-string-len set how much of a command SLOWLOG keeps. Previously it kept 32 arguments of 128 bytes each.',
  },
  deletesAcknowledged: {
    since: '8.2',
    source: 'xackdelCommand',
    noticed:
      'XACKDEL, XDELEX, XADD and XTRIM can delete stream entries together with their references in groups, or only after all groups have acknowledged them.',
  },
  expiresBeforeRestore: {
    since: '8.2',
    source: 'restoreCommand',
    noticed:
      'RESTORE with REPLACE first deletes an expired key, and replicates that deletion. Previously clients that watched the key were not notified of its new value.',
  },
  expiresFields: {
    since: '7.4',
    valkey: 9,
    source: 'hexpireGenericCommand',
    noticed: 'Hash fields can expire: HEXPIRE, HTTL, HPERSIST and related commands.',
  },
  expiresFieldsWhenFull: {
    since: '8.2',
    valkey: 9,
    source: 'hexpire.json',
    noticed: 'HEXPIRE and related commands work when memory is full. Redis 7.4 rejects them with OOM.',
  },
  freesPastForServer: {
    since: '8.8',
    source: 'setGenericCommand',
    noticed:
      'A SET with an expiry in the past is replicated as UNLINK under lazyfree-lazy-server-del. Valkey uses lazyfree-lazy-expire for this.',
  },
  incrementsWithinBounds: {
    since: '8.8',
    source: 'increxCommand',
    noticed: 'INCREX increments a number within bounds, and sets its time to live.',
  },
  givesEntriesBack: {
    since: '8.8',
    source: 'xnackCommand',
    noticed: "XNACK returns a consumer's stream entries to its group, where any consumer can claim them immediately.",
  },
  keepsCapitals: {
    since: '7.2',
    source: 'blmoveCommand',
    noticed:
      'The BLMOVE of a blocked client is replicated as LMOVE with LEFT and RIGHT as the client wrote them. Previously they were in lower case.',
  },
  keepsFieldExpiry: {
    since: '8.2',
    source: 'hincrbyfloatCommand',
    noticed: 'HINCRBYFLOAT is replicated and written to the AOF as HSETEX with KEEPTTL. Previously it was HSET.',
  },
  keepsPxat: {
    since: '7.2',
    source: 'setGenericCommand',
    noticed: 'SET with PXAT is replicated and written to the AOF unchanged. Previously its other options were dropped.',
  },
  keepsSetWord: {
    since: '8.8',
    source: 'setGenericCommand',
    noticed:
      'SET with an expiry and no other option is replicated and written to the AOF with the word SET as the client wrote it. Previously it was in upper case.',
  },
  knowsLibraries: {
    since: '7.2',
    source: 'clientSetinfoCommand',
    noticed:
      'CLIENT SETINFO lets libraries report their name and version, which CLIENT LIST shows. With CLIENT NO-TOUCH, reads do not count for eviction.',
  },
  knowsProducers: {
    since: '8.8',
    source: 'xaddCommand',
    noticed: 'XADD with IDMP adds an entry only once when a producer retries. Replicas and snapshots keep this state.',
  },
  knowsShards: {
    since: '7.2',
    source: 'updateShardId',
    noticed: 'A primary and its replicas share a shard ID, shown by CLUSTER MYSHARDID and stored in nodes.conf.',
  },
  mapsWhileLoading: {
    since: '7.2',
    source: 'cluster-slots.json',
    noticed:
      'CLUSTER SLOTS and SHARDS work while a node loads its data. Previously clients that requested the slot map got LOADING.',
  },
  opensSnapshotChannel: {
    since: '8.2',
    source: 'replication.c',
    noticed:
      'A replica receives the replication stream over a second connection while it loads a snapshot, so its primary reaches the replica output buffer limit later.',
  },
  placesFieldsAnywhere: {
    since: '8.8',
    source: 'hexpireGenericCommand',
    noticed:
      'HEXPIRE and related commands, HSETEX and HGETEX accept FIELDS and the options in any order. Previously FIELDS had to be last.',
  },
  popsTogether: {
    since: '7.2',
    source: 'spopWithCountCommand',
    noticed:
      'SPOP with a count is replicated and written to the AOF as one SREM. Previously it was a transaction with one SREM per member.',
  },
  queuesWhenFull: {
    since: '7.4',
    valkey: 8,
    source: 'processCommand',
    noticed:
      'Transactions that only read or delete run when memory is full. Previously everything between MULTI and EXEC was rejected with OOM, even when Sentinel changed a role.',
  },
  ranksWithScore: { since: '7.2', source: 'genericZrankCommand', noticed: 'ZRANK and ZREVRANK support WITHSCORE.' },
  readsAnywhere: {
    since: null,
    valkey: 8,
    source: 'readonlyCommand',
    noticed: 'READONLY and READWRITE are accepted outside cluster mode. Redis returns an error there.',
  },
  saysItsVersion: {
    since: null,
    valkey: 8,
    source: 'syncWithPrimary',
    noticed:
      'A replica reports its version to its primary. From version 9, a primary sends the snapshot in its own format if all waiting replicas can read it.',
  },
  saysPrimary: {
    since: null,
    valkey: 8,
    source: 'sentinelCommand',
    noticed: 'Sentinels also accept SENTINEL PRIMARY, PRIMARIES, GET-PRIMARY-ADDR-BY-NAME and IS-PRIMARY-DOWN-BY-ADDR.',
  },
  seesIdleConsumers: {
    since: '7.2',
    source: 'streamCreateConsumer',
    noticed:
      'A stream consumer exists from its first request, and XINFO reports how long it has been inactive. Previously it existed only once it had received an entry.',
  },
  selectsInTransactions: {
    since: '7.2',
    source: 'propagatePendingCommands',
    noticed:
      'In the replication stream and the AOF, SELECT follows the MULTI of a transaction. Previously it preceded it.',
  },
  setsExpiringFields: { since: '8.2', valkey: 9, source: 'hsetexCommand', noticed: 'HSETEX, HGETEX and HGETDEL.' },
  setsKeysTogether: {
    since: '8.8',
    valkey: 9,
    source: 'msetexCommand',
    noticed: 'MSETEX atomically sets several keys with one time to live.',
  },
  setsNothingPast: {
    since: '8.8',
    valkey: 8,
    source: 'setGenericCommand',
    noticed:
      'SET with an expiry in the past deletes the key immediately. Previously it set the key, which then expired.',
  },
  sharesConsumers: {
    since: '8.8',
    source: 'xreadCommand',
    noticed:
      'A consumer that XREADGROUP creates is replicated even if it received nothing. Previously this required NOACK.',
  },
  sharesEntriesRead: {
    since: '7.4',
    valkey: 8,
    source: 'streamReplyWithRange',
    noticed:
      'XREADGROUP is also replicated as XGROUP SETID, so replicas know how many entries a group has read. Previously they could report a different lag.',
  },
  showsShortScores: {
    since: '7.2',
    source: 'd2string',
    noticed:
      'Scores are printed with the fewest digits that identify them: ZSCORE returns 0.1. Previously it used 17 digits: 0.10000000000000001.',
  },
  spreadsForget: {
    since: '7.2',
    source: 'clusterProcessPingExtensions',
    noticed:
      'CLUSTER FORGET on one node propagates to all. Previously every node had to receive it within a minute, or gossip added the node again.',
  },
  staysInBrokenStream: {
    since: null,
    valkey: 8,
    source: 'prepareClientToWrite',
    noticed:
      'A replica that cannot parse the replication stream stalls, with its link up, until its primary disconnects it after repl-timeout. In Redis it resyncs within a second.',
  },
  syncsByMillisecond: {
    since: '7.4',
    valkey: 8,
    source: 'flushAppendOnlyFile',
    noticed:
      'appendfsync everysec syncs one second after the last sync. Previously it synced as soon as the clock reached a new second.',
  },
  tellsOfLostSlots: {
    since: '7.2',
    source: 'delKeysInSlot',
    noticed:
      'When a primary deletes keys because their slot has a new owner, the deletions reach its replicas and its AOF. Previously those kept the keys.',
  },
  trimsWithReferences: {
    since: '8.8',
    source: 'streamTrim',
    noticed: 'XADD and XTRIM with ~ also trim with DELREF or ACKED. Previously they removed nothing in that case.',
  },
  unlinksForServer: {
    since: '7.2',
    source: 'restoreCommand',
    noticed:
      'Under lazyfree-lazy-server-del, a SPOP or RESTORE that deletes a key is replicated as UNLINK. Previously GETDEL was, under lazyfree-lazy-user-del.',
  },
  waitsForFiles: {
    since: '7.2',
    source: 'waitaofCommand',
    noticed: 'WAITAOF blocks a client until its writes are on disk on this node and on replicas.',
  },
  waitsForOwnWrites: {
    since: '7.2',
    source: 'call',
    noticed:
      "WAIT waits for the client's own writes. Previously it waited for all writes up to the client's last command.",
  },
  waitsInScripts: {
    since: '7.4',
    valkey: 8,
    source: 'waitaof.json',
    noticed: 'Scripts may call WAITAOF, which returns immediately.',
  },
  waitsThroughReload: {
    since: '7.2',
    source: 'scanDatabaseForDeletedKeys',
    noticed:
      'XREAD BLOCK on a replica that loads a new snapshot returns at the next entry. Previously it returned immediately if the snapshot had a matching entry.',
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
