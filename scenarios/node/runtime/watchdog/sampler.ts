/**
 * Runs work in time slices that a watchdog thread (`samplerWorker.ts`) can interrupt and terminate. That thread tracks
 * the slices through shared memory, and uses the V8 inspector to sample the stack and memory of the running code.
 *
 * Each slice of work is started with the inspector's `Runtime.evaluate`, because terminating execution unwinds the
 * stack only as far as the innermost evaluation. The `timeout` of `vm` could also stop it, but counts wall time, not
 * CPU time. The evaluation has its own context, because it would otherwise keep the work from running Node's microtasks.
 *
 * Invariant: terminating a slice of work never aborts code that runs outside that slice.
 */
import { Session } from 'node:inspector';
import { type Context, createContext, runInThisContext } from 'node:vm';
import { Worker, threadId } from 'node:worker_threads';
import { builtProgram } from '../../../../engine/node/packageRoot.ts';
import { cpuFileOfThread } from './cpuTime.ts';
import { CELLS, CELL_COUNT, STOPPED, STOPPING, type SamplerSetup } from './samplerSetup.ts';

export interface Slice {
  /** The CPU time after which this slice of work is terminated. */
  readonly limitMs: number;
  /**
   * The limit on memory growth during this slice of work. `sample` is called whenever the process has grown by a
   * quarter of it.
   */
  readonly memoryMb: number;
  /** Performs the slice's work. Must not throw. */
  work(): void;
  /** Returns whether the slice must be terminated for its memory use. `isLate` means that its CPU time has run out. */
  sample(isLate: boolean): boolean;
}

/** The mask that makes the counter of work slices wrap around before it overflows its 32-bit cell in shared memory. */
const SLICE_MASK = 0x3fff_ffff;

export class Sampler {
  private readonly cells: Int32Array = new Int32Array(new SharedArrayBuffer(CELL_COUNT * Int32Array.BYTES_PER_ELEMENT));
  /** The context in which slices begin. The inspector does not keep it alive. */
  readonly context: Context;
  private contextId: number | undefined;
  private slice: Slice | null = null;
  private number = 0;
  private isComplete = false;
  private isWorking = true;

  constructor() {
    // Pick an unused hook name on the real global: a test runner may load this module repeatedly, in its own contexts.
    const global = runInThisContext('globalThis') as Record<symbol, unknown>;
    let copy = 0;
    while (Symbol.for(hookName(copy)) in global) copy++;
    const hook = hookName(copy);
    Object.defineProperty(global, Symbol.for(hook), { value: { sample: (isLate: boolean) => this.sample(isLate) } });
    this.context = createContext({ work: () => this.work() }, { name: hook, microtaskMode: 'afterEvaluate' });
    const workerData: SamplerSetup = { cells: this.cells, hook, threadId, cpuFile: cpuFileOfThread() };
    const failed = (): void => {
      this.isWorking = false;
    };
    try {
      this.contextId = idOfContext(hook);
      new Worker(builtProgram('samplerWorker'), { workerData, execArgv: [], env: {} }).on('error', failed).unref();
    } catch {
      // Node's permission model may forbid the inspector, in which case sampling is unavailable.
      failed();
    }
  }

  get isAvailable(): boolean {
    return this.isWorking;
  }

  /** Runs a slice of work under the sampler thread's supervision. Returns false if the slice was terminated. */
  run(slice: Slice): boolean {
    const { cells } = this;
    const session = connected();
    this.slice = slice;
    this.isComplete = false;
    Atomics.store(cells, CELLS.limitMs, slice.limitMs);
    Atomics.store(cells, CELLS.memoryMb, slice.memoryMb);
    Atomics.store(cells, CELLS.isFull, 0);
    // An inspector session on the same thread is synchronous, so the slice has ended when `post` returns.
    session.post('Runtime.evaluate', { expression: 'work()', contextId: this.contextId }, () => {});
    session.disconnect();
    this.slice = null;
    if (!this.isComplete) Atomics.store(cells, CELLS.slice, this.number + 1);
    this.number = (this.number + 1) & SLICE_MASK;
    return this.isComplete;
  }

  private work(): void {
    const { cells } = this;
    const number = ++this.number;
    Atomics.store(cells, CELLS.slice, number);
    if (Atomics.exchange(cells, CELLS.isAwake, 1) === 0) Atomics.notify(cells, CELLS.isAwake);
    this.slice?.work();
    // If the watchdog thread has begun to terminate this work, wait here, so that it cannot abort later code instead.
    const leave = (value: number): boolean => Atomics.compareExchange(cells, CELLS.slice, value, number + 1) === value;
    this.isComplete = leave(number);
    while (!this.isComplete && !leave(STOPPED)) Atomics.wait(cells, CELLS.slice, STOPPING);
  }

  private sample(isLate: boolean): void {
    if (this.slice?.sample(isLate) === true) Atomics.store(this.cells, CELLS.isFull, 1);
  }
}

const connected = (): Session => {
  const session = new Session();
  session.connect();
  return session;
};

const idOfContext = (name: string): number | undefined => {
  const session = connected();
  let id: number | undefined;
  session.on('Runtime.executionContextCreated', ({ params: { context } }) => {
    if (context.name === name) id = context.id;
  });
  session.post('Runtime.enable');
  session.disconnect();
  return id;
};

const hookName = (copy: number): string => `faultline.sampler.${threadId}.${copy}`;

let sampler: Sampler | null = null;

/** Returns this thread's sampler, starting it on first use. */
export const samplerOfThread = (): Sampler => (sampler ??= new Sampler());
