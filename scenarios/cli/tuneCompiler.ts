/**
 * Tunes V8's compiler for simulations, which consist of hundreds of small functions with no hot spot. By default V8
 * interprets each function for a long time and then inlines heavily. A few dozen runs then spend a third of their CPU
 * time compiling. Each worker compiles the same code again, and the compiler competes with the workers for cores.
 *
 * Invariant: these V8 flags affect no simulation result.
 */
import { setFlagsFromString } from 'node:v8';

/** Compile every function with the baseline compiler immediately, and lower the inlining budget from V8's 920. */
const FLAGS: readonly string[] = ['--always-sparkplug', '--max-inlined-bytecode-size-cumulative=400'];
/**
 * Extra V8 flags for short jobs. They save another 5 % of CPU time if each thread does a few dozen runs, but cost 10 %
 * if it does hundreds (measured).
 */
const FEW_RUNS_FLAGS: readonly string[] = ['--max-inlined-bytecode-size-cumulative=150', '--no-turbo-loop-peeling'];
/**
 * The last Node.js version to tune. From Node 24, V8 has a mid-tier compiler and is a sixth faster untuned (measured).
 */
const NODE_MAX = 22;

/**
 * Sets the V8 flags for this process and all its workers. The library must not call this, because it runs in the user's
 * process. With these flags, 24 runs use a fifth less CPU time, and longer jobs are no slower (measured).
 */
export const tuneCompiler = (hasFewRuns: boolean = false): void => {
  if (Number.parseInt(process.versions.node, 10) > NODE_MAX) return;
  for (const flag of [...FLAGS, ...(hasFewRuns ? FEW_RUNS_FLAGS : [])]) setFlagsFromString(flag);
};
