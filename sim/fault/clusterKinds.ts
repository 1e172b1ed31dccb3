/**
 * Cluster actions: moving slots, fixing open slots, and adding and removing nodes. Each starts a redis-cli process on
 * its own machine (`redis-cli`, then `redis-cli-2`, …), which does its task over the network step by step. A plan can
 * wait for one of those steps (the event `note.step`), and can inject faults into the redis-cli process as into any
 * other.
 */
import { type Bytes, SLOTS, bytes } from '../../engine/index.ts';
import { type Sentence, said } from '../../engine/core/said.ts';
import type { AdminFailure, AdminScript } from '../world/client/cluster/clusterAdmin.ts';
import { addNode, moveReplica, removeNode } from '../world/client/cluster/memberChanges.ts';
import { KEYS_PER_MIGRATE, type MoveOptions, type Resharding, reshard } from '../world/client/cluster/resharder.ts';
import { fixSlots } from '../world/client/cluster/slotFixer.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import { type Wording, phrase } from '../base/text/phrase.ts';
import type { PlanEntry } from '../model/scenario.ts';
import {
  type Parameters,
  flag as yesOrNo,
  milliseconds,
  number,
  slots,
  target as aTarget,
} from '../base/schema/parameters.ts';
import { PlanError } from './planError.ts';
import { type KindRow, type KindTraits, action } from './injection.ts';
import { resolveProcess } from './target.ts';
import type { FaultDependencies } from './faultDependencies.ts';
import type { ActionName } from '../base/text/stepKindName.ts';

/** The largest `pauseMs` and `perMigrate` that a slot migration step may set. */
const PAUSE_MS_MAX = 600_000;
const PER_MIGRATE_MAX = 10_000;

const parameterError = (entry: PlanEntry, name: string, what: Sentence): PlanError =>
  new PlanError(said`'${entry.do}': with.${name} must be ${what}`);

const integerIn = (entry: PlanEntry, name: string, min: number, max: number, otherwise: number): number => {
  const value = entry.with?.[name] ?? otherwise;
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < min || value > max) {
    throw parameterError(entry, name, said`an integer from ${min} to ${max}`);
  }
  return value;
};

const flag = (entry: PlanEntry, name: string): boolean => {
  const value = entry.with?.[name] ?? false;
  if (typeof value !== 'boolean') throw parameterError(entry, name, said`true or false`);
  return value;
};

/** Returns the node name or role in a step's parameter, or null if the parameter is absent. */
const nameIn = (entry: PlanEntry, name: string): string | null => {
  const value = entry.with?.[name] ?? null;
  if (value !== null && typeof value !== 'string') throw parameterError(entry, name, said`a name`);
  return value;
};

const slotsIn = (entry: PlanEntry): Resharding['slots'] => {
  const value = entry.with?.['slots'];
  if (typeof value === 'number') return integerIn(entry, 'slots', 1, SLOTS, 0);
  const [, first = '', last = first] =
    typeof value === 'string' ? (/^(\d{1,5})(?:-(\d{1,5}))?$/.exec(value) ?? []) : [];
  if (first === '' || Number(last) >= SLOTS || Number(first) > Number(last)) {
    throw parameterError(entry, 'slots', said`a count, or a range 'first-last' between 0 and ${SLOTS - 1}`);
  }
  return [Number(first), Number(last)];
};

const optionsIn = (entry: PlanEntry): Omit<MoveOptions, 'password'> => ({
  pauseMs: integerIn(entry, 'pauseMs', 0, PAUSE_MS_MAX, 0),
  perMigrate: integerIn(entry, 'perMigrate', 1, PER_MIGRATE_MAX, KEYS_PER_MIGRATE),
  replaces: flag(entry, 'replace'),
});

/** `address:port` of a data node. */
const endpointOf = (deps: FaultDependencies, process: SimProcess | null): Bytes | null => {
  const view = deps.views.find((candidate) => candidate.process === process);
  return view === undefined ? null : bytes(`${view.process.machine.address}:${view.port}`);
};

/** What the cluster admin scripts need to know about the deployment. */
export interface AdminDependencies {
  /** Returns the `address:port` of the node with this name or role, or null if there is none. */
  resolveEndpoint(name: string): Bytes | null;
  readonly clusterPassword: string | undefined;
}

const adminDependencies = (deps: FaultDependencies): AdminDependencies => ({
  resolveEndpoint: (name) => endpointOf(deps, resolveProcess(deps, name)),
  clusterPassword: deps.clusterPassword,
});

/** Builds the admin script for a plan step. Returns null if the step names a node that does not exist. */
type AdminScriptFactory = (
  deps: AdminDependencies,
  entry: PlanEntry,
  target: Bytes,
) => (() => AdminScript<Wording | AdminFailure>) | null;

const clusterAction = (name: ActionName, scriptOf: AdminScriptFactory, traits: KindTraits): KindRow =>
  action(
    name,
    (deps, entry, report) => {
      const process = resolveProcess(deps, entry.target as string);
      const endpoint = endpointOf(deps, process);
      const script = endpoint === null ? null : scriptOf(adminDependencies(deps), entry, endpoint);
      if (process === null || script === null) return null;
      const tool = deps.startTool({ name, password: deps.clusterPassword, script, ended: report });
      return { targets: [process.name], outcome: phrase('strike.begun', { tool: tool.name }) };
    },
    traits,
  );

/** The optional parameters of plan steps that migrate slots. `optionsIn` reads them. */
const OPTIONS: Parameters = {
  pauseMs: milliseconds('pause between steps'),
  perMigrate: number('keys', 'keys moved per MIGRATE', { min: 1, max: PER_MIGRATE_MAX }),
  replace: yesOrNo('replace keys that already exist on the destination'),
};

const withPassword = (deps: AdminDependencies, entry: PlanEntry): MoveOptions => ({
  ...optionsIn(entry),
  password: deps.clusterPassword,
});

const moveSlots: AdminScriptFactory = (deps, entry, from) => {
  const to = deps.resolveEndpoint(nameIn(entry, 'to') ?? '');
  const isAtomic = flag(entry, 'atomic');
  return to === null
    ? null
    : () => reshard({ from, to, slots: slotsIn(entry), options: withPassword(deps, entry), isAtomic });
};

const fix: AdminScriptFactory = (deps, entry, first) => () =>
  fixSlots({ first, options: withPassword(deps, entry), withUnreachable: flag(entry, 'withUnreachable') });

const add: AdminScriptFactory = (deps, entry, node) => {
  const member = deps.resolveEndpoint(nameIn(entry, 'member') ?? '');
  const primary = nameIn(entry, 'follows');
  const follows = primary === null ? null : deps.resolveEndpoint(primary);
  return member === null || (primary !== null && follows === null) ? null : () => addNode({ node, member, follows });
};

const move: AdminScriptFactory = (deps, entry, replica) => {
  const to = deps.resolveEndpoint(nameIn(entry, 'to') ?? '');
  return to === null ? null : () => moveReplica(replica, to);
};

const remove: AdminScriptFactory = (deps, entry, node) => {
  const name = nameIn(entry, 'to');
  const to = name === null ? null : deps.resolveEndpoint(name);
  return name !== null && to === null ? null : () => removeNode({ node, to, options: withPassword(deps, entry) });
};

const SCRIPTS: Readonly<Record<string, AdminScriptFactory>> = {
  moveSlots,
  fixSlots: fix,
  addNode: add,
  moveReplica: move,
  removeNode: remove,
};

/** Whether a plan step of this kind starts a redis-cli process. */
export const isAdminKind = (kind: string): boolean => Object.hasOwn(SCRIPTS, kind);

/** Returns a step's admin script for the caller to run, or null if the step names a node that does not exist. */
export const adminScript = (deps: AdminDependencies, entry: PlanEntry, target: Bytes): ReturnType<AdminScriptFactory> =>
  SCRIPTS[entry.do]?.(deps, entry, target) ?? null;

export const CLUSTER_KINDS: readonly KindRow[] = [
  clusterAction('moveSlots', moveSlots, {
    says: 'Moves slots from the target to another node, like redis-cli --cluster reshard.',
    needs: {
      to: aTarget('the destination node'),
      slots: slots("the number of slots, starting with the target's lowest, or a range first-last"),
    },
    may: { ...OPTIONS, atomic: yesOrNo('use CLUSTER MIGRATESLOTS (Valkey 9); the other options do not apply') },
    example: { target: 'the primary of slot 0', with: { to: 'the primary of slot 16383', slots: 10 } },
    check: (entry) => {
      slotsIn(entry);
      flag(entry, 'atomic');
      optionsIn(entry);
    },
  }),
  clusterAction('fixSlots', fix, {
    says: 'Closes slots left open by a migration and assigns unowned slots, like redis-cli --cluster fix. Starts with the target.',
    may: { withUnreachable: yesOrNo('reassign the slots of unreachable nodes'), ...OPTIONS },
    check: optionsIn,
    example: { target: 'the primary of slot 0' },
  }),
  clusterAction('addNode', add, {
    says: 'Adds the target, an empty node, to the cluster.',
    needs: { member: aTarget('any existing cluster node') },
    may: { follows: aTarget('the primary to replicate from') },
    example: { target: 'n7', with: { member: 'n1' } },
  }),
  clusterAction('moveReplica', move, {
    says: 'Moves the target, a replica, to another primary with CLUSTER REPLICATE.',
    needs: { to: aTarget('the new primary') },
    example: { target: 'a replica of slot 0', with: { to: 'the primary of slot 16383' } },
  }),
  clusterAction('removeNode', remove, {
    says: 'Removes the target from the cluster. A node that owns slots is not removed.',
    may: { to: aTarget('the node to move its slots to first'), ...OPTIONS },
    check: optionsIn,
    example: { target: 'a replica of slot 0' },
  }),
];
