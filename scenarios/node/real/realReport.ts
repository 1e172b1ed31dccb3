/** The report of a run on real processes. It has the format of `faultline run`, with unobservable fields left empty. */
import type { FinalReadResult } from '../../../sim/verify/ledger/finalRead.ts';
import { judgeReads, staleness } from '../../../sim/verify/consistency/staleReads.ts';
import type { MetricSource } from '../../../sim/analysis/outcome/metrics.ts';
import type { MetricName } from '../../../sim/model/results/metricName.ts';
import type { History } from '../../../sim/world/client/history.ts';
import type { ProbeRecord } from '../../../sim/world/client/probe.ts';
import { observedAvailability } from '../../../sim/analysis/outcome/observedAvailability.ts';
import type { Availability } from '../../../sim/model/results/outcome.ts';
import { unavailableMsOf } from '../../../sim/analysis/outcome/releasedMetrics.ts';
import { phrase, renderMessage } from '../../../sim/base/text/phrase.ts';
import type {
  BoundReport,
  ClientReport,
  LedgerReport,
  NodeReport,
  RunReport,
  StrikeReport,
  SyncsReport,
  VerdictReport,
  ZoneOutage,
} from '../../../sim/model/report.ts';
import {
  boundFailures,
  boundsOf,
  endingFailures,
  expectedOf,
  firedKinds,
  judge,
  planFailures,
} from '../../../sim/run/judge.ts';
import { clientReports } from '../../../sim/run/runReport.ts';
import type { Expectations, ExpandedScenario, LogExpectation } from '../../../sim/model/scenario.ts';
import { type LoggedLine, eventOf } from './eventLog.ts';
import { type ComparedMetrics, comparedMetricsOf } from './comparedMetrics.ts';
import type { Programs } from './programs.ts';
import type { RealAppReport } from './realApp.ts';
import { type EndNode, type EndOfRun, judgeReal, needsOf, servingNodes } from './realChecks.ts';
import type { RealPlan, UndoneEntry } from './realPlan.ts';
import type { NetworkKind, WorldNetwork } from './net/worldNetwork.ts';

export interface RealReport extends RunReport {
  readonly world: 'real';
  readonly versions: Programs['versions'];
  /** How the machines were connected. */
  readonly network: NetworkKind;
  /** The ways in which the run's network differs from a network of real machines. */
  readonly limits: readonly string[];
  /** The steps of the plan that could not be performed on real processes, and why. */
  readonly notDone: readonly UndoneEntry[];
  /** A description of which data the disks keep after a power loss. */
  readonly disks: string;
  readonly figures: ComparedMetrics;
  /** The downtime, as far as it can be determined from the clients and from reading the data back after the run. */
  readonly availability: Availability;
  /** The longest stall of the process that runs the network and the clients, caused by load on the real machine. */
  readonly stallMs: number;
  /** The sources of information that each invariant needs, by invariant name. */
  readonly needs: ReturnType<typeof needsOf>;
  /** The output of the applications. */
  readonly applications?: readonly RealAppReport[];
  /** The directory in which the servers' logs were kept. */
  readonly logs?: string;
}

export interface RealEnd extends EndOfRun {
  readonly ledger: LedgerReport;
  readonly history: History;
  readonly probes: readonly ProbeRecord[];
  readonly read: FinalReadResult;
  readonly zones: readonly ZoneOutage[];
  readonly apps: readonly RealAppReport[];
  readonly states: ReadonlyMap<string, NodeReport['state']>;
  /** Warnings about actions of start scripts that are not modelled. */
  readonly omissions: readonly string[];
  readonly ranMs: number;
  readonly stallMs: number;
  readonly wallMs: number;
}

const NO_HASH = 'none: real time';
const NO_POWER = 'no power loss occurred';
const POWER_WITHOUT_DISKS =
  'without root, a power loss kills the processes and makes the machine unresponsive: the kernel keeps all written data, synced or not, so unsynced writes are not lost';
const POWER =
  'after a power loss, a machine keeps only what had reached the disk: synced data and whatever the kernel had written back; the file system journal is replayed at boot';

/** The setup of a real run, as included in its report. */
export interface RealRunFacts {
  readonly versions: Programs['versions'];
  readonly seed: number;
  readonly replay: string;
  readonly network: Pick<WorldNetwork, 'kind' | 'limits' | 'hasOwnDisks'>;
}

const disksText = (strikes: readonly StrikeReport[], { hasOwnDisks }: RealRunFacts['network']): string => {
  if (!strikes.some(({ entry, resolved }) => ['power', 'newAddress'].includes(entry.do) && resolved !== null))
    return NO_POWER;
  return hasOwnDisks ? POWER : POWER_WITHOUT_DISKS;
};

export const realReport = (
  scenario: ExpandedScenario,
  end: RealEnd,
  plan: RealPlan,
  { versions, seed, replay, network }: RealRunFacts,
): RealReport => {
  const { ledger, history, zones, lines, apps } = end;
  const { expects } = scenario;
  const judged = judgeReal(end, expects.verdicts);
  const strikes = plan.reports();
  const notDone = plan.skippedSteps();
  const done = strikes.filter((step) => notDone.every(({ entry }) => entry !== step.entry));
  const stale = staleness(judgeReads(history));
  const syncs = syncsOf(lines);
  const unavailableMs = unavailableMsOf(zones);
  const availability = observedAvailability(scenario, { ...end, strikes });
  const figures = comparedMetricsOf({ ledger, unavailableMs, availability, strikes, lines });
  const observed = judged.filter(({ verdict }) => verdict !== 'not observable');
  const seen = new Set(observed.map(({ name }) => name));
  const verdicts = judged.map(({ name, verdict, detail, comparisons }): VerdictReport => ({
    name,
    verdict,
    expected: expectedOf(expects.verdicts, name),
    detail,
    ...(comparisons === undefined ? {} : { comparisons }),
  }));
  const bounds = boundsOfReal(
    { ledger, unavailableMs, syncs, staleness: stale, strikes: done, verdicts, outcome: { availability } },
    expects,
  );
  const clients = clientReports(history, scenario);
  const ending = endingOf(end, plan, clients);
  const failures = [
    ...judge(observed, Object.fromEntries(Object.entries(expects.verdicts).filter(([name]) => seen.has(name))), ledger),
    ...boundFailures(bounds),
    ...endingFailures(ending, expects),
    ...notDone.map(({ entry, reason }) => phrase('failure.notDone', { entry: entry.do, why: reason })),
    ...planFailures(done, expects),
  ];
  return {
    world: 'real',
    versions,
    network: network.kind,
    limits: network.limits,
    notDone,
    disks: disksText(strikes, network),
    figures,
    availability,
    stallMs: end.stallMs,
    needs: needsOf(judged),
    scenario: scenario.name,
    seed,
    ok: failures.length === 0,
    traceHash: NO_HASH,
    virtualMs: end.ranMs,
    wallMs: end.wallMs,
    events: 0,
    eventsByKind: {},
    plan: scenario.plan,
    strikes,
    fired: firedKinds(strikes),
    marks: {},
    replay,
    ledger,
    staleness: stale,
    syncs,
    unavailableMs,
    zones,
    clients,
    nodes: end.nodes.map((node) => nodeReport(node, end.states)),
    ...(apps.length === 0 ? {} : { applications: apps }),
    verdicts,
    ...(bounds.length === 0 ? {} : { bounds }),
    failures: failures.map((failure) => renderMessage(failure)),
    failurePhrases: failures,
    warnings: [
      ...scenario.topology.warnings.concat(end.omissions),
      ...plan.unobservable.map(
        ({ kind }) => `expects.order: '${kind}' does not appear in server logs, so it is not checked`,
      ),
    ],
  };
};

const endingOf = (
  end: RealEnd,
  plan: RealPlan,
  clients: readonly ClientReport[],
): Parameters<typeof endingFailures>[0] => ({
  primaries: servingNodes(end).map(({ name }) => name),
  clients,
  order: plan.order.failure(),
  follows: new Map(
    end.nodes.map(({ name, answer }) => [
      name,
      end.nodes.find(({ places }) => places.includes(answer?.primary ?? ''))?.name ?? answer?.primary ?? null,
    ]),
  ),
  logged: ({ text, node }: LogExpectation) =>
    end.lines.filter((line) => line.message.includes(text) && (node === undefined || line.node === node)).length,
});

/** The metrics that cannot be measured from outside the servers. */
const UNOBSERVABLE_METRICS: readonly string[] = ['failovers', 'failoverMs'] satisfies readonly MetricName[];
const LOSSES: readonly string[] = ['lost', 'waitedLost'] satisfies readonly MetricName[];

/**
 * Checks a real run's metrics against the scenario's bounds. If a key was overwritten, its final value cannot show
 * whether the earlier write was lost. So if the scenario expects a minimum number of lost writes, overwritten writes
 * may count towards that minimum.
 */
const boundsOfReal = (run: MetricSource, expects: Expectations): readonly BoundReport[] =>
  boundsOf(run, expects)
    .filter(({ name }) => !UNOBSERVABLE_METRICS.includes(name))
    .map((bound) =>
      !LOSSES.includes(bound.name) || bound.min === null || bound.value >= bound.min
        ? bound
        : { ...bound, value: Math.min(bound.min, bound.value + run.ledger.superseded) },
    );

/**
 * Counts syncs from the logs, since PSYNC replies are not observable. Replicas log the syncs that they were granted,
 * and primaries log refusals.
 */
const syncsOf = (lines: readonly LoggedLine[]): SyncsReport => {
  const count = (event: string): number => lines.filter(({ message }) => eventOf(message) === event).length;
  return { full: count('full-sync'), partialOk: count('partial-sync'), partialRefused: count('partial-refused') };
};

const nodeReport = ({ name, answer }: EndNode, states: RealEnd['states']): NodeReport => ({
  name,
  state: states.get(name) ?? 'dead',
  role: answer?.role ?? null,
  primary: answer?.primary ?? null,
  replicationId: answer?.replicationId ?? null,
  offset: answer?.offset ?? null,
  digest: null,
});
