/** Tests that every output shows keys and values as they were typed, and escapes what is not text. */
import { Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ignore } from './clients.ts';
import { failureOf, listedFailureOf } from './helpers.ts';

test.each<readonly [string, Buffer]>([
  ...['주문', 'café', 'طلب', '👩‍👩‍👧', 'wait...'].map((text) => [text, Buffer.from(text)] as const),
  [String.raw`a\x1b[2J\n`, Buffer.from('a\x1b[2J\n')],
  [String.raw`a\xe2\x80\xaeb`, Buffer.from('a\u202eb')],
  [String.raw`\xff주\xec\xa3`, Buffer.from('ffeca3bceca3', 'hex')],
])('%s is shown in the ledger, the account, the list and a sweep', async (shown, word) => {
  let texts: (string | undefined)[] = [];
  const { rows } = await listedFailureOf(async (sim) => {
    const redis = new Redis(sim.url).on('error', ignore);
    await redis.set(word, word);
    await redis.get(word);
    await sim.kill('primary', { forMs: 500 });
    await sim.sleep(3000);
    const { ledger, explanation } = sim.report();
    texts = [ledger.lostWrites[0]?.operation, explanation?.steps.find(({ code }) => code.startsWith('doomed'))?.text];
    throw new Error('the end');
  });
  const argument = shown.includes('\\') ? `"${shown}"` : shown;
  expect(texts).toEqual([`1: set ${shown} ${shown}`, expect.stringContaining(`SET ${shown} ${shown}`)]);
  expect(rows[1]).toContain(`GET ${argument} → "${shown}"`);
  const { message } = await failureOf(async (sim) => {
    const redis = new Redis(sim.url).on('error', ignore);
    await sim.everyFault(() => redis.incr(word), { kinds: ['replyLost'] });
    expect(await redis.get(word)).toBe('1');
  });
  expect(message).toContain(`replyLost at INCR ${shown}`);
});

test.each(['비밀-', 'Zq81\u0007-'])('no part of a long secret that begins with %j is shown', async (start) => {
  const secret = `${start}${'열쇠Xk29'.repeat(30)}`;
  vi.stubEnv('API_TOKEN', secret);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { message, actions } = await listedFailureOf(async (sim) => {
    const redis = new Redis(sim.url).on('error', ignore);
    await redis.set(secret, secret);
    await redis.get(secret);
    await sim.kill('primary', { forMs: 500 });
    await sim.sleep(3000);
    expect(sim.report().ledger.lostWrites).toEqual([]);
  });
  expect(message).toContain('SET ');
  expect(message + JSON.stringify(actions)).not.toMatch(/열쇠|Xk29/);
});
