/**
 * The English messages for lost writes: how a write was lost, what happened to it on each node that had it, and which
 * Redis behaviour permits the loss.
 */

export const LOSS_CAUSES = {
  'cause.died': 'not yet replicated when its primary went down',
  'cause.diedBack': 'held only by a primary that went down, reloaded it, and discarded it on becoming a replica',
  'cause.succeeded': 'held only by an old pod that a new one replaced',
  'cause.diedAlone': 'missing from what the only server loaded when it restarted',
  'cause.isolated': 'accepted by a primary that later became a replica, and discarded in its full sync',
  'cause.notChosen': 'held by replicas that were not promoted',
  'cause.restartedWithout': 'replicated, but lost by a replica that restarted without it and was then promoted',
  'cause.allDied': 'held only by servers that went down',
  'cause.onlyOnReplicas': 'lost by its primary, and is left only on replicas that have not resynced',
  'cause.notServing': 'stranded on a node other than the current primary',
  'cause.discarded': 'replicated, then discarded: the replicas resynced from a primary that did not have it',
  'cause.replaced': 'not yet replicated when its primary was replaced; discarded when the old primary rejoined',
  'cause.diedReplaced': 'not yet replicated when its primary went down and was replaced',
  'cause.diedRejoined':
    'not yet replicated when its primary went down and was replaced; discarded when the old primary rejoined',
  'cause.notOnSuccessor': 'replicated, but not to the replica that was promoted; discarded in a full sync',
  'cause.acceptedAfter': 'accepted by a primary that had already been replaced, and discarded when it rejoined',
  'cause.acceptedAfterDied': 'accepted by a primary that had already been replaced and then went down',
  'cause.migrated': 'migrated, then {cause}',
  'cause.imported': 'held by a node that is importing the slot but does not own it',
  'cause.overwritten': 'overwritten by a MIGRATE with REPLACE',
  'cause.slotTaken': 'deleted when its node learned that the slot has a newer owner',
  'cause.reset': 'missing on the current primary, and erased from a replica by CLUSTER RESET',
  'cause.leftOut': 'skipped by a replica that was out of memory and now serves clients',
  'cause.emptied': 'replicated, then flushed by a replica for a snapshot that it never loaded',
  'cause.snapshotNotRead': 'in a snapshot that was ignored when the server restarted with appendonly yes',
  'cause.evicted': 'evicted because its primary was out of memory',
  'cause.removed': 'removed by {command}, sent by the plan',
  'cause.ended': '{cause}; {end}',
  'cause.unexplained': 'lost from a node without explanation',
  'cause.neverExecuted': 'acknowledged, but never executed by a primary, as happens on a writable replica',
  'cause.unseen': 'missing from the final read; the cause cannot be observed from outside',
  'doubt.positions': '{check} was violated: the offsets that the nodes reported cannot explain the loss',
  'doubt.promotions': '{check} was violated: the replacement of its primary cannot explain the loss',
  'doubt.acceptance': '{check} was violated: the write should not have been accepted',
  'doubt.waits': '{check} was violated: WAIT should not have acknowledged the write',
} as const;

export const LOSS_STEPS = {
  'step.power': 'its machine lost power',
  'step.kill': 'it was killed',
  'step.exit': 'its process exited',
  'step.killedFor': 'it was killed because {why}',
  'step.terminatedFor': 'it was terminated because {why}',
  'step.containerReplaced': '{end}, and its container was replaced',
  'step.powerAfter': '{end}, and its machine then lost power',
  'step.snapshotHeld': '{end}; its snapshot contained the write',
  'step.aofHeld': '{end}; its AOF contained the write',
  'step.historyReplaced': 'its data was replaced ({reason})',
  'step.emptied': 'it flushed its data for a snapshot that it never loaded',
  'step.laterDiscarded': 'its data, which by then included the write, was replaced (full sync)',
  'step.promoted': 'promoted at offset {at}; the write ends at {end}',
  'step.promotedApart': 'promoted with the data of another replication history',
  'step.promotedBefore': 'promoted before {node} accepted the write',
  'step.slotDropped': '{node} deleted the keys in the slot',
  'step.reset': 'it executed CLUSTER RESET',
  'step.moved': '{node} migrated the key to {taker}',
  'step.movedNowhere': 'MIGRATE deleted the key, but no node had received it',
  'step.restored': 'a RESTORE overwrote the value',
  'step.migrationForgotten': 'still holds it, but the promoted replica does not know that the slot was being migrated',
  'step.stillHeld': 'it still has the write',
  'step.followsWithout': 'it has the write, but replicates from the current primary, which does not',
  'step.leftOut': 'it was out of memory when its primary sent the write',
  'step.evicted': '{node} evicted the key',
  'step.evictedOwn': 'it had evicted the key while it was a replica',
  'step.removed': 'it executed {command}',
  'step.noEvent': 'the write disappeared from it with no event to explain why',
} as const;

export const LOSS_RULES = {
  'rule.memoryOnly': 'without an AOF, whatever is in no snapshot is lost with the process',
  'rule.aofNotRead':
    'a server whose AOF was enabled only at runtime restarts from its snapshot, which did not contain the write',
  'rule.snapshotNotRead': 'a server that starts with appendonly yes loads only its AOF, and ignores the snapshot',
  'rule.aofOfOtherVersion':
    "Redis 6.2 and later versions do not read each other's AOF, and the server restarted as the other kind",
  'rule.volumeShared': 'the new pod read the shared volume while this server was running and had not saved the write',
  'rule.notStarted': 'the write is on the disk of a server that stays down',
  'rule.everysecPower':
    'with appendfsync everysec, the writes of the last second or two are not on disk yet, and more on a slow disk',
  'rule.everysecKill':
    'with appendfsync everysec, writes stay in memory for two to three seconds while an fsync is in progress',
  'rule.writeFailed': 'a server acknowledges the write whose disk write fails, and rejects only later ones (MISCONF)',
  'rule.noSync': 'with appendfsync no, the kernel flushes on its own schedule, after 30 to 35 seconds',
  'rule.syncSuspended': 'with no-appendfsync-on-rewrite, there is no fsync while a child process is writing',
  'rule.aofStopped':
    'the AOF was stopped, by CONFIG SET or until its rewrite after a full sync, so the disk still had the old file',
  'rule.saveUndone':
    'the power loss brought back the older file: the directory had not been synced since the new one was renamed',
  'rule.openTransaction': 'an earlier start had left the AOF inside a transaction, so this one discarded what followed',
  'rule.diskLied': 'the disk reported an fsync that it did not perform',
  'rule.syncFailed': 'the kernel drops the pages of a failed fsync, and no later fsync covers them',
  'rule.diskDamaged': 'the disk corrupted the file',
  'rule.removedByScript': "the server's start script removed the file that had the data",
  'rule.containerReplaced': 'a data directory that is not on a volume is lost with its container',
  'rule.resynchronised': "in a full sync, a replica replaces its own data with its primary's",
  'rule.emptied':
    'a replica that loads a snapshot as it arrives, or cannot save or read the file, has already flushed its own data',
  'rule.notServing': 'clients are sent to another primary, which lacks the data',
  'rule.notResynchronised': 'only a replica has the data, and the current primary does not',
  'rule.asynchronous': 'replication is asynchronous, so a replica is promoted with whatever it has received',
  'rule.notTold': 'a replaced primary keeps accepting writes until a sentinel reaches it and converts it to a replica',
  'rule.minority':
    'a replaced primary keeps accepting writes until it learns of the failover, or cannot reach the majority for a node timeout',
  'rule.migrated':
    "MIGRATE deletes a key once the destination has acknowledged it, without waiting for the destination's replicas",
  'rule.overwritten':
    "MIGRATE with REPLACE overwrites the destination's value, as requested by the client that moves the slot",
  'rule.slotTaken': "a node that learns of a slot's newer owner deletes its own keys in that slot",
  'rule.reset': "CLUSTER RESET erases a replica's data",
  'rule.moveForgotten':
    'a slot migration moved the keys, but clients are not redirected to them, as when Redis 7.0 promotes a replica during a migration',
  'rule.leftOut':
    "with replica-ignore-maxmemory no, a replica that is out of memory rejects its primary's writes but counts them as applied",
  'rule.evicted':
    'a primary that is out of memory evicts keys by its maxmemory-policy, and its replicas delete them too',
  'rule.evictedOwn':
    'with replica-ignore-maxmemory no, a replica that is out of memory evicts keys that its primary still has',
  'rule.commanded': 'a command that deletes or overwrites data is replicated and persisted like any other write',
  'rule.replacedWhileDown': 'a primary that is down can be replaced by a replica that lacks its last writes',
} as const;

/** The code of a reason why a server may legitimately lose a write, such as asynchronous replication. */
export type LossRule = keyof typeof LOSS_RULES;
