/**
 * Handles errors caused by commands from the primary, from a replica, or from the AOF being loaded. They are never
 * sent. A failed replicated command means that the datasets diverge, so the error is logged and counted, and may
 * terminate the process depending on `propagation-error-behavior`.
 * Source: afterErrorReply in networking.c and showLatestBacklog in replication.c of Redis 7.0, for behaviour.
 */
import { type Client, NO_COMMAND } from '../../commands/client.ts';
import { quote } from '../../core/bytes.ts';
import type { Host } from '../../host.ts';
import type { ErrorReply } from '../../protocol/reply.ts';
import { UNSENT_ERROR_PARTIES } from '../../protocol/wireNames.ts';
import type { Config } from '../config/config.ts';
import type { ServerState } from './serverState.ts';

export interface StrayErrorDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly state: ServerState;
  readonly persistence: { abort(reason: string): void };
}

const SHOWN_BYTES = 256;
/** The errors that are logged with their ERR prefix. Other ERR errors are logged without it. */
const WITH_CODE: readonly string[] = [
  'ERR syntax error',
  'ERR no such key',
  'ERR index out of range',
  'ERR source and destination objects are the same',
];

const shown = ({ code, text }: ErrorReply): string =>
  code === 'ERR' && !WITH_CODE.includes(text) ? text.slice('ERR '.length) : `-${text}`;

/** Returns the name of the client's last command as the log shows it. */
export const lastCommandForLog = ({ lastCommand }: Client): string =>
  lastCommand === NO_COMMAND ? '<unknown>' : lastCommand;

/** Logs and counts an error caused by `source` (the primary, a replica or the AOF), and aborts if so configured. */
export const reportStrayError = (
  { host, config, state, persistence }: StrayErrorDependencies,
  source: keyof typeof UNSENT_ERROR_PARTIES,
  client: Client,
  reply: ErrorReply,
): void => {
  const { from, to } = UNSENT_ERROR_PARTIES[source];
  const command = lastCommandForLog(client);
  host.log(
    'warning',
    `== CRITICAL == This ${from} is sending an error to its ${to}: '${shown(reply)}' after processing the command '${command}'`,
  );
  state.stats.unexpectedErrors++;
  const { backlog } = state.history;
  if (source === 'primary' && backlog !== null && backlog.length > 0) {
    host.log(
      'warning',
      `Latest backlog is: '${quote(backlog.read(Math.max(backlog.start, backlog.end - SHOWN_BYTES)))}'`,
    );
  }
  const behaviour = config.text('propagation-error-behavior');
  const isFatal =
    source === 'primary'
      ? config.flag('replica-read-only') && behaviour !== 'ignore'
      : source === 'file' && behaviour === 'panic';
  if (isFatal)
    persistence.abort(`This ${from} panicked sending an error to its ${to} after processing the command '${command}'`);
};
