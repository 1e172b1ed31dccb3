import { expect, test } from 'vitest';
import { bytes } from '../../../../engine/index.ts';
import { AppScripts } from '../../../../sim/applications/appScripts.ts';

const SECOND = 1_000_000;
const words = (...some: string[]) => some.map(bytes);

test('NOSCRIPT counts as a failure until the client sends the source of the missing script', () => {
  const scripts = new AppScripts(new Map());
  const call = words('EVALSHA', scripts.hashOf('eval', words('EVAL', 'return 1', '0')) ?? '', '0');
  expect([0, 1, 2 * SECOND].map((at) => scripts.refused(call, at))).toEqual([null, null, 0]);
  scripts.hashOf('script', words('SCRIPT', 'LOAD', 'return 2'));
  expect(scripts.unanswered(3 * SECOND)).toBe(3);
  scripts.hashOf('script', words('SCRIPT', 'LOAD', 'return 1'));
  expect(scripts.unanswered(3 * SECOND)).toBe(0);
});
