/**
 * A primary with a full disk replies MISCONF to PING. Sentinel treats that reply as invalid, so it replaces the primary
 * although its process and network are healthy. `persistence/full-disk-primary` has the same fault without sentinels.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, fullDisk } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from './deployment.ts';

const topology = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  restart: 'always',
  // Keep Redis's default delay, or a replica that cannot write the snapshot retries hundreds of times a second.
  directives: [...PERSISTED, ['repl-diskless-sync-delay', '5']],
});

export const primaryDiskFull: Scenario = {
  name: 'sentinel/primary-disk-full',
  teaches: 'A primary with a full disk replies to PING with MISCONF: Sentinel marks it down and promotes a replica.',
  topology,
  workload: clientsOf(topology),
  plan: [fullDisk(at(20_000), 'the primary', 30_000)],
  durationMs: 60_000,
  settlingMs: 50_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // No write is lost, because the primary has replicated every write that it acknowledged.
    lost: { max: 0 },
    // Measured: 4.8 to 5.2 s. SDOWN takes at least 3 s, and the upper bound allows for two more client retries.
    downtimeMs: { min: 3000, max: 9000 },
  },
};
