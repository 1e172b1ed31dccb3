/**
 * `daemonize`: the server continues as a background process in a new session, without a terminal. Node.js cannot fork,
 * so the program is spawned again with the same arguments and standard input. Unlike in redis-server, the new process
 * has its own PID from the start.
 * Source: daemonize in server.c of Redis 7.0, for behaviour.
 */
import { spawn } from 'node:child_process';
import type { Bytes } from '../core/bytes.ts';

/** Environment variable that marks the background process. */
const DAEMON = 'FAULTLINE_DAEMON';

export const isDaemon = (): boolean => process.env[DAEMON] === '1';

/** Spawns the background process. This process exits with status 0 once it has passed on the standard input. */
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

/** Unsets FAULTLINE_DAEMON, so that child processes are not mistaken for the background process. */
export const forgetDaemon = (): void => {
  delete process.env[DAEMON];
};
