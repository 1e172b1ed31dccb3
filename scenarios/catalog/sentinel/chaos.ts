/**
 * Random faults and actions on a primary, two replicas and three sentinels in three zones, all of which restart
 * automatically.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { CHAOS } from '../../authoring/chaos.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from './deployment.ts';

const topology = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
  restart: 'always',
  zones: ['zone-a', 'zone-b', 'zone-c'],
});

export const sentinelChaos: Scenario = {
  ...CHAOS,
  name: 'sentinel/chaos',
  teaches: 'Under random faults, no sentinel votes twice in an epoch, and a live majority always restores a primary.',
  topology,
  workload: clientsOf(topology),
};
