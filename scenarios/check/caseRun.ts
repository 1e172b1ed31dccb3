/**
 * Runs one fault case of `check` (a single fault or a pair) with one seed, and extracts the results for its table row.
 */
import { said } from '../../engine/core/said.ts';
import { assert } from '../../engine/core/errors.ts';
import { lastErrorOf } from '../../sim/applications/crashes.ts';
import { SERVED_CHECK, SERVICE_CHECK } from '../../sim/run/judge.ts';
import type { OwnParts, RunReport } from '../../sim/index.ts';
import type { RunOptions } from '../../sim/run/run.ts';
import type { Operation } from '../../sim/world/client/history.ts';
import type { ProbeRecord } from '../../sim/world/client/probe.ts';
import { worstDowntime, worstGroup } from '../../sim/analysis/outcome/availability.ts';
import {
  type ClientGroup,
  type Downtime,
  type Measurement,
  type Race,
  type RunOmission,
  type RunOutcome,
  notMeasured,
  statement,
} from '../../sim/model/results/outcome.ts';
import { type DowntimeCategory, rowMetricsOf } from '../../sim/analysis/outcome/releasedMetrics.ts';
import { type Phrase, type Wording, phrase } from '../../sim/base/text/phrase.ts';
import { statusOf } from '../../sim/base/text/planPhrases.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { listPhrase } from '../../sim/base/text/formatValues.ts';
import { APPS_CHECK, ASSERTIONS_CHECK } from '../../sim/applications/appsServed.ts';
import { failuresOf } from '../../sim/run/failures.ts';
import type { Statement } from '../../sim/model/results/outcome.ts';
import { lengthWithin } from '../../sim/analysis/outcome/spans.ts';
import { usualError } from '../../sim/analysis/story/downtimeAccount.ts';
import { FAULT_MS, WAITING_CLIENT } from './caseScenario.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { type AppHarms, harmsOf } from '../../sim/analysis/outcome/appMetrics.ts';
import { unmodelledOf } from '../../sim/analysis/outcome/unmodelled.ts';
import { runOmissionsOf } from '../../sim/analysis/outcome/scope.ts';
import { type ShortRun, runShort } from '../../sim/run/shortRun.ts';
import type { UnusedSettings } from '../../sim/run/unusedSettings.ts';
import { type Runs, runEach } from '../../sim/run/run.ts';

export type Availability = DowntimeCategory;

/** The part of a run's outcome that is shown in a table row. */
export interface RowOutcome extends Pick<RunOutcome, 'data' | 'redundancy' | 'restarted' | 'size'>, Causes {
  readonly downtime: Measurement<Downtime>;
  /** The part of `downtime` in which the server acknowledged writes that were later lost. Absent if there is none. */
  readonly discardedMs?: number;
  /** The name of the application whose downtime `downtime` is, or null if it is that of the built-in clients. */
  readonly application: string | null;
  /** Clients that were cut off by the fault and did not recover while it was active. */
  readonly stranded: readonly string[];
}

export interface CaseOutcome {
  readonly seed: number;
  readonly outcome: RowOutcome;
  /** Availability for the built-in clients, or for an application if its downtime is known to be worse. */
  readonly availability: Availability;
  readonly acknowledged: number;
  readonly lost: number;
  /**
   * Writes acknowledged before the fault, and how many of them were lost. All or nearly all are lost if a node
   * restarted empty.
   */
  readonly before: { readonly acknowledged: number; readonly lost: number };
  /** Number of acknowledged writes that could not be verified because no server was available. */
  readonly unknown: number;
  /** Write downtime of the built-in clients between the injection and the end of the fault, in simulated ms. */
  readonly writeOutageMs: number;
  readonly readOutageMs: number;
  /**
   * In a run that rolls out a configuration change, the write downtime of the extra client that has no request timeout.
   * `writeOutageMs` excludes that client.
   */
  readonly waitingOutageMs?: number;
  /** Number of failovers that reached the point of announcing a new primary to clients. */
  readonly switches: number;
  /** The kind of race in the run, if a returning server raced with replication or a failover. */
  readonly race?: Race['about'];
  /** Set if the run violated the simulator's own invariants. Such a run has no measurements and proves nothing. */
  readonly isUnsound?: true;
  /** Set if a sentinel entered TILT mode. */
  readonly hasTilted?: true;
  /** The outcome of each plan step, in plan order. */
  readonly strikes: readonly string[];
  /** Set if a step of the plan was refused, or had not finished by the end of the run. */
  readonly isPlanOpen?: true;
  /**
   * Problems with the run itself. These are safety violations and steps that matched no target, which indicate bugs in
   * Faultline or its built-in server, and the case that no client was served.
   */
  readonly problems: readonly Wording[];
  /** Results for each application, by name. Absent if no application ran. */
  readonly apps?: readonly CaseApp[];
  /** The problems of all applications together, such as lost jobs. Absent if no application ran. */
  readonly harms?: AppHarms;
  /** Why no client was served, or why no server is available at the end. `null` if neither is the case. */
  readonly unserved: Unserved | null;
  /**
   * Why the deployment did not form in a run without faults, such as a replica that never synced. Absent if it formed.
   */
  readonly unformed?: Unserved;
  /** The nodes that accept writes at the end of the run. */
  readonly primaries: readonly string[];
  /** Data nodes that are down at the end of the run, or cannot read their primary's snapshots. */
  readonly leftBehind: readonly string[];
  /** The behaviours of the server version and the settings that are not simulated, but could change this result. */
  readonly unmodelled?: readonly string[];
  /** The server versions, if real binaries ran. */
  readonly realVersions?: readonly string[];
  /** The unmodelled actions of start scripts during the run. Absent if there were none. */
  readonly omissions?: readonly RunOmission[];
  /** The settings that had no effect in this run, so its result can be reused if only these are changed. */
  readonly unused?: UnusedSettings;
}

export interface Unserved {
  readonly text: string;
  /** `text` in localisable form. */
  readonly phrase?: Phrase;
}

/** The result for one application instance in one run. */
export interface CaseApp {
  readonly name: string;
  readonly outageMs: number;
  readonly downtime: Measurement<Downtime>;
  /** Whether at least one of the instance's commands succeeded. */
  readonly hasWorked: boolean;
  readonly writes: { readonly acknowledged: number; readonly lost: number };
  readonly executedTwice: number;
  /** The last error that the instance printed, or else its last line of output. Empty if it printed nothing. */
  readonly said: string;
}

const NO_WRITES: CaseApp['writes'] = { acknowledged: 0, lost: 0 };

/**
 * Runs a fault case with one seed. Custom workloads are treated as applications, whose writes are reported separately
 * so that they do not affect the deployment's write counts.
 */
export const runFaultCase = (...given: Parameters<typeof faultCase>): CaseOutcome => runEach(faultCase(...given));

/** The run of `runFaultCase`. */
export function* faultCase(
  scenario: ResolvedScenario,
  seed: number,
  parts: OwnParts = {},
  endsEarly: boolean = false,
  isThinned: boolean = endsEarly,
): Runs<CaseOutcome> {
  let probes: readonly ProbeRecord[] = [];
  let early: readonly Operation[] = [];
  const onEnd: RunOptions['onEnd'] = (end) => {
    probes = end.probes;
    early = end.history.operations.filter(
      ({ outcome, completedAt }) => outcome === 'ok' && completedAt !== null && completedAt < FAULT_MS * MICROS_PER_MS,
    );
  };
  const hasOwn = Object.values(parts)
    .flat()
    .some((part) => part !== undefined);
  const {
    report,
    leftOut = () => 0,
    unused,
  }: ShortRun = endsEarly && !hasOwn
    ? runShort(scenario, seed, { onEnd }, isThinned)
    : { report: yield [scenario, seed, { ...parts, endsEarly, onEnd }] };
  const { apps = [], ledger } = report;
  const isOther = ({ client }: { readonly client: string }): boolean => apps.every(({ name }) => name !== client);
  const lostBefore = ledger.lostWrites.filter((write) => write.acknowledgedMs < FAULT_MS && isOther(write)).length;
  const before = { acknowledged: early.filter(isOther).length + leftOut(FAULT_MS), lost: lostBefore };
  const outcome = outcomeOf(scenario, report, probes, before);
  const check = violatedIn(report);
  if (check !== undefined) return unsound(outcome, check);
  if (apps.length === 0)
    return { ...outcome, acknowledged: ledger.acknowledged + leftOut(Infinity), ...(unused && { unused }) };
  const sum = (of: (writes: typeof NO_WRITES) => number): number =>
    apps.reduce((total, { writes = NO_WRITES }) => total + of(writes), 0);
  return {
    ...outcome,
    acknowledged: ledger.acknowledged - sum(({ acknowledged }) => acknowledged),
    lost: ledger.lost - sum(({ lost }) => lost),
    harms: harmsOf(apps),
    apps: apps.map(({ name, outageMs, answered, errors, messages, writes = NO_WRITES, executedTwice = 0, output }) => ({
      name,
      outageMs,
      downtime: worstDowntime(
        groupsOf(report)
          .filter((group) => group.name === name)
          .map((group) => ({ ...group, isCutOff: false })),
      ),
      hasWorked: answered + (messages?.received ?? 0) > Object.values(errors).reduce((all, count) => all + count, 0),
      writes,
      executedTwice,
      said: lastErrorOf(output) ?? '',
    })),
  };
}

/** Returns the first violated invariant of the simulator, ignoring those about clients and applications. */
const violatedIn = (report: RunReport): string | undefined =>
  failuresOf(report).find(
    ({ kind, about }) =>
      kind === 'check' && ![SERVED_CHECK, SERVICE_CHECK, APPS_CHECK, ASSERTIONS_CHECK].includes(about),
  )?.about;

const unsound = ({ seed, problems, strikes }: CaseOutcome, check: string): CaseOutcome => {
  const unknown = notMeasured(phrase('unmeasured.unsound', { check }));
  return {
    seed,
    isUnsound: true,
    outcome: { data: unknown, downtime: unknown, redundancy: unknown, application: null, stranded: [], restarted: [] },
    availability: 'serves on',
    acknowledged: 0,
    lost: 0,
    before: { acknowledged: 0, lost: 0 },
    unknown: 0,
    writeOutageMs: 0,
    readOutageMs: 0,
    switches: 0,
    strikes,
    problems,
    unserved: null,
    primaries: [],
    leftBehind: [],
  };
};

const groupsOf = ({ outcome }: RunReport): readonly ClientGroup[] => outcome?.availability.groups ?? [];

const outcomeOf = (
  scenario: ResolvedScenario,
  report: RunReport,
  probes: readonly ProbeRecord[],
  before: CaseOutcome['before'],
): CaseOutcome => {
  const { outcome, ledger, seed, failures, failurePhrases = failures, failovers = [] } = report;
  assert(outcome !== undefined, 'a simulated run must have an outcome');
  const {
    data,
    redundancy,
    restarted,
    size,
    availability: { downtime, groups },
  } = outcome;
  const { durationMs } = size ?? scenario;
  const worst = worstGroup(groups);
  const discardedMs = lengthWithin(worst?.discarded ?? [], 0, outcome.availability.endMs);
  const stranded = groups
    .filter((group) => group.isCutOff && group.downtime.measured && !('totalMs' in group.downtime.value))
    .map(({ name }) => name);
  return {
    seed,
    outcome: {
      // If two primaries remain, the loss is unknown. Real clients that asked another sentinel would write to the other
      // primary, even if the simulated clients did not.
      data:
        isSplit(report) && data.measured && data.value.rpoMs !== null ? notMeasured(phrase('unmeasured.split')) : data,
      downtime:
        isSplit(report) && worst?.outages.at(-1)?.toMs !== null ? notMeasured(phrase('unmeasured.split')) : downtime,
      ...(discardedMs === 0 ? {} : { discardedMs }),
      application: worst?.kind === 'application' ? worst.name : null,
      stranded,
      redundancy,
      restarted,
      ...(size === undefined ? {} : { size }),
      ...causesOf(report),
    },
    ...(outcome.race === undefined ? {} : { race: outcome.race.about }),
    acknowledged: ledger.acknowledged,
    lost: ledger.lost,
    before,
    unknown: ledger.unknown,
    ...rowMetricsOf(outcome.availability, probes, {
      fromMs: FAULT_MS,
      toMs: durationMs,
      waitingClient: WAITING_CLIENT,
    }),
    problems: failurePhrases,
    unserved: unservedIn(report),
    ...(report.strikes.length === 0 ? unformedIn(report) : {}),
    primaries: report.nodes
      .filter(({ state, role }) => state === 'running' && role === 'primary')
      .map(({ name }) => name),
    leftBehind: leftBehindIn(report),
    ...unmodelledOf([outcome.scope]),
    ...(outcome.scope.hasBinaries === true ? { realVersions: outcome.scope.versions } : {}),
    ...runOmissionsOf([outcome.scope]),
    switches: failovers.filter(({ switchedMs }) => switchedMs !== null).length,
    ...(report.sentinels?.some(({ hasTilted }) => hasTilted) === true ? { hasTilted: true } : {}),
    strikes: report.strikes.map(({ outcome }) => outcome),
    ...(report.strikes.some(isOpen) ? { isPlanOpen: true } : {}),
  };
};

/**
 * Whether the run ends in a split brain: the sentinels disagree, and several primaries accept writes. The built-in
 * clients may not notice that.
 */
const isSplit = ({ verdicts }: RunReport): boolean =>
  ['sentinels-agree', 'one-writable-primary'].every((check) =>
    verdicts.some(({ name, verdict }) => name === check && verdict === 'violated'),
  );

const isOpen = (step: RunReport['strikes'][number]): boolean =>
  step.resolved === null || step.refused === true || statusOf(step) === 'unfinished' || statusOf(step) === 'idle';

const leftBehindIn = ({ verdicts, nodes }: RunReport): readonly string[] => [
  ...new Set([
    ...nodes.filter(({ state }) => state === 'dead').map(({ name }) => name),
    ...verdicts.flatMap(({ excusePhrase }) => (excusePhrase === undefined ? [] : incompatibleNodesIn(excusePhrase))),
  ]),
];

const incompatibleNodesIn = ({ code, values }: Phrase): readonly string[] =>
  code === 'stall.newerSnapshots'
    ? [String(values['node'])]
    : Object.values(values).flatMap((value) => (typeof value === 'object' ? incompatibleNodesIn(value) : []));

const unservedIn = (report: RunReport): Unserved | null => {
  const found = report.verdicts.find(
    ({ name, verdict }) => verdict === 'violated' && (name === SERVED_CHECK || name === SERVICE_CHECK),
  );
  if (found === undefined) return null;
  const error = usualError(report.clients ?? []);
  if (error !== null && ['service.stillFail', 'service.noneServed'].includes(found.phrase?.code ?? ''))
    return statement(said`writes were rejected with ${error}`);
  const { detail, excuse, excusePhrase } = found;
  if (excuse !== undefined && !detail.includes(excuse))
    return statement(phrase('both', { first: found.phrase ?? detail, second: excusePhrase ?? excuse }));
  return { text: detail, ...(found.phrase === undefined ? {} : { phrase: found.phrase }) };
};

const unformedIn = ({ nodes, sentinels = [], verdicts, outcome }: RunReport): Pick<CaseOutcome, 'unformed'> => {
  const redundancy = outcome?.redundancy.measured === true ? outcome.redundancy.value : null;
  const dead = [...nodes, ...sentinels].filter(({ state }) => state === 'dead').map(({ name }) => name);
  const missing = redundancy?.state === 'degraded' ? redundancy.missing : [];
  const stall = verdicts.find(
    ({ name, verdict }) => verdict === 'violated' && ['convergence', 'sentinels-agree'].includes(name),
  );
  const why = stall && (stall.excusePhrase ?? stall.phrase ?? stall.detail);
  if (dead.length > 0) return { unformed: statement(said`${listPhrase(dead)} exited`) };
  if (missing.length === 0) return why === undefined ? {} : { unformed: statement(said`${why}`) };
  const unsynced = said`${listPhrase(missing)} never got in sync`;
  return { unformed: statement(why === undefined ? unsynced : said`${unsynced}: ${why}`) };
};

/** The causes of a run's data loss and downtime. Each is absent if it did not occur or its cause is not evident. */
interface Causes {
  readonly lossCause?: Statement;
  readonly downtimeCause?: Statement;
}

const causesOf = ({ explanation }: RunReport): Causes => {
  const { loss, downtime } = explanation?.accounts ?? {};
  return { ...(loss?.cause && { lossCause: loss.cause }), ...(downtime?.cause && { downtimeCause: downtime.cause }) };
};
