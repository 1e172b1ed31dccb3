/** Runs the rounds of a service without a fault, and plans its faults. */
import { said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Passage } from '../../../sim/applications/traps/passage.ts';
import { COMMAND_FAULTS } from '../../../sim/fault/commandKind.ts';
import { REAL_LENGTHS_MS, inRealTime, realOutageName } from '../live/realTimeFaults.ts';
import { LIVE_FAULTS } from '../live/roundRequests.ts';
import { LaterCalls } from '../sweep/laterCalls.ts';
import { ListenerCounts, type Listeners } from '../sweep/listeners.ts';
import { OutageSteps } from '../sweep/outageSteps.ts';
import { OUTAGE_NAMES } from '../sweep/outages.ts';
import type { UsualRecovery } from '../sweep/recoveryCheck.ts';
import { baselineRemarks } from '../sweep/recoveryText.ts';
import { type Remark, notJudged } from '../sweep/remarks.ts';
import { type AimedFault, Round, isOutage } from '../sweep/round.ts';
import { type PlannedFault, type SweepFault, type Trial, planSweep } from '../sweep/sweepPlan.ts';
import { lengthText, unjudgedRefusals, untriedKinds, untriedRepeats } from '../sweep/sweepText.ts';
import { Activity, type Exchange, errorKindsIn } from './activity.ts';
import type { RealClock } from './realClock.ts';
import { SERVICE_MACHINE } from './serviceOptions.ts';
import { recoveryCheckOf } from './serviceRecovery.ts';
import { unsentText, type UsualStart, prepareRound, startTestbed } from './serviceStart.ts';
import type { Testbed } from './testbed.ts';
import { FOLLOWING_MS, type PlainRound, UNAWAITED_MS, UsualRequest, isLate } from './usualRequest.ts';

/** A fault with a name that is the same in each sweep of the service. */
export interface NamedTrial {
  readonly name: string;
  readonly trial: Trial;
}

/** All that is known about a service before its first fault. */
export interface UsualService {
  readonly start: UsualStart;
  readonly request: UsualRequest;
  readonly recovery: UsualRecovery;
  /** The most listeners that it has had without a fault. */
  readonly listeners: ListenerCounts;
  /** The last round without a fault. */
  readonly round: Round;
  readonly trials: readonly NamedTrial[];
  readonly remarks: readonly Remark[];
}

const SERVICE_FAULTS: readonly SweepFault[] = [...LIVE_FAULTS, ...OUTAGE_NAMES];
const PLAIN_ROUNDS = 3;
const HELD_MS = 200;
const ANSWER_MS_MAX = 120_000;

type LearnedRound = PlainRound & { readonly round: Round };

const plainRound = async (
  testbed: Testbed,
  clock: RealClock,
  followingMs: number,
  delay: AimedFault | null = null,
): Promise<LearnedRound> => {
  await prepareRound(testbed, clock);
  const [round, activity] = [new Round(testbed.live.run, delay), new Activity(testbed.world)];
  const answer = await testbed.call(testbed.options.request, clock, ANSWER_MS_MAX);
  const answeredMicros = testbed.world.kernel.now;
  await clock.sleep(followingMs);
  round.stop();
  activity.stop();
  return { round, answer, answeredMicros, exchanges: activity.exchanges };
};

/** Resolves to the rounds, up to the first that fails. Only a service that is ever busy after its answer is awaited. */
const plainRounds = async (testbed: Testbed, clock: RealClock): Promise<readonly LearnedRound[]> => {
  const first = await plainRound(testbed, clock, FOLLOWING_MS);
  const isBusy = first.exchanges.some((one) => isLate(one, first) || one.passage.command?.isBlocking !== false);
  const rounds = [first];
  while (rounds.length < PLAIN_ROUNDS && rounds.every(({ answer }) => answer.got === 'result'))
    rounds.push(await plainRound(testbed, clock, isBusy ? FOLLOWING_MS : UNAWAITED_MS));
  return rounds;
};

/** Holds each doubtful write in a round of its own. It is the request's if the answer waits for its reply. */
const awaitedWrites = async (testbed: Testbed, clock: RealClock, usual: UsualRequest): Promise<readonly Exchange[]> => {
  const awaited: Exchange[] = [];
  for (const write of usual.doubtful) {
    if (testbed.data === null) break;
    const pattern = usual.patterns.ofPassage(write.passage);
    const nth = usual.own.filter(({ passage }) => usual.patterns.ofPassage(passage) === pattern).indexOf(write) + 1;
    // It must outlast the rest of the request, but not the client's timeout.
    const forMs = Math.ceil(HELD_MS + (2 * Math.max(0, usual.answeredMicros - write.atMicros)) / MICROS_PER_MS);
    const delay = { fault: 'delayed', pattern, nth, forMs, machine: SERVICE_MACHINE } as const;
    const { round, answeredMicros } = await plainRound(testbed, clock, forMs + UNAWAITED_MS, delay);
    // A fault that is still armed must not meet a later round.
    if (round.isUnhit) testbed.data = null;
    else if (answeredMicros >= ((round.step?.atMs ?? 0) + forMs) * MICROS_PER_MS) awaited.push(write);
  }
  return awaited;
};

const nameOf = (trial: Trial): string => {
  if (isOutage(trial)) return realOutageName(trial);
  const { fault, forMs, pattern, nth, command } = trial;
  const [{ sent }, length] = [command, fault === 'delayed' ? ` ${lengthText(forMs ?? 0)}` : ''];
  const subject = sent === null ? `a message of ${pattern}` : sent.name === 'exec' ? `EXEC of ${pattern}` : pattern;
  return `${fault}${length} at ${subject}${nth > 1 ? ` #${nth}` : ''}`;
};

const planTrials = (round: Round, usual: UsualRequest): Pick<UsualService, 'trials' | 'remarks'> => {
  const kept = new Set<object>(usual.own.map(({ passage }) => passage.command ?? passage));
  const own = round.passages.filter((passage) => kept.has(passage.command ?? passage));
  const isLosable = (request: Passage): boolean => round.isLosable(request);
  const plan = planSweep(
    { world: round.world, own, passages: own, isLosable, isHit: () => false },
    { kinds: SERVICE_FAULTS, lengthsMs: REAL_LENGTHS_MS },
    {
      ...{ mayPause: () => false, mayKill: () => false, isProgram: () => true },
      patternOf: (passage) => usual.patterns.ofPassage(passage),
    },
  );
  // The reply that has brought a job is found by its write. Before a poll is executed, one is as good as another.
  const aimed = (fault: PlannedFault): readonly PlannedFault[] => {
    const { command, pattern, nth } = fault;
    if (!usual.isPoll(command.whole, pattern)) return [fault];
    if (COMMAND_FAULTS[fault.fault].side === 'reply') return [{ ...fault, hasWritten: true }];
    return nth === 1 && command.sent?.isBlocking === false ? [fault] : [];
  };
  // The sweep itself starts the service again.
  const outages = plan.outages.map((outage) => ({ ...inRealTime(outage), programs: [] }));
  const named = [...plan.faults.flatMap(aimed), ...outages].map((trial) => ({ trial, name: nameOf(trial) }));
  const unlisted = { ...plan, untried: plan.untried.filter((kind) => kind !== 'resharded' && kind !== 'full') };
  return {
    trials: [...new Map(named.map((one) => [one.name, one])).values()],
    remarks: [
      ...untriedKinds([unlisted]),
      ...untriedRepeats([plan], null),
      ...usual.remarks,
      ...unjudgedRefusals({ own }),
    ],
  };
};

/** Learns what later calls do, and what the service sends while it is idle. */
const learnRecovery = async (
  testbed: Testbed,
  clock: RealClock,
  rounds: readonly PlainRound[],
): Promise<{ readonly recovery: UsualRecovery; readonly idle: readonly Exchange[] }> => {
  const calls = new LaterCalls(new OutageSteps(testbed.live.run, clock));
  const first = new UsualRequest(testbed.world, rounds, []);
  let idle = new Activity(testbed.world);
  const follow = async (): Promise<void> => {
    await clock.sleep(first.followingMs);
    idle.stop();
    idle = new Activity(testbed.world);
  };
  const recovery = await recoveryCheckOf(testbed, clock, calls, first.tookMs, follow).learn();
  calls.wire.stop();
  idle.stop();
  return { recovery, idle: idle.exchanges };
};

const countOf = (listeners: readonly Listeners[]): number => listeners.flatMap(({ names }) => names).length;

/** Starts the service, and learns from it. Rejects with `ConfigError` if it cannot be swept. */
export const learnService = async (
  testbed: Testbed,
  keepsFirstRequest = false,
  isFirst = true,
): Promise<UsualService> => {
  const start = await startTestbed(testbed, null, keepsFirstRequest);
  const learned = await testbed.during(Infinity, async (clock) => {
    const listeners = new ListenerCounts(testbed.world);
    const atFirst = listeners.all;
    const rounds = await plainRounds(testbed, clock);
    const last = rounds.at(-1) as LearnedRound;
    testbed.checkCommands();
    if (!keepsFirstRequest && (last.answer.got !== 'result' || !errorKindsIn(last.exchanges).isSubsetOf(start.errors)))
      return 'unrestorable';
    if (last.answer.got !== 'result')
      throw testbed.problem(
        said`the request worked, and then failed with ${last.answer.status} without a fault; if it works only once, reset its state with --set-up and --set-up-each-round`,
        last.answer,
      );
    const { recovery, idle } = await learnRecovery(testbed, clock, rounds);
    await clock.until(() => (listeners.look(), countOf(listeners.all) >= countOf(recovery.listeners)), FOLLOWING_MS);
    const hasLostListener = countOf(atFirst) > countOf(recovery.listeners);
    const awaited = await awaitedWrites(testbed, clock, new UsualRequest(testbed.world, rounds, idle));
    return { rounds, last, recovery, idle, awaited, listeners, hasLostListener };
  });
  if (learned === 'unrestorable') return learnService(testbed, true, isFirst);
  if (learned === null)
    throw testbed.problem(said`the service ended with ${testbed.service?.ending ?? ''} before the first fault`);
  const { rounds, last, recovery, idle, awaited, listeners, hasLostListener } = learned;
  // A stall of the machine can make a listener time out.
  if (hasLostListener && isFirst) return learnService(testbed, keepsFirstRequest, false);
  const request = new UsualRequest(testbed.world, rounds, idle, awaited);
  if (request.own.length === 0)
    throw testbed.problem(
      idle.length > 0
        ? unsentText(testbed)
        : said`the requests have no Redis command in common, so there is nothing to inject faults into; turn the service's own cache off, or reset its state with --set-up and --set-up-each-round`,
    );
  const { trials, remarks } = planTrials(last.round, request);
  const unjudged = baselineRemarks(recovery, { redact: testbed.redact, ofMachine: () => '' });
  const lost = hasLostListener ? [notJudged('a subscription or blocking consumer that ends even without a fault')] : [];
  return {
    start,
    request,
    recovery,
    listeners,
    round: last.round,
    trials,
    remarks: [...remarks, ...unjudged, ...lost],
  };
};
