/**
 * Habits with a test runner's state. Each prepares something outside the body, and returns a body that passes with any
 * seed alone unless it is told to be wrong. A list of seeds must then pass, or fail with exactly the wrong seed.
 */
const assert = require('node:assert');
const { simulate } = require('faultline/test');

const OPTIONS = { deployment: 'standalone', seeds: 3, saveTo: null };

/** `fn` and `spyOn` create the runner's mocks, and `callsOf` counts their calls. */
const withAnyMocks = ({ fn, spyOn, callsOf }) => ({
  'a mock is called once in each run': () => {
    const deliver = fn();
    return (isWrong) => {
      if (!isWrong) deliver();
      assert.equal(callsOf(deliver), 1);
    };
  },
  'a mock keeps its calls from before simulate': () => {
    const deliver = fn();
    deliver('before');
    return (isWrong) => {
      if (!isWrong) deliver();
      assert.equal(callsOf(deliver), 2);
    };
  },
  'a spy is installed in the body': () => {
    const mailer = { send: () => 'real' };
    return (isWrong) => {
      assert.equal(mailer.send(), 'real');
      const spy = spyOn(mailer, 'send', () => 'mocked');
      if (!isWrong) assert.equal(mailer.send(), 'mocked');
      assert.equal(callsOf(spy), 1);
    };
  },
  'a mock is created by the first run, and kept': () => {
    const kept = {};
    return (isWrong) => {
      kept.deliver ??= fn(() => 'mocked');
      if (!isWrong) assert.equal(kept.deliver(), 'mocked');
      assert.equal(callsOf(kept.deliver), 1);
    };
  },
});

/** `api` is `vi` or `jest`. */
const withExpect = ({ api, expect }) => ({
  'a mock has values for its first calls': () => {
    const charge = api.fn().mockReturnValue('paid').mockReturnValueOnce('declined').mockReturnValueOnce('late');
    return (isWrong) => expect([charge(), isWrong || charge(), charge()]).toEqual(['declined', 'late', 'paid']);
  },
  'the body changes an implementation': () => {
    const [plain, given] = [api.fn(), api.fn(() => 'up')];
    return (isWrong) => {
      expect([plain(), given(), isWrong]).toEqual([undefined, 'up', false]);
      for (const mock of [plain, given]) mock.mockReturnValue('down').mockReturnValueOnce('left over');
    };
  },
  'the body clears and resets mocks halfway': () => {
    const deliver = api.fn().mockReturnValue('set before');
    return (isWrong) => {
      if (!isWrong) expect(deliver()).toBe('set before');
      expect(deliver).toHaveBeenCalledTimes(1);
      deliver.mockReset();
      api.clearAllMocks();
      deliver();
    };
  },
  'the test holds the list of calls': () => {
    const deliver = api.fn();
    const { calls } = deliver.mock;
    return (isWrong) => {
      if (!isWrong) deliver('message');
      expect(calls).toEqual([['message']]);
    };
  },
  'the body counts its assertions': () => {
    const { assertionCalls } = expect.getState();
    return (isWrong) => {
      if (!isWrong) expect(1).toBe(1);
      assert.equal(expect.getState().assertionCalls, assertionCalls + 1);
    };
  },
});

const check = async (prepare, wrongSeed) => {
  const body = prepare();
  const message = await simulate(OPTIONS, (sim) => body(sim.seed === wrongSeed)).then(
    () => 'passed',
    (error) => error.message,
  );
  assert.match(message, wrongSeed === null ? /^passed$/ : new RegExp(`failed with seed ${wrongSeed},`));
  assert.doesNotMatch(message, /outlives|not deterministic/);
};

/** A check after `simulate`, as in `afterEach`, must fail if it would with any one seed. It passes if the seeds agree. */
const checkAfterwards = async ({ fn, callsOf }, usual, oddSeed) => {
  const report = fn();
  report('before');
  await simulate(OPTIONS, (sim) => {
    if (usual !== (sim.seed === oddSeed)) report({ order: 1 });
  });
  const check = () => assert.equal(callsOf(report), usual ? 2 : 1);
  if (oddSeed === null) check();
  else assert.throws(check, new RegExp(`differ between seed 1 and seed ${Math.max(2, oddSeed)}.*inside the body`));
  report('afterwards');
};

module.exports = async (runner) => {
  for (const usual of [true, false])
    for (const oddSeed of [null, 1, 2, 3]) await checkAfterwards(runner, usual, oddSeed);
  for (const [title, prepare] of Object.entries({ ...withAnyMocks(runner), ...(runner.api && withExpect(runner)) }))
    for (const wrongSeed of [null, 1, 2, 3])
      await check(prepare, wrongSeed).catch((error) =>
        assert.fail(`${title}, wrong seed ${wrongSeed}: ${error.message}`),
      );
};
