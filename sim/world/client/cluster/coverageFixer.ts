/**
 * Assigns uncovered slots to reachable nodes, as `redis-cli --cluster fix` does after closing the open slots:
 *
 *   no node has keys in the slot    any primary gets the slot
 *   one node has keys in the slot   that node gets the slot
 *   several nodes have keys         the node with the most keys gets the slot, and the keys of the others
 *
 * Source: clusterManagerFixSlotsCoverage and clusterManagerSetSlotOwner in redis-cli.c of Redis 7.0, read for their
 * behaviour.
 */
import { ErrorReply } from '../../../../engine/index.ts';
import { phrase } from '../../../base/text/phrase.ts';
import { AdminFailure, type AdminScript, ask, reportStep } from './clusterAdmin.ts';
import type { ClusterNodeInfo } from './clusterMembers.ts';
import { type MoveOptions, moveSlot } from './resharder.ts';

/**
 * The number of consecutive unowned slots given to the same primary. redis-cli seeds its random choice of primary with
 * the current second, so all slots assigned within a second go to one node.
 */
const SLOTS_A_SECOND = 1024;

/**
 * Makes a node the slot's owner, and bumps its config epoch so that the other nodes accept the new owner. If `closes`
 * is set, also sends SETSLOT STABLE.
 */
export function* makeOwner(
  { place }: ClusterNodeInfo,
  slot: number,
  closes: boolean,
): AdminScript<AdminFailure | null> {
  const claims: readonly (readonly (string | number)[])[] = [
    ['MULTI'],
    ['CLUSTER', 'DELSLOTS', slot],
    ['CLUSTER', 'ADDSLOTS', slot],
    ...(closes ? [['CLUSTER', 'SETSLOT', slot, 'STABLE']] : []),
    ['CLUSTER', 'BUMPEPOCH'],
    ['EXEC'],
  ];
  for (const words of claims) {
    const reply = yield* ask(place, ...words);
    if (reply instanceof AdminFailure) return reply;
    // Check only the result of ADDSLOTS. DELSLOTS fails harmlessly if the slot had no owner.
    const added: unknown = words[0] === 'EXEC' && Array.isArray(reply) ? reply[1] : null;
    if (added instanceof ErrorReply) return new AdminFailure(added.text);
  }
  yield* reportStep('owner', slot, place);
  return null;
}

/** Assigns an owner to every uncovered slot. Returns null on success. */
export function* coverSlots(
  uncovered: readonly number[],
  primaries: readonly ClusterNodeInfo[],
  options: MoveOptions,
): AdminScript<AdminFailure | null> {
  const withKeys = new Map<number, readonly ClusterNodeInfo[]>();
  for (const slot of uncovered) {
    const holders: ClusterNodeInfo[] = [];
    for (const member of primaries) {
      const keys = yield* ask(member.place, 'CLUSTER', 'GETKEYSINSLOT', slot, 1);
      if (keys instanceof AdminFailure) return keys;
      if (Array.isArray(keys) && keys.length > 0) holders.push(member);
    }
    withKeys.set(slot, holders);
  }
  // Handle slots without keys first, then slots with keys on one node, then the rest.
  for (const [slot, holders] of [...withKeys].sort(
    ([, left], [, right]) => Math.min(left.length, 2) - Math.min(right.length, 2),
  )) {
    const fallback = primaries[Math.floor(slot / SLOTS_A_SECOND) % primaries.length];
    const covered =
      holders.length > 1 ? yield* gatherKeys(slot, holders, options) : yield* giveTo(holders[0] ?? fallback, slot);
    if (covered !== null) return new AdminFailure(phrase('admin.slot', { slot, why: covered.why }));
  }
  return null;
}

function* giveTo(member: ClusterNodeInfo | undefined, slot: number): AdminScript<AdminFailure | null> {
  return member === undefined ? new AdminFailure(phrase('admin.unowned')) : yield* makeOwner(member, slot, false);
}

function* gatherKeys(
  slot: number,
  holders: readonly ClusterNodeInfo[],
  options: MoveOptions,
): AdminScript<AdminFailure | null> {
  const target = yield* withMostKeys(slot, holders);
  if (target instanceof AdminFailure) return target;
  const claimed = yield* makeOwner(target, slot, true);
  if (claimed !== null) return claimed;
  for (const source of holders) {
    if (source === target) continue;
    // Set the slot to IMPORTING on the source, so that it runs MIGRATE instead of redirecting to the new owner.
    for (const action of ['NODE', 'IMPORTING']) {
      const reply = yield* ask(source.place, 'CLUSTER', 'SETSLOT', slot, action, target.id);
      if (reply instanceof AdminFailure) return reply;
    }
    const moved = yield* moveSlot({ source, target, slot, options, others: [], mode: 'cold' });
    if (moved instanceof AdminFailure) return moved;
    const closed = yield* ask(source.place, 'CLUSTER', 'SETSLOT', slot, 'STABLE');
    if (closed instanceof AdminFailure) return closed;
  }
  return null;
}

/** Returns the node with the most keys in the slot. The first node wins a tie. */
export function* withMostKeys(
  slot: number,
  [first, ...others]: readonly ClusterNodeInfo[],
): AdminScript<ClusterNodeInfo | AdminFailure> {
  if (first === undefined) return new AdminFailure(phrase('admin.unowned'));
  let [most, greatest] = [first, yield* ask(first.place, 'CLUSTER', 'COUNTKEYSINSLOT', slot)];
  if (greatest instanceof AdminFailure) return greatest;
  for (const member of others) {
    const count = yield* ask(member.place, 'CLUSTER', 'COUNTKEYSINSLOT', slot);
    if (count instanceof AdminFailure) return count;
    if (Number(count) > Number(greatest)) [most, greatest] = [member, count];
  }
  return most;
}
