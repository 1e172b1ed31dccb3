/**
 * Decides whether a request runs on this node, is redirected (MOVED, ASK) or is rejected (CROSSSLOT, TRYAGAIN,
 * CLUSTERDOWN). The commands of a transaction are checked together.
 *
 * Invariant: this module changes no state. A request without keys always runs on this node.
 * Source: getNodeByQuery, clusterRedirectClient and clusterRedirectBlockedClientIfNeeded in cluster.c of Redis 7.0; the
 * cluster specification.
 */
import type { Bytes } from '../core/bytes.ts';
import { type ErrorReply, error } from '../protocol/reply.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { keySlot } from './slots.ts';

/** The request to route: one command, or all the commands that EXEC would run. */
export interface SlotRequest {
  readonly keys: readonly Bytes[];
  /** Whether the command itself is a write. For EXEC, see `queuedWrites`. */
  readonly isWrite: boolean;
  /** Whether EXEC would run a write. */
  readonly queuedWrites: boolean;
  /** Whether the command is SSUBSCRIBE, SUNSUBSCRIBE or SPUBLISH, whose channels never count as missing keys. */
  readonly isShardPubsub: boolean;
  readonly isMigrate: boolean;
  /** Whether the client has just sent ASKING, or the command implies ASKING. */
  readonly isAsking: boolean;
  /** Whether the client has sent READONLY. */
  readonly isReadOnlyClient: boolean;
}

export const CROSS_SLOT: ErrorReply = error("CROSSSLOT Keys in request don't hash to the same slot");
export const TRY_AGAIN: ErrorReply = error('TRYAGAIN Multiple keys request during rehashing of slot');
export const CLUSTER_DOWN: ErrorReply = error('CLUSTERDOWN The cluster is down');
export const CLUSTER_READ_ONLY: ErrorReply = error('CLUSTERDOWN The cluster is down and only accepts read commands');
export const SLOT_NOT_SERVED: ErrorReply = error('CLUSTERDOWN Hash slot not served');

/** The fast path of `redirection`: whether this node owns the key's slot, no slot is moving, and the cluster is up. */
export const isServedLocally = (state: ClusterState, key: Bytes): boolean =>
  state.isOk &&
  state.migratingTo.size === 0 &&
  state.importingFrom.size === 0 &&
  state.owners.at(keySlot(key)) === state.myself;

/**
 * Returns the redirection or error for a request, or null if it may run on this node. `exists` reports whether database
 * 0 holds an unexpired key.
 */
export const redirection = (
  state: ClusterState,
  request: SlotRequest,
  exists: (key: Bytes) => boolean,
): ErrorReply | null => {
  const [first] = request.keys;
  if (first === undefined) return null;
  const slot = keySlot(first);
  const owner = state.owners.at(slot);
  if (owner === null) return SLOT_NOT_SERVED;
  if (request.keys.some((key) => keySlot(key) !== slot)) return CROSS_SLOT;
  if (!state.isOk) {
    const refusal = refusalWhileDown(state, request);
    if (refusal !== null) return refusal;
  }
  // A Valkey replica knows its primary's migrating and importing slots, but uses them only for READONLY clients.
  const { myself } = state;
  const seesMoves = myself.isPrimary || request.isReadOnlyClient;
  const target = seesMoves && owner === (myself.primary ?? myself) ? state.migratingTo.get(slot) : undefined;
  const isImporting = seesMoves && target === undefined && state.importingFrom.has(slot);
  // MIGRATE always runs locally on a slot that is migrating or importing.
  if ((target !== undefined || isImporting) && request.isMigrate) return null;
  if (target !== undefined) {
    const elsewhere = whileMigrating(state, request, exists, slot, target);
    if (elsewhere !== null) return elsewhere;
  }
  if (isImporting && request.isAsking) {
    const hasSeveral = request.keys.some((key) => key !== first);
    return hasSeveral && !request.isShardPubsub && !request.keys.every(exists) ? TRY_AGAIN : null;
  }
  if (mayReadHere(state, owner, request)) return null;
  return owner === state.myself ? null : redirect(state, 'MOVED', slot, owner);
};

const refusalWhileDown = ({ services: { settings } }: ClusterState, request: SlotRequest): ErrorReply | null => {
  if (request.isShardPubsub) return settings.flag('cluster-allow-pubsubshard-when-down') ? null : CLUSTER_DOWN;
  if (!settings.flag('cluster-allow-reads-when-down')) return CLUSTER_DOWN;
  return request.isWrite ? CLUSTER_READ_ONLY : null;
};

/** Routes a request for a slot that is migrating away. Missing keys cause an ASK to the target, or TRYAGAIN. */
const whileMigrating = (
  state: ClusterState,
  request: SlotRequest,
  exists: (key: Bytes) => boolean,
  slot: number,
  target: ClusterNode,
): ErrorReply | null => {
  if (request.isShardPubsub) return null;
  const existing = request.keys.filter(exists).length;
  if (existing === request.keys.length) return null;
  return existing > 0 && state.services.settings.version.behaviour.retriesSplitKeys
    ? TRY_AGAIN
    : redirect(state, 'ASK', slot, target);
};

/** Whether this replica may serve the request: a read from a READONLY client, or a shard channel command. */
const mayReadHere = ({ myself }: ClusterState, owner: ClusterNode, request: SlotRequest): boolean =>
  (request.isReadOnlyClient || request.isShardPubsub) &&
  !request.isWrite &&
  !request.queuedWrites &&
  !myself.isPrimary &&
  myself.primary === owner;

const redirect = (state: ClusterState, kind: 'MOVED' | 'ASK', slot: number, node: ClusterNode): ErrorReply =>
  error(`${kind} ${slot} ${preferredEndpoint(state, node)}:${node.port}`);

/** Returns the host by which clients should reach a node. Empty means the address that they already use. */
export const preferredEndpoint = ({ services: { settings } }: ClusterState, node: ClusterNode): string => {
  switch (settings.text('cluster-preferred-endpoint-type')) {
    case 'hostname':
      return node.hostname === '' ? '?' : node.hostname;
    case 'unknown-endpoint':
      return '';
    default:
      return node.ip;
  }
};

/** Returns the redirection or error with which to unblock a client blocked on `key`, or null if it may keep waiting. */
export const blockedClientRedirection = (state: ClusterState, key: Bytes, mayRead: boolean): ErrorReply | null => {
  if (!state.isOk) return CLUSTER_DOWN;
  const slot = keySlot(key);
  const owner = state.owners.at(slot);
  const { myself } = state;
  const isServed = owner === myself || (mayRead && !myself.isPrimary && myself.primary === owner);
  if (isServed || state.importingFrom.has(slot)) return null;
  return owner === null ? SLOT_NOT_SERVED : redirect(state, 'MOVED', slot, owner);
};
