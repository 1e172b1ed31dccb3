/**
 * One execution of the code that a sweep tests, without a fault or with one. It records the commands of that code, and
 * afterwards waits until the fault is over, the clients are back, and the later work is done.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { patternOf } from '../../../sim/world/client/commands/commandPattern.ts';
import { type Passage, matchesPassage } from '../../../sim/applications/traps/passage.ts';
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import { COMMAND_FAULTS, killsSender } from '../../../sim/fault/commandKind.ts';
import type { InteractiveRun, StrikeReport } from '../../../sim/index.ts';
import { isHealthy } from '../../../sim/run/live/liveState.ts';
import type { CommandFault } from '../../../sim/base/text/stepKindName.ts';
import type { World } from '../../../sim/run/world.ts';
import { atCommandStep } from '../session/faults.ts';
import { HEALTHY_MS_MAX, OutageError, OutageSteps, type RoundClock, SERVER_POLL_MS } from './outageSteps.ts';
import { FAILOVER_MS_MAX, type PlannedOutage, UNREPLACED, awaitReady, beginOutage, comesAfterBody } from './outages.ts';
import { ListenerCounts } from './listeners.ts';
import { type LaterWork, LaterWrites, NO_LATER_WORK, TRAILING_MS, shapeOf, writeOf } from './laterWork.ts';
import { connectionsTo, primaryOf } from './planOutages.ts';

/** One fault at one command, as `atCommand` takes it. */
export interface AimedFault {
  readonly pattern: string;
  readonly fault: CommandFault;
  readonly machine: string;
  readonly nth: number;
  readonly forMs?: number;
  /** Whether `nth` counts only the commands that change data. */
  readonly hasWritten?: boolean;
}

const POLL_MS = 10;
const RECONNECT_MS_MAX = 5000;
/** A client that has backed off during an outage takes longer. */
const OUTAGE_RECONNECT_MS_MAX = 10_000;

const UNFELT = 'no client was connected';

export const isOutage = (fault: AimedFault | PlannedOutage): fault is PlannedOutage => 'isBefore' in fault;

/** Returns the machine whose process the fault kills, or null. */
export const killedMachineOf = (fault: AimedFault | PlannedOutage): string | null =>
  !isOutage(fault) && killsSender(fault.fault) ? fault.machine : null;

/** The longest time that a round takes beyond its code, and beyond the length of its fault. */
export const recoveryMsMax = (fault: AimedFault | PlannedOutage): number =>
  2 * RECONNECT_MS_MAX +
  (isOutage(fault)
    ? FAILOVER_MS_MAX + 3 * HEALTHY_MS_MAX
    : fault.fault === 'primaryLost'
      ? FAILOVER_MS_MAX + HEALTHY_MS_MAX
      : 0);

/** Returns the passages that `atCommand` counts for this fault, in order. */
export const countedFor = (
  passages: readonly Passage[],
  { pattern, fault, machine }: Pick<AimedFault, 'pattern' | 'fault'> & { readonly machine?: string },
): readonly Passage[] => {
  const parsed = patternOf(pattern);
  return passages.filter(
    (passage) =>
      passage.side === COMMAND_FAULTS[fault].side &&
      passage.machine === (machine ?? passage.machine) &&
      matchesPassage(parsed, passage),
  );
};

interface Mark {
  readonly atMicros: number;
  readonly count: number;
}

export class Round {
  readonly aimed: AimedFault | null;
  readonly outage: PlannedOutage | null;
  readonly fromMicros: number;
  /** The steps of the outage, once it has begun. */
  outageSteps: OutageSteps | null = null;
  /** Whether the outage comes after the tested code, so that it reaches that connection. */
  isPostponed = false;
  /** When `finish` has resolved. */
  finishedMs: number | null = null;
  /** The most listeners that each machine has had during the round. */
  readonly listeners: ListenerCounts;
  /** All passages from the start of the round to the end of its recovery. */
  readonly passages: Passage[] = [];
  /** The requests that went to a primary which can be lost. */
  private readonly toPrimaries: Set<Passage> = new Set();
  private readonly run: InteractiveRun;
  private readonly stepIndex: number;
  /** The commands that may still await a reply. */
  private pending: SentCommand[] = [];
  private readonly later: LaterWork;
  /** When the tested code's time ended, and how many passages it had by then. */
  private end: Mark | null = null;
  /** The same for its later work. */
  private laterEnd: Mark | null = null;

  /** Resolves to a function that waits for the end of the outage. */
  private begun: Promise<(() => Promise<void>) | undefined> | null = null;
  private finished: Promise<void> | null = null;
  private outageProblem: string | null = null;
  /** Whether the latest passage may have added a listener. */
  private isListening = false;

  /** Begins to record, and arms a fault at a command. */
  constructor(run: InteractiveRun, fault: AimedFault | PlannedOutage | null, later: LaterWork = NO_LATER_WORK) {
    const { applications, plan } = run.world;
    const aimed = fault === null || isOutage(fault) ? null : fault;
    this.run = run;
    this.later = later;
    this.fromMicros = run.nowMicros;
    this.aimed = aimed;
    this.outage = fault !== null && isOutage(fault) ? fault : null;
    this.listeners = new ListenerCounts(run.world);
    this.stepIndex = plan.length;
    applications.traps.missingConnections.clear();
    applications.traps.observers.add(this.observe);
    // Arming takes a microsecond. So must the round without a fault, or its commands could come in another order.
    if (aimed === null) run.advance(run.nowMicros + 1);
    else {
      const { pattern, fault, machine, nth, forMs, hasWritten } = aimed;
      const step = atCommandStep(pattern, fault, { machine, nth, ...(forMs !== undefined && { forMs }) });
      run.inject(hasWritten === true ? { ...step, with: { ...step.with, hasWritten } } : step);
    }
  }

  get world(): World {
    return this.run.world;
  }

  /** Why the round shows nothing, or null: the deployment has not done what the fault needs. */
  get whyVoid(): string | null {
    if (this.aimed?.fault === 'full' && this.step?.refused === true) return 'CONFIG SET failed';
    return this.isUnreplaced ? UNREPLACED : this.outageProblem;
  }

  /** Whether that is because no client would have felt the outage. */
  get isUnfelt(): boolean {
    return this.outageProblem === UNFELT;
  }

  get isTooEarly(): boolean {
    return this.outageSteps?.isTooEarly === true;
  }

  /** The indexes of the fault's steps in the plan. */
  get stepIndexes(): readonly number[] {
    return this.outageSteps?.main ?? (this.aimed === null ? [] : [this.stepIndex]);
  }

  /** The step of the fault, or undefined in the round without one. */
  get step(): StrikeReport | undefined {
    return this.aimed === null ? undefined : this.run.world.plan.report(this.stepIndex);
  }

  /** Whether the fault has not begun, because its command has not come. */
  get isUnhit(): boolean {
    return this.step?.atMs === null;
  }

  /** Whether a primary was lost long ago, and no replica has taken its place. */
  get isUnreplaced(): boolean {
    if (this.aimed?.fault !== 'primaryLost') return false;
    const { atMs = null, endedMs } = this.step ?? {};
    return atMs !== null && endedMs === undefined && this.run.nowMicros / MICROS_PER_MS > atMs + FAILOVER_MS_MAX;
  }

  /**
   * The passages of the tested code: what was sent or answered in its time, and the later replies to what it sent. Those
   * of its later work count too, unless such commands also come without it.
   */
  get own(): readonly Passage[] {
    const upTo = (mark: Mark | null): readonly Passage[] => {
      const { atMicros = Infinity, count = Infinity } = mark ?? {};
      return this.passages.filter(
        ({ side, command }, index) => index < count || (side === 'reply' && (command?.sentAt ?? Infinity) <= atMicros),
      );
    };
    const { writes, background } = this.later;
    const [direct, all] = [new Set(upTo(this.end)), upTo(this.laterEnd)];
    const lastOf = new Map(all.map((passage) => [passage.command ?? passage, passage]));
    return all.filter((passage) => {
      const last = lastOf.get(passage.command ?? passage) as Passage;
      return direct.has(passage) || writes.has(writeOf(this.world, last) ?? '') || !background.has(shapeOf(last));
    });
  }

  /** Whether the request has written on a primary that a replica can replace. */
  isLosable(request: Passage): boolean {
    return this.toPrimaries.has(request) && this.run.world.applications.traps.mayHaveWritten(request);
  }

  /** Whether a fault has begun at the passage. */
  isHit(passage: Passage): boolean {
    return this.run.world.applications.traps.hits.has(passage);
  }

  /**
   * Takes the outage to the point at which the tested code begins. Check `whyVoid` afterwards. `postponing` says when
   * the outage is left to `catchUp` instead.
   */
  async begin(clock: RoundClock, postponing: 'never' | 'ifUnfelt' | 'always' = 'never'): Promise<void> {
    const { outage } = this;
    if (outage === null) return;
    const steps = (this.outageSteps = new OutageSteps(this.run, clock));
    const begin = async (): Promise<(() => Promise<void>) | undefined> => {
      await awaitReady(steps);
      const connections = connectionsTo(this.world, outage.primary);
      const [isUnfelt, opensMore] = [
        connections === 0 && outage.isBefore && !comesAfterBody(outage),
        connections < outage.connections,
      ];
      this.isPostponed = postponing === 'always' || (postponing === 'ifUnfelt' && isUnfelt && opensMore);
      if (this.isPostponed) return undefined;
      if (isUnfelt) throw new OutageError(UNFELT);
      // On a machine without a connection, `resetTwice` hits the first.
      steps.isTooEarly =
        opensMore && !comesAfterBody(outage) && (outage.isBefore || (outage.fault === 'resetTwice' && connections > 0));
      return beginOutage(steps, outage, () => this.awaitClients(clock));
    };
    await (this.begun = this.noteProblem(begin()));
  }

  /** Brings about the whole outage, if it `isPostponed`, and calls `during` once it has begun. Check `whyVoid` afterwards. */
  async catchUp(clock: RoundClock, during: () => Promise<void>): Promise<void> {
    const { outage, world } = this;
    if (outage === null || !this.isPostponed) return;
    const steps = (this.outageSteps = new OutageSteps(this.run, clock, this.outageSteps));
    const late = {
      ...outage,
      isBefore: outage.isBefore || !comesAfterBody(outage),
      primary: primaryOf(world, outage.primary),
    };
    const catchUp = async (): Promise<void> => {
      this.listeners.look();
      if (!comesAfterBody(outage) && connectionsTo(world, late.primary) === 0) throw new OutageError(UNFELT);
      await awaitReady(steps);
      const end = await beginOutage(steps, late, () => this.awaitClients(clock));
      await Promise.all([during(), end()]);
    };
    await this.noteProblem(catchUp());
  }

  /** Call it when the tested code has finished. It resolves when assertions can begin. */
  finish(clock: RoundClock): Promise<void> {
    return (this.finished ??= this.awaitRecovery(clock));
  }

  stop(): void {
    this.run.world.applications.traps.observers.delete(this.observe);
  }

  private noteProblem<Result>(step: Promise<Result>): Promise<Result | undefined> {
    return step.catch((error: unknown) => {
      if (!(error instanceof OutageError)) throw error;
      this.outageProblem = error.message;
      return undefined;
    });
  }

  private async awaitRecovery(clock: RoundClock): Promise<void> {
    const { sleep, skip } = clock;
    const { run, aimed } = this;
    await sleep(TRAILING_MS);
    const mark = (): Mark => ({ atMicros: run.nowMicros, count: this.passages.length });
    const writes = new LaterWrites(run.world, this.later);
    this.end = this.laterEnd = mark();
    // A fault that has begun must be over before the rest of the later work can be expected.
    if (this.outage === null && (aimed === null || this.isUnhit))
      await writes.wait(clock, () => aimed !== null && !this.isUnhit);
    this.laterEnd = mark();
    if (this.isUnhit) await this.awaitClients(clock);
    const isActive = (): boolean => run.world.plan.active()[this.stepIndex] === true && !this.isUnreplaced;
    if (aimed?.forMs !== undefined)
      while (isActive()) await skip(Math.max(1, (this.step?.atMs ?? 0) + aimed.forMs - run.nowMicros / MICROS_PER_MS));
    if (aimed?.fault === 'primaryLost' && !this.isUnhit) {
      while (isActive()) await skip(SERVER_POLL_MS);
      for (let ms = 0; ms < HEALTHY_MS_MAX && !isHealthy(run.world); ms += SERVER_POLL_MS) await skip(SERVER_POLL_MS);
    }
    if (this.begun !== null) await this.noteProblem(this.begun.then((end) => end?.()));
    await this.awaitClients(clock);
    if ((aimed ?? this.outage) !== null) await writes.wait(clock);
    writes.stop();
    this.listeners.look();
    this.finishedMs = run.nowMicros / MICROS_PER_MS;
    this.stop();
  }

  private readonly observe = (passage: Passage): void => {
    const { traps } = this.run.world.applications;
    this.passages.push(passage);
    const { command } = passage;
    if (this.isListening || command?.isBlocking === true) this.listeners.look();
    this.isListening = command?.name.endsWith('subscribe') === true;
    if (passage.side !== 'request' || passage.command === null) return;
    if (!passage.command.isBlocking) this.pending.push(passage.command);
    if (traps.failsOver && traps.applies('primaryLost', passage)) this.toPrimaries.add(passage);
  };

  /** Waits until, at two polls in a row, no broken connection lacks a successor and no earlier command a reply. */
  private async awaitClients({ sleep, reconnectMsMax = {} }: RoundClock): Promise<void> {
    const { run } = this;
    const isAlive = (machine: string): boolean => run.world.process(machine)?.state !== 'dead';
    const { missingConnections } = run.world.applications.traps;
    const { atCommand = RECONNECT_MS_MAX, outage = OUTAGE_RECONNECT_MS_MAX } = reconnectMsMax;
    const [limitMs, pollMs] = this.outage === null ? [atCommand, POLL_MS] : [outage, 5 * POLL_MS];
    for (let [ms, calm] = [0, 0]; ms < limitMs && calm < 2; ms += pollMs) {
      const polledAt = run.nowMicros;
      await sleep(pollMs);
      this.pending = this.pending.filter(({ isOver, by, turnAt }) => !isOver && isAlive(by) && turnAt < Infinity);
      const isBusy =
        this.pending.some(({ sentAt }) => sentAt <= polledAt) ||
        [...missingConnections].some(([machine, count]) => count > 0 && isAlive(machine));
      calm = isBusy ? 0 : calm + 1;
    }
  }
}
