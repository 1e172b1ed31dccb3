/**
 * Obstacles record why a process could not do what it attempted, when its instrumentation events do not show this. They
 * are used only in explanations. They are not part of the trace, so a new kind changes no trace hash.
 */
import type { Bytes } from './bytes.ts';

/** Why a sentinel would not promote a replica. */
export type Unfitness = 'down' | 'priority' | 'noInfo' | 'oldData';

/** The reason why an action failed. `instance` is the `address:port` of the other server. */
export type Obstacle =
  /** A sentinel's role-change transaction failed. `command` is the standard name of the first command that failed. */
  | { readonly kind: 'orderRefused'; readonly instance: Bytes; readonly command: string; readonly error: string }
  /** A data node replied to a sentinel's PING with an error that does not count as a valid reply. */
  | { readonly kind: 'pingRefused'; readonly instance: Bytes; readonly error: string }
  | { readonly kind: 'unfit'; readonly instance: Bytes; readonly reason: Unfitness }
  /** A cluster primary denied a replica its vote. `reason` is the reason that it logged. */
  | { readonly kind: 'voteDenied'; readonly instance: Bytes; readonly reason: string }
  /** A server is about to abort, and has logged this line. */
  | { readonly kind: 'crashed'; readonly reason: string }
  /** A proxy has marked a server as down, and left this many connections to it open. */
  | { readonly kind: 'connectionsKept'; readonly instance: Bytes; readonly count: number }
  /** A primary is about to drop a replica whose output buffer has this size. */
  | { readonly kind: 'overflowed'; readonly bytes: number; readonly limitBytes: number };

/** The kind of an error reply, without the arguments that it may quote. */
export const errorKind = (text: string): string =>
  /^ERR unknown command|^ERR max number of clients|^\S+/.exec(text)?.[0] ?? '';
