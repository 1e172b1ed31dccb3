/** One run of a cell, and what of it the table needs. */
import { assert } from '../../engine/core/errors.ts';
import { lastErrorOf } from '../../sim/app/appRun.ts';
import { SERVED_CHECK, SERVICE_CHECK } from '../../sim/run/judge.ts';
import { type RunReport, type WorkloadFactory, runScenario } from '../../sim/index.ts';
import type { Operation } from '../../sim/client/history.ts';
import type { ProbeRecord } from '../../sim/client/probe.ts';
import { worstDowntime, worstGroup } from '../../sim/outcome/availability.ts';
import type { ClientGroup, Downtime, Measurement, RunOutcome } from '../../sim/outcome/outcome.ts';
import { LATE_MS, lengthWithin } from '../../sim/outcome/spans.ts';
import type { Phrase, Wording } from '../../sim/text/phrase.ts';
import type { ResolvedScenario } from '../../sim/scenario.ts';
import { STRIKE_MS } from './cellScenario.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/**
 * The downtime as a value of JSON reports: none that an availability probe would notice; ended while the fault lasted;
 * ended only after that; never ended.
 */
export type Availability = 'serves on' | 'recovers' | 'when repaired' | 'not even repaired';

/** The part of a run's outcome that rows show. */
export interface RowOutcome extends Pick<RunOutcome, 'data' | 'redundancy' | 'restarted'> {
  readonly downtime: Measurement<Downtime>;
  /** The group of clients with that downtime, if it is an application. */
  readonly application: string | null;
  /** Clients that the fault cut off, and that did not recover while it lasted. */
  readonly stranded: readonly string[];
}

export interface CellOutcome {
  readonly seed: number;
  readonly outcome: RowOutcome;
  /** Of the built-in clients, or of an application if its downtime is known to be worse. */
  readonly availability: Availability;
  readonly acknowledged: number;
  readonly lost: number;
  /**
   * Of those acknowledged before the failure, and how many of them were lost: all, or nearly, where somebody came back
   * empty.
   */
  readonly before: { readonly acknowledged: number; readonly lost: number };
  /** Acknowledged writes whose fate nobody knows, since nobody serves. */
  readonly unknown: number;
  /** Of the built-in clients, from the injection to the end of the fault. Virtual ms. */
  readonly writeOutageMs: number;
  readonly readOutageMs: number;
  /** Failovers that came so far as to tell clients of another primary. */
  readonly switches: number;
  /** What each entry of the plan came to, in its order. */
  readonly strikes: readonly string[];
  /**
   * Safety that was violated, and entries that struck nobody: errors of ours, or of the engine; or that no client had
   * been served.
   */
  readonly problems: readonly Wording[];
  /** What became of the applications, by their names; missing: none took part. */
  readonly apps?: readonly CellApp[];
  /** Why no client was served, or nobody serves at the end; null: they were, and somebody does. */
  readonly unserved: Unserved | null;
  /** Who takes writes at the end. */
  readonly primaries: readonly string[];
  /** Data nodes that are dead at the end, or cannot read the snapshots of their primary. */
  readonly leftBehind: readonly string[];
}

export interface Unserved {
  readonly text: string;
  /** The same for other languages. */
  readonly phrase?: Phrase;
}

/** One instance of an application in one run. */
export interface CellApp {
  readonly name: string;
  readonly outageMs: number;
  readonly downtime: Measurement<Downtime>;
  /** At least one of its commands succeeded. */
  readonly hasWorked: boolean;
  readonly writes: { readonly acknowledged: number; readonly lost: number };
  readonly executedTwice: number;
  /** The last error that it printed, or else its last line; '' without any. */
  readonly said: string;
}

const NO_WRITES: CellApp['writes'] = { acknowledged: 0, lost: 0 };

/**
 * `workloads`: applications that take part. What was lost of theirs is told beside the rest, so that the deployment's
 * figures stay its own.
 */
export const runCheckCell = (
  scenario: ResolvedScenario,
  seed: number,
  workloads: readonly WorkloadFactory[] = [],
): CellOutcome => {
  let probes: readonly ProbeRecord[] = [];
  let early: readonly Operation[] = [];
  const report = runScenario(scenario, seed, {
    workloads,
    onEnd: (end) => {
      probes = end.probes;
      early = end.history.operations.filter(
        ({ outcome, completedAt }) =>
          outcome === 'ok' && completedAt !== null && completedAt < STRIKE_MS * MICROS_PER_MS,
      );
    },
  });
  const { apps = [], ledger } = report;
  const isOther = ({ client }: { readonly client: string }): boolean => apps.every(({ name }) => name !== client);
  const lostBefore = ledger.lostWrites.filter((write) => write.acknowledgedMs < STRIKE_MS && isOther(write)).length;
  const outcome = outcomeOf(scenario, report, probes, { acknowledged: early.filter(isOther).length, lost: lostBefore });
  if (apps.length === 0) return outcome;
  const sum = (of: (writes: typeof NO_WRITES) => number): number =>
    apps.reduce((total, { writes = NO_WRITES }) => total + of(writes), 0);
  return {
    ...outcome,
    acknowledged: ledger.acknowledged - sum(({ acknowledged }) => acknowledged),
    lost: ledger.lost - sum(({ lost }) => lost),
    apps: apps.map(({ name, outageMs, answered, errors, writes = NO_WRITES, executedTwice = 0, output }) => ({
      name,
      outageMs,
      downtime: worstDowntime(
        groupsOf(report)
          .filter((group) => group.name === name)
          .map((group) => ({ ...group, isCutOff: false })),
      ),
      hasWorked: answered > Object.values(errors).reduce((all, count) => all + count, 0),
      writes,
      executedTwice,
      said: lastErrorOf(output) ?? '',
    })),
  };
};

const groupsOf = ({ outcome }: RunReport): readonly ClientGroup[] => outcome?.availability.groups ?? [];

const AVAILABILITY: Readonly<Record<Downtime['recovery'], Availability>> = {
  uninterrupted: 'serves on',
  recovered: 'recovers',
  afterRepair: 'when repaired',
  never: 'not even repaired',
};

const outcomeOf = (
  { durationMs }: ResolvedScenario,
  report: RunReport,
  probes: readonly ProbeRecord[],
  before: CellOutcome['before'],
): CellOutcome => {
  const { outcome, ledger, seed, failures, failurePhrases = failures, verdicts, failovers = [] } = report;
  assert(outcome !== undefined, 'a simulated run has an outcome');
  const {
    data,
    redundancy,
    restarted,
    availability: { downtime, groups },
  } = outcome;
  const builtIn = groups.filter(({ kind }) => kind !== 'application');
  const known = downtime.measured ? downtime : worstDowntime(builtIn);
  const worst = worstGroup(groups);
  const counted = builtIn.filter(({ isCutOff }) => !isCutOff).flatMap(({ members }) => members);
  const watching = probes.filter(({ spec }) => counted.includes(spec.name));
  // A client that retries for a second does not notice a shorter interruption.
  const isBrief =
    known.measured &&
    'totalMs' in known.value &&
    known.value.totalMs < LATE_MS &&
    watching.every(({ write }) => write.within(STRIKE_MS * MICROS_PER_MS, durationMs * MICROS_PER_MS) === 0);
  const readOutages = watching.map(({ read }) => read.within(STRIKE_MS * MICROS_PER_MS, durationMs * MICROS_PER_MS));
  const stranded = groups
    .filter((group) => group.isCutOff && group.downtime.measured && !('totalMs' in group.downtime.value))
    .map(({ name }) => name);
  return {
    seed,
    outcome: {
      data,
      downtime,
      application: worst?.kind === 'application' ? worst.name : null,
      stranded,
      redundancy,
      restarted,
    },
    availability: isBrief ? 'serves on' : known.measured ? AVAILABILITY[known.value.recovery] : 'not even repaired',
    acknowledged: ledger.acknowledged,
    lost: ledger.lost,
    before,
    unknown: ledger.unknown,
    writeOutageMs: lengthWithin(worstGroup(builtIn)?.outages ?? [], STRIKE_MS, durationMs),
    readOutageMs: Math.ceil(Math.max(0, ...readOutages) / MICROS_PER_MS),
    problems: failurePhrases,
    unserved: unservedIn(verdicts),
    primaries: report.nodes
      .filter(({ state, role }) => state === 'running' && role === 'primary')
      .map(({ name }) => name),
    leftBehind: leftBehindIn(report),
    switches: failovers.filter(({ switchedMs }) => switchedMs !== null).length,
    strikes: report.strikes.map(({ outcome }) => outcome),
  };
};

const leftBehindIn = ({ verdicts, nodes }: RunReport): readonly string[] => [
  ...new Set([
    ...nodes.filter(({ state }) => state === 'dead').map(({ name }) => name),
    ...verdicts.flatMap(({ excusePhrase }) => (excusePhrase === undefined ? [] : strangersIn(excusePhrase))),
  ]),
];

const strangersIn = ({ code, values }: Phrase): readonly string[] =>
  code === 'stall.newerSnapshots'
    ? [String(values['node'])]
    : Object.values(values).flatMap((value) => (typeof value === 'object' ? strangersIn(value) : []));

const unservedIn = (verdicts: RunReport['verdicts']): Unserved | null => {
  const found = verdicts.find(
    ({ name, verdict }) => verdict === 'violated' && (name === SERVED_CHECK || name === SERVICE_CHECK),
  );
  return found === undefined
    ? null
    : { text: found.detail, ...(found.phrase === undefined ? {} : { phrase: found.phrase }) };
};
