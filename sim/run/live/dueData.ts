/** Predicts whether a connection of an external client is about to receive data. It does not affect the run. */
import type { AppConnectionTraffic } from '../../applications/appConnection.ts';
import type { Applications } from '../applications.ts';

/** How many of a connection's unanswered commands are looked at. */
const COMMANDS_MAX = 64;

/**
 * Whether a reply is awaited, or a message that is being published. Data at which a fault will begin does not count,
 * because the client is to read what precedes it first. `isWriting` means that commands have yet to enter the run.
 */
export const isDataDue = (
  { runs, traps }: Applications,
  client: string,
  connection: AppConnectionTraffic,
  isWriting: boolean,
): boolean => {
  const isSubscribed = connection.subscriptions.size > 0;
  const isDue =
    isWriting ||
    connection.awaited(1).length > 0 ||
    (isSubscribed && runs.some(({ traffic }) => traffic.isPublishing(COMMANDS_MAX)));
  return isDue && !traps.awaitsReply(client, connection.awaited(COMMANDS_MAX), isSubscribed);
};
