/**
 * Tests pods of StatefulSets and Deployments: their names, files, variables and start scripts, and the Kubernetes
 * settings that apply to them.
 */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { fromBase64 } from '../../../../../../sim/base/text/base64.ts';
import {
  type ProcessSpec,
  type Topology,
  directiveOf,
  passwordOf,
} from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const load = (...texts: readonly string[]): Topology => {
  const topology = importDeployment(
    texts.map((text, index) => ({ file: `${'abc'[index]}.yaml`, text })),
    noOtherFiles,
  );
  validateTopology(JSON.parse(JSON.stringify(topology)), 'topology');
  return topology;
};

const of = ({ processes }: Topology, name: string): ProcessSpec =>
  processes.find((process) => process.name === name) as ProcessSpec;
const namesOf = ({ processes }: Topology): readonly string[] => processes.map(({ name }) => name);

const indented = (text: string, by: number): string => text.replace(/^(?=.)/gm, ' '.repeat(by));

/**
 * Returns a StatefulSet manifest. `container`, `pod` and `spec` are extra YAML for its container, pod spec and own
 * spec.
 */
const set = (
  name: string,
  replicas: number,
  container: string,
  pod: string = '',
  spec: string = '',
): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${name} }
spec:
  serviceName: ${name}
  replicas: ${replicas}
${indented(spec, 2)}  template:
    metadata: { labels: { app: ${name} } }
    spec:
${indented(pod, 6)}      containers:
        - name: redis
          image: redis:7.0-alpine
${indented(container, 10)}`;

const service = (name: string, app: string = name): string =>
  `apiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\nspec: { clusterIP: None, selector: { app: ${app} } }\n`;

const config = (name: string, files: Readonly<Record<string, string>>): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata:\n${Object.entries(files)
    .map(([file, text]) => `  ${file}: |\n${indented(text, 4)}`)
    .join('')}`;

const together = (...documents: readonly string[]): string => documents.join('---\n');

describe('a StatefulSet', () => {
  test('StatefulSet pods are named by ordinal, and a start script can choose a role by pod name', () => {
    const command =
      'command: [sh, -c]\nargs:\n  - |\n    if [ "$POD" = cache-0 ]; then exec redis-server --port 7000; fi\n    exec redis-server --port 7000 --replicaof cache-0.cache 7000\nenv: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]\n';
    const topology = load(together(set('cache', 3, command), service('cache')));
    expect(
      topology.processes.map((process) => [process.name, process.port, directiveOf(process, 'replicaof')]),
    ).toEqual([
      ['cache-0', 7000, null],
      ['cache-1', 7000, ['cache-0.cache', '7000']],
      ['cache-2', 7000, ['cache-0.cache', '7000']],
    ]);
    expect(of(topology, 'cache-1')).toMatchObject({
      restart: 'always',
      restartDelays: { firstMs: 0 },
      persistentData: false,
      origin: 'a.yaml: pod cache-1',
    });
    expect(topology.machines[1]).toMatchObject({ name: 'cache-1', pod: { set: 'cache', graceMs: 30_000 } });
  });

  test('a StatefulSet keeps its data on a persistent volume claim, but not on an emptyDir', () => {
    const mounted = (volumes: string, spec: string = ''): boolean | undefined =>
      load(set('cache', 1, 'volumeMounts: [{ name: data, mountPath: /data }]\n', volumes, spec)).processes[0]
        ?.persistentData;
    expect(mounted('', 'volumeClaimTemplates: [{ metadata: { name: data } }]\n')).toBe(true);
    expect(mounted('volumes: [{ name: data, persistentVolumeClaim: { claimName: x } }]\n')).toBe(true);
    expect(mounted('volumes: [{ name: data, emptyDir: {} }]\n')).toBe(false);
  });

  test('a StatefulSet reads its configuration and password from objects in other files', () => {
    const container = `args: [/etc/redis/redis.conf, --requirepass, $(PASSWORD)]
env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: cache, key: word } } }]
volumeMounts: [{ name: config, mountPath: /etc/redis }]
`;
    const text = set('cache', 1, container, 'volumes: [{ name: config, configMap: { name: cache } }]\n');
    const secret = 'apiVersion: v1\nkind: Secret\nmetadata: { name: cache }\ndata: { word: b3Blbg== }\n';
    const topology = load(text, config('cache', { 'redis.conf': 'maxmemory 100mb\n' }), secret);
    expect(passwordOf(of(topology, 'cache-0'))).toBe('open');
    expect(directiveOf(of(topology, 'cache-0'), 'maxmemory')).toEqual(['100mb']);
    const without = load(text, config('cache', { 'redis.conf': 'maxmemory 100mb\n' }));
    expect(passwordOf(of(without, 'cache-0'))).toBe('from-a-secret');
    expect(without.warnings).toContain(
      'a.yaml:15: containers.redis.env.PASSWORD: Secret cache is not in these files; assuming that it has a password',
    );
    expect(refusalOf(() => load(text, config('cache', { 'redis.conf': 'maxmemory 100mb\nnonsense 1\n' })))).toMatch(
      /^b\.yaml:7: /,
    );
  });
});

const PREPARE = `cp /config/*.conf /etc/redis/
if [ "$(redis-cli -h watch -p 26379 ping)" != "PONG" ]; then
  FIRST=$(hostname -f | sed -e 's/cache-[0-9]*\\./cache-0./')
  if [ "$(hostname)" != "cache-0" ]; then echo "replicaof $FIRST 6379" >> /etc/redis/redis.conf; fi
else
  echo "replicaof $(redis-cli -h watch -p 26379 sentinel get-master-addr-by-name jobs | head -n 1) 6379" >> /etc/redis/redis.conf
fi
`;
const WATCH = `for node in cache-0.cache cache-1.cache; do
  PRIMARY=$(redis-cli -h $node info replication | grep master_host: | cut -d ":" -f2)
  if [ "$PRIMARY" != "" ]; then break; fi
done
echo "port 26379
sentinel resolve-hostnames yes
sentinel monitor jobs $PRIMARY 6379 2" > /etc/redis/sentinel.conf
`;

describe('init containers', () => {
  const pod = (script: string): string => `initContainers:
  - name: prepare
    image: redis:7.0-alpine
    command: [sh, /config/${script}]
    volumeMounts: [{ name: config, mountPath: /config }, { name: etc, mountPath: /etc/redis }]
volumes: [{ name: etc, emptyDir: {} }, { name: config, configMap: { name: scripts } }]
`;
  const mounts = 'volumeMounts: [{ name: etc, mountPath: /etc/redis }]\n';
  const topology = load(
    together(
      set('watch', 3, `command: [redis-sentinel, /etc/redis/sentinel.conf]\n${mounts}`, pod('watch.sh')),
      service('watch'),
      set('cache', 2, `args: [/etc/redis/redis.conf]\n${mounts}`, pod('prepare.sh')),
      service('cache'),
      config('scripts', { 'redis.conf': 'appendonly yes\n', 'prepare.sh': PREPARE, 'watch.sh': WATCH }),
    ),
  );

  test("the importer evaluates init container scripts to get each pod's initial Redis or Sentinel configuration", () => {
    expect(namesOf(topology)).toEqual(['cache-0', 'cache-1', 'watch-0', 'watch-1', 'watch-2']);
    expect(directiveOf(of(topology, 'cache-0'), 'replicaof')).toBeNull();
    expect(directiveOf(of(topology, 'cache-1'), 'replicaof')).toEqual([
      'cache-0.cache.default.svc.cluster.local',
      '6379',
    ]);
    expect(of(topology, 'watch-0').directives).toContainEqual([
      'sentinel',
      'monitor',
      'jobs',
      'cache-0.cache.default.svc.cluster.local',
      '6379',
      '2',
    ]);
  });

  test('init containers and the files that they read are kept, to run again in replacement pods', () => {
    const [init] = of(topology, 'cache-0').entrypoint?.script?.init ?? [];
    expect(init?.command).toEqual(['sh', '/config/prepare.sh']);
    expect(init?.files).toEqual([
      { path: '/config/prepare.sh', text: PREPARE, isPinned: true },
      { path: '/config/redis.conf', text: 'appendonly yes\n', isPinned: true },
      { path: '/config/watch.sh' },
    ]);
    expect(topology.processes.map(({ entrypoint }) => entrypoint?.ask)).toEqual([null, null, null, null, null]);
    expect(topology.omissions?.filter(({ name }) => name === 'script') ?? []).toEqual([]);
  });
});

describe('Kubernetes settings of pods', () => {
  test('probes, preStop hooks, grace periods and disruption budgets are imported', () => {
    const container = `livenessProbe: { exec: { command: [redis-cli, ping] }, periodSeconds: 5 }
readinessProbe: { exec: { command: [sh, -c, "redis-cli -a x ping | grep PONG"] }, timeoutSeconds: 2 }
startupProbe: { tcpSocket: { port: 6379 } }
lifecycle: { preStop: { exec: { command: [sh, -c, "sleep 15"] } } }
`;
    const budget =
      'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: { name: b }\nspec: { minAvailable: 50%, selector: { matchLabels: { app: cache } } }\n';
    const topology = load(together(set('cache', 1, container, 'terminationGracePeriodSeconds: 60\n'), budget));
    const probe = { delayMs: 0, failures: 3, successes: 1 };
    expect(of(topology, 'cache-0').probes).toEqual({
      startup: { ...probe, everyMs: 10_000, timeoutMs: 1000, asks: [] },
      liveness: {
        ...probe,
        everyMs: 5000,
        timeoutMs: 1000,
        asks: [{ command: ['PING'], wants: expect.arrayContaining(['PONG', 'LOADING']) as unknown }],
      },
      readiness: { ...probe, everyMs: 10_000, timeoutMs: 2000, asks: [{ command: ['PING'], wants: ['PONG'] }] },
    });
    expect(of(topology, 'cache-0').preStop).toEqual({ sleepMs: 15_000 });
    expect(topology.machines[0]?.pod).toEqual({ set: 'cache', graceMs: 60_000, awayMax: 0 });
  });

  const term = (key: string): string =>
    `topologyKey: ${key}, labelSelector: { matchExpressions: [{ key: app, operator: In, values: [cache] }] }`;
  const required = (key: string): string =>
    `affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ ${term(key)} }] } }\n`;
  const cluster = 'args: [--cluster-enabled, "yes"]\n';

  test.each<[string, string, RegExp | null]>([
    ['no anti-affinity', '', /^a\.yaml:10: affinity: nothing keeps the pods of cache apart; assuming one node per pod/],
    [
      'preferred anti-affinity',
      `affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: { ${term('kubernetes.io/hostname')} } }] } }\n`,
      /^a\.yaml:10: affinity\.podAntiAffinity: only prefers/,
    ],
    ['required anti-affinity', required('kubernetes.io/hostname'), null],
    [
      'required anti-affinity that selects other pods',
      required('kubernetes.io/hostname').replace('[cache]', '[web]'),
      /nothing keeps/,
    ],
  ])('the importer warns that pods may share a node unless anti-affinity forbids it: %s', (_what, pod, warning) => {
    const warnings = load(set('cache', 6, cluster, pod)).warnings.filter((one) => one.includes('share'));
    expect(warnings).toEqual(warning === null ? [] : [expect.stringMatching(warning)]);
  });

  test("a Service's DNS names depend on pod readiness unless publishNotReadyAddresses is set", () => {
    const servicesOf = (more: string): readonly string[] => [
      ...(load(together(set('cache', 2, ''), service('cache').replace('{ clusterIP', `{ ${more}clusterIP`)))
        .processes[1]?.services ?? []),
    ];
    expect(servicesOf('')).toEqual(
      expect.arrayContaining(['cache', 'cache-1.cache', 'cache-1.cache.default.svc.cluster.local']),
    );
    expect(servicesOf('publishNotReadyAddresses: true, ')).toEqual([]);
  });

  test('zone anti-affinity spreads pods over zones, and a nodeSelector pins them to one zone', () => {
    expect(
      load(set('cache', 4, cluster, required('topology.kubernetes.io/zone'))).machines.map(({ zone }) => zone),
    ).toEqual(['zone-a', 'zone-b', 'zone-c', 'zone-a']);
    expect(
      load(set('cache', 3, cluster, 'nodeSelector: { topology.kubernetes.io/zone: eu-1b }\n')).machines[2]?.zone,
    ).toBe('eu-1b');
  });
});

test('the Redis containers of a pod share one machine, and other containers are ignored', () => {
  const more = `        - name: sentinel
          image: redis:7.0
          command: [sh, -c, "printf 'sentinel resolve-hostnames yes\\nsentinel monitor jobs cache-0.cache 6379 1\\n' > /tmp/s.conf; exec redis-sentinel /tmp/s.conf"]
        - { name: metrics, image: oliver006/redis_exporter }
`;
  const topology = load(together(`${set('cache', 1, '')}${more}`, service('cache')));
  expect(topology.processes.map(({ name, machine }) => [name, machine])).toEqual([
    ['cache-0', 'cache-0'],
    ['cache-0-sentinel', 'cache-0'],
  ]);
  expect(topology.warnings).toContain('a.yaml:16: containers.metrics: runs oliver006/redis_exporter and is ignored');
});

test("a mirrored redis image is treated as official, and a replica may use its primary's pod IP", () => {
  const container =
    'command: [sh, -c, "[ $HOSTNAME = cache-0 ] && exec redis-server; exec redis-server --replicaof 10.0.0.1 6379"]\n';
  const topology = load(set('cache', 2, container).replace('redis:7.0-alpine', 'registry.shop.example/base/redis:7.2'));
  expect(directiveOf(of(topology, 'cache-1'), 'replicaof')).toEqual(['10.0.0.1', '6379']);
  expect(topology.warnings).toContain(
    'a.yaml:12: containers.redis.image: assumed to be a copy of the official redis image',
  );
});

describe('invalid manifests', () => {
  const follows = (host: string): string =>
    `command: [sh, -c, "[ $HOSTNAME = cache-0 ] && exec redis-server; exec redis-server --replicaof ${host} 6379"]\n`;
  test.each<[string, readonly string[], string]>([
    [
      'a primary addressed by its unqualified pod name',
      [together(set('cache', 2, follows('cache-0')), service('cache'))],
      "a.yaml:13: containers.redis.command: 'cache-0' is a pod, which other pods can only resolve as cache-0.cache",
    ],
    [
      'a primary addressed by a Service with several pods',
      [together(set('cache', 2, follows('cache')), service('cache'))],
      "a.yaml:13: containers.redis.command: 'cache' resolves to any of 2 pods: specify one, such as cache-0.cache",
    ],
    [
      'sentinels without their data nodes',
      [
        set(
          'watch',
          3,
          'command: [sh, -c, "printf \'sentinel monitor jobs %s 6379 2\' $(redis-cli -h cache-0.cache role | sed -n 2p) > /tmp/s.conf; exec redis-sentinel /tmp/s.conf"]\n',
        ),
      ],
      'a.yaml:11: containers.redis: queries cache-0.cache, which is not in these files; pass its file too',
    ],
    [
      'a missing ConfigMap',
      [set('cache', 1, 'envFrom: [{ configMapRef: { name: more } }]\n')],
      'a.yaml:13: containers.redis.envFrom: ConfigMap more is not in these files; pass its file too',
    ],
    [
      'a missing volume',
      [set('cache', 1, 'volumeMounts: [{ name: x, mountPath: /x }]\n')],
      "a.yaml:13: containers.redis.volumeMounts: the pod has no volume named 'x'",
    ],
    [
      'a non-numeric replica count',
      [set('cache', 1, '').replace('replicas: 1', 'replicas: many')],
      "a.yaml:6: spec.replicas: must be an integer from 0 to 100, not 'many'",
    ],
    [
      'no server',
      ['apiVersion: v1\nkind: Service\nmetadata: { name: x }\n'],
      'a.yaml:2: kind: no pod in these files runs Redis or Valkey: nothing to run',
    ],
    [
      'a non-Redis image',
      [set('cache', 1, '').replace('redis:7.0-alpine', 'shop/web')],
      'a.yaml:2: kind: no pod in these files starts a recognised Redis or Valkey server; they run shop/web',
    ],
    [
      'a Secret with invalid Base64',
      [
        set('cache', 1, 'env: [{ name: A, valueFrom: { secretKeyRef: { name: s, key: k } } }]\n'),
        'apiVersion: v1\nkind: Secret\nmetadata: { name: s }\ndata: { k: "%" }\n',
      ],
      'b.yaml:4: data.k: is not valid Base64 text',
    ],
  ])('an invalid manifest is rejected with its line and key: %s', (_what, texts, message) =>
    expect(refusalOf(() => load(...texts))).toBe(message),
  );
});

test('fromBase64 decodes padded or unpadded text, and returns null for invalid Base64 or UTF-8', () => {
  expect(['', 'YQ==', 'YQ', 'YWI=', 'YWJj\n', '7ZWc', '/w==', 'a', '*'].map(fromBase64)).toEqual([
    '',
    'a',
    'a',
    'ab',
    'abc',
    '한',
    null,
    null,
    null,
  ]);
});
