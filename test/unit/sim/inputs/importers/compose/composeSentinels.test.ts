/** Tests Compose files with Bitnami sentinels: the image's variables and defaults, and consistency between services. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { sentinelServices } from '../../../../../../sim/model/topology/sentinelService.ts';
import type { ProcessSpec, Topology } from '../../../../../../sim/model/topology/topology.ts';
import { passwordOf } from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';

const service = (name: string, image: string, environment: readonly string[], lines: readonly string[] = []): string =>
  [
    `  ${name}:`,
    `    image: bitnami/${image}:7.2`,
    ...lines.map((line) => `    ${line}`),
    ...(environment.length === 0 ? [] : ['    environment:', ...environment.map((line) => `      - ${line}`)]),
  ].join('\n');

const compose = (...services: readonly string[]): string => `services:\n${services.join('\n')}\n`;

const MAIN = service('redis-main', 'redis', ['ALLOW_EMPTY_PASSWORD=yes', 'REDIS_REPLICATION_MODE=master']);
const REPLICA_VARIABLES: readonly string[] = [
  'ALLOW_EMPTY_PASSWORD=yes',
  'REDIS_REPLICATION_MODE=slave',
  'REDIS_MASTER_HOST=redis-main',
];
const REPLICA = service('redis-replica', 'redis', REPLICA_VARIABLES);
const sentinel = (environment: readonly string[], replicas: number = 3, name: string = 'redis-sentinel'): string =>
  service(name, 'redis-sentinel', environment, [`deploy: { replicas: ${replicas} }`]);
const HOST = 'REDIS_MASTER_HOST=redis-main';

const load = (text: string): Topology => importDeployment([{ file: 'a.yaml', text }], noOtherFiles);

const processOf = (topology: Topology, name: string): ProcessSpec => {
  const found = topology.processes.find((process) => process.name === name);
  if (found === undefined) throw new Error(`no process ${name}`);
  return found;
};

describe('sentinels in a Compose file', () => {
  test('the sentinel example imports as one primary, two replicas and three sentinels', () => {
    const text = readFileSync(
      new URL('../../../../../../scenarios/seeds/sentinel.compose.yaml', import.meta.url),
      'utf8',
    );
    const topology = importDeployment([{ file: 'sentinel.compose.yaml', text }], noOtherFiles);
    expect(topology.processes.map(({ name, kind, port, configFile }) => [name, kind, port, configFile])).toEqual([
      ['redis-main', 'redis', 6379, 'set'],
      ['redis-replica-1', 'redis', 6379, 'set'],
      ['redis-replica-2', 'redis', 6379, 'set'],
      ['redis-sentinel-1', 'sentinel', 26379, 'kept'],
      ['redis-sentinel-2', 'sentinel', 26379, 'kept'],
      ['redis-sentinel-3', 'sentinel', 26379, 'kept'],
    ]);
    expect(processOf(topology, 'redis-sentinel-2')).toMatchObject({
      machine: 'redis-sentinel-2',
      aliases: ['redis-sentinel'],
      persistentData: false,
      directives: [
        ['port', '26379'],
        ['sentinel', 'resolve-hostnames', 'yes'],
        ['sentinel', 'monitor', 'mymain', 'redis-main', '6379', '2'],
        ['sentinel', 'down-after-milliseconds', 'mymain', '3000'],
        ['sentinel', 'failover-timeout', 'mymain', '18000'],
        ['sentinel', 'parallel-syncs', 'mymain', '1'],
      ],
    });
    expect(topology.machines.at(-1)).toEqual({ name: 'redis-sentinel-3', zone: 'zone-a', address: '10.0.0.6' });
    expect(topology.warnings).toEqual([]);
    expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
    expect(sentinelServices(topology)).toEqual([
      { name: 'mymain', sentinels: ['redis-sentinel-1:26379', 'redis-sentinel-2:26379', 'redis-sentinel-3:26379'] },
    ]);
  });

  test("a sentinel without variables gets the image's defaults and monitors the only primary", () => {
    const topology = load(compose(MAIN, sentinel([])));
    expect(processOf(topology, 'redis-sentinel-1').directives).toEqual([
      ['port', '26379'],
      ['sentinel', 'resolve-hostnames', 'yes'],
      ['sentinel', 'monitor', 'mymaster', 'redis-main', '6379', '2'],
      ['sentinel', 'down-after-milliseconds', 'mymaster', '60000'],
      ['sentinel', 'failover-timeout', 'mymaster', '180000'],
      ['sentinel', 'parallel-syncs', 'mymaster', '1'],
    ]);
    expect(topology.warnings).toEqual([
      'a.yaml:7: services.redis-sentinel.environment.REDIS_MASTER_HOST: is missing; assuming redis-main, the only primary',
    ]);
  });

  test('the sentinel image monitors the host named redis by default', () => {
    const other = service('redis', 'redis', ['ALLOW_EMPTY_PASSWORD=yes', 'REDIS_REPLICATION_MODE=master']);
    const topology = load(compose(MAIN, other, sentinel([])));
    expect(processOf(topology, 'redis-sentinel-1').directives).toContainEqual([
      'sentinel',
      'monitor',
      'mymaster',
      'redis',
      '6379',
      '2',
    ]);
    expect(topology.warnings).toEqual([]);
  });

  test('the variables of the sentinel image become directives, and unused variables give a warning', () => {
    const topology = load(
      `${compose(
        service('redis-main', 'redis', ['REDIS_PASSWORD=geheim', 'REDIS_PORT_NUMBER=7000', 'REDIS_REPLICA_PORT=7000']),
        service(
          'watch',
          'redis-sentinel',
          [
            'REDIS_MASTER_SET=cache',
            HOST,
            'REDIS_MASTER_PORT_NUMBER=7000',
            'REDIS_MASTER_PASSWORD=geheim',
            'REDIS_MASTER_USER=default',
            'REDIS_SENTINEL_PASSWORD=tell',
            'REDIS_SENTINEL_QUORUM=1',
            'REDIS_SENTINEL_PORT_NUMBER=26380',
            'REDIS_SENTINEL_ANNOUNCE_HOSTNAMES=yes',
            'REDIS_SENTINEL_ANNOUNCE_IP=watch',
            'REDIS_SENTINEL_ANNOUNCE_PORT=26380',
            'REDIS_SENTINEL_MASTER_REBOOT_DOWN_AFTER_PERIOD=500',
            'REDIS_SENTINEL_DISABLE_COMMANDS=FLUSHALL',
            'REDIS_SENTINEL_DATABASE=redis',
          ],
          ['restart: always', 'volumes: ["conf:/bitnami/redis-sentinel/conf"]'],
        ),
      )}volumes: { conf: }\n`,
    );
    const watch = processOf(topology, 'watch');
    expect(watch).toMatchObject({ port: 26380, restart: 'always', persistentData: true });
    expect(watch.directives).toEqual([
      ['port', '26380'],
      ['requirepass', 'tell'],
      ['sentinel', 'resolve-hostnames', 'yes'],
      ['sentinel', 'announce-hostnames', 'yes'],
      ['sentinel', 'announce-ip', 'watch'],
      ['sentinel', 'announce-port', '26380'],
      ['sentinel', 'monitor', 'cache', 'redis-main', '7000', '1'],
      ['sentinel', 'down-after-milliseconds', 'cache', '60000'],
      ['sentinel', 'failover-timeout', 'cache', '180000'],
      ['sentinel', 'parallel-syncs', 'cache', '1'],
      ['sentinel', 'auth-user', 'cache', 'default'],
      ['sentinel', 'auth-pass', 'cache', 'geheim'],
      ['sentinel', 'master-reboot-down-after-period', 'cache', '500'],
    ]);
    expect(passwordOf(watch)).toBe('tell');
    expect(sentinelServices(topology)).toEqual([{ name: 'cache', sentinels: ['watch:26380'], password: 'tell' }]);
    expect(topology.warnings).toEqual([
      'a.yaml:8: services.watch.environment: not used in this version: REDIS_SENTINEL_DISABLE_COMMANDS, REDIS_SENTINEL_DATABASE',
    ]);
  });

  test('a replica with REDIS_SENTINEL_HOST starts with the given primary, and later asks the sentinels', () => {
    const topology = load(
      compose(
        MAIN,
        service('redis-replica', 'redis', [
          'ALLOW_EMPTY_PASSWORD=yes',
          'REDIS_REPLICATION_MODE=slave',
          'REDIS_SENTINEL_HOST=redis-sentinel',
          'REDIS_SENTINEL_MASTER_NAME=mymain',
          'REDIS_MASTER_HOST=redis-main',
        ]),
        sentinel(['REDIS_MASTER_SET=mymain', HOST], 2),
      ),
    );
    expect(processOf(topology, 'redis-replica')).toMatchObject({
      directives: [
        ['appendonly', 'yes'],
        ['save', ''],
        ['replicaof', 'redis-main', '6379'],
      ],
      entrypoint: {
        ask: {
          primaryName: 'mymain',
          sentinels: ['redis-sentinel-1:26379', 'redis-sentinel-2:26379'],
          password: null,
          tries: 1,
          otherwise: 'exit',
        },
        waitForPrimaryMs: 30_000,
      },
    });
    expect(topology.warnings).toEqual([
      'a.yaml:14: services.redis-replica.environment.REDIS_MASTER_HOST: applies only to the first start: ' +
        'after that, the image asks the sentinel',
    ]);
  });

  test('an unreachable quorum gives a warning, not an error, so that it can be simulated', () => {
    const warnings = (environment: readonly string[], replicas: number): readonly string[] =>
      load(compose(MAIN, sentinel([HOST, ...environment], replicas))).warnings;
    expect(warnings(['REDIS_SENTINEL_QUORUM=4'], 3)).toEqual([
      'a.yaml:12: services.redis-sentinel.environment.REDIS_SENTINEL_QUORUM: the quorum is 4, but only 3 sentinels monitor mymaster, ' +
        'so it can never be reached',
    ]);
    expect(warnings([], 1)).toEqual([expect.stringContaining('is 2, but only 1 sentinel monitors mymaster')]);
    expect(warnings(['REDIS_SENTINEL_QUORUM=3'], 3)).toEqual([]);
  });

  test('sentinels of two services form one group, with a warning if their quorums differ', () => {
    const topology = load(
      compose(MAIN, sentinel([HOST], 1, 'one'), sentinel([HOST, 'REDIS_SENTINEL_QUORUM=1'], 1, 'two')),
    );
    expect(topology.warnings).toEqual([
      expect.stringContaining('REDIS_SENTINEL_QUORUM: is 1, but services.one sets 2'),
    ]);
    expect(sentinelServices(topology)).toEqual([{ name: 'mymaster', sentinels: ['one:26379', 'two:26379'] }]);
  });

  test.each<[string, string, RegExp]>([
    [
      'an unknown host',
      compose(MAIN, sentinel(['REDIS_MASTER_HOST=redis-mian'])),
      /^a\.yaml:11: services\.redis-sentinel\.environment\.REDIS_MASTER_HOST: 'redis-mian' is not a service .*redis-main, redis-sentinel\)$/,
    ],
    [
      'a sentinel that monitors itself',
      compose(MAIN, sentinel(['REDIS_MASTER_HOST=redis-sentinel'])),
      /refers to the service itself$/,
    ],
    [
      'a sentinel as the primary',
      compose(MAIN, sentinel([HOST], 1, 'one'), sentinel(['REDIS_MASTER_HOST=one'], 1, 'two')),
      /'one' is a sentinel, not a data node$/,
    ],
    [
      'a replica as the primary',
      compose(MAIN, REPLICA, sentinel(['REDIS_MASTER_HOST=redis-replica'])),
      /^a\.yaml:17: .*'redis-replica' is a replica; point sentinels at the primary/,
    ],
    ['no primary at all', compose(sentinel([])), /REDIS_MASTER_HOST: is missing, and there is no primary$/],
    [
      'a wrong port',
      compose(MAIN, sentinel([HOST, 'REDIS_MASTER_PORT_NUMBER=7000'])),
      /REDIS_MASTER_PORT_NUMBER: is 7000, but redis-main listens on 6379$/,
    ],
    [
      'a hostname while hostname resolution is off',
      compose(MAIN, sentinel([HOST, 'REDIS_SENTINEL_RESOLVE_HOSTNAMES=no'])),
      /RESOLVE_HOSTNAMES: the primary is specified by hostname \(redis-main\).*: Can't resolve instance hostname\. \(fix: set REDIS_SENTINEL_RESOLVE_HOSTNAMES=yes\)$/,
    ],
    [
      'a missing password for the primary',
      compose(service('redis-main', 'redis', ['REDIS_PASSWORD=a']), sentinel([HOST])),
      /^a\.yaml:6: services\.redis-sentinel\.environment\.REDIS_MASTER_PASSWORD: sentinel auth-pass is missing, but redis-main requires a password$/,
    ],
    [
      'a wrong password',
      compose(service('redis-main', 'redis', ['REDIS_PASSWORD=a']), sentinel([HOST, 'REDIS_MASTER_PASSWORD=b'])),
      /does not match the password of redis-main$/,
    ],
    [
      'a non-default user',
      compose(MAIN, sentinel([HOST, 'REDIS_MASTER_USER=watcher'])),
      /users other than 'default' are not supported yet$/,
    ],
    [
      'a quorum of zero',
      compose(MAIN, sentinel([HOST, 'REDIS_SENTINEL_QUORUM=0'])),
      /QUORUM: must be an integer from 1 to /,
    ],
    [
      'an invalid down-after time',
      compose(MAIN, sentinel([HOST, 'REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=3s'])),
      /not '3s'$/,
    ],
    [
      'a name that Sentinel refuses',
      compose(MAIN, sentinel([HOST, 'REDIS_MASTER_SET=my main'])),
      /'my main' is not a valid primary name/,
    ],
    [
      'one announced address for several sentinels',
      compose(MAIN, sentinel([HOST, 'REDIS_SENTINEL_ANNOUNCE_IP=x'])),
      /cannot be shared by 3 sentinels/,
    ],
    [
      'a password file that is not mounted',
      compose(MAIN, sentinel([HOST, 'REDIS_SENTINEL_PASSWORD_FILE=/x'])),
      /'\/x' is not provided by any mount in this file$/,
    ],
    [
      'one name for two primaries',
      compose(
        MAIN,
        service('other', 'redis', ['ALLOW_EMPTY_PASSWORD=yes']),
        sentinel([HOST], 1, 'one'),
        sentinel(['REDIS_MASTER_HOST=other'], 1, 'two'),
      ),
      /mymaster refers to other here, but in services\.one it refers to redis-main$/,
    ],
    [
      'no common network',
      `${compose(
        service('redis-main', 'redis', ['ALLOW_EMPTY_PASSWORD=yes'], ['networks: [x]']),
        service('watch', 'redis-sentinel', [HOST], ['networks: [y]']),
      )}networks: { x: , y: }`,
      /shares no network with redis-main, which it monitors$/,
    ],
    [
      'a replica that has no sentinel to query',
      compose(
        MAIN,
        service('b', 'redis', [...REPLICA_VARIABLES, 'REDIS_SENTINEL_HOST=redis-main', 'REDIS_SENTINEL_MASTER_NAME=x']),
      ),
      /'redis-main' is not a sentinel$/,
    ],
    [
      'a replica that queries a sentinel without a primary name',
      compose(
        MAIN,
        service('b', 'redis', [...REPLICA_VARIABLES, 'REDIS_SENTINEL_HOST=redis-sentinel']),
        sentinel([HOST]),
      ),
      /REDIS_SENTINEL_MASTER_NAME: is missing, so no sentinel would know the primary$/,
    ],
    [
      'a replica that queries a sentinel for an unmonitored primary',
      compose(
        MAIN,
        service('b', 'redis', [
          ...REPLICA_VARIABLES,
          'REDIS_SENTINEL_HOST=redis-sentinel',
          'REDIS_SENTINEL_MASTER_NAME=x',
        ]),
        sentinel([HOST]),
      ),
      /REDIS_SENTINEL_MASTER_NAME: is x, but redis-sentinel monitors mymaster$/,
    ],
    [
      'a replica that queries a sentinel on the wrong port',
      compose(
        MAIN,
        service('b', 'redis', [
          ...REPLICA_VARIABLES,
          'REDIS_SENTINEL_HOST=redis-sentinel',
          'REDIS_SENTINEL_MASTER_NAME=mymaster',
          'REDIS_SENTINEL_PORT_NUMBER=1',
        ]),
        sentinel([HOST]),
      ),
      /is queried on port 1, but redis-sentinel listens on 26379$/,
    ],
    [
      'a replica that queries a sentinel without the required password',
      compose(
        MAIN,
        service('b', 'redis', [
          ...REPLICA_VARIABLES,
          'REDIS_SENTINEL_HOST=redis-sentinel',
          'REDIS_SENTINEL_MASTER_NAME=mymaster',
        ]),
        sentinel([HOST, 'REDIS_SENTINEL_PASSWORD=a']),
      ),
      /requires a password, but the image queries it without one$/,
    ],
  ])('an invalid sentinel setup gives a one-line error with file, line and key: %s', (_name, text, message) => {
    let said: unknown;
    try {
      load(text);
    } catch (error) {
      said = error;
    }
    expect(said).toBeInstanceOf(ScenarioError);
    expect((said as ScenarioError).message).toMatch(message);
    expect((said as ScenarioError).message).toMatch(/^a\.yaml:\d+: \S.*: \S[^\n]*$/);
  });
});

describe('published ports', () => {
  const published = (environment: readonly string[] = []): string =>
    compose(
      service(
        'redis-main',
        'redis',
        ['ALLOW_EMPTY_PASSWORD=yes', 'REDIS_REPLICATION_MODE=master', ...environment],
        ['ports: ["6379:6379"]'],
      ),
      REPLICA,
      sentinel([HOST]),
    );
  const said = (text: string): boolean =>
    (load(text).notes ?? []).some((note) => note.includes('no address is announced'));

  test('a deployment with sentinels gets a note if it publishes ports but announces no address', () => {
    expect(said(published())).toBe(true);
    expect(said(published(['REDIS_REPLICA_IP=192.0.2.1']))).toBe(false);
    expect(said(compose(MAIN, REPLICA, sentinel([HOST])))).toBe(false);
    expect(
      said(
        compose(
          service(
            'redis-main',
            'redis',
            ['ALLOW_EMPTY_PASSWORD=yes', 'REDIS_REPLICATION_MODE=master'],
            ['ports: ["6379:6379"]'],
          ),
          REPLICA,
        ),
      ),
    ).toBe(false);
  });
});
