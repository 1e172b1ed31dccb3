/** Tests that every session that the sandbox accepts fits in a link. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { pack } from '../../../../viz/app/link.ts';
import { Sandbox } from '../../../../viz/model/sandbox/sandbox.ts';
import { MOVES_MAX, newScript } from '../../../../viz/model/sandbox/script.ts';
import { SETUP_PRESETS } from '../../../../viz/model/sandbox/setup.ts';
import { sandboxAddress, sandboxLinkIn } from '../../../../viz/sandbox/address.ts';

test.each([
  ['text', 'base64', 570],
  ['bytes', 'latin1', 1700],
  ['short text', 'base64', 40],
] as const)('a session that is filled with random %s still fits in its links', async (_, encoding, outputLength) => {
  const sandbox = new Sandbox(newScript(SETUP_PRESETS.standalone));
  const fill = (): void => {
    for (let index = 0; index <= MOVES_MAX; index++) {
      const value = createHash('shake256', { outputLength }).update(String(index)).digest().toString(encoding);
      sandbox.act({ client: 'cli1', node: 'n1', argv: ['SET', `key:${index}`, value] });
    }
  };
  expect(fill).toThrow('the session has reached its limit');
  const { script, run } = sandbox;
  const address = await sandboxAddress({ script, traceHash: null, challenge: null }, 'http://127.0.0.1/');
  expect((await sandboxLinkIn(address)).script).toEqual(script);
  await expect(pack(JSON.stringify(run.recording(), null, 1))).resolves.not.toBe('');
});
