/** Update strategies and grace periods, as manifests, chart values and Compose files specify them. */
import { describe, expect, test } from 'vitest';
import { runFaultCase } from '../../../../../scenarios/check/caseRun.ts';
import { caseScenario } from '../../../../../scenarios/check/caseScenario.ts';
import { faultCaseNamed } from '../../../../../scenarios/check/failures.ts';
import { importDeployment, noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../sim/model/topology/validateTopology.ts';

const load = (text: string): Topology =>
  validateTopology(JSON.parse(JSON.stringify(importDeployment([{ file: 'a.yaml', text }], noOtherFiles))), 'topology');

const updateIn = (text: string): unknown => load(text).machines.at(-1)?.pod?.update;

const workload = (kind: string, replicas: number, spec: string = '', args: string = '', name = 'redis'): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  ${spec}
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers: [{ name: redis, image: "redis:7.0", args: [${args}], volumeMounts: [{ name: data, mountPath: /data }] }]
      volumes: [{ name: data, emptyDir: {} }]
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} } }
`;

const surge = (options: string): string => `strategy: { rollingUpdate: { ${options} } }`;

describe('update strategies in Kubernetes manifests', () => {
  test.each([
    ['StatefulSet', 3, '', undefined],
    ['StatefulSet', 3, 'updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }', undefined],
    ['StatefulSet', 3, 'updateStrategy: { rollingUpdate: { partition: 2 } }', { strategy: 'rolling', partition: 2 }],
    ['StatefulSet', 3, 'updateStrategy: { type: OnDelete }', { strategy: 'onDelete' }],
    ['StatefulSet', 3, 'minReadySeconds: 20', { strategy: 'rolling', minReadyMs: 20_000 }],
    ['Deployment', 1, '', { strategy: 'rolling', surgeMax: 1 }],
    ['Deployment', 5, '', { strategy: 'rolling', surgeMax: 2, unavailableMax: 1 }],
    ['Deployment', 1, 'strategy: { type: Recreate }', { strategy: 'recreate' }],
    ['Deployment', 1, surge('maxSurge: 0, maxUnavailable: 1'), undefined],
    ['Deployment', 5, surge('maxSurge: 0, maxUnavailable: 50%'), { strategy: 'rolling', unavailableMax: 2 }],
  ])('the update strategy of a %s with %i replicas and "%s" is imported', (kind, replicas, spec, update) => {
    expect(updateIn(workload(kind, replicas, spec))).toEqual(update);
  });

  test('an update strategy that Kubernetes rejects gives an error with its file, line and key', () => {
    expect(() => load(workload('StatefulSet', 1, 'updateStrategy: { type: Recreate }'))).toThrow(
      /a\.yaml:7: .*updateStrategy\.type: must be RollingUpdate or OnDelete, not 'Recreate'/,
    );
    expect(() => load(workload('Deployment', 1, surge('maxSurge: many')))).toThrow(
      /maxSurge: must be a number of pods/,
    );
  });

  test('maxUnavailable of a StatefulSet is reported as not modelled', () => {
    const { omissions } = load(workload('StatefulSet', 3, 'updateStrategy: { rollingUpdate: { maxUnavailable: 2 } }'));
    expect(omissions).toEqual([{ name: 'setting', text: expect.stringContaining('maxUnavailable: is not modelled') }]);
  });

  test("the update strategy in an operator's custom resource applies to its pods", () => {
    const text = `apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisReplication
metadata: { name: cache }
spec: { clusterSize: 3, kubernetesConfig: { image: "quay.io/opstree/redis:v7.0.15", updateStrategy: { type: OnDelete } } }`;
    expect(updateIn(text)).toEqual({ strategy: 'onDelete' });
  });
});

test.each([
  ['architecture: replication\nreplica: { minReadySeconds: 5 }', { strategy: 'rolling', minReadyMs: 5000 }],
  ['architecture: standalone\nmaster: { kind: Deployment }', { strategy: 'rolling', surgeMax: 1 }],
  ['sentinel: { enabled: true }\nreplica: { updateStrategy: { type: OnDelete } }', { strategy: 'onDelete' }],
  [
    'cluster: { nodes: 6 }\nredis: { updateStrategy: { rollingUpdate: { partition: 3 } } }',
    { strategy: 'rolling', partition: 3 },
  ],
  ['replicas: 3\nredis: { masterGroupName: m, updateStrategy: { type: OnDelete } }', { strategy: 'onDelete' }],
  ['cluster: { slaveCount: 2 }\nslave: { statefulset: { updateStrategy: OnDelete } }', { strategy: 'onDelete' }],
  ['valkeyConfig: ""\ndataStorage: { enabled: false }', { strategy: 'rolling', surgeMax: 1 }],
  ['valkeyConfig: ""\ndeploymentStrategy: Recreate', { strategy: 'recreate' }],
])('the update strategy is imported from the chart values %j', (text, update) =>
  expect(updateIn(text)).toEqual(update),
);

describe('the rolling update fault case of check', () => {
  const run = (text: string): ReturnType<typeof runFaultCase> => {
    const topology = load(text);
    return runFaultCase(caseScenario(topology, faultCaseNamed(topology, 'redis/rolling-update'), 30_000), 1);
  };

  test('updating a Deployment causes an outage with Recreate, but almost none with a surge pod', () => {
    expect(run(workload('Deployment', 1, 'strategy: { type: Recreate }')).writeOutageMs).toBeGreaterThan(2000);
    const { writeOutageMs, problems, primaries, before } = run(workload('Deployment', 1));
    expect(writeOutageMs).toBeLessThan(300);
    expect([problems, primaries]).toEqual([[], ['redis-new']]);
    expect(before.lost).toBeGreaterThan(0);
  });

  test('replicas reconnect to the new pod after a rolling update of the primary', () => {
    const replicas = workload('Deployment', 2, '', '--replicaof, redis, "6379"', 'replica');
    const { problems, outcome } = run(`${workload('Deployment', 1)}---${replicas}`);
    expect(problems).toEqual([]);
    expect(outcome.redundancy).toMatchObject({ value: { state: 'restored' } });
  });

  test('a surge pod does not count as an extra replica when redundancy is measured', () => {
    const replicas = workload('Deployment', 2, 'minReadySeconds: 10', '--replicaof, main, "6379"');
    const { outcome } = run(`${workload('Deployment', 1, '', '', 'main')}---${replicas}`);
    expect(outcome.redundancy).toMatchObject({ value: { state: 'kept' } });
  });

  test('a rolling update lasts until minReadySeconds has passed', () => {
    expect(run(workload('StatefulSet', 1, 'minReadySeconds: 300')).strikes[0]).toMatch(/^1 pod replaced after 30\d/);
  });

  test('the downtime of a rolling update is not measured with the strategy OnDelete', () => {
    const { outcome, problems } = run(workload('StatefulSet', 1, 'updateStrategy: { type: OnDelete }'));
    expect([outcome.downtime.measured, problems]).toEqual([false, []]);
  });

  test('downtime is not measured for a drain that the disruption budget blocks', () => {
    const drained = (minAvailable: number): ReturnType<typeof runFaultCase> => {
      const topology = load(`${workload('StatefulSet', 1)}---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: redis }
spec: { minAvailable: ${minAvailable}, selector: { matchLabels: { app: redis } } }`);
      return runFaultCase(caseScenario(topology, faultCaseNamed(topology, 'redis-0/drain'), 30_000), 1);
    };
    expect(drained(0).writeOutageMs).toBeGreaterThan(2000);
    const { outcome, strikes, problems } = drained(1);
    expect([outcome.downtime.measured, problems]).toEqual([false, []]);
    expect(strikes[0]).toMatch(/^the drain never ends/);
  });
});

describe('stop_grace_period', () => {
  const compose = (more: string): Topology => load(`services:\n  redis: { image: "redis:7.0", ${more} }`);
  const stepOf = (topology: Topology): unknown =>
    caseScenario(topology, faultCaseNamed(topology, 'redis/replace'), 30_000).plan;

  test('stop_grace_period sets the grace period of the replace fault case', () => {
    expect(stepOf(compose('stop_grace_period: 1m30s'))).toMatchObject([{ with: { graceMs: 90_000 } }]);
    expect(stepOf(compose(''))).toMatchObject([{ with: { graceMs: 10_000 } }]);
    expect(compose('').processes[0]).not.toHaveProperty('graceMs');
  });

  test('a stop_grace_period that is not a duration is rejected', () => {
    expect(() => compose('stop_grace_period: soon')).toThrow(/stop_grace_period: 'soon' is not a valid duration/);
  });
});
