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

/** Redis's names of flags, as COMMAND shows them. */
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

/** Positions of keys in argv: first, last (negative: from the end), step; all 0: no keys. */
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
  /** Milliseconds; 0: no limit. */
  readonly timeoutMs: number;
  /** The reply after a timeout. */
  readonly timeoutReply: Reply;
  /**
   * Runs the command again after `key`, one of its keys, has got new data. It must use only that key, because a command
   * may have changed several, and their order matters. Returns null if there is still nothing. Clients that wait for
   * the same key are served in the order in which they came.
   */
  retry(call: Call, key: Bytes): Reply | null;
  /** Also run it again if one of the keys is no stream any more. */
  readonly needsStream?: true;
  /** Also run it again at this wall-clock time, though no key has got new data. */
  readonly wakeAtMs?: () => number;
}

/** What a handler sees of the server while its command runs. */
export interface Call {
  readonly keyspace: Keyspace;
  readonly client: Client;
  /** The database that the client has selected. */
  readonly db: Database;
  /** Wall-clock time at the start of the command; it does not change while the command runs. */
  readonly nowMs: number;
  readonly random: Random;
  /** Whether the client must not be blocked, because the command is in MULTI or comes from our primary. */
  readonly denyBlocking: boolean;
  /** Whether the command comes from our primary, or from a file. */
  readonly fromStream: boolean;
  /** Reports changes to the data set. A command without changes is not propagated, unless it calls `propagate`. */
  changed(count: number): void;
  /** Propagates these commands instead of the command itself. Without arguments nothing is propagated. */
  propagate(...commands: readonly (readonly Bytes[])[]): void;
  /** Propagates the command to replicas but not to files, although it changes no data. */
  propagateToReplicas(): void;
  /**
   * Blocks the client. The handler must return the result. If the client must not be blocked (`denyBlocking`), that is
   * the reply of a timeout.
   */
  block(blocking: Blocking): Reply;
  /** Adds simulated time for work beyond that of a simple command. `elements`: number of visited elements. */
  cost(elements: number): void;
}

/** What decides where and when a request may run. For a script that depends on the flags in its first line. */
export interface RequestEffects {
  readonly isWrite: boolean;
  readonly deniesOom: boolean;
  readonly allowedWhenStale: boolean;
  /** Replicas may hear of it: CLIENT PAUSE WRITE holds it back. */
  readonly mayReachReplicas: boolean;
}

export type Handler = (call: Call, argv: readonly Bytes[]) => Reply;

export interface CommandRow {
  /** In lower case; for a subcommand `config|get`. */
  readonly name: string;
  /** Number of arguments including the name; negative: at least that many. */
  readonly arity: number;
  readonly flags: readonly CommandFlag[];
  readonly keys: KeyRange;
  /** For commands with the flag `movablekeys`, whose keys depend on other arguments: finds the keys. */
  readonly movableKeys?: (argv: readonly Bytes[]) => readonly Bytes[];
  /**
   * For commands that run scripts: what this script says of itself. Null: it says nothing, so the command's flags
   * count.
   */
  readonly effects?: (argv: readonly Bytes[]) => RequestEffects | null;
  readonly since: string;
  readonly handler: Handler;
}
