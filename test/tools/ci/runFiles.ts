/** Runs test files with Vitest, and keeps their results in a file, from which an interrupted run resumes. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';

const VITEST = join(packageRoot(), 'node_modules/vitest/vitest.mjs');

const configOf = (file: string): string =>
  file.startsWith('test/installed/') ? 'test/installed/vitest.config.ts' : 'vitest.config.ts';

/** Returns a hash of the files in the working tree that git does not ignore, except those in `stateFolder`. */
export const hashOfSources = (stateFolder: string): string => {
  const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    encoding: 'utf8',
  });
  const hash = createHash('sha1');
  for (const file of files.split('\0').sort())
    if (existsSync(file) && !resolve(file).startsWith(join(resolve(stateFolder), '/')))
      hash.update(file).update(readFileSync(file));
  return hash.digest('hex').slice(0, 8);
};

/** Returns the lines of a file of results, which `test/support/resultsReporter.ts` describes. */
export const readResults = (results: string): readonly string[] =>
  existsSync(results) ? (readFileSync(results, 'utf8').match(/^.+\n/gm) ?? []) : [];

const testFileOf = (line: string): string => /test\/\S+?\.test\.ts/.exec(line)?.[0] ?? '';

/** Returns the test files that have a line of this kind. */
export const filesWith = (kind: string, lines: readonly string[]): ReadonlySet<string> =>
  new Set(lines.filter((line) => line.startsWith(`${kind}\t`)).map(testFileOf));

export interface FilesOutcome {
  readonly hasPassed: boolean;
  /** The files that Vitest did not finish, for example because it was killed. */
  readonly unfinished: readonly string[];
}

/** Runs those of `files` that have not passed yet according to `results`, where each file then appears once. */
export const runFiles = (files: readonly string[], results: string, env: NodeJS.ProcessEnv = {}): FilesOutcome => {
  const earlier = readResults(results);
  const done = filesWith('done', earlier);
  writeFileSync(results, earlier.filter((line) => done.has(testFileOf(line))).join(''));
  const open = files.filter((file) => !done.has(file));
  if (open.length < files.length)
    process.stdout.write(`${files.length - open.length} of ${files.length} files have passed already.\n`);
  const statuses = [...Map.groupBy(open, configOf)].map(
    ([config, some]) =>
      spawnSync(process.execPath, [VITEST, 'run', '--config', config, ...some], {
        stdio: 'inherit',
        env: { ...process.env, ...env, FAULTLINE_RESULTS: resolve(results) },
      }).status,
  );
  const finished = filesWith('took', readResults(results));
  const unfinished = files.filter((file) => !finished.has(file));
  return { hasPassed: unfinished.length === 0 && statuses.every((status) => status === 0), unfinished };
};
