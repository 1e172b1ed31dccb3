/** The mark of a message that its receiver did not get, or got only in part. */
import { type Miss, isMissed } from '../model/story/flights.ts';
import { text } from '../texts/text.ts';

export const missText = (miss: Miss): string => text(isMissed({ miss }) ? 'message.missed' : 'message.partly');

/** Appends the mark to a text about a message, if the message has one. */
export const withMiss = (said: string, miss: Miss | undefined): string =>
  miss === undefined ? said : `${said} (${missText(miss)})`;
