/**
 * Fills in the rules of a run that a saved run, report, trace, search state or link does not record. Each rule was
 * added with a new default, so its absence means the behaviour from before. All other code sees only `RunRules`.
 */
import type { RunRules } from '../fault/runRules.ts';

/** The fields as they were stored. They are untrusted, and any of them may be missing. */
export type StoredRules = { readonly [Name in keyof RunRules]?: unknown };

export const upgradeRun = ({ timers, overlaps, generator }: StoredRules): RunRules => ({
  timers: timers === 'spread' ? timers : 'aligned',
  overlaps: overlaps === 'independent' ? overlaps : 'linked',
  generator: typeof generator === 'number' ? generator : 1,
});

/**
 * Returns the rules of a link to a built-in scenario. A link that shows no sign of having been made by the web UI was
 * written by hand, and gets today's timers and overlaps.
 */
export const upgradeLink = (query: Readonly<Record<string, string>>, generator: number | null): RunRules => {
  const hasHash = 'hash' in query;
  const isMade =
    hasHash || 'timers' in query || (generator === null && query['scenario']?.endsWith('/random') === true);
  return upgradeRun({
    ...(!hasHash && { timers: 'spread' }),
    ...(!isMade && { overlaps: 'independent' }),
    ...query,
    generator,
  });
};
