/**
 * Decides when a server's cron timer first fires. Simulated processes start in the same instant, which real processes
 * never do. Cluster nodes whose timers are in phase notice a failure together, and split their votes too often.
 */
import type { Directive } from '../../../engine/index.ts';
import type { Scenario, Timers } from '../../model/scenario.ts';
import type { ProcessSpec } from '../../model/topology/topology.ts';
import type { SimProcess } from './simProcess.ts';

/** The period of a server's timer at the default `hz`. */
const TICK_MS = 100;

export const timersOf = ({ timers = 'spread' }: Pick<Scenario, 'timers'>): Timers => timers;

/** Returns the delay of a server's first cron tick in milliseconds, or undefined for the server's default. */
export const firstTickMsOf = (
  process: SimProcess,
  { kind }: ProcessSpec,
  directives: readonly Directive[],
  timers: Timers,
): number | undefined => {
  // Delay a sentinel's first tick, so that its first INFO finds the replicas, as in real deployments, where sentinels
  // start last.
  if (kind === 'sentinel') return timers === 'aligned' || process.startedAt === 0 ? TICK_MS : undefined;
  const isCluster = directives.findLast(({ name }) => name === 'cluster-enabled')?.values[0]?.toLowerCase() === 'yes';
  return timers === 'spread' && isCluster
    ? 1 + process.kernel.streams.named(`timers/${process.name}`).below(TICK_MS)
    : undefined;
};
