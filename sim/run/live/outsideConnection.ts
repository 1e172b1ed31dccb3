/**
 * The caller's side of an external client's connection. Each operation on it enters the run as a recorded `Arrival`.
 */
import type { KeepAliveTiming } from '../../../engine/host.ts';
import type { Bytes, Connection, ConnectionHandlers } from '../../../engine/index.ts';
import { connectionEndpointsOf } from '../../applications/appHost.ts';
import type { ClientSecrets } from '../../applications/clientSecrets.ts';
import type { OutsideClient } from '../../applications/outside/outsideClient.ts';
import { redactingConnection, restoringSecrets } from '../../applications/redactingHost.ts';
import type { Arrival } from '../../model/results/recordings.ts';

/** Backpressure starts when this many written bytes are waiting to enter the simulation. */
const QUEUED_BYTES_MAX = 256 * 1024;

/** One connection of an external client. */
export interface OutsideEnd {
  readonly client: OutsideClient;
  readonly number: number;
  /** Called for each socket operation, with the length of its data. */
  readonly arrived: (length: number) => void;
  /** Returns the socket operation that writes a chunk. */
  readonly writing: (atMicros: number, chunk: Bytes) => Arrival;
}

/** A connection of an external client, from the attempt to open it on. */
export interface OutsideAttempt {
  cancel(): void;
  /** Whether the connection lasts, and has written data that has not entered the run yet. */
  isWriting(): boolean;
}

/** Passes the events of the connection to `handlers`, and the connection itself to `opened` once it is open. */
export const attachOutside = (
  { client, number, arrived, writing }: OutsideEnd,
  handlers: ConnectionHandlers,
  opened: (connection: Connection) => void,
): OutsideAttempt => {
  let queued = 0;
  let hasRoom = true;
  let isWaiting = false;
  const isWritable = (): boolean => hasRoom && queued < QUEUED_BYTES_MAX;
  const wake = (): void => {
    if (!isWaiting || !isWritable()) return;
    isWaiting = false;
    handlers.onWritable();
  };
  const act = (what: 'close' | 'shutdown' | 'reset' | 'pause' | 'resume') => (): void => {
    if (!client.listeners.has(number)) return;
    if (what === 'close' || what === 'reset') client.listeners.delete(number);
    client.arrive([client.nextMicros, what, number]);
    arrived(0);
  };
  const write = (chunk: Bytes): boolean => {
    if (!client.listeners.has(number)) return true;
    queued += chunk.length;
    client.arrive(writing(client.nextMicros, chunk));
    arrived(chunk.length);
    isWaiting ||= !isWritable();
    return !isWaiting;
  };
  const keepAlive = (...timing: KeepAliveTiming): void => {
    client.arrive([client.nextMicros, 'keepAlive', number, ...timing]);
    arrived(0);
  };
  client.listeners.set(number, {
    onOpened: (inner) => {
      const acts = { close: act('close'), reset: act('reset'), pause: act('pause'), resume: act('resume') };
      opened({ ...connectionEndpointsOf(inner), ...acts, shutdown: act('shutdown'), keepAlive, write });
    },
    onData: (chunk) => handlers.onData(chunk),
    onEnd: () => handlers.onEnd?.() ?? false,
    onWritten: (length, isFree) => {
      queued -= length;
      hasRoom = isFree;
      wake();
    },
    onWritable: () => {
      hasRoom = true;
      wake();
    },
    onClose: (problem) => handlers.onClose(problem),
  });
  return { cancel: act('reset'), isWriting: () => queued > 0 && client.listeners.has(number) };
};

/** Opens a connection from an external client to a server. Its secrets are redacted before they enter the run. */
export const connectOutside = (
  client: OutsideClient,
  secrets: ClientSecrets,
  destination: readonly [host: Bytes, port: number] | readonly [host: Bytes, port: number, isTls: boolean],
  handlers: ConnectionHandlers,
  opened: (connection: Connection) => void,
  arrived: OutsideEnd['arrived'],
): OutsideAttempt => {
  const number = client.connections;
  const onData = (chunk: Bytes): void => handlers.onData(chunk);
  const attempt = attachOutside(
    { client, number, arrived, writing: (atMicros, chunk) => [atMicros, 'write', number, chunk] },
    {
      onData: restoringSecrets(onData, secrets),
      onWritable: () => handlers.onWritable(),
      onClose: (problem) => handlers.onClose(problem),
    },
    (connection) => opened(redactingConnection(connection, secrets, true)),
  );
  client.arrive([client.nextMicros, 'connect', number, ...destination]);
  arrived(0);
  return attempt;
};
