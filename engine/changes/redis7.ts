/**
 * The changes made in Redis 7.0, which Redis 6.2 lacks. Fixes that were backported to 6.2 are not listed, because
 * `redis-6.2` has them.
 */
import type { Change } from './change.ts';

export type Redis7Change =
  | 'countsEntriesRead'
  | 'followsLastSlot'
  | 'forgetsReplacedSentinel'
  | 'guardsDebug'
  | 'hasRedis7Commands'
  | 'keepsHistoryInTransfer'
  | 'keepsLimitAboveBacklog'
  | 'keepsScriptErrorCodes'
  | 'knowsHostnames'
  | 'noticesReboots'
  | 'protectsWhenBound'
  | 'readsSeveralSavePoints'
  | 'refusesStalePing'
  | 'replicatesAbsoluteExpiry'
  | 'resumesAfterRestart'
  | 'retriesSplitKeys'
  | 'savesListpacks'
  | 'servesWhileSwapping'
  | 'sharesStream'
  | 'splitsAof'
  | 'stopsReplicaOnDiskError'
  | 'syncsSnapshotName'
  | 'tracksUnclaimedSlots'
  | 'waitsAtShutdown';

export const REDIS_7_CHANGES: Readonly<Record<Redis7Change, Change>> = {
  countsEntriesRead: {
    since: '7.0',
    source: 'streamPropagateGroupID',
    noticed:
      'Snapshots, the AOF and the replication stream record how many entries a stream has received and a group has read.',
  },
  followsLastSlot: {
    since: '7.0',
    source: 'clusterCommand',
    noticed:
      'A primary that gives up its last slot with CLUSTER SETSLOT becomes a replica of the new owner. Previously it did so only if gossip reached it first.',
  },
  forgetsReplacedSentinel: {
    since: '7.0',
    source: 'sentinelProcessHelloMessage',
    noticed:
      'A sentinel with a new ID at a known address replaces the old entry. Previously that entry stayed, with port 0, and counted towards the majority.',
  },
  guardsDebug: {
    since: '7.0',
    source: 'allowProtectedAction',
    noticed:
      'DEBUG, and CONFIG SET of dir and dbfilename, are disabled by default. Previously they were always allowed.',
  },
  hasRedis7Commands: {
    since: '7.0',
    source: 'commands/*.json',
    noticed:
      'Functions, sharded Pub/Sub, LMPOP, EXPIRETIME, CLUSTER SHARDS and other new commands; EXPIRE with NX, XX, GT or LT; SET with both NX and GET; CONFIG GET and SET with several parameters.',
  },
  keepsHistoryInTransfer: {
    since: '7.0',
    source: 'readSyncBulkPayload',
    noticed:
      'A replica keeps its replication offset and its own replicas until it loads a snapshot. Previously it dropped them when the full sync began, so an interrupted transfer ruled out a partial resync and ranked it last in a failover.',
  },
  keepsLimitAboveBacklog: {
    since: '7.0',
    source: 'checkClientOutputBufferLimits',
    noticed:
      'The hard output buffer limit of replicas is at least repl-backlog-size. Previously a lower limit applied as configured.',
  },
  keepsScriptErrorCodes: {
    since: '7.0',
    source: 'luaCallFunction',
    noticed:
      'A failed script replies with the code of its error, such as READONLY, and redis.error_reply adds ERR to a single word. Previously every failure began with `ERR Error running script`, errors were raised as text, and redis.error_reply changed nothing.',
  },
  knowsHostnames: {
    since: '7.0',
    source: 'clusterProcessPingExtensions',
    noticed:
      'Cluster nodes can announce hostnames. Redis 6.2 discards the pings of a 7.0 node that announces one, and considers that node failed.',
  },
  noticesReboots: {
    since: '7.0',
    source: 'sentinelRefreshInstanceInfo',
    noticed:
      'With master-reboot-down-after-period, sentinels replace a restarted primary that is still loading. Redis 6.2 rejects that setting.',
  },
  protectsWhenBound: {
    since: '7.0',
    source: 'clientAcceptHandler',
    noticed: 'Protected mode applies even if bind is set. Previously any bind directive turned it off.',
  },
  readsSeveralSavePoints: {
    since: '7.0',
    source: 'loadServerConfigFromString',
    noticed:
      'One `save` line can have several save points, or one in quotes. Redis 6.2 silently ignores such a line and drops the default save points, so it may never save.',
  },
  refusesStalePing: {
    since: '7.0',
    source: 'ping.json',
    noticed:
      'With replica-serve-stale-data no, a replica whose link is down rejects PING with MASTERDOWN. Previously it replied PONG, and so passed health checks.',
  },
  replicatesAbsoluteExpiry: {
    since: '7.0',
    source: 'expireGenericCommand',
    noticed:
      'Times to live are replicated as absolute times. Previously they were relative, so a key lived longer on a replica that received it late.',
  },
  resumesAfterRestart: {
    since: '7.0',
    source: 'loadDataFromDisk',
    noticed:
      'A primary that restarts from a snapshot accepts partial resyncs. Previously all its replicas needed a full sync.',
  },
  retriesSplitKeys: {
    since: '7.0',
    source: 'getNodeByQuery',
    noticed:
      'The source of a migrating slot replies TRYAGAIN if it has only some keys of a command. Previously it replied ASK.',
  },
  savesListpacks: {
    since: '7.0',
    source: 'rdbSaveObjectType',
    noticed:
      'Snapshots and DUMP payloads have format version 10, with listpacks. Redis 6.2 cannot read them, so it cannot complete a full sync with a newer primary.',
  },
  servesWhileSwapping: {
    since: '7.0',
    source: 'readSyncBulkPayload',
    noticed:
      'With repl-diskless-load swapdb, a replica serves its old data while it loads a snapshot. Previously it replied LOADING.',
  },
  sharesStream: {
    since: '7.0',
    source: 'redis 9166',
    noticed:
      'Replicas share one buffer for the pending stream. Previously each had its own copy, so a primary needed more memory during full syncs.',
  },
  splitsAof: {
    since: '7.0',
    source: 'aofLoadManifestFromDisk',
    noticed:
      'The AOF is a directory with a manifest, into which an old single file is moved. Redis 6.2 ignores that directory, so a server that is rolled back starts empty. It also keeps the writes during a rewrite in memory.',
  },
  stopsReplicaOnDiskError: {
    since: '7.0',
    source: 'processCommand',
    noticed:
      'A replica that cannot write to its disk rejects PING, and exits at the next write from its primary. Previously it continued to replicate and could be promoted.',
  },
  syncsSnapshotName: {
    since: '7.0',
    source: 'redis 10737',
    noticed:
      'The directory is synced after a save or a full sync. Previously a power loss soon afterwards could bring back the older snapshot.',
  },
  tracksUnclaimedSlots: {
    since: '7.0',
    source: 'redis 12344',
    noticed:
      'Nodes record that a primary has stopped claiming a slot. Previously a failover could revert a slot move that they had not heard of.',
  },
  waitsAtShutdown: {
    since: '7.0',
    source: 'prepareForShutdown',
    noticed:
      'At shutdown a primary pauses writes and waits up to shutdown-timeout for lagging replicas. Previously it exited without waiting, and SHUTDOWN had no NOW, FORCE or ABORT.',
  },
};
