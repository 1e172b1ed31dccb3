/** Chooses the changes that `--fix` writes, finds a safe way to deploy them together, and checks the fixed files. */
import { said } from '../../../engine/core/said.ts';
import { type Fix, distinctFixes } from '../../../sim/inputs/importers/fix/fix.ts';
import { phrasesOf, renderMessage } from '../../../sim/base/text/phrase.ts';
import { FaultTable, type TablePlan } from '../faultTable.ts';
import { breachesOf } from '../requirements.ts';
import type { CheckReport } from '../table.ts';
import type { CombinedFix, FindingsResult, FindingsTools } from './findFindings.ts';
import type { Rollout } from './finding.ts';
import {
  type CheckedDeployment,
  type RequirementSearch,
  type SearchTools,
  meetRequirements,
} from './meetRequirements.ts';
import { findRollouts } from './rollout.ts';
import { type LoadedDeployment, withFixes } from '../../../sim/inputs/importers/fix/withFix.ts';

interface ChosenFixes extends LoadedDeployment {
  readonly fixes: readonly CombinedFix[];
  readonly rollout: Rollout;
}

export interface FixSelection {
  /**
   * The fixed deployment and its report. Null if no fix applies, or if time ran out before a way to deploy the fixes
   * was found.
   */
  readonly fixed: (ChosenFixes & CheckedDeployment) | null;
  /** The search for settings that meet the requirements, or null if the findings' fixes already meet them. */
  readonly search: RequirementSearch | null;
}

/**
 * Chooses the fixes that can be deployed together safely, and adds any settings that are needed to meet the
 * requirements. With `migrate`, it also includes fixes that have no safe way to be deployed.
 */
export const chooseFixes = async (
  given: CheckedDeployment,
  { fixes, shown }: FindingsResult,
  migrate: boolean,
  plan: TablePlan,
  tools: FindingsTools,
): Promise<FixSelection> => {
  const { load } = tools;
  const isAllowed = (rollout: Rollout | null = null): rollout is Rollout =>
    rollout !== null && (migrate || rollout.safety !== 'migration');
  const together = async (some: readonly CombinedFix[], more: readonly Fix[] = []): Promise<ChosenFixes | null> => {
    const all = distinctFixes([...some.flatMap((fix) => fix.fixes), ...more]);
    const loaded = withFixes(given, all, load);
    if (loaded === null || loaded.isManual) return null;
    const { deployment, topology } = loaded;
    const movesData = some.some(
      (fix) => fix.rollout?.safety === 'migration' && fix.fixes.some(({ kind }) => kind !== 'password'),
    );
    const release = { files: given.deployment.files, before: given.topology, after: topology, fixes: all, movesData };
    const [rollout] = await findRollouts([release], { ...tools, shown });
    if (!isAllowed(rollout)) return null;
    return {
      deployment,
      topology,
      fixes: some,
      rollout: rollout.safety === 'migration' ? withNeedsOf(some, rollout) : rollout,
    };
  };
  const tableOf: SearchTools['tableOf'] = (topology, names): Promise<CheckReport> =>
    new FaultTable(topology, names === undefined ? plan : { ...plan, names }).run();
  const chosen = await compatible(
    fixes.filter(({ rollout }) => isAllowed(rollout)),
    together,
  );
  const fixed = chosen && { ...chosen, report: await tableOf(chosen.topology) };
  const { requirements } = plan;
  const start = fixed ?? given;
  if (requirements === null || start.report.faults.every((row) => breachesOf(requirements, row).length === 0))
    return { fixed, search: null };
  const included = chosen?.fixes ?? [];
  const canRollOut = async (more: readonly Fix[]): Promise<boolean> => (await together(included, more)) !== null;
  const { fixes: added, report, search } = await meetRequirements(start, requirements, { load, tableOf, canRollOut });
  const all = added.length === 0 ? null : await together(included, added);
  return { fixed: all === null ? fixed : { ...all, report }, search };
};

/**
 * Combines as many fixes as can be deployed together. It first tries all of them. If that fails, it adds them one at a
 * time, and skips each fix that cannot be deployed with the earlier ones.
 */
const compatible = async (
  fixes: readonly CombinedFix[],
  together: (some: readonly CombinedFix[]) => Promise<ChosenFixes | null>,
): Promise<ChosenFixes | null> => {
  const all = fixes.length === 0 ? null : await together(fixes);
  if (all !== null) return all;
  let chosen: ChosenFixes | null = null;
  for (const fix of fixes) {
    const earlier: readonly CombinedFix[] = chosen?.fixes ?? [];
    chosen = (await together([...earlier, fix])) ?? chosen;
  }
  return chosen;
};

/** Puts the fixes that have safe steps of their own before a migration, whose steps cover all the others. */
const withNeedsOf = (fixes: readonly CombinedFix[], rollout: Rollout): Rollout => {
  const stepwise = fixes.filter((fix) => fix.rollout?.safety === 'steps').map(({ id }) => id);
  if (stepwise.length === 0) return rollout;
  const first = said`First deploy the fixes for ${stepwise.join(', ')} alone: run --fix without --migrate, and follow its steps. Deployed together with this patch, they may lose data.`;
  return {
    ...rollout,
    steps: [renderMessage(first), ...rollout.steps],
    phrases: { ...phrasesOf([first]), ...rollout.phrases },
  };
};
