/**
 * The executables that users run, for tests that start them as processes. They come from the local build (see
 * `builtParts.ts`) or from an installed package (`test/installed/install.ts`).
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../engine/node/packageRoot.ts';

const ROOT: string = process.env['FAULTLINE_INSTALLED'] ?? packageRoot();

/** The path of the `faultline` command, a script for Node.js. */
export const COMMAND: string = join(ROOT, 'bin/faultline');
/** The paths of Faultline's drop-in replacements for redis-server and redis-sentinel. */
export const SERVER: string = join(ROOT, 'bin/redis-server');
export const SENTINEL: string = join(ROOT, 'bin/redis-sentinel');

export interface CliResult {
  readonly status: number | null;
  readonly out: string;
  readonly errors: string;
}

/** Runs the `faultline` command, and waits for it to exit. */
export const faultline = (...words: readonly string[]): CliResult => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...words], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  return { status, out: stdout, errors: stderr };
};

/** Runs the `faultline` command, and parses its output as JSON. */
export const faultlineJson = (...words: readonly string[]): Record<string, unknown> =>
  JSON.parse(faultline(...words).out) as Record<string, unknown>;
