/** Wraps an application's Host to observe its connections and output. */
import { type Bytes, type Connection, type Host, bytes } from '../../engine/index.ts';
import type { AppCalls } from './appCalls.ts';
import { type AppHost, connectionEndpointsOf } from './appHost.ts';
import type { AppConnectionTraffic } from './appConnection.ts';
import type { AppTraffic } from './appTraffic.ts';
import { CommandGate, type GateOwner } from './traps/commandGate.ts';

export interface AppObservers {
  readonly owner: GateOwner;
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
  { owner, traffic, sentinels, calls, said, exits, onTerminate }: AppObservers,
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
    const gate = new CommandGate(owner, log);
    const onData = (chunk: Bytes): void => handlers.onData(chunk);
    const attempt = host.connect(
      address,
      port,
      { keepAliveMs, bind: null, ...(isTls !== undefined && { isTls }) },
      {
        onData: (chunk) => gate.receive(chunk, onData),
        onWritable: () => handlers.onWritable(),
        onClose: (problem) => {
          gate.ended(true);
          handlers.onClose(problem);
        },
      },
      (result) => {
        if (typeof result === 'string') gate.ended(true);
        else gate.opened(result);
        opened(typeof result === 'string' ? result : watchedConnection(result, log, gate));
      },
    );
    return {
      cancel: (): void => {
        gate.ended(false);
        attempt.cancel();
      },
    };
  },
});

const watchedConnection = (connection: Connection, log: AppConnectionTraffic, gate: CommandGate): Connection => ({
  ...connectionEndpointsOf(connection),
  keepAlive: (...timing) => connection.keepAlive?.(...timing),
  pause: () => connection.pause(),
  resume: () => connection.resume(),
  write: (chunk) => gate.write(connection, chunk),
  close: () => {
    gate.ended(false);
    connection.close();
  },
  // After a half-close, replies to earlier requests may still arrive.
  shutdown: () => {
    log.left();
    connection.shutdown?.();
  },
  reset: () => {
    gate.ended(false);
    connection.reset();
  },
});
