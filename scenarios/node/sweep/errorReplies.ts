/** Tells the error replies that a client library handles itself from those that it passes on. */
import { ErrorReply, type Reply } from '../../../engine/index.ts';
import { itemsOf } from '../../../sim/applications/observedCommand.ts';

/** Whether the reply only makes the client send the command again: with its script, or to another node. */
export const isDetour = (reply: Reply | undefined): boolean =>
  reply instanceof ErrorReply && /^(?:NOSCRIPT|MOVED|ASK)$/.test(reply.code);

/** Returns the reply if it is an error for the caller, or those errors among the results of a transaction. */
export const refusalsIn = (reply: Reply | undefined): readonly ErrorReply[] =>
  [reply, ...itemsOf(reply)].filter((one): one is ErrorReply => one instanceof ErrorReply && !isDetour(one));
