/** Runs the cases of `cases.cjs` under `node --test`, or as a plain script if the argument is `plain`. */
import { mock, test } from 'node:test';
import cases from './cases.cjs';

const fakeTimers = () => {
  mock.timers.enable();
  return () => mock.timers.reset();
};
for (const [name, body] of Object.entries(cases({ load: () => import('./loaded.cjs'), fakeTimers })))
  await (process.argv[2] === 'plain' ? body() : test(name, body));
