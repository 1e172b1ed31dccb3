/** Changes since Redis 7.0 to commands and to how they are replicated, and those that fit no other file here. */
import type { Change } from './change.ts';

export type DataChange =
  | 'abortsNested'
  | 'answersWhileEmptying'
  | 'answersWhileLoading'
  | 'blocksInScripts'
  | 'capsEntriesRead'
  | 'claimsBeforeMoving'
  | 'claimsWhenReading'
  | 'closesBesideChild'
  | 'combinesBits'
  | 'comparesEqual'
  | 'comparesValues'
  | 'coordinatesFailovers'
  | 'countsSets'
  | 'countsWhatIsLeft'
  | 'cutsSlowCommands'
  | 'deletesAcknowledged'
  | 'deletesIfEqual'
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
  | 'killsByAge'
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
  | 'scansFieldsOnly'
  | 'scansMembersOnly'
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

export const DATA_CHANGES: Readonly<Record<DataChange, Change>> = {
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
  capsEntriesRead: {
    since: '8.8',
    source: 'xgroupCommand',
    noticed:
      'XGROUP limits ENTRIESREAD to the number of entries that were added. Previously the lag could be negative.',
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
  combinesBits: { since: '8.2', source: 'bitopCommand', noticed: 'BITOP supports DIFF, DIFF1, ANDOR and ONE.' },
  comparesEqual: {
    since: null,
    valkey: 8.1,
    source: 'setGenericCommand',
    noticed: 'SET supports IFEQ, which sets a key only if it has the given value.',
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
  deletesIfEqual: {
    since: null,
    valkey: 9,
    source: 'delifeqCommand',
    noticed: 'DELIFEQ deletes a key only if it has the given value.',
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
  killsByAge: { since: '7.4', valkey: 8, source: 'clientCommand', noticed: 'CLIENT KILL supports MAXAGE.' },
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
    noticed:
      'Sentinels also accept SENTINEL PRIMARY, PRIMARIES, GET-PRIMARY-ADDR-BY-NAME and IS-PRIMARY-DOWN-BY-ADDR, and the setting primary-reboot-down-after-period. CLIENT LIST and KILL accept the type PRIMARY.',
  },
  scansFieldsOnly: { since: '7.4', valkey: 8, source: 'scanGenericCommand', noticed: 'HSCAN supports NOVALUES.' },
  scansMembersOnly: { since: null, valkey: 8, source: 'scanGenericCommand', noticed: 'ZSCAN supports NOSCORES.' },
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
