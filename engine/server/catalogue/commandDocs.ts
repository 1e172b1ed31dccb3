/**
 * Data for COMMAND DOCS: Faultline's summaries, and the versions, groups and arguments of Redis 7.0, from which clients
 * build their hints. A test compares the Redis data with a real server. Subcommand summaries come from HELP. One line
 * of JSON per command, parsed on demand.
 */
export const COMMAND_DOCS: readonly string[] = [
  '["acl", {"summary": "Manages users and their permissions.", "since": "6.0.0", "group": "server", "subcommands": ' +
    '{"acl|genpass": {"since": "6.0.0", "group": "server", "arguments": [{"name": "bits", "type": "integer", ' +
    '"flags": ["optional"]}]}, "acl|load": {"since": "6.0.0", "group": "server"}, "acl|list": {"since": "6.0.0", ' +
    '"group": "server"}, "acl|dryrun": {"since": "7.0.0", "group": "server", "arguments": [{"name": "username", ' +
    '"type": "string"}, {"name": "command", "type": "string"}, {"name": "arg", "type": "string", "flags": ' +
    '["optional", "multiple"]}]}, "acl|deluser": {"since": "6.0.0", "group": "server", "arguments": [{"name": ' +
    '"username", "type": "string", "flags": ["multiple"]}]}, "acl|log": {"since": "6.0.0", "group": "server", ' +
    '"arguments": [{"name": "operation", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "count", ' +
    '"type": "integer"}, {"name": "reset", "type": "pure-token", "token": "RESET"}]}]}, "acl|whoami": {"since": ' +
    '"6.0.0", "group": "server"}, "acl|users": {"since": "6.0.0", "group": "server"}, "acl|help": {"since": "6.0.0", ' +
    '"group": "server"}, "acl|getuser": {"since": "6.0.0", "group": "server", "arguments": [{"name": "username", ' +
    '"type": "string"}]}, "acl|cat": {"since": "6.0.0", "group": "server", "arguments": [{"name": "categoryname", ' +
    '"type": "string", "flags": ["optional"]}]}, "acl|setuser": {"since": "6.0.0", "group": "server", "arguments": ' +
    '[{"name": "username", "type": "string"}, {"name": "rule", "type": "string", "flags": ["optional", ' +
    '"multiple"]}]}, "acl|save": {"since": "6.0.0", "group": "server"}}}]',
  '["append", {"summary": "Extends a string at its end.", "since": "2.0.0", "group": "string", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "value", "type": "string"}]}]',
  '["asking", {"summary": "Lets the next command use a slot that is being imported.", "since": "3.0.0", "group": ' +
    '"cluster"}]',
  '["auth", {"summary": "Logs this connection in.", "since": "1.0.0", "group": "connection", "arguments": ' +
    '[{"name": "username", "type": "string", "since": "6.0.0", "flags": ["optional"]}, {"name": "password", "type": ' +
    '"string"}]}]',
  '["bgrewriteaof", {"summary": "Compacts the AOF in the background.", "since": "1.0.0", "group": "server"}]',
  '["bgsave", {"summary": "Writes a snapshot in the background.", "since": "1.0.0", "group": "server", ' +
    '"arguments": [{"name": "schedule", "type": "pure-token", "token": "SCHEDULE", "since": "3.2.2", "flags": ' +
    '["optional"]}]}]',
  '["bitcount", {"summary": "Counts the bits that are 1.", "since": "2.6.0", "group": "bitmap", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "index", "type": "block", "flags": ["optional"], ' +
    '"arguments": [{"name": "start", "type": "integer"}, {"name": "end", "type": "integer"}, {"name": "index_unit", ' +
    '"type": "oneof", "since": "7.0.0", "flags": ["optional"], "arguments": [{"name": "byte", "type": "pure-token", ' +
    '"token": "BYTE"}, {"name": "bit", "type": "pure-token", "token": "BIT"}]}]}]}]',
  '["bitfield", {"summary": "Reads and changes integers packed in a string.", "since": "3.2.0", "group": "bitmap", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "operation", "type": "oneof", ' +
    '"flags": ["optional", "multiple"], "arguments": [{"name": "encoding_offset", "type": "block", "token": "GET", ' +
    '"arguments": [{"name": "encoding", "type": "string"}, {"name": "offset", "type": "integer"}]}, {"name": ' +
    '"write", "type": "block", "arguments": [{"name": "wrap_sat_fail", "type": "oneof", "token": "OVERFLOW", ' +
    '"flags": ["optional"], "arguments": [{"name": "wrap", "type": "pure-token", "token": "WRAP"}, {"name": "sat", ' +
    '"type": "pure-token", "token": "SAT"}, {"name": "fail", "type": "pure-token", "token": "FAIL"}]}, {"name": ' +
    '"write_operation", "type": "oneof", "arguments": [{"name": "encoding_offset_value", "type": "block", "token": ' +
    '"SET", "arguments": [{"name": "encoding", "type": "string"}, {"name": "offset", "type": "integer"}, {"name": ' +
    '"value", "type": "integer"}]}, {"name": "encoding_offset_increment", "type": "block", "token": "INCRBY", ' +
    '"arguments": [{"name": "encoding", "type": "string"}, {"name": "offset", "type": "integer"}, {"name": ' +
    '"increment", "type": "integer"}]}]}]}]}]}]',
  '["bitfield_ro", {"summary": "Reads integers packed in a string.", "since": "6.0.0", "group": "bitmap", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "encoding_offset", "type": "block", ' +
    '"token": "GET", "flags": ["optional", "multiple", "multiple_token"], "arguments": [{"name": "encoding", "type": ' +
    '"string"}, {"name": "offset", "type": "integer"}]}]}]',
  '["bitop", {"summary": "Combines strings bit by bit, and stores the result.", "since": "2.6.0", "group": ' +
    '"bitmap", "arguments": [{"name": "operation", "type": "string"}, {"name": "destkey", "type": "key", ' +
    '"key_spec_index": 0}, {"name": "key", "type": "key", "key_spec_index": 1, "flags": ["multiple"]}]}]',
  '["bitpos", {"summary": "Locates the first 0 or 1 bit.", "since": "2.8.7", "group": "bitmap", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "bit", "type": "integer"}, {"name": "index", ' +
    '"type": "block", "flags": ["optional"], "arguments": [{"name": "start", "type": "integer"}, {"name": ' +
    '"end_index", "type": "block", "flags": ["optional"], "arguments": [{"name": "end", "type": "integer"}, {"name": ' +
    '"index_unit", "type": "oneof", "since": "7.0.0", "flags": ["optional"], "arguments": [{"name": "byte", "type": ' +
    '"pure-token", "token": "BYTE"}, {"name": "bit", "type": "pure-token", "token": "BIT"}]}]}]}]}]',
  '["blmove", {"summary": "LMOVE, waiting for an element if necessary.", "since": "6.2.0", "group": "list", ' +
    '"arguments": [{"name": "source", "type": "key", "key_spec_index": 0}, {"name": "destination", "type": "key", ' +
    '"key_spec_index": 1}, {"name": "wherefrom", "type": "oneof", "arguments": [{"name": "left", "type": ' +
    '"pure-token", "token": "LEFT"}, {"name": "right", "type": "pure-token", "token": "RIGHT"}]}, {"name": ' +
    '"whereto", "type": "oneof", "arguments": [{"name": "left", "type": "pure-token", "token": "LEFT"}, {"name": ' +
    '"right", "type": "pure-token", "token": "RIGHT"}]}, {"name": "timeout", "type": "double"}]}]',
  '["blmpop", {"summary": "LMPOP, waiting for an element if necessary.", "since": "7.0.0", "group": "list", ' +
    '"arguments": [{"name": "timeout", "type": "double"}, {"name": "numkeys", "type": "integer"}, {"name": "key", ' +
    '"type": "key", "key_spec_index": 0, "flags": ["multiple"]}, {"name": "where", "type": "oneof", "arguments": ' +
    '[{"name": "left", "type": "pure-token", "token": "LEFT"}, {"name": "right", "type": "pure-token", "token": ' +
    '"RIGHT"}]}, {"name": "count", "type": "integer", "token": "COUNT", "flags": ["optional"]}]}]',
  '["blpop", {"summary": "LPOP from one of several lists, waiting if all are empty.", "since": "2.0.0", "group": ' +
    '"list", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}, {"name": ' +
    '"timeout", "type": "double"}]}]',
  '["brpop", {"summary": "RPOP from one of several lists, waiting if all are empty.", "since": "2.0.0", "group": ' +
    '"list", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}, {"name": ' +
    '"timeout", "type": "double"}]}]',
  '["brpoplpush", {"summary": "RPOPLPUSH, waiting for an element if necessary.", "since": "2.2.0", "group": ' +
    '"list", "doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`BLMOVE`", "arguments": ' +
    '[{"name": "source", "type": "key", "key_spec_index": 0}, {"name": "destination", "type": "key", ' +
    '"key_spec_index": 1}, {"name": "timeout", "type": "double"}]}]',
  '["bzmpop", {"summary": "ZMPOP, waiting for a member if necessary.", "since": "7.0.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "timeout", "type": "double"}, {"name": "numkeys", "type": "integer"}, {"name": "key", ' +
    '"type": "key", "key_spec_index": 0, "flags": ["multiple"]}, {"name": "where", "type": "oneof", "arguments": ' +
    '[{"name": "min", "type": "pure-token", "token": "MIN"}, {"name": "max", "type": "pure-token", "token": ' +
    '"MAX"}]}, {"name": "count", "type": "integer", "token": "COUNT", "flags": ["optional"]}]}]',
  '["bzpopmax", {"summary": "ZPOPMAX from one of several sorted sets, waiting if all are empty.", "since": ' +
    '"5.0.0", "group": "sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ' +
    '["multiple"]}, {"name": "timeout", "type": "double"}]}]',
  '["bzpopmin", {"summary": "ZPOPMIN from one of several sorted sets, waiting if all are empty.", "since": ' +
    '"5.0.0", "group": "sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ' +
    '["multiple"]}, {"name": "timeout", "type": "double"}]}]',
  '["client", {"summary": "Inspects and controls connections.", "since": "2.4.0", "group": "connection", ' +
    '"subcommands": {"client|unblock": {"since": "5.0.0", "group": "connection", "arguments": [{"name": "client-id", ' +
    '"type": "integer"}, {"name": "timeout_error", "type": "oneof", "flags": ["optional"], "arguments": [{"name": ' +
    '"timeout", "type": "pure-token", "token": "TIMEOUT"}, {"name": "error", "type": "pure-token", "token": ' +
    '"ERROR"}]}]}, "client|reply": {"since": "3.2.0", "group": "connection", "arguments": [{"name": "on_off_skip", ' +
    '"type": "oneof", "arguments": [{"name": "on", "type": "pure-token", "token": "ON"}, {"name": "off", "type": ' +
    '"pure-token", "token": "OFF"}, {"name": "skip", "type": "pure-token", "token": "SKIP"}]}]}, "client|info": ' +
    '{"since": "6.2.0", "group": "connection"}, "client|pause": {"since": "2.9.50", "group": "connection", ' +
    '"arguments": [{"name": "timeout", "type": "integer"}, {"name": "mode", "type": "oneof", "since": "6.2.0", ' +
    '"flags": ["optional"], "arguments": [{"name": "write", "type": "pure-token", "token": "WRITE"}, {"name": "all", ' +
    '"type": "pure-token", "token": "ALL"}]}]}, "client|no-evict": {"since": "7.0.0", "group": "connection", ' +
    '"arguments": [{"name": "enabled", "type": "oneof", "arguments": [{"name": "on", "type": "pure-token", "token": ' +
    '"ON"}, {"name": "off", "type": "pure-token", "token": "OFF"}]}]}, "client|id": {"since": "5.0.0", "group": ' +
    '"connection"}, "client|getredir": {"since": "6.0.0", "group": "connection"}, "client|setname": {"since": ' +
    '"2.6.9", "group": "connection", "arguments": [{"name": "connection-name", "type": "string"}]}, "client|list": ' +
    '{"since": "2.4.0", "group": "connection", "arguments": [{"name": "normal_master_replica_pubsub", "type": ' +
    '"oneof", "token": "TYPE", "since": "5.0.0", "flags": ["optional"], "arguments": [{"name": "normal", "type": ' +
    '"pure-token", "token": "NORMAL"}, {"name": "master", "type": "pure-token", "token": "MASTER"}, {"name": ' +
    '"replica", "type": "pure-token", "token": "REPLICA"}, {"name": "pubsub", "type": "pure-token", "token": ' +
    '"PUBSUB"}]}, {"name": "id", "type": "block", "token": "ID", "since": "6.2.0", "flags": ["optional"], ' +
    '"arguments": [{"name": "client-id", "type": "integer", "flags": ["multiple"]}]}]}, "client|help": {"since": ' +
    '"5.0.0", "group": "connection"}, "client|tracking": {"since": "6.0.0", "group": "connection", "arguments": ' +
    '[{"name": "status", "type": "oneof", "arguments": [{"name": "on", "type": "pure-token", "token": "ON"}, ' +
    '{"name": "off", "type": "pure-token", "token": "OFF"}]}, {"name": "client-id", "type": "integer", "token": ' +
    '"REDIRECT", "flags": ["optional"]}, {"name": "prefix", "type": "string", "token": "PREFIX", "flags": ' +
    '["optional", "multiple", "multiple_token"]}, {"name": "bcast", "type": "pure-token", "token": "BCAST", "flags": ' +
    '["optional"]}, {"name": "optin", "type": "pure-token", "token": "OPTIN", "flags": ["optional"]}, {"name": ' +
    '"optout", "type": "pure-token", "token": "OPTOUT", "flags": ["optional"]}, {"name": "noloop", "type": ' +
    '"pure-token", "token": "NOLOOP", "flags": ["optional"]}]}, "client|trackinginfo": {"since": "6.2.0", "group": ' +
    '"connection"}, "client|getname": {"since": "2.6.9", "group": "connection"}, "client|unpause": {"since": ' +
    '"6.2.0", "group": "connection"}, "client|kill": {"since": "2.4.0", "group": "connection", "arguments": ' +
    '[{"name": "filter", "type": "oneof", "arguments": [{"name": "ip:port", "type": "string", "deprecated_since": ' +
    '"2.8.12"}, {"name": "new-format", "type": "oneof", "flags": ["multiple"], "arguments": [{"name": "client-id", ' +
    '"type": "integer", "token": "ID", "since": "2.8.12", "flags": ["optional"]}, {"name": ' +
    '"normal_master_slave_pubsub", "type": "oneof", "token": "TYPE", "since": "2.8.12", "flags": ["optional"], ' +
    '"arguments": [{"name": "normal", "type": "pure-token", "token": "NORMAL"}, {"name": "master", "type": ' +
    '"pure-token", "token": "MASTER", "since": "3.2.0"}, {"name": "slave", "type": "pure-token", "token": "SLAVE"}, ' +
    '{"name": "replica", "type": "pure-token", "token": "REPLICA", "since": "5.0.0"}, {"name": "pubsub", "type": ' +
    '"pure-token", "token": "PUBSUB"}]}, {"name": "username", "type": "string", "token": "USER", "flags": ' +
    '["optional"]}, {"name": "ip:port", "type": "string", "token": "ADDR", "flags": ["optional"]}, {"name": ' +
    '"ip:port", "type": "string", "token": "LADDR", "since": "6.2.0", "flags": ["optional"]}, {"name": "yes/no", ' +
    '"type": "string", "token": "SKIPME", "flags": ["optional"]}]}]}]}, "client|caching": {"since": "6.0.0", ' +
    '"group": "connection", "arguments": [{"name": "mode", "type": "oneof", "arguments": [{"name": "yes", "type": ' +
    '"pure-token", "token": "YES"}, {"name": "no", "type": "pure-token", "token": "NO"}]}]}}}]',
  '["cluster", {"summary": "Inspects and changes a cluster.", "since": "3.0.0", "group": "cluster", "subcommands": ' +
    '{"cluster|info": {"since": "3.0.0", "group": "cluster"}, "cluster|keyslot": {"since": "3.0.0", "group": ' +
    '"cluster", "arguments": [{"name": "key", "type": "string"}]}, "cluster|myid": {"since": "3.0.0", "group": ' +
    '"cluster"}, "cluster|set-config-epoch": {"since": "3.0.0", "group": "cluster", "arguments": [{"name": ' +
    '"config-epoch", "type": "integer"}]}, "cluster|saveconfig": {"since": "3.0.0", "group": "cluster"}, ' +
    '"cluster|flushslots": {"since": "3.0.0", "group": "cluster"}, "cluster|help": {"since": "5.0.0", "group": ' +
    '"cluster"}, "cluster|replicas": {"since": "5.0.0", "group": "cluster", "arguments": [{"name": "node-id", ' +
    '"type": "string"}]}, "cluster|slots": {"since": "3.0.0", "group": "cluster", "doc_flags": ["deprecated"], ' +
    '"deprecated_since": "7.0.0", "replaced_by": "`CLUSTER SHARDS`"}, "cluster|countkeysinslot": {"since": "3.0.0", ' +
    '"group": "cluster", "arguments": [{"name": "slot", "type": "integer"}]}, "cluster|failover": {"since": "3.0.0", ' +
    '"group": "cluster", "arguments": [{"name": "options", "type": "oneof", "flags": ["optional"], "arguments": ' +
    '[{"name": "force", "type": "pure-token", "token": "FORCE"}, {"name": "takeover", "type": "pure-token", "token": ' +
    '"TAKEOVER"}]}]}, "cluster|setslot": {"since": "3.0.0", "group": "cluster", "arguments": [{"name": "slot", ' +
    '"type": "integer"}, {"name": "subcommand", "type": "oneof", "arguments": [{"name": "node-id", "type": "string", ' +
    '"token": "IMPORTING"}, {"name": "node-id", "type": "string", "token": "MIGRATING"}, {"name": "node-id", "type": ' +
    '"string", "token": "NODE"}, {"name": "stable", "type": "pure-token", "token": "STABLE"}]}]}, "cluster|reset": ' +
    '{"since": "3.0.0", "group": "cluster", "arguments": [{"name": "hard_soft", "type": "oneof", "flags": ' +
    '["optional"], "arguments": [{"name": "hard", "type": "pure-token", "token": "HARD"}, {"name": "soft", "type": ' +
    '"pure-token", "token": "SOFT"}]}]}, "cluster|shards": {"since": "7.0.0", "group": "cluster"}, ' +
    '"cluster|count-failure-reports": {"since": "3.0.0", "group": "cluster", "arguments": [{"name": "node-id", ' +
    '"type": "string"}]}, "cluster|forget": {"since": "3.0.0", "group": "cluster", "arguments": [{"name": "node-id", ' +
    '"type": "string"}]}, "cluster|bumpepoch": {"since": "3.0.0", "group": "cluster"}, "cluster|links": {"since": ' +
    '"7.0.0", "group": "cluster"}, "cluster|slaves": {"summary": "The earlier name of CLUSTER REPLICAS.", "since": ' +
    '"3.0.0", "group": "cluster", "doc_flags": ["deprecated"], "deprecated_since": "5.0.0", "replaced_by": "`CLUSTER ' +
    'REPLICAS`", "arguments": [{"name": "node-id", "type": "string"}]}, "cluster|meet": {"since": "3.0.0", "group": ' +
    '"cluster", "arguments": [{"name": "ip", "type": "string"}, {"name": "port", "type": "integer"}, {"name": ' +
    '"cluster_bus_port", "type": "integer", "since": "4.0.0", "flags": ["optional"]}]}, "cluster|addslots": ' +
    '{"since": "3.0.0", "group": "cluster", "arguments": [{"name": "slot", "type": "integer", "flags": ' +
    '["multiple"]}]}, "cluster|delslotsrange": {"since": "7.0.0", "group": "cluster", "arguments": [{"name": ' +
    '"start-slot_end-slot", "type": "block", "flags": ["multiple"], "arguments": [{"name": "start-slot", "type": ' +
    '"integer"}, {"name": "end-slot", "type": "integer"}]}]}, "cluster|addslotsrange": {"since": "7.0.0", "group": ' +
    '"cluster", "arguments": [{"name": "start-slot_end-slot", "type": "block", "flags": ["multiple"], "arguments": ' +
    '[{"name": "start-slot", "type": "integer"}, {"name": "end-slot", "type": "integer"}]}]}, "cluster|delslots": ' +
    '{"since": "3.0.0", "group": "cluster", "arguments": [{"name": "slot", "type": "integer", "flags": ' +
    '["multiple"]}]}, "cluster|replicate": {"since": "3.0.0", "group": "cluster", "arguments": [{"name": "node-id", ' +
    '"type": "string"}]}, "cluster|getkeysinslot": {"since": "3.0.0", "group": "cluster", "arguments": [{"name": ' +
    '"slot", "type": "integer"}, {"name": "count", "type": "integer"}]}, "cluster|nodes": {"since": "3.0.0", ' +
    '"group": "cluster"}}}]',
  '["command", {"summary": "Describes the commands.", "since": "2.8.13", "group": "server", "subcommands": ' +
    '{"command|info": {"since": "2.8.13", "group": "server", "arguments": [{"name": "command-name", "type": ' +
    '"string", "flags": ["optional", "multiple"]}]}, "command|count": {"since": "2.8.13", "group": "server"}, ' +
    '"command|getkeysandflags": {"since": "7.0.0", "group": "server"}, "command|help": {"since": "5.0.0", "group": ' +
    '"server"}, "command|docs": {"since": "7.0.0", "group": "server", "arguments": [{"name": "command-name", "type": ' +
    '"string", "flags": ["optional", "multiple"]}]}, "command|getkeys": {"since": "2.8.13", "group": "server"}, ' +
    '"command|list": {"since": "7.0.0", "group": "server", "arguments": [{"name": "filterby", "type": "oneof", ' +
    '"token": "FILTERBY", "flags": ["optional"], "arguments": [{"name": "module-name", "type": "string", "token": ' +
    '"MODULE"}, {"name": "category", "type": "string", "token": "ACLCAT"}, {"name": "pattern", "type": "pattern", ' +
    '"token": "PATTERN"}]}]}}}]',
  '["config", {"summary": "Reads and changes directives.", "since": "2.0.0", "group": "server", "subcommands": ' +
    '{"config|get": {"since": "2.0.0", "group": "server", "arguments": [{"name": "parameter", "type": "block", ' +
    '"flags": ["multiple"], "arguments": [{"name": "parameter", "type": "string"}]}]}, "config|help": {"since": ' +
    '"5.0.0", "group": "server"}, "config|rewrite": {"since": "2.8.0", "group": "server"}, "config|resetstat": ' +
    '{"since": "2.0.0", "group": "server"}, "config|set": {"since": "2.0.0", "group": "server", "arguments": ' +
    '[{"name": "parameter_value", "type": "block", "flags": ["multiple"], "arguments": [{"name": "parameter", ' +
    '"type": "string"}, {"name": "value", "type": "string"}]}]}}}]',
  '["copy", {"summary": "Duplicates a value under another key.", "since": "6.2.0", "group": "generic", ' +
    '"arguments": [{"name": "source", "type": "key", "key_spec_index": 0}, {"name": "destination", "type": "key", ' +
    '"key_spec_index": 1}, {"name": "destination-db", "type": "integer", "token": "DB", "flags": ["optional"]}, ' +
    '{"name": "replace", "type": "pure-token", "token": "REPLACE", "flags": ["optional"]}]}]',
  '["dbsize", {"summary": "Counts the keys of the selected database.", "since": "1.0.0", "group": "server"}]',
  '["debug", {"summary": "Offers tools for testing the server.", "since": "1.0.0", "group": "server", "doc_flags": ' +
    '["syscmd"]}]',
  '["decr", {"summary": "Subtracts 1 from an integer.", "since": "1.0.0", "group": "string", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["decrby", {"summary": "Subtracts an amount from an integer.", "since": "1.0.0", "group": "string", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "decrement", "type": "integer"}]}]',
  '["del", {"summary": "Removes keys.", "since": "1.0.0", "group": "generic", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["discard", {"summary": "Abandons the open transaction.", "since": "2.0.0", "group": "transactions"}]',
  '["dump", {"summary": "Serialises a value, for RESTORE.", "since": "2.6.0", "group": "generic", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["echo", {"summary": "Replies with its argument.", "since": "1.0.0", "group": "connection", "arguments": ' +
    '[{"name": "message", "type": "string"}]}]',
  '["eval", {"summary": "Runs a Lua script.", "since": "2.6.0", "group": "scripting", "arguments": [{"name": ' +
    '"script", "type": "string"}, {"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0, "flags": ["optional", "multiple"]}, {"name": "arg", "type": "string", "flags": ' +
    '["optional", "multiple"]}]}]',
  '["eval_ro", {"summary": "Runs a Lua script that may not write.", "since": "7.0.0", "group": "scripting", ' +
    '"arguments": [{"name": "script", "type": "string"}, {"name": "numkeys", "type": "integer"}, {"name": "key", ' +
    '"type": "key", "key_spec_index": 0, "flags": ["optional", "multiple"]}, {"name": "arg", "type": "string", ' +
    '"flags": ["optional", "multiple"]}]}]',
  '["evalsha", {"summary": "Runs a cached script.", "since": "2.6.0", "group": "scripting", "arguments": [{"name": ' +
    '"sha1", "type": "string"}, {"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0, "flags": ["optional", "multiple"]}, {"name": "arg", "type": "string", "flags": ' +
    '["optional", "multiple"]}]}]',
  '["evalsha_ro", {"summary": "Runs a cached script that may not write.", "since": "7.0.0", "group": "scripting", ' +
    '"arguments": [{"name": "sha1", "type": "string"}, {"name": "numkeys", "type": "integer"}, {"name": "key", ' +
    '"type": "key", "key_spec_index": 0, "flags": ["optional", "multiple"]}, {"name": "arg", "type": "string", ' +
    '"flags": ["optional", "multiple"]}]}]',
  '["exec", {"summary": "Runs the open transaction.", "since": "1.2.0", "group": "transactions"}]',
  '["exists", {"summary": "Counts how many of these keys are present.", "since": "1.0.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["expire", {"summary": "Makes a key expire after some seconds.", "since": "1.0.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "seconds", "type": "integer"}, ' +
    '{"name": "condition", "type": "oneof", "since": "7.0.0", "flags": ["optional"], "arguments": [{"name": "nx", ' +
    '"type": "pure-token", "token": "NX"}, {"name": "xx", "type": "pure-token", "token": "XX"}, {"name": "gt", ' +
    '"type": "pure-token", "token": "GT"}, {"name": "lt", "type": "pure-token", "token": "LT"}]}]}]',
  '["expireat", {"summary": "Makes a key expire at a Unix time in seconds.", "since": "1.2.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "unix-time-seconds", "type": ' +
    '"unix-time"}, {"name": "condition", "type": "oneof", "since": "7.0.0", "flags": ["optional"], "arguments": ' +
    '[{"name": "nx", "type": "pure-token", "token": "NX"}, {"name": "xx", "type": "pure-token", "token": "XX"}, ' +
    '{"name": "gt", "type": "pure-token", "token": "GT"}, {"name": "lt", "type": "pure-token", "token": "LT"}]}]}]',
  '["expiretime", {"summary": "Shows when a key expires, as a Unix time in seconds.", "since": "7.0.0", "group": ' +
    '"generic", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["failover", {"summary": "Swaps roles with a replica once it has caught up.", "since": "6.2.0", "group": ' +
    '"server", "arguments": [{"name": "target", "type": "block", "token": "TO", "flags": ["optional"], "arguments": ' +
    '[{"name": "host", "type": "string"}, {"name": "port", "type": "integer"}, {"name": "force", "type": ' +
    '"pure-token", "token": "FORCE", "flags": ["optional"]}]}, {"name": "abort", "type": "pure-token", "token": ' +
    '"ABORT", "flags": ["optional"]}, {"name": "milliseconds", "type": "integer", "token": "TIMEOUT", "flags": ' +
    '["optional"]}]}]',
  '["fcall", {"summary": "Runs a function of a library.", "since": "7.0.0", "group": "scripting", "arguments": ' +
    '[{"name": "function", "type": "string"}, {"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0, "flags": ["optional", "multiple"]}, {"name": "arg", "type": "string", "flags": ' +
    '["optional", "multiple"]}]}]',
  '["fcall_ro", {"summary": "Runs a function that may not write.", "since": "7.0.0", "group": "scripting", ' +
    '"arguments": [{"name": "function", "type": "string"}, {"name": "numkeys", "type": "integer"}, {"name": "key", ' +
    '"type": "key", "key_spec_index": 0, "flags": ["optional", "multiple"]}, {"name": "arg", "type": "string", ' +
    '"flags": ["optional", "multiple"]}]}]',
  '["flushall", {"summary": "Empties every database.", "since": "1.0.0", "group": "server", "arguments": [{"name": ' +
    '"async", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "async", "type": "pure-token", "token": ' +
    '"ASYNC", "since": "4.0.0"}, {"name": "sync", "type": "pure-token", "token": "SYNC", "since": "6.2.0"}]}]}]',
  '["flushdb", {"summary": "Empties the selected database.", "since": "1.0.0", "group": "server", "arguments": ' +
    '[{"name": "async", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "async", "type": ' +
    '"pure-token", "token": "ASYNC", "since": "4.0.0"}, {"name": "sync", "type": "pure-token", "token": "SYNC", ' +
    '"since": "6.2.0"}]}]}]',
  '["function", {"summary": "Manages libraries of functions.", "since": "7.0.0", "group": "scripting", ' +
    '"subcommands": {"function|help": {"since": "7.0.0", "group": "scripting"}, "function|dump": {"since": "7.0.0", ' +
    '"group": "scripting"}, "function|delete": {"since": "7.0.0", "group": "scripting", "arguments": [{"name": ' +
    '"library-name", "type": "string"}]}, "function|restore": {"since": "7.0.0", "group": "scripting", "arguments": ' +
    '[{"name": "serialized-value", "type": "string"}, {"name": "policy", "type": "oneof", "flags": ["optional"], ' +
    '"arguments": [{"name": "flush", "type": "pure-token", "token": "FLUSH"}, {"name": "append", "type": ' +
    '"pure-token", "token": "APPEND"}, {"name": "replace", "type": "pure-token", "token": "REPLACE"}]}]}, ' +
    '"function|flush": {"since": "7.0.0", "group": "scripting", "arguments": [{"name": "async", "type": "oneof", ' +
    '"flags": ["optional"], "arguments": [{"name": "async", "type": "pure-token", "token": "ASYNC"}, {"name": ' +
    '"sync", "type": "pure-token", "token": "SYNC"}]}]}, "function|kill": {"since": "7.0.0", "group": "scripting"}, ' +
    '"function|load": {"since": "7.0.0", "group": "scripting", "arguments": [{"name": "replace", "type": ' +
    '"pure-token", "token": "REPLACE", "flags": ["optional"]}, {"name": "function-code", "type": "string"}]}, ' +
    '"function|list": {"since": "7.0.0", "group": "scripting", "arguments": [{"name": "library-name-pattern", ' +
    '"type": "string", "token": "LIBRARYNAME", "flags": ["optional"]}, {"name": "withcode", "type": "pure-token", ' +
    '"token": "WITHCODE", "flags": ["optional"]}]}, "function|stats": {"since": "7.0.0", "group": "scripting"}}}]',
  '["geoadd", {"summary": "Stores named positions.", "since": "3.2.0", "group": "geo", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "condition", "type": "oneof", "since": "6.2.0", "flags": ' +
    '["optional"], "arguments": [{"name": "nx", "type": "pure-token", "token": "NX"}, {"name": "xx", "type": ' +
    '"pure-token", "token": "XX"}]}, {"name": "change", "type": "pure-token", "token": "CH", "since": "6.2.0", ' +
    '"flags": ["optional"]}, {"name": "longitude_latitude_member", "type": "block", "flags": ["multiple"], ' +
    '"arguments": [{"name": "longitude", "type": "double"}, {"name": "latitude", "type": "double"}, {"name": ' +
    '"member", "type": "string"}]}]}]',
  '["geodist", {"summary": "Measures the distance between two members.", "since": "3.2.0", "group": "geo", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member1", "type": "string"}, ' +
    '{"name": "member2", "type": "string"}, {"name": "unit", "type": "oneof", "flags": ["optional"], "arguments": ' +
    '[{"name": "m", "type": "pure-token", "token": "M"}, {"name": "km", "type": "pure-token", "token": "KM"}, ' +
    '{"name": "ft", "type": "pure-token", "token": "FT"}, {"name": "mi", "type": "pure-token", "token": "MI"}]}]}]',
  '["geohash", {"summary": "Shows the geohashes of members.", "since": "3.2.0", "group": "geo", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string", "flags": ' +
    '["multiple"]}]}]',
  '["geopos", {"summary": "Shows the coordinates of members.", "since": "3.2.0", "group": "geo", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string", "flags": ' +
    '["multiple"]}]}]',
  '["georadius", {"summary": "Finds the members around a position.", "since": "3.2.0", "group": "geo", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`GEOSEARCH`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "longitude", "type": "double"}, {"name": "latitude", ' +
    '"type": "double"}, {"name": "radius", "type": "double"}, {"name": "unit", "type": "oneof", "arguments": ' +
    '[{"name": "m", "type": "pure-token", "token": "M"}, {"name": "km", "type": "pure-token", "token": "KM"}, ' +
    '{"name": "ft", "type": "pure-token", "token": "FT"}, {"name": "mi", "type": "pure-token", "token": "MI"}]}, ' +
    '{"name": "withcoord", "type": "pure-token", "token": "WITHCOORD", "flags": ["optional"]}, {"name": "withdist", ' +
    '"type": "pure-token", "token": "WITHDIST", "flags": ["optional"]}, {"name": "withhash", "type": "pure-token", ' +
    '"token": "WITHHASH", "flags": ["optional"]}, {"name": "count", "type": "block", "flags": ["optional"], ' +
    '"arguments": [{"name": "count", "type": "integer", "token": "COUNT"}, {"name": "any", "type": "pure-token", ' +
    '"token": "ANY", "since": "6.2.0", "flags": ["optional"]}]}, {"name": "order", "type": "oneof", "flags": ' +
    '["optional"], "arguments": [{"name": "asc", "type": "pure-token", "token": "ASC"}, {"name": "desc", "type": ' +
    '"pure-token", "token": "DESC"}]}, {"name": "key", "type": "key", "key_spec_index": 1, "token": "STORE", ' +
    '"flags": ["optional"]}, {"name": "key", "type": "key", "key_spec_index": 2, "token": "STOREDIST", "flags": ' +
    '["optional"]}]}]',
  '["georadius_ro", {"summary": "GEORADIUS without the options that store.", "since": "3.2.10", "group": "geo", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`GEOSEARCH`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "longitude", "type": "double"}, {"name": "latitude", ' +
    '"type": "double"}, {"name": "radius", "type": "double"}, {"name": "unit", "type": "oneof", "arguments": ' +
    '[{"name": "m", "type": "pure-token", "token": "M"}, {"name": "km", "type": "pure-token", "token": "KM"}, ' +
    '{"name": "ft", "type": "pure-token", "token": "FT"}, {"name": "mi", "type": "pure-token", "token": "MI"}]}, ' +
    '{"name": "withcoord", "type": "pure-token", "token": "WITHCOORD", "flags": ["optional"]}, {"name": "withdist", ' +
    '"type": "pure-token", "token": "WITHDIST", "flags": ["optional"]}, {"name": "withhash", "type": "pure-token", ' +
    '"token": "WITHHASH", "flags": ["optional"]}, {"name": "count", "type": "block", "flags": ["optional"], ' +
    '"arguments": [{"name": "count", "type": "integer", "token": "COUNT"}, {"name": "any", "type": "pure-token", ' +
    '"token": "ANY", "since": "6.2.0", "flags": ["optional"]}]}, {"name": "order", "type": "oneof", "flags": ' +
    '["optional"], "arguments": [{"name": "asc", "type": "pure-token", "token": "ASC"}, {"name": "desc", "type": ' +
    '"pure-token", "token": "DESC"}]}]}]',
  '["georadiusbymember", {"summary": "Finds the members around a member.", "since": "3.2.0", "group": "geo", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`GEOSEARCH`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string"}, {"name": "radius", "type": ' +
    '"double"}, {"name": "unit", "type": "oneof", "arguments": [{"name": "m", "type": "pure-token", "token": "M"}, ' +
    '{"name": "km", "type": "pure-token", "token": "KM"}, {"name": "ft", "type": "pure-token", "token": "FT"}, ' +
    '{"name": "mi", "type": "pure-token", "token": "MI"}]}, {"name": "withcoord", "type": "pure-token", "token": ' +
    '"WITHCOORD", "flags": ["optional"]}, {"name": "withdist", "type": "pure-token", "token": "WITHDIST", "flags": ' +
    '["optional"]}, {"name": "withhash", "type": "pure-token", "token": "WITHHASH", "flags": ["optional"]}, {"name": ' +
    '"count", "type": "block", "flags": ["optional"], "arguments": [{"name": "count", "type": "integer", "token": ' +
    '"COUNT"}, {"name": "any", "type": "pure-token", "token": "ANY", "flags": ["optional"]}]}, {"name": "order", ' +
    '"type": "oneof", "flags": ["optional"], "arguments": [{"name": "asc", "type": "pure-token", "token": "ASC"}, ' +
    '{"name": "desc", "type": "pure-token", "token": "DESC"}]}, {"name": "key", "type": "key", "key_spec_index": 1, ' +
    '"token": "STORE", "flags": ["optional"]}, {"name": "key", "type": "key", "key_spec_index": 2, "token": ' +
    '"STOREDIST", "flags": ["optional"]}]}]',
  '["georadiusbymember_ro", {"summary": "GEORADIUSBYMEMBER without the options that store.", "since": "3.2.10", ' +
    '"group": "geo", "doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`GEOSEARCH`", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string"}, ' +
    '{"name": "radius", "type": "double"}, {"name": "unit", "type": "oneof", "arguments": [{"name": "m", "type": ' +
    '"pure-token", "token": "M"}, {"name": "km", "type": "pure-token", "token": "KM"}, {"name": "ft", "type": ' +
    '"pure-token", "token": "FT"}, {"name": "mi", "type": "pure-token", "token": "MI"}]}, {"name": "withcoord", ' +
    '"type": "pure-token", "token": "WITHCOORD", "flags": ["optional"]}, {"name": "withdist", "type": "pure-token", ' +
    '"token": "WITHDIST", "flags": ["optional"]}, {"name": "withhash", "type": "pure-token", "token": "WITHHASH", ' +
    '"flags": ["optional"]}, {"name": "count", "type": "block", "flags": ["optional"], "arguments": [{"name": ' +
    '"count", "type": "integer", "token": "COUNT"}, {"name": "any", "type": "pure-token", "token": "ANY", "flags": ' +
    '["optional"]}]}, {"name": "order", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "asc", ' +
    '"type": "pure-token", "token": "ASC"}, {"name": "desc", "type": "pure-token", "token": "DESC"}]}]}]',
  '["geosearch", {"summary": "Finds the members in a circle or a box.", "since": "6.2.0", "group": "geo", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "from", "type": "oneof", ' +
    '"arguments": [{"name": "member", "type": "string", "token": "FROMMEMBER"}, {"name": "longitude_latitude", ' +
    '"type": "block", "token": "FROMLONLAT", "arguments": [{"name": "longitude", "type": "double"}, {"name": ' +
    '"latitude", "type": "double"}]}]}, {"name": "by", "type": "oneof", "arguments": [{"name": "circle", "type": ' +
    '"block", "arguments": [{"name": "radius", "type": "double", "token": "BYRADIUS"}, {"name": "unit", "type": ' +
    '"oneof", "arguments": [{"name": "m", "type": "pure-token", "token": "M"}, {"name": "km", "type": "pure-token", ' +
    '"token": "KM"}, {"name": "ft", "type": "pure-token", "token": "FT"}, {"name": "mi", "type": "pure-token", ' +
    '"token": "MI"}]}]}, {"name": "box", "type": "block", "arguments": [{"name": "width", "type": "double", "token": ' +
    '"BYBOX"}, {"name": "height", "type": "double"}, {"name": "unit", "type": "oneof", "arguments": [{"name": "m", ' +
    '"type": "pure-token", "token": "M"}, {"name": "km", "type": "pure-token", "token": "KM"}, {"name": "ft", ' +
    '"type": "pure-token", "token": "FT"}, {"name": "mi", "type": "pure-token", "token": "MI"}]}]}]}, {"name": ' +
    '"order", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "asc", "type": "pure-token", "token": ' +
    '"ASC"}, {"name": "desc", "type": "pure-token", "token": "DESC"}]}, {"name": "count", "type": "block", "flags": ' +
    '["optional"], "arguments": [{"name": "count", "type": "integer", "token": "COUNT"}, {"name": "any", "type": ' +
    '"pure-token", "token": "ANY", "flags": ["optional"]}]}, {"name": "withcoord", "type": "pure-token", "token": ' +
    '"WITHCOORD", "flags": ["optional"]}, {"name": "withdist", "type": "pure-token", "token": "WITHDIST", "flags": ' +
    '["optional"]}, {"name": "withhash", "type": "pure-token", "token": "WITHHASH", "flags": ["optional"]}]}]',
  '["geosearchstore", {"summary": "Stores the result of GEOSEARCH.", "since": "6.2.0", "group": "geo", ' +
    '"arguments": [{"name": "destination", "type": "key", "key_spec_index": 0}, {"name": "source", "type": "key", ' +
    '"key_spec_index": 1}, {"name": "from", "type": "oneof", "arguments": [{"name": "member", "type": "string", ' +
    '"token": "FROMMEMBER"}, {"name": "longitude_latitude", "type": "block", "token": "FROMLONLAT", "arguments": ' +
    '[{"name": "longitude", "type": "double"}, {"name": "latitude", "type": "double"}]}]}, {"name": "by", "type": ' +
    '"oneof", "arguments": [{"name": "circle", "type": "block", "arguments": [{"name": "radius", "type": "double", ' +
    '"token": "BYRADIUS"}, {"name": "unit", "type": "oneof", "arguments": [{"name": "m", "type": "pure-token", ' +
    '"token": "M"}, {"name": "km", "type": "pure-token", "token": "KM"}, {"name": "ft", "type": "pure-token", ' +
    '"token": "FT"}, {"name": "mi", "type": "pure-token", "token": "MI"}]}]}, {"name": "box", "type": "block", ' +
    '"arguments": [{"name": "width", "type": "double", "token": "BYBOX"}, {"name": "height", "type": "double"}, ' +
    '{"name": "unit", "type": "oneof", "arguments": [{"name": "m", "type": "pure-token", "token": "M"}, {"name": ' +
    '"km", "type": "pure-token", "token": "KM"}, {"name": "ft", "type": "pure-token", "token": "FT"}, {"name": "mi", ' +
    '"type": "pure-token", "token": "MI"}]}]}]}, {"name": "order", "type": "oneof", "flags": ["optional"], ' +
    '"arguments": [{"name": "asc", "type": "pure-token", "token": "ASC"}, {"name": "desc", "type": "pure-token", ' +
    '"token": "DESC"}]}, {"name": "count", "type": "block", "flags": ["optional"], "arguments": [{"name": "count", ' +
    '"type": "integer", "token": "COUNT"}, {"name": "any", "type": "pure-token", "token": "ANY", "flags": ' +
    '["optional"]}]}, {"name": "storedist", "type": "pure-token", "token": "STOREDIST", "flags": ["optional"]}]}]',
  '["get", {"summary": "Reads a string.", "since": "1.0.0", "group": "string", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}]}]',
  '["getbit", {"summary": "Reads one bit.", "since": "2.2.0", "group": "bitmap", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}, {"name": "offset", "type": "integer"}]}]',
  '["getdel", {"summary": "Reads a string and removes its key.", "since": "6.2.0", "group": "string", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["getex", {"summary": "Reads a string and changes its expiry.", "since": "6.2.0", "group": "string", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "expiration", "type": "oneof", ' +
    '"flags": ["optional"], "arguments": [{"name": "seconds", "type": "integer", "token": "EX"}, {"name": ' +
    '"milliseconds", "type": "integer", "token": "PX"}, {"name": "unix-time-seconds", "type": "unix-time", "token": ' +
    '"EXAT"}, {"name": "unix-time-milliseconds", "type": "unix-time", "token": "PXAT"}, {"name": "persist", "type": ' +
    '"pure-token", "token": "PERSIST"}]}]}]',
  '["getrange", {"summary": "Reads part of a string.", "since": "2.4.0", "group": "string", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "start", "type": "integer"}, {"name": "end", "type": ' +
    '"integer"}]}]',
  '["getset", {"summary": "Replaces a string, and replies with the old one.", "since": "1.0.0", "group": "string", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`SET`", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}, {"name": "value", "type": "string"}]}]',
  '["hdel", {"summary": "Removes fields from a hash.", "since": "2.0.0", "group": "hash", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string", "flags": ["multiple"]}]}]',
  '["hello", {"summary": "Selects the protocol, and optionally logs in.", "since": "6.0.0", "group": "connection", ' +
    '"arguments": [{"name": "arguments", "type": "block", "flags": ["optional"], "arguments": [{"name": "protover", ' +
    '"type": "integer"}, {"name": "username_password", "type": "block", "token": "AUTH", "flags": ["optional"], ' +
    '"arguments": [{"name": "username", "type": "string"}, {"name": "password", "type": "string"}]}, {"name": ' +
    '"clientname", "type": "string", "token": "SETNAME", "flags": ["optional"]}]}]}]',
  '["hexists", {"summary": "Tells whether a hash has a field.", "since": "2.0.0", "group": "hash", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string"}]}]',
  '["hget", {"summary": "Reads one field of a hash.", "since": "2.0.0", "group": "hash", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string"}]}]',
  '["hgetall", {"summary": "Reads a whole hash.", "since": "2.0.0", "group": "hash", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}]}]',
  '["hincrby", {"summary": "Adds an integer to a field.", "since": "2.0.0", "group": "hash", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string"}, {"name": ' +
    '"increment", "type": "integer"}]}]',
  '["hincrbyfloat", {"summary": "Adds a decimal number to a field.", "since": "2.6.0", "group": "hash", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string"}, ' +
    '{"name": "increment", "type": "double"}]}]',
  '["hkeys", {"summary": "Lists the fields of a hash.", "since": "2.0.0", "group": "hash", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}]}]',
  '["hlen", {"summary": "Counts the fields of a hash.", "since": "2.0.0", "group": "hash", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}]}]',
  '["hmget", {"summary": "Reads several fields of a hash.", "since": "2.0.0", "group": "hash", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string", "flags": ' +
    '["multiple"]}]}]',
  '["hmset", {"summary": "HSET with the reply OK.", "since": "2.0.0", "group": "hash", "doc_flags": ' +
    '["deprecated"], "deprecated_since": "4.0.0", "replaced_by": "`HSET`", "arguments": [{"name": "key", "type": ' +
    '"key", "key_spec_index": 0}, {"name": "field_value", "type": "block", "flags": ["multiple"], "arguments": ' +
    '[{"name": "field", "type": "string"}, {"name": "value", "type": "string"}]}]}]',
  '["hrandfield", {"summary": "Draws fields from a hash at random.", "since": "6.2.0", "group": "hash", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "options", "type": "block", ' +
    '"flags": ["optional"], "arguments": [{"name": "count", "type": "integer"}, {"name": "withvalues", "type": ' +
    '"pure-token", "token": "WITHVALUES", "flags": ["optional"]}]}]}]',
  '["hscan", {"summary": "Pages through a hash.", "since": "2.8.0", "group": "hash", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}, {"name": "cursor", "type": "integer"}, {"name": "pattern", "type": ' +
    '"pattern", "token": "MATCH", "flags": ["optional"]}, {"name": "count", "type": "integer", "token": "COUNT", ' +
    '"flags": ["optional"]}]}]',
  '["hset", {"summary": "Writes fields of a hash.", "since": "2.0.0", "group": "hash", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "field_value", "type": "block", "flags": ["multiple"], ' +
    '"arguments": [{"name": "field", "type": "string"}, {"name": "value", "type": "string"}]}]}]',
  '["hsetnx", {"summary": "Writes a field unless it is present.", "since": "2.0.0", "group": "hash", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string"}, {"name": "value", ' +
    '"type": "string"}]}]',
  '["hstrlen", {"summary": "Counts the bytes in a field\'s value.", "since": "3.2.0", "group": "hash", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "field", "type": "string"}]}]',
  '["hvals", {"summary": "Lists the values of a hash.", "since": "2.0.0", "group": "hash", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}]}]',
  '["incr", {"summary": "Adds 1 to an integer.", "since": "1.0.0", "group": "string", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}]}]',
  '["incrby", {"summary": "Adds an amount to an integer.", "since": "1.0.0", "group": "string", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "increment", "type": "integer"}]}]',
  '["incrbyfloat", {"summary": "Adds an amount to a decimal number.", "since": "2.6.0", "group": "string", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "increment", "type": "double"}]}]',
  '["info", {"summary": "Shows the server\'s state and counters.", "since": "1.0.0", "group": "server", ' +
    '"arguments": [{"name": "section", "type": "string", "flags": ["optional", "multiple"]}]}]',
  '["keys", {"summary": "Lists every key that matches a pattern.", "since": "1.0.0", "group": "generic", ' +
    '"arguments": [{"name": "pattern", "type": "pattern"}]}]',
  '["lastsave", {"summary": "Shows when the last snapshot was completed.", "since": "1.0.0", "group": "server"}]',
  '["latency", {"summary": "Reports delays of the server.", "since": "2.8.13", "group": "server", "subcommands": ' +
    '{"latency|latest": {"since": "2.8.13", "group": "server"}, "latency|help": {"since": "2.8.13", "group": ' +
    '"server"}, "latency|graph": {"since": "2.8.13", "group": "server", "arguments": [{"name": "event", "type": ' +
    '"string"}]}, "latency|doctor": {"since": "2.8.13", "group": "server"}, "latency|histogram": {"since": "7.0.0", ' +
    '"group": "server", "arguments": [{"name": "command", "type": "string", "flags": ["optional", "multiple"]}]}, ' +
    '"latency|reset": {"since": "2.8.13", "group": "server", "arguments": [{"name": "event", "type": "string", ' +
    '"flags": ["optional", "multiple"]}]}, "latency|history": {"since": "2.8.13", "group": "server", "arguments": ' +
    '[{"name": "event", "type": "string"}]}}}]',
  '["lcs", {"summary": "Finds the longest common subsequence of two strings.", "since": "7.0.0", "group": ' +
    '"string", "arguments": [{"name": "key1", "type": "key", "key_spec_index": 0}, {"name": "key2", "type": "key", ' +
    '"key_spec_index": 0}, {"name": "len", "type": "pure-token", "token": "LEN", "flags": ["optional"]}, {"name": ' +
    '"idx", "type": "pure-token", "token": "IDX", "flags": ["optional"]}, {"name": "len", "type": "integer", ' +
    '"token": "MINMATCHLEN", "flags": ["optional"]}, {"name": "withmatchlen", "type": "pure-token", "token": ' +
    '"WITHMATCHLEN", "flags": ["optional"]}]}]',
  '["lindex", {"summary": "Reads the element at a position of a list.", "since": "1.0.0", "group": "list", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "index", "type": "integer"}]}]',
  '["linsert", {"summary": "Adds an element beside another.", "since": "2.2.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "where", "type": "oneof", "arguments": [{"name": ' +
    '"before", "type": "pure-token", "token": "BEFORE"}, {"name": "after", "type": "pure-token", "token": ' +
    '"AFTER"}]}, {"name": "pivot", "type": "string"}, {"name": "element", "type": "string"}]}]',
  '["llen", {"summary": "Counts the elements of a list.", "since": "1.0.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["lmove", {"summary": "Moves an element from an end of one list to an end of another.", "since": "6.2.0", ' +
    '"group": "list", "arguments": [{"name": "source", "type": "key", "key_spec_index": 0}, {"name": "destination", ' +
    '"type": "key", "key_spec_index": 1}, {"name": "wherefrom", "type": "oneof", "arguments": [{"name": "left", ' +
    '"type": "pure-token", "token": "LEFT"}, {"name": "right", "type": "pure-token", "token": "RIGHT"}]}, {"name": ' +
    '"whereto", "type": "oneof", "arguments": [{"name": "left", "type": "pure-token", "token": "LEFT"}, {"name": ' +
    '"right", "type": "pure-token", "token": "RIGHT"}]}]}]',
  '["lmpop", {"summary": "Takes elements from the first list that has any.", "since": "7.0.0", "group": "list", ' +
    '"arguments": [{"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", "key_spec_index": 0, ' +
    '"flags": ["multiple"]}, {"name": "where", "type": "oneof", "arguments": [{"name": "left", "type": "pure-token", ' +
    '"token": "LEFT"}, {"name": "right", "type": "pure-token", "token": "RIGHT"}]}, {"name": "count", "type": ' +
    '"integer", "token": "COUNT", "flags": ["optional"]}]}]',
  '["lolwut", {"summary": "Shows the version.", "since": "5.0.0", "group": "server", "arguments": [{"name": ' +
    '"version", "type": "integer", "token": "VERSION", "flags": ["optional"]}]}]',
  '["lpop", {"summary": "Takes elements from the head of a list.", "since": "1.0.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer", "since": "6.2.0", ' +
    '"flags": ["optional"]}]}]',
  '["lpos", {"summary": "Locates an element in a list.", "since": "6.0.6", "group": "list", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "element", "type": "string"}, {"name": "rank", "type": ' +
    '"integer", "token": "RANK", "flags": ["optional"]}, {"name": "num-matches", "type": "integer", "token": ' +
    '"COUNT", "flags": ["optional"]}, {"name": "len", "type": "integer", "token": "MAXLEN", "flags": ["optional"]}]}]',
  '["lpush", {"summary": "Adds elements at the head of a list.", "since": "1.0.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "element", "type": "string", "flags": ' +
    '["multiple"]}]}]',
  '["lpushx", {"summary": "LPUSH, unless the list is missing.", "since": "2.2.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "element", "type": "string", "flags": ' +
    '["multiple"]}]}]',
  '["lrange", {"summary": "Reads part of a list.", "since": "1.0.0", "group": "list", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "start", "type": "integer"}, {"name": "stop", "type": ' +
    '"integer"}]}]',
  '["lrem", {"summary": "Removes occurrences of an element from a list.", "since": "1.0.0", "group": "list", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer"}, ' +
    '{"name": "element", "type": "string"}]}]',
  '["lset", {"summary": "Replaces the element at a position of a list.", "since": "1.0.0", "group": "list", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "index", "type": "integer"}, ' +
    '{"name": "element", "type": "string"}]}]',
  '["ltrim", {"summary": "Keeps only part of a list.", "since": "1.0.0", "group": "list", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "start", "type": "integer"}, {"name": "stop", "type": ' +
    '"integer"}]}]',
  '["memory", {"summary": "Reports the use of memory.", "since": "4.0.0", "group": "server", "subcommands": ' +
    '{"memory|help": {"since": "4.0.0", "group": "server"}, "memory|purge": {"since": "4.0.0", "group": "server"}, ' +
    '"memory|stats": {"since": "4.0.0", "group": "server"}, "memory|usage": {"since": "4.0.0", "group": "server", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer", ' +
    '"token": "SAMPLES", "flags": ["optional"]}]}, "memory|doctor": {"since": "4.0.0", "group": "server"}, ' +
    '"memory|malloc-stats": {"since": "4.0.0", "group": "server"}}}]',
  '["mget", {"summary": "Reads several strings.", "since": "1.0.0", "group": "string", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["migrate", {"summary": "Moves keys to another server.", "since": "2.6.0", "group": "generic", "arguments": ' +
    '[{"name": "host", "type": "string"}, {"name": "port", "type": "integer"}, {"name": "key_or_empty_string", ' +
    '"type": "oneof", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "empty_string", ' +
    '"type": "pure-token", "token": ""}]}, {"name": "destination-db", "type": "integer"}, {"name": "timeout", ' +
    '"type": "integer"}, {"name": "copy", "type": "pure-token", "token": "COPY", "since": "3.0.0", "flags": ' +
    '["optional"]}, {"name": "replace", "type": "pure-token", "token": "REPLACE", "since": "3.0.0", "flags": ' +
    '["optional"]}, {"name": "authentication", "type": "oneof", "flags": ["optional"], "arguments": [{"name": ' +
    '"password", "type": "string", "token": "AUTH", "since": "4.0.7", "flags": ["optional"]}, {"name": ' +
    '"username_password", "type": "block", "token": "AUTH2", "since": "6.0.0", "flags": ["optional"], "arguments": ' +
    '[{"name": "username", "type": "string"}, {"name": "password", "type": "string"}]}]}, {"name": "key", "type": ' +
    '"key", "key_spec_index": 1, "token": "KEYS", "since": "3.0.6", "flags": ["optional", "multiple"]}]}]',
  '["monitor", {"summary": "Streams the commands that the server runs.", "since": "1.0.0", "group": "server"}]',
  '["move", {"summary": "Moves a key to another database.", "since": "1.0.0", "group": "generic", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "db", "type": "integer"}]}]',
  '["mset", {"summary": "Writes several strings at once.", "since": "1.0.1", "group": "string", "arguments": ' +
    '[{"name": "key_value", "type": "block", "flags": ["multiple"], "arguments": [{"name": "key", "type": "key", ' +
    '"key_spec_index": 0}, {"name": "value", "type": "string"}]}]}]',
  '["msetnx", {"summary": "MSET, unless any of the keys is present.", "since": "1.0.1", "group": "string", ' +
    '"arguments": [{"name": "key_value", "type": "block", "flags": ["multiple"], "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}, {"name": "value", "type": "string"}]}]}]',
  '["multi", {"summary": "Opens a transaction.", "since": "1.2.0", "group": "transactions"}]',
  '["object", {"summary": "Shows how a key is stored.", "since": "2.2.3", "group": "generic", "subcommands": ' +
    '{"object|help": {"since": "6.2.0", "group": "generic"}, "object|refcount": {"since": "2.2.3", "group": ' +
    '"generic", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}]}, "object|encoding": {"since": ' +
    '"2.2.3", "group": "generic", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}]}, ' +
    '"object|idletime": {"since": "2.2.3", "group": "generic", "arguments": [{"name": "key", "type": "key", ' +
    '"key_spec_index": 0}]}, "object|freq": {"since": "4.0.0", "group": "generic", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}]}}}]',
  '["persist", {"summary": "Cancels the expiry of a key.", "since": "2.2.0", "group": "generic", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["pexpire", {"summary": "Makes a key expire after some milliseconds.", "since": "2.6.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "milliseconds", "type": "integer"}, ' +
    '{"name": "condition", "type": "oneof", "since": "7.0.0", "flags": ["optional"], "arguments": [{"name": "nx", ' +
    '"type": "pure-token", "token": "NX"}, {"name": "xx", "type": "pure-token", "token": "XX"}, {"name": "gt", ' +
    '"type": "pure-token", "token": "GT"}, {"name": "lt", "type": "pure-token", "token": "LT"}]}]}]',
  '["pexpireat", {"summary": "Makes a key expire at a Unix time in milliseconds.", "since": "2.6.0", "group": ' +
    '"generic", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": ' +
    '"unix-time-milliseconds", "type": "unix-time"}, {"name": "condition", "type": "oneof", "since": "7.0.0", ' +
    '"flags": ["optional"], "arguments": [{"name": "nx", "type": "pure-token", "token": "NX"}, {"name": "xx", ' +
    '"type": "pure-token", "token": "XX"}, {"name": "gt", "type": "pure-token", "token": "GT"}, {"name": "lt", ' +
    '"type": "pure-token", "token": "LT"}]}]}]',
  '["pexpiretime", {"summary": "Shows when a key expires, as a Unix time in milliseconds.", "since": "7.0.0", ' +
    '"group": "generic", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["pfadd", {"summary": "Records elements in a HyperLogLog.", "since": "2.8.9", "group": "hyperloglog", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "element", "type": "string", ' +
    '"flags": ["optional", "multiple"]}]}]',
  '["pfcount", {"summary": "Estimates how many distinct elements were recorded.", "since": "2.8.9", "group": ' +
    '"hyperloglog", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["pfdebug", {"summary": "Shows the internals of a HyperLogLog.", "since": "2.8.9", "group": "hyperloglog", ' +
    '"doc_flags": ["syscmd"], "arguments": [{"name": "subcommand", "type": "string"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0}]}]',
  '["pfmerge", {"summary": "Stores the union of HyperLogLogs.", "since": "2.8.9", "group": "hyperloglog", ' +
    '"arguments": [{"name": "destkey", "type": "key", "key_spec_index": 0}, {"name": "sourcekey", "type": "key", ' +
    '"key_spec_index": 1, "flags": ["multiple"]}]}]',
  '["pfselftest", {"summary": "Checks the HyperLogLog implementation.", "since": "2.8.9", "group": "hyperloglog", ' +
    '"doc_flags": ["syscmd"]}]',
  '["ping", {"summary": "Tests the connection.", "since": "1.0.0", "group": "connection", "arguments": [{"name": ' +
    '"message", "type": "string", "flags": ["optional"]}]}]',
  '["psetex", {"summary": "Writes a string that expires after some milliseconds.", "since": "2.6.0", "group": ' +
    '"string", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "milliseconds", "type": ' +
    '"integer"}, {"name": "value", "type": "string"}]}]',
  '["psubscribe", {"summary": "Subscribes to the channels that match patterns.", "since": "2.0.0", "group": ' +
    '"pubsub", "arguments": [{"name": "pattern", "type": "block", "flags": ["multiple"], "arguments": [{"name": ' +
    '"pattern", "type": "pattern"}]}]}]',
  '["psync", {"summary": "Asks for the replication stream from an offset.", "since": "2.8.0", "group": "server", ' +
    '"arguments": [{"name": "replicationid", "type": "string"}, {"name": "offset", "type": "integer"}]}]',
  '["pttl", {"summary": "Shows the milliseconds until a key expires.", "since": "2.6.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["publish", {"summary": "Sends a message to the subscribers of a channel.", "since": "2.0.0", "group": ' +
    '"pubsub", "arguments": [{"name": "channel", "type": "string"}, {"name": "message", "type": "string"}]}]',
  '["pubsub", {"summary": "Reports channels and their subscribers.", "since": "2.8.0", "group": "pubsub", ' +
    '"subcommands": {"pubsub|numsub": {"since": "2.8.0", "group": "pubsub", "arguments": [{"name": "channel", ' +
    '"type": "string", "flags": ["optional", "multiple"]}]}, "pubsub|numpat": {"since": "2.8.0", "group": "pubsub"}, ' +
    '"pubsub|channels": {"since": "2.8.0", "group": "pubsub", "arguments": [{"name": "pattern", "type": "pattern", ' +
    '"flags": ["optional"]}]}, "pubsub|help": {"since": "6.2.0", "group": "pubsub"}, "pubsub|shardnumsub": {"since": ' +
    '"7.0.0", "group": "pubsub", "arguments": [{"name": "shardchannel", "type": "string", "flags": ["optional", ' +
    '"multiple"]}]}, "pubsub|shardchannels": {"since": "7.0.0", "group": "pubsub", "arguments": [{"name": "pattern", ' +
    '"type": "pattern", "flags": ["optional"]}]}}}]',
  '["punsubscribe", {"summary": "Ends subscriptions to patterns.", "since": "2.0.0", "group": "pubsub", ' +
    '"arguments": [{"name": "pattern", "type": "pattern", "flags": ["optional", "multiple"]}]}]',
  '["quit", {"summary": "Ends this connection.", "since": "1.0.0", "group": "connection"}]',
  '["randomkey", {"summary": "Draws a key at random.", "since": "1.0.0", "group": "generic"}]',
  '["readonly", {"summary": "Lets this connection read from a replica in a cluster.", "since": "3.0.0", "group": ' +
    '"cluster"}]',
  '["readwrite", {"summary": "Undoes READONLY.", "since": "3.0.0", "group": "cluster"}]',
  '["rename", {"summary": "Gives a key another name.", "since": "1.0.0", "group": "generic", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "newkey", "type": "key", "key_spec_index": 1}]}]',
  '["renamenx", {"summary": "RENAME, unless the new name is taken.", "since": "1.0.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "newkey", "type": "key", ' +
    '"key_spec_index": 1}]}]',
  '["replconf", {"summary": "Exchanges options and offsets between a replica and its primary.", "since": "3.0.0", ' +
    '"group": "server", "doc_flags": ["syscmd"]}]',
  '["replicaof", {"summary": "Follows a primary, or becomes one with NO ONE.", "since": "5.0.0", "group": ' +
    '"server", "arguments": [{"name": "args", "type": "oneof", "arguments": [{"name": "host-port", "type": "block", ' +
    '"arguments": [{"name": "host", "type": "string"}, {"name": "port", "type": "integer"}]}, {"name": "no-one", ' +
    '"type": "block", "arguments": [{"name": "no", "type": "pure-token", "token": "NO"}, {"name": "one", "type": ' +
    '"pure-token", "token": "ONE"}]}]}]}]',
  '["reset", {"summary": "Returns this connection to its initial state.", "since": "6.2.0", "group": "connection"}]',
  '["restore", {"summary": "Creates a key from the result of DUMP.", "since": "2.6.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "ttl", "type": "integer"}, {"name": ' +
    '"serialized-value", "type": "string"}, {"name": "replace", "type": "pure-token", "token": "REPLACE", "since": ' +
    '"3.0.0", "flags": ["optional"]}, {"name": "absttl", "type": "pure-token", "token": "ABSTTL", "since": "5.0.0", ' +
    '"flags": ["optional"]}, {"name": "seconds", "type": "integer", "token": "IDLETIME", "since": "5.0.0", "flags": ' +
    '["optional"]}, {"name": "frequency", "type": "integer", "token": "FREQ", "since": "5.0.0", "flags": ' +
    '["optional"]}]}]',
  '["restore-asking", {"summary": "RESTORE into a slot that is being imported.", "since": "3.0.0", "group": ' +
    '"server", "doc_flags": ["syscmd"], "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": ' +
    '"ttl", "type": "integer"}, {"name": "serialized-value", "type": "string"}, {"name": "replace", "type": ' +
    '"pure-token", "token": "REPLACE", "since": "3.0.0", "flags": ["optional"]}, {"name": "absttl", "type": ' +
    '"pure-token", "token": "ABSTTL", "since": "5.0.0", "flags": ["optional"]}, {"name": "seconds", "type": ' +
    '"integer", "token": "IDLETIME", "since": "5.0.0", "flags": ["optional"]}, {"name": "frequency", "type": ' +
    '"integer", "token": "FREQ", "since": "5.0.0", "flags": ["optional"]}]}]',
  '["role", {"summary": "Shows the server\'s role and its replication partners.", "since": "2.8.12", "group": ' +
    '"server"}]',
  '["rpop", {"summary": "Takes elements from the tail of a list.", "since": "1.0.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer", "since": "6.2.0", ' +
    '"flags": ["optional"]}]}]',
  '["rpoplpush", {"summary": "Moves the tail of one list to the head of another.", "since": "1.2.0", "group": ' +
    '"list", "doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`LMOVE`", "arguments": ' +
    '[{"name": "source", "type": "key", "key_spec_index": 0}, {"name": "destination", "type": "key", ' +
    '"key_spec_index": 1}]}]',
  '["rpush", {"summary": "Adds elements at the tail of a list.", "since": "1.0.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "element", "type": "string", "flags": ' +
    '["multiple"]}]}]',
  '["rpushx", {"summary": "RPUSH, unless the list is missing.", "since": "2.2.0", "group": "list", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "element", "type": "string", "flags": ' +
    '["multiple"]}]}]',
  '["sadd", {"summary": "Puts members into a set.", "since": "1.0.0", "group": "set", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string", "flags": ["multiple"]}]}]',
  '["save", {"summary": "Writes a snapshot while all clients wait.", "since": "1.0.0", "group": "server"}]',
  '["scan", {"summary": "Pages through the keys.", "since": "2.8.0", "group": "generic", "arguments": [{"name": ' +
    '"cursor", "type": "integer"}, {"name": "pattern", "type": "pattern", "token": "MATCH", "flags": ["optional"]}, ' +
    '{"name": "count", "type": "integer", "token": "COUNT", "flags": ["optional"]}, {"name": "type", "type": ' +
    '"string", "token": "TYPE", "since": "6.0.0", "flags": ["optional"]}]}]',
  '["scard", {"summary": "Counts the members of a set.", "since": "1.0.0", "group": "set", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}]}]',
  '["script", {"summary": "Manages the cache of scripts.", "since": "2.6.0", "group": "scripting", "subcommands": ' +
    '{"script|flush": {"since": "2.6.0", "group": "scripting", "arguments": [{"name": "async", "type": "oneof", ' +
    '"since": "6.2.0", "flags": ["optional"], "arguments": [{"name": "async", "type": "pure-token", "token": ' +
    '"ASYNC"}, {"name": "sync", "type": "pure-token", "token": "SYNC"}]}]}, "script|help": {"since": "5.0.0", ' +
    '"group": "scripting"}, "script|debug": {"since": "3.2.0", "group": "scripting", "arguments": [{"name": "mode", ' +
    '"type": "oneof", "arguments": [{"name": "yes", "type": "pure-token", "token": "YES"}, {"name": "sync", "type": ' +
    '"pure-token", "token": "SYNC"}, {"name": "no", "type": "pure-token", "token": "NO"}]}]}, "script|exists": ' +
    '{"since": "2.6.0", "group": "scripting", "arguments": [{"name": "sha1", "type": "string", "flags": ' +
    '["multiple"]}]}, "script|kill": {"since": "2.6.0", "group": "scripting"}, "script|load": {"since": "2.6.0", ' +
    '"group": "scripting", "arguments": [{"name": "script", "type": "string"}]}}}]',
  '["sdiff", {"summary": "Lists the members that only the first set has.", "since": "1.0.0", "group": "set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["sdiffstore", {"summary": "Stores the result of SDIFF.", "since": "1.0.0", "group": "set", "arguments": ' +
    '[{"name": "destination", "type": "key", "key_spec_index": 0}, {"name": "key", "type": "key", "key_spec_index": ' +
    '1, "flags": ["multiple"]}]}]',
  '["select", {"summary": "Switches this connection to another database.", "since": "1.0.0", "group": ' +
    '"connection", "arguments": [{"name": "index", "type": "integer"}]}]',
  '["set", {"summary": "Writes a string.", "since": "1.0.0", "group": "string", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}, {"name": "value", "type": "string"}, {"name": "condition", "type": ' +
    '"oneof", "since": "2.6.12", "flags": ["optional"], "arguments": [{"name": "nx", "type": "pure-token", "token": ' +
    '"NX"}, {"name": "xx", "type": "pure-token", "token": "XX"}]}, {"name": "get", "type": "pure-token", "token": ' +
    '"GET", "since": "6.2.0", "flags": ["optional"]}, {"name": "expiration", "type": "oneof", "flags": ["optional"], ' +
    '"arguments": [{"name": "seconds", "type": "integer", "token": "EX", "since": "2.6.12"}, {"name": ' +
    '"milliseconds", "type": "integer", "token": "PX", "since": "2.6.12"}, {"name": "unix-time-seconds", "type": ' +
    '"unix-time", "token": "EXAT", "since": "6.2.0"}, {"name": "unix-time-milliseconds", "type": "unix-time", ' +
    '"token": "PXAT", "since": "6.2.0"}, {"name": "keepttl", "type": "pure-token", "token": "KEEPTTL", "since": ' +
    '"6.0.0"}]}]}]',
  '["setbit", {"summary": "Writes one bit.", "since": "2.2.0", "group": "bitmap", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}, {"name": "offset", "type": "integer"}, {"name": "value", "type": ' +
    '"integer"}]}]',
  '["setex", {"summary": "Writes a string that expires after some seconds.", "since": "2.0.0", "group": "string", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "seconds", "type": "integer"}, ' +
    '{"name": "value", "type": "string"}]}]',
  '["setnx", {"summary": "Writes a string unless its key is present.", "since": "1.0.0", "group": "string", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "value", "type": "string"}]}]',
  '["setrange", {"summary": "Replaces part of a string.", "since": "2.2.0", "group": "string", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "offset", "type": "integer"}, {"name": "value", ' +
    '"type": "string"}]}]',
  '["shutdown", {"summary": "Stops the server.", "since": "1.0.0", "group": "server", "arguments": [{"name": ' +
    '"nosave_save", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "nosave", "type": "pure-token", ' +
    '"token": "NOSAVE"}, {"name": "save", "type": "pure-token", "token": "SAVE"}]}, {"name": "now", "type": ' +
    '"pure-token", "token": "NOW", "since": "7.0.0", "flags": ["optional"]}, {"name": "force", "type": "pure-token", ' +
    '"token": "FORCE", "since": "7.0.0", "flags": ["optional"]}, {"name": "abort", "type": "pure-token", "token": ' +
    '"ABORT", "since": "7.0.0", "flags": ["optional"]}]}]',
  '["sinter", {"summary": "Lists the members that all sets have.", "since": "1.0.0", "group": "set", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["sintercard", {"summary": "Counts the members that all sets have.", "since": "7.0.0", "group": "set", ' +
    '"arguments": [{"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", "key_spec_index": 0, ' +
    '"flags": ["multiple"]}, {"name": "limit", "type": "integer", "token": "LIMIT", "flags": ["optional"]}]}]',
  '["sinterstore", {"summary": "Stores the result of SINTER.", "since": "1.0.0", "group": "set", "arguments": ' +
    '[{"name": "destination", "type": "key", "key_spec_index": 0}, {"name": "key", "type": "key", "key_spec_index": ' +
    '1, "flags": ["multiple"]}]}]',
  '["sismember", {"summary": "Tells whether a set has a member.", "since": "1.0.0", "group": "set", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string"}]}]',
  '["slaveof", {"summary": "The earlier name of REPLICAOF.", "since": "1.0.0", "group": "server", "doc_flags": ' +
    '["deprecated"], "deprecated_since": "5.0.0", "replaced_by": "`REPLICAOF`", "arguments": [{"name": "args", ' +
    '"type": "oneof", "arguments": [{"name": "host-port", "type": "block", "arguments": [{"name": "host", "type": ' +
    '"string"}, {"name": "port", "type": "integer"}]}, {"name": "no-one", "type": "block", "arguments": [{"name": ' +
    '"no", "type": "pure-token", "token": "NO"}, {"name": "one", "type": "pure-token", "token": "ONE"}]}]}]}]',
  '["slowlog", {"summary": "Reports commands that took long.", "since": "2.2.12", "group": "server", ' +
    '"subcommands": {"slowlog|help": {"since": "6.2.0", "group": "server"}, "slowlog|get": {"since": "2.2.12", ' +
    '"group": "server", "arguments": [{"name": "count", "type": "integer", "flags": ["optional"]}]}, "slowlog|len": ' +
    '{"since": "2.2.12", "group": "server"}, "slowlog|reset": {"since": "2.2.12", "group": "server"}}}]',
  '["smembers", {"summary": "Reads a whole set.", "since": "1.0.0", "group": "set", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}]}]',
  '["smismember", {"summary": "Tells which of several members a set has.", "since": "6.2.0", "group": "set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string", ' +
    '"flags": ["multiple"]}]}]',
  '["smove", {"summary": "Transfers a member between sets.", "since": "1.0.0", "group": "set", "arguments": ' +
    '[{"name": "source", "type": "key", "key_spec_index": 0}, {"name": "destination", "type": "key", ' +
    '"key_spec_index": 1}, {"name": "member", "type": "string"}]}]',
  '["sort", {"summary": "Orders the contents of a list, set or sorted set.", "since": "1.0.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "pattern", "type": "pattern", ' +
    '"key_spec_index": 1, "token": "BY", "flags": ["optional"]}, {"name": "offset_count", "type": "block", "token": ' +
    '"LIMIT", "flags": ["optional"], "arguments": [{"name": "offset", "type": "integer"}, {"name": "count", "type": ' +
    '"integer"}]}, {"name": "pattern", "type": "pattern", "key_spec_index": 1, "token": "GET", "flags": ["optional", ' +
    '"multiple", "multiple_token"]}, {"name": "order", "type": "oneof", "flags": ["optional"], "arguments": ' +
    '[{"name": "asc", "type": "pure-token", "token": "ASC"}, {"name": "desc", "type": "pure-token", "token": ' +
    '"DESC"}]}, {"name": "sorting", "type": "pure-token", "token": "ALPHA", "flags": ["optional"]}, {"name": ' +
    '"destination", "type": "key", "key_spec_index": 2, "token": "STORE", "flags": ["optional"]}]}]',
  '["sort_ro", {"summary": "SORT without the option STORE.", "since": "7.0.0", "group": "generic", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "pattern", "type": "pattern", "key_spec_index": ' +
    '1, "token": "BY", "flags": ["optional"]}, {"name": "offset_count", "type": "block", "token": "LIMIT", "flags": ' +
    '["optional"], "arguments": [{"name": "offset", "type": "integer"}, {"name": "count", "type": "integer"}]}, ' +
    '{"name": "pattern", "type": "pattern", "key_spec_index": 1, "token": "GET", "flags": ["optional", "multiple", ' +
    '"multiple_token"]}, {"name": "order", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "asc", ' +
    '"type": "pure-token", "token": "ASC"}, {"name": "desc", "type": "pure-token", "token": "DESC"}]}, {"name": ' +
    '"sorting", "type": "pure-token", "token": "ALPHA", "flags": ["optional"]}]}]',
  '["spop", {"summary": "Takes random members out of a set.", "since": "1.0.0", "group": "set", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer", "since": "3.2.0", ' +
    '"flags": ["optional"]}]}]',
  '["spublish", {"summary": "Sends a message to the subscribers of a shard channel.", "since": "7.0.0", "group": ' +
    '"pubsub", "arguments": [{"name": "shardchannel", "type": "string"}, {"name": "message", "type": "string"}]}]',
  '["srandmember", {"summary": "Draws members from a set at random.", "since": "1.0.0", "group": "set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer", ' +
    '"since": "2.6.0", "flags": ["optional"]}]}]',
  '["srem", {"summary": "Removes members from a set.", "since": "1.0.0", "group": "set", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string", "flags": ["multiple"]}]}]',
  '["sscan", {"summary": "Pages through a set.", "since": "2.8.0", "group": "set", "arguments": [{"name": "key", ' +
    '"type": "key", "key_spec_index": 0}, {"name": "cursor", "type": "integer"}, {"name": "pattern", "type": ' +
    '"pattern", "token": "MATCH", "flags": ["optional"]}, {"name": "count", "type": "integer", "token": "COUNT", ' +
    '"flags": ["optional"]}]}]',
  '["ssubscribe", {"summary": "Subscribes to shard channels.", "since": "7.0.0", "group": "pubsub", "arguments": ' +
    '[{"name": "shardchannel", "type": "string", "flags": ["multiple"]}]}]',
  '["strlen", {"summary": "Counts the bytes of a string.", "since": "2.2.0", "group": "string", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["subscribe", {"summary": "Subscribes to channels.", "since": "2.0.0", "group": "pubsub", "arguments": ' +
    '[{"name": "channel", "type": "string", "flags": ["multiple"]}]}]',
  '["substr", {"summary": "The earlier name of GETRANGE.", "since": "1.0.0", "group": "string", "doc_flags": ' +
    '["deprecated"], "deprecated_since": "2.0.0", "replaced_by": "`GETRANGE`", "arguments": [{"name": "key", "type": ' +
    '"key", "key_spec_index": 0}, {"name": "start", "type": "integer"}, {"name": "end", "type": "integer"}]}]',
  '["sunion", {"summary": "Lists the members that any of the sets has.", "since": "1.0.0", "group": "set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["sunionstore", {"summary": "Stores the result of SUNION.", "since": "1.0.0", "group": "set", "arguments": ' +
    '[{"name": "destination", "type": "key", "key_spec_index": 0}, {"name": "key", "type": "key", "key_spec_index": ' +
    '1, "flags": ["multiple"]}]}]',
  '["sunsubscribe", {"summary": "Ends subscriptions to shard channels.", "since": "7.0.0", "group": "pubsub", ' +
    '"arguments": [{"name": "shardchannel", "type": "string", "flags": ["optional", "multiple"]}]}]',
  '["swapdb", {"summary": "Exchanges the contents of two databases.", "since": "4.0.0", "group": "server", ' +
    '"arguments": [{"name": "index1", "type": "integer"}, {"name": "index2", "type": "integer"}]}]',
  '["sync", {"summary": "Asks for a full sync and the replication stream.", "since": "1.0.0", "group": "server"}]',
  '["time", {"summary": "Reads the server\'s clock.", "since": "2.6.0", "group": "server"}]',
  '["touch", {"summary": "Marks keys as just used.", "since": "3.2.1", "group": "generic", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["ttl", {"summary": "Shows the seconds until a key expires.", "since": "1.0.0", "group": "generic", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["type", {"summary": "Names the type of a value.", "since": "1.0.0", "group": "generic", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}]}]',
  '["unlink", {"summary": "Removes keys, and frees their memory in the background.", "since": "4.0.0", "group": ' +
    '"generic", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["unsubscribe", {"summary": "Ends subscriptions to channels.", "since": "2.0.0", "group": "pubsub", ' +
    '"arguments": [{"name": "channel", "type": "string", "flags": ["optional", "multiple"]}]}]',
  '["unwatch", {"summary": "Undoes WATCH.", "since": "2.2.0", "group": "transactions"}]',
  '["wait", {"summary": "Waits until replicas have acknowledged this connection\'s writes.", "since": "3.0.0", ' +
    '"group": "generic", "arguments": [{"name": "numreplicas", "type": "integer"}, {"name": "timeout", "type": ' +
    '"integer"}]}]',
  '["watch", {"summary": "Makes the next transaction fail if these keys change.", "since": "2.2.0", "group": ' +
    '"transactions", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ["multiple"]}]}]',
  '["xack", {"summary": "Acknowledges pending entries of a group.", "since": "5.0.0", "group": "stream", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "group", "type": "string"}, ' +
    '{"name": "id", "type": "string", "flags": ["multiple"]}]}]',
  '["xadd", {"summary": "Adds an entry at the end of a stream.", "since": "5.0.0", "group": "stream", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "nomkstream", "type": "pure-token", "token": ' +
    '"NOMKSTREAM", "since": "6.2.0", "flags": ["optional"]}, {"name": "trim", "type": "block", "flags": ' +
    '["optional"], "arguments": [{"name": "strategy", "type": "oneof", "arguments": [{"name": "maxlen", "type": ' +
    '"pure-token", "token": "MAXLEN"}, {"name": "minid", "type": "pure-token", "token": "MINID", "since": ' +
    '"6.2.0"}]}, {"name": "operator", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "equal", ' +
    '"type": "pure-token", "token": "="}, {"name": "approximately", "type": "pure-token", "token": "~"}]}, {"name": ' +
    '"threshold", "type": "string"}, {"name": "count", "type": "integer", "token": "LIMIT", "since": "6.2.0", ' +
    '"flags": ["optional"]}]}, {"name": "id_or_auto", "type": "oneof", "arguments": [{"name": "auto_id", "type": ' +
    '"pure-token", "token": "*"}, {"name": "id", "type": "string"}]}, {"name": "field_value", "type": "block", ' +
    '"flags": ["multiple"], "arguments": [{"name": "field", "type": "string"}, {"name": "value", "type": ' +
    '"string"}]}]}]',
  '["xautoclaim", {"summary": "Finds idle pending entries, and gives them to a consumer.", "since": "6.2.0", ' +
    '"group": "stream", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "group", "type": ' +
    '"string"}, {"name": "consumer", "type": "string"}, {"name": "min-idle-time", "type": "string"}, {"name": ' +
    '"start", "type": "string"}, {"name": "count", "type": "integer", "token": "COUNT", "flags": ["optional"]}, ' +
    '{"name": "justid", "type": "pure-token", "token": "JUSTID", "flags": ["optional"]}]}]',
  '["xclaim", {"summary": "Gives the named pending entries to a consumer.", "since": "5.0.0", "group": "stream", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "group", "type": "string"}, ' +
    '{"name": "consumer", "type": "string"}, {"name": "min-idle-time", "type": "string"}, {"name": "id", "type": ' +
    '"string", "flags": ["multiple"]}, {"name": "ms", "type": "integer", "token": "IDLE", "flags": ["optional"]}, ' +
    '{"name": "unix-time-milliseconds", "type": "unix-time", "token": "TIME", "flags": ["optional"]}, {"name": ' +
    '"count", "type": "integer", "token": "RETRYCOUNT", "flags": ["optional"]}, {"name": "force", "type": ' +
    '"pure-token", "token": "FORCE", "flags": ["optional"]}, {"name": "justid", "type": "pure-token", "token": ' +
    '"JUSTID", "flags": ["optional"]}, {"name": "id", "type": "string", "token": "LASTID", "flags": ["optional"]}]}]',
  '["xdel", {"summary": "Removes entries from a stream.", "since": "5.0.0", "group": "stream", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "id", "type": "string", "flags": ["multiple"]}]}]',
  '["xgroup", {"summary": "Manages consumer groups.", "since": "5.0.0", "group": "stream", "subcommands": ' +
    '{"xgroup|delconsumer": {"since": "5.0.0", "group": "stream", "arguments": [{"name": "key", "type": "key", ' +
    '"key_spec_index": 0}, {"name": "groupname", "type": "string"}, {"name": "consumername", "type": "string"}]}, ' +
    '"xgroup|create": {"since": "5.0.0", "group": "stream", "arguments": [{"name": "key", "type": "key", ' +
    '"key_spec_index": 0}, {"name": "groupname", "type": "string"}, {"name": "id", "type": "oneof", "arguments": ' +
    '[{"name": "id", "type": "string"}, {"name": "new_id", "type": "pure-token", "token": "$"}]}, {"name": ' +
    '"mkstream", "type": "pure-token", "token": "MKSTREAM", "flags": ["optional"]}, {"name": "entries_read", "type": ' +
    '"integer", "token": "ENTRIESREAD", "flags": ["optional"]}]}, "xgroup|destroy": {"since": "5.0.0", "group": ' +
    '"stream", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "groupname", "type": ' +
    '"string"}]}, "xgroup|help": {"since": "5.0.0", "group": "stream"}, "xgroup|createconsumer": {"since": "6.2.0", ' +
    '"group": "stream", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "groupname", ' +
    '"type": "string"}, {"name": "consumername", "type": "string"}]}, "xgroup|setid": {"since": "5.0.0", "group": ' +
    '"stream", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "groupname", "type": ' +
    '"string"}, {"name": "id", "type": "oneof", "arguments": [{"name": "id", "type": "string"}, {"name": "new_id", ' +
    '"type": "pure-token", "token": "$"}]}, {"name": "entries_read", "type": "integer", "token": "ENTRIESREAD", ' +
    '"flags": ["optional"]}]}}}]',
  '["xinfo", {"summary": "Describes streams.", "since": "5.0.0", "group": "stream", "subcommands": {"xinfo|help": ' +
    '{"since": "5.0.0", "group": "stream"}, "xinfo|stream": {"since": "5.0.0", "group": "stream", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "full", "type": "block", "token": "FULL", ' +
    '"flags": ["optional"], "arguments": [{"name": "count", "type": "integer", "token": "COUNT", "flags": ' +
    '["optional"]}]}]}, "xinfo|groups": {"since": "5.0.0", "group": "stream", "arguments": [{"name": "key", "type": ' +
    '"key", "key_spec_index": 0}]}, "xinfo|consumers": {"since": "5.0.0", "group": "stream", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "groupname", "type": "string"}]}}}]',
  '["xlen", {"summary": "Counts the entries of a stream.", "since": "5.0.0", "group": "stream", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["xpending", {"summary": "Shows the entries that a group has not acknowledged.", "since": "5.0.0", "group": ' +
    '"stream", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "group", "type": ' +
    '"string"}, {"name": "filters", "type": "block", "flags": ["optional"], "arguments": [{"name": "min-idle-time", ' +
    '"type": "integer", "token": "IDLE", "since": "6.2.0", "flags": ["optional"]}, {"name": "start", "type": ' +
    '"string"}, {"name": "end", "type": "string"}, {"name": "count", "type": "integer"}, {"name": "consumer", ' +
    '"type": "string", "flags": ["optional"]}]}]}]',
  '["xrange", {"summary": "Reads entries between two IDs.", "since": "5.0.0", "group": "stream", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "start", "type": "string"}, {"name": "end", ' +
    '"type": "string"}, {"name": "count", "type": "integer", "token": "COUNT", "flags": ["optional"]}]}]',
  '["xread", {"summary": "Reads the entries after an ID, optionally waiting for them.", "since": "5.0.0", "group": ' +
    '"stream", "arguments": [{"name": "count", "type": "integer", "token": "COUNT", "flags": ["optional"]}, {"name": ' +
    '"milliseconds", "type": "integer", "token": "BLOCK", "flags": ["optional"]}, {"name": "streams", "type": ' +
    '"block", "token": "STREAMS", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ' +
    '["multiple"]}, {"name": "id", "type": "string", "flags": ["multiple"]}]}]}]',
  '["xreadgroup", {"summary": "XREAD as a consumer of a group.", "since": "5.0.0", "group": "stream", "arguments": ' +
    '[{"name": "group_consumer", "type": "block", "token": "GROUP", "arguments": [{"name": "group", "type": ' +
    '"string"}, {"name": "consumer", "type": "string"}]}, {"name": "count", "type": "integer", "token": "COUNT", ' +
    '"flags": ["optional"]}, {"name": "milliseconds", "type": "integer", "token": "BLOCK", "flags": ["optional"]}, ' +
    '{"name": "noack", "type": "pure-token", "token": "NOACK", "flags": ["optional"]}, {"name": "streams", "type": ' +
    '"block", "token": "STREAMS", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0, "flags": ' +
    '["multiple"]}, {"name": "id", "type": "string", "flags": ["multiple"]}]}]}]',
  '["xrevrange", {"summary": "XRANGE, newest first.", "since": "5.0.0", "group": "stream", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "end", "type": "string"}, {"name": "start", "type": ' +
    '"string"}, {"name": "count", "type": "integer", "token": "COUNT", "flags": ["optional"]}]}]',
  '["xsetid", {"summary": "Sets the last ID of a stream.", "since": "5.0.0", "group": "stream", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "last-id", "type": "string"}, {"name": ' +
    '"entries_added", "type": "integer", "token": "ENTRIESADDED", "since": "7.0.0", "flags": ["optional"]}, {"name": ' +
    '"max_deleted_entry_id", "type": "string", "token": "MAXDELETEDID", "since": "7.0.0", "flags": ["optional"]}]}]',
  '["xtrim", {"summary": "Removes the oldest entries of a stream.", "since": "5.0.0", "group": "stream", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "trim", "type": "block", ' +
    '"arguments": [{"name": "strategy", "type": "oneof", "arguments": [{"name": "maxlen", "type": "pure-token", ' +
    '"token": "MAXLEN"}, {"name": "minid", "type": "pure-token", "token": "MINID", "since": "6.2.0"}]}, {"name": ' +
    '"operator", "type": "oneof", "flags": ["optional"], "arguments": [{"name": "equal", "type": "pure-token", ' +
    '"token": "="}, {"name": "approximately", "type": "pure-token", "token": "~"}]}, {"name": "threshold", "type": ' +
    '"string"}, {"name": "count", "type": "integer", "token": "LIMIT", "since": "6.2.0", "flags": ["optional"]}]}]}]',
  '["zadd", {"summary": "Puts members into a sorted set, or changes their scores.", "since": "1.2.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "condition", "type": ' +
    '"oneof", "since": "3.0.2", "flags": ["optional"], "arguments": [{"name": "nx", "type": "pure-token", "token": ' +
    '"NX"}, {"name": "xx", "type": "pure-token", "token": "XX"}]}, {"name": "comparison", "type": "oneof", "since": ' +
    '"6.2.0", "flags": ["optional"], "arguments": [{"name": "gt", "type": "pure-token", "token": "GT"}, {"name": ' +
    '"lt", "type": "pure-token", "token": "LT"}]}, {"name": "change", "type": "pure-token", "token": "CH", "since": ' +
    '"3.0.2", "flags": ["optional"]}, {"name": "increment", "type": "pure-token", "token": "INCR", "since": "3.0.2", ' +
    '"flags": ["optional"]}, {"name": "score_member", "type": "block", "flags": ["multiple"], "arguments": [{"name": ' +
    '"score", "type": "double"}, {"name": "member", "type": "string"}]}]}]',
  '["zcard", {"summary": "Counts the members of a sorted set.", "since": "1.2.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}]}]',
  '["zcount", {"summary": "Counts the members between two scores.", "since": "2.0.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "min", "type": "double"}, {"name": ' +
    '"max", "type": "double"}]}]',
  '["zdiff", {"summary": "Lists the members that only the first sorted set has.", "since": "6.2.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0, "flags": ["multiple"]}, {"name": "withscores", "type": "pure-token", "token": ' +
    '"WITHSCORES", "flags": ["optional"]}]}]',
  '["zdiffstore", {"summary": "Stores the result of ZDIFF.", "since": "6.2.0", "group": "sorted-set", "arguments": ' +
    '[{"name": "destination", "type": "key", "key_spec_index": 0}, {"name": "numkeys", "type": "integer"}, {"name": ' +
    '"key", "type": "key", "key_spec_index": 1, "flags": ["multiple"]}]}]',
  '["zincrby", {"summary": "Adds an amount to a score.", "since": "1.2.0", "group": "sorted-set", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "increment", "type": "integer"}, {"name": ' +
    '"member", "type": "string"}]}]',
  '["zinter", {"summary": "Lists the members that all sorted sets have.", "since": "6.2.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", "key_spec_index": 0, ' +
    '"flags": ["multiple"]}, {"name": "weight", "type": "integer", "token": "WEIGHTS", "flags": ["optional", ' +
    '"multiple"]}, {"name": "aggregate", "type": "oneof", "token": "AGGREGATE", "flags": ["optional"], "arguments": ' +
    '[{"name": "sum", "type": "pure-token", "token": "SUM"}, {"name": "min", "type": "pure-token", "token": "MIN"}, ' +
    '{"name": "max", "type": "pure-token", "token": "MAX"}]}, {"name": "withscores", "type": "pure-token", "token": ' +
    '"WITHSCORES", "flags": ["optional"]}]}]',
  '["zintercard", {"summary": "Counts the members that all sorted sets have.", "since": "7.0.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0, "flags": ["multiple"]}, {"name": "limit", "type": "integer", "token": "LIMIT", "flags": ' +
    '["optional"]}]}]',
  '["zinterstore", {"summary": "Stores the result of ZINTER.", "since": "2.0.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "destination", "type": "key", "key_spec_index": 0}, {"name": "numkeys", "type": ' +
    '"integer"}, {"name": "key", "type": "key", "key_spec_index": 1, "flags": ["multiple"]}, {"name": "weight", ' +
    '"type": "integer", "token": "WEIGHTS", "flags": ["optional", "multiple"]}, {"name": "aggregate", "type": ' +
    '"oneof", "token": "AGGREGATE", "flags": ["optional"], "arguments": [{"name": "sum", "type": "pure-token", ' +
    '"token": "SUM"}, {"name": "min", "type": "pure-token", "token": "MIN"}, {"name": "max", "type": "pure-token", ' +
    '"token": "MAX"}]}]}]',
  '["zlexcount", {"summary": "Counts the members between two strings.", "since": "2.8.9", "group": "sorted-set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "min", "type": "string"}, {"name": ' +
    '"max", "type": "string"}]}]',
  '["zmpop", {"summary": "Takes members from the first sorted set that has any.", "since": "7.0.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0, "flags": ["multiple"]}, {"name": "where", "type": "oneof", "arguments": [{"name": "min", ' +
    '"type": "pure-token", "token": "MIN"}, {"name": "max", "type": "pure-token", "token": "MAX"}]}, {"name": ' +
    '"count", "type": "integer", "token": "COUNT", "flags": ["optional"]}]}]',
  '["zmscore", {"summary": "Reads the scores of several members.", "since": "6.2.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string", ' +
    '"flags": ["multiple"]}]}]',
  '["zpopmax", {"summary": "Takes the members with the highest scores.", "since": "5.0.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer", ' +
    '"flags": ["optional"]}]}]',
  '["zpopmin", {"summary": "Takes the members with the lowest scores.", "since": "5.0.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "count", "type": "integer", ' +
    '"flags": ["optional"]}]}]',
  '["zrandmember", {"summary": "Draws members from a sorted set at random.", "since": "6.2.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "options", "type": ' +
    '"block", "flags": ["optional"], "arguments": [{"name": "count", "type": "integer"}, {"name": "withscores", ' +
    '"type": "pure-token", "token": "WITHSCORES", "flags": ["optional"]}]}]}]',
  '["zrange", {"summary": "Reads part of a sorted set, by rank, score or string.", "since": "1.2.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "start", "type": ' +
    '"string"}, {"name": "stop", "type": "string"}, {"name": "sortby", "type": "oneof", "since": "6.2.0", "flags": ' +
    '["optional"], "arguments": [{"name": "byscore", "type": "pure-token", "token": "BYSCORE"}, {"name": "bylex", ' +
    '"type": "pure-token", "token": "BYLEX"}]}, {"name": "rev", "type": "pure-token", "token": "REV", "since": ' +
    '"6.2.0", "flags": ["optional"]}, {"name": "offset_count", "type": "block", "token": "LIMIT", "since": "6.2.0", ' +
    '"flags": ["optional"], "arguments": [{"name": "offset", "type": "integer"}, {"name": "count", "type": ' +
    '"integer"}]}, {"name": "withscores", "type": "pure-token", "token": "WITHSCORES", "flags": ["optional"]}]}]',
  '["zrangebylex", {"summary": "Reads the members between two strings.", "since": "2.8.9", "group": "sorted-set", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`ZRANGE`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "min", "type": "string"}, {"name": "max", "type": ' +
    '"string"}, {"name": "offset_count", "type": "block", "token": "LIMIT", "flags": ["optional"], "arguments": ' +
    '[{"name": "offset", "type": "integer"}, {"name": "count", "type": "integer"}]}]}]',
  '["zrangebyscore", {"summary": "Reads the members between two scores.", "since": "1.0.5", "group": "sorted-set", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`ZRANGE`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "min", "type": "double"}, {"name": "max", "type": ' +
    '"double"}, {"name": "withscores", "type": "pure-token", "token": "WITHSCORES", "since": "2.0.0", "flags": ' +
    '["optional"]}, {"name": "offset_count", "type": "block", "token": "LIMIT", "flags": ["optional"], "arguments": ' +
    '[{"name": "offset", "type": "integer"}, {"name": "count", "type": "integer"}]}]}]',
  '["zrangestore", {"summary": "Stores the result of ZRANGE.", "since": "6.2.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "dst", "type": "key", "key_spec_index": 0}, {"name": "src", "type": "key", ' +
    '"key_spec_index": 1}, {"name": "min", "type": "string"}, {"name": "max", "type": "string"}, {"name": "sortby", ' +
    '"type": "oneof", "flags": ["optional"], "arguments": [{"name": "byscore", "type": "pure-token", "token": ' +
    '"BYSCORE"}, {"name": "bylex", "type": "pure-token", "token": "BYLEX"}]}, {"name": "rev", "type": "pure-token", ' +
    '"token": "REV", "flags": ["optional"]}, {"name": "offset_count", "type": "block", "token": "LIMIT", "flags": ' +
    '["optional"], "arguments": [{"name": "offset", "type": "integer"}, {"name": "count", "type": "integer"}]}]}]',
  '["zrank", {"summary": "Shows a member\'s position, from the lowest score.", "since": "2.0.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": ' +
    '"string"}]}]',
  '["zrem", {"summary": "Removes members from a sorted set.", "since": "1.2.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string", ' +
    '"flags": ["multiple"]}]}]',
  '["zremrangebylex", {"summary": "Removes the members between two strings.", "since": "2.8.9", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "min", "type": ' +
    '"string"}, {"name": "max", "type": "string"}]}]',
  '["zremrangebyrank", {"summary": "Removes the members between two positions.", "since": "2.0.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "start", "type": ' +
    '"integer"}, {"name": "stop", "type": "integer"}]}]',
  '["zremrangebyscore", {"summary": "Removes the members between two scores.", "since": "1.2.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "min", "type": ' +
    '"double"}, {"name": "max", "type": "double"}]}]',
  '["zrevrange", {"summary": "ZRANGE by rank, highest score first.", "since": "1.2.0", "group": "sorted-set", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`ZRANGE`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "start", "type": "integer"}, {"name": "stop", "type": ' +
    '"integer"}, {"name": "withscores", "type": "pure-token", "token": "WITHSCORES", "flags": ["optional"]}]}]',
  '["zrevrangebylex", {"summary": "ZRANGEBYLEX in reverse order.", "since": "2.8.9", "group": "sorted-set", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`ZRANGE`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "max", "type": "string"}, {"name": "min", "type": ' +
    '"string"}, {"name": "offset_count", "type": "block", "token": "LIMIT", "flags": ["optional"], "arguments": ' +
    '[{"name": "offset", "type": "integer"}, {"name": "count", "type": "integer"}]}]}]',
  '["zrevrangebyscore", {"summary": "ZRANGEBYSCORE in reverse order.", "since": "2.2.0", "group": "sorted-set", ' +
    '"doc_flags": ["deprecated"], "deprecated_since": "6.2.0", "replaced_by": "`ZRANGE`", "arguments": [{"name": ' +
    '"key", "type": "key", "key_spec_index": 0}, {"name": "max", "type": "double"}, {"name": "min", "type": ' +
    '"double"}, {"name": "withscores", "type": "pure-token", "token": "WITHSCORES", "flags": ["optional"]}, {"name": ' +
    '"offset_count", "type": "block", "token": "LIMIT", "flags": ["optional"], "arguments": [{"name": "offset", ' +
    '"type": "integer"}, {"name": "count", "type": "integer"}]}]}]',
  '["zrevrank", {"summary": "Shows a member\'s position, from the highest score.", "since": "2.0.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": ' +
    '"string"}]}]',
  '["zscan", {"summary": "Pages through a sorted set.", "since": "2.8.0", "group": "sorted-set", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "cursor", "type": "integer"}, {"name": ' +
    '"pattern", "type": "pattern", "token": "MATCH", "flags": ["optional"]}, {"name": "count", "type": "integer", ' +
    '"token": "COUNT", "flags": ["optional"]}]}]',
  '["zscore", {"summary": "Reads the score of a member.", "since": "1.2.0", "group": "sorted-set", "arguments": ' +
    '[{"name": "key", "type": "key", "key_spec_index": 0}, {"name": "member", "type": "string"}]}]',
  '["zunion", {"summary": "Lists the members that any of the sorted sets has.", "since": "6.2.0", "group": ' +
    '"sorted-set", "arguments": [{"name": "numkeys", "type": "integer"}, {"name": "key", "type": "key", ' +
    '"key_spec_index": 0, "flags": ["multiple"]}, {"name": "weight", "type": "integer", "token": "WEIGHTS", "flags": ' +
    '["optional", "multiple"]}, {"name": "aggregate", "type": "oneof", "token": "AGGREGATE", "flags": ["optional"], ' +
    '"arguments": [{"name": "sum", "type": "pure-token", "token": "SUM"}, {"name": "min", "type": "pure-token", ' +
    '"token": "MIN"}, {"name": "max", "type": "pure-token", "token": "MAX"}]}, {"name": "withscores", "type": ' +
    '"pure-token", "token": "WITHSCORES", "flags": ["optional"]}]}]',
  '["zunionstore", {"summary": "Stores the result of ZUNION.", "since": "2.0.0", "group": "sorted-set", ' +
    '"arguments": [{"name": "destination", "type": "key", "key_spec_index": 0}, {"name": "numkeys", "type": ' +
    '"integer"}, {"name": "key", "type": "key", "key_spec_index": 1, "flags": ["multiple"]}, {"name": "weight", ' +
    '"type": "integer", "token": "WEIGHTS", "flags": ["optional", "multiple"]}, {"name": "aggregate", "type": ' +
    '"oneof", "token": "AGGREGATE", "flags": ["optional"], "arguments": [{"name": "sum", "type": "pure-token", ' +
    '"token": "SUM"}, {"name": "min", "type": "pure-token", "token": "MIN"}, {"name": "max", "type": "pure-token", ' +
    '"token": "MAX"}]}]}]',
];
