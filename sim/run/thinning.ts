/**
 * Thins out the requests of the built-in clients while nothing happens. They are most of the work of a run, and the
 * servers' timers do not depend on them. Clients send everything around each step of the plan, after each change of a
 * server, and after each of their own failures.
 *
 * Always holds: a thinned run counts only if every failure and every loss lies where nothing was left out.
 */
import { BYTES_PER_MIB, MICROS_PER_MS, MS_PER_SECOND } from '../../engine/core/units.ts';
import { Pace } from '../client/pace.ts';
import { PROBE_PERIOD_MS } from '../client/probe.ts';
import { operationsIn } from '../client/rates.ts';
import { CLIENT_DEFAULTS } from '../client/usualClients.ts';
import type { RunReport } from '../report.ts';
import type { ClientSpec, ExpandedScenario } from '../scenario.ts';
import { directiveBytes } from '../topology/memorySizes.ts';
import { savePointsOf } from '../topology/savePoints.ts';
import { type ProcessSpec, directiveOf } from '../topology/topology.ts';
import { detectionMsOf, isKept, isPredictable, replicaLagMsMax } from './steadyState.ts';
import type { World } from './world.ts';
import { type NodeView } from '../verify/views/nodeView.ts';
import { LAG_EXCESS_SECONDS } from '../outcome/dataLoss.ts';

/** It is prime, so that all keys of a client take their turn. */
const CLIENT_SENDS_EVERY = 17;
/** Each shard still gets a write in every second, and so syncs its AOF as often. */
const PROBE_SENDS_EVERY = 7;
/** Before a step of the plan. It covers the writes that `appendfsync everysec` may lose. */
const BEFORE_MS = 1500;
/** After a change. It is longer than the timeout of a client. */
const AFTER_MS = 1200;
/** A failover usually follows its detection within this time. */
const ELECTION_MS = 10_000;
/** What a write adds to the replication stream or the AOF at most, with its share of the sentinels' messages. */
const WRITE_BYTES = 60;
const BACKLOG_BYTES_DEFAULT = BYTES_PER_MIB;

export class Thinning {
  /** By client or probe. */
  readonly paces: ReadonlyMap<string, Pace>;
  private readonly world: World;
  private readonly stepsMs: readonly number[];
  /** A primary whose replicas are cut off begins to refuse writes without a note. */
  private readonly refusesWithinMs: number;
  private readonly failsOverWithinMs: number;
  private stoppingAt = 0;

  constructor(world: World) {
    const { plan, workload, durationMs, topology } = world.scenario;
    const lagMs = replicaLagMsMax(topology);
    this.refusesWithinMs = lagMs === 0 ? 0 : lagMs + LAG_EXCESS_SECONDS * MS_PER_SECOND;
    this.failsOverWithinMs = detectionMsOf(topology) + ELECTION_MS;
    this.world = world;
    this.stepsMs = [durationMs, ...plan.flatMap(({ when }) => ('atMs' in when ? when.atMs : []))];
    // A client that the plan names may be cut off with a primary, which then loses all that it writes.
    const named = JSON.stringify(plan);
    const paced = (users: readonly { readonly name: string }[], sendsEvery: number): readonly [string, Pace][] =>
      users
        .filter(({ name }) => !named.includes(`"${name}"`))
        .map(({ name }) => [name, new Pace(sendsEvery, () => this.isCalm())]);
    this.paces = new Map(
      canThin(world.scenario) && !timesShutdown(world.scenario)
        ? [...paced(workload.clients, CLIENT_SENDS_EVERY), ...paced(workload.probes, PROBE_SENDS_EVERY)]
        : [],
    );
  }

  /** The number of writes that the clients have left out before this time. */
  leftOut(beforeMs: number): number {
    return this.world.scenario.workload.clients
      .flatMap(({ name }) => this.paces.get(name)?.leftOut ?? [])
      .filter((at) => at < beforeMs * MICROS_PER_MS).length;
  }

  /** Whether the run is not worth finishing, because `counts` is unlikely to hold. */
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
      (primaries.length === 0 && !canFailOver && views.some(hasLostPower)) ||
      (first !== undefined && views.every(({ isAlive }) => isAlive) && !isKept(world, first, views))
    );
  }

  /** Whether the report is that of the run with all requests, but for their number and their latencies. */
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
      // What a disk keeps of its unsynced data depends on all that was written before.
      !this.world.views.some((view) => view.role === 'primary' && hasLostPower(view)) &&
      !ledger.lostWrites.some(({ client, acknowledgedMs: atMs }) => isNearPause(client, atMs, atMs)) &&
      !outcome.availability.groups.some(({ members, discarded }) =>
        discarded.some(({ fromMs, toMs }) => members.some((name) => isNearPause(name, fromMs, toMs))),
      )
    );
  }

  private get wasSurprised(): boolean {
    return [...this.paces.values()].some(({ wasSurprised }) => wasSurprised);
  }

  private isCalm(): boolean {
    const { kernel, observers, plan, views, proxies } = this.world;
    const nowMs = kernel.now / MICROS_PER_MS;
    // The hook of a stopping server may pause its clients, and a proxy makes no notes.
    if (
      views.some(({ process, role }) => process.isStopping && role === 'primary') ||
      proxies.processes.some(({ isStopping }) => isStopping)
    )
      this.stoppingAt = kernel.now;
    return (
      nowMs - Math.max(observers.changedAt, plan.changedAt, this.stoppingAt) / MICROS_PER_MS >= AFTER_MS &&
      nowMs - plan.changedAt / MICROS_PER_MS >= this.refusesWithinMs &&
      this.stepsMs.every((atMs) => nowMs < atMs - BEFORE_MS || nowMs > atMs + AFTER_MS)
    );
  }
}

const hasLostPower = ({ process }: NodeView): boolean => process.lastEnd?.kind === 'power';

/**
 * A primary that shuts down may wait a second for its replicas, depending on the latency of its last write. A rollout of
 * new settings is not judged by that second.
 */
const timesShutdown = ({ plan, topology }: ExpandedScenario): boolean =>
  plan.some((entry) => ['recreate', 'deletePod', 'rollingUpdate', 'drain'].includes(entry.do)) &&
  topology.processes.every(({ next }) => next === undefined);

/** Whether nothing in the scenario depends on the number of writes. */
const canThin = ({ topology, workload: { clients, probes }, durationMs, settlingMs }: ExpandedScenario): boolean => {
  const probed = (probes.length * (durationMs + settlingMs)) / PROBE_PERIOD_MS;
  const writes = clients.reduce((sum, client) => sum + operationsIn(client, durationMs), probed);
  const nodes = topology.processes.flatMap((one) => (one.kind === 'redis' ? [one, one.next ?? one] : []));
  return (
    probes.length > 0 &&
    isPredictable(topology) &&
    clients.every(isUsual) &&
    // The time that a sync takes is drawn by its ordinal.
    nodes.every((node) => directiveOf(node, 'appendfsync')?.[0]?.toLowerCase() !== 'always') &&
    nodes.every((node) => writes < writesUnnoticed(node, durationMs + settlingMs))
  );
};

const isUsual = ({ kind, operationsPerSecond, rates, loop, wait, ttlMs, valueBytes }: ClientSpec): boolean =>
  (kind === 'setAdd' || kind === 'register') &&
  operationsPerSecond === CLIENT_DEFAULTS.operationsPerSecond &&
  (rates ?? loop ?? wait ?? ttlMs ?? valueBytes) === undefined;

/** The fewest writes that could fill a buffer or start a save. Thinned probes suffice for a low save point. */
const writesUnnoticed = (node: Pick<ProcessSpec, 'directives'>, lengthMs: number): number => {
  const sizes = node.directives.flatMap(([name, ...values]) => {
    if (name === 'repl-backlog-size' || name === 'auto-aof-rewrite-min-size') return values;
    const words = name === 'client-output-buffer-limit' ? values.join(' ').split(/\s+/) : [];
    // A class, two sizes and a time.
    return words.filter((word, index) => [1, 2].includes(index % 4) && word !== '0');
  });
  return Math.min(
    Math.min(BACKLOG_BYTES_DEFAULT, ...sizes.map((size) => directiveBytes(size) ?? 0)) / WRITE_BYTES,
    ...savePointsOf(node).flatMap(({ seconds, changes }) =>
      2 * changes > seconds && seconds * MS_PER_SECOND < lengthMs ? changes : [],
    ),
  );
};
