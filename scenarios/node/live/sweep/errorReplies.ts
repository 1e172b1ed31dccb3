/** Tells the error replies that a client library handles itself from those that it passes on. */
import { ErrorReply, type Reply } from '../../../../engine/index.ts';
import { itemsOf } from '../../../../sim/analysis/app/observedCommand.ts';

/** Whether the reply only makes the client send the command again: with its script, or to another node. */
export const isDetour = (reply: Reply | undefined): boolean =>
  reply instanceof ErrorReply && /^(?:NOSCRIPT|MOVED|ASK)$/.test(reply.code);

/** Whether the reply is an error for the caller, or has one among the results of a transaction. */
export const isRefusal = (reply: Reply | undefined): boolean =>
  [reply, ...itemsOf(reply)].some((one) => one instanceof ErrorReply && !isDetour(one));
