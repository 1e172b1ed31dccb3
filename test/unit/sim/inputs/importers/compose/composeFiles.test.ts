/** Tests Compose features beyond the images: referenced files, non-Redis services and the placement of containers. */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { suspectsOf } from '../../../../../../scenarios/check/findings/findingRules.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { UnreadableFileError, passwordOf, type Topology } from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

type Files = Readonly<Record<string, string>>;

const load = (text: string, files: Files = {}, file = 'c.yaml'): Topology =>
  importDeployment([{ file, text }], (name) => {
    const found = files[name];
    if (found === undefined) throw new ScenarioError(`${name}: file not found or directory`);
    return found;
  });

const messageOf = (text: string, files: Files = {}): string => refusalOf(() => load(text, files));

describe('files that a Compose file refers to', () => {
  test('variables get their values from the .env file in the directory of the Compose file', () => {
    const text =
      'services:\n  a:\n    image: redis:${TAG:-7.4}\n    command: redis-server --requirepass "${PASS}" --port ${PORT:?needed}\n';
    const topology = load(
      text,
      { 'deploy/.env': '# ours\nTAG=7.0\nexport PASS="ge heim"\nPORT=7000 # not the usual one\n' },
      'deploy/c.yaml',
    );
    expect(topology.processes[0]).toMatchObject({ port: 7000 });
    expect(topology.notes).toHaveLength(1);
    expect(topology.warnings).toEqual([]);
    expect(messageOf(text)).toMatch(/^c\.yaml:4: services\.a\.command: variable PORT is not set/);
  });

  test('environment overrides env_file, and a bare variable name gets its value from .env', () => {
    const topology = load(
      `
services:
  a:
    image: bitnami/redis:7.0
    env_file: [common.env, { path: missing.env, required: false }]
    environment: [REDIS_PORT_NUMBER=7001, REDIS_AOF_ENABLED]
`,
      { '.env': 'REDIS_AOF_ENABLED=no', 'common.env': "REDIS_PASSWORD='geheim'\nREDIS_PORT_NUMBER=7000\n" },
    );
    expect(topology.processes[0]?.directives).toEqual([
      ['port', '7001'],
      ['save', ''],
      ['requirepass', 'geheim'],
    ]);
    expect(topology.warnings).toEqual(['c.yaml:5: services.a.env_file: missing.env cannot be read, but is optional']);
    const wrong = messageOf('services:\n  a: { image: bitnami/redis, env_file: a.env }\n', {
      'a.env': 'ALLOW_EMPTY_PASSWORD=yes\n\nREDIS_PORT_NUMBER=x\n',
    });
    expect(wrong).toBe("a.env:3: REDIS_PORT_NUMBER: must be an integer from 1 to 65535, not 'x'");
  });

  test('nested defaults and variable references inside an env_file are resolved', () => {
    const topology = load(
      `
services:
  a:
    image: bitnami/redis:7.0
    env_file: a.env
    environment: { ALLOW_EMPTY_PASSWORD: '\${A:-\${B:-yes}}', BASE: 7000 }
`,
      {
        '.env': 'LAST=1',
        'a.env': 'REDIS_PORT_NUMBER=${BASE:-6379}\nREDIS_EXTRA_FLAGS="--maxclients ${REDIS_PORT_NUMBER}$LAST"\n',
      },
    );
    expect(topology.processes[0]?.directives).toEqual([
      ['port', '7000'],
      ['appendonly', 'yes'],
      ['save', ''],
      ['maxclients', '70001'],
    ]);
  });

  test('an unset variable is an error if the server needs its value, and otherwise a warning', () => {
    const text =
      "services:\n  a:\n    image: bitnami/redis:7.0\n    labels: ['route=${DOMAIN}']\n    environment: { ALLOW_EMPTY_PASSWORD: yes, TZ: '${TZ}' }\n";
    expect(load(text).warnings).toEqual([
      'c.yaml:5: services.a.environment.TZ: variable TZ is not set; using an empty string',
      'c.yaml:4: services.a.labels: variable DOMAIN is not set; using an empty string',
    ]);
    expect(messageOf(text.replace('TZ:', 'REDIS_PORT_NUMBER:'))).toMatch(
      /^c\.yaml:5: services\.a\.environment\.REDIS_PORT_NUMBER: variable TZ is not set; add it to \.env/,
    );
  });

  test('a .env file that exists but cannot be read gives a warning', () => {
    const topology = importDeployment(
      [{ file: 'c.yaml', text: 'services:\n  a: { image: "redis:${TAG:-7.0}" }\n' }],
      (name) => {
        throw new UnreadableFileError(`${name}: permission denied`);
      },
    );
    expect(topology.warnings).toContain('.env: permission denied; its variables are not set');
  });

  test('a password is read from a Compose secret', () => {
    const topology = load(
      `
services:
  a:
    image: bitnami/redis:7.0
    environment: { REDIS_PASSWORD_FILE: /run/secrets/redis }
    secrets: [redis]
secrets: { redis: { file: ./secret.txt } }
`,
      { 'secret.txt': 'geheim\n' },
    );
    expect(topology.processes.map(passwordOf)).toEqual(['geheim']);
  });

  test("a mounted overrides.conf extends Bitnami's configuration, and a mounted redis.conf replaces it", () => {
    const environment = 'environment: { ALLOW_EMPTY_PASSWORD: "yes", REDIS_DISABLE_COMMANDS: "FLUSHALL,CONFIG" }';
    const load1 = (name: string, command = ''): Topology =>
      load(
        `
services:
  a:
    image: bitnamilegacy/redis:7.0
    ${environment}
    volumes: ['./my.conf:/opt/bitnami/redis/mounted-etc/${name}']${command}
`,
        { 'my.conf': 'appendfsync always\nprotected-mode no\n' },
      );
    expect(
      load1('overrides.conf', '\n    command: /opt/bitnami/scripts/redis/run.sh --maxmemory-policy noeviction')
        .processes[0],
    ).toMatchObject({
      configFile: 'set',
      directives: [
        ['appendonly', 'yes'],
        ['save', ''],
        ['rename-command', 'FLUSHALL', ''],
        ['rename-command', 'CONFIG', ''],
        ['appendfsync', 'always'],
        ['protected-mode', 'no'],
        ['maxmemory-policy', 'noeviction'],
      ],
    });
    expect(load1('redis.conf').processes[0]).toMatchObject({
      configFile: 'rewritten',
      directives: [
        ['appendfsync', 'always'],
        ['protected-mode', 'no'],
      ],
    });
  });

  test('extends inherits from a service in the same file or in another file', () => {
    const text = `
services:
  base: { image: bitnami/redis:7.0, environment: [ALLOW_EMPTY_PASSWORD=yes, REDIS_AOF_ENABLED=no] }
  a: { extends: base, environment: { REDIS_REPLICATION_MODE: master } }
  b:
    extends: { file: more/other.yaml, service: replica }
    environment: [REDIS_MASTER_HOST=a]
`;
    const other =
      'services:\n  replica:\n    extends: root\n    restart: always\n  root:\n    image: bitnami/redis:7.0\n    environment: { ALLOW_EMPTY_PASSWORD: yes, REDIS_REPLICATION_MODE: slave }\n';
    const topology = load(text, { 'more/other.yaml': other });
    expect(topology.processes.map(({ name, restart, directives }) => [name, restart, directives])).toEqual([
      ['base', 'no', [['save', '']]],
      ['a', 'no', [['save', '']]],
      [
        'b',
        'always',
        [
          ['appendonly', 'yes'],
          ['save', ''],
          ['replicaof', 'a', '6379'],
        ],
      ],
    ]);
    // An error in the extended file is reported at the line of the `extends` key.
    expect(messageOf(text, { 'more/other.yaml': other.replace('slave', 'wave') })).toMatch(
      /^c\.yaml:6: services\.b\.environment\.REDIS_REPLICATION_MODE: 'wave' is neither/,
    );
  });

  test('include imports the services of other files, with their relative paths and overrides', () => {
    const files = {
      'cache/compose.yaml': `
include: [deeper/replica.yaml]
configs: { conf: { file: ./redis.conf } }
services:
  main: { image: 'redis:7.0', command: redis-server /conf, configs: [conf] }
`,
      'cache/redis.conf': 'port 7000\n',
      'cache/deeper/replica.yaml':
        "services:\n  replica: { image: 'redis:7.0', command: redis-server /r.conf, volumes: ['./r.conf:/r.conf'] }\n",
      'cache/deeper/r.conf': 'replicaof main 7000\n',
      'override.yaml': 'services: { main: { restart: always } }',
    };
    const { processes } = load(
      'include:\n  - path: [cache/compose.yaml, override.yaml]\nservices:\n  app: { build: . }\n',
      files,
    );
    expect(processes.map(({ name, port, restart }) => [name, port, restart])).toEqual([
      ['replica', 6379, 'no'],
      ['main', 7000, 'always'],
    ]);
    expect(processes[0]?.directives).toContainEqual(['replicaof', 'main', '7000']);
  });

  test("a service's own settings override those that it inherits through extends", () => {
    const directives = (own: string): unknown =>
      load(
        `
services:
  a:
    extends: { file: common/base.yaml, service: base }
${own.replace(/^/gm, '    ')}
`,
        {
          'common/base.yaml': `
services:
  base:
    image: redis:7.0
    command: redis-server /etc/redis.conf
    env_file: base.env
    ports: ['6379:6379']
    networks: [default]
    volumes: [./redis.conf:/etc/redis.conf]
`,
          'common/base.env': 'X=1',
          'own.env': 'X=2',
          'common/redis.conf': 'appendonly no\n',
          'own.conf': 'appendonly yes\n',
        },
      ).processes[0]?.directives.slice(1);
    // Paths in the extended file are relative to that file's directory.
    expect(directives('restart: always')).toEqual([['appendonly', 'no']]);
    expect(directives('volumes: [./own.conf:/etc/redis.conf/]')).toEqual([['appendonly', 'yes']]);
    expect(directives("env_file: [own.env]\nports: ['6379:6379']\nnetworks: { default: { aliases: [b] } }")).toEqual([
      ['appendonly', 'no'],
    ]);
    expect(directives('volumes: !override [./own.conf:/etc/redis.conf]')).toEqual([['appendonly', 'yes']]);
    expect(directives('volumes: !reset []\ncommand: redis-server --appendonly yes')).toEqual([['appendonly', 'yes']]);
  });

  test('Windows paths are accepted, and a variable that is set twice gives a warning', () => {
    const topology = load(
      "services:\n  a:\n    image: redis:7.0\n    command: redis-server /r.conf\n    environment: [A=1, A=2]\n    volumes: ['.\\conf\\redis.conf:/r.conf:ro', 'C:\\data:/data']\n",
      { 'conf/redis.conf': 'appendonly yes\n' },
    );
    expect(topology.processes[0]?.directives.slice(1)).toEqual([['appendonly', 'yes']]);
    expect(topology.warnings).toEqual([
      'c.yaml:5: services.a.environment.A: is specified twice; the last value is used',
    ]);
  });

  test.each<[string, string, Files, RegExp]>([
    [
      'circular extends',
      'services:\n  a: { extends: b }\n  b: { extends: a }\n',
      {},
      /^c\.yaml:\d: services\.\w\.extends: circular extends between services$/,
    ],
    [
      'extending an unknown service',
      'services:\n  a: { extends: b }\n',
      {},
      /^c\.yaml:2: services\.a\.extends: 'b' is not a service in this file$/,
    ],
    [
      'extending a service from a missing file',
      'services:\n  a: { extends: { file: x.yaml, service: b } }\n',
      {},
      /^c\.yaml:2: services\.a\.extends: refers to a file that cannot be read: x\.yaml: file not found/,
    ],
    [
      'a secret that is not declared',
      'services:\n  a: { image: redis, secrets: [s] }\n',
      {},
      /services\.a\.secrets: 's' is not declared in the file's top-level secrets$/,
    ],
    [
      'a circular include',
      'include: [x.yaml]\nservices: {}\n',
      { 'x.yaml': 'include: [./c.yaml]' },
      /^c\.yaml:1: include: circular include between files$/,
    ],
    [
      'including a missing file',
      'include:\n  - x.yaml\nservices: {}\n',
      {},
      /^c\.yaml:2: include: refers to a file that cannot be read: x\.yaml: file not found/,
    ],
    [
      'a service that is declared twice',
      'include: [x.yaml]\nservices:\n  a: { image: redis }\n',
      { 'x.yaml': 'services: { a: { image: redis } }' },
      /^c\.yaml:1: include: services\.a is declared twice; remove one of them$/,
    ],
    [
      "a command that starts redis-server directly after Bitnami's setup",
      'services:\n  a: { image: bitnami/redis, command: sh -c "/opt/bitnami/scripts/redis/setup.sh && redis-server", environment: [ALLOW_EMPTY_PASSWORD=yes] }\n',
      {},
      /services\.a\.command: starts its own server after the image's setup/,
    ],
  ])('the Compose importer rejects this input with a specific error: %s', (_what, text, files, message) => {
    expect(messageOf(text, files)).toMatch(message);
  });
});

describe('services other than Redis', () => {
  test('non-Redis services and services of inactive profiles are ignored with one warning each', () => {
    const topology = load(`
services:
  app: { build: ., depends_on: [cache] }
  exporter: { image: 'oliver006/redis_exporter:v1' }
  insight: { image: redis/redisinsight }
  debug: { image: redis, profiles: [debug] }
  cache: { image: 'mirror.example:5000/library/redis:7.0' }
`);
    expect(topology.processes.map(({ name }) => name)).toEqual(['cache']);
    expect(topology.warnings).toEqual([
      'c.yaml:3: services.app: is built from source and is ignored',
      'c.yaml:4: services.exporter: runs oliver006/redis_exporter:v1 and is ignored',
      'c.yaml:5: services.insight: runs redis/redisinsight and is ignored',
      "c.yaml:6: services.debug.profiles: debug belongs to the profile 'debug' and is not started",
    ]);
  });

  test('unset variables and unsupported keys in an ignored service cause no error', () => {
    const topology = load(`
services:
  app:
    image: registry.example/app:\${TAG}
    environment: ['KEY=\${API_KEY}']
    extra_hosts: ['host.docker.internal:host-gateway']
    ports: ['\${PORT}:80']
    deploy: { mode: global }
  cache: { image: redis:7.0, depends_on: [app] }
`);
    expect(topology.processes.map(({ name }) => name)).toEqual(['cache']);
    expect(topology.warnings).toEqual(['c.yaml:3: services.app: runs registry.example/app: and is ignored']);
    expect(messageOf('services:\n  a: { image: "${REDIS_IMAGE}" }\n')).toMatch(
      /^c\.yaml:2: services\.a\.image: variable REDIS_IMAGE is not set/,
    );
  });

  test.each<[string, string, Files, string | null]>([
    ['a sentinel recognised by its name', 'sentinel: { build: . }', {}, 'sentinel'],
    ['a sentinel recognised by its build directory', 'watch: { build: ./redis-sentinel }', {}, 'sentinel'],
    ['a sentinel recognised by its command', 'watch: { build: ., command: [redis-sentinel, /s.conf] }', {}, 'sentinel'],
    [
      'a sentinel recognised by its Dockerfile',
      'watch: { build: { context: w, dockerfile: D } }',
      { 'w/D': 'FROM redis:7.0\nCMD ["redis-server", "/s.conf", "--sentinel"]\n' },
      'sentinel',
    ],
    [
      'a server recognised by its Dockerfile',
      'copy: { build: . }',
      { Dockerfile: 'FROM alpine\nRUN apk add redis\nENTRYPOINT redis-server\n' },
      'redis',
    ],
    [
      'an application with redis in its name',
      'redis-worker: { build: . }',
      { Dockerfile: 'FROM redis:7 AS tools\nFROM node:20\nCMD node .\n' },
      null,
    ],
    ['an unrelated application', 'app: { build: . }', {}, null],
    ['a dashboard with sentinel in its name', 'sentinel-dashboard: { build: . }', {}, null],
  ])(
    'a skipped service with a build section is reported as missing only if it may run Redis or Sentinel: %s',
    (_what, service, files, kind) => {
      const topology = load(
        `services:\n  main: { image: redis:7.0 }\n  replica: { image: redis:7.0, command: redis-server --replicaof main 6379 }\n  ${service}\n`,
        files,
      );
      expect(topology.leftOut?.map((one) => one.kind) ?? []).toEqual(kind === null ? [] : [kind]);
      expect(topology.warnings[0]).toMatch(
        kind === null
          ? /is ignored$/
          : /is ignored; it may be a (?:sentinel|Redis server), and the results apply to the deployment without it/,
      );
      expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
      // The no-sentinels finding is not considered if an ignored service may be a sentinel.
      expect(suspectsOf(topology).some(({ id }) => id === 'no-sentinels')).toBe(kind !== 'sentinel');
    },
  );

  test.each([
    'docker.dragonflydb.io/dragonflydb/dragonfly',
    'eqalpha/keydb:latest',
    'apache/kvrocks',
    'grokzen/redis-cluster:7.0',
    'quay.io/opstree/redis',
  ])('the Redis-like image %s is rejected because it is not modelled', (image) => {
    expect(messageOf(`services:\n  a: { image: ${image} }\n`)).toContain(
      `c.yaml:2: services.a.image: unknown image '${image}'; supported images are redis, valkey/valkey`,
    );
  });

  test('a known image is recognised with any registry, tag or digest', () => {
    const images = [
      'redis',
      'library/redis:7',
      'docker.io/redis@sha256:00ab',
      'public.ecr.aws/docker/library/redis:7.0',
      'valkey/valkey:8',
      'localhost/valkey',
    ];
    const topology = load(
      `services:\n${images.map((image, index) => `  s${index}: { image: '${image}' }\n`).join('')}`,
    );
    expect(topology.processes).toHaveLength(images.length);
  });
});

describe('announced addresses', () => {
  const announcing = (flags: string, more = ''): string =>
    `services:\n  a: { image: redis, command: redis-server ${flags}${more} }\n`;

  test("an announced IP address becomes the address of the container's machine", () => {
    expect(load(announcing('--replica-announce-ip 192.168.1.5 --replica-announce-port 6379')).machines).toEqual([
      { name: 'a', zone: 'zone-a', address: '192.168.1.5' },
    ]);
    expect(load(announcing('--replica-announce-ip a.example')).machines[0]?.address).toBe('10.0.0.1');
  });

  test('containers that announce the same address share a machine, and use their published ports', () => {
    const host = '192.168.1.10';
    const server = (name: string, port: number, more = ''): string =>
      `  ${name}: { image: redis:7.0, ports: ['${port}:6379'], command: redis-server --replica-announce-ip ${host} --replica-announce-port ${port}${more} }\n`;
    const topology = load(
      `services:\n${server('main', 7001)}${server('replica', 7002, ' --replicaof main 6379')}
  sentinel: { image: redis:7.0, command: redis-sentinel /s.conf, volumes: [./s.conf:/s.conf] }
`,
      { 's.conf': `sentinel monitor m ${host} 7001 1\n` },
    );
    expect(topology.machines.map(({ name, address }) => [name, address])).toEqual([
      [host, host],
      ['sentinel', '10.0.0.1'],
    ]);
    expect(topology.processes.map(({ name, machine, port }) => [name, machine, port])).toEqual([
      ['main', host, 7001],
      ['replica', host, 7002],
      ['sentinel', 'sentinel', 26379],
    ]);
    expect(topology.processes[1]?.directives.slice(-2)).toEqual([
      ['replicaof', 'main', '7001'],
      ['port', '7002'],
    ]);
    expect(topology.processes[2]?.directives).toEqual([['sentinel', 'monitor', 'm', host, '7001', '1']]);
  });

  test('a cluster on one host imports as a topology that survives a JSON round trip', () => {
    const nodes = (where: (port: number) => string): Topology =>
      load(
        `services:\n${[7001, 7002, 7003].map((port) => `  n${port}: { image: redis:7.0, ${where(port)} }\n`).join('')}`,
      );
    for (const topology of [
      nodes(
        (port) =>
          `command: redis-server --cluster-enabled yes --port ${port} --cluster-announce-ip 192.168.1.10 --cluster-announce-port ${port}`,
      ),
      nodes(
        (port) =>
          `ports: ['${port}-${port}:6379-6379'], command: redis-server --cluster-enabled yes --cluster-announce-ip 192.168.1.10 --cluster-announce-port ${port}`,
      ),
      nodes((port) => `network_mode: host, command: redis-server --cluster-enabled yes --port ${port}`),
    ]) {
      expect(topology.processes.map(({ port }) => port)).toEqual([7001, 7002, 7003]);
      expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
    }
  });

  test('containers that announce 127.0.0.1 stay on separate machines', () => {
    const topology = load(
      `services:\n${[1, 2].map((node) => `  n${node}: { image: redis:7.0, command: redis-server --port 700${node} --replica-announce-ip 127.0.0.1 }\n`).join('')}`,
    );
    expect(topology.machines.map(({ address }) => address)).toEqual(['10.0.0.1', '10.0.0.2']);
  });

  test('containers that share a network namespace also share 127.0.0.1', () => {
    const topology = load(
      `services:
  main: { image: redis:7.0 }
  watch: { image: redis:7.0, command: redis-sentinel /s.conf, network_mode: 'service:main', volumes: [./s.conf:/s.conf] }
`,
      { 's.conf': 'sentinel monitor m 127.0.0.1 6379 1\n' },
    );
    expect(topology.processes.map(({ machine }) => machine)).toEqual(['main', 'main']);
    expect(topology.processes[1]?.directives).toEqual([['sentinel', 'monitor', 'm', '127.0.0.1', '6379', '1']]);
  });

  test.each<[string, string, Files, RegExp]>([
    [
      'an address that belongs to no service',
      announcing('--replicaof 192.168.1.5 6379'),
      {},
      /'192\.168\.1\.5' is not a service in this file, and no service announces it \(available: a\); use its name/,
    ],
    [
      'an announced port that is not published',
      announcing('--replica-announce-ip 192.168.1.5 --replica-announce-port 7001'),
      {},
      /^c\.yaml:2: services\.a: announces 192\.168\.1\.5:7001 but listens on 6379 and does not publish that port on its host, so it would be unreachable$/,
    ],
    [
      'an address announced by several containers',
      announcing('--replica-announce-ip 192.168.1.5', ', scale: 2'),
      {},
      /192\.168\.1\.5 is announced by 2 containers$/,
    ],
    [
      'an ID shared by several sentinels',
      'services:\n  a: { image: redis }\n  s: { image: redis, command: redis-sentinel /s.conf, volumes: [./s.conf:/s.conf], scale: 3 }\n',
      { 's.conf': `sentinel resolve-hostnames yes\nsentinel myid ${'a'.repeat(40)}\nsentinel monitor m a 6379 2\n` },
      /^s\.conf:2: sentinel: 'sentinel myid a+' would be shared by 3 sentinels/,
    ],
  ])('an unknown or conflicting address, port or ID is rejected: %s', (_what, text, files, message) =>
    expect(messageOf(text, files)).toMatch(message),
  );
});

describe("Bitnami's images for Valkey", () => {
  test("Bitnami's Valkey and Valkey Sentinel images import as a deployment with sentinels", () => {
    const topology = load(`
x-base: &base { ALLOW_EMPTY_PASSWORD: "yes" }
services:
  main: { image: bitnami/valkey:8.0, environment: { <<: *base, VALKEY_REPLICATION_MODE: primary } }
  replica:
    image: bitnamilegacy/valkey:8.0
    environment: { <<: *base, VALKEY_REPLICATION_MODE: replica, VALKEY_SENTINEL_HOST: sentinel, VALKEY_SENTINEL_PRIMARY_NAME: m }
  sentinel:
    image: bitnami/valkey-sentinel:8.0
    environment: { VALKEY_PRIMARY_HOST: main, VALKEY_PRIMARY_SET: m, VALKEY_SENTINEL_QUORUM: 1 }
`);
    expect(topology.processes[1]?.directives.at(-1)).toEqual(['replicaof', 'main', '6379']);
    expect(topology.processes[1]?.entrypoint?.ask).toMatchObject({ primaryName: 'm', sentinels: ['sentinel:26379'] });
    expect(topology.processes[2]?.directives).toContainEqual(['sentinel', 'monitor', 'm', 'main', '6379', '1']);
    expect(topology.warnings).toEqual([]);
  });

  test("Bitnami's valkey-cluster image imports as a cluster", () => {
    const node = (name: string, more = ''): string =>
      `  ${name}: { image: bitnami/valkey-cluster:8.0, environment: { ALLOW_EMPTY_PASSWORD: "yes", VALKEY_NODES: "a b c"${more} } }\n`;
    expect(
      load(
        `services:\n${node('a')}${node('b')}${node('c', ', VALKEY_CLUSTER_CREATOR: "yes", VALKEY_CLUSTER_REPLICAS: 0')}`,
      ).cluster,
    ).toEqual({ create: ['a', 'b', 'c'], replicas: 0 });
  });
});

describe('placement of containers', () => {
  const file = (main: string, sentinel: string): string => `
services:
  main: { image: redis, ${main} }
  sentinel: { image: redis, command: redis-sentinel /s.conf, volumes: ['./s.conf:/s.conf'], ${sentinel} }
`;
  const conf = { 's.conf': 'sentinel resolve-hostnames yes\nsentinel monitor m main 6379 1\n' };

  test.each<[string, string, string]>([
    ['labels', 'labels: { faultline.machine: m1, faultline.zone: z1 }', 'labels: [faultline.machine=m1]'],
    [
      'Swarm placement constraints',
      'deploy: { placement: { constraints: ["node.hostname == m1", "node.labels.zone==z1"] } }',
      'deploy: { placement: { constraints: ["node.hostname==m1"] } }',
    ],
  ])("a container's host and zone are read from %s", (_what, main, sentinel) => {
    const topology = load(file(main, sentinel), conf);
    expect(topology.machines).toEqual([
      { name: 'main', zone: 'z1', address: '10.0.0.1', host: 'm1' },
      { name: 'sentinel', zone: 'z1', address: '10.0.0.2', host: 'm1' },
    ]);
    expect(topology.notes?.some((note) => note.includes('each container fails independently'))).toBe(false);
  });

  test("a container that uses another service's network runs on that service's machine", () => {
    const topology = load(file('labels: {}', 'network_mode: "service:main"'), conf);
    expect(topology.processes.map(({ machine }) => machine)).toEqual(['main', 'main']);
  });

  test('without host labels, each container is assumed to have its own machine, and the import reports this', () => {
    const topology = load(file('restart: always', 'restart: always'), conf);
    expect(topology.machines.map(({ name }) => name)).toEqual(['main', 'sentinel']);
    expect(topology.notes).toContainEqual(
      expect.stringContaining(
        'each container fails independently, and check also fails their shared Docker host unless you separate',
      ),
    );
    expect(topology.unplaced).toEqual(topology.machines.map(({ name }) => name));
  });

  test.each<[string, string, string, RegExp]>([
    [
      'two containers on the same address and port',
      'command: redis-server --port 26379',
      'network_mode: "service:main"',
      /sentinel and main are both on main and listen on port 26379/,
    ],
    [
      'one machine in two zones',
      'labels: { faultline.machine: m1, faultline.zone: a }',
      'labels: { faultline.machine: m1, faultline.zone: b }',
      /is on m1, which would then be in both a and b$/,
    ],
    [
      'a network_mode that refers to an unknown service',
      'labels: {}',
      'network_mode: "service:nobody"',
      /'nobody' is not a deployed service in this file$/,
    ],
    ['no network', 'network_mode: none', 'labels: {}', /services\.main\.network_mode: 'none' is not supported yet$/],
  ])('an invalid container placement is rejected: %s', (_what, main, sentinel, message) => {
    const port = /--port (\d+)/.exec(main)?.[1] ?? '6379';
    expect(messageOf(file(main, sentinel), { 's.conf': conf['s.conf'].replace('6379', port) })).toMatch(message);
  });
});
