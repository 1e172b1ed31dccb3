/** The scenarios that come with the project, and a stranger's compose file as a scenario. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findScenario, readSavedRun, resolve, saveRun, scenarioFor, scenarios } from '../../../scenarios/index.ts';
import type { ResolvedScenario } from '../../../sim/index.ts';
import { expandScenario } from '../../../sim/fault/expandPlan.ts';
import { importDeployment, noOtherFiles } from '../../../sim/importers/deployment/importDeployment.ts';
import type { ReadText } from '../../../sim/topology/topology.ts';
import { allProcesses } from '../../../sim/topology/proxies.ts';

const readSeed: ReadText = (file) => readFileSync(new URL(`../../../scenarios/seeds/${file}`, import.meta.url), 'utf8');

describe('scenarios', () => {
  test('names are unique, and found', () => {
    expect(new Set(scenarios.map(({ name }) => name)).size).toBe(scenarios.length);
    for (const scenario of scenarios) expect(findScenario(scenario.name)).toBe(scenario);
    expect(findScenario('replication/nothing')).toBeNull();
  });

  test('one whose deployment was not read says what reads it', () => {
    const scenario = findScenario('sentinel/primary-killed') as unknown as ResolvedScenario;
    expect(() => expandScenario(scenario, 1)).toThrow(
      'the topology of sentinel/primary-killed is a file name; call resolve(scenario, readText)',
    );
  });

  test.each(scenarios.map((scenario) => [scenario.name, scenario]))(
    '%s resolves, and every name in its plan exists',
    (_name, scenario) => {
      const resolved = expandScenario(resolve(scenario, readSeed), 1);
      const names = new Set([
        ...allProcesses(resolved.topology).flatMap((process) => [process.name, ...process.aliases]),
        ...resolved.workload.clients.map((client) => client.name),
        ...resolved.workload.probes.map((probe) => probe.name),
        ...(resolved.workload.outside ?? []).map((client) => client.name),
        // What actions start.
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

  test('a compose file gets the plan of the main job', () => {
    const scenario = scenarioFor(
      importDeployment([{ file: 'mine.yaml', text: readSeed('replication.compose.yaml') }], noOtherFiles),
    );
    expect(scenario.name).toBe('mine.yaml');
    expect(scenario.plan).toEqual(findScenario('replication/primary-power-loss')?.plan);
  });

  test('a saved run comes back, and is validated', () => {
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

  test('a saved run of a time when a plan might say more than was heard still opens, and is the same run', () => {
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
