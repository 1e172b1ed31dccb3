/**
 * What a client sends to a server right after connecting, and which answers it accepts. If an answer is not accepted,
 * `RedisClient` closes the connection.
 */
import { type Bytes, ErrorReply, type Reply, type Role, bytes, roleOfWord, utf8 } from '../../engine/index.ts';
import type { Greeting } from './redisClient.ts';

/** A password from a directive is already encoded, with one character for each byte. */
const UTF8_BYTES = /^(?:[\0-\x7f]|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3})*$/;

/** AUTH; nothing if there is no password. */
export const authGreetings = (password: string | undefined): readonly Greeting[] =>
  password === undefined
    ? []
    : [
        {
          argv: [bytes('AUTH'), UTF8_BYTES.test(password) ? bytes(password) : utf8(password)],
          refusal: (reply: Reply): string | null => (reply instanceof ErrorReply ? 'the password was refused' : null),
        },
      ];

/** ROLE: the server must have the expected role. */
export const roleGreeting = (role: Role): Greeting => ({
  argv: [bytes('ROLE')],
  refusal: (reply) => (Array.isArray(reply) && roleOfWord(String(reply[0])) === role ? null : `it is no ${role}`),
});

const SUBSCRIBED: Bytes = bytes('subscribe');

export const subscribeGreeting = (channel: Bytes): Greeting => ({
  argv: [bytes('SUBSCRIBE'), channel],
  refusal: (reply) => (Array.isArray(reply) && reply[0] === SUBSCRIBED ? null : 'it lets nobody listen'),
});
