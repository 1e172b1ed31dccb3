/** Implements Node.js callback-style functions whose result is available immediately. */
import type { RuntimeRealm } from './runtime.ts';

export type Call = (...values: readonly unknown[]) => void;

/**
 * On the next tick, calls the last argument in `given` as an error-first callback, with the result or error of `make`.
 */
export const answer = (realm: RuntimeRealm, given: readonly unknown[], make: () => unknown): void => {
  const done = given.at(-1) as Call;
  realm.tick(() => {
    let made: unknown;
    try {
      made = make();
    } catch (error) {
      done(error);
      return;
    }
    done(null, made);
  });
};
