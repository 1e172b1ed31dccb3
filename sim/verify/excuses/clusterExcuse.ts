/**
 * Proves why a cluster could not serve all slots again. The reasons include:
 * - too few primaries with slots remain for a majority;
 * - a slot range has lost its primary and every electable replica;
 * - a slot was assigned to a node that had already lost it;
 * - a node is still importing a slot from a primary that was replaced;
 * - a replica took over with an outdated epoch;
 * - a primary is delayed by a clock that went back, or refuses writes because its replicas are dead.
 *
 * Source: Redis 7.0 cluster.c, clusterUpdateState and clusterHandleSlaveFailover.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type Bytes, keySlot } from '../../../engine/index.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import type { FinalState } from '../check.ts';
import { nodeTimeouts } from '../../model/topology/clusterSetup.ts';
import { type ClusterView, clusterNodeById } from '../views/clusterView.ts';
import type { NodeView } from '../views/nodeView.ts';
import { directiveOf } from '../../model/topology/topology.ts';
import { whyNotInSync } from '../invariants/convergence.ts';
import { forcedSlotExcuse } from './forcedSlots.ts';
import { neededReplicas } from './missingReplicas.ts';
import { refusingPrimaries } from './refusingPrimaries.ts';
import { type StalledWorld, clockWentBack } from './stalledWorld.ts';
import { newerSnapshots } from './versionExcuse.ts';
import { dataAgeLimitMs } from '../watch/configuredChecks.ts';

/**
 * The time allowed for an election, in multiples of `cluster-node-timeout`: two to detect the failure, and four until
 * the election is retried.
 */
const ELECTION_TIMEOUTS = 6;

/**
 * Returns why a cluster's violation of the invariant `check` was unavoidable, or null. A violation of
 * `config-epochs-unique` is always avoidable, because two running primaries always converge on different epochs.
 */
export const clusterExcuse = (check: string, world: StalledWorld, state: FinalState): Wording | null =>
  check === 'config-epochs-unique'
    ? null
    : (noMajority(world, state) ??
      outdatedWin(world, state) ??
      uncovered(world, state) ??
      stillImporting(check, world, state) ??
      unclaimed(state) ??
      forcedSlotExcuse(world, state) ??
      removedOwner(world, state) ??
      oldAddress(world, state) ??
      (check === 'convergence' ? withoutSlots(world, state) : null) ??
      (check === 'service-restored'
        ? (rejoinsLate(world, state) ?? withoutReplicas(world, state) ?? leftMigrating(world, state))
        : null));

/** Returns the slot owners according to a running node's slot map. Dead nodes have no map. */
const ownersOf = (clusterNodes: readonly ClusterView[]): readonly ClusterView[] => {
  const living = clusterNodes.filter((view) => view.isAlive && view.slotOwners.size > 0);
  const assigned = ({ slotOwners }: ClusterView): number => [...slotOwners.values()].reduce((sum, one) => sum + one, 0);
  // Prefer the slot map with the most assigned slots, since a node with gaps has missed an update. On a tie, prefer the
  // node that is importing fewer slots, because a node ignores updates for the slots that it imports.
  const [witness] = living.sort(
    (left, right) => assigned(right) - assigned(left) || left.importing.length - right.importing.length,
  );
  if (witness === undefined) return [];
  const owners = witness.slotOwners;
  return clusterNodes.filter(({ id }) => id !== null && owners.has(id));
};

const noMajority = (world: StalledWorld, { clusterNodes }: FinalState): Wording | null => {
  const owners = ownersOf(clusterNodes);
  const dead = owners.flatMap(({ node }) => world.whyPermanentlyDown(node.process) ?? []);
  const needed = Math.floor(owners.length / 2) + 1;
  const left = owners.length - dead.length;
  return owners.length === 0 || left >= needed
    ? null
    : phrase('stall.fewPrimaries', { left, all: owners.length, needed, why: joinMessages(dead, 'list') });
};

const uncovered = (world: StalledWorld, { clusterNodes }: FinalState): Wording | null => {
  const proofs = ownersOf(clusterNodes).map((owner) => {
    const dead = world.whyPermanentlyDown(owner.node.process);
    if (dead === null) return null;
    const replicas = clusterNodes.filter((view) => view !== owner && isReplicaOf(world, view, owner));
    const gone = replicas.map(
      ({ node }) =>
        world.whyPermanentlyDown(node.process) ??
        neverConnected(world, node) ??
        mayNotBeElected(world, node) ??
        tooOld(world, node) ??
        missedEpoch(world, node),
    );
    const proven = gone.filter((wording) => wording !== null);
    return proven.length < gone.length
      ? null
      : joinMessages([phrase('stall.slotsOf', { node: owner.name, why: dead }), ...proven], 'list');
  });
  const known = proofs.filter((proof) => proof !== null);
  return known.length === 0 ? null : joinMessages(known);
};

/**
 * Explains an outage in which a replica promoted itself with votes from an earlier election. Its config epoch is
 * therefore older than its dead primary's, so no other node accepts its claim to the slots.
 */
const outdatedWin = (world: StalledWorld, { clusterNodes }: FinalState): Wording | null => {
  for (const view of clusterNodes.filter(
    ({ ownsSlots, reusedEpoch, configEpoch }) => ownsSlots && reusedEpoch === configEpoch,
  )) {
    const slot = view.owners.firstWith(view.id) as number;
    for (const { owners } of clusterNodes) {
      const owner = clusterNodeById(clusterNodes, owners.at(slot));
      const why =
        owner === null || owner.configEpoch <= view.configEpoch ? null : world.whyPermanentlyDown(owner.node.process);
      if (owner !== null && why !== null)
        return world.defects.excuse(
          'votesReused',
          view.node.process,
          phrase('stall.outdatedWin', { node: view.name, epoch: view.configEpoch, owner: owner.name, why }),
        );
    }
  }
  return null;
};

/**
 * Explains an outage caused by an interrupted slot import. A node ignores ownership claims for a slot that it is
 * importing, so it never learns that the slot's source node was replaced. With `cluster-require-full-coverage`, the
 * importing node then stops serving its own slots too.
 */
const stillImporting = (check: string, { defects }: StalledWorld, { clusterNodes }: FinalState): Wording | null => {
  const living = clusterNodes.filter(({ isAlive }) => isAlive);
  for (const view of living) {
    if (check !== 'slot-maps-agree' && (check !== 'service-restored' || view.isOk)) continue;
    for (const slot of view.importing) {
      const owner = living.find(({ id, owners }) => id !== null && owners.at(slot) === id);
      if (owner !== undefined && view.owners.at(slot) !== owner.id)
        return defects.excuse(
          'migrationForgotten',
          view.node.process,
          phrase('stall.importing', { node: view.name, slot, owner: owner.name }),
        );
    }
  }
  return null;
};

/**
 * Explains a slot left without an owner by two simultaneous migrations in opposite directions. The target takes the
 * slot. It then receives an outdated claim to the slot from the source, whose epoch is higher because of the other
 * migration. The target therefore gives the slot back, and the source is then ordered to give the slot up. No node
 * claims the slot after that, and Redis does not recover.
 */
const unclaimed = ({ clusterNodes }: FinalState): Phrase | null => {
  const living = clusterNodes.filter(({ isAlive }) => isAlive);
  for (const view of living) {
    for (const slot of view.commanded) {
      const taker = clusterNodeById(living, view.owners.at(slot));
      if (taker === null || taker === view || living.some(({ id, owners }) => id !== null && owners.at(slot) === id))
        continue;
      return phrase('stall.unclaimed', { slot, node: view.name, taker: taker.name });
    }
  }
  return null;
};

/** Explains replicas that keep waiting for a dead primary without slots, which the cluster never fails over. */
const withoutSlots = (world: StalledWorld, { clusterNodes, serving }: FinalState): Wording | null => {
  const owners = ownersOf(clusterNodes);
  const waiting = clusterNodes.filter(({ node }) => whyNotInSync(serving, node) !== null);
  const proofs = waiting.flatMap((view) => {
    const primary = primaryOf(world, view);
    if (primary === null || owners.some(({ node }) => node === primary)) return [];
    const why = world.whyPermanentlyDown(primary.process);
    return why === null ? [] : [phrase('stall.withoutSlots', { node: view.name, primary: primary.name, why })];
  });
  return proofs.length > 0 && proofs.length === waiting.length ? joinMessages(proofs) : null;
};

/** Explains an outage after a failed migration: source and target redirect to each other until the slot is fixed. */
const leftMigrating = ({ strikes, refusals }: StalledWorld, { clusterNodes }: FinalState): Phrase | null => {
  const open = new Set(clusterNodes.flatMap(({ migrating, importing }) => [...migrating, ...importing]));
  if (open.size === 0 || !refusals().every(({ key }) => open.has(keySlot(key)))) return null;
  const move = strikes.findLast(({ entry, refused }) => entry.do === 'moveSlots' && refused === true);
  return move === undefined || clusterNodes.some((view) => view.isAlive && !view.isOutside && !view.isOk)
    ? null
    : phrase('stall.leftMigrating', { at: (move.atMs ?? 0) / 1000 });
};

/** Explains an outage in which a node was promoted while being removed, so the others forgot it and its slots. */
const removedOwner = ({ strikes, claimants }: StalledWorld, { clusterNodes }: FinalState): Phrase | null => {
  const removed = strikes.flatMap(({ entry, targets = [] }) => (entry.do === 'removeNode' ? targets : []));
  // Also use each node's own slot map. Another node may have claimed the removed node's slots later, without the
  // removed node learning of it.
  const ownersByOwnMap = clusterNodes.filter(({ id, slotOwners }) => id !== null && slotOwners.has(id));
  const owner = [...claimants(), ...ownersByOwnMap].find(({ name }) => removed.includes(name));
  return owner === undefined ? null : phrase('stall.removedOwner', { node: owner.name });
};

/**
 * Explains a primary that stays down after its clock went back. It rejoins the cluster only after a delay measured on
 * its wall clock, which must first catch up.
 */
const rejoinsLate = (world: StalledWorld, { clusterNodes }: FinalState): Wording | null => {
  const waiting = ownersOf(clusterNodes)
    .filter(({ isAlive, isOk }) => isAlive && !isOk)
    .map(({ node }) => clockWentBack(world, node));
  const proven = waiting.filter((candidate) => candidate !== null);
  return proven.length === 0 ? null : joinMessages(proven);
};

/**
 * Explains primaries that reply NOREPLICAS because their replicas are permanently down or cannot load their snapshots.
 * Replica migration would help only if another primary had a spare replica.
 */
const withoutReplicas = (world: StalledWorld, state: FinalState): Wording | null => {
  const { clusterNodes } = state;
  const replicasOf = (primary: NodeView): readonly ClusterView[] =>
    clusterNodes.filter((view) => primaryOf(world, view) === primary);
  const unable = ({ node }: ClusterView): Phrase | null =>
    world.whyPermanentlyDown(node.process) ?? newerSnapshots(world, node);
  if (clusterNodes.some(({ node }) => replicasOf(node).filter(({ isAlive }) => isAlive).length > 1)) return null;
  const proofs = refusingPrimaries(world, state, 'NOREPLICAS').map((primary) => {
    const replicas = replicasOf(primary);
    const needed = neededReplicas(world, primary);
    // A promoted node may have no replicas yet, so consider all nodes, including the primary that it replaced.
    const why = (replicas.length > 0 ? replicas : clusterNodes).map(unable).filter((reason) => reason !== null);
    return why.length === 0 || replicas.length - why.length >= needed
      ? null
      : phrase('stall.minReplicas', { node: primary.name, needed, why: joinMessages(why, 'list') });
  });
  return proofs.length === 0 || proofs.includes(null) ? null : joinMessages(proofs.filter((proof) => proof !== null));
};

/** Returns a reason if `cluster-replica-no-failover` keeps the replica from being elected. */
const mayNotBeElected = ({ topology }: StalledWorld, { name }: NodeView): Phrase | null => {
  const spec = topology.processes.find((process) => process.name === name);
  return spec !== undefined && directiveOf(spec, 'cluster-replica-no-failover')?.[0] === 'yes'
    ? phrase('stall.noFailover', { node: name })
    : null;
};

/**
 * Returns a reason if the replica has not connected to its primary since it started. It then considers its data too
 * old, and never requests votes.
 */
const neverConnected = ({ topology }: StalledWorld, node: NodeView): Phrase | null => {
  const spec = topology.processes.find(({ name }) => name === node.name);
  if (spec === undefined || directiveOf(spec, 'cluster-replica-validity-factor')?.[0] === '0') return null;
  return node.isAlive && node.role === 'replica' && !node.wasConnected
    ? phrase('stall.oldData', { node: node.name })
    : null;
};

/**
 * Returns a reason if the replica cannot be elected because the faults kept it disconnected from its primary for longer
 * than `cluster-replica-validity-factor` allows, as measured by its own clock.
 */
const tooOld = ({ topology, changedMs, strikes }: StalledWorld, { name, linkLostAt }: NodeView): Phrase | null => {
  const spec = topology.processes.find((process) => process.name === name);
  const limitMs = spec === undefined ? null : dataAgeLimitMs(spec);
  if (limitMs === null || linkLostAt === null) return null;
  const electionMs = ELECTION_TIMEOUTS * (nodeTimeouts(topology).get(name) ?? 0);
  const lostMs = linkLostAt / MICROS_PER_MS;
  const jumpedMs = strikes
    .filter(({ entry, atMs }) => entry.do === 'clockJump' && entry.forMs === undefined && (atMs ?? 0) >= lostMs)
    .filter(({ targets = [] }) => targets.some((target) => target === name || target === spec?.machine))
    .reduce((sum, { entry }) => sum + Number(entry.with?.['byMs'] ?? 0), 0);
  return lostMs + limitMs - Math.max(0, jumpedMs) <= changedMs + electionMs
    ? phrase('stall.tooOld', { node: name })
    : null;
};

const missedEpoch = ({ defects }: StalledWorld, node: NodeView): Wording | null =>
  node.outdatedAt > node.roleAt
    ? defects.excuse('missedEpoch', node.process, phrase('stall.denied', { node: node.name }))
    : null;

const oldAddress = ({ strikes, find, defects }: StalledWorld, { views }: FinalState): Wording | null => {
  const node = views.find(({ primary }) => primary !== null && find(primary) === null);
  return node === undefined || !strikes.some(({ entry }) => entry.do === 'newAddress')
    ? null
    : defects.excuse(
        'oldAddress',
        node.process,
        phrase('stall.oldAddress', { node: node.name, place: node.primary ?? '' }),
      );
};

/** Whether `view` replicates from `owner`. For a dead node, its last primary counts. */
const isReplicaOf = (world: StalledWorld, view: ClusterView, owner: ClusterView): boolean =>
  primaryOf(world, view) === owner.node;

/** Returns the node's primary, or null if the node is itself a primary or no node has its primary's address. */
const primaryOf = (world: StalledWorld, view: ClusterView): NodeView | null => {
  const endpoint: Bytes | null = view.isAlive ? view.node.primary : view.lastPrimary;
  return endpoint === null ? null : world.find(endpoint);
};
