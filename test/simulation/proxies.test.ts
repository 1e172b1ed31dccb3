/** Tests simulated runs through HAProxy, and the scripts of the redis-ha chart. */
import { describe, expect, test } from 'vitest';
import { app, explore } from '../../scenarios/api/library.ts';
import { at, kill, power, start } from '../../scenarios/authoring/plan.ts';
import { proxyFailover, proxyTwoPrimaries } from '../../scenarios/catalog/sentinel/behindProxy.ts';
import { twinsOf } from '../../scenarios/check/interchangeable.ts';
import { singleFailures } from '../../scenarios/check/failures.ts';
import { observedLedger } from '../../sim/verify/ledger/observedLedger.ts';
import { clientsFor } from '../../sim/world/client/defaultClients.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { validateTopology } from '../../sim/model/topology/validateTopology.ts';
import { MOUNTED, composeWith, haproxyCfg, importFiles, podsWith } from '../support/proxyFiles.ts';

const scenarioOf = (topology: Topology, plan: readonly PlanEntry[], durationMs: number = 40_000): ResolvedScenario => ({
  name: 'test',
  teaches: '',
  topology,
  workload: clientsFor(topology, ['zone-a']),
  plan,
  durationMs,
  settlingMs: 15_000,
  expects: { verdicts: {} },
});

/** Runs the scenario, and returns its report with the log lines of all processes, as `seconds name line`. */
const run = (scenario: ResolvedScenario, seed: number = 1): RunReport & { readonly log: readonly string[] } => {
  const log: string[] = [];
  const writeTrace = (line: string): void => {
    if (!line.includes('"level"')) return;
    const { at: micros, node, message } = JSON.parse(line) as { at: number; node: string; message: string };
    log.push(`${Math.floor(micros / 1e6)} ${node} ${message}`);
  };
  return { ...runScenario(scenario, seed, { writeTrace }), log };
};

const downtimeOf = ({ outcome }: RunReport): unknown =>
  outcome?.availability.downtime.measured === true ? outcome.availability.downtime.value : null;
const totalMs = (report: RunReport): number => (downtimeOf(report) as { totalMs: number }).totalMs;
const command = (atMs: number, target: string, line: string): PlanEntry => ({
  when: at(atMs),
  do: 'command',
  target,
  with: { argv: line.split(' ') },
});

const compose = (lb?: string): Topology =>
  importFiles({ 'compose.yaml': composeWith(lb), 'haproxy.cfg': haproxyCfg(['main:6379', 'copy:6379']) });

describe('runs through HAProxy', () => {
  test('replacing the only proxy causes downtime, although it serves open connections until killed', () => {
    const replace: PlanEntry = {
      when: at(10_000),
      do: 'recreate',
      target: 'lb',
      with: { graceMs: 10_000 },
      forMs: 500,
    };
    expect(totalMs(run(scenarioOf(compose(), [replace])))).toBeGreaterThanOrEqual(500);
  });

  test('with two primaries behind a proxy, writes missing at the end count as lost and as downtime', () => {
    const { workload } = proxyTwoPrimaries;
    const sets = { ...workload, clients: workload.clients.map((client) => ({ ...client, kind: 'setAdd' as const })) };
    let seen = 0;
    const report = runScenario({ ...proxyTwoPrimaries, workload: sets } as ResolvedScenario, 1, {
      onEnd: ({ history, read }) => {
        seen = observedLedger(history, read).lost;
      },
    });
    expect(seen).toBeGreaterThan(20);
    expect(report.ledger).toMatchObject({ lost: seen, permitted: seen, unknown: 0 });
    // One client writes ten times a second, so each lost write adds 100 ms of downtime.
    expect(Math.abs(totalMs(report) - 100 * seen)).toBeLessThan(500);
  });

  test("an availability probe's writes to a primary that is later demoted count as discarded", () => {
    const probes = [1, 2].map((ordinal) => ({ name: `P${ordinal}`, zone: `zone-${ordinal}`, server: 'lb:6379' }));
    const plan = [
      command(10_000, 'copy', 'REPLICAOF NO ONE'),
      { ...kill(at(15_000), 'lb'), forMs: 10 },
      command(25_000, 'copy', 'REPLICAOF main 6379'),
    ];
    const { outcome } = run({ ...scenarioOf(compose(), plan), workload: { clients: [], probes } });
    const discarded = outcome?.availability.groups.flatMap((group) => group.discarded) ?? [];
    expect(discarded.map(({ fromMs, toMs }) => [fromMs, toMs ?? 0].map((time) => Math.round(time / 1000)))).toEqual([
      [15, 25],
    ]);
  });

  test('the data is still verified when the only proxy stays down', () => {
    const report = run(scenarioOf(compose(), [kill(at(20_000), 'a proxy')]));
    expect(report.ledger).toMatchObject({ lost: 0, unknown: 0 });
    expect(downtimeOf(report)).toMatchObject({ recovery: 'never' });
    expect(report.verdicts.find(({ name }) => name === 'service-restored')?.excuse).toContain('lb');
  });

  test('a killed proxy with a restart policy causes only a short downtime', () => {
    const report = run(scenarioOf(compose(`${MOUNTED}, restart: always`), [kill(at(20_000), 'lb')]));
    expect(totalMs(report)).toBeGreaterThan(0);
    expect(totalMs(report)).toBeLessThan(3000);
  });

  test("HAProxy does not start while a backend server's name cannot be resolved", () => {
    const plan: readonly PlanEntry[] = [
      { when: at(10_000), do: 'wrongName', with: { name: 'copy' }, forMs: 20_000 },
      kill(at(15_000), 'lb'),
      start(at(16_000), 'lb'),
    ];
    expect(run(scenarioOf(compose(), plan)).log).toContain(
      "16 lb HAProxy does not start: could not resolve address 'copy'",
    );
  });

  test.each([
    ['a cluster IP', '""', '', 'recovered'],
    ['a headless Service', 'None', '', 'never'],
    ['a headless Service with resolvers', 'None', 'resolvers dns', 'recovered'],
  ])(
    'HAProxy reaches a replaced pod only through a stable address or resolvers: %s',
    (_, clusterIp, options, recovery) => {
      const config = `resolvers dns\n  parse-resolv-conf\n${haproxyCfg(['store:6379'], undefined, options)}`;
      const topology = importFiles({ 'pods.yaml': podsWith(config, clusterIp) });
      const report = run(scenarioOf(topology, [{ when: at(10_000), do: 'deletePod', target: 'store-0' }]));
      expect(downtimeOf(report)).toMatchObject({ recovery });
    },
  );

  test('behind a Service, clients move to the other proxy, and a liveness probe restarts one that hangs', () => {
    const topology = importFiles({ 'pods.yaml': podsWith(haproxyCfg(['store:6379'])) });
    const report = run(scenarioOf(topology, [{ when: at(10_000), do: 'pause', target: 'lb-0' }], 60_000));
    expect(totalMs(report)).toBeLessThan(10_000);
    expect(report.log.join('\n')).toContain('lb-0 failed its liveness probe');
  });

  test('two replicas count as equivalent fault targets unless HAProxy marks one of them as a backup', () => {
    const areTwins = (options: string): boolean => {
      const topology = importFiles({
        'compose.yaml': `${composeWith()}  more: {image: "redis:7.0", command: "redis-server --replicaof main 6379 "}\n`,
        'haproxy.cfg': `${haproxyCfg(['main:6379', 'copy:6379'])}  server s2 more:6379 check inter 1s fall 1 rise 1 ${options}\n`,
      });
      return [...twinsOf(topology, singleFailures(topology)).keys()].some(({ name }) => name === 'more/kill');
    };
    expect(['', 'backup'].map(areTwins)).toEqual([true, false]);
  });

  test("through a proxy, an application's writes are tracked and a paused proxy counts as downtime", async () => {
    let apps: RunReport['apps'];
    await explore({
      scenario: {
        ...proxyFailover,
        plan: [{ when: at(20_000), do: 'pause', target: 'haproxy', forMs: 8000 }],
        expects: { verdicts: {} },
      },
      seeds: 1,
      workloads: [app(new URL('../support/apps/behindProxy.cjs', import.meta.url))],
      property: (report) => {
        apps = report.apps;
        return null;
      },
    });
    expect(apps?.[0]?.writes).toEqual({ acknowledged: 10, lost: 0 });
    expect(Math.round((apps?.[0]?.outageMs ?? 0) / 1000)).toBe(8);
  });
});

describe('proxies in a scenario file', () => {
  const written = (proxy: object): Topology =>
    validateTopology(
      { processes: [{ name: 'a' }, { name: 'b', follows: 'a' }], proxies: [{ name: 'lb', ...proxy }] },
      'topology',
    );

  test('a proxy with only a name gets a working default configuration that survives a JSON round trip', () => {
    const topology = written({});
    expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
    const report = run(scenarioOf(topology, [kill(at(20_000), 'a'), command(22_000, 'b', 'REPLICAOF NO ONE')]));
    expect(report.log).toContainEqual(expect.stringMatching(/^2[2-5] lb Server redis\/b is UP/));
    expect(downtimeOf(report)).toMatchObject({ recovery: 'recovered' });
  });

  test.each([
    [
      { config: ['listen r', 'bind :1', 'server a a:6379', 'stick on src'] },
      'proxies[0].config[3]: is not valid, or is not modelled: stick',
    ],
    [{ config: ['listen r', 'server a a:6379'] }, 'proxies[0].config: has no TCP frontend that binds port 6379'],
    [{ config: ['listen r', 'bind :1', 'server a x:6379'] }, 'no server behind port 1'],
    [{ machine: 'a' }, 'proxies[0].port: lb cannot use a:6379'],
    [{ name: 'b', port: 1 }, "proxies[0].name: 'b' is specified twice"],
  ])('the invalid proxy %j is rejected', (proxy, message) => expect(() => written(proxy)).toThrow(message));
});

describe('the chart redis-ha', () => {
  const chart = (values: string = ''): Topology =>
    importFiles({
      'values.yaml': `fullnameOverride: r\npersistentVolume: {enabled: true}\nhaproxy: {enabled: false}\n${values}\n`,
    });
  const primaries = ({ nodes }: RunReport): readonly string[] =>
    nodes.filter(({ role, state }) => role === 'primary' && state === 'running').map(({ name }) => name);

  test('a restarted redis-ha pod forces a failover when the sentinels have no quorum', () => {
    const plan = [{ ...kill(at(20_000), 'r-server-0'), forMs: 70_000 }, power(at(30_000), 'r-server-1', 1000)];
    const report = run(scenarioOf(chart('sentinel: {quorum: 3}'), plan, 90_000));
    expect(report.log.filter((line) => line.includes('forces a failover'))).toHaveLength(1);
    expect(primaries(report)).toEqual(['r-server-2']);
    expect(report.nodes.find(({ name }) => name === 'r-server-1')).toMatchObject({ role: 'replica' });
  });

  test('a restarted redis-ha pod 0 becomes the primary again if no replica can be promoted', () => {
    const plan = [power(at(20_000), 'r-server-0', 1000)];
    const report = run(scenarioOf(chart('ro_replicas: "1,2"'), plan, 60_000));
    expect(report.log.join('\n')).toContain('forces a failover');
    expect([primaries(report), downtimeOf(report)]).toMatchObject([['r-server-0'], { recovery: 'recovered' }]);
  });

  test('the preStop hook of redis-ha delays the shutdown until its server has been demoted', () => {
    const plan: readonly PlanEntry[] = [{ when: at(20_000), do: 'deletePod', target: 'r-server-0' }];
    const { log } = run(
      scenarioOf(chart('sentinel: {lifecycle: {preStop: {exec: {command: [sleep, "40"]}}}}'), plan, 70_000),
    );
    const own = log.filter((line) => line.includes(' r-server-0 '));
    const demoted = own.findIndex((line) => /REPLICAOF .* enabled/.test(line));
    expect(demoted).toBeGreaterThan(0);
    expect(own.findIndex((line) => line.includes('requested shutdown'))).toBeGreaterThan(demoted);
  });

  test('the split-brain sidecar restarts a replica that replicates from the wrong server', () => {
    const topology = chart('splitBrainDetection: {interval: 5, retryInterval: 2}');
    const report = run(scenarioOf(topology, [command(20_000, 'r-server-2', 'REPLICAOF 10.0.0.2 6379')]));
    expect(report.log.filter((line) => line.includes('its sidecar'))).toEqual([
      expect.stringMatching(/^2[2-7] r-server-2\/kubelet/),
    ]);
    expect(report.nodes.find(({ name }) => name === 'r-server-2')).toMatchObject({
      state: 'running',
      primary: expect.stringMatching(/10.0.0.1|r-server-0/),
    });
  });

  test('the split-brain sidecar resets a sentinel that fails to name a primary five times', () => {
    const plan = [0, 1, 2].map((pod) => command(1000, `r-server-${pod}-sentinel`, 'SENTINEL REMOVE mymaster'));
    const sent: string[] = [];
    runScenario(scenarioOf(chart('splitBrainDetection: {interval: 1}'), plan, 75_000), 1, {
      writeTrace: (line) => void (line.includes('SENTINEL RESET') && sent.push(line)),
    });
    // Each of the sidecar's rounds takes its interval plus three attempts with 15 s of pauses.
    expect(sent.map((line) => Math.round((JSON.parse(line) as { at: number }).at / 1e7))).toEqual([8, 8, 8]);
  });
});

describe('the summary of a run', () => {
  const lineOf = (topic: string, plan: readonly PlanEntry[], topology: Topology = compose()): string | undefined =>
    run(scenarioOf(topology, plan, 20_000)).outcome?.summary.find((line) => line.topic === topic)?.text;
  const pause = (target: string): PlanEntry => ({ when: at(10_000), do: 'pause', target, forMs: 2500 });

  test('the summary blames a proxy fault on the proxy, not on a missing failover', () => {
    const cut: PlanEntry = { when: at(10_000), do: 'partition', with: { groups: [['main'], ['lb']] }, forMs: 2500 };
    expect(lineOf('cause', [pause('lb')])).toBe(
      'Cause of the downtime: lb is paused. The downtime consists of 2.5 s with the fault in effect.',
    );
    expect(lineOf('cause', [cut])).toMatch(
      /^Cause of the downtime: A network split cuts off main from lb\. The downtime consists of 2\.\d s with the fault in effect/,
    );
    expect(lineOf('cause', [pause('main')])).toMatch(/^Cause of the downtime: main is paused\. There are no sentinels/);
    expect(lineOf('cause', [pause('lb'), pause('copy')])).not.toMatch(/failover/);
  });

  test('the summary counts containers as machines only if they have their own hosts', () => {
    const { unplaced = [], ...spread } = compose();
    expect(lineOf('scope', [])).toContain(`; ${spread.machines.length} containers in 1 zone;`);
    expect(lineOf('scope', [], { ...spread, unplaced: unplaced.slice(0, -1) })).toContain(
      ' containers and 1 other machine in',
    );
    expect(lineOf('scope', [], spread)).toContain(`; ${spread.machines.length} machines in 1 zone;`);
  });
});
