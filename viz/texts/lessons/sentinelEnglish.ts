/** The English narration of the lessons on Sentinel. */
export const sentinelEnglish = {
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
  'lesson.one-failover.a': 'There is no primary yet, and the app gets errors.',
  'lesson.one-failover.b': 'n2 is the primary already, and the app gets OK.',
  'lesson.one-failover.conclusion':
    'Most of the downtime is the timeout. A shorter one recovers sooner, but also mistakes shorter pauses for failures. The following lessons show what can go wrong at each of these steps.',
  'lesson.one-failover.task': 'Make the sentinels promote n2.',
  'lesson.one-failover.hint': 'n1 must be silent for more than 3 s, while n2 and at least two sentinels keep running.',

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
  'lesson.discovery.a': 'All three know each other.',
  'lesson.discovery.b': 'No sentinel knows another, but the app gets OK as usual.',
  'lesson.discovery.conclusion':
    'Without Pub/Sub, each sentinel stays alone, and cannot reach the quorum. Nothing looks wrong until the primary fails. Check num-other-sentinels in SENTINEL MASTER mymain.',
  'lesson.discovery.task':
    'Keep the sentinels from finding each other, while all three keep running. Is it enough to stop n1?',
  'lesson.discovery.hint': 'The sentinels publish their hellos on the replica too. No data node may pass them on.',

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
  'lesson.quorum-and-majority.variant': 'quorum 2',
  'lesson.quorum-and-majority.a': 'There is no primary, and the clients get errors.',
  'lesson.quorum-and-majority.b': 'n2 is the primary, and the clients get OK.',
  'lesson.quorum-and-majority.conclusion':
    'With quorum 2, the primary is objectively down as soon as two sentinels agree, and a leader is elected by a majority of all five. The quorum only controls detection. A majority of all known sentinels must authorise the failover, and no quorum setting can lower that.',
  'lesson.quorum-and-majority.task':
    'n1 will be killed in four seconds. Keep the sentinels from agreeing that it is down. How few do you need to stop?',
  'lesson.quorum-and-majority.hint': 'The quorum is 4, and there are five sentinels. Fewer than four may remain.',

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
    'The outage ends twenty seconds after the power loss, when machine n1 boots and its primary restarts. Its last few writes are lost: they had not reached the disk, and n2 will copy the data of n1.',
  'lesson.two-sentinels.change': 'The same run with quorum 2 instead of 1.',
  'lesson.two-sentinels.variant': 'quorum 2',
  'lesson.two-sentinels.a': 'n1 is objectively down, but there is no primary.',
  'lesson.two-sentinels.b': 'n1 is only subjectively down, and there is no primary.',
  'lesson.two-sentinels.conclusion':
    'With quorum 2, the primary is not even marked objectively down, and the downtime is the same. What is missing is a third sentinel on a third machine. No quorum setting can make up for that.',
  'lesson.two-sentinels.task': 'With one fault, make a sentinel declare n1 down and then fail to be elected.',
  'lesson.two-sentinels.hint': 'Kill stops only Redis, and its sentinel can still vote. Take the whole machine away.',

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
    "n1 has loaded the new primary's snapshot. The writes that it acknowledged to C1 are lost.",
  'lesson.split-brain.change':
    'The same run with down-after-milliseconds 30000 instead of 3000, which is longer than the partition lasts.',
  'lesson.split-brain.a': 'There are two primaries. Writes are accepted that will be lost.',
  'lesson.split-brain.b': 'n1 is the only primary, and C2 and C3 get errors.',
  'lesson.split-brain.conclusion':
    'Nothing is lost, because there is no failover. But clients on the other side cannot write until the network heals. How long sentinels wait is a trade-off between downtime and data loss.',
  'lesson.split-brain.task':
    'Lose acknowledged writes with a partition alone. More… in the menu of a node lets you choose the sides.',
  'lesson.split-brain.hint': 'A client must stay with n1, while the sentinels and a replica are on the other side.',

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
  'lesson.min-replicas.a': 'There are two primaries. Writes are accepted that will be lost.',
  'lesson.min-replicas.b': 'There are two primaries, but the clients get errors from both.',
  'lesson.min-replicas.conclusion':
    'With 2, n1 stops accepting writes about five seconds into the partition, so max-lag limits the loss. The cost: the new primary also needs two replicas, and no client can write until they are replicating from it. The value must exceed the number of replicas that can be partitioned together with the primary.',
  'lesson.min-replicas.task':
    'min-replicas-max-lag is 5 s. Partition the network so that at least 15 s of writes are lost all the same. More… in the menu of a node lets you choose the sides.',
  'lesson.min-replicas.hint':
    'Alone, n1 stops accepting writes after 5 s. Leave it a client and one replica, and leave the majority to the other side.',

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
  'lesson.unpersisted-primary.a': 'All three nodes have lost the earlier writes.',
  'lesson.unpersisted-primary.b': 'All three nodes have kept the earlier writes.',
  'lesson.unpersisted-primary.conclusion':
    'With an AOF, n1 restarts with its data and nothing is lost. A primary without persistence must not be restarted automatically.',
  'lesson.unpersisted-primary.task': 'Erase all three copies of the data with one action, and without a failover.',
  'lesson.unpersisted-primary.hint':
    'Data flows only from the primary. It must be back, empty, before the sentinels notice: within 3 s.',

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
  'lesson.slow-command.a': 'A command blocks n1, but n2 is the primary now, and the clients get OK.',
  'lesson.slow-command.b': 'A command blocks n1, and the clients get errors.',
  'lesson.slow-command.conclusion':
    'With a longer timeout there is no failover, but the downtime lasts as long as the command, which is longer than the failover took. A longer timeout prevents false alarms, but delays recovery from every real failure.',
  'lesson.slow-command.task':
    'Cause a failover without any fault: choose Run a command… in the menu of n1, and use DEBUG SLEEP.',
  'lesson.slow-command.hint':
    'DEBUG SLEEP takes a number of seconds. It must be well above the 3 s that the sentinels wait.',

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
  'lesson.failover-timeout.a': 'There is no primary yet, and the clients get errors.',
  'lesson.failover-timeout.b': 'n2 is the primary, and the clients get OK.',
  'lesson.failover-timeout.conclusion':
    'The second attempt starts after 6 s instead of 24 s. With the default of 180 s, it would have taken six minutes.',
  'lesson.failover-timeout.task':
    'A leader has just been elected. Delay the failover by more than 20 s, with one action.',
  'lesson.failover-timeout.hint':
    'Only the leader may promote a replica, and the others wait for it. They must still be a majority afterwards.',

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
  'lesson.which-replica.a': 'n2 is the primary, and has every write.',
  'lesson.which-replica.b': 'n3 is the primary, and lacks the writes that it missed.',
  'lesson.which-replica.conclusion':
    'Priority takes precedence over data: n3 is promoted although it is six seconds behind. Those six seconds of writes are lost, even though two up-to-date copies were available.',
  'lesson.which-replica.task':
    'n3 is cut off from n1, which will be killed in six seconds. Make the sentinels promote n3.',
  'lesson.which-replica.hint':
    'n2 wins by its offset, and n4 is never chosen. Remove n2, or give n3 a lower replica-priority with CONFIG SET.',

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
  'lesson.manual-failover.a': 'There are two primaries. Writes are accepted that will be lost.',
  'lesson.manual-failover.b': 'There are two primaries, but the clients write to n2.',
  'lesson.manual-failover.conclusion':
    'With this setting, a primary that has lost all its replicas rejects writes. n1 does so as soon as it notices, and its clients query the sentinels again. Only a tenth as many writes are lost: one setting greatly reduces the damage.',
  'lesson.manual-failover.task':
    'Lose writes without any fault: choose Run a command… in the menu of a sentinel. The primary is monitored as mymain.',
  'lesson.manual-failover.hint':
    'The command that forces a failover begins with SENTINEL, and ends with the name of the primary.',
} as const;
