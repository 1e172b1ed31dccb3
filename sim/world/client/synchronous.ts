/**
 * Rejects promises from custom code. A run is synchronous, so code after an `await` would execute only once the run has
 * ended.
 */
import { type Host, ScenarioError, said } from '../../../engine/index.ts';

export const isThenable = <Value>(value: Value | PromiseLike<Value>): value is PromiseLike<Value> =>
  typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';

/** Returns the result of the callback `name`. Throws `ScenarioError` if it is a promise. */
export const assertNotPromise = <Result>(name: string, result: Result): Result => {
  if (!isThenable(result)) return result;
  result.then(undefined, () => {});
  throw new ScenarioError(
    said`${name}: got a promise, but a run cannot wait for one; remove async, or write the test with simulate() from 'faultline/test'`,
  );
};

/** Wraps a callback so that it throws `ScenarioError` if it returns a promise. */
const synchronous =
  <Args extends readonly unknown[], Result>(
    name: string,
    callback: (...args: Args) => Result,
  ): ((...args: Args) => Result) =>
  (...args) =>
    assertNotPromise(name, callback(...args));

/** Wraps an object so that `ScenarioError` is thrown if it is a promise or any of its methods returns one. */
export const withSynchronousMethods = <Owner extends object>(name: string, owner: Owner): Owner =>
  new Proxy(Object.create(assertNotPromise(name, owner)) as Owner, {
    get: (_, key) => {
      const value: unknown = Reflect.get(owner, key);
      return typeof value === 'function' ? synchronous(`${name}.${String(key)}`, value.bind(owner)) : value;
    },
  });

/** Wraps a custom workload's Host so that its callbacks throw `ScenarioError` if they return a promise. */
export const synchronousHost = (host: Host): Host =>
  Object.assign(Object.create(host) as Host, {
    setTimer: (delayMs, callback) => host.setTimer(delayMs, synchronous('host.setTimer', callback)),
    resolve: (name, done) => host.resolve(name, synchronous('host.resolve', done)),
    onTurnEnd: (handler) => host.onTurnEnd(synchronous('host.onTurnEnd', handler)),
    connect: (address, port, options, handlers, opened) =>
      host.connect(
        address,
        port,
        options,
        withSynchronousMethods('handlers', handlers),
        synchronous('host.connect', opened),
      ),
  } satisfies Partial<Host>);
