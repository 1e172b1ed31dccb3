/** Random faults and operator actions on a primary with two replicas and no sentinels. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { CHAOS } from '../../authoring/chaos.ts';
import { primaryWithReplicas, UNPERSISTED } from '../persistence/deployment.ts';
import { threeClients } from '../../authoring/plan.ts';

export const replicationChaos: Scenario = {
  ...CHAOS,
  name: 'replication/chaos',
  teaches:
    'Replication without sentinels under random faults: every lost write has a known cause, and an outage needs manual recovery.',
  topology: primaryWithReplicas(UNPERSISTED),
  workload: threeClients('redis-main:6379'),
};
