/**
 * A stub `AppHost` whose timers never fire and whose connections never open. It is used to read a user module's exports
 * before a run.
 */
import { type Timer, micros, unixMs } from '../../../engine/index.ts';
import type { AppHost } from '../../../sim/applications/appHost.ts';

const nothing = (): void => {};

/** Creates a stub `AppHost` that does nothing except pass printed lines to `log`. */
export const idleHost = (log: (line: string) => void): AppHost => ({
  pid: 1,
  wallMs: () => unixMs(0),
  monotonicMicros: () => micros(0),
  entropy: (count) => '\0'.repeat(count) as ReturnType<AppHost['entropy']>,
  setTimer: (): Timer => ({ timer: true }),
  clearTimer: nothing,
  resolve: nothing,
  connect: () => ({ cancel: nothing }),
  say: (line) => log(line),
  exit: nothing,
  call: () => Object.assign(() => {}, { retried: nothing, written: nothing, dropped: nothing }),
  subscribes: nothing,
  onTerminate: nothing,
});
