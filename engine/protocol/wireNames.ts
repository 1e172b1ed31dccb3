/**
 * Redis strings that contain "master" or "slave". The engine uses "primary" and "replica" internally, and takes the
 * strings for clients, configuration files, sentinels and cluster nodes from here.
 *
 * Source: INFO, ROLE, CONFIG, COMMAND and SENTINEL of redis-server 7.0.15, and its sentinel and cluster files.
 */

export type ReplicationRole = 'primary' | 'replica';

/** The word for a role in ROLE, INFO, nodes.conf and CLUSTER NODES. */
export const roleWord = (role: ReplicationRole): 'master' | 'slave' => (role === 'primary' ? 'master' : 'slave');

/** Parses a role name, in its legacy or newer form. Returns `null` if it is not a role. */
export const roleOfWord = (word: string): ReplicationRole | null => {
  if (word === 'master') return 'primary';
  return word === 'slave' || word === 'replica' ? 'replica' : null;
};

/**
 * The sender and recipient named in the log when a command from the primary, a replica or the AOF fails. The error
 * reply itself is never sent.
 */
export const UNSENT_ERROR_PARTIES = {
  primary: { from: 'replica', to: 'master' },
  replica: { from: 'master', to: 'replica' },
  file: { from: 'server', to: 'AOF-loading-client' },
} as const;

/** The legacy and current names of REPLICAOF, in lower case. */
export const COMMAND_SLAVEOF = 'slaveof';
export const COMMAND_REPLICAOF = 'replicaof';

/** Fields in the replication section of INFO. */
export const INFO_REPLICATION = {
  primaryHost: 'master_host',
  primaryPort: 'master_port',
  primaryLinkStatus: 'master_link_status',
  primaryLastIoSecondsAgo: 'master_last_io_seconds_ago',
  primarySyncInProgress: 'master_sync_in_progress',
  primaryLinkDownSinceSeconds: 'master_link_down_since_seconds',
  replicaReadReplOffset: 'slave_read_repl_offset',
  replicaReplOffset: 'slave_repl_offset',
  replicaPriority: 'slave_priority',
  replicaReadOnly: 'slave_read_only',
  connectedReplicas: 'connected_slaves',
  minReplicasGood: 'min_slaves_good_slaves',
  failoverState: 'master_failover_state',
  replicationId: 'master_replid',
  secondReplicationId: 'master_replid2',
  replicationOffset: 'master_repl_offset',
} as const;

/** Returns a replica's field name in INFO replication: `slave0`, `slave1`, … */
export const infoReplicaName = (index: number): string => `slave${index}`;

/** The number in `slaveN`, or null. */
export const infoReplicaIndex = (field: string): number | null =>
  /^slave[0-9]+$/.test(field) ? Number(field.slice('slave'.length)) : null;

/** Older names of configuration options. */
const CONFIG_ALIAS_OF: Readonly<Record<string, string>> = {
  'hash-max-listpack-entries': 'hash-max-ziplist-entries',
  'hash-max-listpack-value': 'hash-max-ziplist-value',
  'list-max-listpack-size': 'list-max-ziplist-size',
  'zset-max-listpack-entries': 'zset-max-ziplist-entries',
  'zset-max-listpack-value': 'zset-max-ziplist-value',
  'busy-reply-threshold': 'lua-time-limit',
  'cluster-replica-no-failover': 'cluster-slave-no-failover',
  'cluster-replica-validity-factor': 'cluster-slave-validity-factor',
  'min-replicas-max-lag': 'min-slaves-max-lag',
  'min-replicas-to-write': 'min-slaves-to-write',
  'repl-ping-replica-period': 'repl-ping-slave-period',
  'replica-announce-ip': 'slave-announce-ip',
  'replica-announce-port': 'slave-announce-port',
  'replica-ignore-maxmemory': 'slave-ignore-maxmemory',
  'replica-lazy-flush': 'slave-lazy-flush',
  'replica-priority': 'slave-priority',
  'replica-read-only': 'slave-read-only',
  'replica-serve-stale-data': 'slave-serve-stale-data',
  replicaof: 'slaveof',
};

/** The older name of an option, or null. CONFIG GET knows both. */
export const configAlias = (name: string): string | null => CONFIG_ALIAS_OF[name] ?? null;

const CONFIG_NAME_OF: ReadonlyMap<string, string> = new Map(
  Object.entries(CONFIG_ALIAS_OF).map(([name, alias]) => [alias, name]),
);

/** Returns the internal name for any lower-case spelling of an option. */
export const configName = (spelled: string): string => CONFIG_NAME_OF.get(spelled) ?? spelled;

/** The subcommand of CLUSTER that REPLICAS replaced, in lower case. */
export const CLUSTER_REPLICAS_OLD = 'slaves';

/** The role of a node in CLUSTER SHARDS, which calls replicas `replica`. */
export const shardRole = (role: ReplicationRole): 'master' | 'replica' => (role === 'primary' ? 'master' : 'replica');

/** The error replies of CLUSTER that contain the word "master". */
export const CLUSTER_TEXT = {
  setSlotNeedsPrimary: 'ERR Please use SETSLOT only with masters.',
  targetIsReplica: 'ERR Target node is not a master',
  nodeIsReplica: 'ERR The specified node is not a master',
  followsReplica: 'ERR I can only replicate a master, not a replica.',
  followerNotEmpty: 'ERR To set a master the node must be empty and without assigned slots.',
  ownPrimary: "ERR Can't forget my master!",
  unknownPrimary: "ERR I'm a replica but my master is unknown to me",
  primaryDown: 'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE',
  resetWithKeys: "ERR CLUSTER RESET can't be called with master nodes containing keys",
} as const;

/** CLIENT LIST and CLIENT KILL types. */
export const CLIENT_TYPE_PRIMARY = 'master';
export const CLIENT_TYPE_REPLICA = 'replica';
export const CLIENT_TYPE_REPLICA_OLD = 'slave';

/** Errors for replicas, and for clients of replicas. */
export const NO_PRIMARY_LINK = 'NOMASTERLINK';
export const PRIMARY_DOWN_ERROR = "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";

/** Name of the INFO field for keys with an expiry on a writable replica. */
export const INFO_EXPIRES_TRACKED = 'slave_expires_tracked_keys';

/** Name of the field for replicas' output buffers in INFO and MEMORY STATS. */
export const INFO_MEMORY_OF_REPLICAS = 'mem_clients_slaves';
export const STATS_MEMORY_OF_REPLICAS = 'clients.slaves';

/** The old name of `redis.REPL_REPLICA` in scripts. */
export const SCRIPT_REPL_SLAVE = 'REPL_SLAVE';
