/**
 * An application's `console`: Node's `Console` on the simulated process's output, with simulated time for
 * `console.time` and the application's stack for `console.trace`.
 */
import { Console } from 'node:console';
import { format } from 'node:util';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

export interface ConsoleDependencies {
  /** The simulated process's standard output. */
  readonly stdout: NodeJS.WritableStream;
  readonly stderr: NodeJS.WritableStream;
  nowMs(): number;
  /** Returns the caller's stack trace. */
  stack(): string;
}

export const consoleOf = ({ stdout, stderr, nowMs, stack }: ConsoleDependencies): object => {
  const own = new Console({ stdout, stderr });
  const begun = new Map<string, number>();
  const log = (label: string, values: readonly unknown[]): void => {
    const since = begun.get(label);
    if (since === undefined) own.warn(`No such label '${label}' for console.time()`);
    else own.log('%s: %s', label, durationText(nowMs() - since), ...values);
  };
  return Object.assign(own, {
    time: (label = 'default') => void begun.set(label, nowMs()),
    timeLog: (label = 'default', ...values: readonly unknown[]) => log(label, values),
    timeEnd: (label = 'default') => {
      log(label, []);
      begun.delete(label);
    },
    trace: (...values: readonly unknown[]) => own.error(`Trace: ${format(...values)}\n${stack()}`),
  });
};

const durationText = (ms: number): string =>
  ms < MS_PER_SECOND ? `${Number(ms.toFixed(3))}ms` : `${(ms / MS_PER_SECOND).toFixed(3)}s`;
