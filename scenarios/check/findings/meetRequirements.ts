/**
 * Looks for settings with which a deployment meets its requirements. Each candidate setting is tested by rerunning the
 * faults under which the requirements are not met.
 *
 * Invariant: a setting is kept only if it makes some fault meet a requirement, makes no other fault miss one, has
 * no grave side effect, and can be applied to the running deployment.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { type Fix, costOfFix, describeFix } from '../../../sim/inputs/importers/fix/fix.ts';
import { type Statement, statement } from '../../../sim/model/results/outcome.ts';
import { joinMessages } from '../../../sim/base/text/phrase.ts';
import { listPhrase } from '../../../sim/base/text/formatValues.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { type Breach, type Requirements, breachesOf } from '../requirements.ts';
import type { CheckReport, CheckRow } from '../table.ts';
import { type Remedy, remediesFor, whyUnavoidable } from './remedies.ts';
import { type SideEffect, worsened } from './sideEffects.ts';
import { type Load, type LoadedDeployment, withFixes } from '../../../sim/inputs/importers/fix/withFix.ts';

/** The result of the search by `--fix` for settings that meet the requirements. */
export interface RequirementSearch {
  /** The settings that were added to the fixes, each with its cost. */
  readonly added: readonly Statement[];
  /** The ways in which the requirements are still not met, with the settings that were tried for each. */
  readonly remaining: readonly Statement[];
}

/** A loaded deployment with its check report. */
export interface CheckedDeployment extends LoadedDeployment {
  readonly report: CheckReport;
}

export interface SearchTools {
  readonly load: Load;
  /** Runs the fault table of a topology, limited to the faults in `names` if that is given. */
  readonly tableOf: (topology: Topology, names?: readonly string[]) => Promise<CheckReport>;
  /** Whether the fixes can still be rolled out if these changes are added. */
  readonly canRollOut: (fixes: readonly Fix[]) => Promise<boolean>;
}

interface RowBreach extends Breach {
  readonly row: CheckRow;
}

const keyOf = ({ cell, about }: Breach): string => `${cell} ${about}`;

/** Whether a breach is only potential: the runs stayed within the loss limit, but the configuration allows more. */
const isOnlyAllowed = ({ reason }: Breach): boolean => reason.code === 'require.rpoAllowed';

const describe = (remedy: Remedy): Said => said`${joinMessages(remedy.map(describeFix), 'list')}`;

/**
 * Tries settings that may make the deployment meet its requirements, and keeps those that do so for some fault. Returns
 * the deployment with these settings and its report. `fixes` lists the settings, and `search` describes for the user
 * what was added and what is still not met.
 */
export const meetRequirements = async (
  start: CheckedDeployment,
  requirements: Requirements,
  tools: SearchTools,
): Promise<CheckedDeployment & { readonly fixes: readonly Fix[]; readonly search: RequirementSearch }> => {
  const breachesIn = ({ faults }: CheckReport): readonly RowBreach[] =>
    faults.flatMap((row) => breachesOf(requirements, row).map((breach) => ({ ...breach, row })));
  const remediesOf = (breach: RowBreach, { topology }: LoadedDeployment): readonly Remedy[] =>
    remediesFor(breach, breach.row, requirements, topology);
  let current = start;
  const kept: Remedy[] = [];
  /**
   * The sets of settings tried so far, keyed by their JSON. If a set helped but was rejected, its value is the reason.
   * Otherwise the value is null.
   */
  const tried = new Map<string, Said | null>();
  for (;;) {
    const breaches = breachesIn(current.report);
    const remedy = breaches
      .flatMap((breach) => remediesOf(breach, current))
      .find((candidate) => !tried.has(JSON.stringify(candidate)));
    if (remedy === undefined) break;
    const key = JSON.stringify(remedy);
    tried.set(key, null);
    const loaded = withFixes(current, remedy, tools.load);
    if (loaded === null) continue;
    const aimed = breaches.filter((breach) =>
      remediesOf(breach, current).some((other) => JSON.stringify(other) === key),
    );
    const names = aimed.map(({ cell }) => cell);
    const partial = await tools.tableOf(loaded.topology, names);
    const left = breachesIn(partial);
    const stays = (breach: Breach): boolean =>
      left.some((other) => keyOf(other) === keyOf(breach) && (isOnlyAllowed(breach) || !isOnlyAllowed(other)));
    if (!isFinished(partial) || aimed.every(stays)) continue;
    const report = await tools.tableOf(loaded.topology);
    const fresh = breachesIn(report).filter((breach) => !breaches.map(keyOf).includes(keyOf(breach)));
    const grave = graveEffectOf(current.report, report);
    if (fresh.length > 0)
      tried.set(key, said`helps, but breaks the requirements in ${listPhrase(fresh.map(({ cell }) => cell))}`);
    else if (grave !== undefined) tried.set(key, said`helps, but ${grave.phrase}`);
    else if (loaded.isManual) tried.set(key, said`helps, but must be set by hand`);
    else if (!(await tools.canRollOut([...kept.flat(), ...remedy])))
      tried.set(key, said`helps, but has no safe rollout; --migrate includes it`);
    else if (isFinished(report)) {
      kept.push(remedy);
      current = { ...loaded, report };
    }
  }
  const remaining = groupBy(
    breachesIn(current.report).map((breach) => ({
      cell: breach.cell,
      told: triedFor(breach, remediesOf(breach, current), tried),
    })),
    ({ told }) => String(told),
  ).map((same) => statement(said`${listPhrase([...new Set(same.map(({ cell }) => cell))])}: ${same[0].told}`));
  const added = kept.map((remedy) =>
    statement(
      said`${describe(remedy)}. Cost: ${remedy.map(costOfFix).reduce((all, sentence) => said`${all} ${sentence}`)}`,
    ),
  );
  return { ...current, fixes: kept.flat(), search: { added, remaining } };
};

/** Returns a side effect that rules a setting out: a grave one, or a fault from which writes no longer recover. */
const graveEffectOf = (before: CheckReport, after: CheckReport): SideEffect | undefined => {
  const recovers = ({ faults }: CheckReport, name: string): boolean =>
    faults.some(({ cell, recovered, runs }) => cell === name && recovered === runs);
  return worsened(before.faults, after).find(
    ({ cell, isGrave }) => isGrave === true || (recovers(before, cell) && !recovers(after, cell)),
  );
};

const isFinished = ({ outcome: { coverage }, unserved }: CheckReport): boolean =>
  unserved === undefined && coverage.notRun.length + coverage.partlyRun.length === 0;

const triedFor = (breach: RowBreach, remedies: readonly Remedy[], tried: ReadonlyMap<string, Said | null>): Said => {
  const results = [...new Map(remedies.map((remedy) => [JSON.stringify(remedy), remedy]))].map(([key, remedy]) => {
    const objection = tried.get(key) ?? null;
    return objection === null ? describe(remedy) : said`${describe(remedy)} (${objection})`;
  });
  const what =
    breach.about === 'loss'
      ? said`the limit on data loss`
      : breach.about === 'downtime'
        ? said`the limit on downtime`
        : said`the requirements`;
  const why = whyUnavoidable(breach, breach.row);
  const lead =
    why === null
      ? said`no setting was found that meets ${what}`
      : said`no setting was found that meets ${what}: ${why}`;
  return results.length === 0 ? lead : said`${lead}. Tried: ${joinMessages(results)}`;
};
