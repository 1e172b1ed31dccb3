/**
 * The requests at the end of a run, which go through the simulated network like any others. One client for each
 * group of servers reads back everything that was written, which also identifies the serving primaries. The nodes then get a moment to converge. If
 * slots were moved, each primary is asked for its keys. Some runs also inspect the servers: see `inspection.ts`.
 */
import { type Bytes, ScenarioError, bytes, keySlot, micros } from '../../engine/index.ts';
import { recordFinalReads } from '../verify/consistency/keyHistories.ts';
import { whyNotInSync } from '../verify/invariants/convergence.ts';
import { finalReaderFor } from '../verify/ledger/clusterFinalRead.ts';
import { type FinalReadResult, type KeyToRead, newFinalRead } from '../verify/ledger/finalRead.ts';
import { type Inventory, inventoryTask, newInventory } from '../verify/ledger/keysInPlace.ts';
import type { GroupView } from '../verify/views/groupViews.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import {
  NO_SERVING_PRIMARY,
  type Serving,
  primaryAbove,
  servedByGroups,
  servedByOne,
  servedByRanges,
} from '../verify/views/serving.ts';
import { adminProgram, type AdminTask } from '../world/client/cluster/clusterAdmin.ts';
import { type WriterSpec, finalReadKeys } from '../world/client/work/keys.ts';
import { isWriter } from '../world/client/workload.ts';
import { type Locator, serviceLocator } from '../model/topology/serviceLocator.ts';
import { clusterPassword } from '../model/topology/clusterSetup.ts';
import { directiveOf } from '../model/topology/topology.ts';
import { type Inspection, inspectionScripts, isInspected, newInspection, passwordsOf } from './inspection.ts';
import type { World } from './world.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { probeKey } from '../world/client/probe.ts';

/** The time limits for the final read, the inspection and convergence, and the polling interval. */
const FINAL_READ_MS = 10_000;
const INSPECTION_MS = 60_000;
const AGREEMENT_MS = 1000;
const FINAL_STEP_MS = 50;

export interface FinalQueryResults {
  readonly read: FinalReadResult;
  readonly serving: Serving;
  /** The keys of each primary, or null if no slot was moved. */
  readonly inventory: Inventory | null;
  /** The results of inspecting the servers, or null if they were not inspected. */
  readonly inspection: Inspection | null;
}

/** The final read of each group of servers, in the order of the groups. */
export type GroupReads = ReadonlyMap<GroupView, FinalReadResult>;

/** Whether the final read found a primary for every group and every key. */
export const isAllServed = (world: World, reads: GroupReads): boolean => {
  const serving = servingAfter(world, reads);
  return (
    [...reads.values()].every((read) => servingIn(world, read).primaries.length > 0) &&
    world.history.operations.every((operation) => world.observers.ledger.servingOf(serving, operation) !== null)
  );
};

/** Sends the requests that follow the final read, and runs the simulation until their replies arrive. */
export const finalQueries = (world: World, reads: GroupReads): FinalQueryResults => {
  const read = merged([...reads.values()]);
  if (read.isPrimary) recordFinalReads(world.history, world.scenario.workload.clients, read, world.kernel.now);
  const serving = servingAfter(world, reads);
  const inspection = isInspected(world) ? takeInspection(world, serving) : null;
  if (serving.primaries.length > 0) awaitAgreement(world, serving);
  const inventory = takeInventory(world);
  if (inventory !== null && serving.primaries.length > 0) awaitAgreement(world, serving);
  // Recompute the serving primaries, because a server may have been killed in the meantime.
  return { read, serving: servingAfter(world, reads), inventory, inspection };
};

/** Returns the read of the main group, with the values that were read from the primaries of the others. */
const merged = ([main = newFinalRead(), ...others]: readonly FinalReadResult[]): FinalReadResult => ({
  ...main,
  values: new Map([...others.filter(({ isPrimary }) => isPrimary), main].flatMap(({ values }) => [...values])),
});

export const readBack = (world: World): GroupReads =>
  new Map(world.groups.all.map((group) => [group, readGroup(world, group)]));

const writersOf = ({ scenario, groups }: World, group: GroupView): readonly WriterSpec[] =>
  scenario.workload.clients.filter(isWriter).filter((client) => groups.ofClient(client) === group);

/**
 * Starts a client that reads back everything that was written. It reads from the primary that the running sentinels
 * report, or else from the workload's server or cluster. It bypasses any proxy, so that the data can be verified even
 * if the proxy is down.
 */
const readGroup = (world: World, group: GroupView): FinalReadResult => {
  const result = newFinalRead();
  const clients = writersOf(world, group);
  // Custom workloads declare no connection method, so fall back to the method that fits the deployment.
  const way = clients[0] ?? group.probes[0]?.spec ?? serviceLocator(group.topology);
  if (way instanceof ScenarioError) return result;
  const watched = (way.sentinel ?? way.sentinelOnce)?.name;
  const believed =
    (group.sentinels.length === 0 ? null : world.observers.watch.primary(watched)) ??
    world.proxies.primaryBehind(way.server) ??
    primaryOfOutside(world, group, way);
  const locator = believed === null ? way : directLocator(believed, way);
  const isAlone =
    world.servers.some(({ hasRunBinary }) => hasRunBinary) &&
    world.scenario.topology.processes.some((process) => directiveOf(process, 'maxmemory') !== null);
  const ownKeys = group === world.groups.main ? world.applications.ownKeys.values() : [];
  const keys = [...ownKeys, ...finalReadKeys(clients), ...keysOfUnreadSlots(world, group)].map((key) =>
    isAlone ? { ...key, isAlone } : key,
  );
  const {
    kernel,
    observers: { ledger },
  } = world;
  ledger.evictions.lastReadBegins();
  world
    .addClientProcess(
      world.freeName('reader'),
      clients[0]?.zone ?? 'reader',
      finalReaderFor(locator, keys, result, () => kernel.now),
    )
    .start();
  const until = kernel.now + FINAL_READ_MS * MICROS_PER_MS;
  while (!result.done && kernel.now < until) kernel.runUntil(micros(kernel.now + FINAL_STEP_MS * MICROS_PER_MS));
  return result;
};

/**
 * Returns the `address:port` of the running primary that clients outside the simulation use. They may have followed a
 * manual promotion that DNS does not reflect.
 *
 * The candidates are the primaries that have the run's last write, or all running primaries if none has it. Of several
 * candidates, the one that executed that write is chosen.
 */
const primaryOfOutside = (world: World, group: GroupView, { server }: Locator): string | null => {
  const { applications, history, observers, groups } = world;
  if (applications.outside.length === 0 || server === undefined) return null;
  const last = history.operations.findLast(
    (operation) => groups.of(observers.ledger.write(operation)?.executedBy.name ?? null) === group,
  );
  const write = last === undefined ? undefined : observers.ledger.write(last);
  // The group may have become replicas of another.
  const primaries = [
    ...new Set(group.views.flatMap((view) => primaryAbove(view, (place) => observers.places.node(place)) ?? [])),
  ];
  const holders = primaries.filter((view) => write !== undefined && observers.ledger.holds(view, write));
  const choices = holders.length > 0 ? holders : primaries;
  const primary = choices.find((view) => view === write?.executedBy || choices.length === 1);
  return primary === undefined ? null : `${primary.process.machine.address}:${primary.port}`;
};

/**
 * In a cluster, returns one key for each slot whose writes are not otherwise read back (applications' writes and
 * expiring keys). Reading such a key shows which node serves its slot, and so should hold those writes.
 */
const keysOfUnreadSlots = ({ history, scenario: { workload } }: World, group: GroupView): readonly KeyToRead[] => {
  if (group.topology.cluster === undefined) return [];
  const read = new Set(finalReadKeys(workload.clients).map(({ key }) => key));
  // Also read the availability probes' keys, because external clients may have written nothing.
  const probed = workload.outside === undefined ? [] : group.probes.map(({ spec }) => probeKey(spec));
  const keys = [...probed, ...history.operations.flatMap(({ key }) => (read.has(key) ? [] : [key]))];
  // At least one key is needed to show that the cluster is available.
  if (keys.length + read.size === 0) keys.push(bytes('unwritten'));
  return [...new Map(keys.map((key) => [keySlot(key), key] as const)).values()].map((key) => ({
    key,
    isSet: false,
    isPlaceOnly: true,
  }));
};

/**
 * Returns the primaries that the final read found. A node that is still loading replies to ROLE, but is excluded
 * because its data cannot be verified.
 */
const servingIn = (world: World, { isPrimary, server, servers }: FinalReadResult): Serving => {
  if (!isPrimary) return NO_SERVING_PRIMARY;
  const loadedAt = (endpoint: Bytes): NodeView | null => {
    const view = world.observers.places.node(endpoint);
    return view?.id === null ? null : view;
  };
  if (server !== null) return servedByOne(loadedAt(bytes(server)));
  const owners = [...servers].flatMap(([key, endpoint]) => {
    const view = loadedAt(endpoint);
    return view === null ? [] : [[key, view] as const];
  });
  return servedByRanges(new Map(owners), (endpoint) => world.observers.places.node(endpoint));
};

const servingAfter = (world: World, reads: GroupReads): Serving => {
  const { groups } = world;
  const parts = new Map([...reads].map(([group, read]) => [group, servingIn(world, read)]));
  const servingOf = (group: GroupView): Serving => parts.get(group) ?? NO_SERVING_PRIMARY;
  if (parts.size === 1) return servingOf(groups.main);
  const ofKeys = new Map(
    groups.all.flatMap((group) =>
      [
        ...finalReadKeys(writersOf(world, group)).map(({ key }) => key),
        ...group.probes.map(({ spec }) => probeKey(spec)),
      ].map((key) => [key, group] as const),
    ),
  );
  return servedByGroups([...parts.values()], (subject) =>
    servingOf(typeof subject === 'string' ? (ofKeys.get(subject) ?? groups.main) : groups.of(subject.name)),
  );
};

const directLocator = (server: string, { password }: Locator): Locator =>
  password === undefined ? { server } : { server, password };

/** Asks each primary for its keys. Returns null if no slot was moved. */
const takeInventory = (world: World): Inventory | null => {
  const {
    scenario: { topology },
    observers: { ledger, clusterWatch },
  } = world;
  if (clusterWatch.views.length === 0 || (world.toolsStarted === 0 && ledger.moves.moved === 0)) return null;
  const inventory = newInventory();
  const primaries = clusterWatch.views
    .map(({ node }) => node)
    .filter(({ isAlive, role }) => isAlive && role === 'primary');
  const places = new Map(primaries.map((view) => [view, bytes(`${view.process.machine.address}:${view.port}`)]));
  runTask(world, inventoryTask(places, clusterPassword(topology), inventory));
  return inventory;
};

const takeInspection = (world: World, serving: Serving): Inspection => {
  const inspection = newInspection();
  for (const script of inspectionScripts(world, serving, inspection))
    runTask(
      world,
      {
        name: 'inspection',
        password: undefined,
        passwords: passwordsOf(world),
        answerTimeoutMs: AGREEMENT_MS,
        script: () => script,
        ended: () => undefined,
      },
      INSPECTION_MS,
    );
  return inspection;
};

/** Runs the world until the task has ended, or its time is up. */
const runTask = (world: World, task: AdminTask, limitMs: number = FINAL_READ_MS): void => {
  const { kernel } = world;
  let isDone = false;
  const ended: AdminTask['ended'] = (...outcome) => {
    isDone = true;
    task.ended(...outcome);
  };
  world.addClientProcess(world.freeName(task.name), 'reader', adminProgram({ ...task, ended })).start();
  const until = kernel.now + limitMs * MICROS_PER_MS;
  const isOver = (): boolean => isDone || kernel.now >= until;
  while (!isOver()) kernel.runUntil(micros(kernel.now + FINAL_STEP_MS * MICROS_PER_MS));
};

/** Waits for the replicas to catch up, so that packets in flight, such as a replicated PING, can arrive. */
const awaitAgreement = (world: World, serving: Serving): void => {
  const { kernel, views } = world;
  const until = kernel.now + AGREEMENT_MS * MICROS_PER_MS;
  while (kernel.now < until && views.some((view) => whyNotInSync(serving, view) !== null)) {
    kernel.runUntil(micros(kernel.now + FINAL_STEP_MS * MICROS_PER_MS));
  }
};
