/** How long one command takes, as its own process reports it. */
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';

const ROOT = packageRoot();
const CACHE = join(ROOT, 'build/bench-cache');

/** The times that a command took, in seconds. */
export interface CommandTimes {
  /** The CPU time of all threads. */
  readonly cpu: number;
  readonly elapsed: number;
  /** The time until `check` printed its first row. */
  readonly firstRow?: number;
}

/** A preloaded module that makes stderr look like a terminal, and writes the times to file descriptor 3. */
const REPORTER = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs';
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread) {
    let firstRow;
    const write = process.stderr.write.bind(process.stderr);
    process.stderr.isTTY = true;
    process.stderr.write = (text, ...rest) => {
      if (String(text).includes('writes fail')) firstRow ??= process.uptime();
      return write(text, ...rest);
    };
    process.on('exit', () => {
      const { user, system } = process.cpuUsage();
      writeSync(3, JSON.stringify({ cpu: (user + system) / 1e6, elapsed: process.uptime(), firstRow }));
    });
  }
`)}`;

/** Runs the command of the package in `folder`. Unless `keepsResults`, the result store is emptied first. */
export const commandTimes = (folder: string, words: readonly string[], keepsResults = false): CommandTimes => {
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { bin: { faultline: string } };
  if (!keepsResults) rmSync(join(CACHE, 'faultline/results'), { recursive: true, force: true });
  const { status, output } = spawnSync(
    process.execPath,
    ['--import', REPORTER, join(folder, bin.faultline), ...words],
    {
      cwd: ROOT,
      env: { ...process.env, XDG_CACHE_HOME: CACHE, TERM: 'xterm', FAULTLINE_LANG: 'en' },
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
      maxBuffer: Infinity,
    },
  );
  if (status !== 0) throw new Error(`failed in ${folder}: ${words.join(' ')}\n${String(output[2])}`);
  return JSON.parse(String(output[3])) as CommandTimes;
};
