/**
 * Tests Compose files with a Bitnami cluster: the image's variables, and the settings of the node that creates the
 * cluster.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { scenarioFor } from '../../../../../../scenarios/index.ts';
import { expandScenario } from '../../../../../../sim/fault/expandPlan.ts';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';
import { validateScenario } from '../../../../../../sim/run/validate/validateScenario.ts';

const NAMES: readonly string[] = ['a', 'b', 'c'];
const NODES = `REDIS_NODES=${NAMES.join(' ')}`;
const CREATOR: readonly string[] = ['REDIS_CLUSTER_CREATOR=yes', 'REDIS_CLUSTER_REPLICAS=0'];

const service = (name: string, environment: readonly string[]): string =>
  [
    `  ${name}:`,
    '    image: bitnami/redis-cluster:7.2',
    '    environment:',
    '      - ALLOW_EMPTY_PASSWORD=yes',
    ...environment.map((line) => `      - ${line}`),
  ].join('\n');

/**
 * Returns a Compose file with three nodes. `last` is the environment of the third, which usually creates the cluster.
 */
const three = (last: readonly string[], others: readonly string[] = [NODES]): string =>
  `services:\n${[service('a', others), service('b', others), service('c', last)].join('\n')}\n`;

const load = (text: string): Topology => importDeployment([{ file: 'c.yaml', text }], noOtherFiles);

describe('a cluster in a Compose file', () => {
  const seed = readFileSync(new URL('../../../../../../scenarios/seeds/cluster.compose.yaml', import.meta.url), 'utf8');

  test('the cluster example imports as six nodes, with one replica per primary', () => {
    const topology = load(seed);
    expect(topology.warnings).toEqual([]);
    expect(topology.cluster).toEqual({
      create: [0, 1, 2, 3, 4, 5].map((ordinal) => `redis-node-${ordinal}`),
      replicas: 1,
    });
    for (const { kind, directives, configFile } of topology.processes) {
      expect({ kind, directives, configFile }).toEqual({
        kind: 'redis',
        directives: [
          ['cluster-enabled', 'yes'],
          ['appendonly', 'yes'],
        ],
        configFile: 'set',
      });
    }
    expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
  });

  test('the cluster example gets a default power-loss scenario that survives a JSON round trip', () => {
    const scenario = scenarioFor(load(seed));
    expect(expandScenario(scenario, 1).plan.map((entry) => [entry.do, entry.target])).toEqual([
      ['power', 'redis-node-0'],
      ['boot', 'redis-node-0'],
    ]);
    expect(validateScenario(JSON.parse(JSON.stringify(scenario)), 'x')).toEqual(scenario);
  });

  test('the environment variables of the cluster image become directives', () => {
    const said = [
      NODES,
      'REDIS_PORT_NUMBER=7000',
      'REDIS_AOF_ENABLED=no',
      'REDIS_PASSWORD=pw',
      'REDIS_CLUSTER_ANNOUNCE_HOSTNAME=h',
      'REDIS_EXTRA_FLAGS=--cluster-node-timeout 2000',
    ];
    const text = three([...said, ...CREATOR], said);
    expect(load(text.replaceAll('ALLOW_EMPTY_PASSWORD=yes', 'REDIS_RDB_POLICY=60#1')).processes[0]?.directives).toEqual(
      [
        ['port', '7000'],
        ['cluster-enabled', 'yes'],
        ['save', '60', '1'],
        ['cluster-announce-hostname', 'h'],
        ['requirepass', 'pw'],
        ['masterauth', 'pw'],
        ['cluster-node-timeout', '2000'],
      ],
    );
    // With ALLOW_EMPTY_PASSWORD, the image sets no `masterauth`, even if there is a password.
    expect(load(text).processes[0]?.directives).toEqual([
      ['port', '7000'],
      ['cluster-enabled', 'yes'],
      ['requirepass', 'pw'],
      ['cluster-announce-hostname', 'h'],
      ['cluster-node-timeout', '2000'],
    ]);
  });

  test("a mounted cluster redis.conf overrides the image's port, but not its password variables", () => {
    const mounted = (file: string, environment: string): Topology =>
      importDeployment(
        [
          {
            file: 'c.yaml',
            text: three([NODES, ...CREATOR])
              .replaceAll('ALLOW_EMPTY_PASSWORD=yes', environment)
              .replaceAll(
                '    environment:',
                '    volumes: [./own.conf:/opt/bitnami/redis/mounted-etc/redis.conf]\n    environment:',
              ),
          },
        ],
        () => file,
      );
    expect(
      mounted('cluster-enabled yes\nport 7001\nrequirepass old\n', 'REDIS_PASSWORD=new').processes[0],
    ).toMatchObject({
      port: 7001,
      configFile: 'rewritten',
      directives: [
        ['cluster-enabled', 'yes'],
        ['port', '7001'],
        ['requirepass', 'old'],
        ['requirepass', 'new'],
        ['masterauth', 'new'],
      ],
    });
    expect(
      mounted('cluster-enabled yes\nprotected-mode yes\n', 'ALLOW_EMPTY_PASSWORD=yes').processes[0]?.directives.at(-1),
    ).toEqual(['protected-mode', 'no']);
    expect(() => mounted('appendonly yes\n', 'ALLOW_EMPTY_PASSWORD=yes')).toThrow(
      /the file does not set cluster-enabled yes and the image does not add it/,
    );
  });

  test('a cluster node resolves the names of all nodes at each start, unless addresses are fixed', () => {
    expect(load(three(['REDIS_NODES=a:6379,b;c', 'REDIS_DNS_RETRIES=7', ...CREATOR])).processes[2]?.entrypoint).toEqual(
      { ask: null, waitForPrimaryMs: 0, nodes: { names: NAMES, tries: 7, pauseMs: 5000, whileRunning: true } },
    );
    const fixed = [NODES, 'REDIS_CLUSTER_DYNAMIC_IPS=no', 'REDIS_CLUSTER_ANNOUNCE_IP=10.0.0.X'];
    let last = 0;
    const text = three([...fixed, ...CREATOR], fixed).replace(/X/g, () => String(++last));
    expect(load(text).processes[0]?.entrypoint).toBeUndefined();
  });

  test('a cluster whose replicas could not authenticate to their primaries is rejected', () => {
    const six = ['a', 'b', 'c', 'd', 'e', 'f'];
    const said = [`REDIS_NODES=${six.join(' ')}`, 'REDIS_PASSWORD=pw'];
    const text = `services:\n${six.map((name) => service(name, name === 'f' ? [...said, 'REDIS_CLUSTER_CREATOR=yes'] : said)).join('\n')}\n`;
    expect(() => load(text)).toThrow(
      /^c\.yaml: services\.a: has a password but no masterauth, so the cluster's replicas/,
    );
  });

  test('names in REDIS_NODES may have ports, and be separated by commas or semicolons', () => {
    expect(load(three(['REDIS_NODES=a:6379,b;c', ...CREATOR])).cluster?.create).toEqual(NAMES);
  });

  test.each<[string, string, RegExp]>([
    [
      'no service creates the cluster',
      three([NODES]),
      /^c\.yaml:2: services\.a\.environment\.REDIS_CLUSTER_CREATOR: is not set by any service/,
    ],
    [
      'two services create the cluster',
      three([NODES, ...CREATOR], [NODES, ...CREATOR]),
      /and so does a; a deployment can have only one$/,
    ],
    ['a node without REDIS_NODES', three([NODES, ...CREATOR], ['REDIS_PORT_NUMBER=6379']), /REDIS_NODES: is missing/],
    [
      'an unknown node name',
      three(['REDIS_NODES=a b nobody', ...CREATOR]),
      /'nobody' is not a cluster node in this file/,
    ],
    ['a node listed twice', three(['REDIS_NODES=a b b', ...CREATOR]), /'b' is listed twice/],
    [
      'a wrong port',
      three(['REDIS_NODES=a b:7000 c', ...CREATOR]),
      /connects to b on port 7000, but it listens on 6379/,
    ],
    [
      'too few nodes',
      three(['REDIS_NODES=a b', ...CREATOR]),
      /a cluster needs 3 primaries, but 2 nodes with 0 replicas per primary give only 2/,
    ],
    [
      'nodes with different passwords',
      three([NODES, 'REDIS_PASSWORD=pw', ...CREATOR]),
      /a has a different password from c/,
    ],
    [
      'no address to announce',
      three([NODES, 'REDIS_CLUSTER_DYNAMIC_IPS=no', ...CREATOR]),
      /REDIS_CLUSTER_ANNOUNCE_IP: is missing/,
    ],
  ])('an invalid Compose cluster is rejected with a specific error: %s', (_what, text, message) => {
    expect(() => load(text)).toThrow(message);
  });
});
