/** The random functions of `crypto` take the same arguments in a script as in Node.js. */
import crypto from 'node:crypto';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { simulate } from '../../scenarios/api/test.ts';

/** Returns which 4-byte words of a zeroed buffer have been filled. */
const filled = ({ buffer }: ArrayBufferView): boolean[] => [...new Uint32Array(buffer)].map((word) => word !== 0);

const results = async () => ({
  below: await promisify<number, number>(crypto.randomInt)(1),
  between: await promisify<number, number, number>(crypto.randomInt)(5, 6),
  range: filled(crypto.randomFillSync(new Uint8Array(16), 4, 8)),
  rest: filled(crypto.randomFillSync(new Uint32Array(4), 3)),
  later: filled(
    await new Promise((resolve) => crypto.randomFill(new Uint8Array(16), 8, 4, (_, bytes) => resolve(bytes))),
  ),
});

test('randomInt calls its callback, and randomFill fills only the requested range', async () => {
  const real = await results();
  await simulate({ deployment: 'standalone' }, async () => expect(await results()).toEqual(real));
});

test('generated keys depend only on the seed', async () => {
  const values = new Set<string>();
  await simulate({ deployment: 'standalone', seeds: [1, 1, 2] }, () => {
    values.add(crypto.generateKeySync('hmac', { length: 64 }).export().toString('hex'));
  });
  expect(values.size).toBe(2);
});
