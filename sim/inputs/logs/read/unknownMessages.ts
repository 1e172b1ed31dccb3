/**
 * Classifies the messages that `decodeMessage` does not know. Most are irrelevant to an outage, but warnings may
 * matter.
 */

/** Matches the start of messages that are harmless, or that only accompany a known message. */
const ROUTINE: RegExp = new RegExp(
  `^(?:${[
    String.raw`\d+ changes in \d+ seconds|BGSAVE done|Fork CoW|(?:RDB|AOF rewrite): \d+ MB|RDB (?:memory|has|is|transfer)`,
    'Background (?:saving|AOF|append|RDB|transfer)|Starting automatic|Residual parent|Parent agreed|Concatenating',
    'AOF |SYNC append|(?:Creating|Opening) AOF|Removing the|Successfully |Reading |Loading |Reused RDB|DB loaded from',
    'Configuration loaded|monotonic clock|Increased maximum|Supervised by|Module |Static Module|<\\w+> |CONFIG REWRITE ex',
    'Sentinel new configuration|Accepted |Client closed|DB \\d+: |\\d+ clients connected|Killing running|There is a child',
    '(?:MASTER|PRIMARY|Primary) <-> |(?:Master|Primary) replied to PING|(?:Caching|Discarding) |Successful partial',
    'Full resync requested|Delay next BGSAVE|Current BGSAVE|No BGSAVE|Waiting for|Diskless rdb|Streamed RDB|Starting to ',
    'Replica (?:bio|main) thread|Replica \\S+ (?:is capable|rdb channel)|PSYNC is not possible|Dual channel',
    'Connection with (?:replica|slave)|Retrying with SYNC|Found an empty AOF|Migrating to orphaned|Replica is about to',
    'REPLICAOF would result|Cleaning slot|Node \\w{40}|NODE \\w{40}|Cluster (?:meet|is currently)|Saving the cluster',
    '(?:New )?[cC]onfigEpoch|(?:Assigning|Importing|Migrating|Marking) slot|Slot (?:range |\\d)|Setting myself',
    'Reconfiguring node|All \\w+ replication stream|Shard id|Freeing outbound|Ignore stale',
    '(?:Myself become|This is) the best|Replica rank|Mismatch in topology|Sending MEET',
  ].join('|')})`,
);

/** Matches harmless messages that sound like problems. Most are about the machine, and appear at every start. */
const BENIGN: RegExp = new RegExp(
  `^(?:${[
    'Warning: (?:Could not create server TCP listening socket ::|32 bit)|Could not create server TCP .* ::',
    'WARNING:? (?:The TCP|Memory|overcommit|you have|supervised|Changing databases|Your system|\\w+ does not require)',
    "You requested maxclients|Server can't set maximum open|Failed to write PID|systemd super",
    String.raw`\(Non critical\)|<lua> Unable to determine|!!! Warning: short read|Can't attach the (?:replica|slave)`,
    'Could not \\w+ tmp config file',
    'Background \\w+ terminated by signal [13]0|Received SIGUSR1|FAILOVER to \\S+ time out|Failover request received|WARNING: configEpoch collision',
  ].join('|')})`,
);

const FAILURE =
  /\b(?:error|fail(?!over)|unable|can't|cannot|could not|abort|refus|denied|corrupt|deleting keys|received (?:sig|shutdown)|exiting now)/i;

/** Classifies a message that the decoder does not know. It is a `warning` if its level or text shows a failure. */
export const classifyUnknownMessage = (message: string, isWarning: boolean): 'routine' | 'warning' | 'other' => {
  const isRoutine = ROUTINE.test(message);
  if (isRoutine && !isWarning) return 'routine';
  if (BENIGN.test(message)) return 'routine';
  if (FAILURE.test(message)) return 'warning';
  return isRoutine ? 'routine' : isWarning && /\w/.test(message) ? 'warning' : 'other';
};

/** Returns whether text without a server's log prefix shows that a server failed to start, or crashed. */
export const isFatalText = (text: string): boolean =>
  /FATAL CONFIG FILE ERROR|Fatal error, can't open config|Killed process \d+ \((?:redis|valkey)|OOMKilled/.test(text);
