/** Reads and extends the message of whatever a test has thrown. */
import { inspect } from 'node:util';
import { framesOf } from './callSites.ts';

/** The most wrapped errors that stand in for a missing message. */
const WRAPPED_MAX = 3;

const ownMessageOf = (thrown: unknown): string => String((thrown as Partial<Error> | null)?.message ?? '').trim();

/** Describes an error without a message. Node.js has such an `AggregateError` for a refused connection. */
const withoutMessage = (error: Partial<AggregateError> & { readonly code?: unknown }): string => {
  const { name = 'Error', constructor, code, cause, errors } = error;
  const kind = name === 'Error' && constructor?.name ? constructor.name : name;
  const wrapped = [cause, ...(Array.isArray(errors) ? errors : [])].map(ownMessageOf).filter(Boolean);
  return [
    `${kind}${typeof code === 'string' ? ` ${code}` : ''} was thrown without a message`,
    wrapped.length === 0 ? '' : `, and wraps: ${wrapped.slice(0, WRAPPED_MAX).join('; ')}`,
  ].join('');
};

/** Returns the message of an error, a description of any other value, or a sentence if there is nothing to show. */
export const messageOf = (thrown: unknown): string => {
  if (thrown === undefined) return 'no reason was given for the rejection or throw';
  if (thrown === null) return 'the reason for the rejection or throw was null';
  if (typeof thrown === 'string' && thrown.trim() === '')
    return 'the reason for the rejection or throw was an empty string';
  const { message, stack } = thrown as Partial<Error>;
  if (ownMessageOf(thrown) !== '') return String(message);
  return typeof stack === 'string' ? withoutMessage(thrown) : inspect(thrown);
};

/** Like `messageOf`, but begins with the name of an error that has a message. */
export const namedMessageOf = (thrown: unknown): string => {
  const name = (thrown as Partial<Error> | null)?.name;
  return typeof name === 'string' && ownMessageOf(thrown) !== '' ? `${name}: ${messageOf(thrown)}` : messageOf(thrown);
};

/** Appends text to an error's message and to its stack, since test runners may print either. */
export const withText = (thrown: unknown, text: string): Error => {
  const isError = typeof (thrown as Partial<Error> | null)?.stack === 'string' && Object.isExtensible(thrown);
  const error = isError ? (thrown as Error) : new Error(messageOf(thrown), { cause: thrown });
  const message = `${messageOf(error).trimEnd()}\n\n${text}\n`;
  const stack = [`${error.name}: ${message}`, ...framesOf(error)].join('\n');
  for (const [name, value] of Object.entries({ message, stack }))
    Reflect.defineProperty(error, name, { value, writable: true, configurable: true });
  // Jest drops the message of a failed `node:assert` if it is marked as generated.
  if ('generatedMessage' in error) error.generatedMessage = false;
  return error;
};

/** Copies the values that an assertion has compared. A test runner prints their difference later, after more calls. */
export const keepComparedValues = (error: unknown): void => {
  for (const name of ['actual', 'expected']) {
    const value: unknown = Reflect.get(Object(error), name);
    // A copy of an instance would lose its class, and a function cannot be copied.
    if (
      typeof value !== 'object' ||
      value === null ||
      ![Array, Object, Map, Set].some((kind) => value.constructor?.name === kind.name)
    )
      continue;
    try {
      Reflect.set(Object(error), name, structuredClone(value));
    } catch {
      continue;
    }
  }
};
