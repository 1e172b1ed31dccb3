/**
 * Handles slots that a step assigns with CLUSTER SETSLOT … NODE alone, without a migration. The former owner is not
 * informed and may have a newer epoch, so the cluster is not guaranteed to agree on these slots.
 */
import { SLOTS } from '../../../engine/index.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import { commandText } from '../../base/schema/commandWords.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { FinalState } from '../check.ts';
import type { StalledWorld } from './stalledWorld.ts';

const SET_SLOT = /^cluster setslot (\d+) (node|importing)\b/i;

export const forcedSlots = (plan: readonly PlanEntry[]): ReadonlySet<number> => {
  const orders = plan.map((entry) => SET_SLOT.exec(commandText(entry.with?.['argv'])));
  const slotsOf = (action: string): readonly number[] =>
    orders.flatMap((order) => (order?.[2]?.toLowerCase() === action ? [Number(order[1])] : []));
  const imported = slotsOf('importing');
  return new Set(slotsOf('node').filter((slot) => !imported.includes(slot)));
};

/** Returns an explanation if the slot maps differ only in slots assigned without a migration; otherwise null. */
export const forcedSlotExcuse = ({ strikes }: StalledWorld, { clusterNodes }: FinalState): Phrase | null => {
  const forced = forcedSlots(strikes.filter(({ atMs }) => atMs !== null).map(({ entry }) => entry));
  const maps = clusterNodes.filter((view) => view.isAlive && !view.isOutside).map(({ owners }) => owners);
  const disputed = [...Array(SLOTS).keys()].filter((slot) => maps.some((map) => map.at(slot) !== maps[0]?.at(slot)));
  const [slot] = disputed;
  return slot !== undefined && disputed.every((one) => forced.has(one)) ? phrase('stall.forcedSlot', { slot }) : null;
};
