/**
 * Tests scenarios written in TypeScript: invalid steps do not compile, and fields are optional as in scenario files.
 */
import { expect, test } from 'vitest';
import { definePlan } from '../../../../scenarios/authoring/plan.ts';
import { defineScenario } from '../../../../scenarios/index.ts';
import { runScenario } from '../../../../sim/index.ts';

const when = { atMs: 5000 };

test('definePlan returns its steps unchanged', () => {
  const plan = definePlan(
    { when, do: 'slow', target: 'the primary', forMs: 10, with: { times: 3 } },
    { when: { after: { kind: 'note.role' }, nth: 2 }, do: 'heal' },
  );
  expect(plan).toEqual([
    { when, do: 'slow', target: 'the primary', forMs: 10, with: { times: 3 } },
    { when: { after: { kind: 'note.role' }, nth: 2 }, do: 'heal' },
  ]);
});

test('invalid plan steps and scenario fields are compile errors', () => {
  const wrong = [
    // @ts-expect-error: there is no such fault
    () => definePlan({ when, do: 'explode', target: 'n1' }),
    // @ts-expect-error: it needs a target
    () => definePlan({ when, do: 'kill' }),
    // @ts-expect-error: it needs a parameter
    () => definePlan({ when, do: 'slow', target: 'n1' }),
    // @ts-expect-error: the parameter has another name
    () => definePlan({ when, do: 'slow', target: 'n1', with: { factor: 3 } }),
    // @ts-expect-error: the parameter is a number
    () => definePlan({ when, do: 'slow', target: 'n1', with: { times: 'thrice' } }),
    // @ts-expect-error: what was done once has no duration
    () => definePlan({ when, do: 'promote', target: 'n1', forMs: 5 }),
    // @ts-expect-error: there is no such event
    () => definePlan({ when: { after: { kind: 'note.rolle' } }, do: 'heal' }),
    // @ts-expect-error: a word of a command is text, or somebody's node ID
    () => definePlan({ when, do: 'command', target: 'n1', with: { argv: ['CLUSTER', 'FORGET', { id: 'n2' }] } }),
    () =>
      defineScenario({
        name: 'x',
        topology: { processes: [{ name: 'n1' }] },
        // @ts-expect-error: a rate changes at a time
        workload: { clients: [{ name: 'C1', rates: [{ operationsPerSecond: 5 }] }] },
      }),
    () =>
      defineScenario({
        name: 'x',
        topology: { processes: [{ name: 'n1' }] },
        // @ts-expect-error: there is no such event to expect
        expects: { order: [{ kind: 'note.rolle' }] },
      }),
    () =>
      defineScenario({
        name: 'x',
        topology: { processes: [{ name: 'n1' }] },
        // @ts-expect-error: there is no such kind of client
        workload: { clients: [{ name: 'C1', kind: 'writer' }] },
      }),
  ];
  // Run-time validation catches the mistakes of callers without type checking.
  expect(() => wrong.at(-1)?.()).toThrow('x: workload.clients[0].kind: must be one of setAdd');
});

test('defineScenario derives addresses, roles and clients from a list of processes', () => {
  const scenario = defineScenario({
    name: 'by hand',
    topology: { processes: [{ name: 'a' }, { name: 'b', follows: 'a' }, { name: 's', kind: 'sentinel' }] },
    durationMs: 5000,
    settlingMs: 2000,
    plan: definePlan({ when, do: 'heal' }),
  });
  expect(scenario.topology.machines.map(({ name, address }) => [name, address])).toEqual([
    ['a', '10.0.0.1'],
    ['b', '10.0.0.2'],
    ['s', '10.0.0.3'],
  ]);
  expect(scenario.workload.clients.map(({ sentinel }) => sentinel?.name)).toEqual(['a', 'a', 'a']);
  const { failures, nodes } = runScenario(scenario, 1);
  expect(failures).toEqual([]);
  expect(nodes.map(({ role }) => role)).toEqual(['primary', 'replica']);
});
