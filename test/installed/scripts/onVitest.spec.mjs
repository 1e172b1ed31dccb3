/** Runs the cases of `cases.cjs` under Vitest. */
import { createRequire } from 'node:module';
import { test, vi } from 'vitest';

const cases = createRequire(import.meta.url)('./cases.cjs');
const runner = { load: () => import('./loaded.cjs'), fakeTimers: () => vi.useFakeTimers().useRealTimers };
for (const [name, body] of Object.entries(cases(runner))) test(name, body, 300_000);
