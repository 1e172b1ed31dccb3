/**
 * MIGRATE: sends keys to another node, and deletes them locally once that node has acknowledged them.
 *
 * Redis blocks inside the command, so that no client sees keys in transit. Here `HeldHost` defers all clients, timers
 * and bus messages until the target replies or the timeout expires. Unlike redis-server, this engine rejects MIGRATE
 * inside MULTI, because the following commands could not wait.
 *
 * Invariant: a key is deleted, and its DEL propagated, only after the target has acknowledged it.
 * Source: migrateCommand and migrateGetKeys in cluster.c and db.c of Redis 7.0.
 */
import type { NetError } from '../../host.ts';
import { type Bytes, EMPTY, bytes, join, slice } from '../../core/bytes.ts';
import { assert } from '../../core/errors.ts';
import { isKeyword, readLong } from '../../commands/arguments.ts';
import type { Client } from '../../commands/client.ts';
import type { Call, CommandRow } from '../../commands/command.ts';
import type { Settings } from '../../commands/settings.ts';
import { NO_EXPIRY } from '../../keyspace/entry.ts';
import { DEL, type Keyspace } from '../../keyspace/keyspace.ts';
import { CHECKSUM_BYTES, dumpPayload } from '../../persistence/dumpCommands.ts';
import { encodeCommand } from '../../protocol/encode.ts';
import { ErrorReply, NO_REPLY, OK, type Reply, SYNTAX_ERROR, Status, error } from '../../protocol/reply.ts';
import type { BlockedClients } from '../clients/blockedClients.ts';
import type { Dispatch } from '../dispatch.ts';
import type { HeldHost } from './heldHost.ts';
import { type ExchangeResult, type MigrateSocket, MigrateSockets } from './migrateSocket.ts';
import type { ServerState } from '../state/serverState.ts';

const TIMEOUT_MS_DEFAULT = 1000;
const OPTIONS_AT = 6;
/** The index of the serialised value in a RESTORE command's argv. */
const PAYLOAD_AT = 3;
/** The number of serialised bytes that cost as much CPU time as processing one collection element. */
const BYTES_PER_ELEMENT = 64;

const NO_KEY = new Status('NOKEY');
const KEY_MUST_BE_EMPTY = error('ERR When using MIGRATE KEYS option, the key argument must be set to the empty string');
const NOT_FROM_MULTI = error('ERR MIGRATE is not possible from MULTI here: it waits for another node');
const CONNECT_FAILED = error('IOERR error or timeout connecting to the client');
const WRITE_FAILED = error('IOERR error or timeout writing to target instance');
const READ_FAILED = error('IOERR error or timeout reading to target instance');

const AUTH = bytes('AUTH');
const SELECT = bytes('SELECT');
const REPLACE = bytes('REPLACE');
const RESTORE = bytes('RESTORE');
const RESTORE_ASKING = bytes('RESTORE-ASKING');

export interface MigrateDependencies {
  readonly host: HeldHost;
  readonly keyspace: Keyspace;
  readonly dispatch: Dispatch;
  readonly blocked: BlockedClients;
  readonly state: Pick<ServerState, 'history'>;
  /** Whether cluster mode is on. Keys are then sent with RESTORE-ASKING, as the target is still importing the slot. */
  readonly isClustered: boolean;
  readonly config: Settings;
}

interface Request {
  readonly host: Bytes;
  readonly port: Bytes;
  readonly databaseId: number;
  readonly timeoutMs: number;
  readonly copies: boolean;
  readonly replaces: boolean;
  /** The arguments of the AUTH command to send to the target, or empty for no authentication. */
  readonly credentials: readonly Bytes[];
  readonly keys: readonly Bytes[];
}

interface Task {
  readonly client: Client;
  readonly argv: readonly Bytes[];
  readonly request: Request;
  /** The requested keys that existed when MIGRATE started. */
  readonly keys: readonly Bytes[];
  mayRetry: boolean;
}

/** Returns the argument count of MIGRATE's AUTH or AUTH2 option, so that credentials are not mistaken for options. */
const credentialCount = (option: Bytes): number => (isKeyword(option, 'auth') ? 1 : isKeyword(option, 'auth2') ? 2 : 0);

/** Returns the keys of a MIGRATE request. Returns none if it has both a key argument and KEYS, which is invalid. */
const migrateKeys = (argv: readonly Bytes[]): readonly Bytes[] => {
  const key = argv[3] as Bytes;
  for (let index = OPTIONS_AT; index < argv.length; index++) {
    const option = argv[index] as Bytes;
    if (isKeyword(option, 'keys')) return key === EMPTY ? argv.slice(index + 1) : [];
    index += credentialCount(option);
  }
  return [key];
};

const parse = (argv: readonly Bytes[]): Request | ErrorReply => {
  let copies = false;
  let replaces = false;
  let credentials: readonly Bytes[] = [];
  for (let index = OPTIONS_AT; index < argv.length; index++) {
    const option = argv[index] as Bytes;
    const skipped = credentialCount(option);
    if (isKeyword(option, 'copy')) copies = true;
    else if (isKeyword(option, 'replace')) replaces = true;
    else if (isKeyword(option, 'keys')) {
      if (argv[3] !== EMPTY) return KEY_MUST_BE_EMPTY;
      break;
    } else if (skipped > 0 && index + skipped < argv.length) {
      credentials = argv.slice(index + 1, index + 1 + skipped);
      index += skipped;
    } else return SYNTAX_ERROR;
  }
  const timeoutMs = readLong(argv[5] as Bytes);
  if (timeoutMs instanceof ErrorReply) return timeoutMs;
  const databaseId = readLong(argv[4] as Bytes);
  if (databaseId instanceof ErrorReply) return databaseId;
  return {
    host: argv[1] as Bytes,
    port: argv[2] as Bytes,
    databaseId,
    timeoutMs: timeoutMs <= 0 ? TIMEOUT_MS_DEFAULT : timeoutMs,
    copies,
    replaces,
    credentials,
    keys: migrateKeys(argv),
  };
};

export class Migrations {
  private readonly deps: MigrateDependencies;
  private readonly sockets: MigrateSockets;

  constructor(deps: MigrateDependencies) {
    this.deps = deps;
    this.sockets = new MigrateSockets(deps.host.inner, () => deps.config.flag('tls-cluster'));
  }

  /** The number of cached connections to MIGRATE targets. */
  get cachedSockets(): number {
    return this.sockets.size;
  }

  /** Closes idle cached connections. Called once a second. */
  closeIdle(): void {
    this.sockets.closeIdle();
  }

  get commands(): readonly CommandRow[] {
    return [
      {
        name: 'migrate',
        arity: -6,
        flags: ['write', 'movablekeys'],
        keys: { first: 3, last: 3, step: 1 },
        movableKeys: migrateKeys,
        since: '2.6.0',
        handler: (call, argv) => this.begin(call, argv),
      },
    ];
  }

  private begin(call: Call, argv: readonly Bytes[]): Reply {
    const request = parse(argv);
    if (request instanceof ErrorReply) return request;
    const keys = request.keys.filter((key) => call.db.lookupRead(key) !== undefined);
    if (keys.length === 0) return NO_KEY;
    if (call.denyBlocking) return NOT_FROM_MULTI;
    this.deps.blocked.blockOnHost(call.client);
    this.deps.host.hold();
    this.attempt({ client: call.client, argv, request, keys, mayRetry: true });
    return NO_REPLY;
  }

  private attempt(task: Task): void {
    const { host, port, timeoutMs } = task.request;
    this.sockets.get(host, port, timeoutMs, (result) => {
      if (typeof result === 'string') this.notConnected(task, result);
      else this.send(task, result);
    });
  }

  /**
   * Handles a failed connection. A refusal counts as a write error, because redis-server notices it only on writing.
   */
  private notConnected(task: Task, reason: NetError): void {
    if (reason !== 'refused' && reason !== 'reset') this.finish(task, [], CONNECT_FAILED);
    else if (task.mayRetry) this.retry(task);
    else this.finish(task, [], WRITE_FAILED);
  }

  private retry(task: Task): void {
    task.mayRetry = false;
    this.attempt(task);
  }

  private send(task: Task, socket: MigrateSocket): void {
    const { databaseId, credentials, timeoutMs } = task.request;
    const requests: Bytes[] = [];
    if (credentials.length > 0) requests.push(encodeCommand([AUTH, ...credentials]));
    if (socket.database !== databaseId) requests.push(encodeCommand([SELECT, bytes(String(databaseId))]));
    const before = requests.length;
    const checksums: Bytes[] = [];
    const sent = task.keys.filter((key) => {
      const restore = this.restoreCommand(task, key);
      if (restore === null) return false;
      requests.push(encodeCommand(restore));
      checksums.push(slice(restore[PAYLOAD_AT] as Bytes, -CHECKSUM_BYTES));
      return true;
    });
    this.note('sent', sent, checksums, task);
    const text = join(requests);
    this.deps.host.cost('element', Math.ceil(text.length / BYTES_PER_ELEMENT));
    socket.exchange(text, requests.length, timeoutMs, (result) =>
      this.handleReplies(task, socket, before, sent, result),
    );
  }

  /** Builds the RESTORE command for a key. Returns null if the key has expired since MIGRATE started. */
  private restoreCommand({ client, request }: Task, key: Bytes): readonly Bytes[] | null {
    const { keyspace, host, isClustered } = this.deps;
    const entry = keyspace.database(client.databaseId).peek(key);
    assert(entry !== undefined, 'a key of a held process stays');
    const ttlMs = entry.expireAtMs === NO_EXPIRY ? 0 : entry.expireAtMs - host.wallMs();
    if (ttlMs < 0) return null;
    const ttl = entry.expireAtMs === NO_EXPIRY ? 0 : Math.max(1, ttlMs);
    const payload = dumpPayload(entry.value, keyspace);
    return [
      isClustered ? RESTORE_ASKING : RESTORE,
      key,
      bytes(String(ttl)),
      payload,
      ...(request.replaces ? [REPLACE] : []),
    ];
  }

  /** Handles the target's replies. The first `before` are for AUTH and SELECT, and the rest for the keys in `sent`. */
  private handleReplies(
    task: Task,
    socket: MigrateSocket,
    before: number,
    sent: readonly Bytes[],
    { replies, failure }: ExchangeResult,
  ): void {
    const restored = replies.slice(before);
    if (failure !== null && restored.length === 0 && task.mayRetry && !failure.isTimeout) {
      this.retry(task);
      return;
    }
    const refusedBefore = replies.slice(0, before).find((reply) => reply instanceof ErrorReply);
    const refusal =
      restored.length === 0 ? undefined : (refusedBefore ?? restored.find((reply) => reply instanceof ErrorReply));
    socket.database = refusal === undefined ? task.request.databaseId : -1;
    const moved =
      refusedBefore !== undefined || task.request.copies
        ? []
        : sent.filter((_key, index) => index < restored.length && !(restored[index] instanceof ErrorReply));
    if (refusal instanceof ErrorReply) {
      this.finish(task, moved, error(`ERR Target instance replied with error: ${refusal.text}`));
    } else this.finish(task, moved, failure === null ? OK : failure.stage === 'writing' ? WRITE_FAILED : READ_FAILED);
  }

  private finish(task: Task, moved: readonly Bytes[], reply: Reply): void {
    const { dispatch, host } = this.deps;
    dispatch.complete(task.client, task.argv, (call) => {
      for (const key of moved) if (call.db.remove(key)) call.db.notify('g', 'del', key);
      if (moved.length > 0) {
        call.changed(moved.length);
        call.propagate([DEL, ...moved]);
      }
      return reply;
    });
    if (moved.length > 0) this.note('deleted', moved, [], task);
    host.release();
  }

  private note(
    stage: 'sent' | 'deleted',
    keys: readonly Bytes[],
    checksums: readonly Bytes[],
    { request }: Task,
  ): void {
    const {
      host,
      state: { history },
    } = this.deps;
    host.note({
      kind: 'moved',
      stage,
      id: history.id,
      offset: history.position,
      keys,
      checksums,
      target: bytes(`${request.host}:${request.port}`),
    });
  }
}
