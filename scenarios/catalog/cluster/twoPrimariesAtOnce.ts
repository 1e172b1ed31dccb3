/**
 * Two of three primaries die simultaneously. The survivor is not a majority, so it can neither mark them as failed nor
 * elect their healthy replicas, and it stops serving its own slots too. When one dead primary returns with its data,
 * the majority is restored: it serves its slots again, and the other's replica is elected.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const FAULT_MS = 20_000;
const BACK_MS = 45_000;

/** The AOF is enabled because a primary that restarted empty would wipe its replica. */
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
  // Measured over 25 seeds: no writes lost. Unavailable for 31.1 to 33.9 s: 25 s until n1 restarts, plus an election.
  expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 29_000, max: 37_000 } },
};
