/** A kustomization stands for its resources, and for what it makes of files. */
import { expect, test } from 'vitest';
import { ScenarioError } from '../../../../../engine/core/errors.ts';
import { importDeployment } from '../../../../../sim/importers/deployment/importDeployment.ts';
import { type Topology, directiveOf, passwordOf } from '../../../../../sim/topology/topology.ts';
import { refusalOf } from '../../topology/refusalOf.ts';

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

test('resources of resources, with the files beside them', () => {
  const topology = load(TOP);
  const [process] = topology.processes;
  expect(process?.name).toBe('cache-0');
  expect(process === undefined ? null : [directiveOf(process, 'maxmemory'), passwordOf(process)]).toEqual([
    ['100mb'],
    'open',
  ]);
  expect(topology.warnings).toEqual([]);
  expect(load(`${TOP}patches: []\n`).warnings).toEqual([
    "prod/kustomization.yaml:3: patches: is not applied; to include it, pass the output of 'kubectl kustomize'",
  ]);
});

test('what is wrong in them is told at its place', () => {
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
