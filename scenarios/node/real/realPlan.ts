/**
 * Executes the steps of a plan on real processes, at a wall-clock time or when a log shows the awaited event. Records
 * the outcome of each step, and which steps could not be executed.
 */
import { SENTINEL_EVENT, type StepNote } from '../../../engine/index.ts';
import { targetsIn } from '../../../sim/fault/targetsIn.ts';
import { EventOrder } from '../../../sim/verify/evidence/eventOrder.ts';
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import type { StrikeReport } from '../../../sim/model/report.ts';
import type { EventPattern, PlanEntry } from '../../../sim/model/scenario.ts';
import { type LoggedLine, eventOf } from './eventLog.ts';
import { type RealInjection, endsWithSettling, isHealed, inject } from './realFaults.ts';
import type { RealWorld } from './realWorld.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/** How long before a plan step the nodes are queried for their roles. */
const QUERY_LEAD_MS = 40;
/** The kind of event pattern that matches a step of a redis-cli operation. */
const STEP = 'note.step';

/** A step that could not be performed on real processes. */
export interface UndoneEntry {
  readonly entry: PlanEntry;
  readonly reason: string;
}

interface Step {
  readonly entry: PlanEntry;
  awaited: number;
  atMs: number | null;
  endedMs: number | null;
  resolved: string | null;
  /** The step's outcome, or null if it has none yet. */
  outcome: string | null;
  isRefused: boolean;
  notDone: string | null;
  undo: (() => void) | null;
}

export class RealPlan {
  private readonly world: RealWorld;
  private readonly steps: readonly Step[];
  private readonly timers: Set<NodeJS.Timeout> = new Set();
  /** The most recently queued injection. Steps are chained to it so that they run in time order. */
  private last: Promise<void> = Promise.resolve();
  private isSettled = false;
  /**
   * Checks that events occur in the order of the scenario's `expects.order`, ignoring those that real servers do not
   * show.
   */
  readonly order: EventOrder;
  /** The events in the scenario's `expects.order` that cannot be observed on real servers. */
  readonly unobservable: readonly EventPattern[];

  constructor(world: RealWorld) {
    this.world = world;
    const { order = [] } = world.scenario.expects;
    this.order = new EventOrder(order.filter(isObservable));
    this.unobservable = order.filter((pattern) => !isObservable(pattern));
    this.steps = world.scenario.plan.map((entry) => ({
      entry,
      awaited: 'after' in entry.when ? (entry.when.nth ?? 1) : 0,
      atMs: null,
      resolved: null,
      endedMs: null,
      outcome: null,
      isRefused: false,
      notDone: null,
      undo: null,
    }));
  }

  start(): void {
    for (const step of this.steps) {
      const { when } = step.entry;
      if ('waitsFor' in when) step.notDone = `the state '${when.waitsFor}' is not observed on real processes`;
      else if ('after' in when) {
        if (!isObservable(when.after)) step.notDone = `'${when.after.kind}' does not appear in server logs`;
      } else this.schedule(step, 'atMs' in when ? when.atMs : when.atMicros / MICROS_PER_MS);
    }
    this.world.heard = (line) => this.onLogLine(line);
    this.world.onToolStep = (tool, note) => this.onToolStep(tool, note);
  }

  /** Starts the final phase, in which the deployment recovers: cancels pending steps and ends all active faults. */
  settle(): void {
    this.isSettled = true;
    for (const timer of this.timers) clearTimeout(timer);
    for (const step of this.steps) if (endsWithSettling(step.entry)) this.end(step);
  }

  reports(): StrikeReport[] {
    return this.steps.map(({ entry, atMs, endedMs, resolved, outcome, isRefused, notDone }) => ({
      entry,
      atMs,
      resolved,
      ...targetsIn(resolved),
      ...(endedMs === null ? {} : { endedMs }),
      outcome: notDone === null ? (outcome ?? 'never triggered') : `skipped: ${notDone}`,
      ...(isRefused ? { refused: true } : {}),
    }));
  }

  skippedSteps(): UndoneEntry[] {
    return this.steps.flatMap(({ entry, notDone }) => (notDone === null ? [] : [{ entry, reason: notDone }]));
  }

  private onLogLine({ node, message }: LoggedLine): void {
    const event = eventOf(message);
    if (event !== null) this.onEvent(node, (after) => eventFor(after) === event);
  }

  /** Called when a redis-cli started by the plan reports one of its steps. */
  private onToolStep(tool: string, note: StepNote): void {
    const told: Readonly<Record<string, unknown>> = { ...note };
    this.onEvent(
      tool,
      ({ kind, fields }) =>
        kind === STEP && Object.entries(fields ?? {}).every(([name, value]) => String(told[name]) === value),
    );
  }

  private onEvent(node: string, isOfThem: (pattern: EventPattern) => boolean): void {
    const isMeant = (pattern: EventPattern): boolean =>
      isOfThem(pattern) && (pattern.node === undefined || pattern.node === node);
    this.order.happened(this.world.now() / MICROS_PER_MS, isMeant);
    for (const step of this.steps) {
      const { when } = step.entry;
      if (step.awaited === 0 || !('after' in when)) continue;
      const { after, delayMs } = when;
      if (!isMeant(after)) continue;
      step.awaited--;
      if (step.awaited === 0) this.schedule(step, this.world.now() / MICROS_PER_MS + (delayMs ?? 0));
    }
  }

  private schedule(step: Step, atMs: number): void {
    const now = this.world.now() / MICROS_PER_MS;
    this.timer(Math.max(0, atMs - QUERY_LEAD_MS - now), () => {
      this.last = this.last
        .then(() => this.prepareAndInject(step, atMs))
        .catch((error: unknown) => this.world.fail(error));
    });
  }

  private async prepareAndInject(step: Step, atMs: number): Promise<void> {
    await this.world.refreshNodeStates();
    const wait = atMs - this.world.now() / MICROS_PER_MS;
    if (wait > 0) {
      await new Promise<void>((resolve) => {
        setTimeout(resolve, wait);
      });
    }
    if (!this.isSettled) this.execute(step);
  }

  private execute(step: Step): void {
    step.atMs = this.world.now() / MICROS_PER_MS;
    const result = inject(this.world.faultDependencies(), step.entry, (outcome, isRefused = false) => {
      step.outcome = renderMessage(outcome);
      step.isRefused = isRefused;
    });
    if (result === 'nobody') step.outcome = 'not exercised: the target matched nothing';
    else if ('notDone' in result) step.notDone = result.notDone;
    else this.recordInjection(step, result);
  }

  private recordInjection(step: Step, { resolved, outcome, undo }: RealInjection): void {
    step.resolved = resolved;
    // The reply to an operator's command may already have set the outcome.
    step.outcome ??= outcome;
    step.undo = undo ?? null;
    if (step.entry.do === 'heal') for (const other of this.steps) if (isHealed(other.entry)) this.end(other);
    if (step.entry.forMs !== undefined && undo !== undefined) this.timer(step.entry.forMs, () => this.end(step));
  }

  private timer(delayMs: number, call: () => void): void {
    const timer = setTimeout(() => {
      this.timers.delete(timer);
      call();
    }, delayMs);
    this.timers.add(timer);
  }

  private end(step: Step): void {
    if (step.undo === null) return;
    step.endedMs = this.world.now() / MICROS_PER_MS;
    step.undo();
    step.undo = null;
  }
}

/** Returns whether events that match the pattern are observable in a real run. */
const isObservable = (pattern: EventPattern): boolean => pattern.kind === STEP || eventFor(pattern) !== null;

/**
 * Returns the server log event that corresponds to a scenario's event pattern, such as `+elected-leader` for
 * `note.leader`. Returns null if servers do not log that event.
 */
const eventFor = ({ kind, fields }: EventPattern): string | null => {
  switch (kind) {
    case 'failover':
      return SENTINEL_EVENT.failoverEnd;
    case 'note.leader':
      return SENTINEL_EVENT.electedLeader;
    case 'note.vote':
      return SENTINEL_EVENT.voteForLeader;
    case 'note.selected':
      return SENTINEL_EVENT.selectedReplica;
    case 'note.mark':
      return fields?.['name'] === 'failoverHandedOver' ? 'handed-over' : null;
    case 'note.sentinel':
      return fields?.['event'] ?? null;
    default:
      return null;
  }
};
