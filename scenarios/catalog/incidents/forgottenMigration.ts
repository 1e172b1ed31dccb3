/**
 * https://github.com/redis/redis/issues/6339: only the source and target primaries know that a slot is migrating. If
 * the source fails over midway, its replica owns the slot and reports the keys that have already moved as missing.
 */
import { clusterHolds } from '../../authoring/expectations.ts';
import { MOVED_SLOT, slotClients, threeAndThree } from '../cluster/deployment.ts';
import { afterStep, at, fixSlots, kill, moveSlots, start } from '../../authoring/plan.ts';
import type { Incident } from './incident.ts';

const topology = threeAndThree();

export const forgottenMigration: Incident = {
  reports: ['https://github.com/redis/redis/issues/6339', 'https://github.com/redis/redis/pull/10517'],
  says: "A slot's migrating state is not replicated: after the source fails over, no node serves the keys that had already moved.",
  today: 'shown',
  scenario: {
    name: 'incidents/redis-6339',
    teaches:
      'A failover during a slot migration drops the migration state: acknowledged writes to keys that had already moved are lost.',
    topology,
    workload: slotClients(topology),
    plan: [
      moveSlots(at(15_000), 'n1', 'n2', `${MOVED_SLOT}-${MOVED_SLOT}`, { pauseMs: 600, perMigrate: 8 }),
      kill(afterStep('keys', 1, 300), 'n1'),
      start(at(40_000), 'n1'),
      fixSlots(at(45_000), 'n2'),
    ],
    durationMs: 65_000,
    settlingMs: 20_000,
    expects: { verdicts: clusterHolds, lost: { min: 60, max: 250 }, refused: { max: 2 } },
  },
};
