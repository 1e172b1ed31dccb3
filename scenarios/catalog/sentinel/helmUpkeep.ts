/**
 * The pods of the same chart in an ordinary week: they are updated, and their platform looks after them.
 *
 * Both containers of a pod have a hook. That of Redis pauses writes and orders a failover before the primary's pod
 * ends, so that nothing is lost and nobody has to notice a death. A server that hangs has no such luck: its hook hangs
 * too, until the grace period is over.
 */
import type { Scenario } from '../../../sim/scenario.ts';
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
  // The pods are replaced after 100 s. But one replica did not hear whom to follow, since the order went to the address
  // of its last pod: the sentinels
  // correct that after their failover-timeout, three minutes.
  durationMs: 270_000,
  settlingMs: 40_000,
  expects: {
    verdicts: failoverForced,
    failovers: { min: 1, max: 2 },
    lost: { max: 0 },
    unavailableMs: { min: 500, max: 6000 },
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
    // Which of them is first depends on when the probe was due: of 16 seeds 3 have both, and lose ten seconds of
    // writes.
    verdicts: { ...everythingHolds, 'sentinels-agree': 'holds', 'one-writable-primary': 'holds' },
    failovers: { min: 0, max: 1 },
    lost: { max: 400 },
    unavailableMs: { min: 50_000, max: 66_000 },
  },
};
