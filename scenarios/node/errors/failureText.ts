/** The message of a failure on one line, as reports print it and as the option `accept` matches it. */
import { inspect } from 'node:util';
import { withoutAnsi } from '../../../sim/base/text/withoutAnsi.ts';
import { messageOf } from './errorText.ts';

const LENGTH_MAX = 300;

export interface Redacting {
  readonly redact: (text: string) => string;
}

/** Vitest and Chai abbreviate objects in their messages, which would make different failures look the same. */
const receivedOf = (error: unknown, message: string): string =>
  message.includes('…') && 'actual' in Object(error)
    ? ` Received: ${inspect((error as { readonly actual: unknown }).actual, { breakLength: Infinity })}`
    : '';

/** Begins the lines of a program's log in an error. They are no part of the failure. */
export const OUTPUT_HEADING = '\n\nIts last output:';

/** Returns the message without colours, and without the lines of a log. */
export const ownMessageOf = (error: unknown): string => withoutAnsi(messageOf(error)).split(OUTPUT_HEADING, 1).join();

/** Returns the whole message. Runners put the compared values on its next lines. */
export const failureText = (error: unknown, { redact }: Redacting): string => {
  const message = ownMessageOf(error);
  return redact(message + receivedOf(error, message))
    .replace(/\s+/g, ' ')
    .trim();
};

export const shortened = (text: string, lengthMax: number = LENGTH_MAX): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;

export const summaryOf = (error: unknown, run: Redacting, lengthMax?: number): string =>
  shortened(failureText(error, run), lengthMax);
