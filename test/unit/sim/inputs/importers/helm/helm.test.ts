/**
 * Tests the import of Bitnami chart values: pods with a data node and a sentinel, the chart's defaults, and one-line
 * errors.
 */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { ImageVersions } from '../../../../../../sim/inputs/importers/imageVersions.ts';
import { importHelmValues, isHelmValues } from '../../../../../../sim/inputs/importers/helm/helm.ts';
import { sentinelServices } from '../../../../../../sim/model/topology/sentinelService.ts';
import type { ProcessSpec, Topology } from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';

const readSeed = (name: string): string =>
  readFileSync(new URL(`../../../../../../scenarios/seeds/${name}`, import.meta.url), 'utf8');

const SEED = readSeed('kubernetes.values.yaml');
const MINIMAL = 'architecture: replication\nauth: { enabled: false }\nsentinel: { enabled: true }\n';

const load = (text: string): Topology =>
  importHelmValues([{ file: 'v.yaml', text: text }], noOtherFiles, new ImageVersions(null));

const processOf = (topology: Topology, name: string): ProcessSpec => {
  const found = topology.processes.find((process) => process.name === name);
  if (found === undefined) throw new Error(`no process ${name}`);
  return found;
};

const hostOf = (pod: number): string => `redis-node-${pod}.redis-headless.default.svc.cluster.local`;

describe('importHelmValues', () => {
  test('the example Helm values import as three pods, each with a data node and a sentinel', () => {
    const topology = importHelmValues(
      [{ file: 'kubernetes.values.yaml', text: SEED }],
      noOtherFiles,
      new ImageVersions(null),
    );
    expect(topology.machines).toEqual(
      [0, 1, 2].map((pod) => ({
        name: `redis-node-${pod}`,
        zone: 'zone-a',
        address: `10.0.0.${pod + 1}`,
        pod: { set: 'redis-node', graceMs: 30_000, awayMax: 1, isOrdered: true },
      })),
    );
    expect(
      topology.processes.map(({ name, kind, machine, port, restart, persistentData, configFile }) => [
        name,
        kind,
        machine,
        port,
        restart,
        persistentData,
        configFile,
      ]),
    ).toEqual(
      [0, 1, 2].flatMap((pod) => [
        [`redis-node-${pod}`, 'redis', `redis-node-${pod}`, 6379, 'always', true, 'none'],
        [`redis-node-${pod}-sentinel`, 'sentinel', `redis-node-${pod}`, 26379, 'always', false, 'rewritten'],
      ]),
    );
    expect(processOf(topology, 'redis-node-2').directives).toEqual([
      ['port', '6379'],
      ['requirepass', 'xxxx'],
      ['masterauth', 'xxxx'],
      ['replica-announce-port', '6379'],
      ['replica-announce-ip', hostOf(2)],
      ['appendonly', 'yes'],
      ['save', ''],
      ['replicaof', hostOf(0), '6379'],
    ]);
    expect(processOf(topology, 'redis-node-0').directives.some(([name]) => name === 'replicaof')).toBe(false);
    expect(topology.warnings).toEqual([expect.stringContaining('redis.master: is not used')]);
    expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
  });

  test("sentinels of the Helm example use the chart's defaults, know all peers and announce host names", () => {
    const topology = importHelmValues(
      [{ file: 'kubernetes.values.yaml', text: SEED }],
      noOtherFiles,
      new ImageVersions(null),
    );
    const { directives } = processOf(topology, 'redis-node-1-sentinel');
    expect(directives.filter((words) => words[1] !== 'known-sentinel')).toEqual([
      ['port', '26379'],
      ['requirepass', 'xxxx'],
      ['sentinel', 'resolve-hostnames', 'yes'],
      ['sentinel', 'announce-hostnames', 'yes'],
      ['sentinel', 'announce-ip', hostOf(1)],
      ['sentinel', 'announce-port', '26379'],
      ['sentinel', 'myid', '33535e4e17bf8f9f9ff9ce8f9ddf609e558ff4f2'],
      ['sentinel', 'monitor', 'mymaster', hostOf(0), '6379', '2'],
      ['sentinel', 'down-after-milliseconds', 'mymaster', '60000'],
      ['sentinel', 'failover-timeout', 'mymaster', '180000'],
      ['sentinel', 'parallel-syncs', 'mymaster', '1'],
      ['sentinel', 'auth-pass', 'mymaster', 'xxxx'],
      ['sentinel', 'known-replica', 'mymaster', hostOf(1), '6379'],
      ['sentinel', 'known-replica', 'mymaster', hostOf(2), '6379'],
    ]);
    // Each `known-sentinel` line has the `myid` of the sentinel that it refers to.
    const known = directives.filter((words) => words[1] === 'known-sentinel');
    expect(known.map((words) => words.slice(2, 5))).toEqual([0, 2].map((pod) => ['mymaster', hostOf(pod), '26379']));
    expect(known.map((words) => words[5])).toEqual(
      [0, 2].map(
        (pod) => processOf(topology, `redis-node-${pod}-sentinel`).directives.find((words) => words[1] === 'myid')?.[2],
      ),
    );
    expect(sentinelServices(topology)).toEqual([
      { name: 'mymaster', password: 'xxxx', sentinels: [0, 1, 2].map((pod) => `redis-node-${pod}-sentinel:26379`) },
    ]);
  });

  test("on a restart, each container of the chart asks the other pods' sentinels for the primary", () => {
    const topology = importHelmValues(
      [{ file: 'kubernetes.values.yaml', text: SEED }],
      noOtherFiles,
      new ImageVersions(null),
    );
    const entrypoint = {
      ask: {
        primaryName: 'mymaster',
        sentinels: [`${hostOf(1)}:26379`, `${hostOf(2)}:26379`],
        password: 'xxxx',
        tries: 2,
        pauseMs: 5000,
        otherwise: 'primary',
        service: { timeoutMs: 90_000, questions: 2 },
      },
      waitForPrimaryMs: 0,
    };
    expect(processOf(topology, 'redis-node-0').entrypoint).toEqual(entrypoint);
    expect(processOf(topology, 'redis-node-0-sentinel').entrypoint).toEqual(entrypoint);
  });

  test('top-level Helm values set the pod count, quorum, ports, timeouts and directives', () => {
    const topology = load(`
fullnameOverride: cache
clusterDomain: example
auth: { enabled: true, sentinel: false, password: geheim }
commonConfiguration: |-
  save 60 1
replica:
  replicaCount: 5
  containerPorts: { redis: 7000 }
  persistence: { enabled: false }
  configuration: "repl-backlog-size 16384"
  extraFlags: ["--repl-timeout 30", --min-replicas-to-write, 1]
master: { persistence: { enabled: false } }
sentinel:
  enabled: true
  masterSet: cache
  quorum: 3
  downAfterMilliseconds: 3000
  failoverTimeout: 18000
  parallelSyncs: 2
  containerPorts: { sentinel: 26380 }
  configuration: "sentinel deny-scripts-reconfig yes"
`);
    expect(topology.machines).toHaveLength(5);
    const host = (pod: number): string => `cache-node-${pod}.cache-headless.default.svc.example`;
    expect(processOf(topology, 'cache-node-4')).toMatchObject({
      port: 7000,
      persistentData: false,
      directives: [
        ['port', '7000'],
        ['requirepass', 'geheim'],
        ['masterauth', 'geheim'],
        ['replica-announce-port', '7000'],
        ['replica-announce-ip', host(4)],
        ['repl-backlog-size', '16384'],
        ['save', '60', '1'],
        ['repl-timeout', '30'],
        ['min-replicas-to-write', '1'],
        ['replicaof', host(0), '7000'],
      ],
    });
    const { port, directives, entrypoint } = processOf(topology, 'cache-node-4-sentinel');
    expect(port).toBe(26380);
    expect(directives.some(([name]) => name === 'requirepass')).toBe(false);
    expect(entrypoint?.ask?.password).toBeNull();
    for (const line of [
      ['sentinel', 'monitor', 'cache', host(0), '7000', '3'],
      ['sentinel', 'down-after-milliseconds', 'cache', '3000'],
      ['sentinel', 'failover-timeout', 'cache', '18000'],
      ['sentinel', 'parallel-syncs', 'cache', '2'],
      ['sentinel', 'auth-pass', 'cache', 'geheim'],
      ['sentinel', 'deny-scripts-reconfig', 'yes'],
    ])
      expect(directives).toContainEqual(line);
    expect(directives.filter((words) => words[1] === 'known-sentinel')).toHaveLength(4);
  });

  test('with useHostnames and auth disabled, the chart uses IP addresses and no password', () => {
    const topology = load(`${MINIMAL}useHostnames: false\n`);
    expect(processOf(topology, 'redis-node-1').directives).toEqual([
      ['port', '6379'],
      ['protected-mode', 'no'],
      ['replica-announce-port', '6379'],
      ['replica-announce-ip', '10.0.0.2'],
      ['appendonly', 'yes'],
      ['save', ''],
      ['replicaof', '10.0.0.1', '6379'],
    ]);
    const { directives } = processOf(topology, 'redis-node-1-sentinel');
    expect(directives).toContainEqual(['sentinel', 'monitor', 'mymaster', '10.0.0.1', '6379', '2']);
    expect(directives.some((words) => /hostnames|auth-pass/.test(words[1] ?? ''))).toBe(false);
  });

  test('a single pod queries no sentinels at start, and its quorum of 2 gives a warning', () => {
    const topology = load(`${MINIMAL}replica: { replicaCount: 1 }\n`);
    expect(topology.processes.map(({ entrypoint }) => entrypoint)).toEqual([undefined, undefined]);
    expect(topology.warnings).toEqual([
      'v.yaml:3: sentinel.quorum: is 2, but there is only 1 sentinel: the quorum can never be reached',
    ]);
  });

  test('a password that the chart generates or reads from a Secret gets a placeholder and a warning', () => {
    const drawn = load('sentinel: { enabled: true }\n');
    expect(processOf(drawn, 'redis-node-0').directives).toContainEqual(['requirepass', 'drawn-by-the-chart']);
    expect(drawn.warnings[0]).toBe('v.yaml:1: auth.password: is empty, so the chart generates a random password');
    const secret = load('auth: { existingSecret: mine }\nsentinel: { enabled: true }\n');
    expect(secret.warnings[0]).toMatch(/^v\.yaml:1: auth\.existingSecret: names a Secret that is not read; /);
  });

  test('each ignored or unmodelled Helm value gives one warning with its location', () => {
    const { warnings } = load(
      `${MINIMAL}
frobnicate: 1
replica: { mistyped: 2, autoscaling: { enabled: true }, podManagementPolicy: Parallel, persistence: { enabled: false } }
master: { count: 1, configuration: "maxmemory 1gb", persistence: { enabled: true } }
metrics: { enabled: true }
`.replace(
        'sentinel: { enabled: true }',
        'sentinel: { enabled: true, persistence: { enabled: true }, automateClusterRecovery: true, service: { createMaster: true } }',
      ),
    );
    expect(warnings).toEqual([
      'v.yaml:7: master: is not used: with sentinels, all pods use replica',
      'v.yaml:5: frobnicate: ignored: frobnicate',
      'v.yaml:6: replica.autoscaling.enabled: is not modelled: the number of pods is fixed at replicaCount',
      "v.yaml:3: sentinel.service.createMaster: is not modelled: simulated clients query the sentinels instead of using the primary pod's label",
      'v.yaml:3: sentinel.persistence.enabled: is not modelled: a sentinel loses its saved state on every start',
      'v.yaml:3: sentinel.automateClusterRecovery: is not modelled: a starting node does not force a failover',
      'v.yaml:6: replica.podManagementPolicy: is not modelled: the first rollout is assumed to start the pods in order',
      'v.yaml:7: master.persistence.enabled: is not used: with sentinels, all pods use replica.persistence',
      'v.yaml:7: master.configuration: is not used: with sentinels, all pods use replica.configuration',
      'v.yaml:6: replica.mistyped: is ignored',
    ]);
  });

  test.each<[string, string, RegExp]>([
    ['an empty file', '', /^v\.yaml:1: file: is empty$/],
    ['a list instead of a map', '- a', /^v\.yaml:1: file: must be a map of values$/],
    [
      'the values of an unrelated subchart',
      'postgresql: { auth: { database: x } }',
      /^v\.yaml:1: file: contains no values for a supported chart; name the chart with --chart, or /,
    ],
    [
      'the values of another chart',
      'image: { repository: bitnami/postgresql }\nprimary: {}\n',
      /contains no values for a supported chart; .* helm template /,
    ],
    [
      'two deployments in one file',
      'cache:\n  sentinel: { enabled: true }\n  replica: {}\nredis:\n  auth: {}\n',
      /^v\.yaml:5: redis: is one of several deployments in this file \(cache is another\); pass one at a time: an extra file with 'redis: \{enabled: false\}' excludes this one$/,
    ],
    [
      'an unknown architecture',
      'architecture: ring',
      /^v\.yaml:1: architecture: 'ring' is neither standalone nor replication$/,
    ],
    [
      'several primaries',
      'master: { count: 2 }',
      /^v\.yaml:1: master\.count: values other than 1 are not supported yet$/,
    ],
    [
      'a standalone node with sentinels',
      'architecture: standalone\nsentinel: { enabled: true }',
      /^v\.yaml:1: architecture: 'standalone' has no sentinels, but sentinel\.enabled is true$/,
    ],
    [
      'an invalid boolean',
      'sentinel: { enabled: perhaps }',
      /sentinel\.enabled: must be true or false, not 'perhaps'$/,
    ],
    [
      'a reference to an existing ConfigMap',
      `${MINIMAL}existingConfigmap: mine`,
      /^v\.yaml:4: existingConfigmap: refers to a ConfigMap/,
    ],
    [
      'an external primary',
      'sentinel: { enabled: true, externalMaster: { enabled: true } }',
      /externalMaster\.enabled: is not supported yet$/,
    ],
    [
      'a custom command',
      `${MINIMAL}replica:\n  command: [sleep]`,
      /^v\.yaml:5: replica\.command: changes what is started, which is not supported yet$/,
    ],
    [
      'too many pods',
      `${MINIMAL}replica: { replicaCount: 101 }`,
      /replica\.replicaCount: must be an integer from 1 to 100, not '101'$/,
    ],
    ['a quorum of zero', 'sentinel: { enabled: true, quorum: 0 }', /sentinel\.quorum: must be an integer from 1 to /],
    [
      'a list instead of a number',
      'sentinel: { enabled: true, quorum: [2] }',
      /sentinel\.quorum: must be a single value$/,
    ],
    ['a string instead of a map', `${MINIMAL}replica: three`, /^v\.yaml:4: replica: must be a map$/],
    [
      'a name that Sentinel refuses',
      'sentinel: { enabled: true, masterSet: "a b" }',
      /'a b' is not a valid primary name for Sentinel$/,
    ],
    [
      'a name that Kubernetes refuses',
      `${MINIMAL}fullnameOverride: Redis_`,
      /^v\.yaml:4: fullnameOverride: 'Redis_' is not a valid Kubernetes name/,
    ],
    [
      'a template in commonConfiguration',
      `${MINIMAL}commonConfiguration: "save {{ .x }}"`,
      /commonConfiguration: contains a template/,
    ],
    [
      'a broken configuration',
      `${MINIMAL}commonConfiguration: 'save "'`,
      /^v\.yaml:4: commonConfiguration: the server rejects 'save "': Unbalanced quotes in configuration line \(fix: /,
    ],
    [
      'an unknown directive in a multi-line string',
      `${MINIMAL}commonConfiguration: |\n  appendonly yes\n  appendonlyy no\n`,
      /^v\.yaml:6: commonConfiguration: the server rejects 'appendonlyy no': Bad directive or wrong number of arguments \(fix: /,
    ],
    [
      'a sentinel directive for an unknown primary',
      `${MINIMAL.replace('true }', 'true, configuration: "sentinel down-after-milliseconds other 5" }')}`,
      /^v\.yaml:3: sentinel\.configuration: the server rejects 'sentinel down-after-milliseconds other 5': No such master with specified name\. \(fix: /,
    ],
    [
      'an extraFlags value without an option name',
      `${MINIMAL}replica: { extraFlags: [yes, --a] }`,
      /'yes' is not preceded by an --option$/,
    ],
    [
      'extraFlags that are not a list',
      `${MINIMAL}replica: { extraFlags: --a }`,
      /replica\.extraFlags: must be a list$/,
    ],
    [
      'a password with a space',
      'auth: { password: ge heim }\nsentinel: { enabled: true }',
      /auth\.password: must not contain spaces/,
    ],
  ])('invalid Helm values give a one-line error with file, line and key: %s', (_name, text, message) => {
    let said: unknown;
    try {
      load(text);
    } catch (error) {
      said = error;
    }
    expect(said).toBeInstanceOf(ScenarioError);
    expect((said as ScenarioError).message).toMatch(message);
    expect((said as ScenarioError).message).toMatch(/^v\.yaml:\d+: \S.*: \S[^\n]*$/);
  });

  test('randomly corrupted Helm values give either a valid topology or a one-line ScenarioError', async () => {
    const lines = SEED.split('\n');
    await fc.assert(
      fc.property(fc.nat(lines.length - 1), fc.nat(40), fc.string({ maxLength: 12 }), (line, column, insert) => {
        const changed = lines.map((text, index) =>
          index === line ? text.slice(0, column) + insert + text.slice(column) : text,
        );
        try {
          const topology = load(changed.join('\n'));
          expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
        } catch (error) {
          expect(error).toBeInstanceOf(ScenarioError);
          expect((error as ScenarioError).message).not.toContain('\n');
        }
      }),
      { numRuns: 300 },
    );
  });
});

const importOne = (text: string, file: string): Topology => importDeployment([{ file, text }], noOtherFiles);

describe('importDeployment', () => {
  test('importDeployment distinguishes Helm values from Compose files by their content', () => {
    expect(importOne(SEED, 'a.yaml').machines[0]?.name).toBe('redis-node-0');
    expect(importOne(readSeed('sentinel.compose.yaml'), 'b.yaml').machines[0]?.name).toBe('redis-main');
    expect(isHelmValues([{ file: 'c.yaml', text: 'services: { a: { image: redis } }\nsentinel: {}\n' }])).toBe(false);
    expect(() => importOne('some: thing\n', 'd.yaml')).toThrow(/^d\.yaml:1: file: is not in a supported format/);
  });

  test('a Redis subchart with enabled: false is imported anyway, with a warning', () => {
    const { warnings } = load(
      `cache:\n  enabled: false\n  sentinel: { enabled: true }\n  replica: { persistence: { enabled: false } }\n`,
    );
    expect(warnings.filter((warning) => !warning.includes('auth.password'))).toEqual([
      'v.yaml:2: cache.enabled: is false, so Helm would not install it; assuming true',
    ]);
  });
});
