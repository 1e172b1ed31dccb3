/**
 * A primary is killed, and its container runtime restarts it within 100 ms. Without persistence it comes back empty,
 * and a full sync wipes its replicas too. With an AOF it comes back with its data, and the restart causes only a brief
 * outage.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, kill, threeClients } from '../../authoring/plan.ts';
import { UNPERSISTED, appendOnly, primaryWithReplicas } from './deployment.ts';

const common: Pick<Scenario, 'workload' | 'plan' | 'durationMs' | 'settlingMs'> = {
  workload: threeClients('redis-main:6379'),
  plan: [kill(at(20_000), 'redis-main')],
  durationMs: 40_000,
  settlingMs: 30_000,
};

export const unpersistedRestart: Scenario = {
  ...common,
  name: 'persistence/unpersisted-restart',
  teaches: 'A primary without persistence that restarts automatically comes back empty and wipes its replicas.',
  topology: primaryWithReplicas(UNPERSISTED),
  expects: { verdicts: everythingHolds, lost: { min: 300 } },
};

export const persistedRestart: Scenario = {
  ...common,
  name: 'persistence/persisted-restart',
  teaches: 'With an AOF, the primary restarts with its data: writes survive a kill.',
  topology: primaryWithReplicas(appendOnly('everysec')),
  expects: {
    verdicts: { ...everythingHolds, 'loads-own-prefix': 'holds' },
    lost: { max: 0 },
    downtimeMs: { max: 3000 },
  },
};
