/** Sample deployments in every format that fixes can edit. Many already set `appendfsync no` or sentinel timeouts. */
export interface SampleDeployment {
  readonly files: Readonly<Record<string, string>>;
  /** Files that the deployment refers to, but that the user does not pass. */
  readonly beside?: Readonly<Record<string, string>>;
  readonly chart?: string;
}

const one = (text: string, beside: SampleDeployment['beside'] = {}): SampleDeployment => ({
  files: { 'a.yaml': text },
  beside,
});
const values = (chart: string, text: string): SampleDeployment => ({ ...one(text), chart });

const WATCH = 'sentinel resolve-hostnames yes\nsentinel monitor m a 6379 1\n';

const COMPOSE: Readonly<Record<string, SampleDeployment>> = {
  'Compose, every form of command': one(
    `services:
  a: { image: 'redis:7.4' }
  b: { image: 'redis:7.4', command: --replicaof a 6379 --appendfsync no --appendonly no }
  c: { image: 'redis:7.4', command: [redis-server, '--appendfsync no', --min-slaves-max-lag, '9', --replicaof, a, '6379'] }
  d: { image: 'redis:7.4', entrypoint: redis-server --replicaof a 6379 }
  e:
    image: mirror.example/library/redis:7.4
    command: sh -c "sleep 1 && exec redis-server --appendfsync 'no' --replicaof a 6379 2>&1"
  f:
    image: valkey/valkey:8
    environment: { VALKEY_EXTRA_FLAGS: --appendfsync no }
    command: valkey-server --replicaof a 6379
  g: { image: redis/redis-stack-server, environment: [REDIS_ARGS=--replicaof a 6379] }
  h: { extends: b }
  i:
    image: redis:7.4
    command:
      - sh
      - -c
      - |
        # redis-server starts last
        exec redis-server \\
          --replicaof a 6379 # the primary
  j: { build: ., command: redis-server --replicaof a 6379 }
`,
    { Dockerfile: 'FROM redis:7.4\n' },
  ),
  'Compose, every source of sentinel.conf': one(
    `services:
  a: { image: 'redis:7.4', command: /r.conf, volumes: [./r.conf:/r.conf] }
  mounted: { image: 'redis:7.4', command: redis-sentinel /c/s.conf, volumes: [./c:/c] }
  listed: { image: 'redis:7.4', command: [redis-server, /c/s.conf, --sentinel], volumes: [./c:/c] }
  copied:
    image: redis:7.4
    command: sh -c 'cp /s.conf /tmp/s.conf && redis-sentinel /tmp/s.conf'
    configs: [{ source: s, target: /s.conf }]
  echoed:
    image: redis:7.4
    command: >
      sh -c 'echo "sentinel resolve-hostnames yes" > /tmp/s.conf &&
      echo "sentinel monitor m a 6379 1" >> /tmp/s.conf &&
      echo "sentinel down-after-milliseconds m \${DOWN:-9000}" >> /tmp/s.conf &&
      redis-server /tmp/s.conf --sentinel'
configs:
  s:
    content: |
      # sentinel failover-timeout m 1
      sentinel resolve-hostnames yes
      sentinel monitor m a 6379 1
`,
    { 'r.conf': 'appendfsync no\n', 'c/s.conf': `${WATCH}sentinel down-after-milliseconds m 9000\n` },
  ),
  'Compose, an override file': {
    files: {
      'a.yaml': 'services:\n  a:\n    image: redis:7.4\n    command: redis-server\n',
      'b.yaml': 'services:\n  a:\n    command: redis-server --appendfsync no\n',
    },
  },
  'Compose, Bitnami with anchors': one(`x-node: &node
  image: bitnamilegacy/redis:7.2
  environment: &env
    ALLOW_EMPTY_PASSWORD: 'yes'
    REDIS_EXTRA_FLAGS: --maxmemory 1gb --appendfsync no
    REDIS_AOF_ENABLED: 'no'
services:
  a:
    <<: *node
  b:
    <<: *node
    environment:
      <<: *env
      REDIS_REPLICATION_MODE: slave
      REDIS_MASTER_HOST: a
  s:
    image: bitnamilegacy/redis-sentinel:7.2
    environment: [REDIS_MASTER_HOST=a, REDIS_SENTINEL_FAILOVER_TIMEOUT=9000]
`),
  'Compose, Bitnami with flags and overrides': one(
    `services:
  a:
    image: bitnami/valkey:8.0
    command: /opt/bitnami/scripts/valkey/run.sh --appendfsync no
    environment: [ALLOW_EMPTY_PASSWORD=yes, REDIS_EXTRA_FLAGS=--maxmemory 1gb]
    volumes: [./o.conf:/opt/bitnami/valkey/mounted-etc/overrides.conf]
`,
    { 'o.conf': 'appendonly no\n' },
  ),
  'Compose, a Bitnami cluster': one(`x-node: &node
  image: bitnami/redis-cluster:7.2
  environment: [REDIS_PASSWORD=x, REDIS_NODES=a b c]
services:
  a: *node
  b: *node
  c: { <<: *node, environment: [REDIS_PASSWORD=x, REDIS_NODES=a b c, REDIS_CLUSTER_CREATOR=yes, REDIS_CLUSTER_REPLICAS=0] }
`),
};

const SENTINELS = 'sentinel:\n  enabled: true\n';

const CHARTS: Readonly<Record<string, SampleDeployment>> = {
  'bitnami/redis': values('bitnami/redis', '# defaults\n'),
  'bitnami/redis, its own lines': values(
    'bitnami/redis',
    `commonConfiguration: |-\n  appendonly no\nreplica:\n  configuration: "min-replicas-max-lag 9"\n  extraFlags: ["--appendfsync no"]\n${SENTINELS}  configuration: sentinel down-after-milliseconds mymaster 9000\n`,
  ),
  'bitnami/redis, without its default': values(
    'bitnami/redis',
    'commonConfiguration: null\nmaster: { extraFlags: [--appendfsync, "no"] }\n',
  ),
  'bitnami/redis as a subchart in JSON': one('{\n  "redis": {\n    "sentinel": { "enabled": true }\n  }\n}\n'),
  'bitnami/redis 13': values(
    'bitnami/redis@13',
    `cluster: { slaveCount: 3 }\nmaster: { configmap: appendfsync no }\n${SENTINELS}`,
  ),
  'bitnami/valkey': values('bitnami/valkey', 'primary:\n    configuration: ""   # none\n'),
  'bitnami/redis-cluster': values('bitnami/redis-cluster', 'redis: { useAOFPersistence: "no" }\n'),
  'bitnami/valkey-cluster': values('bitnami/valkey-cluster', '{}\n'),
  'dandydev/redis-ha': values(
    'dandydev/redis-ha',
    'redis:\n  config:\n    min-slaves-max-lag: 9\n    appendfsync: ["no"]\n',
  ),
  'valkey/valkey': values('valkey/valkey@0.11.0', 'replica: { enabled: true, minReplicasToWrite: 1 }\n'),
  'valkey/valkey 1': values(
    'valkey/valkey@1.0.0',
    `replica: { enabled: true }\n${SENTINELS}  extraConfig: |\n    sentinel failover-timeout mymaster 9000\n`,
  ),
  'cloudpirates/redis': values(
    'cloudpirates/redis',
    `architecture: replication\nextraFlags: [--appendfsync no]\n${SENTINELS}`,
  ),
  'cloudpirates/valkey': values(
    'cloudpirates/valkey',
    `architecture: replication\nconfig:\n  extraConfig:\n  - appendfsync no\n${SENTINELS}`,
  ),
};

const argo = (source: string): string =>
  `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: q }\nspec:\n  ${source}\n`;
const chart = (name: string, helm: string): string =>
  argo(
    `source:\n    repoURL: https://charts.bitnami.com\n    chart: ${name}\n    targetRevision: 20.1.0\n${helm.replace(/^(?=.)/gm, '    ')}`,
  );
const flux = (rest: string): string =>
  `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: q }\nspec:\n  chart: { spec: { chart: redis-ha } }\n${rest}`;
const OWN_LINES = `${SENTINELS}replica:\n  configuration: |\n    maxmemory 1gb\n`;
const IN_REPOSITORY = argo('source: { repoURL: "https://git.example", path: charts/cache }');

const RELEASES: Readonly<Record<string, SampleDeployment>> = {
  'Argo CD, no helm block': one(chart('redis', '')),
  'Argo CD, parameters': one(
    chart(
      'redis',
      'helm:\n  parameters:\n  - { name: sentinel.enabled, value: "true" }\n  - name: sentinel.downAfterMilliseconds\n    value: "9000"\n  - { name: commonConfiguration, value: appendfsync no }',
    ),
  ),
  'Argo CD, values': one(chart('redis', 'helm:\n  values: |\n    sentinel: { enabled: true }   # three')),
  'Argo CD, values on one line': one(chart('redis', 'helm: { values: "sentinel: { enabled: true }" }')),
  'Argo CD, valuesObject among sources': one(
    argo(
      'sources:\n  - { repoURL: "https://git.example", ref: values }\n  - { repoURL: "https://git.example", chart: redis-ha, helm: { valuesObject: {} } }',
    ),
  ),
  'Argo CD, a values file': {
    files: { 'a.yaml': chart('redis', 'helm: { valueFiles: [$values/v.yaml] }'), 'v.yaml': OWN_LINES },
  },
  'Argo CD, a values file that is not passed': one(chart('redis', 'helm: { valueFiles: [$values/v.yaml] }'), {
    'v.yaml': OWN_LINES,
  }),
  'Argo CD, a copy of a chart': one(IN_REPOSITORY, {
    'charts/cache/Chart.yaml': 'name: redis\nversion: 18.6.4\nhome: https://bitnami.com\n',
    'charts/cache/values.yaml': OWN_LINES,
  }),
  'Argo CD, a chart with a dependency': one(IN_REPOSITORY, {
    'charts/cache/Chart.yaml':
      'name: redis\nversion: 1.0.0\ndependencies: [{ name: redis-ha, alias: store, version: 4.39.0 }]\n',
  }),
  'Flux, no values': one(flux('')),
  'Flux, a ConfigMap': one(
    `${flux('  valuesFrom: [{ kind: ConfigMap, name: v }]\n')}---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: v }\ndata:\n  values.yaml: |\n    redis: { config: { appendfsync: "no" } }\n`,
  ),
  K3s: one(
    'apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: { name: q }\nspec:\n  chart: redis-ha\n  set: { sentinel.config.failover-timeout: 9000 }\n',
  ),
};

const set = (containers: string, rest: string = ''): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: a }
spec:
  serviceName: a
  replicas: 2
  template:
    metadata: { labels: { app: a } }
    spec:
      containers:
${containers.replace(/^(?=.)/gm, '      ')}${rest}`;

const PODS: Readonly<Record<string, SampleDeployment>> = {
  'pods, scripts': one(
    set(`- name: redis
  image: redis:7.4
  command: [ "sh", "-c" ]
  args:
    - |
      [ "$(hostname)" = a-0 ] && exec redis-server --appendfsync no

      exec redis-server --replicaof a-0.a 6379
- name: sentinel
  image: redis:7.4
  command: [ "sh", "-c" ]
  args:
    - |
      echo 'sentinel resolve-hostnames yes' > /etc/s.conf
      echo 'sentinel monitor main a-0.a 6379 2' >> /etc/s.conf
      echo 'sentinel down-after-milliseconds main 5000' >> /etc/s.conf
      exec redis-sentinel /etc/s.conf
`),
  ),
  'pods, a ConfigMap and options': one(
    set(
      '- { name: redis, image: "redis:7.4", args: [/c/redis.conf, --appendfsync, "no"], volumeMounts: [{ name: c, mountPath: /c }] }\n',
      '      volumes: [{ name: c, configMap: { name: c } }]\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: c }\ndata: { redis.conf: "maxmemory 1gb\\n" }\n',
    ).replace('replicas: 2', 'replicas: 1'),
  ),
  'pods, a script in a ConfigMap': one(
    set(
      '- { name: redis, image: "redis:7.4", command: [sh, /c/start.sh], volumeMounts: [{ name: c, mountPath: /c }] }\n',
      '      volumes: [{ name: c, configMap: { name: c } }]\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: c }\ndata:\n  start.sh: |\n    if [ "$HOSTNAME" = a-0 ]; then redis-server; else redis-server --replicaof a-0.a 6379; fi\n',
    ),
  ),
  'pods, a List of one Pod': one(
    '{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":{"containers":[{"name":"r","image":"redis"}]}}]}',
  ),
  'pods, Bitnami': one(
    set(
      '- name: redis\n  image: bitnami/redis:7.2\n  env:\n  - { name: ALLOW_EMPTY_PASSWORD, value: "yes" }\n',
    ).replace('replicas: 2', 'replicas: 1'),
  ),
};

const opstree = (kind: string, spec: string): string =>
  `apiVersion: redis.redis.opstreelabs.in/v1beta2\nkind: ${kind}\nmetadata: { name: a }\nspec: ${spec}\n`;

const OPERATORS: Readonly<Record<string, SampleDeployment>> = {
  RedisFailover: one(
    'apiVersion: databases.spotahome.com/v1\nkind: RedisFailover\nmetadata: { name: a }\nspec:\n  redis: { customConfig: [appendfsync no] }\n  sentinel: { customConfig: [] }\n',
  ),
  Redis: one(opstree('Redis', '{}')),
  'RedisReplication with sentinels': one(opstree('RedisReplication', '{ clusterSize: 3, sentinel: { size: 3 } }')),
  RedisSentinel: one(
    `${opstree('RedisReplication', '{ clusterSize: 3 }')}---\n${opstree('RedisSentinel', '{ redisSentinelConfig: { redisReplicationName: a } }')}`,
  ),
  RedisCluster: one(
    `${opstree('RedisCluster', '{ redisLeader: { redisConfig: { additionalRedisConfig: c } } }')}---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: c }\ndata:\n  redis-additional.conf: |\n    appendfsync no\n`,
  ),
};

const CONFS: Readonly<Record<string, SampleDeployment>> = {
  'configuration files': {
    files: {
      'a.conf': 'bind 10.0.0.1\r\nprotected-mode no\r\nappendfsync no\r\ninclude more.conf\r\n',
      'b.conf': 'bind 10.0.0.2\nprotected-mode no\n  MIN-SLAVES-MAX-LAG 9\nreplicaof 10.0.0.1 6379',
      's.conf':
        'sentinel monitor "m" 10.0.0.1 6379 1\n# sentinel failover-timeout m 1\nsentinel down-after-milliseconds m 9000\n',
    },
    beside: { 'more.conf': 'appendfsync no\n' },
  },
};

export const DEPLOYMENTS: Readonly<Record<string, SampleDeployment>> = {
  ...COMPOSE,
  ...CHARTS,
  ...RELEASES,
  ...PODS,
  ...OPERATORS,
  ...CONFS,
};
