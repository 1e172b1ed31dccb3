/**
 * The error messages of CONFIG SET, without the `ERR ` prefix.
 * Source: CONFIG SET of Redis 6.2 and 7.0, compared by test.
 */

export interface SetErrors {
  readonly unknown: (name: string) => string;
  readonly immutable: (name: string) => string;
  readonly invalid: (name: string, problem: string, value: string) => string;
}

const failed = (name: string, problem: string): string =>
  `CONFIG SET failed (possibly related to argument '${name}') - ${problem}`;

export const SET_ERRORS: SetErrors = {
  unknown: (name) => `Unknown option or number of arguments for CONFIG SET - '${name}'`,
  immutable: (name) => failed(name, "can't set immutable config"),
  invalid: failed,
};

const unsupported = (name: string): string => `Unsupported CONFIG parameter: ${name}`;

/** Matches the directives for which Redis 6.2 reports an invalid value without giving a reason. */
const WITHOUT_REASON = /^(?:save|client-output-buffer-limit|notify-keyspace-events|oom-score-adj-values|watchdog-.*)$/;

export const REDIS_6_SET_ERRORS: SetErrors = {
  unknown: unsupported,
  immutable: unsupported,
  invalid: (name, problem, value) =>
    `Invalid argument '${value}' for CONFIG SET '${name}'` +
    (WITHOUT_REASON.test(name) ? '' : ` - ${problem.replace('argument(s)', 'argument')}`),
};
