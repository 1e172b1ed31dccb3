/**
 * Commands about the connection itself: PING, ECHO, SELECT, HELLO, AUTH, QUIT, RESET. Source: Redis 7.0, for behaviour.
 */
import { type Bytes, EMPTY, bytes, lower } from '../../core/bytes.ts';
import { parseSafeInteger } from '../../core/integers.ts';
import type { Client } from '../../commands/client.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { MapReply, NOT_AN_INTEGER, OK, PONG, type Reply, SYNTAX_ERROR, Status, error } from '../../protocol/reply.ts';
import { type ReplicationRole, roleWord } from '../../protocol/wireNames.ts';
import type { PubSub } from '../../commands/pubsub/pubsub.ts';
import type { Config } from '../config/config.ts';
import { DEFAULT_USER } from '../access/acl.ts';
import type { Watches } from './transactions.ts';

const NO_PASSWORD = error(
  'ERR AUTH <password> called without any password configured for the default user. ' +
    'Are you sure your configuration is correct?',
);

const HELLO_NO_AUTH = error(
  'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO ' +
    'AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time',
);

/** Returns whether a client name is valid: no spaces, newlines or other characters that would break CLIENT LIST. */
export const isClientName = (name: Bytes): boolean => /^[!-~]*$/.test(name);

const select = (call: Call, argv: readonly Bytes[]): Reply => {
  const id = parseSafeInteger(argv[1] as Bytes);
  if (id === null) return NOT_AN_INTEGER;
  if (id < 0 || id >= call.keyspace.databases.length) return error('ERR DB index is out of range');
  call.client.databaseId = id;
  return OK;
};

const WRONG_PASSWORD = error('WRONGPASS invalid username-password pair or user is disabled.');

/** Authenticates a client for AUTH or HELLO. `word` is the command name as the client spelled it. */
const auth = ({ acl }: Config, call: Call, word: Bytes, words: readonly Bytes[]): Reply => {
  if (words.length > 2) return SYNTAX_ERROR;
  if (words.length === 1 && acl.defaultUser.needsNoPassword) return NO_PASSWORD;
  const [name, password] = words.length === 1 ? [DEFAULT_USER, words[0] as Bytes] : (words as readonly [Bytes, Bytes]);
  return acl.authenticate(call.client, name, password, word, call.nowMs) ? OK : WRONG_PASSWORD;
};

/** What the session commands need from the process. */
export interface SessionDependencies {
  readonly config: Config;
  readonly pubsub: PubSub;
  /** The keys watched with WATCH, or null if the process does not support transactions. */
  readonly watches: Watches | null;
  readonly mode: 'standalone' | 'sentinel' | 'cluster';
  /** Returns the replication role, or null for a sentinel. */
  role(): ReplicationRole | null;
  /** Called on RESET to end the client's special modes in other parts of the process. */
  forget?(client: Client): void;
}

const hello = (deps: SessionDependencies, call: Call, argv: readonly Bytes[]): Reply => {
  const { config } = deps;
  const { client } = call;
  let protocol = client.protocol;
  let index = 1;
  const version = argv[1];
  if (version !== undefined) {
    const number = parseSafeInteger(version);
    if (number === null) return error('ERR Protocol version is not an integer or out of range');
    if (number !== 2 && number !== 3) return error('NOPROTO unsupported protocol version');
    protocol = number;
    index = 2;
  }
  let name: Bytes | null = null;
  while (index < argv.length) {
    const option = lower(argv[index] as Bytes);
    if (option === 'auth' && index + 2 < argv.length) {
      const answer = auth(config, call, argv[0] as Bytes, argv.slice(index + 1, index + 3));
      if (answer !== OK) return answer;
      index += 3;
    } else if (option === 'setname' && index + 1 < argv.length) {
      name = argv[index + 1] as Bytes;
      if (!isClientName(name)) {
        return error('ERR Client names cannot contain spaces, newlines or special characters.');
      }
      index += 2;
    } else return error(`ERR Syntax error in HELLO option '${argv[index] as Bytes}'`);
  }
  if (config.acl.mustAuthenticate(client)) return HELLO_NO_AUTH;
  client.protocol = protocol;
  if (name !== null) client.name = name;
  const role = deps.role();
  return new MapReply([
    [bytes('server'), bytes(config.version.product)],
    [bytes('version'), bytes(config.version.number)],
    [bytes('proto'), protocol],
    [bytes('id'), client.id],
    [bytes('mode'), bytes(deps.mode)],
    ...(role === null ? [] : [[bytes('role'), bytes(role === 'primary' ? roleWord(role) : role)] as const]),
    [bytes('modules'), []],
  ]);
};

export const sessionCommands = (deps: SessionDependencies): readonly CommandRow[] => [
  {
    name: 'ping',
    arity: -1,
    flags: ['fast'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: ({ client }, argv) => {
      if (argv.length > 2) return error("ERR wrong number of arguments for 'ping' command");
      // Reply to a RESP2 subscriber with an array, because it expects the format of Pub/Sub messages.
      if (client.isSubscriber && client.protocol === 2) return [bytes('pong'), argv[1] ?? EMPTY];
      return argv.length === 1 ? PONG : (argv[1] as Bytes);
    },
  },
  {
    name: 'echo',
    arity: 2,
    flags: ['loading', 'stale', 'fast'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: (_call, argv) => argv[1] as Bytes,
  },
  { name: 'select', arity: 2, flags: ['loading', 'stale', 'fast'], keys: NO_KEYS, since: '1.0.0', handler: select },
  {
    name: 'hello',
    arity: -1,
    flags: ['noscript', 'loading', 'stale', 'fast', 'no_auth', 'allow_busy'],
    keys: NO_KEYS,
    since: '6.0.0',
    handler: (call, argv) => hello(deps, call, argv),
  },
  {
    name: 'auth',
    arity: -2,
    flags: ['noscript', 'loading', 'stale', 'fast', 'no_auth', 'allow_busy'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: (call, argv) => auth(deps.config, call, argv[0] as Bytes, argv.slice(1)),
  },
  {
    name: 'quit',
    arity: -1,
    flags: ['noscript', 'loading', 'stale', 'fast', 'no_auth', 'allow_busy'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: (call) => {
      call.client.closing = true;
      return OK;
    },
  },
  {
    name: 'reset',
    arity: 1,
    flags: ['noscript', 'loading', 'stale', 'fast', 'no_auth', 'allow_busy'],
    keys: NO_KEYS,
    since: '6.2.0',
    handler: (call) => {
      const client = call.client;
      if (client.kind !== 'normal') return error('ERR can only reset normal client connections');
      client.transaction = null;
      deps.watches?.unwatch(client);
      deps.pubsub.forget(client);
      deps.forget?.(client);
      client.databaseId = 0;
      client.isAsking = false;
      client.isReadOnly = false;
      client.protocol = 2;
      client.name = EMPTY;
      client.noEvict = false;
      client.noTouch = false;
      client.replyMode = 'on';
      deps.config.acl.begin(client);
      return new Status('RESET');
    },
  },
];
