/** Runs the cases of `cases.cjs` under `node --test`, or as a plain script if the argument is `plain`. */
import { mock, test } from 'node:test';
import cases from './cases.cjs';

const fakeTimers = () => {
  mock.timers.enable();
  return () => mock.timers.reset();
};
const runner = {
  load: () => import('./loaded.cjs'),
  fakeTimers,
  fn: (call) => mock.fn(call),
  spyOn: (...args) => mock.method(...args),
  callsOf: (made) => made.mock.callCount(),
};
for (const [name, body] of Object.entries(cases(runner)))
  await (process.argv[2] === 'plain' ? body() : test(name, body));
