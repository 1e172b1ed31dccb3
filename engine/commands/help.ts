/**
 * The HELP subcommand of commands such as CLIENT and CONFIG, in Redis's layout: a heading, then each subcommand's
 * syntax and an indented summary. COMMAND DOCS uses the same summaries.
 */
import { SENTINEL_HELP } from '../protocol/sentinelNames.ts';
import { type Reply, Status } from '../protocol/reply.ts';
import { type CommandRow, NO_KEYS } from './command.ts';

/** The summary of each subcommand, by its syntax. */
export type Help = Readonly<Record<string, string>>;

const HELP: Readonly<Record<string, Help>> = {
  acl: {
    'CAT [<category>]': 'Lists the categories, or the commands in one.',
    'DELUSER <username> ...': 'Removes users and disconnects their clients.',
    'DRYRUN <username> <command> [<arg> ...]': 'Tells whether a user may run a request.',
    'GENPASS [<bits>]': 'Makes a random password, of 256 bits by default.',
    'GETUSER <username>': 'Shows the permissions of a user.',
    LIST: 'Shows every user as a line of an ACL file.',
    LOAD: 'Replaces all users with those in the ACL file.',
    'LOG [<count>|RESET]': 'Shows or clears the recent denials.',
    SAVE: 'Writes all users to the ACL file.',
    'SETUSER <username> [<rule> ...]': 'Applies rules to a user, who is created if necessary.',
    USERS: 'Lists the names of the users.',
    WHOAMI: 'Names the user of this connection.',
  },
  client: {
    'CACHING (YES|NO)': 'Decides whether the keys of the next command are tracked.',
    GETNAME: "Shows this connection's name.",
    GETREDIR: "Names the client that gets this connection's invalidations.",
    ID: "Shows this connection's ID.",
    INFO: "Shows this connection's line of CLIENT LIST.",
    'KILL (<ip:port>|<filter> <value> ...)': 'Closes connections. Filters: ID, TYPE, USER, ADDR, LADDR, SKIPME.',
    'LIST [TYPE <type>] [ID <client-id> ...]': 'Describes connections, one per line.',
    'NO-EVICT (ON|OFF)': 'Exempts this connection from maxmemory-clients.',
    'PAUSE <milliseconds> [WRITE|ALL]': "Holds back clients' writes, or all their commands.",
    'REPLY (ON|OFF|SKIP)': 'Turns replies on or off, or omits the next one.',
    'SETNAME <name>': 'Names this connection.',
    'TRACKING (ON|OFF) [REDIRECT <client-id>] [PREFIX <prefix> ...] [BCAST] [OPTIN] [OPTOUT] [NOLOOP]':
      'Turns invalidation messages for cached keys on or off.',
    TRACKINGINFO: "Shows this connection's tracking options.",
    'UNBLOCK <client-id> [TIMEOUT|ERROR]': "Ends another client's blocking command.",
    UNPAUSE: 'Ends CLIENT PAUSE early.',
  },
  cluster: {
    'ADDSLOTS <slot> ...': 'Makes this node the owner of unassigned slots.',
    'ADDSLOTSRANGE <start-slot> <end-slot> ...': 'The same as ADDSLOTS, for ranges.',
    BUMPEPOCH: 'Gives this node the highest config epoch, without a vote.',
    'COUNT-FAILURE-REPORTS <node-id>': 'Counts the primaries that currently suspect a node.',
    'COUNTKEYSINSLOT <slot>': "Counts this node's keys in a slot.",
    'DELSLOTS <slot> ...': 'Makes this node forget the owners of slots.',
    'DELSLOTSRANGE <start-slot> <end-slot> ...': 'The same as DELSLOTS, for ranges.',
    'FAILOVER [FORCE|TAKEOVER]': 'Makes this replica replace its primary.',
    FLUSHSLOTS: 'Makes this node, which must be empty, give up its slots.',
    'FORGET <node-id>': 'Removes a node, and ignores gossip about it for a minute.',
    'GETKEYSINSLOT <slot> <count>': "Lists this node's keys in a slot.",
    INFO: "Shows the cluster's state and counters.",
    'KEYSLOT <key>': 'Computes the slot of a key.',
    LINKS: "Describes this node's connections on the cluster bus.",
    'MEET <ip> <port> [<bus-port>]': 'Starts a handshake with another node.',
    MYID: "Shows this node's ID.",
    NODES: 'Describes the known nodes, in the format of nodes.conf.',
    'REPLICAS <node-id>': 'Describes the replicas of a primary.',
    'REPLICATE <node-id>': 'Makes this node a replica of a primary.',
    'RESET [HARD|SOFT]': 'Forgets all other nodes and slots. HARD also renews the ID and the epochs.',
    SAVECONFIG: 'Writes nodes.conf now.',
    'SET-CONFIG-EPOCH <epoch>': 'Gives a new node its first config epoch.',
    'SETSLOT <slot> (IMPORTING <node-id>|MIGRATING <node-id>|NODE <node-id>|STABLE)':
      'Begins, completes or cancels the move of a slot.',
    SHARDS: 'Lists each shard with its slots and nodes.',
    SLOTS: 'Lists each range of slots with its nodes.',
  },
  command: {
    COUNT: 'Counts the commands.',
    'DOCS [<command> ...]': 'Shows the summary and the arguments of commands.',
    'GETKEYS <command> [<arg> ...]': 'Finds the keys in a request.',
    'GETKEYSANDFLAGS <command> [<arg> ...]': 'Finds the keys in a request, and how it uses them.',
    'INFO [<command> ...]': 'Shows the arity, flags and key positions of commands.',
    'LIST [FILTERBY (MODULE <name>|ACLCAT <category>|PATTERN <pattern>)]': 'Lists the names of commands.',
  },
  config: {
    'GET <pattern> ...': 'Shows the matching directives.',
    RESETSTAT: 'Sets the counters of INFO to zero.',
    REWRITE: 'Saves the current directives in the configuration file.',
    'SET <directive> <value> ...': 'Changes directives: all of them, or none.',
  },
  function: {
    'DELETE <library>': 'Removes a library.',
    DUMP: 'Serialises all libraries, for FUNCTION RESTORE.',
    'FLUSH [ASYNC|SYNC]': 'Removes all libraries.',
    KILL: 'Stops the running function, unless it has written.',
    'LIST [LIBRARYNAME <pattern>] [WITHCODE]': 'Describes the libraries and their functions.',
    'LOAD [REPLACE] <code>': 'Adds a library.',
    'RESTORE <payload> [FLUSH|APPEND|REPLACE]': 'Adds the libraries of a FUNCTION DUMP.',
    STATS: 'Shows the running function, and counts the libraries.',
  },
  latency: {
    DOCTOR: 'Summarises the recorded spikes in words.',
    'GRAPH <event>': 'Draws the spikes of an event.',
    'HISTOGRAM [<command> ...]': 'Shows how the durations of commands are distributed.',
    'HISTORY <event>': 'Lists the spikes of an event.',
    LATEST: 'Shows the last and the longest spike of each event.',
    'RESET [<event> ...]': 'Forgets recorded spikes.',
  },
  module: {
    LIST: 'Lists the loaded modules, of which there are none.',
    'LOAD <path> [<arg> ...]': 'Is not supported.',
    'LOADEX <path> [[CONFIG <name> <value>] ...] [ARGS ...]': 'Is not supported.',
    'UNLOAD <name>': 'Is not supported.',
  },
  memory: {
    DOCTOR: 'Assesses the use of memory in words.',
    'MALLOC-STATS': "Asks for the allocator's statistics.",
    PURGE: 'Asks the allocator to release unused pages.',
    STATS: 'Shows what the memory is used for.',
    'USAGE <key> [SAMPLES <count>]': 'Estimates the bytes that a key takes.',
  },
  object: {
    'ENCODING <key>': 'Names the representation of a value.',
    'FREQ <key>': "Shows a key's access counter, under an LFU policy.",
    'IDLETIME <key>': 'Shows the seconds since a key was last used.',
    'REFCOUNT <key>': 'Counts the references to a value.',
  },
  pubsub: {
    'CHANNELS [<pattern>]': 'Lists the channels that have subscribers.',
    NUMPAT: 'Counts the patterns that have subscribers.',
    'NUMSUB [<channel> ...]': 'Counts the subscribers of channels.',
    'SHARDCHANNELS [<pattern>]': 'Lists the shard channels that have subscribers.',
    'SHARDNUMSUB [<channel> ...]': 'Counts the subscribers of shard channels.',
  },
  script: {
    'DEBUG (YES|SYNC|NO)': 'Selects the mode of the Lua debugger, which this server lacks.',
    'EXISTS <sha1> ...': 'Tells which scripts are cached.',
    'FLUSH [ASYNC|SYNC]': 'Forgets all cached scripts.',
    KILL: 'Stops the running script, unless it has written.',
    'LOAD <script>': 'Caches a script, and replies with its SHA-1.',
  },
  sentinel: SENTINEL_HELP,
  slowlog: {
    'GET [<count>]': 'Shows the newest entries: 10 by default, all for -1.',
    LEN: 'Counts the entries.',
    RESET: 'Removes all entries.',
  },
  xgroup: {
    'CREATE <key> <group> (<id>|$) [MKSTREAM] [ENTRIESREAD <count>]': 'Adds a consumer group to a stream.',
    'CREATECONSUMER <key> <group> <consumer>': 'Adds a consumer to a group.',
    'DELCONSUMER <key> <group> <consumer>': 'Removes a consumer with its pending entries.',
    'DESTROY <key> <group>': 'Removes a consumer group.',
    'SETID <key> <group> (<id>|$) [ENTRIESREAD <count>]': 'Moves the position from which a group reads.',
  },
  xinfo: {
    'CONSUMERS <key> <group>': 'Describes the consumers of a group.',
    'GROUPS <key>': 'Describes the consumer groups of a stream.',
    'STREAM <key> [FULL [COUNT <count>]]': 'Describes a stream.',
  },
};

const withHelpEntry = (help: Help): readonly (readonly [syntax: string, summary: string])[] => [
  ...Object.entries(help),
  ['HELP', 'Lists the subcommands.'],
];

export const helpReply = (container: string, help: Help): Reply =>
  [
    `${container.toUpperCase()} <subcommand> [<arg> ...], where <subcommand> is one of:`,
    ...withHelpEntry(help).flatMap(([syntax, summary]) => [syntax, `    ${summary}`]),
  ].map((line) => new Status(line));

export const helpRow = (container: string, since: string): CommandRow => ({
  name: `${container}|help`,
  arity: 2,
  flags: ['loading', 'stale'],
  keys: NO_KEYS,
  since,
  handler: () => helpReply(container, HELP[container] as Help),
});

/** Returns the summary of a subcommand such as `config|get`, or undefined if HELP does not list it. */
export const subcommandSummary = (name: string): string | undefined => {
  const [container = '', subcommand] = name.split('|');
  const help = HELP[container];
  return help && withHelpEntry(help).find(([syntax]) => syntax.split(' ')[0]?.toLowerCase() === subcommand)?.[1];
};
