/** The types of the plugin, and of the matchers that `import 'faultline/vitest'` adds to `expect`. */
import type { FaultlineMatchers } from 'faultline/matchers';
import 'vitest';

declare module 'vitest' {
  interface Assertion extends FaultlineMatchers {}
}

/** Options for `shardSweeps`. */
export interface ShardSweepsOptions {
  /** The most processes for one sweep, including the test's own worker. Default: the number of cores. */
  readonly processes?: number;
  /** The least time that the faults of each process are expected to take. Default: 5,000. */
  readonly partMsMin?: number;
}

/** A plugin for Vitest 5 that divides each long sweep of `sim.everyFault` among the cores. */
export declare const shardSweeps: (options?: ShardSweepsOptions) => { readonly name: string };
