/** Tests the Compose importer: it accepts the forms found in real files, and gives a one-line error for the rest. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { passwordOf } from '../../../../../../sim/model/topology/topology.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const seed = (name: string): string =>
  readFileSync(new URL(`../../../../../../scenarios/seeds/${name}`, import.meta.url), 'utf8');

const redis = (name: string, lines: readonly string[], environment: readonly string[] = []): string =>
  [
    `  ${name}:`,
    '    image: bitnami/redis:7.2',
    ...lines.map((line) => `    ${line}`),
    '    environment:',
    '      - ALLOW_EMPTY_PASSWORD=yes',
    ...environment.map((line) => `      - ${line}`),
  ].join('\n');

const compose = (...services: readonly string[]): string => `services:\n${services.join('\n')}\n`;

const MAIN = redis('redis-main', [], ['REDIS_REPLICATION_MODE=master']);
const REPLICA = redis('redis-replica', [], ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=redis-main']);

const load = (text: string): Topology => importDeployment([{ file: 'a.yaml', text }], noOtherFiles);

const messageOf = (text: string): string => refusalOf(() => load(text));

/** The default persistence settings of the Bitnami image. */
const SAVED = [
  ['appendonly', 'yes'],
  ['save', ''],
];
const AOF = ['appendonly', 'yes'];

describe('the Compose importer', () => {
  test('the replication example imports as a primary and two replicas, warning that REDIS_MASTER_HOST is unset', () => {
    const topology = importDeployment(
      [{ file: 'replication.compose.yaml', text: seed('replication.compose.yaml') }],
      noOtherFiles,
    );
    expect(topology.processes.map(({ name, directives }) => [name, directives])).toEqual([
      ['redis-main', [...SAVED]],
      ['redis-replica-1', [...SAVED, ['replicaof', 'redis-main', '6379']]],
      ['redis-replica-2', [...SAVED, ['replicaof', 'redis-main', '6379']]],
    ]);
    expect(topology.machines.map(({ address, zone }) => `${address} ${zone}`)).toEqual([
      '10.0.0.1 zone-a',
      '10.0.0.2 zone-a',
      '10.0.0.3 zone-a',
    ]);
    expect(topology.processes[1]?.aliases).toEqual(['redis-replica']);
    expect(topology.warnings).toEqual([
      expect.stringContaining(
        'replication.compose.yaml:13: services.redis-replica.environment.REDIS_MASTER_HOST: is missing',
      ),
    ]);
  });

  test('the standalone example imports as a single node', () => {
    const topology = importDeployment(
      [{ file: 'standalone.compose.yaml', text: seed('standalone.compose.yaml') }],
      noOtherFiles,
    );
    expect(topology.processes.map(({ name }) => name)).toEqual(['redis']);
  });

  test.each(['main', 'master', 'Master', 'primary'])('REDIS_REPLICATION_MODE=%s imports as a primary', (mode) => {
    expect(load(compose(redis('a', [], [`REDIS_REPLICATION_MODE=${mode}`]))).processes[0]?.directives).toEqual([
      ...SAVED,
    ]);
  });

  test.each(['Secondary', 'slave', 'replica', 'SLAVE'])('REDIS_REPLICATION_MODE=%s imports as a replica', (mode) => {
    const topology = load(compose(MAIN, redis('b', [], [`REDIS_REPLICATION_MODE=${mode}`])));
    expect(topology.processes[1]?.directives).toEqual([...SAVED, ['replicaof', 'redis-main', '6379']]);
  });

  test('a Valkey service is imported with its environment map, port, zone, volume and restart policy', () => {
    const topology = load(`
services:
  a:
    image: docker.io/bitnami/valkey:\${TAG:-8.0}@sha256:0123abcd
    restart: on-failure:3
    labels: { faultline.zone: zone-b }
    volumes: ['data:/bitnami/valkey/data']
    environment:
      ALLOW_EMPTY_PASSWORD: true
      VALKEY_REPLICATION_MODE: primary
      VALKEY_PORT_NUMBER: 7000
      VALKEY_EXTRA_FLAGS: --repl-backlog-size 16384 --repl-timeout 30
      VALKEY_AOF_ENABLED: no
volumes: { data: }
`);
    expect(topology.processes[0]).toMatchObject({
      port: 7000,
      restart: 'on-failure',
      restartsMax: 3,
      persistentData: true,
      directives: [
        ['port', '7000'],
        ['save', ''],
        ['replica-announce-port', '6379'],
        ['repl-backlog-size', '16384'],
        ['repl-timeout', '30'],
      ],
    });
    expect(topology.machines[0]?.zone).toBe('zone-b');
    expect(topology.warnings).toEqual([
      expect.stringContaining('variable TAG is not set'),
      'a.yaml:11: services.a.environment.VALKEY_PORT_NUMBER: the image announces port 6379, but this node listens on 7000',
    ]);
  });

  test('the Compose importer resolves YAML anchors and merge keys', () => {
    const topology = load(`
x-redis: &redis
  image: bitnami/redis:7.2
  environment: &environment { ALLOW_EMPTY_PASSWORD: "yes", REDIS_REPLICATION_MODE: master }
services:
  a: { <<: *redis }
  b:
    <<: *redis
    environment: { <<: *environment, REDIS_REPLICATION_MODE: slave }
`);
    expect(topology.processes[1]?.directives).toEqual([...SAVED, ['replicaof', 'a', '6379']]);
  });

  test('Bitnami variables for passwords, save points and announced addresses become directives', () => {
    const topology = load(
      compose(
        redis(
          'redis-main',
          [],
          ['REDIS_REPLICATION_MODE=master', 'REDIS_PASSWORD=geheim', 'REDIS_RDB_POLICY=900#1 60#5'],
        ),
        redis(
          'redis-replica',
          [],
          [
            'REDIS_REPLICATION_MODE=slave',
            'REDIS_MASTER_HOST=redis-main',
            'REDIS_MASTER_PASSWORD=geheim',
            'REDIS_PASSWORD=other',
            'REDIS_RDB_POLICY_DISABLED=yes',
            'REDIS_REPLICA_IP=replica.example',
            'REDIS_REPLICA_PORT=16379',
          ],
        ),
      ),
    );
    expect(topology.processes.map(({ directives }) => directives)).toEqual([
      [AOF, ['save', '900', '1'], ['save', '60', '5'], ['requirepass', 'geheim'], ['masterauth', 'geheim']],
      [
        AOF,
        ['save', ''],
        ['requirepass', 'other'],
        ['masterauth', 'geheim'],
        ['replica-announce-ip', 'replica.example'],
        ['replica-announce-port', '16379'],
        ['replicaof', 'redis-main', '6379'],
      ],
    ]);
    expect(topology.processes.map(passwordOf)).toEqual(['geheim', 'other']);
  });

  test('Bitnami entrypoints reapply the environment on restart, and a replica waits for its primary', () => {
    const [main, replica] = load(compose(MAIN, REPLICA)).processes;
    expect(main).toMatchObject({ configFile: 'set' });
    expect(main).not.toHaveProperty('entrypoint');
    expect(replica).toMatchObject({ configFile: 'set', entrypoint: { ask: null, waitForPrimaryMs: 30_000 } });
  });

  test('a service key that is not modelled gets exactly one warning', () => {
    const topology = load(compose(redis('a', ['uts: host', 'healthcheck: {}', 'mem_swappiness: 2'])));
    expect(topology.warnings.filter((warning) => warning.includes('ignored'))).toEqual([
      'a.yaml:4: services.a.uts: is ignored',
    ]);
  });

  test.each<[string, string, RegExp]>([
    ['an empty file', '', /^a\.yaml:1: file: is empty$/],
    ['no services', 'version: "3"', /^a\.yaml:1: services: is missing$/],
    ['broken YAML', 'services: [', /^a\.yaml:1: YAML: /],
    ['a duplicate key', `${compose(MAIN)}services: {}`, /services: is specified twice$/],
    [
      'a KeyDB image',
      'services:\n  db:\n    image: eqalpha/keydb\n',
      /^a\.yaml:3: services\.db\.image: unknown image 'eqalpha\/keydb'/,
    ],
    ['no image', 'services:\n  db: {}\n', /^a\.yaml:1: services: no Redis or Valkey container found/],
    [
      'a service built from source',
      compose(redis('a', ['build: .'])),
      /^a\.yaml:4: services\.a\.build: is built from source, so this file does not show what it runs$/,
    ],
    [
      'a password file that is not mounted',
      compose(redis('a', [], ['REDIS_PASSWORD_FILE=/run/secret'])),
      /REDIS_PASSWORD_FILE: '\/run\/secret' is not provided by any mount in this file$/,
    ],
    [
      'a password with a tab',
      compose(redis('a', [], ['REDIS_PASSWORD=ge\theim'])),
      /must not contain control characters/,
    ],
    [
      'a replica that does not know the password',
      compose(redis('redis-main', [], ['REDIS_PASSWORD=a']), REPLICA),
      /^a\.yaml:7: services\.redis-replica\.environment\.REDIS_MASTER_PASSWORD: masterauth is missing, but redis-main requires a password$/,
    ],
    [
      'a replica with a wrong password',
      compose(
        redis('redis-main', [], ['REDIS_PASSWORD=a']),
        `${REPLICA}
      - REDIS_MASTER_PASSWORD=b`,
      ),
      /^a\.yaml:13: .*REDIS_MASTER_PASSWORD: does not match the password of redis-main$/,
    ],
    [
      'a password for a primary without one',
      compose(
        MAIN,
        `${REPLICA}
      - REDIS_MASTER_PASSWORD=b`,
      ),
      /is set, but redis-main has no password$/,
    ],
    ['an invalid save point', compose(redis('a', [], ['REDIS_RDB_POLICY=900'])), /'900' is not a valid save point/],
    ['no password and no ALLOW_EMPTY_PASSWORD', 'services:\n  a: { image: bitnami/redis }\n', /refuses to start/],
    ['an invalid replication mode', compose(redis('a', [], ['REDIS_REPLICATION_MODE=boss'])), /'boss' is neither/],
    [
      'a primary host without a replication mode',
      compose(MAIN, redis('b', [], ['REDIS_MASTER_HOST=redis-main'])),
      /REPLICATION_MODE is not$/,
    ],
    [
      'an unknown host',
      compose(MAIN, redis('b', [], ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=c'])),
      /^a\.yaml:12: services\.b\.environment\.REDIS_MASTER_HOST: 'c' is not a service in this file \(available: redis-main, b\)$/,
    ],
    [
      'a replica of itself',
      compose(MAIN, redis('b', [], ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=b'])),
      /refers to the service itself$/,
    ],
    [
      'replicas of each other',
      compose(
        redis('a', [], ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=b']),
        redis('b', [], ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=a']),
      ),
      /forms a replication/,
    ],
    ['no primary', compose(redis('b', [], ['REDIS_REPLICATION_MODE=slave'])), /there is no primary$/],
    [
      'two primaries to choose from',
      compose(MAIN, redis('a', []), redis('b', [], ['REDIS_REPLICATION_MODE=slave'])),
      /more than one primary$/,
    ],
    [
      'the wrong port',
      compose(
        MAIN,
        redis(
          'b',
          [],
          ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=redis-main', 'REDIS_MASTER_PORT_NUMBER=7000'],
        ),
      ),
      /is 7000, but redis-main listens on 6379$/,
    ],
    ['an out-of-range port', compose(redis('a', [], ['REDIS_PORT_NUMBER=99999'])), /integer from 1 to 65535/],
    [
      'a named container with replicas',
      compose(redis('a', ['container_name: x', 'deploy: { replicas: 2 }'])),
      /cannot be shared by 2 replicas$/,
    ],
    [
      'a host port published twice',
      compose(redis('a', ['ports: ["1:6379"]']), redis('b', ['ports: ["1:6379"]'])),
      /already published by a$/,
    ],
    [
      'conflicting deploy.replicas and scale',
      compose(redis('a', ['scale: 2', 'deploy: { replicas: 3 }'])),
      /deploy\.replicas is 3$/,
    ],
    ['a hostname used by two services', compose(redis('a', ['hostname: b']), redis('b', [])), /uses the name 'b'/],
    ['an unknown dependency', compose(redis('a', ['depends_on: [z]'])), /'z' is not a service/],
    [
      'circular dependencies',
      compose(redis('a', ['depends_on: [b]']), redis('b', ['depends_on: [a]'])),
      /circular dependency between services$/,
    ],
    ['an undeclared volume', compose(redis('a', ['volumes: ["data:/bitnami"]'])), /'data' is not declared/],
    [
      'no common network',
      `${compose(
        redis('redis-main', ['networks: [x]']),
        redis('b', ['networks: [y]'], ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=redis-main']),
      )}networks: { x: , y: }`,
      /shares no network with redis-main/,
    ],
    ['a variable without a value', compose(redis('a', [], ['REDIS_PORT_NUMBER=${PORT}'])), /variable PORT is not set/],
    ['a circular alias', 'x: &a [*a]', /alias contains itself$/],
    ['a missing anchor', 'x: *a', /^a\.yaml:1: /],
    ['deeply nested brackets', '['.repeat(100_000), /brackets are nested more than 128 deep$/],
    ['deeply nested block sequences', '- '.repeat(100_000), /is indented beyond column/],
    ['a huge file', 'a'.repeat(1_048_577), /larger than/],
  ])('invalid Compose input gives a one-line error with file, line and key: %s', (_name, text, message) => {
    const said = messageOf(text);
    expect(said).toMatch(message);
    expect(said).toMatch(/^a\.yaml:\d+: \S.*: \S/);
    expect(said).not.toContain('\n');
  });

  test('a YAML alias bomb is rejected at 50000 expanded values', () => {
    const levels = 'abcdefgh'.split('').map(
      (name, index) =>
        `${name}: &${name} [${Array(9)
          .fill(index === 0 ? 'x' : `*${'abcdefgh'[index - 1]}`)
          .join(', ')}]`,
    );
    expect(messageOf(levels.join('\n'))).toMatch(/more than 50000 values once aliases are expanded$/);
  });

  test('an imported replica can replicate from another replica', () => {
    const topology = load(
      compose(MAIN, REPLICA, redis('b', [], ['REDIS_REPLICATION_MODE=slave', 'REDIS_MASTER_HOST=redis-replica'])),
    );
    expect(topology.processes[2]?.directives).toEqual([...SAVED, ['replicaof', 'redis-replica', '6379']]);
  });

  test('a randomly corrupted Compose file gives either a topology or a one-line ScenarioError', async () => {
    const lines = compose(MAIN, REPLICA).split('\n');
    await fc.assert(
      fc.property(fc.nat(lines.length - 1), fc.nat(40), fc.string({ maxLength: 12 }), (line, column, insert) => {
        const changed = lines.map((text, index) =>
          index === line ? text.slice(0, column) + insert + text.slice(column) : text,
        );
        try {
          load(changed.join('\n'));
        } catch (error) {
          expect(error).toBeInstanceOf(ScenarioError);
          expect((error as ScenarioError).message).not.toContain('\n');
        }
      }),
      { numRuns: 300 },
    );
  });
});
