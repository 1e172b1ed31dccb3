/**
 * Scenarios on a Helm chart with a Redis and a sentinel in each pod, a headless Service, host names and passwords. A
 * pod is lost with both containers. When it returns, it asks the other sentinels for the primary.
 *
 * Three pods with quorum 2 survive the loss of one pod. Surviving two takes five pods and a quorum of at most 3:
 * `helmFivePods` loses two simultaneously, including the primary's.
 */
import type { Scenario, WorkloadSpec } from '../../../sim/model/scenario.ts';
import { PRIMARY_NAME_DEFAULT } from '../../../sim/inputs/importers/images/bitnamiDefaults.ts';
import { sentinelsHold, serviceHolds } from '../../authoring/expectations.ts';
import { at, boot, power, sentinelClients } from '../../authoring/plan.ts';

/** The password that both Helm values files set. */
const PASSWORD = 'xxxx';

/** Returns clients for the chart's pods. Both values files keep the chart's default primary name. */
export const clientsOfPods = (pods: number): WorkloadSpec =>
  sentinelClients(
    PRIMARY_NAME_DEFAULT,
    Array.from({ length: pods }, (_, index) => `redis-node-${index}:26379`),
    { password: PASSWORD, sentinelPassword: PASSWORD },
  );

export const helmThreePods: Scenario = {
  name: 'sentinel/helm-three-pods',
  teaches:
    "Three pods with a sentinel each survive the loss of one; with the chart's down-after of 60 s, that means a minute of downtime.",
  topology: { file: 'kubernetes.values.yaml' },
  workload: clientsOfPods(3),
  plan: [power(at(20_000), 'redis-node-0'), boot(at(100_000), 'redis-node-0')],
  durationMs: 120_000,
  settlingMs: 50_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    lost: { max: 3 },
    // Measured: 62.5 s, of which 60 s are `down-after-milliseconds`.
    downtimeMs: { min: 60_000, max: 66_000 },
  },
};

export const helmAllPodsDown: Scenario = {
  name: 'sentinel/helm-all-pods-down',
  teaches:
    "All pods lose power at once, leaving no sentinel to query: each pod finds the primary in its own sentinel's config file, and service resumes within seconds.",
  topology: { file: 'kubernetes.values.yaml' },
  workload: clientsOfPods(3),
  plan: [0, 1, 2].map((pod) => power(at(30_000), `redis-node-${pod}`, 5000)),
  durationMs: 90_000,
  settlingMs: 50_000,
  expects: {
    verdicts: serviceHolds,
    primary: 'redis-node-0',
    failovers: { max: 0 },
    downtimeMs: { min: 5000, max: 25_000 },
  },
};

export const helmFivePods: Scenario = {
  name: 'sentinel/helm-five-pods',
  teaches: "Five pods with quorum 3 survive the simultaneous loss of two, including the primary's.",
  topology: { file: 'five-pods.values.yaml' },
  workload: clientsOfPods(5),
  plan: [
    power(at(20_000), 'redis-node-0'),
    power(at(20_000), 'redis-node-1'),
    boot(at(45_000), 'redis-node-0'),
    boot(at(47_000), 'redis-node-1'),
  ],
  durationMs: 65_000,
  settlingMs: 50_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    lost: { max: 3 },
    // Measured: 5.5 s. A failover cannot start sooner than 3 s after the primary's last reply.
    downtimeMs: { min: 3000, max: 9000 },
  },
};
