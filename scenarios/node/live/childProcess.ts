/** What the processes of a user have in common, whether `faultline up` or `faultline sweep` starts them. */
import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

/** The time between a signal that asks a command to end, and SIGKILL. */
export const KILL_GRACE_MS = 5000;
/** The base exit status of a process terminated by a signal. Shells add the signal's number to it. */
const SIGNAL_STATUS_BASE = 128;
/** Matches inherited variables that would point the command at a Redis other than the simulated one. */
const CONNECTION_VARIABLES =
  /^(?:FAULTLINE_URL|REDIS_(?:URL|HOST|PORT|NODES|SENTINELS|SENTINEL_NAME|(?:SENTINEL_)?PASSWORD))$/;

/** Returns this process's variables, with `own` in place of those that locate Redis. */
export const childVariables = (own: Readonly<Record<string, string>>): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !CONNECTION_VARIABLES.test(name))),
  ...own,
});

export const signalStatus = (signal: NodeJS.Signals): number => SIGNAL_STATUS_BASE + constants.signals[signal];

/** Sends a signal to the child, or with `isGroup` to its process group. */
export const signalChild = (child: ChildProcess, isGroup: boolean, signal: NodeJS.Signals): void => {
  try {
    if (isGroup && child.pid !== undefined) process.kill(-child.pid, signal);
    else child.kill(signal);
  } catch {
    // The process or process group has already exited.
  }
};

export const startError = (program: string, error: unknown): ConfigError => {
  const { code = String(error) } = error as NodeJS.ErrnoException;
  return new ConfigError(
    code === 'ENOENT' ? said`${program}: command not found` : said`${program}: cannot be started (${code})`,
  );
};

/**
 * A shell script that waits for its own stdin to close, and then kills the user's command. That stdin is a pipe from
 * this process, so it closes when this process dies, even by SIGKILL.
 */
const GUARD = `trap '' INT HUP TERM; read -r _; kill -TERM "$0" && sleep ${KILL_GRACE_MS / MS_PER_SECOND} && kill -KILL "$0"`;

/** Starts a watchdog shell that terminates the child if this process is killed. Returns a function that cancels it. */
export const guardChild = ({ pid }: ChildProcess, isGroup: boolean): (() => void) => {
  if (pid === undefined || process.platform === 'win32') return () => undefined;
  const shell = spawn('/bin/sh', ['-c', GUARD, String(isGroup ? -pid : pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  shell.on('error', () => undefined);
  return () => void shell.kill('SIGKILL');
};
