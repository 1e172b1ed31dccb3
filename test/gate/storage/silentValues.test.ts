/**
 * A value that affects real behaviour must be either modelled or reported as not modelled (an omission). A harmless
 * value of the same key must not be reported.
 */
import { describe, expect, test } from 'vitest';
import { load, opstree, run, step } from '../../support/sim/operatorRuns.ts';
import { type ManifestOptions, manifestsOf } from './manifests.ts';

const omissionsOf = (text: string): readonly string[] => (load(text).omissions ?? []).map(({ name }) => name);

const CLUSTER: ManifestOptions = { replicas: 3, options: '--cluster-enabled yes' };
const claim = (claimName: string): object => ({ persistentVolumeClaim: { claimName } });

describe('a primary and its replica', () => {
  const nfs = (path: string): object => ({ nfs: { server: 'files', path } });
  /**
   * Volumes with the same `directory` label refer to the same real directory. It is null for a pod's private volume.
   */
  const volumes = [
    { volume: claim('one'), subPath: '', directory: 'a' },
    { volume: claim('one'), subPath: 'part', directory: 'b' },
    { volume: claim('two'), subPath: '', directory: 'c' },
    { volume: nfs('/x'), subPath: 'part', directory: 'd' },
    { volume: nfs('/x/part/'), subPath: '', directory: 'd' },
    { volume: 'claim', subPath: '', directory: null },
    { volume: 'emptyDir', subPath: '', directory: null },
  ] as const;
  const on = ({ volume, subPath }: (typeof volumes)[number], options = ''): string =>
    manifestsOf({
      options,
      places: { '/data': volume },
      container: { volumeMounts: [{ name: 'data', mountPath: '/data', subPath }] },
    });

  test('storage is reported as not modelled exactly when two servers share a data directory', () => {
    for (const one of volumes)
      for (const other of volumes) {
        const replica = on(other, '--replicaof FIRST 6379').replaceAll('store', 'copy').replace('FIRST', 'store');
        const text = `${on(one)}---\n${replica}`;
        expect(omissionsOf(text), text).toEqual(
          one.directory !== null && one.directory === other.directory ? ['storage'] : [],
        );
      }
  });
});

const data = (volume: object, more: ManifestOptions = {}): string =>
  manifestsOf({ ...more, places: { '/data': volume } });
const probed = (port: string | number, containerPort = 6379, kind = 'livenessProbe'): string =>
  manifestsOf({ container: { ports: [{ name: 'redis', containerPort }], [kind]: { tcpSocket: { port } } } });
const marked = (kind: string, key: string, value: string): string =>
  manifestsOf({ metadata: { [kind]: { app: 'store', [key]: value } } });
const ISTIO = 'sidecar.istio.io/inject';
const MESHED =
  '---\napiVersion: v1\nkind: Namespace\nmetadata: { name: default, labels: { istio-injection: enabled } }\n';
const chart = (values: string): string => `architecture: replication\nauth: { enabled: false }\n${values}\n`;
const claimed = (section: string, name: string, more = ''): string =>
  `${section}: { persistence: { existingClaim: ${name} }, ${more} }\n`;
const bound = (path: string): string => `services: { a: { image: 'redis:7.4', volumes: ['${path}:/data'] } }`;
const custom = (port: string): string => chart(`master: { customLivenessProbe: { tcpSocket: { port: ${port} } } }`);

test.each([
  ['a volume claim shared by all pods of a cluster', 'storage', data(claim('one'), CLUSTER), data(claim('one'))],
  [
    "a volume claim shared by a chart's replicas",
    'storage',
    chart(claimed('replica', 'x')),
    chart(claimed('master', 'x')),
  ],
  [
    "a volume claim shared by a chart's primary and replica",
    'storage',
    ...['x', 'y'].map((name) => chart(claimed('master', 'x') + claimed('replica', name, 'replicaCount: 1'))),
  ],
  [
    'a volume claim shared by pods with sentinels',
    'storage',
    ...['replica', 'master'].map((section) => chart(`${claimed(section, 'x')}sentinel: { enabled: true }`)),
  ],
  [
    'a read-only volume claim',
    'setting',
    ...[true, false].map((readOnly) => data({ persistentVolumeClaim: { claimName: 'x', readOnly } })),
  ],
  [
    'an inline CSI volume',
    'storage',
    data({ csi: { driver: 'x' } }),
    manifestsOf({ places: { '/keys': { csi: { driver: 'x' } } } }),
  ],
  ['a liveness probe on a non-Redis port', 'setting', probed(6380), probed(6379)],
  ['a liveness probe on a named non-Redis port', 'setting', probed('redis', 6380), probed('redis')],
  [
    'a readiness probe on an undefined port name',
    'setting',
    probed('other', 6379, 'readinessProbe'),
    probed('redis', 6379, 'readinessProbe'),
  ],
  ["a chart's probe on a non-Redis port", 'setting', custom('6380'), custom('redis')],
  [
    'Istio injection by pod annotation',
    'proxy',
    marked('annotations', ISTIO, 'true'),
    marked('annotations', ISTIO, 'false'),
  ],
  ['Istio injection by pod label', 'proxy', marked('labels', ISTIO, 'true'), marked('labels', 'inject', 'true')],
  ['Istio injection by namespace label', 'proxy', manifestsOf({}) + MESHED, marked('labels', ISTIO, 'false') + MESHED],
  [
    'Linkerd in a chart',
    'proxy',
    ...['enabled', 'disabled'].map((value) => chart(`master: { podAnnotations: { linkerd.io/inject: ${value} } }`)),
  ],
  ["a mount from the host's /dev/shm", 'storage', bound('/dev/shm/redis'), bound('/srv/dev/shm')],
  ["a mount from the host's /var/run", 'storage', bound('/var/run/redis'), bound('/run/media/disk')],
])('%s is reported as not modelled (%s), unlike its harmless variant', (_, name, harmful = '', harmless = '') => {
  expect(omissionsOf(harmful)).toEqual([name]);
  expect(omissionsOf(harmless)).toEqual([]);
});

describe('podManagementPolicy', () => {
  const cases = [undefined, 'Parallel'].flatMap((policy) =>
    [0, 1, 2].flatMap((down) => [0, 1, 2].filter((one) => one !== down).map((deleted) => ({ policy, down, deleted }))),
  );

  test.each(cases)(
    'with the policy $policy, deleted pod $deleted waits for unready pod $down only if order requires it',
    ({ policy, down, deleted }) => {
      const text = manifestsOf({ ...CLUSTER, places: { '/data': 'claim' }, spec: { podManagementPolicy: policy } });
      const plan = [
        step(8, 'stop', `store-${down}`),
        step(10, 'deletePod', `store-${deleted}`),
        step(20, 'start', `store-${down}`),
      ];
      const { states = [] } = run(text, plan, 30).nodeHistories?.[deleted] ?? {};
      const dueMs = policy === undefined && down < deleted ? 22_000 : 12_000;
      expect(Math.abs((states.at(-1)?.fromMs ?? 0) - dueMs)).toBeLessThan(1500);
      expect(omissionsOf(text)).toEqual([]);
    },
  );

  test.each([
    [chart(''), true],
    [chart('replica: { podManagementPolicy: Parallel }'), undefined],
    [chart('replica: { kind: Deployment }'), undefined],
    ['cluster: { nodes: 6, replicas: 1 }\nusePassword: false', undefined],
    [opstree('RedisReplication', 'a', 'clusterSize: 2'), true],
  ])('podManagementPolicy is derived correctly from %j', (text, isOrdered) => {
    expect(load(text).machines.findLast(({ name }) => name.endsWith('-1'))?.pod?.isOrdered).toBe(isOrdered);
  });
});
