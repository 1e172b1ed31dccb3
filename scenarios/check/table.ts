/**
 * The results table of `check`: one row for each fault case, aggregated over its seeds.
 *
 * Invariant: a row is as bad as its worst run, and names the seed that shows it.
 */
import {
  type Downtime,
  type Measurement,
  type RunOmission,
  type Statement,
  measured,
} from '../../sim/model/results/outcome.ts';
import {
  type Severity,
  compareSeverity,
  downtimeSeverity,
  lossSeverity,
  redundancySeverity,
  worstDowntimeOf,
  worstOf,
} from '../../sim/analysis/outcome/severity.ts';
import { type Phrase, type Wording, phrase, renderMessage } from '../../sim/base/text/phrase.ts';
import type { Availability, CaseOutcome, RowOutcome } from './caseRun.ts';
import type { CheckOutcome } from './summary/checkOutcome.ts';
import type { Headroom } from './headroom.ts';
import type { ComponentKind } from './components.ts';
import type { FailureFault, FaultCase } from './failures.ts';
import { type Variant, variedName } from './variants.ts';
import { type RaceSample, type VariedOutcome, countsForDowntime, isEmptying, lossRunsOf } from './races.ts';
import { PER_CENT } from '../../engine/core/units.ts';
import type { Twin } from './interchangeable.ts';
import { type AppHarms, worstHarms } from '../../sim/analysis/outcome/appMetrics.ts';
import { unmodelledOf } from '../../sim/analysis/outcome/unmodelled.ts';
import { runOmissionsOf } from '../../sim/analysis/outcome/scope.ts';
import type { CannotStart } from '../../sim/inputs/importers/cannotStart.ts';

export type CheckVerdict = 'serves on' | 'recovers' | 'needs a hand' | 'loses data';

export interface SeedDistribution {
  readonly median: number;
  readonly p99: number;
  readonly max: number;
}

/** One of the faults that a row injects. */
export interface RowFailure {
  readonly component: string;
  readonly kind: ComponentKind;
  readonly fault: FailureFault;
  /** For links, the names of the two machines or zones. */
  readonly ends?: readonly [string, string];
}

/** The result of one fault, over all its seeds. */
export interface CheckRow {
  /** The component name, or the two names of a pair joined by ` + `. */
  readonly component: string;
  readonly kinds: readonly ComponentKind[];
  readonly fault: string;
  /** The fault, or each fault of a pair. */
  readonly failures: readonly RowFailure[];
  /** Set if the component is a Docker host that containers are assumed to share. */
  readonly isSharedHost?: true;
  /** The worst value of each quantity across all runs. */
  readonly outcome: RowOutcome;
  /**
   * The most severe verdict of any run. Data loss ranks worst, then an outage that does not end, then a temporary
   * outage.
   */
  readonly verdict: CheckVerdict;
  /** Availability in the worst run, regardless of data loss. */
  readonly availability: Availability;
  /** Number of runs. `recovered` counts those that stayed available or recovered while the fault was active. */
  readonly runs: number;
  readonly recovered: number;
  /** Fraction of acknowledged writes that were lost, from 0 to 1. */
  readonly lostShare: SeedDistribution;
  /**
   * The highest number of acknowledged writes, in any run, that could not be read back because no server was available.
   */
  readonly unknownMax: number;
  /**
   * Write downtime while the fault is active, in simulated ms. `readOutageMs` is the same for reads. See
   * `outcome.downtime` for whether the downtime ended.
   */
  readonly outageMs: SeedDistribution;
  readonly readOutageMs: SeedDistribution;
  /** Results for the applications. Absent if no application ran. */
  readonly app?: AppSpread;
  /** The seed of the worst run. */
  readonly seed: number;
  /**
   * Set if the result depended on timing, so the fault was rerun under other assumptions, such as other server start
   * times. `runs` counts these extra runs. `variant` is the assumption of the worst run, and `downtimeVariant` that of
   * the worst downtime.
   */
  readonly race?: { readonly runs: number; readonly variant?: Variant; readonly downtimeVariant?: Variant };
  /** Set if a run violated the simulator's own invariants. That run contributes to no verdict. */
  readonly isUnsound?: true;
  /** The name that `--show` accepts for this fault. */
  readonly cell: string;
  /**
   * Set if this fault was not run, because it is interchangeable with the named one. The row shows the runs of that
   * fault, with the names of the nodes exchanged.
   */
  readonly sameAs?: string;
  /** Set if the first seed's result changes when the assumed disk, network and CPU speeds are halved or doubled. */
  readonly isMarginal?: true;
  /** Unmodelled server behaviour that the runs depend on; see `Scope`. Absent if there is none. */
  readonly unmodelled?: readonly string[];
  /** The server versions, if real binaries ran. */
  readonly realVersions?: readonly string[];
  /** The unmodelled actions of start scripts during the runs. Absent if there were none. */
  readonly omissions?: readonly RunOmission[];
  /** Problems with the check itself. */
  readonly problems: readonly string[];
  /** `problems` in localisable form. Absent if there are none. */
  readonly problemPhrases?: readonly Wording[];
}

/**
 * Returns the largest fraction of writes that clients or applications lost. If the whole dataset was lost, it returns
 * 1, even though writes made after that loss survived.
 */
export const lostOf = ({ lostShare, app, outcome: { data } }: CheckRow): number =>
  data.measured && data.value.extent === 'dataset' ? 1 : Math.max(lostShare.max, app?.lostShare.max ?? 0);

/** Whether, in every run, writes continued or recovered while the fault lasted. */
export const isSurvived = ({ recovered, runs }: CheckRow): boolean => recovered === runs;

export interface AppSpread {
  /** Downtime of the most affected instance in the worst run. */
  readonly downtime: Measurement<Downtime>;
  /** Downtime of the most affected instance, in simulated ms. */
  readonly outageMs: SeedDistribution;
  /** Fraction of acknowledged writes that were lost, across all instances, from 0 to 1. */
  readonly lostShare: SeedDistribution;
  /**
   * Number of commands known to have been executed twice because the client library retried them. `harms` shows whether
   * that could be measured.
   */
  readonly executedTwice: SeedDistribution;
  /**
   * The worst count of each application problem, such as lost jobs, in any run.
   */
  readonly harms?: AppHarms;
}

const AVAILABILITIES: readonly Availability[] = ['serves on', 'recovers', 'when repaired', 'not even repaired'];

/** Counts the runs behind the rows. Runs shared by interchangeable faults count once. */
export const runsIn = (rows: readonly CheckRow[]): number =>
  [...new Map(rows.map((row) => [row.sameAs ?? row.cell, row.runs + (row.race?.runs ?? 0)])).values()].reduce(
    (sum, runs) => sum + runs,
    0,
  );

/** Returns the name to pass to `--show` to repeat the worst run of a row. */
export const shownNameOf = ({ cell, sameAs = cell, race }: CheckRow): string => variedName(sameAs, race?.variant);

export const rowOf = (
  { name, failures }: FaultCase,
  seeds: readonly CaseOutcome[],
  race?: RaceSample['race'],
): CheckRow => {
  const losses = lossRunsOf({ outcomes: seeds, race });
  const outcomes = losses.filter(countsForDowntime);
  const [worst] = [...losses].sort(byHarm);
  if (worst === undefined) throw new RangeError('a row needs at least one run');
  const availability =
    AVAILABILITIES[Math.max(...outcomes.map((outcome) => AVAILABILITIES.indexOf(outcome.availability)))] ?? 'serves on';
  const verdict = losses.some(({ lost, apps = [] }) => lost > 0 || apps.some(({ writes }) => writes.lost > 0))
    ? 'loses data'
    : availability === 'when repaired' || availability === 'not even repaired'
      ? 'needs a hand'
      : availability;
  const problems = new Map(
    losses
      .flatMap(({ seed, problems }) => problems.map((failure) => phrase('failure.ofSeed', { seed, failure })))
      .map((said) => [renderMessage(said), said]),
  );
  return {
    component: failures.map(({ component }) => component.name).join(' + '),
    kinds: failures.map(({ component }) => component.kind),
    fault: failures.map(({ fault }) => fault).join(' + '),
    failures: failures.map(({ component: { name: component, kind, ends }, fault }) => ({
      component,
      kind,
      fault,
      ...(ends && { ends }),
    })),
    ...(failures.some(({ component }) => component.isSharedHost) ? { isSharedHost: true } : {}),
    outcome: worstOutcome(outcomes, worst),
    verdict,
    availability,
    runs: outcomes.length,
    recovered: outcomes.filter(isRecovered).length,
    lostShare: spreadOf(losses.map(lostShareOf)),
    unknownMax: Math.max(...losses.map(({ unknown }) => unknown)),
    outageMs: spreadOf(outcomes.map(({ writeOutageMs }) => writeOutageMs)),
    readOutageMs: spreadOf(outcomes.map(({ readOutageMs }) => readOutageMs)),
    ...appSpreadOf(outcomes),
    seed: worst.seed,
    ...(race === undefined ? {} : { race: raceOf(race.runs + seeds.length - outcomes.length, outcomes, worst) }),
    ...(losses.some(({ isUnsound }) => isUnsound) ? { isUnsound: true } : {}),
    cell: name,
    ...unmodelledOf(outcomes),
    ...(worst.realVersions === undefined ? {} : { realVersions: worst.realVersions }),
    ...runOmissionsOf(losses),
    problems: [...problems.keys()],
    ...(problems.size === 0 ? {} : { problemPhrases: [...problems.values()] }),
  };
};

const raceOf = (
  runs: number,
  outcomes: readonly VariedOutcome[],
  { variant }: VariedOutcome,
): NonNullable<CheckRow['race']> => {
  const downtimeVariant = worstOf(outcomes, ({ outcome }) => downtimeSeverity(outcome.downtime))?.variant;
  return {
    runs,
    ...(variant === undefined ? {} : { variant }),
    ...(downtimeVariant === undefined ? {} : { downtimeVariant }),
  };
};

/** Builds the row of a fault from the runs of an interchangeable fault, with the node names mapped. */
export const twinRow = (faultCase: FaultCase, twin: Twin, { outcomes, race }: RaceSample): CheckRow => {
  const row = rowOf(faultCase, outcomes, race);
  // Drop the cause texts, since they name the nodes of the fault that was actually run.
  const { lossCause: _loss, downtimeCause: _downtime, ...outcome } = row.outcome;
  const { data, redundancy, restarted, size } = outcome;
  const renamed = (name: string): string => twin.names.get(name) ?? name;
  return {
    ...row,
    sameAs: twin.cell.name,
    outcome: {
      ...outcome,
      data:
        data.measured && data.value.node !== null ? measured({ ...data.value, node: renamed(data.value.node) }) : data,
      redundancy:
        redundancy.measured && redundancy.value.state === 'degraded'
          ? measured({ ...redundancy.value, missing: redundancy.value.missing.map(renamed).sort() })
          : redundancy,
      restarted: restarted.map(renamed),
      ...(size === undefined
        ? {}
        : {
            size: {
              ...size,
              interruptions: size.interruptions.map((interruption) => ({
                ...interruption,
                node: renamed(interruption.node),
              })),
              loops: size.loops.map((loop) => ({ ...loop, node: renamed(loop.node) })),
              unfinished: size.unfinished.map(renamed),
            },
          }),
    },
  };
};

/**
 * Combines the worst loss, downtime and redundancy of a fault's runs. `shown` is the run with the worst loss. If runs
 * are equally bad in downtime or redundancy, the values of `shown` are used.
 */
const worstOutcome = (runs: readonly CaseOutcome[], shown: CaseOutcome): RowOutcome => {
  const outcomes = [...runs.filter((run) => run === shown), ...runs].map(({ outcome }) => outcome);
  const worst = (severityOf: (outcome: RowOutcome) => Severity): RowOutcome =>
    worstOf(outcomes, severityOf) ?? shown.outcome;
  const { discardedMs, application, downtimeCause } = worst((outcome) => downtimeSeverity(outcome.downtime));
  // Nothing is worse than losing a whole shard or dataset, so always report that. Otherwise, a run whose loss could not
  // be measured may have been the worst, so report the loss as unmeasured if there is such a run.
  const { data, lossCause } =
    (isEmptying(shown) ? undefined : outcomes.find((outcome) => !outcome.data.measured)) ?? shown.outcome;
  const { size } = worst(({ size: own }) => [
    own?.loops.length ?? 0,
    (own?.interruptions.length ?? 0) + (own?.unfinished.length ?? 0),
  ]);
  return {
    ...(size === undefined ? {} : { size }),
    data,
    ...(lossCause === undefined ? {} : { lossCause }),
    downtime: worstDowntimeOf(outcomes.map((outcome) => outcome.downtime)) ?? shown.outcome.downtime,
    ...(discardedMs === undefined ? {} : { discardedMs }),
    ...(downtimeCause === undefined ? {} : { downtimeCause }),
    application,
    stranded: [...new Set(outcomes.flatMap(({ stranded }) => stranded))],
    redundancy: worst(({ redundancy }) => redundancySeverity(redundancy)).redundancy,
    restarted: [...new Set(outcomes.flatMap(({ restarted }) => restarted))],
  };
};

const appSpreadOf = (outcomes: readonly CaseOutcome[]): Pick<CheckRow, 'app'> => {
  const runs = outcomes.flatMap(({ apps }) => (apps === undefined ? [] : [apps]));
  const downtime = worstDowntimeOf(runs.flat().map((app) => app.downtime));
  return downtime === undefined
    ? {}
    : {
        app: {
          downtime,
          outageMs: spreadOf(outcomes.map(appOutageOf)),
          lostShare: spreadOf(
            runs.map((apps) =>
              lostShareOf({
                acknowledged: apps.reduce((sum, { writes }) => sum + writes.acknowledged, 0),
                lost: apps.reduce((sum, { writes }) => sum + writes.lost, 0),
              }),
            ),
          ),
          executedTwice: spreadOf(runs.map((apps) => apps.reduce((sum, { executedTwice }) => sum + executedTwice, 0))),
          harms: worstHarms(outcomes.map(({ harms = {} }) => harms)),
        },
      };
};

const isRecovered = ({ outcome: { downtime } }: CaseOutcome): boolean =>
  downtime.measured && 'totalMs' in downtime.value;

const lostShareOf = ({ acknowledged, lost }: Pick<CaseOutcome, 'acknowledged' | 'lost'>): number =>
  acknowledged === 0 ? 0 : lost / acknowledged;

/** A comparator that sorts runs by worst data loss, then by worst downtime, then by seed. */
const byHarm = (left: CaseOutcome, right: CaseOutcome): number =>
  compareSeverity(lossSeverity(right.outcome.data), lossSeverity(left.outcome.data)) ||
  compareSeverity(downtimeSeverity(right.outcome.downtime), downtimeSeverity(left.outcome.downtime)) ||
  left.seed - right.seed;

const appOutageOf = ({ apps = [] }: CaseOutcome): number => Math.max(0, ...apps.map(({ outageMs }) => outageMs));

/** Returns the median, 99th percentile and maximum, using the nearest-rank method. */
const spreadOf = (values: readonly number[]): SeedDistribution => {
  const sorted = [...values].sort((left, right) => left - right);
  const at = (percent: number): number => sorted[Math.max(0, Math.ceil((sorted.length * percent) / PER_CENT) - 1)] ?? 0;
  return { median: at(50), p99: at(99), max: at(100) };
};

/** The results of all faults of a check. */
export interface CheckReport {
  /** The name of the deployment. */
  readonly topology: string;
  /** The overall outcome of all rows and findings. */
  readonly outcome: CheckOutcome;
  /** What the importer assumed or ignored. */
  readonly warnings: readonly string[];
  /** Assumptions, such as the modelled version and the placement of processes. */
  readonly notes: readonly string[];
  /** How long each fault lasts, in simulated ms. Recovery counts as automatic only if it happens within this time. */
  readonly withinMs: number;
  /** Seeds per fault. With `asNeeded` these are upper limits, and `runs` has the number for each row. */
  readonly seeds: { readonly singles: number; readonly pairs: number; readonly asNeeded?: true };
  readonly faults: readonly CheckRow[];
  /**
   * The losses and downtimes that are small or follow from the design, with the faults that cause them. All others are
   * explained by findings. Absent if the check did not search for findings.
   */
  readonly inherent?: readonly (Statement & { readonly faults: readonly string[] })[];
  /** The number of files that were passed, if there are several. `topology` names only one. */
  readonly files?: number;
  /** Set if the data was declared to be a cache, which can be rebuilt. */
  readonly isCache?: true;
  /** Names of the faults that were skipped because the time budget ran out. */
  readonly leftOut?: readonly string[];
  /**
   * Why the deployment does not form, or serves no clients, even without faults. If set, no faults were injected and
   * there are no rows.
   */
  readonly unserved?: string;
  /** Set, along with `unserved`, if a server, an image or a start script would exit at start-up. */
  readonly cannotStart?: CannotStart;
  /** The sizes and write rates that the deployment can sustain. Present only if it was asked for. */
  readonly headroom?: Measurement<Headroom>;
  /** Localisable forms of the report's messages, keyed by their English text. */
  readonly phrases?: Readonly<Record<string, Phrase>>;
}
