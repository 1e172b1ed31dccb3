/** Tests that the `helm template` output of a supported chart imports as the same deployment as its values. */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const load = (...texts: readonly string[]): Topology =>
  importDeployment(
    texts.map((text, index) => ({ file: `${'abc'[index]}.yaml`, text })),
    noOtherFiles,
  );
const plain = ({ machines, processes, cluster }: Topology): unknown => ({
  machines,
  cluster,
  processes: processes.map(({ origin: _origin, ...process }) => process),
});

const object = (kind: string, name: string, chart: string, rest: string): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name}, labels: { ${chart.startsWith('redis-ha') ? 'chart' : 'helm.sh/chart'}: ${chart} } }\n${rest}`;

/** Returns a rendered StatefulSet of `chart`. `env` holds the environment variables of its first container. */
const set = (name: string, chart: string, replicas: number, image: string, env: string, more: string = ''): string =>
  object(
    'StatefulSet',
    name,
    chart,
    `spec:
  replicas: ${replicas}
  template:
    spec:
      containers:
        - { name: server, image: "${image}", command: [/bin/bash, -ec], args: [/start.sh], env: [${env}] }
${more}  volumeClaimTemplates: [{ metadata: { name: data } }]
`,
  );

const secret = (name: string, chart: string, key: string): string =>
  object('Secret', name, chart, `data: { ${key}: b3Blbg== }\n`);

/** Values that disable probes and limits. The test manifests have no probes, limits, budgets or affinity. */
const NO_PROBES =
  'startupProbe: { enabled: false }, livenessProbe: { enabled: false }, readinessProbe: { enabled: false }, resourcesPreset: none';
const BARE = `{ podAntiAffinityPreset: "", pdb: { create: false }, ${NO_PROBES} }`;
const BARE_REPLICATION = `master: ${BARE}\nreplica: ${BARE}\n`;

describe("Bitnami's redis", () => {
  const CHART = 'redis-20.1.0';
  const IMAGE = 'docker.io/bitnami/redis:7.2.5';
  const configuration = (sentinel: string): string =>
    object(
      'ConfigMap',
      'shop-configuration',
      CHART,
      `data:
  redis.conf: |-
    # Ours
    appendonly yes
    maxmemory 100mb
  master.conf: |-
    dir /data
    rename-command FLUSHDB ""
  replica.conf: |-
    dir /data
    rename-command FLUSHDB ""
${sentinel}`,
    );

  test("rendered manifests of Bitnami's redis with sentinels import like the equivalent values", () => {
    const sentinel = '        - { name: sentinel, image: "bitnami/redis-sentinel:7.2.5" }\n';
    const manifests = [
      set('shop-node', CHART, 5, IMAGE, '{ name: ALLOW_EMPTY_PASSWORD, value: "no" }', sentinel),
      secret('shop', CHART, 'redis-password'),
      configuration(
        '  sentinel.conf: |-\n    port 26379\n    sentinel monitor jobs shop-node-0.shop-headless 6379 3\n    sentinel down-after-milliseconds jobs 7000\n    sentinel failover-timeout jobs 9000\n    sentinel parallel-syncs jobs 2\n',
      ),
    ];
    const values =
      'fullnameOverride: shop\nimage: { tag: 7.2.5 }\nauth: { password: open }\ncommonConfiguration: "appendonly yes\\nmaxmemory 100mb"\nreplica: { replicaCount: 5 }\nsentinel: { enabled: true, masterSet: jobs, quorum: 3, downAfterMilliseconds: 7000, failoverTimeout: 9000, parallelSyncs: 2 }\n';
    const bare = `${BARE_REPLICATION}sentinel: { ${NO_PROBES} }\n`;
    expect(plain(load(manifests.join('---\n')))).toEqual(plain(load(values, bare)));
    expect(plain(load(...manifests))).toEqual(plain(load(values, bare)));
  });

  test.each([
    [1, []],
    [2, ['storage']],
  ])(
    'a single volume claim is flagged as unmodelled only if several replicas share it (%i replicas)',
    (count, omissions) => {
      const open = '{ name: ALLOW_EMPTY_PASSWORD, value: "yes" }';
      const volumes = '      volumes: [{ name: own, persistentVolumeClaim: { claimName: x } }]\n';
      const replicas = set('shop-replicas', CHART, count, IMAGE, open, volumes).replace(
        'command:',
        'volumeMounts: [{ name: own, mountPath: /data }], command:',
      );
      const topology = load(set('shop-master', CHART, 1, IMAGE, open), replicas, configuration(''));
      expect((topology.omissions ?? []).map(({ name }) => name)).toEqual(omissions);
    },
  );

  test("Bitnami's redis without sentinels or a password imports the same from manifests as from Helm values", () => {
    const open = '{ name: ALLOW_EMPTY_PASSWORD, value: "yes" }';
    const manifests = [
      set('shop-master', CHART, 1, IMAGE, open),
      set('shop-replicas', CHART, 2, IMAGE, open),
      configuration(''),
    ].join('---\n');
    expect(plain(load(manifests))).toEqual(
      plain(
        load(
          'fullnameOverride: shop\nimage: { tag: 7.2.5 }\nauth: { enabled: false }\ncommonConfiguration: "appendonly yes\\nmaxmemory 100mb"\nreplica: { replicaCount: 2 }\n',
          BARE_REPLICATION,
        ),
      ),
    );
  });

  test('probes, disruption budget and zone import the same from rendered Bitnami manifests as from Helm values', () => {
    const probe = (timeout: number, command: string): string =>
      `{ periodSeconds: 3, timeoutSeconds: ${timeout}, failureThreshold: 2, exec: { command: [bash, -ec, "/health/${command}"] } }`;
    const text = set('shop-master', CHART, 1, IMAGE, '{ name: ALLOW_EMPTY_PASSWORD, value: "yes" }')
      .replace(
        'command: [/bin/bash, -ec]',
        `livenessProbe: ${probe(5, 'ping_liveness_local.sh 4')}, readinessProbe: ${probe(4, 'other.sh')}, command: [/bin/bash, -ec]`,
      )
      .replace(
        '  template:\n    spec:\n',
        '  template:\n    metadata: { labels: { app: shop } }\n    spec:\n      terminationGracePeriodSeconds: 7\n      nodeSelector: { topology.kubernetes.io/zone: north }\n',
      );
    const budget =
      'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: { name: shop }\nspec: { minAvailable: 1, selector: { matchLabels: { app: shop } } }\n';
    expect(plain(load(`${text}---\n${budget}`))).toEqual(
      plain(
        load(`fullnameOverride: shop
image: { tag: 7.2.5 }
architecture: standalone
auth: { enabled: false }
master:
  resourcesPreset: none
  terminationGracePeriodSeconds: 7
  nodeSelector: { topology.kubernetes.io/zone: north }
  pdb: { minAvailable: 1 }
  livenessProbe: { initialDelaySeconds: 0, periodSeconds: 3, timeoutSeconds: 4, failureThreshold: 2 }
  readinessProbe: { initialDelaySeconds: 0, periodSeconds: 3, timeoutSeconds: 4, failureThreshold: 2 }
`),
      ),
    );
  });

  test('in rendered Bitnami manifests, a bad directive is reported by line, and REDIS_TLS_ENABLED enables TLS', () => {
    const text = configuration('').replace('maxmemory 100mb', 'maxmemory lots');
    expect(refusalOf(() => load(set('shop-master', CHART, 1, IMAGE, ''), text))).toMatch(
      /^b\.yaml:8: commonConfiguration: /,
    );
    expect(
      load(set('shop-master', CHART, 1, IMAGE, '{ name: REDIS_TLS_ENABLED, value: "yes" }')).processes[0]?.directives,
    ).toContainEqual(['tls-port', '6379']);
  });
});

test("rendered manifests of Bitnami's redis-cluster import like the equivalent values", () => {
  const chart = 'redis-cluster-11.0.0';
  const text = [
    set('shop', chart, 8, 'bitnami/redis-cluster:7.2', '{ name: REDIS_AOF_ENABLED, value: "no" }')
      .replace('  replicas:', '  podManagementPolicy: Parallel\n  replicas:')
      .replace('/start.sh', '\'export REDIS_CLUSTER_REPLICAS="1"; run\''),
    secret('shop', chart, 'redis-password'),
    object(
      'ConfigMap',
      'shop-default',
      chart,
      'data:\n  redis-default.conf: |-\n    bind 127.0.0.1\n    jemalloc-bg-thread yes\n    maxmemory 1gb\n',
    ),
  ].join('---\n');
  expect(plain(load(text))).toEqual(
    plain(
      load(
        'fullnameOverride: shop\npassword: open\ncluster: { nodes: 8, replicas: 1 }\nredis: { useAOFPersistence: "no", configmap: "maxmemory 1gb" }\n',
        `redis: ${BARE}\npdb: { create: false }\nimage: { tag: '7.2' }\n`,
      ),
    ),
  );
});

test('rendered manifests of redis-ha are imported, including HAProxy and the sidecar', () => {
  const chart = 'redis-ha-4.39.0';
  const text = [
    set('shop-server', chart, 3, 'redis:8.0-alpine', ''),
    secret('shop', chart, 'auth'),
    object(
      'ConfigMap',
      'shop-configmap',
      chart,
      `data:
  redis.conf: |
    dir "/data"
    port 6379
    maxmemory 100mb
    save 900 1
    requirepass replace-default-auth
  sentinel.conf: |
    port 26379
    sentinel down-after-milliseconds jobs 4000
    sentinel failover-timeout jobs 180000
    sentinel parallel-syncs jobs 5
  init.sh: |
    MASTER_GROUP="jobs"
    QUORUM="3"
`,
    ),
  ].join('---\n');
  const values =
    'fullnameOverride: shop\nimage: { tag: 8.0-alpine }\nauth: true\nredisPassword: open\nreplicas: 3\nredis: { masterGroupName: jobs, config: { maxmemory: 100mb, save: "900 1" } }\nsentinel: { quorum: 3, config: { down-after-milliseconds: 4000 } }\n';
  expect(plain(load(text))).toEqual(plain(load(values, `redis: { ${NO_PROBES} }\nsentinel: { ${NO_PROBES} }\n`)));
  const proxied = load(
    object(
      'Deployment',
      'shop-haproxy',
      chart,
      'spec: {replicas: 2, template: {spec: {containers: [{name: haproxy, image: "haproxy:3.0"}]}}}\n',
    ),
    `${text}  haproxy.cfg: |
    listen health
      mode http
      bind :8888
    listen redis
      bind :6379
      option tcp-check
      tcp-check send "AUTH \${AUTH}"
      server R0 shop-announce-0.prod.svc:6379 check
  fix-split-brain.sh: |
    sleep 30
    while true; do
      sleep 45
      sleep 7
    done
`,
  );
  expect(proxied.omissions).toBeUndefined();
  expect(proxied.proxies?.map(({ name }) => name)).toEqual(['shop-haproxy-0', 'shop-haproxy-1']);
  expect(proxied.proxies?.[0]?.directives).toContainEqual(['tcp-check', 'send', 'AUTH open']);
  expect(proxied.processes[0]?.sidecar).toMatchObject({ everyMs: 45_000, recheckMs: 7000 });
});

test.each(['      initContainers:\n', ''])("a flush in a chart's pod is an omission, after %j", (section) => {
  const more = `${section}        - { name: reset, image: alpine, command: [redis-cli, -h, cache, FLUSHALL] }\n`;
  const env = '{ name: REDIS_REPLICATION_MODE, value: master }';
  const { omissions } = load(set('cache-master', 'redis-20.1.0', 1, 'bitnami/redis:7.4', env, more));
  expect(omissions).toContainEqual({ name: 'script', text: expect.stringContaining('sends FLUSHALL') });
});
