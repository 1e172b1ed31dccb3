/** Tests the built-in scenarios, the default scenario for a user's Compose file, and saved runs. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findScenario, readSavedRun, resolve, saveRun, scenarioFor, scenarios } from '../../../scenarios/index.ts';
import type { ResolvedScenario } from '../../../sim/index.ts';
import { expandScenario } from '../../../sim/fault/expandPlan.ts';
import { importDeployment, noOtherFiles } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ReadText } from '../../../sim/model/topology/topology.ts';
import { allProcesses } from '../../../sim/model/topology/proxies.ts';

const readSeed: ReadText = (file) => readFileSync(new URL(`../../../scenarios/seeds/${file}`, import.meta.url), 'utf8');

describe('scenarios', () => {
  test('every built-in scenario has a unique name by which findScenario finds it', () => {
    expect(new Set(scenarios.map(({ name }) => name)).size).toBe(scenarios.length);
    for (const scenario of scenarios) expect(findScenario(scenario.name)).toBe(scenario);
    expect(findScenario('replication/nothing')).toBeNull();
  });

  test('expanding a scenario whose topology is still a file name fails with a hint to call resolve', () => {
    const scenario = findScenario('sentinel/primary-killed') as unknown as ResolvedScenario;
    expect(() => expandScenario(scenario, 1)).toThrow(
      'the topology of sentinel/primary-killed is a file name; call resolve(scenario, readText)',
    );
  });

  test.each(scenarios.map((scenario) => [scenario.name, scenario]))(
    'the scenario %s resolves, and every name in its plan exists',
    (_name, scenario) => {
      const resolved = expandScenario(resolve(scenario, readSeed), 1);
      const names = new Set([
        ...allProcesses(resolved.topology).flatMap((process) => [process.name, ...process.aliases]),
        ...resolved.workload.clients.map((client) => client.name),
        ...resolved.workload.probes.map((probe) => probe.name),
        ...(resolved.workload.outside ?? []).map((client) => client.name),
        // Some plan actions start a process named redis-cli.
        'redis-cli',
        resolved.topology.managed?.endpoint,
      ]);
      for (const entry of resolved.plan) {
        const groups = entry.with?.['groups'];
        const mentioned = [
          entry.target,
          entry.with?.['name'],
          entry.do === 'upgrade' ? undefined : entry.with?.['to'],
          ...(Array.isArray(groups) ? groups.flat() : []),
        ];
        for (const name of mentioned)
          if (typeof name === 'string' && !name.includes(' ')) expect(names).toContain(name);
      }
      for (const { server, sentinel, sentinelOnce, cluster } of resolved.workload.clients) {
        const places =
          server === undefined ? (cluster?.nodes ?? (sentinel ?? sentinelOnce)?.sentinels ?? []) : [server];
        expect(places).not.toEqual([]);
        for (const place of places) expect(names).toContain(place.split(':')[0]);
      }
      const last = Math.max(...resolved.plan.map((entry) => ('atMs' in entry.when ? entry.when.atMs : 0)));
      expect(last).toBeLessThan(resolved.durationMs);
    },
  );

  test('a Compose file gets the plan of the default scenario', () => {
    const scenario = scenarioFor(
      importDeployment([{ file: 'mine.yaml', text: readSeed('replication.compose.yaml') }], noOtherFiles),
    );
    expect(scenario.name).toBe('mine.yaml');
    expect(scenario.plan).toEqual(findScenario('replication/primary-power-loss')?.plan);
  });

  test('a saved run survives a JSON round trip, and invalid fields are rejected', () => {
    const [first] = scenarios;
    if (first === undefined) throw new Error('no scenario');
    const saved = saveRun(resolve(first, readSeed), 7, '0123456789abcdef');
    const json = JSON.parse(JSON.stringify(saved)) as Record<string, unknown>;
    expect(readSavedRun(json, 'x')).toEqual(saved);
    expect(() => readSavedRun({ ...json, seed: -1 }, 'x')).toThrow(/^x: seed: /);
    expect(() => readSavedRun({ ...json, faultline: 99 }, 'x')).toThrow(
      /^x: was saved by a newer version of Faultline \(format 99/,
    );
    expect(() => readSavedRun({ ...json, scenario: first }, 'x')).toThrow(/^x: scenario\.topology: /);
    const own = { checks: ['../own.mjs', null], workloads: ['../own.mjs'], property: null };
    expect(readSavedRun({ ...json, own }, 'x').own).toEqual(own);
    expect(() => readSavedRun({ ...json, own: { workloads: [null] } }, 'x')).toThrow(
      /^x: own\.workloads\[0\]: must be text, not /,
    );
  });

  test('an older saved run still loads, dropping plan fields that were ignored when it was saved', () => {
    const scenario = resolve(findScenario('replication/link-cut') ?? expect.fail('no scenario'), readSeed);
    const plan = [
      { when: { atMs: 500 }, do: 'kill', target: 'a replica' },
      { when: { atMs: 700 }, do: 'slow', target: 'a replica', forMs: 100, with: { times: 5 } },
    ];
    const talkative = plan.map((entry) => ({ ...entry, forMs: 100, with: { ...entry.with, colour: 'red' } }));
    const { killsLast, ...saved } = saveRun(
      { ...scenario, plan: talkative, durationMs: 1000, settlingMs: 0 },
      7,
      'abc',
    );
    expect(killsLast).toBe(true);
    expect(readSavedRun(JSON.parse(JSON.stringify(saved)), 'x').scenario.plan).toEqual([
      { ...plan[0], with: {} },
      plan[1],
    ]);
    expect(readSavedRun(JSON.parse(JSON.stringify({ ...saved, killsLast })), 'x').scenario.plan).toEqual([
      { ...plan[0], forMs: 100, with: {} },
      plan[1],
    ]);
  });
});
