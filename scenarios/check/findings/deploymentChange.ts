/**
 * Models a change to a deployment's files as one topology. A run starts with the old deployment. Each changed process
 * also has its new definition (`next`), which takes effect when its container is replaced.
 */
import { withoutOperatorSettings } from '../../../sim/world/operators/withoutOperatorSettings.ts';
import { addressAt } from '../../../sim/model/topology/addresses.ts';
import {
  type MachineSpec,
  type ProcessSpec,
  type Revision,
  type Topology,
  configFileOf,
  hostOf,
} from '../../../sim/model/topology/topology.ts';
import { isPod } from '../../../sim/inputs/importers/roles.ts';

export interface DeploymentChange {
  readonly before: Topology;
  readonly after: Topology;
  /**
   * A topology with both the old servers and those that the change adds. Added pods do not start until they are scaled
   * up. Other added servers would start immediately, so the plan must stop them when the run begins.
   */
  readonly both: Topology;
  /** The old definitions of the servers that the platform replaces. */
  readonly changed: readonly ProcessSpec[];
  /** The changed servers that move to another machine or zone. */
  readonly moved: readonly ProcessSpec[];
  readonly added: readonly ProcessSpec[];
  readonly removed: readonly ProcessSpec[];
}

export const changeOf = (before: Topology, given: Topology): DeploymentChange => {
  const after = alignWithPrevious(given, before);
  const named = ({ processes }: Topology, { name }: ProcessSpec): ProcessSpec | undefined =>
    processes.find((process) => process.name === name);
  const moved = before.processes.filter((old) => {
    const fresh = named(after, old);
    return fresh !== undefined && placementOf(before, old) !== placementOf(after, fresh);
  });
  const revisions = new Map(
    before.processes.flatMap((old) => {
      const fresh = named(after, old);
      return fresh === undefined || definitionOf(before, old) === definitionOf(after, fresh)
        ? []
        : [[old, revisionOf(old, fresh, moved.includes(old) && !isPod(before, old))] as const];
    }),
  );
  const added = after.processes.filter((process) => named(before, process) === undefined);
  const machines = after.machines.filter(({ name }) => before.machines.every((known) => known.name !== name));
  return {
    before,
    after,
    both: {
      ...before,
      ...(after.operator === undefined ? {} : { operator: after.operator }),
      machines: [...before.machines.map(updatedInFull), ...machines.map(asSpare)],
      processes: [
        ...before.processes.map((old) => {
          const next = revisions.get(old);
          return next === undefined ? old : { ...old, next };
        }),
        ...added,
      ],
    },
    changed: [...revisions.keys()],
    moved,
    added,
    removed: before.processes.filter((process) => named(after, process) === undefined),
  };
};

/**
 * Whether the update strategy of this machine's pod (`OnDelete`, or a partition) leaves some pods unchanged until they
 * are deleted manually.
 */
export const isHeldBack = ({ pod }: MachineSpec): boolean =>
  pod?.update?.strategy === 'onDelete' || (pod?.update?.partition ?? 0) > 0;

const updatedInFull = (machine: MachineSpec): MachineSpec => {
  if (machine.pod === undefined || !isHeldBack(machine)) return machine;
  const { update: _update, ...pod } = machine.pod;
  return { ...machine, pod };
};

const asSpare = (machine: MachineSpec): MachineSpec =>
  machine.pod === undefined ? machine : { ...machine, pod: { ...machine.pod, isSpare: true } };

const placementOf = (topology: Topology, process: ProcessSpec): string =>
  `${hostOf(topology, process)} ${topology.machines.find(({ name }) => name === process.machine)?.zone}`;

/**
 * Serialises the settings whose change makes the platform replace a container. That excludes disruption budgets and
 * whatever an operator sets at run time.
 */
const definitionOf = (topology: Topology, process: ProcessSpec): string => {
  const { operator } = topology;
  const {
    origin: _origin,
    aliases: _aliases,
    ...own
  } = operator === undefined ? process : withoutOperatorSettings(operator, process);
  const pod = topology.machines.find(({ name }) => name === process.machine)?.pod;
  return JSON.stringify([own, placementOf(topology, process), pod?.mayShare]);
};

/**
 * Builds the definition that a process gets when its container is replaced. The process starts without data if it had
 * no volume before, or if it moves to another machine (`isMoved`). A pod never counts as moved, because its volume
 * moves with it.
 */
const revisionOf = (old: ProcessSpec, fresh: ProcessSpec, isMoved: boolean): Revision => {
  const keeping = configFileOf(fresh);
  return {
    directives: fresh.directives,
    ...(fresh.entrypoint === undefined ? {} : { entrypoint: fresh.entrypoint }),
    ...(fresh.wrapper === undefined ? {} : { wrapper: fresh.wrapper }),
    // A data node normally keeps its config file, but the fix edits that file, so simulate it as being rewritten.
    configFile: fresh.kind === 'redis' && (keeping === 'kept' || keeping === 'set') ? 'rewritten' : keeping,
    persistentData: fresh.persistentData,
    startsEmpty: !old.persistentData || isMoved,
  };
};

/**
 * Gives the servers in `after` the names and addresses that they have in `before`. For example, when a Compose service
 * is scaled up, the importer renames `redis` to `redis-1`, although it is still the same container.
 */
export const alignWithPrevious = (after: Topology, before: Topology): Topology => {
  const has = ({ machines }: Topology, wanted: string): boolean => machines.some(({ name }) => name === wanted);
  const taken = new Set(before.machines.map(({ address }) => address));
  const replacements = new Map<string, string>();
  for (const { name, address } of after.machines) {
    const stem = name.replace(/-1$/, '');
    const old = before.machines.find(
      (machine) => machine.name === (has(before, name) || has(after, stem) ? name : stem),
    );
    const given = old?.address ?? freeAddress(address, taken);
    taken.add(given);
    replacements.set(name, old?.name ?? name).set(address, given);
  }
  const { machines, processes, unplaced } = after;
  const text = JSON.stringify({ machines, processes, unplaced }).replace(
    /[\w.-]+/g,
    (word) => replacements.get(word) ?? word,
  );
  return { ...after, ...(JSON.parse(text) as Pick<Topology, 'machines' | 'processes'>) };
};

const freeAddress = (wanted: string, taken: ReadonlySet<string>): string => {
  let free = wanted;
  for (let index = 0; taken.has(free); index++) free = addressAt(index);
  return free;
};
