/** Tests the DNS behaviour of platforms: the names of stopped containers, slow NXDOMAIN responses and caching. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readScenario } from '../../scenarios/authoring/resolve.ts';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { loadDeployment } from '../../scenarios/check/checkDeployment.ts';
import { dnsScopePhrases } from '../../scenarios/check/summary/dnsSummary.ts';
import { type Suspect, findingOf, suspectsOf, verificationOf } from '../../scenarios/check/findings/findingRules.ts';
import { slowDns } from '../../scenarios/check/findings/slowDns.ts';
import { type RunReport, type Topology, runScenario } from '../../sim/index.ts';
import { type Dns, ownNamesOf } from '../../sim/model/topology/dns.ts';
import { must } from '../support/sim/echo.ts';
import { withFix } from '../../sim/inputs/importers/fix/withFix.ts';

const seed = (file: string): string => readFileSync(new URL(`../../scenarios/seeds/${file}`, import.meta.url), 'utf8');
const deploymentOf = (text: string) => ({ files: [{ file: 'a.yaml', text }], place: null });
const load = (text: string, dns: Dns = {}): Topology => loadDeployment(deploymentOf(text), { dns });
const suspectIn = (topology: Topology): Suspect | undefined => suspectsOf(topology).find(({ id }) => id === slowDns.id);

interface Shape {
  readonly monitors?: string;
  readonly follows?: string;
  readonly replica?: string;
  /** Extra Compose keys for the replica and sentinel services. */
  readonly keys?: string;
  readonly network?: string;
}

const ADDRESS = '172.20.0.10';
const BY_ADDRESS: Shape = { monitors: ADDRESS, follows: ADDRESS };

/** Returns a Compose file with the official image: a primary, two replicas, and sentinels with a start script. */
const official = ({ monitors = 'main', follows = 'main', replica = '', keys = '', network = '' }: Shape): string => `
services:
  main:
    image: redis:7.2
    networks: {default: {ipv4_address: ${ADDRESS}, aliases: [main.shop]}}
  one:
    image: redis:7.2
    command: redis-server --replicaof ${follows} 6379 ${replica}
    ${keys}
  two:
    image: redis:7.2
    command: redis-server --replicaof ${follows} 6379
    ${keys}
  watch:
    image: redis:7.2
    scale: 3
    ${keys}
    command:
      - sh
      - -c
      - |
        echo 'sentinel resolve-hostnames yes' > /tmp/s.conf
        echo 'sentinel monitor shop ${monitors} 6379 2' >> /tmp/s.conf
        echo 'sentinel down-after-milliseconds shop 3000' >> /tmp/s.conf
        redis-sentinel /tmp/s.conf
networks:
  default: {${network}}
`;

describe('the finding about slow DNS', () => {
  test.each([
    ['monitor a hostname', official({ follows: ADDRESS })],
    ['monitor an IP address while the replicas report a hostname', official({ monitors: ADDRESS })],
    ['learn the hostname of a replica', official({ ...BY_ADDRESS, replica: '--replica-announce-ip one' })],
    ['monitor a container that restarts', official({}).replace('  main:\n', '  main:\n    restart: always\n')],
    ['set ndots but still have a search domain', official({ keys: 'dns_opt: [ndots:1]' })],
  ])('slow DNS is reported as a failover risk, with a working fix, for sentinels that %s', (_what, text) => {
    const topology = load(text);
    const suspect = must(suspectIn(topology));
    expect(findingOf(suspect, [runFaultCase(suspect.proof.scenario, 1)])).toMatchObject({ isAdvisory: true });
    const fixed = must(
      withFix({ deployment: deploymentOf(text), topology }, must(suspect.suspicion.mend), (one) =>
        loadDeployment(one, {}),
      ),
    ).topology;
    const after = runFaultCase(must(suspect.suspicion.proof(fixed)).scenario, 1);
    expect(after).toMatchObject({ availability: 'recovers', switches: 1 });
    expect(suspectIn(fixed)).toBeUndefined();
  });

  test.each([
    ['IP addresses only', official(BY_ADDRESS)],
    ['an internal network', official({ network: 'internal: true' })],
    ['pod names', seed('kubernetes.values.yaml')],
    ['no sentinels', seed('replication.compose.yaml')],
  ])('the slow DNS finding does not apply to a deployment with %s', (_what, text) =>
    expect(suspectIn(load(text))).toBeUndefined(),
  );

  test('the slow DNS finding does not apply to names in /etc/hosts, and the failover succeeds', () => {
    const topology = load(official({}));
    const processes = topology.processes.map((process) => ({ ...process, dockerDns: { hosts: ['main'] } }));
    const pinned = { ...topology, processes };
    expect(suspectIn(pinned)).toBeUndefined();
    expect(runFaultCase(must(must(suspectIn(topology)).suspicion.proof(pinned)).scenario, 1).switches).toBe(1);
  });

  test('no fix for slow DNS is offered if sentinels monitor a host name that contains a dot', () => {
    const text = official({ monitors: 'main.shop', keys: 'dns_opt: [ndots:1]\n    dns_search: .' });
    const suspect = must(suspectIn(load(text)));
    const runs = [runFaultCase(suspect.proof.scenario, 1)];
    expect(verificationOf(suspect, runs, runs).verified).toBe(false);
    expect(suspect.suspicion.mend).toBeNull();
  });

  test.each([
    [3000, {}],
    [100, null],
  ])('slow DNS is reported only if the configured NXDOMAIN delay is long (delay: %i ms)', (unknownNameMs, expected) => {
    const suspect = must(suspectIn(load(official({}), { unknownNameMs })));
    const finding = findingOf(suspect, [runFaultCase(suspect.proof.scenario, 1)]);
    expect(finding && { isAdvisory: finding.isAdvisory }).toEqual(expected);
  });
});

const run = (scenario: object, text: string = ''): RunReport =>
  runScenario(
    readScenario({ name: 'dns', durationMs: 40_000, settlingMs: 10_000, ...scenario }, 's.json', () => text),
    1,
  );

test.each([
  ['kill', true],
  ['pause', false],
  ['power', false],
])("after the fault %s, a container's name stops resolving: %s", (fault, isGone) => {
  const { failures } = run(
    {
      topology: { file: 'a.yaml' },
      plan: [{ when: { atMs: 15_000 }, do: fault, target: 'main' }],
      expects: { logs: [{ text: "Failed to resolve hostname 'main'", times: isGone ? { min: 1 } : { max: 0 } }] },
    },
    official({}).replace('  main:\n', `  main:\n    restart: ${fault === 'power' ? 'always' : '"no"'}\n`),
  );
  expect(failures).toEqual([]);
});

describe('the DNS TTL', () => {
  /**
   * Returns the downtime of a client that resolves the name at startup, if the server returns at a new address at 6 s.
   */
  const downtimeMs = (topology: object, text?: string): number =>
    run(
      {
        topology,
        workload: {
          clients: [{ name: 'C1', kind: 'counter', server: 'db:6379' }],
          probes: [{ name: 'P1', server: 'db:6379' }],
        },
        plan: [{ when: { atMs: 5000 }, do: 'newAddress', target: 'db', forMs: 1000, with: { address: '10.0.9.9' } }],
      },
      text,
    ).unavailableMs;

  test("clients keep using a server's old address until the DNS TTL expires", () => {
    const processes = [{ name: 'db', restart: 'always' }];
    expect(downtimeMs({ processes })).toBeLessThan(4000);
    expect(downtimeMs({ processes, dns: { ttlMs: 30_000 } })).toBeGreaterThan(25_000);
    expect(downtimeMs({ processes, dns: { ttlMs: 30_000 } })).toBeLessThan(28_000);
  });

  test('the DNS TTL can be set for a topology that is imported from a file', () => {
    const text = 'services:\n  db: {image: "redis:7.2", restart: always}\n';
    expect(downtimeMs({ file: 'a.yaml', dns: { ttlMs: 30_000 } }, text)).toBeGreaterThan(25_000);
  });

  test('the DNS TTL applies to pod names but not Services, and without one the report states that names are not cached', () => {
    const topology = load(seed('kubernetes.values.yaml'));
    const [node] = topology.processes;
    const own = ownNamesOf(topology, must(node));
    expect(own.filter((name) => name.includes('headless'))).not.toEqual([]);
    expect(own.filter((name) => !name.startsWith('redis-node-0'))).toEqual([]);
    expect(dnsScopePhrases(topology).map(({ code }) => code)).toEqual(['gate.dnsUncached']);
    expect(dnsScopePhrases(load(official({})))).toEqual([]);
  });
});
