/** Implements Node.js callback-style functions whose result is available immediately. */
import type { RuntimeRealm } from './runtime.ts';

export type NodeCallback = (...values: readonly unknown[]) => void;

/**
 * On the next tick, calls the last argument in `args` as an error-first callback, with the result or error of `make`.
 */
export const callBackOnTick = (realm: RuntimeRealm, args: readonly unknown[], make: () => unknown): void => {
  const done = args.at(-1) as NodeCallback;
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
