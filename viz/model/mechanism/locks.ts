/**
 * Computes when each client believes that it holds a lock: from the reply until it sends the release or its lease ends.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { LOCK_DEFAULT } from '../../../sim/world/client/work/lockWork.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import type { Recording } from '../recording.ts';

export interface LockHold {
  readonly client: string;
  readonly key: string;
  /** The time at which the client acquired the lock, in simulated microseconds. */
  readonly from: number;
  readonly to: number;
}

export const buildLocks = (recording: Recording, { workload }: ExpandedScenario): readonly LockHold[] => {
  const lockers = new Map(
    workload.clients.filter(({ kind }) => kind === 'lock').map((client) => [client.name, client]),
  );
  const holds = new Map<string, LockHold>();
  for (const [row, { operation, invokedAt, result }] of lockers.size === 0 ? [] : recording.detailed()) {
    const client = lockers.get(recording.nodeName(row));
    if (client === undefined || recording.kindName(row) !== 'complete') continue;
    const [what, key = '', token = ''] = String(operation).split(' ');
    const held = holds.get(token);
    if (what === 'acquire' && result !== undefined) {
      const to = Number(invokedAt) + (client.lock ?? LOCK_DEFAULT).leaseMs * MICROS_PER_MS;
      holds.set(token, { client: client.name, key, from: recording.rows.at[row] as number, to });
    } else if (what === 'release' && held !== undefined)
      holds.set(token, { ...held, to: Math.min(held.to, Number(invokedAt)) });
  }
  // Add an empty hold for every locking client, to mark it as a client that uses locks.
  return [...holds.values(), ...[...lockers.keys()].map((client) => ({ client, key: '', from: 0, to: 0 }))];
};
