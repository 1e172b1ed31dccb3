/** Runs the default scenario on typical user deployments. It must end with service restored, and report any loss. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { scenarioFor } from '../../scenarios/index.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';
import { untestedOf } from '../../sim/run/judge.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { runScenario } from '../../sim/run/run.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { importDeployment, noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { validateScenario } from '../../sim/run/validate/validateScenario.ts';
import { safetyProblems } from './resolvedScenario.ts';

const SEED = 1;

const mainJob = (text: string): ResolvedScenario =>
  scenarioFor(importDeployment([{ file: 'mine.yaml', text }], noOtherFiles));

const services = (...lines: readonly string[]): string => `services:\n${lines.map((line) => `  ${line}\n`).join('')}`;

const planOf = (scenario: ResolvedScenario): readonly (readonly [string, string | undefined])[] =>
  expandScenario(scenario, SEED).plan.map((entry) => [entry.do, entry.target] as const);

/** Runs the scenario and returns the messages of its failures and safety violations. */
const problemsOf = (scenario: ResolvedScenario): readonly string[] => {
  const report = runScenario(scenario, SEED);
  expect(report.ledger.acknowledged).toBeGreaterThan(500);
  return [...report.failures, ...safetyProblems(report)];
};

const GUARDED = '--requirepass s --masterauth s';

describe('the default scenario of an imported deployment', () => {
  test.each<[string, string, readonly string[]]>([
    [
      'replicas that require a password',
      services(
        `main: { image: redis, command: redis-server ${GUARDED} }`,
        `replica: { image: redis, command: redis-server ${GUARDED} --replicaof main 6379, scale: 2 }`,
      ),
      ['lossy', 'lossy', 'power', 'promote', 'follow', 'point', 'boot', 'follow'],
    ],
    ["the chart's defaults", 'architecture: replication\n', ['power']],
    [
      'replicas on the same machine as their primary',
      services(
        'main: { image: redis, network_mode: host, restart: always }',
        'replica: { image: redis, network_mode: host, command: redis-server --port 6380 --replicaof 127.0.0.1 6379, restart: always }',
      ),
      ['power'],
    ],
    [
      'sentinels without a replica',
      services(
        'main: { image: bitnami/redis, environment: [ALLOW_EMPTY_PASSWORD=yes], restart: always }',
        'sentinel: { image: bitnami/redis-sentinel, environment: [REDIS_MASTER_HOST=main], scale: 3 }',
      ),
      ['power'],
    ],
    [
      'a cluster without replicas',
      services(
        ...['a', 'b', 'c'].map((name) => `${name}: { image: redis, command: redis-server --cluster-enabled yes }`),
      ),
      ['power', 'start'],
    ],
  ])('the default scenario has a suitable plan and passes: %s', (_what, text, plan) => {
    const scenario = mainJob(text);
    expect(planOf(scenario).map(([kind]) => kind)).toEqual(plan);
    expect(problemsOf(scenario)).toEqual([]);
  });

  test('a standalone server is down during a power loss, and longer if it needs a manual start', () => {
    const text = readFileSync(new URL('../../scenarios/seeds/standalone.compose.yaml', import.meta.url), 'utf8');
    const outageOf = (report: RunReport): number => Math.round(report.unavailableMs / 1000);
    const scenario = mainJob(text);
    expect(planOf(scenario)).toEqual([
      ['power', 'redis'],
      ['start', 'redis'],
    ]);
    expect(validateScenario(JSON.parse(JSON.stringify(scenario)), 'x')).toEqual(scenario);
    const byHand = runScenario(scenario, SEED);
    expect(byHand.failures).toEqual([]);
    expect(outageOf(byHand)).toBe(30);
    expect([...new Set(byHand.ledger.lostWrites.map(({ cause }) => cause))]).toEqual([
      'missing from what the only server loaded when it restarted',
    ]);
    const restarted = runScenario(mainJob(text.replace('    container_name: redis\n', '    restart: always\n')), SEED);
    expect(restarted.failures).toEqual([]);
    expect(outageOf(restarted)).toBe(20);
  });

  test("the default scenario cuts power to every server on the primary's machine", () => {
    const on = (machine: string): string => `labels: { faultline.machine: ${machine} }`;
    expect(
      planOf(
        mainJob(
          services(
            `main: { image: redis, ${on('m1')} }`,
            `beside: { image: redis, command: redis-server --replicaof main 6379, ${on('m1')} }`,
            `apart: { image: redis, command: redis-server --replicaof main 6379, ${on('m2')} }`,
          ),
        ),
      ).filter(([kind]) => kind === 'power' || kind === 'boot'),
    ).toEqual([
      ['power', 'the primary'],
      ['power', 'beside'],
      ['boot', 'main'],
      ['boot', 'beside'],
    ]);
  });

  test('the default scenario covers the largest of several independent services, and names the others', () => {
    const { topology } = mainJob(
      services(
        'cache: { image: redis }',
        'queue: { image: redis }',
        'standby: { image: redis, command: redis-server --replicaof queue 6379 }',
      ),
    );
    expect(topology.processes.map(({ name }) => name)).toEqual(['queue', 'standby']);
    expect(topology.machines).toHaveLength(2);
    expect(topology.warnings).toEqual([
      expect.stringContaining('declares no volume'),
      'cache is independent of queue, and is not part of this run; use check',
    ]);
    expect(topology.omissions).toMatchObject([{ name: 'service' }]);
  });
});

describe('six nodes that never form a cluster', () => {
  const six = (flags: (node: number) => string): string =>
    services(
      ...[1, 2, 3, 4, 5, 6].map(
        (node) => `n${node}: { image: redis, command: redis-server --cluster-enabled yes ${flags(node)} }`,
      ),
    );
  test.each<[string, string, RegExp]>([
    [
      'they listen only on the loopback interface',
      six(() => '--bind 127.0.0.1'),
      /n1 listens only on 127\.0\.0\.1 \(bind\)/,
    ],
    ['their passwords differ', six((node) => `--requirepass ${node} --masterauth ${node}`), /the password was refused/],
    ['they are in protected mode', six(() => '--protected-mode yes'), /n1 is in protected mode and has no password/],
    [
      'they announce the loopback address',
      six(() => '--cluster-announce-ip 127.0.0.1'),
      /n1 announces 127\.0\.0\.1 \(cluster-announce-ip\)/,
    ],
  ])('the report explains why the nodes never formed a cluster: %s', (_what, text, why) => {
    const [first] = untestedOf(runScenario(mainJob(text), SEED));
    expect(first).toMatch(/^NOTHING WAS TESTED: the cluster was never created: /);
    expect(first).toMatch(why);
  });
});

test('the default scenario fails if the sentinels never perform a failover', () => {
  const scenario = mainJob(
    services(
      'main: { image: bitnami/redis, environment: [ALLOW_EMPTY_PASSWORD=yes] }',
      'replica: { image: bitnami/redis, environment: [ALLOW_EMPTY_PASSWORD=yes, REDIS_REPLICATION_MODE=slave, REDIS_MASTER_HOST=main] }',
      'sentinel: { image: bitnami/redis-sentinel, environment: [REDIS_MASTER_HOST=main, REDIS_SENTINEL_QUORUM=2] }',
    ),
  );
  expect(runScenario(scenario, SEED).failures).toEqual(['failovers: 0, expected 1 to any']);
});

test.each([
  [
    'a Compose file with Bitnami and official images',
    services(
      'main: { image: bitnami/redis, environment: [REDIS_REPLICATION_MODE=master, REDIS_PASSWORD=géheim비밀] }',
      'replica: { image: redis, command: --requirepass géheim비밀 --masterauth géheim비밀 --replicaof main 6379 }',
    ),
  ],
  ['Helm values', 'auth: { password: géheim비밀 }\nsentinel: { enabled: true, downAfterMilliseconds: 2000 }\n'],
])('a non-ASCII password works in a deployment imported from %s', (_what, text) =>
  expect(problemsOf(mainJob(text))).toEqual([]),
);
