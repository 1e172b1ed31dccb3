/**
 * Reports engine bugs: broken invariants and JavaScript exceptions. If the request has not changed anything yet, only
 * the request fails. Otherwise the process exits, because half-changed data must not be served or saved.
 */
import type { Host } from '../../host.ts';
import { type ErrorReply, error } from '../../protocol/reply.ts';

const INTERNAL_ERROR = error('ERR internal error: the log of the server says more');

/** Logs the error with its stack, and returns the reply for the client. */
export const reportInternalError = (host: Host, failure: unknown): ErrorReply => {
  host.log('warning', `An unforeseen error has cost one request: ${stackTraceOf(failure)}`);
  return INTERNAL_ERROR;
};

/** Returns an exception's stack trace, or its message if it has none. */
export const stackTraceOf = (failure: unknown): string =>
  failure instanceof Error ? (failure.stack ?? failure.message) : String(failure);
