/**
 * Drives the judge of the recovery for real clients, whose code cannot be called again. So it sees only the work that
 * continues by itself, and the errors that the next call would get too.
 */
import type { AppConnectionTraffic } from '../../../sim/applications/appConnection.ts';
import type { Passage } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';
import { EmptiedJudge } from '../sweep/emptiedJudge.ts';
import { writeOf } from '../sweep/laterWork.ts';
import { ListenerCounts } from '../sweep/listeners.ts';
import type { RoundClock } from '../sweep/outageSteps.ts';
import {
  type Background,
  type IdlePeriod,
  RecoveryJudge,
  type Started,
  backgroundOf,
  errorKindOf,
  lastingErrors,
  watchIdle,
} from '../sweep/recoveryJudge.ts';
import { backgroundText, unjudgedRecovery } from '../sweep/recoveryText.ts';
import { type Remark, notJudged, notTried } from '../sweep/remarks.ts';
import { type Round, isOutage } from '../sweep/round.ts';
import type { Trial } from '../sweep/sweepPlan.ts';
import { lengthText, someText } from '../sweep/sweepText.ts';
import { workIn } from '../sweep/usualWork.ts';
import { type CommandResult, Wire, liveConnections, remainingErrors, resultsOf } from '../sweep/wire.ts';
import { ErrorReply } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { OutageRow } from '../../../sim/model/results/testActions.ts';

/** A command is periodic if it succeeds in each of these periods after the first round. */
const PERIODS = 3;
const PERIOD: IdlePeriod = { ms: 250, resultsMax: Infinity };
const POLL_MS = 20;

/** What the first round has shown about the clients. */
export interface UsualClients extends Background {
  /** The kinds of error that remain even without a fault. */
  readonly errors: Set<string>;
  /** The patterns of the tested code's commands that have succeeded. */
  readonly patterns: ReadonlySet<string>;
  /** For how many clients each kind of command has worked. */
  readonly work: Map<string, number>;
  /** What the check cannot judge. */
  readonly unjudged: readonly Remark[];
  /** The writes that have followed the round. */
  readonly untried: readonly Remark[];
}

/** Only these faults take scripts and roles away. After the others, an error reply is the application's own matter. */
const changesServers = (trial: Round['aimed'] | Round['outage']): boolean =>
  trial !== null && (isOutage(trial) || trial.fault === 'primaryLost');

const unjudgedIn = (trials: readonly Trial[], hasBackground: boolean, hindrance: string | null): readonly Remark[] => {
  if (hasBackground) return hindrance === null ? [] : [notJudged(`the subscriptions, since ${hindrance}`)];
  const why = hindrance ?? 'nothing uses Redis in the background';
  return [
    trials.some(changesServers) ? notJudged(`the recovery beyond error replies, since ${why}`) : unjudgedRecovery(why),
  ];
};

/** What an empty server lacks besides data and scripts: the words of its error, and the commands that bring it back. */
const SET_UP = [
  { error: 'NOGROUP', remedy: /^xgroup create$/i, omission: 'create the group' },
  { error: 'Function not found', remedy: /^function (?:load|restore)$/i, omission: 'load the function' },
] as const;

const lackOf = ({ reply }: CommandResult): (typeof SET_UP)[number] | undefined =>
  SET_UP.find(({ error }) => reply instanceof ErrorReply && reply.text.includes(error));

const lastingText = (result: CommandResult): string => {
  const [{ pattern, code }, lack] = [result, lackOf(result)];
  if (lack) return `${pattern} got ${lack.error}, and the client did not ${lack.omission} before the round ended`;
  return code === 'NOSCRIPT'
    ? `${pattern} got ${code}, and the client did not load the script before the round ended`
    : `${pattern} got ${code}, and the client kept its connection to that replica until the round ended`;
};

/** Returns the patterns of the periodic work that runs already. It waits for all of them, or for one period. */
export const runningWork = async (world: World, clock: RoundClock, usual: Background): Promise<ReadonlySet<string>> => {
  const [wire, endMs] = [new Wire(world), clock.nowMs() + PERIOD.ms];
  const wanted = new Set(usual.periodic.flatMap(({ work }) => [...work.keys()]));
  const seen = (): ReadonlySet<string> => new Set(wire.results.map(({ pattern }) => pattern));
  try {
    while (!wanted.isSubsetOf(seen()) && clock.nowMs() < endMs) await clock.sleep(POLL_MS);
  } finally {
    wire.stop();
  }
  return seen();
};

export class RoundRecovery {
  readonly #round: Round;
  readonly #clock: RoundClock;
  readonly #timeoutMs: number;
  /** It continues after the round's end, until `stop`. */
  readonly #wire: Wire;
  readonly #atStart: ListenerCounts;
  /** The patterns of the periodic work that was running before the round. */
  readonly #running: ReadonlySet<string>;
  /** The connections that were open when the round ended. A test may close them before the check. */
  #kept: readonly AppConnectionTraffic[] = [];
  /** When the fault has begun. Any success since then counts, since a long job may have finished by now. */
  #faultMicros = 0;
  /** What has not returned in time. */
  readonly #missing = new Set<string>();
  /** When the background work was found to be back. Null if there is none, or it is not. */
  #returnedMicros: number | null = null;

  constructor(round: Round, clock: RoundClock, timeoutMs: number, running: ReadonlySet<string>) {
    this.#running = running;
    this.#round = round;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#wire = new Wire(round.world);
    this.#atStart = new ListenerCounts(round.world);
  }

  stop(): void {
    this.#wire.stop();
  }

  /** Watches the clients after the first round. Only `readers` of their subscribed connections are being read. */
  async learn(trials: readonly Trial[], isSuspended: boolean, readers: number): Promise<UsualClients> {
    const [{ world }, periods] = [this.#round, [] as Awaited<ReturnType<typeof watchIdle>>[]];
    const written = new Set<object>();
    const observe = (passage: Passage): void =>
      void (writeOf(world, passage) && written.add(passage.command ?? passage));
    world.applications.traps.observers.add(observe);
    while (periods.length < (isSuspended ? 0 : PERIODS)) periods.push(await watchIdle(this.#wire, this.#clock, PERIOD));
    world.applications.traps.observers.delete(observe);
    this.#kept = liveConnections(world);
    const { listeners: all, periodic } = backgroundOf(world, periods);
    // A client that is not being read cannot notice that its subscription is gone.
    const isUnread = this.#kept.filter(({ subscriptions }) => subscriptions.size > 0).length > readers;
    const listeners = all.filter(({ kind }) => kind !== 'subscription' || !isUnread);
    const unread = isUnread ? 'no thread of the test reads one of the subscriptions' : null;
    const hindrance = isSuspended ? 'the event loop cannot run while the round ends' : unread;
    const later = periods
      .flatMap(({ results }) => results)
      .filter(({ command, pattern }) => written.has(command) && !periodic.some(({ work }) => work.has(pattern)));
    const laterText = `${someText(later.map(({ pattern }) => pattern))} after the block (let the block wait for that)`;
    return {
      ...{
        listeners,
        periodic,
        errors: new Set(),
        patterns: new Set(this.#ownResults.flatMap(({ pattern, code }) => (code === null ? pattern : []))),
        work: new Map(),
        untried: later.length === 0 ? [] : [notTried(laterText)],
      },
      unjudged: unjudgedIn(trials, listeners.length + periodic.length > 0, hindrance),
    };
  }

  /** Call it when the outage has begun. */
  noteOutage(): void {
    this.#faultMicros = this.#wire.nowMicros;
  }

  /** Waits for the command of the round's fault, which background work may send later than in the first round. */
  awaitHit(): Promise<void> {
    return this.#until(() => !this.#round.isUnhit);
  }

  /** Waits for the listeners that the round began with, and resolves to whether they have returned. */
  awaitListeners(usual: Background): Promise<boolean> {
    return this.#awaitAll(usual, { listeners: this.#atStart, hasBegun: () => false });
  }

  /** Waits for the listeners and the periodic commands. Code that has raised an error may not have started them. */
  async awaitReturn(usual: Background, hasRaised: boolean): Promise<void> {
    const isReported = this.#missing.size > 0;
    const hasBegun = (pattern: string): boolean =>
      !hasRaised || this.#running.has(pattern) || this.#wire.results.some((one) => one.pattern === pattern);
    const listeners = hasRaised ? this.#atStart : this.#round.listeners;
    await this.#awaitAll(isReported ? { ...usual, listeners: [] } : usual, { listeners, hasBegun });
    if (usual.listeners.length + usual.periodic.length > 0) this.#returnedMicros = this.#wire.nowMicros;
    this.#kept = liveConnections(this.#round.world);
  }

  /** Notes what the first round has shown until its check, which is later than `learn`. */
  noteUsual({ errors, work }: UsualClients): void {
    for (const result of [...this.#lastingErrors(work), ...this.#lastingLacks]) errors.add(errorKindOf(result));
    for (const [kind, count] of workIn(this.#round.world, this.#wire.results)) work.set(kind, count);
  }

  /** Returns a sentence for each thing that has stayed broken. */
  brokenSentences({ errors, work }: UsualClients): readonly string[] {
    const { outage, aimed } = this.#round;
    const lasting = changesServers(outage ?? aimed) ? [...this.#lastingErrors(work)] : [];
    if (outage?.fault === 'emptied') lasting.push(...this.#lastingLacks);
    return [
      ...[...this.#missing].map((text) => `The fault was over for ${lengthText(this.#timeoutMs)}, and ${text}`),
      ...new Set(lasting.filter((result) => !errors.has(errorKindOf(result))).map(lastingText)),
    ];
  }

  /**
   * Says how soon after the outage the background work was back, or else each command of the first round has succeeded.
   * Call it only if nothing has stayed broken. It returns nothing if the wire shows neither.
   */
  workedAgain({ patterns }: UsualClients): Pick<OutageRow, 'hasRecovered' | 'workedAgainMs'> {
    const successes = this.#wire.results.filter(({ code, atMicros }) => code === null && atMicros >= this.#fromMicros);
    const times = [...patterns].map((wanted) => successes.find(({ pattern }) => pattern === wanted)?.atMicros);
    const isShown = times.length > 0 && !times.includes(undefined);
    const atMicros = this.#returnedMicros ?? (isShown ? Math.max(...(times as number[])) : null);
    const endedMs = this.#round.outageSteps?.endedMs ?? null;
    if (atMicros === null || endedMs === null) return {};
    return { hasRecovered: true, workedAgainMs: Math.max(0, Math.ceil(atMicros / MICROS_PER_MS - endedMs)) };
  }

  get #ownResults(): readonly CommandResult[] {
    return this.#round.own.flatMap((passage) => resultsOf(passage, 0));
  }

  /** The errors for a group or function that no client has brought back. A test's assertions may get them too. */
  get #lastingLacks(): readonly CommandResult[] {
    const own = new Set(this.#ownResults.map(({ pattern }) => pattern));
    const isCured = ({ atMicros }: CommandResult, remedy: RegExp): boolean =>
      this.#wire
        .since(atMicros)
        .some(({ command, code }) => code === null && remedy.test(command.argv.slice(0, 2).join(' ')));
    return remainingErrors(this.#wire.results).filter((result) => {
      const lack = lackOf(result);
      return lack !== undefined && own.has(result.pattern) && !isCured(result, lack.remedy);
    });
  }

  get #fromMicros(): number {
    return Math.max(this.#faultMicros, Math.ceil((this.#round.step?.atMs ?? 0) * MICROS_PER_MS) + 1);
  }

  #lastingErrors(usual: ReadonlyMap<string, number>): readonly CommandResult[] {
    const { world } = this.#round;
    const done = workIn(world, this.#wire.since(this.#fromMicros));
    const isMissed = (pattern: string): boolean => (done.get(pattern) ?? 0) < (usual.get(pattern) ?? 1);
    return lastingErrors(this.#wire, new Set([...this.#kept, ...liveConnections(world)]), isMissed);
  }

  async #awaitAll(usual: Background, started: Started): Promise<boolean> {
    const { world, outage } = this.#round;
    const judge = new (outage?.fault === 'emptied' ? EmptiedJudge : RecoveryJudge)(
      this.#wire,
      usual,
      started,
      this.#fromMicros,
    );
    const ofMachine = (machine: string): string => (world.applications.outside.length > 1 ? ` of '${machine}'` : '');
    await this.#until(() => judge.background().length === 0);
    const problems = judge.background();
    for (const problem of problems) this.#missing.add(backgroundText(problem, { ofMachine }));
    return problems.length === 0;
  }

  async #until(isMet: () => boolean): Promise<void> {
    const endMs = this.#clock.nowMs() + this.#timeoutMs;
    while (!isMet() && this.#clock.nowMs() < endMs) await this.#clock.sleep(POLL_MS);
  }
}
