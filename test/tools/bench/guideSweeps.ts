/** Runs a test file of the services guide with Vitest, as it is after the guide's fixes. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { blocksOf } from '../../support/manualPages.ts';

/** Returns the CPU time of all processes in milliseconds, with the package that is built in the folder `root`. */
export const guideTimes = (root: string, file: string): number => {
  // Inside the repository, the other packages are found in its node_modules.
  using folder = mkdtempDisposableSync(join(packageRoot(), 'build/guide-'));
  writeFileSync(join(folder.path, 'package.json'), '{ "type": "module" }');
  for (const part of ['package.json', 'bin', 'dist/lib'])
    cpSync(join(root, part), join(folder.path, 'node_modules/faultline', part), { recursive: true });
  for (const { mark, text } of blocksOf('docs/guides/services.md'))
    if (mark.startsWith('example: ')) writeFileSync(join(folder.path, mark.replace('example: ', '')), text);
  const vitest = join(packageRoot(), 'node_modules/vitest/vitest.mjs');
  const { status, stdout, stderr } = spawnSync(
    'bash',
    ['-c', 'TIMEFORMAT="%U %S"; time "$@"', 'bash', process.execPath, vitest, 'run', file],
    { cwd: folder.path, encoding: 'utf8', env: { ...process.env, LC_ALL: 'C', XDG_CACHE_HOME: folder.path } },
  );
  if (status !== 0) throw new Error(`${file} has failed with ${root}:\n${stdout}${stderr}`);
  const [user = NaN, system = NaN] = stderr.trimEnd().split('\n').at(-1)?.split(' ').map(Number) ?? [];
  return Math.round((user + system) * 1000);
};
