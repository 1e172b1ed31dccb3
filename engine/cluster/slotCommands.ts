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
import { SLOTS, slotsOf } from './slots.ts';

const BAD_SLOT = error('ERR Invalid or out of range slot');

export const readSlot = (argument: Bytes): number | ErrorReply => {
  const value = parseInt64(argument);
  return value === null || value < 0n || value >= BigInt(SLOTS) ? BAD_SLOT : Number(value);
};

/** Parses single slots if `step` is 1, or pairs of first and last slot if it is 2. */
const readSlots = (words: readonly Bytes[], step: 1 | 2): readonly number[] | ErrorReply => {
  const slots: number[] = [];
  for (let index = 0; index < words.length; index += step) {
    const first = readSlot(words[index] as Bytes);
    if (first instanceof ErrorReply) return first;
    const last = step === 1 ? first : readSlot(words[index + 1] as Bytes);
    if (last instanceof ErrorReply) return last;
    if (first > last) return error(`ERR start slot number ${first} is greater than end slot number ${last}`);
    for (let slot = first; slot <= last; slot++) slots.push(slot);
  }
  return slots;
};

/** Returns the error if the slots cannot be added, or with `isRemoval` removed. Otherwise returns null. */
const refusalOf = (state: ClusterState, slots: readonly number[], isRemoval: boolean): ErrorReply | null => {
  const seen = new Uint8Array(SLOTS);
  for (const slot of slots) {
    const isOwned = state.owners[slot] !== null;
    if (isRemoval && !isOwned) return error(`ERR Slot ${slot} is already unassigned`);
    if (!isRemoval && isOwned) return error(`ERR Slot ${slot} is already busy`);
    if (seen[slot] !== 0) return error(`ERR Slot ${slot} specified multiple times`);
    seen[slot] = 1;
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
  const slots = readSlots(words, step);
  if (slots instanceof ErrorReply) return slots;
  const refusal = refusalOf(state, slots, isRemoval);
  if (refusal !== null) return refusal;
  for (const slot of slots) {
    // Adding or deleting a slot clears its importing state.
    if (state.importingFrom.size > 0) state.importingFrom.delete(slot);
    state.commandedSlots.add(slot);
    if (isRemoval) state.dropSlot(slot);
    else state.assignSlot(slot, state.myself);
  }
  return saveAndUpdate(state);
};

export const flushSlots = (state: ClusterState, keyspace: Keyspace): Reply => {
  if (keyspace.database(0).size > 0) return error('ERR DB must be empty to perform CLUSTER FLUSHSLOTS.');
  for (const slot of slotsOf(state.myself.slots.bitmap)) state.commandedSlots.add(slot);
  state.dropSlotsOf(state.myself);
  return saveAndUpdate(state);
};

/** Parses the slot argument of COUNTKEYSINSLOT and GETKEYSINSLOT. Returns -1 if it is out of range. */
const slotOfKeys = (argument: Bytes): number | ErrorReply => {
  const value = readInt64(argument);
  if (value instanceof ErrorReply) return value;
  return value < 0n || value >= BigInt(SLOTS) ? -1 : Number(value);
};

const hidesKeys = ({ behaviour, owners, myself, importingFrom }: ClusterState, slot: number): boolean =>
  behaviour.hidesForeignKeys && owners[slot] !== (myself.primary ?? myself) && !importingFrom.has(slot);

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
