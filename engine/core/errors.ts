/**
 * The four kinds of exceptions. Callers distinguish them by class, never by message. Error *replies* are values, not
 * exceptions.
 */
import type { Sentence } from './said.ts';

/** Thrown when an internal invariant is violated. It always indicates a bug, never invalid input. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Thrown when a peer violates the protocol. `message` is sent after `-ERR `. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

/** An invalid configuration line, with the error message that redis-server gives for it. */
export interface WrongLine {
  /**
   * The one-based line number. Lines of an included file are counted within that file. Other lines are counted across
   * the main file, standard input and the command line.
   */
  readonly number: number;
  readonly text: string;
  readonly reason: string;
}

/** Attaches the localisable message as a non-enumerable property, so that test runners do not print it. */
const setSaid = (error: Error, value: Sentence): Error =>
  Object.defineProperty(error, 'said', { value, writable: true, configurable: true });

/** Thrown for an invalid configuration file, option or flag. The message gives the location. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  /** The message in localisable form. */
  declare readonly said: Sentence;
  /** The invalid line, or `null` if the error is not about a single line. */
  readonly line: WrongLine | null;
  constructor(message: Sentence, line: WrongLine | null = null) {
    super(String(message));
    setSaid(this, message);
    this.line = line;
  }
}

/** Thrown for an invalid scenario, plan or topology. The message names the file or the path of the invalid field. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  /** The message in localisable form. */
  declare readonly said: Sentence;
  constructor(message: Sentence, options?: { readonly cause?: unknown }) {
    super(String(message), options);
    setSaid(this, message);
  }
}

/** Throws `InvariantError` if `condition` is false. `message` states what must be true. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/** Marks a `switch` case that the types rule out. */
export const unreachable = (value: never): never => {
  throw new InvariantError(`unreachable: ${String(value)}`);
};
