/**
 * An error in answer to our primary's stream, to a replica, or to an append-only file that is loaded. It is never sent;
 * but a command that fails in the stream means that the data of both differ from then on, so it is logged, counted, and
 * by `propagation-error-behavior` ends the process.
 * Source: afterErrorReply in networking.c and showLatestBacklog in replication.c of Redis 7.0, for behaviour.
 */
import { type Client, NO_COMMAND } from '../../commands/client.ts';
import { quote } from '../../core/bytes.ts';
import type { Host } from '../../host.ts';
import type { ErrorReply } from '../../protocol/reply.ts';
import { STRAY_ERROR_ENDS } from '../../protocol/wireNames.ts';
import type { Config } from '../config/config.ts';
import type { ServerState } from './serverState.ts';

export interface StrayErrorParts {
  readonly host: Host;
  readonly config: Config;
  readonly state: ServerState;
  readonly persistence: { abort(reason: string): void };
}

const SHOWN_BYTES = 256;
/** The log has these with their code, and other errors of the code ERR without it. */
const WITH_CODE: readonly string[] = [
  'ERR syntax error',
  'ERR no such key',
  'ERR index out of range',
  'ERR source and destination objects are the same',
];

const shown = ({ code, text }: ErrorReply): string =>
  code === 'ERR' && !WITH_CODE.includes(text) ? text.slice('ERR '.length) : `-${text}`;

/** The client's last command. */
export const namedInLog = ({ lastCommand }: Client): string => (lastCommand === NO_COMMAND ? '<unknown>' : lastCommand);

/** `asker`: who is answered. */
export const reportStrayError = (
  { host, config, state, persistence }: StrayErrorParts,
  asker: keyof typeof STRAY_ERROR_ENDS,
  client: Client,
  reply: ErrorReply,
): void => {
  const { from, to } = STRAY_ERROR_ENDS[asker];
  const command = namedInLog(client);
  host.log(
    'warning',
    `== CRITICAL == This ${from} is sending an error to its ${to}: '${shown(reply)}' after processing the command '${command}'`,
  );
  state.stats.unexpectedErrors++;
  const { backlog } = state.history;
  if (asker === 'primary' && backlog !== null && backlog.length > 0) {
    host.log(
      'warning',
      `Latest backlog is: '${quote(backlog.read(Math.max(backlog.start, backlog.end - SHOWN_BYTES)))}'`,
    );
  }
  const behaviour = config.text('propagation-error-behavior');
  const isFatal =
    asker === 'primary'
      ? config.flag('replica-read-only') && behaviour !== 'ignore'
      : asker === 'file' && behaviour === 'panic';
  if (isFatal)
    persistence.abort(`This ${from} panicked sending an error to its ${to} after processing the command '${command}'`);
};
