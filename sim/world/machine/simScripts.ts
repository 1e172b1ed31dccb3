/**
 * Simulates a sentinel's notification and client reconfiguration scripts without running them. Each start is recorded
 * in the trace with its path and arguments. A script takes a fixed time in parallel with the process that started it,
 * and succeeds unless it is killed.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { hashText } from '../../../engine/core/hash.ts';
import { micros, MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { RunningScript, ScriptResult, Scripts } from '../../../engine/host.ts';
import { KIND } from '../../base/time/kinds.ts';
import { Callback, type Incarnation } from './incarnation.ts';

/** How long a script takes. */
export const SCRIPT_MS = 20;
const SIGKILL = 9;

export class SimScripts implements Scripts {
  private readonly running: Incarnation;

  constructor(running: Incarnation) {
    this.running = running;
  }

  /** Scripts in a topology belong to images that are not available here, so all are assumed to exist. */
  isExecutable(_path: Bytes): boolean {
    return true;
  }

  run(path: Bytes, args: readonly Bytes[], done: (result: ScriptResult) => void): RunningScript | null {
    const { running } = this;
    const { kernel } = running;
    if (!running.isAlive) return null;
    const pid = running.machine.newPid();
    kernel.observe(
      KIND.script,
      running.node,
      pid,
      hashText([path, ...args].join(' ')),
      kernel.tracing ? { path, arguments: args, pid } : null,
    );
    const end = (result: ScriptResult, afterMicros: number): Callback => {
      const callback = new Callback(KIND.childDone, running, pid, () => done(result));
      kernel.schedule(callback, micros(running.currentMicros() + afterMicros));
      return callback;
    };
    let ending: Callback | null = end({ exitStatus: 0, signal: 0 }, SCRIPT_MS * MICROS_PER_MS);
    return {
      pid,
      kill: (): void => {
        if (ending === null || !running.isAlive || !kernel.cancel(ending)) return;
        ending = null;
        end({ exitStatus: 0, signal: SIGKILL }, 0);
      },
    };
  }
}
