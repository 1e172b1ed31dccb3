/**
 * Sentinel strings that contain "master" or "slave": events, states, reply fields and directives. The engine refers to
 * them by the keys of these tables.
 *
 * Source: events, SENTINEL replies and the rewritten configuration file of redis-sentinel 7.0.15.
 */

/** Event names as they are logged and published. Clients and operators use them as channel names. */
export const SENTINEL_EVENT = {
  monitor: '+monitor',
  unmonitor: '-monitor',
  set: '+set',
  resetPrimary: '+reset-master',
  replica: '+slave',
  sentinel: '+sentinel',
  sentinelAddressSwitch: '+sentinel-address-switch',
  sentinelInvalidAddress: '+sentinel-invalid-addr',
  reboot: '+reboot',
  roleChange: '+role-change',
  roleMismatch: '-role-change',
  sdown: '+sdown',
  noSdown: '-sdown',
  odown: '+odown',
  noOdown: '-odown',
  tilt: '+tilt',
  noTilt: '-tilt',
  newEpoch: '+new-epoch',
  voteForLeader: '+vote-for-leader',
  tryFailover: '+try-failover',
  electedLeader: '+elected-leader',
  stateSelectReplica: '+failover-state-select-slave',
  selectedReplica: '+selected-slave',
  stateSendReplicaofNoOne: '+failover-state-send-slaveof-noone',
  stateWaitPromotion: '+failover-state-wait-promotion',
  promotedReplica: '+promoted-slave',
  stateReconfReplicas: '+failover-state-reconf-slaves',
  reconfSent: '+slave-reconf-sent',
  reconfInProgress: '+slave-reconf-inprog',
  reconfDone: '+slave-reconf-done',
  reconfSentTimeout: '-slave-reconf-sent-timeout',
  reconfSentBestEffort: '+slave-reconf-sent-be',
  failoverEnd: '+failover-end',
  failoverEndForTimeout: '+failover-end-for-timeout',
  switchPrimary: '+switch-master',
  abortNotElected: '-failover-abort-not-elected',
  abortNoGoodReplica: '-failover-abort-no-good-slave',
  abortReplicaTimeout: '-failover-abort-slave-timeout',
  abortPrimaryTimeout: '-failover-abort-master-timeout',
  configUpdateFrom: '+config-update-from',
  convertToReplica: '+convert-to-slave',
  fixReplicaConfig: '+fix-slave-config',
  scriptChild: '+script-child',
  scriptChildEnded: '-script-child',
  scriptError: '-script-error',
  scriptTimeout: '-script-timeout',
  commandLink: '-cmd-link-reconnection',
  pubsubLink: '-pubsub-link-reconnection',
} as const;

export type SentinelEventName = (typeof SENTINEL_EVENT)[keyof typeof SENTINEL_EVENT];

/** Instance types, as they appear in events and in the `flags` field of replies. */
export const INSTANCE_WORD = { primary: 'master', replica: 'slave', sentinel: 'sentinel' } as const;

/** SENTINEL subcommands whose names contain "master" or "slave". */
export const SENTINEL_COMMAND = {
  isPrimaryDown: 'is-master-down-by-addr',
  primaryAddress: 'get-master-addr-by-name',
  primary: 'master',
  primaries: 'masters',
  replicasOld: 'slaves',
} as const;

/** The `failover-state` of SENTINEL MASTER. */
export const FAILOVER_STATE_WORD = {
  none: 'none',
  'wait-start': 'wait_start',
  'select-replica': 'select_slave',
  'send-replicaof-noone': 'send_slaveof_noone',
  'wait-promotion': 'wait_promotion',
  'reconf-replicas': 'reconf_slaves',
  'update-config': 'update_config',
} as const;

/** Fields of SENTINEL MASTER, REPLICAS and SENTINELS. */
export const SENTINEL_FIELD = {
  primaryLinkDownTime: 'master-link-down-time',
  primaryLinkStatus: 'master-link-status',
  primaryHost: 'master-host',
  primaryPort: 'master-port',
  replicaPriority: 'slave-priority',
  replicaReplOffset: 'slave-repl-offset',
  replicaCount: 'num-slaves',
  primaryDownFlag: 'master_down',
} as const;

/** Keywords of `sentinel …` lines in the configuration file. Their legacy spellings are also accepted. */
export const SENTINEL_DIRECTIVE = {
  knownReplica: 'known-replica',
  knownReplicaOld: 'known-slave',
  rebootPeriod: 'master-reboot-down-after-period',
  /** Valkey's name for `master-reboot-down-after-period`. */
  rebootPeriodNew: 'primary-reboot-down-after-period',
  /**
   * A Faultline extension, not in Redis: a sentinel ends its failover in progress when a newer failover has superseded
   * it.
   */
  endOvertaken: 'end-overtaken-failovers',
} as const;

/** The name in SENTINEL DEBUG for the time that a replica may take to be reconfigured. */
export const RECONF_TIMEOUT_PARAMETER = 'slave-reconf-timeout';

/** Fields of INFO sentinel. */
export const INFO_SENTINEL = {
  primaries: 'sentinel_masters',
  primaryName: (index: number): string => `master${index}`,
  replicas: 'slaves',
} as const;

/** Texts about primaries in replies, error messages and the log. */
export const SENTINEL_TEXT = {
  unknownName: 'ERR No such master with that name',
  unknownDirectiveName: 'No such master with specified name.',
  duplicatePrimary: 'Duplicate master name.',
  noGoodReplica: 'NOGOODSLAVE No suitable replica to promote',
  noGoodPrimary: 'NOGOODPRIMARY Primary does not support FAILOVER command',
  notEnoughForQuorum: 'Not enough available Sentinels to reach the specified quorum for this master',
  crashAfterPromotion: 'Failure simulation: this Sentinel will crash after promoting the selected replica to master',
} as const;

/** SENTINEL HELP: the summary of each subcommand, by its syntax. */
export const SENTINEL_HELP: Readonly<Record<string, string>> = {
  'CKQUORUM <name>': 'Tells whether enough sentinels are reachable for a failover.',
  'CONFIG (GET <pattern>|SET <directive> <value>)': 'Reads or changes a directive that applies to all primaries.',
  'DEBUG [<timer> <milliseconds> ...]': 'Reads or changes internal timers.',
  'FAILOVER <name>': 'Promotes a replica now, without an election.',
  FLUSHCONFIG: 'Writes the configuration file now.',
  'GET-MASTER-ADDR-BY-NAME <name>': 'Shows the address of the current primary.',
  'INFO-CACHE [<name> ...]': 'Shows the last INFO that each server sent.',
  'IS-MASTER-DOWN-BY-ADDR <ip> <port> <epoch> <run-id>':
    "Asks for this sentinel's view of a primary, and for its vote.",
  'MASTER <name>': 'Describes one primary.',
  MASTERS: 'Describes all monitored primaries.',
  'MONITOR <name> <ip> <port> <quorum>': 'Begins to monitor a primary.',
  MYID: "Shows this sentinel's ID.",
  'PENDING-SCRIPTS': 'Lists the scripts that are running or queued.',
  'REMOVE <name>': 'Stops monitoring a primary.',
  'REPLICAS <name>': 'Describes the known replicas of a primary.',
  'RESET <pattern>': 'Forgets the replicas, sentinels and failovers of the matching primaries.',
  'SENTINELS <name>': 'Describes the other known sentinels of a primary.',
  'SET <name> <option> <value> ...': 'Changes how a primary is monitored.',
  'SIMULATE-FAILURE [CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]':
    'Makes this sentinel exit during a failover.',
};

/** All commands of a sentinel, as redis-sentinel 7.0.15 returns them for COMMAND LIST. */
export const SENTINEL_COMMANDS: readonly string[] = [
  'acl',
  'acl|cat',
  'acl|deluser',
  'acl|dryrun',
  'acl|genpass',
  'acl|getuser',
  'acl|help',
  'acl|list',
  'acl|load',
  'acl|log',
  'acl|save',
  'acl|setuser',
  'acl|users',
  'acl|whoami',
  'auth',
  'client',
  'client|caching',
  'client|getname',
  'client|getredir',
  'client|help',
  'client|id',
  'client|info',
  'client|kill',
  'client|list',
  'client|no-evict',
  'client|pause',
  'client|reply',
  'client|setname',
  'client|tracking',
  'client|trackinginfo',
  'client|unblock',
  'client|unpause',
  'command',
  'command|count',
  'command|docs',
  'command|getkeys',
  'command|getkeysandflags',
  'command|help',
  'command|info',
  'command|list',
  'hello',
  'info',
  'ping',
  'psubscribe',
  'publish',
  'punsubscribe',
  'role',
  'sentinel',
  'sentinel|ckquorum',
  'sentinel|config',
  'sentinel|debug',
  'sentinel|failover',
  'sentinel|flushconfig',
  'sentinel|get-master-addr-by-name',
  'sentinel|help',
  'sentinel|info-cache',
  'sentinel|is-master-down-by-addr',
  'sentinel|master',
  'sentinel|masters',
  'sentinel|monitor',
  'sentinel|myid',
  'sentinel|pending-scripts',
  'sentinel|remove',
  'sentinel|replicas',
  'sentinel|reset',
  'sentinel|sentinels',
  'sentinel|set',
  'sentinel|simulate-failure',
  'sentinel|slaves',
  'shutdown',
  'subscribe',
  'unsubscribe',
];
