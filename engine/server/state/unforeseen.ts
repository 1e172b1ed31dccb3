/**
 * Bugs of ours: a broken invariant, or an exception of JavaScript. If the request had not changed anything yet, it
 * alone fails; otherwise the process ends, since half-changed data must neither be served nor saved.
 */
import type { Host } from '../../host.ts';
import { type ErrorReply, error } from '../../protocol/reply.ts';

const INTERNAL_ERROR = error('ERR internal error: the log of the server says more');

/** Logs the error with its stack, and returns the reply for the client. */
export const unforeseenError = (host: Host, failure: unknown): ErrorReply => {
  host.log('warning', `An unforeseen error has cost one request: ${traceOf(failure)}`);
  return INTERNAL_ERROR;
};

/** Where it came from, as far as that is known. */
export const traceOf = (failure: unknown): string =>
  failure instanceof Error ? (failure.stack ?? failure.message) : String(failure);
