/**
 * Tests Helm releases in Flux, Argo CD and K3s manifests: the named chart is imported with the release's effective
 * values.
 */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { editFiles } from '../../../../../../sim/inputs/importers/fix/editFiles.ts';
import { type Topology, directiveOf } from '../../../../../../sim/model/topology/topology.ts';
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

const REPOSITORY = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: { name: charts }
spec: { url: "oci://registry-1.docker.io/bitnamicharts" }
`;

const flux = (chart: string, values: string, more: string = ''): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: shop }
spec:
  chart:
    spec: { chart: ${chart}, version: "*", sourceRef: { kind: HelmRepository, name: charts } }
${more}  values:
${values.replace(/^(?=.)/gm, '    ')}`;

const argo = (source: string, helm: string): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: shop }
spec:
  source:
    repoURL: https://charts.example
    ${source}
    targetRevision: 20.1.0
    helm:
${helm.replace(/^(?=.)/gm, '      ')}`;

const monitored = ({ processes }: Topology): readonly string[] | undefined => {
  const [sentinel] = processes.filter(({ kind }) => kind === 'sentinel');
  return sentinel?.directives.find(([, word]) => word === 'monitor')?.slice(2);
};

describe('Flux', () => {
  test('a Flux HelmRelease among other documents is imported with its chart and values', () => {
    const topology = load(
      `${REPOSITORY}---\n${flux('redis', 'auth: { enabled: false }\nsentinel: { enabled: true, quorum: 3 }\nreplica: { replicaCount: 5 }\n')}---\n`,
    );
    expect(topology.processes.map(({ name }) => name).slice(0, 2)).toEqual([
      'shop-redis-node-0',
      'shop-redis-node-0-sentinel',
    ]);
    expect(topology.processes).toHaveLength(10);
    expect(monitored(topology)).toEqual([
      'mymaster',
      'shop-redis-node-0.shop-redis-headless.default.svc.cluster.local',
      '6379',
      '3',
    ]);
    expect(topology.warnings).toEqual([]);
  });

  test.each<[string, string, number]>([
    ['redis-cluster', 'shop-redis-cluster-0', 6],
    ['valkey', 'shop-valkey-primary-0', 4],
    ['redis-ha', 'shop-redis-ha-server-0', 6],
  ])("a Flux HelmRelease of %s without values gets the chart's defaults", (chart, first, count) => {
    const { processes } = load(flux(chart, ''), REPOSITORY);
    expect([processes[0]?.name, processes.length]).toEqual([first, count]);
  });

  test('the inline values of a HelmRelease override those from valuesFrom', () => {
    const from =
      '  valuesFrom: [{ kind: ConfigMap, name: common }, { kind: Secret, name: secret, valuesKey: password, targetPath: auth.password }]\n';
    const others = `apiVersion: v1
kind: ConfigMap
metadata: { name: common }
data:
  values.yaml: |
    architecture: standalone
    master: { containerPorts: { redis: 7000 } }
---
apiVersion: v1
kind: Secret
metadata: { name: secret }
stringData: { password: open }
`;
    const topology = load(flux('redis', 'architecture: replication\nreplica: { replicaCount: 1 }\n', from), others);
    expect(topology.processes.map(({ name, port }) => [name, port])).toEqual([
      ['shop-redis-master-0', 7000],
      ['shop-redis-replicas-0', 6379],
    ]);
    expect(directiveOf(topology.processes[0] as Topology['processes'][0], 'requirepass')).toEqual(['open']);
    expect(load(flux('redis', '', from)).warnings).toContain(
      'a.yaml:7: spec.valuesFrom: ConfigMap common is not in these files, so its values are missing; pass its file too',
    );
  });

  test('a release with a Redis subchart is imported, and a release without one is ignored', () => {
    const topology = load(
      flux('shop', 'replicaCount: 3\nredis:\n  enabled: true\n  architecture: standalone\n'),
      flux('podinfo', 'replicaCount: 2\n'),
    );
    expect(topology.processes.map(({ name }) => name)).toEqual(['shop-redis-master-0']);
    expect(topology.warnings).toContain('b.yaml:6: spec.chart.spec.chart: installs podinfo and is ignored');
  });
});

describe('Argo CD', () => {
  test('valuesObject in an Argo CD Application replaces the values string, with a warning', () => {
    const topology = load(
      argo('chart: redis-ha', 'values: "replicas: 5"\nvaluesObject: { sentinel: { quorum: 3 } }\n'),
    );
    expect([topology.processes.length, monitored(topology)?.at(-1)]).toEqual([6, '3']);
    expect(topology.warnings).toContain('a.yaml:10: values: is not used: valuesObject overrides it');
  });

  test('an Argo CD values string is read, and parameters override it', () => {
    const helm =
      'releaseName: cache\nvalues: |\n  replicas: 5\n  persistentVolume: { enabled: true }\n  sentinel: { quorum: 3 }\nparameters:\n  - { name: persistentVolume.enabled, value: "false" }\n';
    const topology = load(argo('chart: redis-ha', helm));
    expect(topology.processes).toHaveLength(10);
    expect(topology.processes[0]).toMatchObject({ name: 'cache-redis-ha-server-0', persistentData: false });
    expect(monitored(topology)?.at(-1)).toBe('3');
  });

  test("a release of Bitnami's chart before version 14 uses the older value keys", () => {
    const text = argo('chart: redis', 'values: |\n  usePassword: false\n').replace('20.1.0', '12.7.0');
    expect(load(text).processes.map(({ name }) => name)).toEqual([
      'shop-redis-master-0',
      'shop-redis-slave-0',
      'shop-redis-slave-1',
    ]);
  });

  test('Argo CD valueFiles that cannot be found give a warning', () => {
    expect(
      load(argo('chart: redis', 'valueFiles: [prod.yaml]\nvalues: "architecture: standalone"\n')).warnings,
    ).toContain('a.yaml:10: valueFiles: the values in prod.yaml are missing: only the values in this file are read');
  });
});

test('a K3s HelmChart is imported with the values in its set field', () => {
  const topology = load(`apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata: { name: redis }
spec:
  chart: bitnami/redis
  set: { architecture: standalone, "master.containerPorts.redis": 7001 }
`);
  expect(topology.processes.map(({ name, port }) => [name, port])).toEqual([['redis-master-0', 7001]]);
});

describe('invalid releases', () => {
  test.each<[string, readonly string[], string]>([
    [
      'a wrong value',
      [flux('redis', 'replica:\n  replicaCount: many\n')],
      "a.yaml:9: replica.replicaCount: must be an integer from 0 to 100, not 'many'",
    ],
    [
      'an invalid value in an embedded YAML string',
      [argo('chart: redis', 'values: |\n  # ours\n  architecture: other\n')],
      "a.yaml:12: architecture: 'other' is neither standalone nor replication",
    ],
    [
      'two supported releases',
      [flux('redis', ''), flux('valkey', '')],
      'b.yaml:6: spec.chart.spec.chart: is one of several deployments (shop is another); pass one at a time',
    ],
    [
      'no Redis release',
      [flux('podinfo', 'replicaCount: 2\n')],
      'a.yaml:6: spec.chart.spec.chart: installs podinfo, but no supported Redis chart; save its values as release-values.yaml, and check its manifests instead: helm template shop CHART -f release-values.yaml | npx --no -- faultline check -',
    ],
    [
      'a chart from an unsupported publisher',
      [flux('redis', ''), REPOSITORY.replace('registry-1.docker.io/bitnamicharts', 'ghcr.io/groundhog2k/charts')],
      "a.yaml:6: spec.chart.spec.chart: is the redis chart from groundhog2k, whose values are not supported; check its manifests instead: helm template shop oci://ghcr.io/groundhog2k/charts/redis --version '*' | npx --no -- faultline check -",
    ],
    [
      'a KeyDB chart',
      [flux('keydb', '')],
      'a.yaml:6: spec.chart.spec.chart: keydb is not Redis and would behave differently',
    ],
    [
      'a missing values file',
      [argo('chart: redis', 'valueFiles: [$values/prod.yaml]\n')],
      'a.yaml:10: valueFiles: the values are in $values/prod.yaml, which was not found; pass that file too',
    ],
    [
      'an unrendered chart template',
      ['apiVersion: v1\nkind: Service\nmetadata:\n  {{- include "labels" . | nindent 2 }}\n'],
      "a.yaml:4: file: is a chart template; pass the chart's values, or check its manifests instead: helm template RELEASE CHART -f VALUES | npx --no -- faultline check -",
    ],
    ['values that are not a map', [flux('redis', '- 1\n')], 'a.yaml:7: values: must be a map of values'],
  ])('an invalid Helm release is rejected with its line and key: %s', (_what, texts, message) =>
    expect(refusalOf(() => load(...texts))).toBe(message),
  );
});

test("a fix edits a release's values in place, whether they are a map or a string", () => {
  const text = `${REPOSITORY}---\n${flux('redis', 'sentinel:\n  enabled: true # always\n\n  quorum: 1\n')}---\n# end\n`;
  expect(editFiles([{ file: 'a.yaml', text }], { kind: 'quorum', quorum: 2 })).toEqual([
    { file: 'a.yaml', text: text.replace('quorum: 1', 'quorum: 2') },
  ]);
  const inText = argo('chart: redis', 'values: |\n  sentinel: { enabled: true }\n');
  expect(editFiles([{ file: 'a.yaml', text: inText }], { kind: 'quorum', quorum: 2 })?.[0]?.text).toBe(
    inText.replace('enabled: true', 'enabled: true, quorum: 2'),
  );
  expect(
    editFiles([{ file: 'a.yaml', text: argo('chart: redis', 'valuesObject: { architecture: standalone }\n') }], {
      kind: 'quorum',
      quorum: 2,
    })?.[0]?.text,
  ).toContain('valuesObject: { architecture: standalone, sentinel: { quorum: 2 } }\n');
});
