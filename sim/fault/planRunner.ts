/**
 * Executes the steps of a plan: at their time, when a node enters a state, at the nth matching instrumentation event,
 * or at a command. Records each step's outcome, and ends faults after their duration or when the recovery phase begins.
 */
import { type Micros, type Note, micros } from '../../engine/index.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import { type Wording, phrase, phraseOf, renderMessage } from '../base/text/phrase.ts';
import type { StrikeReport } from '../model/report.ts';
import type { PlanEntry, PlanTime } from '../model/scenario.ts';
import { KIND } from '../base/time/kinds.ts';
import { ClosureEvent } from '../base/time/simEvent.ts';
import { checkEntry } from './checkEntry.ts';
import { causePhrase } from '../base/text/causeWords.ts';
import { Problems } from '../base/schema/problems.ts';
import { matchesEventPattern } from './eventPatterns.ts';
import type { Disruption } from '../verify/causes/disruptionLog.ts';
import type { ExecutedStep, OutcomeReporter } from './injection.ts';
import { HEAL, type KindRow, REPAIR } from './kinds.ts';
import { nodesInState } from './nodeStates.ts';
import { resolveProcesses } from './target.ts';
import { AT_COMMAND, callAfter } from './commandKind.ts';
import type { CaughtCommand, FaultDependencies } from './faultDependencies.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { plainReply } from '../world/client/plainReply.ts';

type StateTime = Extract<PlanTime, { readonly waitsFor: unknown }>;

/** Returns when a step is due, if servers have loaded or synced a declared dataset for `syncingMs`. */
export const dueMsOf = (when: Extract<PlanTime, { readonly atMs: number }>, syncingMs: number): number =>
  when.atMs + ('afterSyncs' in when && when.afterSyncs ? syncingMs : 0);

/** A plan step with its execution state and outcome. */
class PlanStep {
  entry: PlanEntry;
  readonly ordinal: number;
  readonly row: KindRow;
  /** The number of matching events that the step still waits for. 0 if it has no event pattern. */
  awaited: number;
  atMicros: Micros | null = null;
  doneMicros: Micros | null = null;
  endedMicros: Micros | null = null;
  resolved: string | null = null;
  hit: Pick<ExecutedStep, 'targets' | 'sides'> | null = null;
  outcome: Wording = phrase('strike.neverCame');
  isRefused = false;
  reply: StrikeReport['reply'];
  undo: (() => void) | null = null;
  isActive: (() => boolean) | null = null;
  /** Ends the wait for a command. Null unless the step is waiting for one. */
  disarm: (() => void) | null = null;
  outlastsPlan = false;
  disruption: Disruption | null = null;
  /** The scheduled event that executes the step, or null until its time is known. */
  scheduledEvent: ClosureEvent | null = null;

  constructor(entry: PlanEntry, ordinal: number, row: KindRow) {
    this.entry = entry;
    this.ordinal = ordinal;
    this.row = row;
    this.awaited = 'after' in entry.when ? (entry.when.nth ?? 1) : 0;
  }
}

export class PlanRunner {
  private readonly deps: FaultDependencies;
  private readonly steps: PlanStep[];
  private waiting: PlanStep[];
  /** The plan steps that are due but still wait for a node to enter a state, such as `saving`. */
  private readonly awaitedStates: Map<PlanStep, StateTime> = new Map();

  /** Validates and schedules the plan. Throws a `ScenarioError` that lists every problem. */
  constructor(deps: FaultDependencies, plan: readonly PlanEntry[]) {
    this.deps = deps;
    const problems = new Problems();
    const rows = plan.map((entry, ordinal) => this.check(entry, `plan[${ordinal}]`, problems));
    problems.throwAll();
    this.steps = plan.map((entry, ordinal) => new PlanStep(entry, ordinal, rows[ordinal] as KindRow));
    this.waiting = this.steps.filter((step) => step.awaited > 0);
    for (const step of this.steps) this.scheduleIfTimed(step);
  }

  /**
   * Appends a step whose time is in the future. The effect is the same as if the step had been the last in the plan
   * from the start. Throws `ScenarioError` if the step is invalid.
   */
  add(entry: PlanEntry, path: string): void {
    const problems = new Problems();
    const row = this.check(entry, path, problems);
    problems.throwAll();
    const step = new PlanStep(entry, this.steps.length, row as KindRow);
    this.steps.push(step);
    this.scheduleIfTimed(step);
  }

  /** Returns the processes that currently match a name or role. Throws `PlanError` for an unknown target. */
  resolve(target: string): readonly SimProcess[] {
    return resolveProcesses(this.deps, target);
  }

  /** Sets `mayMiss` on the last step, so that its failure to find a target does not fail the run. */
  excuseLast(): void {
    const step = this.steps.at(-1);
    if (step !== undefined) step.entry = { ...step.entry, mayMiss: true };
  }

  /** Ends the wait of a step `atCommand` now, and rewrites the step so that a replay does the same. */
  withdraw(ordinal: number): void {
    const step = this.steps[ordinal] as PlanStep;
    step.entry = { ...step.entry, mayMiss: true, with: { ...step.entry.with, untilMicros: this.deps.kernel.now } };
    this.disarm(step);
  }

  get length(): number {
    return this.steps.length;
  }

  /** Cancels the steps that have not been executed yet. */
  cancel(): void {
    this.awaitedStates.clear();
    for (const step of this.steps) this.disarm(step);
    for (const { scheduledEvent } of this.steps) if (scheduledEvent !== null) this.deps.kernel.cancel(scheduledEvent);
  }

  /** Validates a step against this simulation, whether or not it is in the plan. */
  check(entry: PlanEntry, path: string, problems: Problems): KindRow | null {
    return checkEntry(this.deps, entry, path, problems);
  }

  /** Handles an instrumentation event from a process, and schedules the steps that it triggers. */
  note(process: SimProcess, note: Note): void {
    if (this.waiting.length === 0) return;
    for (const step of this.waiting) {
      const { when } = step.entry;
      if (!('after' in when) || !matchesEventPattern(when.after, process.name, note)) continue;
      step.awaited--;
      if (step.awaited === 0) {
        this.schedule(step, micros(this.deps.kernel.now + Math.floor((when.delayMs ?? 0) * MICROS_PER_MS)));
      }
    }
    this.waiting = this.waiting.filter((step) => step.awaited > 0);
  }

  /** Begins the recovery phase by ending all faults. Damage that needs manual recovery remains. */
  settle(): void {
    this.waiting = [];
    this.awaitedStates.clear();
    for (const step of this.steps)
      if ('waitsFor' in step.entry.when && step.atMicros === null && step.scheduledEvent !== null) {
        this.deps.kernel.cancel(step.scheduledEvent);
        step.scheduledEvent = null;
      }
    for (const step of this.steps) this.disarm(step);
    for (const step of this.steps) if (step.row.isFault && !step.outlastsPlan) this.end(step);
  }

  /**
   * Whether the plan is finished: every step has run or can no longer run, every fault has ended, and every action is
   * complete.
   */
  isOver(): boolean {
    return this.steps.every(
      ({ atMicros, scheduledEvent, undo, row, disruption }) =>
        (atMicros !== null || (scheduledEvent === null && this.waiting.length + this.awaitedStates.size === 0)) &&
        undo === null &&
        (row.isFault || disruption?.reach.stands?.() !== true),
    );
  }

  /** For each step, whether it is a fault that still has an effect. */
  active(): readonly boolean[] {
    return this.steps.map(
      ({ row, undo, disruption, isActive }) =>
        row.isFault && (isActive?.() ?? disruption?.reach.stands?.() ?? undo !== null),
    );
  }

  /** When a fault or an action last began or ended, in simulated microseconds. */
  get changedAt(): number {
    return Math.max(this.deps.disruptions.changes.lastAt, ...this.steps.map(({ atMicros }) => atMicros ?? 0));
  }

  reports(): StrikeReport[] {
    return this.steps.map((_, index) => this.report(index));
  }

  /** The step must exist. */
  report(index: number): StrikeReport {
    const step = this.steps[index] as PlanStep;
    return {
      entry: step.entry,
      atMs: step.atMicros === null ? null : step.atMicros / MICROS_PER_MS,
      resolved: step.resolved,
      ...step.hit,
      outcome: renderMessage(step.outcome),
      ...phraseOf(step.outcome),
      ...(step.doneMicros === null ? {} : { doneMs: step.doneMicros / MICROS_PER_MS }),
      ...(step.endedMicros === null ? {} : { endedMs: step.endedMicros / MICROS_PER_MS }),
      ...(step.reply === undefined ? {} : { reply: step.reply }),
      ...(step.isRefused ? { refused: true } : {}),
    };
  }

  private begin(step: PlanStep): void {
    if (step.row.name !== AT_COMMAND) return this.execute(step);
    const { kernel, commands } = this.deps;
    const { command = '', withinMs } = step.entry.with ?? {};
    step.outcome = phrase('strike.armed', { command: String(command) });
    step.disarm = commands.arm(step.entry, (caught) => {
      step.disarm = null;
      this.schedule(step, kernel.now, () => this.execute(step, caught));
    });
    if (typeof withinMs === 'number') callAfter(kernel, withinMs, () => this.disarm(step));
  }

  private disarm(step: PlanStep): void {
    if (step.disarm === null) return;
    step.disarm();
    step.disarm = null;
    step.scheduledEvent = null;
    step.outcome = phrase('strike.noCommand', { command: String(step.entry.with?.['command']) });
  }

  private execute(step: PlanStep, caught?: CaughtCommand): void {
    const { kernel } = this.deps;
    step.atMicros = kernel.now;
    const report: OutcomeReporter = (outcome, isRefused = false, reply) => {
      if (reply !== undefined && step.row.name === 'command')
        step.reply = plainReply(reply, String, (error) => ({ error }));
      step.outcome = outcome;
      step.isRefused = isRefused;
      if (!step.row.isFault) step.endedMicros = kernel.now;
      if (step.row.name === 'moveSlots') step.doneMicros = kernel.now;
    };
    const made = step.row.strike(this.deps, step.entry, report, caught);
    this.deps.pods.noticeNodes();
    step.resolved = made === null ? null : (made.resolved ?? made.targets.join(' '));
    const kind = step.row.isFault ? KIND.fault : KIND.action;
    const event = kernel.observe(
      kind,
      0,
      step.ordinal,
      made === null ? 0 : 1,
      kernel.tracing ? { do: step.entry.do, target: step.entry.target ?? null, resolved: step.resolved } : null,
    );
    if (made === null) {
      step.outcome = phrase('strike.noTarget');
      return;
    }
    step.hit = { targets: made.targets, ...(made.sides === undefined ? {} : { sides: made.sides }) };
    step.outcome = made.outcome;
    step.undo = made.undo ?? null;
    step.outlastsPlan = made.outlastsPlan === true;
    step.isActive = made.isActive ?? null;
    if (made.reach !== undefined) {
      step.disruption = this.deps.disruptions.add(
        event,
        kernel.now,
        causePhrase('struck', { what: step.entry.do, whom: step.resolved ?? '' }),
        made.reach,
        made.undo !== undefined,
      );
    }
    if (step.row.name === HEAL) for (const other of this.steps) if (other.row.isHealed) this.end(other);
    if (step.row.name === REPAIR) this.repair(step.entry.target);
    if (step.entry.forMs !== undefined && step.undo !== null) {
      const undoing = new ClosureEvent(KIND.plan, 0, step.ordinal, 1, () => this.end(step));
      kernel.schedule(undoing, micros(kernel.now + Math.floor(step.entry.forMs * MICROS_PER_MS)));
    } else made.scheduleEnd?.(() => this.end(step));
  }

  private repair(target: string | undefined): void {
    const { deps } = this;
    const processes = target === undefined ? [...deps.processes.values()] : resolveProcesses(deps, target);
    const names = new Set(processes.flatMap(({ name, machine }) => [name, machine.name]));
    const isRepaired = ({ row, hit }: PlanStep): boolean =>
      target === undefined || (!row.isHealed && (hit?.targets ?? []).some((name) => names.has(name)));
    for (const step of this.steps) if (step.row.isFault && isRepaired(step)) this.end(step);
    deps.restart(processes);
    deps.pods.noticeNodes();
  }

  private end(step: PlanStep): void {
    const { undo } = step;
    if (undo === null) return;
    step.undo = null;
    const { kernel } = this.deps;
    step.endedMicros = kernel.now;
    const event = kernel.observe(
      KIND.fault,
      0,
      step.ordinal,
      2,
      kernel.tracing ? { do: step.entry.do, ends: true } : null,
    );
    if (step.disruption !== null) this.deps.disruptions.end(step.disruption, event, kernel.now);
    undo();
    this.deps.pods.noticeNodes();
  }

  private scheduleIfTimed(step: PlanStep): void {
    const { when } = step.entry;
    if ('atMicros' in when) return this.schedule(step, micros(when.atMicros));
    if (!('atMs' in when)) return;
    const dueAt = (): Micros => micros(Math.floor(dueMsOf(when, this.deps.syncingMs()) * MICROS_PER_MS));
    const act = (): void => {
      if (dueAt() > this.deps.kernel.now) this.schedule(step, dueAt(), act);
      else if ('waitsFor' in when) this.awaitState(step, when);
      else this.begin(step);
    };
    this.schedule(step, dueAt(), act);
  }

  private awaitState(step: PlanStep, when: StateTime): void {
    step.scheduledEvent = null;
    this.awaitedStates.set(step, when);
    this.deps.kernel.afterEvent = (): void => this.checkStates();
  }

  private checkStates(): void {
    const { kernel } = this.deps;
    for (const [step, { waitsFor, delayMs = 0 }] of this.awaitedStates) {
      if (nodesInState(this.deps, waitsFor).length === 0) continue;
      this.awaitedStates.delete(step);
      this.schedule(step, micros(kernel.now + delayMs * MICROS_PER_MS));
    }
    if (this.awaitedStates.size === 0) kernel.afterEvent = null;
  }

  private schedule(step: PlanStep, at: Micros, act: () => void = () => this.begin(step)): void {
    step.scheduledEvent = new ClosureEvent(KIND.plan, 0, step.ordinal, 0, act);
    this.deps.kernel.schedulePlan(step.scheduledEvent, at, step.ordinal);
  }
}
