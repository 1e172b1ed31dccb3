/** A snapshot of an interactive run's current state. Taking it does not affect the run. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import type { SentinelView } from '../../verify/views/sentinelView.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { StrikeReport } from '../../model/report.ts';
import type { World } from '../world.ts';

export interface ServerState {
  readonly name: string;
  readonly kind: 'redis' | 'sentinel' | 'proxy';
  readonly zone: string;
  /** The server's state. `down` means that the process is not running, and `off` that its machine has no power. */
  readonly state: 'running' | 'paused' | 'down' | 'off';
  /** The role that a data node reports. Null if it is not running, and for other kinds. */
  readonly role: 'primary' | 'replica' | null;
  /** The server that a replica replicates from, or that a sentinel reports as its first primary. */
  readonly primary: string | null;
  /** The position of a data node in its replication stream. Unlike Redis's offset, it also advances without replicas. */
  readonly offset: number | null;
  /** Whether a replica is connected to its primary and at most a second behind. Null for other roles. */
  readonly isInSync: boolean | null;
}

export interface LiveState {
  /** Simulated time since the servers first started. */
  readonly nowMs: number;
  /** Whether all servers run, all replicas are in sync, the sentinels agree, and writes succeed. */
  readonly isHealthy: boolean;
  readonly servers: readonly ServerState[];
  /** The faults that still have an effect. */
  readonly faults: readonly StrikeReport[];
  /** The time from which commands were no longer recorded or tracked by the write ledger, or null if all were. */
  readonly untrackedFromMs: number | null;
}

/** The time that a fault takes to become visible in the run's state. */
export const SETTLED_MICROS = 300_000;

/**
 * Whether a process is currently part of the deployment. Spare pods that are not yet started, or already removed, are
 * not.
 */
const isDeployed = (world: World, { machine }: SimProcess): boolean => machine.isUp || !world.isSpare(machine);

const stateOf = ({ state, machine }: SimProcess): ServerState['state'] =>
  state === 'dead' ? (machine.isUp ? 'down' : 'off') : state;

const serverState = (world: World, process: SimProcess, view?: NodeView | SentinelView): ServerState => {
  const node = view !== undefined && 'role' in view ? view : null;
  const place = view === undefined || 'role' in view ? node?.primary : [...view.watched.values()][0]?.primary;
  return {
    name: process.name,
    kind: view === undefined ? 'proxy' : node === null ? 'sentinel' : 'redis',
    zone: process.machine.zone,
    state: stateOf(process),
    role: node?.role ?? null,
    primary: place === undefined || place === null ? null : (world.observers.places.node(place)?.name ?? place),
    offset: node === null || node.id === null ? null : node.offset,
    isInSync: node?.role === 'replica' ? node.sync === 'connected' && world.nodeLog.isInSync(node) : null,
  };
};

export const serverStates = (world: World): readonly ServerState[] =>
  [
    ...[...world.views, ...world.sentinels].map((view) => [view.process, view] as const),
    ...world.proxies.processes.map((process) => [process, undefined] as const),
  ].flatMap(([process, view]) => (isDeployed(world, process) ? [serverState(world, process, view)] : []));

export const isHealthy = (world: World): boolean => {
  const { probes, sentinels, groups, observers, clusterWaitsFor } = world;
  const servers = serverStates(world);
  const isPrimary = (name: string | null | undefined): boolean =>
    servers.some((server) => server.name === name && server.role === 'primary');
  const named = new Set(sentinels.flatMap(({ watched }) => [...watched.values()].map(({ primary }) => primary)));
  const watched = new Set([...named].map((place) => (place === null ? undefined : observers.places.node(place)?.name)));
  return (
    clusterWaitsFor === null &&
    servers.every(({ state }) => state === 'running') &&
    servers.every(({ kind, role, isInSync }) => kind !== 'redis' || role === 'primary' || isInSync === true) &&
    [...watched].every(isPrimary) &&
    servers.every(
      ({ name, role }) => role !== 'primary' || watched.has(name) || groups.of(name).sentinels.length === 0,
    ) &&
    sentinels.every(
      (view) =>
        !view.isTilted && [...view.watched.values()].every((primary) => !primary.isSdown && !primary.isFailingOver),
    ) &&
    observers.clusterWatch.views.every((view) => view.isOk || !view.isAlive || view.slotOwners.size === 0) &&
    probes.every(({ write }) => write.successes > 0 && !write.isOpen)
  );
};

export const liveState = (world: World): LiveState => {
  const active = world.plan.active();
  return {
    nowMs: Math.floor(world.kernel.now / MICROS_PER_MS),
    isHealthy: isHealthy(world),
    servers: serverStates(world),
    faults: world.plan.reports().filter((_, index) => active[index]),
    untrackedFromMs: world.applications.untrackedFromMs,
  };
};
