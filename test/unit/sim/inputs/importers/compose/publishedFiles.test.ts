/** Tests the import of small Compose files, one for each pattern found in published projects. */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

type Files = Readonly<Record<string, string>>;

const load = (services: string, files: Files = {}): Topology =>
  importDeployment([{ file: 'c.yaml', text: `services:\n${services.replace(/^/gm, '  ')}\n` }], (file) => {
    const text = files[file];
    if (text === undefined) throw new ScenarioError(`${file}: file not found or directory`);
    return text;
  });

/** Returns a line for each process, with its name and directives, except `protected-mode`. */
const nodesOf = ({ processes }: Topology): readonly string[] =>
  processes.map(({ name, kind, directives }) =>
    [
      name,
      kind === 'sentinel' ? 'sentinel' : '',
      ...directives.filter(([word]) => word !== 'protected-mode').map((words) => words.join(' ')),
    ]
      .filter((word) => word !== '')
      .join(' | '),
  );

const REDIS = 'redis: { image: "redis:7.0" }';

describe('services that do not run Redis', () => {
  test.each<[string, string, string]>([
    [
      'an override without image',
      'web: { environment: { A: 1 } }',
      'has no image and is ignored; if this is an override file, pass both files: -f compose.yaml -f c.yaml',
    ],
    [
      'an image from a variable',
      'web: { image: "${WEB}", environment: ["A=${B}"], deploy: { mode: global } }',
      'runs ${WEB} and is ignored',
    ],
    [
      'a proxy',
      'lb: { image: "envoy:1.30" }',
      'runs envoy:1.30 and is ignored: if it is a proxy in front of Redis, note that simulated clients connect directly to the servers',
    ],
    ...['oliver006/redis_exporter', 'rediscommander/redis-commander', 'acme/redis-consumer', 'acme/my-redis-app'].map(
      (image): [string, string, string] => [image, `x: { image: ${image} }`, `runs ${image} and is ignored`],
    ),
  ])('a non-Redis service is ignored with a warning: %s', (_what, service, warning) => {
    const topology = load(`${service}\n${REDIS}`);
    expect(nodesOf(topology)).toEqual(['redis']);
    expect(topology.warnings.map(String)).toEqual([expect.stringContaining(warning)]);
  });

  test('dozens of non-Redis services are ignored with a single warning', () => {
    const topology = load(
      `${Array.from({ length: 40 }, (_, index) => `s${index}: { image: "acme/s${index}", depends_on: [redis] }`).join('\n')}\n${REDIS}`,
    );
    expect(nodesOf(topology)).toEqual(['redis']);
    expect(topology.warnings).toEqual([
      expect.stringMatching(/^c\.yaml:2: services: 40 do not run Redis and are ignored: s0, s1, .*, s39$/),
    ]);
  });

  test('a redis-server service without an image is skipped, and a KeyDB image is rejected', () => {
    expect(load(`redis-2: { command: redis-server }\n${REDIS}`).leftOut).toEqual([
      { name: 'services.redis-2', kind: 'redis' },
    ]);
    expect(refusalOf(() => load('x: { image: eqalpha/keydb }'))).toMatch(/unknown image 'eqalpha\/keydb'/);
  });
});

describe('minor problems that do not prevent an import', () => {
  const withSentinel = `${REDIS}\nsentinel: { image: "redis:7.0", command: redis-sentinel /c/s.conf, volumes: ["./c:/c"] }`;

  test.each<[string, string, Files, readonly string[], string | null]>([
    [
      'a password for a primary without one',
      withSentinel,
      { 'c/s.conf': 'sentinel resolve-hostnames yes\nsentinel monitor m redis 6379 1\nsentinel auth-pass m x\n' },
      [
        'redis',
        'sentinel | sentinel | sentinel resolve-hostnames yes | sentinel monitor m redis 6379 1 | sentinel auth-pass m x',
      ],
      'c/s.conf:3: sentinel: is set, but redis has no password',
    ],
    [
      'a directive of a newer version',
      'redis: { image: "redis:6.0", command: redis-server --locale-collate C --appendonly yes }',
      {},
      ['redis | appendonly yes'],
      'c.yaml:2: services.redis.command: locale-collate is ignored: the version being simulated lacks this setting or this value',
    ],
    [
      "Valkey's new directive names",
      `${REDIS}\nr: { image: "valkey/valkey:8", volumes: [/data], command: valkey-server --replicaof redis 6379 --primaryuser default }`,
      {},
      ['redis', 'r | masteruser default | replicaof redis 6379'],
      null,
    ],
    [
      'a port that a swarm publishes',
      'redis: { image: "redis:7.0", ports: ["6379:6379"], deploy: { replicas: 2 } }',
      {},
      ['redis-1', 'redis-2'],
      'c.yaml:2: services.redis.ports: host port 0.0.0.0:6379/tcp cannot be shared by 2 replicas, unless they run in a swarm that load-balances connections; assuming that they do',
    ],
    [
      'an ACL file on a volume',
      'redis: { image: "redis:7.0", command: redis-server --aclfile /data/u.acl, volumes: ["/data"] }',
      {},
      ['redis'],
      "c.yaml:2: services.redis.command: the users in '/data/u.acl' are not loaded; the default user is assumed to be the same as without that file",
    ],
    [
      'Redis Stack',
      'redis: { image: "redis/redis-stack-server:7.2.0-v10", environment: { REDIS_ARGS: --save 60 1 --appendonly yes } }',
      {},
      ['redis | save 60 1 | appendonly yes'],
      null,
    ],
  ])('a Compose file is still imported when it has %s', (_what, services, files, nodes, warning) => {
    const topology = load(services, files);
    expect(nodesOf(topology)).toEqual(nodes);
    expect(topology.warnings.map(String)).toEqual(warning === null ? [] : [warning]);
  });

  test('an old nodes.conf without cluster bus ports is imported', () => {
    const nodes = [1, 2, 3].map(
      (number) =>
        `${String(number).repeat(40)} 10.0.0.${number}:7000 ${number === 1 ? 'myself,' : ''}master - 0 0 ${number} connected ${
          ['0-5460', '5461-10922', '10923-16383'][number - 1]
        }`,
    );
    expect(importDeployment([{ file: 'nodes.conf', text: `${nodes.join('\n')}\n` }], () => '').processes).toHaveLength(
      3,
    );
  });
});

describe('several Compose files', () => {
  const BASE = {
    file: 'compose.yaml',
    text: 'services:\n  redis: { image: "redis:${V}", command: redis-server --port 7001 }\n  web: { image: acme/web }\n',
  };
  const read = (): string => {
    throw new ScenarioError('no such file');
  };

  test('a later Compose file overrides an earlier file, and messages name the correct file', () => {
    const change = {
      file: 'compose.override.yaml',
      text: 'services:\n  redis: { command: redis-server --appendonly yes }\n\n  r: { image: "redis:${V}", profiles: [more], command: redis-server --replicaof redis 6379 --nothing }\n',
    };
    const variables = { V: '7.0' };
    expect(
      nodesOf(
        importDeployment([BASE, { ...change, text: change.text.replace(' --nothing', '') }], read, [], {
          variables,
          profiles: ['more'],
        }),
      ),
    ).toEqual(['redis | appendonly yes', 'r | replicaof redis 6379']);
    expect(
      refusalOf(() =>
        importDeployment([BASE, { ...change, isChange: true }], read, [], { variables, profiles: ['more'] }),
      ),
    ).toMatch(/^compose\.override\.yaml:4: services\.r\.command: the server rejects 'nothing'/);
    expect(importDeployment([BASE, change], read, [], { variables }).warnings).toEqual([
      'compose.yaml:2: services.redis.image: variable V takes its value from the shell or --env',
      'compose.yaml:3: services.web: runs acme/web and is ignored',
      "compose.override.yaml:4: services.r.profiles: r belongs to the profile 'more' and is not started",
    ]);
  });

  test('two Compose files for different hosts are imported as one deployment with two machines', () => {
    const onHost = (lines: string): string => `services:\n${lines.replace(/^/gm, '  ')}\n`;
    const redis = (more: string): string =>
      `redis: { image: "redis:7.0", network_mode: host, restart: always, command: redis-server --protected-mode no${more} }`;
    const sentinel =
      'sentinel: { image: "redis:7.0", network_mode: host, command: sh -c "echo sentinel monitor m 10.1.0.1 6379 2 > /s.conf; redis-sentinel /s.conf" }';
    const topology = importDeployment(
      [
        { file: 'a/compose.yaml', text: onHost(`${redis('')}\n${sentinel}`) },
        { file: 'b/compose.yaml', text: onHost(`${redis(' --replicaof 10.1.0.1 6379')}\n${sentinel}`) },
      ],
      read,
    );
    expect(topology.machines.map(({ name, address }) => `${name} ${address}`)).toEqual(['a 10.1.0.1', 'b 10.0.0.1']);
    expect(topology.processes.map(({ name, machine, restart }) => `${name} on ${machine}, ${restart}`)).toEqual([
      'a-redis on a, always',
      'a-sentinel on a, no',
      'b-redis on b, always',
      'b-sentinel on b, no',
    ]);
  });
});
