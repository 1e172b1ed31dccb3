/**
 * Follows CLIENT REPLY on one connection, to know which commands get no reply.
 *
 * Source: Redis, "CLIENT REPLY" and "RESET".
 */
import { ErrorReply, type Reply } from '../../../../engine/index.ts';

/** The errors with which a server rejects CLIENT REPLY itself, so that the mode stays. */
const REJECTED = /^NOAUTH|'client\b|`client`/i;

/** Returns the mode that a command asks for, or null if it is not CLIENT REPLY. */
export const replyModeOf = (argv: readonly string[]): string | null =>
  argv.length === 3 ? (/^client reply (on|off|skip)$/i.exec(argv.join(' '))?.[1]?.toLowerCase() ?? null) : null;

/** Whether `reply` is the error with which the server has rejected `argv`, a CLIENT REPLY. */
export const rejectsReplyMode = (argv: readonly string[], reply: Reply): boolean =>
  reply instanceof ErrorReply && replyModeOf(argv) !== null && REJECTED.test(reply.text);

export class ReplyMode {
  private mode: 'on' | 'off' | 'skip' = 'on';

  /** Takes the connection's next command, and returns whether it gets no reply. A queued one changes no mode. */
  silences(name: string, argv: readonly string[], isQueued: boolean): boolean {
    const asked = name === 'reset' ? 'on' : name === 'client' && !isQueued ? replyModeOf(argv) : null;
    const before = this.mode;
    if (asked === 'on' || asked === 'off') this.mode = asked;
    else if (before !== 'off') this.mode = asked === 'skip' ? asked : 'on';
    // The confirmations of Pub/Sub are sent in every mode.
    return asked === null ? before !== 'on' && !name.endsWith('subscribe') : asked !== 'on';
  }
}
