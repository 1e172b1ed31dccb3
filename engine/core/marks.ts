/**
 * Coverage points ("marks") are rare states that tests should reach. The engine and the simulated clients report them
 * as instrumentation events. A campaign lists the points that it never reached, because their code is untested
 * (`sim/search/explore/coverage.ts`).
 *
 * Invariant: every coverage point is in this table, and is reported from at least one rarely executed code path.
 * `test/tidy.test.ts` compares the table with the sources.
 */
import type { MarkNote } from './notes.ts';

/** The module that reports a coverage point. */
export type MarkRoom = 'server' | 'replication' | 'persistence' | 'sentinel' | 'cluster' | 'client';

/** What the deployment, workload or plan must include for a coverage point to be reachable. */
export type MarkNeed =
  /** The deployment has at least one replica. */
  | 'replicas'
  /** The deployment has sentinels. */
  | 'sentinels'
  /** The deployment is a cluster. */
  | 'cluster'
  /** A cluster whose primaries have replicas. */
  | 'clusterReplicas'
  /** A cluster in which a primary has two replicas or more. */
  | 'clusterSiblings'
  /** The AOF is enabled. */
  | 'aof'
  /** The AOF is enabled with `appendfsync always`. */
  | 'aofAlways'
  /** The AOF is enabled with `aof-load-truncated no`. */
  | 'aofWhole'
  /** RDB save points are configured. */
  | 'snapshots'
  /** Any form of persistence is enabled. */
  | 'disk'
  /** Snapshots for replicas are written to a file first. */
  | 'disklessOff'
  /** Replicas read snapshots from the socket. */
  | 'disklessLoad'
  /** An output limit for replicas that the workload can reach. */
  | 'smallOutput'
  /** A backlog that expires during the run. */
  | 'shortBacklogTtl'
  /** `min-replicas-to-write` is not 0. */
  | 'minReplicas'
  /** `maxmemory` of a data node is not 0. */
  | 'memoryLimit'
  /** A client uses WAIT. */
  | 'waits'
  /** A client uses MULTI. */
  | 'transactions'
  /** A client uses a command that blocks on keys. */
  | 'blocking'
  /** A client sends multi-key requests. */
  | 'multiKey'
  /** The plan pauses clients: CLIENT PAUSE, FAILOVER, CLUSTER FAILOVER. */
  | 'pauses'
  /** The plan has FAILOVER. */
  | 'handover'
  /** The plan has CLUSTER FAILOVER. */
  | 'clusterHandover'
  /** The plan moves slots. */
  | 'resharding';

export interface MarkRow {
  /** A one-sentence description of the state. */
  readonly means: string;
  readonly room: MarkRoom;
  /** The prerequisites, all of which must be met. If empty, any simulation can reach the coverage point. */
  readonly needs: readonly MarkNeed[];
}

export type MarkName =
  | 'secondReplicationIdUsed'
  | 'partialResyncRefused'
  | 'backlogTooShort'
  | 'replicaAheadOfFork'
  | 'replicationIdFollowed'
  | 'historyTakenFromSnapshot'
  | 'promotedWithoutLink'
  | 'streamCutInsideTransaction'
  | 'snapshotCutInTransfer'
  | 'snapshotShared'
  | 'disklessSyncSent'
  | 'disklessLoadFailed'
  | 'servedWhileSwapping'
  | 'replicaDroppedForOutput'
  | 'replicaTimedOut'
  | 'primaryTimedOut'
  | 'backlogExpired'
  | 'failoverHandedOver'
  | 'failoverGivenUp'
  | 'memoryFull'
  | 'memoryFreed'
  | 'minReplicasRefused'
  | 'readOnlyRefused'
  | 'loadingRefused'
  | 'waitTimedOut'
  | 'blockedClientReleasedByRole'
  | 'writeHeldByPause'
  | 'snapshotFailed'
  | 'misconfRefused'
  | 'replicaEndedByDisk'
  | 'aofTailCut'
  | 'aofTailRefused'
  | 'aofTransactionReverted'
  | 'aofRewrittenUnderLoad'
  | 'aofRewriteFailed'
  | 'aofWritePostponed'
  | 'aofWriteBlocked'
  | 'aofWriteFailed'
  | 'aofSyncFailed'
  | 'aofSyncMended'
  | 'aofSyncFatal'
  | 'sentinelTilt'
  | 'sentinelSdownAlone'
  | 'sentinelOdownRevoked'
  | 'sentinelVoteRefused'
  | 'sentinelVoteRepeated'
  | 'sentinelVoteTooLate'
  | 'sentinelFailoverDelayed'
  | 'sentinelNotElected'
  | 'sentinelNoGoodReplica'
  | 'sentinelPromotionTimedOut'
  | 'sentinelReconfTimedOut'
  | 'sentinelFailoverEndedByTimeout'
  | 'sentinelHelloNewEpoch'
  | 'sentinelHelloStale'
  | 'sentinelConfigAdopted'
  | 'sentinelFailoverOvertaken'
  | 'sentinelConvertedPrimary'
  | 'sentinelFixedReplica'
  | 'sentinelRebootSeen'
  | 'sentinelConfigRewritten'
  | 'sentinelConfigNotSaved'
  | 'clusterPfailWithoutFail'
  | 'clusterFailHeard'
  | 'clusterFailUndone'
  | 'clusterVoteRefusedOldEpoch'
  | 'clusterVoteRefusedTwice'
  | 'clusterVoteRefusedPrimaryUp'
  | 'clusterVoteRefusedTooSoon'
  | 'clusterVoteRefusedStaleSlots'
  | 'clusterElectionLost'
  | 'clusterElectionDelayedByRank'
  | 'clusterDataTooOld'
  | 'clusterEpochCollision'
  | 'clusterStaleClaimCorrected'
  | 'clusterKeysDropped'
  | 'clusterReconfiguredAsReplica'
  | 'clusterReplicaMigrated'
  | 'clusterSubReplicaLeft'
  | 'clusterManualFailoverReady'
  | 'clusterManualFailoverTimedOut'
  | 'clusterMinority'
  | 'clusterRejoinDelayed'
  | 'clusterDownAnswered'
  | 'clusterMovedAnswered'
  | 'clusterAskAnswered'
  | 'clusterTryAgainAnswered'
  | 'clusterBlockedClientRedirected'
  | 'movedFollowed'
  | 'askFollowed';

/** The coverage points, by name. */
export const MARKS: Readonly<Record<MarkName, MarkRow>> = {
  secondReplicationIdUsed: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a replica did a partial resync with the replication ID from before a promotion',
  },
  partialResyncRefused: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a replica requested a partial resync but needed a full sync',
  },
  backlogTooShort: {
    room: 'replication',
    needs: ['replicas'],
    means: "the replication history matched, but the backlog no longer covered the replica's offset",
  },
  replicaAheadOfFork: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a replica requested a partial resync from beyond the point where the histories diverge',
  },
  replicationIdFollowed: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a replica continued the same stream under a new replication ID',
  },
  historyTakenFromSnapshot: {
    room: 'replication',
    needs: ['replicas', 'snapshots'],
    means: 'a restarted node restored its replication ID and offset from its snapshot file',
  },
  promotedWithoutLink: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a replica was promoted while its link to the primary was down',
  },
  streamCutInsideTransaction: {
    room: 'replication',
    needs: ['replicas', 'transactions'],
    means: 'a replication link broke between MULTI and EXEC',
  },
  snapshotCutInTransfer: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a full sync was interrupted before the whole snapshot had arrived',
  },
  snapshotShared: {
    room: 'replication',
    needs: ['replicas', 'disklessOff'],
    means: 'a replica attached to a snapshot already in progress for another replica',
  },
  disklessSyncSent: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a snapshot was sent to replicas by diskless sync',
  },
  disklessLoadFailed: {
    room: 'replication',
    needs: ['replicas', 'disklessLoad'],
    means: 'a diskless snapshot load was interrupted',
  },
  servedWhileSwapping: {
    room: 'replication',
    needs: ['replicas', 'disklessLoad'],
    means: 'a replica served its old data during a diskless load',
  },
  replicaDroppedForOutput: {
    room: 'replication',
    needs: ['replicas', 'smallOutput'],
    means: 'a replica was disconnected for exceeding its output buffer limit',
  },
  replicaTimedOut: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a primary disconnected a replica after repl-timeout',
  },
  primaryTimedOut: {
    room: 'replication',
    needs: ['replicas'],
    means: 'a replica disconnected from its primary after repl-timeout',
  },
  backlogExpired: {
    room: 'replication',
    needs: ['replicas', 'shortBacklogTtl'],
    means: 'a primary without replicas freed its backlog',
  },
  failoverHandedOver: { room: 'replication', needs: ['replicas', 'handover'], means: 'FAILOVER reached the handover' },
  failoverGivenUp: {
    room: 'replication',
    needs: ['replicas', 'handover'],
    means: 'FAILOVER did not complete: it timed out, was aborted or was rejected',
  },
  memoryFull: {
    room: 'server',
    needs: ['memoryLimit'],
    means: 'a server exceeded maxmemory and had no keys that it could evict',
  },
  memoryFreed: {
    room: 'server',
    needs: ['memoryLimit'],
    means: 'a server that was out of memory has free memory again',
  },
  minReplicasRefused: {
    room: 'server',
    needs: ['minReplicas'],
    means: 'a write was rejected because too few replicas were in sync',
  },
  readOnlyRefused: { room: 'server', needs: ['replicas'], means: 'a write to a replica was rejected' },
  loadingRefused: { room: 'server', needs: [], means: 'a command was rejected while the dataset was loading' },
  waitTimedOut: { room: 'server', needs: ['waits'], means: 'WAIT timed out' },
  blockedClientReleasedByRole: {
    room: 'server',
    needs: ['replicas', 'waits'],
    means: 'a blocked client was unblocked because the node became a replica',
  },
  writeHeldByPause: { room: 'server', needs: ['pauses'], means: 'a write was delayed by a client pause' },
  snapshotFailed: { room: 'persistence', needs: ['snapshots'], means: 'a snapshot could not be written' },
  misconfRefused: {
    room: 'persistence',
    needs: ['disk'],
    means: 'a write or a PING was rejected because of a disk error',
  },
  replicaEndedByDisk: {
    room: 'persistence',
    needs: ['replicas', 'disk'],
    means: 'a replica exited rather than apply a write that it could not persist',
  },
  aofTailCut: {
    room: 'persistence',
    needs: ['aof'],
    means: 'the AOF ended in the middle of a command and was truncated',
  },
  aofTailRefused: {
    room: 'persistence',
    needs: ['aof', 'aofWhole'],
    means: 'the AOF ended in the middle of a command and the server refused to start',
  },
  aofTransactionReverted: {
    room: 'persistence',
    needs: ['aof', 'transactions'],
    means: 'the AOF ended between MULTI and EXEC',
  },
  aofRewrittenUnderLoad: {
    room: 'persistence',
    needs: ['aof'],
    means: 'an AOF rewrite finished while writes continued',
  },
  aofRewriteFailed: { room: 'persistence', needs: ['aof'], means: 'an AOF rewrite failed' },
  aofWritePostponed: { room: 'persistence', needs: ['aof'], means: 'an AOF write waited for an fsync in progress' },
  aofWriteBlocked: {
    room: 'persistence',
    needs: ['aof'],
    means: 'an AOF write waited two seconds, then proceeded without waiting for the fsync',
  },
  aofWriteFailed: { room: 'persistence', needs: ['aof'], means: 'an AOF write failed with a disk error' },
  aofSyncFailed: { room: 'persistence', needs: ['aof'], means: 'a background fsync failed' },
  aofSyncMended: {
    room: 'persistence',
    needs: ['aof'],
    means: 'an fsync succeeded after a failed one, so writes are accepted again',
  },
  aofSyncFatal: {
    room: 'persistence',
    needs: ['aofAlways'],
    means: 'the disk failed under appendfsync always and the process exited',
  },
  sentinelTilt: { room: 'sentinel', needs: ['sentinels'], means: 'a sentinel entered TILT mode' },
  sentinelSdownAlone: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a sentinel marked the primary SDOWN and cleared it before a quorum agreed',
  },
  sentinelOdownRevoked: { room: 'sentinel', needs: ['sentinels'], means: "a primary's ODOWN state was cleared" },
  sentinelVoteRefused: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a sentinel was asked for its vote after voting for another candidate',
  },
  sentinelVoteRepeated: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a sentinel was asked again for a vote that it had already granted',
  },
  sentinelVoteTooLate: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a sentinel was asked to vote in an outdated epoch',
  },
  sentinelFailoverDelayed: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a failover was delayed because of a recent attempt',
  },
  sentinelNotElected: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a failover was aborted: the election timed out',
  },
  sentinelNoGoodReplica: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a failover was aborted: no suitable replica',
  },
  sentinelPromotionTimedOut: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a failover was aborted: promotion of the selected replica timed out',
  },
  sentinelReconfTimedOut: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a replica did not switch to the new primary in time',
  },
  sentinelFailoverEndedByTimeout: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a failover timed out before all replicas were reconfigured',
  },
  sentinelHelloNewEpoch: { room: 'sentinel', needs: ['sentinels'], means: 'a hello message carried a higher epoch' },
  sentinelHelloStale: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a hello message carried an older configuration',
  },
  sentinelConfigAdopted: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a sentinel learned of a new primary from a hello message',
  },
  sentinelFailoverOvertaken: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a hello message with a newer configuration arrived during a failover',
  },
  sentinelConvertedPrimary: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a former primary was converted to a replica',
  },
  sentinelFixedReplica: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a replica that replicated from the wrong primary was reconfigured',
  },
  sentinelRebootSeen: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a sentinel detected that an instance had restarted',
  },
  sentinelConfigRewritten: {
    room: 'sentinel',
    needs: ['sentinels'],
    means: 'a sentinel rewrote its configuration file',
  },
  sentinelConfigNotSaved: {
    room: 'sentinel',
    needs: ['sentinels', 'disk'],
    means: 'a sentinel could not save its configuration',
  },
  clusterPfailWithoutFail: {
    room: 'cluster',
    needs: ['cluster'],
    means: 'a node marked another PFAIL and cleared it before a majority agreed',
  },
  clusterFailHeard: { room: 'cluster', needs: ['cluster'], means: 'a node received a FAIL message about another node' },
  clusterFailUndone: {
    room: 'cluster',
    needs: ['cluster'],
    means: 'the FAIL state of a primary that had not been replaced was cleared',
  },
  clusterVoteRefusedOldEpoch: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a vote was denied: the epoch is outdated',
  },
  clusterVoteRefusedTwice: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a vote was denied: already voted in this epoch',
  },
  clusterVoteRefusedPrimaryUp: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a vote was denied: the voter sees the primary as up',
  },
  clusterVoteRefusedTooSoon: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a vote was denied: recently voted for a replica of the same primary',
  },
  clusterVoteRefusedStaleSlots: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a vote was denied: another node owns the slots with a higher epoch',
  },
  clusterElectionLost: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a replica requested votes but did not receive enough',
  },
  clusterElectionDelayedByRank: {
    room: 'cluster',
    needs: ['clusterSiblings'],
    means: 'a replica delayed its election because another replica has more data',
  },
  clusterDataTooOld: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a replica did not start an election: it had been disconnected for too long',
  },
  clusterEpochCollision: {
    room: 'cluster',
    needs: ['cluster'],
    means: 'two primaries had the same config epoch, and one moved to a new one',
  },
  clusterStaleClaimCorrected: {
    room: 'cluster',
    needs: ['cluster'],
    means: 'a node that claimed slots it had lost was sent an update',
  },
  clusterKeysDropped: {
    room: 'cluster',
    needs: ['cluster'],
    means: 'a node deleted the keys of slots that it had lost',
  },
  clusterReconfiguredAsReplica: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a cluster node switched to another primary',
  },
  clusterReplicaMigrated: {
    room: 'cluster',
    needs: ['clusterSiblings'],
    means: 'a replica migrated to a primary that had no replicas',
  },
  clusterSubReplicaLeft: {
    room: 'cluster',
    needs: ['clusterReplicas'],
    means: 'a replica whose primary was demoted switched to the new primary',
  },
  clusterManualFailoverReady: {
    room: 'cluster',
    needs: ['clusterReplicas', 'clusterHandover'],
    means: 'a replica caught up with its paused primary during a manual failover',
  },
  clusterManualFailoverTimedOut: {
    room: 'cluster',
    needs: ['clusterReplicas', 'clusterHandover'],
    means: 'a manual failover timed out',
  },
  clusterMinority: { room: 'cluster', needs: ['cluster'], means: 'a node lost contact with the majority of primaries' },
  clusterRejoinDelayed: {
    room: 'cluster',
    needs: ['cluster'],
    means: 'a primary that rejoined from a minority partition waited before serving again',
  },
  clusterDownAnswered: { room: 'cluster', needs: ['cluster'], means: 'a client received CLUSTERDOWN' },
  clusterMovedAnswered: { room: 'cluster', needs: ['cluster'], means: 'a client received MOVED' },
  clusterAskAnswered: { room: 'cluster', needs: ['cluster', 'resharding'], means: 'a client received ASK' },
  clusterTryAgainAnswered: {
    room: 'cluster',
    needs: ['cluster', 'resharding', 'multiKey'],
    means: 'a client received TRYAGAIN',
  },
  clusterBlockedClientRedirected: {
    room: 'cluster',
    needs: ['cluster', 'blocking'],
    means: 'a client blocked on a key was redirected to another node',
  },
  movedFollowed: { room: 'client', needs: ['cluster'], means: 'a cluster client followed a MOVED redirection' },
  askFollowed: {
    room: 'client',
    needs: ['cluster', 'resharding'],
    means: 'a cluster client followed an ASK redirection',
  },
};

/** Reports that a coverage point was reached. */
export const mark = (host: { note(note: MarkNote): void }, name: MarkName): void => {
  host.note({ kind: 'mark', name });
};
