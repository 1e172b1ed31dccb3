/** Describes an application's command as observed on its connection, with helpers for the trackers of such commands. */
import { type Bytes, MapReply, PushReply, type Reply, SetReply } from '../../engine/index.ts';
import type { Operation } from '../world/client/history.ts';

/** One logical request of the application, which its client library may send several times. */
export interface LogicalRequest {
  /** Whether the application got a non-error reply to any attempt. */
  isAcknowledged: boolean;
  /** The attempts that a node executed as a write. */
  readonly operations: Operation[];
}

/** Returns the name of a data node's group of servers. The same key in another group is another key. */
export type GroupOf = (server: string | null) => string;

export interface ObservedCommand {
  /** The name of the application instance. */
  readonly by: string;
  /** The command name, in lower case. */
  readonly name: string;
  readonly argv: readonly Bytes[];
  /** When the application called its client library, in microseconds. Equals `sentAt` if that is unknown. */
  readonly askedAt: number;
  readonly sentAt: number;
  /** Whether the library call was observed. If not, the command may have waited unobserved for a connection. */
  readonly isAskSeen: boolean;
  readonly connection: {
    /** The data node at the other end of the connection, or null if it is unknown. */
    readonly server: string | null;
    readonly openedAt: number;
    /** When the connection stopped serving, if it broke or was closed with replies outstanding. */
    readonly lostAt: number | null;
  };
  /** The source of the command's script, or null if it runs no script or the source was never sent. */
  readonly script: Bytes | null;
  readonly intent: LogicalRequest;
}

/** The outcome of each write, as determined by the write ledger at the end of a run. */
export interface WriteOutcomes {
  /** Returns whether the write is in the data that is served at the end of the run. */
  survives(operation: Operation): boolean;
  /** Returns whether the write `earlier` was in the data of the node that executed `later`. */
  precedes(earlier: Operation, later: Operation): boolean;
  /** When the run ended, or when its external clients stopped, in microseconds. */
  readonly endAt: number;
}

/** Tracks one way of using Redis, such as locks or a queue, across all applications of a run. */
export interface UsageTracker {
  /** Called when an application sends a command, including each command of a transaction. */
  sent?(command: ObservedCommand): void;
  /** Called when a node writes `effect` to its replication stream. A script or EXEC can have any number of effects. */
  executed?(command: ObservedCommand, effect: readonly Bytes[], operation: Operation): void;
  /**
   * Called on a non-error reply. For a transaction, it is called once per queued command, with that command's element
   * of the EXEC reply and with the `operation` of the EXEC.
   */
  answered?(command: ObservedCommand, reply: Reply, operation: Operation | null, now: number): void;
}

/**
 * A job or message sent within this time of the end of a run may still be in flight, so it does not count as missed.
 */
export const IN_FLIGHT_MICROS = 1_000_000;

/** Returns the elements of an array, set or push, the keys and values of a map, or nothing for other replies. */
export const itemsOf = (reply: Reply | undefined): readonly Reply[] => {
  if (reply instanceof SetReply || reply instanceof PushReply) return reply.items;
  return reply instanceof MapReply ? reply.entries.flat() : Array.isArray(reply) ? (reply as readonly Reply[]) : [];
};

/** All strings in a reply, at any depth. */
export const textsIn = (reply: Reply): readonly Bytes[] =>
  typeof reply === 'string' ? [reply] : itemsOf(reply).flatMap(textsIn);

/** Returns whether the command runs a script or a function. */
export const isScript = ({ name }: ObservedCommand): boolean => /^(?:eval|fcall)/.test(name);

export const nameOf = (argv: readonly Bytes[]): string => (argv[0] ?? '').toLowerCase();

/**
 * Counts the items, such as jobs, that a request creates only once, even if a retry executes the request again. The
 * n-th item of every execution maps to the same record.
 */
export class RetryDeduplicator<Thing> {
  private readonly things: Map<LogicalRequest, Thing[]> = new Map();
  private readonly counts: Map<Operation, number> = new Map();

  /** Returns the record of the next item that `operation` creates, calling `create` if no other execution made it. */
  next(intent: LogicalRequest, operation: Operation, create: () => Thing): Thing {
    const ordinal = this.counts.get(operation) ?? 0;
    const things = this.things.get(intent) ?? [];
    this.counts.set(operation, ordinal + 1);
    this.things.set(intent, things);
    return (things[ordinal] ??= create());
  }
}

/** Adds an item to the list of a key. */
export const append = <Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void => {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
};
