/** Why writes were lost, in English: the class of a loss, what became of each copy, and the rule that permits it. */

export const LOSS_CAUSES = {
  'cause.died': 'not yet replicated when its primary died',
  'cause.diedBack': 'not yet replicated when its primary died; discarded when that came back as a replica',
  'cause.diedAlone': 'not on the disk of the only server when that started again',
  'cause.isolated': 'accepted by an isolated primary and discarded at resynchronisation',
  'cause.notChosen': 'held by replicas that were not the ones to serve',
  'cause.notServing': 'held by a node that does not serve',
  'cause.discarded': 'replicated, then discarded: the replicas resynchronised with a primary that did not have it',
  'cause.replaced': 'not yet replicated when its primary was replaced; discarded when that rejoined',
  'cause.diedReplaced': 'not yet replicated when its primary died and was replaced',
  'cause.diedRejoined': 'not yet replicated when its primary died and was replaced; discarded when that rejoined',
  'cause.acceptedAfter': 'accepted by a primary that had been replaced already, discarded when it rejoined',
  'cause.acceptedAfterDied': 'accepted by a primary that had been replaced already, and that then died',
  'cause.migrated': 'migrated, then {cause}',
  'cause.imported': 'held by the node that imports the slot and does not own it',
  'cause.overwritten': 'overwritten by a MIGRATE with REPLACE',
  'cause.slotTaken': 'deleted by its holder, which heard of a newer owner of the slot',
  'cause.leftOut': 'left out by a replica whose memory was full, and that serves now',
  'cause.emptied': 'replicated, then removed by a replica for a snapshot that it never got whole',
  'cause.evicted': 'evicted, because the memory of its primary was full',
  'cause.removed': 'removed by {command}, which the plan sent',
  'cause.ended': '{cause}; {end}',
  'cause.unexplained': 'a copy disappeared without an explanation',
  'cause.neverExecuted': 'acknowledged without being executed',
  'cause.unseen': 'not in the final read; why is not to be seen from outside',
  'doubt.positions': '{check} was violated: what nodes said to hold explains nothing',
  'doubt.promotions': '{check} was violated: that its primary was replaced explains nothing',
  'doubt.acceptance': '{check} was violated: the write should not have been accepted',
  'doubt.waits': '{check} was violated: WAIT had acknowledged it without reason',
} as const;

export const LOSS_STEPS = {
  'step.power': 'its machine lost power',
  'step.kill': 'it was killed',
  'step.exit': 'its process ended',
  'step.killedFor': 'it was killed because {why}',
  'step.terminatedFor': 'it was terminated because {why}',
  'step.containerReplaced': '{end}, and its container was replaced',
  'step.powerAfter': '{end}, and its machine then lost power',
  'step.snapshotHeld': '{end}; its snapshot held the write',
  'step.aofHeld': '{end}; its append-only file held the write',
  'step.historyReplaced': 'its data were replaced ({reason})',
  'step.emptied': 'it removed its data for a snapshot that never came whole',
  'step.laterDiscarded': 'its data, and the write by then, were replaced (full-sync)',
  'step.promoted': 'promoted at offset {at}; the write ends at {end}',
  'step.promotedBefore': 'had been promoted before {node} accepted the write',
  'step.slotDropped': '{node} deleted the keys of the slot',
  'step.moved': '{node} gave the key to {taker}',
  'step.movedNowhere': 'MIGRATE deleted the key, and no node had taken it',
  'step.restored': 'a RESTORE put another value in its place',
  'step.stillHeld': 'it still holds the write',
  'step.followsWithout': 'it holds the write, and follows the serving primary, which does not',
  'step.leftOut': 'it had no memory for the write when its primary sent it',
  'step.evicted': '{node} deleted the key to make room',
  'step.evictedOwn': 'it had deleted the key to make room, as a replica',
  'step.removed': 'it executed {command}',
  'step.noEvent': 'it held the write, and then did not, without an event',
} as const;

export const LOSS_RULES = {
  'rule.memoryOnly': 'memory is gone with its process, and no snapshot on its disk held the write',
  'rule.aofNotRead':
    'appendonly was switched on in memory alone: the next start reads the snapshot, and that did not hold the write',
  'rule.notStarted': 'its disk held the write, but it does not run again',
  'rule.everysecPower':
    'appendfsync everysec: what was written since the last sync began is not on the disk yet, normally a second or two, longer behind a slow disk',
  'rule.everysecKill':
    'appendfsync everysec: while a sync runs the write itself waits in memory, for two to three seconds',
  'rule.writeFailed':
    'the disk refused a write: it was acknowledged, the next ones were not (MISCONF), and it waited in memory',
  'rule.noSync': 'appendfsync no: the kernel writes back in its own time, within 30 seconds',
  'rule.syncSuspended': 'no-appendfsync-on-rewrite: nothing is synced while a child writes',
  'rule.aofStopped':
    'after a full synchronisation the append-only file is made anew; until that is done the disk has the old one',
  'rule.diskLied': 'the disk had reported a sync that it did not make',
  'rule.syncFailed': 'a sync had failed: the kernel gave those pages up, and no later sync covers them',
  'rule.diskDamaged': 'the disk damaged the file',
  'rule.containerReplaced': 'its data directory was on no volume: it went with its container',
  'rule.resynchronised': "a replica gives up its own data for its primary's at a full resynchronisation",
  'rule.emptied':
    'a replica that loads a snapshot as it arrives, or cannot keep its file, has removed its own data by then',
  'rule.notServing': 'another node serves: clients are not sent here',
  'rule.notResynchronised': 'it has not resynchronised with the serving primary yet',
  'rule.asynchronous': 'replication is asynchronous: a replica is promoted with what it has',
  'rule.notTold':
    'a primary that was replaced goes on accepting writes until a sentinel reaches it and makes it a replica',
  'rule.minority':
    'a primary that was replaced goes on accepting writes until it hears of that, or has missed the majority for a node timeout',
  'rule.migrated':
    "MIGRATE deletes a key when the other node has acknowledged it, and that node's replicas are not waited for",
  'rule.overwritten':
    'MIGRATE with REPLACE puts what it brings over what the node has: whoever moves the slot has asked for that',
  'rule.slotTaken': 'a node that hears of a newer owner of a slot deletes the keys that it has there',
  'rule.moveForgotten':
    'who is promoted in the middle of a move knows nothing of it (Redis 7.0): the keys stay with the node that imported them, and clients are not sent there',
  'rule.leftOut':
    'replica-ignore-maxmemory no: a replica whose memory is full refuses what its primary writes, and counts it as applied',
  'rule.evicted': 'maxmemory-policy: a primary whose memory is full deletes keys, and its replicas follow',
  'rule.evictedOwn': 'replica-ignore-maxmemory no: a replica whose memory is full deletes keys that its primary has',
  'rule.commanded': 'a command that deletes or overwrites data is replicated and persisted like any other write',
  'rule.replacedWhileDown': 'a primary that is down can be replaced by a replica that lacks its last writes',
} as const;

/** A rule that permits a copy to disappear. */
export type LossRule = keyof typeof LOSS_RULES;
