/**
 * Two of three primaries die twenty seconds apart. Each time two primaries remain, because the replica that replaced
 * the first votes in the second election. The cluster would not survive both failures simultaneously.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, kill } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const FIRST_MS = 20_000;
const SECOND_MS = 40_000;

const topology = threeAndThree();

export const twoPrimariesInTurn: Scenario = {
  name: 'cluster/two-primaries-one-after-the-other',
  teaches:
    'A cluster survives two dead primaries out of three if the second dies after the first is replaced: the new primary can vote.',
  topology,
  workload: clusterClients(topology),
  plan: [kill(at(FIRST_MS), 'n1'), kill(at(SECOND_MS), 'n2')],
  durationMs: 65_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: no writes lost. A slot range is unavailable for 7.5 to 10.1 s: while its own primary is
  // replaced, and from when the other dead primary is marked FAIL until that one is replaced.
  expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 11_000, max: 24_000 } },
};
