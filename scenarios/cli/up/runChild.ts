/** Runs the command of `faultline up … -- COMMAND`. */
import { once } from 'node:events';
import { spawn } from 'cross-spawn';
import type { LiveDeployment } from '../../node/live/liveDeployment.ts';
import type { Display } from './upDisplay.ts';
import {
  KILL_GRACE_MS,
  childVariables,
  guardChild,
  signalChild,
  signalStatus,
  startError,
} from '../../node/live/childProcess.ts';

/**
 * Runs the command, forwards `signals` to it and returns its exit status. Rejects with `ConfigError` if it cannot
 * start.
 *
 * The command gets its own process group, so that its leftover children can be killed. If stdin is a terminal, the
 * command stays in this process's group: a separate group could not read from the terminal, and Ctrl-C reaches the
 * children anyway.
 */
export const runChild = async (
  live: LiveDeployment,
  [program = '', ...args]: readonly string[],
  signals: readonly NodeJS.Signals[],
  display: Display,
): Promise<number> => {
  const isGroup = !process.stdin.isTTY && process.platform !== 'win32';
  display.begin();
  const send = (signal: NodeJS.Signals): void => signalChild(child, isGroup, signal);
  let killing: NodeJS.Timeout | undefined;
  const interrupt = (signal: NodeJS.Signals): void => {
    if (!isGroup && signal === 'SIGINT') return;
    send(signal);
    killing ??= setTimeout(() => send('SIGKILL'), KILL_GRACE_MS).unref();
  };
  const kill = (): void => send('SIGKILL');
  // Install the handlers before starting the command. Otherwise a signal could terminate this process and leave the
  // command running.
  for (const signal of signals) process.on(signal, interrupt);
  // On Windows, Node's own spawn cannot start scripts such as npm.cmd.
  const child = spawn(program, args, {
    env: childVariables(live.env),
    stdio: ['inherit', display.ownsStdout ? process.stderr : 'inherit', 'inherit'],
    detached: isGroup,
  });
  const dismiss = guardChild(child, isGroup);
  process.on('exit', kill);
  void live.ended.then((error) => error === null || interrupt('SIGTERM'));
  try {
    const [status, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
    return status ?? signalStatus(signal);
  } catch (error) {
    throw startError(program, error);
  } finally {
    kill();
    dismiss();
    clearTimeout(killing);
    process.off('exit', kill);
    for (const signal of signals) process.off(signal, interrupt);
  }
};
