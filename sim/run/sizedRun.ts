/**
 * The extra behaviour of a run whose scenario declares a dataset size.
 *
 *     warm-up: the dataset is stored and synced at no cost --> the plan, under load --> recovery, under load
 *
 * Invariant: time in which a server loads or syncs does not count towards the plan's duration or the recovery phase,
 * up to a limit. The run therefore ends with a result, and not in the middle of a sync.
 */
import { type Note, ScenarioError, micros } from '../../engine/index.ts';
import { MICROS_PER_MS, MS_PER_MINUTE } from '../../engine/core/units.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import { type BallastFillProgress, ballastClient } from '../world/client/ballastClient.ts';
import { type ClientProgram, probesEndMicros } from '../world/client/clientPrograms.ts';
import type { ProcessEnd } from '../world/machine/simProcess.ts';
import type { RunSize } from '../world/net/network.ts';
import { type SizeOutcome, statement } from '../model/results/outcome.ts';
import { SyncLog } from '../analysis/outcome/syncLog.ts';
import { DURATION_MS_MAX, type ExpandedScenario } from '../model/scenario.ts';
import { phrase } from '../base/text/phrase.ts';
import { KIND } from '../base/time/kinds.ts';
import { ClosureEvent } from '../base/time/simEvent.ts';
import { serviceLocator } from '../model/topology/serviceLocator.ts';
import { sizeModelIn, sizeTimesOf } from '../model/topology/size.ts';
import { replicasPerShard, sizeProblem } from '../model/topology/sizeProblem.ts';
import type { World } from './world.ts';

/** The length of the warm-up, enough for replicas to sync and a cluster to form. An earlier plan step shortens it. */
const WARM_UP_MS = 15_000;
/**
 * The fraction of the warm-up after which servers save a snapshot, because in production they would already have one.
 */
const SAVED_AT = 0.9;
const SAMPLE_MS = 500;
const EXTENSION_MS_MAX = 120 * MS_PER_MINUTE;

/** The lengths of the fault phase and the recovery phase. Only a run with a declared size extends them. */
export interface Phases {
  durationMs: number;
  settlingMs: number;
}

/** Returns the scenario's declared size, or undefined if it has none. Throws `ScenarioError` for an impossible size. */
export const runSizeOf = ({ topology, plan }: ExpandedScenario): RunSize | undefined => {
  const model = sizeModelIn(topology);
  if (model === null) return undefined;
  const problem = sizeProblem(topology);
  if (problem !== null) throw new ScenarioError(problem);
  const steps = plan.map(({ when }) =>
    'atMs' in when ? when.atMs * MICROS_PER_MS : 'atMicros' in when ? when.atMicros : Infinity,
  );
  return { ...model, warmMicros: steps.reduce((first, at) => Math.min(first, at), WARM_UP_MS * MICROS_PER_MS) };
};

export class SizedRun {
  readonly syncs: SyncLog;
  /** Whether a server was loading or syncing at the last sample. */
  isBusy = false;
  /** For how long that has been so. */
  extendedMs = 0;
  private readonly world: World;
  private readonly size: RunSize;
  private readonly phases: Phases;
  private readonly filling: BallastFillProgress = { missing: 0, refusal: null };
  private readonly extensionMsMax: number;
  private readonly inSyncMs: number;

  /** `phases` must be the world's scenario object, whose phase lengths this class extends in place. */
  constructor(world: World, size: RunSize, phases: Phases) {
    this.world = world;
    this.size = size;
    this.phases = phases;
    const { plan, topology } = world.scenario;
    const { loadMs, saveMs, inSyncMs } = sizeTimesOf(size, replicasPerShard(topology), false);
    // Each step that waits for the servers may have to wait for a restart and a full sync.
    const waits = plan.filter(({ when }) => 'afterSyncs' in when && when.afterSyncs).length;
    this.extensionMsMax = Math.min(EXTENSION_MS_MAX + waits * (loadMs + saveMs + inSyncMs), DURATION_MS_MAX);
    this.inSyncMs = inSyncMs;
    this.syncs = new SyncLog(world.views, (place) => world.observers.places.node(place));
    this.at(Math.floor(size.warmMicros * SAVED_AT), () => {
      const serving = world.views.filter(({ process }) => process.server?.phase() === 'serving');
      for (const { process } of serving) process.submit(() => process.server?.saveIfConfigured?.());
    });
    this.at(size.warmMicros, () => this.sample());
  }

  /**
   * The client that stores the dataset and keeps up the write rate. Throws `ScenarioError` if it is unclear which
   * server the client should connect to.
   */
  get client(): ClientProgram {
    const { world, size, phases, filling } = this;
    const { topology, workload } = world.scenario;
    const way = serviceLocator(topology);
    const first = workload.probes[0] ?? workload.clients[0];
    const locator = way instanceof ScenarioError ? (first ?? way) : way;
    if (locator instanceof ScenarioError) throw locator;
    const program = ballastClient({
      topology,
      size,
      locator,
      filling,
      now: () => world.kernel.now,
      stopAt: () => probesEndMicros(phases),
    });
    return { name: world.freeName('load'), zone: first?.zone ?? 'load', program };
  }

  /** Whether the dataset is in place, and no server loads it, syncs it or keeps failing to. */
  get isIdle(): boolean {
    const { unfinished, loops } = this.syncs.report();
    return this.world.kernel.now > this.size.warmMicros && !this.isBusy && unfinished.length + loops.length === 0;
  }

  /** An estimate of how much longer the phases will become: while a server is busy, the rest of a first full sync. */
  get expectedMs(): number {
    return this.isBusy ? Math.max(0, this.inSyncMs - this.extendedMs) : 0;
  }

  note(view: NodeView, note: Note): void {
    const { now } = this.world.kernel;
    if (now >= this.size.warmMicros) this.syncs.note(view, note, now / MICROS_PER_MS);
  }

  ended(view: NodeView, end: ProcessEnd): void {
    this.syncs.ended(view, end, this.world.kernel.now / MICROS_PER_MS);
  }

  outcome(): SizeOutcome {
    const { missing, refusal } = this.filling;
    const unfilled = phrase('size.unfilled', { why: refusal ?? phrase('size.tooEarly') });
    return {
      ...this.syncs.report(),
      durationMs: this.phases.durationMs,
      ...(missing === 0 ? {} : { unfilled: statement(unfilled) }),
    };
  }

  private sample(): void {
    const { phases } = this;
    const { now } = this.world.kernel;
    const nowMs = now / MICROS_PER_MS;
    // Do not extend the duration of an interactive run, whose user decides when it ends.
    const isPlanned = this.world.scenario.workload.outside === undefined;
    this.isBusy = this.syncs.sample(nowMs) && this.extendedMs < this.extensionMsMax;
    if (this.isBusy) {
      this.extendedMs += SAMPLE_MS;
      if (nowMs > phases.durationMs || (nowMs === phases.durationMs && isPlanned)) {
        if (now < probesEndMicros(phases)) phases.settlingMs += SAMPLE_MS;
      } else if (isPlanned) phases.durationMs += SAMPLE_MS;
    }
    this.at(now + SAMPLE_MS * MICROS_PER_MS, () => this.sample());
  }

  private at(atMicros: number, run: () => void): void {
    this.world.kernel.schedule(new ClosureEvent(KIND.world, 0, 0, 0, run), micros(atMicros));
  }
}
