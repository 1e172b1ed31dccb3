/** The parts of a simulation that are read after its run to compute the outcome. See `sim/run/world.ts`. */
import type { ExpandedScenario } from '../../model/scenario.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import type { History } from '../../world/client/history.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { GroupViews } from '../../verify/views/groupViews.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import type { SentinelView } from '../../verify/views/sentinelView.ts';
import type { ProbeRecord } from '../../world/client/probe.ts';
import type { ProbeWrites } from './probeWrites.ts';
import type { NodeLog } from './nodeLog.ts';
import type { PlanRunner } from '../../fault/planRunner.ts';
import type { RestartPolicies } from '../../world/machine/restartPolicy.ts';
import type { ManagedService } from '../../world/operators/managedService.ts';
import type { BinaryRun } from '../../world/machine/serverProgram.ts';
import type { Ledger } from '../../verify/ledger/ledger.ts';
import type { ClusterWatch } from '../../verify/watch/clusterWatch.ts';
import type { SyncCounts } from '../../verify/watch/syncCounts.ts';
import type { RunReport } from '../../model/report.ts';
import type { AppRun } from '../../applications/appRun.ts';
import type { AppReport } from '../../model/results/appReport.ts';
import type { NodeHistory, SizeOutcome } from '../../model/results/outcome.ts';
import type { WriteEvidence } from './services.ts';

export interface FinishedWorld {
  readonly scenario: ExpandedScenario;
  readonly kernel: Kernel;
  readonly history: History;
  readonly servers: readonly SimProcess[];
  readonly views: readonly NodeView[];
  readonly sentinels: readonly SentinelView[];
  readonly probes: readonly ProbeRecord[];
  readonly groups: GroupViews;
  readonly probeWrites: ProbeWrites;
  readonly nodeLog: NodeLog;
  readonly plan: PlanRunner;
  readonly restarts: RestartPolicies;
  readonly managed: ManagedService<NodeView> | null;
  readonly binaries: BinaryRun | null;
  /** Whether the simulation itself ended the remaining faults before the recovery phase. */
  readonly repairs: boolean;
  readonly observers: {
    readonly ledger: Ledger;
    readonly clusterWatch: ClusterWatch;
    readonly syncs: SyncCounts;
    marks(): RunReport['marks'];
  };
  readonly applications: {
    readonly apps: readonly AppRun[];
    readonly told: readonly (() => AppReport)[];
    readonly untrackedFromMs: number | null;
  };
  readonly proxies: { histories(): readonly NodeHistory[] };
  readonly sized: { outcome(): SizeOutcome } | null;
  readonly thinning: { readonly paces: WriteEvidence['paces'] } | null;
}
