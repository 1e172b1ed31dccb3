/**
 * The list of all finding rules, and the functions that turn a problem that a rule suspects into a finding once runs
 * have shown it.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { instructionOfFixes } from '../../../sim/inputs/importers/fix/fixInstruction.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { type Statement, statement } from '../../../sim/model/results/outcome.ts';
import { type VariedOutcome, isEmptying } from '../races.ts';
import { assuming } from '../variants.ts';
import { rowChanges } from '../rowChanges.ts';
import { isSurvived, rowOf } from '../table.ts';
import { CLUSTER_RULES } from './clusterRules.ts';
import { DATA_RULES } from './dataRules.ts';
import type { Finding, FindingRule, Proof, Suspicion } from './finding.ts';
import { MEMORY_RULES } from './memoryRules.ts';
import { overtakenFailover } from './overtakenFailover.ts';
import { POD_RULES } from './podRules.ts';
import { caseProof, describeLoss, describeOutage, isDown } from './proofs.ts';
import { SENTINEL_RULES } from './sentinelRules.ts';
import { SIZE_RULES } from './sizeRules.ts';
import { topologyAtSpeed } from '../marginal.ts';
import { slowDns } from './slowDns.ts';
import { phrasesOf, renderMessage } from '../../../sim/base/text/phrase.ts';
import { type Harm, isLessened } from './harm.ts';
import { HARM } from '../summary/harms.ts';
import { type Fix, distinctFixes } from '../../../sim/inputs/importers/fix/fix.ts';
import { UNEXPLAINED, describeUnexplained } from './unexplained.ts';

export const FINDING_RULES: readonly FindingRule[] = [
  ...SENTINEL_RULES,
  overtakenFailover,
  slowDns,
  ...DATA_RULES,
  ...CLUSTER_RULES,
  ...POD_RULES,
  ...MEMORY_RULES,
  ...SIZE_RULES,
  ...Object.values(UNEXPLAINED),
];

/** A problem and fix that a rule proposes for one deployment, with defaults filled in. */
export interface Proposal extends Pick<
  FindingRule,
  'id' | 'severity' | 'isAboutLoss' | 'seedsMax' | 'dependsOnSpeeds'
> {
  readonly isAdvisory: boolean;
  readonly suspicion: Suspicion & Required<Pick<Suspicion, 'proof' | 'isBad' | 'shows' | 'mayCause'>>;
}

/** A proposed problem, with the run that would demonstrate it. */
export interface Suspect extends Proposal {
  readonly proof: Proof;
  /**
   * Returns the same suspected problem on machines `factor` times as fast, or null if it does not apply there. Present
   * only for rules that depend on machine speeds.
   */
  readonly atSpeed?: (factor: number) => Suspect | null;
}

/** Whether a finding with this ID is only advisory, and so would not fail the deployment's check. */
export const isAdvisory = (id: string, topology: Topology): boolean =>
  FINDING_RULES.find((rule) => rule.id === id)?.isAdvisory?.(topology) === true;

/** Returns the rules that apply. A cache can be rebuilt, so rules about data loss do not apply to it. */
export const rulesFor = (isCache: boolean): readonly FindingRule[] =>
  FINDING_RULES.filter(({ isAboutLoss }) => !isCache || isAboutLoss !== true);

const proposalOf = (rule: FindingRule, topology: Topology): Proposal | null => {
  const own = topology.leftOut?.some(({ kind }) => kind === rule.lacks) === true ? null : rule.suspect(topology);
  if (own === null) return null;
  const mayCause = ({ kind, level }: Harm): boolean => !own.isBad && kind === 'downtime' && level >= HARM.outage;
  const suspicion = { proof: () => null, isBad: isDown, shows: describeOutage, mayCause, ...own };
  return { ...rule, severity: own.severity ?? rule.severity, isAdvisory: isAdvisory(rule.id, topology), suspicion };
};

export const proposalsOf = (topology: Topology): readonly Proposal[] =>
  FINDING_RULES.flatMap((rule) => proposalOf(rule, topology) ?? []);

export const fixesOf = (proposals: readonly Proposal[]): readonly Fix[] =>
  distinctFixes(proposals.flatMap(({ suspicion: { mend, alongWith = [] } }) => (mend ? [mend, ...alongWith] : [])));

/** Returns the proposed problems whose rule provides a run to demonstrate them. */
export const suspectsOf = (topology: Topology, isCache: boolean = false): readonly Suspect[] =>
  rulesFor(isCache).flatMap((rule) => {
    const proposal = proposalOf(rule, topology);
    const proof = proposal?.suspicion.proof(topology);
    const atSpeed = (factor: number): Suspect | null => suspectAtSpeed(rule, topology, factor);
    return proposal && proof ? [{ ...proposal, proof, ...(rule.dependsOnSpeeds && { atSpeed }) }] : [];
  });

/**
 * Returns the problem that a rule suspects if machines are `factor` times as fast, or null. Its fix is later verified
 * at the same speeds.
 */
const suspectAtSpeed = (rule: FindingRule, topology: Topology, factor: number): Suspect | null => {
  const changed = topologyAtSpeed(topology, factor);
  const own = changed && proposalOf(rule, changed);
  if (own === null) return null;
  const proofOf = (given: Topology): Proof | null => {
    const other = topologyAtSpeed(given, factor);
    return other && own.suspicion.proof(other);
  };
  const [proof, suspicion] = [proofOf(topology), { ...own.suspicion, proof: proofOf }];
  return proof && { ...own, severity: 'low', suspicion, proof, atSpeed: () => null };
};

/**
 * Returns a rule's proposed problem together with a run that can demonstrate it. That run injects the fault that caused
 * `harm`, a loss or downtime in the results table.
 */
export const suspectOfHarm = (proposal: Proposal, harm: Harm, topology: Topology): Suspect => {
  const suspicion = {
    ...proposal.suspicion,
    ...(UNEXPLAINED[harm.kind].id === proposal.id && describeUnexplained(harm, topology)),
    proof: caseProof(...harm.row.failures),
    isBad: (run: CaseOutcome) => !isLessened(harm, rowOf(harm.faultCase, [run])),
    shows: harm.kind === 'loss' ? describeLoss : describeOutage,
  };
  return { ...proposal, suspicion, proof: suspicion.proof(topology) as Proof };
};

/** Returns the runs that show the problem, ignoring runs that violated a simulator invariant. */
export const badRuns = <Run extends CaseOutcome>({ suspicion }: Suspect, runs: readonly Run[]): readonly Run[] =>
  runs.filter((run) => run.isUnsound !== true && suspicion.isBad(run));

const shownBy = ({ suspicion }: Suspect, run: VariedOutcome): Sentence => assuming(suspicion.shows(run), run.variant);

/** Builds a finding from the runs that tested a suspected problem, or returns null if no run shows the problem. */
export const findingOf = (suspect: Suspect, outcomes: readonly VariedOutcome[]): Omit<Finding, 'mend'> | null => {
  const { id, severity, isAdvisory, suspicion, proof } = suspect;
  const bad = badRuns(suspect, outcomes);
  const [first] = bad;
  if (first === undefined) return null;
  const advice = suspicion.advice ?? (suspicion.mend === null ? null : instructionOfFixes(fixesOf([suspect])));
  const evidence = shownBy(suspect, first);
  return {
    id,
    severity,
    ...(isAdvisory ? { isAdvisory } : {}),
    says: renderMessage(suspicion.says),
    where: suspicion.where,
    ...(suspicion.neverFailsOver === true && { neverFailsOver: true }),
    ...(advice === null ? {} : { advice: renderMessage(advice) }),
    proof: {
      failure: renderMessage(proof.name),
      seed: first.seed,
      ...(first.variant === undefined ? {} : { variant: first.variant }),
      evidence: renderMessage(evidence),
      runs: outcomes.length,
      bad: bad.length,
    },
    harm: { losesData: first.lost > 0, staysDown: isDown(first), ...(isEmptying(first) ? { losesAll: true } : {}) },
    phrases: phrasesOf([suspicion.says, advice ?? '', proof.name, evidence]),
  };
};

export interface Verification {
  readonly verified: boolean;
  readonly evidence: Sentence;
  readonly worse: readonly Statement[];
}

/** Judges whether the problem is gone in the runs on the fixed files, and what became worse. */
export const verificationOf = (
  suspect: Suspect,
  before: readonly CaseOutcome[],
  after: readonly VariedOutcome[],
): Verification => {
  const [bad] = badRuns(suspect, after);
  const shown = bad ?? after[0];
  if (shown === undefined) return { verified: false, evidence: said`nothing was run`, worse: [] };
  const unsound = after.find(({ isUnsound }) => isUnsound)?.outcome.data;
  if (unsound?.measured === false) return { verified: false, evidence: said`${unsound.reason.phrase}`, worse: [] };
  const faultCase = { name: '', failures: [] };
  const same = after.filter(({ seed, variant }) => variant === undefined && before.some((run) => run.seed === seed));
  const [then, now] = [rowOf(faultCase, before), rowOf(faultCase, same)];
  const worse = rowChanges(then, now, suspect.proof.name).flatMap((change) =>
    change.direction === 'worse' && (change.kind !== 'downtime' || isSurvived(then)) ? [change] : [],
  );
  const losesMore = worse.some(({ kind }) => kind === 'loss') && now.verdict === 'loses data';
  return {
    verified: bad === undefined && !losesMore,
    evidence: shownBy(suspect, shown),
    worse: worse.map(({ says }) => statement(says)),
  };
};
