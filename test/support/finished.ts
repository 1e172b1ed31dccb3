/** Runs a generator to completion, and returns its return value. */
export const finished = <Made>(steps: Generator<unknown, Made>): Made => {
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
};
