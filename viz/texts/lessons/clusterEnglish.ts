/** The English narration of the lessons on Redis Cluster. */
export const clusterEnglish = {
  'lesson.slots.intro':
    "A cluster spreads its keys over several primaries. A hash of each key's name, CRC16 modulo 16,384, gives a number, which is called its slot. The bar shows all slots, in the colour of the primary that owns them.",
  'lesson.slots.step.own':
    'The key b is in slot 3300, which n1 owns. The app has sent SET b 1 there, and n1 has b = 1.',
  'lesson.slots.step.other': 'The app sends SET x 5 to n1 too. But x is in slot 16287, which n3 owns.',
  'lesson.slots.question': 'What does n1 do with a key that belongs to n3?',
  'lesson.slots.option.stores': 'It stores the key, and moves it later.',
  'lesson.slots.option.forwards': 'It forwards the command to n3.',
  'lesson.slots.option.redirects': 'It refuses, and names n3.',
  'lesson.slots.reveal':
    'Every node knows the owner of every slot, but no node forwards commands. The client has to go to the right one.',
  'lesson.slots.step.moved': 'n1 replies MOVED, with the slot and the address of n3. Nothing was written.',
  'lesson.slots.step.again':
    'The app sends the command again, and n3 has x = 5. Cluster clients and redis-cli -c do this automatically. Libraries also remember the owners.',
  'lesson.slots.step.crossslot':
    'All keys of one command must share a slot. c is in slot 7365, which n2 owns, so n1 replies CROSSSLOT to MSET b 2 c 2.',
  'lesson.slots.step.tag':
    'If a name has a part in braces, a hash tag, only that part is hashed. So {b}c is in slot 3300, which n1 owns, and one MSET can write it together with b.',
  'lesson.slots.step.down':
    'n3 is killed, and it has no replica. Once the others agree on that, n1 replies CLUSTERDOWN, even for its own key b.',
  'lesson.slots.change': 'The same run with cluster-require-full-coverage no.',
  'lesson.slots.a': 'n3 is dead, and the app gets CLUSTERDOWN.',
  'lesson.slots.b': 'n3 is dead, but n1 has b = 3.',
  'lesson.slots.conclusion':
    'Now n1 accepts b = 3 while n3 is down. In both runs, x is out of reach until n3 returns: each key is on one primary only. That is why each primary needs a replica.',
  'lesson.slots.task':
    'Store three keys on n2: choose Run a command… in its menu. It owns the slot of c. One MSET is enough.',
  'lesson.slots.hint': 'Most names hash to other slots. A hash tag puts a key into the slot of c, as in {c}1.',

  'lesson.cluster-failover.intro':
    'Each frame is a shard: a primary and its replica. A cluster has no sentinels. Its nodes watch each other over the cluster bus, on a second port: 6379 + 10000 = 16379. A firewall must allow both. A Compose file with six such services gives this layout; the one below also creates the cluster.',
  'lesson.cluster-failover.step.gossip':
    'n2 sends PING to the bus port of n1, as all nodes do to each other. Each PING and PONG also says what its sender knows of a few other nodes. This is called gossip. CLUSTER INFO shows a healthy cluster: all slots are ok, with six nodes and three primaries (size).',
  'lesson.cluster-failover.step.kill': 'n1 is killed. It still owns its slots, but cannot serve them.',
  'lesson.cluster-failover.step.pfail':
    'n2 has waited for a PONG for cluster-node-timeout, 2 s here. n2 marks n1 PFAIL, possibly failed. Each node reaches that suspicion by itself, and it changes nothing yet. CLUSTER INFO counts the slots of n1 as pfail, but the state is still ok.',
  'lesson.cluster-failover.question': 'Who decides that n5 replaces n1?',
  'lesson.cluster-failover.option.itself': 'n5 alone, once it suspects n1.',
  'lesson.cluster-failover.option.everyone': 'A majority of all six nodes.',
  'lesson.cluster-failover.option.primaries': 'A majority of the three primaries.',
  'lesson.cluster-failover.reveal':
    'Only primaries with slots count, and the dead one is one of the three. So n2 and n3 must both report the failure, and both must vote.',
  'lesson.cluster-failover.step.report': 'n3 marks n1 PFAIL too. n2 sends its own suspicion to n3 as gossip.',
  'lesson.cluster-failover.step.fail':
    'Two of three primaries agree, so n3 marks n1 FAIL, and sends FAIL to all nodes. Each then refuses requests with CLUSTERDOWN, until the slots of n1 have a new owner. In CLUSTER INFO, the state is now fail.',
  'lesson.cluster-failover.step.request':
    'After a short random delay, n5 asks all nodes for their votes, in a new epoch: a numbered round, in which each primary votes once. Only the primaries, n2 and n3, reply.',
  'lesson.cluster-failover.step.elected':
    'n5 wins two votes, and takes over the slots. The cluster serves again, and b is in slot 3300, which n5 owns now. CLUSTER INFO is ok again, in a higher epoch. It still counts the dead node; CLUSTER NODES shows which one that is.',
  'lesson.cluster-failover.step.rejoins':
    'n1 is back. It learns that its slots have a newer owner, and replicates from n5. So n1 has b = 2, which the app wrote meanwhile.',
  'lesson.cluster-failover.change': 'The same run with cluster-node-timeout 15000, the default, instead of 2000.',
  'lesson.cluster-failover.a': 'n1 is dead, and n5 has b = 2.',
  'lesson.cluster-failover.b': 'n1 is dead, but the app gets MOVED, back to n1.',
  'lesson.cluster-failover.conclusion':
    'n1 returns before any node suspects it, so there is no failover, and b cannot be written for as long as n1 is down. A shorter timeout recovers sooner, but also replaces a primary that is only slow.',
  'lesson.cluster-failover.task': 'Make n6 a primary.',
  'lesson.cluster-failover.hint':
    'A replica replaces only the primary in its own frame, and the two other primaries must be able to vote.',

  'lesson.resharding.intro':
    'Three primaries, and a new node, n4. The keys b and {b}c share slot 3300. An operator will add n4, and move that slot to it while the app writes.',
  'lesson.resharding.step.meet':
    'The operator runs redis-cli --cluster add-node, and n4 sends MEET to n1. The others will learn of it by gossip. A new node gets no slots automatically.',
  'lesson.resharding.step.open':
    'redis-cli --cluster reshard marks the slot as importing on n4, and as migrating on n1. It is slowed down here, and moves one key at a time.',
  'lesson.resharding.step.first':
    'MIGRATE has moved the first key: n4 has b = 1, and n1 has deleted it. But b is in slot 3300, which n1 owns until all keys have moved.',
  'lesson.resharding.question': 'The app sends SET b 2 to n1. What happens?',
  'lesson.resharding.option.waits': 'It waits until the slot has moved.',
  'lesson.resharding.option.creates': 'n1 creates b again.',
  'lesson.resharding.option.ask': 'n1 sends the app to n4, for this command only.',
  'lesson.resharding.reveal':
    'While a slot is migrating, its owner serves the keys that it still has. For any other key of the slot, it replies ASK.',
  'lesson.resharding.step.ask':
    'n1 replies ASK, with the address of n4. The app will send ASKING there, and then its command. It does not change its list of owners.',
  'lesson.resharding.step.both': 'Both keys can be written during the move: n4 has b = 2, and n1 has {b}c = 2.',
  'lesson.resharding.step.owner':
    'The last key has moved, and the tool assigns the slot. Now b is in slot 3300, which n4 owns: the thin stripe in the bar.',
  'lesson.resharding.step.moved':
    'From now on n1 replies MOVED, which tells the app to use n4 for this slot permanently. No write was lost.',
  'lesson.resharding.change': 'At the end of the run, n4 restarts. In B, it was added with appendonly no.',
  'lesson.resharding.a': 'n4 is back with b = 3.',
  'lesson.resharding.b': 'n4 is back without its keys.',
  'lesson.resharding.conclusion':
    'n1 keeps no copy of a slot that has moved, so both keys are lost. Give a new node the same persistence and replicas as the others before it gets slots. To remove a node, move its slots away in the same way, and then run del-node.',
  'lesson.resharding.task':
    'The slot is migrating, but no key has moved yet. Send n1 a SET to which it must reply ASK: choose Run a command… in its menu.',
  'lesson.resharding.hint':
    'n1 serves the keys that it still has. Use a new key in the same slot: the hash tag {b} puts it there.',

  'lesson.lost-majority.intro':
    'A Redis Cluster with three primaries, n1, n2 and n3, whose replicas are n5, n6 and n4 respectively. Only primaries vote; cluster-node-timeout is 5 s.',
  'lesson.lost-majority.step.first': 'Primary n1 is killed. Its replica, n5, is alive and has the data.',
  'lesson.lost-majority.step.second':
    'Four seconds later, n2 is killed too. n1 has not been replaced yet, because it has been unreachable for less than 5 s.',
  'lesson.lost-majority.step.pfail':
    'n3 has had no reply from n1 for the node timeout and marks it PFAIL, which is only a local suspicion. Both replicas, n5 and n6, are alive.',
  'lesson.lost-majority.question':
    'Two primaries are dead, each has a live replica, and n3 is healthy. Which of the dead primaries are replaced, until an operator intervenes?',
  'lesson.lost-majority.option.both': 'Both: n3 votes for each of the two replicas.',
  'lesson.lost-majority.option.one': 'Only n1, because it failed first.',
  'lesson.lost-majority.option.none': 'Neither, and n3 stops serving its own slots.',
  'lesson.lost-majority.reveal':
    'Two of the three primaries must agree that a node has failed, and two must vote for its replica. Only n3 is left, and replicas cannot vote. A primary that cannot reach a majority also stops serving.',
  'lesson.lost-majority.step.down':
    'Now n2 has timed out as well. The only primary that n3 can reach is itself, so it reports the cluster as down, including its own slots. Both replicas wait.',
  'lesson.lost-majority.step.returns':
    'n1 is restarted. Two of three primaries are a majority again, and n1 resumes serving two seconds later, because it was never replaced.',
  'lesson.lost-majority.step.fail':
    'Neither n1 nor n3 has had a reply from n2 for the node timeout, so n2 is marked FAIL. It can now be replaced.',
  'lesson.lost-majority.step.elected': "n6 wins two votes and takes over n2's slots. All slots are served.",
  'lesson.lost-majority.change': 'The same run with cluster-node-timeout 1000 instead of 5000.',
  'lesson.lost-majority.a': 'n1 is dead, n2 is dead, and the cluster is down.',
  'lesson.lost-majority.b': 'n1 is dead and n2 is dead, but both are replaced, and the cluster serves.',
  'lesson.lost-majority.conclusion':
    'With a 1 s timeout, n5 replaces n1 before n2 dies and can then vote, so the cluster survives both failures. How many failures a cluster survives depends on the time between them.',
  'lesson.lost-majority.task':
    'n1 is down, and is about to be replaced. With one more kill, keep the cluster down until n1 is restarted.',
  'lesson.lost-majority.hint':
    'The election needs a candidate, and the votes of two primaries. Most replicas play no part in it.',

  'lesson.coverage-and-validity.intro':
    'A Redis Cluster with three primaries, each with one replica; cluster-node-timeout and the ping period are 1 s, and cluster-replica-validity-factor is 5 (the defaults are 15 s, 10 s and 10). n5 is the replica of n1.',
  'lesson.coverage-and-validity.step.cut':
    "The link between n1 and n5 is cut. n1 keeps serving, and all other nodes can reach both. n5's data becomes increasingly stale.",
  'lesson.coverage-and-validity.step.kill':
    'Eleven seconds later, n1 is killed. n2 and n3 are a majority, and n5 is alive.',
  'lesson.coverage-and-validity.question':
    'Which slots does the cluster serve after n1 dies, until an operator intervenes?',
  'lesson.coverage-and-validity.option.takes-over': "All: n5 is elected and takes over n1's slots.",
  'lesson.coverage-and-validity.option.two-thirds': 'Two thirds: n2 and n3 serve their own slots.',
  'lesson.coverage-and-validity.option.nothing':
    'None: n5 is too stale to be elected, and one missing range takes all slots down.',
  'lesson.coverage-and-validity.reveal':
    'Two rules combine. cluster-replica-validity-factor: a replica that has been disconnected from its primary for that many node timeouts (plus one ping period) does not start an election. cluster-require-full-coverage: while any slot has no live owner, no node serves any slot.',
  'lesson.coverage-and-validity.step.fail':
    'A majority of the primaries cannot reach n1, so it is marked FAIL. n5 may start an election if its data is recent enough.',
  'lesson.coverage-and-validity.step.down':
    'n2 sees the cluster as down and replies CLUSTERDOWN, even to requests for its own slots. n3 does the same.',
  'lesson.coverage-and-validity.step.too-old':
    'n5 finds that its data is too stale and does not start an election. Both remaining primaries would have voted for it.',
  'lesson.coverage-and-validity.step.returns':
    'An operator restarts n1, which loads its AOF. The other slots are available again at once, and its own two seconds later. Nothing was lost.',
  'lesson.coverage-and-validity.change':
    'The same run with cluster-replica-validity-factor 0 instead of 5: a replica is eligible however stale it is.',
  'lesson.coverage-and-validity.a': 'n1 is dead, and the cluster is down.',
  'lesson.coverage-and-validity.b': 'n5 is the primary, and the cluster serves.',
  'lesson.coverage-and-validity.conclusion':
    "n5 is elected, and all slots are served again within a few seconds, but the writes to n1's slots that n5 never received are lost. The factor is a trade-off between downtime and data loss.",
  'lesson.coverage-and-validity.task':
    'n1 will be killed in eleven seconds. Keep n5 from replacing it, with a network fault alone.',
  'lesson.coverage-and-validity.hint':
    'n5 does not stand for election if it has heard nothing from n1 for too long. Cut that link now.',
} as const;
