/**
 * The programs as users start them, for tests that run them in processes of their own: from what is built here
 * (`builtParts.ts` sees to it), or from an installed package (`test/installed/install.ts`).
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../engine/node/packageRoot.ts';

const ROOT: string = process.env['FAULTLINE_INSTALLED'] ?? packageRoot();

/** The `faultline` command, for Node. */
export const COMMAND: string = join(ROOT, 'bin/faultline');
/** The launchers in the place of redis-server and redis-sentinel. */
export const SERVER: string = join(ROOT, 'bin/redis-server');
export const SENTINEL: string = join(ROOT, 'bin/redis-sentinel');

export interface Said {
  readonly status: number | null;
  readonly out: string;
  readonly errors: string;
}

/** Runs the command to its end. */
export const faultline = (...words: readonly string[]): Said => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...words], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  return { status, out: stdout, errors: stderr };
};

/** The document that it prints. */
export const faultlineJson = (...words: readonly string[]): Record<string, unknown> =>
  JSON.parse(faultline(...words).out) as Record<string, unknown>;
