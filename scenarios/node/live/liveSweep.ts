/**
 * The sweep of the control API, for tests on real ports. The caller runs its test once for each round, and resets the
 * deployment in between, so the plan outlives a run.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { InteractiveRun } from '../../../sim/index.ts';
import type { CommandFault } from '../../../sim/base/text/stepKindName.ts';
import type { OutageRow } from '../../../sim/model/results/testActions.ts';
import { summaryOf } from '../errors/failureText.ts';
import { LiveError } from '../session/waits.ts';
import { type AcceptedFault, covers, narrowestAt, narrowestFault } from '../sweep/acceptance.ts';
import { refusalsIn } from '../sweep/errorReplies.ts';
import { faultDigest } from '../sweep/faultDigest.ts';
import { CallWatch } from './callWatch.ts';
import { type HangUp, HangWatch } from './hangWatch.ts';
import type { RoundClock } from '../sweep/outageSteps.ts';
import { outageLines } from '../sweep/outageTable.ts';
import { type Outage, type PlannedOutage } from '../sweep/outages.ts';
import { Round, isOutage } from '../sweep/round.ts';
import { LIVE_FAULTS, type RoundEndRequest, type RoundRequest } from './roundRequests.ts';
import { type PlannedFault, type SweepPlan, type Trial, planSweep } from '../sweep/sweepPlan.ts';
import {
  commandText,
  faultSentence,
  outageSentence,
  outageText,
  reactionSentence,
  sweptText,
  untriedRepeats,
  untriedTaken,
  unjudgedRefusals,
} from '../sweep/sweepText.ts';
import { RoundRecovery, type UsualClients, runningWork } from './roundRecovery.ts';
import { notTried, remarkLines, textsOf } from '../sweep/remarks.ts';
import { REAL_LENGTHS_MS, REAL_RECONNECT_MS_MAX, inRealTime, missedShard, realOutageName } from './realTimeFaults.ts';

/** Twice the default `socket_timeout` of redis-py 8. */
const TIMEOUT_MS = 10_000;
const ERROR_LENGTH_MAX = 40;
const UNCHECKED = 'emptied (needs the recovery check)';

/** The fault of a round, with the arguments of the step `atCommand` that has the same effect. */
export interface RoundFault extends Omit<RoundOutage, 'kind'> {
  readonly kind: CommandFault;
  readonly pattern: string;
  readonly client: string;
  readonly nth: number;
  /** The narrowest `at` that covers it, and the one that has `*` for the IDs in its key. */
  readonly at: string;
  readonly atAnyId: string;
  /** The `script` that tells it from the other scripts at `at`, or null if it needs none. */
  readonly script: string | null;
  /** The shortest length with which its kind is tried, or null. */
  readonly shortestMs: number | null;
}

export interface RoundOutage {
  readonly kind: Outage;
  readonly forMs: number | null;
  readonly text: string;
  /** The indexes of the entries of `accept` that cover the fault. */
  readonly coveredBy: readonly number[];
}

export interface RoundResult {
  /** The number of faults in the sweep, and a description of it. */
  readonly faults: number;
  readonly summary: string;
  /** How many of the faults are outages. They come last. */
  readonly outages: number;
  /** One for each fault, by its number. Unlike that number, it stays the same when other commands are added. */
  readonly digests: readonly string[];
  /** What the client did after the fault, or ''. */
  readonly reaction: string;
  /** False if the deployment has not done what the fault needs, so that the round shows nothing. */
  readonly applies: boolean;
  readonly whyNot: string | null;
  /** Whether the outage was left out because no client was connected. */
  readonly isUnfelt: boolean;
  /** Says that the outage may have missed the code, or is ''. */
  readonly remark: string;
  /** What the sweep and this round leave open. Each continues `Not tried:` or `Not judged:`. */
  readonly notTried: readonly string[];
  readonly notJudged: readonly string[];
  /** The line with which pytest's fixture repeats an outage. */
  readonly python: readonly string[];
  /** Whether a command got an error reply that its client passes on. */
  readonly hasErrorReply: boolean;
}

/** Each text of a failure is a sentence. */
export interface RoundVerdict {
  readonly hang: string | null;
  /** The first of the problems. */
  readonly unrecovered: string | null;
  /** Each thing that has stayed broken. */
  readonly problems: readonly string[];
  /** Says that the tested code took too long while the servers were away. */
  readonly slow: string | null;
  /** The outages that the sweep has checked so far, and the lines of their table. */
  readonly rows: readonly OutageRow[];
  readonly table: readonly string[];
}

/** The deployment, as far as a sweep needs it. */
export interface SweptDeployment {
  readonly run: InteractiveRun;
  act(change: () => void): void;
  skip(ms: number): Promise<void>;
}

/** What the first round has shown. */
interface CleanRound {
  readonly round: Round;
  readonly plan: SweepPlan;
  readonly trials: readonly Trial[];
  /** Null if neither the recovery check nor an outage needs it. */
  readonly background: UsualClients | null;
  readonly tookMs: number;
  /** What the callers have got, by the outage. */
  readonly rows: Map<Trial, OutageRow>;
}

interface CurrentRound {
  readonly round: Round;
  readonly clock: RoundClock;
  readonly wire: RoundRecovery;
  readonly hangs: HangWatch;
  readonly call: CallWatch;
  /** How the tested code has ended, or null while it runs. */
  ending: RoundEndRequest | null;
}

export class LiveSweep {
  private readonly live: SweptDeployment;
  private readonly hangUp: HangUp;
  private options: RoundRequest = {};
  private clean: CleanRound | null = null;
  private current: CurrentRound | null = null;

  constructor(live: SweptDeployment, hangUp: HangUp) {
    this.live = live;
    this.hangUp = hangUp;
  }

  /** Begins a round, and resolves to its fault when the tested code can begin. */
  async begin({ number, warmUp = false, ...options }: RoundRequest): Promise<RoundFault | RoundOutage | null> {
    const isFirst = number === undefined && !warmUp;
    if (!isFirst && Object.keys(options).length > 0)
      throw new ScenarioError(
        said`the options of a sweep belong to the first round, which has neither number nor warmUp`,
      );
    if (warmUp && number !== undefined) throw new ScenarioError(said`a round with warmUp has no number`);
    if (warmUp && this.clean === null)
      throw new LiveError(said`there is no sweep to keep; begin with a round without warmUp`);
    const fault = number === undefined ? null : this.clean?.trials[number - 1];
    if (fault === undefined)
      throw new LiveError(said`the sweep has no fault ${number ?? 0}; begin with a round without a number`);
    if (isFirst) [this.options, this.clean] = [{ kinds: LIVE_FAULTS, lengthsMs: REAL_LENGTHS_MS, ...options }, null];
    const [clock, usual] = [this.clockFor(fault), fault === null ? null : this.clean?.background];
    const running = usual?.periodic.length ? await runningWork(this.live.run.world, clock, usual) : new Set<string>();
    this.current?.call.release();
    this.abandon();
    this.live.act(() => (this.current = this.open(fault, clock, running)));
    const [{ current }, { accept = [], withinMs, timeoutMs = TIMEOUT_MS }] = [this, this.options];
    if (current !== null && fault !== null && isOutage(fault)) await this.beginOutage(current, fault);
    if (current === this.current)
      current?.call.start({
        withinMs: withinMs === 0 ? Infinity : withinMs,
        usualMs: this.clean?.tookMs ?? 0,
        timeoutMs,
      });
    if (fault === null) return null;
    return isOutage(fault)
      ? describeOutage(fault, accept)
      : describeFault(fault, this.clean?.plan.faults ?? [], accept);
  }

  /** Ends the round, and resolves when the deployment and the clients have recovered. */
  async end({
    readers = Infinity,
    error,
    hasRaised = error !== undefined,
  }: RoundEndRequest = {}): Promise<RoundResult> {
    const { current, options } = this;
    if (current === null || current.ending !== null) throw new LiveError(said`no round of a sweep is running`);
    current.ending = { hasRaised, ...(error !== undefined && { error }) };
    current.call.end();
    const { round, clock, wire } = current;
    if (this.hasBackgroundWork) await wire.awaitHit();
    await round.finish(clock);
    if (round.isUnhit)
      throw new LiveError(
        said`this round did not send the command ${round.aimed?.pattern ?? ''}, which the first round sent`,
      );
    const { plan, trials, background, round: first } = (this.clean ??= await this.learn(current, readers));
    const isJudged = background !== null && (round.aimed ?? round.outage) !== null && round.whyVoid === null;
    if (isJudged && (options.recovery === true || round.outage !== null)) await wire.awaitReturn(background, hasRaised);
    const remarks = [
      ...(plan.faults.length === 0 ? [] : untriedRepeats([plan], 'raising `repeats`')),
      ...untriedTaken([plan]),
      ...(plan.outages.some((one) => !this.isJudgeable(one)) ? [notTried(UNCHECKED)] : []),
      ...unjudgedRefusals(first),
      ...(background?.untried ?? []),
      ...(options.recovery === true ? (background?.unjudged ?? []) : []),
    ];
    const missed = [
      ...missedShard(round),
      ...(round.outage !== null && round.isTooEarly && round.whyVoid === null
        ? [notTried(`${round.outage.fault} for a connection that the block opens (use each client before the block)`)]
        : []),
    ];
    return {
      faults: trials.length,
      outages: trials.filter(isOutage).length,
      digests: trials.map(faultDigest),
      summary: [`${sweptText(trials)}.`, ...remarkLines(remarks)].join(' '),
      reaction: reactionSentence(round, first),
      applies: round.whyVoid === null,
      whyNot: round.isUnreplaced ? 'no replica replaced the lost primary' : round.whyVoid,
      isUnfelt: round.isUnfelt,
      remark: remarkLines(missed).join(' '),
      notTried: textsOf([...remarks, ...missed], 'Not tried'),
      notJudged: textsOf(remarks, 'Not judged'),
      python: round.outage === null ? [] : [`for fault in faultline.every_fault(kinds=['${round.outage.fault}']):`],
      hasErrorReply: round.own.some(({ reply }) => refusalsIn(reply).length > 0),
    };
  }

  /** Judges the round that has ended, including the commands that were sent since. */
  check(): RoundVerdict {
    const { current, clean } = this;
    if (!current?.ending || clean === null)
      throw new LiveError(said`no round of a sweep has ended since the last check`);
    this.abandon();
    const { round, wire, hangs, call } = current;
    const table = (): Pick<RoundVerdict, 'rows' | 'table'> => {
      const rows = clean.trials.flatMap((trial) => clean.rows.get(trial) ?? []);
      return { rows, table: outageLines(rows) };
    };
    if (round.whyVoid !== null) return { hang: null, unrecovered: null, problems: [], slow: null, ...table() };
    if (round === clean.round && clean.background !== null) wire.noteUsual(clean.background);
    const usual = this.options.recovery === true ? clean.background : null;
    const problems = usual === null ? [] : wire.brokenSentences(usual);
    if (round.outage !== null)
      clean.rows.set(round.outage, {
        ...rowOf(round.outage, current.ending, call.tookMs),
        ...(problems.length > 0 ? { hasRecovered: false } : usual && wire.workedAgain(usual)),
      });
    return { hang: hangs.sentence, unrecovered: problems[0] ?? null, problems, slow: call.sentence, ...table() };
  }

  /** Stops watching the current round. */
  abandon(): void {
    for (const part of ['round', 'wire', 'hangs', 'call'] as const) this.current?.[part].stop();
    this.current = null;
  }

  private get hasBackgroundWork(): boolean {
    const { listeners = [], periodic = [] } = this.clean?.background ?? {};
    return listeners.length + periodic.length > 0;
  }

  /** Without its data, the tested code may fail in any way, so only the recovery check can judge `emptied`. */
  private isJudgeable({ fault }: PlannedOutage): boolean {
    return fault !== 'emptied' || this.options.recovery === true;
  }

  private clockFor(fault: Trial | null): RoundClock {
    const { live } = this;
    const { run } = live;
    const check = (): void => {
      if (run !== live.run) throw new LiveError(said`the deployment was reset or stopped`);
    };
    const skip = async (ms: number): Promise<void> => {
      check();
      await live.skip(Math.ceil(ms));
      check();
    };
    // Skipping no time brings the run up to the real clock, and rejects if the deployment has stopped.
    const sleep = (ms: number): Promise<void> => delay(ms).then(() => skip(0));
    // A client at work could sleep through a restart that is skipped.
    const isFelt = (): boolean =>
      (fault?.fault === 'restarted' || fault?.fault === 'emptied') &&
      (this.hasBackgroundWork || (!fault.isBefore && !this.current?.ending));
    return {
      nowMs: () => performance.now(),
      sleep,
      skip: (ms) => (isFelt() ? sleep(ms) : skip(ms)),
      act: (change) => live.act(change),
      reconnectMsMax: { outage: REAL_RECONNECT_MS_MAX },
    };
  }

  private open(fault: Trial | null, clock: RoundClock, running: ReadonlySet<string>): CurrentRound {
    const [{ run }, { timeoutMs = TIMEOUT_MS }] = [this.live, this.options];
    const round = new Round(run, fault);
    const [wire, hangs] = [
      new RoundRecovery(round, clock, timeoutMs, running),
      new HangWatch(run.world, timeoutMs, this.hangUp),
    ];
    const call = new CallWatch(round, clock, (target) => this.repair(target));
    return { round, clock, wire, hangs, call, ending: null };
  }

  private repair(target: string): void {
    this.live.act(() => void this.live.run.inject({ do: 'repair', target }));
  }

  private async beginOutage({ round, clock, wire, hangs }: CurrentRound, outage: PlannedOutage): Promise<void> {
    const { fault, primary, isBefore } = outage;
    const background = this.clean?.background ?? null;
    await round.begin(clock);
    wire.noteOutage();
    if (round.whyVoid !== null) {
      // The tested code still runs, and would wait for a paused primary without end.
      if (round.world.process(primary)?.state === 'paused') this.repair(primary);
    } else if (isBefore && background !== null && !(await wire.awaitListeners(background)) && fault === 'silent') {
      // The tested code may wait for these listeners.
      hangs.closeSilent(primary);
      await wire.awaitListeners(background);
    }
    if (fault === 'silent' && this.current?.hangs === hangs) hangs.start(primary);
  }

  private async learn({ round, wire, call }: CurrentRound, readers: number): Promise<CleanRound> {
    const { recovery = false, suspended = false } = this.options;
    const plan = planSweep(round, { ...this.options, accept: [] }, { mayPause: () => false, mayKill: () => false });
    if (plan.seen === 0)
      throw new LiveError(
        said`no command was sent, so no fault was tried; handshakes, PING and commands to sentinels do not count`,
      );
    const outages = plan.outages.filter((one) => this.isJudgeable(one)).map(inRealTime);
    const trials = [...plan.faults, ...outages];
    if (trials.length === 0)
      throw new LiveError(
        said`none of the kinds applies; primaryLost needs a write on a deployment that fails over, demoted and silent need such a deployment, resharded needs a key in a cluster, full needs a write on a server that does not evict all keys, and emptied needs the recovery check`,
      );
    const background = recovery || outages.length > 0 ? await wire.learn(trials, suspended, readers) : null;
    return { round, plan, trials, background, tookMs: call.tookMs, rows: new Map() };
  }
}

const rowOf = (outage: PlannedOutage, { hasRaised, error }: RoundEndRequest, tookMs: number): OutageRow => ({
  fault: outage.fault,
  name: realOutageName(outage),
  got: hasRaised === true ? 'error' : 'result',
  ...(error !== undefined && { error: summaryOf({ message: error }, { redact: (text) => text }, ERROR_LENGTH_MAX) }),
  waitedMs: Math.round(tookMs),
});

const coveringIndexes = (accept: readonly AcceptedFault[], trial: Trial): readonly number[] =>
  accept.flatMap((entry, index) => (covers(entry, trial) ? [index] : []));

const describeOutage = (outage: PlannedOutage, accept: readonly AcceptedFault[]): RoundOutage => ({
  kind: outage.fault,
  forMs: outage.forMs ?? null,
  text: `${outageText(outage)}. ${outageSentence(outage)}`,
  coveredBy: coveringIndexes(accept, outage),
});

const describeFault = (
  planned: PlannedFault,
  all: readonly PlannedFault[],
  accept: readonly AcceptedFault[],
): RoundFault => {
  const { fault: kind, pattern, machine: client, nth, forMs = null } = planned;
  return {
    kind,
    pattern,
    client,
    nth,
    forMs,
    text: `${kind} at ${commandText(planned)}. ${faultSentence(planned)}`,
    coveredBy: coveringIndexes(accept, planned),
    at: narrowestAt([planned], all),
    atAnyId: narrowestAt([planned], []),
    script: narrowestFault([planned], all).script ?? null,
    shortestMs: forMs && Math.min(...all.flatMap((one) => (one.fault === kind ? (one.forMs ?? []) : []))),
  };
};
