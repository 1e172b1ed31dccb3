/**
 * Slots with everything in them go from one primary to another while clients write. Each key is somewhere at every
 * moment: who asks the source for one that has left is sent on by ASK, and by MOVED when the whole slot has. No client
 * loses anything.
 *
 * One of the slots holds all keys of two clients, and its keys go one by one.
 */
import type { Scenario } from '../../../sim/scenario.ts';
import { slotsChangeHands } from '../../authoring/expectations.ts';
import { at, moveSlots } from '../../authoring/plan.ts';
import { movesHold, slotClients, threeAndThree } from './deployment.ts';

const topology = threeAndThree();

export const resharding: Scenario = {
  name: 'cluster/resharding',
  teaches:
    'Slots migrate under load with no writes lost: ASK redirects to keys that have already moved, and MOVED to slots that have.',
  topology,
  workload: slotClients(topology),
  plan: [moveSlots(at(15_000), 'n1', 'n2', '1500-1650', { perMigrate: 1, pauseMs: 5 })],
  durationMs: 35_000,
  settlingMs: 15_000,
  // Measured over 50 seeds: no probe noticed anything.
  expects: { verdicts: { ...slotsChangeHands, ...movesHold }, lost: { max: 0 }, unavailableMs: { max: 500 } },
};
