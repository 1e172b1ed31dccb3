/**
 * CLUSTER SETSLOT: the steps of a slot migration. Valkey sends each step to the replicas, and applies it once they have
 * acknowledged it.
 * Source: clusterCommand of Redis 7.0; clusterCommandSetSlot of Valkey 8.0.
 */
import { type Bytes, lower } from '../core/bytes.ts';
import { parseSafeInteger } from '../core/integers.ts';
import { isKeyword } from '../commands/arguments.ts';
import type { Call } from '../commands/command.ts';
import { ErrorReply, type Reply, error } from '../protocol/reply.ts';
import { CLUSTER_TEXT } from '../protocol/wireNames.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { broadcastPong } from './messenger.ts';
import { readSlot, saveAndUpdate } from './slotCommands.ts';
import { bumpEpoch } from './slotConfiguration.ts';

const BAD_SETSLOT = error('ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP');
const REPLICAS_TIMEOUT_MS = 2000;

type Step =
  | { readonly slot: number; readonly action: 'stable' }
  | { readonly slot: number; readonly action: 'migrating' | 'importing' | 'node'; readonly node: ClusterNode };

export const setSlot = (state: ClusterState, argv: readonly Bytes[], call: Call): Reply => {
  const { replicatesSetSlot } = state.behaviour;
  if (!state.myself.isPrimary && !(replicatesSetSlot && call.fromStream))
    return error(CLUSTER_TEXT.setSlotNeedsPrimary);
  const step = readStep(state, argv);
  if (step instanceof ErrorReply) return step;
  if (!replicatesSetSlot || !state.myself.isPrimary) return applyStep(state, step);
  const timeoutMs = readTimeout(argv.slice(4));
  if (timeoutMs instanceof ErrorReply) return timeoutMs;
  return state.services.applyAfterReplicas(call, timeoutMs, () => {
    // Validate the command again: slot owners and roles may have changed while waiting for the replicas.
    const again = readStep(state, argv);
    return again instanceof ErrorReply ? again : applyStep(state, again);
  });
};

const readTimeout = (words: readonly Bytes[]): number | ErrorReply => {
  const at = words.findLastIndex((word) => isKeyword(word, 'timeout'));
  if (at < 0) return REPLICAS_TIMEOUT_MS;
  const word = words[at + 1];
  if (word === undefined) return error('ERR Missing timeout value');
  const timeoutMs = parseSafeInteger(word);
  if (timeoutMs === null) return error('ERR timeout is not an integer or out of range');
  return timeoutMs < 0 ? error('ERR timeout is negative') : timeoutMs;
};

/** Parses and validates a SETSLOT command. Returns an error if this node cannot apply it now. */
const readStep = (state: ClusterState, argv: readonly Bytes[]): Step | ErrorReply => {
  const { myself } = state;
  const slot = readSlot(argv[2] as Bytes);
  if (slot instanceof ErrorReply) return slot;
  const action: string = lower(argv[3] as Bytes);
  if (argv.length > (action === 'stable' ? 4 : 5) && !state.behaviour.replicatesSetSlot) return BAD_SETSLOT;
  if (action === 'stable') return { slot, action };
  const name = argv[4];
  if (name === undefined || (action !== 'migrating' && action !== 'importing' && action !== 'node')) return BAD_SETSLOT;
  const isMine = state.owners.at(slot) === myself;
  if (action === 'migrating' && !isMine && myself.isPrimary) return error(`ERR I'm not the owner of hash slot ${slot}`);
  if (action === 'importing' && isMine) return error(`ERR I'm already the owner of hash slot ${slot}`);
  const node = state.nodes.get(name);
  if (node === undefined)
    return error(action === 'node' ? `ERR Unknown node ${name}` : `ERR I don't know about node ${name}`);
  if (!node.isPrimary) return error(CLUSTER_TEXT.targetIsReplica);
  if (action === 'node' && isMine && node !== myself && state.services.keysInSlot(slot) > 0)
    return error(`ERR Can't assign hashslot ${slot} to a different node while I still hold keys for this hash slot.`);
  return { slot, action, node };
};

const applyStep = (state: ClusterState, step: Step): Reply => {
  if (step.action === 'stable') {
    state.importingFrom.delete(step.slot);
    state.migratingTo.delete(step.slot);
  } else if (step.action === 'node') giveSlot(state, step.slot, step.node);
  else (step.action === 'migrating' ? state.migratingTo : state.importingFrom).set(step.slot, step.node);
  return saveAndUpdate(state);
};

/**
 * Applies SETSLOT NODE, which ends a migration. The new owner bumps its epoch, so that other nodes accept its claim.
 */
const giveSlot = (state: ClusterState, slot: number, node: ClusterNode): void => {
  const { myself, services } = state;
  const primary = myself.primary ?? myself;
  const wasOurs = state.owners.at(slot) === primary;
  if (services.keysInSlot(slot) === 0) state.migratingTo.delete(slot);
  state.commandedSlots.add(slot);
  state.setOwner(slot, slot, node);
  const follows = services.settings.version.behaviour.followsLastSlot;
  if (follows && wasOurs && primary.slots.count === 0 && services.settings.flag('cluster-allow-replica-migration')) {
    services.host.log('warning', `Configuration change detected. Reconfiguring myself as a replica of ${node.name}`);
    state.becomeReplicaOf(node);
    state.saveDurably();
  }
  if (node !== primary || !state.importingFrom.has(slot)) return;
  if (node === myself && bumpEpoch(state))
    services.host.log('warning', `configEpoch updated after importing slot ${slot}`);
  state.importingFrom.delete(slot);
  if (node === myself) broadcastPong(state, 'all');
};
