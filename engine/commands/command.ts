/**
 * Defines commands: the rows of the command table, and what handlers see of the server.
 *
 * Each family exports `readonly CommandRow[]`; `server/catalogue/commandTable.ts` joins them. A handler gets `argv`
 * (argv[0] is the command's name), changes the keyspace through its database, and returns a reply. Arity, permissions,
 * role and memory have been checked before. Source: the command table of Redis 7.0 (COMMAND's reply), compared by test.
 */
import type { Bytes } from '../core/bytes.ts';
import type { Random } from '../core/random.ts';
import type { Database } from '../keyspace/database.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import type { Client } from './client.ts';
import type { Reply } from '../protocol/reply.ts';

/** Command flags, as reported by COMMAND. */
export type CommandFlag =
  | 'write'
  | 'readonly'
  | 'denyoom'
  | 'admin'
  | 'pubsub'
  | 'noscript'
  | 'blocking'
  | 'loading'
  | 'stale'
  | 'skip_monitor'
  | 'skip_slowlog'
  | 'asking'
  | 'fast'
  | 'no_auth'
  | 'may_replicate'
  | 'no_async_loading'
  | 'no_multi'
  | 'no_mandatory_keys'
  | 'allow_busy'
  | 'movablekeys'
  /**
   * Uses keys that are not in its arguments (SCAN, RANDOMKEY). If some of them expire, their deletions are not wrapped
   * in MULTI.
   */
  | 'touches_arbitrary_keys';

/**
 * The positions of the keys in `argv`: first, last (negative counts from the end) and step. All are 0 if there are no
 * keys.
 */
export interface KeyRange {
  readonly first: number;
  readonly last: number;
  readonly step: number;
}

export const NO_KEYS: KeyRange = { first: 0, last: 0, step: 0 };
export const ONE_KEY: KeyRange = { first: 1, last: 1, step: 1 };
export const ALL_KEYS: KeyRange = { first: 1, last: -1, step: 1 };

/** What a blocked client is waiting for, as in BLPOP. */
export interface Blocking {
  readonly keys: readonly Bytes[];
  /** The timeout in ms, or 0 for no limit. */
  readonly timeoutMs: number;
  /** The reply to send on a timeout. */
  readonly timeoutReply: Reply;
  /**
   * Retries the command after `key`, one of its keys, has received new data. Returns `null` if there is still nothing
   * to serve.
   *
   * It must use only that key, because one command may have changed several keys and their order matters. Clients
   * blocked on the same key are served in arrival order.
   */
  retry(call: Call, key: Bytes): Reply | null;
  /** Whether to retry also when one of the keys is no longer a stream. */
  readonly needsStream?: true;
  /** Returns a wall-clock time at which to retry, even if no key has received new data. */
  readonly wakeAtMs?: () => number;
}

/** The server context that a command handler can access. */
export interface Call {
  readonly keyspace: Keyspace;
  readonly client: Client;
  /** The database that the client has selected. */
  readonly db: Database;
  /** The wall-clock time at the start of the command. It does not change while the command runs. */
  readonly nowMs: number;
  readonly random: Random;
  /** Whether blocking is disallowed, because the command is inside MULTI or comes from the primary. */
  readonly denyBlocking: boolean;
  /** Whether the command comes from the primary or from a file. */
  readonly fromStream: boolean;
  /** Reports changes to the dataset. A command that makes no changes is not propagated unless it calls `propagate`. */
  changed(count: number): void;
  /** Propagates these commands instead of the original one. With no arguments, nothing is propagated. */
  propagate(...commands: readonly (readonly Bytes[])[]): void;
  /** Propagates the command to replicas, but not to the AOF, even though it changes no data. */
  propagateToReplicas(): void;
  /** Blocks the client. The handler must return the result, which is the timeout reply if `denyBlocking` is set. */
  block(blocking: Blocking): Reply;
  /** Adds simulated time for work beyond that of a simple command. `elements` is the number of elements visited. */
  cost(elements: number): void;
}

/**
 * The properties that determine where and when a request may run. For a script, they depend on the flags in its first
 * line.
 */
export interface RequestEffects {
  readonly isWrite: boolean;
  readonly deniesOom: boolean;
  readonly allowedWhenStale: boolean;
  /** Whether the request may be propagated to replicas. If so, CLIENT PAUSE WRITE delays it. */
  readonly mayReachReplicas: boolean;
}

export type Handler = (call: Call, argv: readonly Bytes[]) => Reply;

export interface CommandRow {
  /** The lower-case name. Subcommands have the form `config|get`. */
  readonly name: string;
  /** Number of arguments, including the command name. A negative value specifies a minimum. */
  readonly arity: number;
  readonly flags: readonly CommandFlag[];
  readonly keys: KeyRange;
  /** Finds the keys of a command with the `movablekeys` flag, whose key positions depend on other arguments. */
  readonly movableKeys?: (argv: readonly Bytes[]) => readonly Bytes[];
  /**
   * For commands that run scripts, returns the effects that the script declares. Returns `null` if it declares none, in
   * which case the command's flags apply.
   */
  readonly effects?: (argv: readonly Bytes[]) => RequestEffects | null;
  readonly since: string;
  readonly handler: Handler;
}
