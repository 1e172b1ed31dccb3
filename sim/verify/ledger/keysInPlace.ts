/**
 * Invariant `no-key-lost-or-doubled`: after recovery, a slot's owner has all of the slot's keys, and no other primary
 * has any of them unless it is still migrating or importing the slot. The primaries are queried over the network, but
 * only if the run migrated a key or ran a cluster administration tool.
 */
import type { Bytes } from '../../../engine/index.ts';
import { keySlot } from '../../../engine/index.ts';
import { AdminFailure, type AdminTask, ask, textOf } from '../../world/client/cluster/clusterAdmin.ts';
import { readMembers } from '../../world/client/cluster/clusterMembers.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type CheckResult, resultOf } from '../check.ts';
import type { WriteRecord } from './ledger.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { Serving } from '../views/serving.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { SHOWN_MAX } from '../../world/client/call.ts';

/** The keys and slots that one primary reports. */
export interface HeldKeys {
  readonly keys: ReadonlySet<Bytes>;
  readonly slots: ReadonlySet<number>;
  readonly openSlots: ReadonlySet<number>;
}

export interface Inventory {
  /** The keys and slots of each primary that replied. */
  readonly held: Map<NodeView, HeldKeys>;
  done: boolean;
}

export const newInventory = (): Inventory => ({ held: new Map(), done: false });

/** Asks each of these primaries for its keys and slots. */
export const inventoryTask = (
  endpoints: ReadonlyMap<NodeView, Bytes>,
  password: string | undefined,
  inventory: Inventory,
): AdminTask => ({
  name: 'inventory',
  password,
  *script() {
    for (const [view, endpoint] of endpoints) {
      const keys = yield* ask(endpoint, 'KEYS', '*');
      const nodes = yield* ask(endpoint, 'CLUSTER', 'NODES');
      if (keys instanceof AdminFailure || nodes instanceof AdminFailure || !Array.isArray(keys)) continue;
      const myself = readMembers(textOf(nodes), endpoint).find(({ isMyself }) => isMyself);
      if (myself === undefined) continue;
      inventory.held.set(view, {
        keys: new Set(keys as readonly Bytes[]),
        slots: myself.slots,
        openSlots: new Set([...myself.migrating.keys(), ...myself.importing.keys()]),
      });
    }
    return 'asked';
  },
  ended: () => {
    inventory.done = true;
  },
});

/**
 * Checks that every key is on its slot's owner. `surviving` are the ledger's surviving writes, and `moved` is the
 * number of migrated keys.
 */
export const keysInPlace = (
  { held, done }: Inventory,
  surviving: readonly WriteRecord[],
  serving: Serving,
  moved: number,
): CheckResult => {
  if (!done) return resultOf('unknown', phrase('slots.notAsked'), 0);
  let seen = 0;
  for (const [view, { keys, slots, openSlots }] of held) {
    for (const key of keys) {
      seen++;
      const slot = keySlot(key);
      if (!slots.has(slot) && !openSlots.has(slot)) {
        return resultOf(
          'violated',
          phrase('slots.strayKey', { node: view.name, key: bytesText(key, SHOWN_MAX), slot }),
          seen,
        );
      }
    }
  }
  for (const {
    operation: { key },
  } of surviving) {
    const owner = serving.of(key);
    if (owner !== null && held.get(owner)?.keys.has(key) === false) {
      return resultOf(
        'violated',
        phrase('slots.missingKey', { node: owner.name, key: bytesText(key, SHOWN_MAX) }),
        seen,
      );
    }
  }
  if (moved === 0) return resultOf('not exercised', phrase('slots.noKeyMoved'), 0);
  return resultOf('holds', phrase('slots.keysMoved', { moved, count: seen }), seen);
};

export const NOTHING_MOVED: CheckResult = Object.freeze(resultOf('not exercised', phrase('slots.nothingMoved'), 0));
