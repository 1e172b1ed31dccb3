/**
 * Finds the command for an argument list, or the error if there is none. Source: server.c of Redis 7.0
 * (processCommand).
 */
import { type Bytes, EMPTY, lower } from '../../core/bytes.ts';
import type { Client } from '../../commands/client.ts';
import type { Settings } from '../../commands/settings.ts';
import type { Connection } from '../../host.ts';
import { type ErrorReply, error } from '../../protocol/reply.ts';
import type { Command, CommandTable } from './commandTable.ts';

/** The error about an unknown command quotes at most this many characters of its arguments. */
const QUOTED_ARGUMENTS_MAX = 128;

const LOOPBACK: readonly string[] = ['127.0.0.1', '::1'];

/** Returns whether a directive such as `enable-debug-command` (`yes`, `no` or `local`) admits the client. */
export const isEnabledForClient = (settings: Settings, directive: string, client: Client): boolean => {
  if (!settings.version.behaviour.guardsDebug) return true;
  const setting = settings.text(directive);
  return setting === 'yes' || (setting === 'local' && isLocal(client.connection));
};

/** Returns whether a connection comes from loopback or from a Unix socket, which has no port. */
export const isLocal = ({ remoteAddress, remotePort }: Connection): boolean =>
  LOOPBACK.includes(remoteAddress) || (remotePort === 0 && remoteAddress !== EMPTY);

/** Returns the command or subcommand that `argv` names, or an error. */
export const lookUpCommand = (table: CommandTable, argv: readonly Bytes[]): Command | ErrorReply => {
  const found = table.find(argv[0] as Bytes);
  if (found === undefined) return unknownCommand(argv);
  return found.subcommands === null || (found.runsAlone && argv.length === 1) ? found : subcommand(found, argv);
};

/** Returns the "wrong number of arguments" error, or null if the argument count is valid. */
export const arityError = (command: Command, argumentCount: number): ErrorReply | null =>
  hasArity(command, argumentCount) ? null : error(`ERR wrong number of arguments for '${command.name}' command`);

export const hasArity = (command: Pick<Command, 'arity'>, argumentCount: number): boolean =>
  command.arity > 0 ? argumentCount === command.arity : argumentCount >= -command.arity;

const subcommand = (container: Command, argv: readonly Bytes[]): Command | ErrorReply => {
  if (argv.length < 2) return error(`ERR wrong number of arguments for '${container.name}' command`);
  const found = container.subcommands?.get(lower(argv[1] as Bytes));
  return (
    found ??
    error(
      `ERR unknown subcommand '${(argv[1] as Bytes).slice(0, QUOTED_ARGUMENTS_MAX)}'. ` +
        `Try ${container.name.toUpperCase()} HELP.`,
    )
  );
};

const unknownCommand = (argv: readonly Bytes[]): ErrorReply => {
  let quoted = '';
  for (let index = 1; index < argv.length && quoted.length < QUOTED_ARGUMENTS_MAX; index++) {
    quoted += `'${(argv[index] as Bytes).slice(0, QUOTED_ARGUMENTS_MAX - quoted.length)}' `;
  }
  const name = (argv[0] as Bytes).slice(0, QUOTED_ARGUMENTS_MAX);
  return error(`ERR unknown command '${name}', with args beginning with: ${quoted}`);
};
