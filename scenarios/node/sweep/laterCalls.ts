/** Calls a function of a sweep again after the tested code, and notes how that ends. */
import { type LaterWork, LaterWrites, TRAILING_MS } from './laterWork.ts';
import type { OutageSteps } from './outageSteps.ts';
import { type CommandResult, Wire } from './wire.ts';

/** A function of a sweep. */
export interface RepeatedFunction {
  /** The position of its call among those of the body. */
  readonly index: number;
  /** Runs a callback where the function was first called. */
  readonly post: (call: () => void) => void;
  readonly work: () => unknown;
  readonly later: LaterWork;
  readonly tookMs: number;
}

/** How a later call has gone wrong. */
export type CallProblem = { readonly kind: 'hangs' } | { readonly kind: 'rejects'; readonly reason: unknown };

/** What a caller has got, and after how long. */
export interface CallAnswer {
  readonly problem: CallProblem | null;
  readonly tookMs: number;
}

export interface LaterCall extends CallAnswer {
  readonly fromMs: number;
  /** An assertion that has failed meanwhile, outside the function's promise. */
  readonly stray: CallProblem | null;
  readonly results: readonly CommandResult[];
}

export class LaterCalls {
  readonly steps: OutageSteps;
  readonly wire: Wire;
  /** Ends the running call. */
  #endCall: ((problem: CallProblem | null) => void) | null = null;
  #stray: CallProblem | null = null;

  constructor(steps: OutageSteps) {
    this.steps = steps;
    this.wire = new Wire(steps.world);
  }

  /** Whether an assertion has failed outside a promise since the latest call began. */
  get hasStray(): boolean {
    return this.#stray !== null;
  }

  /** Ends the running call as if it had rejected. */
  failCall(reason: unknown): void {
    this.#endCall?.({ kind: 'rejects', reason });
  }

  /** Notes an assertion that has failed outside the promise of a call. */
  noteAssertion(reason: unknown): void {
    this.#stray ??= { kind: 'rejects', reason };
  }

  /** Resolves after the call and its later work. A call that takes longer than `limitMs` is left running. */
  async call({ post, work, later }: RepeatedFunction, limitMs: number): Promise<LaterCall> {
    const { clock, world } = this.steps;
    const [fromMicros, fromMs] = [this.wire.nowMicros, clock.nowMs()];
    this.#stray = null;
    const problem = await new Promise<CallProblem | null>((resolve) => {
      this.#endCall = resolve;
      void clock.sleep(limitMs).then(() => resolve({ kind: 'hangs' }));
      post(() => {
        (async () => work())().then(
          () => resolve(null),
          (reason: unknown) => resolve({ kind: 'rejects', reason }),
        );
      });
    });
    const tookMs = clock.nowMs() - fromMs;
    const writes = new LaterWrites(world, later);
    await clock.sleep(TRAILING_MS);
    if (problem === null) await writes.wait(clock);
    writes.stop();
    return { problem, stray: this.#stray, results: this.wire.since(fromMicros), fromMs, tookMs };
  }
}
