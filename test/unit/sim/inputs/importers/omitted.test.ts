/** Tests what the importers report as not modelled, and which containers get no explicit placement. */
import { expect, test } from 'vitest';
import { loadDeployment } from '../../../../../scenarios/check/checkDeployment.ts';
import { sharedHosts } from '../../../../../scenarios/check/components.ts';
import { importDeployment, noOtherFiles } from '../../../../../sim/index.ts';

const compose = (more: string) => [
  {
    file: 'compose.yaml',
    text: `services:
  main: {image: "redis:7.0"}
  copy: {image: "redis:7.0", command: redis-server --replicaof main 6379}
${more}`,
  },
];

test.each([
  ['  lb: {image: "haproxy:2.9"}', ['proxy']],
  ['  lb: {image: nginx, ports: ["6379:6379"]}', ['proxy']],
  ['  web: {image: nginx, ports: ["80:80"]}', []],
  ['  db: {image: postgres}', []],
  [`  ${'long'.repeat(15)}: {image: "${'registry/'.repeat(30)}haproxy"}`, ['proxy']],
])('an ignored service is flagged as unmodelled only if it may be a Redis proxy: %s', (service, names) => {
  expect(importDeployment(compose(service), noOtherFiles).omissions?.map(({ name }) => name) ?? []).toEqual(names);
});

test('containers share a host until a label, a placement or --spread moves them', () => {
  const third = (labels: string) =>
    compose(`  third: {image: "redis:7.0", command: redis-server --replicaof main 6379, labels: {${labels}}}`);
  const hosts = (labels: string, place: string | null = null, spread = false) =>
    sharedHosts(loadDeployment({ files: third(labels), place }, { spread })).map(({ name, machines }) => [
      name,
      ...machines,
    ]);
  expect(hosts('')).toEqual([['docker-host', 'main', 'copy', 'third']]);
  expect(hosts('faultline.machine: m3')).toEqual([['docker-host', 'main', 'copy']]);
  expect(hosts('faultline.zone: zone-b')).toEqual([['docker-host-zone-a', 'main', 'copy']]);
  expect(hosts('', 'machines: {main: [main], copy: [copy]}')).toEqual([]);
  expect(hosts('', null, true)).toEqual([]);
  expect(importDeployment(third(''), noOtherFiles).machines.map(({ host }) => host)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test.each([
  ['tmpfs: [/data]', '', 'storage', false],
  ['volumes: ["data:/data"]', 'volumes: {data: {driver_opts: {type: tmpfs, device: tmpfs}}}', 'storage', false],
  ['volumes: ["data:/data:ro"]', 'volumes: {data: {}}', 'setting', true],
  ['volumes: ["data:/data"]', 'volumes: {data: {}}', undefined, true],
])(
  'a data directory is flagged as unmodelled only if it is tmpfs or read-only: %s %s',
  (mount, volumes, omission, persistentData) => {
    const { omissions, processes } = importDeployment(
      [{ file: 'c.yaml', text: `services: {r: {image: "redis:7.0", ${mount}}}\n${volumes}` }],
      noOtherFiles,
    );
    expect([omissions?.[0]?.name, processes[0]?.persistentData]).toEqual([omission, persistentData]);
  },
);

test.each([
  ['', '', undefined],
  ['volumeMounts: [{name: d, mountPath: /data}]', 'volumes: [{name: d, emptyDir: {medium: Memory}}]', 'storage'],
  ['volumeMounts: [{name: d, mountPath: /data}]', 'volumes: [{name: d, emptyDir: {}}]', undefined],
])('a pod with the mounts %j and the volumes %j does not keep its data', (mounts, volumes, omission) => {
  const text = `apiVersion: v1\nkind: Pod\nmetadata: {name: r}\nspec: {containers: [{name: r, image: "redis:7.0", ${mounts}}], ${volumes}}`;
  const { omissions, processes } = importDeployment([{ file: 'pod.yaml', text }], noOtherFiles);
  expect([omissions?.[0]?.name, processes[0]?.persistentData]).toEqual([omission, false]);
});
