/**
 * TLS as programs notice it: a connection is open one round trip later, both programs have to take part in that, and
 * each holds the other's certificate against its own clock. What is said is not encrypted, and stays as long as it is.
 *
 *     connecting --TCP is open--> greeted --the whole answer--> open         a wrong answer, an expired certificate: reset
 *
 * Source: RFC 8446 (one round trip, certificates on both sides as Redis has them by default).
 */
import { type Bytes, bytes } from '../../engine/core/bytes.ts';
import type { Connection, ConnectionHandlers, NetError } from '../../engine/host.ts';

/** As long as usual ones: a greeting, and an answer with a chain of two certificates. */
const GREETING: Bytes = bytes('TLS hello'.padEnd(512, '\0'));
const ANSWER: Bytes = bytes('TLS certificate'.padEnd(3000, '\0'));
/** Keys and signatures, on either side. */
export const HANDSHAKE_NANOS = 400_000;

export interface TlsParty {
  /** Whether certificates have not expired by its clock. */
  readonly isInTime: () => boolean;
  readonly work: () => void;
}

/** Each text from its beginning, as far as it is there. */
const fits = (heard: string, expected: Bytes): boolean =>
  heard.length < expected.length ? expected.startsWith(heard) : heard.startsWith(expected);

/** For a port that speaks TLS. Whoever does not greet is cut off. */
export const acceptTls =
  (accept: (connection: Connection) => ConnectionHandlers, party: TlsParty) =>
  (connection: Connection): ConnectionHandlers => {
    let handlers: ConnectionHandlers | null = null;
    let heard = '';
    return {
      onData: (chunk) => {
        if (handlers !== null) return handlers.onData(chunk);
        heard += chunk;
        if (!fits(heard, GREETING)) return connection.reset();
        if (heard.length < GREETING.length) return;
        if (!party.isInTime()) return connection.reset();
        party.work();
        connection.write(ANSWER);
        handlers = accept(connection);
        if (heard.length > GREETING.length) handlers.onData(bytes(heard.slice(GREETING.length)));
      },
      onWritable: () => handlers?.onWritable(),
      onClose: (error) => handlers?.onClose(error),
    };
  };

export interface TlsAttempt {
  readonly handlers: ConnectionHandlers;
  readonly opened: (result: Connection | NetError) => void;
  /** Gives it up if it is not open yet. */
  readonly cancel: () => void;
}

/** For who connects: what to hand to the network in place of his own handlers. */
export const connectTls = (
  handlers: ConnectionHandlers,
  opened: (result: Connection | NetError) => void,
  party: TlsParty,
): TlsAttempt => {
  let connection: Connection | null = null;
  let state: 'greeting' | 'open' | 'over' = 'greeting';
  let heard = '';
  const fail = (error: NetError): void => {
    if (state !== 'greeting') return;
    state = 'over';
    connection?.reset();
    opened(error);
  };
  return {
    opened: (result) => {
      if (typeof result === 'string') return fail(result);
      connection = result;
      result.write(GREETING);
    },
    handlers: {
      onData: (chunk) => {
        if (state === 'open') return handlers.onData(chunk);
        heard += chunk;
        if (!fits(heard, ANSWER)) return fail('reset');
        if (heard.length < ANSWER.length || connection === null) return;
        if (!party.isInTime()) return fail('reset');
        party.work();
        state = 'open';
        opened(connection);
        if (heard.length > ANSWER.length) handlers.onData(bytes(heard.slice(ANSWER.length)));
      },
      onWritable: () => {
        if (state === 'open') handlers.onWritable();
      },
      onClose: (error) => (state === 'open' ? handlers.onClose(error) : fail(error ?? 'reset')),
    },
    cancel: () => {
      if (state === 'greeting') connection?.reset();
      state = state === 'greeting' ? 'over' : state;
    },
  };
};
