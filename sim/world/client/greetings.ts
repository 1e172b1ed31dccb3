/**
 * The handshake commands that a client sends right after connecting, and the replies that it accepts. If a reply is not
 * accepted, `RedisClient` closes the connection.
 */
import { type Bytes, ErrorReply, type Reply, type Role, bytes, roleOfWord, utf8 } from '../../../engine/index.ts';
import type { Greeting } from './redisClient.ts';

/** Matches text that is already UTF-8 encoded with one character per byte, as a password from a directive is. */
const UTF8_BYTES = /^(?:[\0-\x7f]|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3})*$/;

/** Returns the AUTH handshake step, or no step if there is no password. */
export const authGreetings = (password: string | undefined): readonly Greeting[] =>
  password === undefined
    ? []
    : [
        {
          argv: [bytes('AUTH'), UTF8_BYTES.test(password) ? bytes(password) : utf8(password)],
          refusal: (reply: Reply): string | null => (reply instanceof ErrorReply ? 'the password was refused' : null),
        },
      ];

/** Returns a handshake step that uses ROLE to check that the server has the expected role. */
export const roleGreeting = (role: Role): Greeting => ({
  argv: [bytes('ROLE')],
  refusal: (reply) => (Array.isArray(reply) && roleOfWord(String(reply[0])) === role ? null : `it is no ${role}`),
});

const SUBSCRIBED: Bytes = bytes('subscribe');

export const subscribeGreeting = (channel: Bytes): Greeting => ({
  argv: [bytes('SUBSCRIBE'), channel],
  refusal: (reply) => (Array.isArray(reply) && reply[0] === SUBSCRIBED ? null : 'it lets nobody listen'),
});
