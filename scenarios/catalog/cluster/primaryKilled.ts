/** One of three primaries dies. The remaining majority detects the failure and elects its replica. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, kill } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const topology = threeAndThree();

export const primaryKilled: Scenario = {
  name: 'cluster/primary-killed',
  teaches:
    "A dead primary's slots are unavailable until the node timeout expires on two other primaries and they elect its replica.",
  topology,
  workload: clusterClients(topology),
  plan: [kill(at(20_000), 'n1')],
  durationMs: 45_000,
  settlingMs: 20_000,
  // Measured over 30 seeds: no writes lost (data sent before the kill still arrives), unavailable for 6.8 to 9.3 s.
  expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 5500, max: 11_000 } },
};
