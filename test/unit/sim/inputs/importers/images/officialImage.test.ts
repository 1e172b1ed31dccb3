/**
 * Tests Compose files with the official images: the directives that result from their command and mounted
 * configuration.
 */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ProcessSpec, Topology } from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

type Files = Readonly<Record<string, string>>;

const readerOf =
  (files: Files) =>
  (file: string): string => {
    const text = files[file];
    if (text === undefined) throw new ScenarioError(`${file}: file not found or directory`);
    return text;
  };

const load = (text: string, files: Files = {}): Topology =>
  importDeployment([{ file: 'c.yaml', text }], readerOf(files));

const messageOf = (text: string, files: Files = {}): string => refusalOf(() => load(text, files));

const one = (topology: Topology, name: string): ProcessSpec => {
  const found = topology.processes.find((process) => process.name === name);
  if (found === undefined) throw new Error(`no process ${name}`);
  return found;
};

const service = (lines: string): string => `services:\n  a:\n    image: redis:7.0\n${lines.replace(/^/gm, '    ')}\n`;

/** The directive that the importer adds because the official image is built with protected mode off. */
const OPEN = ['protected-mode', 'no'];

describe('the official image', () => {
  test('the official image has no configuration file by default, and keeps /data on a volume', () => {
    const topology = load(service('restart: unless-stopped'));
    expect(topology.processes).toEqual([
      {
        name: 'a',
        kind: 'redis',
        machine: 'a',
        port: 6379,
        aliases: [],
        directives: [OPEN],
        configFile: 'none',
        restart: 'unless-stopped',
        persistentData: true,
        isContainer: true,
        dockerDns: {},
        origin: 'c.yaml: services.a',
      },
    ]);
    expect(topology.notes).toEqual(['the images correspond to Redis 7.0']);
    expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
  });

  test.each<[string, string, (readonly string[])[]]>([
    [
      'a string',
      'command: redis-server --appendonly yes --save "" --requirepass "a b"',
      [
        ['appendonly', 'yes'],
        ['save', ''],
        ['requirepass', 'a b'],
      ],
    ],
    [
      'a list',
      'command: ["redis-server", "--appendonly", "yes", "--save", "60 1"]',
      [
        ['appendonly', 'yes'],
        ['save', '60 1'],
      ],
    ],
    [
      'options alone',
      'command: --maxmemory-policy allkeys-lru --port 7000',
      [
        ['maxmemory-policy', 'allkeys-lru'],
        ['port', '7000'],
      ],
    ],
    [
      'a folded YAML string',
      'command: >\n  redis-server\n  --appendonly yes\n  --repl-diskless-sync no',
      [
        ['appendonly', 'yes'],
        ['repl-diskless-sync', 'no'],
      ],
    ],
    ['a shell command', 'command: sh -c "sleep 2 && exec redis-server --appendonly yes"', [['appendonly', 'yes']]],
    [
      'a shell command with a variable',
      "environment: { PASS: geheim }\ncommand: [sh, -c, 'redis-server --requirepass $$PASS']",
      [['requirepass', 'geheim']],
    ],
    [
      'arguments to a custom entrypoint',
      'entrypoint: [redis-server]\ncommand: [--appendonly, yes]',
      [['appendonly', 'yes']],
    ],
    [
      'arguments that contain spaces',
      'command: [redis-server, --appendonly no, --save, --requirepass "a b"]',
      [
        ['appendonly', 'no'],
        ['save', ''],
        ['requirepass', 'a b'],
      ],
    ],
    ['options with legacy names', 'command: redis-server --slave-priority 10', [['replica-priority', '10']]],
  ])("the official image's command is converted to directives when given as %s", (_what, lines, directives) => {
    expect(load(service(lines)).processes[0]?.directives).toEqual([OPEN, ...directives]);
  });

  test('official images can be configured by mounted files, command options and mounted directories', () => {
    const topology = load(
      `
services:
  redis-main:
    image: docker.io/library/redis:7.2-alpine
    command: redis-server /usr/local/etc/redis/redis.conf --appendonly no
    volumes: ['./conf:/usr/local/etc/redis:ro', 'data:/data']
  redis-replica:
    image: redis:7.2
    command: redis-server --replicaof redis-main 6380 --masterauth geheim
    deploy: { replicas: 2 }
    tmpfs: /data
  sentinel:
    image: redis:7.2
    command: redis-sentinel /etc/redis/sentinel.conf
    volumes: ['./sentinel:/etc/redis']
volumes: { data: }
`,
      {
        'conf/redis.conf': 'port 6380\nrequirepass geheim\nappendonly yes\ninclude /usr/local/etc/redis/more.conf\n',
        'conf/more.conf': 'min-slaves-to-write 1\n',
        'sentinel/sentinel.conf':
          'sentinel resolve-hostnames yes\nsentinel monitor main redis-main 6380 1\nsentinel auth-pass main geheim\nsentinel down-after-milliseconds main 3000\n',
      },
    );
    expect(one(topology, 'redis-main')).toMatchObject({
      port: 6380,
      configFile: 'rewritten',
      persistentData: true,
      directives: [
        OPEN,
        ['port', '6380'],
        ['requirepass', 'geheim'],
        ['appendonly', 'yes'],
        ['min-replicas-to-write', '1'],
        ['appendonly', 'no'],
      ],
    });
    expect(one(topology, 'redis-replica-2')).toMatchObject({
      configFile: 'none',
      persistentData: false,
      directives: [OPEN, ['masterauth', 'geheim'], ['replicaof', 'redis-main', '6380']],
    });
    expect(one(topology, 'redis-replica-2').entrypoint).toBeUndefined();
    expect(one(topology, 'sentinel')).toMatchObject({
      kind: 'sentinel',
      port: 26379,
      configFile: 'kept',
      persistentData: true,
    });
    expect(topology.notes?.[0]).toBe('the images correspond to Redis 7.2');
  });

  test('files named by --aclfile and --include are read as if a configuration file named them', () => {
    const lines =
      'command: redis-server --aclfile users.acl --include /more.conf --appendonly no\nvolumes: ["./users.acl:/data/users.acl", "./more.conf:/more.conf"]';
    expect(
      load(service(lines), { 'users.acl': 'user default on >geheim ~* +@all\n', 'more.conf': 'appendonly yes\n' })
        .processes[0]?.directives,
    ).toEqual([OPEN, ['user', 'default', 'on', '>geheim', '~*', '+@all'], ['appendonly', 'yes'], ['appendonly', 'no']]);
    expect(messageOf(service('command: redis-server --aclfile users.acl'))).toBe(
      "c.yaml:4: services.a.command: 'users.acl' not found",
    );
  });

  test('a sentinel loses its state if its file is copied at each start or mounted as a single file', () => {
    const conf = { 's.conf': 'sentinel resolve-hostnames yes\nsentinel monitor main a 6379 1\n' };
    const withSentinel = (lines: string): string =>
      `${service('')}  s:\n    image: redis\n${lines.replace(/^/gm, '    ')}\n`;
    const copied = load(
      withSentinel(
        'command: sh -c "cp /mnt/s.conf /tmp/sentinel.conf && redis-server /tmp/sentinel.conf --sentinel"\nvolumes: ["./s.conf:/mnt/s.conf:ro"]',
      ),
      conf,
    );
    expect(one(copied, 's').configFile).toBe('rewritten');
    const single = load(withSentinel('command: redis-sentinel /s.conf\nvolumes: ["./s.conf:/s.conf"]'), conf);
    expect(one(single, 's').configFile).toBe('rewritten');
    expect(single.warnings).toEqual([
      "c.yaml:7: services.s.command: '/s.conf' is mounted as a single file, which cannot be replaced: the sentinel loses its state on every start",
    ]);
    expect(() => load(withSentinel('command: redis-sentinel /s.conf\nvolumes: ["./s.conf:/s.conf:ro"]'), conf)).toThrow(
      /^c\.yaml:7: services\.s\.command: '\/s\.conf' is mounted read-only, and a sentinel does not start/,
    );
  });

  test('a configuration inlined in the Compose file is read, and its errors give the Compose line', () => {
    const text = `${service('command: redis-server /redis.conf\nconfigs:\n  - source: mine\n    target: /redis.conf')}configs:\n  mine:\n    content: |\n      appendonly yes\n      tls-port 0\n`;
    const topology = load(text);
    expect(topology.processes[0]?.directives).toEqual([OPEN, ['appendonly', 'yes'], ['tls-port', '0']]);
    expect(topology.warnings).toEqual([]);
    expect(messageOf(text.replace('tls-port 0', 'maxmemory lots'))).toBe(
      "c.yaml:12: maxmemory: the server rejects 'maxmemory lots': argument must be a memory value (fix: correct or remove this directive)",
    );
  });

  test('the official Valkey image supports valkey-server and VALKEY_EXTRA_FLAGS', () => {
    const topology = load(`
services:
  a: { image: 'valkey/valkey:8.0', environment: { VALKEY_EXTRA_FLAGS: '--appendonly yes' } }
  b: { image: 'ghcr.io/valkey/valkey:8.1', command: valkey-server --replicaof a 6379 }
`);
    expect(topology.processes.map(({ directives }) => directives)).toEqual([
      [OPEN, ['appendonly', 'yes']],
      [OPEN, ['replicaof', 'a', '6379']],
    ]);
    expect(topology.processes.map(({ version }) => version)).toEqual(['valkey-8', 'valkey-8.1']);
  });

  test('a cluster that a service creates with redis-cli is imported with its fixed addresses', () => {
    const nodes = [1, 2, 3, 4, 5, 6]
      .map(
        (number) => `
  n${number}:
    image: redis:7.0
    command: redis-server --cluster-enabled yes --cluster-node-timeout 5000
    networks: { net: { ipv4_address: 172.20.0.1${number} } }`,
      )
      .join('');
    const creator = `
  creator:
    image: redis:7.0
    depends_on: [n1]
    networks: { net: { ipv4_address: 172.20.0.99 } }
    command: redis-cli --cluster create ${[1, 2, 3, 4, 5, 6].map((number) => `172.20.0.1${number}:6379`).join(' ')} --cluster-replicas 1 --cluster-yes`;
    const networks = '\nnetworks: { net: { ipam: { config: [{ subnet: 172.20.0.0/16 }] } } }\n';
    const topology = load(`services:${nodes}${creator}${networks}`);
    expect(topology.cluster).toEqual({ create: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'], replicas: 1 });
    expect(topology.machines.map(({ address }) => address)).toEqual(
      [1, 2, 3, 4, 5, 6].map((number) => `172.20.0.1${number}`),
    );
    const byHand = load(`services:${nodes}${networks}`);
    expect(byHand.cluster).toEqual(topology.cluster);
    expect(byHand.warnings).toEqual([
      'c.yaml:2: services.n1: no command that creates the cluster was recognised; assuming it is created from all 6 nodes, with 1 replica per primary',
    ]);
  });

  test('services with network_mode host share one machine and reach each other at 127.0.0.1', () => {
    const topology = load(`
services:
  main: { image: redis, network_mode: host, command: redis-server --port 7001 }
  follower: { image: redis, network_mode: host, command: [redis-server, --port 7002, --slaveof, 127.0.0.1 7001] }
`);
    expect(topology.machines).toEqual([{ name: 'host', zone: 'zone-a', address: '10.0.0.1' }]);
    expect(one(topology, 'follower').directives).toContainEqual(['replicaof', '127.0.0.1', '7001']);
  });

  test.each<[string, string, Files, RegExp]>([
    [
      'an unknown directive',
      'command: redis-server --apendonly yes',
      {},
      /^c\.yaml:4: services\.a\.command: the server rejects 'apendonly yes': Bad directive or wrong number of arguments \(fix: /,
    ],
    [
      'a wrong value in a file',
      'command: redis-server /r.conf\nvolumes: ["./r.conf:/r.conf"]',
      { 'r.conf': '# mine\nport 70000\n' },
      /^r\.conf:2: port: the server rejects 'port 70000': argument must be between 0 and 65535 inclusive \(fix: /,
    ],
    [
      'a configuration file that is not mounted',
      'command: redis-server /r.conf',
      {},
      /^c\.yaml:4: services\.a\.command: '\/r\.conf' is not in the image/,
    ],
    [
      'a file that cannot be read',
      'command: redis-server /r.conf\nvolumes: ["./r.conf:/r.conf"]',
      {},
      /^c\.yaml:5: services\.a\.volumes: refers to a file that cannot be read: r\.conf: file not found or directory$/,
    ],
    [
      'a circular include',
      'command: redis-server /r.conf\nvolumes: ["./r.conf:/r.conf"]',
      { 'r.conf': 'include /r.conf\n' },
      /^r\.conf:1: include: '\/r\.conf' includes itself$/,
    ],
    [
      "arguments that depend on a command's runtime output",
      'command: sh -c "redis-server $$(cat /flags)"',
      {},
      /: what is started depends on the runtime output of 'cat \/flags', /,
    ],
    ['a script that is not mounted', 'command: ["sh", "/start.sh"]', {}, /runs a script that is not in this file$/],
    ['no server at all', 'command: sleep infinity', {}, /: waits forever, and starts no server$/],
    [
      'a server in the background',
      'command: redis-server --daemonize yes',
      {},
      /is yes: the container exits as soon as/,
    ],
    [
      'a sentinel without a configuration file',
      'command: redis-server --sentinel',
      {},
      /a sentinel does not start without a configuration file: Sentinel needs config file/,
    ],
    [
      'an unknown primary host',
      'command: redis-server --replicaof nobody 6379',
      {},
      /'nobody' is not a service in this file/,
    ],
    [
      'a server that replicates from itself',
      'command: redis-server --replicaof a 6379',
      {},
      /refers to the service itself$/,
    ],
    [
      'localhost as the primary',
      'command: redis-server --replicaof localhost 6379',
      {},
      /'localhost' is the container itself$/,
    ],
  ])('an invalid service with the official image gives a specific error: %s', (_what, lines, files, message) => {
    expect(messageOf(service(lines), files)).toMatch(message);
  });

  test.each<[string, string, RegExp]>([
    [
      'a missing password',
      '--requirepass x',
      /^c\.yaml:7: services\.b\.command: masterauth is missing, but a requires a password$/,
    ],
    [
      'binding to the loopback interface',
      '--bind 127.0.0.1',
      /^c\.yaml:4: services\.a\.command: a listens only on 127\.0\.0\.1, so b could not connect to it$/,
    ],
    [
      'protected mode',
      '--protected-mode yes',
      /^c\.yaml:4: services\.a\.command: a is in protected mode without a password, so b could not connect to it$/,
    ],
    ['a wrong port', '--port 7000', /^c\.yaml:7: services\.b\.command: is 6379, but a listens on 7000$/],
  ])('a deployment is rejected if %s prevents the replica from connecting to its primary', (_what, flags, message) => {
    expect(
      messageOf(
        `${service(`command: redis-server ${flags}`)}  b:\n    image: redis\n    command: redis-server --replicaof a 6379\n`,
      ),
    ).toMatch(message);
  });
});
