/** Observes the replies that data nodes give to a real sentinel's commands, which the sentinel does not log. */
import { COMMAND_SLAVEOF, type Connection, ErrorReply, type Host, bytes } from '../../../../engine/index.ts';
import { errorKind } from '../../../../engine/core/obstacles.ts';
import type { ConnectionObserver } from '../kernel/kernelObserver.ts';
import { type Request, Requests } from './requests.ts';

const VALID_PING_ERRORS = /^(?:LOADING|MASTERDOWN)/;

/** Infers the standard name of a command in a sentinel's reconfiguration MULTI. The command may have been renamed. */
const commandOf = ({ argv }: Request): string => {
  const second = argv[1]?.toLowerCase();
  if (second === 'rewrite') return 'CONFIG';
  if (second === 'kill') return 'CLIENT';
  return argv.length === 3 ? COMMAND_SLAVEOF.toUpperCase() : 'FAILOVER';
};

/** Observes a connection that a sentinel has opened. Calls `alive` with the peer's address on each valid PING reply. */
export const sentinelCommandObserver = (
  host: Host,
  { remoteAddress, remotePort }: Connection,
  alive: (instance: string) => void,
): ConnectionObserver => {
  const instance = bytes(`${remoteAddress}:${remotePort}`);
  /** The errors since MULTI; null outside a transaction. */
  let errors: { readonly command: string; readonly error: string }[] | null = null;
  return Requests.sent({
    received: () => undefined,
    answered: (request, reply) => {
      const { name } = request;
      const error = reply instanceof ErrorReply ? errorKind(reply.text) : null;
      if (name === 'ping' && error !== null && !VALID_PING_ERRORS.test(error))
        host.obstacle?.({ kind: 'pingRefused', instance, error });
      else if (name === 'ping') alive(instance);
      if (name === 'multi') errors = error === null ? [] : null;
      else if (error !== null) errors?.push({ command: name === 'exec' ? 'EXEC' : commandOf(request), error });
      if (name !== 'exec') return;
      if (errors?.[0] !== undefined) host.obstacle?.({ kind: 'orderRefused', instance, ...errors[0] });
      errors = null;
    },
  });
};
