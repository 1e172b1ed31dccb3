/**
 * Tests of what `expect` counts, which the runner judges after the test. The title says how each must end. The snapshot
 * files beside this one have the values that are right.
 */
const { simulate } = require('faultline/test');

const run = (body) => simulate({ deployment: 'standalone', seeds: 3, saveTo: null }, (sim) => body(sim.seed));

module.exports = (test, expect, fn) => {
  const shared = fn();
  test('passes: seeds that differ in their calls of a mock', () => run((seed) => shared(seed)));
  test('passes: the next test uses that mock without clearing it', () => {
    shared('later');
    expect(shared).toHaveBeenCalledWith('later');
  });
  test('passes: a mock is cleared after seeds that differ', async () => {
    await run((seed) => shared(seed));
    expect(() => expect(shared).toHaveBeenCalledWith(3)).toThrow('differ between seed 1 and seed 2');
    shared.mockClear();
    expect(shared).not.toHaveBeenCalled();
  });
  test('passes: snapshots before, in and after the body', async () => {
    expect('before').toMatchSnapshot();
    await run(() => {
      expect('inside').toMatchSnapshot();
      expect('inline').toMatchInlineSnapshot(`"inline"`);
    });
    expect('after').toMatchSnapshot();
  });
  test('fails with seed 2: a snapshot', () => run((seed) => expect(seed === 2).toMatchSnapshot()));
  test('passes: expect.assertions counts one run', async () => {
    expect.assertions(3);
    expect(1).toBe(1);
    await run(() => expect(2).toBe(2));
    expect(3).toBe(3);
  });
  test('fails: simulate is not awaited', () => void run(() => {}));
  for (const wrong of [1, 2, 3]) {
    test(`fails with seed ${wrong}: expect.assertions`, () =>
      run((seed) => {
        expect.assertions(1);
        if (seed !== wrong) expect(1).toBe(1);
      }));
    test(`fails with seed ${wrong}: expect.hasAssertions`, () => {
      expect.hasAssertions();
      return run((seed) => seed === wrong || expect(1).toBe(1));
    });
  }
};
