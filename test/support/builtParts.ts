/** Vitest's global setup: rebuilds the parts of `dist/` whose sources have changed, since many tests run what users run. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const BUILD = join(import.meta.dirname, '../../bin/build.js');

export const setup = (): void => {
  const { status } = spawnSync(process.execPath, [BUILD], { stdio: 'inherit' });
  if (status !== 0) throw new Error('what the tests run could not be built');
};
