/** All rules, and what becomes of a suspicion once it has been run. */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { describeMend } from '../../../sim/importers/fix/mend.ts';
import type { Topology } from '../../../sim/topology/topology.ts';
import { phrasesOf } from '../../../sim/importers/warnings.ts';
import type { CellOutcome } from '../cellRun.ts';
import { CLUSTER_RULES } from './clusterRules.ts';
import { DATA_RULES } from './dataRules.ts';
import type { Finding, FindingRule, FindingSeverity, Proof, Suspicion } from './finding.ts';
import { MEMORY_RULES } from './memoryRules.ts';
import { overtakenFailover } from './overtakenFailover.ts';
import { POD_RULES } from './podRules.ts';
import { isDown } from './proofs.ts';
import { SENTINEL_RULES } from './sentinelRules.ts';
import { SIZE_RULES } from './sizeRules.ts';
import { topologyAtSpeed } from '../marginal.ts';
import { slowDns } from './slowDns.ts';
import { inWords } from '../../../sim/text/phrase.ts';

export const FINDING_RULES: readonly FindingRule[] = [
  ...SENTINEL_RULES,
  overtakenFailover,
  slowDns,
  ...DATA_RULES,
  ...CLUSTER_RULES,
  ...POD_RULES,
  ...MEMORY_RULES,
  ...SIZE_RULES,
];

/** A suspicion with the run that would show it. */
export interface Suspect {
  readonly id: string;
  readonly severity: FindingSeverity;
  readonly isAdvisory: boolean;
  readonly suspicion: Suspicion;
  readonly proof: Proof;
  /** For a rule that depends on speeds: the same suspect on machines that are so many times as fast, if there is one. */
  readonly atSpeed?: (factor: number) => Suspect | null;
}

/** Whether a finding with this ID would fail no check of the deployment. */
export const isAdvisory = (id: string, topology: Topology): boolean =>
  FINDING_RULES.find((rule) => rule.id === id)?.isAdvisory?.(topology) === true;

/** What the configuration alone gives reason to look at. */
export const suspectsOf = (topology: Topology): readonly Suspect[] =>
  FINDING_RULES.flatMap((rule) => {
    const { id, severity, lacks, suspect, dependsOnSpeeds } = rule;
    const mayBeThere = topology.leftOut?.some(({ kind }) => kind === lacks) ?? false;
    const suspicion = mayBeThere ? null : suspect(topology);
    const proof = suspicion?.proof(topology) ?? null;
    if (suspicion === null || proof === null) return [];
    const atSpeed = (factor: number): Suspect | null => suspectAtSpeed(rule, topology, factor);
    return [
      {
        id,
        severity,
        isAdvisory: isAdvisory(id, topology),
        suspicion,
        proof,
        ...(dependsOnSpeeds === true ? { atSpeed } : {}),
      },
    ];
  });

/** Its proof changes the speeds of the fixed files in the same way. */
const suspectAtSpeed = (rule: FindingRule, topology: Topology, factor: number): Suspect | null => {
  const changed = topologyAtSpeed(topology, factor);
  const own = changed && rule.suspect(changed);
  if (own === null) return null;
  const proofOf = (given: Topology): Proof | null => {
    const other = topologyAtSpeed(given, factor);
    return other && own.proof(other);
  };
  const proof = proofOf(topology);
  return (
    proof && {
      id: rule.id,
      severity: 'low',
      isAdvisory: false,
      suspicion: { ...own, proof: proofOf },
      proof,
      atSpeed: () => null,
    }
  );
};

/** The finding, as far as its runs show one; null: nothing happened, so nothing is claimed. */
export const findingOf = (
  { id, severity, isAdvisory, suspicion, proof }: Suspect,
  outcomes: readonly CellOutcome[],
): Omit<Finding, 'mend'> | null => {
  const bad = outcomes.filter((outcome) => suspicion.isBad(outcome));
  const [first] = bad;
  if (first === undefined) return null;
  const advice = suspicion.advice ?? (suspicion.mend === null ? null : describeMend(suspicion.mend));
  const evidence = suspicion.shows(first);
  return {
    id,
    severity,
    ...(isAdvisory ? { isAdvisory } : {}),
    says: inWords(suspicion.says),
    where: suspicion.where,
    ...(advice === null ? {} : { advice: inWords(advice) }),
    proof: {
      failure: inWords(proof.name),
      seed: first.seed,
      evidence: inWords(evidence),
      runs: outcomes.length,
      bad: bad.length,
    },
    harm: { losesData: first.lost > 0, staysDown: isDown(first) },
    phrases: phrasesOf([suspicion.says, advice ?? '', proof.name, evidence]),
  };
};

/** Whether the runs on the mended files show it no more, and what they show instead. */
export const verified = (
  { suspicion }: Suspect,
  outcomes: readonly CellOutcome[],
): { readonly verified: boolean; readonly evidence: Sentence } => {
  const bad = outcomes.find((outcome) => suspicion.isBad(outcome));
  const shown = bad ?? outcomes[0];
  return {
    verified: bad === undefined && shown !== undefined,
    evidence: shown === undefined ? said`nothing was run` : suspicion.shows(shown),
  };
};
