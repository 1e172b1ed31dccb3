/**
 * Closes slots that a migration has left open, like `redis-cli --cluster fix`: finds the nodes that have the slot or
 * its keys, makes one of them the owner, and moves all keys there.
 *
 *   case 1  one node migrating, one importing: finish the migration
 *   case 2  some importing, none migrating: move all keys to the owner, and close the slot
 *   case 3  one migrating, several importing without keys: if the migration's target is among them, finish the
 *           migration; otherwise close the slot on all these nodes
 *   case 4  one migrating, none importing: close the slot, if that node owns it or has no keys in it
 *
 * Every node with keys in the slot is a candidate owner. If there are several, the one with the most keys is first made
 * the owner, with a new epoch, and the others are set to importing.
 *
 * `coverageFixer.ts` then assigns the slots that have no owner.
 * Source: clusterManagerFixOpenSlot and clusterManagerSetSlotOwner in redis-cli.c of Redis 7.0, read for their
 * behaviour.
 */
import type { Bytes } from '../../../../engine/index.ts';
import { type Wording, phrase } from '../../../base/text/phrase.ts';
import { AdminFailure, type AdminScript, ask, loadCluster, reportStep } from './clusterAdmin.ts';
import { uncoveredSlots } from './clusterCheck.ts';
import type { ClusterNodeInfo } from './clusterMembers.ts';
import { coverSlots, makeOwner, withMostKeys } from './coverageFixer.ts';
import { type MoveOptions, moveSlot } from './resharder.ts';

export interface SlotFix {
  /** The node from which the list of the cluster's nodes is read, as `address:port`. */
  readonly first: Bytes;
  readonly options: MoveOptions;
  /** Whether to continue if a primary is unreachable (`--cluster-fix-with-unreachable-masters`). */
  readonly withUnreachable: boolean;
}

export function* fixSlots({ first, options, withUnreachable }: SlotFix): AdminScript<Wording | AdminFailure> {
  const picture = yield* loadCluster(first);
  if (picture instanceof AdminFailure) return picture;
  const primaries = picture.members.filter(({ isPrimary }) => isPrimary);
  const open = new Set(primaries.flatMap(({ migrating, importing }) => [...migrating.keys(), ...importing.keys()]));
  const uncovered = new Set(uncoveredSlots(picture));
  if (open.size + uncovered.size > 0 && picture.unreachable > 0 && !withUnreachable) {
    return new AdminFailure(phrase('admin.unreachable', { count: picture.unreachable }));
  }
  let failure: AdminFailure | null = null;
  for (const slot of [...open].sort((left, right) => left - right)) {
    const state = new OpenSlot(slot, primaries, options);
    const fixed = yield* fixSlot(state);
    if (state.owner !== null) uncovered.delete(slot);
    if (fixed !== null) {
      failure = new AdminFailure(phrase('admin.slot', { slot, why: fixed.why }));
      break;
    }
    yield* reportStep('fixed', slot, first);
  }
  if (uncovered.size === 0) return failure ?? phrase('strike.fixed', { slots: open.size });
  return (yield* coverSlots([...uncovered], primaries, options)) ?? phrase('strike.covered', { slots: uncovered.size });
}

/** A slot left migrating or importing, with each primary's state and key count for it. */
class OpenSlot {
  readonly slot: number;
  readonly primaries: readonly ClusterNodeInfo[];
  readonly options: MoveOptions;
  readonly keys: Map<ClusterNodeInfo, number> = new Map();
  owner: ClusterNodeInfo | null = null;
  migrating: readonly ClusterNodeInfo[] = [];
  importing: readonly ClusterNodeInfo[] = [];

  constructor(slot: number, primaries: readonly ClusterNodeInfo[], options: MoveOptions) {
    this.slot = slot;
    this.primaries = primaries;
    this.options = options;
  }

  keysOf(member: ClusterNodeInfo): number {
    return this.keys.get(member) ?? 0;
  }

  without(members: readonly ClusterNodeInfo[], info: ClusterNodeInfo): readonly ClusterNodeInfo[] {
    return members.filter((member) => member !== info);
  }
}

/** Repairs one slot that was left migrating or importing. Returns null on success. */
function* fixSlot(open: OpenSlot): AdminScript<AdminFailure | null> {
  const { slot, primaries } = open;
  for (const member of primaries) {
    const count = yield* ask(member.place, 'CLUSTER', 'COUNTKEYSINSLOT', slot);
    if (count instanceof AdminFailure) return count;
    open.keys.set(member, Number(count));
  }
  const owners = primaries.filter((member) => member.slots.has(slot) || open.keysOf(member) > 0);
  open.owner = owners.length === 1 ? (owners[0] as ClusterNodeInfo) : null;
  open.migrating = primaries.filter(({ migrating }) => migrating.has(slot));
  open.importing = primaries.filter(
    (member) =>
      !open.migrating.includes(member) &&
      (member.importing.has(slot) || (member !== open.owner && open.keysOf(member) > 0)),
  );
  const unowned = open.owner === null ? yield* chooseOwner(open, owners) : null;
  return unowned ?? (yield* closeSlot(open));
}

/** Makes the node with the most keys (the first in a tie) the owner, and sets the other candidates to importing. */
function* chooseOwner(open: OpenSlot, owners: readonly ClusterNodeInfo[]): AdminScript<AdminFailure | null> {
  const { slot, primaries } = open;
  const most = yield* withMostKeys(slot, primaries);
  if (most instanceof AdminFailure) return most;
  const closed = yield* setStable([most], slot);
  const failed = closed ?? (yield* makeOwner(most, slot, false));
  if (failed !== null) return failed;
  open.owner = most;
  open.migrating = open.without(open.migrating, most);
  open.importing = open.without(open.importing, most);
  for (const member of owners) {
    if (member === most) continue;
    // Ignore errors from DELSLOTS, because the slot may not have been assigned on this node.
    yield* ask(member.place, 'CLUSTER', 'DELSLOTS', slot);
    for (const action of ['NODE', 'IMPORTING']) {
      const reply = yield* ask(member.place, 'CLUSTER', 'SETSLOT', slot, action, most.id);
      if (reply instanceof AdminFailure) return reply;
    }
    open.migrating = open.without(open.migrating, member);
    open.importing = [...open.without(open.importing, member), member];
  }
  return null;
}

function* closeSlot(open: OpenSlot): AdminScript<AdminFailure | null> {
  const {
    slot,
    migrating: [source],
    importing,
  } = open;
  if (open.migrating.length === 0 && importing.length > 0) return yield* gather(open);
  if (open.migrating.length === 0) return new AdminFailure(phrase('admin.ownerOnly'));
  if (open.migrating.length !== 1 || source === undefined) return new AdminFailure(phrase('admin.severalMigrate'));
  if (importing.length === 0) {
    return open.owner === source || open.keysOf(source) === 0
      ? yield* setStable([source], slot)
      : new AdminFailure(phrase('admin.strangerMigrates'));
  }
  const meant = importing.length === 1 ? importing[0] : importing.find(({ id }) => id === source.migrating.get(slot));
  if (importing.length > 1 && importing.some((member) => open.keysOf(member) > 0))
    return new AdminFailure(phrase('admin.severalImport'));
  if (meant === undefined) return yield* setStable([source, ...importing], slot);
  const others = open.primaries.filter((member) => member !== source && member !== meant);
  const moved = yield* moveSlot({ source, target: meant, slot, options: open.options, others, mode: 'fixes' });
  return moved instanceof AdminFailure ? moved : yield* setStable(open.without(importing, meant), slot);
}

/** Moves a slot's keys from the importing nodes to the slot's owner, and clears their importing state. */
function* gather(open: OpenSlot): AdminScript<AdminFailure | null> {
  const { slot, owner, options, primaries } = open;
  if (owner === null) return new AdminFailure(phrase('admin.unowned'));
  for (const source of open.without(open.importing, owner)) {
    const moved = yield* moveSlot({ source, target: owner, slot, options, others: [], mode: 'cold' });
    if (moved instanceof AdminFailure) return moved;
    const closed = yield* setStable([source], slot);
    if (closed !== null) return closed;
  }
  for (const { place } of open.without(primaries, owner)) {
    const told = yield* ask(place, 'CLUSTER', 'SETSLOT', slot, 'NODE', owner.id);
    if (told instanceof AdminFailure) return told;
  }
  return null;
}

function* setStable(members: readonly ClusterNodeInfo[], slot: number): AdminScript<AdminFailure | null> {
  for (const { place } of members) {
    const reply = yield* ask(place, 'CLUSTER', 'SETSLOT', slot, 'STABLE');
    if (reply instanceof AdminFailure) return reply;
  }
  return null;
}
