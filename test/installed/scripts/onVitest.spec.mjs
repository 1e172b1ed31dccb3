/** Runs the cases of `cases.cjs` under Vitest. */
import { createRequire } from 'node:module';
import { expect, test, vi } from 'vitest';

const cases = createRequire(import.meta.url)('./cases.cjs');
const runner = {
  load: () => import('./loaded.cjs'),
  fakeTimers: () => vi.useFakeTimers().useRealTimers,
  api: vi,
  expect,
  fn: (call) => vi.fn(call),
  spyOn: (owner, name, call) => vi.spyOn(owner, name).mockImplementation(call),
  callsOf: ({ mock }) => mock.calls.length,
};
for (const [name, body] of Object.entries(cases(runner))) test(name, body, 300_000);
