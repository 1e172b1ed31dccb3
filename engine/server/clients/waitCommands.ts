/** WAIT, CLIENT PAUSE, CLIENT UNPAUSE, CLIENT UNBLOCK. Source: replication.c and networking.c of Redis 7.0. */
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import { parseSafeInteger } from '../../core/integers.ts';
import type { Client } from '../../commands/client.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { ErrorReply, NOT_AN_INTEGER, NO_REPLY, OK, type Reply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import type { PrimarySide } from '../../replication/primarySide.ts';
import type { ReplicaSide } from '../../replication/replicaSide.ts';
import { AOF_DISABLED_ERROR, type BlockedClients, waitAofReply } from './blockedClients.ts';
import type { Command } from '../catalogue/commandTable.ts';
import type { Pause } from './pause.ts';
import type { ServerState } from '../state/serverState.ts';

export interface WaitDependencies {
  readonly state: ServerState;
  readonly primarySide: PrimarySide;
  readonly replicaSide: ReplicaSide;
  readonly blocked: BlockedClients;
  readonly pause: Pause;
  readonly dispatch: { find(argv: readonly Bytes[]): Command | undefined };
}

const ON_REPLICA = error(
  'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a ' +
    'replica is configured to be writable (which is not the default) writes to replicas are just local and are not ' +
    'propagated.',
);
const WAITAOF_ON_REPLICA = error(
  'ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and are ' +
    'not propagated.',
);
const UNBLOCKED = error('UNBLOCKED client unblocked via CLIENT UNBLOCK');

const readTimeout = (text: Bytes): number | ReturnType<typeof error> => {
  const timeout = parseSafeInteger(text);
  if (timeout === null) return error('ERR timeout is not an integer or out of range');
  return timeout < 0 ? error('ERR timeout is negative') : timeout;
};

const wait = ({ primarySide, replicaSide, blocked }: WaitDependencies, call: Call, argv: readonly Bytes[]): Reply => {
  if (replicaSide.primary !== null) return ON_REPLICA;
  const count = parseSafeInteger(argv[1] as Bytes);
  if (count === null) return NOT_AN_INTEGER;
  const timeout = readTimeout(argv[2] as Bytes);
  if (typeof timeout !== 'number') return timeout;
  const reached = primarySide.replicasAt(call.client.writeOffset);
  if (reached >= count || call.denyBlocking) return reached;
  blocked.blockOnReplicas(call.client, count, timeout, call.nowMs);
  return NO_REPLY;
};

/** Handles `WAITAOF numlocal numreplicas timeout`. */
const waitAof = (
  { primarySide, replicaSide, blocked }: WaitDependencies,
  call: Call,
  argv: readonly Bytes[],
): Reply => {
  const numLocal = parseSafeInteger(argv[1] as Bytes);
  const count = parseSafeInteger(argv[2] as Bytes);
  if (numLocal === null) return NOT_AN_INTEGER;
  if (numLocal < 0 || numLocal > 1) return error('ERR value is out of range, value must between 0 and 1');
  if (count === null || count < 0) return error('ERR value is out of range, must be positive');
  const timeout = readTimeout(argv[3] as Bytes);
  if (typeof timeout !== 'number') return timeout;
  if (replicaSide.primary !== null) return WAITAOF_ON_REPLICA;
  const reached = primarySide.fsyncedAt(call.client.writeOffset, call.client.writeLogOffset);
  if (numLocal === 1 && reached.own === null) return AOF_DISABLED_ERROR;
  if ((reached.replicas >= count && (numLocal === 0 || reached.own === true)) || call.denyBlocking)
    return waitAofReply(reached);
  blocked.blockOnDisks(call.client, numLocal === 1, count, timeout, call.nowMs);
  return NO_REPLY;
};

const clientPause = (pause: Pause, call: Call, argv: readonly Bytes[]): Reply => {
  const timeout = readTimeout(argv[2] as Bytes);
  if (typeof timeout !== 'number') return timeout;
  const scope = argv[3] === undefined ? 'all' : lower(argv[3]);
  if (scope !== 'all' && scope !== 'write') return error('ERR CLIENT PAUSE mode must be WRITE or ALL');
  pause.start('client', scope as 'all' | 'write', timeout === 0 ? 0 : call.nowMs + timeout);
  return OK;
};

/** Parses the arguments of CLIENT UNBLOCK: the client ID, and TIMEOUT or ERROR. */
const readUnblock = (
  argv: readonly Bytes[],
): { readonly id: number; readonly how: 'timeout' | 'error' } | ErrorReply => {
  if (argv.length > 4) return SYNTAX_ERROR;
  const id = parseSafeInteger(argv[2] as Bytes);
  if (id === null) return NOT_AN_INTEGER;
  const how = argv[3] === undefined ? 'timeout' : lower(argv[3]);
  if (how !== 'timeout' && how !== 'error') {
    return error('ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR');
  }
  return { id, how: how as 'timeout' | 'error' };
};

const unblock = ({ state, blocked, dispatch }: WaitDependencies, argv: readonly Bytes[]): Reply => {
  const request = readUnblock(argv);
  if (request instanceof ErrorReply) return request;
  const { id, how } = request;
  const client: Client | undefined = state.clients.get(id);
  if (client === undefined || client.blocked === null || !('deadlineMs' in client.blocked)) return 0;
  if (how === 'error') {
    const command = dispatch.find(client.blocked.kind === 'keys' ? client.blocked.argv : [bytes(client.lastCommand)]);
    if (command !== undefined) command.failed++;
    state.countError(UNBLOCKED);
    client.reply(UNBLOCKED);
  } else client.reply(blocked.timeoutReply(client.blocked));
  blocked.release(client);
  return 1;
};

const ADMIN = ['admin', 'noscript', 'loading', 'stale'] as const;

const unblockCommand = (run: (argv: readonly Bytes[]) => Reply): CommandRow => ({
  name: 'client|unblock',
  arity: -3,
  flags: ADMIN,
  keys: NO_KEYS,
  since: '5.0.0',
  handler: (_call, argv) => run(argv),
});

const pauseCommands = (pause: Pause): readonly CommandRow[] => [
  {
    name: 'client|pause',
    arity: -3,
    flags: ADMIN,
    keys: NO_KEYS,
    since: '3.0.0',
    handler: (call, argv) => (argv.length > 4 ? SYNTAX_ERROR : clientPause(pause, call, argv)),
  },
  {
    name: 'client|unpause',
    arity: 2,
    flags: ADMIN,
    keys: NO_KEYS,
    since: '6.2.0',
    handler: () => {
      pause.end('client');
      return OK;
    },
  },
];

export const waitCommands = (deps: WaitDependencies): readonly CommandRow[] => [
  {
    name: 'wait',
    arity: 3,
    flags: ['noscript'],
    keys: NO_KEYS,
    since: '3.0.0',
    handler: (call, argv) => wait(deps, call, argv),
  },
  {
    name: 'waitaof',
    arity: 4,
    flags: ['noscript'],
    keys: NO_KEYS,
    since: '7.2.0',
    handler: (call, argv) => waitAof(deps, call, argv),
  },
  ...pauseCommands(deps.pause),
  unblockCommand((argv) => unblock(deps, argv)),
];

/** Defines CLIENT PAUSE, UNPAUSE and UNBLOCK for a sentinel, whose clients are never blocked. */
export const sentinelWaitCommands = (pause: Pause): readonly CommandRow[] => [
  ...pauseCommands(pause),
  unblockCommand((argv) => {
    const request = readUnblock(argv);
    return request instanceof ErrorReply ? request : 0;
  }),
];
