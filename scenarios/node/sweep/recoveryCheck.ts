/**
 * Calls the functions of a sweep again after the tested code. The run without a fault learns what later calls do, and a
 * run with a fault checks that they do the same.
 *
 * Invariant: a failure is excused only by an experiment, and each excuse is named.
 */
import type { Bytes } from '../../../engine/index.ts';
import { inexcusableIn, isAssertion } from '../errors/errorKinds.ts';
import { type ExpiringData, putBack, saveExpiring } from './expiringData.ts';
import { laterMsMax } from './laterWork.ts';
import type { OutageSteps } from './outageSteps.ts';
import {
  type Background,
  type BackgroundProblem,
  RecoveryJudge,
  type Started,
  type WireProblem,
  backgroundOf,
  errorKindOf,
  watchIdle,
} from './recoveryJudge.ts';
import { type UsualClient, callClients } from './usualWork.ts';
import { type CommandResult, type Wire, kindOfReply, remainingErrors } from './wire.ts';
import type { CallProblem, LaterCall, LaterCalls, RepeatedFunction } from './laterCalls.ts';
import { type Growth, growthIn, measureLasting } from './growth.ts';
import { EmptiedJudge } from './emptiedJudge.ts';

/** What later calls of one function do without a fault. */
interface UsualCall {
  /** If they fail even then, only the wire is judged. */
  readonly problem: CallProblem | null;
  readonly hasStray: boolean;
  readonly tookMs: number;
  readonly clients: readonly UsualClient[];
  /** The kinds of error that remain. */
  readonly errors: ReadonlySet<string>;
  /** The commands that each call sends, with the kinds of their replies. */
  readonly replies: ReadonlySet<string>;
}

export interface UsualRecovery extends Background {
  /** By the position of the function's call. */
  readonly calls: ReadonlyMap<number, UsualCall>;
  readonly expiring: ExpiringData;
  readonly growth: readonly Growth[];
}

/** How one attempt of a function has gone wrong. */
export interface FailedAttempt {
  readonly call: CallProblem | null;
  readonly wire: readonly WireProblem[];
}

/** A function of which no attempt has worked. */
export interface FailedCalls {
  readonly attempts: readonly FailedAttempt[];
  /** The number of clients that it usually uses. */
  readonly clients: number;
}

export interface Recovery {
  readonly calls: readonly FailedCalls[];
  readonly background: readonly BackgroundProblem[];
  /** The last attempts of the functions that have failed an assertion or skipped commands despite the usual replies. */
  readonly unjudged: readonly FailedAttempt[];
  /** The keys that had to be put back before something worked again. */
  readonly putBack: readonly Bytes[];
  /** The first attempt of each function that has settled, or else its first, by the position of its call. */
  readonly first: ReadonlyMap<number, LaterCall | undefined>;
  /** When the last of the functions has worked again. Null if one has not, or is not judged. */
  readonly workedAtMs: number | null;
  /** Whether each has worked at its first attempt. */
  readonly isPrompt: boolean;
  /** Whether the last attempt of each has succeeded, and has sent all its usual commands. */
  readonly isAsUsual: boolean;
}

/** The attempts of one function in a run with a fault. */
interface Attempts {
  readonly repeated: RepeatedFunction;
  readonly usual: UsualCall;
  readonly calls: LaterCall[];
  /** Each of the attempts, or null once one has worked. */
  failed: FailedAttempt[] | null;
  workedAtMs: number;
}

/** A lost reply can execute the function's commands twice, so what works only twice must not be expected again. */
const LEARNED_CALLS = 2;
const LEARNED_CALL_MS = 10_000;
const IDLE_RESULTS_MAX = 2000;

/** How long the check waits. On the real clock, it cannot afford the times of a simulation. */
export interface RecoveryTimes {
  /** The time between the starts of the attempts. */
  readonly gapsMs: readonly number[];
  /** An attempt may take this long even if its gap is shorter. */
  readonly callMsMin: number;
  /** A command is periodic if it succeeds in two periods of this length, with a pause between them. */
  readonly periodMs: number;
  readonly pauseMs: number;
}

/**
 * The attempts take two minutes, which outlasts a circuit breaker of one. The pause outlasts the outages, so that work
 * which ends by itself meanwhile is not expected back.
 */
const SIMULATED_TIMES: RecoveryTimes = {
  gapsMs: [1000, 4000, 10_000, 15_000, 30_000, 30_000, 30_000],
  callMsMin: 0,
  periodMs: 65_000,
  pauseMs: 120_000,
};
const POLL_MS = 50;

const repliesIn = (results: readonly CommandResult[]): ReadonlySet<string> =>
  new Set(results.map(({ pattern, reply }) => `${pattern}\n${kindOfReply(reply)}`));

const isOfAssertion = (problem: CallProblem | null): boolean =>
  problem?.kind === 'rejects' && isAssertion(inexcusableIn(problem.reason));

/**
 * Whether Redis has no part in the failure. The first call may have left the test's own counters wrong, and a function
 * may send a command only now and then. Neither changes what Redis replies.
 */
const hasUsualReplies = ({ usual, calls }: Attempts, { call, wire }: FailedAttempt): boolean => {
  const skipped = wire.flatMap((one) => (one.problem === 'skipped' ? one.names : []));
  const expected = new Set([...usual.replies].filter((reply) => !skipped.includes(reply.split('\n', 1).join())));
  return (
    (call === null || isOfAssertion(call)) &&
    wire.every(({ problem }) => problem === 'skipped') &&
    calls.some(({ results }) => expected.isSubsetOf(repliesIn(results)))
  );
};

const endsAsUsual = (judge: RecoveryJudge, { usual, calls }: Attempts): boolean => {
  const last = calls.at(-1);
  return last?.problem === null && usual.clients.length > 0 && judge.call(usual, [last.results]).length === 0;
};

export class RecoveryCheck {
  readonly #steps: OutageSteps;
  readonly #functions: readonly RepeatedFunction[];
  readonly #wire: Wire;
  readonly #calls: LaterCalls;
  readonly #times: RecoveryTimes;
  readonly #gapMsMax: number;

  constructor(calls: LaterCalls, functions: readonly RepeatedFunction[], times: RecoveryTimes = SIMULATED_TIMES) {
    this.#times = times;
    this.#gapMsMax = Math.max(...times.gapsMs);
    this.#calls = calls;
    this.#steps = calls.steps;
    this.#functions = functions;
    this.#wire = calls.wire;
  }

  /** The longest time that `learn` or `check` takes. */
  limitMs(baseline: UsualRecovery | null): number {
    const callsMs = this.#functions.map(
      ({ index, tookMs, later }) =>
        2 * (baseline?.calls.get(index)?.tookMs ?? tookMs) + laterMsMax(later) + this.#gapMsMax,
    );
    return (this.#times.gapsMs.length + 1) * callsMs.reduce((sum, ms) => sum + ms, this.#gapMsMax);
  }

  async learn(): Promise<UsualRecovery> {
    const [{ world, clock }, wire] = [this.#steps, this.#wire];
    const expiring = await saveExpiring(this.#steps);
    const later = new Map(this.#functions.map(({ index }) => [index, [] as LaterCall[]]));
    const sizes = [await measureLasting(this.#steps)];
    for (let count = 0; count < LEARNED_CALLS; count++) {
      for (const one of this.#functions)
        later.get(one.index)?.push(await this.#calls.call(one, 2 * one.tookMs + LEARNED_CALL_MS));
      sizes.push(await measureLasting(this.#steps));
    }
    const growth = growthIn(sizes, wire.results);
    const idleFor = (ms: number): ReturnType<typeof watchIdle> =>
      watchIdle(wire, clock, { ms, resultsMax: IDLE_RESULTS_MAX });
    const periods = [await idleFor(this.#times.periodMs)];
    if (periods.some(({ results }) => results.length > 0)) {
      await idleFor(this.#times.pauseMs);
      periods.push(await idleFor(this.#times.periodMs));
    }
    const background = backgroundOf(world, periods);
    const periodic = new Set(background.periodic.flatMap(({ work }) => [...work.keys()]));
    const idle = (periods.at(-1)?.results ?? []).filter(({ pattern }) => periodic.has(pattern));
    const usualOf = (calls: readonly LaterCall[]): UsualCall => {
      const results = calls.map((call) => call.results);
      const own = results.map((all) => repliesIn(all.filter(({ pattern }) => !periodic.has(pattern))));
      const refused = [
        ...results.flatMap(remainingErrors),
        ...periods.flatMap((one) => one.results.filter(({ code }) => code !== null)),
      ];
      return {
        problem: calls.find(({ problem }) => problem !== null)?.problem ?? null,
        hasStray: this.#calls.hasStray || calls.some(({ stray }) => stray !== null),
        tookMs: Math.max(...calls.map(({ problem, tookMs }) => (problem?.kind === 'hangs' ? 0 : tookMs))),
        clients: callClients(world, results, idle),
        errors: new Set(refused.map(errorKindOf)),
        replies: own.reduce((all, one) => all.intersection(one)),
      };
    };
    return {
      ...background,
      expiring,
      growth,
      calls: new Map([...later].map(([index, calls]) => [index, usualOf(calls)])),
    };
  }

  /** With `isEmptied`, the servers have lost their data, so only the wire can show a failure. */
  async check(baseline: UsualRecovery, started: Started, isEmptied: boolean): Promise<Recovery> {
    const steps = this.#steps;
    const judge = new (isEmptied ? EmptiedJudge : RecoveryJudge)(this.#wire, baseline, started);
    const all = this.#functions.flatMap((repeated): readonly Attempts[] => {
      const usual = baseline.calls.get(repeated.index);
      return usual === undefined ? [] : [{ repeated, usual, calls: [], failed: [], workedAtMs: Infinity }];
    });
    const recoveryNow = (keys: readonly Bytes[] = []): Recovery => {
      const [calls, unjudged] = [[] as FailedCalls[], [] as FailedAttempt[]];
      for (const one of all) {
        const attempts = one.failed?.slice(0, this.#times.gapsMs.length) ?? [];
        const last = attempts.at(-1);
        if (last === undefined) continue;
        if (hasUsualReplies(one, last)) unjudged.push(last);
        else calls.push({ attempts, clients: one.usual.clients.length });
      }
      const first = new Map(
        all.map((one) => [
          one.repeated.index,
          one.calls.find(({ problem }) => problem?.kind !== 'hangs') ?? one.calls[0],
        ]),
      );
      const workedAtMs = Math.max(0, ...all.map((one) => one.workedAtMs));
      return {
        calls,
        unjudged,
        background: judge.background(),
        putBack: keys,
        first,
        isPrompt: all.every(({ calls: [call], workedAtMs: atMs }) => atMs <= (call?.fromMs ?? 0) + (call?.tookMs ?? 0)),
        isAsUsual: all.every((one) => endsAsUsual(judge, one)),
        workedAtMs: workedAtMs < Infinity ? workedAtMs : null,
      };
    };
    for (const gapMs of this.#times.gapsMs) if (await this.#attempt(judge, all, gapMs)) return recoveryNow();
    const before = recoveryNow();
    const used = new Set(
      all.flatMap(({ calls, failed }) =>
        failed === null ? [] : (calls.at(-1)?.results ?? []).flatMap(({ keys }) => keys),
      ),
    );
    const keys = isEmptied ? [] : await putBack(steps, baseline.expiring, used);
    if (keys.length === 0) return before;
    await this.#attempt(judge, all, this.#gapMsMax);
    const countOf = ({ calls, background }: Recovery): number => calls.length + background.length;
    return recoveryNow(countOf(recoveryNow()) < countOf(before) ? keys : []);
  }

  /** Calls the functions unless all have worked, and waits for the rest. Resolves to whether all has recovered. */
  async #attempt(judge: RecoveryJudge, all: readonly Attempts[], gapMs: number): Promise<boolean> {
    const { clock } = this.#steps;
    const endMs = clock.nowMs() + gapMs;
    const isFailing = (): boolean => all.some(({ failed }) => failed !== null);
    const rejudge = (one: Attempts): void => {
      const [{ usual, calls, failed }, last] = [one, one.calls.at(-1)];
      if (failed === null || last === undefined) return;
      const call =
        usual.problem === null && !(judge instanceof EmptiedJudge)
          ? (last.problem ?? (usual.hasStray ? null : last.stray))
          : null;
      const attempts = calls.map(({ results }) => results);
      // A call that fails skips the rest of its commands as a matter of course.
      const wire = judge.call(usual, attempts).filter(({ problem }) => call === null || problem !== 'skipped');
      const isExcused = usual.problem === null && last.problem !== null;
      if (call === null && wire.length === 0)
        [one.failed, one.workedAtMs] = [null, isExcused ? Infinity : last.fromMs + last.tookMs];
      // What the wire shows says more than the assertion that it has made fail.
      else failed[calls.length - 1] = { call: wire.length > 0 && isOfAssertion(call) ? null : call, wire };
    };
    // One function may undo what another does, so all are called until each has worked once.
    // The background may also include what the learned calls have started.
    for (const one of isFailing() || all.some(({ calls }) => calls.length <= LEARNED_CALLS) ? all : []) {
      one.calls.push(
        await this.#calls.call(one.repeated, Math.max(gapMs, this.#times.callMsMin) + 2 * one.usual.tookMs),
      );
      rejudge(one);
    }
    const hasRecovered = (): boolean => judge.background().length === 0 && !isFailing();
    for (let pollMs = POLL_MS; !hasRecovered(); pollMs *= 2) {
      if (clock.nowMs() >= endMs) return false;
      await clock.sleep(Math.min(pollMs, this.#times.gapsMs[0] as number, Math.ceil(endMs - clock.nowMs())));
      // A client that shares its commands with periodic work is counted together with that.
      all.forEach(rejudge);
    }
    return true;
  }
}
