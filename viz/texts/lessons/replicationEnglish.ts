/** The English narration of the lessons on standalone servers and replication. */
export const replicationEnglish = {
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
  'lesson.one-write.a': 'n1 is back, and it is empty.',
  'lesson.one-write.b': 'n1 is back with x = 5.',
  'lesson.one-write.conclusion':
    'With an AOF, x = 5 survives the restart; the cylinder shows that it is on disk. The next lesson compares the AOF with the other file that Redis can write.',
  'lesson.one-write.task': 'n1 has acknowledged a write. Make it lose that write.',
  'lesson.one-write.hint': 'The write is only in the memory of the process. Which action ends the process?',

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
  'lesson.rdb-and-aof.a': 'n1 is back with x = 2.',
  'lesson.rdb-and-aof.b': 'n1 is back with x = 1.',
  'lesson.rdb-and-aof.conclusion':
    'The snapshot is smaller and loads faster, but x = 2 is lost. The AOF survives a crash whole; with the default appendfsync everysec, a power loss can take its last second or two. Redis keeps it short by rewriting it from memory.',
  'lesson.rdb-and-aof.task':
    'n1 will restart soon. Make it load fewer than 1,000 bytes, and lose nothing. Choose Run a command… in its menu: do you need BGSAVE or BGREWRITEAOF?',
  'lesson.rdb-and-aof.hint': 'n1 loads only its AOF, so a new snapshot changes nothing. Make the AOF itself shorter.',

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
  'lesson.one-replica.a': 'n1 has x = 5, and n2 still has x = 2.',
  'lesson.one-replica.b': 'n1 has x = 3, and the app gets NOREPLICAS.',
  'lesson.one-replica.conclusion':
    'Fewer writes depend on one server, but the client gets errors instead. And if n1 dies, n2 remains a replica: something has to promote it. That is the subject of chapter 3.',
  'lesson.one-replica.task': 'Make n2 fall at least three writes behind, without stopping a server.',
  'lesson.one-replica.hint': 'The app must still reach n1, and the writes must not reach n2.',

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
  'lesson.offsets.a': 'n2 is at offset 77. The backlog has dropped its oldest bytes, so a full sync will follow.',
  'lesson.offsets.b': 'n2 is at offset 77. The backlog still has byte 78, so a partial resync will do.',
  'lesson.offsets.conclusion':
    'The backlog now covers both breaks. Size it for the bytes that you write during the longest break that you expect. The ID must match too: a primary takes a new one when it restarts or is promoted. After a promotion it also accepts its previous ID, so the other replicas can continue.',
  'lesson.offsets.task':
    'Cause a full sync without any network fault. Watch the replication IDs. Note that n2 has saved its ID and offset in the snapshot of its first sync.',
  'lesson.offsets.hint':
    'A restarted replica remembers its ID, and continues. Which server gets a new ID when it restarts?',

  'lesson.replica-reads.intro':
    'n2 replicates from the primary n1, and n3 from n2. Such a chain spares the primary, which sends each write only once. There are no sentinels.',
  'lesson.replica-reads.step.chain': 'The app sets x = 1 on n1. The write passes through n2, and now n3 has x = 1 too.',
  'lesson.replica-reads.step.read':
    'The app sends GET x to n3, and reads 1. Any replica can serve reads, which takes load off the primary.',
  'lesson.replica-reads.step.readonly':
    'The app also tries to write there, but n3 replies READONLY. Writes go to the primary.',
  'lesson.replica-reads.step.behind':
    'The link between n1 and n2 is cut, and the app writes again. n1 has x = 2, and has replied OK.',
  'lesson.replica-reads.question': 'n2 knows that its link is down. The app sends GET x to n2. What does it get?',
  'lesson.replica-reads.option.new': '2: n2 asks the primary first.',
  'lesson.replica-reads.option.old': '1: the value that n2 has.',
  'lesson.replica-reads.option.error': 'An error: n2 is out of date.',
  'lesson.replica-reads.reveal':
    'A replica answers from its own memory, by default even while its link is down. If a client must see its own writes, it has to read from the primary.',
  'lesson.replica-reads.step.stale':
    'The app reads 1, although it has written 2. Nothing in the reply says that it is stale. The rest of the chain is behind too: n3 has x = 1.',
  'lesson.replica-reads.step.kill':
    'The link has returned, so n2 has x = 2. Then n1 was killed, five seconds ago. There is still no primary: a replica never promotes itself.',
  'lesson.replica-reads.step.promoted':
    'An operator promotes n2 with REPLICAOF NO ONE. Choose the replica with the largest offset in INFO replication, since the writes that it lacks are lost.',
  'lesson.replica-reads.step.follows':
    'The app now writes to n2, and n3 has x = 3: the chain needed no change. Direct replicas of n1 would need REPLICAOF with the new address, and so does n1 before it serves clients again.',
  'lesson.replica-reads.change': 'The same run with replica-serve-stale-data no.',
  'lesson.replica-reads.a': 'n1 has x = 2, but the app has just read 1 from n2.',
  'lesson.replica-reads.b': 'n1 has x = 2, and the app gets MASTERDOWN from n2.',
  'lesson.replica-reads.conclusion':
    'Now a replica whose link is down refuses reads. One whose link is up can still be behind, as n3 is here.',
  'lesson.replica-reads.task':
    'n1 is dead, and in four seconds the app will send a write to n2. Make that write succeed.',
  'lesson.replica-reads.hint':
    'n2 must stop being a replica. Choose Run a command… in its menu, and tell it to replicate from no one.',

  'lesson.wait-is-not-consensus.intro':
    'A primary and two replicas, with no sentinels: failover is manual. The clients send WAIT 1 after each write and treat the write as safe once a replica has confirmed it.',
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
  'lesson.wait-is-not-consensus.a': 'n3 is cut off. Writes are accepted that will be lost.',
  'lesson.wait-is-not-consensus.b': 'n3 is cut off, so the clients get errors.',
  'lesson.wait-is-not-consensus.conclusion':
    'A primary that requires both replicas rejects writes once n3 has been unreachable for max-lag. Far fewer writes are lost, but WAIT had still confirmed them. The downtime is also longer, because n3 has no replicas after its promotion and rejects writes. Neither setting provides consensus.',
  'lesson.wait-is-not-consensus.task':
    'In eight seconds n1 and n2 lose power, and n3 is promoted. Make sure that writes which WAIT confirmed are lost.',
  'lesson.wait-is-not-consensus.hint':
    'WAIT 1 needs only one replica. Keep the writes from the one that will be promoted, but not from the other.',
} as const;
