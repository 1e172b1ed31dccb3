/**
 * Two primaries of three die in one instant. The third one alone is no majority: nobody can be found to have failed and
 * nobody can be elected, though both have replicas that live. It stops serving its own slots too. When one of the two
 * comes back, with its data, there is a majority again: it serves its own slots, and the other's replica is elected.
 */
import type { Scenario } from '../../../sim/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const FAULT_MS = 20_000;
const BACK_MS = 45_000;

/** With its data: a primary that comes back empty empties its replica. */
const topology = threeAndThree({ directives: [['appendonly', 'yes']] });

export const twoPrimariesAtOnce: Scenario = {
  name: 'cluster/two-primaries-at-once',
  teaches:
    'Two dead primaries out of three take all slots down, even with replicas: an election needs a majority of the primaries.',
  topology,
  workload: clusterClients(topology),
  plan: [kill(at(FAULT_MS), 'n1'), kill(at(FAULT_MS), 'n2'), start(at(BACK_MS), 'n1')],
  durationMs: 70_000,
  settlingMs: 20_000,
  // Measured over 25 seeds: nothing lost, 31.1 to 33.9 s: the 25 s until one is back, and an election.
  expects: { verdicts: clusterHolds, lost: { max: 10 }, unavailableMs: { min: 29_000, max: 37_000 } },
};
