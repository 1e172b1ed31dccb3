/** Functions of Node that call back, where the answer is there at once. */
import type { RuntimeRealm } from './runtime.ts';

export type Call = (...values: readonly unknown[]) => void;

/**
 * Calls the function that stands last among what was given, as Node's callbacks are called, with what `make` returns or
 * throws.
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
