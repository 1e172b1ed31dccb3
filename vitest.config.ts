/**
 * `npm test` runs the project `quick`, and `npm run test:slow` the others, one after the other, so that tests on real
 * sockets do not share the cores with simulations. No test is retried.
 */
import { type TestProjectInlineConfiguration, defineConfig } from 'vitest/config';
import { LongestFirst } from './test/support/longestFirst.ts';
import { resultsReporter } from './test/support/resultsReporter.ts';
import { PROJECT_FILES } from './test/support/testFiles.ts';
import { IS_NIGHTLY, NIGHTLY_TAG } from './test/support/tiers.ts';

const ROOT = import.meta.dirname.replaceAll('\\', '/');

/**
 * Node.js loads the simulator itself, except for coverage, which Vitest's module runner measures. That runner turns
 * every imported name into a getter call, which makes simulations much slower.
 */
const NATIVE = process.argv.includes('--coverage')
  ? {}
  : {
      execArgv: ['--max-semi-space-size=64'],
      // Without the cache, each worker would strip the types of all sources again.
      env: { NODE_COMPILE_CACHE: `${ROOT}/node_modules/.cache/node` },
      server: { deps: { external: [new RegExp(`^${RegExp.escape(ROOT)}/(?:engine|sim|scenarios)/.*\\.ts$`)] } },
    };

const SETUP = ['./test/support/seed.ts'];

type Options = NonNullable<TestProjectInlineConfiguration['test']>;

const project = (
  name: keyof typeof PROJECT_FILES,
  groupOrder: number,
  options: Options,
): TestProjectInlineConfiguration => ({
  test: {
    name,
    include: PROJECT_FILES[name],
    sequence: { groupOrder },
    setupFiles: SETUP,
    tags: [NIGHTLY_TAG],
    testTimeout: 300_000,
    hookTimeout: 300_000,
    // A timeout only detects a hang.
    expect: { poll: { timeout: 60_000 } },
    // Modules hold no state, so files can share them. Loading them again takes longer than most tests.
    isolate: false,
    ...options,
  },
});

export default defineConfig({
  test: {
    globalSetup: ['./test/support/emptyStore.ts', './test/support/announceCases.ts', './test/support/builtParts.ts'],
    reporters: ['default', resultsReporter],
    coverage: { include: ['{engine,sim,scenarios,viz}/**/*.ts'], reporter: ['text-summary', 'html'] },
    maxWorkers: 2,
    sequence: { sequencer: LongestFirst },
    // A shared server would let one project decide for the others which modules Node.js loads itself.
    sharedViteServer: false,
    projects: [
      project('quick', 0, NATIVE),
      // These mostly wait, so CI gives them more workers than there are cores. The nightly run compares real times, so
      // it runs one test at a time.
      project('sockets', 1, { ...NATIVE, ...(IS_NIGHTLY ? { maxWorkers: 1, maxConcurrency: 1 } : { maxWorkers: 3 }) }),
      project('simulated', 2, NATIVE),
      // `simulate` replaces functions of Node.js for good, so its tests share no worker with others.
      project('scripts', 2, { ...NATIVE, setupFiles: [...SETUP, './test/scripts/setup.ts'] }),
      // It loads a second, altered copy of the sources, which only Vitest's own module runner can do.
      project('reworded', 2, { isolate: true }),
    ],
  },
});
