/** undici keeps one timer for all its timeouts. They fire alike in every run, whatever an earlier run or machine has left. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { simulate } from 'faultline/test';
import { Agent, request } from 'undici';

const get = (path, headersTimeout) => request(`http://web:3000${path}`, { dispatcher: new Agent({ headersTimeout }) });
const unanswered = () => void get('/never', 300_000);

/** What happens before and after the request that times out. */
const CASES = {
  nothing: {},
  'a reply': { after: async () => (await get('/', 5000)).body.text() },
  'a request that still waits': { after: (sim) => (unanswered(), sim.sleep(100)) },
  'a killed machine': {
    before: async (sim) => {
      await sim.spawn('other', unanswered);
      await sim.sleep(100);
      await sim.kill('other');
    },
  },
};

for (const [name, { before, after }] of Object.entries(CASES)) {
  const waits = [];
  const options = { deployment: 'standalone', machines: ['web', 'other'], limitMs: 60_000, saveTo: null };
  await simulate({ ...options, seeds: [1, 2, 3, 1] }, async (sim) => {
    const serve = ({ url }, response) => url === '/' && response.end();
    await sim.spawn('web', () => once(createServer(serve).listen(3000), 'listening'));
    await before?.(sim);
    const start = Date.now();
    await assert.rejects(get('/never', 5000), { code: 'UND_ERR_HEADERS_TIMEOUT' }, name);
    waits.push(Date.now() - start);
    await after?.(sim);
  });
  // undici's clock has a resolution of a second.
  assert.ok(waits.every((ms) => Math.abs(ms - 5000) < 1000) && waits[0] === waits[3], `${name}: ${waits}`);
}
