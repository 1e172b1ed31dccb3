/** The test files of each Vitest project. A test's folder decides its project. */
import { globSync } from 'node:fs';
import { packageRoot } from '../../engine/node/packageRoot.ts';

export const PROJECT_FILES = {
  quick: ['test/{unit,property,golden,smoke}/**/*.test.ts', 'test/*.test.ts'],
  sockets: ['test/{realtime,interop}/*.test.ts'],
  simulated: ['test/{simulation,binary,gate,command}/**/*.test.ts', 'test/{compat,browser}/*.test.ts'],
  scripts: ['test/scripts/*.test.ts'],
  reworded: ['test/compat/reworded/*.test.ts'],
  installed: ['test/installed/*.test.ts'],
};

/** Returns the files that match the patterns, as sorted paths from the repository's root. */
export const filesMatching = (patterns: readonly string[]): readonly string[] =>
  globSync(patterns, { cwd: packageRoot() })
    .map((file) => file.replaceAll('\\', '/'))
    .sort();

export const TEST_FILES: readonly string[] = filesMatching(Object.values(PROJECT_FILES).flat());

const QUICK_FILES: ReadonlySet<string> = new Set(filesMatching(PROJECT_FILES.quick));

/** Whether `npm test` runs the file. */
export const isQuick = (file: string): boolean => QUICK_FILES.has(file);
