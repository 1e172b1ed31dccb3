/**
 * The messages of a server's log that matter for high availability, from Redis 3.2 to today's Redis and Valkey. Runs of
 * real binaries and `explain` both read logs through `decodeMessage`.
 */

/** The regular expression that replaces each `<name>` placeholder in `PATTERNS`. */
const PATTERN_FRAGMENTS: Readonly<Record<string, string>> = {
  primary: '(?:MASTER|PRIMARY|[Mm]aster|[Pp]rimary)',
  replica: '(?:REPLICA|SLAVE|[Rr]eplica|[Ss]lave)',
  sync: '(?:MASTER|PRIMARY) <-> (?:REPLICA|SLAVE) sync',
  /** Later versions of Valkey print this before the lines of a dual-channel sync. */
  channel: '(?:Dual channel replication: )?',
  /** A cluster node ID, and the node name that later versions print after it. */
  node: '(\\w{40})(?: \\([^)]*\\))?',
};

/** The pattern of each known log message, matched at the start of the message. The first match wins. */
const PATTERNS = {
  event: '([-+][a-z][-a-z]+) (.*)',
  sentinelId: 'Sentinel (?:ID|runid) is (\\w+)',
  failoverRequested: "Executing user requested FAILOVER of '(.*)'",
  // Older sentinels name the voter by its address.
  voteSeen: '(\\w{40}|\\S+:\\d+) voted for (\\w{40}) (\\d+)',
  failoverDelayed: 'Next failover delay: I will not start a failover before \\w+ \\w+ +\\d+ ([\\d:]+)',
  unresolved: "Failed to resolve hostname '(.*)'",
  fileUnsaved: 'WARNING: Sentinel was not able to save the new configuration',

  starting: 'oO0OoO0OoO0Oo \\w+ is starting',
  version: '(Redis|Valkey) version=([\\d.]+)',
  mode: 'Running mode=(\\w+), port=(\\d+)',
  initialized: 'Server (?:initialized|started)',
  ready: '(?:Ready|The server is now ready) to accept connections(?: on port (\\d+))?',
  loading: 'Reading RDB (?:base file|preamble)|(Loading) RDB produced|DB loaded from (?:base|incr) file',
  loaded: 'DB loaded from (disk|append only file)(?:: ([\\d.]+))?',
  keysLoaded: 'Done loading RDB, keys loaded: (\\d+)',
  snapshotAge: 'RDB age (\\d+)',
  aofTruncated: '!!! Truncating the AOF',
  aofTailRefused: 'Unexpected end of file reading the append only file',
  signalled: 'Received (SIGTERM|SIGINT) scheduling shutdown',
  shutdownRequested: 'User requested shutdown',
  finalSave: 'Saving the final RDB snapshot',
  finalFsync: 'Calling fsync\\(\\) on the AOF file',
  shutdownFailed: "Error trying to save the DB, can't exit|Errors trying to shut down|SIGTERM received but errors",
  replicasInSync: '(\\d+) of (\\d+) replicas are in sync when shutting down',
  lagging: 'Lagging replica (\\S+) reported offset (\\d+) behind',
  exiting: '\\w+ is now ready to exit',
  crashed: '(?:Guru Meditation: |==> )(.*?)(?: #\\S+)?$',
  fatal:
    "((?:\\w+ [\\d.]+ crashed by signal: \\d+|Out Of Memory allocating \\d+ bytes|Fatal: can't update cluster config file|Fatal error loading the DB|Can't recover from AOF write error|Can't persist AOF for fsync error|(?:Bad file format|Unknown command '\\S{1,40}') reading the append only file|Error reading the append only file \\S+ error: unknown command '\\S{1,40}'|Unrecoverable error: corrupted cluster config file|Short read or OOM loading DB|Failed listening on port \\d+))",

  saveFailed:
    "(Background saving error|Can't save in background: .*|Background saving terminated by signal (?![13]0\\b)\\d+)",
  saveError:
    '((?:Write error (?:while )?saving DB|Failed opening the (?:temp )?RDB file|Error moving temp DB file) .*)',
  saveSucceeded: 'Background saving terminated with success|DB saved on disk',
  aofFailed:
    '(Error writing to the AOF file: .*|Short write while writing to the AOF file|Fail to fsync the AOF file: .*)',
  aofRecovered: 'AOF write error looks solved',
  slowFsync: 'Asynchronous AOF fsync is taking too long',
  slowScript: '(?:Lua slow|Slow) script detected: still in execution after (\\d+)',

  connecting: '(?:Connecting|Reconnecting) to <primary> (\\S+)',
  handshake: 'Non blocking connect for SYNC fired',
  connectFailed: '(?:Error condition on socket for SYNC|Unable to connect to <primary>): (.*)',
  connectTimedOut: 'Timeout connecting to the <primary>',
  rejected:
    "(?:Error reply to PING from <primary>|Unable to AUTH to <primary>|<primary> aborted replication with an error|Unexpected reply to PSYNC from <primary>|<primary> is currently unable to PSYNC but should be in the future): '?-?(.*?)'?$",
  resumeAsked: 'Trying a partial resynchronization \\(request (\\w*):(\\d+)',
  syncAsked: 'Partial resynchronization not possible \\(no cached',
  fullSync: 'Full resync from <primary>: (\\w+):(\\d+)',
  receiving: '<sync>: receiving (?:(\\d+) bytes|streamed)',
  flushing: '<sync>: Flushing old data|RDB signature and version check passed. Flushing old data',
  channelSync: '<channel>PSYNC is not possible, initialize RDB channel',
  channelJoined: '<channel>Trying a partial resynchronization using main channel \\(request (\\w+):(\\d+)',
  channelStreamed: '<channel>Successfully streamed replication data into memory',
  fullSyncDone: '<sync>: Finished with success',
  resumed: '<sync>: \\w+ accepted a Partial Resynchronization',
  historyChanged: '<primary> replication ID changed to (\\w+)',
  syncFailed:
    "(?:Replica bio thread: )?((?:I/O error (?:trying to sync with|reading bulk count from) <primary>|Timeout receiving bulk data|<primary> did not (?:reply to PSYNC|respond to command during SYNC)|Failed to read response from the server|Failed trying to load the <primary> synchronization DB|Can't handle RDB format version|Write error or short write writing to the DB dump file|Opening the temp file needed for|Failed trying to rename the temp DB).*)",
  linkLost: '(Connection with <primary> lost)',
  linkTimedOut: '<primary> timeout: no data nor PING received',
  // The old ID is empty on a replica that has synchronized with SYNC.
  branched: 'Setting secondary replication ID to (\\w*), valid up to offset: (\\d+)\\. New replication ID is (\\w+)',
  promoted: "<primary> MODE enabled(?: \\((user|failover) request(?: from '(.*))?)?",
  demoting: 'Before turning into a <replica>',
  following: "(?:REPLICAOF|SLAVE OF) (\\S+) enabled(?: \\(user request(?: from '(.*))?)?",

  replicaAsks: '<replica> (\\S+) asks for synchronization',
  backlogCreated: "Replication backlog created, my new replication IDs are '(\\w+)'",
  backlogFreed: 'Replication backlog freed',
  resumeAccepted: 'Partial resynchronization request from (\\S+) accepted',
  backlogLacking: 'Unable to partial resync with <replica> (\\S+) (for lack of backlog)',
  resumeRefused: 'Partial resynchronization not accepted: (.*)',
  channelOffered: '<channel>Sending to replica (\\S+) RDB end offset (\\d+)',
  snapshotStarted: 'Starting BGSAVE for SYNC',
  replicaOnline: 'Synchronization with <replica> (?:(\\S+) )?succeeded',
  replicaLost: 'Connection with <replica> (\\S+) lost',
  replicaTimedOut: 'Disconnecting timedout <replica>(?: \\([\\w ]+\\))?: (\\S+)',
  overflowed: 'Client .* flags=S.* omem=(\\d+) .*for overcoming of output buffer limits',
  handoverRequested: 'FAILOVER requested to',
  handedOver: 'Failover target \\S+ is synced, failing over',
  handoverAborted: 'FAILOVER to .* aborted: (.*)',

  clusterId: "(Node configuration loaded|No cluster configuration found), I'm (\\w{40})",
  ownAddress: 'IP address for this node updated to (\\S+)',
  addressUpdated: 'Address updated for node <node>, now (\\S+)',
  possiblyFailing: 'NODE <node> possibly failing',
  failed: 'Marking node <node> as failing',
  toldFailed: 'FAIL message received from <node> about <node>',
  failCleared: 'Clear FAIL state for node <node>: ?(.*)',
  clusterState: 'Cluster state changed: (ok|fail)',
  slotUnserved: 'Cluster is currently down: At least one hash slot',
  electionDelayed: 'Start of election delayed',
  electionStarted: 'Starting a failover election for epoch (\\d+)',
  voteGranted: 'Failover auth granted to <node> for epoch (\\d+)',
  voteDenied: 'Failover auth denied to <node>(?: for epoch \\d+| [^\\s:]+)? ?: (.*)',
  cannotFailOver: 'Currently unable to failover: (.*)',
  votesCounted: 'Needed quorum: (\\d+)\\. Number of votes received so far: (\\d+)',
  electionWon: 'Failover election won',
  epochWon: 'configEpoch set to \\d+ after successful failover',
  takeover: 'Taking over (?:the <primary>|from \\w{40})',
  manualAccepted: '(Manual|Forced) failover user request accepted',
  manualPaused: 'Received replication offset for paused',
  manualRequested: 'Manual failover requested by <replica> <node>',
  slotAssigned: 'Assigning slot (\\d+) to node <node>',
  manualTimedOut: 'Manual failover timed out',
  reconfigured: 'Configuration change detected. Reconfiguring myself as a replica of (?:node )?<node>',
  shardFailover: 'A failover occurred in shard \\w+; node <node> (?:failed over|lost \\d+ slot\\(s\\)) to node <node>',
} as const;

export type MessageName = keyof typeof PATTERNS;

export interface DecodedLogMessage {
  readonly name: MessageName;
  /** The capture groups of the message's pattern. A group that did not match is an empty string. */
  readonly groups: readonly string[];
}

const anchored = (source: string): RegExp =>
  new RegExp(`^(?:${source.replace(/<(\w+)>/g, (_, name: string) => PATTERN_FRAGMENTS[name] ?? '')})`);

const GROUP_SIZE = 10;
const ENTRIES = Object.entries(PATTERNS);

const CAPTURE = /(?<!\\)\((?!\?)/g;

const anyOf = (entries: typeof ENTRIES): RegExp =>
  new RegExp(anchored(entries.map(([, source]) => source).join('|')).source.replace(CAPTURE, '(?:'));

/**
 * Matches any known message, so that the many other log lines are ruled out in one test. `GROUPS` identifies a known
 * message in two steps: first its group of ten patterns, then its pattern. That is faster than trying about ninety
 * patterns in turn.
 */
const ANY: RegExp = anyOf(ENTRIES);
const GROUPS: readonly (readonly [RegExp, readonly (readonly [MessageName, RegExp])[]])[] = Array.from(
  { length: Math.ceil(ENTRIES.length / GROUP_SIZE) },
  (_, index) => {
    const entries = ENTRIES.slice(index * GROUP_SIZE, (index + 1) * GROUP_SIZE);
    return [anyOf(entries), entries.map(([name, source]) => [name as MessageName, anchored(source)])];
  },
);

export const isMessage = (message: string): boolean => ANY.test(message);

/** Identifies a log line, given without its prefix. Returns null if it is not a known message. */
export const decodeMessage = (message: string): DecodedLogMessage | null => {
  const group = GROUPS.find(([any]) => any.test(message));
  for (const [name, pattern] of group?.[1] ?? []) {
    const found: readonly (string | undefined)[] | null = pattern.exec(message);
    if (found !== null) return { name, groups: found.slice(1).map((one) => one ?? '') };
  }
  return null;
};

/** Handlers for log messages by name. Each receives the capture groups of its message's pattern. */
export type LogMessageHandlers = { readonly [Name in MessageName]?: (...groups: string[]) => void };

export const dispatchLogMessage = (rules: LogMessageHandlers, message: string): void => {
  const decoded = decodeMessage(message);
  if (decoded !== null) rules[decoded.name]?.(...decoded.groups);
};
