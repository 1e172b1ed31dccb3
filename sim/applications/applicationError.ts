/**
 * The error of an application that cannot run in the simulation, or that the watchdog has stopped. It is not a failure
 * of the deployment, so a search must not count it as a failed run. Code that catches the errors of runs must rethrow
 * it.
 */
import { ConfigError, ScenarioError } from '../../engine/core/errors.ts';
import { Said, type Sentence } from '../../engine/core/said.ts';

export class ApplicationError extends ScenarioError {
  /** Identifies the error after it has crossed to another thread, which drops its class. */
  readonly isOfApplication: boolean = true;

  /** `frames` holds the lines of the application's stack trace. */
  constructor(message: Sentence, frames: readonly string[] = []) {
    super(message);
    this.stack = [`${this.name}: ${this.message}`, ...frames].join('\n');
  }
}

/** Throws the error again if it is an `ApplicationError`. */
export const rethrowApplicationError = (error: unknown): void => {
  if (error instanceof ApplicationError) throw error;
};

/** Restores the class of an error in the user's input that a worker thread threw. Returns any other error as it is. */
export const revivedError = (error: unknown): unknown => {
  const {
    name,
    isOfApplication,
    said,
    stack = '',
  } = (error ?? {}) as Partial<ApplicationError | ConfigError> & Partial<Pick<ApplicationError, 'isOfApplication'>>;
  if (said === undefined) return error;
  const sentence = typeof said === 'string' ? said : new Said(said.code, said.values);
  if (isOfApplication === true)
    return new ApplicationError(
      sentence,
      stack.split('\n').filter((line) => /^\s+at /.test(line)),
    );
  if (name === 'ConfigError') return new ConfigError(sentence);
  return name === 'ScenarioError' ? new ScenarioError(sentence) : error;
};
