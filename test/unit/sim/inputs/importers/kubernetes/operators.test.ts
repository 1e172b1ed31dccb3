/** Tests the import of custom resources of the spotahome and OT-CONTAINER-KIT Redis operators. */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { serviceLocator } from '../../../../../../sim/model/topology/serviceLocator.ts';
import {
  type ProcessSpec,
  type Topology,
  directiveOf,
  passwordOf,
} from '../../../../../../sim/model/topology/topology.ts';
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

const of = ({ processes }: Topology, name: string): ProcessSpec =>
  processes.find((process) => process.name === name) as ProcessSpec;
const resource = (group: string, kind: string, name: string, spec: string): string =>
  `apiVersion: ${group}\nkind: ${kind}\nmetadata: { name: ${name} }\nspec:\n${spec.replace(/^(?=.)/gm, '  ')}`;
const failover = (spec: string): string => resource('databases.spotahome.com/v1', 'RedisFailover', 'jobs', spec);
const opstree = (kind: string, name: string, spec: string): string =>
  resource('redis.redis.opstreelabs.in/v1beta2', kind, name, spec);
const watchOf = (process: ProcessSpec): readonly string[] =>
  process.directives
    .filter(([, word]) => /^(?:monitor|down-after|failover-timeout|parallel)/.test(word ?? ''))
    .map((words) => words.slice(3).join(' '));

describe('RedisFailover', () => {
  test('the data nodes of a RedisFailover forget their primary when they restart', () => {
    const topology = load(failover('redis: { replicas: 2 }\nsentinel: { replicas: 5 }\n'));
    expect(topology.processes.map(({ name }) => name)).toEqual([
      'rfr-jobs-0',
      'rfr-jobs-1',
      ...[0, 1, 2, 3, 4].map((index) => `rfs-jobs-${index}`),
    ]);
    expect([
      directiveOf(of(topology, 'rfr-jobs-0'), 'replicaof'),
      directiveOf(of(topology, 'rfr-jobs-1'), 'replicaof'),
    ]).toEqual([null, ['10.0.0.1', '6379']]);
    expect(of(topology, 'rfr-jobs-0').entrypoint).toEqual({
      ask: null,
      waitForPrimaryMs: 0,
      follows: '127.0.0.1:6379',
    });
    expect(watchOf(of(topology, 'rfs-jobs-0'))).toEqual(['10.0.0.1 6379 3', '5000', '10000', '1']);
    expect(of(topology, 'rfs-jobs-4')).toMatchObject({ configFile: 'ofPod', services: ['rfs-jobs-4'] });
    expect(topology.machines[0]?.pod).toEqual({
      set: 'rfr-jobs',
      graceMs: 30_000,
      awayMax: 1,
      update: { strategy: 'operator' },
    });
    expect(topology.machines[2]?.pod).toMatchObject({ inDeployment: true, update: { surgeMax: 2, unavailableMax: 1 } });
    expect(topology.operator).toEqual({
      resource: 'RedisFailover',
      name: 'redis-operator',
      primaryService: 'rfrm-jobs',
    });
    expect(topology.omissions).toBeUndefined();
  });

  test("custom probes, shutdown hook and tolerations of a RedisFailover replace the operator's", () => {
    const topology = load(
      failover(`redis:
  shutdownConfigMap: mine
  customReadinessProbe: { periodSeconds: 2, exec: { command: [redis-cli, ping] } }
  customLivenessProbe: { tcpSocket: { port: 6379 } }
  tolerations: [{ key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 10 }]
sentinel: { tolerations: [{ operator: Exists }] }
`),
    );
    const { probes = {}, preStop } = of(topology, 'rfr-jobs-0');
    expect([Object.keys(probes), probes.readiness?.everyMs, preStop]).toEqual([['readiness'], 2000, {}]);
    expect(topology.omissions?.map(({ name }) => name)).toEqual(['script']);
    expect([0, 3].map((index) => topology.machines[index]?.pod?.toleratesMs)).toEqual([10_000, 86_400_000]);
  });

  test("settings missing from a RedisFailover's sentinel customConfig get Sentinel's own defaults", () => {
    const spec =
      'redis: { port: 7000, customConfig: ["maxmemory 1gb"], storage: { persistentVolumeClaim: {} } }\nsentinel: { customConfig: ["failover-timeout 3000"] }\nauth: { secretPath: word }\n';
    const topology = load(
      failover(spec),
      'apiVersion: v1\nkind: Secret\nmetadata: { name: word }\nstringData: { password: open }\n',
    );
    expect(watchOf(of(topology, 'rfs-jobs-0'))).toEqual(['10.0.0.1 7000 2', '30000', '3000', '1']);
    expect(of(topology, 'rfr-jobs-0')).toMatchObject({ port: 7000, persistentData: true });
    expect([passwordOf(of(topology, 'rfr-jobs-0')), directiveOf(of(topology, 'rfr-jobs-0'), 'maxmemory')]).toEqual([
      'open',
      ['1gb'],
    ]);
  });
});

describe("OT-CONTAINER-KIT's operator", () => {
  const replication = opstree('RedisReplication', 'jobs', 'clusterSize: 3\nstorage: {}\n');

  test('a RedisReplication without sentinels is reached through the Service of its primary', () => {
    const topology = load(replication);
    expect(
      topology.processes.map((process) => [directiveOf(process, 'replicaof'), process.entrypoint?.follows]),
    ).toEqual([
      [null, null],
      [['10.0.0.1', '6379'], null],
      [['10.0.0.1', '6379'], null],
    ]);
    expect(serviceLocator(topology)).toEqual({ server: 'jobs-master:6379' });
    expect(of(topology, 'jobs-0')).toMatchObject({ persistentData: true, configFile: 'rewritten' });
    expect(of(topology, 'jobs-0').preStop).toBeUndefined();
  });

  test("a livenessProbe with only timing fields adjusts the operator's default PING probe", () => {
    const topology = load(opstree('Redis', 'one', 'livenessProbe: { failureThreshold: 9, timeoutSeconds: 0 }\n'));
    expect(topology.operator).toBeUndefined();
    expect(of(topology, 'one-0').probes).toMatchObject({
      liveness: { asks: [{ wants: ['PONG'] }], everyMs: 10_000, timeoutMs: 1000, failures: 9 },
      readiness: { failures: 3 },
    });
  });

  test('a RedisSentinel monitors its RedisReplication, whose nodes restart as primaries', () => {
    const topology = load(
      `${opstree('RedisSentinel', 'watch', 'clusterSize: 3\nredisSentinelConfig: { redisReplicationName: jobs, quorum: "3" }\n')}---\n${replication}`,
    );
    expect(topology.processes.map(({ name }) => name)).toEqual([
      'jobs-0',
      'jobs-1',
      'jobs-2',
      'watch-sentinel-0',
      'watch-sentinel-1',
      'watch-sentinel-2',
    ]);
    expect(watchOf(of(topology, 'watch-sentinel-0'))).toEqual(['10.0.0.1 6379 3', '5000', '10000', '1']);
    expect(of(topology, 'jobs-1').entrypoint).toEqual({ ask: null, waitForPrimaryMs: 0, follows: null });
    const own = load(opstree('RedisReplication', 'jobs', 'clusterSize: 2\nsentinel: { size: 5 }\n'));
    expect([own.processes.length, watchOf(of(own, 'jobs-s-0'))[0]]).toEqual([7, '10.0.0.1 6379 3']);
  });

  test('a RedisCluster resource distributes its replicas evenly among its primaries', () => {
    const topology = load(
      opstree(
        'RedisCluster',
        'jobs',
        'clusterSize: 3\nredisFollower: { replicas: 6, pdb: { enabled: true } }\nstorage: { nodeConfVolume: true }\n',
      ),
    );
    expect(topology.cluster?.create).toHaveLength(9);
    expect(directiveOf(of(topology, 'jobs-leader-0'), 'cluster-node-timeout')).toEqual(['5000']);
    expect(topology.cluster?.parts?.slice(2)).toEqual([
      { kind: 'primary', slots: [{ first: 10_923, last: 16_383 }] },
      ...[0, 1, 2, 0, 1, 2].map((primary) => ({ kind: 'replica', primary })),
    ]);
    expect(topology.machines[8]).toMatchObject({ name: 'jobs-follower-5', pod: { set: 'jobs-follower', awayMax: 2 } });
  });
});

describe('invalid custom resources', () => {
  const password = 'kubernetesConfig: { redisSecret: { name: word, key: word } }\n';
  test.each<[string, string, string]>([
    [
      'a bootstrapNode',
      failover('bootstrapNode: { host: x }\n'),
      'a.yaml:5: spec.bootstrapNode: changes what is started, which is not supported yet',
    ],
    [
      'a non-numeric replica count',
      failover('redis:\n  replicas: two\n'),
      "a.yaml:6: spec.redis.replicas: must be an integer from 0 to 100, not 'two'",
    ],
    [
      'sentinels without their RedisReplication',
      opstree('RedisSentinel', 'watch', 'redisSentinelConfig: { redisReplicationName: jobs }\n'),
      'a.yaml:5: spec.redisSentinelConfig.redisReplicationName: RedisReplication jobs is not in these files; pass its file too',
    ],
    [
      'sentinels without the password',
      `${opstree('RedisReplication', 'jobs', password)}---\n${opstree('RedisSentinel', 'watch', 'redisSentinelConfig: { redisReplicationName: jobs }\n')}`,
      'a.yaml:11: spec.redisSentinelConfig.redisReplicationPassword: sentinel auth-pass is missing, but jobs requires a password',
    ],
    [
      'too few leaders',
      opstree('RedisCluster', 'jobs', 'clusterSize: 2\n'),
      'a.yaml:5: spec.clusterSize: a cluster needs 3 primaries, but this one has 2',
    ],
    [
      'an unsupported operator',
      resource('kubedb.com/v1', 'Redis', 'jobs', 'replicas: 3\n'),
      'a.yaml:2: kind: Redis from kubedb.com is not supported yet; the resources of the spotahome and OT-CONTAINER-KIT redis-operators are supported',
    ],
  ])('an invalid or unsupported custom resource is rejected with its line and key: %s', (_what, text, message) =>
    expect(refusalOf(() => load(text))).toBe(message),
  );
});

test('a RedisCluster without a volume for nodes.conf loses that file at each restart, and keeps its data', () => {
  const { omissions = [], processes } = load(opstree('RedisCluster', 'jobs', 'storage: { nodeConfVolume: false }\n'));
  expect(omissions).toEqual([]);
  expect(processes[0]).toMatchObject({ persistentData: true, nodesFileLostAt: 'restart' });
});

test.each([
  ['redis:7.2.4', ['setting']],
  ['quay.io/opstree/redis:v7.2.3', []],
])(
  'the OT-CONTAINER-KIT operator is fully modelled only with its own image: %s reports the gaps %j',
  (image, names) => {
    const { omissions = [] } = load(opstree('RedisReplication', 'jobs', `kubernetesConfig: { image: '${image}' }\n`));
    expect(omissions.map(({ name }) => name)).toEqual(names);
  },
);
