/** Wraps an application's Host to observe its connections and output. */
import { type Connection, type Host, bytes } from '../../engine/index.ts';
import type { AppCalls } from './appCalls.ts';
import { type AppHost, connectionEndpointsOf } from './appHost.ts';
import type { AppConnectionTraffic } from './appConnection.ts';
import type { AppTraffic } from './appTraffic.ts';

export interface AppObservers {
  readonly traffic: AppTraffic;
  /** `address:port` of each sentinel. */
  readonly sentinels: ReadonlySet<string>;
  readonly calls: AppCalls;
  /** Called with each line that the application prints. */
  said(line: string): void;
  exits(status: number): void;
  onTerminate(handler: () => void): void;
}

export const watchedHost = (
  host: Host,
  { traffic, sentinels, calls, said, exits, onTerminate }: AppObservers,
): AppHost => ({
  pid: host.pid,
  onTerminate,
  wallMs: () => host.wallMs(),
  monotonicMicros: () => host.monotonicMicros(),
  entropy: (count) => host.entropy(count),
  setTimer: (delayMs, callback) => host.setTimer(delayMs, callback),
  clearTimer: (timer) => host.clearTimer(timer),
  call: (command, role) => calls.begin(command, role),
  subscribes: (channel, isWanted) => traffic.health.wants(channel, isWanted),
  resolve: (name, done) => host.resolve(name, done),
  exit: (status) => {
    exits(status);
    host.exit(status);
  },
  say: (line) => {
    host.log('notice', line);
    said(line);
  },
  connect: (address, port, keepAliveMs, handlers, opened, isTls) => {
    const log = traffic.open(bytes(`${address}:${port}`), !sentinels.has(`${address}:${port}`));
    const attempt = host.connect(
      address,
      port,
      { keepAliveMs, bind: null, ...(isTls !== undefined && { isTls }) },
      {
        onData: (chunk) => {
          log.received(chunk);
          handlers.onData(chunk);
        },
        onWritable: () => handlers.onWritable(),
        onClose: (problem) => {
          log.ended(true);
          handlers.onClose(problem);
        },
      },
      (result) => {
        if (typeof result === 'string') log.ended(true);
        else log.opened(result);
        opened(typeof result === 'string' ? result : watchedConnection(result, log));
      },
    );
    return {
      cancel: (): void => {
        log.ended(false);
        attempt.cancel();
      },
    };
  },
});

const watchedConnection = (connection: Connection, log: AppConnectionTraffic): Connection => ({
  ...connectionEndpointsOf(connection),
  keepAlive: (...timing) => connection.keepAlive?.(...timing),
  pause: () => connection.pause(),
  resume: () => connection.resume(),
  write: (chunk) => {
    log.wrote(chunk);
    return connection.write(chunk);
  },
  close: () => {
    log.ended(false);
    connection.close();
  },
  // After a half-close, replies to earlier requests may still arrive.
  shutdown: () => {
    log.left();
    connection.shutdown?.();
  },
  reset: () => {
    log.ended(false);
    connection.reset();
  },
});
