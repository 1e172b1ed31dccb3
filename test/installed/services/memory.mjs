/** A killed program is freed: the heap after 200 starts is at most twice that after 20. It needs `--expose-gc`. */
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';

const heaps = [];
await simulate({ deployment: 'standalone', machines: ['web'], saveTo: null }, async (sim) => {
  await sim.start('web', 'shop.cjs', { port: 80 });
  for (let starts = 1; starts <= 200; starts++) {
    assert.equal(await (await fetch('http://web')).json(), starts);
    await sim.kill('web', { forMs: 100 });
    await sim.sleep(200);
    if (starts !== 20 && starts !== 200) continue;
    // V8 may free a context only several collections after its last use.
    for (let round = 0; round < 6; round++) globalThis.gc();
    heaps.push(process.memoryUsage().heapUsed);
  }
});
assert.ok(heaps[1] <= 2 * heaps[0], heaps.join(' '));
