/**
 * The sweep of the control API, for tests on real ports. The caller runs its test once for each round, and resets the
 * deployment in between, so the plan outlives a run.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_MINUTE } from '../../../../engine/core/units.ts';
import type { InteractiveRun } from '../../../../sim/index.ts';
import { type SchemaFields, list, needed, object } from '../../../../sim/base/schema/field.ts';
import { flag, text, whole } from '../../../../sim/base/schema/parameters.ts';
import type { CommandFault } from '../../../../sim/base/text/stepKindName.ts';
import { patternFormProblem } from '../../../../sim/world/client/commands/commandPattern.ts';
import { LiveError } from '../waits.ts';
import { type AcceptedFault, covers, narrowestAt } from './acceptance.ts';
import { refusalsIn } from './errorReplies.ts';
import { Round } from './round.ts';
import { type EveryFaultOptions, type PlannedFault, type SweepPlan, planSweep } from './sweepPlan.ts';
import {
  commandText,
  faultSentence,
  reactionSentence,
  repeatsSentence,
  sweptText,
  takenSentence,
} from './sweepText.ts';

/** The faults at a command that leave the sender's process alone, which is all that can be done to a real one. */
export const LIVE_FAULTS: readonly CommandFault[] = ['requestLost', 'replyLost', 'delayed', 'primaryLost'];
/** A delay takes real time here, so the default has no long one. */
const LENGTHS_MS: readonly number[] = [200, 3000];
const COUNT_MAX = 1_000_000;

const ACCEPTED_FAULT = object<AcceptedFault>(
  'AcceptedFault',
  'the faults at which the caller accepts a failure',
  {
    fault: needed(text('the fault', LIVE_FAULTS)),
    at: text('a pattern of its command, such as `SET order:*` (default: any command)'),
  },
  (entry, context) => {
    const problem = entry.at === undefined ? null : patternFormProblem(entry.at);
    if (problem !== null) context.reject('at', problem);
    return entry;
  },
);

export const ROUND_FIELDS: SchemaFields = {
  number: whole('', 'the fault to arm, counted from 1 (default: none, which begins a new sweep)', {
    min: 1,
    max: COUNT_MAX,
  }),
  kinds: list(
    'the faults of a new sweep (default: all that apply)',
    LIVE_FAULTS.length,
    text('a fault', LIVE_FAULTS),
    1,
  ),
  lengthsMs: list(
    'the lengths of its delays (default: 200 and 3000)',
    COUNT_MAX,
    whole('ms', 'a length', { min: 1, max: 60 * MS_PER_MINUTE }),
    1,
  ),
  repeats: whole('', 'at how many of the commands that are alike it tries them (default: 3)', {
    min: 1,
    max: COUNT_MAX,
  }),
  accept: list('the entries to which `coveredBy` of its faults refers', COUNT_MAX, ACCEPTED_FAULT),
  warmUp: flag('begin a round without a fault that keeps the current sweep, for a caller that has restarted'),
};

export interface RoundRequest extends Omit<EveryFaultOptions, 'accept'> {
  readonly number?: number;
  readonly accept?: readonly AcceptedFault[];
  readonly warmUp?: boolean;
}

/** The fault of a round, with the arguments of the step `atCommand` that has the same effect. */
export interface RoundFault {
  readonly kind: CommandFault;
  readonly pattern: string;
  readonly client: string;
  readonly nth: number;
  readonly forMs: number | null;
  readonly text: string;
  /** The indexes of the entries of `accept` that cover the fault. */
  readonly coveredBy: readonly number[];
  /** The narrowest `at` that covers it, and the one that has `*` for the IDs in its key. */
  readonly at: string;
  readonly atAnyId: string;
}

export interface RoundResult {
  /** The number of faults in the sweep, and a description of it. */
  readonly faults: number;
  readonly summary: string;
  /** What the client did after the fault, or ''. */
  readonly reaction: string;
  /** False if no replica replaced the lost primary, so that the round shows nothing. */
  readonly applies: boolean;
  /** Whether a command got an error reply that its client passes on. */
  readonly hasErrorReply: boolean;
}

/** The deployment, as far as a sweep needs it. */
export interface SweptDeployment {
  readonly run: InteractiveRun;
  act(change: () => void): void;
  skip(ms: number): Promise<void>;
}

export class LiveSweep {
  private readonly live: SweptDeployment;
  private options: RoundRequest = {};
  private clean: { readonly round: Round; readonly plan: SweepPlan } | null = null;
  private current: { readonly round: Round; readonly run: InteractiveRun } | null = null;

  constructor(live: SweptDeployment) {
    this.live = live;
  }

  /** Begins a round, and returns its fault. */
  begin({ number, warmUp = false, ...options }: RoundRequest): RoundFault | null {
    const { live } = this;
    const isFirst = number === undefined && !warmUp;
    if (!isFirst && Object.keys(options).length > 0)
      throw new ScenarioError(
        said`kinds, lengthsMs, repeats and accept belong to the first round, which has neither number nor warmUp`,
      );
    if (warmUp && number !== undefined) throw new ScenarioError(said`a round with warmUp has no number`);
    if (warmUp && this.clean === null)
      throw new LiveError(said`there is no sweep to keep; begin with a round without warmUp`);
    const fault = number === undefined ? null : this.clean?.plan.faults[number - 1];
    if (fault === undefined)
      throw new LiveError(said`the sweep has no fault ${number ?? 0}; begin with a round without a number`);
    if (isFirst) [this.options, this.clean] = [{ kinds: LIVE_FAULTS, lengthsMs: LENGTHS_MS, ...options }, null];
    this.current?.round.stop();
    live.act(() => (this.current = { round: new Round(live.run, fault), run: live.run }));
    return fault === null ? null : describe(fault, this.clean?.plan.faults ?? [], this.options.accept ?? []);
  }

  /** Ends the round, and resolves when the deployment and the clients have recovered. */
  async end(): Promise<RoundResult> {
    const { live, current } = this;
    this.current = null;
    if (current?.run !== live.run) throw new LiveError(said`no round of a sweep is running`);
    const { round, run } = current;
    const check = (): void => {
      if (run !== live.run) throw new LiveError(said`the deployment was reset or stopped`);
    };
    const skip = async (ms: number): Promise<void> => {
      check();
      await live.skip(Math.ceil(ms));
      check();
    };
    // Skipping no time brings the run up to the real clock, and rejects if the deployment has stopped.
    await round.finish({ sleep: (ms) => delay(ms).then(() => skip(0)), skip, act: (change) => live.act(change) });
    if (round.isUnhit)
      throw new LiveError(
        said`this round did not send the command ${round.aimed?.pattern ?? ''}, which the first round sent`,
      );
    const { plan, round: first } = (this.clean ??= { round, plan: this.plan(round) });
    return {
      faults: plan.faults.length,
      summary: [`${sweptText(plan.faults)}.`, repeatsSentence([plan], 'raising `repeats`'), takenSentence([plan])]
        .filter(Boolean)
        .join(' '),
      reaction: reactionSentence(round, first),
      applies: !round.isUnreplaced,
      hasErrorReply: round.own.some(({ reply }) => refusalsIn(reply).length > 0),
    };
  }

  private plan(round: Round): SweepPlan {
    const plan = planSweep(round, { ...this.options, accept: [] }, { mayPause: () => false, mayKill: () => false });
    if (plan.seen === 0)
      throw new LiveError(
        said`no command was sent, so no fault was tried; handshakes, PING and commands to sentinels do not count`,
      );
    if (plan.faults.length === 0)
      throw new LiveError(said`none of the kinds applies; primaryLost needs a write on a deployment that fails over`);
    return plan;
  }
}

const describe = (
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
    coveredBy: accept.flatMap((entry, index) => (covers(entry, planned) ? [index] : [])),
    at: narrowestAt([planned], all),
    atAnyId: narrowestAt([planned], []),
  };
};
