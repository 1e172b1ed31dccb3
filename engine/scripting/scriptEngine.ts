/**
 * The interface between the server and a script engine. The server owns the commands, caches and clock. The engine runs
 * Lua and converts values to replies. It is passed to the server at start-up, so that a build without scripting
 * contains no Lua.
 *
 * Invariant: an engine runs at most one script at a time, and the script advances only during calls of `step`.
 */
import type { Bytes } from '../core/bytes.ts';
import { ErrorReply, type Reply } from '../protocol/reply.ts';
import type { Behaviour } from '../versions.ts';

/** Flags of `redis.set_repl`, which select whether a script's writes go to the AOF, the replicas or both. */
export const REPLICATE_TO_AOF = 1;
export const REPLICATE_TO_REPLICAS = 2;
export const REPLICATE_TO_ALL: number = REPLICATE_TO_AOF | REPLICATE_TO_REPLICAS;

export type ScriptLogLevel = 'debug' | 'verbose' | 'notice' | 'warning';

/** The server version exposed to scripts. Valkey reports its own version in addition to the Redis version. */
export interface ScriptedVersion {
  readonly product: 'redis' | 'valkey';
  readonly number: string;
  readonly compatible: string;
  readonly behaviour: Pick<Behaviour, 'keepsScriptErrorCodes'>;
}

/** The services that the server provides to scripts. */
export interface ScriptServices {
  readonly version: ScriptedVersion;
  /**
   * Runs a command as the script's client. A rejection or failure is returned as an error reply. `protocol` is the RESP
   * version of the reply.
   */
  call(argv: readonly Bytes[], protocol: 2 | 3): Reply;
  /** Returns whether the script's user may run the command, or `null` if the command does not exist. */
  mayCall(argv: readonly Bytes[]): boolean | null;
  log(level: ScriptLogLevel, message: Bytes): void;
  setReplication(flags: number): void;
  /** Accounts for the execution of `instructions` Lua instructions. */
  cost(instructions: number): void;
}

/** An error reply that the error statistics already counted when a command inside the script failed. */
export class CountedError extends ErrorReply {}

/**
 * The reason why a script may not run a command, before Redis 7.0. Its text has no error code, and the script engine
 * puts the location of the call before it.
 */
export class RefusedCall extends ErrorReply {}

export type RunStep = { readonly done: false } | { readonly done: true; readonly reply: Reply };

/** A running script. Its replies use the protocol version that it was started with. */
export interface ScriptRun {
  /** Executes approximately `instructions` instructions, or all remaining ones if the script cannot be interrupted. */
  step(instructions: number): RunStep;
  /** Makes the next step terminate the script with this error. */
  kill(message: string): void;
}

/** The arguments passed to `redis.register_function`. */
export interface RegisteredFunction {
  readonly name: Bytes;
  readonly description: Bytes | null;
  readonly flags: readonly Bytes[];
}

/**
 * The functions registered by a library's code, which `startFunction` can call. They do not take effect until `adopt`
 * is called.
 */
export interface LoadedLibrary {
  readonly functions: readonly RegisteredFunction[];
}

export interface ScriptEngine {
  /** Compiles a script and stores it under its SHA-1 (40 hex digits). Returns `null` on success, or the error. */
  compile(sha: Bytes, body: Bytes): string | null;
  /** Starts a compiled script. */
  start(sha: Bytes, keys: readonly Bytes[], args: readonly Bytes[], client: 2 | 3): ScriptRun;
  /** Drops a compiled script. */
  forget(sha: Bytes): void;
  /** Runs a library's code, which registers its functions. Returns an error message if it fails. */
  load(code: Bytes): LoadedLibrary | string;
  startFunction(
    library: LoadedLibrary,
    name: Bytes,
    keys: readonly Bytes[],
    args: readonly Bytes[],
    client: 2 | 3,
  ): ScriptRun;
}

export type CreateScriptEngine = (services: ScriptServices) => ScriptEngine;
