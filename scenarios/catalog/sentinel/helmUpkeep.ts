/**
 * Routine events for the Helm chart's pods: a rolling update, and a restart by a liveness probe.
 *
 * Both containers of a pod have a preStop hook. The Redis hook pauses writes and requests a failover before the
 * primary's pod terminates, so no write is lost and no failure has to be detected. If the server hangs, its hook hangs
 * too, until the grace period ends.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds, failoverForced } from '../../authoring/expectations.ts';
import { at } from '../../authoring/plan.ts';
import { clientsOfPods } from './helmPods.ts';

export const helmRollingUpdate: Scenario = {
  name: 'sentinel/helm-rolling-update',
  teaches:
    "A rolling update fails over before the primary's pod is terminated: two seconds of downtime, and no writes lost.",
  topology: { file: 'kubernetes.values.yaml' },
  workload: clientsOfPods(3),
  plan: [{ when: at(20_000), do: 'rollingUpdate', target: 'the primary' }],
  // The update takes 100 s, but one replica misses its reconfiguration, which was sent to its old pod's address. The
  // sentinels correct that after their `failover-timeout` of three minutes.
  durationMs: 270_000,
  settlingMs: 40_000,
  expects: {
    verdicts: failoverForced,
    failovers: { min: 1, max: 2 },
    lost: { max: 0 },
    downtimeMs: { min: 500, max: 6000 },
  },
};

export const helmPrimaryHangs: Scenario = {
  name: 'sentinel/helm-primary-hangs',
  teaches:
    'A hung primary is restarted by its liveness probe after a minute, just as its sentinels mark it down: if both happen, writes are lost.',
  topology: { file: 'kubernetes.values.yaml' },
  workload: clientsOfPods(3),
  plan: [{ when: at(20_000), do: 'pause', target: 'redis-node-0' }],
  durationMs: 110_000,
  settlingMs: 40_000,
  expects: {
    // The liveness probe's restart races with the failover. In 3 of 16 seeds both happen, and 10 s of writes are lost.
    verdicts: { ...everythingHolds, 'sentinels-agree': 'holds', 'one-writable-primary': 'holds' },
    failovers: { min: 0, max: 1 },
    lost: { max: 400 },
    downtimeMs: { min: 50_000, max: 66_000 },
  },
};
