/**
 * The English wording of the messages in files of format generations v1 and v2: importer warnings, notes and
 * findings. Keys are the current templates; values are the released ones, with the current placeholder numbers. This
 * table lets stored messages be translated into Korean.
 *
 * Invariant: the released templates never change. When you reword one of these messages, update only its key.
 */
export const RELEASED_ENGLISH: Readonly<Record<string, string>> = {
  'the cluster has only {0} {0|primary|primaries}: if one fails, there is no majority left to elect a replacement':
    'a cluster of {0} primaries: without one of them the others are no majority, and nobody is elected in its place',
  'run at least three primaries on separate machines, each with a replica':
    'three primaries or more, on machines of their own, with a replica each',
  'the cluster has no replicas: if a primary fails, its slots are unavailable until it returns':
    'a cluster without replicas: the slots of a dead primary are gone until it comes back',
  'give each primary a replica on another machine: --cluster-replicas 1':
    'a replica for each primary, on another machine: --cluster-replicas 1',
  '{0} of {1} primaries are on machine {2}: if it fails, the remaining primaries are not a majority':
    '{0} of {1} primaries are on machine {2}: when it dies the others are no majority',
  '{0} of {1} primaries are in {2}: if that zone fails, the remaining primaries are not a majority, and replicas cannot vote':
    '{0} of {1} primaries are in {2}: when it goes dark the others are no majority, and replicas cannot elect each other',
  '{0} of the {1} writes from the {2} s before the fault were lost':
    '{0} of the {1} writes of the {2} s before it lost',
  '{0}, and its replicas then copy that state': '{0}, and its replicas take that over',
  'add two replicas, and three sentinels on separate machines':
    'two replicas, and three sentinels on machines of their own',
  'an unauthenticated client sends {0} to {1}': 'a stranger sends {1} {0}',
  "an unauthenticated client got the reply '{0}'": "a client that never authenticated was answered '{0}'",
  'set requirepass and masterauth on every node, and sentinel auth-pass on every sentinel':
    'requirepass and masterauth at every node, sentinel auth-pass at every sentinel',
  'even reads fail for {0} s': 'not even reads are answered for {0} s',
  'writes continue': 'writes go on',
  'writes are rejected, but reads continue': 'writes are refused, and reads go on',
  'the container is limited to {0} MB and maxmemory is not set: when the dataset reaches the limit, every node is OOM-killed, and killed again after it reloads the data':
    'the container may take {0} MB, and maxmemory is not set: when the data have grown to that, every node is killed, and killed again when it has loaded them',
  'the container is limited to {0} MB and maxmemory is {1} MB: that leaves too little for buffers and copy-on-write after a fork, so the server is OOM-killed':
    'the container may take {0} MB, and maxmemory is {1} MB: buffers and what a child copies do not fit in besides, and the server is killed',
  'writes fill the available memory ({0} MB in this run)': 'writes fill the memory, which is {0} MB in this run',
  'two primaries fail in succession, and {0} cannot replicate from the first new primary':
    'two primaries fail in turn, and {0} cannot follow the first new one',
  'failover-timeout is {0}: a failover that is waiting for one replica stays in progress that long; if the new primary fails in that time, the sentinels can end up telling two primaries to replicate from each other':
    'failover-timeout {0}: a failover that waits for one replica stays open that long; if the new primary fails meanwhile, the sentinels can end with two primaries that are told to follow each other',
  "after scaling from {0} to {1} pods and back, the sentinels still count the removed pods: a failover needs {2} of {3} votes, but without the primary's pod only {4} {4|remains|remain}":
    "scaled from {0} to {1} pods and back, the sentinels still count those that are gone: {2} of {3} must vote, and without the primary's pod {4} are left",
  'after scaling down, send SENTINEL RESET to each sentinel in turn, 30 s apart':
    'after scaling down, send SENTINEL RESET to each sentinel, one after another with 30 s between them',
  '{0} is scaled to {1} pods and back with kubectl scale, then {2} loses power':
    'kubectl scale takes {0} to {1} pods and back, then {2} loses its power',
  "the pods of {0} are not required to run on separate nodes: two can run on the primary's node, and if it fails, the remaining sentinels are not a majority":
    "nothing keeps the pods of {0} apart: two may be on the primary's node, and when that dies the other sentinels are no majority",
  'the pods of {0} are not required to run on separate nodes: two can share a node, and if it fails, the remaining sentinels are not a majority':
    'nothing keeps the pods of {0} apart: two may share a node, and when that dies the sentinels of the others are no majority',
  'the node running {0} loses power': 'the node of {0} loses its power',
  '{0} of {1} pods of {2} can be evicted at the same time: during a node drain, too few sentinels remain to elect a primary':
    '{0} of {1} pods of {2} may be away at once: while nodes are drained too few sentinels are left to elect a primary',
  '{0} nodes are drained at the same time, and new pods cannot be scheduled for {1} s':
    '{0} nodes are drained at once, and there is no room for new pods for {1} s',
  'the liveness probe kills a server that is unresponsive for {0} s: one slow command can trigger a failover':
    'the liveness probe ends a server that stands still for {0} s: one slow command, and the primary loses its role',
  '{0} is paused for {1} s': '{0} stands still for {1} s',
  'writes fail until the fault is cleared': 'no writes until the failure is repaired',
  'writes still fail after the fault is cleared': 'no writes, not even when the failure is repaired',
  'writes recover automatically after {0} s': 'writes come back by themselves after {0} s',
  '{0}, {1} s of write downtime, {2} {2|write|writes} lost': '{0}, {1} s without writes, {2} writes lost',
  '1 failover': 'one failover',
  'there is only one sentinel: if it is down, a failed primary is not replaced':
    'one sentinel: without it there is no majority, and a dead primary is not replaced',
  'there are only two sentinels: if one is down, there is no majority and a failed primary is not replaced':
    'two sentinels: without one of them there is no majority, and a dead primary is not replaced',
  'quorum is {0} with {1} sentinels: {2} are enough to elect a leader, but not to mark the primary ODOWN':
    'quorum {0} of {1} sentinels: {2} could elect a leader, but may not find the primary to be down',
  'quorum is 1 with {0} sentinels: a single sentinel that loses contact with a healthy primary starts a failover':
    'quorum 1 of {0} sentinels: one that alone has lost sight of a healthy primary starts a failover',
  '{0} cannot reach {1}': '{0} does not see {1}',
  "{0} of {1} sentinels are on the primary's machine: if it fails, the remaining sentinels are not a majority":
    '{0} of {1} sentinels are on the machine of the primary: when it dies the others are no majority',
  'down-after-milliseconds is {0}: a {1} s pause, such as a slow command or a fork, triggers a failover of a healthy primary':
    'down-after-milliseconds {0}: a healthy primary that stands still for {1} s, in a slow command or a fork, loses its role',
  'down-after-milliseconds is {0}: sentinels wait that long before they react to a failed primary':
    'down-after-milliseconds {0}: for that long nobody does anything about a dead primary',
  'every replica has replica-priority 0: none can be promoted, so a failed primary is not replaced':
    'every replica has replica-priority 0: none may be promoted, and a dead primary is not replaced',
  'no faults': 'nothing fails',
  '{0} is upgraded, then the primary fails': '{0} is upgraded, and the primary fails',
  'all nodes are upgraded, then a replica is rolled back to {0}': 'all are upgraded, and a replica goes back to {0}',
  'No upgrade step strands old-version nodes.': 'At no step are nodes of the old version left behind.',
  'Avoid a failover to an upgraded node while old-version nodes remain: they cannot read {0} snapshots and end up with no data.':
    'From the first upgraded node on, no failover must lead to it while others are left: they cannot read the snapshots of {0}, and end without data.',
  'A node cannot be rolled back: the old version cannot read the snapshots that {0} writes.':
    'There is no way back to the old version, once the primary is {0}.',
  'A node can be rolled back to the old version.': 'A node can go back to the old version.',
  '; {0} may run one, but services built from source are not simulated: specify an image':
    '; {0} may be some, and what is built from sources is not run here: give the image',
  "{0} belongs to the profile '{1}' and is not started": "{0} belongs to the profile '{1}', and is not started",
  '{0} do not run Redis and are ignored: {1}': '{0} run no Redis, and are left out: {1}',
  'runs {0} and is ignored': 'runs {0}, and is left out',
  'runs {0} and is ignored: if it is a proxy in front of Redis, note that simulated clients connect directly to the servers':
    'runs {0}, and is left out: if it stands between clients and Redis, note that clients connect to the servers themselves here',
  'has no image and is ignored; if this is an override file, pass both files: -f compose.yaml -f {0}':
    'has no image, and is left out; if this file changes another one, give both: -f compose.yaml -f {0}',
  'is built from source and is ignored': 'is built from sources, and is left out',
  'is built from source and is ignored; it may be a sentinel, and the results apply to the deployment without it':
    'is built from sources, and is left out; it may be a sentinel, and what is said here is of the deployment without it',
  'is built from source and is ignored; it may be a Redis server, and the results apply to the deployment without it':
    'is built from sources, and is left out; it may be a server, and what is said here is of the deployment without it',
  'is not supported and is not run: only redis-cli ping is supported':
    'is not understood, and asks nobody here: only redis-cli ping is',
  'ports are published but no address is announced: clients outside the container network will be given internal addresses that they cannot reach (replica-announce-ip, sentinel announce-ip, cluster-announce-ip); this was not tested, because simulated clients are inside the network':
    "ports are published, and no address is announced: clients outside the containers' network will be told addresses inside it, and reach nobody (replica-announce-ip, sentinel announce-ip, cluster-announce-ip); this was not run: its clients are inside",
  'a node in its cluster': 'a node of its cluster',
  'no command that creates the cluster was recognised; assuming it is created from all {0} nodes, with {1} {1|replica|replicas} per primary':
    'no service creates the cluster; taken to be created by hand, of all {0} nodes with {1} replicas for each primary',
  "'{0}' has no effect on placement in the simulation": "'{0}' places nothing here",
  '{0} cannot be read, but is optional': '{0} cannot be read, and is not required',
  'runs redis-cli and is ignored': 'runs redis-cli, and is left out',
  'applies only to the first start: after that, the image asks the sentinel':
    'counts at the first start only: later the image asks the sentinel',
  'the sentinel that it queries': 'the sentinel that it asks',
  'is missing; assuming {0}, the only primary': 'is missing; taken to be {0}, the only primary',
  'is set, but {0} has no password': 'is given, but {0} has no password',
  'variable {0} takes its value from the shell or --env':
    'the variable {0} has the value that the shell or --env gives it',
  'variable {0} is not set; using an empty string':
    'the variable {0} has no value here, and nothing stands in its place',
  'variable {0} is not set; using its default': 'the variable {0} has no value here, its default is used',
  'is specified twice; the last value is used': 'is given twice; the last counts',
  '{0}; its variables are not set': '{0}; its variables have no values here',
  'which it monitors': 'which it watches',
  'is {0}, but services.{1} sets {2}': 'is {0}, but services.{1} says {2}',
  'the quorum is {0}, but only 1 sentinel monitors {1}, so it can never be reached':
    'is {0}, but 1 sentinel watches {1}: they can never agree that it is down',
  'the quorum is {0}, but only {1} sentinels monitor {2}, so it can never be reached':
    'is {0}, but {1} sentinels watch {2}: they can never agree that it is down',
  'host port {0} cannot be shared by {1} replicas': 'the host port {0} cannot be given to {1} replicas',
  '{0}, unless they run in a swarm that load-balances connections; assuming that they do':
    '{0}, unless a swarm runs them and hands connections out to all; taken to be so',
  'is not a variable assignment (NAME=value) and is ignored': 'is no variable (NAME=value), and is left out',
  "{0}: the users in '{1}' are not loaded; the default user is assumed to be the same as without that file":
    "{0}: the users in '{1}' are not known here; the default user is taken to be as if there were no such file",
  '{0}: {1} is ignored: the simulation does not run scripts': '{0}: {1} is left out: no scripts are run here',
  '{0}: {1} is ignored: {2}': '{0}: {1} is left out: {2}',
  '{0}: {1} is ignored: the version being simulated lacks this setting or this value':
    '{0}: {1} is left out: it is of a newer version than the one that runs here',
  '{0}: {1} is also used by {2} on the same machine; in the simulation each has its own copy':
    '{0}: {1} is that of {2} too, on the same machine; each has its own here',
  '{0}: {1}:{2} matches none of the given files and is ignored':
    '{0}: {1}:{2} is none of the given files, and is left out',
  '{0}: is set, but {1} has no password': '{0}: is given, but {1} has no password',
  '{0}: the quorum is {1}, but {2} sets {3}': '{0}: the quorum is {1}, but {2} says {3}',
  '{0}: the quorum is {1}, but only 1 sentinel monitors {2}, so it can never be reached':
    '{0}: the quorum is {1}, but 1 sentinel watches {2}: they can never agree that it is down',
  '{0}: the quorum is {1}, but only {2} sentinels monitor {3}, so it can never be reached':
    '{0}: the quorum is {1}, but {2} sentinels watch {3}: they can never agree that it is down',
  '{0}: assuming that {1}:{2} is {3} ({4}), which does not specify its address':
    '{0}: {1}:{2} is taken to be {3} ({4}), which does not say where it is',
  "{0}: the password is given as a hash; using '{1}' as a placeholder":
    "{0}: the password is given as a hash; '{1}' stands for it",
  'servers that exit are not restarted: the files do not specify a service manager':
    'nobody starts a server again that ended: the files name no service manager',
  'their addresses put all servers on one machine; 127.0.0.1 refers to that machine':
    'all servers are on one machine, as their addresses say; 127.0.0.1 stands for it',
  '{0}: assuming a cluster of {1} nodes with {2} {2|replica|replicas} per primary; pass a nodes.conf to override this':
    '{0}: taken to be made a cluster of {1} nodes with {2} replicas for each primary; a nodes.conf says otherwise',
  '{0} listens only on {1}, so {2} could not connect to it':
    '{0} listens on {1} alone, and {2} could not connect to it',
  '{0} is in protected mode without a password, so {1} could not connect to it':
    '{0} is in protected mode without a password, and {1} could not connect to it',
  'node IDs and epochs are regenerated: only slot assignments and replication roles are taken from the file':
    'node IDs and epochs are new: only who has which slots, and who follows whom, is of the file',
  'no redis.conf was given: using the Redis defaults': "no redis.conf is given: Redis's defaults hold",
  '{0}:{1}: {2}: is flagged {3} and is ignored': '{0}:{1}: {2}: is {3}, and is left out',
  '{0}:{1}: {2}: was down ({3}), but is running in the simulation': '{0}:{1}: {2}: was down ({3}), and runs here',
  '{0}: slot {1} was being migrated; the migration is ignored': '{0}: the slot {1} was under way, and is not here',
  'installs a chart: pass its values in a separate file': 'installs a chart: give its values in a file of their own',
  'is a Terraform file with no recognised Redis resource': "is Terraform's, and has no Redis that is known here",
  'a Redis cluster with {0} {0|primary|primaries} and {1} {1|replica|replicas} per primary':
    'a cluster of Redis with {0} primaries and {1} replicas for each',
  'a standalone Redis server': 'a Redis alone',
  "is a managed service from {0}, whose failover logic is not public; you can simulate {1} instead: write it as a scenario's topology":
    'is a service of {0}, whose failover nobody outside knows; what can be simulated is {1}: write it as the topology of a scenario',
  'restart policy unless-stopped': 'a restart policy: unless-stopped',
  'a separate node for each pod': 'a node for each pod',
  'a disruption budget with maxUnavailable {0}': 'a disruption budget: maxUnavailable {0}',
  'liveness probe failureThreshold {0}': '{0} failures of the liveness probe in a row',
  'a different placement': 'another placement',
  "does not identify its chart; assuming Bitnami's {0}": 'says not which chart it is for; taken to be {0} of Bitnami',
  'spreads the pods across zones; assuming {0} zones': 'spreads the pods over zones; taken to be {0} of them',
  'is off, so pods may share a machine; assuming one machine per pod':
    'is off, so pods may share a machine; taken to have one each',
  'is {0}, but there is only 1 sentinel: the quorum can never be reached':
    'is {0}, but there is 1 sentinel: they can never agree that the primary is down',
  'is {0}, but there are only {1} sentinels: the quorum can never be reached':
    'is {0}, but there are {1} sentinels: they can never agree that the primary is down',
  'is false, so Helm would not install it; assuming true': 'is false, so Helm would not install it; taken to be true',
  'is not modelled: the number of pods is fixed at replicaCount':
    'is not modelled: there are as many pods as replicaCount says',
  "is not modelled: simulated clients query the sentinels instead of using the primary pod's label":
    "is not modelled: clients here ask the sentinels, and do not go by the label of the primary's pod",
  'is not modelled: a sentinel loses its saved state on every start':
    'is not modelled: at each start a sentinel forgets what it wrote',
  'is not modelled: a starting node does not force a failover': 'is not modelled: a starting node forces no failover',
  'is not modelled: the first rollout is assumed to start the pods in order':
    'is not modelled: the first roll-out is taken to be in order',
  'is not used: with sentinels, all pods use replica.persistence':
    'is not used: with sentinels all pods are as replica.persistence says',
  'is not used: with sentinels, all pods use replica.configuration':
    'is not used: with sentinels all pods are as replica.configuration says',
  'is {0}, so replicas connect to that port, but the primary listens on {1}: they never reach it':
    'is {0}, where replicas look for their primary, and it listens on {1}: they never find it',
  'everything runs as {0}: no file specifies a version; use --as to choose one':
    'everything runs as {0}: no file names a version, but --as can',
  'the images correspond to {0}': 'runs as {0}, as the images say',
  '{0} does not identify a version; assuming {1}': '{0} does not say which version that is; taken to be {1}',
  'the mount at {0} is not read': 'what is mounted at {0} is not read',
  'is not used on a primary: the image queries the sentinel only on replicas':
    'is not used by a primary: the image asks for replicas only',
  "'{0}' is mounted as a single file, which cannot be replaced: the sentinel loses its state on every start":
    "'{0}' is mounted as a single file, which cannot be replaced: at each start a sentinel forgets what it knew",
  'not read by this image: {0}': 'this image reads none of: {0}',
  'queries other servers at startup, but its handling of the replies is not modelled: every start behaves like the first':
    'asks others when it starts, and what it does with their answers is not followed: each start is like the first',
  '{0}: installs {1} and is ignored': '{0}: installs {1}, and is left out',
  "runs its image's default command, which is not modelled": 'runs what its image has, and is not followed',
  "{0}: is not applied; to include it, pass the output of 'kubectl kustomize'":
    "{0}: is not applied; what 'kubectl kustomize' makes has it",
  "{0}: '{1}' is not fetched, so its contents are missing": "{0}: '{1}' is not looked up, and missing here",
  'assumed to be a copy of the official {0} image': 'taken to be a copy of the official image {0}',
  'Secret {0} is not in these files, so its variables are not set':
    'Secret {0} is not in these files, and its variables are missing here',
  'has a value that is only known in the running pod, so it is not set':
    'has a value that only the running pod knows, and is missing here',
  'is not true, so a node loses nodes.conf at each restart and the cluster does not recognise it':
    'is not true, so nodes.conf ends with its pod: one that is made anew is a stranger to its cluster',
  '{0}: {1} {2} is not in these files, so its values are missing; pass its file too':
    '{0}: {1} {2} is not in these files, so what it says is missing here; give its file too',
  '{0}: the values in {1} are missing: only the values in this file are read':
    '{0}: what {1} says is missing here: only the values in this file are read',
  "{0}: '{1}' sets a single list item, which is not supported; put the whole list in the values":
    "{0}: '{1}' sets one item of a list, which is not read; write the list into the values",
  'is not supported and has no effect in the simulation': 'is not understood, and does nothing here',
  'runs scripts that call each other, which the importer cannot interpret; specify the server command directly':
    "starts scripts that start each other, and cannot be followed here; give the server's own command",
  "what is started depends on the runtime output of '{0}', which the importer cannot determine; specify the server command directly":
    "what is started depends on what '{0}' says then, and cannot be followed here; give the server's own command",
  'no ACLs, replicas load snapshots from disk, no hostname support in Sentinel, one AOF file instead of a directory':
    'no ACLs, replicas that load snapshots from the disk, sentinels that know no names, one AOF file instead of a directory',
  'no hostname support in Sentinel, no FAILOVER command, repl-diskless-sync off by default, one AOF file instead of a directory':
    'sentinels know no names, no FAILOVER command, repl-diskless-sync off by default, one AOF file instead of a directory',
  'RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus, re-execution of blocked commands':
    'RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus, blocked commands that are executed anew',
  'the 7.2 changes, RDB version 12, hash field expiry': 'what 7.2 brought, RDB version 12, expiry of hash fields',
  'the 7.4 changes, additional data types, full sync over a separate connection, changes to eviction and I/O threads':
    'what 7.4 brought, further data types, full synchronisation over a connection of its own, other eviction and I/O threads',
  'same as Redis 7.2: RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus':
    'as Redis 7.2: RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus',
  'the 7.2 changes, dual-channel replication (off by default), replicated slot migration state, changes to I/O threads':
    'what 7.2 brought, dual-channel replication (off by default), slot moves that replicas take part in, other I/O threads',
  'the 8.0 changes, faster failure detection and elections when several cluster primaries fail simultaneously':
    'what 8.0 brought, faster detection and elections when several primaries of a cluster fail at once',
  'the 8.1 changes, atomic slot migration, multiple databases in a cluster, hash field expiry':
    'what 8.1 brought, atomic slot migration, several databases in a cluster, expiry of hash fields',
  '{0} is simulated as Redis 7.0; the real version differs: {1}': '{0} runs as Redis 7.0, and differs from it: {1}',
  '{0} does not identify a version, so its differences are unknown':
    '{0} does not say which version that is, so its differences are not known',
  'no primary for clients to connect to': 'no primary that clients could go to',
  'its sentinels monitor {0} primaries; pass each of these deployments separately':
    'its sentinels watch {0} primaries; give each of these deployments alone',
  '{0} primaries ({1}), but no sentinels and no cluster; put each primary in a separate file':
    '{0} primaries ({1}), and neither sentinels nor a cluster; give each of them in a file of its own',
  // Descriptions of the scenarios that are made for a deployment file.
  'How this deployment behaves under random faults.': 'What this deployment makes of whatever strikes it.',
  'No replica can replace this server: the service is down until it restarts with the data on its disk.':
    'Nobody takes the place of this server: there is no service until it is back, with what its disk has.',
  'No replica is promoted to replace this pod: the service is down until it restarts with the data on its disk.':
    'No replica takes the place of this pod: there is no service until it is back, with what its disk has.',
  'All servers run on one machine: the service is down until it restarts with the data on its disk.':
    'All servers are on one computer: there is no service until it is back, with what its disk has.',
  'No replica takes over the slots of this primary: the service is down until it restarts with the data on its disk.':
    'Nobody takes over the slots of this primary: there is no service until it is back, with what its disk has.',
  'How this cluster responds, with no operator action, when the machine of a primary loses power and reboots.':
    'What this cluster does by itself when the machine of a primary loses power, and comes back.',
  'How this deployment responds, with no operator action, when the machine of its primary loses power and reboots.':
    'What this deployment does by itself when the machine of its primary loses power, and comes back.',
};

/**
 * Returns the English template by which old releases identified the message `code`, and a function that maps its
 * current placeholder numbers, such as the 0 of `{0}`, to the old ones.
 */
export const releasedMessage = (
  code: string,
): { readonly code: string; readonly renumber: (name: string) => string } => {
  const template = Object.hasOwn(RELEASED_ENGLISH, code) ? RELEASED_ENGLISH[code] : undefined;
  if (template === undefined) return { code, renumber: (name) => name };
  const order = [...template.matchAll(/\{(\d+)\}/g)].map(([, name]) => name);
  const renumber = (name: string): string => String(order.indexOf(name));
  return { code: renumbered(template, renumber), renumber };
};

/** Returns a language's translations, re-keyed by the message codes that old releases stored. */
export const forReleasedCodes = (language: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.keys(RELEASED_ENGLISH).flatMap((today) => {
      const { code, renumber } = releasedMessage(today);
      const template = language[today];
      return template === undefined ? [] : [[code, renumbered(template, renumber)]];
    }),
  );

const renumbered = (template: string, renumber: (name: string) => string): string =>
  template.replace(/(?<=\{)\d+(?=[,:|}])/g, renumber);
