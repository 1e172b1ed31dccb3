/** Random faults, especially disk faults, on a primary and two replicas that use an AOF. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { CHAOS } from '../../authoring/chaos.ts';
import { threeClients } from '../../authoring/plan.ts';
import { appendOnly, primaryWithReplicas } from './deployment.ts';

export const persistenceChaos: Scenario = {
  ...CHAOS,
  name: 'persistence/chaos',
  teaches:
    'Under random faults, an AOF keeps everything that was fsynced, unless the disk ignored the fsync or corrupted the data.',
  topology: primaryWithReplicas(appendOnly('everysec')),
  workload: threeClients('redis-main:6379'),
};
