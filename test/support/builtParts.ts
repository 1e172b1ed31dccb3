/**
 * Vitest's global setup of the projects whose tests run what users run: makes those parts of `dist/` that they need,
 * where sources have changed since. It takes a moment when nothing has.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const BUILD = fileURLToPath(new URL('../../bin/build.js', import.meta.url));

export const setup = (): void => {
  const { status } = spawnSync(process.execPath, [BUILD], { stdio: 'inherit' });
  if (status !== 0) throw new Error('what the tests run could not be built');
};
