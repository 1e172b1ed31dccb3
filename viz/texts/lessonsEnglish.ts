/**
 * The English narration of the lessons in `scenarios/catalog/lessons`. Keys are `lesson.NAME.` followed by `intro`,
 * `step.KEY`, `question`, `option.KEY`, `reveal`, `change`, `conclusion` or `task`. Each statement is true of the
 * lesson's own run; see `lesson.ts` in that folder.
 */
import { clusterLessonsEnglish } from './clusterLessonsEnglish.ts';

export const lessonsEnglish: Readonly<Record<string, string>> = {
  'lesson.one-write.intro':
    'The upper card is a Redis server, n1. It shows its name, its role and its data, and it has no data yet. The lower card is your application.',
  'lesson.one-write.step.request':
    'The app sends SET x 5. The request is still on its way, so n1 has no data, and the app has no reply.',
  'lesson.one-write.step.write':
    'n1 has stored the value, and its OK has reached the app. Its card now shows x = 5, and the strip below that has one cell for the write.',
  'lesson.one-write.step.kill': 'The Redis process is killed, as in a crash. It will be restarted in two seconds.',
  'lesson.one-write.question': 'n1 replied OK. If it now crashes and restarts, where is x = 5?',
  'lesson.one-write.option.gone': 'Nowhere: it was only in memory.',
  'lesson.one-write.option.kept': 'On n1: Redis confirms a write only after saving it.',
  'lesson.one-write.option.resent': 'On n1: the client sends it again.',
  'lesson.one-write.reveal':
    'Redis keeps its data in memory, and this server has no persistence. The client has its confirmation, so it has no reason to retry.',
  'lesson.one-write.step.restart':
    'n1 is back, and it is empty. An acknowledged write is lost, and no client saw an error.',
  'lesson.one-write.change': 'The same run with appendonly yes: n1 logs every write to its append-only file (AOF).',
  'lesson.one-write.task': 'n1 has acknowledged a write. Make it lose that write.',
  'lesson.one-write.conclusion':
    'With an AOF, x = 5 survives the restart; the cylinder shows that it is on disk. The next lesson compares the AOF with the other file that Redis can write.',

  'lesson.rdb-and-aof.intro':
    'Redis can write two files. A snapshot (RDB) holds all keys as they were at one moment. The append-only file (AOF) lists every write. n1 uses both; the table shows what each holds.',
  'lesson.rdb-and-aof.step.write':
    'The app sets x = 1. n1 appends the command to its AOF before it replies. There is no snapshot yet.',
  'lesson.rdb-and-aof.step.count':
    'The app increments visits 5,000 times. That is one key in memory, but 5,000 commands in the AOF.',
  'lesson.rdb-and-aof.step.snapshot':
    'n1 saves a snapshot, here on BGSAVE; the setting save does so periodically. It stores each key once, so it is hundreds of times smaller than this AOF.',
  'lesson.rdb-and-aof.step.later':
    'The app sets x = 2. The AOF has it at once, and an fsync will force it to disk within about a second; then it gets its cylinder. The snapshot keeps x = 1 until the next one is saved.',
  'lesson.rdb-and-aof.step.kill': 'n1 is killed. Its memory is gone, and both files remain.',
  'lesson.rdb-and-aof.question': 'The two files disagree about x. If n1 crashes now, what does it load?',
  'lesson.rdb-and-aof.option.snapshot': 'The snapshot, because that is faster: x = 1.',
  'lesson.rdb-and-aof.option.aof': 'The whole AOF: x = 2.',
  'lesson.rdb-and-aof.option.both': 'The snapshot, and then the last write of the AOF.',
  'lesson.rdb-and-aof.reveal': 'With appendonly yes, Redis loads only the AOF, and ignores the snapshot.',
  'lesson.rdb-and-aof.step.load':
    'n1 is back with x = 2, after running every command of the AOF again. The table shows how long that took. A server refuses reads and writes while it loads.',
  'lesson.rdb-and-aof.change': 'The same run with appendonly no: n1 has only its snapshot.',
  'lesson.rdb-and-aof.task':
    'n1 will restart soon. Make it load fewer than 1,000 bytes, and lose nothing. Choose Run a command… in its menu: do you need BGSAVE or BGREWRITEAOF?',
  'lesson.rdb-and-aof.conclusion':
    'The snapshot is smaller and loads faster, but x = 2 is lost. The AOF survives a crash whole; with the default appendfsync everysec, a power loss can take its last second or two. Redis keeps it short by rewriting it from memory.',

  'lesson.one-replica.intro':
    "n1 is the primary: it accepts writes. n2 is its replica: it receives a copy of each. The protocol's words for them are master and slave, as in the output of INFO. The app will set x to 1, 2, 3, 4 and then 5.",
  'lesson.one-replica.step.request': 'The app sends SET x 2. Until that arrives, both have x = 1.',
  'lesson.one-replica.step.reply': 'n1 has x = 2, and its OK is on the way to the app. n2 still has x = 1.',
  'lesson.one-replica.step.copy':
    'n1 sends each write on to n2, which takes less than a millisecond here. Both now have x = 2.',
  'lesson.one-replica.step.cut':
    'The network between n1 and n2 fails. This is a partition: both servers run, but cannot reach each other.',
  'lesson.one-replica.question': 'The app keeps writing, but n1 cannot reach its replica. What does the app get?',
  'lesson.one-replica.option.waits': 'No reply until n2 has the write.',
  'lesson.one-replica.option.error': 'An error: the write cannot be replicated.',
  'lesson.one-replica.option.ok': 'A confirmation, as fast as before.',
  'lesson.one-replica.reveal': 'Replication is asynchronous: the primary replies without waiting for any replica.',
  'lesson.one-replica.step.behind':
    'n1 has x = 5, and n2 still has x = 2. Three acknowledged writes exist only on n1: if it failed now, they would be lost.',
  'lesson.one-replica.step.heals': 'The partition ends. The missing writes are still waiting to be delivered.',
  'lesson.one-replica.step.caught-up': 'n2 has caught up, and both have x = 5. Nothing was lost this time.',
  'lesson.one-replica.change':
    'The same run with min-replicas-to-write 1: n1 rejects writes once its replica has been silent for more than 2 s.',
  'lesson.one-replica.task': 'Make n2 fall at least three writes behind, without stopping a server.',
  'lesson.one-replica.conclusion':
    'Fewer writes depend on one server, but the client gets errors instead. And if n1 dies, n2 remains a replica: something has to promote it. That is the subject of chapter 3.',

  'lesson.offsets.intro':
    'A primary sends its writes to its replicas as one stream of bytes. The replication ID names that stream, and the offset counts its bytes. The backlog keeps the newest of them: at least 16 KB here.',
  'lesson.offsets.step.write':
    'The stream begins with SELECT 0 and SET x 1. n1 is at offset 50, and so is n2. The same ID and the same offset mean the same data.',
  'lesson.offsets.step.behind':
    'The connection breaks, and the app sets x = 2. That command has 27 bytes: n1 is at offset 77, while n2 is at offset 50.',
  'lesson.offsets.step.asks':
    'n2 reconnects, and sends PSYNC with its replication ID and the next byte that it needs, 51. That byte is in the backlog of n1.',
  'lesson.offsets.step.partial':
    'n1 replies CONTINUE, and sends only the missing 27 bytes. This is a partial resync. n2 is at offset 77.',
  'lesson.offsets.step.overflow':
    'The connection breaks again, and the app stores a photo of 60,000 bytes. The backlog of n1 has dropped its oldest bytes, and n2 is at offset 77.',
  'lesson.offsets.question': 'n2 will ask for byte 78. What does n1 send?',
  'lesson.offsets.option.missing': 'Only the key that n2 lacks.',
  'lesson.offsets.option.backlog': 'What is left in the backlog.',
  'lesson.offsets.option.snapshot': 'A snapshot of all its data.',
  'lesson.offsets.reveal':
    'The stream must have no gap, and a primary does not know which keys a replica lacks. Without that byte, it can only start over.',
  'lesson.offsets.step.refused':
    'Byte 78 is no longer in the backlog, so n1 replies FULLRESYNC and sends a snapshot. Until that is loaded, n2 is at offset 77.',
  'lesson.offsets.step.full':
    'n2 has replaced all its data: a full sync. Now n2 is at offset 60,111 too. With gigabytes of data, this can take minutes.',
  'lesson.offsets.change': 'The same run with repl-backlog-size 1mb, the default, instead of 16kb.',
  'lesson.offsets.task':
    'Cause a full sync without any network fault. Watch the replication IDs. Note that n2 has saved its ID and offset in the snapshot of its first sync.',
  'lesson.offsets.conclusion':
    'The backlog now covers both breaks. Size it for the bytes that you write during the longest break that you expect. The ID must match too: a primary takes a new one when it restarts or is promoted. After a promotion it also accepts its previous ID, so the other replicas can continue.',

  'lesson.wait-is-not-consensus.intro':
    'A primary and two replicas, with no sentinels: failover is manual. The clients send WAIT 1 after each write and treat the write as safe once a replica has confirmed it. The rows below the diagram show the same run over time.',
  'lesson.wait-is-not-consensus.step.cut':
    'The link between n1 and n3 is cut. Clients do not notice: n2 still confirms every write, so WAIT 1 returns 1. n3 falls behind.',
  'lesson.wait-is-not-consensus.step.power':
    'n1 and n2 lose power at the same time, as they would if they shared a rack. Only n3 is left. For every write in the last eight seconds, WAIT reported that one replica had it.',
  'lesson.wait-is-not-consensus.question':
    'The operator will promote n3. How many of the writes confirmed since the link was cut will survive?',
  'lesson.wait-is-not-consensus.option.all-there': 'All: WAIT 1 guarantees that they are on a surviving replica.',
  'lesson.wait-is-not-consensus.option.half': 'About half: n2 and n3 took turns confirming them.',
  'lesson.wait-is-not-consensus.option.all-gone': 'None: n2 confirmed them, and n3 becomes the primary.',
  'lesson.wait-is-not-consensus.reveal':
    'WAIT only counts copies. It has no influence on which replica becomes the next primary. A consensus protocol elects only a node that has every confirmed write; Redis has no such rule.',
  'lesson.wait-is-not-consensus.step.promoted': 'n3 is promoted with data that is eight seconds out of date.',
  'lesson.wait-is-not-consensus.step.follows':
    'n1 is back, empty, and the operator is about to make it a replica of n3. No copy of the lost writes remains.',
  'lesson.wait-is-not-consensus.change': 'The same run with min-replicas-to-write 2 (max-lag 2 s) instead of 0.',
  'lesson.wait-is-not-consensus.task':
    'In eight seconds n1 and n2 lose power, and n3 is promoted. Make sure that writes which WAIT confirmed are lost.',
  'lesson.wait-is-not-consensus.conclusion':
    'A primary that requires both replicas rejects writes once n3 has been unreachable for max-lag. Far fewer writes are lost, but WAIT had still confirmed them. The downtime is also longer, because n3 has no replicas after its promotion and rejects writes. Neither setting provides consensus.',

  'lesson.one-failover.intro':
    'The three cards with an eye are sentinels: processes that hold no data and PING the primary every second. Two of them must agree that it is down; that number is called the quorum. The app writes ten times a second, and asks them which server is the primary.',
  'lesson.one-failover.step.kill':
    'The primary, n1, is killed, and writes fail. The ring around each eye now counts down its timeout, down-after-milliseconds: 3 s here.',
  'lesson.one-failover.step.sdown':
    'The first timeout expires. That sentinel suspects n1: it marks it subjectively down (SDOWN). The tally at the top counts the sentinels that do.',
  'lesson.one-failover.question': 'One sentinel suspects that n1 is down. How do writes resume?',
  'lesson.one-failover.option.restarts': 'That sentinel restarts n1.',
  'lesson.one-failover.option.itself': 'n2 notices too, and promotes itself.',
  'lesson.one-failover.option.agree': 'The sentinels agree and elect a leader, which promotes n2.',
  'lesson.one-failover.reveal':
    'One sentinel may be wrong: its own network may have failed. So a quorum must agree that the primary is down, and a majority must elect the one that acts.',
  'lesson.one-failover.step.agree':
    'A second sentinel suspects n1 too. Now 2 of the 2 that are needed agree. They learn this by asking each other.',
  'lesson.one-failover.step.odown':
    's3 has learned that the quorum is reached. n1 is now objectively down (ODOWN), and s3 asks for votes, starting with its own.',
  'lesson.one-failover.step.leader':
    's3 has the votes of a majority, as the arrows show. It is the leader of this failover.',
  'lesson.one-failover.step.promoted':
    'The leader promotes n2 with REPLICAOF NO ONE. The app will learn of the new primary from the sentinels; its new writes get a new colour.',
  'lesson.one-failover.step.rejoins':
    'n1 was restarted. A sentinel has made it a replica, and it has copied the data from n2. No write was lost.',
  'lesson.one-failover.change': 'The same run with down-after-milliseconds 1000 instead of 3000.',
  'lesson.one-failover.task': 'Make the sentinels promote n2.',
  'lesson.one-failover.conclusion':
    'Most of the downtime is the timeout. A shorter one recovers sooner, but also mistakes shorter pauses for failures. The following lessons show what can go wrong at each of these steps.',

  'lesson.discovery.intro':
    'Three sentinels have just started. Each is configured with one address, that of the primary n1, under the name mymain. The app knows only that name and the addresses of the sentinels.',
  'lesson.discovery.step.alone':
    'Each sentinel monitors n1, and learns of its replicas from its reply to INFO. No sentinel knows another yet.',
  'lesson.discovery.question': 'The sentinels must agree and vote. How do they find each other?',
  'lesson.discovery.option.broadcast': 'They broadcast on the local network.',
  'lesson.discovery.option.operator': 'An operator has to introduce them.',
  'lesson.discovery.option.channel': 'They publish their addresses through n1.',
  'lesson.discovery.reveal':
    'Every sentinel subscribes to the Pub/Sub channel __sentinel__:hello on the primary and its replicas, and publishes there every two seconds.',
  'lesson.discovery.step.hello':
    's2 publishes a hello on n1. It contains the address of s2, and the primary that it sees.',
  'lesson.discovery.step.relayed':
    'n1 passes the hello to its subscribers. Now s1 and s3 know s2, and connect to it. Votes use these direct connections.',
  'lesson.discovery.step.asks':
    'All three know each other. The app asks s2 for the primary with SENTINEL get-master-addr-by-name mymain.',
  'lesson.discovery.step.address':
    's2 replies 10.0.0.1, the address of n1. The app will write there directly, because a sentinel is no proxy. It also subscribes to +switch-master on s2.',
  'lesson.discovery.step.notified':
    'Later, n1 is killed, and n2 is promoted. s2 notifies its subscribers of the new address. A client that does not subscribe must ask again when it reconnects.',
  'lesson.discovery.step.write': 'The app connects to the new address, and n2 has x = 6.',
  'lesson.discovery.change': 'The same run with PUBLISH renamed on n1 and n2, so that the sentinels cannot use it.',
  'lesson.discovery.task':
    'Keep the sentinels from finding each other, while all three keep running. Is it enough to stop n1?',
  'lesson.discovery.conclusion':
    'Without Pub/Sub, each sentinel stays alone, and cannot reach the quorum. Nothing looks wrong until the primary fails. Check num-other-sentinels in SENTINEL MASTER mymain.',

  'lesson.quorum-and-majority.intro':
    'A primary, two replicas, and five sentinels with quorum 4. The quorum sets how many sentinels must agree that the primary is down. Whether one of them may replace it is a separate question, decided by a majority.',
  'lesson.quorum-and-majority.step.two-die':
    'Two of the five sentinels, s4 and s5, are killed. Redis keeps running and clients are unaffected. Three sentinels are alive, which is still a majority of five.',
  'lesson.quorum-and-majority.step.primary-dies':
    'Now the primary, n1, is killed as well. Writes fail from this point.',
  'lesson.quorum-and-majority.step.first-sdown':
    'The first sentinel has had no valid reply for down-after-milliseconds (3 s) and marks the primary subjectively down (SDOWN). This is only its own view and triggers nothing yet.',
  'lesson.quorum-and-majority.step.third-sdown':
    'The third sentinel reaches the same conclusion. Every live sentinel now sees n1 as down, and three of five is a majority.',
  'lesson.quorum-and-majority.question':
    'Three of five sentinels see the primary as down; the quorum is 4. What happens next?',
  'lesson.quorum-and-majority.option.failover': 'A majority is enough: they elect a leader, and a replica is promoted.',
  'lesson.quorum-and-majority.option.nothing':
    'Nothing: the primary is never marked objectively down, so no sentinel requests votes.',
  'lesson.quorum-and-majority.option.refused': 'One of them requests votes, and the others refuse.',
  'lesson.quorum-and-majority.reveal':
    'Objectively down (ODOWN) requires a quorum of sentinels to agree. With two sentinels dead there can never be four, so no election starts. If the quorum is larger than a majority, detection fails before authorisation does.',
  'lesson.quorum-and-majority.step.returns':
    'The outage ends only here, when an operator restarts n1. The sentinels played no part.',
  'lesson.quorum-and-majority.change': 'The same run with quorum 2 instead of 4.',
  'lesson.quorum-and-majority.task':
    'n1 will be killed in four seconds. Keep the sentinels from agreeing that it is down. How few do you need to stop?',
  'lesson.quorum-and-majority.conclusion':
    'With quorum 2, the primary is objectively down as soon as two sentinels agree, and a leader is elected by a majority of all five. The quorum only controls detection. A majority of all known sentinels must authorise the failover, and no quorum setting can lower that.',

  'lesson.two-sentinels.intro':
    'Two machines, each with a Redis server and a sentinel. To be safe, the quorum is 1, so that a single sentinel can mark the primary down.',
  'lesson.two-sentinels.step.power':
    'Machine n1 loses power. The primary goes down, and so does the sentinel on that machine.',
  'lesson.two-sentinels.step.sdown':
    'The remaining sentinel, n2-sentinel, has had no reply from n1 for 3 s and marks it subjectively down.',
  'lesson.two-sentinels.step.odown': 'The quorum is 1, so no other sentinel needs to agree: n1 is objectively down.',
  'lesson.two-sentinels.question':
    'One sentinel is left, the quorum of 1 is reached, and replica n2 is alive and has the data. What happens next?',
  'lesson.two-sentinels.option.promotes': 'It promotes n2: the quorum was reached.',
  'lesson.two-sentinels.option.not-elected':
    'It requests votes but is not elected: one vote out of two is not a majority.',
  'lesson.two-sentinels.option.waits': 'It waits for the other sentinel to return before it requests votes.',
  'lesson.two-sentinels.reveal':
    'A leader needs votes from a majority of all known sentinels, including dead ones. A majority of two is two, and only one can vote.',
  'lesson.two-sentinels.step.own-vote': 'It votes for itself. There is no other sentinel to reply to its request.',
  'lesson.two-sentinels.step.not-elected':
    'After ten seconds it gives up: -failover-abort-not-elected. It will retry later, but cannot succeed while it is alone.',
  'lesson.two-sentinels.step.boot':
    'The outage ends twenty seconds after the power loss, when machine n1 boots and its primary restarts.',
  'lesson.two-sentinels.change': 'The same run with quorum 2 instead of 1.',
  'lesson.two-sentinels.task': 'With one fault, make a sentinel declare n1 down and then fail to be elected.',
  'lesson.two-sentinels.conclusion':
    'With quorum 2, the primary is not even marked objectively down, and the downtime is the same. What is missing is a third sentinel on a third machine. No quorum setting can make up for that.',

  'lesson.split-brain.intro':
    'A primary, two replicas, and three sentinels that wait 3 s before marking the primary down. Client C1 shares a network with the primary; everything else is on the other side.',
  'lesson.split-brain.step.cut':
    'The network is partitioned. n1 and C1 are on one side; both replicas, all the sentinels, C2 and C3 are on the other. No node is down.',
  'lesson.split-brain.step.sdown':
    'A sentinel has had no reply from n1 for 3 s. It cannot tell a partitioned primary from a dead one.',
  'lesson.split-brain.step.leader': 'All three sentinels are on this side, so a leader is elected immediately.',
  'lesson.split-brain.step.promoted':
    'A replica is promoted. There are now two primaries, and neither knows about the other. n1 still replies OK to every write from C1.',
  'lesson.split-brain.question':
    'C1 keeps writing to n1 and gets OK every time. What happens to these writes when the network heals?',
  'lesson.split-brain.option.merged': 'They are merged with the writes that the new primary accepted.',
  'lesson.split-brain.option.discarded': 'They are discarded: everything that n1 accepted since the partition began.',
  'lesson.split-brain.option.refused': 'There are none: without its replicas, n1 soon rejects writes.',
  'lesson.split-brain.reveal':
    'Redis never merges data. The old primary is demoted and loads a snapshot from the new one, so any data that only it had is lost. By default, a primary accepts writes even when it has no replicas.',
  'lesson.split-brain.step.demoted':
    'A sentinel has reconnected to n1, has seen it report itself as a primary for long enough, and demotes it. n1 accepted writes until this moment, well after the network healed.',
  'lesson.split-brain.step.overwritten':
    "n1 has loaded the new primary's snapshot. The writes that it acknowledged to C1 are lost: see the write ledger.",
  'lesson.split-brain.change':
    'The same run with down-after-milliseconds 30000 instead of 3000, which is longer than the partition lasts.',
  'lesson.split-brain.task':
    'Lose acknowledged writes with a partition alone. More… in the menu of a node lets you choose the sides.',
  'lesson.split-brain.conclusion':
    'Nothing is lost, because there is no failover. But clients on the other side cannot write until the network heals. How long sentinels wait is a trade-off between downtime and data loss.',

  'lesson.min-replicas.intro':
    'Five machines, each with a Redis server and a sentinel, and quorum 3. To limit data loss in a split brain, min-replicas-to-write is 1 and min-replicas-max-lag is 5: a primary that gets no acknowledgement from any replica for 5 s rejects writes.',
  'lesson.min-replicas.step.cut':
    'The network is partitioned. The primary n1, its replica n2, and clients C1 and C2 are on one side; three machines and three clients are on the other.',
  'lesson.min-replicas.step.promoted':
    'The three machines have a majority of the sentinels, so one of their replicas is promoted. On the other side, n1 is still a primary, with n2 as its replica.',
  'lesson.min-replicas.question': 'When does n1 stop accepting writes from C1 and C2?',
  'lesson.min-replicas.option.after-lag': 'After 5 s: three of its four replicas are unreachable.',
  'lesson.min-replicas.option.goes-on':
    'Not while the partition lasts: it needs only one good replica, and it has one.',
  'lesson.min-replicas.option.at-once': 'At the promotion: the sentinels tell it to stop.',
  'lesson.min-replicas.reveal':
    'n1 needs one replica with a recent acknowledgement, and n2 sends one every second. Both are on the minority side, so every write they accept will be discarded.',
  'lesson.min-replicas.step.demoted':
    'Ten seconds after the network healed, the sentinels demote n1. Everything that the two clients wrote since the partition began is lost.',
  'lesson.min-replicas.change': 'The same run with min-replicas-to-write 2 instead of 1.',
  'lesson.min-replicas.task':
    'min-replicas-max-lag is 5 s. Partition the network so that at least 15 s of writes are lost all the same. More… in the menu of a node lets you choose the sides.',
  'lesson.min-replicas.conclusion':
    'With 2, n1 stops accepting writes about five seconds into the partition, so max-lag limits the loss. The cost: the new primary also needs two replicas, and no client can write until they are replicating from it. The value must exceed the number of replicas that can be partitioned together with the primary.',

  'lesson.unpersisted-primary.intro':
    'A primary and two replicas, none with snapshots or an AOF; a supervisor restarts any process that exits. Three sentinels wait 3 s before marking the primary down.',
  'lesson.unpersisted-primary.step.full':
    'Both replicas replicate from n1, and the clients start writing. With three copies of everything, it looks safe even without a disk.',
  'lesson.unpersisted-primary.step.kill': 'The n1 process is killed. Two good copies remain, on n2 and n3.',
  'lesson.unpersisted-primary.step.restart':
    'A tenth of a second later, the supervisor restarts n1 at the same address. It has nothing on disk, so its dataset is empty. Every node still sees it as the primary.',
  'lesson.unpersisted-primary.question': 'n1 is back but empty; n2 and n3 have all the data. What happens to the data?',
  'lesson.unpersisted-primary.option.fills': 'n1 fetches it from one of the replicas.',
  'lesson.unpersisted-primary.option.failover': 'The sentinels see an empty primary and promote n2.',
  'lesson.unpersisted-primary.option.emptied': 'The replicas sync with n1 and end up empty too.',
  'lesson.unpersisted-primary.reveal':
    'Data flows from the primary to its replicas, never the other way. n1 has a new replication ID, so a partial resync is impossible: the replicas discard their data and load its almost empty snapshot. The sentinels never marked n1 down, because it was unreachable for less than 3 s.',
  'lesson.unpersisted-primary.step.emptied':
    "A replica has loaded n1's snapshot, and its own copy of the data is gone. The other replica does the same.",
  'lesson.unpersisted-primary.change': 'The same run with appendonly yes on the data nodes.',
  'lesson.unpersisted-primary.task': 'Erase all three copies of the data with one action, and without a failover.',
  'lesson.unpersisted-primary.conclusion':
    'With an AOF, n1 restarts with its data and nothing is lost. A primary without persistence must not be restarted automatically.',

  'lesson.slow-command.intro':
    'A primary, two replicas and three sentinels; down-after-milliseconds is 3000. All nodes are healthy.',
  'lesson.slow-command.step.sleep':
    'A command blocks n1 for nine seconds (DEBUG SLEEP here; KEYS on a large dataset has the same effect). Redis executes one command at a time, so it replies to nothing else, not even PING.',
  'lesson.slow-command.step.sdown': 'A sentinel has had no valid reply for 3 s and marks n1 subjectively down.',
  'lesson.slow-command.question': 'n1 is alive and will reply in less than six seconds. What do the sentinels do?',
  'lesson.slow-command.option.waits': 'They wait: its connections are open, so it is alive.',
  'lesson.slow-command.option.replaced': 'They replace it with a replica, as if it had died.',
  'lesson.slow-command.option.killed': 'They send it SCRIPT KILL.',
  'lesson.slow-command.reveal':
    'A sentinel that gets no reply cannot tell a busy primary from a dead one. A failover needs a quorum of two and a majority vote, and both come quickly.',
  'lesson.slow-command.step.odown':
    'Two sentinels agree, so n1 is objectively down. An election follows within a second.',
  'lesson.slow-command.step.promoted':
    'A replica is promoted while n1 is still executing the command. When n1 finishes, it still reports itself as a primary.',
  'lesson.slow-command.step.demoted':
    'The sentinels have demoted n1. It executed the commands buffered in its kernel only after their clients had timed out, so none of them had been acknowledged.',
  'lesson.slow-command.change': 'The same run with down-after-milliseconds 15000 instead of 3000.',
  'lesson.slow-command.task':
    'Cause a failover without any fault: choose Run a command… in the menu of n1, and use DEBUG SLEEP.',
  'lesson.slow-command.conclusion':
    'With a longer timeout there is no failover, but the downtime lasts as long as the command, which is longer than the failover took. A longer timeout prevents false alarms, but delays recovery from every real failure.',

  'lesson.failover-timeout.intro':
    'A primary, two replicas, and three sentinels with quorum 2. failover-timeout is 12 s here; the default is 180 s.',
  'lesson.failover-timeout.step.kill': 'The primary, n1, is killed.',
  'lesson.failover-timeout.step.vote':
    'Three seconds later, a sentinel marks it objectively down, increments the epoch and votes. Each sentinel has one vote per epoch.',
  'lesson.failover-timeout.step.leader-dies':
    'It wins the election, so only it may promote a replica. At that moment the leader is killed. Two of the three sentinels remain: they are a majority, and both know that n1 is down.',
  'lesson.failover-timeout.question': 'When will one of the two start its own failover?',
  'lesson.failover-timeout.option.at-once': 'Within a second: they see that the leader is dead.',
  'lesson.failover-timeout.option.after-timeout': 'After failover-timeout, 12 s.',
  'lesson.failover-timeout.option.after-twice': 'After twice failover-timeout, 24 s.',
  'lesson.failover-timeout.option.never': 'Never: the epoch already has a leader.',
  'lesson.failover-timeout.reveal':
    'A sentinel that votes for another does not start a failover of that primary for twice failover-timeout, so that two leaders never act at the same time. No sentinel checks whether the leader is still alive.',
  'lesson.failover-timeout.step.second-leader':
    'Twice failover-timeout has passed since the vote. One of the two requests votes in a new epoch and is elected.',
  'lesson.failover-timeout.step.promoted':
    'It promotes a replica in a fraction of a second. The rest of the downtime was spent waiting.',
  'lesson.failover-timeout.change': 'The same run with failover-timeout 3000 instead of 12000.',
  'lesson.failover-timeout.task':
    'A leader has just been elected. Delay the failover by more than 20 s, with one action.',
  'lesson.failover-timeout.conclusion':
    'The second attempt starts after 6 s instead of 24 s. With the default of 180 s, it would have taken six minutes.',

  'lesson.which-replica.intro':
    'A primary and three replicas. n2 and n3 have the default replica-priority of 100; n4 has 0.',
  'lesson.which-replica.step.cut':
    'The link between n1 and n3 is cut, and n3 starts to fall behind. n2 and n4 are up to date.',
  'lesson.which-replica.step.kill':
    'Six seconds later, the primary is killed. n3 is missing all writes from those six seconds.',
  'lesson.which-replica.step.leader':
    'A sentinel is elected leader. It now chooses among n2 (priority 100, up to date), n3 (priority 100, six seconds behind) and n4 (priority 0, up to date).',
  'lesson.which-replica.question': 'Which one does the leader promote?',
  'lesson.which-replica.option.n2': 'n2',
  'lesson.which-replica.option.n3': 'n3',
  'lesson.which-replica.option.n4': 'n4',
  'lesson.which-replica.option.any': 'Any of them: the choice is random.',
  'lesson.which-replica.reveal':
    'A replica with priority 0 is never promoted. Among the others, the lowest priority number wins. Ties go to the larger replication offset, and then to the smaller run ID.',
  'lesson.which-replica.step.selected':
    'n2 is selected: of the two replicas with priority 100, it has the larger replication offset.',
  'lesson.which-replica.step.promoted': 'n2 is now the primary and has every acknowledged write. Nothing is lost.',
  'lesson.which-replica.change': 'The same run with replica-priority 10 on n3.',
  'lesson.which-replica.task':
    'n3 is cut off from n1, which will be killed in six seconds. Make the sentinels promote n3.',
  'lesson.which-replica.conclusion':
    'Priority takes precedence over data: n3 is promoted although it is six seconds behind. Those six seconds of writes are lost, even though two up-to-date copies were available.',

  'lesson.manual-failover.intro':
    'All nodes are healthy, and three clients each write ten times a second. An operator wants to move the primary for maintenance by sending SENTINEL FAILOVER to a sentinel.',
  'lesson.manual-failover.step.command': 'The operator sends SENTINEL FAILOVER mymain.',
  'lesson.manual-failover.step.leader':
    'That sentinel becomes the leader without a vote, because the failover is forced.',
  'lesson.manual-failover.step.promoted':
    'A replica is now a primary. n1 was neither consulted nor notified, and the clients are still connected to it.',
  'lesson.manual-failover.question':
    'No node has failed and the network is healthy. How many acknowledged writes are lost?',
  'lesson.manual-failover.option.none': 'None: a planned failover is lossless.',
  'lesson.manual-failover.option.few': 'A handful: those in flight at the moment of the switch.',
  'lesson.manual-failover.option.seconds': "About ten seconds' worth, until n1 is demoted.",
  'lesson.manual-failover.reveal':
    "SENTINEL FAILOVER does not pause writes or wait for a replica to catch up. n1 keeps accepting writes until the sentinels have seen it report the wrong role for long enough. Redis's own FAILOVER command and CLUSTER FAILOVER do pause writes.",
  'lesson.manual-failover.step.failover-end':
    'The leader considers the failover complete: the other replica now replicates from the new primary. Clients that subscribe to the sentinels are notified of the new address; these clients do not subscribe.',
  'lesson.manual-failover.step.demoted':
    'Only now is n1 demoted, and its clients look up the primary again. Every write that it acknowledged since the promotion is discarded.',
  'lesson.manual-failover.change': 'The same run with min-replicas-to-write 1 instead of 0.',
  'lesson.manual-failover.task':
    'Lose writes without any fault: choose Run a command… in the menu of a sentinel. The primary is monitored as mymain.',
  'lesson.manual-failover.conclusion':
    'With this setting, a primary that has lost all its replicas rejects writes. n1 does so as soon as it notices, and its clients query the sentinels again. Only a tenth as many writes are lost: one setting greatly reduces the damage.',

  'lesson.pods.intro':
    'A StatefulSet with three pods, n1, n2 and n3. Each runs Redis and, as a sidecar, a sentinel; the quorum is 2. A tick means that Kubernetes reports the pod as ready.',
  'lesson.pods.step.power':
    'The Kubernetes node of n1 loses power for ten seconds. The primary and one sentinel go down together.',
  'lesson.pods.question': 'What provides a new primary?',
  'lesson.pods.option.kubernetes': 'Kubernetes: it starts n1 elsewhere at once.',
  'lesson.pods.option.sentinels': 'The two remaining sentinels.',
  'lesson.pods.option.nothing': 'Nothing: the sentinel of the primary is gone.',
  'lesson.pods.reveal':
    'Kubernetes takes most of a minute to notice a lost node, and knows nothing of primaries. Every sentinel monitors the primary, whichever pod it is in.',
  'lesson.pods.step.leader':
    'Two of three sentinels are a majority, so one of them is elected. There is no vote to spare.',
  'lesson.pods.step.promoted':
    'A replica is promoted. The primary is no longer in the first pod, so clients must ask the sentinels for it.',
  'lesson.pods.step.rejoins': 'n1 is back with its volume, and a sentinel has made it a replica.',
  'lesson.pods.change':
    "The same run with down-after-milliseconds 60000, the default of Bitnami's Helm chart, instead of 3000.",
  'lesson.pods.task': 'n1 is down. Prevent the failover with one more fault.',
  'lesson.pods.conclusion':
    'With that default there is no failover, and no primary until n1 returns. With either value, three pods survive the loss of only one. To survive two, run five pods with quorum 3.',

  'lesson.one-restart-at-a-time.intro':
    'A primary, two replicas and three sentinels. An operator restarts the machines one after another, as in a rolling update.',
  'lesson.one-restart-at-a-time.step.cut':
    'The link between n2 and n3 fails. This goes unnoticed, because both replicate from n1.',
  'lesson.one-restart-at-a-time.step.first': 'n1, the primary, goes down for its restart.',
  'lesson.one-restart-at-a-time.step.promoted':
    'A sentinel leads a failover and promotes n2. It then waits for the other replicas to replicate from n2. n3 cannot reach n2, so the sentinel keeps waiting, for up to failover-timeout: one minute here, three by default.',
  'lesson.one-restart-at-a-time.step.back':
    'n1 is back, and is told to replicate from n2. Clients are being served, and n3 still cannot reach n2.',
  'lesson.one-restart-at-a-time.step.second':
    'Now n2 goes down for its restart. The other two sentinels make n1 the primary again.',
  'lesson.one-restart-at-a-time.step.again':
    'n2 is back, and so is the link. All three nodes and all three sentinels are up.',
  'lesson.one-restart-at-a-time.question': 'Which node accepts writes 15 seconds from now?',
  'lesson.one-restart-at-a-time.option.n1': 'n1, as the last failover decided.',
  'lesson.one-restart-at-a-time.option.n2': 'n2, because the first failover chose it.',
  'lesson.one-restart-at-a-time.option.both': 'Both: a split brain.',
  'lesson.one-restart-at-a-time.option.nobody': 'None of them.',
  'lesson.one-restart-at-a-time.reveal':
    'The first leader never stopped waiting. It has seen the newer epoch, but it still treats n1 as the old primary that it is replacing. Its candidate, n2, is back, so it completes its failover.',
  'lesson.one-restart-at-a-time.step.old-leader':
    'The first leader completes its failover and sees n2 as the primary. The other two see n1. Both configurations have the same epoch, so neither overrides the other.',
  'lesson.one-restart-at-a-time.step.circle':
    'One side tells n1 to replicate from n2, and the other tells n2 to replicate from n1. Both comply, which leaves no primary.',
  'lesson.one-restart-at-a-time.step.third':
    'After 30 seconds, a primary that reports itself as a replica is marked down. The next election, in a new epoch, resolves the conflict.',
  'lesson.one-restart-at-a-time.change': 'The same run with failover-timeout 10000 instead of 60000.',
  'lesson.one-restart-at-a-time.task':
    'The first failover has not finished. With one kill, bring the downtime to more than 30 s.',
  'lesson.one-restart-at-a-time.conclusion':
    'The first failover ended before the second restart. Between restarts, wait until no sentinel shows failover_in_progress.',

  ...clusterLessonsEnglish,
};
