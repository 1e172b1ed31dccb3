/**
 * The configuration of Vitest that `faultline new` adds to a test. Vitest follows only a test's imports, so it would not
 * know that the test depends on a program of `sim.start`, or on the modules of that program.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const CONFIG_FILE = 'vitest.config.mjs';

/** Matches every source file that is not a test. Vitest matches absolute paths, in which `**` skips hidden directories. */
const SOURCES = '{**,**/.*/**}/!(*.test|*.spec).{js,cjs,mjs,jsx,ts,cts,mts,tsx}';

export const RERUN_SETTING: string = `forceRerunTriggers: [...configDefaults.forceRerunTriggers, '${SOURCES}'],`;

export const STARTER_CONFIG: string = [
  "import { configDefaults, defineConfig } from 'vitest/config';",
  '',
  'export default defineConfig({',
  '  test: {',
  '    // Vitest cannot see which files sim.start runs, so an edit of any source file reruns the tests.',
  `    ${RERUN_SETTING}`,
  '  },',
  '});',
].join('\n');

const CONFIG_FILES = ['vitest', 'vite'].flatMap((tool) =>
  ['ts', 'mts', 'cts', 'js', 'mjs', 'cjs'].map((extension) => `${tool}.config.${extension}`),
);

/** Returns the configuration that Vitest uses in the absolute path `directory`, if there is one. */
export const configIn = (directory: string): string | undefined =>
  CONFIG_FILES.map((name) => join(directory, name)).find(existsSync) ??
  (dirname(directory) === directory ? undefined : configIn(dirname(directory)));
