/**
 * Runs the selected faults of one topology, and makes a report of the runs that are done.
 *
 * Unless the number of seeds is given, one fault stands for those that are interchangeable with it, and gets only the
 * seeds that it needs.
 */
import { ConfigError, ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { ResolvedScenario } from '../../sim/scenario.ts';
import type { Topology } from '../../sim/topology/topology.ts';
import type { CellApp, CellOutcome, Unserved } from './cellRun.ts';
import { cellScenario, wholeScenario, withinOf } from './cellScenario.ts';
import { checkOutcomeOf } from './summary/checkOutcome.ts';
import { COMPONENT_KINDS } from './components.ts';
import { type Cell, type PlacedApp, operatorFailures, pairedFailures, singleFailures } from './failures.ts';
import type { Found } from './findings/findFindings.ts';
import { type Twin, twinsOf } from './interchangeable.ts';
import { findMarginal } from './marginal.ts';
import { type Requirements, appliesTo } from './requirements.ts';
import { type RaceSample, sampleRaces } from './races.ts';
import { type CheckPhase, type Runs, isComplete } from './runs.ts';
import { seedsNeeded } from './seedsNeeded.ts';
import { type CheckReport, type CheckRow, rowOf, twinRow } from './table.ts';

export interface CheckProgress {
  readonly phase: CheckPhase;
  readonly topology: Topology;
  /** The selected faults. */
  readonly cells: readonly Cell[];
  /** Number of fault runs completed, out of `planned`. `planned` grows when a fault turns out to need more seeds. */
  readonly runs: number;
  readonly planned: number;
  /** The row that this run completed, if any. */
  readonly row?: CheckRow;
  /** Builds a report from the results so far. */
  readonly report: () => CheckReport;
}

/** The seeds of single faults or of pairs: exactly `max` each, or as many as needed. */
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
  /** The names of the only faults to run. */
  readonly names?: readonly string[];
  readonly isCache?: boolean;
  readonly apps?: readonly PlacedApp[] | undefined;
  readonly onProgress?: ((progress: CheckProgress) => void) | undefined;
}

/** A verdict that at most this fraction of the seeds show may be absent from the seeds of a twin. */
const RARE = 1 / 3;

/** Sets are updated each week. Processes fail more often than machines, and two faults at once are rarer than one. */
const likeliness = ({ failures }: Cell): number =>
  failures.reduce((sum, { component: { kind } }) => sum + COMPONENT_KINDS.indexOf(kind), 0);

export class FaultTable {
  readonly cells: readonly Cell[];
  /** Why no client is served even without a fault. */
  unserved: Unserved | null = null;
  private readonly topology: Topology;
  private readonly plan: TablePlan;
  private readonly all: number;
  private readonly withinMs: number;
  private readonly twins: Map<Cell, Twin>;
  private readonly samples: Map<Cell, RaceSample> = new Map();
  private marginal: readonly Cell[] = [];

  constructor(topology: Topology, plan: TablePlan) {
    const all = [
      ...singleFailures(topology),
      ...operatorFailures(topology),
      ...(plan.pairs.max === 0 ? [] : pairedFailures(topology)),
    ];
    this.topology = topology;
    this.plan = plan;
    this.all = all.length;
    this.withinMs = plan.withinMs ?? withinOf(topology);
    this.cells = all.filter(({ name }) => name.includes(plan.only ?? '') && plan.names?.includes(name) !== false);
    if (this.cells.length === 0) throw new ConfigError(said`--only: no fault name contains '${plan.only ?? ''}'`);
    // An application may prefer some nodes.
    const comparable = (plan.apps ?? []).length > 0 ? [] : this.cells.filter((cell) => !this.seedsOf(cell).isExact);
    this.twins = new Map(comparable.length === 0 ? [] : twinsOf(topology, comparable));
  }

  /** Rejects with `ScenarioError` for an application that does not work even without a fault. */
  async run(): Promise<CheckReport> {
    const { topology, plan, cells, twins } = this;
    this.notify('baseline');
    const [whole] = await plan.runs.sample([{ scenario: wholeScenario(topology), seeds: () => 1 }], 'baseline');
    const baseline = whole?.outcomes[0];
    this.unserved = baseline?.unserved ?? null;
    if (baseline === undefined || this.unserved !== null) return this.report();
    checkApps(baseline, plan.apps ?? []);
    // Which proxy a client uses depends on the seed.
    const serving = [...baseline.primaries, ...(topology.proxies ?? []).map(({ name }) => name)];
    await this.runFaults(
      cells.filter((cell) => !twins.has(cell)),
      (cell, outcomes) => this.seedsNeeded(cell, outcomes, serving),
    );
    const unsure = [...twins].filter(([, twin]) => this.isRare(twin.cell)).map(([cell]) => cell);
    for (const cell of unsure) twins.delete(cell);
    await this.runFaults(unsure, (cell) => this.seedsOf(cell).max);
    if (topology.size !== undefined) await this.findMarginal();
    return this.report();
  }

  /**
   * Runs these faults with at least as many seeds as their rows have, so that both rest on the same evidence.
   */
  async match(rows: readonly CheckRow[]): Promise<void> {
    const wanted = new Map(
      rows.flatMap(({ cell: name, runs }) =>
        this.cells.filter((cell) => cell.name === name).map((cell) => [this.twins.get(cell)?.cell ?? cell, runs]),
      ),
    );
    const short = [...wanted].filter(([cell, runs]) => (this.samples.get(cell)?.planned ?? Infinity) < runs);
    await this.runFaults(
      short.map(([cell]) => cell),
      (cell) => wanted.get(cell) ?? 1,
    );
  }

  /** Takes over the further seeds that findings have run, where they show more than a row does. */
  adopt(): CheckReport {
    const kindOf = ({ verdict, availability, outcome: { data } }: CheckRow): string =>
      JSON.stringify([verdict, availability, data.measured && data.value.extent]);
    for (const [cell, sample] of this.samples) {
      const made = this.plan.runs.made(this.scenarioOf(cell), 'faults');
      if (sample.outcomes.length === 0 || made.length <= sample.outcomes.length) continue;
      if (kindOf(rowOf(cell, made, sample.race)) !== kindOf(rowOf(cell, sample.outcomes, sample.race)))
        this.samples.set(cell, { ...sample, outcomes: made });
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
    { findings, unfinished }: Pick<Found, 'findings' | 'unfinished'> = NOTHING_FOUND,
    headroom?: CheckReport['headroom'],
  ): CheckReport {
    const { topology, plan, cells, withinMs, unserved } = this;
    const all = cells.map((cell) => {
      const twin = this.twins.get(cell);
      const sample: RaceSample = this.samples.get(twin?.cell ?? cell) ?? { outcomes: [], planned: 1 };
      return { cell, twin, sample };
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
      ...(plan.isCache === true ? { isCache: true } : {}),
      ...(headroom === undefined ? {} : { headroom }),
      ...(unserved !== null ? { unserved: unserved.text } : notRun.length === 0 ? {} : { leftOut: notRun }),
    };
  }

  private async runFaults(
    cells: readonly Cell[],
    seeds: (cell: Cell, outcomes: readonly CellOutcome[]) => number,
  ): Promise<void> {
    const { plan, samples } = this;
    const ordered = [...cells].sort((left, right) => likeliness(left) - likeliness(right));
    for (const cell of ordered) samples.set(cell, { outcomes: [], planned: seeds(cell, []) });
    const done = await sampleRaces(
      plan.runs,
      ordered.map((cell) => ({
        scenario: this.scenarioOf(cell),
        seeds: (outcomes) => seeds(cell, outcomes),
        isExact: this.seedsOf(cell).isExact,
      })),
      'faults',
      (index, sample) => {
        const cell = ordered[index] as Cell;
        samples.set(cell, sample);
        this.notify('faults', isComplete(sample) ? rowOf(cell, sample.outcomes, sample.race) : undefined);
      },
    );
    for (const [index, sample] of done.entries()) samples.set(ordered[index] as Cell, sample);
  }

  private async findMarginal(): Promise<void> {
    const done = [...this.samples].flatMap(([cell, { outcomes }]) =>
      outcomes.slice(0, 1).map((first) => ({ cell, first, scenario: this.scenarioOf(cell) })),
    );
    this.marginal = (await findMarginal(done, this.plan.runs)).map(({ cell }) => cell);
  }

  private scenarioOf(cell: Cell): ResolvedScenario {
    return cellScenario(this.topology, cell, this.withinMs, this.plan.apps);
  }

  private seedsNeeded(cell: Cell, outcomes: readonly CellOutcome[], primaries: readonly string[]): number {
    const { requirements } = this.plan;
    const { max, isExact } = this.seedsOf(cell);
    if (isExact) return max;
    return seedsNeeded(outcomes, {
      max,
      disturbs: cell.failures.some(({ component }) => component.processes.some((name) => primaries.includes(name))),
      requirements: requirements !== null && appliesTo(requirements, cell) ? requirements : null,
    });
  }

  private isRare(cell: Cell): boolean {
    const { outcomes = [] } = this.samples.get(cell) ?? {};
    if (outcomes.length === 0) return false;
    const { verdict, availability } = rowOf(cell, outcomes);
    const alike = outcomes
      .map((outcome) => rowOf(cell, [outcome]))
      .filter((row) => row.verdict === verdict && row.availability === availability);
    return alike.length <= RARE * outcomes.length;
  }

  private seedsOf({ failures }: Cell): Seeds {
    // Pairs with a Kubernetes operator are run even if no others are.
    return failures.length === 1 || this.plan.pairs.max === 0 ? this.plan.singles : this.plan.pairs;
  }
}

const NOTHING_FOUND = { findings: [], unfinished: [] } as const;

const checkApps = ({ apps = [] }: CellOutcome, placed: readonly PlacedApp[]): void => {
  // One instance may do all the work, as the holder of a lock does.
  const fileOf = (app: CellApp): string => placed.find(({ name }) => name === app.name)?.file ?? app.name;
  const idle = apps.find((app) => apps.every((other) => fileOf(other) !== fileOf(app) || !other.hasWorked));
  if (idle === undefined) return;
  const silent = said`${fileOf(idle)}: no command from ${idle.name} succeeded, even with no faults injected`;
  throw new ScenarioError(idle.said === '' ? silent : said`${silent}; its output: ${idle.said}`);
};
