/**
 * Shows that replication is asynchronous, and that promotion is manual without Sentinel.
 *
 * Packet loss makes the replicas lag by a few retransmissions, and the primary loses power under load. Five seconds
 * later an operator promotes the most advanced replica, repoints the other replica and updates DNS. The old primary
 * later returns as a replica. Acknowledged writes that reached no replica are lost, as expected under this
 * configuration. (Without packet loss, the window within one zone is well below a millisecond.)
 */
import type { PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, boot, follow, lossy, point, power, promote, threeClients } from '../../authoring/plan.ts';

/** The packet loss between the primary and its replicas. */
const LOSS_PERCENT = 30;

/** Returns the power loss plan for a deployment whose primary is the container `primary`, in any Compose file. */
export const primaryPowerLossPlan = (primary: string): readonly PlanEntry[] => [
  lossy(at(15_000), 'the primary', 'replica 1', LOSS_PERCENT, 10_000),
  lossy(at(15_000), 'the primary', 'replica 2', LOSS_PERCENT, 10_000),
  power(at(20_000), 'the primary'),
  promote(at(25_000), 'the most advanced replica'),
  follow(at(25_500), 'a replica', 'the primary'),
  point(at(26_000), primary, 'the primary'),
  boot(at(40_000), primary),
  follow(at(41_000), primary, 'the primary as C1 believes'),
];

export const primaryPowerLoss: Scenario = {
  name: 'replication/primary-power-loss',
  teaches:
    'Replication is asynchronous: writes that the primary had not sent before it died are lost, and promotion is manual.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: primaryPowerLossPlan('redis-main'),
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: {
    verdicts: everythingHolds,
    // The outage lasts from the power loss until the clients resolve the updated DNS name.
    downtimeMs: { min: 5000, max: 15_000 },
  },
};
