/**
 * Vitest configuration for `npm run test:installed`, which tests the installed package. Needs redis-server and
 * Chromium.
 */
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { LongestFirst } from '../support/longestFirst.ts';
import { resultsReporter } from '../support/resultsReporter.ts';
import { PROJECT_FILES } from '../support/testFiles.ts';
import { NIGHTLY_TAG } from '../support/tiers.ts';

export default defineConfig({
  test: {
    root: join(import.meta.dirname, '../..'),
    include: PROJECT_FILES.installed,
    globalSetup: ['./test/support/emptyStore.ts', './test/installed/install.ts'],
    reporters: ['default', resultsReporter],
    maxWorkers: 2,
    sequence: { sequencer: LongestFirst },
    tags: [NIGHTLY_TAG],
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
