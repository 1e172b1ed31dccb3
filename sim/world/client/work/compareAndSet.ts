/**
 * Compare-and-set without a script: sends WATCH and GET, then MULTI, one command and EXEC on the same connection.
 *
 * Invariant: nothing is written before EXEC. If EXEC returns nil, another client changed the key in between.
 */
import { type Bytes, type Reply, bytes } from '../../../../engine/index.ts';
import { type ServerClient, pinnedTo } from '../serverClient.ts';
import { type OperationResult, bulkOf, resultOfReply } from './operationSource.ts';

const WATCH: Bytes = bytes('WATCH');
const UNWATCH: Bytes = bytes('UNWATCH');
const GET: Bytes = bytes('GET');
const MULTI: Bytes = bytes('MULTI');
const EXEC: Bytes = bytes('EXEC');

const ignore = (): void => {};

/** Changes a key under WATCH. `change` receives its value and returns the command to run, or null to fail instead. */
export const compareAndSet = (
  client: ServerClient,
  key: Bytes,
  change: (value: Bytes | null) => readonly Bytes[] | null,
  over: (end: OperationResult) => void,
): void => {
  const connection = pinnedTo(client, key);
  if (connection === null) {
    over('failed');
    return;
  }
  let watched: OperationResult = 'failed';
  connection.send([WATCH, key], (reply) => {
    watched = resultOfReply(reply);
  });
  connection.send([GET, key], (reply) => {
    const found = watched === 'ok' ? resultOfReply(reply) : watched;
    if (found !== 'ok') {
      // Only reads have been sent so far, so the outcome is a definite failure rather than `unknown`.
      over(found === 'refused' ? 'refused' : 'failed');
      return;
    }
    const argv = change(bulkOf(reply));
    if (argv === null) {
      connection.send([UNWATCH], ignore);
      over('failed');
      return;
    }
    transact(connection, [argv], (end) => over(end));
  });
};

/** Sends MULTI, the commands and EXEC. `over` receives the outcome, and the replies if the transaction was executed. */
export const transact = (
  connection: Pick<ServerClient, 'send'>,
  commands: readonly (readonly Bytes[])[],
  over: (end: OperationResult, replies: readonly Reply[]) => void,
): void => {
  let queued: OperationResult = 'ok';
  connection.send([MULTI], ignore);
  for (const argv of commands) {
    connection.send(argv, (reply) => {
      const end = resultOfReply(reply);
      if (end !== 'ok') queued = end;
    });
  }
  connection.send([EXEC], (reply) => {
    const end = resultOfReply(reply);
    if (end === 'ok' && Array.isArray(reply)) over(endOfAll(reply as readonly Reply[]), reply as readonly Reply[]);
    // EXECABORT means that a queued command was rejected. That command's own reply gives the reason.
    else over(end === 'failed' && queued === 'refused' ? 'refused' : end === 'ok' ? 'failed' : end, []);
  });
};

/** Returns a transaction's outcome from its replies. It is `unknown` if some commands failed and others did not. */
const endOfAll = (replies: readonly Reply[]): OperationResult => {
  const ends = replies.map(resultOfReply);
  if (ends.every((end) => end === 'ok')) return 'ok';
  return ends.some((end) => end === 'ok' || end === 'unknown') ? 'unknown' : 'failed';
};
