/** Runs `simulate` with ioredis. It has a process of its own, because it replaces functions of Node.js for good. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const PROGRAM = `
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';

// No real connection is made, even if the simulation does not take over.
process.binding('tcp_wrap').TCP.prototype.connect = () => assert.fail('a real connection');

const body = async (sim) => {
  const redis = new Redis({ host: '127.0.0.1' }).on('error', () => {});
  await redis.set('k', 'v');
  if (sim.seed === 2) await sim.kill('primary', { forMs: 100 });
  assert.equal(await redis.get('k'), 'v');
};
for (const seeds of [1, 2])
  await simulate({ deployment: 'standalone', seeds, saveTo: null }, body).then(
    () => console.log('passed'),
    (error) => console.log(error.message),
  );
`;

test('simulate passes a seed that keeps its key, and fails with the seed that loses it', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', PROGRAM]);
  expect(stdout).toMatch(/^passed\n.*null !== 'v'.*The test failed with seed 2,.*FAULTLINE_SEED=2/s);
});
