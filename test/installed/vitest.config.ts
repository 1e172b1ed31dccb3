/**
 * `npm run test:installed`: the package as a user has it. Besides the tests of this folder it is put through some that
 * otherwise run what is built here: servers, sentinels, a cluster, and the page of a run. Needs redis-server and
 * chromium.
 */
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    root: fileURLToPath(new URL('../..', import.meta.url)),
    globalSetup: './test/installed/install.ts',
    include: [
      'test/installed/*.test.ts',
      'test/compat/installed.test.ts',
      'test/browser/single.test.ts',
      'test/interop/{startedProcess,sentinelNodeRedis,clusterFunctions}.test.ts',
    ],
    maxWorkers: 2,
    testTimeout: 180_000,
    hookTimeout: 60_000,
    retry: 1,
  },
});
