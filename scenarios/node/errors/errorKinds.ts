/**
 * Tells the failed checks of a test, the mistakes of its code and the errors of clients apart. They share no classes, so
 * an error is judged by its traits, and by the package that has thrown it.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { withoutAnsi } from '../../../sim/base/text/withoutAnsi.ts';
import { packageOf } from '../runtime/modules/loadProblems.ts';

/** Matches names such as `AssertionError`, `Assertion` (uvu), and `AssertError` and `ExpectationError` (Sinon). */
const ASSERTION_NAME = /assert|expectation/i;
/**
 * Matches the messages of the libraries that throw a plain `Error`: Jest, expect.js, supertest, unexpected and testdouble.
 * A helper may have put the name of its step in front.
 */
const ASSERTION_MESSAGE = /(?:^|: )\s*(?:expected\b|expect\(|AssertionError\b|unsatisfied verification\b)/i;
const ASSERTION_PACKAGE = /assert|expect|chai|sinon|should|vitest|jest|supertest|testdouble|hamjest|^@hapi\/code$/;
const CLIENT_PACKAGE = /^(?:ioredis|iovalkey|@redis\/.*|redis(?:-parser)?|bullmq)$/;
/** The codes of the errors of sockets, of `fetch` and of aborted calls. */
const CONNECTION_CODE = /^(?:ECONN[A-Z]+|E(?:HOST|NET)UNREACH|EPIPE|ETIMEDOUT|UND_ERR_\w+|ABORT_ERR)$/;
const MISTAKE_NAME = /^(?:Type|Reference|Range|Syntax|URI|Eval)Error$/;
/** The messages of the `TypeError` with which `fetch` reports a failed request, and a response that broke off. */
const FETCH_MESSAGE = /^(?:fetch failed|terminated)$/;
/** The codes with which Node.js, Vite and Jest report a module or a package's path that does not exist. */
const MODULE_CODE =
  /^(?:(?:ERR_)?MODULE_NOT_FOUND|ERR_(?:LOAD_URL|PACKAGE_(?:PATH_NOT_EXPORTED|IMPORT_NOT_DEFINED)|UNKNOWN_BUILTIN_MODULE|UNSUPPORTED_DIR_IMPORT))$/;
/** Matches their messages for a missing module or export, also where a wrapper has kept only the text. */
const MODULE_MESSAGE =
  /Cannot find (?:module|package) '|Could not locate module |Failed to (?:load url|resolve import) |does not provide an export named |Named export '.*' not found/;
/** The SQLSTATEs that only wrong SQL causes. A conflict, such as a duplicate key or table, can follow from a retry. */
export const SQL_MISTAKES: ReadonlyMap<unknown, string> = new Map([
  ['42601', 'a syntax error'],
  ['42702', 'an ambiguous column'],
  ['42703', 'an undefined column'],
  ['42883', 'an undefined function'],
  ['42P01', 'an undefined table'],
]);
/** Prisma's own codes for an undefined table and column. */
const PRISMA_CODE = /^P202[12]$/;
/** Matches the messages of those mistakes in PostgreSQL, and in SQLite, which has one code for most errors. */
const SQL_MESSAGE =
  /syntax error at (?:or near "|end of input)|\b(?:relation "\S+"|column \S+|function \S+\(.*\)) does not exist|near ".*": syntax error|no such (?:table|column|function): |has no column named |unrecognized token: |(?:^|: )incomplete input$/;
/** The members in which Sequelize, TypeORM, Objection and GraphQL keep the error that they wrap. */
const WRAPPED_MEMBERS = ['original', 'driverError', 'nativeError', 'originalError'] as const;
const CAUSES_MAX = 5;

/** The failure of a test whose client has sent a command that the server lacks. No entry of `accept` covers it. */
export class MissingCommandError extends ScenarioError {}

interface Traits extends Partial<Record<(typeof WRAPPED_MEMBERS)[number], unknown>> {
  readonly name?: unknown;
  readonly message?: unknown;
  readonly stack?: unknown;
  readonly code?: unknown;
  readonly cause?: unknown;
  readonly errors?: unknown;
}

const traitsOf = (error: unknown): Traits => Object(error) as Traits;

/** Returns the name of the package that has created the error, or '' if that was other code. */
const creatorOf = (error: unknown): string => {
  const [origin = ''] = /^\s+at (?!.*[( ]node:).*[\\/].*/m.exec(String(traitsOf(error).stack)) ?? [];
  return packageOf(origin) ?? '';
};

/** Returns the error and those that it wraps, as `Promise.any`, the option `cause` and ORMs do. */
const withCauses = (error: unknown, depth: number = CAUSES_MAX): readonly unknown[] => {
  const { cause, errors } = traitsOf(error);
  const wrapped = WRAPPED_MEMBERS.map((name) => traitsOf(error)[name]).filter((one) => traitsOf(one).stack);
  const inner = depth === 0 ? [] : [cause, ...wrapped, ...(Array.isArray(errors) ? errors : [])].filter(Boolean);
  return [error, ...inner.flatMap((one) => withCauses(one, depth - 1))];
};

export const isAssertion = (error: unknown): boolean => {
  if (typeof error !== 'object' || error === null) return false;
  const { name, message } = traitsOf(error);
  return (
    'matcherResult' in error ||
    ('actual' in error && 'expected' in error) ||
    (typeof name === 'string' && ASSERTION_NAME.test(name)) ||
    (typeof message === 'string' && ASSERTION_MESSAGE.test(withoutAnsi(message))) ||
    ASSERTION_PACKAGE.test(creatorOf(error))
  );
};

const isOfFetch = (error: unknown): boolean =>
  traitsOf(error).name === 'TypeError' && FETCH_MESSAGE.test(String(traitsOf(error).message));

const isMissingModule = ({ code, message }: Traits): boolean =>
  MODULE_CODE.test(String(code)) || MODULE_MESSAGE.test(String(message));

const isWrongSql = ({ code, message }: Traits): boolean =>
  SQL_MISTAKES.has(code) || PRISMA_CODE.test(String(code)) || SQL_MESSAGE.test(String(message));

/** Whether the error is a `TypeError` or its like from the user's own code, or a missing module or wrong SQL from any. */
const isMistake = (error: unknown): boolean =>
  (MISTAKE_NAME.test(String(traitsOf(error).name)) &&
    !isOfFetch(error) &&
    ['', 'faultline'].includes(creatorOf(error))) ||
  isMissingModule(traitsOf(error)) ||
  isWrongSql(traitsOf(error));

/** Returns the mistake in the program that a rejection is or wraps. */
export const mistakeIn = (reason: unknown): unknown => withCauses(reason).find(isMistake);

/** Returns the error that a rejection is or wraps and that no fault excuses: an assertion, a mistake, or one of `sim`. */
export const inexcusableIn = (reason: unknown): unknown =>
  withCauses(reason).find((error) => isAssertion(error) || isMistake(error) || error instanceof ScenarioError);

/** Whether a Redis client, `fetch` or a connection has raised the error, or one that it wraps. */
export const isOfClient = (reason: unknown): boolean =>
  withCauses(reason).some(
    (error) =>
      isOfFetch(error) || CLIENT_PACKAGE.test(creatorOf(error)) || CONNECTION_CODE.test(String(traitsOf(error).code)),
  );
