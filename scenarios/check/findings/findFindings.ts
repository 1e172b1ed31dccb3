/**
 * Finds a deployment's configuration problems and their fixes. A problem is reported only if a run shows it: either one
 * of the check's usual faults, or a test run that its rule provides. The problem must then disappear in a run with the
 * fix. Finally, a simulated rollout decides how the fix can be applied.
 *
 * Invariant: every finding is about the user's original files. A problem that a fix would introduce is reported as part
 * of that fix, not as a separate finding.
 */
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import type { Redactor } from '../../../sim/model/secrets/redactor.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { type RaceSample, lossRunsOf, sampleRaces } from '../races.ts';
import { isComplete } from '../runs.ts';
import { FASTER, SLOWER } from '../marginal.ts';
import { seedsNeeded } from '../seedsNeeded.ts';
import { type Finding, type Rollout, urgencyOf } from './finding.ts';
import {
  type Suspect,
  badRuns,
  findingOf,
  fixesOf,
  proposalsOf,
  rulesFor,
  suspectsOf,
  verificationOf,
} from './findingRules.ts';
import { type RolloutTools, type ShownLoss, findRollouts } from './rollout.ts';
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import { type Load, type LoadedDeployment, withFixes } from '../../../sim/inputs/importers/fix/withFix.ts';
import type { FaultTable } from '../faultTable.ts';
import { alignWithPrevious } from './deploymentChange.ts';
import { type Coverage, coverHarms } from './coverHarms.ts';
import { isDown } from './proofs.ts';
import { type Problem, isFixed, problemOf, toFinding } from './problem.ts';

export interface FindingsTools extends Omit<RolloutTools, 'shown'> {
  readonly isCache: boolean;
  readonly table: FaultTable;
  readonly load: Load;
  /** Removes secrets from the lines that fixes quote. */
  readonly redactor: Redactor;
  /** The name of the dedicated placement file, or null if there is none. */
  readonly placeFile: string | null;
}

/** A verified fix, with the changes that it consists of. */
export interface CombinedFix {
  readonly id: string;
  readonly fixes: readonly Fix[];
  readonly fixed: LoadedDeployment;
  /** How to apply the fix, or null if time ran out before that was known. */
  readonly rollout: Rollout | null;
}

export interface FindingsResult extends Pick<Coverage, 'covered' | 'inherent'> {
  /** The findings, the most severe first. */
  readonly findings: readonly Finding[];
  readonly fixes: readonly CombinedFix[];
  /** The IDs of the rules whose runs were not completed or violated an invariant. */
  readonly unfinished: readonly string[];
  /**
   * The IDs of the rules that could not be tested, because another problem masks them or `--only` limits the faults.
   */
  readonly untested: readonly string[];
  /** The data losses seen in the results table and in the findings' test runs, each with the name of its fault. */
  readonly shown: readonly ShownLoss[];
}

/** The number of seeds with which a suspected problem is tested before it is dismissed. */
const PROOF_SEEDS = 5;
/** The maximum number of rounds of follow-up fixes. For example, added sentinels may need fixes of their own. */
const ROUNDS_MAX = 2;

export const findFindings = (given: LoadedDeployment, tools: FindingsTools): Promise<FindingsResult> =>
  new Search(given, tools).run();

const lossIn = (fault: string, { outcome: { data } }: Pick<CaseOutcome, 'outcome'>): readonly ShownLoss[] =>
  data.measured && data.value.extent !== 'none' ? [{ fault, loss: data.value }] : [];

class Search {
  private readonly given: LoadedDeployment;
  private readonly tools: FindingsTools;
  private readonly unfinished: Set<string> = new Set();
  private readonly loaded: Map<string, LoadedDeployment | null> = new Map();

  constructor(given: LoadedDeployment, tools: FindingsTools) {
    this.given = given;
    this.tools = tools;
  }

  async run(): Promise<FindingsResult> {
    const { given, tools } = this;
    const suspects = suspectsOf(given.topology, tools.isCache);
    const masked = await this.masked(suspects, given);
    const proved = await this.prove(suspects.filter(({ id }) => !masked.has(id)));
    const { isCovered, ...coverage } = await coverHarms(
      tools.table,
      proved.map(({ suspect }) => suspect),
      [...proved.map(({ finding }) => finding.proof.failure), ...masked.values()],
      (fixes) => alignWithPrevious((this.withFixes(fixes) ?? given).topology, given.topology),
    );
    const problems = rulesFor(false).flatMap(({ id }) => problemOf(id, proved, coverage.covered, given.topology) ?? []);
    const absent = rulesFor(tools.isCache).flatMap(({ id }) =>
      problems.some(({ finding }) => finding.id === id) ? [] : id,
    );
    const ofTable = proposalsOf(given.topology).flatMap(({ id }) =>
      suspects.some((suspect) => suspect.id === id) ? [] : id,
    );
    if (!isCovered) for (const id of absent) if (ofTable.includes(id)) this.unfinished.add(id);
    await this.verify(problems, given);
    for (let round = 0; round < ROUNDS_MAX && (await this.fold(problems, [...masked.keys()]));) round++;
    const good = problems.filter(isFixed);
    const { faults, outcome } = tools.table.adoptExtraSeeds();
    const shown = [
      ...faults.flatMap((row) => lossIn(row.cell, row)),
      ...problems.flatMap(({ finding, runs }) => runs.flatMap((run) => lossIn(finding.proof.failure, run))),
    ];
    const rollouts = await findRollouts(
      good.map(({ fixed, fixes }) => ({
        files: given.deployment.files,
        before: given.topology,
        after: fixed.topology,
        fixes,
      })),
      { ...tools, shown },
    );
    const fixes = good.map(({ finding: { id }, fixes, fixed }, index) => ({
      id,
      fixes,
      fixed,
      rollout: rollouts[index] ?? null,
    }));
    for (const { id, rollout } of fixes) if (rollout === null) this.unfinished.add(id);
    const rank = ({ suspect }: Problem): number => urgencyOf(suspect.severity);
    return {
      findings: [...problems]
        .sort((left, right) => rank(left) - rank(right) || problems.indexOf(left) - problems.indexOf(right))
        .map((problem) =>
          toFinding(problem, fixes.find(({ id }) => id === problem.finding.id)?.rollout ?? null, given, tools),
        ),
      fixes,
      unfinished: [...this.unfinished],
      untested: absent.filter((id) => masked.has(id) || (outcome.coverage.only !== null && ofTable.includes(id))),
      shown,
      ...coverage,
    };
  }

  private withFixes(fixes: readonly Fix[]): LoadedDeployment | null {
    const key = JSON.stringify(fixes);
    if (!this.loaded.has(key)) this.loaded.set(key, withFixes(this.given, fixes, this.tools.load));
    return this.loaded.get(key) ?? null;
  }

  /**
   * Finds the suspected problems that cannot be tested. A rule may provide a control run, which lacks the suspected
   * condition. If writes stay down in that run too, another problem is masking this one. Returns a map from rule ID to
   * the name of its control run.
   */
  private async masked(
    suspects: readonly Suspect[],
    { topology }: LoadedDeployment,
  ): Promise<ReadonlyMap<string, string>> {
    const controls = suspects.flatMap(({ id, suspicion }) => {
      const control = suspicion.control?.(topology);
      return control ? [{ id, ...control, seeds: () => 1 }] : [];
    });
    const samples = await this.tools.runs.sample(controls, 'findings');
    const failed = controls.filter((_, index) => samples[index]?.outcomes.some(isDown));
    return new Map(failed.map(({ id, name }) => [id, renderMessage(name)]));
  }

  /**
   * Returns the suspected problems that runs confirm. A problem is marked as `marginal` if it disappears on faster
   * machines, or appears only on slower ones.
   */
  private async prove(suspects: readonly Suspect[]): Promise<readonly Problem[]> {
    const problems = await this.reproduce(suspects);
    const isFound = (suspect: Suspect): boolean => problems.some((problem) => problem.suspect === suspect);
    const variants = suspects.flatMap((suspect) => suspect.atSpeed?.(isFound(suspect) ? FASTER : SLOWER) ?? []);
    if (variants.length === 0) return problems;
    const others = await this.reproduce(variants);
    const has = (some: readonly Problem[], id: string): boolean => some.some(({ finding }) => finding.id === id);
    const marked = (problem: Problem, marginal: 'faster' | 'slower'): Problem => ({
      ...problem,
      finding: { ...problem.finding, marginal },
    });
    const isGone = ({ suspect: { id, atSpeed } }: Problem): boolean =>
      atSpeed !== undefined && !has(others, id) && !this.unfinished.has(id);
    return [
      ...problems.map((problem) => (isGone(problem) ? marked(problem, 'faster') : problem)),
      ...others.filter(({ finding }) => !has(problems, finding.id)).map((problem) => marked(problem, 'slower')),
    ];
  }

  /**
   * Runs the scenario that would show each suspected problem, and returns the confirmed problems. One run that shows a
   * problem confirms it. A problem is dismissed only if it appears in none of `PROOF_SEEDS` seeds, nor in any further
   * seeds of that scenario that were already run.
   */
  private async reproduce(suspects: readonly Suspect[]): Promise<readonly Problem[]> {
    const made = new Map(
      suspects.map((suspect) => [suspect, this.tools.runs.completedRuns(suspect.proof.scenario, 'findings').length]),
    );
    const samples = await this.sample(suspects, (suspect, outcomes) =>
      outcomes.length === 0 || badRuns(suspect, outcomes).length > 0
        ? 1
        : Math.max(PROOF_SEEDS, made.get(suspect) ?? 0),
    );
    return suspects.flatMap((suspect, index) => {
      const runs = lossRunsOf(samples[index] as RaceSample);
      const finding = findingOf(suspect, runs);
      if (finding === null && runs.some(({ isUnsound }) => isUnsound)) this.unfinished.add(suspect.id);
      return finding === null
        ? []
        : [{ suspect, finding, runs, fixes: [...fixesOf([suspect])], folded: [], fixed: null }];
    });
  }

  /** Applies each problem's fix to the deployment `start`, and repeats the run that showed the problem. */
  private async verify(problems: readonly Problem[], start: LoadedDeployment): Promise<void> {
    const { load } = this.tools;
    const tried = problems.flatMap((problem) => {
      const loaded = start === this.given ? this.withFixes(problem.fixes) : withFixes(start, problem.fixes, load);
      const proof = loaded === null || loaded === start ? null : problem.suspect.suspicion.proof(loaded.topology);
      return loaded === null || proof === null ? [] : [{ ...problem.suspect, proof, problem, loaded }];
    });
    // Use all seeds for a problem that only some seeds show, since a few runs could miss it.
    const samples = await this.sample(tried, ({ problem: { finding }, seedsMax = PROOF_SEEDS }, outcomes) =>
      finding.proof.bad < finding.proof.runs ? PROOF_SEEDS : seedsNeeded(outcomes, { max: seedsMax }),
    );
    for (const [index, { problem, loaded }] of tried.entries()) {
      const sample = samples[index] as RaceSample;
      problem.fixed = isComplete(sample)
        ? { ...loaded, ...verificationOf(problem.suspect, problem.runs, lossRunsOf(sample)) }
        : null;
    }
  }

  /**
   * Looks for new problems that appear once all fixes are applied. Each new problem is recorded under the fix that
   * introduces it. If the new problem can be fixed too, that change is added to the original fix. Returns whether any
   * fix was extended in this way.
   */
  private async fold(problems: readonly Problem[], masked: readonly string[]): Promise<boolean> {
    const { given, tools } = this;
    const good = problems.filter(isFixed);
    // Apply manual fixes last. They change only the simulated topology and not the files, so a later fix that edits the
    // files could no longer be applied.
    const ordered = good.toSorted((left, right) => Number(!right.fixed.isManual) - Number(!left.fixed.isManual));
    const all = ordered.reduce(
      (loaded: LoadedDeployment, { fixes }) => withFixes(loaded, fixes, tools.load) ?? loaded,
      given,
    );
    if (all === given) return false;
    const known = problems.flatMap((problem) => [problem, ...problem.folded]).map(({ finding }) => finding.id);
    const suspects = suspectsOf(all.topology, tools.isCache).filter(({ id }) => ![...known, ...masked].includes(id));
    const hidden = await this.masked(suspects, all);
    const fresh = await this.prove(suspects.filter(({ id }) => !hidden.has(id)));
    await this.verify(fresh, all);
    const grown = new Set<Problem>();
    for (const problem of fresh) {
      const cause = await this.causeOf(problem, good);
      cause.folded.push(problem);
      if (!isFixed(problem)) continue;
      cause.fixes.push(...problem.fixes);
      grown.add(cause);
    }
    await this.verify([...grown], given);
    return grown.size > 0;
  }

  /**
   * Returns the problem in `fixes` whose fix introduced the new problem `finding`. The candidates are the fixes that,
   * applied alone, make the rule suspect the new problem. The first candidate with which a run shows it is chosen, or
   * else the last candidate.
   */
  private async causeOf({ finding }: Problem, fixes: readonly Problem[]): Promise<Problem> {
    const candidates = fixes.flatMap((fix) =>
      suspectsOf((fix.fixed as LoadedDeployment).topology).flatMap((suspect) =>
        suspect.id === finding.id ? [{ fix, suspect }] : [],
      ),
    );
    for (const { fix, suspect } of candidates.slice(0, -1)) if ((await this.prove([suspect])).length > 0) return fix;
    return candidates.at(-1)?.fix ?? (fixes.at(-1) as Problem);
  }

  private async sample<One extends Suspect>(
    suspects: readonly One[],
    seeds: (suspect: One, outcomes: readonly CaseOutcome[]) => number,
  ): Promise<readonly RaceSample[]> {
    const { runs, seeds: given } = this.tools;
    const { isExact } = given;
    const samples = await sampleRaces(
      runs,
      suspects.map((suspect) => ({
        scenario: suspect.proof.scenario,
        seeds: (outcomes) =>
          suspect.atSpeed !== undefined ? 1 : Math.max(isExact ? PROOF_SEEDS : 1, seeds(suspect, outcomes)),
        isExact,
        isDecided: (outcomes) =>
          !suspect.isAboutLoss || suspect.atSpeed !== undefined || badRuns(suspect, outcomes).length > 0,
      })),
      'findings',
    );
    for (const [index, { id }] of suspects.entries())
      if (!isComplete(samples[index] as RaceSample)) this.unfinished.add(id);
    return samples;
  }
}
