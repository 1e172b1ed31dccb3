/**
 * The descriptions that releases 7248f32 and fa176cb had for the built-in scenarios. They are part of the digest in the state of a search.
 *
 * Invariant: nothing here changes. A new scenario needs no entry.
 */
export const RELEASED_TEACHES: Readonly<Record<string, string>> = {
  'replication/primary-power-loss':
    'Replication is asynchronous: the writes that a dying primary had not yet sent are lost, and only a human promotes.',
  'replication/primary-isolated':
    'An isolated primary goes on accepting writes; once it is made a replica of the promoted one, they are discarded.',
  'replication/min-replicas':
    'With min-replicas-to-write 1 an isolated primary stops by itself: the loss is min-replicas-max-lag and a second or two.',
  'replication/wait-and-still-lost':
    'WAIT 1 says that some replica has the write, not that the one to be promoted has it: it is lost all the same.',
  'replication/primary-killed':
    'A primary without persistence that restarts before a promotion empties its replicas: everything is lost.',
  'replication/primary-paused':
    'A primary that stands still is an outage, not a loss: what waited in its kernel is executed afterwards.',
  'replication/manual-failover':
    'FAILOVER hands the role over without losing a write: it waits for a replica to catch up while writes are paused.',
  'replication/link-cut':
    'A replica cut off beyond repl-timeout resumes the same stream: same ID, smaller offset, only the missing bytes are sent.',
  'replication/promotion-keeps-partial-sync':
    'A promotion changes the replication ID and keeps the old one as the second: the other replica resumes without a snapshot.',
  'replication/chained-subtree':
    'Replicas of a promoted replica follow it into its new history: a whole subtree keeps its data and its place.',
  'replication/slow-replica-dropped':
    'A replica too slow for its output buffer is dropped; having missed more than the backlog holds, it starts from a snapshot.',
  'replication/slow-replica-resumes':
    'The same slow replica, and a backlog larger than what it missed: dropped as well, it goes on where it stopped.',
  'replication/stale-replica-reads':
    'A replica behind a slow link serves old data without a word: reads are as stale as the link is slow.',
  'replication/replica-power-loss':
    'Losing a replica loses nothing: the primary goes on, and the replica is filled again when it returns.',
  'replication/one-node-is-linearizable':
    'One node alone is linearizable, whatever clients ask of it: timeouts make outcomes unknown, not wrong.',
  'replication/not-linearizable-reads':
    'With reads from a replica nothing is lost, and yet no order explains what clients saw; two servers, and time runs backwards.',
  'persistence/power-loss-snapshots':
    'Save points lose everything since the last snapshot: minutes of writes, not seconds.',
  'persistence/power-loss-everysec':
    'appendfsync everysec loses the last second or two of writes, acknowledged as they were.',
  'persistence/power-loss-always':
    'appendfsync always loses nothing that was acknowledged: each reply waits for the disk.',
  'persistence/unpersisted-restart':
    'A primary without persistence that restarts by itself comes back empty, and empties its replicas.',
  'persistence/persisted-restart':
    'With an append-only file the primary comes back with its data: what was written survives a kill.',
  'persistence/full-disk-primary':
    'A primary with a full disk answers MISCONF to every write and to PING: an outage without a dead node, and no loss.',
  'persistence/full-disk-replica':
    'A replica with a full disk ends itself rather than apply what it cannot persist; the service does not notice.',
  'persistence/slow-disk-primary':
    'Behind a slow fsync everysec postpones writes for two seconds, then blocks: the node stands still for its disk.',
  'sentinel/primary-killed':
    'A killed primary is replaced within seconds, by majority; when it comes back it is made a replica.',
  'sentinel/primary-power-loss':
    'Sentinel makes failover automatic, not lossless: what the dying primary had not yet sent is lost.',
  'sentinel/primary-paused':
    'A command slower than down-after costs the primary its role: it wakes up as a primary, and is demoted.',
  'sentinel/primary-isolated':
    'Behind a partition the old primary goes on accepting writes beside the new one; all of them are discarded.',
  'sentinel/minority-primary':
    'The primary of a minority of two machines accepts writes as long as the partition lasts: all of them are lost.',
  'sentinel/minority-primary-min-replicas':
    'min-replicas-to-write 2 stops that primary after max-lag; 1 would not: the replica on its side is enough for it.',
  'sentinel/beside-each-redis':
    'A sentinel beside each Redis on three machines survives one machine: two sentinels of three are a majority.',
  'sentinel/two-sentinels':
    'Of two sentinels the one left cannot elect a leader, not even with quorum 1: nothing happens until the other returns.',
  'sentinel/quorum-against-majority':
    'Quorum 2 of 5 with three dead: the primary is found to be down, and nobody is authorised to replace it.',
  'sentinel/crash-of-the-leader':
    'When the elected leader dies another one finishes, but only after twice failover-timeout.',
  'sentinel/replica-priorities':
    'The lowest replica-priority is promoted, never 0: with nobody else left there is rather no primary at all.',
  'sentinel/stale-replica-refused':
    'A replica cut off for longer than 10 x down-after is not promoted: an outage instead of a long loss.',
  'sentinel/manual-failover-under-load':
    'SENTINEL FAILOVER with everything in good order loses writes: the old primary accepts them until it is demoted.',
  'sentinel/coordinated-failover':
    'SENTINEL FAILOVER … COORDINATED, which Valkey 9 has: the primary itself hands its role to a replica that has everything, and no write is lost.',
  'sentinel/stubborn-client':
    'A client that keeps the address of its start loses writes to the old primary, and then writes nowhere any more.',
  'sentinel/unpersisted-primary-reborn':
    'A primary without persistence that restarts within down-after empties its replicas; no sentinel sees a failure.',
  'sentinel/flapping-primary':
    'A primary that is away for 2.5 s of every 4 s is never down for 3 s: an outage without any failover.',
  'sentinel/primary-disk-full':
    'A primary with a full disk answers PING with MISCONF: Sentinel counts it as down and promotes a replica.',
  'sentinel/clock-jump':
    'A clock that jumps puts a sentinel into TILT for 30 s: a primary that dies meanwhile waits that long for a failover.',
  'sentinel/certificate-expires':
    'An expired certificate breaks nothing that is connected: the outage begins with the next restart, and no failover ends it.',
  'sentinel/lock-held-twice':
    'A lock by SET NX PX is gone with a primary that had not yet replicated it: two clients hold it at once.',
  'sentinel/queue-loses-jobs':
    'Failover loses the jobs that were just queued, and brings back those that were just taken: lost, and run twice.',
  'sentinel/counter-goes-back':
    'A counter goes back in a failover, in the eyes of the very clients that had been told the higher number.',
  'sentinel/register-not-linearizable':
    'Behind a partition two primaries serve one register: each client sees its own writes, and no order explains both.',
  'sentinel/helm-three-pods':
    "Three pods with a sentinel each survive one; with the chart's 60 s of down-after that is a minute without writes.",
  'sentinel/helm-all-pods-down':
    'All pods lose power at once, and no sentinel is there to ask: each finds the primary in the file of its own sentinel, and they go on within seconds.',
  'sentinel/helm-five-pods': "Five pods with quorum 3 survive the loss of two at once, the primary's among them.",
  'sentinel/helm-rolling-update':
    'A rolling update hands the primary over before its pod ends: two seconds without writes, and nothing lost.',
  'sentinel/helm-primary-hangs':
    'A primary that hangs is started again by its liveness probe after a minute, just when its sentinels give it up: if both happen, writes are lost.',
  'cluster/primary-killed':
    'The slots of a dead primary are not served until two others have missed it for the node timeout and elected its replica.',
  'cluster/two-primaries-at-once':
    'Two dead primaries of three take all slots down, replicas or not: a majority of the primaries must live to elect one.',
  'cluster/two-primaries-one-after-the-other':
    'Two dead primaries of three are survived if the second dies after the first was replaced: who was elected votes.',
  'cluster/all-primaries-in-one-zone':
    'Replicas cannot elect each other: with all primaries in one zone its power takes the cluster down, and a second of writes.',
  'cluster/takeover-by-hand':
    'CLUSTER FAILOVER TAKEOVER needs no votes: the way out when the majority of the primaries is gone, and nothing is lost.',
  'cluster/minority-partition':
    'A primary without a majority stops accepting writes after the node timeout: what it accepted until then is lost.',
  'cluster/loading-primary-replaced':
    'A primary that restarts quickly but loads for longer than cluster-node-timeout is replaced all the same.',
  'cluster/moved-replica-elected':
    'A replica that was just given to another primary can be elected in its place before it has any of its data.',
  'cluster/moves-missed':
    'A node that missed how slots moved learns whose they are afterwards, and votes for the replica of their new owner.',
  'cluster/one-way-partition':
    'Two primaries that do not hear each other fail nobody: gossip tells the others, and a majority must agree.',
  'cluster/partial-coverage':
    'Without full coverage a dead primary takes down its own slots only: the others are served on.',
  'cluster/replica-migration':
    'A primary that lost its replicas is given one of those that have two: so its own death later on is survived.',
  'cluster/stale-replica-refused':
    'A replica that has not heard of its primary for ten node timeouts is not elected: an outage instead of a long loss.',
  'cluster/manual-failover':
    'CLUSTER FAILOVER loses nothing and takes less than a second: the primary stops its writers until the replica has all.',
  'cluster/epoch-collision':
    'Two takeovers in one instant claim the same epoch: the node with the smaller ID takes another, and both keep their slots.',
  'cluster/hundred-nodes':
    'A cluster of a hundred nodes replaces a dead primary as fast as one of six: gossip tells all of them.',
  'cluster/resharding':
    'Slots move under traffic without a loss: ASK leads to keys that have left already, MOVED to slots that have.',
  'cluster/adding-a-node':
    'A node that joins serves nobody until slots are moved to it; a second one joins as its replica.',
  'cluster/removing-a-node':
    'A node that leaves gives its slots away first; then all others are told to forget it, and it is alone again.',
  'cluster/resharding-crash-source-importing':
    "A node that imports a slot takes nobody's word for it: when the source is replaced, it holds the cluster to be down.",
  'cluster/resharding-crash-source-migrating':
    'A source that dies before the first key left forgets the move; the importing node stays down until it comes back.',
  'cluster/resharding-crash-source-keys':
    'A source that dies between two MIGRATEs: its replica serves the slot without the keys that had left, and fix gives up.',
  'cluster/resharding-crash-source-empty':
    'Once all keys have left, the target is told first: the source may die, and the slot is served.',
  'cluster/resharding-crash-source-target':
    "The target owns the slot before the source knows: its new epoch wins over the promoted replica's older claim.",
  'cluster/resharding-crash-source-source':
    'Source and target agree: what the others were not told, gossip tells them.',
  'cluster/resharding-crash-target-importing':
    'MIGRATE to a dead target fails and deletes nothing: the keys stay, and fix closes the slot.',
  'cluster/resharding-crash-target-migrating':
    'The target dies when both sides have opened the slot: the source serves on what it has, which is all.',
  'cluster/resharding-crash-target-keys':
    'ASK goes on naming the node that died: come back as a replica it sends clients to the source again, in a circle, until fix.',
  'cluster/resharding-crash-target-empty':
    "All keys are with the target's promoted replica, and the source asks clients to go to the dead node: nobody serves the slot until fix.",
  'cluster/resharding-crash-target-target':
    'The target dies as the owner: its replica inherits the slot with all others.',
  'cluster/resharding-crash-target-source':
    "The move is over for both: the target's death is a failover like any other.",
  'cluster/resharding-crash-mover-importing':
    'A redis-cli that dies leaves the target importing: nobody notices, and fix closes the slot.',
  'cluster/resharding-crash-mover-migrating':
    'A redis-cli that dies before the first key left: fix finds one that gives and one that takes, and makes the move to its end.',
  'cluster/resharding-crash-mover-keys':
    'Half of the keys have moved, and clients find both halves; fix closes the source before it fetches them back, and may lose that race.',
  'cluster/resharding-crash-mover-empty':
    'All keys have moved and nobody was told: ASK keeps the slot served until fix makes the target its owner.',
  'cluster/resharding-crash-mover-target':
    'Only the target knows that it owns the slot; its epoch tells the others, and fix clears what the source still has open.',
  'cluster/resharding-crash-mover-source': 'Source and target know: the redis-cli is not needed any more.',
  'upgrade/replicas-first':
    'The order that works: first all replicas, then a failover to one of them, the old primary last. What a failover loses, it loses all the same.',
  'upgrade/failover-too-early':
    'A failover to the first newer node: the old primary comes back, empties itself for a snapshot that it cannot read, and asks again for ever.',
  'upgrade/back-again':
    'There is no way back over the files: the older server does not read what the newer one has saved, and ends.',
  'upgrade/mixed-sentinels':
    'Sentinels of Redis 7.0, 8.2 and Valkey 9 vote for one another: they may be upgraded in any order, and a failover in between is like any other.',
  'upgrade/slots-to-an-older-node':
    'Slots go from older nodes to newer ones, and not back: an older node refuses the keys of a newer one, and the slot stays open in the middle of its move.',
  'lessons/quorum-and-majority':
    'A quorum above what is left alive: three of five sentinels see the primary dead, and nobody may begin a failover.',
  'lessons/two-sentinels':
    'Of two sentinels the one that is left asks for votes and gets only its own: a majority of two is two.',
  'lessons/split-brain':
    'A primary behind a partition goes on answering OK beside its successor; what it accepted is thrown away.',
  'lessons/min-replicas':
    'min-replicas-to-write 1 bounds nothing when one replica is cut off together with the primary.',
  'lessons/wait-is-not-consensus':
    'WAIT 1 says that some replica has the write, not that the one to be promoted has it.',
  'lessons/unpersisted-primary':
    'A primary that keeps nothing on disk and restarts by itself comes back empty, and its replicas copy that.',
  'lessons/slow-command': 'A command that takes longer than down-after-milliseconds costs the primary its role.',
  'lessons/failover-timeout':
    'When the elected leader dies, who voted for it waits for twice failover-timeout before it tries by itself.',
  'lessons/which-replica':
    'Of equal priorities the replica with the most data is promoted; a lower priority goes before any data, and 0 never.',
  'lessons/manual-failover':
    'SENTINEL FAILOVER stops no writers: the old primary accepts writes until the sentinels demote it, and they are lost.',
  'lessons/one-restart-at-a-time':
    'A failover that still waits for one replica is not over: a second restart in that time can leave no primary at all.',
  'lessons/lost-majority':
    'A second primary that dies before the first was replaced takes the majority with it: no replica can be elected.',
  'lessons/coverage-and-validity':
    'A replica that is too old does not stand for election, and one range without an owner stops all slots.',
  'incidents/jepsen-2013':
    'The partition experiment of 2013: two primaries at once, and more than half of all acknowledged writes are lost.',
  'incidents/redis-6062':
    'SENTINEL FAILOVER stops no writer: a counter goes on at the old primary for ten seconds, and then goes back.',
  'incidents/redis-12570':
    'An old primary that is started while the new one is down is promoted with its old data: a replica of that age would be refused.',
  'incidents/redis-13533':
    'A replica that waits for its first snapshot counts as a fresh one: it is promoted empty, and everything is lost.',
  'incidents/redis-2087':
    'A memory-only primary that is restarted at once is an empty primary: two replicas that had everything copy nothing.',
  'incidents/redis-6434':
    'A disk-based synchronisation leaves a snapshot behind: the unpersisted primary comes back with the data of that moment.',
  'incidents/redis-operator-97':
    'A pod that is back before down-after is over is no failure to any sentinel: an empty primary, and nothing in the log but a reboot.',
  'incidents/kubeblocks-10753':
    'appendonly on every node does not help where the primary returns without its volume: replicas replace their own files by nothing.',
  'incidents/charts-5418':
    "A pod that comes back with a new address and a primary's configuration is a second primary, and no sentinel will ever demote it.",
  'incidents/charts-5418-mended':
    'A pod that asks the sentinels before it starts comes back as a replica, whatever its address.',
  'incidents/charts-8224':
    'Sentinels keep the address of a replica for ever: whoever gets it next is made a replica, and loses all data of its own.',
  'incidents/redis-6194':
    "A sentinel with a new ID at an old address takes the old one's place: three are known, and two of them fail over.",
  'incidents/redis-7753':
    'A sentinel that came back once with a new ID and address counts as two: when it dies, two of three are no majority of four.',
  'incidents/redis-7753-reset': 'After SENTINEL RESET only those that live are known: two of three elect a leader.',
  'incidents/redis-5677':
    'Sentinels that were away for longer than ten times down-after find no replica good enough, however long they go on trying.',
  'incidents/redis-5677-in-time':
    "Sentinels that are back within ten times down-after of the primary's death promote a replica as usual.",
  'incidents/redis-4561':
    'A primary that answers LOADING is alive to its sentinels: as long as it loads, nobody is served and nobody replaces it.',
  'incidents/redis-9438':
    'With master-reboot-down-after-period a restarted primary that goes on loading is replaced like a dead one.',
  'incidents/charts-9689':
    'Sentinels that stood still for more than two seconds distrust themselves for thirty: a primary that dies meanwhile waits for them.',
  'incidents/redis-9926':
    'A primary whose memory is full refuses to become a replica: after a failover there are two primaries, until it gets more memory.',
  'incidents/redis-2989':
    'Two primaries of three die at once: no replica is elected until an operator orders a takeover, which needs no votes.',
  'incidents/redis-3697':
    'Three replicas in the second laboratory hold all data and elect nobody: a cluster across two places dies with one of them.',
  'incidents/redis-6771':
    "One failover puts two primaries of three on one machine: that machine's loss takes the cluster down, two machines of three living.",
  'incidents/redis-6424':
    'Primaries without slots have no vote: they can find the one with slots dead, and its replica is never elected.',
  'incidents/redis-13234':
    'A replica that was started after its primary had died does not know how old its data are: it is never elected.',
  'incidents/redis-13234-any-age':
    'With cluster-replica-validity-factor 0 the restarted replica is elected, with what its own file had.',
  'incidents/redis-6339':
    "A failover in the middle of a slot's move forgets the move: acknowledged writes to keys that had left are lost.",
  'incidents/redis-7145':
    'Restart the next node only when the failover has ended: the sentinel that leads it goes on with it, whatever the others decide.',
  'incidents/redis-7145-remedy':
    'With end-overtaken-failovers the old leader gives way, and the second restart costs what the first did.',
  'claims/one-node-dies': 'One node: when it dies there is nobody to take over, and nothing brings it back.',
  'claims/read-from-replicas':
    'A write can be read from a replica as soon as it has arrived there; one that is cut off answers with what it had.',
  'claims/nobody-promotes':
    'Without Sentinel a dead primary stays dead: for two minutes no replica promotes itself, until an operator does it.',
  'claims/offset-moves':
    'The offset counts the bytes of the stream: a write moves it, a restart of the primary begins a new count.',
  'claims/sentinel-duties':
    'Sentinels find the primary down, replace it, publish that, and answer with the address of the new one.',
  'claims/second-level-unknown':
    'A replica of a replica that the primary never had as its own is unknown to Sentinel: it is not promoted.',
  'claims/second-level-known':
    'A replica that the primary once listed stays a candidate: moved behind another replica it is promoted all the same.',
  'claims/sentinels-on-one-machine':
    "Three sentinels on the primary's machine are lost with it: nobody is left to fail over.",
  'claims/sentinels-meet':
    'Sentinels find each other by what they publish on the primary; to agree and to vote they must reach each other.',
  'claims/sentinels-without-pubsub':
    'Where PUBLISH is taken away from the data nodes, sentinels never hear of each other, and none can be elected.',
  'claims/sdown-alone':
    'One sentinel alone that does not reach the primary holds it to be down, and nothing follows from that.',
  'claims/info-unanswered': 'INFO without a valid answer makes nobody subjectively down: PING alone counts.',
  'claims/dying-full-coverage':
    'By default all slots stop between the failure of a primary and the election of its replica.',
  'claims/dying-partial-coverage':
    'Without full coverage only the slots of the dead primary stop until its replica is elected.',
  'claims/primary-comes-back-late': 'A primary whose slots were taken over comes back as a replica of the new owner.',
  'claims/primary-comes-back-soon': 'A primary that is back before anybody was elected is the primary still.',
  'claims/cluster-info':
    'What a cluster says of itself, of its ports and of keys that another node serves; and what it says when slots are gone.',
  'claims/loads-snapshot': 'A snapshot holds each key once, and is loaded in the time that takes.',
  'claims/loads-log':
    'An append-only file holds every write since it was rewritten, and each is executed again at the start.',
  'claims/log-and-snapshot':
    'An append-only file outgrows a snapshot of the same data; right after a rewrite it is one.',
  'replication/chaos':
    'Whatever strikes a replicated Redis without sentinels: every loss has its reason, and only a human ends an outage.',
  'persistence/chaos':
    'Whatever strikes an append-only file: what a disk was told to keep it keeps, unless the disk itself lied or rotted.',
  'sentinel/chaos':
    'Whatever strikes, no sentinel votes twice in an epoch, and a majority that lives brings a primary back.',
  'cluster/chaos':
    'Whatever strikes, no slot has two owners in one epoch, and a majority of the primaries brings all slots back.',
};
