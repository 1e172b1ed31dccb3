/** A rule proposes a cause and a fix from the configuration. Only runs make it a finding, and decide its fix. */
import type { Sentence } from '../../../engine/core/said.ts';
import type { Statement } from '../../../sim/outcome/outcome.ts';
import type { Phrase } from '../../../sim/text/phrase.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import type { ProcessKind, Topology } from '../../../sim/topology/topology.ts';
import type { Variant } from '../variants.ts';
import type { CaseOutcome } from '../caseRun.ts';
import type { Edit } from '../../../sim/importers/fix/editFiles.ts';
import type { Fix } from '../../../sim/importers/fix/fix.ts';
import type { Harm } from './harm.ts';

/** The run that would show it. */
export interface Proof {
  /** A fault case of the table, by its name, or the name of a plan of the rule's own. */
  readonly name: Sentence;
  readonly scenario: ResolvedScenario;
}

/** Null if the deployment has nothing to strike. */
export type Prover = (topology: Topology) => Proof | null;

export interface Suspicion {
  /** What is wrong, and what it brings about, in one sentence. */
  readonly says: Sentence;
  /** In place of the rule's own. */
  readonly severity?: FindingSeverity;
  /** Origins of the processes that it is about. */
  readonly where: readonly string[];
  /** The rule's own run. Without one, only a harm of the table can show it. */
  readonly proof?: Prover;
  /** That run without the condition that the rule blames. If writes stay down in it too, the proof shows nothing. */
  readonly control?: Prover;
  /** Whether a run shows it. Default: writes stay down while the fault lasts. */
  readonly isBad?: (outcome: CaseOutcome) => boolean;
  /** What a run showed, bad or not, in figures. Default: its downtime. */
  readonly shows?: (outcome: CaseOutcome) => Sentence;
  /** The harms that it may cause, on which its fix is tried. Default: lasting outages, unless it has `isBad`. */
  readonly mayCause?: (harm: Harm) => boolean;
  /** Set if it blocks every failover, even with all sentinels up. */
  readonly neverFailsOver?: boolean;
  /** The smallest change; null: there is none of this kind. */
  readonly mend: Fix | null;
  /** Changes without which `mend` cannot work. They become a part of the fix. */
  readonly alongWith?: readonly Fix[];
  /** What a human would do where these files cannot say the fix. */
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

/** The most urgent first. */
export const FINDING_SEVERITIES: readonly FindingSeverity[] = ['critical', 'high', 'medium', 'low'];

/** 0 for the most urgent. */
export const urgencyOf = (severity: FindingSeverity): number => FINDING_SEVERITIES.indexOf(severity);

export interface FindingRule {
  readonly id: string;
  /** That of the usual harm. A finding that covers harms of the table has theirs instead. */
  readonly severity: FindingSeverity;
  /** What the finding means for any deployment, in Markdown, for `docs/reference/findings.md`. */
  readonly meaning: string;
  /** The usual fix, for the same page. */
  readonly fix: string;
  /** It speaks of what is missing: where the importer left out one that may be of this kind, nobody knows. */
  readonly lacks?: ProcessKind;
  /** Its only harm is lost data, so it does not apply to a cache. Its runs are searched for races. */
  readonly isAboutLoss?: true;
  /** It is about a declared size. One seed decides it, and it is also tried at half and twice the speeds. */
  readonly dependsOnSpeeds?: true;
  /** The seeds that verify its fix, if its proof is long and has no race. Default: as many as the outcomes need. */
  readonly seedsMax?: number;
  /** Whether it rests on an assumption about the environment that the user has not confirmed. */
  readonly isAdvisory?: (topology: Topology) => boolean;
  readonly suspect: (topology: Topology) => Suspicion | null;
}

/** How a change can be applied to a deployment that is running and has data. */
export interface Rollout {
  /**
   * - `direct`: the platform's usual command lost no write and kept the clients working.
   * - `steps`: the listed steps did.
   * - `migration`: no known procedure did. The steps are advice and were not simulated.
   */
  readonly safety: 'direct' | 'steps' | 'migration';
  /** `false` if the platform's way of updating is not modelled. `safety` is then `migration`, and `evidence` the reason. */
  readonly isSimulated?: false;
  /** What happened when the change was applied with the platform's usual command, or `null` if nothing went wrong. */
  readonly hazard: string | null;
  readonly steps: readonly string[];
  /** What the runs assumed, and must be checked before the first step. */
  readonly conditions?: readonly string[];
  /** What the runs of the steps showed. For a migration: of the last procedure that was tried. */
  readonly evidence: string;
  /** Number of those runs; 0 if the change restarts nothing, or if other runs of the check decided it. */
  readonly runs: number;
  /** Localisable forms of these messages, keyed by their English text. */
  readonly phrases: Readonly<Record<string, Phrase>>;
}

/** A problem that the given files do not have, but that a fix would bring up. */
export interface FoldedFinding {
  readonly id: string;
  readonly says: string;
  /** Absent in reports from earlier versions. */
  readonly severity?: FindingSeverity;
  /** Whether the fix includes a change that prevents it. */
  readonly isFixed: boolean;
  readonly advice?: string;
}

/** Whether to make a change, and why. Its text is a clause, such as "it makes none of 24 faults worse". */
export interface FixDecision extends Statement {
  /**
   * - `recommended`: it removes the problem, and no run with it was worse.
   * - `trade-off`: it removes the problem, but some fault does more harm with it.
   * - `rejected`: it does not help, or it causes a grave problem. `--fix` does not write it.
   */
  readonly kind: 'recommended' | 'trade-off' | 'rejected';
}

/** A problem in the configuration that a run has demonstrated, and its fix. */
export interface Finding {
  /** The ID of the rule. */
  readonly id: string;
  /** Absent in reports from earlier versions. */
  readonly severity?: FindingSeverity;
  /** Set if it rests on an assumption about the environment, and so fails no check. `--slow-dns` confirms that one. */
  readonly isAdvisory?: true;
  /** What is wrong, and its consequence. */
  readonly says: string;
  /** Where the affected processes are defined. */
  readonly where: readonly string[];
  /** The faults whose data loss or downtime it accounts for, the worst first. Absent if there are none. */
  readonly covers?: readonly string[];
  /** Set if it blocks every failover, even with all sentinels up. */
  readonly neverFailsOver?: true;
  /**
   * Only in reports from earlier versions: the problem appeared after other fixes were applied. Such a problem is now in
   * `mend.folded`.
   */
  readonly afterMends?: true;
  /** The run that demonstrates the problem. */
  readonly proof: {
    /** The name of the fault or plan. */
    readonly failure: string;
    /** The first seed that shows the problem. */
    readonly seed: number;
    /** Set if it shows only under this other assumption. */
    readonly variant?: Variant;
    readonly evidence: string;
    /** The number of runs. */
    readonly runs: number;
    /** The number of runs that show the problem. */
    readonly bad: number;
  };
  /**
   * What that run shows: whether acknowledged writes are lost, and whether writes stay unavailable while the fault is
   * active. `losesAll`: a shard or the dataset is lost. Absent in reports from earlier versions.
   */
  readonly harm?: { readonly losesData: boolean; readonly staysDown: boolean; readonly losesAll?: true };
  /**
   * Set if the problem depends on the assumed speeds. `faster`: it disappears at twice the speeds. `slower`: it appears
   * only at half the speeds, at which its proof was run.
   */
  readonly marginal?: 'faster' | 'slower';
  /** Set on the finding to deal with first. `helps`: a fault of the table that does less harm with its fix. */
  readonly first?: { readonly helps?: string };
  /** What to do manually when `mend` is `null`. */
  readonly advice?: string;
  /** The fix, or `null` if no change could be simulated. */
  readonly mend: {
    /** The change, in words. */
    readonly change: string;
    /** The same as an instruction. Absent in reports from earlier versions, as is `decision`. */
    readonly instruction?: string;
    readonly decision?: FixDecision;
    /** Set if it was tried on the model, but no edit of the files imports as that. It has no edits and no diff. */
    readonly isManual?: true;
    /** The changed lines. */
    readonly edits: readonly Edit[];
    /** Whether the proof, repeated on the fixed files, never shows the problem and loses no more data. */
    readonly verified: boolean;
    readonly evidence: string;
    /** The change as a unified diff, with secrets redacted. Absent in reports from earlier versions, as is `cost`. */
    readonly diff?: string;
    /** What the fix gives up or uses. */
    readonly cost?: string;
    /** What the fix makes worse: in the run of its proof, and in the whole table if that was `compared`. */
    readonly worse?: readonly Statement[];
    /** The number of faults that were run again with the fix: for the first finding, and that of the option `finding`. */
    readonly compared?: number;
    /** Problems that arise only from this fix. */
    readonly folded?: readonly FoldedFinding[];
    /** How to apply the fix to the running deployment. Absent if the fix is not verified, or if time ran out. */
    readonly rollout?: Rollout;
  } | null;
  /** Localisable forms of the finding's messages, keyed by their English text. */
  readonly phrases?: Readonly<Record<string, Phrase>>;
}

/** The order of a report: the first thing to change, and advisories last. */
export const inReadingOrder = (findings: readonly Finding[]): readonly Finding[] => {
  const rank = ({ first, isAdvisory }: Finding): number => (first !== undefined ? 0 : isAdvisory === true ? 2 : 1);
  return findings.toSorted((left, right) => rank(left) - rank(right));
};
