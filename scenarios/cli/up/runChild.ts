/** Runs the command of `faultline up … -- COMMAND`. */
import { once } from 'node:events';
import { constants } from 'node:os';
import { spawn } from 'cross-spawn';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { LiveDeployment } from '../../node/live/liveDeployment.ts';
import type { Display } from './upDisplay.ts';

/** The base exit status of a process terminated by a signal. Shells add the signal's number to it. */
const SIGNAL_STATUS_BASE = 128;
/** The time between forwarding a signal to the command and sending SIGKILL. */
const GRACE_MS = 5000;
/** Matches inherited variables that would point the command at a Redis other than the simulated one. */
const CONNECTION_VARIABLES = /^REDIS_(?:URL|HOST|PORT|NODES|SENTINELS|SENTINEL_NAME|(?:SENTINEL_)?PASSWORD)$/;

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
  const inherited = Object.entries(process.env).filter(([name]) => !CONNECTION_VARIABLES.test(name));
  display.begin();
  const send = (signal: NodeJS.Signals): void => {
    try {
      if (isGroup && child.pid !== undefined) process.kill(-child.pid, signal);
      else child.kill(signal);
    } catch {
      // The process or process group has already exited.
    }
  };
  let killing: NodeJS.Timeout | undefined;
  const interrupt = (signal: NodeJS.Signals): void => {
    if (!isGroup && signal === 'SIGINT') return;
    send(signal);
    killing ??= setTimeout(() => send('SIGKILL'), GRACE_MS).unref();
  };
  const kill = (): void => send('SIGKILL');
  // Install the handlers before starting the command. Otherwise a signal could terminate this process and leave the
  // command running.
  for (const signal of signals) process.on(signal, interrupt);
  // On Windows, Node's own spawn cannot start scripts such as npm.cmd.
  const child = spawn(program, args, {
    env: { ...Object.fromEntries(inherited), ...live.env },
    stdio: ['inherit', display.ownsStdout ? process.stderr : 'inherit', 'inherit'],
    detached: isGroup,
  });
  const dismiss = guard(child.pid, isGroup);
  process.on('exit', kill);
  void live.ended.then((error) => error === null || interrupt('SIGTERM'));
  try {
    const [status, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
    return status ?? SIGNAL_STATUS_BASE + constants.signals[signal];
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    throw new ConfigError(
      code === 'ENOENT' ? said`${program}: command not found` : said`${program}: cannot be started (${code})`,
    );
  } finally {
    kill();
    dismiss();
    clearTimeout(killing);
    process.off('exit', kill);
    for (const signal of signals) process.off(signal, interrupt);
  }
};

/**
 * A shell script that waits for its own stdin to close, and then kills the user's command. That stdin is a pipe from
 * this process, so it closes when this process dies, even by SIGKILL.
 */
const GUARD = `trap '' INT HUP TERM; read -r _; kill -TERM "$0" && sleep ${GRACE_MS / 1000} && kill -KILL "$0"`;

/**
 * Starts a watchdog shell that terminates the command if this process is killed. Returns a function that cancels it.
 */
const guard = (pid: number | undefined, isGroup: boolean): (() => void) => {
  if (pid === undefined || process.platform === 'win32') return () => undefined;
  const shell = spawn('/bin/sh', ['-c', GUARD, String(isGroup ? -pid : pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  shell.on('error', () => undefined);
  return () => void shell.kill('SIGKILL');
};
