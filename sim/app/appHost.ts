/**
 * What an application can do to the world: a small part of the Host. It has no other way, so whatever it does can be
 * seen here, put on a tape, and played back without it.
 */
import type { Bytes, Connection, ConnectionHandlers, Host, Ms, NetError } from '../../engine/index.ts';

export interface AppHost extends Pick<
  Host,
  'pid' | 'wallMs' | 'monotonicMicros' | 'setTimer' | 'clearTimer' | 'entropy' | 'resolve' | 'exit'
> {
  /** `handler` hears SIGTERM, and ends the program when that is done. */
  onTerminate(handler: () => void): void;
  /** A line of output. */
  say(line: string): void;
  /**
   * Its code asks a client library for something. Returns what is to be called when it gets an answer (null) or an
   * error.
   */
  call(command: string): (error: string | null) => void;
  /** `keepAliveMs`: idle time before TCP asks whether the other machine is still there; 0: it never does. */
  connect(
    address: Bytes,
    port: number,
    keepAliveMs: Ms,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
  ): { cancel(): void };
}

type Ends = Pick<Connection, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort'>;

/** For a connection that stands in the place of this one. */
export const endsOf = ({ localAddress, localPort, remoteAddress, remotePort }: Connection): Ends => ({
  localAddress,
  localPort,
  remoteAddress,
  remotePort,
});
