/**
 * Sweeps a generated service with `simulate`, and prints the verdicts of each kind of fault that applies, as JSON. It is
 * a process of its own, because `simulate` replaces functions of Node.js for good.
 *
 *     node simulated.mjs SERVICE KIND…
 */
import { simulate } from 'faultline/test';
import assert from 'node:assert/strict';

const { on, plan, isCache, countScript } = JSON.parse(process.argv[2]);
const PROGRAM = new URL('./service.mjs', import.meta.url);

/** The first pattern that matches a failure's message gives its verdict. */
const VERDICTS = [
  [/^the write ran twice/, 'twice'],
  [/^the write is missing/, 'unwritten'],
  [/crashed|exited/, 'exit'],
  [/a call waited more than/, 'slow'],
  [/^Redis was healthy for/, 'unrecovered'],
  [/optional/, 'error'],
];

const request = async () => {
  const response = await fetch('http://web:3000/');
  await response.text();
  if (!response.ok) throw new Error(`status ${response.status}`);
};

const sweep = (kind) =>
  simulate({ deployment: on, machines: ['web'], saveTo: null, seeds: [1] }, async (sim) => {
    const count = () => sim.node('primary').call('EVAL', countScript, '0');
    const env = { PORT: '3000', LISTEN_ON: '0.0.0.0' };
    await sim.start('web', PROGRAM, { args: [JSON.stringify(plan)], env, port: 3000 });
    if (plan.needs) await sim.node('primary').call('SET', plan.needs, '4');
    // The command also injects faults only into a service that has served a request.
    await request();
    await sim.sleep(1000);
    const before = await count();
    const { status } = await sim.everyFault(request, { kinds: [kind], optional: isCache });
    if (isCache) return;
    const writes = (await count()) - before;
    assert.ok(writes <= 1, 'the write ran twice');
    assert.ok(writes === 1 || status === 'rejected', 'the write is missing');
  });

const verdicts = {};
for (const kind of process.argv.slice(3)) {
  try {
    await sweep(kind);
    verdicts[kind] = [];
  } catch (error) {
    if (!error.failures?.every(({ fault }) => fault === kind)) throw error;
    const found = error.failures.map(({ message }) => VERDICTS.find(([text]) => text.test(message))?.[1] ?? message);
    verdicts[kind] = [...new Set(found)].sort();
  }
}
process.stdout.write(JSON.stringify(verdicts), () => process.exit(0));
