/**
 * What a running script needs from outside its container: time, DNS and other servers. The interpreter is a generator
 * that pauses at each wait. The same code can thus run in the simulation, where waits take time, and in the importer,
 * where they complete immediately.
 *
 * Invariant: a script waits for one thing at a time, and the stack depth of `drive` does not grow with the waits.
 */
import type { NetError, Reply, VersionName } from '../../../engine/index.ts';

/** Abandons an operation, whose callback is then never called. */
export type Cancel = () => void;

/** An open connection. */
export interface ScriptConnection {
  /** Sends a command and passes its reply to `done`, or `undefined` if the connection is lost first. */
  send(argv: readonly string[], done: (reply: Reply | undefined) => void): Cancel;
  close(): void;
}

/** The clock, DNS and network available to a running script. Callbacks may be called synchronously. */
export interface ScriptEnvironment {
  /** The container's own address. */
  readonly address: string;
  /** The version of the container's redis-cli. */
  readonly version: VersionName;
  /** Returns the Unix time in milliseconds. */
  nowMs(): number;
  /** Returns a random integer from 0 to 32767, for `$RANDOM`. */
  random(): number;
  sleep(durationMs: number, done: () => void): Cancel;
  lookUp(name: string, done: (addresses: readonly string[]) => void): Cancel;
  open(address: string, port: number, done: (link: ScriptConnection | NetError) => void): Cancel;
  /** Called when the script has started its server in the background. */
  started(words: readonly string[]): void;
  /** Called when the interpreter skips an unsupported program, and continues without its effect or output. */
  skipped(program: string, line: number): void;
}

/** Begins an operation, and calls `resume` when it is over. */
export type ScriptWait = (resume: () => void) => void;

export type Coroutine<Result> = Generator<ScriptWait, Result, void>;

/** Runs a script to its end, resuming it after each wait. Passes its result to `done`, or its error to `failed`. */
export const drive = <Result>(
  coroutine: Coroutine<Result>,
  done: (result: Result) => void,
  failed: (error: unknown) => void,
): void => {
  const advance = (): void => {
    for (let isOver = true; isOver;) {
      let step: IteratorResult<ScriptWait, Result>;
      try {
        step = coroutine.next();
      } catch (error) {
        return failed(error);
      }
      if (step.done === true) return done(step.value);
      let isBeginning = true;
      isOver = false;
      step.value(() => {
        if (isBeginning) isOver = true;
        else advance();
      });
      isBeginning = false;
    }
  };
  advance();
};

/** Runs a script synchronously and returns its result. Every wait must complete immediately. */
export const runSync = <Result>(coroutine: Coroutine<Result>): Result => {
  let step = coroutine.next();
  while (step.done !== true) {
    try {
      step.value(() => {});
    } catch (error) {
      // A wait throws if, for example, the importer gives up on it. Pass the error to the interpreter, which may handle
      // it or clean up.
      step = coroutine.throw(error);
      continue;
    }
    step = coroutine.next();
  }
  return step.value;
};
