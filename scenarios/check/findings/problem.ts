/** The working state of a finding while its fix is being determined. */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { editsOf } from '../../../sim/inputs/importers/fix/editFiles.ts';
import { type Fix, costOfFix, describeFix } from '../../../sim/inputs/importers/fix/fix.ts';
import { instructionOfFixes } from '../../../sim/inputs/importers/fix/fixInstruction.ts';
import { unifiedDiff } from '../../../sim/inputs/importers/fix/unifiedDiff.ts';
import type { VariedOutcome } from '../races.ts';
import { type Finding, type FoldedFinding, type Rollout, urgencyOf } from './finding.ts';
import { type Suspect, type Verification, findingOf, fixesOf, suspectOfHarm } from './findingRules.ts';
import { phrasesOf, renderMessage } from '../../../sim/base/text/phrase.ts';
import { type LoadedDeployment, changedFiles } from '../../../sim/inputs/importers/fix/withFix.ts';
import { assert } from '../../../engine/core/errors.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { CoveredHarm } from './coverHarms.ts';
import { severityOf } from './harm.ts';
import type { FindingsTools } from './findFindings.ts';

/** Lines of context in printed diffs. */
const CONTEXT = 2;

/** A problem that a run has shown, and its fix so far. */
export interface Problem {
  readonly suspect: Suspect;
  readonly finding: Omit<Finding, 'mend'>;
  /** The runs that tested for the problem. */
  readonly runs: readonly VariedOutcome[];
  readonly fixes: Fix[];
  /** The new problems that this problem's fix introduces. */
  readonly folded: Problem[];
  /** The fixed deployment and its verification, or null if there is no fix or it was not run. */
  fixed: (LoadedDeployment & Verification) | null;
}

export const isFixed = (problem: Problem): problem is Problem & { fixed: LoadedDeployment } =>
  problem.fixed?.verified === true;

/**
 * Builds the configuration problem that the finding rule `id` detected, or returns null if there is none. Its severity
 * and fixes are derived from the data losses and downtimes that it was found to cause.
 */
export const problemOf = (
  id: string,
  proved: readonly Problem[],
  all: readonly CoveredHarm[],
  topology: Topology,
): Problem | null => {
  const own = proved.find(({ finding }) => finding.id === id) ?? null;
  const harms = all.filter(({ causes }) => causes.some((cause) => cause.id === id));
  const [worst] = harms.toSorted((left, right) => urgencyOf(severityOf(left)) - urgencyOf(severityOf(right)));
  const proposal = worst?.causes.find((cause) => cause.id === id);
  if (worst === undefined || proposal === undefined) return own;
  const ofProof = harms.filter(({ row }) => row.cell === own?.finding.proof.failure);
  // The rule's own test run may show something that the results table does not. In that case, the severity must not
  // drop below the rule's default.
  const beyond = own !== null && (ofProof.length === 0 || proposal.dependsOnSpeeds) ? own.suspect.severity : 'low';
  const severity = urgencyOf(beyond) < urgencyOf(severityOf(worst)) ? beyond : severityOf(worst);
  const suspect = { ...(own?.suspect ?? suspectOfHarm(proposal, worst, topology)), severity };
  const finding = own?.finding ?? findingOf(suspect, worst.runs);
  assert(finding !== null, 'some run of a row must show its harm');
  return {
    suspect,
    finding: { ...finding, severity, covers: [...new Set(harms.flatMap(({ faults }) => faults))] },
    runs: own?.runs ?? worst.runs,
    fixes: [...fixesOf([...harms.slice(0, 1), worst, ...ofProof].flatMap(({ causes }) => causes))],
    folded: [],
    fixed: null,
  };
};

/** Converts a problem into the finding that reports contain, including its fix. */
export const toFinding = (
  { finding, fixes, folded, fixed }: Problem,
  rollout: Rollout | null,
  given: LoadedDeployment,
  { redactor, placeFile }: FindingsTools,
): Finding => {
  if (fixed === null) return { ...finding, mend: null };
  const files = fixed.isManual ? [] : changedFiles(given.deployment, fixed.deployment, placeFile);
  const redact = (text: string): string => redactor.text(text).replace(/^\uFEFF|\r$/gm, '');
  const shown = files.map(({ file, before, after }) => ({
    file,
    before: before === null ? null : redact(before),
    after: redact(after),
  }));
  const change: Sentence = fixes.map(describeFix).reduce((all, sentence) => said`${all}; ${sentence}`);
  const instruction = instructionOfFixes(fixes, files.length > 0);
  const cost = fixes.map(costOfFix).reduce((all, sentence) => said`${all} ${sentence}`);
  return {
    ...finding,
    phrases: Object.assign(
      { ...finding.phrases, ...phrasesOf([change, instruction, fixed.evidence, cost]) },
      ...folded.map((problem) => problem.finding.phrases),
    ),
    mend: {
      change: renderMessage(change),
      instruction: renderMessage(instruction),
      ...(fixed.isManual && { isManual: true }),
      edits: editsOf(
        shown.map(({ file, before }) => ({ file, text: before ?? '' })),
        shown.map(({ file, after }) => ({ file, text: after })),
      ),
      verified: fixed.verified,
      evidence: renderMessage(fixed.evidence),
      diff: unifiedDiff(shown, CONTEXT),
      cost: renderMessage(cost),
      ...(fixed.worse.length === 0 ? {} : { worse: fixed.worse }),
      ...(folded.length === 0 ? {} : { folded: folded.map(foldedOf) }),
      ...(rollout === null ? {} : { rollout }),
    },
  };
};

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
