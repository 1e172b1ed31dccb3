/**
 * How V8 compiles what runs simulations. A world is made of hundreds of small functions, none of which takes much of
 * the time. By itself V8 interprets each for long, and then copies so many of them into each other that a campaign of a
 * few dozen runs spends a third of its processor time on compiling: in each worker anew, and on the cores that the
 * workers run on.
 *
 * Always holds: no result depends on it.
 */
import { setFlagsFromString } from 'node:v8';

/**
 * Compile each function plainly at once; of others it may take in so much bytecode later, where V8's own limit is 920.
 */
const FLAGS: readonly string[] = ['--always-sparkplug', '--max-inlined-bytecode-size-cumulative=400'];
/** With a few dozen runs for each thread, these save another 5 %. With hundreds, they cost 10 % (measured). */
const FEW_RUNS_FLAGS: readonly string[] = ['--max-inlined-bytecode-size-cumulative=150', '--no-turbo-loop-peeling'];
/** From Node 24 on V8 has a compiler between the two, and is a sixth faster without them (measured). */
const NODE_MAX = 22;

/**
 * From now on, for this process with all its workers: not for the library, which is a guest in somebody's own process.
 * A campaign of 24 runs takes a fifth less processor time, a long one no more (measured).
 */
export const compileLightly = (hasFewRuns: boolean = false): void => {
  if (Number.parseInt(process.versions.node, 10) > NODE_MAX) return;
  for (const flag of [...FLAGS, ...(hasFewRuns ? FEW_RUNS_FLAGS : [])]) setFlagsFromString(flag);
};
