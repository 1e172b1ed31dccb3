/** Tests worker threads under `ulimit -v`, which shared hosts and batch systems often set. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { COMMAND } from '../support/programs.ts';

const QUORUM = 'quorum --only sentinel --sentinels 1 --seeds 1';

// Node.js versions after 20 reserve more address space, so they get a higher limit.
test.runIf(process.platform === 'linux')('two workers start under a limit on virtual memory', () => {
  const limit = process.versions.node.startsWith('20.') ? 2_000_000 : 3_000_000;
  const words = [process.execPath, COMMAND, ...QUORUM.split(' '), '--workers', '2'];
  expect(spawnSync('sh', ['-c', `ulimit -v ${limit} && exec "$@"`, 'sh', ...words]).status).toBe(0);
});
