/**
 * Runs the selected faults of one topology, and builds a report from the completed runs.
 *
 * Unless the number of seeds is specified, only one of each group of interchangeable faults is run, with only as many
 * seeds as it needs.
 */
import { ConfigError, ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { unknownName } from '../../sim/base/text/nearest.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import type { CaseApp, CaseOutcome, Unserved } from './caseRun.ts';
import { baselineScenario, caseScenario, nodeTimeoutMsOf, recoveryWindowMs } from './caseScenario.ts';
import { checkOutcomeOf } from './summary/checkOutcome.ts';
import { COMPONENT_KINDS } from './components.ts';
import {
  type FaultCase,
  type PlacedApp,
  operatorFailures,
  pairedFailures,
  singleFailures,
  type FailureFault,
} from './failures.ts';
import type { FindingsResult } from './findings/findFindings.ts';
import { type Twin, twinsOf } from './interchangeable.ts';
import { findMarginal } from './marginal.ts';
import { type Requirements, appliesTo } from './requirements.ts';
import { type RaceSample, type VariedOutcome, lossRunsOf, sampleRaces } from './races.ts';
import { type CheckPhase, type Runs, isComplete } from './runs.ts';
import { seedsNeeded } from './seedsNeeded.ts';
import { type CheckReport, type CheckRow, rowOf, twinRow } from './table.ts';

export interface CheckProgress {
  readonly phase: CheckPhase;
  readonly topology: Topology;
  /** The selected faults. */
  readonly cells: readonly FaultCase[];
  /** Number of fault runs completed, out of `planned`. `planned` grows when a fault turns out to need more seeds. */
  readonly runs: number;
  readonly planned: number;
  /** The row that this run completed, if any. */
  readonly row?: CheckRow;
  /** Builds a report from the results so far. */
  readonly report: () => CheckReport;
}

/** The number of seeds for each fault case: exactly `max` if `isExact`, or else as many as needed up to `max`. */
export interface Seeds {
  readonly max: number;
  readonly isExact: boolean;
}

export interface TablePlan {
  readonly runs: Runs;
  readonly singles: Seeds;
  readonly pairs: Seeds;
  readonly requirements: Requirements | null;
  readonly withinMs?: number | undefined;
  readonly only?: string | undefined;
  /** If set, only the faults with these names are run. */
  readonly names?: readonly string[];
  /** Omits the runs at other machine speeds, for a table whose rows are only compared and never shown. */
  readonly skipsMarginal?: boolean;
  readonly isCache?: boolean;
  readonly apps?: readonly PlacedApp[] | undefined;
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
}

/** A fault case with its table row and the runs behind that row. */
export interface MeasuredFault {
  readonly faultCase: FaultCase;
  readonly row: CheckRow;
  readonly runs: readonly VariedOutcome[];
}

const measuredOf = (faultCase: FaultCase, sample: RaceSample): MeasuredFault => ({
  faultCase,
  row: rowOf(faultCase, sample.outcomes, sample.race),
  runs: lossRunsOf(sample),
});

/**
 * Equivalent faults, such as the same fault on another replica, normally copy the result of the one that was run. If
 * that fault's worst verdict occurs in at most this fraction of its seeds, the result is too uncertain to copy, and
 * each of them is run.
 */
const RARE = 1 / 3;

/**
 * Ranks a fault case by rarity, lowest for the most likely: updates, then faults of processes, then of machines. The
 * rank of a pair is the sum of its two faults' ranks.
 */
const rarityRank = ({ failures }: FaultCase): number =>
  failures.reduce((sum, { component: { kind } }) => sum + COMPONENT_KINDS.indexOf(kind), 0);

/** The faults of a primary that most often lose data. */
const DATA_LOSING_FAULTS: readonly FailureFault[] = ['lag then crash', 'partition with clients', 'replace', 'restart'];

/**
 * Returns a fault's place in the order of runs, so that the important faults are done if time runs out. Faults of a
 * primary that often lose data come first (0), then its other faults (1), then all the rest (2).
 */
const runPriority = ({ failures }: FaultCase, primaries: readonly string[]): number => {
  const [only, other] = failures;
  if (other !== undefined || only?.component.processes.some((name) => primaries.includes(name)) !== true) return 2;
  return DATA_LOSING_FAULTS.includes(only.fault) && only.component.kind !== 'zone' ? 0 : 1;
};

/**
 * Returns how much a cluster's failover time varies between seeds from the timing of pings alone: half a node timeout.
 * Returns 0 outside a cluster. Also returns 0 for pods, since their variation may instead come from a race between the
 * failover and the kubelet.
 */
const pingPhaseMs = (topology: Topology): number =>
  topology.cluster === undefined || topology.machines.some(({ pod }) => pod) ? 0 : nodeTimeoutMsOf(topology) / 2;

const allFaults = (topology: Topology, { pairs }: TablePlan): readonly FaultCase[] => [
  ...singleFailures(topology),
  ...operatorFailures(topology),
  ...(pairs.max === 0 ? [] : pairedFailures(topology)),
];

const isSelected = ({ name }: FaultCase, { only = '', names }: TablePlan): boolean =>
  name.includes(only) && names?.includes(name) !== false;

export const selectedFaults = (topology: Topology, plan: TablePlan): readonly FaultCase[] =>
  allFaults(topology, plan).filter((faultCase) => isSelected(faultCase, plan));

export class FaultTable {
  readonly cells: readonly FaultCase[];
  /** Why the deployment does not form or serves no client even without a fault, or null if it works. */
  unserved: Unserved | null = null;
  readonly topology: Topology;
  private readonly plan: TablePlan;
  private readonly all: number;
  private readonly withinMs: number;
  private readonly twins: Map<FaultCase, Twin>;
  private readonly samples: Map<FaultCase, RaceSample> = new Map();
  private primaries: readonly string[] = [];
  private marginal: readonly FaultCase[] = [];

  constructor(topology: Topology, plan: TablePlan) {
    const all = allFaults(topology, plan);
    this.topology = topology;
    this.plan = plan;
    this.all = all.length;
    this.withinMs = plan.withinMs ?? recoveryWindowMs(topology);
    this.cells = all.filter((faultCase) => isSelected(faultCase, plan));
    if (this.cells.length === 0) {
      const names = all.map(({ name }) => name);
      throw new ConfigError(said`--only: ${unknownName(said`fault`, plan.only ?? '', names)}`);
    }
    // Equivalent faults on different nodes normally share their runs. They do not if applications run, because an
    // application may prefer one node.
    const comparable =
      (plan.apps ?? []).length > 0 ? [] : this.cells.filter((faultCase) => !this.seedsOf(faultCase).isExact);
    this.twins = new Map(comparable.length === 0 ? [] : twinsOf(topology, comparable));
  }

  /**
   * Runs the deployment once without faults, and then with each selected fault. Rejects with `ScenarioError` if an
   * application fails even without a fault.
   */
  async run(): Promise<CheckReport> {
    const { topology, plan, cells, twins } = this;
    this.notify('baseline');
    const [baselineSample] = await plan.runs.sample(
      [{ scenario: baselineScenario(topology), seeds: () => 1 }],
      'baseline',
    );
    const baseline = baselineSample?.outcomes[0];
    this.unserved = baseline?.unserved ?? baseline?.unformed ?? null;
    this.primaries = baseline?.primaries ?? [];
    if (baseline === undefined || this.unserved !== null) return this.report();
    checkApps(baseline, plan.apps ?? []);
    // Treat every proxy as serving clients, like a primary, since the seed decides which proxy a client uses.
    const serving = [...baseline.primaries, ...(topology.proxies ?? []).map(({ name }) => name)];
    await this.runFaults(
      cells.filter((faultCase) => !twins.has(faultCase)),
      (faultCase, outcomes) => this.seedsNeeded(faultCase, outcomes, serving),
    );
    const unsure = [...twins].filter(([, twin]) => this.isRare(twin.cell)).map(([faultCase]) => faultCase);
    for (const faultCase of unsure) twins.delete(faultCase);
    await this.runFaults(unsure, (faultCase) => this.seedsOf(faultCase).max);
    if (topology.size !== undefined && plan.skipsMarginal !== true) await this.findMarginal();
    return this.report();
  }

  /** Runs each fault with at least as many seeds as it has in `rows`, so that the two tables are comparable. */
  async matchSeedCounts(rows: readonly CheckRow[]): Promise<void> {
    const wanted = new Map(
      rows.flatMap(({ cell: name, runs }) =>
        this.cells
          .filter((faultCase) => faultCase.name === name)
          .map((faultCase) => [this.twins.get(faultCase)?.cell ?? faultCase, runs]),
      ),
    );
    const short = [...wanted].filter(([faultCase, runs]) => (this.samples.get(faultCase)?.planned ?? Infinity) < runs);
    await this.runFaults(
      short.map(([faultCase]) => faultCase),
      (faultCase) => wanted.get(faultCase) ?? 1,
    );
  }

  /** Returns the results of the faults that have been run. */
  measured(): readonly MeasuredFault[] {
    return [...this.samples].flatMap(([one, sample]) => (sample.outcomes.length === 0 ? [] : measuredOf(one, sample)));
  }

  /**
   * Runs named faults on any topology, without adding them to this table. If `race` is set (timing decided the result),
   * the fault is also run under other assumptions, such as other server start times.
   */
  async repeat(
    wanted: readonly { topology: Topology; cell: string; seeds: number; race?: CheckRow['race'] }[],
  ): Promise<readonly (MeasuredFault | 'absent' | 'unfinished')[]> {
    const { plan } = this;
    const lists = new Map(
      [...new Set(wanted.map((one) => one.topology))].map((topology) => [topology, allFaults(topology, plan)]),
    );
    const jobs = wanted.map(({ topology, cell, seeds, race }) => {
      const faultCase = lists.get(topology)?.find(({ name }) => name === cell);
      if (faultCase === undefined) return null;
      const scenario = caseScenario(topology, faultCase, plan.withinMs ?? recoveryWindowMs(topology), plan.apps);
      return { faultCase, scenario, seeds: () => seeds, isExact: true, isDecided: () => race === undefined };
    });
    const present = jobs.filter((job) => job !== null);
    const samples = await sampleRaces(plan.runs, present, (plan.apps ?? []).length > 0 ? 'faults' : 'findings');
    return jobs.map((job) => {
      if (job === null) return 'absent';
      const sample = samples[present.indexOf(job)] as RaceSample;
      return isComplete(sample) ? measuredOf(job.faultCase, sample) : 'unfinished';
    });
  }

  /**
   * Returns the report, taking into account the extra seeds that were run to confirm findings. A row is updated only if
   * these seeds change its verdict, its availability or its kind of data loss.
   */
  adoptExtraSeeds(): CheckReport {
    const kindOf = ({ verdict, availability, outcome: { data } }: CheckRow): string =>
      JSON.stringify([verdict, availability, data.measured && data.value.extent]);
    for (const [faultCase, sample] of this.samples) {
      const made = this.plan.runs.completedRuns(this.scenarioOf(faultCase), 'faults');
      if (sample.outcomes.length === 0 || made.length <= sample.outcomes.length) continue;
      if (kindOf(rowOf(faultCase, made, sample.race)) !== kindOf(rowOf(faultCase, sample.outcomes, sample.race)))
        this.samples.set(faultCase, { ...sample, outcomes: made });
    }
    return this.report();
  }

  notify(phase: CheckPhase, row?: CheckRow): void {
    const { topology, cells, plan } = this;
    const samples = [...this.samples.values()];
    plan.onProgress?.({
      phase,
      topology,
      cells,
      runs: samples.reduce((sum, { outcomes }) => sum + outcomes.length, 0),
      planned: samples.reduce((sum, { planned }) => sum + planned, 0),
      ...(row === undefined ? {} : { row }),
      report: () => this.report(),
    });
  }

  report(
    { findings = [], unfinished = [], untested = [], inherent }: Partial<FindingsResult> = {},
    headroom?: CheckReport['headroom'],
  ): CheckReport {
    const { topology, plan, cells, withinMs, unserved } = this;
    const all = cells.map((faultCase) => {
      const twin = this.twins.get(faultCase);
      const sample: RaceSample = this.samples.get(twin?.cell ?? faultCase) ?? { outcomes: [], planned: 1 };
      return { cell: faultCase, twin, sample };
    });
    const begun = all.filter(({ sample }) => sample.outcomes.length > 0);
    const rows = begun.map(({ cell, twin, sample }) => ({
      ...(twin === undefined ? rowOf(cell, sample.outcomes, sample.race) : twinRow(cell, twin, sample)),
      ...(this.marginal.includes(twin?.cell ?? cell) ? { isMarginal: true as const } : {}),
    }));
    const notRun = all.filter(({ sample }) => sample.outcomes.length === 0).map(({ cell }) => cell.name);
    const coverage = {
      only: plan.only ?? null,
      all: this.all,
      selected: cells.length,
      notRun,
      partlyRun: begun.filter(({ sample }) => !isComplete(sample)).map(({ cell }) => cell.name),
      unfinishedFindings: unfinished,
      ...(untested.length > 0 && { untestedFindings: untested }),
    };
    return {
      topology: topology.name,
      outcome: checkOutcomeOf({
        topology,
        rows,
        findings,
        coverage,
        withinMs,
        headroom,
        unserved: unserved?.phrase ?? unserved?.text ?? null,
      }),
      warnings: topology.warnings,
      notes: topology.notes ?? [],
      phrases: { ...topology.phrases, ...(unserved?.phrase === undefined ? {} : { [unserved.text]: unserved.phrase }) },
      withinMs,
      seeds: { singles: plan.singles.max, pairs: plan.pairs.max, ...(plan.singles.isExact ? {} : { asNeeded: true }) },
      faults: rows,
      ...(inherent && { inherent }),
      ...(plan.isCache === true ? { isCache: true } : {}),
      ...(headroom === undefined ? {} : { headroom }),
      ...(unserved !== null ? { unserved: unserved.text } : notRun.length === 0 ? {} : { leftOut: notRun }),
    };
  }

  private async runFaults(
    faultCases: readonly FaultCase[],
    seeds: (faultCase: FaultCase, outcomes: readonly CaseOutcome[]) => number,
  ): Promise<void> {
    const { plan, samples } = this;
    const ordered = [...faultCases].sort(
      (left, right) =>
        runPriority(left, this.primaries) - runPriority(right, this.primaries) || rarityRank(left) - rarityRank(right),
    );
    for (const faultCase of ordered) samples.set(faultCase, { outcomes: [], planned: seeds(faultCase, []) });
    const done = await sampleRaces(
      plan.runs,
      ordered.map((faultCase) => ({
        scenario: this.scenarioOf(faultCase),
        seeds: (outcomes) => seeds(faultCase, outcomes),
        isExact: this.seedsOf(faultCase).isExact,
      })),
      'faults',
      (index, sample) => {
        const faultCase = ordered[index] as FaultCase;
        samples.set(faultCase, sample);
        this.notify('faults', isComplete(sample) ? rowOf(faultCase, sample.outcomes, sample.race) : undefined);
      },
    );
    for (const [index, sample] of done.entries()) samples.set(ordered[index] as FaultCase, sample);
  }

  private async findMarginal(): Promise<void> {
    const done = [...this.samples].flatMap(([faultCase, { outcomes }]) =>
      outcomes.slice(0, 1).map((first) => ({ cell: faultCase, first, scenario: this.scenarioOf(faultCase) })),
    );
    this.marginal = (await findMarginal(done, this.plan.runs)).map(({ cell }) => cell);
  }

  private scenarioOf(faultCase: FaultCase): ResolvedScenario {
    return caseScenario(this.topology, faultCase, this.withinMs, this.plan.apps);
  }

  private seedsNeeded(faultCase: FaultCase, outcomes: readonly CaseOutcome[], primaries: readonly string[]): number {
    const { requirements } = this.plan;
    const { max, isExact } = this.seedsOf(faultCase);
    if (isExact) return max;
    return seedsNeeded(outcomes, {
      max,
      phaseMs: pingPhaseMs(this.topology),
      disturbs: faultCase.failures.some(({ component }) =>
        component.processes.some((name) => primaries.includes(name)),
      ),
      requirements: requirements !== null && appliesTo(requirements, faultCase) ? requirements : null,
    });
  }

  private isRare(faultCase: FaultCase): boolean {
    const { outcomes = [] } = this.samples.get(faultCase) ?? {};
    if (outcomes.length === 0) return false;
    const { verdict, availability } = rowOf(faultCase, outcomes);
    const alike = outcomes
      .map((outcome) => rowOf(faultCase, [outcome]))
      .filter((row) => row.verdict === verdict && row.availability === availability);
    return alike.length <= RARE * outcomes.length;
  }

  private seedsOf({ failures }: FaultCase): Seeds {
    // Faults paired with an operator outage run even if pairs are disabled, and then get the seeds of a single fault.
    return failures.length === 1 || this.plan.pairs.max === 0 ? this.plan.singles : this.plan.pairs;
  }
}

const checkApps = ({ apps = [] }: CaseOutcome, placed: readonly PlacedApp[]): void => {
  // An application fails only if none of its instances worked, since one instance may hold a lock and do everything.
  const fileOf = (app: CaseApp): string => placed.find(({ name }) => name === app.name)?.file ?? app.name;
  const idle = apps.find((app) => apps.every((other) => fileOf(other) !== fileOf(app) || !other.hasWorked));
  if (idle === undefined) return;
  const silent = said`${fileOf(idle)}: no command from ${idle.name} succeeded, even with no faults injected`;
  throw new ScenarioError(idle.said === '' ? silent : said`${silent}; its output: ${idle.said}`);
};
