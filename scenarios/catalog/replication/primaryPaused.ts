/**
 * The primary's process hangs (as with a full disk, a debugger or a VM migration) and then resumes. No replica is
 * promoted and no write is lost. Requests buffered in the kernel are executed after their clients have timed out, so
 * they take effect without an acknowledgement.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, pause, threeClients } from '../../authoring/plan.ts';

export const primaryPaused: Scenario = {
  name: 'replication/primary-paused',
  teaches:
    'A paused primary causes downtime but no data loss: commands buffered in its kernel are executed when it resumes.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: [pause(at(20_000), 'the primary', 8000)],
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: { verdicts: everythingHolds, lost: { max: 0 }, downtimeMs: { min: 7000, max: 12_000 } },
};
