/** Chooses the changes that `--fix` writes, finds the rollout of all of them together, and checks the fixed files. */
import { said } from '../../../engine/core/said.ts';
import { type Fix, distinctFixes } from '../../../sim/importers/fix/fix.ts';
import { inWords, phrasesOf } from '../../../sim/text/phrase.ts';
import { FaultTable, type TablePlan } from '../faultTable.ts';
import { breachesOf } from '../requirements.ts';
import type { CheckReport } from '../table.ts';
import type { Found, FindingsTools, CombinedFix } from './findFindings.ts';
import type { Rollout } from './finding.ts';
import { type Checked, type RequirementSearch, type SearchTools, meetRequirements } from './meetRequirements.ts';
import { findRollouts } from './rollout.ts';
import { type Loaded, withFixes } from '../../../sim/importers/fix/withFix.ts';

interface Chosen extends Loaded {
  readonly fixes: readonly CombinedFix[];
  readonly rollout: Rollout;
}

export interface Fixing {
  /** Null if no change can be applied, or if time ran out before its rollout was known. */
  readonly fixed: (Chosen & Checked) | null;
  /** Null if the fixes of the findings leave no requirement unmet. */
  readonly search: RequirementSearch | null;
}

/** All fixes that are safe together, and the settings that the requirements need. With `migrate`, also unsafe ones. */
export const chooseFixes = async (
  given: Checked,
  { fixes, shown }: Found,
  migrate: boolean,
  plan: TablePlan,
  tools: FindingsTools,
): Promise<Fixing> => {
  const { load } = tools;
  const isAllowed = (rollout: Rollout | null = null): rollout is Rollout =>
    rollout !== null && (migrate || rollout.safety !== 'migration');
  const together = async (some: readonly CombinedFix[], more: readonly Fix[] = []): Promise<Chosen | null> => {
    const all = distinctFixes([...some.flatMap((fix) => fix.fixes), ...more]);
    const loaded = withFixes(given, all, load);
    if (loaded === null || loaded.isManual) return null;
    const { deployment, topology } = loaded;
    const release = { files: given.deployment.files, before: given.topology, after: topology, fixes: all };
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

/** All of the fixes if they can be rolled out together, otherwise as many as can, in their order. */
const compatible = async (
  fixes: readonly CombinedFix[],
  together: (some: readonly CombinedFix[]) => Promise<Chosen | null>,
): Promise<Chosen | null> => {
  const all = fixes.length === 0 ? null : await together(fixes);
  if (all !== null) return all;
  let chosen: Chosen | null = null;
  for (const fix of fixes) {
    const earlier: readonly CombinedFix[] = chosen?.fixes ?? [];
    chosen = (await together([...earlier, fix])) ?? chosen;
  }
  return chosen;
};

/** A run of a migration ends at its first harm, such as clients that are locked out, and so hides those of other fixes. */
const withNeedsOf = (fixes: readonly CombinedFix[], rollout: Rollout): Rollout => {
  const having = (safety: Rollout['safety']): readonly CombinedFix[] =>
    fixes.filter((fix) => fix.rollout?.safety === safety);
  const stepwise = having('steps').map(({ id }) => id);
  const first =
    stepwise.length === 0
      ? []
      : [
          said`First deploy the fixes for ${stepwise.join(', ')} alone: run --fix without --migrate, and follow its steps. Deployed together with this patch, they may lose data.`,
        ];
  const migrations = [...having('migration').flatMap((fix) => fix.rollout ?? []), rollout];
  return {
    ...rollout,
    steps: [...new Set([...first.map((step) => inWords(step)), ...migrations.flatMap(({ steps }) => steps)])],
    phrases: Object.assign(phrasesOf(first), ...migrations.map(({ phrases }) => phrases)),
  };
};
