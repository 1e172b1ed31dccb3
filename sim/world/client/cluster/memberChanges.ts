/**
 * Adds and removes cluster nodes, like `redis-cli --cluster add-node` and `del-node`.
 *
 *   add     requires a healthy cluster. The new node runs FUNCTION RESTORE and MEET.
 *           A new replica runs REPLICATE once it knows its primary.
 *   move    a replica runs REPLICATE with another primary.
 *   remove  first moves the node's slots away if requested, and fails if it still has slots.
 *           Its replicas REPLICATE another primary, all other nodes FORGET it, and it runs RESET SOFT.
 *
 * Source: clusterManagerCommandAddNode and clusterManagerCommandDeleteNode in redis-cli.c of Redis 7.0, read for their
 * behaviour.
 */
import { type Bytes, SLOTS } from '../../../../engine/index.ts';
import { type Wording, phrase } from '../../../base/text/phrase.ts';
import {
  type AdminClusterView,
  AdminFailure,
  type AdminScript,
  ask,
  loadCluster,
  reportStep,
  sleepFor,
  textOf,
} from './clusterAdmin.ts';
import { clusterProblem } from './clusterCheck.ts';
import type { ClusterNodeInfo } from './clusterMembers.ts';
import { parseServerName } from '../redisClient.ts';
import { type MoveOptions, reshard } from './resharder.ts';

/** The interval between checks of whether a node is ready. `POLLS_MAX` limits their number. */
const POLL_MS = 1000;
const POLLS_MAX = 60;
/** The default offset of a node's cluster bus port from its client port. */
const BUS_PORT_OFFSET = 10_000;

export interface NodeAddition {
  readonly node: Bytes;
  /** Any member of the cluster. */
  readonly member: Bytes;
  /** The `address:port` of the primary to replicate from, or null to join as a primary without slots. */
  readonly follows: Bytes | null;
}

export function* addNode({ node, member, follows }: NodeAddition): AdminScript<Wording | AdminFailure> {
  const cluster = yield* loadCluster(member);
  if (cluster instanceof AdminFailure) return cluster;
  const problem = clusterProblem(cluster);
  if (problem !== null) return new AdminFailure(problem);
  const alone = yield* loadCluster(node);
  if (alone instanceof AdminFailure) return alone;
  const isEmpty = alone.members.length === 1 && alone.members[0]?.slots.size === 0;
  if (!isEmpty) return new AdminFailure(phrase('admin.notAlone'));
  // Only a new primary needs the function libraries copied. A replica gets them from its primary.
  const given = follows === null ? yield* copyFunctions(member, node) : null;
  if (given !== null) return given;
  const { host, port } = parseServerName(member);
  const busPort = cluster.members[0]?.busPort ?? 0;
  const met = yield* ask(
    node,
    'CLUSTER',
    'MEET',
    host,
    port,
    ...(busPort === 0 || busPort === port + BUS_PORT_OFFSET ? [] : [busPort]),
  );
  if (met instanceof AdminFailure) return met;
  yield* reportStep('met', null, node);
  const id = alone.members[0]?.id ?? '';
  const known = yield* waitUntil(node, ({ members }) =>
    follows === null ? members.length > 1 : members.some(({ place }) => place === follows),
  );
  if (known instanceof AdminFailure) return known;
  yield* reportStep('joined', null, node);
  if (follows === null) return phrase('strike.joined', { node: id.slice(0, 8) });
  const primary = known.members.find(({ place }) => place === follows)?.id ?? '';
  const following = yield* ask(node, 'CLUSTER', 'REPLICATE', primary);
  if (following instanceof AdminFailure) return following;
  yield* reportStep('follows', null, node);
  return phrase('strike.joinedAs', { node: id.slice(0, 8), primary: primary.slice(0, 8) });
}

/** Copies the cluster's function libraries to a new node. Does nothing if the servers do not support FUNCTION. */
function* copyFunctions(from: Bytes, to: Bytes): AdminScript<AdminFailure | null> {
  const functions = yield* ask(from, 'FUNCTION', 'DUMP');
  if (functions instanceof AdminFailure) return null;
  const own = yield* ask(to, 'FUNCTION', 'LIST');
  if (own instanceof AdminFailure) return own;
  if (Array.isArray(own) && own.length > 0) return new AdminFailure(phrase('admin.hasFunctions'));
  const restored = yield* ask(to, 'FUNCTION', 'RESTORE', textOf(functions));
  return restored instanceof AdminFailure ? restored : null;
}

function* waitUntil(
  node: Bytes,
  isSo: (picture: AdminClusterView) => boolean,
): AdminScript<AdminClusterView | AdminFailure> {
  for (let poll = 0; poll < POLLS_MAX; poll++) {
    const picture = yield* loadCluster(node);
    if (!(picture instanceof AdminFailure) && isSo(picture)) return picture;
    yield* sleepFor(POLL_MS);
  }
  return new AdminFailure(phrase('admin.unknown'));
}

/** Points a replica at another primary. It keeps its old data until the new primary's snapshot arrives. */
export function* moveReplica(node: Bytes, to: Bytes): AdminScript<Wording | AdminFailure> {
  const id = yield* ask(to, 'CLUSTER', 'MYID');
  if (id instanceof AdminFailure) return id;
  const primary = textOf(id);
  const following = yield* ask(node, 'CLUSTER', 'REPLICATE', primary);
  if (following instanceof AdminFailure) return following;
  yield* reportStep('follows', null, node);
  return phrase('strike.followsNow', { primary: primary.slice(0, 8) });
}

export interface NodeRemoval {
  readonly node: Bytes;
  /** The node that first takes over the removed node's slots. If null, removing a node with slots fails. */
  readonly to: Bytes | null;
  readonly options: MoveOptions;
}

export function* removeNode({ node, to, options }: NodeRemoval): AdminScript<Wording | AdminFailure> {
  if (to !== null) {
    const moved = yield* reshard({ from: node, to, slots: SLOTS, options });
    if (moved instanceof AdminFailure) return moved;
    yield* reportStep('emptied', null, node);
    // The emptied node is now a replica of the node that got its last slot, and rejects most commands while loading.
    yield* waitUntilLoaded(node);
  }
  const picture = yield* loadCluster(node);
  if (picture instanceof AdminFailure) return picture;
  const [leaving, ...others] = picture.members;
  if (leaving === undefined || leaving.slots.size > 0) return new AdminFailure(phrase('admin.hasSlots'));
  for (const other of others) {
    if (other.primaryId === leaving.id) {
      const primary = leastReplicated(others);
      const following =
        primary === null
          ? new AdminFailure(phrase('admin.noPrimaryLeft'))
          : yield* ask(other.place, 'CLUSTER', 'REPLICATE', primary.id);
      if (following instanceof AdminFailure) return following;
    }
    const forgotten = yield* ask(other.place, 'CLUSTER', 'FORGET', leaving.id);
    if (forgotten instanceof AdminFailure) return forgotten;
    yield* reportStep('forgotten', null, other.place);
    yield* sleepFor(options.pauseMs);
  }
  const reset = yield* ask(node, 'CLUSTER', 'RESET', 'SOFT');
  if (reset instanceof AdminFailure) return reset;
  yield* reportStep('reset', null, node);
  return phrase('strike.forgotten', { node: leaving.id.slice(0, 8), count: others.length });
}

function* waitUntilLoaded(node: Bytes): AdminScript<void> {
  for (let poll = 0; poll < POLLS_MAX; poll++) {
    yield* sleepFor(POLL_MS);
    if (!((yield* ask(node, 'PING')) instanceof AdminFailure)) return;
  }
}

/** The primary with the fewest replicas. */
const leastReplicated = (members: readonly ClusterNodeInfo[]): ClusterNodeInfo | null => {
  const count = ({ id }: ClusterNodeInfo): number => members.filter(({ primaryId }) => primaryId === id).length;
  let least: ClusterNodeInfo | null = null;
  for (const member of members) {
    if (member.isPrimary && (least === null || count(member) < count(least))) least = member;
  }
  return least;
};
