/**
 * Tunes V8's compiler for simulations, which consist of hundreds of small functions with no hot spot. By default V8
 * interprets each function for a long time and then inlines heavily. A campaign of a few dozen runs then spends a third
 * of its CPU time compiling, separately in each worker and on the cores that the workers need.
 *
 * Invariant: these V8 flags affect no simulation result.
 */
import { setFlagsFromString } from 'node:v8';

/** Compile every function with the baseline compiler immediately, and lower the inlining budget from V8's 920. */
const FLAGS: readonly string[] = ['--always-sparkplug', '--max-inlined-bytecode-size-cumulative=400'];
/** Extra V8 flags that save another 5 % with a few dozen runs per thread, but cost 10 % with hundreds (measured). */
const FEW_RUNS_FLAGS: readonly string[] = ['--max-inlined-bytecode-size-cumulative=150', '--no-turbo-loop-peeling'];
/**
 * The last Node.js version to tune. From Node 24, V8 has a mid-tier compiler and is a sixth faster untuned (measured).
 */
const NODE_MAX = 22;

/**
 * Sets the V8 flags for this process and all its workers. The library must not call this, because it runs in the user's
 * process. A campaign of 24 runs uses a fifth less CPU time, and a long one is no slower (measured).
 */
export const tuneCompiler = (hasFewRuns: boolean = false): void => {
  if (Number.parseInt(process.versions.node, 10) > NODE_MAX) return;
  for (const flag of [...FLAGS, ...(hasFewRuns ? FEW_RUNS_FLAGS : [])]) setFlagsFromString(flag);
};
