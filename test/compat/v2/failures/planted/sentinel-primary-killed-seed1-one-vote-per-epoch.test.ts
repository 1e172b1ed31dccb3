/**
 * Found by `npx faultline explore` in sentinel/primary-killed, and shrunk:
 * one-vote-per-epoch: not exercised, expected holds (no votes)
 * Again: npx faultline replay failures/planted/sentinel-primary-killed-seed1-one-vote-per-epoch.json
 */
import { type ResolvedScenario, runScenario } from 'faultline';
import { expect, test } from 'vitest';

const scenario: ResolvedScenario = {
  topology: {
    name: 'sentinel.compose.yaml',
    machines: [
      { name: 'redis-main', zone: 'zone-a', address: '10.0.0.1' },
      { name: 'redis-replica-1', zone: 'zone-a', address: '10.0.0.2' },
      { name: 'redis-replica-2', zone: 'zone-a', address: '10.0.0.3' },
      { name: 'redis-sentinel-1', zone: 'zone-a', address: '10.0.0.4' },
      { name: 'redis-sentinel-2', zone: 'zone-a', address: '10.0.0.5' },
      { name: 'redis-sentinel-3', zone: 'zone-a', address: '10.0.0.6' },
    ],
    processes: [
      {
        name: 'redis-main',
        machine: 'redis-main',
        port: 6379,
        kind: 'redis',
        directives: [['appendonly', 'yes'], ['save', '']],
        configFile: 'set',
        persistentData: false,
        aliases: [],
        restart: 'no',
        isContainer: true,
        origin: 'sentinel.compose.yaml: services.redis-main',
      },
      {
        name: 'redis-replica-1',
        machine: 'redis-replica-1',
        port: 6379,
        kind: 'redis',
        directives: [['appendonly', 'yes'], ['save', ''], ['replicaof', 'redis-main', '6379']],
        configFile: 'set',
        entrypoint: { ask: null, waitForPrimaryMs: 30000 },
        persistentData: false,
        aliases: ['redis-replica'],
        restart: 'no',
        isContainer: true,
        origin: 'sentinel.compose.yaml: services.redis-replica',
      },
      {
        name: 'redis-replica-2',
        machine: 'redis-replica-2',
        port: 6379,
        kind: 'redis',
        directives: [['appendonly', 'yes'], ['save', ''], ['replicaof', 'redis-main', '6379']],
        configFile: 'set',
        entrypoint: { ask: null, waitForPrimaryMs: 30000 },
        persistentData: false,
        aliases: ['redis-replica'],
        restart: 'no',
        isContainer: true,
        origin: 'sentinel.compose.yaml: services.redis-replica',
      },
      {
        name: 'redis-sentinel-1',
        machine: 'redis-sentinel-1',
        port: 26379,
        kind: 'sentinel',
        directives: [
          ['port', '26379'],
          ['sentinel', 'resolve-hostnames', 'yes'],
          ['sentinel', 'monitor', 'mymain', 'redis-main', '6379', '2'],
          ['sentinel', 'down-after-milliseconds', 'mymain', '3000'],
          ['sentinel', 'failover-timeout', 'mymain', '18000'],
          ['sentinel', 'parallel-syncs', 'mymain', '1'],
        ],
        configFile: 'kept',
        persistentData: false,
        aliases: ['redis-sentinel'],
        restart: 'no',
        isContainer: true,
        origin: 'sentinel.compose.yaml: services.redis-sentinel',
      },
      {
        name: 'redis-sentinel-2',
        machine: 'redis-sentinel-2',
        port: 26379,
        kind: 'sentinel',
        directives: [
          ['port', '26379'],
          ['sentinel', 'resolve-hostnames', 'yes'],
          ['sentinel', 'monitor', 'mymain', 'redis-main', '6379', '2'],
          ['sentinel', 'down-after-milliseconds', 'mymain', '3000'],
          ['sentinel', 'failover-timeout', 'mymain', '18000'],
          ['sentinel', 'parallel-syncs', 'mymain', '1'],
        ],
        configFile: 'kept',
        persistentData: false,
        aliases: ['redis-sentinel'],
        restart: 'no',
        isContainer: true,
        origin: 'sentinel.compose.yaml: services.redis-sentinel',
      },
      {
        name: 'redis-sentinel-3',
        machine: 'redis-sentinel-3',
        port: 26379,
        kind: 'sentinel',
        directives: [
          ['port', '26379'],
          ['sentinel', 'resolve-hostnames', 'yes'],
          ['sentinel', 'monitor', 'mymain', 'redis-main', '6379', '2'],
          ['sentinel', 'down-after-milliseconds', 'mymain', '3000'],
          ['sentinel', 'failover-timeout', 'mymain', '18000'],
          ['sentinel', 'parallel-syncs', 'mymain', '1'],
        ],
        configFile: 'kept',
        persistentData: false,
        aliases: ['redis-sentinel'],
        restart: 'no',
        isContainer: true,
        origin: 'sentinel.compose.yaml: services.redis-sentinel',
      },
    ],
    warnings: [],
    notes: [
      'everything runs as Redis 7.0.15, whatever the images say; --as has another version',
      'Redis 7.2 differs from it: RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus, blocked commands that are executed anew',
      'each container is taken to be a machine of its own, in one zone; labels faultline.machine and faultline.zone, or check --place, say otherwise',
    ],
    phrases: {
      'everything runs as Redis 7.0.15, whatever the images say; --as has another version': {
        code: 'everything runs as Redis 7.0.15, whatever the images say; --as has another version',
        values: {},
      },
      'Redis 7.2 differs from it: RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus, blocked commands that are executed anew': {
        code: '{0} differs from it: {1}',
        values: {
          '0': 'Redis 7.2',
          '1': {
            code: 'RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus, blocked commands that are executed anew',
            values: {},
          },
        },
      },
      'each container is taken to be a machine of its own, in one zone; labels faultline.machine and faultline.zone, or check --place, say otherwise': {
        code: 'each container is taken to be a machine of its own, in one zone; labels faultline.machine and faultline.zone, or check --place, say otherwise',
        values: {},
      },
    },
  },
  workload: {
    clients: [
      {
        name: 'C1',
        kind: 'setAdd',
        zone: 'zone-a',
        operationsPerSecond: 10,
        timeoutMs: 1000,
        sentinel: {
          name: 'mymain',
          sentinels: ['redis-sentinel-1:26379', 'redis-sentinel-2:26379', 'redis-sentinel-3:26379'],
          listens: false,
        },
      },
      {
        name: 'C2',
        kind: 'setAdd',
        zone: 'zone-a',
        operationsPerSecond: 10,
        timeoutMs: 1000,
        sentinel: {
          name: 'mymain',
          sentinels: ['redis-sentinel-1:26379', 'redis-sentinel-2:26379', 'redis-sentinel-3:26379'],
          listens: false,
        },
      },
      {
        name: 'C3',
        kind: 'register',
        zone: 'zone-a',
        operationsPerSecond: 10,
        timeoutMs: 1000,
        sentinel: {
          name: 'mymain',
          sentinels: ['redis-sentinel-1:26379', 'redis-sentinel-2:26379', 'redis-sentinel-3:26379'],
          listens: false,
        },
      },
    ],
    probes: [
      {
        name: 'P1',
        zone: 'zone-a',
        sentinel: {
          name: 'mymain',
          sentinels: ['redis-sentinel-1:26379', 'redis-sentinel-2:26379', 'redis-sentinel-3:26379'],
          listens: false,
        },
      },
    ],
  },
  durationMs: 60000,
  settlingMs: 45000,
  name: 'sentinel/primary-killed',
  teaches: 'A killed primary is replaced within seconds, by majority; when it comes back it is made a replica.',
  plan: [
    { when: { atMs: 20000 }, do: 'kill', target: 'the primary' },
    { when: { atMs: 40000 }, do: 'start', target: 'redis-main' },
  ],
  expects: {
    verdicts: {
      'ledger-no-bugs': 'holds',
      'history-prefix': 'holds',
      'equal-offset-equal-data': 'holds',
      convergence: 'holds',
      'service-restored': 'holds',
      'model-agrees': 'holds',
      'one-vote-per-epoch': 'holds',
      'one-leader-per-epoch': 'holds',
      'epochs-never-go-back': 'holds',
      'failover-needs-quorum-and-majority': 'holds',
      'priority-zero-never-promoted': 'holds',
      'only-listed-replicas-promoted': 'holds',
      'sentinels-agree': 'holds',
      'one-writable-primary': 'holds',
    },
    failovers: { min: 1, max: 1 },
    lost: { max: 0 },
    unavailableMs: { min: 3000, max: 9000 },
  },
};

test('sentinel/primary-killed, seed 1: one-vote-per-epoch', () => {
  const report = runScenario(scenario, 1, { bugs: ['neverFailsOver'] });
  expect(report.failures, 'again: npx faultline replay failures/planted/sentinel-primary-killed-seed1-one-vote-per-epoch.json').toEqual([]);
}, 60_000);
