/**
 * Tests that files which Docker, Redis or Argo CD accept are imported, and that other files are rejected with a reason.
 */
import { describe, expect, test } from 'vitest';
import { editFiles } from '../../../../../../sim/inputs/importers/fix/editFiles.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import {
  type Texts,
  linesOf,
  loadTexts,
  processNamed,
  withoutOrigins,
} from '../../../../../support/deploymentTexts.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const compose = (...services: readonly string[]): string =>
  `services:\n${services.map((one) => `  ${one}\n`).join('')}`;
const one = (service: string, others: Texts = {}): Topology =>
  loadTexts({ 'c.yaml': compose(`store: { ${service} }`) }, others);

describe('a Bitnami image', () => {
  const IMAGE = 'image: bitnami/redis:7.2';
  const OPEN = `${IMAGE}, environment: [ALLOW_EMPTY_PASSWORD=yes]`;
  const SCRIPTS = '/opt/bitnami/scripts/redis';

  test("a Bitnami image with a custom command runs it as given, without the image's setup", () => {
    const topology = one(
      `${IMAGE}, environment: [REDIS_PASSWORD=unused], command: redis-server --protected-mode no --dir /bitnami/redis/data`,
    );
    expect(linesOf(topology, 'store')).toEqual(['protected-mode yes', 'protected-mode no', 'dir /bitnami/redis/data']);
    expect(topology.warnings).toEqual([
      "c.yaml:2: services.store.environment: not read, because the command bypasses the image's setup: REDIS_PASSWORD",
    ]);
  });

  test('a Bitnami server keeps its data only on a volume, and is flagged if its command sets no dir', () => {
    const saving = `${IMAGE}, command: redis-server --dir /bitnami/redis/data`;
    expect(processNamed(one(saving), 'store').persistentData).toBe(false);
    expect(processNamed(one(`${saving}, volumes: ["./d:/bitnami"]`), 'store').persistentData).toBe(true);
    expect(one(`${IMAGE}, command: redis-server`).omissions).toEqual([
      { name: 'setting', text: expect.stringContaining('sets no dir') },
    ]);
  });

  test.each([
    [
      'its default entrypoint set explicitly',
      `entrypoint: ${SCRIPTS}/entrypoint.sh, command: ${SCRIPTS}/run.sh --maxmemory 1gb`,
    ],
    ['a shell around run.sh', `command: [sh, -c, "sleep 5 && exec ${SCRIPTS}/run.sh --maxmemory 1gb"]`],
    ['a mounted script that calls the entrypoint', 'entrypoint: /start.sh, volumes: ["./start.sh:/start.sh"]'],
  ])('a Bitnami image still runs its setup when started with %s', (_what, start) => {
    const script = `export REDIS_EXTRA_FLAGS="--maxmemory 1gb"\nexec ${SCRIPTS}/entrypoint.sh ${SCRIPTS}/run.sh\n`;
    expect(withoutOrigins(one(`${OPEN}, ${start}`, { 'start.sh': script }))).toEqual(
      withoutOrigins(one(`${OPEN}, command: /run.sh --maxmemory 1gb`)),
    );
  });

  test('a Bitnami image sees an exported variable only if its setup runs after the export', () => {
    const script = `export REDIS_AOF_ENABLED=no; ${SCRIPTS}/entrypoint.sh /run.sh`;
    expect(linesOf(one(`${OPEN}, entrypoint: [sh, -c, "${script}"]`), 'store')).not.toContain('appendonly yes');
    expect(linesOf(one(`${OPEN}, command: [sh, -c, "export REDIS_AOF_ENABLED=no; /run.sh"]`), 'store')).toContain(
      'appendonly yes',
    );
  });

  test('a Bitnami image binds to 127.0.0.1 if run.sh is its entrypoint', () => {
    expect(linesOf(one(`${OPEN}, entrypoint: ${SCRIPTS}/run.sh`), 'store')).toContain('bind 127.0.0.1');
  });

  test('a Bitnami sentinel image can run from a mounted configuration file', () => {
    const text = compose(
      `main: { ${OPEN} }`,
      'watch: { image: bitnami/redis-sentinel:7.2, command: redis-sentinel /conf/s.conf, volumes: ["./conf:/conf"] }',
    );
    const topology = loadTexts(
      { 'c.yaml': text },
      { 'conf/s.conf': 'sentinel resolve-hostnames yes\nsentinel monitor shop main 6379 1\n' },
    );
    expect(linesOf(topology, 'watch')).toContain('sentinel monitor shop main 6379 1');
  });
});

describe('extra_hosts', () => {
  test.each(['["backup.example:192.0.2.7"]', '["host.docker.internal=host-gateway"]', '{ backup: "::1" }'])(
    'extra_hosts %s changes no directive if Redis does not use the name',
    (hosts) =>
      expect(linesOf(one(`image: redis:7.0, extra_hosts: ${hosts}`), 'store')).toEqual(
        linesOf(one('image: redis:7.0'), 'store'),
      ),
  );

  test.each(['["db:172.30.0.10"]', '["db=172.30.0.10"]', '{ db: 172.30.0.10 }'])(
    "extra_hosts %s resolves the primary's name for replicas and sentinels",
    (hosts) => {
      const watch = `sh -c "printf 'sentinel resolve-hostnames yes\\nsentinel monitor m db 6379 1' > /tmp/s; redis-sentinel /tmp/s"`;
      const topology = loadTexts({
        'c.yaml': compose(
          'main: { image: redis:7.0, networks: { default: { ipv4_address: 172.30.0.10 } } }',
          `copy: { image: redis:7.0, command: --replicaof db 6379, extra_hosts: ${hosts} }`,
          `watch: { image: redis:7.0, command: ${JSON.stringify(watch)}, extra_hosts: ${hosts} }`,
        ),
      });
      expect(linesOf(topology, 'copy')).toContain('replicaof 172.30.0.10 6379');
      expect(linesOf(topology, 'watch')).toContain('sentinel monitor m 172.30.0.10 6379 1');
    },
  );

  test('an extra_hosts entry without an address is an error', () => {
    expect(refusalOf(() => one('image: redis, extra_hosts: [db]'))).toBe(
      "c.yaml:2: services.store.extra_hosts: 'db' is not in NAME=ADDRESS form",
    );
  });
});

describe('Compose projects', () => {
  const MAIN = compose('main: { image: redis:7.0, networks: [shop] }');
  const copy = (network: string): string =>
    `${compose('copy: { image: redis:7.0, command: "--replicaof main 6379 --maxmemory ${SIZE:-1mb}", networks: [net] }')}networks: { net: ${network} }\n`;

  test.each([
    ['an explicit name', '{ name: shop }', '{ external: true, name: shop }'],
    ['its project prefix', '{}', '{ external: { name: a_shop } }'],
    ['an external reference in both projects', '{ external: true }', '{ external: true, name: shop }'],
  ])('Compose projects that share a network run on one host (network named by %s)', (_what, own, other) => {
    const topology = loadTexts(
      { 'a/compose.yaml': `${MAIN}networks: { shop: ${own} }\n`, 'b/compose.yaml': copy(other) },
      { 'b/.env': 'SIZE=2mb' },
    );
    expect(topology.unplaced).toEqual(['main', 'copy']);
    expect(linesOf(topology, 'copy')).toEqual(['protected-mode no', 'maxmemory 2mb', 'replicaof main 6379']);
    expect(processNamed(topology, 'copy').origin).toBe('b/compose.yaml: services.copy');
  });

  test('separate Compose projects do not share their default networks', () => {
    const first = `${compose('main: { image: redis:7.0, networks: [shop] }', 'lone: { image: redis:7.0 }')}networks: { shop: { name: shop } }\n`;
    const second = `${compose('copy: { image: redis:7.0, command: --replicaof lone 6379 }')}networks: { shop: { external: true } }\n`;
    expect(refusalOf(() => loadTexts({ 'a.yaml': first, 'b.yaml': second }))).toMatch(
      /^b\.yaml:2: .*shares no network with lone/,
    );
  });

  test('two Compose projects that define the same service are placed on separate hosts', () => {
    const text = `${MAIN}networks: { shop: { name: shop } }\n`;
    expect(loadTexts({ 'a.yaml': text, 'b.yaml': text }).machines.map(({ name }) => name)).toEqual(['a', 'b']);
  });
});

describe('an Argo CD Application', () => {
  const application = (helm: string): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: redis }
spec:
  sources:
    - { repoURL: "https://git.example/shop.git", ref: ours }
    - { repoURL: "https://charts.example/bitnami", chart: redis, targetRevision: 18.19.4, helm: { ${helm} } }
`;
  const quorumOf = (topology: Topology): unknown =>
    linesOf(topology, 'redis-node-0-sentinel')
      .find((line) => line.includes('monitor'))
      ?.at(-1);
  const BASE = 'sentinel: { enabled: true, quorum: 1 }\n';

  test('an Argo CD Application merges its valueFiles in the listed order, then its inline values', () => {
    const files = 'valueFiles: [$ours/base/values.yaml, $ours/prod/values.yaml]';
    const values = { 'x/prod/values.yaml': 'sentinel: { quorum: 3 }\n', 'x/base/values.yaml': BASE };
    expect(quorumOf(loadTexts({ ...values, 'app.yaml': application(files) }))).toBe('3');
    expect(
      quorumOf(
        loadTexts({ ...values, 'app.yaml': application(`${files}, valuesObject: { sentinel: { quorum: 2 } }`) }),
      ),
    ).toBe('2');
  });

  test("an Argo CD values file is found above the Application's folder, and a warning gives its path", () => {
    const topology = loadTexts(
      { 'apps/app.yaml': application('valueFiles: [$ours/redis/values.yaml]') },
      { 'redis/values.yaml': BASE },
    );
    expect(quorumOf(topology)).toBe('1');
    expect(topology.warnings).toContain('apps/app.yaml:7: valueFiles: read from redis/values.yaml');
  });

  test('a values file that the Argo CD Application does not list is rejected', () => {
    expect(refusalOf(() => loadTexts({ 'app.yaml': application(''), 'v.yaml': BASE }))).toMatch(
      /^v\.yaml:1: file: cannot be combined/,
    );
  });

  test('a fix for an Argo CD Application edits its values file', () => {
    const files = [
      { file: 'app.yaml', text: application('valueFiles: [$ours/v.yaml]') },
      { file: 'v.yaml', text: BASE },
    ];
    expect(editFiles(files, { kind: 'quorum', quorum: 2 })?.map(({ text }) => text)).toEqual([
      files[0]?.text,
      BASE.replace('1', '2'),
    ]);
  });
});

test('a Redis module is ignored with a warning', () => {
  const topology = one(
    'image: redis/redis-stack-server:7.2.0-v10, command: redis-server --loadmodule /m.so a --m.size 1',
  );
  expect(linesOf(topology, 'store')).toEqual(['protected-mode no']);
  expect(topology.warnings[0]).toMatch(/^c\.yaml:2: services\.store\.command: the module \/m\.so is not loaded/);
});

test.each([
  ['redis:8.6', ['Redis 8.6 is simulated as Redis 8.8, the nearest supported version']],
  ['redis:8.0.3-alpine', ['Redis 8.0 is simulated as Redis 8.2, the nearest supported version']],
  ['valkey/valkey:7.2', ['Valkey 7.2 is simulated as Redis 7.2, the nearest supported version']],
  ['redis:8.8.0', []],
  ['redis:8', ['redis:8 may be a newer release than Redis 8.8, which is simulated; pin its minor version']],
  ['valkey/valkey:8.0', []],
])('the image %s gets a version note only if the simulated version may differ', (image, notes) =>
  expect(one(`image: "${image}"`).notes?.slice(1)).toEqual(notes),
);

test('a YAML file may use bare carriage returns as line endings', () => {
  expect(loadTexts({ 'c.yaml': '# ours\rservices:\r  store: { image: redis }\r' })).toEqual(one('image: redis'));
});

test('an empty configuration file gives a warning', () => {
  expect(loadTexts({ 'r.conf': '\n' }).warnings).toEqual(['r.conf: is empty; using the Redis defaults']);
});

test.each([
  [
    'inventory.ini',
    '[primary]\ndb1.example\n\n[replicas]\ndb2.example\n',
    /^inventory\.ini:1: file: Ansible .* pass the redis\.conf/,
  ],
  ['hosts', 'db1 ansible_host=192.0.2.1\n', /Ansible/],
  ['hosts.yml', 'all:\n  hosts:\n    db1:\n', /Ansible/],
  ['site.yml', '- name: Redis\n  hosts: all\n', /Ansible/],
  ['redis.conf.j2', 'port {{ port }}\n', /Ansible/],
  ['c.yaml', '```yaml\nservices: {}\n```\n', /^c\.yaml:1: YAML: is a Markdown code fence/],
  ['r.conf', 'port 6379\rappendonly yes\r', /^r\.conf:1: file: ends its lines with carriage returns only/],
  ['pod.yaml', 'apiVersion: v1\nmetadata: { name: a }\n', /^pod\.yaml:1: kind: is missing$/],
])('the unsupported or malformed file %s is rejected with a specific reason', (file, text, message) =>
  expect(refusalOf(() => loadTexts({ [file]: text }))).toMatch(message),
);

describe('an aclfile that was not provided', () => {
  const pod = (secret: string, mount: string = 'mountPath: /acl'): string =>
    `apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec:\n  containers: [{ name: r, image: redis, args: [--aclfile, /acl/users.acl], volumeMounts: [{ name: u, ${mount} }] }]\n  volumes: [{ name: u, secret: { secretName: elsewhere${secret} } }]\n`;

  test.each([
    ['v.yaml', 'architecture: standalone\ncommonConfiguration: |\n  aclfile /acl/users.acl\n'],
    ['v.yaml', 'redis: { masterGroupName: a, config: { aclfile: /acl/users.acl } }\n'],
    ['v.yaml', 'valkeyConfig: aclfile /acl/users.acl\n'],
    ['redis.conf', 'aclfile /acl/users.acl\n'],
    ['pod.yaml', pod('')],
    ['pod.yaml', pod('', 'mountPath: /acl/users.acl, subPath: users')],
    ['pod.yaml', pod(', items: [{ key: users, path: users.acl }]')],
  ])('an unavailable aclfile gives only a warning in %s: %j', (file, text) => {
    expect(loadTexts({ [file]: text }).warnings).toContainEqual(
      expect.stringContaining("the users in '/acl/users.acl' are not loaded"),
    );
  });

  test('a missing aclfile is an error if no mount could provide it to the container', () => {
    expect(refusalOf(() => one('image: redis, command: --aclfile /acl/users.acl'))).toContain('Error loading ACLs');
  });
});

test('the redis-ha value sentinel.bind is supported only if it binds to all addresses', () => {
  const bound = (bind: string): unknown =>
    withoutOrigins(loadTexts({ 'v.yaml': `hardAntiAffinity: true\nreplicas: 3\nsentinel: { bind: ${bind} }\n` }));
  for (const bind of ['0.0.0.0', '"* -::*"', '"0.0.0.0 ::"']) expect(bound(bind)).toEqual(bound('null'));
  expect(refusalOf(() => bound('127.0.0.1'))).toContain('sentinel.bind: is not supported yet');
});

test.each(['primarySet: store', 'primaryService: { enabled: false }'])(
  "the value sentinel.%s identifies Bitnami's valkey chart",
  (key) => {
    const { chart, warnings } = loadTexts({ 'v.yaml': `sentinel: { enabled: true, ${key} }\n` });
    expect([chart, warnings.filter((warning) => warning.includes('ignored'))]).toEqual(['bitnami/valkey', []]);
  },
);

describe('a chart stored in the Git repository of a release', () => {
  const argo = (helm: string): string =>
    `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: q }\nspec:\n  source: { repoURL: "https://git.example", path: charts/cache${helm} }\n`;
  const FLUX =
    'apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: q }\nspec:\n  chart: { spec: { chart: ./charts/cache, sourceRef: { kind: GitRepository, name: g } } }\n';
  const COPY = 'apiVersion: v2\nname: redis\nversion: 18.6.4\nhome: https://bitnami.com\n';
  const WRAPPER =
    'name: cache\nversion: 1.0.0\ndependencies:\n  - { name: redis, alias: store, version: 18.6.4, repository: "https://charts.bitnami.com/bitnami" }\n';
  const ALONE = 'architecture: standalone\n';

  test.each<[string, Texts, Texts]>([
    [
      'a copy of the Bitnami chart',
      { 'a.yaml': argo(', helm: { valueFiles: [live.yaml] }') },
      { 'charts/cache/Chart.yaml': COPY, 'charts/cache/live.yaml': ALONE },
    ],
    [
      'a copy with changed defaults',
      { 'a.yaml': argo('') },
      { 'charts/cache/Chart.yaml': COPY, 'charts/cache/values.yaml': ALONE },
    ],
    [
      'a copy whose files are passed as input',
      { 'a.yaml': argo(''), 'x/charts/cache/Chart.yaml': COPY, 'x/charts/cache/values.yaml': ALONE },
      {},
    ],
    [
      'a wrapper that depends on the Bitnami chart',
      { 'a.yaml': FLUX },
      { 'charts/cache/Chart.yaml': WRAPPER, 'charts/cache/values.yaml': `store:\n  ${ALONE}` },
    ],
  ])("a chart in the release's repository is identified by its Chart.yaml: %s", (_what, given, others) => {
    const { chart, chartVersion, processes } = loadTexts(given, others);
    expect([chart, chartVersion, processes.length]).toEqual(['bitnami/redis', '18.6.4', 1]);
  });

  test.each([
    ['from an unknown publisher', { 'charts/cache/Chart.yaml': 'name: redis\nversion: 0.1.0\n' }],
    [
      'a disabled dependency',
      { 'charts/cache/Chart.yaml': WRAPPER, 'charts/cache/values.yaml': 'store: { enabled: false }\n' },
    ],
  ])("a chart in the release's repository is rejected if it is %s", (_what, others) => {
    expect(refusalOf(() => loadTexts({ 'a.yaml': FLUX }, others))).toContain('no supported Redis chart');
  });
});
