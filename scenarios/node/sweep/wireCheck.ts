/**
 * The recovery check for real clients, whose code cannot be called again. One failed call proves nothing, so it judges
 * only the work that continues by itself, and the errors that the next call would get too.
 */
import { ErrorReply } from '../../../engine/index.ts';
import type { AppConnectionTraffic } from '../../../sim/applications/appConnection.ts';
import { type Passage, patternFor } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';
import type { RoundClock } from './outageSteps.ts';
import { type Round, isOutage } from './round.ts';
import type { Trial } from './sweepPlan.ts';
import { lengthText } from './sweepText.ts';
import {
  ListenerCounts,
  type Listeners,
  type Replies,
  isLive,
  lostListenersText,
  repliesIn,
  usualReplies,
} from './wire.ts';

/** A command is periodic if it succeeds in each of these windows after the first round. */
const WINDOWS = 3;
const WINDOW_MS = 250;
const POLL_MS = 20;

/** What the clients do by themselves without a fault. */
export interface Background {
  readonly listeners: readonly Listeners[];
  readonly periodic: Replies['served'];
  /** The error codes that remain even without a fault. */
  readonly errors: Set<string>;
  /** Says what the check cannot judge, or is ''. */
  readonly remark: string;
}

/** Only these faults take scripts and roles away. After the others, an error reply is the application's own matter. */
const changesServers = (trial: Round['aimed'] | Round['outage']): boolean =>
  trial !== null && (isOutage(trial) || trial.fault === 'primaryLost');

/** A replica refuses a transaction with EXECABORT. In a cluster, that stands for a redirection. */
const isReadOnly = ({ views, groups }: World, { server }: AppConnectionTraffic, code: string): boolean =>
  views.some(
    ({ name, role }) =>
      name === server &&
      role === 'replica' &&
      (code === 'READONLY' || (code === 'EXECABORT' && groups.of(name).topology.cluster === undefined)),
  );

const remarkOf = (trials: readonly Trial[], isJudged: boolean, unjudged: string | null): string => {
  if (isJudged) return unjudged === null ? '' : `Not checked: the subscriptions, since ${unjudged}.`;
  const why = unjudged ?? 'nothing uses Redis in the background';
  return trials.some(changesServers)
    ? `The recovery is judged by error replies alone, since ${why}.`
    : `Not checked: the recovery, since ${why}.`;
};

export class WireCheck {
  private readonly round: Round;
  private readonly clock: RoundClock;
  private readonly timeoutMs: number;
  /** These continue after the round's end, until `stop`. */
  private readonly passages: Passage[] = [];
  private readonly atStart: ListenerCounts;
  /** The connections that were open when the round ended. A test may close them before the check. */
  private kept: ReadonlySet<AppConnectionTraffic> = new Set();
  /** How many passages came before the outage. */
  private beforeOutage = 0;
  /** What has not returned in time. */
  private missing: string | null = null;

  constructor(round: Round, clock: RoundClock, timeoutMs: number) {
    this.round = round;
    this.clock = clock;
    this.timeoutMs = timeoutMs;
    this.atStart = new ListenerCounts(round.world);
    round.world.applications.traps.observers.add(this.observe);
  }

  stop(): void {
    this.round.world.applications.traps.observers.delete(this.observe);
  }

  /** Watches the clients after the first round. Only `readers` of their subscribed connections are being read. */
  async learn(trials: readonly Trial[], isSuspended: boolean, readers: number): Promise<Background> {
    const { round, clock, passages } = this;
    const windows: Replies[] = [];
    const count = isSuspended ? 0 : WINDOWS;
    while (windows.length < count && windows.at(-1)?.served.size !== 0) {
      const from = passages.length;
      await clock.sleep(WINDOW_MS);
      windows.push(repliesIn(passages.slice(from)));
    }
    const counts = new ListenerCounts(round.world);
    await clock.sleep(POLL_MS);
    counts.look();
    // A client that is not being read cannot notice that its subscription is gone.
    const isUnread = this.connections.filter(({ subscriptions }) => subscriptions.size > 0).length > readers;
    const listeners = counts.all.filter(({ kind }) => !isSuspended && (kind !== 'subscription' || !isUnread));
    const periodic = new Map([...usualReplies(windows).served].filter(([, patterns]) => patterns.size > 0));
    const unread = isUnread ? 'no thread of the test reads one of the subscriptions' : null;
    const unjudged = isSuspended ? 'the event loop cannot run while the round ends' : unread;
    this.kept = new Set(this.connections);
    return {
      listeners,
      periodic,
      errors: new Set(),
      remark: remarkOf(trials, listeners.length + periodic.size > 0, unjudged),
    };
  }

  /** Call it when the outage has begun. */
  noteOutage(): void {
    this.beforeOutage = this.passages.length;
  }

  /** Waits for the command of the round's fault, which background work may send later than in the first round. */
  awaitHit(): Promise<void> {
    return this.until(() => !this.round.isUnhit);
  }

  /** Waits for the listeners that the round began with, and resolves to whether they have returned. */
  awaitListeners({ listeners }: Background): Promise<boolean> {
    return this.awaitAll(listeners, this.atStart, new Map());
  }

  /** Waits for the listeners and the periodic commands. Code that has raised an error may not have started them. */
  async awaitReturn({ listeners, periodic }: Background, hasRaised: boolean): Promise<void> {
    if (this.missing === null)
      await this.awaitAll(listeners, hasRaised ? this.atStart : this.round.listeners, hasRaised ? new Map() : periodic);
    this.kept = new Set(this.connections);
  }

  /** Says what has stayed broken, or returns null. */
  brokenSentence({ errors }: Background): string | null {
    if (this.missing !== null) return `The fault was over for ${lengthText(this.timeoutMs)}, and ${this.missing}`;
    if (!changesServers(this.round.outage ?? this.round.aimed)) return null;
    return [...this.lastingErrors()].find(([code]) => !errors.has(code))?.[1] ?? null;
  }

  /** The error codes that the client has done nothing about, each with a sentence. */
  lastingErrors(): ReadonlyMap<string, string> {
    const { world } = this.round;
    const open = new Set([...this.kept, ...this.connections]);
    const found = new Map<string, readonly [code: string, sentence: string]>();
    for (const { machine, command, side, subjects, reply } of this.passages) {
      if (command === null) continue;
      const [pattern, { connection, hash, name }] = [patternFor(subjects[0]), command];
      const [like, script] = [`${machine} ${pattern}`, `${machine} script`];
      if (side === 'request' && (name === 'script' || (hash !== null && !name.startsWith('evalsha'))))
        found.delete(script);
      if (side === 'request') continue;
      const code = reply instanceof ErrorReply ? reply.code : null;
      const got = `${pattern} got ${code}`;
      if (code === null) for (const key of hash === null ? [like] : [like, script]) found.delete(key);
      else if (code === 'NOSCRIPT')
        found.set(script, [code, `${got}, and the client did not load the script before the round ended`]);
      else if (isReadOnly(world, connection, code) && open.has(connection))
        found.set(like, [code, `${got}, and the client kept its connection to that replica until the round ended`]);
    }
    return new Map(found.values());
  }

  private get connections(): readonly AppConnectionTraffic[] {
    const { world } = this.round;
    return world.applications.runs.flatMap(({ traffic }) =>
      traffic.openConnections().filter((one) => isLive(world, one)),
    );
  }

  private readonly observe = (passage: Passage): void => void this.passages.push(passage);

  /** Of the `usual` listeners, only as many must return as the round has `had`. */
  private async awaitAll(
    usual: readonly Listeners[],
    had: ListenerCounts,
    periodic: Replies['served'],
  ): Promise<boolean> {
    const { round, passages } = this;
    const wanted = usual.map((one) => ({ ...one, count: Math.min(one.count, had.countOf(one)) }));
    const back = new ListenerCounts(round.world);
    // Any success since the fault counts, since a long job may have finished by now.
    const from = Math.max(this.beforeOutage, passages.findLastIndex((one) => round.isHit(one)) + 1);
    const whose = (machine: string): string => (round.world.applications.outside.length > 1 ? ` of '${machine}'` : '');
    const missing = (): string | null => {
      back.look();
      const lost = wanted.find((one) => back.countOf(one) < one.count);
      if (lost !== undefined) return lostListenersText(lost, back.countOf(lost), whose(lost.machine));
      const { served } = repliesIn(passages.slice(from));
      for (const [machine, patterns] of periodic)
        if (![...patterns].some((one) => served.get(machine)?.has(one)))
          return `${[...patterns].toSorted()[0]}${whose(machine)} did not succeed again`;
      return null;
    };
    await this.until(() => missing() === null);
    const problem = missing();
    this.missing ??= problem;
    return problem === null;
  }

  private async until(isMet: () => boolean): Promise<void> {
    const endMs = this.clock.nowMs() + this.timeoutMs;
    while (!isMet() && this.clock.nowMs() < endMs) await this.clock.sleep(POLL_MS);
  }
}
