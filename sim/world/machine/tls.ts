/**
 * Models the visible effects of TLS. The handshake adds one round trip, and stalls while either process is paused or
 * busy. Each side checks the certificate's expiry against its own clock. Data is not encrypted, and keeps its length.
 *
 *     connecting --TCP is open--> hello sent --complete reply--> open
 *     an invalid reply or an expired certificate resets the connection
 *
 * Source: RFC 8446 (one round trip, certificates on both sides as Redis has them by default).
 */
import { type Bytes, bytes } from '../../../engine/core/bytes.ts';
import type { Connection, ConnectionHandlers, NetError } from '../../../engine/host.ts';

/** Handshake messages of typical size: the client's hello, and the server's reply with a chain of two certificates. */
const CLIENT_HELLO: Bytes = bytes('TLS hello'.padEnd(512, '\0'));
const SERVER_HELLO: Bytes = bytes('TLS certificate'.padEnd(3000, '\0'));
/** The CPU time for the handshake's key exchange and signatures, on each side. */
export const HANDSHAKE_NANOS = 400_000;

export interface TlsParty {
  /** Returns whether the certificates are still valid according to this side's clock. */
  readonly isInTime: () => boolean;
  readonly work: () => void;
}

/** Returns whether the bytes received so far match the start of the expected handshake message. */
const matchesSoFar = (received: string, expected: Bytes): boolean =>
  received.length < expected.length ? expected.startsWith(received) : received.startsWith(expected);

/** Wraps an accept callback in the server side of the TLS handshake. A client that sends anything else is reset. */
export const acceptTls =
  (accept: (connection: Connection) => ConnectionHandlers, party: TlsParty) =>
  (connection: Connection): ConnectionHandlers => {
    let handlers: ConnectionHandlers | null = null;
    let received = '';
    return {
      onData: (chunk) => {
        if (handlers !== null) return handlers.onData(chunk);
        received += chunk;
        if (!matchesSoFar(received, CLIENT_HELLO)) return connection.reset();
        if (received.length < CLIENT_HELLO.length) return;
        if (!party.isInTime()) return connection.reset();
        party.work();
        connection.write(SERVER_HELLO);
        handlers = accept(connection);
        if (received.length > CLIENT_HELLO.length) handlers.onData(bytes(received.slice(CLIENT_HELLO.length)));
      },
      onWritable: () => handlers?.onWritable(),
      onEnd: () => handlers?.onEnd?.() ?? false,
      onClose: (error) => handlers?.onClose(error),
    };
  };

export interface TlsAttempt {
  readonly handlers: ConnectionHandlers;
  readonly opened: (result: Connection | NetError) => void;
  /** Aborts the connection if the handshake has not finished. */
  readonly cancel: () => void;
}

/**
 * Wraps a client's callbacks in the client side of the TLS handshake. The caller connects with the returned `handlers`
 * and `opened` in place of its own.
 */
export const connectTls = (
  handlers: ConnectionHandlers,
  opened: (result: Connection | NetError) => void,
  party: TlsParty,
): TlsAttempt => {
  let connection: Connection | null = null;
  let state: 'greeting' | 'open' | 'over' = 'greeting';
  let received = '';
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
      result.write(CLIENT_HELLO);
    },
    handlers: {
      onData: (chunk) => {
        if (state === 'open') return handlers.onData(chunk);
        received += chunk;
        if (!matchesSoFar(received, SERVER_HELLO)) return fail('reset');
        if (received.length < SERVER_HELLO.length || connection === null) return;
        if (!party.isInTime()) return fail('reset');
        party.work();
        state = 'open';
        opened(connection);
        if (received.length > SERVER_HELLO.length) handlers.onData(bytes(received.slice(SERVER_HELLO.length)));
      },
      onWritable: () => {
        if (state === 'open') handlers.onWritable();
      },
      onEnd: () => state === 'open' && handlers.onEnd?.() === true,
      onClose: (error) => (state === 'open' ? handlers.onClose(error) : fail(error ?? 'reset')),
    },
    cancel: () => {
      if (state === 'greeting') connection?.reset();
      state = state === 'greeting' ? 'over' : state;
    },
  };
};
