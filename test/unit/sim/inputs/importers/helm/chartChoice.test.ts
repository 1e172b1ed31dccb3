/** Tests which Helm chart and version an import selects, which assumptions it reports, and which values it rejects. */
import { describe, expect, test } from 'vitest';
import { editFiles } from '../../../../../../sim/inputs/importers/fix/editFiles.ts';
import type { Fix } from '../../../../../../sim/inputs/importers/fix/fix.ts';
import { chartChoiceOf } from '../../../../../../sim/inputs/importers/helm/chartNaming.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { linesOf, loadTexts, processNamed, withoutOrigins } from '../../../../../support/deploymentTexts.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const load = (text: string, chart?: string): Topology =>
  loadTexts({ 'v.yaml': text }, {}, chart === undefined ? {} : { chart });
const named = ({ chart, chartVersion, chartAssumed }: Topology): string => `${chart} ${chartVersion} ${chartAssumed}`;
const release = (
  chart: string,
  version: string,
  repository: string,
  values: string = '{}',
): string => `apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata: { name: ${chart} }
spec: { chart: ${chart}, version: "${version}", repo: "${repository}", valuesContent: '${values}' }
`;

const AMBIGUOUS = 'architecture: replication\nsentinel: { enabled: true }\npersistence: { enabled: false }\n';
const VALKEY =
  'replica: { enabled: true, replicas: 2 }\npersistence: { enabled: true, size: 1Gi }\nsentinel: { enabled: true, replicas: 5, password: s, downAfterMilliseconds: 3000 }\n';

test.each([
  ['replica: { replicaCount: 2 }', 'bitnami/redis 23.1.1 version'],
  [AMBIGUOUS, 'bitnami/redis 23.1.1 chart'],
  ['master: {}\nsentinel: { enabled: true }', 'bitnami/redis 23.1.1 chart'],
  ['cluster: { slaveCount: 2 }', 'bitnami/redis 13 13 version'],
  ['architecture: replication\nreplicaCount: 3', 'cloudpirates/redis 0.34.18 chart'],
  ['redis: { architecture: cluster, clusterReplicaCount: 0 }', 'cloudpirates/redis 0.34.18 version'],
  ['config: { maxMemory: 1gb }', 'cloudpirates/valkey 0.25.5 version'],
  ['dataStorage: { enabled: true }', 'valkey/valkey 0.11.0 version'],
  [VALKEY, 'valkey/valkey 1.0 chart'],
  [release('redis', '0.20.1', 'oci://ghcr.io/cloudpirates-io/helm-charts'), 'cloudpirates/redis 0.20.1 undefined'],
  [release('valkey', '1.0.2', 'https://valkey.io/valkey-helm'), 'valkey/valkey 1.0.2 undefined'],
  [release('redis', '20.1.0', 'https://mirror.example'), 'bitnami/redis 20.1.0 chart'],
])('the Helm chart and version of the input %j are detected or assumed as: %s', (text, expected) =>
  expect(named(load(text))).toBe(expected),
);

test.each([
  ['redis', '18.6.3', 'redis-7.2'],
  ['redis', '16.x', 'redis-6.2'],
  ['redis', '^20.1.0', 'redis-7.4'],
  ['redis', '>=18.0.0 <20.0.0', 'redis-7.2'],
  ['redis', '>=18.0.0', 'redis-8.8'],
  ['redis-cluster', '~11.0', 'redis-7.4'],
  ['redis-ha', '4.26.6', 'redis-7.2'],
  ['valkey', '2.4.0', 'valkey-8'],
])('the chart %s at version %s installs %s', (chart, version, expected) => {
  expect(load(release(chart, version, 'bitnami')).processes[0]?.version).toBe(expected);
});

test("an image tag overrides the chart version's default, and older charts set no memory limit", () => {
  const older = load(release('redis', '18.6.3', 'bitnami', 'image: { tag: 7.4.1 }')).processes[0];
  expect([older?.version, older?.memoryBytesMax]).toEqual(['redis-7.4', undefined]);
  expect(load(release('redis', '19.0.0', 'bitnami')).processes[0]?.memoryBytesMax).toBe(192 * 2 ** 20);
});

test("Bitnami's valkey chart names the monitored primary myprimary", () => {
  expect(linesOf(load('sentinel: { enabled: true }', 'bitnami/valkey'), 'valkey-node-0-sentinel')).toContain(
    'sentinel parallel-syncs myprimary 1',
  );
});

describe('--chart', () => {
  test('for values that fit two Helm charts, a note suggests --chart, which overrides the guessed chart', () => {
    expect(load(AMBIGUOUS).notes?.at(-1)).toMatch(/ignores persistence, .* pass --chart cloudpirates\/redis$/);
    const topology = load(AMBIGUOUS, 'cloudpirates/redis');
    expect(named(topology)).toBe('cloudpirates/redis 0.34.18 version');
    expect(linesOf(topology, 'redis-0-sentinel')).toContain('sentinel down-after-milliseconds mymaster 1500');
    expect(linesOf(topology, 'redis-0')).toContain('save ');
    expect(processNamed(topology, 'redis-0').persistentData).toBe(false);
  });

  test('--chart applies to a subchart and to a release, and accepts a version', () => {
    expect(
      named(load('web: { replicaCount: 2 }\nredis: { architecture: replication }', 'cloudpirates/redis@0.16.0')),
    ).toBe('cloudpirates/redis 0.16.0 undefined');
    expect(named(load(release('redis', '0.20.1', 'mirror'), 'cloudpirates/redis'))).toBe(
      'cloudpirates/redis 0.20.1 undefined',
    );
  });

  test.each([
    ['{}', 'bitnami/rediss', /^--chart: no chart named 'bitnami\/rediss'.*bitnami\/redis/],
    ['{}', 'bitnami/redis@new', /^--chart: 'new' is not a version/],
    ['services: { a: { image: redis } }', 'bitnami/redis', /^--chart: v\.yaml has no Helm values$/],
  ])('importing %s with --chart %s is rejected', (text, chart, message) =>
    expect(refusalOf(() => load(text, chart))).toMatch(message),
  );
});

test.each([
  'mode: sentinel\nauth: { enabled: true }',
  'replicaCount: 3\nsentinel: { enabled: true }',
  'image: { repository: redis }\ncontroller: { kind: Deployment }',
  'auth: {}\nstorage: {}\nbackup: {}\nworkload: {}',
  'haMode: { enabled: true }',
])('the unsupported values %j are rejected with a hint to use helm template', (text) => {
  expect(refusalOf(() => load(text))).toMatch(
    /^v\.yaml:\d: .* helm template RELEASE CHART -f v\.yaml \| npx --no -- faultline check -$/,
  );
});

test("the Valkey project's chart 1.0 has separate sentinel pods, and its replicas include the primary", () => {
  const topology = load(VALKEY);
  expect(topology.machines.map(({ pod }) => pod?.set)).toEqual([
    'valkey',
    'valkey',
    ...Array.from({ length: 5 }, () => 'valkey-sentinel'),
  ]);
  expect(linesOf(topology, 'valkey-sentinel-4')).toEqual(
    expect.arrayContaining(['requirepass s', 'sentinel down-after-milliseconds mymaster 3000']),
  );
  expect(topology.warnings).toEqual([]);
  expect(load(VALKEY.replace('replicas: 2', 'replicas: 1')).warnings).toEqual([
    expect.stringContaining('rejects fewer than 2'),
  ]);
});

test.each<[string, string, Fix, string, string]>([
  [AMBIGUOUS, 'cloudpirates/redis', { kind: 'appendOnly' }, 'redis-1', 'appendonly yes'],
  [AMBIGUOUS, 'cloudpirates/valkey', { kind: 'appendOnly' }, 'valkey-1', 'appendonly yes'],
  ['{}', 'cloudpirates/redis', { kind: 'replicas', count: 2 }, 'redis-2', 'port 6379'],
  [VALKEY, 'valkey/valkey', { kind: 'appendOnly' }, 'valkey-1', 'appendonly yes'],
  [VALKEY, 'valkey/valkey', { kind: 'replicas', count: 2 }, 'valkey-2', 'port 6379'],
])('a fix of the values %j uses the keys of the chart %s: %j', (text, chart, fix, process, line) => {
  const [edited] = editFiles([{ file: 'v.yaml', text }], fix, chartChoiceOf(load(text, chart))) ?? [];
  const topology = load(edited?.text ?? '', chart);
  expect(linesOf(topology, process)).toContain(line);
  expect(topology.warnings.filter((warning) => warning.includes('ignored'))).toEqual([]);
});

describe('rendered manifests compared with values', () => {
  const object = (chart: string, kind: string, name: string, rest: object): string =>
    `---\napiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name}, labels: { helm.sh/chart: ${chart} } }\n${Object.entries(
      rest,
    )
      .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
      .join('')}`;
  const set = (replicas: number, pod: object, more: object = {}): object => ({
    spec: { replicas, template: { spec: pod }, ...more },
  });
  const OFF = 'startupProbe: { enabled: false }, livenessProbe: { enabled: false }, readinessProbe: { enabled: false }';
  const WATCH =
    'sentinel monitor shop ${HOST} 6379 ${AGREE}\nsentinel down-after-milliseconds shop 700\nsentinel failover-timeout shop 9000\nsentinel parallel-syncs shop 1\nAGREE="3"\n';
  const SETTINGS = `enabled: true, quorum: 3, downAfterMilliseconds: 700, failoverTimeout: 9000, ${OFF}`;

  test("rendered manifests of CloudPirates' redis chart give the same deployment as its values", () => {
    const chart = 'redis-0.34.18';
    const pod = {
      initContainers: [
        { name: 'redis-init', command: ['echo "replicaof $FOUND"\ncat << \'EOF\'\nappendonly yes\nEOF\n'] },
      ],
      containers: [
        {
          name: 'redis',
          image: 'redis:8.8',
          command: ['CONFIG_FILE="/c"\nexec redis-server "$CONFIG_FILE" --maxclients 50'],
        },
        { name: 'sentinel', command: [WATCH] },
      ],
      volumes: [{ name: 'config', configMap: { name: 'mine' } }],
    };
    const rendered = object(chart, 'StatefulSet', 'redis', set(4, pod));
    const values = `{ architecture: replication, replicaCount: 4, image: { tag: "8.8" }, auth: { enabled: false }, persistence: { enabled: false }, ${OFF},
      config: { content: maxmemory 1gb }, extraConfig: appendonly yes, extraFlags: [--maxclients 50],
      sentinel: { ${SETTINGS}, masterName: shop, config: { announceHostnames: false }, preStop: { enabled: false } } }`;
    const conf = object(chart, 'ConfigMap', 'mine', { data: { 'redis.conf': 'maxmemory 1gb\nport 6379\nsave ""\n' } });
    expect(withoutOrigins(load(rendered + conf))).toEqual(withoutOrigins(load(values)));
    expect(refusalOf(() => load(rendered))).toMatch(/ConfigMap mine is not in these files/);
  });

  test("rendered manifests of the Valkey project's chart with Sentinel match its values", () => {
    const chart = 'valkey-1.0.0';
    const pod = { containers: [{ name: 'valkey', image: 'valkey/valkey:9.1' }] };
    const rendered = (script: string): string =>
      [
        object(chart, 'StatefulSet', 'valkey', set(2, pod, { minReadySeconds: 15, volumeClaimTemplates: [{}] })),
        object(chart, 'StatefulSet', 'valkey-sentinel', set(5, pod)),
        object(chart, 'ConfigMap', 'valkey-init-scripts', { data: { 'init.sh': 'echo "min-replicas-to-write 1"' } }),
        object(chart, 'ConfigMap', 'valkey-sentinel-scripts', { data: { 'start.sh': script } }),
        object(chart, 'Secret', 'valkey-auth', { stringData: { 'sentinel-password': 's' } }),
      ].join('');
    const values = `{ replica: { enabled: true, replicas: 2, minReplicasToWrite: 1 }, ${OFF},
      sentinel: { ${SETTINGS}, masterSet: shop, replicas: 5, password: s, preStopFailover: false } }`;
    expect(withoutOrigins(load(rendered(WATCH)))).toEqual(withoutOrigins(load(values)));
    expect(refusalOf(() => load(rendered('true')))).toMatch(/do not show sentinel\.masterSet; pass the chart's values/);
  });
});

describe("an application's values with the key services", () => {
  const REDIS = { enabled: true, architecture: 'standalone', master: { persistence: { enabled: true } } };
  const values = (more: object, choice = {}) =>
    loadTexts(
      { 'v.yaml': JSON.stringify({ image: { repository: 'example/helpdesk' }, redis: REDIS, ...more }) },
      {},
      choice,
    );

  test.each([
    { name: 'helpdesk', port: 8080 },
    [{ name: 'web' }],
    { web: { port: 80 } },
    { web: { image: 'example/web' } },
    { replica: { port: 80 }, sentinel: { port: 81 } },
    null,
  ])('%j does not change the subchart', (services) => {
    expect(values({ services })).toEqual(values({}));
    expect(values({ services }, { chart: 'bitnami/redis' })).toEqual(values({}, { chart: 'bitnami/redis' }));
  });

  test('without a subchart, the error names --chart', () =>
    expect(() => values({ redis: undefined, services: { name: 'helpdesk' } })).toThrow('--chart'));

  test('a Compose service without its indentation is not a subchart', () =>
    expect(() => loadTexts({ 'c.yaml': 'services:\n  web: { image: shop }\nredis: { image: redis }\n' })).toThrow(
      'c.yaml:3: redis: Docker Compose does not accept this key; check its indentation',
    ));
});
