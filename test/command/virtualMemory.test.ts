/** Tests worker threads under `ulimit -v`, which shared hosts and batch systems often set. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { COMMAND } from '../support/programs.ts';

const QUORUM = 'quorum --only sentinel --sentinels 1 --seeds 1';

test.runIf(process.platform === 'linux')('two workers start under a limit on virtual memory', () => {
  const words = [process.execPath, COMMAND, ...QUORUM.split(' '), '--workers', '2'];
  expect(spawnSync('sh', ['-c', 'ulimit -v 3000000 && exec "$@"', 'sh', ...words]).status).toBe(0);
});
