/** MULTI, EXEC, DISCARD, WATCH, UNWATCH. Source: multi.c of Redis 7.0. */
import type { Bytes } from '../../core/bytes.ts';
import { InvariantError } from '../../core/errors.ts';
import type { Client, Transaction, WatchedKey } from '../../commands/client.ts';
import { ALL_KEYS, type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import type { Database } from '../../keyspace/database.ts';
import { ErrorReply, NO_REPLY, NULL_ARRAY, OK, RawReply, type Reply, error } from '../../protocol/reply.ts';
import type { Dispatch } from '../dispatch.ts';

const EXEC_ABORTED = error('EXECABORT Transaction discarded because of previous errors.');

/** Tracks which clients of a server WATCH which keys, so that a change can mark those clients dirty. */
export class Watches {
  private readonly watchers: Map<Bytes, Set<Client>> = new Map();

  watch(client: Client, database: Database, key: Bytes): void {
    if (client.watched.some((watched) => watched.key === key && watched.database === database.id)) return;
    const entry = database.peek(key);
    client.watched.push({ database: database.id, key, expired: entry !== undefined && database.isExpired(entry) });
    const name = watchName(database.id, key);
    const set = this.watchers.get(name) ?? new Set<Client>();
    set.add(client);
    this.watchers.set(name, set);
  }

  unwatch(client: Client): void {
    for (const { database, key } of client.watched) {
      const name = watchName(database, key);
      const set = this.watchers.get(name);
      set?.delete(client);
      if (set !== undefined && set.size === 0) this.watchers.delete(name);
    }
    client.watched = [];
    client.dirty = false;
  }

  /**
   * Marks the watchers of a changed, added or removed key as dirty. Deleting a key that had already expired at WATCH is
   * not a change. If such a key still exists, which only RESTORE can cause, that watcher and all later watchers are
   * skipped.
   */
  touched(database: Database, key: Bytes): void {
    if (this.watchers.size === 0) return;
    const set = this.watchers.get(watchName(database.id, key));
    if (set === undefined) return;
    for (const client of set) {
      if (client.dirty) continue;
      const watched = client.watched.find((candidate) => candidate.key === key && candidate.database === database.id);
      if (watched?.expired === true) {
        if (database.peek(key) !== undefined) return;
        watched.expired = false;
      } else client.dirty = true;
    }
  }

  /**
   * Marks watchers dirty after SWAPDB has replaced database `id`. A key that is missing or expired in both databases
   * has not changed.
   */
  replaced(id: number, before: Database, after: Database): void {
    const clients = new Set(
      [...this.watchers].filter(([name]) => name.startsWith(`${id}:`)).flatMap(([, watching]) => [...watching]),
    );
    for (const client of clients) {
      for (const watched of client.watched)
        if (watched.database === id && hasChanged(watched, before, after)) client.dirty = true;
    }
  }

  /** Returns whether a watched key has expired since WATCH, which makes EXEC fail. */
  expiredMeanwhile(client: Client, database: (id: number) => Database): boolean {
    return client.watched.some((watched) => {
      if (watched.expired) return false;
      const entry = database(watched.database).peek(watched.key);
      return entry !== undefined && database(watched.database).isExpired(entry);
    });
  }
}

/** Returns whether a watched key counts as changed when its database is swapped for another. */
const hasChanged = (watched: WatchedKey, before: Database, after: Database): boolean => {
  const wasThere = before.peek(watched.key) !== undefined;
  const entry = after.peek(watched.key);
  if (entry === undefined) {
    const isChange = wasThere && !watched.expired;
    watched.expired = false;
    return isChange;
  }
  if (!after.isExpired(entry) || (wasThere && !watched.expired)) return true;
  watched.expired = true;
  return false;
};

const watchName = (database: number, key: Bytes): Bytes => `${database}:${key}` as Bytes;

/**
 * Runs the queued commands. Each reply is sent immediately, to keep it in order with messages that a command pushes to
 * the same client. Replies stop if the client kills itself with CLIENT KILL. For a client that receives no replies,
 * they are returned as an array.
 */
const runQueued = (dispatch: Dispatch, client: Client, { queue }: Transaction, finish: () => void): Reply => {
  const replies: Reply[] = [];
  const isSentAsItComes = client.kind === 'normal' && client.replyMode === 'on';
  if (isSentAsItComes) client.reply(new RawReply(`*${queue.length}\r\n`));
  let wasClosing = false;
  const take = (reply: Reply): void => {
    if (reply instanceof ErrorReply) dispatch.countError(reply, client);
    if (!isSentAsItComes) replies.push(reply);
    else if (!wasClosing) client.reply(reply);
  };
  const runFrom = (first: number): Reply => {
    for (let index = first; index < queue.length; index++) {
      const argv = queue[index] as readonly Bytes[];
      const command = dispatch.find(argv);
      if (command === undefined) throw new InvariantError('a queued command is not in the table');
      wasClosing = client.closing;
      const reply = dispatch.callFromExec(client, command, argv);
      if (dispatch.suspension.isActive) {
        // A slow script is still running. The rest of the transaction runs when it has finished.
        dispatch.suspension.request((late) => {
          take(late);
          return runFrom(index + 1);
        });
        return NO_REPLY;
      }
      take(reply);
    }
    finish();
    return isSentAsItComes ? NO_REPLY : replies;
  };
  return runFrom(0);
};

const newTransaction = (): Transaction => ({
  queue: [],
  aborted: false,
  writes: false,
  allowedWhileLoading: true,
  allowedWhenStale: true,
  mayReachReplicas: false,
  refusedInAsyncLoading: false,
  deniesOom: false,
});

export const transactionCommands = (dispatch: Dispatch, watches: Watches): readonly CommandRow[] => {
  const leave = (client: Client): void => {
    client.transaction = null;
    watches.unwatch(client);
  };
  const exec = (call: Call): Reply => {
    const client = call.client;
    const transaction = client.transaction;
    if (transaction === null) return error('ERR EXEC without MULTI');
    if (transaction.aborted) {
      leave(client);
      return EXEC_ABORTED;
    }
    if (client.dirty || watches.expiredMeanwhile(client, (id) => call.keyspace.database(id))) {
      leave(client);
      return NULL_ARRAY;
    }
    watches.unwatch(client);
    return runQueued(dispatch, client, transaction, () => {
      client.transaction = null;
    });
  };
  return [
    {
      name: 'multi',
      arity: 1,
      flags: ['noscript', 'loading', 'stale', 'fast', 'allow_busy'],
      keys: NO_KEYS,
      since: '1.2.0',
      handler: (call) => {
        if (call.client.transaction !== null) return error('ERR MULTI calls can not be nested');
        call.client.transaction = newTransaction();
        return OK;
      },
    },
    {
      name: 'exec',
      arity: 1,
      flags: ['noscript', 'loading', 'stale', 'skip_slowlog'],
      keys: NO_KEYS,
      since: '1.2.0',
      handler: exec,
    },
    {
      name: 'discard',
      arity: 1,
      flags: ['noscript', 'loading', 'stale', 'fast', 'allow_busy'],
      keys: NO_KEYS,
      since: '2.0.0',
      handler: (call) => {
        if (call.client.transaction === null) return error('ERR DISCARD without MULTI');
        leave(call.client);
        return OK;
      },
    },
    {
      name: 'watch',
      arity: -2,
      flags: ['noscript', 'loading', 'stale', 'fast', 'allow_busy'],
      keys: ALL_KEYS,
      since: '2.2.0',
      handler: (call, argv) => {
        if (call.client.transaction !== null) return error('ERR WATCH inside MULTI is not allowed');
        for (const key of argv.slice(1)) watches.watch(call.client, call.db, key);
        return OK;
      },
    },
    {
      name: 'unwatch',
      arity: 1,
      flags: ['noscript', 'loading', 'stale', 'fast', 'allow_busy'],
      keys: NO_KEYS,
      since: '2.2.0',
      handler: (call) => {
        watches.unwatch(call.client);
        return OK;
      },
    },
  ];
};
