/**
 * Targets: a name, or a role that is resolved by the simulator's knowledge at the instant of the strike.
 *
 *   NAME                            a process, or a machine (its first process)
 *   redis-cli | redis-cli-N         the first, the N-th program that an action has started (see `clusterKinds.ts`)
 *
 * and the roles of `targetRows.ts`. Some mean several at once; where one is needed, the first of them is taken.
 */
import { said } from '../../engine/core/said.ts';
import type { NodeView } from '../check/views/nodeView.ts';
import type { SentinelView } from '../check/views/sentinelView.ts';
import type { Machine } from '../machine/machine.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import { unknownName } from '../text/nearest.ts';
import { clusterRole, isClusterTarget } from './clusterTarget.ts';
import { checkZone, groupOfMachines, groupOfProcesses } from './groupTargets.ts';
import { PlanError } from './planError.ts';
import { CLUSTER_ROWS, GROUP_ROWS, ROLES, SENTINEL_ROLES } from './targetRows.ts';
import type { WorldParts } from './worldParts.ts';

const TOOL = /^redis-cli(?:-[1-9][0-9]{0,2})?$/;
const BELIEF = /^the primary as (.+) believes$/;
const NTH_REPLICA = /^replica ([1-9][0-9]{0,2})$/;
const NTH_SENTINEL = /^sentinel ([1-9][0-9]{0,2})$/;

/** A redis-cli that an action has started, or will start. */
export const isTool = (name: string): boolean => TOOL.test(name);

const inRole = (parts: WorldParts, role: 'primary' | 'replica'): NodeView[] =>
  parts.views.filter((view) => view.isAlive && view.role === role);

/** The one with the greatest or smallest offset; among equals the first by name. */
const byOffset = (views: readonly NodeView[], sign: 1 | -1): NodeView | undefined => {
  let best: NodeView | undefined;
  for (const view of views) if (best === undefined || (view.offset - best.offset) * sign > 0) best = view;
  return best;
};

/** The sentinels that `target` means; null: it is no role of theirs. */
const sentinelRole = (parts: WorldParts, target: string): readonly SentinelView[] | null => {
  const all = parts.sentinels;
  const living = (views: readonly SentinelView[]): readonly SentinelView[] => views.filter((view) => view.isAlive);
  const minority = Math.floor((all.length - 1) / 2);
  switch (target) {
    case 'the sentinels': return living(all);
    case 'a sentinel': return living(all).slice(0, 1);
    case 'a minority of the sentinels': return living(all.slice(0, Math.max(0, minority)));
    case 'a majority of the sentinels': return living(all.slice(Math.max(0, minority)));
    case 'a voter': return living(all.filter((view) => view !== parts.sentinelLeader())).slice(0, 1);
    case 'the sentinel leader': return living(all.filter((view) => view === parts.sentinelLeader()));
    default: {
      const nth = NTH_SENTINEL.exec(target);
      return nth === null ? null : living(all).slice(Number(nth[1]) - 1, Number(nth[1]));
    }
  }
};

/** A process or machine with this name exists. Names have precedence over roles. */
const isNamed = (parts: WorldParts, target: string): boolean => parts.processes.has(target) || parts.machines.has(target);

/** The error for an unknown target, with all that it could be in this world. */
const unknownTarget = (parts: WorldParts, target: string): PlanError => {
  const names = new Set([...parts.processes.keys(), ...parts.machines.keys()]);
  return new PlanError(unknownName(said`process, machine or role`, target, [
    ...names, ...[...ROLES, ...(parts.sentinels.length === 0 ? [] : SENTINEL_ROLES), ...(parts.cluster.nodes.length === 0 ? [] : CLUSTER_ROWS), ...GROUP_ROWS]
      .map(({ name }) => name),
  ]));
};

/** Throws `PlanError` if no process has this name, or can get it later. */
export const checkProcess = ({ processes }: WorldParts, name: string): void => {
  if (!processes.has(name) && !isTool(name)) throw new PlanError(unknownName(said`process`, name, [...processes.keys()]));
};

/** Throws `PlanError` if nobody in this world can ever be meant. A redis-cli that the plan starts later is allowed. */
export const checkTarget = (parts: WorldParts, target: string): void => {
  if (isNamed(parts, target)) return;
  resolveProcesses(parts, target);
  const believer = BELIEF.exec(target)?.[1];
  if (believer !== undefined && !parts.processes.has(believer)) {
    throw new PlanError(said`'${target}': ${unknownName(said`client or sentinel`, believer, [...parts.clients, ...parts.sentinels.map(({ name }) => name)])}`);
  }
  checkZone(parts, target);
};

/** Throws `PlanError` if nobody in this world can be meant, or nobody with a node ID. */
export const checkClusterNode = (parts: WorldParts, target: string): void => {
  checkTarget(parts, target);
  const { nodes } = parts.cluster;
  const named = parts.processes.get(target);
  if (nodes.length === 0 || (named !== undefined && nodes.every(({ node }) => node.process !== named))) {
    throw new PlanError(said`'${target}' is no node of a cluster, so it has no node ID`);
  }
};

/** The processes that `target` means now, by name; empty if nobody has the role. Throws `PlanError` for an unknown name. */
export const resolveProcesses = (parts: WorldParts, target: string): readonly SimProcess[] => {
  const sentinels = /\bsentinel|^a voter$/.test(target) && !isNamed(parts, target)
    ? sentinelRole(parts, target) : null;
  if (sentinels !== null) return sentinels.map((view) => view.process);
  if (!isNamed(parts, target) && isClusterTarget(parts, target)) return clusterRole(parts, target).map((view) => view.process);
  const group = isNamed(parts, target) ? null : groupOfProcesses(parts, target);
  if (group !== null) return group;
  const process = resolveOne(parts, target);
  return process === null ? [] : [process];
};

/** The first process that `target` means now; null if nobody has the role. Throws `PlanError` for an unknown name. */
export const resolveProcess = (parts: WorldParts, target: string): SimProcess | null =>
  resolveProcesses(parts, target)[0] ?? null;

const resolveOne = (parts: WorldParts, target: string): SimProcess | null => {
  if (target === 'the primary') return inRole(parts, 'primary')[0]?.process ?? null;
  if (target === 'a replica') return inRole(parts, 'replica')[0]?.process ?? null;
  if (target === 'the most advanced replica') return byOffset(inRole(parts, 'replica'), 1)?.process ?? null;
  if (target === 'the least advanced replica') return byOffset(inRole(parts, 'replica'), -1)?.process ?? null;
  const nth = NTH_REPLICA.exec(target);
  if (nth !== null) return inRole(parts, 'replica')[Number(nth[1]) - 1]?.process ?? null;
  const believer = BELIEF.exec(target);
  if (believer !== null) {
    const belief = parts.beliefs.get(believer[1] as string);
    return parts.views.find((view) => `${view.process.machine.address}:${view.port}` === belief)?.process ?? null;
  }
  const process = parts.processes.get(target) ?? parts.machines.get(target)?.processes[0];
  if (process === undefined && isTool(target)) return null;
  if (process === undefined) throw unknownTarget(parts, target);
  return process;
};

/** The machines that `target` means, each once; empty if nobody has the role. */
export const resolveMachines = (parts: WorldParts, target: string): readonly Machine[] => {
  const machine = parts.machines.get(target);
  if (machine !== undefined) return [machine];
  const group = isNamed(parts, target) ? null : groupOfMachines(parts, target);
  return group ?? [...new Set(resolveProcesses(parts, target).map((process) => process.machine))];
};

/** The first machine that `target` means; null if nobody has the role. */
export const resolveMachine = (parts: WorldParts, target: string): Machine | null => resolveMachines(parts, target)[0] ?? null;
