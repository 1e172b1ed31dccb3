/**
 * `daemonize`: the server continues as a background process in a session of its own, without a terminal. Node cannot
 * fork, so the program is started again with the same arguments and gets the same standard input. Unlike in
 * redis-server, the new process has its own ID from the start.
 * Source: daemonize in server.c of Redis 7.0, for behaviour.
 */
import { spawn } from 'node:child_process';
import type { Bytes } from '../core/bytes.ts';

/** Environment variable that marks the background process. */
const DAEMON = 'FAULTLINE_DAEMON';

export const isDaemon = (): boolean => process.env[DAEMON] === '1';

/** Starts the background process. This process exits with status 0 when the other one has its standard input. */
export const becomeDaemon = (workingDirectory: string, standardInput: Bytes): void => {
  const child = spawn(process.execPath, [...process.execArgv, ...process.argv.slice(1)], {
    cwd: workingDirectory,
    detached: true,
    env: { ...process.env, [DAEMON]: '1' },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  child.stdin.on('error', () => {});
  child.stdin.end(standardInput, 'latin1');
  child.unref();
};

/** Removes the variable, so that child processes are not taken for the background process. */
export const forgetDaemon = (): void => {
  delete process.env[DAEMON];
};
