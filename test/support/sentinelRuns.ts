/** Starts a sentinel briefly, to see whether it accepts a configuration file. */
import { spawn } from 'node:child_process';
import { SENTINEL } from './programs.ts';
import type { ServerKind } from './redisServer.ts';

/** The time after which a sentinel that has not exited is assumed to be serving. */
const RUN_MS_MAX = 10_000;

export interface SentinelRun {
  /** The exit status, or null if the sentinel started successfully and was killed. */
  readonly status: number | null;
  /** The combined stdout and stderr. */
  readonly said: string;
}

/** Runs a sentinel until it exits, or until it logs its ID and is killed. */
export const runSentinel = (kind: ServerKind, file: string, directory: string): Promise<SentinelRun> =>
  new Promise((resolve) => {
    const child =
      kind === 'redis'
        ? spawn('redis-server', [file, '--sentinel'], { cwd: directory })
        : spawn(process.execPath, [SENTINEL, file], { cwd: directory });
    let said = '';
    const late = setTimeout(() => child.kill('SIGKILL'), RUN_MS_MAX);
    const take = (chunk: string): void => {
      said += chunk;
      if (said.includes('Sentinel ID is')) child.kill('SIGKILL');
    };
    child.stdout.setEncoding('latin1').on('data', take);
    child.stderr.setEncoding('latin1').on('data', take);
    child.on('close', (status) => {
      clearTimeout(late);
      resolve({ status, said });
    });
  });
