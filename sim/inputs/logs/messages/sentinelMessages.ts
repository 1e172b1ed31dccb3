/** Explanations of Sentinel's log messages. Each comment names the C function that logs the message. */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import type { MessageRow } from './messageRow.ts';

const PRIMARY_DOWN: Phrase = said`The primary stopped, hung or is unreachable, or sentinel auth-pass is wrong. A primary that keeps reporting itself as a replica also counts as down.`;
const PEER_DOWN: Phrase = said`It stopped, hung or moved to another address, it announces an unreachable address, as behind Docker's NAT, or the password is wrong.`;
const UNSAVED: Phrase = said`This sentinel could not save its state in its configuration file. It keeps running, but may have an outdated primary after a restart.`;

const checkPeer = (address: string, name: string): Phrase =>
  said`Send PING to ${address} from the sentinel's machine. If it is gone for good, run SENTINEL RESET ${name} on each sentinel, 30 s apart, while the primary is up.`;

export const SENTINEL_MESSAGES: readonly MessageRow[] = [
  // Redis logs this message in sentinelCheckSubjectivelyDown.
  {
    id: 'sdown-primary',
    names: ['event'],
    words: /^\+sdown master \S+ (\S+) (\d+)/,
    weight: 'problem',
    example: '+sdown master orders 10.0.0.1 6379',
    explain: (_, host, port) => ({
      meaning: said`This sentinel considers the primary ${host}:${port} down. That is only its own view: an automatic failover needs a quorum of sentinels to agree (+odown).`,
      causes: PRIMARY_DOWN,
      next: said`Read the log of ${host}:${port}, starting down-after-milliseconds earlier (30 s by default). Check whether the other sentinels logged +sdown too.`,
    }),
  },
  // Redis logs this in sentinelCheckSubjectivelyDown. After a failover, the former primary is listed as a replica.
  {
    id: 'sdown-replica',
    names: ['event'],
    words: /^\+sdown slave (\S+) \S+ \d+ @ (\S+)/,
    weight: 'problem',
    example: '+sdown slave 10.0.0.2:6379 10.0.0.2 6379 @ orders 10.0.0.1 6379',
    explain: (_, replica, name) => ({
      meaning: said`This sentinel got no valid reply from ${replica}, a replica or former primary, for down-after-milliseconds. It does not choose a server that is down for promotion.`,
      causes: PEER_DOWN,
      next: checkPeer(replica, name),
    }),
  },
  // Redis logs this in sentinelCheckSubjectivelyDown. The majority in sentinelGetLeader counts all known sentinels.
  {
    id: 'sdown-sentinel',
    names: ['event'],
    words: /^\+sdown sentinel \S+ (\S+) (\d+) @ (\S+)/,
    weight: 'problem',
    example: '+sdown sentinel b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2 10.0.0.2 26379 @ orders 10.0.0.1 6379',
    explain: (_, host, port, name) => ({
      meaning: said`This sentinel got no valid reply from the sentinel ${host}:${port} for down-after-milliseconds. A failover still needs a majority of all known sentinels, including those that are down.`,
      causes: PEER_DOWN,
      next: checkPeer(`${host}:${port}`, name),
    }),
  },
  // Redis logs this message in sentinelCheckObjectivelyDown.
  {
    id: 'odown',
    names: ['event'],
    words: /^\+odown master \S+ (\S+) (\d+) #quorum (\d+)\/(\d+)/,
    weight: 'problem',
    example: '+odown master orders 10.0.0.1 6379 #quorum 2/2',
    explain: (_, host, port, count, quorum) => ({
      meaning: said`Enough sentinels consider the primary ${host}:${port} down: ${count}, at a quorum of ${quorum}. A failover also needs a leader, elected by a majority of all known sentinels.`,
      causes: PRIMARY_DOWN,
      next: said`Look in every sentinel's log for +switch-master or -failover-abort, and in the log of ${host}:${port} for the cause.`,
    }),
  },
  // Redis logs this message in sentinelFailoverWaitStart.
  {
    id: 'not-elected',
    names: ['event'],
    words: /^-failover-abort-not-elected master (\S+)/,
    weight: 'problem',
    example: '-failover-abort-not-elected master orders 10.0.0.1 6379',
    explain: (_, name) => ({
      meaning: said`This sentinel got too few votes to lead a failover of ${name}. It needs both the quorum and a majority of all sentinels that it knows, including those that are gone.`,
      causes: said`Too many sentinels are unreachable, replaced sentinels are still counted, the vote was split, or another sentinel won.`,
      next: said`Run SENTINEL CKQUORUM ${name}. If it counts sentinels that are gone for good, run SENTINEL RESET on each sentinel, 30 s apart, once a primary is up.`,
    }),
  },
  // Redis logs this message in sentinelFailoverSelectSlave. The conditions come from sentinelSelectSlave.
  {
    id: 'no-good-replica',
    names: ['event'],
    words: /^-failover-abort-no-good-slave master (\S+)/,
    weight: 'problem',
    example: '-failover-abort-no-good-slave master orders 10.0.0.1 6379',
    explain: (_, name) => ({
      meaning: said`This sentinel led a failover of ${name}, but gave up because it knew no replica that it could promote.`,
      causes: said`The replicas are unknown to it, are unreachable, have replica-priority 0, or lost their link over ten times down-after-milliseconds before the primary was marked down.`,
      next: said`Run SENTINEL REPLICAS ${name}, and check the address, flags, slave-priority and master-link-down-time of each replica.`,
    }),
  },
  // Redis logs this message in sentinelFailoverSendSlaveOfNoOne and sentinelFailoverWaitPromotion.
  {
    id: 'promotion-timed-out',
    names: ['event'],
    words: /^-failover-abort-slave-timeout master (\S+)/,
    weight: 'problem',
    example: '-failover-abort-slave-timeout master orders 10.0.0.1 6379',
    explain: (_, name) => ({
      meaning: said`This sentinel gave up a failover of ${name}, because it did not see the chosen replica become a primary within failover-timeout.`,
      causes: said`The replica became unreachable, or rename-command or an ACL blocks a command of the promotion, such as SLAVEOF, CONFIG or CLIENT.`,
      next: said`Run ROLE on the replica that +selected-slave names, since it may have been promoted anyway. Check its rename-command settings and ACL LOG.`,
    }),
  },
  // Redis logs this message in sentinelStartFailoverIfNeeded. A vote in sentinelVoteLeader also starts the delay.
  {
    id: 'failover-delayed',
    names: ['failoverDelayed'],
    words: / before \w+ \w+ +\d+ ([\d:]+)/,
    weight: 'step',
    example: 'Next failover delay: I will not start a failover before Thu Mar 12 10:06:00 2026',
    explain: (_, time) => ({
      meaning: said`This sentinel considers the primary down, but waits until ${time} on its clock before it tries to replace it. The delay is twice failover-timeout, 6 minutes by default.`,
      causes: said`It voted for another sentinel, which is normal in a successful failover, or its own attempt failed.`,
      next: said`If no +switch-master follows, look for -failover-abort in every sentinel's log. A lower failover-timeout shortens the delay.`,
    }),
  },
  // Redis logs this message in sentinelFailoverSwitchToPromotedSlave and sentinelProcessHelloMessage.
  {
    id: 'primary-switched',
    names: ['event'],
    words: /^\+switch-master (\S+) (\S+) (\d+) (\S+) (\d+)/,
    weight: 'step',
    example: '+switch-master orders 10.0.0.1 6379 10.0.0.2 6379',
    explain: (_, name, oldHost, oldPort, host, port) => ({
      meaning: said`This sentinel now reports ${host}:${port} as the primary of ${name}, instead of ${oldHost}:${oldPort}.`,
      causes: said`It completed a failover, or learned of one from another sentinel. A failover follows +odown or the command SENTINEL FAILOVER.`,
      next: said`Check that clients have moved to ${host}:${port}. Writes that only the former primary has are lost when it becomes a replica.`,
    }),
  },
  // Redis logs this message in sentinelRefreshInstanceInfo, which does not check that the two addresses differ.
  {
    id: 'own-replica',
    names: ['event'],
    words: /^\+convert-to-slave slave \S+ (\S+) (\d+) @ \S+ \1 \2$/,
    weight: 'problem',
    example: '+convert-to-slave slave 10.0.0.1:6379 10.0.0.1 6379 @ orders 10.0.0.1 6379',
    explain: (_, host, port) => ({
      meaning: said`This sentinel told the primary ${host}:${port} to become a replica of itself. Such a server can never sync, and by default rejects all writes from then on.`,
      causes: said`The sentinel lists the primary's address as a replica too. Its file has a stale known-replica line, or a replica announces that address.`,
      next: said`Check that no replica announces ${host}:${port}. Remove the known-replica line for that address from each sentinel's file while that sentinel is stopped. If no server is a primary, send that one REPLICAOF NO ONE.`,
    }),
  },
  // Redis logs this message in sentinelRefreshInstanceInfo.
  {
    id: 'converted-to-replica',
    names: ['event'],
    words: /^\+convert-to-slave slave (\S+) \S+ \d+ @ \S+ (\S+) (\d+)/,
    weight: 'step',
    example: '+convert-to-slave slave 10.0.0.1:6379 10.0.0.1 6379 @ orders 10.0.0.2 6379',
    explain: (_, replica, host, port) => ({
      meaning: said`This sentinel found ${replica} acting as a primary, and told it to replicate from ${host}:${port}. A sync discards any writes that only the demoted server has.`,
      causes: said`A former primary returned after a failover, a replica restarted without replicaof, or an operator promoted it without the sentinels.`,
      next: said`Check whether clients wrote to ${replica} while there were two primaries. To change the primary on purpose, stop the writers and use SENTINEL FAILOVER, which loses the writes that the old primary accepts until it is demoted.`,
    }),
  },
  // Redis logs this message in sentinelRefreshInstanceInfo.
  {
    id: 'replica-redirected',
    names: ['event'],
    words: /^\+fix-slave-config slave (\S+) \S+ \d+ @ \S+ (\S+) (\d+)/,
    weight: 'step',
    example: '+fix-slave-config slave 10.0.0.3:6379 10.0.0.3 6379 @ orders 10.0.0.2 6379',
    explain: (_, replica, host, port) => ({
      meaning: said`This sentinel found that the replica ${replica} had another address for its primary, and told it to replicate from ${host}:${port}.`,
      causes: said`The replica missed a failover, restarted with an old replicaof, or knows the same primary by another name or address.`,
      next: said`If this repeats, compare replicaof on ${replica} with sentinel monitor on every sentinel, and look for a script that changes it back.`,
    }),
  },
  // Redis logs this message in sentinelCheckTiltCondition.
  {
    id: 'tilt',
    names: ['event'],
    words: /^\+tilt /,
    weight: 'problem',
    example: '+tilt #tilt mode entered',
    explain: () => ({
      meaning: said`This sentinel did not run for over 2 s, or its clock jumped. It marks no server down and leads no failover until 30 s pass without another such gap.`,
      causes: said`A slow DNS lookup or disk blocked it, its CPU was throttled, its machine was paused, or its clock was set.`,
      next: said`With resolve-hostnames, time a lookup of each name, or use IP addresses. Also check the sentinel's CPU limit, its disk and the log of NTP.`,
    }),
  },
  // Redis logs this message in createSentinelAddr.
  {
    id: 'hostname-unresolved',
    names: ['unresolved'],
    words: /^Failed to resolve hostname '(.*)'/,
    weight: 'problem',
    example: "Failed to resolve hostname 'redis-0.redis'",
    explain: (_, host) => ({
      meaning: said`This sentinel could not resolve ${host} to an IP address. At its start, that can make it exit; later, slow lookups can delay a failover.`,
      causes: said`The resolve-hostnames setting is off, which is the default, or the name has no DNS record. Docker and Kubernetes remove the record of a stopped container or pod.`,
      next: said`Set sentinel resolve-hostnames yes, and run getent hosts on the sentinel's machine to test the name. Prefer fixed IP addresses, or names that outlive a container.`,
    }),
  },
  // Redis logs this message in sentinelFlushConfig, after the rename in rewriteConfigOverwriteFile fails.
  {
    id: 'sentinel-file-mounted',
    names: ['fileUnsaved'],
    words: /[Rr]esource busy/,
    weight: 'problem',
    example: 'WARNING: Sentinel was not able to save the new configuration on disk!!!: Device or resource busy',
    explain: () => ({
      meaning: UNSAVED,
      causes: said`The file itself is mounted into a container. A sentinel saves by replacing the file, and a mount point cannot be replaced.`,
      next: said`Mount the directory of the file instead of the file itself, or the sentinel forgets the current primary when it restarts.`,
    }),
  },
  // Redis logs this message in sentinelFlushConfig.
  {
    id: 'sentinel-file-unsaved',
    names: ['fileUnsaved'],
    weight: 'problem',
    example: 'WARNING: Sentinel was not able to save the new configuration on disk!!!: Permission denied',
    explain: () => ({
      meaning: UNSAVED,
      causes: said`The sentinel is not allowed to create a temporary file in the directory of its configuration file, or the disk is full.`,
      next: said`Make the file and its directory writable, check the free space, and run SENTINEL FLUSHCONFIG. Otherwise the sentinel forgets the current primary when it restarts.`,
    }),
  },
  // Redis logs this message in sentinelCheckConfigFile.
  {
    id: 'sentinel-file-required',
    words:
      /^Sentinel (?:config file \S+ is not writable: [\w -]+|needs config file on disk to save state|started without a config file)/,
    weight: 'problem',
    example: 'Sentinel config file /etc/redis/sentinel.conf is not writable: Permission denied. Exiting...',
    explain: () => ({
      meaning: said`This sentinel exits at its start, because it has no writable configuration file in which to save its state.`,
      causes: said`The file belongs to another user, or is read-only, as a Kubernetes ConfigMap is. The command line may also name no file.`,
      next: said`Copy the file once to a persistent directory that the sentinel can write, and pass that copy as its first argument.`,
    }),
  },
  // Redis logs this message in sentinelProcessHelloMessage.
  {
    id: 'sentinel-address-changed',
    names: ['event'],
    words: /^\+sentinel-address-switch master \S+ \S+ \d+ ip (\S+) port (\d+) for (\w{8})/,
    weight: 'step',
    example:
      '+sentinel-address-switch master orders 10.0.0.1 6379 ip 10.0.0.4 port 26379 for b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2',
    explain: (_, host, port, id) => ({
      meaning: said`The sentinel ${id} announced the address ${host}:${port}, which did not match what this sentinel had stored for that ID.`,
      causes: said`It restarted with a new address. If the line repeats, two sentinels may share an ID from a copied file, or a host name may resolve inconsistently.`,
      next: said`If this repeats, check that sentinel myid differs in every sentinel's file, and set sentinel announce-ip to a stable address.`,
    }),
  },
  // Redis logs this message in sentinelProcessHelloMessage.
  {
    id: 'sentinel-id-changed',
    names: ['event'],
    words: /^\+sentinel-invalid-addr sentinel (\w{8})\w* (\S+) (\d+)/,
    weight: 'step',
    example:
      '+sentinel-invalid-addr sentinel b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2 10.0.0.2 26379 @ orders 10.0.0.1 6379',
    explain: (_, id, host, port) => ({
      meaning: said`A sentinel with a different ID announced ${host}:${port}, which was the address of the sentinel ${id}.`,
      causes: said`That sentinel restarted without its saved file, and generated a new ID. If the line repeats, several sentinels may announce the same address.`,
      next: said`Keep each sentinel's file across restarts, and give each its own address. Check SENTINEL SENTINELS for stale entries, which raise the majority.`,
    }),
  },
  // Redis logs this message in sentinelResetMaster, but only for SENTINEL RESET.
  {
    id: 'sentinel-reset',
    names: ['event'],
    words: /^\+reset-master master (\S+)/,
    weight: 'step',
    example: '+reset-master master orders 10.0.0.1 6379',
    explain: (_, name) => ({
      meaning: said`This sentinel forgot the replicas, the other sentinels and any running failover of ${name}. It needs a reachable primary to discover the replicas again.`,
      causes: said`An operator or a script sent SENTINEL RESET, usually to remove stale entries.`,
      next: said`Check that SENTINEL REPLICAS ${name} lists the replicas again. Reset one sentinel at a time, and never while the primary is down.`,
    }),
  },
  // Redis logs this message in sentinelCommand.
  {
    id: 'monitoring-removed',
    names: ['event'],
    words: /^-monitor master (\S+) (\S+) (\d+)/,
    weight: 'notice',
    example: '-monitor master orders 127.0.0.1 6379',
    explain: (_, name, host, port) => ({
      meaning: said`This sentinel stopped monitoring ${name} at ${host}:${port}, and forgot its settings for that primary.`,
      causes: said`A client sent SENTINEL REMOVE. Some Kubernetes operators do that to replace a placeholder address.`,
      next: said`If ${name} is still in use, check that a +monitor line with the right address follows.`,
    }),
  },
];
