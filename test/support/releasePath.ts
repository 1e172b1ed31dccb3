/** Releases of Redis and Valkey that CI does not install, for nightly tests. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Returns the server binary of a release such as `redis-7.2.4`, and installs it from conda-forge on first use. */
export const releasePath = (release: string): string => {
  const [product, number] = release.split('-');
  const home = resolve('build/recall/servers', release);
  const path = join(home, 'bin', `${product}-server`);
  if (!existsSync(path))
    execFileSync(
      'micromamba',
      ['create', '-y', '-q', '-p', home, '-c', 'conda-forge', '--override-channels', `${product}-server=${number}`],
      { stdio: 'inherit' },
    );
  return path;
};
