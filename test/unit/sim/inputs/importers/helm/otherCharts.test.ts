/**
 * Tests charts that use different value keys: redis-ha, the Valkey project's chart, and Bitnami's before version 14.
 */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { type ProcessSpec, type Topology, passwordOf } from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const load = (text: string): Topology => {
  const topology = importDeployment([{ file: 'v.yaml', text }], noOtherFiles);
  expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
  return topology;
};

const one = (topology: Topology, name: string): ProcessSpec => {
  const found = topology.processes.find((process) => process.name === name);
  if (found === undefined)
    throw new Error(`no process ${name} among ${topology.processes.map((process) => process.name).join(', ')}`);
  return found;
};

const linesOf = (topology: Topology, name: string): readonly string[] =>
  one(topology, name).directives.map((words) => words.join(' '));

describe('redis-ha', () => {
  const VALUES = `replicas: 5
auth: true
redisPassword: geheim
redis:
  masterGroupName: cache
  config:
    save: '""'
    maxmemory-policy: null
    client-output-buffer-limit: ["normal 0 0 0", "pubsub 32mb 8mb 60"]
sentinel: { quorum: 3, config: { down-after-milliseconds: 5000 } }
`;

  test('the redis-ha chart has one pod per replica, and merges its defaults with the given values', () => {
    const topology = load(VALUES);
    expect(topology.machines.map(({ name }) => name)).toEqual([0, 1, 2, 3, 4].map((pod) => `redis-ha-server-${pod}`));
    expect(linesOf(topology, 'redis-ha-server-1')).toEqual([
      'port 6379',
      'client-output-buffer-limit normal 0 0 0',
      'client-output-buffer-limit pubsub 32mb 8mb 60',
      'maxmemory 0',
      'min-replicas-max-lag 5',
      'min-replicas-to-write 1',
      'rdbchecksum yes',
      'rdbcompression yes',
      'repl-diskless-sync yes',
      'save ',
      'requirepass geheim',
      'masterauth geheim',
      'replicaof 10.0.0.1 6379',
      'replica-announce-port 6379',
      'replica-announce-ip 10.0.0.2',
    ]);
    expect(linesOf(topology, 'redis-ha-server-4-sentinel')).toEqual(
      expect.arrayContaining([
        'sentinel monitor cache 10.0.0.1 6379 3',
        'sentinel down-after-milliseconds cache 5000',
        'sentinel failover-timeout cache 180000',
        'sentinel parallel-syncs cache 5',
        'sentinel auth-pass cache geheim',
      ]),
    );
    expect(topology.processes[0]?.sidecar).toEqual({ everyMs: 60_000, recheckMs: 10_000, resetAfter: 5 });
  });

  test('a redis-ha init container asks the sentinels for the primary, and falls back to the first pod', () => {
    const { entrypoint, configFile } = one(load(VALUES), 'redis-ha-server-0');
    expect(configFile).toBe('ofPod');
    expect(entrypoint?.ask).toMatchObject({
      primaryName: 'cache',
      tries: 3,
      otherwise: 'directives',
      mustAnswer: true,
      password: null,
    });
    expect(entrypoint?.ask?.sentinels).toHaveLength(5);
  });

  test('redis-ha supports announced host names, non-promotable replicas and HAProxy on separate nodes', () => {
    const topology = load(
      'redis-ha:\n  ro_replicas: "2"\n  haproxy: { enabled: true }\n  sentinel: { resolveHostnames: true, announceHostnames: true }\n',
    );
    expect(linesOf(topology, 'redis-ha-server-2')).toEqual(
      expect.arrayContaining(['replicaof redis-ha-announce-0.default.svc 6379', 'replica-priority 0']),
    );
    expect(topology.warnings).toEqual([
      'v.yaml:3: redis-ha.haproxy.enabled: assuming that no HAProxy pod shares a node with a Redis pod (use check --place to test a shared node)',
    ]);
  });
});

describe("the Valkey project's chart", () => {
  test("the Valkey project's chart defaults to a single server without AOF or persistent storage", () => {
    const topology = load('image: { repository: valkey/valkey }\nvalkeyConfig: "maxmemory 100mb"\n');
    expect(topology.processes).toMatchObject([
      {
        name: 'valkey',
        persistentData: false,
        configFile: 'ofPod',
        directives: [
          ['port', '6379'],
          ['protected-mode', 'no'],
          ['maxmemory', '100mb'],
        ],
      },
    ]);
    expect(load('dataStorage: { enabled: true, requestedSize: 5Gi }\n').processes[0]?.persistentData).toBe(true);
  });

  test("the Valkey project's chart adds replicas that authenticate with their ACL user's password", () => {
    const topology = load(`valkey:
  replica: { enabled: true, replicas: 3, minReplicasToWrite: 1, persistence: { size: 5Gi } }
  auth: { enabled: true, aclUsers: { default: { permissions: "~* &* +@all", password: geheim } } }
`);
    expect(topology.processes.map(({ name }) => name)).toEqual(['valkey-0', 'valkey-1', 'valkey-2', 'valkey-3']);
    expect(linesOf(topology, 'valkey-3')).toEqual([
      'port 6379',
      'protected-mode no',
      'replicaof valkey-0.valkey-headless.default.svc.cluster.local 6379',
      'replica-announce-ip valkey-3.valkey-headless.default.svc.cluster.local',
      'masterauth geheim',
      'masteruser default',
      'min-replicas-to-write 1',
      'min-replicas-max-lag 10',
      'user default on >geheim ~* &* +@all',
    ]);
    expect(topology.processes.map(passwordOf)).toEqual(['geheim', 'geheim', 'geheim', 'geheim']);
    expect(one(topology, 'valkey-0').aliases).toContain('valkey');
    expect(one(topology, 'valkey-1').aliases).not.toContain('valkey');
    expect(topology.warnings).toEqual([]);
  });

  test("values that would not work with the Valkey project's chart give a warning or an error", () => {
    expect(load('replica: { enabled: true }\n').warnings[0]).toMatch(
      /replica\.persistence\.size: is missing, and the chart does not install replicas without it$/,
    );
    expect(refusalOf(() => load('valkeyLogLevel: notice\nauth: { enabled: true }\n'))).toMatch(
      /^v\.yaml:2: auth\.enabled: is true without auth\.aclUsers/,
    );
    expect(
      load('service: { port: 6380 }\nreplica: { enabled: true, persistence: { size: 1Gi } }\n').warnings[0],
    ).toMatch(/^v\.yaml:1: service\.port: is 6380, so replicas connect to that port/);
  });
});

describe("Bitnami's chart before version 14", () => {
  test("Bitnami's chart before version 14 imports as a primary and replicas without sentinels", () => {
    const topology = load(
      'cluster: { enabled: true, slaveCount: 1 }\npassword: geheim\nredisPort: 7000\nmaster: { command: /run.sh }\nslave: { persistence: { enabled: false } }\n',
    );
    expect(topology.processes.map(({ name, persistentData }) => [name, persistentData])).toEqual([
      ['redis-master-0', true],
      ['redis-slave-0', false],
    ]);
    expect(linesOf(topology, 'redis-slave-0')).toEqual([
      'port 7000',
      'requirepass geheim',
      'masterauth geheim',
      'appendonly yes',
      'save ',
      'replicaof redis-master-0.redis-headless.default.svc.cluster.local 7000',
    ]);
    expect(load('cluster: { enabled: false }\nusePassword: false\n').processes).toHaveLength(1);
  });

  test("with sentinels, Bitnami's chart before version 14 has slaveCount pods that use IP addresses", () => {
    const topology = load(
      'redis:\n  cluster: { slaveCount: 3 }\n  usePassword: false\n  sentinel: { enabled: true, quorum: 2 }\n',
    );
    expect(topology.machines.map(({ name }) => name)).toEqual(['redis-node-0', 'redis-node-1', 'redis-node-2']);
    expect(linesOf(topology, 'redis-node-2-sentinel')).toEqual([
      'port 26379',
      'sentinel monitor mymaster 10.0.0.1 6379 2',
      'sentinel down-after-milliseconds mymaster 20000',
      'sentinel failover-timeout mymaster 18000',
      'sentinel parallel-syncs mymaster 1',
    ]);
    expect(one(topology, 'redis-node-1').entrypoint?.ask).toMatchObject({
      tries: 1,
      otherwise: 'exit',
      mustAnswer: true,
    });
  });
});

test.each([
  ['dandydev/redis-ha', 'Redis 8.8'],
  ['valkey/valkey', 'Valkey 9'],
])('values of %s that set no image get the default image of the assumed chart version', (chart, title) => {
  const notesOf = (text: string): unknown =>
    importDeployment([{ file: 'values.yaml', text }], noOtherFiles, [], { chart }).notes;
  expect(notesOf('resources: {}\n')).toEqual([`the images correspond to ${title}`]);
  expect(notesOf('image: { tag: latest }\n')).toContainEqual(expect.stringContaining(':latest does not identify'));
});
