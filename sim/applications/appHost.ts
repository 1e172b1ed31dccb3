/**
 * The subset of `Host` (clocks, timers, network and so on) through which an application's arrivals or its recording act
 * on the simulation. Everything that passes it is observed.
 */
import type { Bytes, Connection, ConnectionHandlers, Host, Ms, NetError } from '../../engine/index.ts';
import type { RestartPolicy } from '../model/topology/topology.ts';

/**
 * An instance of an application from `app()`. It runs outside the kernel, as a program. Its activity is observed
 * on its connections, and the write ledger tracks everything that it writes.
 */
export interface AppWorkload {
  /** A name that is unique within the simulation. */
  readonly name: string;
  readonly zone: string;
  readonly restart: RestartPolicy;
  /** Secrets other than the deployment's passwords. They are redacted from what the application prints and sends. */
  readonly secrets: readonly string[];
  /** Patterns such as `SET order:*` for the commands whose success determines the application's downtime. */
  readonly progress?: readonly string[];
}

/**
 * The role of a client library call: `part` for a command inside a transaction, whose result arrives with the
 * transaction's, and otherwise `whole`.
 */
export type CallRole = 'whole' | 'part';

/** The handle of an observed client library call. Invoke it with `null` on a reply, or with the error message. */
export interface WatchedCall {
  (error: string | null): void;
  /** Announces that the library is about to send `command` again for this call. */
  retried(command: string): void;
  /** Announces that the library is writing this call's command to a socket, which it may do even after a timeout. */
  written(): void;
  /** Announces that the application has closed the client, and so waits for the call no longer. */
  dropped(): void;
}

export interface AppHost extends Pick<
  Host,
  'pid' | 'wallMs' | 'monotonicMicros' | 'setTimer' | 'clearTimer' | 'entropy' | 'resolve' | 'exit'
> {
  /** Registers a SIGTERM handler. The handler is responsible for exiting the application when it has finished. */
  onTerminate(handler: () => void): void;
  /** Writes a line of output. */
  say(line: string): void;
  /**
   * Records a call from the application to a client library. `command` is '' if it is not known yet. Pass `role` only
   * if every retry by the library will be reported through `WatchedCall.retried`.
   */
  call(command: string, role?: CallRole): WatchedCall;
  /**
   * Records that one of the application's Redis clients has been asked to subscribe to a channel or pattern
   * (`isWanted`), or to unsubscribe from it, whether or not that client is connected.
   */
  subscribes(channel: Bytes, isWanted: boolean): void;
  /**
   * Opens a connection. `keepAliveMs` is the idle time before TCP keepalive probes are sent; 0 disables them. Without
   * `isTls`, the connection uses TLS exactly if the server's port does.
   */
  connect(
    address: Bytes,
    port: number,
    keepAliveMs: Ms,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
    isTls?: boolean,
  ): { cancel(): void };
}

/** The part of the host that an application tells what its connections do not show. */
export type AppObserver = Pick<AppHost, 'say' | 'call' | 'subscribes'>;

type ConnectionEndpoints = Pick<Connection, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort'>;

/** Returns a connection's addresses and ports, for building a wrapper around it. */
export const connectionEndpointsOf = ({
  localAddress,
  localPort,
  remoteAddress,
  remotePort,
}: Connection): ConnectionEndpoints => ({ localAddress, localPort, remoteAddress, remotePort });
