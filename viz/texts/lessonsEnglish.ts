/**
 * What the lessons of `scenarios/catalog/lessons` say, in English: `lesson.NAME.` and then `title`, `intro`,
 * `step.KEY`, `question`, `option.KEY`, `reveal`, `change` and `conclusion`. Each statement is true of the lesson's own
 * run; see `lesson.ts` there.
 */
export const lessonsEnglish = {
  'lesson.quorum-and-majority.title': 'Detection against authorisation',
  'lesson.quorum-and-majority.intro':
    'A primary, two replicas, and five sentinels with quorum 4. The quorum says how many sentinels must agree that the primary is down. Whether one of them may replace it is another question, and a majority answers that.',
  'lesson.quorum-and-majority.step.two-die':
    'Two of the five sentinels, s4 and s5, are killed. Redis goes on as if nothing had happened; clients notice nothing. Three sentinels live: still a majority of five.',
  'lesson.quorum-and-majority.step.primary-dies': 'Now the primary n1 is killed as well. Writes fail from here on.',
  'lesson.quorum-and-majority.step.first-sdown':
    'The first sentinel has had no valid reply for down-after-milliseconds, 3 s: for it the primary is subjectively down (SDOWN). That is its own opinion and commits nobody.',
  'lesson.quorum-and-majority.step.third-sdown':
    'The third sentinel says the same. All the sentinels that live hold n1 to be down, and three of five are a majority.',
  'lesson.quorum-and-majority.question':
    'Three of five sentinels hold the primary to be down; the quorum is 4. What happens next?',
  'lesson.quorum-and-majority.option.failover': 'A majority is enough: they elect a leader, and a replica is promoted.',
  'lesson.quorum-and-majority.option.nothing':
    'Nothing: the primary is never objectively down, so nobody asks for votes.',
  'lesson.quorum-and-majority.option.refused': 'One of them asks for votes, and the others refuse.',
  'lesson.quorum-and-majority.reveal':
    'Objectively down (ODOWN) takes as many opinions as the quorum. With two sentinels dead there are never four, so no election even begins. A quorum above the majority makes detection, not authorisation, the thing that fails first.',
  'lesson.quorum-and-majority.step.returns':
    'The outage ends only here, when somebody starts n1 again. No sentinel had a part in that.',
  'lesson.quorum-and-majority.change': 'The same run with quorum 2 in place of 4.',
  'lesson.quorum-and-majority.conclusion':
    'With quorum 2 the primary is objectively down as soon as two agree, and a leader is elected with the votes of a majority of all five. The quorum only detects; the majority of all known sentinels authorises, and no quorum can lower that.',

  'lesson.two-sentinels.title': 'Why two sentinels fail',
  'lesson.two-sentinels.intro':
    'Two machines, each with a Redis and a sentinel. To be on the safe side the quorum is 1, so that one sentinel alone can find the primary to be down.',
  'lesson.two-sentinels.step.power':
    'The machine n1 loses its power. The primary is gone, and so is the sentinel beside it.',
  'lesson.two-sentinels.step.sdown':
    'The sentinel that is left, n2-sentinel, has heard nothing of n1 for 3 s: subjectively down.',
  'lesson.two-sentinels.step.odown': 'The quorum is 1, so its own opinion is enough: objectively down.',
  'lesson.two-sentinels.question':
    'One sentinel is left, the quorum of 1 is reached, the replica n2 is alive and has the data. What now?',
  'lesson.two-sentinels.option.promotes': 'It promotes n2: the quorum was reached.',
  'lesson.two-sentinels.option.not-elected':
    'It stands for election and is not elected: one vote of two is no majority.',
  'lesson.two-sentinels.option.waits': 'It waits for the other sentinel and does not ask for votes until it is back.',
  'lesson.two-sentinels.reveal':
    'A leader needs the votes of a majority of all sentinels that are known, dead ones included. A majority of two is two. There is one voter.',
  'lesson.two-sentinels.step.own-vote': 'It votes, for itself. Nobody else is there to answer its request.',
  'lesson.two-sentinels.step.not-elected':
    'After ten seconds it gives up: -failover-abort-not-elected. It will try again later, and in vain as long as it is alone.',
  'lesson.two-sentinels.step.boot':
    'The outage ends when the machine n1 boots, with its primary, after twenty seconds.',
  'lesson.two-sentinels.change': 'The same run with quorum 2 in place of 1.',
  'lesson.two-sentinels.conclusion':
    'With quorum 2 the primary is not even found to be objectively down; the outage is the same. What was missing is a third sentinel, on a third machine. No value of the quorum stands in for it.',

  'lesson.split-brain.title': 'Split brain and lost writes',
  'lesson.split-brain.intro':
    'A primary, two replicas, three sentinels that wait 3 s before they hold the primary to be down. The client C1 shares a network with the primary; everybody else is on the other side.',
  'lesson.split-brain.step.cut':
    'The network parts. On one side n1 and C1, on the other both replicas, all the sentinels, C2 and C3. Nobody is dead.',
  'lesson.split-brain.step.sdown':
    'A sentinel has heard nothing of n1 for 3 s. From where it stands, cut off and dead look the same.',
  'lesson.split-brain.step.leader': 'All three sentinels are on this side: a leader is elected at once.',
  'lesson.split-brain.step.promoted':
    'A replica becomes a primary. There are two now, and neither knows of the other. n1 still answers OK to each write of C1.',
  'lesson.split-brain.question':
    'C1 goes on writing to n1 and is told OK each time. What becomes of these writes when the network heals?',
  'lesson.split-brain.option.merged': 'They are merged with those that the new primary took.',
  'lesson.split-brain.option.discarded': 'They are discarded, all that n1 accepted since the partition began.',
  'lesson.split-brain.option.refused': 'There are none: without its replicas n1 soon refuses to write.',
  'lesson.split-brain.reveal':
    'Redis has no merge. The old primary is made a replica and loads a snapshot of the new one; what only it had is gone. By default it does not even mind that it has no replicas.',
  'lesson.split-brain.step.demoted':
    'A sentinel has reached n1 again, has seen it call itself a primary for long enough, and makes it a replica. Until this instant it accepted writes, well after the network had healed.',
  'lesson.split-brain.step.overwritten':
    'n1 has loaded the snapshot of its successor. The writes that C1 was told OK for are lost: look at the ledger.',
  'lesson.split-brain.change':
    'The same run with down-after-milliseconds 30000 in place of 3000: more patience than the partition lasts.',
  'lesson.split-brain.conclusion':
    'Nothing is lost, since nobody is replaced. But whoever is on the other side can write nothing until the network heals. How long sentinels wait is a trade of outage against loss.',

  'lesson.min-replicas.title': 'min-replicas-to-write',
  'lesson.min-replicas.intro':
    'Five machines, each with a Redis and a sentinel, quorum 3. To bound what a split brain can lose, min-replicas-to-write is 1 and min-replicas-max-lag 5: a primary that hears of no replica for 5 s refuses to write.',
  'lesson.min-replicas.step.cut':
    'The network parts: n1, the primary, and n2, one of its replicas, on one side with C1 and C2; three machines with three clients on the other.',
  'lesson.min-replicas.step.promoted':
    'The three machines are a majority of the sentinels: one of their replicas is promoted. On the other side n1 is a primary still, with n2 behind it.',
  'lesson.min-replicas.question': 'When does n1 stop to accept the writes of C1 and C2?',
  'lesson.min-replicas.option.after-lag': 'After 5 s: three of its four replicas are silent.',
  'lesson.min-replicas.option.goes-on':
    'Not while the partition lasts: one good replica is enough for it, and it has one.',
  'lesson.min-replicas.option.at-once': 'At the promotion: sentinels tell it to stop.',
  'lesson.min-replicas.reveal':
    'It asks for one replica with a fresh acknowledgement, and n2 gives that each second. Both are on the wrong side, and everything that they agree on will be discarded.',
  'lesson.min-replicas.step.demoted':
    'The sentinels have reached n1 again and make it a replica. All that two clients wrote since the partition began is lost.',
  'lesson.min-replicas.change': 'The same run with min-replicas-to-write 2 in place of 1.',
  'lesson.min-replicas.conclusion':
    'With 2, n1 stops about five seconds into the partition, and the loss is bounded by max-lag. The price: the new primary wants two replicas as well, and until they follow it nobody can write at all. The number must be larger than the replicas that can be cut off together with the primary.',

  'lesson.wait-is-not-consensus.title': 'WAIT is not consensus',
  'lesson.wait-is-not-consensus.intro':
    'A primary and two replicas, no sentinels: an operator promotes. The clients send WAIT 1 behind each write and count it as safe when a replica has confirmed it.',
  'lesson.wait-is-not-consensus.step.cut':
    'The link between n1 and n3 is cut. Nobody notices: n2 still confirms each write, WAIT 1 answers 1. n3 falls behind.',
  'lesson.wait-is-not-consensus.step.power':
    'n1 and n2 lose power in the same instant; a rack is enough for that. Only n3 is left. For each write of these eight seconds WAIT had said: one replica has it.',
  'lesson.wait-is-not-consensus.question':
    'The operator will promote n3. How many of the writes confirmed since the cut will be there?',
  'lesson.wait-is-not-consensus.option.all-there': 'All: WAIT 1 guarantees that they are on a replica that lives.',
  'lesson.wait-is-not-consensus.option.half': 'About half: n2 and n3 took turns to confirm.',
  'lesson.wait-is-not-consensus.option.all-gone': 'None: n2 confirmed them, and n3 becomes the primary.',
  'lesson.wait-is-not-consensus.reveal':
    'WAIT counts copies. It chooses nobody, and it does not tie the next primary to those copies. A consensus protocol would only let a node lead that has every confirmed write; Redis has no such rule.',
  'lesson.wait-is-not-consensus.step.promoted': 'n3 is promoted, with the data of eight seconds before.',
  'lesson.wait-is-not-consensus.step.follows':
    'n1 is back and follows n3. No copy of the lost writes is left anywhere.',
  'lesson.wait-is-not-consensus.change': 'The same run with min-replicas-to-write 2 (max-lag 2 s) in place of 0.',
  'lesson.wait-is-not-consensus.conclusion':
    'A primary that wants both replicas refuses writes once n3 has been silent for the lag: far less is lost, but WAIT had still spoken for what is. And n3 alone may not write after its promotion: the outage is longer. Neither setting makes a consensus of it.',

  'lesson.unpersisted-primary.title': 'The unpersisted primary',
  'lesson.unpersisted-primary.intro':
    'A primary and two replicas, none with snapshots or an append-only file; the supervisor restarts whatever ends. Three sentinels wait 3 s before they hold the primary to be down.',
  'lesson.unpersisted-primary.step.full':
    'Both replicas follow n1, and the clients begin to write. Three copies of everything: it looks safe without any disk.',
  'lesson.unpersisted-primary.step.kill': 'The process of n1 is killed. Two good copies are left, on n2 and n3.',
  'lesson.unpersisted-primary.step.restart':
    'A tenth of a second later the supervisor has started n1 again, at the same address. It has nothing on disk: its data set is empty. It is still the primary that everybody knows.',
  'lesson.unpersisted-primary.question': 'n1 is back and empty; n2 and n3 have everything. What happens to the data?',
  'lesson.unpersisted-primary.option.fills': 'n1 fetches it from one of the replicas.',
  'lesson.unpersisted-primary.option.failover': 'The sentinels see an empty primary and promote n2.',
  'lesson.unpersisted-primary.option.emptied': 'The replicas synchronise with n1 and are empty as well.',
  'lesson.unpersisted-primary.reveal':
    'Data flow from the primary to its replicas, never back. n1 has a new replication ID, so the replicas cannot resume; they throw away what they have and load its snapshot, which is all but empty. To the sentinels n1 was never down: it was away for less than 3 s.',
  'lesson.unpersisted-primary.step.emptied':
    'A replica has loaded the snapshot of n1, and its own copy of everything is gone. The other one does the same.',
  'lesson.unpersisted-primary.change': 'The same run with appendonly yes on the data nodes.',
  'lesson.unpersisted-primary.conclusion':
    'With an append-only file n1 comes back with its data and nothing is lost. Without persistence a primary must not restart by itself.',

  'lesson.slow-command.title': 'A slow command starts a failover',
  'lesson.slow-command.intro':
    'A primary, two replicas, three sentinels; down-after-milliseconds is 3000. Everybody is healthy.',
  'lesson.slow-command.step.sleep':
    'Somebody runs a command that keeps n1 busy for nine seconds (here DEBUG SLEEP; a KEYS or a long script does the same). Redis does one thing at a time: it answers nobody, PING included.',
  'lesson.slow-command.step.sdown': 'A sentinel has had no valid reply for 3 s: subjectively down.',
  'lesson.slow-command.question': 'n1 is alive and will answer in less than six seconds. What do the sentinels do?',
  'lesson.slow-command.option.waits': 'They wait: its connections are open, so it lives.',
  'lesson.slow-command.option.replaced': 'They replace it by a replica, as if it had died.',
  'lesson.slow-command.option.killed': 'They send it SCRIPT KILL.',
  'lesson.slow-command.reveal':
    'To a sentinel that gets no answer, busy and dead are the same. It takes two opinions and a majority, and both are quickly had.',
  'lesson.slow-command.step.odown': 'Two agree: objectively down. An election follows within a second.',
  'lesson.slow-command.step.promoted':
    'A replica is promoted while n1 is still in its command. When n1 wakes up it calls itself a primary.',
  'lesson.slow-command.step.demoted':
    'The sentinels have made it a replica. What its kernel had buffered meanwhile it executed after its clients had given up: nothing of that had been acknowledged.',
  'lesson.slow-command.change': 'The same run with down-after-milliseconds 15000 in place of 3000.',
  'lesson.slow-command.conclusion':
    'With more patience there is no failover, and the outage lasts as long as the command, longer than the failover took. Patience protects against false alarms and is paid for at each true one.',

  'lesson.failover-timeout.title': 'failover-timeout and retries',
  'lesson.failover-timeout.intro':
    'A primary, two replicas, three sentinels with quorum 2. failover-timeout is 12 s here; the default is 180 s.',
  'lesson.failover-timeout.step.kill': 'The primary n1 is killed.',
  'lesson.failover-timeout.step.vote':
    'Three seconds later a sentinel finds it objectively down, raises the epoch, and votes: one vote for each sentinel and epoch.',
  'lesson.failover-timeout.step.leader':
    'It has the votes of a majority: the leader of this epoch. It alone may promote a replica now.',
  'lesson.failover-timeout.step.leader-dies':
    'In that instant the leader is killed. Nothing was promoted yet. Two sentinels of three are left: a majority, and both know that n1 is down.',
  'lesson.failover-timeout.question': 'When will one of the two try by itself?',
  'lesson.failover-timeout.option.at-once': 'Within a second: they see that the leader is dead.',
  'lesson.failover-timeout.option.after-timeout': 'After failover-timeout, 12 s.',
  'lesson.failover-timeout.option.after-twice': 'After twice failover-timeout, 24 s.',
  'lesson.failover-timeout.option.never': 'Never: the epoch has its leader.',
  'lesson.failover-timeout.reveal':
    'Who voted for another has promised to leave that primary alone for twice failover-timeout, so that two leaders never work on it at once. Nobody watches whether the leader lives.',
  'lesson.failover-timeout.step.second-leader':
    'Twice failover-timeout has passed since the vote: one of the two stands in a new epoch and is elected.',
  'lesson.failover-timeout.step.promoted':
    'It promotes a replica in a fraction of a second. All the rest of this outage was waiting.',
  'lesson.failover-timeout.change': 'The same run with failover-timeout 3000 in place of 12000.',
  'lesson.failover-timeout.conclusion':
    'The second attempt comes after 6 s in place of 24. With the default of 180 s it would have been six minutes.',

  'lesson.which-replica.title': 'Which replica is chosen',
  'lesson.which-replica.intro':
    'A primary and three replicas. n2 and n3 have the default replica-priority of 100; n4 has 0.',
  'lesson.which-replica.step.cut':
    'The link between n1 and n3 is cut: from here n3 falls behind. n2 and n4 have everything.',
  'lesson.which-replica.step.kill':
    'Six seconds later the primary is killed. n3 misses all writes of these six seconds.',
  'lesson.which-replica.step.leader':
    'A sentinel is elected. Now it chooses among n2 (priority 100, all data), n3 (priority 100, six seconds behind) and n4 (priority 0, all data).',
  'lesson.which-replica.question': 'Which one does the leader promote?',
  'lesson.which-replica.option.n2': 'n2',
  'lesson.which-replica.option.n3': 'n3',
  'lesson.which-replica.option.n4': 'n4',
  'lesson.which-replica.option.any': 'Any of them: it is drawn.',
  'lesson.which-replica.reveal':
    'Priority 0 is never promoted. Among the others the lowest priority number wins; at equal priority the one with the larger replication offset; at equal offset the smaller run ID.',
  'lesson.which-replica.step.selected':
    'n2 is selected: of the two with priority 100 it has heard more of the primary.',
  'lesson.which-replica.step.promoted':
    'n2 is a primary, with every write that had been acknowledged. Nothing is lost.',
  'lesson.which-replica.change': 'The same run with replica-priority 10 on n3.',
  'lesson.which-replica.conclusion':
    'Priority comes before data: n3 is promoted although it is six seconds behind, and the writes of these six seconds are lost, with two better copies at hand.',

  'lesson.manual-failover.title': 'Manual failover under load',
  'lesson.manual-failover.intro':
    'Everything is in good order. Three clients write ten times a second each; an operator wants to move the primary for maintenance and asks a sentinel: SENTINEL FAILOVER.',
  'lesson.manual-failover.step.command': 'The operator sends SENTINEL FAILOVER mymain.',
  'lesson.manual-failover.step.leader': 'That sentinel leads without a vote: it was told to.',
  'lesson.manual-failover.step.promoted':
    'A replica is a primary now. n1 was asked nothing and told nothing; the clients are still connected to it.',
  'lesson.manual-failover.question':
    'Nobody has died and the network is flawless. How many acknowledged writes does this cost?',
  'lesson.manual-failover.option.none': 'None: a planned failover is without loss.',
  'lesson.manual-failover.option.few': 'A handful: those under way at the instant of the switch.',
  'lesson.manual-failover.option.seconds': 'All of some ten seconds, until n1 is demoted.',
  'lesson.manual-failover.reveal':
    'SENTINEL FAILOVER pauses no writers and waits for no replica. n1 accepts writes as a primary until the sentinels have seen it claim the wrong role for long enough. FAILOVER of Redis itself, and CLUSTER FAILOVER, do pause the writers.',
  'lesson.manual-failover.step.failover-end':
    'For the leader the failover is over: the other replica follows the new primary. Clients are told of the new address, if they listen; these do not.',
  'lesson.manual-failover.step.demoted':
    'Only here n1 is made a replica, and its clients look for the primary anew. All that it acknowledged since the promotion is thrown away.',
  'lesson.manual-failover.change': 'The same run with min-replicas-to-write 1 in place of 0.',
  'lesson.manual-failover.conclusion':
    'With it a primary that has lost all its replicas refuses writes: n1 does as soon as it notices, and its clients go and ask. A tenth is lost. It takes no more than that to make this mistake small.',

  'lesson.one-restart-at-a-time.title': 'One restart at a time',
  'lesson.one-restart-at-a-time.intro':
    'A primary, two replicas, three sentinels. Somebody restarts the machines one after the other, as for an update.',
  'lesson.one-restart-at-a-time.step.cut': 'The link between n2 and n3 fails. Nobody notices, since both follow n1.',
  'lesson.one-restart-at-a-time.step.first': 'n1, the primary, goes down for its restart.',
  'lesson.one-restart-at-a-time.step.promoted':
    'A sentinel leads a failover, and n2 is the primary. It now waits until the other replicas follow n2. n3 cannot reach n2, so it goes on waiting, for up to failover-timeout: a minute here, three by default.',
  'lesson.one-restart-at-a-time.step.back': 'n1 is back and follows n2. Clients are served, and everything looks well.',
  'lesson.one-restart-at-a-time.step.second':
    'Now n2 goes down for its restart. The two other sentinels make n1 the primary again.',
  'lesson.one-restart-at-a-time.step.again':
    'n2 is back, and so is the link. All three nodes and all three sentinels are up.',
  'lesson.one-restart-at-a-time.question': 'Who takes writes a quarter of a minute from now?',
  'lesson.one-restart-at-a-time.option.n1': 'n1, as the last failover decided.',
  'lesson.one-restart-at-a-time.option.n2': 'n2, since the first failover chose it.',
  'lesson.one-restart-at-a-time.option.both': 'Both: a split brain.',
  'lesson.one-restart-at-a-time.option.nobody': 'Nobody.',
  'lesson.one-restart-at-a-time.reveal':
    'The first leader never stopped waiting. It has heard of the newer epoch, but to it n1 is still the old primary that it is replacing. Its candidate n2 is back, so it finishes.',
  'lesson.one-restart-at-a-time.step.old-leader':
    'The first leader ends its failover: to it n2 is the primary. To the two others it is n1. Both claims have the same epoch, so neither side gives in.',
  'lesson.one-restart-at-a-time.step.circle':
    'One side tells n1 to follow n2, the other tells n2 to follow n1. Both obey. There is no primary.',
  'lesson.one-restart-at-a-time.step.third':
    'After half a minute a primary that calls itself a replica counts as down. The next election, with a new epoch, ends it.',
  'lesson.one-restart-at-a-time.change': 'The same run with failover-timeout 10000 in place of 60000.',
  'lesson.one-restart-at-a-time.conclusion':
    'The first failover was over before the second restart. Between two restarts, wait until no sentinel shows failover_in_progress.',

  'lesson.lost-majority.title': 'A cluster that lost its majority',
  'lesson.lost-majority.intro':
    'Redis Cluster: three primaries n1, n2, n3, each with a replica (n5 of n1, n6 of n2, n4 of n3). The primaries vote; cluster-node-timeout is 5 s.',
  'lesson.lost-majority.step.first': 'The primary n1 is killed. Its replica n5 is alive and has the data.',
  'lesson.lost-majority.step.second':
    'Four seconds later n2 is killed too. n1 is not replaced yet: nobody has missed it for 5 s.',
  'lesson.lost-majority.step.pfail':
    'n3 has missed n1 for the node timeout: PFAIL, its own suspicion. Both replicas, n5 and n6, live.',
  'lesson.lost-majority.question':
    'Two primaries are dead, both have a replica that lives, and n3 is well. Which of the dead are replaced?',
  'lesson.lost-majority.option.both': 'Both: n3 votes for each of the two replicas.',
  'lesson.lost-majority.option.one': 'n1 only, since it was the first.',
  'lesson.lost-majority.option.none': 'Neither, and n3 stops serving its own slots.',
  'lesson.lost-majority.reveal':
    'Two of three primaries must agree that a node has failed, and two must vote for its replica. Only n3 is left, and replicas have no vote. A primary without a majority stops serving as well.',
  'lesson.lost-majority.step.down':
    'Now n3 has missed n2 as well. It reaches one primary of three, itself: for n3 the cluster is down, its own slots included. Both replicas wait.',
  'lesson.lost-majority.step.returns':
    'n1 is started again. Two primaries of three: there is a majority, and n1 itself serves again, having never been replaced.',
  'lesson.lost-majority.step.fail': 'n1 and n3 have both missed n2 for the node timeout: FAIL. Now it may be replaced.',
  'lesson.lost-majority.step.elected': 'n6 has two votes and takes the slots of n2. All slots are served.',
  'lesson.lost-majority.change': 'The same run with cluster-node-timeout 1000 in place of 5000.',
  'lesson.lost-majority.conclusion':
    'With 1 s n5 has taken the place of n1 before n2 dies, and votes: the cluster survives both deaths. How many failures a cluster survives depends on the time between them.',

  'lesson.coverage-and-validity.title': 'Full coverage and replica validity',
  'lesson.coverage-and-validity.intro':
    'Redis Cluster with three primaries and a replica each; cluster-node-timeout is 1 s and cluster-replica-validity-factor 5 (by default they are 15 s and 10). n5 is the replica of n1.',
  'lesson.coverage-and-validity.step.cut':
    'The link between n1 and n5 is cut. n1 serves on; all others see both of them. n5 gets older and older.',
  'lesson.coverage-and-validity.step.kill':
    'Eleven seconds later n1 is killed. n2 and n3 are a majority, and n5 is alive.',
  'lesson.coverage-and-validity.question': 'What does the cluster serve after the death of n1, until somebody acts?',
  'lesson.coverage-and-validity.option.takes-over': 'Everything: n5 is elected and takes the slots of n1.',
  'lesson.coverage-and-validity.option.two-thirds': 'Two thirds: n2 and n3 serve their own slots.',
  'lesson.coverage-and-validity.option.nothing': 'Nothing: n5 is too old to stand, and one missing range stops all.',
  'lesson.coverage-and-validity.reveal':
    'Two rules meet. cluster-replica-validity-factor: a replica that has not heard of its primary for that many node timeouts (and one period of pings) does not stand for election. cluster-require-full-coverage: while a slot has no owner that lives, nobody serves any slot.',
  'lesson.coverage-and-validity.step.fail':
    'A majority of the primaries has missed n1: FAIL. n5 may stand for election, if its data are young enough.',
  'lesson.coverage-and-validity.step.down':
    'For n2 the cluster is down: it answers CLUSTERDOWN, to requests for its own slots too. n3 does the same.',
  'lesson.coverage-and-validity.step.too-old':
    'n5 looks at the age of its data and does not stand. All others would have voted for it.',
  'lesson.coverage-and-validity.step.returns':
    'Somebody starts n1, with its append-only file: its slots are back, and with them all others. Nothing was lost.',
  'lesson.coverage-and-validity.change':
    'The same run with cluster-replica-validity-factor 0 in place of 5: a replica may be as old as it likes.',
  'lesson.coverage-and-validity.conclusion':
    'n5 is elected, and all slots are served again within a few seconds; the writes to the slots of n1 that n5 had not heard of are lost. The factor chooses between an outage and a loss.',
} as const;
