/**
 * The caller's side of an external client's connection. Each operation on it enters the run as a recorded `Arrival`.
 */
import type { KeepAliveTiming } from '../../engine/host.ts';
import type { Bytes, Connection, ConnectionHandlers } from '../../engine/index.ts';
import { connectionEndpointsOf } from '../app/appHost.ts';
import type { ClientSecrets } from '../app/clientSecrets.ts';
import type { OutsideClient } from '../app/outside/outsideClient.ts';
import { redactingConnection, restoringSecrets } from '../app/redactingHost.ts';

/** Backpressure starts when this many written bytes are waiting to enter the simulation. */
const QUEUED_BYTES_MAX = 256 * 1024;

/**
 * Opens a connection for an external client. `arrived` is called for each socket operation, with the length of its
 * data.
 */
export const connectOutside = (
  client: OutsideClient,
  secrets: ClientSecrets,
  destination: readonly [host: Bytes, port: number] | readonly [host: Bytes, port: number, isTls: boolean],
  handlers: ConnectionHandlers,
  opened: (connection: Connection) => void,
  arrived: (length: number) => void,
): { cancel(): void } => {
  const number = client.connections;
  const inData = secrets.guardsData;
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
    client.arrive([client.nextMicros, 'write', number, chunk]);
    arrived(chunk.length);
    isWaiting ||= !isWritable();
    return !isWaiting;
  };
  const keepAlive = (...timing: KeepAliveTiming): void => {
    client.arrive([client.nextMicros, 'keepAlive', number, ...timing]);
    arrived(0);
  };
  const onData = (chunk: Bytes): void => handlers.onData(chunk);
  client.listeners.set(number, {
    onOpened: (inner) => {
      const acts = { close: act('close'), reset: act('reset'), pause: act('pause'), resume: act('resume') };
      opened(
        redactingConnection(
          { ...connectionEndpointsOf(inner), ...acts, shutdown: act('shutdown'), keepAlive, write },
          secrets,
          inData,
        ),
      );
    },
    onData: inData ? restoringSecrets(onData, secrets) : onData,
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
  client.arrive([client.nextMicros, 'connect', number, ...destination]);
  arrived(0);
  return { cancel: act('reset') };
};
