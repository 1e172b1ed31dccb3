/**
 * The kinds of test of which `runners.test.ts` generates files. A kind's name begins with its right verdict. A test that
 * times out can never finish, and all others have ample time, so no verdict depends on the speed of the machine.
 */
const assert = require('node:assert');
const { setImmediate: nextIteration } = require('node:timers/promises');
const { simulate } = require('faultline/test');
const { Redis } = require('ioredis');

const AMPLE_MS = 280_000;
const ENDLESS = 1e9;
const LOST = { kinds: ['replyLost'] };

const connect = (sim) => new Redis(sim.url).on('error', () => {});
const letOthersRun = async () => {
  for (let turn = 0; turn < 150; turn++) await nextIteration();
};

/** `run` is `simulate`, and `shared` a mock of the whole group. `soft` fails without throwing, if the runner can. */
const kindsOf = ({ run, fn, callsOf, clear, soft, shared, bodyRan }) => ({
  'passes: plain': letOthersRun,
  'fails: plain': () => letOthersRun().then(() => assert.fail('planted')),
  'times out: plain': () => new Promise(() => {}),
  'passes: seeds': () => run(3, (sim) => connect(sim).set('k', 1)),
  'passes: simulate after other work': () => letOthersRun().then(() => run(2, (sim) => sim.sleep(10))),
  'fails: a seed': () => run(3, (sim) => assert.notEqual(sim.seed, 2, 'planted')),
  'fails: a soft assertion': () => run(3, (sim) => soft(sim.seed !== 2)),
  'fails: not awaited': () => void run(ENDLESS, (sim) => sim.sleep(10)),
  'passes: a sweep': () =>
    run(1, async (sim) => {
      const redis = connect(sim);
      await sim.everyFault(() => redis.set('k', 'v'), LOST);
      soft((await redis.get('k')) === 'v');
    }),
  'fails: a sweep': () =>
    run(1, async (sim) => {
      const redis = connect(sim);
      await sim.everyFault(() => redis.incr('n'), LOST);
      assert.equal(await redis.get('n'), '1', 'planted');
    }),
  'times out: seeds': () => run(ENDLESS, (sim) => connect(sim).set('k', shared())),
  'times out: a sweep': () => run(ENDLESS, (sim) => sim.everyFault(() => connect(sim).set('k', shared()), LOST)),
  'times out: before simulate': () =>
    new Promise((resolve) => setTimeout(resolve, 400)).then(() => run(ENDLESS, shared)),
  'passes: a body has only its own calls of a mock': () => {
    const send = fn();
    return run(3, async (sim) => {
      await sim.sleep(send() ?? 10);
      assert.equal(callsOf(send), 1);
    });
  },
  'passes: a plain test keeps its calls and implementations': async () => {
    const [send, cleared] = [fn(() => 'sent'), fn()];
    cleared();
    await bodyRan();
    send();
    clear(cleared);
    const later = fn(() => 'later');
    later();
    await bodyRan().then(bodyRan);
    assert.deepEqual([callsOf(send), callsOf(cleared), callsOf(later), send(), later()], [1, 0, 1, 'sent', 'later']);
  },
  'fails: a plain test has called a mock that bodies call too': async (title) => {
    await bodyRan();
    shared(title);
    await bodyRan().then(bodyRan);
    assert.ok(!shared.mock.calls.some((call) => (call.arguments ?? call)[0] === title), 'planted');
  },
});

exports.KINDS = Object.keys(kindsOf({}));

/** Registers the groups of a plan. The last test fails if a body has run after the end of its test. */
exports.register = (groups, { group, afterEach, ...runner }) => {
  const [ended, late, waiting] = [new Set(), new Set(), []];
  // A body wakes the waiting test in the middle of its run, if there is one.
  const bodyRan = () => Promise.race([new Promise((resolve) => waiting.push(resolve)), letOthersRun()]);
  const runOf = (title) => (seeds, body) =>
    simulate({ deployment: 'standalone', seeds, saveTo: null, shared: ['ended', 'waiting'] }, (sim) => {
      if (ended.has(title)) late.add(title);
      for (const wake of waiting.splice(0)) wake();
      return body(sim);
    });
  afterEach((title) => ended.add(title));
  for (const { isConcurrent, tests } of groups) {
    const shared = runner.fn(() => 1);
    group(isConcurrent, (test) => {
      for (const { title, kind, timeoutMs = AMPLE_MS } of tests)
        test(title, timeoutMs, ({ soft }) =>
          kindsOf({ ...runner, run: runOf(title), soft, shared, bodyRan })[kind](title),
        );
    });
  }
  group(false, (test) =>
    test('passes: no body has outlived its test', AMPLE_MS, async () => {
      await new Promise((resolve) => setTimeout(resolve, 400)).then(letOthersRun);
      assert.deepEqual([...late], []);
    }),
  );
};

const throwing = { soft: (holds) => assert.ok(holds, 'planted') };
const withLists = (api) => ({
  fn: (call) => api.fn(call),
  callsOf: ({ mock }) => mock.calls.length,
  clear: (mock) => mock.mockClear(),
});

/** For each runner, a function from its API to the second argument of `register`. */
exports.adapters = {
  vitest: ({ vi, describe, test, afterEach }) => ({
    ...withLists(vi),
    afterEach: (hook) => afterEach(({ task }) => void hook(task.name)),
    group: (concurrent, fill) =>
      describe('group', { concurrent }, () =>
        fill((title, timeout, call) =>
          test(title, { timeout }, ({ expect }) => call({ soft: (holds) => expect.soft(holds, 'planted').toBe(true) })),
        ),
      ),
  }),
  jest: ({ jest, expect, describe, test, afterEach }) => ({
    ...withLists(jest),
    afterEach: (hook) =>
      afterEach(() => {
        const { currentConcurrentTestName, currentTestName } = expect.getState();
        hook((currentConcurrentTestName?.() ?? currentTestName).replace('group ', ''));
      }),
    group: (concurrent, fill) =>
      describe('group', () =>
        fill((title, timeout, call) =>
          (concurrent ? test.concurrent : test)(title, async () => call(throwing), timeout),
        )),
  }),
  node: ({ mock, describe, test, afterEach }) => ({
    fn: (call) => mock.fn(call),
    callsOf: (made) => made.mock.callCount(),
    clear: (made) => made.mock.resetCalls(),
    afterEach: (hook) => afterEach(({ name }) => void hook(name)),
    group: (concurrency, fill) =>
      describe('group', { concurrency }, () =>
        fill((title, timeout, call) =>
          // Its timeout does not keep the process alive.
          test(title, { timeout }, (context) => {
            const alive = setInterval(() => {}, AMPLE_MS);
            context.after(() => clearInterval(alive));
            return call(throwing);
          }),
        ),
      ),
  }),
};
