/**
 * Skips most requests of the built-in clients during quiet periods. Requests are most of a run's work, and the servers'
 * timers do not depend on them. Clients send every request around each plan step, after each change in a server, and
 * after one of their own requests has failed.
 *
 * Invariant: a run with skipped requests is valid only if every failed request and every lost write falls in a period
 * in which no requests were skipped. Nor may the skipped writes have been enough to fill a buffer or start a fork. Syncs
 * extend a run with a declared size, so that is verified while it runs.
 */
import type { Note } from '../../engine/index.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../engine/core/units.ts';
import { RequestThinning } from '../world/client/requestThinning.ts';
import { PROBE_PERIOD_MS } from '../world/client/probe.ts';
import { CLIENT_DEFAULTS } from '../world/client/defaultClients.ts';
import { dueMsOf } from '../fault/planRunner.ts';
import type { RunReport } from '../model/report.ts';
import type { ExpandedScenario } from '../model/scenario.ts';
import { sizeModelIn } from '../model/topology/size.ts';
import { type Topology, directiveOf } from '../model/topology/topology.ts';
import {
  type NodeSettings,
  WRITE_BYTES,
  backlogBytesMin,
  isUsual,
  writesIn,
  writesUnnoticed,
} from '../world/client/work/clientWrites.ts';
import { detectionMsOf, isKept, isPredictable, isPredictableButForSize, replicaLagMsMax } from './steadyState.ts';
import type { World } from './world.ts';
import { type NodeView } from '../verify/views/nodeView.ts';
import { LAG_EXCESS_SECONDS } from '../analysis/outcome/dataLoss.ts';

/** In quiet periods a client sends one request in this many. The number is prime, so that all its keys are used. */
const CLIENT_SENDS_EVERY = 17;
/** In quiet periods a probe sends one request in this many. Each shard still writes, and so fsyncs, every second. */
const PROBE_SENDS_EVERY = 7;
/**
 * How long before a plan step the clients stop skipping requests. This covers the period whose writes may be lost with
 * `appendfsync everysec`.
 */
const BEFORE_MS = 1500;
/**
 * How long after a fault or a server's state change the clients skip no requests. This is longer than a client's
 * timeout.
 */
const AFTER_MS = 1200;
/** A failover usually follows its detection within this time. */
const ELECTION_MS = 10_000;
/** At a declared size, the clients' writes do not matter to buffers if they are at most this share of the write rate. */
const OWN_SHARE_MAX = 0.01;

export class Thinning {
  /** The request pacing of each client and probe, by name. */
  readonly paces: ReadonlyMap<string, RequestThinning>;
  private readonly world: World;
  /** How long a primary takes to start refusing writes after losing its replicas. No event reports that change. */
  private readonly refusesWithinMs: number;
  private readonly failsOverWithinMs: number;
  /** Whether a size is declared without a write rate, so that only the clients' writes fill buffers and start forks. */
  private readonly isIdleDataset: boolean;
  /** Whether requests are skipped only in the loads and syncs after the plan, whose shutdowns depend on earlier ones. */
  private readonly waitsForPlan: boolean;
  private stoppingAt = 0;
  /** Whether a replica made a partial resync for which the backlog might have been too small with all writes. */
  private mayHaveOverrun = false;

  constructor(world: World) {
    const { plan, workload, topology } = world.scenario;
    const lagMs = replicaLagMsMax(topology);
    this.refusesWithinMs = lagMs === 0 ? 0 : lagMs + LAG_EXCESS_SECONDS * MS_PER_SECOND;
    this.failsOverWithinMs = detectionMsOf(topology) + ELECTION_MS;
    this.world = world;
    this.isIdleDataset = topology.size?.writeRate === 0;
    // Clients that the plan names never skip requests: they may be partitioned with a primary that later loses their
    // writes.
    const named = JSON.stringify(plan);
    const paced = (
      users: readonly { readonly name: string }[],
      sendsEvery: number,
    ): readonly [string, RequestThinning][] =>
      users
        .filter(({ name }) => !named.includes(`"${name}"`))
        .map(({ name }) => [name, new RequestThinning(sendsEvery, () => this.isQuiet())]);
    this.waitsForPlan = dependsOnShutdownTiming(world.scenario);
    this.paces = new Map(
      canThin(world.scenario) && (!this.waitsForPlan || topology.size !== undefined)
        ? [...paced(workload.clients, CLIENT_SENDS_EVERY), ...paced(workload.probes, PROBE_SENDS_EVERY)]
        : [],
    );
  }

  /** Returns the number of writes that the clients skipped before this time. */
  leftOut(beforeMs: number): number {
    return this.world.scenario.workload.clients
      .flatMap(({ name }) => this.paces.get(name)?.leftOut ?? [])
      .filter((at) => at < beforeMs * MICROS_PER_MS).length;
  }

  /** Receives the instrumentation events of the data nodes. */
  note({ process }: NodeView, note: Note): void {
    if (!this.isIdleDataset || note.kind !== 'replica' || note.event !== 'partial-sync') return;
    const gapBytes = (process.server?.status?.().replication.offset ?? Infinity) - note.offset;
    // Each client skips a bounded number of writes before the first that it sent into the gap, and after each.
    const skippedBytes = Math.min(
      this.skipped * WRITE_BYTES,
      CLIENT_SENDS_EVERY * (gapBytes + this.paces.size * WRITE_BYTES),
    );
    const backlogBytes = Math.min(...nodesOf(this.world.scenario.topology).map(backlogBytesMin));
    this.mayHaveOverrun ||= skippedBytes > 0 && gapBytes + skippedBytes >= backlogBytes;
  }

  /**
   * Whether skipping requests has probably changed the result already, so that the run should be repeated with all
   * requests.
   */
  isSpoiled(): boolean {
    const { world, paces } = this;
    if (paces.size === 0) return false;
    const { views, sentinels, history, scenario, kernel, observers } = world;
    const first = history.operations.find(({ outcome }) => outcome === 'ok');
    const primaries = views.filter(({ role }) => role === 'primary');
    const isCluster = scenario.topology.cluster !== undefined;
    const isOverdue = (kernel.now - observers.endedAt) / MICROS_PER_MS > this.failsOverWithinMs;
    const canFailOver = (sentinels.length > 0 || isCluster) && !isOverdue && views.some(({ isAlive }) => isAlive);
    return (
      this.wasSurprised ||
      this.mayBeNoticed() ||
      (primaries.length === 0 && !canFailOver && views.some(hasLostPower)) ||
      (first !== undefined && views.every(({ isAlive }) => isAlive) && !isKept(world, first, views))
    );
  }

  /**
   * Whether the report is the same as if the clients had skipped no requests, apart from request counts and latencies.
   */
  counts({ ledger, outcome, failures }: RunReport): boolean {
    const { paces } = this;
    if (paces.size === 0) return true;
    const isNearPause = (name: string, fromMs: number, toMs: number | null): boolean =>
      [...(paces.get(name)?.pauses ?? [])].some(
        ([from, to]) => from / MICROS_PER_MS <= (toMs ?? Infinity) && fromMs < to / MICROS_PER_MS + PROBE_PERIOD_MS,
      );
    return (
      failures.length === 0 &&
      outcome?.data.measured === true &&
      !this.wasSurprised &&
      !this.mayBeNoticed() &&
      // Reject the run if a primary lost power: which unsynced data its disk keeps depends on every earlier write,
      // including skipped ones.
      !this.world.views.some((view) => view.role === 'primary' && hasLostPower(view)) &&
      !ledger.lostWrites.some(({ client, acknowledgedMs: atMs }) => isNearPause(client, atMs, atMs)) &&
      !outcome.availability.groups.some(({ members, discarded }) =>
        discarded.some(({ fromMs, toMs }) => members.some((name) => isNearPause(name, fromMs, toMs))),
      )
    );
  }

  private get skipped(): number {
    return [...this.paces.values()].reduce((sum, { leftOut }) => sum + leftOut.length, 0);
  }

  /**
   * Whether the skipped writes could have changed what a server with an idle dataset does. A sync that has begun counts
   * with its expected length, so that such a run is given up early.
   */
  private mayBeNoticed(): boolean {
    const { scenario, sized, views } = this.world;
    if (!this.isIdleDataset || sized === null) return false;
    const { topology, workload, settlingMs } = scenario;
    const durationMs = scenario.durationMs + sized.expectedMs;
    const writes = writesIn(workload, durationMs, settlingMs);
    const skippedBytes = this.skipped * WRITE_BYTES;
    return (
      this.mayHaveOverrun ||
      nodesOf(topology).some((node) => writes >= writesUnnoticed(node, durationMs + settlingMs)) ||
      views.some(
        ({ process: { server } }) => server?.forksWithin?.(0, 0, skippedBytes) === true && !server.forksWithin(0, 0, 0),
      )
    );
  }

  private get wasSurprised(): boolean {
    const { views, sized } = this.world;
    // At a declared size, the platform may end a server for its memory or its probes, which no plan step announces.
    const isEnded = ({ process }: NodeView): boolean => ['memory', 'probe'].includes(process.lastEnd?.reason ?? '');
    return [...this.paces.values()].some(({ wasSurprised }) => wasSurprised) || (sized !== null && views.some(isEnded));
  }

  private isQuiet(): boolean {
    const { kernel, observers, plan, views, proxies, scenario, sized } = this.world;
    const nowMs = kernel.now / MICROS_PER_MS;
    const isFarFrom = (atMs: number): boolean => nowMs < atMs - BEFORE_MS || nowMs > atMs + AFTER_MS;
    // Skip no requests while a primary or proxy is stopping: a preStop hook may pause clients, and a stopping proxy
    // emits no events. Nor does a primary that is blocked, as by the fork of a large dataset.
    if (
      views.some(({ process, role }) => (process.isStopping || process.isBlocked) && role === 'primary') ||
      proxies.processes.some(({ isStopping }) => isStopping)
    )
      this.stoppingAt = kernel.now;
    return (
      (!this.waitsForPlan || (sized?.isBusy === true && plan.isOver())) &&
      nowMs - Math.max(observers.changedAt, plan.changedAt, this.stoppingAt) / MICROS_PER_MS >= AFTER_MS &&
      nowMs - plan.changedAt / MICROS_PER_MS >= this.refusesWithinMs &&
      isFarFrom(scenario.durationMs) &&
      scenario.plan.every(({ when }) => !('atMs' in when) || isFarFrom(dueMsOf(when, sized?.extendedMs ?? 0)))
    );
  }
}

const hasLostPower = ({ process }: NodeView): boolean => process.lastEnd?.kind === 'power';

/**
 * Whether the outcome depends on the timing of a graceful shutdown, which skipping requests could change. A stopping
 * primary may wait a second for its replicas, depending on the latency of its last write. Scenarios that roll out new
 * settings are exempt, because that second does not matter for them.
 */
const dependsOnShutdownTiming = ({ plan, topology }: ExpandedScenario): boolean =>
  plan.some((entry) => ['recreate', 'deletePod', 'rollingUpdate', 'drain'].includes(entry.do)) &&
  topology.processes.every(({ next }) => next === undefined);

/** Returns the settings of each data node, before and after a rollout. */
const nodesOf = ({ processes }: Topology): readonly NodeSettings[] =>
  processes.flatMap((process) => (process.kind === 'redis' ? [process, process.next ?? process] : []));

/**
 * Whether clients may skip requests to speed up the run, because nothing in the scenario depends on the number of
 * writes.
 */
const canThin = ({ topology, workload, durationMs, settlingMs }: ExpandedScenario): boolean => {
  const { clients, probes } = workload;
  const writes = writesIn(workload, durationMs, settlingMs);
  const ownBytesPerSecond = (clients.length + probes.length) * CLIENT_DEFAULTS.operationsPerSecond * WRITE_BYTES;
  const nodes = nodesOf(topology);
  const isUnnoticed = (node: NodeSettings): boolean =>
    writes < writesUnnoticed(node, durationMs + settlingMs) &&
    // At a declared size, `Thinning.note` examines each use of the backlog instead.
    (topology.size !== undefined || writes * WRITE_BYTES < backlogBytesMin(node));
  return (
    probes.length > 0 &&
    clients.every(isUsual) &&
    // With `appendfsync always`, skipping writes would change the random durations of all later fsyncs.
    nodes.every((node) => directiveOf(node, 'appendfsync')?.[0]?.toLowerCase() !== 'always') &&
    (isPredictable(topology)
      ? nodes.every(isUnnoticed)
      : isPredictableButForSize(topology) &&
        ownBytesPerSecond < OWN_SHARE_MAX * (sizeModelIn(topology)?.writeBytesPerSecond ?? 0))
  );
};
