/** Tests the asynchronous work of a native add-on in a body. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { requireTool } from '../support/requireTool.ts';
import { run } from './helpers.ts';

requireTool('gcc', () => {
  test('simulated time stands still while an add-on works', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'faultline-add-on-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'addOn.node');
    execFileSync('gcc', ['-shared', '-fPIC', '-o', file, 'test/binary/programs/addOn.c']);
    const work = createRequire(import.meta.url)(file) as (done: (value?: unknown) => void) => void;
    await run(async (sim) => {
      const start = performance.now();
      const worked = Promise.all([new Promise(work), new Promise(work).then(() => new Promise(work))]);
      expect(await Promise.race([sim.sleep(1).then(() => 'timeout'), worked.then(() => 'done')])).toBe('done');
      expect(performance.now()).toBe(start);
      expect(await sim.node('n1').call('PING')).toBe('PONG');
    });
  });
});
