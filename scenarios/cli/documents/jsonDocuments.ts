/** What each command prints with `--json`. These types and their comments generate `docs/reference/json.md`. */
import type { CheckRow as InvariantRow } from '../../../sim/verify/checkRows.ts';
import type { Consequence } from '../../node/runner/consequences.ts';
import type { FailureClass } from '../../../sim/search/explore/failureClass.ts';
import type { Shrunk } from '../../../sim/search/explore/shrink.ts';
import type { LogReport } from '../../../sim/inputs/logs/logReport.ts';
import type { Reproduction } from '../../../sim/inputs/logs/scenario/reproduction.ts';
import type { Causes } from '../../../sim/model/results/experiments.ts';
import type { Parameter } from '../../../sim/base/schema/parameters.ts';
import type { TargetRow } from '../../../sim/fault/targetRows.ts';
import type { LiveEvent, RunReport, Scenario, Statement, StrikeReport } from '../../../sim/index.ts';
import type { SavedRun } from '../../authoring/savedRun.ts';
import type { ClaimResult } from '../../catalog/claims/claim.ts';
import type { ClusterRow } from '../../catalog/quorum/clusterTable.ts';
import type { QuorumReport } from '../../catalog/quorum/table.ts';
import type { Finding, FindingSeverity, Rollout } from '../../check/findings/finding.ts';
import type { RequirementSearch } from '../../check/findings/meetRequirements.ts';
import type { SideEffect } from '../../check/findings/sideEffects.ts';
import type { OpeningLine } from '../../check/summary/opening.ts';
import type { Judgement } from '../../check/requirements.ts';
import type { CheckReport, CheckRow } from '../../check/table.ts';
import type { UpgradeRow } from '../../check/upgrade.ts';
import type { DeploymentState } from '../../node/live/liveDeployment.ts';
import type { LiveResult } from '../../node/live/liveResults.ts';
import type { NetworkKind } from '../../node/real/net/worldNetwork.ts';
import type { RealReport } from '../../node/real/realReport.ts';
import type { BaselineComparison, CheckInputs } from './baselineDocument.ts';
import type { EnvironmentComparison } from './compareDocument.ts';
import type { ExploreReport } from './exploreDocument.ts';
import type { CampaignReport, VariedRow } from './campaignDocument.ts';
import type { SweepReport } from './sweepDocument.ts';

interface Replayable {
  /** The command that shows this run in full. */
  readonly replay: string;
}

/** The fields of `check --json` that do not depend on the pass or fail decision. */
export interface CheckResults extends Omit<CheckReport, 'faults'> {
  /** The first lines of the printed report: at most six. */
  readonly opening: readonly OpeningLine[];
  /** The summary, as English sentences. */
  readonly gist: readonly string[];
  /** One row for each fault. */
  readonly faults: readonly (CheckRow & Replayable)[];
  /** The result of `--require`, or `null` without it. */
  readonly required: Judgement | null;
  /**
   * The result of searching for settings that meet the requirements. Present with `--fix` and `--require`, if a
   * requirement is still unmet after the findings are fixed.
   */
  readonly requirementSearch?: RequirementSearch;
  /** The result of `--fix`. Present if a fix can be applied safely. */
  readonly fixed?: {
    /** The results for the fixed files. */
    readonly report: CheckReport;
    /** The paths of the fixed copies. */
    readonly written: readonly string[];
    /** The path of the patch, or `null` if none was written. */
    readonly patch: string | null;
    /** The IDs of the findings that are fixed. */
    readonly included: readonly string[];
    /** How to apply the fixes together. */
    readonly rollout: Rollout;
    /** The faults that the fixes make worse. */
    readonly worse: readonly SideEffect[];
    /** The result of `--require` for the fixed files, or `null` without it. */
    readonly required: Judgement | null;
  };
}

/** The fields of `check --json` that come from the pass or fail decision. */
export interface GateResults {
  /** The problems in the configuration, most severe first. [findings.md](findings.md) lists their IDs. */
  readonly findings: readonly (Finding & {
    /** Set if `faultline.yaml` accepts the finding. */
    readonly accepted?: { readonly reason: string };
  })[];
  /** What was checked, for use as a later baseline. */
  readonly inputs: CheckInputs;
  /** The comparison with `--baseline`. */
  readonly baseline?: BaselineComparison;
  /** Why the check passed or failed. */
  readonly gate: {
    /** The lowest severity of a finding that fails the check, or `null` if there is no such threshold. */
    readonly failOn: FindingSeverity | null;
    /** The IDs of the findings that fail the check. */
    readonly failingFindings: readonly string[];
    /** The accepted IDs that match no finding. */
    readonly unusedAcceptances: readonly string[];
    /** Why the check failed. */
    readonly reasons: readonly Statement[];
  };
  /** Whether the check passed. It matches the exit status. */
  readonly ok: boolean;
  /** The name of the [group of servers](inputs.md#independent-servers), if the files have several. */
  readonly group?: string;
  /**
   * A whole document of `check` for each group, if the files have several. `ok`, `gate`, `opening` and `required` of the outer
   * document then cover all of them, and its other fields describe the first.
   */
  readonly groups?: readonly object[];
}

/** The types of the JSON documents, keyed by the command that prints each. */
export interface JsonDocuments {
  /** The report of one run. The library calls it `RunReport`. */
  readonly run: RunReport;
  /** Distributions over all seeds. */
  readonly 'run --seeds': CampaignReport;
  /** The results of running the same seeds with each value of a setting. */
  readonly 'run --vary': {
    /** The name of the scenario. */
    readonly scenario: string;
    /** The name of the setting. */
    readonly varied: string;
    /** The seeds that each value was run with. */
    readonly seeds: readonly number[];
    /** One row for each value. */
    readonly rows: readonly VariedRow[];
  };
  /** The fields of [`run`](#run), measured on real processes, and additional fields. */
  readonly 'run --world real': Omit<RealReport, keyof RunReport>;
  /**
   * The fields of [`run`](#run), and `replayed`. If the saved failure was an exception and the replay throws it again,
   * the document has only `scenario`, `seed`, `ok`, `failures` and `replayed`.
   */
  readonly replay: {
    /** The comparison with the saved run. */
    readonly replayed: {
      /** Whether the trace hash matches that of the saved run. */
      readonly hashAsSaved: boolean;
      /** Present only if the server binaries differ from those of the saved run. */
      readonly binariesAsSaved?: boolean;
      /**
       * Whether the saved failure occurred again. `null` if the saved run had no failure, or if the user's code that
       * detects the failure was not loaded.
       */
      readonly failsAsSaved: boolean | null;
    };
  };
  /** The result of a search. */
  readonly explore: ExploreReport;
  /** The smallest run found that fails in the same way. */
  readonly shrink: FailureClass &
    Pick<Shrunk, 'seed' | 'detail' | 'runs' | 'steps' | 'traceHash' | 'scenario'> & {
      /** The path of the saved run. */
      readonly shrunk: string;
      /** The path of the generated test. */
      readonly test: string;
      /** The number of steps in the shrunk plan. */
      readonly entries: number;
      /** The number of steps in the original plan. */
      readonly entriesFound: number;
      /** The command that replays the shrunk run. */
      readonly replay: string;
      /** The effect of each step of the plan: the first log line that differs in a run without that step. */
      readonly consequences: readonly Consequence[];
    };
  /** The document of `explore` or of `run --seeds`, whichever wrote the shards. */
  readonly merge: ExploreReport | CampaignReport;
  /** The result of every fault, the findings, and whether the check passed. */
  readonly check: CheckResults & GateResults;
  /** The result of each step of an upgrade. */
  readonly 'check --upgrade-to': {
    /** The name of the deployment. */
    readonly topology: string;
    /** The target version. */
    readonly to: string;
    /** The number of seeds for each row. */
    readonly seeds: number;
    /** The summary, as English sentences. */
    readonly gist: readonly string[];
    /** One row for each simulated upgrade case. */
    readonly steps: readonly (Omit<UpgradeRow, 'phrase'> & Replayable)[];
    /** Whether no row has a problem. */
    readonly ok: boolean;
  };
  /** The incidents that logs show, and their timeline. */
  readonly explain: LogReport & {
    /** With `--scenario`: the result of running the scenario that was inferred from the logs. */
    readonly scenario?: Reproduction &
      Replayable & {
        /** The path of the scenario file. */
        readonly path: string;
        /** The assumptions made where the logs lack information. */
        readonly assumptions: readonly Statement[];
        /** The other incidents, which the scenario does not repeat. */
        readonly leftOut: readonly Statement[];
        /** The faults in the logged incidents that no scenario can simulate. */
        readonly unsimulated: readonly Statement[];
        /**
         * With `--why`: the results of rerunning with changed settings and faults. Absent unless the scenario's run
         * reproduces the logs.
         */
        readonly causes?: Causes;
      };
  };
  /** The simulation compared with real servers. */
  readonly compare: EnvironmentComparison & {
    /** How the real processes were connected. */
    readonly network: NetworkKind;
    /** For each environment with real processes, the versions that its binaries report. */
    readonly versions: Readonly<Record<string, { readonly server: string; readonly sentinel: string }>>;
  };
  /** The Sentinel and Cluster availability tables. */
  readonly quorum: QuorumReport & {
    /** One row for each Cluster case. */
    readonly cluster: readonly ClusterRow[];
  };
  /** One element for each claim. */
  readonly claims: readonly Omit<ClaimResult, 'phrases'>[];
  /** One element for each built-in scenario. */
  readonly list: readonly (Pick<Scenario, 'name' | 'teaches' | 'durationMs' | 'settlingMs'> & {
    /** The URLs of the public reports, if the scenario reproduces a real incident. */
    readonly reports?: readonly string[];
  })[];
  /** One element for each fault or action. */
  readonly 'list --faults': readonly {
    /** The value of `do` in a plan. */
    readonly name: string;
    /** A description of the fault or action. */
    readonly says: string;
    readonly kind: 'fault' | 'action';
    /** Whether a step must name a target. */
    readonly needsTarget: boolean;
    /** Whether `forMs` sets the duration of the fault. */
    readonly takesForMs: boolean;
    /** Whether the `heal` action ends the fault. */
    readonly isHealed: boolean;
    /** The parameters that a plan step can set in its `with` field. */
    readonly parameters: readonly (Omit<Parameter, 'isNeeded'> & {
      readonly name: string;
      /** Whether the parameter is required. */
      readonly isNeeded: boolean;
    })[];
  }[];
  /** One element for each role that a plan can target. */
  readonly 'list --targets': readonly TargetRow[];
  /** One element for each invariant. */
  readonly 'list --checks': readonly InvariantRow[];
  /** The result of each fault, and the failures with their evidence. */
  readonly sweep: SweepReport;
  /** One document per line: `ready` first, then each `event`, and `result` last. */
  readonly up:
    | {
        /** The state of the deployment, printed when it starts to accept connections. */
        readonly ready: DeploymentState & {
          /** The control address, including its token. */
          readonly url: string;
          /** With `--view`: the address of the web UI. */
          readonly view?: string;
          /** The environment variables for a client. */
          readonly env: Readonly<Record<string, string>>;
        };
      }
    | { readonly event: LiveEvent }
    | {
        readonly result: Pick<LiveResult, 'ok' | 'usedRuns' | 'reportedRun' | 'requirement' | 'report'> & {
          /** The exit status of the user's command after `--`, or 0 if there is no such command. */
          readonly commandStatus: number;
        };
      };
  /** The injected step. */
  readonly inject: StrikeReport & {
    /** With `--wait`: the awaited event, or `null` for `healthy`. */
    readonly event?: LiveEvent | null;
  };
  /** The file that `--save`, `explore` and `shrink` write, and that `replay` reads. */
  readonly 'Saved run': SavedRun;
}
