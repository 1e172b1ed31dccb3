/** The tests that `modules.test.ts` runs on a generated graph of modules. Each module exports `copies` and `random`. */
const assert = require('node:assert');
const { simulate } = require('faultline/test');

const OPTIONS = { deployment: 'standalone', machines: ['web'], saveTo: null };

/** Returns the object that identifies each module that the roots lead to, and fails if one has two. */
const copiesIn = (roots) => {
  const copies = new Map();
  for (const [name, copy] of roots.flatMap((root) => root.copies())) {
    assert.equal(copies.get(name) ?? copy, copy, `${name} has two copies`);
    copies.set(name, copy);
  }
  return copies;
};

/** `load` imports or requires a module. `kept` names those that must have one copy, and `fresh` all others. */
exports.checkGraph = async ({ load, outside, roots, kept, fresh, machine }) => {
  const before = copiesIn(await Array.fromAsync(outside, load));
  const runs = [];
  await simulate({ ...OPTIONS, seeds: [1, 1, 1] }, async (sim) => {
    const modules = await sim.spawn(machine, () => Promise.all(roots.map(load)));
    await sim.sleep(1000);
    const order = await sim.node('n1').call('LRANGE', 'loaded', 0, -1);
    const values = [modules.map(({ random }) => random), Math.random(), Date.now()];
    runs.push({ copies: copiesIn(modules), order, values, hash: sim.report().traceHash });
  });
  const [first, ...later] = runs;
  assert.deepEqual([...first.copies.keys()].sort(), [...kept, ...fresh].sort());
  assert.deepEqual([...first.order].sort(), fresh.toSorted());
  for (const run of later) assert.deepEqual({ ...run, copies: null }, { ...first, copies: null });
  const counted = (name) =>
    new Set([before, ...runs.map(({ copies }) => copies)].flatMap((one) => one.get(name) ?? []));
  for (const name of kept) assert.equal(counted(name).size, 1, `${name} is loaded again`);
  for (const name of fresh) assert.equal(counted(name).size, runs.length, `${name} is not loaded again`);
  // The modules connect only in a run, so no real connection is opened here.
  for (const [name, copy] of copiesIn(await Array.fromAsync(roots, load)))
    assert.equal(counted(name).has(copy), kept.includes(name), `${name} is a run's copy`);
};
