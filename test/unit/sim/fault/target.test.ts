/** Tests how fault targets, given as roles or names, are resolved from the current state of the simulation. */
import { describe, expect, test } from 'vitest';
import { ScenarioError, bytes } from '../../../../engine/index.ts';
import { NodeView } from '../../../../sim/verify/views/nodeView.ts';
import { SentinelView } from '../../../../sim/verify/views/sentinelView.ts';
import { resolveMachine, resolveMachines, resolveProcess, resolveProcesses } from '../../../../sim/fault/target.ts';
import type { FaultDependencies } from '../../../../sim/fault/faultDependencies.ts';
import type { Machine } from '../../../../sim/world/machine/machine.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';

interface Spec {
  readonly name: string;
  readonly role: 'primary' | 'replica' | null;
  readonly offset?: number;
  readonly state?: SimProcess['state'];
}

const parts = (specs: readonly Spec[], beliefs: Readonly<Record<string, string>> = {}): FaultDependencies => {
  const views = specs.map(({ name, role, offset = 0, state = 'running' }, index) => {
    const process = {
      name,
      state,
      machine: { name: `${name}-machine`, address: `10.0.0.${index + 1}`, processes: [] as SimProcess[] },
    };
    process.machine.processes.push(process as unknown as SimProcess);
    const view = new NodeView(process as unknown as SimProcess, 6379);
    view.role = role;
    view.offset = offset;
    return view;
  });
  return {
    views,
    sentinels: [],
    clients: new Set(),
    cluster: { nodes: [] },
    sentinelLeader: () => null,
    beliefs: new Map(Object.entries(beliefs)),
    processes: new Map(views.map((view) => [view.name, view.process])),
    machines: new Map(views.map((view) => [view.process.machine.name, view.process.machine as Machine])),
  } as unknown as FaultDependencies;
};

const nodes: readonly Spec[] = [
  { name: 'a', role: 'replica', offset: 10 },
  { name: 'b', role: 'primary', offset: 50 },
  { name: 'c', role: 'replica', offset: 40 },
  { name: 'd', role: 'replica', offset: 40 },
  { name: 'e', role: null, state: 'dead' },
];

describe('targets', () => {
  test.each([
    ['the primary', 'b'],
    ['a replica', 'a'],
    ['replica 1', 'a'],
    ['replica 2', 'c'],
    ['replica 3', 'd'],
    ['the most advanced replica', 'c'],
    ['the least advanced replica', 'a'],
    ['e', 'e'],
    ['c-machine', 'c'],
  ])('the target "%s" resolves to the matching process', (target, name) =>
    expect(resolveProcess(parts(nodes), target)?.name).toBe(name),
  );

  test.each(['replica 4', 'the primary as C9 believes'])('the target "%s" matches no process or machine', (target) => {
    expect(resolveProcess(parts(nodes), target)).toBeNull();
    expect(resolveMachine(parts(nodes), target)).toBeNull();
  });

  test('a dead process matches no role target', () => {
    const dead = parts([{ name: 'a', role: 'primary', state: 'dead' }]);
    for (const target of ['the primary', 'a replica', 'the most advanced replica'])
      expect(resolveProcess(dead, target)).toBeNull();
    // A dead process can still be targeted by name.
    expect(resolveProcess(dead, 'a')?.name).toBe('a');
  });

  test('with two primaries, the target "the primary" picks the first by name, even if it is paused', () => {
    expect(
      resolveProcess(
        parts([
          { name: 'a', role: 'primary', state: 'paused' },
          { name: 'b', role: 'primary' },
        ]),
        'the primary',
      )?.name,
    ).toBe('a');
  });

  test('a target can select the node that a client sees as the primary, even if the client is wrong', () => {
    const world = parts(nodes, { C1: '10.0.0.3:6379', C2: '10.0.0.99:6379' });
    expect(resolveProcess(world, 'the primary as C1 believes')?.name).toBe('c');
    expect(resolveProcess(world, 'the primary as C2 believes')).toBeNull();
  });

  test('a machine can be targeted by its name or by the role of a process on it', () => {
    const world = parts(nodes);
    expect(resolveMachine(world, 'b-machine')).toBe(world.machines.get('b-machine'));
    expect(resolveMachine(world, 'the primary')?.name).toBe('b-machine');
  });

  test.each(['nobody', 'replica 0', 'replica 1000', 'The primary', 'the primary as  believes '])(
    '%j is rejected as an invalid target',
    (target) => {
      expect(() => resolveProcess(parts(nodes), target)).toThrow(ScenarioError);
      expect(bytes(target)).toBe(target);
    },
  );
});

describe('sentinels as targets', () => {
  /**
   * Returns a world with sentinels s1, s2, … in the given states, each on its own machine. `leader` names the leader.
   */
  const watched = (states: readonly SimProcess['state'][], leader: string | null = null): FaultDependencies => {
    const sentinels = states.map((state, index) => {
      const name = `s${index + 1}`;
      const machine = { name: `${name}-machine`, processes: [{ name }] };
      return new SentinelView({ name, state, machine } as unknown as SimProcess, 26379);
    });
    const world = parts(nodes);
    return {
      ...world,
      sentinels,
      sentinelLeader: () => sentinels.find((view) => view.name === leader) ?? null,
      processes: new Map([...world.processes, ...sentinels.map(({ name, process }) => [name, process] as const)]),
      machines: new Map([
        ...world.machines,
        ...sentinels.map(({ process: { machine } }) => [machine.name, machine as Machine] as const),
      ]),
    };
  };
  const names = (world: FaultDependencies, target: string): readonly string[] =>
    resolveProcesses(world, target).map(({ name }) => name);
  const all = (count: number): SimProcess['state'][] => Array.from({ length: count }, () => 'running');

  test.each([
    [1, [], ['s1']],
    [2, [], ['s1', 's2']],
    [3, ['s1'], ['s2', 's3']],
    [4, ['s1'], ['s2', 's3', 's4']],
    [5, ['s1', 's2'], ['s3', 's4', 's5']],
  ])('%i sentinels split into a minority and a majority that do not overlap', (count, minority, majority) => {
    expect(names(watched(all(count)), 'a minority of the sentinels')).toEqual(minority);
    expect(names(watched(all(count)), 'a majority of the sentinels')).toEqual(majority);
    expect(names(watched(all(count)), 'the sentinels')).toHaveLength(count);
  });

  test('the targets "a minority/majority of the sentinels" omit dead sentinels without replacing them', () => {
    const world = watched(['dead', 'running', 'running', 'paused', 'dead']);
    expect(names(world, 'a minority of the sentinels')).toEqual(['s2']);
    expect(names(world, 'a majority of the sentinels')).toEqual(['s3', 's4']);
    expect(names(world, 'a sentinel')).toEqual(['s2']);
    expect(names(world, 'sentinel 3')).toEqual(['s4']);
    expect(names(world, 'sentinel 4')).toEqual([]);
    expect(resolveProcess(world, 'the sentinels')?.name).toBe('s2');
    expect(resolveMachines(world, 'the sentinels').map(({ name }) => name)).toEqual([
      's2-machine',
      's3-machine',
      's4-machine',
    ]);
  });

  test('the target "the sentinel leader" matches only while a live leader exists', () => {
    expect(names(watched(all(3), 's2'), 'the sentinel leader')).toEqual(['s2']);
    expect(names(watched(all(3)), 'the sentinel leader')).toEqual([]);
    expect(names(watched(['running', 'dead', 'running'], 's2'), 'the sentinel leader')).toEqual([]);
  });

  test('sentinel targets match nothing in a deployment without sentinels', () => {
    for (const target of ['a sentinel', 'a minority of the sentinels', 'the sentinel leader'])
      expect(names(parts(nodes), target)).toEqual([]);
    expect(() => resolveProcesses(parts(nodes), 'all sentinels')).toThrow(ScenarioError);
  });
});
