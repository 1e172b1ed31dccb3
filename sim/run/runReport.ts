/** Builds the report of a run: its metrics, executed plan steps, verdicts, and whether it met the expectations. */
import { overlapsOf } from '../fault/holds.ts';
import { drawnByVersionOf } from '../fault/random/generatorVersion.ts';
import { type Bytes, lanesHex } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { shortName } from '../verify/causes/causeRecord.ts';
import { CONSISTENCY_CHECKS } from '../verify/consistency/consistencyChecks.ts';
import { judgeReads, staleness } from '../verify/consistency/staleReads.ts';
import { neverServed } from '../verify/evidence/clientsServed.ts';
import { unnoticedKills } from '../verify/evidence/unnoticedKills.ts';
import type { NamedResult } from '../verify/excuses/excuses.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { SentinelView } from '../verify/views/sentinelView.ts';
import { type Call, describeCall } from '../world/client/call.ts';
import type { History } from '../world/client/history.ts';
import { withExplanation } from '../analysis/story/explanation.ts';
import type { MetricSource } from '../analysis/outcome/metrics.ts';
import {
  boundFailures,
  boundsOf,
  outcomeFailures,
  endingFailures,
  expectedOf,
  firedKinds,
  judge,
  planFailures,
} from './judge.ts';
import type { FinalFacts } from './runEnd.ts';
import { unknownName } from '../base/text/nearest.ts';
import { outcomeOf } from '../analysis/outcome/runOutcome.ts';
import { unavailableMsOf, withDiscarded, zoneOutages } from '../analysis/outcome/releasedMetrics.ts';
import { type Wording, renderMessage } from '../base/text/phrase.ts';
import type {
  AppReport,
  ClientReport,
  EvidenceCall,
  LedgerReport,
  NodeReport,
  RunReport,
  SentinelReport,
  VerdictReport,
} from '../model/report.ts';
import type { Expectations, ExpandedScenario, LogExpectation } from '../model/scenario.ts';
import { timersOf } from '../world/machine/timers.ts';
import { KIND } from '../base/time/kinds.ts';
import { type Verdicts, verdictsOf } from './verdicts.ts';
import type { World } from './world.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { appService } from '../analysis/outcome/appService.ts';
import { finishedRunOf } from '../analysis/outcome/evidence.ts';
import { appReports } from './appReports.ts';
import { violationOf } from './violations.ts';
import { resultText } from '../verify/evidence/observations.ts';
import type { RunRecords } from '../analysis/story/runHistory.ts';

/** The verdicts of a run, and whether they pass it. */
export interface RunJudgement {
  readonly ok: boolean;
  readonly results: readonly NamedResult[];
}

/**
 * Judges a run whose scenario expects only verdicts, as that of an interactive run does. It measures and explains
 * nothing. A run that has ended too early for a verdict does not pass.
 */
export const judgementOf = (world: World, { state, answers }: FinalFacts): RunJudgement => {
  const strikes = world.plan.reports();
  const { results, ledger } = verdictsOf(world, state, answers, strikes);
  const failures = failuresOf(world, { ledger, strikes, failovers: failoversOf(world) }, results);
  const isFilled = world.sized?.outcome().unfilled === undefined;
  return { results, ok: failures.length === 0 && isFilled && !results.some(isTooEarly) };
};

export const isTooEarly = ({ phrase }: Pick<NamedResult, 'phrase'>): boolean => phrase?.code === 'list.tooEarly';

const recordsOf = ({ observers: { milestones, copies, readiedMs }, applications }: World): RunRecords => ({
  milestones,
  copies,
  readiedMs,
  crashesOf: (app) => applications.runs.find(({ name }) => name === app)?.crashes.spans ?? [],
});

/** `replay` is the command that repeats the run. */
export const reportOf = (
  world: World,
  { state, answers, outageEnd, restarted }: FinalFacts,
  replay: string,
): RunReport => {
  const { scenario, kernel, sentinels, observers } = world;
  const strikes = world.plan.reports();
  const { results, ledger } = verdictsOf(world, state, answers, strikes);
  const failovers = failoversOf(world);
  const verdicts = verdictReports(world, { results, ledger }, restarted.length > 0 ? kernel.now : outageEnd);
  const addresses = addressesOf(world);
  const clients = clientReports(world.history, scenario);
  const endMs = outageEnd / MICROS_PER_MS;
  const ended = finishedRunOf(world, state.serving, strikes, endMs);
  const services = world.applications.apps.map((app) => appService(ended, app));
  const apps = appReports(ended, state, ledger, services);
  const outcome = outcomeOf(
    ended,
    { apps: withoutConsoles(world, services), restarted },
    { strikes, ledger, failovers, verdicts, addresses, clients, apps: withoutConsoles(world, apps) },
  );
  const zones = zoneOutages(world.probes, outageEnd).map((zone) => withDiscarded(zone, outcome.availability));
  const measured: MetricSource = {
    ledger,
    strikes,
    failovers,
    staleness: staleness(judgeReads(world.history, observers.ledger.evictions)),
    syncs: observers.syncs.report(),
    unavailableMs: unavailableMsOf(zones),
    verdicts,
    outcome,
  };
  const bounds = boundsOf({ ...measured, ledger: withoutApps(ledger, apps) }, scenario.expects);
  const ending = {
    primaries: state.serving.primaries.map(({ name }) => name),
    clients,
    order: world.order?.failure() ?? null,
    logged: (expected: LogExpectation) => world.logged.get(expected) ?? 0,
    follows: primariesFollowed(world),
  };
  const failures = [
    ...failuresOf(world, measured, results),
    ...boundFailures(bounds),
    ...outcomeFailures(outcome, scenario.expects),
    ...endingFailures(ending, scenario.expects),
  ];
  kernel.observe(KIND.verdict, 0, ledger.acknowledged, ledger.lost, null);
  return withExplanation(scenario, recordsOf(world), {
    scenario: scenario.name,
    seed: kernel.seed,
    ok: failures.length === 0,
    traceHash: kernel.hash,
    timers: timersOf(scenario),
    overlaps: overlapsOf(scenario),
    outcome,
    virtualMs: Math.floor(kernel.now / MICROS_PER_MS),
    wallMs: 0,
    events: kernel.events,
    eventsByKind: kernel.eventCounts(),
    plan: scenario.plan,
    strikes,
    fired: firedKinds(strikes),
    marks: observers.marks(),
    replay,
    ledger,
    staleness: measured.staleness,
    syncs: measured.syncs,
    unavailableMs: measured.unavailableMs,
    zones,
    clients,
    nodes: world.views.map(nodeReport),
    nodeHistories: world.nodeLog.histories(),
    addresses,
    verdicts: measured.verdicts,
    ...(bounds.length === 0 ? {} : { bounds }),
    failures: failures.map((failure) => renderMessage(failure)),
    failurePhrases: failures,
    warnings: [...scenario.topology.warnings, ...neverServed(world.history)],
    ...optionalParts(world, apps),
    ...(sentinels.length === 0 && observers.clusterWatch.views.length === 0 ? {} : { failovers }),
    ...(sentinels.length === 0 ? {} : { sentinels: sentinels.map(sentinelReport) }),
  });
};

/** Maps each data node to the name of its primary, or to null if it has none. */
const primariesFollowed = ({ views, observers: { places } }: World): ReadonlyMap<string, string | null> =>
  new Map(views.map(({ name, primary }) => [name, primary === null ? null : (places.node(primary)?.name ?? primary)]));

/** Returns the name of the process at each address and port that has one. */
const addressesOf = ({ places }: World): Readonly<Record<string, string>> =>
  Object.fromEntries([...places].flatMap(([endpoint, name]) => (name === null ? [] : [[endpoint, name]])));

/** Returns the optional sections of a report that apply to this run. */
const optionalParts = (
  { scenario, reconciler, managed, history, observers: { defects } }: World,
  apps: readonly AppReport[],
): Pick<RunReport, 'operator' | 'managed' | 'apps' | 'defects' | 'changedData' | 'drawnByVersion'> => ({
  ...drawnByVersionOf(scenario),
  ...(history.changingCommands.size === 0 ? {} : { changedData: [...history.changingCommands].sort() }),
  ...(defects.report().length === 0 ? {} : { defects: defects.report() }),
  ...(managed === null ? {} : { managed: managed.report() }),
  ...(reconciler === null ? {} : { operator: reconciler.report() }),
  ...(apps.length === 0 ? {} : { apps }),
});

/** Returns each client's outage and errors. A client that never started has an outage for its whole period. */
export const clientReports = (
  { clients }: History,
  { workload, durationMs }: ExpandedScenario,
): readonly ClientReport[] =>
  workload.clients.map(({ name, fromMs = 0, untilMs = durationMs }) => {
    const record = clients.get(name);
    const until = Math.min(untilMs, durationMs);
    return {
      name,
      outageMs: record?.outageMs(until * MICROS_PER_MS) ?? until - fromMs,
      errors: record?.errors.report() ?? {},
    };
  });

/** Subtracts applications' writes from the ledger's counts: a scenario's bounds cover only its own clients. */
const withoutApps = (ledger: LedgerReport, apps: readonly AppReport[]): LedgerReport => ({
  ...ledger,
  acknowledged: apps.reduce((left, { writes }) => left - (writes?.acknowledged ?? 0), ledger.acknowledged),
  lost: apps.reduce((left, { writes }) => left - (writes?.lost ?? 0), ledger.lost),
});

/** Returns one message for each reason that the run fails. */
const failuresOf = (
  world: World,
  measured: Pick<MetricSource, 'ledger' | 'strikes' | 'failovers'>,
  results: readonly NamedResult[],
): readonly Wording[] => {
  const {
    scenario: { expects },
    restarts,
    views,
  } = world;
  const known = results.map(({ name }) => name);
  return [
    ...judge(results, expects.verdicts, measured.ledger),
    ...Object.keys(expects.verdicts)
      .filter((name) => !known.includes(name))
      .map((name) => unknownName(said`invariant`, name, [...known, ...CONSISTENCY_CHECKS])),
    ...planFailures(measured.strikes, expects),
    ...((measured.failovers ?? []).length > 0 || !replacesPrimaries(world)
      ? []
      : unnoticedKills(measured.strikes, expects, views, ({ process }) => restarts.stateOf(process).policy !== 'no')),
  ];
};

const verdictReports = (world: World, { results, ledger }: Verdicts, endAt: number): readonly VerdictReport[] =>
  results.map((result) => {
    const violation = violationOf(world, result, ledger, endAt);
    return { ...verdictReport(result, world.scenario.expects.verdicts), ...(violation && { violation }) };
  });

const verdictReport = (
  { name, verdict, detail, phrase, excuse, comparisons, event, evidence, lock, isSometimes }: NamedResult,
  expected: Expectations['verdicts'],
): VerdictReport => ({
  name,
  verdict,
  expected: expectedOf(expected, name),
  detail,
  ...(phrase === undefined ? {} : { phrase }),
  ...(excuse === undefined
    ? {}
    : { excuse: renderMessage(excuse), ...(typeof excuse === 'string' ? {} : { excusePhrase: excuse }) }),
  ...(comparisons === undefined ? {} : { comparisons }),
  ...(event === undefined ? {} : { event }),
  ...(evidence === undefined ? {} : { evidence: evidence.map(evidenceOf) }),
  ...(lock === undefined ? {} : { lock }),
  ...(isSometimes === undefined ? {} : { isSometimes }),
});

/** Whether the deployment has automatic failover, through Sentinel or Cluster. */
const replacesPrimaries = ({ sentinels, observers: { clusterWatch } }: World): boolean =>
  sentinels.length > 0 || clusterWatch.views.length > 0;

const evidenceOf = (call: Call): EvidenceCall => ({
  client: call.client,
  process: call.process,
  call: describeCall(call),
  invokedMs: call.invokedAt / MICROS_PER_MS,
  completedMs: call.outcome === 'ok' && call.completedAt !== null ? call.completedAt / MICROS_PER_MS : null,
  result: resultText(call),
});

const failoversOf = ({ observers: { watch, clusterWatch, chronicle } }: World): NonNullable<RunReport['failovers']> =>
  [
    ...watch.failovers.report(chronicle),
    ...clusterWatch.failovers.report(
      chronicle,
      (id) => clusterWatch.processCalled(id as Bytes)?.name ?? shortName(id as Bytes),
    ),
  ].sort((left, right) => left.event - right.event);

const nodeReport = (view: NodeView): NodeReport => ({
  name: view.name,
  state: view.process.state,
  role: view.role,
  primary: view.primary,
  replicationId: view.id,
  offset: view.id === null ? null : view.offset,
  digest: view.id === null || view.process.hasRunBinary ? null : lanesHex({ lo: view.digestLo, hi: view.digestHi }),
});

const sentinelReport = (view: SentinelView): SentinelReport => ({
  name: view.name,
  state: view.process.state,
  isTilted: view.isTilted,
  ...(view.hasTilted ? { hasTilted: true } : {}),
  watched: [...view.watched.values()].map(({ name, primary, currentEpoch, configEpoch }) => ({
    name,
    primary,
    currentEpoch,
    configEpoch,
  })),
});

/** Filters out interactive consoles. They send commands only occasionally, so their gaps are not downtime. */
const withoutConsoles = <App extends { readonly name: string }>(
  { scenario }: World,
  apps: readonly App[],
): readonly App[] =>
  apps.filter(
    ({ name }) =>
      scenario.workload.outside?.some((outside) => outside.name === name && outside.heard === undefined) !== true,
  );
