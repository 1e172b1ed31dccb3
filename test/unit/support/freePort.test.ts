/** Tests `freePort` when several test files look for a port at the same time. */
import { expect, test, vi } from 'vitest';

test('two copies of freePort that start from the same port number return different ports', async () => {
  const one = await import('../../support/redisServer.ts');
  vi.resetModules();
  const other = await import('../../support/redisServer.ts');
  expect(other.freePort).not.toBe(one.freePort);
  // No server is listening on the first port yet when the second copy searches.
  expect(await one.freePort()).not.toBe(await other.freePort());
});
