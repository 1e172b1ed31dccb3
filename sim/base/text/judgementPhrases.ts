/**
 * The English messages that explain why unavailability was unavoidable, and why a run did not meet its expectations.
 */

export const EXCUSES = {
  'stall.none': 'no unavailability at the end',
  'stall.unproven': '{check}: {detail}, and nothing shows that this was unavoidable',
  'stall.noRecovery': 'the deployment does not recover as it should: {detail}',
  'stall.excused': '{detail}; expected unavailability: {why}',
  'stall.nobodyReplaces': '{why}; there are no sentinels to replace it',
  'stall.follows': '{node} replicates from {primary}: {why}',
  'stall.waitsFor': '{node} is waiting for {primary}: {why}',
  'stall.failedSync':
    'the last fsync on {node} failed: it rejects writes until one succeeds, but does not fsync while nothing is written',
  'stall.clockBack':
    'the clock of {node} jumped back by {seconds} s at {at} s: timers started before the jump have not expired yet',
  'stall.newerSnapshots':
    '{node} cannot read snapshots from its primary {primary} (declared versions: {version} and {newer})',
  'stall.replicaOf': 'a replica of {primary}',
  'stall.aPrimary': 'a primary',
  'stall.asConfigured':
    "{node} is {role}, as set by its configuration at every start; roles were last set by '{entry}' at {at} s, and in this deployment they only change manually",
  'stall.asLeft':
    "{node} is {role}, as set by an operator; roles were last set by '{entry}' at {at} s, and in this deployment they only change manually",
  'stall.fewPrimaries':
    '{left} of {all,} {all|primary|primaries} with slots {left|is|are} left, but {needed} must agree: {why}',
  'stall.slotsOf': 'no node serves the slots of {node}: {why}',
  'stall.noFailover': '{node} cannot be elected: cluster-replica-no-failover is yes',
  'stall.oldData':
    '{node} has not synced with its primary since it started, so it cannot be elected (cluster-replica-validity-factor)',
  'stall.removedOwner': '{node} took over slots while an operator was removing it from the cluster',
  'stall.unclaimed':
    'no node claims slot {slot}: {node} was told to assign it to {taker}, which had already lost it to a newer epoch; redis-cli --cluster fix is needed',
  'stall.importing':
    '{node} is still importing slot {slot}, so it ignores the new owner {owner}; redis-cli --cluster fix is needed',
  'stall.outdatedWin':
    '{node} took over with votes from the outdated epoch {epoch}, so the other nodes still assign the slots to {owner}: {why}',
  'stall.dividedEpoch':
    '{first} sees {firstPrimary} as the primary of {name} and {second} sees {secondPrimary}, both with config epoch {epoch}: hello messages cannot resolve the tie',
  'stall.pointed': 'since the change of DNS at {at} s, clients connect to {node}, which is a replica',
  'stall.withoutSlots': '{node} replicates from {primary}, which has no slots and so is not replaced: {why}',
  'stall.resetAsLeader':
    'SENTINEL RESET interrupted the failover that {node} was leading, so it keeps the old primary {primary} under the new epoch',
  'stall.misled':
    'the name {node} led to {other} for a while, and a sentinel keeps an address for as long as it answers',
  'stall.slowSave': 'a step has left rdb-key-save-delay at {micros} on {node}, which slows down its snapshots',
  'stall.backlogOverLimit':
    '{node} has missed more than the client-output-buffer-limit of {primary}, so {version} closes every partial resync',
  'stall.forcedSlot':
    'a step assigned slot {slot} with CLUSTER SETSLOT and without a migration, and the nodes need not agree on such a slot',
  'stall.leftMigrating': 'the move of slots that began at {at} s failed, and left a slot open',
  'stall.failedSave':
    'a disk fault made a save fail on {node}, which rejects writes until one succeeds (stop-writes-on-bgsave-error)',
  'stall.isReplica': '{node} is a replica, but the sentinels report it as the primary',
  'stall.fewSentinels':
    '{left} of {all,} {all|sentinel|sentinels} can vote, but {needed} {needed|is|are} required: {why}',
  'stall.tilt': '{node} is in TILT mode',
  'stall.noReplica': 'it has no replica',
  'stall.noneEligible': 'no replica can be promoted: {why}',
  'stall.outOfMemory': '{node} exceeds maxmemory and cannot evict any keys, so it rejects writes',
  'stall.notDemoted':
    '{node} is out of memory: before Redis 7.4 and Valkey 8 it then refuses to become a replica, because sentinels send the command inside MULTI',
  'stall.triedBefore':
    'the sentinels attempted a failover at {at} s and will not retry for {seconds} s, twice the failover-timeout',
  'stall.full':
    '{node} is out of memory: before Redis 7.4 and Valkey 8 it then refuses to be promoted, because sentinels send the command inside MULTI',
  'stall.priorityZero': '{node} has replica-priority 0',
  'stall.staleReplica':
    '{node} lost its replication link at {at} s, too long before the sentinels lost the primary: its data is too old',
  'stall.unknownAddress': 'no sentinel lists {node} ({address}) as a replica',
  'stall.leftAlone':
    '{node} replicates from {primary}, and the sentinels wait for failover-timeout ({seconds} s) before reconfiguring it',
  'stall.minReplicas': '{node} rejects writes with fewer than {needed} {needed|replica|replicas}: {why}',
  'stall.nobodyThere': 'there is no node at {place}, which the sentinels report as the primary of {name}',
  defect: 'this is a known defect ({issue}): {what}',
  'defect.relativeExpiry':
    'a time to live is replicated as a duration, so the key expires later on a replica that gets it late',
  'defect.renameNotSynced':
    'the directory is not synced after a save, so a power loss can bring back the previous file',
  'defect.nodesFileTorn':
    'nodes.conf is overwritten in place, so after a full disk a node can reject it and never start again',
  'defect.openTransaction':
    'an AOF that is cut off inside a transaction stays inside it, so the next start discards all later writes',
  'defect.lostSlotKept':
    'a primary deletes the keys of a slot that it has lost, but its replicas and its AOF keep them',
  'defect.entriesRead': 'XREADGROUP does not replicate the entries-read counter of the group',
  'defect.migrationForgotten': 'replicas are not told of a slot migration, so a failover interrupts it',
  'defect.votesReused': 'a node that becomes a replica again keeps the votes of its last election',
  'defect.oldAddress':
    'a replica that hears of its primary\u2019s new address from other nodes keeps connecting to the old one',
  'defect.missedEpoch': 'a replica that has missed its primary\u2019s last epoch is denied every vote',
  defectUnreported: 'no upstream report',
  'defect.dividedEpoch': 'a leader that hears of a newer failover can finish its own under that epoch',
  'defect.failoverNeverEnds': 'a sentinel never ends a failover while the replica that it has promoted is down',
  'stall.failingOver': '{node} is still in the failover that promoted it',
  'stall.denied': '{node} is denied its votes for an outdated epoch',
  'stall.tooOld':
    'the data of {node} became too old for an election before it could win one (cluster-replica-validity-factor)',
  'stall.oldAddress': '{node} still connects to {place}, where its primary no longer is',
  'stall.leaderForgot':
    '{sentinel} won an election but had no replica to promote, because SENTINEL RESET had made it forget them',
  'stall.forgotten': '{sentinel} has not heard of {node} since SENTINEL RESET',
  'dead.byHand': '{node} was stopped manually and never restarted',
  'dead.noRestart': "{node} is down, and its restart policy is 'no'",
  // This message appears only in reports from earlier versions.
  'dead.withMachine': "{node} went down with its machine, and its restart policy is 'on-failure'",
  'dead.endedWell': "{node} exited with status 0, and its restart policy is 'on-failure'",
  'dead.stranded': '{node} is down, but its container keeps running, so its restart policy does not act',
  'dead.wrapperSucceeded':
    "{node} is down, its start script exited with status 0, and its restart policy is 'on-failure'",
  'dead.usedUp': '{node} exited again after {count,} {count|restart|restarts}, the limit of its restart policy',
  'dead.endsItself': '{node} exits with status {status} on every start: {why}',
  'dead.newerSnapshot': 'its snapshot was written by a newer version, and {version} cannot read it',
  'dead.truncated': 'aof-load-truncated is no, and its AOF ends in the middle of a command',
  'dead.rotted': 'a flipped bit corrupted its files',
  'dead.tore': 'a power loss left torn writes in its files',
  'dead.lied': 'its disk ignored fsync',
  'dead.failedSync': 'an fsync on its disk failed',
} as const;

export const FAILURES = {
  'failure.unexpected': '{check}: {verdict}, expected {expected} ({detail})',
  'failure.violated': '{check}: violated ({detail})',
  'failure.unserved':
    '{check}: violated ({detail}. If this is intended, set "{check}": "violated" in expects.verdicts)',
  'failure.unlessIntended': '{detail}. If this is intended, set "{check}": "violated" in expects.verdicts',
  'failure.plain': '{sentence}',
  'failure.fatesUnknown': '{detail}; so the {count,} acknowledged {count|write|writes} could not be verified',
  'failure.because': '{detail}: {why}',
  'failure.bound': '{what}: {value,}, expected {min,} to {max,}',
  'failure.any': 'any',
  'failure.primary': 'primary at the end: {found}, expected {expected}',
  'failure.nobody': 'nobody',
  'failure.follows': '{node} replicates from {found} at the end, expected {expected}',
  'failure.clientOutage': '{client} got no reply for {value,} ms, expected {min,} to {max,}',
  'failure.clientErrors': '{client} got {error} {value,} {value|time|times}, expected {min,} to {max,}',
  'failure.logged': "log lines containing '{text}': {value,}, expected {min,} to {max,}",
  'failure.orderNever': 'expected order: {event} never occurred',
  'failure.orderMissing': 'expected order: {event} did not occur after {before}, which occurred at {beforeMs,} ms',
  'failure.orderEarly':
    'expected order: {event} occurred too early, at {atMs,} ms; {before} occurred at {beforeMs,} ms',
  'failure.ofSeed': 'seed {seed}: {failure}',
  'failure.property': '{check}: {wrong}',
  'failure.notExercised': "plan step '{entry}' was not exercised: {outcome}",
  'failure.noTarget': 'its target matched nothing. If this is intended, set "mayMiss": true on the step',
  'failure.interrupted': `plan step '{entry}' on {node} did not finish ({outcome}). If another step is meant to interrupt it, set "mayMiss": true on it`,
  'failure.notDone': "plan step '{entry}' was not completed: {why}",
  'failure.refused': "plan step '{entry}' failed: {node} replied: {outcome}",
  'failure.noFailover':
    "plan step 'kill' caused no failover: the restart policy restarted {node} before it was detected as down. Use 'power' or 'pause', or set \"failovers\": {bound} in expects if this is intended",
  'untested.part': 'NOT TESTED: {what}',
  'untested.all': 'NOTHING WAS TESTED: {what}',
  'verdict.holds': 'holds',
  'verdict.violated': 'violated',
  'verdict.unknown': 'unknown',
  'verdict.not exercised': 'not exercised',
  'verdict.not observable': 'not observable',
  'failover.reusedVotes':
    '{replica} did not hold a new election: it reused the votes from epoch {epoch}, as Redis does within two node timeouts of an election',
  'failover.steppedDown': 'that epoch was outdated, so {replica} stepped down at {at} and {primary} kept the slots',
} as const;
