/** A short run of `npm run fuzz`. */
import { expect, test } from 'vitest';
import { startFuzzedServer } from '../support/fuzzedServer.ts';
import { fuzz } from '../support/requestFuzz.ts';
import { requireRedis } from '../support/requireRedis.ts';

requireRedis(() => {
  test('the server still replies and stays within its memory limit after ten rounds of fuzzing', async () => {
    const server = await startFuzzedServer();
    try {
      const report = await fuzz({
        port: server.port,
        seed: 20_230_115,
        isOver: (rounds) => rounds === 10,
        commands: server.commands,
      });
      expect(report.requests).toBeGreaterThan(200);
      expect(server.check()).toBeGreaterThan(0);
    } finally {
      await server.stop();
    }
  });
});
