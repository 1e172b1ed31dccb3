/** Lists the changes that experiments can make to a scenario, and applies a selection of them. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { SAFETY_ONLY } from '../../run/judge.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import { unknownName } from '../../base/text/nearest.ts';
import type { Change } from './change.ts';
import { directiveChanges } from './directiveChanges.ts';
import { directiveFixes } from './directiveFixes.ts';
import { placementChanges } from './placementChanges.ts';
import { platformChanges } from './platformChanges.ts';
import { proxyChanges } from './proxyChanges.ts';
import { stepChanges } from './stepChanges.ts';

/** Returns all possible changes, with unique IDs, in the order in which they apply: removals before fixes. */
export const changesOf = (scenario: ExpandedScenario): readonly Change[] => {
  const { topology } = scenario;
  const all = [
    ...stepChanges(scenario),
    ...directiveChanges(topology),
    ...platformChanges(topology),
    ...proxyChanges(topology),
    ...placementChanges(scenario),
    ...directiveFixes(topology),
  ];
  const counts = new Map<string, number>();
  return [...all.filter(({ kind }) => kind !== 'fix'), ...all.filter(({ kind }) => kind === 'fix')].map((change) => {
    const count = (counts.get(change.id) ?? 0) + 1;
    counts.set(change.id, count);
    return count === 1 ? change : { ...change, id: `${change.id}.${count}` };
  });
};

/**
 * Applies changes to a scenario, and drops its expected results, which describe the unchanged run. All its invariants
 * are still evaluated, but only safety invariants can fail the run.
 */
export const withChanges = (scenario: ExpandedScenario, changes: readonly Change[]): ExpandedScenario => {
  const named = Object.keys(scenario.expects.verdicts).map((name) => [name, 'any'] as const);
  return {
    ...changes.reduce((changed, { apply }) => apply(changed), scenario),
    teaches: '',
    // Accept a run without a failover, since a change may remove the need for one.
    expects: { failovers: { min: 0 }, verdicts: { ...Object.fromEntries(named), ...SAFETY_ONLY.verdicts } },
  };
};

/** Returns the changes with the given IDs. Throws `ConfigError` for an ID that this scenario does not have. */
export const changesById = (scenario: ExpandedScenario, ids: readonly string[]): readonly Change[] => {
  const all = changesOf(scenario);
  const known = all.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined) throw new ConfigError(said`--change: ${unknownName(said`change`, unknown, known)}`);
  return all.filter(({ id }) => ids.includes(id));
};
