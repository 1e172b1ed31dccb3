/** Tests that fixes in Kubernetes manifests change only the relevant lines, wherever those lines are. */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { editFiles } from '../../../../../../sim/inputs/importers/fix/editFiles.ts';
import type { Fix } from '../../../../../../sim/inputs/importers/fix/fix.ts';
import type { Pod } from '../../../../../../sim/model/topology/platform.ts';

const edited = (text: string, fix: Fix): string | null => editFiles([{ file: 'a.yaml', text }], fix)?.[0]?.text ?? null;

const PODS = `# ours
apiVersion: v1
kind: ConfigMap
metadata: { name: cache }
data:
  redis.conf: |
    # as in production
    appendonly yes

  watch.sh: |
    echo "sentinel monitor jobs $FIRST 6379 1
    sentinel down-after-milliseconds jobs 60000" > /tmp/s.conf
---
apiVersion: v1
kind: Service
metadata: { name: cache } # end
---
apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data: { nginx.conf: 'worker_processes 1;' }
---
apiVersion: v1
kind: Pod
metadata: { name: cache }
spec:
  containers:
    - { name: redis, image: redis, args: [/c/redis.conf], volumeMounts: [{ name: c, mountPath: /c }] }
    - { name: sentinel, image: redis, command: [sh, /c/watch.sh], volumeMounts: [{ name: c, mountPath: /c }] }
    - { name: web, image: nginx, volumeMounts: [{ name: web, mountPath: /etc/nginx }] }
  volumes: [{ name: c, configMap: { name: cache } }, { name: web, configMap: { name: web } }]
`;

test('fixes for a pod edit its mounted configuration, start script and volumes', () => {
  expect(edited(PODS, { kind: 'directive', words: ['min-replicas-to-write', '1'] })).toBe(
    PODS.replace('appendonly yes\n', 'appendonly yes\n    min-replicas-to-write 1\n'),
  );
  expect(edited(PODS, { kind: 'quorum', quorum: 2 })).toBe(PODS.replace('6379 1', '6379 2'));
  expect(edited(PODS, { kind: 'downAfter', ms: 5000 })).toBe(PODS.replace('60000', '5000'));
  expect(edited(PODS, { kind: 'volume' })).toContain('persistentVolumeClaim: { claimName: cache-data }');
});

describe('fixes in a StatefulSet with a sentinel in each pod', () => {
  const SET = `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: jobs
spec:
  serviceName: jobs
  replicas: 3
  template:
    metadata:
      labels: { app: jobs }
    spec:
      containers:
        - name: redis
          image: redis:7.2
          args: [redis-server, --replica-announce-ip, jobs]
          livenessProbe:
            exec: { command: [redis-cli, ping] }
            failureThreshold: 2 # quickly
        - name: sentinel
          image: redis:7.2
          command:
            - sh
            - -c
            - |
              cat > /tmp/s.conf <<EOF
              sentinel resolve-hostnames yes
              sentinel monitor jobs jobs-0.jobs 6379 2
              EOF
              redis-sentinel /tmp/s.conf
`;
  const BUDGET =
    'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n  name: jobs\nspec:\n  maxUnavailable: 1\n  selector:\n    matchLabels:\n      app: jobs\n';
  const podOf = (text: string | null): Pod | undefined =>
    importDeployment([{ file: 'a.yaml', text: text ?? '' }], noOtherFiles).machines[0]?.pod;

  test('an anti-affinity fix puts each pod on a separate Kubernetes node', () => {
    expect(podOf(SET)).toEqual({ set: 'jobs', graceMs: 30_000, mayShare: true, isOrdered: true });
    expect(podOf(edited(SET, { kind: 'apart' }))).toEqual({ set: 'jobs', graceMs: 30_000, isOrdered: true });
  });

  test('an anti-affinity fix appends to the existing rules and changes no other line', () => {
    const zones = SET.replace(
      '      containers:',
      `      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - { topologyKey: rack, labelSelector: { matchLabels: { app: db } } }
      containers:`,
    );
    expect(edited(zones, { kind: 'apart' })).toBe(
      zones.replace(
        '      containers:',
        `          - labelSelector:
              matchLabels:
                app: jobs
            topologyKey: kubernetes.io/hostname
      containers:`,
      ),
    );
  });

  test('a fix that limits unavailable pods edits the PodDisruptionBudget, or creates it if missing', () => {
    expect(edited(SET, { kind: 'budget', away: 1 })).toBe(`${SET}---\n${BUDGET}`);
    const wide = `${BUDGET.replace('maxUnavailable: 1', 'minAvailable: 1')}---\n${SET}`;
    expect(podOf(wide)?.awayMax).toBe(2);
    expect(podOf(edited(wide, { kind: 'budget', away: 1 }))?.awayMax).toBe(1);
    expect(edited(wide, { kind: 'budget', away: 1 })).not.toContain('minAvailable');
  });

  test('a liveness fix raises the failureThreshold of the probe', () => {
    expect(edited(SET, { kind: 'liveness', failures: 11 })).toBe(
      SET.replace('failureThreshold: 2', 'failureThreshold: 11'),
    );
  });

  test('a password fix in a StatefulSet also adds auth-pass for the sentinels', () => {
    expect(edited(SET, { kind: 'password', password: 'x' })).toBe(
      SET.replace('6379 2\n', '6379 2\n              sentinel auth-pass jobs x\n').replace(
        'ip, jobs]',
        'ip, jobs, --requirepass, x, --masterauth, x]',
      ),
    );
  });
});

describe('fixes in custom resources of operators', () => {
  const resource = (group: string, kind: string, spec: string): string =>
    `apiVersion: ${group}/v1\nkind: ${kind}\nmetadata: { name: jobs }\nspec:\n${spec}`;

  test('a fix in a RedisFailover keeps the other settings in effect, including operator defaults', () => {
    const text = resource(
      'databases.spotahome.com',
      'RedisFailover',
      '  redis:\n    replicas: 3\n    customConfig:\n      - maxmemory 1gb\n  sentinel:\n    replicas: 3 # always\n',
    );
    expect(edited(text, { kind: 'directive', words: ['maxmemory', '2gb'] })).toBe(text.replace('1gb', '2gb'));
    expect(edited(text, { kind: 'failoverTimeout', ms: 20_000 })).toBe(
      `${text}    customConfig:\n      - down-after-milliseconds 5000\n      - failover-timeout 20000\n`,
    );
    expect(edited(text, { kind: 'replicas', count: 1 })).toBe(
      text.replace('replicas: 3\n    custom', 'replicas: 2\n    custom'),
    );
  });

  test('fixes edit a RedisSentinel or its RedisReplication, whichever holds the setting', () => {
    const replication = resource('redis.redis.opstreelabs.in', 'RedisReplication', '  clusterSize: 3\n');
    const sentinel = resource(
      'redis.redis.opstreelabs.in',
      'RedisSentinel',
      '  clusterSize: 2\n  redisSentinelConfig:\n    redisReplicationName: jobs\n    quorum: "1"\n',
    );
    expect(edited(`${replication}---\n${sentinel}`, { kind: 'sentinels', count: 3, quorum: 2 })).toBe(
      `${replication}---\n${sentinel.replace('Size: 2', 'Size: 3').replace('"1"', '"2"')}`,
    );
    const apart = importDeployment(
      [{ file: 'a.yaml', text: edited(`${replication}---\n${sentinel}`, { kind: 'apart' }) ?? '' }],
      noOtherFiles,
    );
    expect(apart.machines.map(({ name, pod }) => [name, pod?.mayShare])).toEqual([
      ['jobs-0', true],
      ['jobs-1', true],
      ['jobs-2', true],
      ['jobs-sentinel-0', undefined],
      ['jobs-sentinel-1', undefined],
    ]);
    expect(edited(`${replication}---\n${sentinel}`, { kind: 'appendOnly' })).toBe(
      `${replication}  redisConfig:\n    dynamicConfig:\n      - appendonly yes\n---\n${sentinel}`,
    );
  });
});
