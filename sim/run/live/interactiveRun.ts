/**
 * A run that is driven from outside: advance it, inject a fault now, connect to its servers, and finish it with the
 * usual report. It has no clock of its own, so the caller sets the pace.
 *
 * const run = new InteractiveRun(openScenario(scenario), 1); run.warmUp(); run.inject({ do: 'kill', target: 'primary'
 * }); run.advance(run.nowMicros + 10_000_000); const report = run.finish();
 *
 * Invariant: `runScenario(run.recording(), seed)` produces the same trace and report as calling `finish` now would. It
 * does not matter how the time was divided into calls of `advance`.
 */
import { assert, bytes, micros } from '../../../engine/index.ts';
import { BYTES_PER_MIB, MICROS_PER_MS } from '../../../engine/core/units.ts';
import { ARRIVALS_MAX } from '../../applications/outside/arrivals.ts';
import type { WorkResult } from '../../model/results/recordings.ts';
import { isAddress } from '../../world/net/netStack.ts';
import { SAMPLE_MS } from '../../analysis/outcome/nodeLog.ts';
import type { RunReport, StrikeReport } from '../../model/report.ts';
import { type RunOptions, finishInSteps, injectedBugs } from '../run.ts';
import { completed, endInSteps } from '../runEnd.ts';
import { type RunJudgement, judgementOf } from '../runReport.ts';
import { World } from '../world.ts';
import { DURATION_MS_MAX, type ExpandedScenario, type ResolvedScenario } from '../../model/scenario.ts';
import type { TraceSink } from '../../base/time/traceEvent.ts';
import { PLAN_ENTRIES_MAX } from '../validate/planFields.ts';
import { LiveEvents } from './liveEvents.ts';
import { type LiveState, SETTLED_MICROS, isHealthy, liveState } from './liveState.ts';
import { type Step, entryOf, isMissed } from './steps.ts';
import { ARRIVAL_BYTES, DrivenRun } from './drivenRun.ts';

export interface InteractiveOptions extends Pick<RunOptions, 'realServers' | 'bugs'> {
  /** Receives the trace records. */
  readonly sink?: TraceSink;
  /**
   * The memory limit, in bytes, for recording the run and tracking its writes. Beyond this limit, the run continues
   * without doing either. Default: 256 MiB.
   */
  readonly recordingBytesMax?: number;
  /**
   * A shorter length for the final recovery phase. It is used if the run ends healthy, with no active fault and no
   * built-in clients.
   */
  readonly healthySettlingMs?: number;
  /** Whether the external clients are the machines of a test, whose commands and requests are logged. */
  readonly isTest?: boolean;
}

/** What happens to an attempt to connect: it is accepted, refused, or gets no reply. */
export type Reach = 'open' | 'refused' | 'silent';

/** What a recording can have too much of. */
export type RecordingLimit = 'bytes' | 'steps' | 'time';

const RECORDING_BYTES_MAX = 256 * BYTES_PER_MIB;
/** The estimated memory overhead of a command, measured with `SET` on 64-bit V8. */
const COMMAND_BYTES = 700;

/**
 * The usual warm-up time. By then, sentinels have discovered all replicas through INFO, and a declared dataset is
 * stored.
 */
export const WARM_UP_MS = 15_000;
const WARM_UP_MS_MAX = 180_000;
const SAMPLE_MICROS = SAMPLE_MS * MICROS_PER_MS;

/**
 * A run that the caller advances, injects faults into and connects to. The `up` command and the web UI's sandbox are
 * built on it.
 */
export class InteractiveRun extends DrivenRun {
  readonly events: LiveEvents;
  private readonly recordingBytesMax: number;
  private readonly healthySettlingMs: number | undefined;
  private exceededLimit: RecordingLimit | null = null;
  private isFinished = false;

  /**
   * `scenario` comes from `openScenario` or from `recording`. A recorded run replays its steps and socket operations,
   * and can then be continued. Throws `ScenarioError` if the scenario cannot be set up.
   */
  constructor(scenario: ResolvedScenario, seed: number, options: InteractiveOptions = {}) {
    assert(scenario.workload.outside !== undefined, 'an interactive run needs an open scenario');
    const { sink = null, bugs = [], realServers, isTest = false } = options;
    super(
      new World({ ...scenario, durationMs: DURATION_MS_MAX }, seed, injectedBugs(bugs), sink, { realServers, isTest }),
    );
    this.healthySettlingMs = options.healthySettlingMs;
    this.recordingBytesMax = options.recordingBytesMax ?? RECORDING_BYTES_MAX;
    this.events = new LiveEvents(this.world);
    this.world.start();
  }

  /** The ID of the latest of `events`. */
  get lastEventId(): number {
    return this.events.lastId;
  }

  /** Returns the current state of the servers and faults. */
  state(): LiveState {
    return liveState(this.world);
  }

  /** Runs until everything at `untilMicros` has happened. An earlier time has no effect. */
  advance(untilMicros: number): void {
    assert(!this.isFinished, 'a finished run cannot continue');
    const { world } = this;
    while (this.nowMicros < untilMicros) {
      const sampleAt = this.nextSampleMicros;
      world.kernel.runUntil(micros(Math.min(Math.ceil(untilMicros), sampleAt)));
      if (this.nowMicros < sampleAt) return;
      world.sample();
      this.events.look();
      this.checkLimits();
    }
  }

  /**
   * Fast-forwards the run. The skipped time does not pass for external clients, so it does not count as their downtime.
   */
  skip(forMicros: number): void {
    const from = this.nowMicros;
    this.advance(from + forMicros);
    if (this.nowMicros > from)
      for (const client of this.world.applications.outside) client.skip([from, this.nowMicros]);
  }

  /**
   * Advances until the deployment is ready for a failover, or to `limitMs`, and returns whether it is ready. A real
   * deployment also needs time after its start before it can fail over. That is assumed to be at least `leastMs`.
   */
  warmUp(limitMs: number = WARM_UP_MS_MAX, leastMs: number = WARM_UP_MS): boolean {
    this.advance(Math.min(limitMs, leastMs) * MICROS_PER_MS);
    const limitMicros = Math.min(limitMs, WARM_UP_MS_MAX) * MICROS_PER_MS;
    while (!isHealthy(this.world) && this.nowMicros < limitMicros) this.advance(this.nextSampleMicros);
    return isHealthy(this.world);
  }

  /**
   * Injects a fault or an action in the next microsecond, and advances to it. `resolved` is null in the result if the
   * target matched nothing, or if the step waits for a command. Throws `ScenarioError` if the step is invalid.
   */
  inject(step: Step): StrikeReport {
    const { world } = this;
    const atMicros = this.nowMicros + 1;
    world.plan.add(entryOf(world, step, atMicros), 'inject');
    this.advance(atMicros);
    this.events.look();
    const report = world.plan.report(world.plan.length - 1);
    // A step that matched no target is reported to the caller, so it does not fail the run.
    if (isMissed(report)) world.plan.excuseLast();
    return report;
  }

  /**
   * Records the result of a client's attempt at a named unit of work. As with `--progress`, these results determine the
   * client's downtime. Throws `ScenarioError` for an unknown client or too many names.
   */
  progress(client: string, work: string, result: WorkResult[2]): void {
    this.client(client).reported([this.nowMicros, this.world.applications.secrets.redactor.text(work), result]);
    this.arrivalBytes += ARRIVAL_BYTES;
  }

  /** Returns what would happen if the client connected to this host and port now. */
  reach(client: string, { host, port }: { readonly host: string; readonly port: number }): Reach {
    const { machine, state } = this.client(client).running;
    const { network } = this.world;
    const address = isAddress(bytes(host)) ? bytes(host) : network.names.answer(bytes(host))?.addresses[0];
    if (address === undefined || state === 'dead') return 'refused';
    const stack = network.stackAt(machine.stack, address);
    if (stack === null || !stack.isUp || stack.isCutFrom(machine.stack)) return 'silent';
    return stack.listenerAt(address, port) === null ? 'refused' : 'open';
  }

  /**
   * Returns the run so far as a scenario that replays without external clients, or null if the recording has reached
   * its limit.
   */
  recording(): ExpandedScenario | null {
    const { scenario, applications } = this.world;
    const { outside, untrackedFromMs } = applications;
    if (untrackedFromMs !== null) return null;
    const recordings = outside.flatMap((client) => client.recording() ?? []);
    return { ...scenario, ...this.ending, workload: { ...scenario.workload, outside: recordings } };
  }

  /** Gives the recording up if it has become too large, as each sample does. Returns the limit that it exceeded, or null. */
  checkLimits(): RecordingLimit | null {
    if (this.exceededLimit !== null) return this.exceededLimit;
    const { plan, applications } = this.world;
    const bytes = applications.apps.reduce((sum, app) => sum + app.commands * COMMAND_BYTES, this.arrivalBytes);
    if (bytes > this.recordingBytesMax || applications.outside.some(({ arrived }) => arrived > ARRIVALS_MAX / 2))
      this.exceededLimit = 'bytes';
    else if (plan.length > PLAN_ENTRIES_MAX) this.exceededLimit = 'steps';
    else if (this.nowMicros >= DURATION_MS_MAX * MICROS_PER_MS) this.exceededLimit = 'time';
    if (this.exceededLimit !== null) applications.untrack();
    return this.exceededLimit;
  }

  /** Ends the faults, lets the deployment recover, and reads the data back. Nothing can be done with the run afterwards. */
  finish(): RunReport {
    return completed(this.finishInSteps());
  }

  /** Like `finish`, but yields after about every simulated second. */
  finishInSteps(): Generator<number, RunReport> {
    return finishInSteps(this.close(), {});
  }

  /**
   * Like `finish`, but returns only the verdicts, and ends the recovery phase as soon as they can no longer change. For
   * the report, run the `recording` that was taken before.
   */
  judge(): RunJudgement {
    const world = this.close();
    return judgementOf(world, completed(endInSteps(world, 'verdicts')));
  }

  /** When the state of the servers is next sampled. */
  get nextSampleMicros(): number {
    return (Math.floor(this.nowMicros / SAMPLE_MICROS) + 1) * SAMPLE_MICROS;
  }

  /**
   * The plan and durations that the run would have if it ended as soon as possible: at the first periodic state sample
   * after all pending client operations.
   */
  private get ending(): Pick<ExpandedScenario, 'plan' | 'durationMs' | 'settlingMs'> {
    const {
      plan,
      scenario: { workload, settlingMs },
      applications: { outside },
    } = this.world;
    const lastMicros = Math.max(this.nowMicros + 1, ...outside.map(({ nextMicros }) => nextMicros));
    const isCalm = plan.isOver() && this.nowMicros - plan.changedAt >= SETTLED_MICROS && workload.clients.length === 0;
    return {
      settlingMs: isCalm && isHealthy(this.world) ? (this.healthySettlingMs ?? settlingMs) : settlingMs,
      plan: plan.reports().map(({ entry }) => entry),
      durationMs: Math.ceil(lastMicros / SAMPLE_MICROS) * SAMPLE_MS,
    };
  }

  /** Advances to the beginning of the recovery phase. */
  private close(): World {
    const { world, ending } = this;
    Object.assign(world.scenario, ending);
    this.advance(ending.durationMs * MICROS_PER_MS);
    this.isFinished = true;
    this.events.close();
    return world;
  }
}
