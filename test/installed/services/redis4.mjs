/** Each command of node-redis 4 has its own source line, in a body and in a program. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { simulate } from 'faultline/test';
import { use } from './redis4Calls.mjs';

const LINES = readFileSync('redis4Calls.mjs', 'utf8').split('\n');
const BODIES = [(sim) => use(sim.url), (sim) => sim.start('web', 'redis4Calls.mjs', { args: ['run'] })];

for (const body of BODIES) {
  const { message } = await simulate({ deployment: 'standalone', machines: ['web'], saveTo: null }, async (sim) => {
    await body(sim);
    throw new Error('the end');
  }).catch((error) => error);
  const rows = [...message.matchAll(/→ n1 +(\w+) .*/g)];
  assert.deepEqual(
    rows.map(([row]) => LINES[/redis4Calls\.mjs:(\d+)\)$/.exec(row)?.[1] - 1]?.split('// ')[1]),
    ['first', 'transaction', 'second', 'pipeline', 'array', 'raw', 'script', 'script', 'subscription'],
    message,
  );
}
