/**
 * Generates the random faults of `sim.chaos`, using the chaos plan generator. Some begin earlier, at a command.
 *
 * Invariant: a fault and its delay depend only on the seed, the fault's sequence number and the arguments of
 * `sim.chaos`. Shrinking a failure can therefore omit faults without changing the others.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { CHAOS_ROWS } from '../../../../sim/fault/generate/chaosKinds.ts';
import { FAULT_ROWS } from '../../../../sim/fault/generate/faultRows.ts';
import {
  type ChaosRow,
  type PlanContext,
  planContextOf,
  randomDurationMs,
} from '../../../../sim/fault/generate/planContext.ts';
import { CURRENT_PRIMARY } from '../../../../sim/fault/roles.ts';
import { append } from '../../../../sim/applications/observedCommand.ts';
import { COMMAND_FAULTS } from '../../../../sim/fault/commandKind.ts';
import type { PlanEntry, Step, StrikeReport } from '../../../../sim/index.ts';
import { mapTargets } from '../../../../sim/run/live/steps.ts';
import { count as between, listOf } from '../../../../sim/base/schema/stored.ts';
import { FLAG, checkArgument, checkOptions, oneOfNames } from '../../../authoring/checkOptions.ts';
import { atCommandStep } from '../../session/faults.ts';
import { type Aim, CommandKinds, drawAim } from './aims.ts';
import { type EventLoop, PHASE } from '../../loop/eventLoop.ts';
import type { ChaosKind, ChaosOptions } from '../body/simulation.ts';

const KINDS_DEFAULT: readonly ChaosKind[] = ['kill', 'power', 'pause', 'partition', 'clog', 'reset'];
/**
 * The kinds of random fault that `sim.chaos` can inject. The generator's other kinds are excluded, because they change
 * the deployment permanently or are triggered by counting events from the start of the run.
 */
const ROWS = CHAOS_ROWS.filter(
  (row) => FAULT_ROWS.includes(row) || ['sentinelFailover', 'clusterFailover'].includes(row.name),
);
/** The maximum number of faults in one call. A run records 1,000 steps, and a fault can take several. */
const COUNT_MAX = 200;
const FIRST_MS = 100;
const MEAN_GAP_MS = 3000;
const DOWN_MS_MIN = 500;
/**
 * An aimed fault waits for its command during this share of the time before its own, but at most this long. It must
 * outlast the outages of other faults, in which no command comes. The first part shows which commands there are.
 */
const AIM_SHARE = 2 / 3;
const AIM_MS_MAX = 20_000;

export class Chaos {
  /** The indexes of the plan steps of each random fault so far, keyed by the fault's sequence number. */
  private readonly steps: Map<number, number[]> = new Map();
  private readonly commandKinds = new CommandKinds();
  private readonly loop: EventLoop;
  private readonly kept: readonly number[] | null;
  private generatedCount = 0;
  private hasBegun = false;

  /** `kept` lists the numbers of the faults to inject, or is null to inject all. */
  constructor(loop: EventLoop, kept: readonly number[] | null) {
    this.loop = loop;
    this.kept = kept;
  }

  /** The plan steps that have had an effect, for each random fault that has any. */
  get injected(): ReadonlyMap<number, readonly StrikeReport[]> {
    const reports = this.loop.run.world.plan.reports();
    const effective = (index: number): readonly StrikeReport[] =>
      reports[index] === undefined || reports[index].resolved === null ? [] : [reports[index]];
    const all = [...this.steps].map(([number, indexes]) => [number, indexes.flatMap(effective)] as const);
    return new Map(all.filter(([, steps]) => steps.length > 0));
  }

  /** Throws if the test body ended before its first random fault, since it then did not test what was intended. */
  checkBegun(): void {
    if (this.generatedCount > 0 && !this.hasBegun && this.injected.size === 0)
      throw new ScenarioError('sim.chaos: the body ended before the first fault; await the result of sim.chaos()');
  }

  /** Schedules the faults, and returns the time in milliseconds until all have ended. */
  schedule(count: number, options: ChaosOptions): number {
    const { world } = this.loop.run;
    const { streams } = world.kernel;
    const base = planContextOf(world.scenario, streams.named('chaos/damage'));
    const fitting = ROWS.filter((row) => row.fits(base));
    const kind = oneOfNames(
      said`fault or action`,
      fitting.map(({ name }) => name),
    );
    checkArgument('sim.chaos', 'count', count, between(1, COUNT_MAX));
    checkOptions('sim.chaos', options, { kinds: listOf(kind, Infinity, 1), killTasks: FLAG });
    const { kinds = KINDS_DEFAULT, killTasks = false } = options;
    const clients = world.applications.outside.map(({ name }) => name);
    // Skip the first machine, which runs the test body.
    const apps = clients.slice(1);
    const planContext: PlanContext = {
      ...base,
      clients,
      apps,
      killableApps: killTasks ? apps : [],
      firstMs: FIRST_MS,
      lastMs: count * MEAN_GAP_MS,
    };
    world.applications.traps.observers.add(this.commandKinds.observe);
    const rows = fitting.filter(({ name }) => kinds.some((wanted) => wanted === name));
    return Math.max(
      ...Array.from({ length: count }, () => this.scheduleFault(this.generatedCount++, rows, planContext)),
    );
  }

  private scheduleFault(number: number, rows: readonly ChaosRow[], planContext: PlanContext): number {
    const { streams } = this.loop.run.world.kernel;
    // The first values of streams whose names differ only in their last character are correlated.
    const random = streams.named(`chaos/${number}/fault`);
    const entries = random.pick(rows).draw(random, planContext);
    // Add a random offset. Faults at round times would always occur at the same point in a task's periodic timers.
    const shiftMicros = random.below(FIRST_MS * MICROS_PER_MS);
    const ends = entries.map((entry) => {
      const atMs = 'atMs' in entry.when ? entry.when.atMs : 0;
      const forMs = entry.forMs ?? (entry.do === 'kill' ? randomDurationMs(random, DOWN_MS_MIN) : 0);
      const schedule = (ms: number, call: () => void): void =>
        void this.loop.schedule(ms * MICROS_PER_MS + shiftMicros, call, PHASE.timers);
      const aim = drawAim(streams.named(`chaos/${number}/aim`), entry.do);
      const withinMs = Math.min(Math.floor(atMs * AIM_SHARE), AIM_MS_MAX);
      if (aim !== null) schedule(atMs - withinMs - 1, () => this.arm(number, aim, planContext, { withinMs, forMs }));
      schedule(atMs, () => this.inject(number, entry, forMs, aim !== null));
      return atMs + FIRST_MS + forMs;
    });
    return Math.max(...ends);
  }

  /** Lets the fault begin at a command, if one comes before the fault's own time. */
  private arm(number: number, aim: Aim, planContext: PlanContext, times: { withinMs: number; forMs: number }): void {
    const kind = this.commandKinds.choose(aim, planContext);
    if (kind === undefined || this.kept?.includes(number) === false) return;
    const length = COMMAND_FAULTS[aim.fault].lasts && { forMs: times.forMs };
    const step = atCommandStep(kind.pattern, aim.fault, { machine: kind.machine, ...length });
    this.add(number, { ...step, with: { ...step.with, withinMs: times.withinMs } });
    this.loop.run.world.plan.excuseLast();
  }

  private add(number: number, step: Step): StrikeReport {
    const { run } = this.loop;
    append(this.steps, number, run.world.plan.length);
    return run.inject(step);
  }

  private inject(number: number, entry: PlanEntry, forMs: number, isAimed: boolean): void {
    const { when: _when, mayMiss: _mayMiss, ...step } = entry;
    this.hasBegun = true;
    if (this.kept?.includes(number) === false || (isAimed && this.injected.has(number))) return;
    const report = this.add(
      number,
      mapTargets(step, (target) => (target === 'the primary' ? this.primaryFor(number) : target)),
    );
    if (report.resolved === null) return;
    if (['kill', 'power', 'newAddress'].includes(step.do))
      this.loop.schedule(forMs * MICROS_PER_MS + 1, () => this.restart(number, report.targets ?? []), PHASE.timers);
  }

  /** Returns the target that stands for the primary. Each group of servers is equally likely. */
  private primaryFor(number: number): string {
    const { groups, kernel } = this.loop.run.world;
    if (groups.all.length === 1) return CURRENT_PRIMARY;
    const { name, views } = kernel.streams.named(`chaos/${number}/group`).pick(groups.all);
    return views.find(({ isAlive, role }) => isAlive && role === 'primary')?.name ?? name;
  }

  /**
   * Restarts the servers that a fault left dead. Without a restart policy, a few faults would otherwise kill every
   * server. One that the test itself keeps down stays down.
   */
  private restart(number: number, targets: readonly string[]): void {
    const { run } = this.loop;
    for (const { name, machine, state, isStoppedByHand } of run.world.servers)
      if (
        state === 'dead' &&
        !isStoppedByHand &&
        machine.isUp &&
        (targets.includes(name) || targets.includes(machine.name))
      )
        this.add(number, { do: 'start', target: name });
  }
}
