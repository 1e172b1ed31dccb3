/**
 * The types of findings and their rules. A rule proposes a cause and a fix from the configuration; only runs can
 * confirm the finding and verify the fix.
 */
import type { Sentence } from '../../../engine/core/said.ts';
import type { Statement } from '../../../sim/model/results/outcome.ts';
import type { Phrase } from '../../../sim/base/text/phrase.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { ProcessKind, Topology } from '../../../sim/model/topology/topology.ts';
import type { Variant } from '../variants.ts';
import type { CaseOutcome } from '../caseRun.ts';
import type { Edit } from '../../../sim/inputs/importers/fix/editFiles.ts';
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import type { Harm } from './harm.ts';

/** A run that would demonstrate a suspected problem. */
export interface Proof {
  /** The name of a fault case in the table, or a description of the rule's custom plan. */
  readonly name: Sentence;
  readonly scenario: ResolvedScenario;
}

/** Builds the run that would demonstrate a problem. Returns null if the deployment has no target for the fault. */
export type Prover = (topology: Topology) => Proof | null;

export interface Suspicion {
  /** The problem and its consequence, in one sentence. */
  readonly says: Sentence;
  /** Overrides the rule's severity. */
  readonly severity?: FindingSeverity;
  /** The definition locations of the affected processes. */
  readonly where: readonly string[];
  /** Builds the run that would demonstrate the problem. Without it, only the fault table can confirm the problem. */
  readonly proof?: Prover;
  /**
   * Builds a control run, which lacks the suspected condition. If writes stay down in that run too, the outage has
   * another cause, and the run from `proof` cannot confirm this problem.
   */
  readonly control?: Prover;
  /** Whether a run shows the problem. Default: writes stay down while the fault lasts. */
  readonly isBad?: (outcome: CaseOutcome) => boolean;
  /** Describes the relevant measurements of a run, whether or not it shows the problem. Default: its downtime. */
  readonly shows?: (outcome: CaseOutcome) => Sentence;
  /**
   * Whether the problem may be the cause of a fault's data loss or downtime. If so, that fault is rerun with the fix.
   * Default: true for outages that last at least as long as their fault, but always false if `isBad` is set.
   */
  readonly mayCause?: (harm: Harm) => boolean;
  /** Set if the problem blocks every failover, even with all sentinels up. */
  readonly neverFailsOver?: boolean;
  /** The smallest change that fixes the problem, or null if there is no automatic fix. */
  readonly mend: Fix | null;
  /** Changes without which `mend` cannot work. They become a part of the fix. */
  readonly alongWith?: readonly Fix[];
  /** Advice for fixing the problem manually, if the fix cannot be expressed in the files. */
  readonly advice?: Sentence;
}

/**
 * How urgent a finding is.
 *
 * - `critical`: a routine event, such as a restart, loses the dataset or at least a minute of writes.
 * - `high`: one fault causes a lasting outage or an unbounded loss that the deployment is meant to prevent.
 * - `medium`: the deployment has no failover by design, fails over slowly or needlessly, or is unprotected.
 * - `low`: the harm is short, or needs a rare sequence of events.
 */
export type FindingSeverity = 'critical' | 'high' | 'medium' | 'low';

/** All severities, the most urgent first. */
export const FINDING_SEVERITIES: readonly FindingSeverity[] = ['critical', 'high', 'medium', 'low'];

/** Returns the rank of a severity, with 0 for the most urgent. */
export const urgencyOf = (severity: FindingSeverity): number => FINDING_SEVERITIES.indexOf(severity);

export interface FindingRule {
  readonly id: string;
  /**
   * The default severity. If the finding explains a loss or downtime in the results table, the size of that loss or
   * downtime determines the severity instead.
   */
  readonly severity: FindingSeverity;
  /** What the finding means for any deployment, in Markdown, for `docs/reference/findings.md`. */
  readonly meaning: string;
  /** The usual fix, in Markdown, for `docs/reference/findings.md`. */
  readonly fix: string;
  /**
   * The kind of process, such as `sentinel`, of which the rule finds too few. The rule is skipped if the importer
   * ignored a service that may be of this kind, since the process may then exist after all.
   */
  readonly lacks?: ProcessKind;
  /**
   * Set if the rule is only about data loss. It is then skipped if the data is declared to be a cache. Its test run is
   * also repeated more often if the loss depends on timing.
   */
  readonly isAboutLoss?: true;
  /** Set if the harm comes without any fault, so that the report asks for this change before all others. */
  readonly needsNoFault?: true;
  /**
   * Set if the rule concerns a declared dataset size. Its test run then uses one seed, and is repeated at half or twice
   * the assumed disk, network and CPU speeds.
   */
  readonly dependsOnSpeeds?: true;
  /**
   * The maximum number of seeds used to verify the fix, for a rule whose run is long and does not depend on timing.
   * Default: as many as needed.
   */
  readonly seedsMax?: number;
  /** Whether the finding relies on an assumption about the environment that the user has not confirmed. */
  readonly isAdvisory?: (topology: Topology) => boolean;
  readonly suspect: (topology: Topology) => Suspicion | null;
}

/** How a change can be applied to a deployment that is running and has data. */
export interface Rollout {
  /**
   * - `direct`: the platform's usual command lost no write and kept the clients working.
   * - `steps`: the change is safe if the listed steps are followed.
   * - `migration`: no known procedure was safe. The steps are advice and were not simulated.
   */
  readonly safety: 'direct' | 'steps' | 'migration';
  /**
   * `false` if the platform's way of updating is not modelled. `safety` is then `migration`, and `evidence` gives the
   * reason.
   */
  readonly isSimulated?: false;
  /** What happened when the change was applied with the platform's usual command, or `null` if nothing went wrong. */
  readonly hazard: string | null;
  readonly steps: readonly string[];
  /** What the simulation assumed about the running deployment. The operator must check this before applying the fix. */
  readonly conditions?: readonly string[];
  /** The result of simulating the steps or, for a migration, the last procedure that was tried. */
  readonly evidence: string;
  /**
   * The number of simulated rollouts. It is 0 if the change restarts nothing, or is not simulated.
   */
  readonly runs: number;
  /** Localisable forms of the rollout's messages, keyed by their English text. */
  readonly phrases: Readonly<Record<string, Phrase>>;
}

/** A problem that the original files do not have, but that a fix would introduce. */
export interface FoldedFinding {
  readonly id: string;
  readonly says: string;
  /** The severity of the new problem. */
  readonly severity?: FindingSeverity;
  /** Whether the fix includes a change that prevents this problem. */
  readonly isFixed: boolean;
  readonly advice?: string;
}

/** Whether to make a change, and why. Its text is a clause, such as "it makes none of 24 faults worse". */
export interface FixDecision extends Statement {
  /**
   * - `recommended`: the fix removes the problem, and makes no run worse.
   * - `trade-off`: the fix removes the problem, but makes some fault worse.
   * - `rejected`: the fix does not help, or causes a grave problem. `--fix` does not write it.
   */
  readonly kind: 'recommended' | 'trade-off' | 'rejected';
}

/** A problem in the configuration that a run has demonstrated, and its fix. */
export interface Finding {
  /** The ID of the rule. */
  readonly id: string;
  /** The finding's severity. */
  readonly severity?: FindingSeverity;
  /**
   * Set if the finding relies on an unconfirmed assumption about the environment, and so does not fail the check. An
   * option such as `--slow-dns` confirms the assumption.
   */
  readonly isAdvisory?: true;
  /** A description of the problem and its consequence. */
  readonly says: string;
  /** Where the affected processes are defined. */
  readonly where: readonly string[];
  /** The faults whose data loss or downtime the finding explains, the worst first. Absent if there are none. */
  readonly covers?: readonly string[];
  /** Set if the problem blocks every failover, even with all sentinels up. */
  readonly neverFailsOver?: true;
  /** The run that demonstrates the problem. */
  readonly proof: {
    /** The name of the fault or plan. */
    readonly failure: string;
    /** The first seed that shows the problem. */
    readonly seed: number;
    /**
     * The changed assumption, such as another server start time, under which the problem appears. Absent if none is
     * needed.
     */
    readonly variant?: Variant;
    readonly evidence: string;
    /** The number of runs. */
    readonly runs: number;
    /** The number of runs that show the problem. */
    readonly bad: number;
  };
  /**
   * What happened in the run that demonstrates the problem: whether acknowledged writes were lost, and whether writes
   * stayed unavailable while the fault was active. `losesAll` is set if a shard or the dataset was lost.
   */
  readonly harm?: { readonly losesData: boolean; readonly staysDown: boolean; readonly losesAll?: true };
  /**
   * Set if the problem depends on the assumed disk, network and CPU speeds. `faster`: it disappears at twice these
   * speeds. `slower`: it appears only at half these speeds, at which the reported run was made.
   */
  readonly marginal?: 'faster' | 'slower';
  /** Present on the finding that the user should fix first. `helps` names an injected fault that the fix makes milder. */
  readonly first?: { readonly helps?: string };
  /** Advice for fixing the problem manually when `mend` is `null`. */
  readonly advice?: string;
  /** The fix, or `null` if no change could be simulated. */
  readonly mend: {
    /** A description of the change. */
    readonly change: string;
    /** The change phrased as an instruction. */
    readonly instruction?: string;
    readonly decision?: FixDecision;
    /** Set if the fix was simulated but cannot be written to the files automatically. It then has no edits or diff. */
    readonly isManual?: true;
    /** The changed lines. */
    readonly edits: readonly Edit[];
    /** Whether the run that showed the problem, repeated with the fix, no longer shows it and loses no more data. */
    readonly verified: boolean;
    readonly evidence: string;
    /** The change as a unified diff, with secrets redacted. */
    readonly diff?: string;
    /** The trade-off of the fix, or the resources that it needs. */
    readonly cost?: string;
    /** What the fix makes worse, in the run that showed the problem and, if `compared` is set, in all other faults. */
    readonly worse?: readonly Statement[];
    /**
     * The number of faults that were rerun with the fix. Set for the finding to deal with first (see `first`), and for
     * the finding that the `finding` option names.
     */
    readonly compared?: number;
    /** Problems that arise only from this fix. */
    readonly folded?: readonly FoldedFinding[];
    /** How to apply the fix to the running deployment. Absent if the fix is not verified, or if time ran out. */
    readonly rollout?: Rollout;
  } | null;
  /** Localisable forms of the finding's messages, keyed by their English text. */
  readonly phrases?: Readonly<Record<string, Phrase>>;
}

/** Sorts findings for a report: the finding to fix first, then the others, with advisories last. */
export const inReadingOrder = (findings: readonly Finding[]): readonly Finding[] => {
  const rank = ({ first, isAdvisory }: Finding): number => (first !== undefined ? 0 : isAdvisory === true ? 2 : 1);
  return findings.toSorted((left, right) => rank(left) - rank(right));
};
