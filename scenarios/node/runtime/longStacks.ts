/** Lengthens stack traces, so that they reach past library code to the user's files. */

const FRAMES_MAX = 100;

/** Runs `call` with a higher stack trace limit for the errors of the class `Own`. */
export const withLongStacks = <Value>(Own: ErrorConstructor, call: () => Value): Value => {
  const { stackTraceLimit } = Own;
  Own.stackTraceLimit = FRAMES_MAX;
  try {
    return call();
  } finally {
    Own.stackTraceLimit = stackTraceLimit;
  }
};
