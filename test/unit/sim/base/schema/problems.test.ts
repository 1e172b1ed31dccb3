/**
 * Tests that all problems of a scenario file are reported together, each with its path, the value found and the values
 * allowed.
 */
import { expect, test } from 'vitest';
import { readScenario } from '../../../../../scenarios/index.ts';
import { problemsOf } from '../../../../../sim/base/schema/problems.ts';
import { ScenarioError } from '../../../../../engine/core/errors.ts';
import { noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';

const problems = (scenario: unknown): readonly string[] => {
  try {
    readScenario(scenario, 'my.json', noOtherFiles);
    return [];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return problemsOf(error).map(String);
  }
};

const processes = [{ name: 'n1' }, { name: 'n2', follows: 'n1' }];

test('validation reports the problems of all sections of a scenario together', () => {
  expect(
    problems({
      nmae: 'x',
      topology: { processes },
      durationMs: '60 s',
      workload: {
        clients: [
          { name: 'C1', zone: 'zone-b' },
          { name: 'C1', operationsPerSecond: 0 },
          { name: 'C3', kind: 'counter', wait: { replicas: 1, timeoutMs: 5 } },
        ],
      },
      plan: [
        { when: { atMs: 5 }, do: 'slow', target: 'n1', with: { times: 'ten' } },
        { when: { atMs: 5 }, do: 'kill', target: 'n3' },
        { do: 'kill', target: 'n1' },
      ],
      expects: { lost: 3 },
    }),
  ).toEqual([
    "my.json: nmae: no field named 'nmae'; did you mean name? Available: $schema, name, teaches, topology, workload, plan, durationMs, settlingMs, restartsIfDown, startUnixSeconds, drawnByVersion, timers, overlaps, excuses, expects",
    'my.json: name: is required and must be text',
    'my.json: workload.clients[1].operationsPerSecond: must be an integer from 1 to 1000 (operations per second), not 0',
    'my.json: workload.clients[2].wait: is not supported by clients of kind counter',
    'my.json: plan[0].with.times: must be a number from 1 to 1000000 (times), not "ten"',
    'my.json: plan[2].when: is required and must be an object',
    'my.json: durationMs: must be an integer from 1 to 86400000 (ms), not "60 s"',
    'my.json: expects.lost: must be an object, not 3',
  ]);
});

test('validation reports all zones, hosts and targets that the deployment does not have', () => {
  expect(
    problems({
      name: 'x',
      topology: { processes },
      workload: {
        clients: [
          { name: 'C1', zone: 'zone-b' },
          { name: 'C2', server: 'n9:6379' },
        ],
      },
      plan: [
        { when: { atMs: 5 }, do: 'kill', target: 'n3' },
        { when: { atMs: 5 }, do: 'kil', target: 'n1' },
        { when: { atMs: 5 }, do: 'clog', with: { from: 'n4', delayMs: 5 } },
      ],
    }).map((problem) => problem.split(';')[0]),
  ).toEqual([
    "my.json: plan[1].do: no fault or action named 'kil'",
    "my.json: workload.clients[0].zone: no zone named 'zone-b'",
    "my.json: workload.clients[1]: no host named 'n9'",
    "my.json: plan[0].target: no process, machine or role named 'n3'",
    "my.json: plan[2].with.from: no process, machine or role named 'n4'",
  ]);
});

test('validation reports the problems of an inline topology together', () => {
  expect(
    problems({
      name: 'x',
      topology: {
        processes: [{ name: 'n1', follows: 'n1' }, { name: 'n1' }, { name: 's1', kind: 'sentinel', follows: 'n1' }],
      },
    }),
  ).toEqual([
    'my.json: topology.processes[2].follows: applies only to data nodes: a sentinel gets its primary from its directives',
  ]);
  expect(
    problems({
      name: 'x',
      topology: {
        processes: [{ name: 'n1', follows: 'n3' }, { name: 'n1' }],
        watch: { quorum: 2 },
        cluster: { replicas: 1 },
      },
    }).map((problem) => problem.split(';')[0]),
  ).toEqual([
    "my.json: topology.processes[1].name: 'n1' is specified twice",
    'my.json: topology.processes[1].port: n1 cannot use n1:6379: it is already used by another process',
    "my.json: topology.processes[0].follows: no other data node named 'n3'",
    'my.json: topology.watch: applies only to sentinels without directives, and there are none',
    "my.json: topology.cluster.create[1]: 'n1' is listed twice or shares its machine with another node",
  ]);
});

test('validation lists the first 20 problems and counts the rest', () => {
  const found = problems({ name: 'x', topology: { processes: Array.from({ length: 500 }, () => ({})) } });
  expect(found).toHaveLength(21);
  expect(found.at(-1)).toBe('my.json: and 480 more problems');
});
