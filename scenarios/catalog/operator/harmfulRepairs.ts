/** Scenarios in which a Kubernetes operator's repair makes a failure worse. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import {
  KUBE_OPERATOR_NAME,
  type OperatedResource,
  withOperatedPods,
} from '../../../sim/model/topology/kubeOperator.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { serviceHolds } from '../../authoring/expectations.ts';
import { at, kill, power } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';

/** Three servers and three sentinels, with the timeouts that both operators set by default. */
const operated = (resource: OperatedResource, directives: ProcessSpec['directives'] = []): Topology => {
  const { processes, ...rest } = sentinelDeployment({
    name: resource,
    replicas: 2,
    sentinels: 3,
    quorum: 2,
    placement: 'apart',
    downAfterMs: 5000,
    failoverTimeoutMs: 10_000,
    directives,
  });
  return withOperatedPods({
    ...rest,
    processes: processes.map(({ configFile: _kept, ...process }) => process),
    operator: { resource, name: KUBE_OPERATOR_NAME },
  });
};

const FAILOVER = operated('RedisFailover');

/** The operator promotes the oldest pod, whether or not it has the data. */
export const promotesEmptyPod: Scenario = {
  name: 'operator/promotes-empty-pod',
  teaches:
    "While the sentinels have no quorum, spotahome's operator promotes the oldest pod, although it has just restarted empty: both replicas discard the whole dataset.",
  topology: FAILOVER,
  workload: clientsOf(FAILOVER),
  plan: [power(at(19_000), 's2'), power(at(19_000), 's3'), kill(at(20_000), 'n1')],
  durationMs: 110_000,
  settlingMs: 70_000,
  expects: {
    verdicts: serviceHolds,
    primary: 'n1',
    failovers: { max: 0 },
    lost: { min: 500 },
    downtimeMs: { min: 40_000, max: 75_000 },
  },
};

const SENTINEL = operated('RedisSentinel', PERSISTED);

/** After SENTINEL RESET, a sentinel can rediscover the replicas only through the primary, which then fails. */
export const resetBeforeFailure: Scenario = {
  name: 'operator/reset-before-failure',
  teaches:
    "One sentinel restarts, so OT-CONTAINER-KIT's operator resets all three. The primary fails before they have found its replicas again, and no failover happens.",
  topology: SENTINEL,
  workload: clientsOf(SENTINEL),
  plan: [kill(at(20_000), 's3'), power({ after: { kind: 'note.step', fields: { step: 'reset', node: 's3' } } }, 'n1')],
  durationMs: 140_000,
  settlingMs: 90_000,
  expects: { verdicts: serviceHolds, primary: 'n1', lost: { max: 100 }, downtimeMs: { min: 110_000 } },
};
