/** Turns the scenario of a saved run into one that means the same today. */
import { withoutUnusedParameters } from '../fault/checkEntry.ts';
import type { PlanEntry, Scenario } from '../model/scenario.ts';
import { withRules } from '../fault/runRules.ts';
import { type StoredRules, upgradeRun } from './upgradeRun.ts';

/** Whether a step keeps a process down for a time. Files without `killsLast` have such times, which had no effect. */
export const isLastingKill = ({ do: name, forMs, mayMiss }: PlanEntry): boolean =>
  name === 'kill' && forMs !== undefined && mayMiss !== true;

export const upgradeSaved = <Kind extends Scenario>(
  scenario: Kind,
  stored: StoredRules & { readonly killsLast?: true },
): Kind => {
  const { plan } = scenario;
  if ('generate' in plan) return withRules(scenario, upgradeRun({ ...stored, generator: plan.generatorVersion }));
  const withoutIgnoredFields = (entry: PlanEntry): PlanEntry => {
    const { forMs, ...rest } = withoutUnusedParameters(entry);
    return forMs === undefined || (stored.killsLast !== true && isLastingKill(entry)) ? rest : { ...rest, forMs };
  };
  return withRules({ ...scenario, plan: plan.map(withoutIgnoredFields) }, upgradeRun(stored));
};
