/**
 * The four kinds of exceptions. Callers distinguish them by class, never by message. Error *replies* are values, not
 * exceptions.
 */
import type { Sentence } from './said.ts';

/** Something that the program guarantees is not true: a bug, never bad input. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** A peer has violated the protocol. `message` is sent after `-ERR `. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

/** An invalid line of a configuration, with redis-server's text for the reason. */
export interface WrongLine {
  /**
   * Counted from 1: in an included file within that file, else in the file, standard input and command line together.
   */
  readonly number: number;
  readonly text: string;
  readonly reason: string;
}

/** An invalid configuration file, option or flag. The message names the place. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  /** The message for other languages. */
  readonly said: Sentence;
  /** Null: the error is not about a single line. */
  readonly line: WrongLine | null;
  constructor(message: Sentence, line: WrongLine | null = null) {
    super(String(message));
    this.said = message;
    this.line = line;
  }
}

/** An invalid scenario, plan or topology. The message names the file or the path of the wrong field. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  /** The message for other languages. */
  readonly said: Sentence;
  constructor(message: Sentence, options?: { readonly cause?: unknown }) {
    super(String(message), options);
    this.said = message;
  }
}

/** Throws `InvariantError` if `condition` is false. `message` says what must be true. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/** For cases of a switch that the types exclude. */
export const unreachable = (value: never): never => {
  throw new InvariantError(`unreachable: ${String(value)}`);
};
