/** Why a stall had to be so, and why a run is not as its scenario expects, in English. */

export const EXCUSES = {
  'stall.none': 'no stall',
  'stall.unproven': '{check}: {detail}, and nothing proves that it had to be so',
  'stall.excused': '{detail}; excused: {why}',
  'stall.nobodyReplaces': '{why}; without sentinels nobody replaces it',
  'stall.follows': '{node} follows {primary}: {why}',
  'stall.waitsFor': '{node} waits for {primary}: {why}',
  'stall.failedSync':
    'the last sync of {node} failed: it refuses writes until one succeeds, and makes none while nothing is written',
  'stall.clockBack':
    'the clock of {node} went back by {seconds} s at {at} s: what it waits for since before is not over',
  'stall.newerSnapshots':
    '{node} is {version} and cannot read the snapshots of its primary {primary}, which is {newer}',
  'stall.replicaOf': 'a replica of {primary}',
  'stall.aPrimary': 'a primary',
  'stall.asConfigured':
    "{node} is {role}, as its configuration makes it at each start; roles were last set by '{entry}' at {at} s, and nobody but a human sets them here",
  'stall.asLeft':
    "{node} is {role}, as a human left it; roles were last set by '{entry}' at {at} s, and nobody but a human sets them here",
  'stall.fewPrimaries':
    '{left} of {all,} {all|primary|primaries} with slots {left|is|are} left, and {needed} must agree: {why}',
  'stall.slotsOf': 'nobody has the slots of {node}: {why}',
  'stall.noFailover': '{node} may not be elected: cluster-replica-no-failover is yes',
  'stall.oldData': '{node} was started when its primary was gone already: its data are too old to be elected',
  'stall.unclaimed':
    'no node claims slot {slot}: {node} was told to give it to {taker}, which had lost it to a newer epoch by then; redis-cli --cluster fix is needed',
  'stall.importing':
    '{node} still imports slot {slot}, so it ignores that {owner} owns the slot now; redis-cli --cluster fix is needed',
  'stall.outdatedWin':
    '{node} took over with the votes of the outdated epoch {epoch}, so the other nodes keep the slots with {owner}: {why}',
  'stall.dividedEpoch':
    '{first} holds {firstPrimary} to be the primary of {name} and {second} holds {secondPrimary}, both with configuration epoch {epoch}: a hello changes neither mind',
  'stall.isReplica': '{node} is a replica, though the sentinels hold it to be the primary',
  'stall.fewSentinels':
    '{left} of {all,} {all|sentinel|sentinels} {left|is|are} left, and {needed} {needed|is|are} needed: {why}',
  'stall.tilt': '{node} is in TILT',
  'stall.noReplica': 'it has no replica',
  'stall.noneEligible': 'no replica can be promoted: {why}',
  'stall.outOfMemory': 'the data of {node} take more than maxmemory, and it may evict none of them: it refuses writes',
  'stall.notDemoted':
    'the memory of {node} is full: before Redis 7.4 and Valkey 8 it then refuses to become a replica, since sentinels ask by MULTI',
  'stall.triedBefore':
    'sentinels have tried a failover at {at} s, and begin no other for {seconds} s, twice the failover-timeout',
  'stall.full':
    'the memory of {node} is full: before Redis 7.4 and Valkey 8 it then refuses to be promoted, since sentinels ask by MULTI',
  'stall.priorityZero': '{node} has replica-priority 0',
  'stall.staleReplica':
    '{node} had lost its link at {at} s, too long before the sentinels lost the primary: its data are too old',
  'stall.unknownAddress': 'no sentinel knows {node} at its present address {address}',
  'stall.leftAlone': '{node} follows {primary}, and sentinels leave that as it is for failover-timeout, {seconds} s',
  'stall.minReplicas': '{node} takes no writes with fewer than {needed} {needed|replica|replicas}: {why}',
  'stall.nobodyThere': 'nobody is at {place}, where the sentinels hold the primary of {name} to be',
  'dead.byHand': '{node} was stopped by hand, and nobody started it again',
  'dead.noRestart': "{node} is dead, and its restart policy is 'no'",
  'dead.withMachine': "{node} went with its machine, and its restart policy is 'on-failure'",
  'dead.endedWell': "{node} ended with status 0, and its restart policy is 'on-failure'",
  'dead.usedUp':
    '{node} ended again, and had been started again {count,} {count|time|times}, as often as its restart policy allows',
  'dead.endsItself': '{node} ends itself with status {status} whenever it is started: {why}',
  'dead.newerSnapshot': 'a newer server has made its snapshot, which {version} cannot read',
  'dead.truncated': 'aof-load-truncated is no, and its append-only file ends inside a command',
  'dead.rotted': 'a bit of its files had flipped',
  'dead.tore': 'a power loss had torn its files',
  'dead.lied': 'its disk had lied about syncs',
  'dead.failedSync': 'a sync of its disk had failed',
} as const;

export const FAILURES = {
  'failure.unexpected': '{check}: {verdict}, expected {expected} ({detail})',
  'failure.violated': '{check}: violated ({detail})',
  'failure.unserved':
    '{check}: violated ({detail}. If that is to be seen, say "{check}": "violated" in expects.verdicts)',
  'failure.fatesUnknown': '{detail}; so what became of the {count,} acknowledged {count|write|writes} is unknown',
  'failure.because': '{detail}: {why}',
  'failure.bound': '{what}: {value,}, expected {min,} to {max,}',
  'failure.any': 'any',
  'failure.primary': 'the primary at the end: {found}, expected {expected}',
  'failure.nobody': 'nobody',
  'failure.follows': '{node} follows {found} at the end, expected {expected}',
  'failure.clientOutage': '{client} had no answer for {value,} ms, expected {min,} to {max,}',
  'failure.clientErrors': '{client} got {error} {value,} {value|time|times}, expected {min,} to {max,}',
  'failure.logged': "lines with '{text}' in the logs: {value,}, expected {min,} to {max,}",
  'failure.orderNever': 'expected in order: {event} never came',
  'failure.orderMissing': 'expected in order: {event} did not come after {before}, which came at {beforeMs,} ms',
  'failure.orderEarly': 'expected in order: {event} came too early, at {atMs,} ms; {before} came at {beforeMs,} ms',
  'failure.ofSeed': 'seed {seed}: {failure}',
  'failure.property': '{check}: {wrong}',
  'failure.notExercised': "plan entry '{entry}' was not exercised: {outcome}",
  'failure.notDone': "plan entry '{entry}' was not done: {why}",
  'failure.refused': "plan entry '{entry}' came to nothing: {node} answered: {outcome}",
  'failure.noFailover':
    "plan entry 'kill' tested no failover: the restart policy of {node} had it back before anybody missed it. Use 'power' or 'pause', or say \"failovers\": {bound} in expects if that is to be seen",
  'untested.part': 'NOT TESTED: {what}',
  'untested.all': 'NOTHING WAS TESTED: {what}',
  'verdict.holds': 'holds',
  'verdict.violated': 'violated',
  'verdict.unknown': 'unknown',
  'verdict.not exercised': 'not exercised',
  'verdict.not observable': 'not observable',
  'failover.reusedVotes':
    '{replica} held no new election: it reused the votes of epoch {epoch}, as Redis does within two node timeouts of an election',
  'failover.steppedDown': 'that epoch was outdated, so {replica} stepped down at {at} and {primary} kept the slots',
} as const;
