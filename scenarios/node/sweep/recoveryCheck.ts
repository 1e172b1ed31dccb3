/**
 * Calls the functions of `sim.everyFault` again after the body. The run without a fault learns what later calls do, and
 * a run with a fault checks that they do the same.
 */
import type { Passage } from '../../../sim/applications/traps/passage.ts';
import { bytesText } from '../../../sim/base/text/bytesText.ts';
import { expiringKeys } from './expiries.ts';
import type { OutageSteps } from './outageSteps.ts';
import {
  ListenerCounts,
  type Listeners,
  type Replies,
  type UsualReplies,
  type WireProblem,
  repliesIn,
  usualReplies,
  wireProblem,
} from './wire.ts';
import { inexcusableIn, isAssertion } from '../errors/errorKinds.ts';

/** A function of `sim.everyFault`. */
export interface RepeatedFunction {
  /** The position of its call among those of the body. */
  readonly index: number;
  /** Runs a callback where the function was first called. */
  readonly post: (call: () => void) => void;
  readonly work: () => unknown;
  readonly tookMs: number;
}

/** How a later call has gone wrong. */
export type CallProblem = { readonly kind: 'hangs' } | { readonly kind: 'rejects'; readonly reason: unknown };

/** What has stayed broken after a fault. */
export type RecoveryProblem =
  | CallProblem
  | WireProblem
  | { readonly kind: 'listeners'; readonly wanted: Listeners; readonly found: number };

interface LaterCall extends Replies {
  readonly problem: CallProblem | null;
  readonly tookMs: number;
}

/** What later calls of one function do without a fault. */
interface UsualCall extends UsualReplies {
  /** If they fail even then, only the wire is judged. */
  readonly problem: CallProblem | null;
  readonly tookMs: number;
  /** A key of the function that has an expiry. */
  readonly expiring: string | undefined;
}

export interface UsualRecovery {
  /** By the position of the function's call. */
  readonly calls: ReadonlyMap<number, UsualCall>;
  readonly listeners: readonly Listeners[];
}

/** `problem` is that of the last attempt, and `attempts` has that of each. */
export interface Unrecovered {
  readonly problem: RecoveryProblem;
  readonly attempts: readonly RecoveryProblem[];
}

/** The result of the check. With `expiring`, the calls have failed, but the expiry of that key can explain it. */
export type Recovery = Unrecovered | { readonly problem: null; readonly expiring?: string | undefined };

/** A lost reply can execute the function's commands twice, so what works only twice must not be expected again. */
const LEARNED_CALLS = 2;
/** The time between the starts of the attempts, two minutes in all. It outlasts a circuit breaker of one minute. */
const GAPS_MS: readonly number[] = [1000, 4000, 10_000, 15_000, 30_000, 30_000, 30_000];
const LEARNED_CALL_MS = 10_000;
const TRAILING_MS = 10;
const LISTENERS_POLL_MS = 50;

export class RecoveryCheck {
  private readonly steps: OutageSteps;
  private readonly functions: readonly RepeatedFunction[];
  private readonly passages: Passage[] = [];
  /** Ends the running call. */
  private endCall: ((problem: CallProblem | null) => void) | null = null;

  constructor(steps: OutageSteps, functions: readonly RepeatedFunction[]) {
    this.steps = steps;
    this.functions = functions;
    steps.world.applications.traps.observers.add((passage) => this.passages.push(passage));
  }

  /** The longest time that `learn` or `check` takes. */
  limitMs(baseline: UsualRecovery | null): number {
    const usualMs = this.functions.map(({ index, tookMs }) => baseline?.calls.get(index)?.tookMs ?? tookMs);
    return GAPS_MS.length * usualMs.reduce((sum, ms) => sum + 2 * ms + Math.max(...GAPS_MS), LEARNED_CALL_MS);
  }

  /** Ends the running call as if it had rejected. */
  failCall(reason: unknown): void {
    this.endCall?.({ kind: 'rejects', reason });
  }

  async learn(): Promise<UsualRecovery> {
    const { steps, functions } = this;
    const later = new Map(functions.map(({ index }) => [index, [] as LaterCall[]]));
    for (let count = 0; count < LEARNED_CALLS; count++)
      for (const one of functions) later.get(one.index)?.push(await this.call(one, 2 * one.tookMs + LEARNED_CALL_MS));
    const expiring = await expiringKeys(steps);
    await steps.clock.sleep(2 * LISTENERS_POLL_MS);
    const usualOf = (calls: readonly LaterCall[]): UsualCall => ({
      ...usualReplies(calls),
      problem: calls.find(({ problem }) => problem !== null)?.problem ?? null,
      tookMs: Math.max(...calls.map(({ problem, tookMs }) => (problem?.kind === 'hangs' ? 0 : tookMs))),
      expiring: calls.flatMap(({ keys }) => [...keys]).find((key) => expiring.has(key)),
    });
    const calls = new Map([...later].map(([index, calls]) => [index, usualOf(calls)]));
    return { calls, listeners: new ListenerCounts(steps.world).all };
  }

  /** `had` counts the listeners that this run has had, and `killed` is the machine whose process the fault has killed. */
  async check(baseline: UsualRecovery, had: ListenerCounts, killed: string | null): Promise<Recovery> {
    const { steps } = this;
    const wanted = baseline.listeners
      .filter(({ machine }) => machine !== killed)
      .map((listeners) => ({ ...listeners, count: Math.min(listeners.count, had.countOf(listeners)) }));
    const back = new ListenerCounts(steps.world);
    const missing = (): Listeners | undefined => {
      back.look();
      return wanted.find((listeners) => back.countOf(listeners) < listeners.count);
    };
    const failing = new Map<number, (Unrecovered & { call: LaterCall; usual: UsualCall }) | null>();
    const isFailing = (): boolean => [...failing.values()].some(Boolean);
    for (const gapMs of GAPS_MS) {
      const endMs = steps.nowMs + gapMs;
      // One function may undo what another does, so all are called until each has worked once.
      for (const one of failing.size === 0 || isFailing() ? this.functions : []) {
        const usual = baseline.calls.get(one.index);
        if (usual === undefined) continue;
        const call = await this.call(one, gapMs + 2 * usual.tookMs);
        const problem = failing.get(one.index) === null ? null : this.problemOf(call, usual, killed);
        failing.set(
          one.index,
          problem && { call, usual, problem, attempts: [...(failing.get(one.index)?.attempts ?? []), problem] },
        );
      }
      while (!isFailing() && missing() !== undefined && steps.nowMs < endMs) await steps.clock.sleep(LISTENERS_POLL_MS);
      if (!isFailing() && missing() === undefined) return { problem: null };
      await steps.clock.sleep(Math.max(0, endMs - steps.nowMs));
    }
    let expiring: string | undefined;
    for (const { call, usual, ...unrecovered } of [...failing.values()].filter((one) => one !== null)) {
      expiring = await this.expiringKeyOf(call, usual);
      if (expiring === undefined) return unrecovered;
    }
    const lost = missing();
    if (lost === undefined) return { problem: null, expiring };
    return { problem: { kind: 'listeners', wanted: lost, found: back.countOf(lost) }, attempts: [] };
  }

  private problemOf(call: LaterCall, usual: UsualCall, killed: string | null): RecoveryProblem | null {
    const { problem } = call;
    // The first call may have left the test's own counters wrong.
    const isIgnored = problem?.kind === 'rejects' && isAssertion(inexcusableIn(problem.reason));
    if (problem !== null && usual.problem === null && !isIgnored) return problem;
    // A command that a machine sends periodically may have fallen into each usual call by chance.
    const isExcused = (machine: string): boolean =>
      (machine === killed && this.steps.world.process(machine)?.state === 'dead') ||
      [...(repliesIn(this.passages).served.get(machine) ?? [])].some((one) => usual.served.get(machine)?.has(one));
    return wireProblem(usual, call, isExcused);
  }

  /** If Redis answers and the function still fails, a lease that is alive or a session that has ended can explain it. */
  private async expiringKeyOf(call: LaterCall, usual: UsualCall): Promise<string | undefined> {
    if (call.served.size === 0 || wireProblem(usual, call, () => false) !== null) return undefined;
    const expiring = await expiringKeys(this.steps);
    const key = [...call.keys].find((one) => expiring.has(one)) ?? usual.expiring;
    return key && bytesText(key);
  }

  private async call({ post, work }: RepeatedFunction, limitMs: number): Promise<LaterCall> {
    const { steps, passages } = this;
    const [from, fromMs] = [passages.length, steps.nowMs];
    const problem = await new Promise<CallProblem | null>((resolve) => {
      this.endCall = resolve;
      void steps.clock.sleep(limitMs).then(() => resolve({ kind: 'hangs' }));
      post(() => {
        (async () => work())().then(
          () => resolve(null),
          (reason: unknown) => resolve({ kind: 'rejects', reason }),
        );
      });
    });
    const tookMs = steps.nowMs - fromMs;
    await steps.clock.sleep(TRAILING_MS);
    return { ...repliesIn(passages.slice(from)), problem, tookMs };
  }
}
