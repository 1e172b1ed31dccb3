/** Tests fault targets in a cluster: the owner of a slot according to the newest claim, and its replicas. */
import { describe, expect, test } from 'vitest';
import { type Bytes, type Note, SLOTS, bytes, keySlot } from '../../../../engine/index.ts';
import { ClusterView } from '../../../../sim/verify/views/clusterView.ts';
import { NodeView } from '../../../../sim/verify/views/nodeView.ts';
import { SlotClaims } from '../../../../sim/verify/views/slotClaims.ts';
import { checkTarget, resolveMachines, resolveProcess, resolveProcesses } from '../../../../sim/fault/target.ts';
import type { FaultDependencies } from '../../../../sim/fault/faultDependencies.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';

const HALF = SLOTS / 2;
const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);
const idOf = (name: string): Bytes => bytes(name.charAt(1).repeat(40));

class Clustered {
  readonly claims = new SlotClaims();
  readonly views: readonly ClusterView[];
  readonly deps: FaultDependencies;

  constructor(names: readonly string[]) {
    this.views = names.map((name, index) => {
      const process = {
        name,
        state: 'running',
        machine: { name: `${name}-machine`, address: `10.0.0.${index + 1}`, processes: [] as SimProcess[] },
      };
      process.machine.processes.push(process as unknown as SimProcess);
      const view = new ClusterView(new NodeView(process as unknown as SimProcess, 7000));
      view.note({ kind: 'epoch', name: idOf(name), current: 1, config: 1 });
      return view;
    });
    const processes = this.views.map(({ node }) => node.process);
    this.deps = {
      views: this.views.map(({ node }) => node),
      sentinels: [],
      sentinelLeader: () => null,
      beliefs: new Map(),
      clients: new Set(),
      processes: new Map(processes.map((process) => [process.name, process])),
      machines: new Map(processes.map((process) => [process.machine.name, process.machine])),
      cluster: {
        nodes: this.views,
        owner: (slot: number) => this.claims.owner(slot),
        owners: () => this.claims.owners(),
      },
    } as unknown as FaultDependencies;
  }

  find(name: string): ClusterView {
    return this.views.find((view) => view.name === name) as ClusterView;
  }

  /** Records that the node `name` reports `owner` as the owner of `slots`. */
  hear(name: string, slots: readonly number[], owner: string | null, configEpoch: number, byCommand = false): void {
    const note: Note = {
      kind: 'slots',
      slots,
      owner: owner === null ? null : idOf(owner),
      configEpoch,
      byCommand,
      because: [],
    };
    this.claims.note(this.find(name), note);
  }

  follow(name: string, primary: string): void {
    const { node } = this.find(name);
    node.role = 'replica';
    node.primary = bytes(`${this.find(primary).node.process.machine.address}:7000`);
  }

  set(name: string, state: SimProcess['state']): void {
    (this.find(name).node.process as { state: SimProcess['state'] }).state = state;
  }

  names(target: string): readonly string[] {
    return resolveProcesses(this.deps, target).map(({ name }) => name);
  }
}

/** Returns a cluster in which n1 and n2 each own half of the slots. n3 and n4 replicate n1, and n5 replicates n2. */
const five = (): Clustered => {
  const made = new Clustered(['n1', 'n2', 'n3', 'n4', 'n5']);
  made.hear('n1', range(0, HALF), 'n1', 1);
  made.hear('n2', range(HALF, SLOTS), 'n2', 2);
  made.follow('n3', 'n1');
  made.follow('n4', 'n1');
  made.follow('n5', 'n2');
  return made;
};

describe('targets by slot or key', () => {
  test.each([
    ['the primary of slot 0', ['n1']],
    [`the primary of slot ${SLOTS - 1}`, ['n2']],
    ['the replicas of slot 0', ['n3', 'n4']],
    ['a replica of slot 0', ['n3']],
    [`a replica of slot ${HALF}`, ['n5']],
    ['the primary of key {x}:1', [keySlot(bytes('x')) < HALF ? 'n1' : 'n2']],
    ['the primary of key a key', [keySlot(bytes('a key')) < HALF ? 'n1' : 'n2']],
  ])('the target "%s" resolves to the matching cluster nodes', (target, names) =>
    expect(five().names(target)).toEqual(names),
  );

  test('a slot belongs to the node that claims it with the highest epoch, whatever other nodes report', () => {
    const made = five();
    made.hear('n4', [0], 'n3', 7);
    expect(made.names('the primary of slot 0')).toEqual(['n1']);
    made.hear('n3', range(0, HALF), 'n3', 7);
    made.hear('n1', range(0, HALF), 'n1', 1);
    expect(made.names('the primary of slot 0')).toEqual(['n3']);
    expect(made.names('the primaries')).toEqual(['n2', 'n3']);
  });

  test('once a primary is dead, "the primary of slot 0" matches nothing, but its replicas can still be targeted', () => {
    const made = five();
    made.set('n1', 'dead');
    expect(made.names('the primary of slot 0')).toEqual([]);
    expect(made.names('the replicas of slot 0')).toEqual(['n3', 'n4']);
    made.set('n3', 'dead');
    expect(made.names('a replica of slot 0')).toEqual(['n4']);
  });

  test('a slot that an operator has unassigned has neither a primary nor replicas', () => {
    const made = five();
    made.hear('n1', [3], null, 0, true);
    expect([made.names('the primary of slot 3'), made.names('the replicas of slot 3')]).toEqual([[], []]);
    expect(resolveProcess(made.deps, 'the primary of slot 4')?.name).toBe('n1');
  });
});

describe('targets for groups of primaries', () => {
  test('dead nodes drop out of the targets "a minority/majority of the primaries" without being replaced', () => {
    const made = new Clustered(['n1', 'n2', 'n3', 'n4', 'n5']);
    for (const [index, { name }] of made.views.entries()) made.hear(name, [index], name, index + 1);
    expect(made.names('a minority of the primaries')).toEqual(['n1', 'n2']);
    expect(made.names('a majority of the primaries')).toEqual(['n3', 'n4', 'n5']);
    made.set('n1', 'dead');
    made.set('n4', 'dead');
    expect(made.names('a minority of the primaries')).toEqual(['n2']);
    expect(made.names('a majority of the primaries')).toEqual(['n3', 'n5']);
    expect(resolveMachines(made.deps, 'the primaries').map(({ name }) => name)).toEqual([
      'n2-machine',
      'n3-machine',
      'n5-machine',
    ]);
  });

  test('targets for primaries match no node before any slot is assigned', () => {
    const made = new Clustered(['n1', 'n2']);
    for (const target of [
      'the primaries',
      'a minority of the primaries',
      'a majority of the primaries',
      'the primary of slot 5',
    ]) {
      expect(made.names(target)).toEqual([]);
    }
  });
});

describe('cluster targets that can never match', () => {
  test.each([
    ['the primary of slot 16384', 'slot 16384 does not exist; the last slot is 16383'],
    ['a replica of slot 999999999', 'slot 999999999 does not exist'],
    ['the primary of key \u20ac', 'the key must contain only single-byte characters'],
  ])('the target "%s" is rejected as invalid', (target, why) => {
    expect(() => checkTarget(five().deps, target)).toThrow(why);
    expect(() => five().names(target)).toThrow(why);
  });

  test('cluster targets are rejected if the deployment is not a cluster', () => {
    const { deps } = new Clustered([]);
    for (const target of [
      'the primary of slot 1',
      'the primary of key k',
      'the primaries',
      'a minority of the primaries',
    ]) {
      expect(() => checkTarget(deps, target)).toThrow(
        `plan: '${target}' requires a cluster, but the deployment has none`,
      );
    }
    expect(() => checkTarget(deps, 'the primary')).not.toThrow();
  });
});
