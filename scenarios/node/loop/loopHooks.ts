/** All that an event loop knows about its owner, which runs either the applications of a scenario or `simulate`. */
import type { ClientRequest } from 'node:http';
import type { InterceptedCall } from './replace.ts';
import type { ScriptProcess } from './scriptProcess.ts';

export interface ScriptFailure {
  /** It is wrapped, because a script can throw `undefined`. */
  readonly error: unknown;
  /** Set if a task of the owner threw the error, or if nothing caught it. */
  readonly escaped?: 'task' | 'uncaught' | undefined;
}

export interface ClientClass {
  /** The file of the library that exports it. */
  readonly file: string;
  /** The library's default options. */
  readonly defaults: object;
}

/** What happens to each ioredis and node-redis client. */
export interface ClientEvents {
  connecting(client: object, process: ScriptProcess, library: ClientClass): void;
  opened(client: object, localPort: number): void;
  closing(client: object): void;
  /** A client that is not open has been given a command. */
  usedClosed(client: object): void;
}

/** The calls that lead to the traffic of scripts. */
export interface TrafficHooks {
  readonly clients: ClientEvents | null;
  /** A client's method is about to queue commands. The class `Own` gives the caller's stack. */
  queued(machine: string, method: string, args: readonly unknown[], Own?: ErrorConstructor): void;
  /** That method has returned a promise. `command` is its first argument. */
  called(promise: unknown, command: unknown, client: object): void;
  /** An attempt to connect to a server has ended. */
  attempted(isOpen: boolean): void;
  /** A request of `node:http` is being created. */
  requested(process: ScriptProcess, request: ClientRequest): void;
  /** A socket is about to write. */
  writing(process: ScriptProcess, socket: object): void;
}

/** The scripts that are not programs use the module loader of the thread, and the real disk. */
export interface ThreadHooks {
  /** Stands for a call of `require`. */
  require(process: ScriptProcess, call: InterceptedCall): unknown;
  /** Gets each promise without a parent, which may be that of `import()`. `sites` are the first frames below `hook`. */
  promiseCreated(
    process: ScriptProcess,
    promise: Promise<unknown>,
    sites: readonly NodeJS.CallSite[],
    hook: (...args: never) => void,
  ): void;
  /** Returns the error for an `import()` that never settles. */
  unfinishedImport(loop: object): Error;
  /** Gets a call of `fs.promises.open`, which has no synchronous form. */
  fileOpened(process: ScriptProcess, args: readonly unknown[]): void;
  /** Wraps a synchronous file call that the running code will make on a later tick. */
  deferFileCall(call: () => unknown): () => unknown;
}

export interface LoopHooks {
  /** Receives each error that a script cannot go on from. */
  failed(failure: ScriptFailure): void;
  /** Whether the scripts are still at their work. Otherwise they are only being wound up. */
  isRunning(): boolean;
  /** Whether the loop must stop before its next callback. */
  isCancelled(): boolean;
  /** Receives each environment variable that a program gets or sets. */
  variableSet(name: string, value: string): void;
  /** Whether what scripts print to the real console is dropped. */
  isSilent?(): boolean;
  /** Whether an unsettled `import()` no longer keeps simulated time still. */
  abandonsImports?(): boolean;
  /** Gets the number of promises and clock reads in this turn so far. Returns an error if that is too many. */
  checkSteps?(count: number): Error | null;
  readonly traffic?: TrafficHooks;
  readonly thread?: ThreadHooks;
}
