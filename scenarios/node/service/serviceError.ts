/** The error with which a sweep of a service ends before it has a result. */
import { ConfigError } from '../../../engine/core/errors.ts';
import type { Sentence } from '../../../engine/core/said.ts';

/** Lines that explain the error. They have no secrets. */
export interface ErrorDetail {
  readonly heading: Sentence;
  readonly lines: readonly string[];
}

export class ServiceError extends ConfigError {
  readonly details: readonly ErrorDetail[];

  constructor(what: Sentence, details: readonly ErrorDetail[]) {
    super(what);
    this.details = details.filter(({ lines }) => lines.length > 0);
  }
}
