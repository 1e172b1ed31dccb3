/**
 * Slots migrate from one primary to another while clients write. Every key stays reachable: the source replies ASK for
 * a key that has moved, and MOVED once the whole slot has. No write is lost.
 *
 * One of the slots holds all the keys of two clients, and those keys are migrated one at a time.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { slotsReassigned } from '../../authoring/expectations.ts';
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
  // Measured over 50 seeds: no availability probe detected an outage.
  expects: { verdicts: { ...slotsReassigned, ...movesHold }, lost: { max: 0 }, downtimeMs: { max: 500 } },
};
