/** Builds an earlier version from the git history into `build/releases`, for benchmarks to compare with. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';

const ROOT = packageRoot();

/** Builds the given commit unless it is already built, and returns its folder. */
export const buildRelease = (commit: string): string => {
  const folder = join(ROOT, 'build/releases', commit);
  if (existsSync(join(folder, 'dist'))) return folder;
  mkdirSync(folder, { recursive: true });
  const archive = execFileSync('git', ['archive', commit], { cwd: ROOT, maxBuffer: Infinity });
  execFileSync('tar', ['-x'], { cwd: folder, input: archive });
  execFileSync('npm', ['ci', '--no-audit', '--no-fund'], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  return folder;
};
