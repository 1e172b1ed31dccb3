/**
 * The CLUSTER subcommands that assign slots, and that count or list the keys in a slot.
 *
 * Invariant: ADDSLOTS and DELSLOTS change all the slots that they name or none. Source: clusterCommand,
 * getSlotOrReply, checkSlotAssignmentsOrReply, clusterUpdateSlots in cluster.c of Redis 7.0.
 */
import type { Bytes } from '../core/bytes.ts';
import { parseInt64 } from '../core/integers.ts';
import { arityError, readInt64 } from '../commands/arguments.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import { ErrorReply, OK, type Reply, error } from '../protocol/reply.ts';
import type { ClusterState } from './clusterState.ts';
import { SLOTS, type SlotRange } from './slots.ts';
import { SlotTable } from './slotTable.ts';

const BAD_SLOT = error('ERR Invalid or out of range slot');

export const readSlot = (argument: Bytes): number | ErrorReply => {
  const value = parseInt64(argument);
  return value === null || value < 0n || value >= BigInt(SLOTS) ? BAD_SLOT : Number(value);
};

/** Parses single slots if `step` is 1, or pairs of first and last slot if it is 2. */
const readRanges = (words: readonly Bytes[], step: 1 | 2): readonly SlotRange[] | ErrorReply => {
  const ranges: SlotRange[] = [];
  for (let index = 0; index < words.length; index += step) {
    const first = readSlot(words[index] as Bytes);
    if (first instanceof ErrorReply) return first;
    const last = step === 1 ? first : readSlot(words[index + 1] as Bytes);
    if (last instanceof ErrorReply) return last;
    if (first > last) return error(`ERR start slot number ${first} is greater than end slot number ${last}`);
    const previous = ranges.at(-1);
    if (previous?.[1] === first - 1) ranges[ranges.length - 1] = [previous[0], last];
    else ranges.push([first, last]);
  }
  return ranges;
};

/** Returns the error if the slots cannot be added, or with `isRemoval` removed. Otherwise returns null. */
const refusalOf = (state: ClusterState, ranges: readonly SlotRange[], isRemoval: boolean): ErrorReply | null => {
  const seen = new SlotTable(false);
  for (const range of ranges)
    for (const { first, last, value: owner } of state.owners.runs(...range)) {
      if (isRemoval && owner === null) return error(`ERR Slot ${first} is already unassigned`);
      if (!isRemoval && owner !== null) return error(`ERR Slot ${first} is already busy`);
      const twice = seen.runs(first, last).find(({ value }) => value);
      if (twice !== undefined) return error(`ERR Slot ${twice.first} specified multiple times`);
      seen.set(first, last, true);
    }
  return null;
};

export const saveAndUpdate = (state: ClusterState): Reply => {
  state.mustSave = true;
  state.mustUpdate = true;
  return OK;
};

/** Handles ADDSLOTS and DELSLOTS (`step` 1), and ADDSLOTSRANGE and DELSLOTSRANGE (`step` 2). */
export const assignSlots = (state: ClusterState, argv: readonly Bytes[], step: 1 | 2, isRemoval: boolean): Reply => {
  const words = argv.slice(2);
  if (words.length % step !== 0) return arityError(`cluster|${isRemoval ? 'del' : 'add'}slotsrange`);
  const ranges = readRanges(words, step);
  if (ranges instanceof ErrorReply) return ranges;
  const refusal = refusalOf(state, ranges, isRemoval);
  if (refusal !== null) return refusal;
  for (const [first, last] of ranges) {
    // Adding or deleting a slot clears its importing state.
    if (state.importingFrom.size > 0) for (let slot = first; slot <= last; slot++) state.importingFrom.delete(slot);
    state.commandedSlots.add(first, last);
    state.setOwner(first, last, isRemoval ? null : state.myself);
  }
  return saveAndUpdate(state);
};

export const flushSlots = (state: ClusterState, keyspace: Keyspace): Reply => {
  if (keyspace.database(0).size > 0) return error('ERR DB must be empty to perform CLUSTER FLUSHSLOTS.');
  for (const range of state.myself.slots.ranges()) state.commandedSlots.add(...range);
  state.moveSlotsOf(state.myself, null);
  return saveAndUpdate(state);
};

/** Parses the slot argument of COUNTKEYSINSLOT and GETKEYSINSLOT. Returns -1 if it is out of range. */
const slotOfKeys = (argument: Bytes): number | ErrorReply => {
  const value = readInt64(argument);
  if (value instanceof ErrorReply) return value;
  return value < 0n || value >= BigInt(SLOTS) ? -1 : Number(value);
};

const hidesKeys = ({ behaviour, owners, myself, importingFrom }: ClusterState, slot: number): boolean =>
  behaviour.hidesForeignKeys && owners.at(slot) !== (myself.primary ?? myself) && !importingFrom.has(slot);

export const countKeysInSlot = (state: ClusterState, keyspace: Keyspace, argument: Bytes): Reply => {
  const slot = slotOfKeys(argument);
  if (slot instanceof ErrorReply) return slot;
  if (slot < 0) return error('ERR Invalid slot');
  return hidesKeys(state, slot) ? 0 : keyspace.slotKeys.count(slot);
};

export const getKeysInSlot = (
  state: ClusterState,
  keyspace: Keyspace,
  argument: Bytes,
  countArgument: Bytes,
): Reply => {
  const slot = slotOfKeys(argument);
  if (slot instanceof ErrorReply) return slot;
  const count = readInt64(countArgument);
  if (count instanceof ErrorReply) return count;
  if (slot < 0 || count < 0n) return error('ERR Invalid slot or number of keys');
  return hidesKeys(state, slot) ? [] : keyspace.slotKeys.keys(slot, Number(count));
};
