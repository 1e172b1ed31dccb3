/**
 * When the timer of a server first fires. Simulated processes start in the same instant, which real ones never do.
 * Cluster nodes whose timers are in phase notice a failure together, and split their votes too often.
 */
import type { Directive } from '../../engine/index.ts';
import type { Scenario, Timers } from '../scenario.ts';
import type { ProcessSpec } from '../topology/topology.ts';
import type { SimProcess } from './simProcess.ts';

/** The period of a server's timer at the default `hz`. */
const TICK_MS = 100;

export const timersOf = ({ timers = 'spread' }: Pick<Scenario, 'timers'>): Timers => timers;

/** The scenario with the timers that a file or link has recorded, or with aligned ones if it has recorded none. */
export const withRecordedTimers = <Kind extends Pick<Scenario, 'timers'>>(scenario: Kind, recorded: unknown): Kind =>
  recorded === 'spread' ? scenario : { ...scenario, timers: 'aligned' };

/** In ms after the start. Undefined: as the server does by itself. */
export const firstTickMsOf = (
  process: SimProcess,
  { kind }: ProcessSpec,
  directives: readonly Directive[],
  timers: Timers,
): number | undefined => {
  // A deployment starts its sentinels after its replicas, so that their first INFO lists those.
  if (kind === 'sentinel') return timers === 'aligned' || process.startedAt === 0 ? TICK_MS : undefined;
  const isCluster = directives.findLast(({ name }) => name === 'cluster-enabled')?.values[0]?.toLowerCase() === 'yes';
  return timers === 'spread' && isCluster
    ? 1 + process.kernel.streams.named(`timers/${process.name}`).below(TICK_MS)
    : undefined;
};
