/** Explanations of log messages about replication. Each comment names the C function that logs the message. */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { amountText } from '../../../base/text/formatValues.ts';
import type { MessageRow } from './messageRow.ts';

const UNREACHABLE: Phrase = said`The machine of the primary is down, its address has changed, or a firewall drops the traffic. A primary that hangs can look the same.`;
const TRY_PING: Phrase = said`Send PING to the primary with redis-cli from the replica's machine. INFO replication on the replica shows the address that it uses.`;
const SILENT_PRIMARY: Phrase = said`The network or the machine of the primary failed, or a slow command, a fork or swapping blocked one of the two servers.`;
const CHECK_SILENCE: Phrase = said`Check the primary's log, its SLOWLOG GET and the network. Keep repl-timeout well above the longest pause and repl-ping-replica-period.`;
const READ_PRIMARY_LOG: Phrase = said`Look in the primary's log at that time for output buffer limits, a timeout or a restart.`;

const madeReplica = (primary: string): Phrase =>
  said`A command made this server a replica of ${primary}. By default it rejects writes, and a full sync replaces all its data.`;

export const REPLICATION_MESSAGES: readonly MessageRow[] = [
  // Redis logs this message in syncWithMaster and connectWithMaster.
  {
    id: 'primary-refused-connection',
    names: ['connectFailed'],
    words: /: Connection refused/,
    weight: 'problem',
    example: 'Error condition on socket for SYNC: Connection refused',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica tried to connect to ${itsPrimary}, and the connection was refused. It retries every second, and receives no new data meanwhile.`,
      causes: said`The primary is not running, its bind setting omits that address, or the port is wrong. In a container, 127.0.0.1 is the container itself.`,
      next: said`Check that the primary is running. Compare its bind and port settings with the address in INFO replication on the replica. If it has stopped, look at which data it would load before you start it: a primary that starts with older data, or none, overwrites that of its replicas.`,
    }),
  },
  // Redis logs this message in connectWithMaster. After a failed DNS lookup, it prints an unrelated errno.
  {
    id: 'primary-address-unusable',
    names: ['connectFailed'],
    words: /^Unable to connect/,
    weight: 'problem',
    example: 'Unable to connect to MASTER: Invalid argument',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica could not begin to connect to ${itsPrimary}. It retries every second, and receives no new data meanwhile.`,
      causes: said`The host name does not resolve, in which case the error text is misleading. Less often, there is no route or no free file descriptor.`,
      next: said`Resolve the primary's name with getent hosts on the replica's machine. In Kubernetes, a pod has no DNS record by default until it is ready.`,
    }),
  },
  // Redis logs this message in replicationCron after repl-timeout, or in syncWithMaster if the kernel gives up first.
  {
    id: 'primary-unreachable',
    names: ['connectFailed', 'connectTimedOut'],
    words: /^Timeout|timed out|No route to host|is unreachable/,
    weight: 'problem',
    example: 'Timeout connecting to the MASTER...',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica got no reply while connecting to ${itsPrimary}. It keeps trying, and receives no new data meanwhile.`,
      causes: UNREACHABLE,
      next: TRY_PING,
    }),
  },
  // Redis logs this in syncWithMaster and receiveSynchronousResponse. Up to 6.2, Redis logs a failed read as if it were
  // an error reply from the primary.
  {
    id: 'handshake-broken',
    names: ['connectFailed', 'rejected', 'syncFailed'],
    words:
      /^Error condition.*(?:reset by peer|Broken pipe|SSL|TLS|error:)|-Reading from master|^Failed to read response|^\w+ did not re/,
    weight: 'problem',
    example: "Error reply to PING from master: '-Reading from master: Connection reset by peer'",
    explain: ({ itsPrimary }) => ({
      meaning: said`This server is a replica, so by default it rejects writes. The connection to ${itsPrimary} failed before a sync could begin.`,
      causes: said`The TLS settings of the two sides differ, the primary was stopping, a proxy closed the connection, or the peer is not a Redis server.`,
      next: said`Check tls-replication and the primary's log. If you never configured that primary, this server's port may be open to outsiders: firewall it, and set a password.`,
    }),
  },
  // Redis logs this in syncWithMaster. With tls-replication, it prints no reason for a refused connection.
  {
    id: 'primary-connection-failed',
    names: ['connectFailed'],
    weight: 'problem',
    example: 'Error condition on socket for SYNC: (null)',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica could not connect to ${itsPrimary}. It retries every second, and receives no new data meanwhile.`,
      causes: said`The primary is not running, or its address is wrong. With TLS, Redis logs (null) for a refused connection. Less often, the TLS settings of the two sides differ.`,
      next: said`Check that the primary is running, and send it PING from the replica's machine. If it replies, compare the TLS settings and ports of both. If it has stopped, look at which data it would load before you start it: a primary that starts with older data, or none, overwrites that of its replicas.`,
    }),
  },
  // Redis logs this message in syncWithMaster, quoting the primary's reply from clientAcceptHandler.
  {
    id: 'primary-protected',
    names: ['rejected'],
    words: /DENIED \w* ?(?:is r|R)unning in protected mode/,
    weight: 'problem',
    example: "Error reply to PING from master: '-DENIED Redis is running in protected mode'",
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica cannot sync, because ${itsPrimary} is in protected mode and accepts only loopback connections.`,
      causes: said`The primary has no password, and protected-mode is on, which is the default.`,
      next: said`Set requirepass and masterauth on every data node, and give clients and sentinels the password. Turn protected-mode off only behind a firewall.`,
    }),
  },
  // Redis logs this message in syncWithMaster, quoting the primary's reply from authCommand.
  {
    id: 'primary-without-password',
    names: ['rejected'],
    words: /without any password configured|no password is set/,
    weight: 'problem',
    example:
      'Unable to AUTH to MASTER: -ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica sent a password, but ${itsPrimary} has none. It cannot sync until the two settings agree.`,
      causes: said`Only some nodes were given the password, or the primary restarted and forgot a requirepass from CONFIG SET.`,
      next: said`Set requirepass on the primary, or an empty masterauth on the replica. If the primary has restarted, first compare DBSIZE on both: the sync replaces the replica's data.`,
    }),
  },
  // Redis logs this message in syncWithMaster, slaveTryPartialResynchronization and readSyncBulkPayload.
  {
    id: 'replica-not-authenticated',
    names: ['rejected'],
    words: /NOAUTH|WRONGPASS|invalid password|NOPERM/,
    weight: 'problem',
    example: 'Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair or user is disabled.',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica lacks the password or a permission that ${itsPrimary} requires. It keeps trying to sync.`,
      causes: said`The masterauth setting is missing or outdated, often on a former primary. NOPERM means that the ACL user may not run the command.`,
      next: said`Set masterauth, and masteruser if there is one, on every data node, including the first primary. An ACL user needs +psync, +replconf and +ping.`,
    }),
  },
  // Redis logs this message in syncWithMaster and slaveTryPartialResynchronization.
  {
    id: 'primary-loading',
    names: ['rejected'],
    words: /\bLOADING /,
    weight: 'step',
    example: "Error reply to PING from master: '-LOADING Redis is loading the dataset in memory'",
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica cannot sync yet, because ${itsPrimary} is loading data. It retries automatically.`,
      causes: said`The primary has just started, or it is itself a replica in a full sync.`,
      next: said`Wait for the load to finish. INFO persistence on the primary estimates the remaining time in loading_eta_seconds.`,
    }),
  },
  // Redis logs this in slaveTryPartialResynchronization, quoting the primary's reply from syncCommand. It logs a
  // MASTERDOWN reply in syncWithMaster.
  {
    id: 'primary-is-replica',
    names: ['rejected'],
    words: /Can't SYNC while not connected|MASTERDOWN/,
    weight: 'problem',
    example:
      "Master is currently unable to PSYNC but should be in the future: -NOMASTERLINK Can't SYNC while not connected with my master",
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica cannot sync, because ${itsPrimary} is itself a replica whose replication link is down.`,
      causes: said`A failover is under way, or replicaof names a former primary. If it lasts, a server may replicate from itself, or two from each other.`,
      next: said`Run ROLE on every data node. If none is a primary and no failover is under way, send REPLICAOF NO ONE to the one with the newest data, by DBSIZE and master_repl_offset. Writes that it lacks are lost.`,
    }),
  },
  // Redis logs this message in syncWithMaster, slaveTryPartialResynchronization and readSyncBulkPayload.
  {
    id: 'sync-rejected',
    names: ['rejected'],
    weight: 'problem',
    example: "Error reply to PING from master: '-ERR max number of clients reached'",
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica tried to sync, and ${itsPrimary} sent an error or an unexpected reply. The reply describes that server, not this one.`,
      causes: said`The primary cannot save (MISCONF), runs a long script (BUSY), is in a FAILOVER, has reached maxclients, or has SYNC and PSYNC disabled, as in many managed services.`,
      next: said`Read the primary's log, and fix the error there. The replica retries automatically.`,
    }),
  },
  // Redis logs this message in freeClient, which also runs when the replica closes the link.
  {
    id: 'primary-link-lost',
    names: ['linkLost'],
    weight: 'step',
    example: 'Connection with master lost.',
    explain: ({ itsPrimary }) => ({
      meaning: said`The replication link from this server to ${itsPrimary} was closed by one of the two sides, or broke. A server that remains a replica reconnects automatically.`,
      causes: said`The primary stopped or dropped the replica, or the network failed. A promotion or a change of primary also closes the link.`,
      next: READ_PRIMARY_LOG,
    }),
  },
  // Redis logs this message in replicationCron.
  {
    id: 'primary-timed-out',
    names: ['linkTimedOut'],
    weight: 'problem',
    example: 'MASTER timeout: no data nor PING received...',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica read nothing from ${itsPrimary} for repl-timeout, 60 s by default. It closes the link and reconnects.`,
      causes: SILENT_PRIMARY,
      next: CHECK_SILENCE,
    }),
  },
  // Redis logs this message in readSyncBulkPayload.
  {
    id: 'transfer-broken',
    names: ['syncFailed'],
    words: /I\/O error (?:trying to sync|reading bulk count)/,
    weight: 'problem',
    example: 'I/O error trying to sync with MASTER: connection lost',
    explain: ({ itsPrimary }) => ({
      meaning: said`The connection to ${itsPrimary} broke before this replica had the whole snapshot of a full sync. The next attempt starts from the beginning.`,
      causes: said`The primary dropped the replica for client-output-buffer-limit replica or repl-timeout, its snapshot failed, or it stopped.`,
      next: READ_PRIMARY_LOG,
    }),
  },
  // Redis logs this message in replicationCron.
  {
    id: 'transfer-timed-out',
    names: ['syncFailed'],
    words: /Timeout receiving bulk data/,
    weight: 'problem',
    example:
      "Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter in redis.conf to a larger value.",
    explain: ({ itsPrimary }) => ({
      meaning: said`During a full sync, this replica read nothing from ${itsPrimary} for repl-timeout, 60 s by default. The next attempt starts from the beginning.`,
      causes: SILENT_PRIMARY,
      next: CHECK_SILENCE,
    }),
  },
  // Redis logs this message in syncWithMaster and readSyncBulkPayload.
  {
    id: 'transfer-not-stored',
    names: ['syncFailed'],
    words: /Opening the temp file|writing to the DB dump file|rename the temp DB/,
    weight: 'problem',
    example: 'Opening the temp file needed for MASTER <-> REPLICA synchronization: Permission denied',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica could not store the snapshot from ${itsPrimary} on its own disk. The full sync failed, and is retried.`,
      causes: said`Its data directory is full, read-only or owned by another user, or the snapshot file is a mount point. By default a sync needs the disk even without persistence.`,
      next: said`Run CONFIG GET dir on the replica. Make that directory writable for the server, with space for a second snapshot.`,
    }),
  },
  // Redis logs this message in closeClientOnOutputBufferLimitReached.
  {
    id: 'replica-buffer-limit',
    names: ['overflowed'],
    words: / omem=(\d+)/,
    weight: 'problem',
    example:
      'Client id=7 addr=10.0.0.2:41000 flags=S omem=268435456 cmd=psync scheduled to be closed ASAP for overcoming of output buffer limits.',
    explain: (_, bytes) => ({
      meaning: said`This server dropped a replica whose output buffer had reached client-output-buffer-limit replica. The line reports ${amountText(Number(bytes))} for that buffer.`,
      causes: said`Writes piled up during a full sync, which can then fail at every attempt. A slow replica, a burst of writes or one huge value also fills the buffer.`,
      next: said`Raise the hard and soft limits of client-output-buffer-limit replica above the volume of writes during one full sync. The primary needs that much free memory.`,
    }),
  },
  // Redis logs this message in replicationCron.
  {
    id: 'replica-timed-out',
    names: ['replicaTimedOut'],
    words: /: (\S+)/,
    weight: 'problem',
    example: 'Disconnecting timedout replica (streaming sync): 10.0.0.2:6379',
    explain: (_, replica) => ({
      meaning: said`This server dropped the replica ${replica}, after it saw no acknowledgement or no progress in a full sync for repl-timeout, 60 s by default.`,
      causes: said`The network or the machine of the replica failed, or a slow command, a slow disk or swapping blocked one of the two servers.`,
      next: said`Read the log of ${replica} at that time. If it was only busy, raise repl-timeout on both servers.`,
    }),
  },
  // Redis logs this in freeClient. Valkey also logs it for the snapshot connection of a successful dual-channel sync.
  {
    id: 'replica-link-lost',
    names: ['replicaLost'],
    words: /^Connection with \w+ (\S+) lost/,
    weight: 'notice',
    example: 'Connection with replica 10.0.0.2:6379 lost.',
    explain: (_, replica) => ({
      meaning: said`A connection between this server and its replica ${replica} was closed by one of the two sides, or broke.`,
      causes: said`The replica stopped, a role changed, or a timeout or buffer limit was reached. The end of a dual-channel sync or of redis-cli --rdb can also log it.`,
      next: said`Check that INFO replication lists ${replica} as online. If it does not, read that replica's log.`,
    }),
  },
  // Redis logs this message in masterTryPartialResynchronization.
  {
    id: 'backlog-lacking',
    names: ['backlogLacking'],
    words: /^Unable to partial resync with \w+ (\S+)/,
    weight: 'problem',
    example: 'Unable to partial resync with replica 10.0.0.2:6379 for lack of backlog (Replica request was: 5001).',
    explain: (_, replica) => ({
      meaning: said`The replica ${replica} asked to resume from a position outside the backlog, this server's buffer of recent writes. It needs a full sync instead.`,
      causes: said`More was written while the replica was disconnected or behind than repl-backlog-size holds.`,
      next: said`Set repl-backlog-size on every data node above the bytes written per second times the longest disconnection that you expect.`,
    }),
  },
  // Redis logs this message in masterTryPartialResynchronization. Redis 3.2 compares run IDs.
  {
    id: 'replication-id-mismatch',
    names: ['resumeRefused'],
    words: /(?:Replication ID|Runid) mismatch/,
    weight: 'notice',
    example:
      "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for 'a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1', my replication IDs are 'b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2' and '0000000000000000000000000000000000000000')",
    explain: () => ({
      meaning: said`A replica asked to resume a history of writes that this server does not know. It needs a full sync, which replaces any data that it has.`,
      causes: said`This is normal when a node first becomes a replica, as in a new cluster. It also follows a restart of this server, or the return of a former primary.`,
      next: said`A new replica needs no action. If the primary has just restarted, check its DBSIZE: replicas copy an empty primary too.`,
    }),
  },
  // Redis logs this message in masterTryPartialResynchronization.
  {
    id: 'replica-ahead',
    names: ['resumeRefused'],
    words: /second ID was (\d+), but I can reply up to (\d+)/,
    weight: 'step',
    example:
      'Partial resynchronization not accepted: Requested offset for second ID was 29360, but I can reply up to 3815',
    explain: (_, asked, known) => ({
      meaning: said`A replica has ${amountText(Number(asked) - Number(known))} of the previous replication stream that this server lacks, and a full sync discards that. It may hold writes, or only pings and sentinel messages.`,
      causes: said`A former primary kept running after a failover, a replica was promoted while behind, or this server restarted from an older snapshot.`,
      next: said`Check in your application's logs whether it wrote around the failover or restart. Setting min-replicas-to-write limits how long an isolated primary accepts writes.`,
    }),
  },
  // Redis logs this message in replicaofCommand. The client name comes from sentinelSetClientName.
  {
    id: 'made-replica-by-sentinel',
    names: ['following'],
    words: /^(?:REPLICAOF|SLAVE OF) (\S+) enabled .* name=sentinel-/,
    weight: 'step',
    example:
      "REPLICAOF 10.0.0.2:6379 enabled (user request from 'id=9 addr=10.0.0.3:41000 name=sentinel-a1a1a1a1-cmd cmd=exec')",
    explain: (_, primary) => ({
      meaning: madeReplica(primary),
      causes: said`A sentinel sends this command during a failover, when a former primary returns, or when a replica has the wrong primary.`,
      next: said`Look in the sentinels' logs for +switch-master, +convert-to-slave or +fix-slave-config.`,
    }),
  },
  // Redis logs this in replicaofCommand, often during a deployment's setup. Valkey hides client names by default, so
  // this row also matches a sentinel's command there.
  {
    id: 'made-replica',
    names: ['following'],
    words: /^(?:REPLICAOF|SLAVE OF) (\S+)/,
    weight: 'notice',
    example: "REPLICAOF 10.0.0.2:6379 enabled (user request from 'id=9 addr=10.0.0.9:41000 name= cmd=replicaof')",
    explain: (_, primary) => ({
      meaning: madeReplica(primary),
      causes: said`An operator, a script or a sentinel sent REPLICAOF. Attackers also send it to servers that are open to the internet.`,
      next: said`Identify the client by addr= in the line. If ${primary} is not your server, firewall the port, set a password, and check the machine for an intrusion.`,
    }),
  },
  // Redis logs this message in replicaofCommand, or in syncCommand for FAILOVER.
  {
    id: 'made-primary',
    names: ['promoted'],
    weight: 'step',
    example: "MASTER MODE enabled (user request from 'id=9 addr=10.0.0.3:41000 name=sentinel-a1a1a1a1-cmd cmd=exec')",
    explain: () => ({
      meaning: said`A command made this server a primary. It keeps the data that it has, and receives nothing more from its former primary.`,
      causes: said`A sentinel promoted it, or an operator or a tool used REPLICAOF NO ONE or FAILOVER.`,
      next: said`Run ROLE on every data node, and check that there is only one primary and that clients write to it.`,
    }),
  },
];
