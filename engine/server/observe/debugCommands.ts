/**
 * The DEBUG subcommands that tests of replication and persistence use. They have the same effects as in redis-server.
 * Values that do not exist here, such as memory addresses, are shown as 0.
 *
 * RELOAD and LOADAOF load everything without serving clients in between. LOADAOF runs commands itself, so it starts
 * after the DEBUG handler has returned, and its client is blocked. Source: debug.c of Redis 7.0, for behaviour.
 */
import { type Bytes, EMPTY, bytes, lower } from '../../core/bytes.ts';
import { ms } from '../../core/units.ts';
import { parseInt64 } from '../../core/integers.ts';
import { readPositive } from '../../commands/arguments.ts';
import type { Call, CommandRow } from '../../commands/command.ts';
import { PEAK_RESET_MS } from '../../commands/outputMemory.ts';
import { NO_KEYS } from '../../commands/command.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { dropClusterPackets, killClusterLink } from '../../cluster/clusterDebug.ts';
import { preventMigrationStep } from '../../cluster/migration/migrationCommands.ts';
import type { SlotMigrations } from '../../cluster/migration/slotMigrations.ts';
import { encodingName, referencesOf } from '../../commands/keys/object.ts';
import { redisDigest, redisValueDigest } from '../../keyspace/redisDigest.ts';
import { ValueWriter } from '../../persistence/rdbValueWriter.ts';
import { encodeCommand } from '../../protocol/encode.ts';
import {
  ErrorReply,
  NOT_AN_INTEGER,
  NO_REPLY,
  NO_SUCH_KEY,
  OK,
  type Reply,
  Status,
  VerbatimReply,
  error,
} from '../../protocol/reply.ts';
import { parseMemory } from '../config/configValues.ts';
import { protocolSample } from './debugReplies.ts';
import { databaseStatistics, valueStatistics } from './debugTables.ts';
import type { Dispatch, DispatchDependencies } from '../dispatch.ts';
import { helpReply } from '../../commands/help.ts';

export interface DebugDependencies extends DispatchDependencies {
  readonly dispatch: Dispatch;
  /** The node's cluster component, or null outside cluster mode. */
  readonly cluster: Cluster | null;
  readonly slotMigrations: SlotMigrations | null;
  /** Runs CONFIG REWRITE, including default values if `forcesAll` is set. Returns an error message or null. */
  rewriteConfig(forcesAll: boolean): string | null;
}

interface Subcommand {
  /** Smallest number of arguments after the subcommand. */
  readonly least: number;
  readonly most: number;
  readonly help: readonly [syntax: string, summary: string];
  readonly run: (deps: DebugDependencies, call: Call, words: readonly Bytes[]) => Reply;
}

const LRU_CLOCK_MODULUS = 0x1000000;
const PACKED_THRESHOLD_MAX = 4294967295;
/** The exit status that a shell shows for a process killed by SIGSEGV. A real host sends the actual signal. */
const KILLED_BY_SIGSEGV = 139;

const changeReplicationId = ({ host, state, primarySide }: DebugDependencies): Reply => {
  const { history } = state;
  const { id, position } = history;
  host.log('warning', 'Changing replication IDs after receiving DEBUG change-repl-id');
  history.newId();
  primarySide.noteHistory('newBacklog', id, position);
  return OK;
};

const loadAof = (deps: DebugDependencies, call: Call): Reply => {
  const { host, persistence, blocked, dispatch } = deps;
  if (call.denyBlocking) return error("ERR DEBUG LOADAOF isn't allowed for DENY BLOCKING client");
  const { client } = call;
  blocked.blockOnHost(client);
  host.setTimer(ms(0), () => persistence.reloadAof(() => dispatch.replyAndUnblock(client, OK)));
  return NO_REPLY;
};

/** Handles DEBUG OBJECT, with the fields that Redis shows for every type of value. */
const object = (call: Call, key: Bytes): Reply => {
  const entry = call.db.peek(key);
  if (entry === undefined) return NO_SUCH_KEY;
  const writer = new ValueWriter({ compression: true, listMaxListpackSize: call.keyspace.limits.listMaxListpackSize });
  const accessed = Math.floor(entry.accessedMs / 1000);
  return new Status(
    `Value at:0x0 refcount:${referencesOf(entry)} encoding:${encodingName(entry)} ` +
      `serializedlength:${writer.value(entry.value).length} lru:${accessed % LRU_CLOCK_MODULUS} ` +
      `lru_seconds_idle:${Math.max(0, Math.floor(call.nowMs / 1000) - accessed)}`,
  );
};

/** Handles DEBUG POPULATE, which adds test keys. Existing keys are kept, and nothing is replicated. */
const populate = (
  call: Call,
  [countText = EMPTY, prefix = bytes('key'), sizeText = bytes('0')]: readonly Bytes[],
): Reply => {
  const count = readPositive(countText);
  if (count instanceof ErrorReply) return count;
  const size = readPositive(sizeText);
  if (size instanceof ErrorReply) return size;
  for (let index = 0; index < count; index++) {
    const key = bytes(`${prefix}:${index}`);
    if (call.db.has(key)) continue;
    const value = `value:${index}`;
    call.db.put(key, bytes(size === 0 ? value : value.slice(0, size).padEnd(size, '\0')));
  }
  call.cost(count);
  return OK;
};

const reload = ({ persistence }: DebugDependencies, words: readonly Bytes[]): Reply => {
  const options = words.map((word) => lower(word) as string);
  if (!options.every((option) => ['merge', 'noflush', 'nosave'].includes(option))) {
    return error('ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.');
  }
  const before = !options.includes('noflush') ? 'flush' : options.includes('merge') ? 'merge' : 'keep';
  const problem = persistence.reload(!options.includes('nosave'), before);
  return problem === null ? OK : error(problem);
};

/**
 * Handles DEBUG REPLICATE: writes the arguments to the replication stream, in whichever database it has selected.
 * Replicas may then diverge from this node.
 */
const replicate = ({ primarySide, replicaSide }: DebugDependencies, words: readonly Bytes[]): Reply => {
  if (replicaSide.primary === null) primarySide.feedBytes(encodeCommand(words), 'primary');
  return OK;
};

const htstats = ({ keyspace }: DebugDependencies, word: Bytes): Reply => {
  const id = parseInt64(word);
  if (id === null) return NOT_AN_INTEGER;
  if (id < 0n || id >= BigInt(keyspace.databases.length)) return error('ERR Out of range database');
  return new VerbatimReply('txt', databaseStatistics(keyspace.database(Number(id))));
};

const htstatsKey = (call: Call, key: Bytes): Reply => {
  const entry = call.db.peek(key);
  if (entry === undefined) return NO_SUCH_KEY;
  const text = valueStatistics(entry);
  return text === null
    ? error('ERR The value stored at the specified key is not represented using an hash table')
    : new VerbatimReply('txt', text);
};

/** Validates DEBUG QUICKLIST-PACKED-THRESHOLD. It has no effect, because the engine's lists have no plain nodes. */
const packedThreshold = (word: Bytes): Reply => {
  const size = parseMemory(word);
  return size === null || size > PACKED_THRESHOLD_MAX
    ? error('ERR argument must be a memory value bigger than 1 and smaller than 4gb')
    : OK;
};

const replyBuffer = (
  { state: { bufferResizing } }: DebugDependencies,
  [what, word]: readonly Bytes[],
): Reply | null => {
  const asked = lower(what as Bytes);
  if (asked === 'resizing') bufferResizing.isOn = Number.parseInt(word as Bytes, 10) > 0;
  else if (asked === 'peak-reset-time') {
    const time =
      { never: -1n, reset: BigInt(PEAK_RESET_MS) }[lower(word as Bytes) as string] ?? parseInt64(word as Bytes);
    if (time === null) return NOT_AN_INTEGER;
    bufferResizing.peakResetMs = Number(time);
  } else return null;
  return OK;
};

/** Crashes the process with a short log message. Redis would write a long report and raise the signal itself. */
const crash = ({ host, config }: DebugDependencies, reason: string, isPanic: boolean): Reply => {
  host.log('warning', '=== REDIS BUG REPORT START: Cut & paste starting from here ===');
  host.log('warning', reason);
  host.exit(isPanic && config.flag('use-exit-on-panic') ? 1 : KILLED_BY_SIGSEGV);
  return NO_REPLY;
};

const rewriteAll = (deps: DebugDependencies): Reply => {
  const problem = deps.rewriteConfig(true);
  return problem === null ? OK : error(`ERR CONFIG-REWRITE-FORCE-ALL failed: ${problem}`);
};

const sleep = ({ host }: DebugDependencies, seconds: Bytes): Reply => {
  // Anything that is not a number counts as 0.
  const wanted = Number(/^[0-9]*\.?[0-9]*(?:e[0-9]{1,2})?/i.exec(seconds)?.[0] ?? 0);
  if (wanted > 0) host.block(ms(Math.trunc(wanted * 1000)));
  return OK;
};

/** Returns whether an argument is a non-zero integer. As with atoi, anything else counts as 0. */
const isOn = (word: Bytes | undefined): boolean => word !== undefined && (parseInt64(word) ?? 0n) !== 0n;

const setting = (help: Subcommand['help'], set: (deps: DebugDependencies, on: boolean) => void): Subcommand => ({
  least: 1,
  most: 1,
  help,
  run: (deps, _call, [word]) => {
    set(deps, isOn(word));
    return OK;
  },
});

const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  'aof-flush-sleep': {
    least: 1,
    most: 1,
    help: ['AOF-FLUSH-SLEEP <microsec>', 'Delays each write to the AOF.'],
    run: ({ state }, _call, [word]) => {
      state.aofFlushSleepMicros = Number(/^[0-9]{1,9}/.exec(word as Bytes)?.[0] ?? 0);
      return OK;
    },
  },
  assert: {
    least: 0,
    most: 0,
    run: (deps) => crash(deps, '=== ASSERTION FAILED ===', true),
    help: ['ASSERT', 'Ends the process as a failed assertion does.'],
  },
  'config-rewrite-force-all': {
    least: 0,
    most: 0,
    run: (deps) => rewriteAll(deps),
    help: ['CONFIG-REWRITE-FORCE-ALL', 'CONFIG REWRITE, including directives that have their default.'],
  },
  htstats: {
    least: 1,
    most: 1,
    run: (deps, _call, [word]) => htstats(deps, word as Bytes),
    help: ['HTSTATS <dbid>', 'Describes the hash table of a database.'],
  },
  'htstats-key': {
    least: 1,
    most: 1,
    run: (_parts, call, [key]) => htstatsKey(call, key as Bytes),
    help: ['HTSTATS-KEY <key>', 'Describes the hash table of a value.'],
  },
  leak: { least: 1, most: 1, run: () => OK, help: ['LEAK <string>', 'Has no effect here.'] },
  panic: {
    least: 0,
    most: 0,
    run: (deps) => crash(deps, 'Guru Meditation: called by user', true),
    help: ['PANIC', 'Ends the process as a panic does.'],
  },
  protocol: {
    least: 1,
    most: 1,
    run: (_parts, { client }, [type]) => protocolSample(type as Bytes, client.protocol, (reply) => client.reply(reply)),
    help: ['PROTOCOL <type>', 'Replies with a sample of a RESP type.'],
  },
  'quicklist-packed-threshold': {
    least: 1,
    most: 1,
    run: (_parts, _call, [word]) => packedThreshold(word as Bytes),
    help: ['QUICKLIST-PACKED-THRESHOLD <size>', 'Has no effect here.'],
  },
  replicate: {
    least: 1,
    most: Infinity,
    run: (deps, _call, words) => replicate(deps, words),
    help: ['REPLICATE <string>', 'Sends a command to the replicas without running it.'],
  },
  segfault: {
    least: 0,
    most: 0,
    run: (deps) => crash(deps, 'Redis crashed by signal: 11, si_code: 0', false),
    help: ['SEGFAULT', 'Ends the process with SIGSEGV.'],
  },
  'set-disable-deny-scripts': setting(
    ['SET-DISABLE-DENY-SCRIPTS <0|1>', 'With 1, scripts may run any command.'],
    ({ state }, on) => {
      state.scriptsMayRunAll = on;
    },
  ),
  replybuffer: {
    least: 2,
    most: 2,
    run: (deps, _call, words) => replyBuffer(deps, words) ?? unknown(bytes('REPLYBUFFER')),
    help: [
      'REPLYBUFFER (PEAK-RESET-TIME (NEVER|RESET|<milliseconds>)|RESIZING (0|1))',
      'Controls how reply buffers are resized.',
    ],
  },
  clusterlink: {
    least: 3,
    most: 3,
    run: ({ cluster }, _call, words) => killClusterLink(cluster, words),
    help: ['CLUSTERLINK KILL <to|from|all> <node-id>', 'Closes connections of the cluster bus.'],
  },
  'drop-cluster-packet-filter': {
    least: 1,
    most: 1,
    run: ({ cluster }, _call, [type]) => dropClusterPackets(cluster, type as Bytes),
    help: ['DROP-CLUSTER-PACKET-FILTER <packet-type>', 'Ignores bus messages of one type; -1 ignores none.'],
  },
  'change-repl-id': {
    least: 0,
    most: 0,
    run: changeReplicationId,
    help: ['CHANGE-REPL-ID', 'Starts a new replication history, so that replicas need a full sync.'],
  },
  digest: {
    least: 0,
    most: 0,
    help: ['DIGEST', 'Hashes the whole dataset.'],
    run: ({ keyspace }) => new Status(redisDigest(keyspace)),
  },
  'digest-value': {
    least: 0,
    most: Infinity,
    help: ['DIGEST-VALUE <key> [<key> ...]', 'Hashes the value of each key.'],
    run: (_parts, call, keys) =>
      keys.map((key) => new Status(redisValueDigest(call.db.peek(key), call.keyspace.version))),
  },
  error: {
    least: 1,
    most: 1,
    run: (_parts, _call, [text]) => error((text as Bytes).replace(/[\r\n]/g, ' ')),
    help: ['ERROR <string>', 'Replies with this error.'],
  },
  log: {
    least: 1,
    most: 1,
    help: ['LOG <message>', 'Adds a line to the log.'],
    run: ({ host }, _call, [text]) => {
      host.log('warning', `DEBUG LOG: ${text as Bytes}`);
      return OK;
    },
  },
  loadaof: {
    least: 0,
    most: Infinity,
    run: loadAof,
    help: ['LOADAOF', 'Writes out the AOF, and replaces the data with its contents.'],
  },
  object: {
    least: 1,
    most: 2,
    run: (_parts, call, [key]) => object(call, key as Bytes),
    help: ['OBJECT <key>', 'Shows how a value is stored.'],
  },
  populate: {
    least: 1,
    most: 3,
    run: (_parts, call, words) => populate(call, words),
    help: [
      'POPULATE <count> [<prefix>] [<size>]',
      'Adds string keys named <prefix>:0 and up. They are not replicated, and ignore slots.',
    ],
  },
  reload: {
    least: 0,
    most: Infinity,
    run: (deps, _call, words) => reload(deps, words),
    help: [
      'RELOAD [NOSAVE] [NOFLUSH] [MERGE]',
      'Saves a snapshot and loads it. With NOFLUSH, a duplicate key ends the server unless MERGE is given.',
    ],
  },
  'set-active-expire': setting(
    ['SET-ACTIVE-EXPIRE <0|1>', 'With 0, keys and fields expire only when they are accessed.'],
    ({ state }, on) => {
      state.activeExpiry = on;
    },
  ),
  'set-skip-checksum-validation': setting(
    ['SET-SKIP-CHECKSUM-VALIDATION <0|1>', 'With 1, snapshots and RESTORE payloads may have wrong checksums.'],
    ({ keyspace }, on) => {
      keyspace.skipsChecksums = on;
    },
  ),
  sleep: {
    least: 1,
    most: 1,
    run: (deps, _call, [seconds]) => sleep(deps, seconds as Bytes),
    help: ['SLEEP <seconds>', 'Blocks the server for this long.'],
  },
  'pause-cron': setting(['PAUSE-CRON <0|1>', 'With 1, periodic tasks do not run.'], ({ state }, on) => {
    state.isCronPaused = on;
  }),
};

const unknown = (spelled: Bytes): Reply =>
  error(`ERR unknown subcommand or wrong number of arguments for '${spelled}'. Try DEBUG HELP.`);

const debug = (deps: DebugDependencies, call: Call, argv: readonly Bytes[]): Reply => {
  const name = lower(argv[1] as Bytes) as string;
  const words = argv.slice(2);
  if (name === 'help' && words.length === 0)
    return helpReply('debug', Object.fromEntries(Object.values(SUBCOMMANDS).map(({ help }) => help)));
  if (name === 'slotmigration' && words.length === 2 && deps.behaviour.migratesSlots)
    return preventMigrationStep(deps.slotMigrations, words);
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (subcommand === undefined || words.length < subcommand.least || words.length > subcommand.most) {
    return unknown(argv[1] as Bytes);
  }
  return subcommand.run(deps, call, words);
};

export const debugCommands = (deps: DebugDependencies): readonly CommandRow[] => [
  {
    name: 'debug',
    arity: -2,
    flags: ['admin', 'noscript', 'loading', 'stale'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: (call, argv) => debug(deps, call, argv),
  },
];
