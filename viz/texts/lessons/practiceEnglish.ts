/** The English narration of the lessons on deployment files and applications. */
export const practiceEnglish = {
  'lesson.compose-file.intro':
    'This deployment is read from a Compose file with three services. Each starts from an image, which turns its environment variables into Redis settings. The first is the primary.',
  'lesson.compose-file.step.replicas':
    'The second service has two containers. Each finds redis-main by its service name, and both replicate from it. In Compose, replicas only counts containers; REDIS_REPLICATION_MODE gives them their role.',
  'lesson.compose-file.step.sentinels':
    'The third service starts three sentinels from another image. They monitor the primary under the name mymain, with quorum 2 and a timeout of three seconds.',
  'lesson.compose-file.step.before':
    "Did it work? Send INFO sentinel to a sentinel, and read the last line. It has the primary's status and address. Its two counts must match the file: two replicas and three sentinels.",
  'lesson.compose-file.step.down':
    'redis-main was killed three seconds ago. Now it is objectively down, and the status is odown. The address is still the old one.',
  'lesson.compose-file.question':
    'One replica will be promoted, while redis-main is still dead. What will the line say then?',
  'lesson.compose-file.option.odown': 'status=odown, until redis-main returns.',
  'lesson.compose-file.option.one': 'status=ok and slaves=1.',
  'lesson.compose-file.option.two': 'status=ok and slaves=2.',
  'lesson.compose-file.reveal':
    'The status is that of the current primary. The counts include every node that the sentinel has ever found, dead or alive, and the old primary now counts as a replica.',
  'lesson.compose-file.step.after':
    'redis-replica-1 is the primary. Only the address shows that anything happened. To see which nodes are alive, look for the flag s_down in SENTINEL REPLICAS mymain.',
  'lesson.compose-file.change':
    'The same run with down-after-milliseconds 60000. The image uses that if the file does not set the variable.',
  'lesson.compose-file.a': 'redis-replica-1 is the primary, and the app gets OK.',
  'lesson.compose-file.b': 'There is no primary yet, and the app gets errors.',
  'lesson.compose-file.conclusion':
    'One missing line delays every failover by a minute, and INFO sentinel does not show that. Check, at the top of this page, runs such faults on your own file.',
  'lesson.compose-file.task':
    'redis-main will be killed in five seconds. Prevent the failover. Then choose Run a command… on a running sentinel, and see that INFO sentinel still counts the nodes that you stopped.',
  'lesson.compose-file.hint':
    'A failover needs two of the three sentinels, and one of the two replicas. So one kill is not enough.',

  'lesson.pods.intro':
    "A StatefulSet with three pods, n1, n2 and n3. Each runs Redis and, as a sidecar, a sentinel; the quorum is 2. A tick means that Kubernetes reports the pod as ready. The values below make Bitnami's Helm chart build such pods. Its replicaCount includes the primary.",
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
  'lesson.pods.step.rejoins':
    'n1 is back with its volume, and a sentinel has made it a replica. In the values, persistence gives each pod its volume, and commonConfiguration adds lines to redis.conf.',
  'lesson.pods.change':
    "The same run with down-after-milliseconds 60000, the default of Bitnami's Helm chart, instead of 3000.",
  'lesson.pods.a': 'n2 is the primary, and n2 has x = 6.',
  'lesson.pods.b': 'There is no primary, and the app gets READONLY.',
  'lesson.pods.conclusion':
    'With that default there is no failover, and no primary until n1 returns. With either value, three pods survive the loss of only one. To survive two, run five pods with quorum 3.',
  'lesson.pods.task': 'n1 is down. Prevent the failover with one more fault.',
  'lesson.pods.hint':
    'Kill stops only Redis: its sidecar survives, and two sentinels are still a majority. Take a whole pod away.',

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
  'lesson.one-restart-at-a-time.a': 'All nodes run, but there is no primary, and the clients get errors.',
  'lesson.one-restart-at-a-time.b': 'n1 is the only primary, and the clients get OK.',
  'lesson.one-restart-at-a-time.conclusion':
    'The first failover ended before the second restart. Between restarts, wait until no sentinel shows failover_in_progress.',
  'lesson.one-restart-at-a-time.task':
    'The first failover has not finished. With one kill, bring the downtime to more than 30 s.',
  'lesson.one-restart-at-a-time.hint':
    'Cause a second failover while the first leader still waits. Which node is the primary now?',

  'lesson.lost-reply.intro':
    'So far, servers have failed. In this lesson Redis keeps running, and only one connection breaks. The app will add a deposit of 10 to an empty balance.',
  'lesson.lost-reply.step.request': 'The app sends INCRBY balance 10, and waits for the reply.',
  'lesson.lost-reply.step.lost':
    'n1 has balance = 10, but the connection broke before its reply arrived. The app would see exactly the same if its request had been lost instead.',
  'lesson.lost-reply.step.retry':
    'On a new connection, the app sends INCRBY again. Some client libraries, such as ioredis, do so by default, and report no error.',
  'lesson.lost-reply.question': 'The retry is on its way to n1. What will the balance be?',
  'lesson.lost-reply.option.ten': '10: Redis recognises the command, and repeats its reply.',
  'lesson.lost-reply.option.twenty': '20: Redis executes it again.',
  'lesson.lost-reply.option.error': '10: Redis undid the first one when the connection broke.',
  'lesson.lost-reply.reveal':
    'Commands have no identity, so Redis cannot tell a retry from a second deposit. Not retrying is no cure: it loses the deposit whenever the request was lost.',
  'lesson.lost-reply.step.twice':
    'n1 has balance = 20, after one deposit of 10. RPUSH and PUBLISH repeat their effect in the same way, and a repeated LPOP removes a second element.',
  'lesson.lost-reply.change':
    'The same fault, but the app gives the deposit an ID, and stores it with HSET deposits d1 10. The balance is the sum of the deposits.',
  'lesson.lost-reply.variant': 'a deposit with an ID',
  'lesson.lost-reply.a': 'After the retry, n1 has balance = 20.',
  'lesson.lost-reply.b': 'After the retry, n1 has one deposit of 10.',
  'lesson.lost-reply.conclusion':
    'A command is safe to repeat, or idempotent, if running it twice leaves the same data as running it once. State the result instead of the change, and keep the ID for the retry.',
  'lesson.lost-reply.task':
    'Add order 7 to the key orders: choose Run a command… in the menu of n1. Then send the same command again, as a retry would. The order must be there only once.',
  'lesson.lost-reply.hint':
    'Send exactly the same write twice. A list keeps both copies; which type keeps each member once?',
  'lesson.lost-reply.closing':
    'This Node.js test finds the bug in real code. sim.everyFault runs the deposit once for each fault at each of its commands. With INCRBY, it fails and names the lost reply. With a script that remembers the ID, it passes.',
} as const;
