/**
 * A cluster of fifty primaries with a replica each. Each gossip message covers only ten nodes, yet every node learns of
 * all others, of a dead primary and of its replacement. The election has many more voters, but takes no longer than
 * with three primaries.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { shardHashTags } from '../../../sim/model/topology/clusterSetup.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, client, kill } from '../../authoring/plan.ts';
import { clusterLocator, threeAndThree } from './deployment.ts';

const topology = threeAndThree({ primaries: 50, name: '50 primaries with a replica each' });

const locator = clusterLocator(topology);
const [firstRange = ''] = shardHashTags(topology);

export const hundredNodes: Scenario = {
  name: 'cluster/hundred-nodes',
  teaches: 'A 100-node cluster replaces a dead primary as fast as a 6-node one: gossip informs every node.',
  topology,
  // Only one slot range is probed: a probe for each would cost more to simulate than the cluster.
  workload: {
    clients: [client('C1', 'setAdd', { ...locator, keys: 100 }), client('C2', 'register', { ...locator, keys: 100 })],
    probes: [{ name: 'P1', zone: 'zone-a', key: `probe:${firstRange}`, ...locator }],
  },
  plan: [kill(at(15_000), 'n1')],
  durationMs: 26_000,
  settlingMs: 4000,
  // Measured over 20 seeds: no writes lost, and unavailable for 7.6 to 8.7 s, as with three primaries.
  expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 5500, max: 11_000 } },
};
