/**
 * Finds what is wrong with a deployment and how to fix it. A run must show each problem, a run of the fixed files must
 * show it no more, and a run of the rollout decides how the fix can be applied.
 *
 * Always holds: every finding is about the given files. A problem that only a fix brings up is part of that fix.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { editsOf } from '../../../sim/importers/fix/editFiles.ts';
import { type Fix, costOfFix, describeFix } from '../../../sim/importers/fix/fix.ts';
import { instructionOfFixes } from '../../../sim/importers/fix/fixInstruction.ts';
import { unifiedDiff } from '../../../sim/importers/fix/unifiedDiff.ts';
import type { Redactor } from '../../../sim/secrets/redactor.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { type RaceSample, type VariedOutcome, lossRunsOf, sampleRaces } from '../races.ts';
import { isComplete } from '../runs.ts';
import { FASTER, SLOWER } from '../marginal.ts';
import { seedsNeeded } from '../seedsNeeded.ts';
import { FINDING_SEVERITIES, type Finding, type Rollout, type FoldedFinding } from './finding.ts';
import { type Suspect, type Verification, badRuns, findingOf, suspectsOf, verificationOf } from './findingRules.ts';
import { type Deployment, type Load, type Loaded, changedFiles, withFix, withFixes } from './fixes.ts';
import { type RolloutTools, type ShownLoss, findRollouts } from './rollout.ts';
import { inWords, phrasesOf } from '../../../sim/text/phrase.ts';

export interface FindingsTools extends Omit<RolloutTools, 'shown'> {
  readonly isCache: boolean;
  /** The losses that the table shows, once it has adopted the runs made so far. */
  readonly lossesOfTable: () => readonly ShownLoss[];
  readonly load: Load;
  /** Removes secrets from the lines that fixes quote. */
  readonly redactor: Redactor;
  /** The file that has the placement and nothing else; null if there is none. */
  readonly placeFile: string | null;
}

/** A verified fix, with the changes that it consists of. */
export interface CombinedFix {
  readonly id: string;
  readonly fixes: readonly Fix[];
  /** Null if time ran out before it was known. */
  readonly rollout: Rollout | null;
}

export interface Found {
  /** The most severe first. */
  readonly findings: readonly Finding[];
  readonly fixes: readonly CombinedFix[];
  /** Rules whose runs were not all made, or violated an invariant. */
  readonly unfinished: readonly string[];
  /** The losses that the table and the findings show. */
  readonly shown: readonly ShownLoss[];
}

/** Of each proof, at most. */
const PROOF_SEEDS = 5;
/** One fix may bring up the next: sentinels that were added have settings of their own. */
const ROUNDS_MAX = 2;
/** Lines of context in printed diffs. */
const CONTEXT = 2;

/** A problem that a run has shown, and its fix so far. */
interface Problem {
  readonly suspect: Suspect;
  readonly finding: Omit<Finding, 'mend'>;
  /** The runs of its proof. */
  readonly runs: readonly VariedOutcome[];
  readonly fixes: Fix[];
  /** Problems that its fix brings up. */
  readonly folded: Problem[];
  /** Null if these files have no fix for it, or if that was not run. */
  fixed: (Loaded & Verification) | null;
}

export const findFindings = (deployment: Deployment, tools: FindingsTools): Promise<Found> =>
  new Search({ deployment, topology: tools.load(deployment) }, tools).run();

const isFixed = ({ fixed }: Problem): boolean => fixed?.verified === true;

const lossesOf = ({ finding, runs }: Problem): readonly ShownLoss[] =>
  runs.flatMap(({ lost, outcome: { data } }) =>
    lost > 0 && data.measured ? [{ fault: finding.proof.failure, loss: data.value }] : [],
  );

class Search {
  private readonly given: Loaded;
  private readonly tools: FindingsTools;
  private readonly unfinished: Set<string> = new Set();

  constructor(given: Loaded, tools: FindingsTools) {
    this.given = given;
    this.tools = tools;
  }

  async run(): Promise<Found> {
    const { given, tools } = this;
    const problems = await this.prove(suspectsOf(given.topology, tools.isCache));
    await this.verify(problems, given);
    for (let round = 0; round < ROUNDS_MAX && (await this.fold(problems));) round++;
    const good = problems.filter(isFixed);
    const shown = [...tools.lossesOfTable(), ...problems.flatMap(lossesOf)];
    const rollouts = await findRollouts(
      good.map(({ fixed, fixes }) => ({
        files: given.deployment.files,
        before: given.topology,
        after: (fixed as Loaded).topology,
        fixes,
      })),
      { ...tools, shown },
    );
    const fixes = good.map(({ finding: { id }, fixes }, index) => ({ id, fixes, rollout: rollouts[index] ?? null }));
    for (const { id, rollout } of fixes) if (rollout === null) this.unfinished.add(id);
    const rank = ({ suspect }: Problem): number => FINDING_SEVERITIES.indexOf(suspect.severity);
    return {
      findings: [...problems]
        .sort((left, right) => rank(left) - rank(right) || problems.indexOf(left) - problems.indexOf(right))
        .map((problem) => this.findingOf(problem, rollouts[good.indexOf(problem)] ?? null)),
      fixes,
      unfinished: [...this.unfinished],
      shown,
    };
  }

  /** The problems that runs show. Those that depend on speeds are marked if other speeds give another answer. */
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

  /** One run that shows a problem suffices. To dismiss it, all seeds must miss it, including those of the table. */
  private async reproduce(suspects: readonly Suspect[]): Promise<readonly Problem[]> {
    const made = new Map(suspects.map((one) => [one, this.tools.runs.made(one.proof.scenario, 'findings').length]));
    const samples = await this.sample(suspects, (suspect, outcomes) =>
      outcomes.length === 0 || badRuns(suspect, outcomes).length > 0
        ? 1
        : Math.max(PROOF_SEEDS, made.get(suspect) ?? 0),
    );
    return suspects.flatMap((suspect, index) => {
      const runs = lossRunsOf(samples[index] as RaceSample);
      const finding = findingOf(suspect, runs);
      if (finding === null && runs.some(({ isUnsound }) => isUnsound)) this.unfinished.add(suspect.id);
      const { mend, alongWith = [] } = suspect.suspicion;
      return finding === null
        ? []
        : [{ suspect, finding, runs, fixes: mend === null ? [] : [mend, ...alongWith], folded: [], fixed: null }];
    });
  }

  /** Repeats the proof of each problem on `start` with its fix. */
  private async verify(problems: readonly Problem[], start: Loaded): Promise<void> {
    const { load } = this.tools;
    const tried = problems.flatMap((problem) => {
      const [first, ...others] = problem.fixes;
      const begun = first === undefined ? null : withFix(start, first, load);
      const loaded = begun === null ? null : withFixes(begun, others, load);
      const proof = loaded === null ? null : problem.suspect.suspicion.proof(loaded.topology);
      return loaded === null || proof === null ? [] : [{ ...problem.suspect, proof, problem, loaded }];
    });
    // A problem that not every seed shows can be missed by a few.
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

  /** Looks for problems of the files with all fixes, and makes each a part of its cause. False if no fix has grown. */
  private async fold(problems: readonly Problem[]): Promise<boolean> {
    const { given, tools } = this;
    const good = problems.filter(isFixed);
    if (good.length === 0) return false;
    const all = withFixes(
      given,
      good.flatMap(({ fixes }) => fixes),
      tools.load,
    );
    const known = problems.flatMap((problem) => [problem, ...problem.folded]).map(({ finding }) => finding.id);
    const fresh = await this.prove(suspectsOf(all.topology, tools.isCache).filter(({ id }) => !known.includes(id)));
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

  /** The first fix that brings up the problem on its own; else the last one that its rule suspects. */
  private async causeOf({ finding }: Problem, fixes: readonly Problem[]): Promise<Problem> {
    const candidates = fixes.flatMap((fix) =>
      suspectsOf((fix.fixed as Loaded).topology).flatMap((suspect) =>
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

  private findingOf({ finding, fixes, folded, fixed }: Problem, rollout: Rollout | null): Finding {
    if (fixed === null) return { ...finding, mend: null };
    const { redactor, placeFile } = this.tools;
    const files = changedFiles(this.given.deployment, fixed.deployment, placeFile);
    const hidden = (text: string): string => redactor.text(text).replace(/^\uFEFF|\r$/gm, '');
    const shown = files.map(({ file, before, after }) => ({
      file,
      before: before === null ? null : hidden(before),
      after: hidden(after),
    }));
    const change: Sentence = fixes.map(describeFix).reduce((all, one) => said`${all}; ${one}`);
    const instruction = instructionOfFixes(fixes);
    const cost = fixes.map(costOfFix).reduce((all, one) => said`${all} ${one}`);
    return {
      ...finding,
      phrases: Object.assign(
        { ...finding.phrases, ...phrasesOf([change, instruction, fixed.evidence, cost]) },
        ...folded.map((problem) => problem.finding.phrases),
      ),
      mend: {
        change: inWords(change),
        instruction: inWords(instruction),
        edits: editsOf(
          shown.map(({ file, before }) => ({ file, text: before ?? '' })),
          shown.map(({ file, after }) => ({ file, text: after })),
        ),
        verified: fixed.verified,
        evidence: inWords(fixed.evidence),
        diff: unifiedDiff(shown, CONTEXT),
        cost: inWords(cost),
        ...(fixed.worse.length === 0 ? {} : { worse: fixed.worse }),
        ...(folded.length === 0 ? {} : { folded: folded.map(foldedOf) }),
        ...(rollout === null ? {} : { rollout }),
      },
    };
  }
}

const foldedOf = (problem: Problem): FoldedFinding => {
  const { id, says, advice } = problem.finding;
  return {
    id,
    says,
    severity: problem.suspect.severity,
    isFixed: isFixed(problem),
    ...(advice === undefined ? {} : { advice }),
  };
};
