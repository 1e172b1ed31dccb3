/** The waits of one script, and the deadline that `timeout` sets for them. */
import { said } from '../../../engine/core/said.ts';
import { ShellProblem } from './shellSyntax.ts';
import type { ShellWork } from './shellWork.ts';
import type { Cancel, Coroutine, ScriptEnvironment } from './scriptEnvironment.ts';

/** The maximum number of waits in a script. A loop that polls once a second needs hours to reach it. */
const WAITS_MAX = 200_000;

/** Thrown to abort the commands that run under a time limit. */
class TimedOut extends Error {}

export class ScriptWaits {
  readonly environment: ScriptEnvironment;
  private readonly work: ShellWork;
  private deadlineMs = Infinity;
  private count = 0;

  constructor(environment: ScriptEnvironment, work: ShellWork) {
    this.environment = environment;
    this.work = work;
  }

  *sleep(durationMs: number): Coroutine<void> {
    const leftMs = Math.max(0, this.deadlineMs - this.environment.nowMs());
    yield* this.until<void>((done) => this.environment.sleep(Math.min(durationMs, leftMs), done), Infinity);
    if (durationMs > leftMs) throw new TimedOut();
  }

  /** Waits for an asynchronous operation and returns its result, subject to the current deadline. */
  *for<Result>(begin: (done: (result: Result) => void) => Cancel): Coroutine<Result> {
    return yield* this.until(begin, this.deadlineMs);
  }

  /** Runs a coroutine with a time limit, where 0 means no limit. Returns null if it times out. */
  *within<Result>(limitMs: number, coroutine: Coroutine<Result>): Coroutine<Result | null> {
    const outer = this.deadlineMs;
    const own = limitMs > 0 ? this.environment.nowMs() + limitMs : Infinity;
    this.deadlineMs = Math.min(outer, own);
    try {
      return yield* coroutine;
    } catch (error) {
      if (error instanceof TimedOut && own < outer) return null;
      throw error;
    } finally {
      this.deadlineMs = outer;
    }
  }

  private *until<Result>(begin: (done: (result: Result) => void) => Cancel, deadlineMs: number): Coroutine<Result> {
    const { environment } = this;
    if (++this.count > WAITS_MAX) throw new ShellProblem(said`waits more than ${WAITS_MAX} times`, this.work.line);
    const results: Result[] = [];
    yield (resume) => {
      let cancelTimer: Cancel | null = null;
      const cancel = begin((result) => {
        results.push(result);
        cancelTimer?.();
        resume();
      });
      if (results.length > 0 || deadlineMs === Infinity) return;
      cancelTimer = environment.sleep(Math.max(0, deadlineMs - environment.nowMs()), () => {
        cancel();
        resume();
      });
    };
    this.work.reset();
    if (results.length === 0) throw new TimedOut();
    return results[0] as Result;
  }
}
