/** Reads and extends the message of whatever a test has thrown. */
import { inspect } from 'node:util';
import { framesOf } from './callSites.ts';

export const messageOf = (thrown: unknown): string =>
  String((thrown as Partial<Error> | null)?.message ?? inspect(thrown));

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
