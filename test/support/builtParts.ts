/** Vitest's global setup: rebuilds the parts of `dist/` whose sources have changed, since many tests run what users run. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const BUILD = fileURLToPath(new URL('../../bin/build.js', import.meta.url));

export const setup = (): void => {
  const { status } = spawnSync(process.execPath, [BUILD], { stdio: 'inherit' });
  if (status !== 0) throw new Error('what the tests run could not be built');
};
