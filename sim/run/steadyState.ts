/**
 * Decides whether the rest of a run can be skipped: the plan is over, the deployment is available, and no pending
 * timeout can change which node is the primary or which replicas are in sync.
 *
 * Invariant: this module only reads state, so a run that ends early is an exact prefix of the full run. If in doubt,
 * the run continues.
 */
import { BYTES_PER_MIB, MICROS_PER_MS, MS_PER_SECOND } from '../../engine/core/units.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import { type SentinelView, primaryReportedBy } from '../verify/views/sentinelView.ts';
import { clusterRolesOf, nodeTimeouts } from '../model/topology/clusterSetup.ts';
import { maxmemoryOf } from '../model/topology/memorySizes.ts';
import { type Topology, directiveOf, downAfterMsOf } from '../model/topology/topology.ts';
import { sizeModelIn } from '../model/topology/size.ts';
import { WRITE_BYTES, isUsual, writesIn } from '../world/client/work/clientWrites.ts';
import type { World } from './world.ts';
import { proxiesNoticeWithinMs } from '../model/topology/proxies.ts';
import type { ProbeRecord } from '../world/client/probe.ts';
import type { Operation } from '../world/client/history.ts';

/**
 * How long the servers' state must stay unchanged before a run may end early. This exceeds the intervals of the
 * periodic tasks that react to a change, and a cluster's replica migration delay.
 */
const QUIET_MS = 7000;
const MIN_REPLICAS_MAX_LAG_DEFAULT = 10;
/**
 * A run may end early only if every server memory limit is at least this large. With a lower limit, the built-in
 * clients could still fill the memory later in the run.
 */
const MEMORY_BYTES_MIN = 32 * BYTES_PER_MIB;
/** A server holds a second copy of its dataset after a fork, or while it loads with `repl-diskless-load swapdb`. */
const DATASET_COPIES_MAX = 2;

/**
 * Returns a function that checks whether the run can end now, with the same outcome as at its planned end. `probes` are
 * the availability probes that still run. The deployment must be predictable, and have no applications.
 */
export const steadyState = (world: World, probes: readonly ProbeRecord[] = world.probes): (() => boolean) => {
  const { topology } = world.scenario;
  const detectionMs = detectionMsOf(topology);
  const quietMs = QUIET_MS + proxiesNoticeWithinMs(topology);
  const shards = Math.max(1, clusterRolesOf(topology).filter(({ kind }) => kind === 'primary').length);
  return () => {
    const { kernel, observers, views, sentinels, plan } = world;
    const isQuietSince = (at: number, ms: number): boolean => kernel.now - at >= ms * MICROS_PER_MS;
    if (!plan.isOver() || !isQuietSince(Math.max(plan.changedAt, observers.changedAt), quietMs)) return false;
    const servers = [...[...views, ...sentinels].map(({ process }) => process), ...world.proxies.processes];
    // In a cluster, spare and removed nodes are primaries without slots.
    const slotless = observers.clusterWatch.views.filter(({ ownsSlots }) => !ownsSlots).map(({ node }) => node);
    const primaries = views.filter((view) => view.role === 'primary' && !slotless.includes(view));
    return (
      servers.every((process) => world.isSettled(process) && !process.isStopping) &&
      (servers.every(({ state }) => state === 'running') || isQuietSince(observers.endedAt, detectionMs + QUIET_MS)) &&
      world.reconciler?.isCalmSince(Math.max(plan.changedAt, observers.changedAt)) !== false &&
      primaries.length === shards &&
      views.every((view) => !view.isAlive || view.role === 'primary' || isInSync(world, view)) &&
      sentinels.every((view) => !view.isAlive || isSentinelSteady(world, view)) &&
      isDatasetAtRest(world) &&
      probes.every(({ write, read }) => write.successes > 0 && !write.isOpen && !read.isOpen) &&
      (kernel.now > world.scenario.durationMs * MICROS_PER_MS || isNothingLost(world, primaries))
    );
  };
};

/** Whether the deployment is down for good: its primary has exited, writes fail, and nothing will restart or replace it. */
export const isStuck = (world: World): boolean => {
  const { views, servers, reconciler, scenario } = world;
  return (
    world.plan.isOver() &&
    world.probes.every(({ write }) => write.isOpen) &&
    servers.length === views.length &&
    reconciler === null &&
    scenario.topology.cluster === undefined &&
    scenario.workload.clients.length === 0 &&
    servers.every((process) => world.isSettled(process) && !process.isStopping) &&
    views.every(
      ({ isAlive, role, sync }) => !isAlive || (role === 'replica' && sync !== 'connected' && sync !== 'transfer'),
    )
  );
};

/**
 * Whether the deployment stays unchanged as long as no fault is injected. That is not so if its memory can fill up, if
 * it has a declared write rate, if its certificates expire, or if it is a managed service. The forks of a declared
 * dataset are left to the caller.
 */
export const isPredictable = (topology: Topology): boolean =>
  (topology.size?.writeRate ?? 0) === 0 &&
  isPredictableButForSize(topology) &&
  hasMemoryFor(topology, DATASET_COPIES_MAX * (sizeModelIn(topology)?.dataBytes ?? 0));

export const isPredictableButForSize = (topology: Topology): boolean =>
  topology.managed === undefined && topology.tlsExpiresMs === undefined && hasMemoryFor(topology, 0);

/** Whether every data node has memory for this many bytes, and every server for the writes of the built-in clients. */
const hasMemoryFor = ({ processes }: Topology, dataBytes: number): boolean =>
  processes.every((process) =>
    [maxmemoryOf(process), process.memoryBytesMax ?? 0].every(
      (limit) => limit === 0 || limit >= MEMORY_BYTES_MIN + (process.kind === 'redis' ? dataBytes : 0),
    ),
  );

/**
 * Whether no server works on the declared dataset, or could fork before the planned end of the run. Unlike that of a
 * tiny dataset, such a fork blocks the server.
 */
const isDatasetAtRest = ({ sized, scenario, kernel, views }: World): boolean => {
  if (sized === null) return true;
  const { workload, durationMs, settlingMs } = scenario;
  const writes = writesIn(workload, durationMs, settlingMs);
  const remainingMs = durationMs + settlingMs - kernel.now / MICROS_PER_MS;
  return (
    sized.isIdle &&
    workload.clients.every(isUsual) &&
    views.every(
      ({ isAlive, process: { childTarget, isBlocked, server } }) =>
        !isAlive ||
        (childTarget === null &&
          !isBlocked &&
          server?.forksWithin?.(remainingMs, writes, writes * WRITE_BYTES) === false),
    )
  );
};

/** Returns the longest time that other nodes take to react to a server that is down. */
export const detectionMsOf = (topology: Topology): number =>
  Math.max(
    downAfterMsOf(topology),
    ...[...nodeTimeouts(topology).values()].map((timeoutMs) => 2 * timeoutMs),
    replicaLagMsMax(topology),
  );

/** The longest that a primary with `min-replicas-to-write` waits for its replicas; 0 if none has that setting. */
export const replicaLagMsMax = (topology: Topology): number =>
  Math.max(
    0,
    ...topology.processes
      .filter((process) => directiveOf(process, 'min-replicas-to-write') !== null)
      .map((process) => Number(directiveOf(process, 'min-replicas-max-lag')?.[0] ?? MIN_REPLICAS_MAX_LAG_DEFAULT))
      .map((seconds) => seconds * MS_PER_SECOND),
  );

/**
 * Whether a replica is in sync with a primary. Chained replicas do not count, because sentinels reconfigure them after
 * `failover-timeout`.
 */
const isInSync = ({ nodeLog, observers }: World, view: NodeView): boolean =>
  nodeLog.isInSync(view) && view.primary !== null && observers.places.node(view.primary)?.role === 'primary';

/**
 * Whether a sentinel sees healthy primaries and has no failover in progress. It must also agree with the other
 * sentinels on each primary's address, because a run that ends early is still checked for that agreement as if it had
 * reached its planned end.
 */
const isSentinelSteady = ({ observers, sentinels }: World, { isTilted, watched }: SentinelView): boolean =>
  !isTilted &&
  watched.size > 0 &&
  [...watched].every(
    ([name, { primary, isSdown, isFailingOver }]) =>
      !isSdown &&
      !isFailingOver &&
      primary !== null &&
      primary ===
        primaryReportedBy(
          sentinels.filter(({ isAlive }) => isAlive),
          name,
        ) &&
      observers.places.node(primary)?.role === 'primary',
  );

/**
 * Whether all acknowledged writes survive and none is pending. A run with a loss must not end early, because that would
 * change the percentage lost.
 */
const isNothingLost = (world: World, primaries: readonly NodeView[]): boolean =>
  world.history.operations.every((operation) =>
    operation.outcome === 'ok' ? isKept(world, operation, primaries) : operation.outcome !== 'pending',
  );

/** Whether the replication history of one of these nodes contains the write. */
export const isKept = ({ observers: { ledger } }: World, operation: Operation, nodes: readonly NodeView[]): boolean => {
  const write = ledger.write(operation);
  return write !== undefined && nodes.some(({ id, offset }) => id !== null && ledger.moves.passes(id, offset, write));
};
