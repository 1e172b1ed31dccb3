/** One round of a service with a fault: the request, the end of the fault, and the recovery check. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { OutageRow, TestStep } from '../../../sim/model/results/testActions.ts';
import { missedShard } from '../live/realTimeFaults.ts';
import { WITHIN_MS, waitLimitMs } from '../sweep/awayCalls.ts';
import { primariesOf } from '../sweep/expiries.ts';
import { LaterCalls } from '../sweep/laterCalls.ts';
import { ListenerCounts } from '../sweep/listeners.ts';
import { OutageSteps } from '../sweep/outageSteps.ts';
import { isAway } from '../sweep/outages.ts';
import {
  breakagesOf,
  excusesOf,
  isUsable,
  optionalText,
  slownessText,
  unjudgedEmptied,
} from '../sweep/recoveryText.ts';
import { type Remark, notJudged } from '../sweep/remarks.ts';
import { Round, isOutage } from '../sweep/round.ts';
import type { Trial } from '../sweep/sweepPlan.ts';
import { lengthText, someText } from '../sweep/sweepText.ts';
import { Activity } from './activity.ts';
import type { UsualService } from './learnService.ts';
import type { RealClock } from './realClock.ts';
import type { ServiceAnswer } from './serviceCall.ts';
import { CALLER_MACHINE } from './serviceOptions.ts';
import { recoveryCheckOf } from './serviceRecovery.ts';
import { START_MS_MAX, awaitPort, prepareRound, setUpOnce } from './serviceStart.ts';
import type { Testbed } from './testbed.ts';
import { UNAWAITED_MS, type WriteFindings } from './usualRequest.ts';

/**
 * The ways in which a service can fail:
 *
 * - `exit`: its process has ended.
 * - `slow`: a request has taken too long.
 * - `unrecovered`: after the fault, its requests, its listeners or its periodic work have stayed broken.
 * - `error`: a request has failed although Redis is optional.
 * - `twice`: a write that adds was executed more often than without a fault.
 * - `unwritten`: a request has succeeded without a write that it usually makes.
 */
export type ServiceVerdict = 'exit' | 'slow' | 'unrecovered' | 'error' | 'twice' | 'unwritten';

export interface ServiceFailure {
  readonly verdict: ServiceVerdict;
  /** It has no measured numbers, so that it is the same in each sweep. */
  readonly message: string;
}

/** The time of a round's wait for the servers that is not skipped. It covers a restart. */
const FELT_MS = 6000;
/** `down` lasts at least this long, since a client may give up or crash only at its later attempts to connect. */
const DOWN_MS_MIN = 3000;
/** A write that a client has queued gets this long after the fault, since the client may be pausing between attempts. */
export const QUEUED_MS_MAX = 3000;
const LOADING_AFTER_MS = 500;
/** A failover takes long, and the service is restarted after it anyway. */
const FAILOVERS: ReadonlySet<string> = new Set(['primaryLost', 'demoted', 'silent', 'resharded']);
const LOST_WRITES = 'the write that primaryLost takes away, which only WAIT can protect';

export class ServiceRound {
  readonly failures: ServiceFailure[] = [];
  readonly remarks: Remark[] = [];
  readonly answers: ServiceAnswer[] = [];
  /** The writes of a worker that have not followed. Its job may be lost, or be taken again much later. */
  unfollowed: readonly string[] = [];
  /** Why the round shows nothing, or null. */
  whyVoid: string | null = null;
  /** Null if the service has ended before the fault. `activity` has the commands up to the recovery check. */
  seen: { readonly round: Round; activity: Activity } | null = null;
  /** The commands of the recovery check, and when it began. */
  later: { readonly activity: Activity; readonly fromMicros: number } | null = null;
  /** What the sweep has done, for the timeline. */
  readonly steps: TestStep[] = [];
  readonly #testbed: Testbed;
  readonly #usual: UsualService;
  readonly #trial: Trial;
  #workedAgain: Pick<OutageRow, 'hasRecovered' | 'workedAgainMs'> = {};
  #calls: LaterCalls | null = null;

  constructor(testbed: Testbed, usual: UsualService, trial: Trial) {
    this.#testbed = testbed;
    this.#usual = usual;
    this.#trial = trial;
  }

  /** The answer that shows most: the slowest of those that have failed, or else the slowest. */
  get answer(): ServiceAnswer | undefined {
    const isOk = ({ got }: ServiceAnswer): number => Number(got === 'result');
    return this.answers.toSorted((left, right) => isOk(left) - isOk(right) || right.tookMs - left.tookMs)[0];
  }

  /** What the caller has got, for the table of outages. */
  get cells(): Omit<OutageRow, 'fault' | 'name'> {
    const [{ answer }, { service }] = [this, this.#testbed];
    if (this.failures.some(({ verdict }) => verdict === 'exit'))
      return { got: 'crash', error: service?.ending ?? '', hasRecovered: false };
    const { got, status, tookMs } = answer as ServiceAnswer;
    return { got, ...(got === 'error' && { error: status }), waitedMs: Math.round(tookMs), ...this.#workedAgain };
  }

  /** Afterwards, the testbed's `data` is null if the service needs a restart. */
  async play(): Promise<void> {
    const [testbed, { fault }] = [this.#testbed, this.#trial];
    const [primaries, hasExited] = [primariesOf(testbed.world).join(), (): boolean => testbed.service?.ending !== null];
    try {
      if (!hasExited()) await testbed.during(FAILOVERS.has(fault) ? 0 : FELT_MS, (clock) => this.#play(clock));
    } finally {
      for (const watcher of [this.seen?.round, this.seen?.activity, this.later?.activity, this.#calls?.wire])
        watcher?.stop();
    }
    testbed.checkCommands();
    if (hasExited()) {
      await testbed.service?.ended;
      // Whatever else has gone wrong may only follow from it.
      this.failures.splice(0, Infinity, {
        verdict: 'exit',
        message: `The service ended with ${testbed.service?.ending}`,
      });
      this.whyVoid = null;
    }
    const isBroken = this.#workedAgain.hasRecovered !== true || this.answers.some(({ got }) => got === 'nothing');
    const hasChanged =
      fault === 'emptied' || fault === 'downAtStart' || primariesOf(testbed.world).join() !== primaries;
    if (isBroken || hasChanged || hasExited() || testbed.live.run.checkLimits() !== null) testbed.data = null;
  }

  async #play(clock: RealClock): Promise<void> {
    const [testbed, trial, { request }] = [this.#testbed, this.#trial, this.#usual];
    this.#note('The round begins: the data is restored');
    await prepareRound(testbed, clock);
    if (!(await this.#awaitListeners(clock)))
      return void (this.whyVoid = 'a listener of the service was missing before it');
    const round = new Round(testbed.live.run, trial);
    const seen = (this.seen = { round, activity: new Activity(testbed.world) });
    if (trial.fault === 'downAtStart') {
      await this.#startAway(clock, round);
      // What the start and the set-up have sent is not the request's.
      seen.activity.stop();
      seen.activity = new Activity(testbed.world);
    } else await round.begin(clock);
    if (round.whyVoid === null) await this.#request(clock);
    const isDone = (): boolean => !round.isUnhit && (request.isDone(seen.activity) || this.answer?.got !== 'result');
    await clock.until(isDone, round.isUnhit ? request.followingMs + QUEUED_MS_MAX : request.followingMs);
    await clock.sleep(UNAWAITED_MS / 2);
    await round.finish(clock);
    this.whyVoid = round.isUnhit ? 'the service did not send that command again' : round.whyVoid;
    if (this.whyVoid !== null) return;
    const nowMs = testbed.world.kernel.now / MICROS_PER_MS;
    const overMs = clock.nowMs() - (nowMs - (round.outageSteps?.endedMs ?? nowMs));
    this.remarks.push(...missedShard(round));
    await this.#judgeWrites(clock, round, seen.activity);
    seen.activity.stop();
    await this.#checkRecovery(clock, round, overMs);
  }

  /** A fault cannot take away a subscriber or consumer that is not there. */
  async #awaitListeners(clock: RealClock): Promise<boolean> {
    const [{ recovery, listeners }, present] = [this.#usual, new ListenerCounts(this.#testbed.world)];
    return clock.until(() => (present.look(), present.lost(recovery.listeners, listeners).length === 0), QUEUED_MS_MAX);
  }

  /** When a second request follows the first: to meet a client that has noticed the outage, or a server that loads. */
  get #secondAtMs(): number | null {
    const trial = this.#trial;
    if (!isOutage(trial) || trial.isBefore) return null;
    if (trial.fault === 'restarted') return (trial.forMs ?? 0) + LOADING_AFTER_MS;
    return trial.fault === 'down' ? DOWN_MS_MIN : trial.fault === 'frozen' ? 0 : null;
  }

  async #request(clock: RealClock): Promise<void> {
    const [testbed, trial, { tookMs }] = [this.#testbed, this.#trial, this.#usual.request];
    const [{ request, withinMs, isOptional }, fromMs, secondAtMs] = [testbed.options, clock.nowMs(), this.#secondAtMs];
    // The user's limit is for a Redis that is away. Under other faults, a caller may wait until they are over.
    const patientMs = Math.max(withinMs ?? 0, WITHIN_MS);
    const limitMs = isAway(trial) ? waitLimitMs(withinMs, tookMs) : patientMs + 2 * (tookMs + (trial.forMs ?? 0));
    const ask = async (): Promise<ServiceAnswer> => {
      const fromMicros = testbed.nowMicros;
      const answer = await testbed.call(request, clock, limitMs);
      this.#note(`The request: ${answer.status}`, fromMicros);
      this.answers.push(answer);
      return answer;
    };
    const first = await ask();
    if (secondAtMs !== null && first.got !== 'nothing' && (isAway(trial) || first.tookMs < secondAtMs)) {
      await clock.sleep(Math.max(0, fromMs + secondAtMs - clock.nowMs()));
      await ask();
    }
    const failed = this.answers.find(({ got }) => got === 'error');
    if (this.answers.some(({ got }) => got === 'nothing'))
      this.#fail(
        'slow',
        isAway(trial) ? slownessText(withinMs, null) : `A call waited more than ${lengthText(patientMs)}`,
      );
    if (failed !== undefined && isOptional) this.#fail('error', optionalText(new Error(failed.status), testbed));
  }

  /** Starts the service while the servers are down. If it ends then, it is started again, as by a supervisor. */
  async #startAway(clock: RealClock, round: Round): Promise<void> {
    const [testbed, { listens, tookMs }] = [this.#testbed, this.#usual.start];
    const hasEnded = (): boolean => testbed.service?.ending !== null;
    const awaitStart = (extraMs: number): Promise<boolean> =>
      listens ? awaitPort(testbed, clock, 2 * tookMs + extraMs) : clock.until(hasEnded, tookMs);
    await testbed.stopService();
    await round.begin(clock);
    this.#note('The service starts again');
    await testbed.startService();
    await awaitStart(0);
    await clock.until(hasEnded, DOWN_MS_MIN);
    await round.finish(clock);
    if (listens) await awaitStart(testbed.options.recoverMs);
    if (hasEnded()) {
      this.remarks.push(notJudged(`that the service ends with ${testbed.service?.ending} if it starts without Redis`));
      await testbed.startService();
      await awaitStart(START_MS_MAX);
    }
    testbed.isWatched = true;
    // The set-up may have left something in the memory of the earlier process. If it fails, so will the requests.
    await setUpOnce(testbed, clock);
  }

  async #judgeWrites(clock: RealClock, round: Round, activity: Activity): Promise<void> {
    const [{ options, live }, { request }, { fault }] = [this.#testbed, this.#usual, this.#trial];
    if (options.isOptional || fault === 'emptied') return;
    if (live.run.checkLimits() !== null)
      return void this.remarks.push(notJudged('the writes of a round with too many commands to record'));
    const lost = fault === 'primaryLost' ? (round.passages.find((one) => round.isHit(one))?.command ?? null) : null;
    const hasSucceeded = this.answers.some(({ got }) => got === 'result');
    const compare = (): WriteFindings => request.compare(activity, this.answers.length, lost);
    // A call that waits for a worker may have failed only because its job was lost.
    const isOwed = (): boolean => hasSucceeded || compare().isHandedOver;
    await clock.until(() => !isOwed() || compare().unfollowed.length === 0, QUEUED_MS_MAX);
    const { twice, unwritten, unfollowed } = compare();
    if (twice.length > 0) this.#fail('twice', `${someText(twice)} ran twice for one request`);
    if (lost !== null) this.remarks.push(notJudged(LOST_WRITES));
    if (hasSucceeded && unwritten.length > 0)
      this.#fail('unwritten', `The request succeeded without ${someText(unwritten)}`);
    else if (isOwed() && lost === null) this.unfollowed = unfollowed;
  }

  async #checkRecovery(clock: RealClock, round: Round, overMs: number): Promise<void> {
    const [testbed, trial, { request, recovery: usual }] = [this.#testbed, this.#trial, this.#usual];
    if (!isUsable(usual)) return;
    const calls = (this.#calls = new LaterCalls(new OutageSteps(testbed.live.run, clock, round.outageSteps)));
    this.later = { activity: new Activity(testbed.world), fromMicros: testbed.nowMicros };
    this.#note('The recovery check begins');
    const follow = (activity: Activity, hasSucceeded: boolean): Promise<boolean> =>
      clock.until(() => !hasSucceeded || request.isDone(activity), request.followingMs);
    const check = recoveryCheckOf(testbed, clock, calls, request.tookMs, follow);
    const recovery = await check.check(
      usual,
      { listeners: this.#usual.listeners, hasBegun: () => true },
      trial.fault === 'emptied',
    );
    const wording = { redact: testbed.redact, ofMachine: () => '', unsettled: 'got no answer' };
    const period = `The fault was over for ${lengthText(testbed.options.recoverMs)}`;
    const breakages = breakagesOf(recovery, wording);
    for (const { text } of breakages) this.#fail('unrecovered', `${period}, and ${text}`);
    this.remarks.push(...excusesOf(recovery, wording));
    const { workedAtMs, isPrompt, first } = recovery;
    const wasOver = isOutage(trial) && (trial.isBefore || trial.fault === 'downAtStart');
    const isFirst = isPrompt && !(wasOver && this.answer?.got !== 'result');
    if (breakages.length > 0) this.#workedAgain = { hasRecovered: false };
    else if (workedAtMs !== null)
      this.#workedAgain = { hasRecovered: true, ...(!isFirst && { workedAgainMs: Math.round(workedAtMs - overMs) }) };
    else if (trial.fault === 'emptied') this.remarks.push(unjudgedEmptied(first.get(0)?.problem ?? null, wording));
  }

  #note(text: string, from: number = this.#testbed.nowMicros): void {
    this.steps.push({ machine: CALLER_MACHINE, from, to: this.#testbed.nowMicros, text });
  }

  #fail(verdict: ServiceVerdict, message: string): void {
    this.failures.push({ verdict, message: this.#testbed.redact(message) });
  }
}
