/** The choices that, with a scenario and a seed, decide a run. Stored runs record them, so that a default can change. */
import { generatorVersionOf } from './random/generatorVersion.ts';
import type { Overlaps, Scenario, Timers } from '../model/scenario.ts';

export interface RunRules {
  readonly timers: Timers;
  readonly overlaps: Overlaps;
  /** The version of the `random` generator. Other plans ignore it. */
  readonly generator: number;
}

/** Returns the scenario with these rules. Today's defaults are not written into it, so its digest stays the same. */
export const withRules = <Kind extends Pick<Scenario, 'timers' | 'overlaps' | 'plan'>>(
  scenario: Kind,
  { timers, overlaps, generator }: RunRules,
): Kind => ({
  ...scenario,
  ...(timers === 'aligned' && { timers }),
  ...(overlaps === 'linked' && { overlaps }),
  ...((generatorVersionOf(scenario.plan) ?? generator) !== generator && {
    plan: { ...scenario.plan, generatorVersion: generator },
  }),
});
