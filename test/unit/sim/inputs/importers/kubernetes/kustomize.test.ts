/** Tests that a kustomization is imported as its resources, plus the ConfigMaps and Secrets that it generates. */
import { expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { type Topology, directiveOf, passwordOf } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const SET = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache }
spec:
  template:
    spec:
      containers:
        - name: redis
          image: redis:7.0
          args: [/etc/redis/redis.conf, --requirepass, $(WORD)]
          envFrom: [{ secretRef: { name: word } }]
          volumeMounts: [{ name: config, mountPath: /etc/redis }, { name: data, mountPath: /data }]
      volumes: [{ name: data, emptyDir: {} }, { name: config, configMap: { name: config } }]
`;
const TOP = 'resources: [../base]\nsecretGenerator: [{ name: word, literals: [WORD=open] }]\n';
const FILES: Readonly<Record<string, string>> = {
  'base/kustomization.yaml':
    'resources:\n  - set.yaml\nconfigMapGenerator:\n  - name: config\n    files: [redis.conf=conf/own.conf]\n',
  'base/set.yaml': SET,
  'base/conf/own.conf': '# ours\nmaxmemory 100mb\n',
};

const load = (text: string, files: Readonly<Record<string, string>> = FILES): Topology =>
  importDeployment([{ file: 'prod/kustomization.yaml', text }], (file) => {
    const found = files[file];
    if (found === undefined) throw new ScenarioError(`${file}: file not found`);
    return found;
  });

test('a kustomization imports nested bases and their generated ConfigMaps and Secrets', () => {
  const topology = load(TOP);
  const [process] = topology.processes;
  expect(process?.name).toBe('cache-0');
  expect(process === undefined ? null : [directiveOf(process, 'maxmemory'), passwordOf(process)]).toEqual([
    ['100mb'],
    'open',
  ]);
  expect(topology.warnings).toEqual([]);
});

test("an error in a kustomization's resources is reported with its file and line", () => {
  expect(refusalOf(() => load(TOP, { ...FILES, 'base/conf/own.conf': '# ours\nmaxmemory lots\n' }))).toMatch(
    /^base\/conf\/own\.conf:2: /,
  );
  expect(refusalOf(() => load('resources:\n  - none.yaml\n'))).toBe(
    "prod/kustomization.yaml:2: resources: 'none.yaml' not found",
  );
  expect(refusalOf(() => load(TOP.replace('../base', '.')))).toMatch(
    /^prod\/kustomization\.yaml:1: resources: '\.' not found$/,
  );
});

const WEB = SET.replace('StatefulSet', 'Deployment')
  .replace('name: cache', 'name: web')
  .replace(/ {8}- name: redis[^]*/, '        - { name: web, image: shop/web }\n');
const WITH_WEB = {
  ...FILES,
  'prod/web.yaml': WEB,
  'prod/more.yaml': 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: cache }\nspec: { replicas: 2 }\n',
  'prod/part/kustomization.yaml': 'kind: Component\npatches: [{ path: ../more.yaml }]\n',
};
const both = (change: string): Topology => load(`${TOP.replace('../base', '../base, web.yaml')}${change}\n`, WITH_WEB);

test.each([
  ['patches: [{ target: { kind: StatefulSet }, patch: "[]" }]', 'StatefulSet cache'],
  ['patches: [{ target: { name: "ca.*" }, patch: "[]" }]', 'StatefulSet cache'],
  ['patches: [{ target: { labelSelector: tier=data }, patch: "[]" }]', 'StatefulSet cache'],
  ['patches: [{ patch: "{ kind: ConfigMap, metadata: { name: config } }" }]', 'ConfigMap config'],
  ['patchesStrategicMerge: [more.yaml]', 'StatefulSet cache'],
  ['patchesJson6902: [{ target: { kind: Secret, name: word }, path: none.yaml }]', 'Secret word'],
  ['replacements: [{ targets: [{ select: { name: cache } }] }]', 'StatefulSet cache'],
  ['components: [part]', 'StatefulSet cache'],
  ['namePrefix: prod-', 'StatefulSet cache'],
])('a kustomization with %s is rejected with a hint to use kubectl kustomize', (change, what) => {
  expect(refusalOf(() => both(change))).toContain(
    `is not applied, but affects ${what}; check the result instead: kubectl kustomize prod | npx --no -- faultline check -`,
  );
});

test('the hint for a kustomization with a Redis chart includes --enable-helm', () => {
  expect(refusalOf(() => both('helmCharts: [{ name: redis }]'))).toContain('kubectl kustomize --enable-helm prod |');
});

test('a Kustomize patch of an unknown object is reported as not modelled; a patch of a web app only warns', () => {
  const other = both('patches: [{ target: { name: web }, patch: "[]" }]');
  expect([other.warnings[0], other.omissions]).toEqual([
    'prod/kustomization.yaml:3: patches: is not applied; it affects only Deployment web',
    undefined,
  ]);
  expect(both('patches: [{ target: { name: remote }, patch: "[]" }]').omissions?.map(({ name }) => name)).toEqual([
    'patch',
  ]);
});

test('the images and replicas overrides of a kustomization are applied', () => {
  const { processes } = both('images: [{ name: redis, newTag: "7.4" }]\nreplicas: [{ name: cache, count: 2 }]');
  expect(processes.map(({ name, version }) => `${name} ${version}`)).toEqual([
    'cache-0 redis-7.4',
    'cache-1 redis-7.4',
  ]);
});
