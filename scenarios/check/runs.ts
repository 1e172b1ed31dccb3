/**
 * Executes the runs of a check in rounds, and caches them so that none is repeated. A result is also reused for a
 * deployment that differs only in settings that the run did not use.
 *
 * Invariant: how many seeds a scenario gets depends only on the outcomes of its earlier seeds, never on the order in
 * which runs finish.
 */
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import type { CaseOutcome } from './caseRun.ts';
import { UNUSED_SETTINGS, type UnusedSettings, usedPartOf } from '../../sim/run/unusedSettings.ts';

/** A single run to execute. */
export interface CheckJob {
  readonly scenario: ResolvedScenario;
  readonly seed: number;
  /** Whether the applications are included in this run. */
  readonly hasApps: boolean;
  /**
   * Whether the run may skip work that cannot change its outcome: its final part, and requests during quiet periods.
   */
  readonly endsEarly?: boolean;
  /** Whether clients still send all requests despite `endsEarly`, so that times match the full run exactly. */
  readonly sendsAll?: boolean;
}

/** A phase of a deployment check. `baseline` is the run without faults. */
export type CheckPhase = 'baseline' | 'faults' | 'findings';

/**
 * Executes runs and calls `done` with the index and outcome of each. It is called several times in each phase. A runner
 * that is out of time may skip jobs, starting from the end of the list. The result then reports what was not run.
 */
export type CheckRunner = (
  jobs: readonly CheckJob[],
  phase: CheckPhase,
  done: (index: number, outcome: CaseOutcome) => void,
) => Promise<void>;

/** A scenario, and the number of seeds that it needs, given the outcomes of its first seeds. */
export interface SampleRequest {
  readonly scenario: ResolvedScenario;
  readonly seeds: (outcomes: readonly CaseOutcome[]) => number;
}

/** The runs of one scenario, in the order of their seeds. */
export interface Sample {
  readonly outcomes: readonly CaseOutcome[];
  /** The number of seeds known to be needed. There are fewer outcomes while runs are pending, or if time ran out. */
  readonly planned: number;
}

export const isComplete = ({ outcomes, planned }: Sample): boolean => outcomes.length >= planned;

export interface RunsOptions {
  readonly runner: CheckRunner;
  readonly firstSeed: number;
  /** Whether applications run in the baseline and fault phases. They never run in the findings phase. */
  readonly hasApps?: boolean;
  readonly endsEarly?: boolean;
  readonly sendsAll?: boolean;
}

export class Runs {
  private readonly options: RunsOptions;
  /** Outcomes by scenario and seed. */
  private readonly known: Map<string, Map<number, CaseOutcome>> = new Map();
  /** Maps each serialised topology to a small ID, which keeps the cache keys of scenarios short. */
  private readonly topologies: Map<string, number> = new Map();
  private readonly numbers: WeakMap<Topology, Partial<Record<UnusedSettings | 'none', number>>> = new WeakMap();

  constructor(options: RunsOptions) {
    this.options = options;
  }

  /**
   * Runs each scenario until it has the seeds that it needs. Each gets its first seed before any gets its second.
   * `changed` is called with the index of a scenario after each of its runs.
   */
  async sample(
    wanted: readonly SampleRequest[],
    phase: CheckPhase,
    changed?: (index: number, sample: Sample) => void,
  ): Promise<readonly Sample[]> {
    const { runner, firstSeed, endsEarly = false, sendsAll } = this.options;
    const hasApps = this.hasAppsIn(phase);
    const entries = wanted.map((request) => ({ ...request, runs: this.runsOf(request.scenario, hasApps) }));
    const sampleOf = ({ seeds, runs }: (typeof entries)[number]): Sample => {
      for (let planned = seeds([]); ;) {
        const outcomes = Array.from({ length: planned }, (_, index) => runs.get(firstSeed + index) ?? []).flat();
        const next = outcomes.length < planned ? planned : seeds(outcomes);
        if (next <= planned) return { outcomes, planned };
        planned = next;
      }
    };
    for (;;) {
      // Scenarios that are equal share their runs.
      const planned = new Map<(typeof entries)[number]['runs'], SampleRequest & { readonly count: number }>();
      for (const entry of entries)
        planned.set(entry.runs, {
          ...entry,
          count: Math.max(sampleOf(entry).planned, planned.get(entry.runs)?.count ?? 0),
        });
      const jobs = [...planned]
        .flatMap(([runs, { scenario, count }]) =>
          Array.from({ length: count }, (_, index) => ({ runs, scenario, seed: firstSeed + index })),
        )
        .filter(({ runs, seed }) => !runs.has(seed))
        .sort((left, right) => left.seed - right.seed);
      if (jobs.length === 0) break;
      const record = ({ runs, scenario }: (typeof jobs)[number], outcome: CaseOutcome): void => {
        runs.set(outcome.seed, outcome);
        // Also cache the outcome for deployments that differ only in settings that this run did not use. Do not if it
        // has messages about unmodelled parts or problems, since those may cite this deployment's files.
        if (outcome.unused !== undefined && outcome.omissions === undefined && outcome.problems.length === 0)
          this.runsOf(scenario, hasApps, outcome.unused).set(outcome.seed, outcome);
        for (const [owner, entry] of entries.entries()) if (entry.runs === runs) changed?.(owner, sampleOf(entry));
      };
      for (const job of jobs) {
        const [same] = UNUSED_SETTINGS.flatMap(
          (unused) => this.runsOf(job.scenario, hasApps, unused).get(job.seed) ?? [],
        );
        if (same !== undefined) record(job, same);
      }
      const open = jobs.filter(({ runs, seed }) => !runs.has(seed));
      if (open.length === 0) continue;
      await runner(
        open.map(({ scenario, seed }) => ({ scenario, seed, hasApps, endsEarly, ...(sendsAll && { sendsAll }) })),
        phase,
        (index, outcome) => record(open[index] as (typeof jobs)[number], outcome),
      );
      if (jobs.some(({ runs, seed }) => !runs.has(seed))) break;
    }
    return entries.map(sampleOf);
  }

  /** The runs of a scenario that have been made so far, for any purpose, in the order of their seeds. */
  completedRuns(scenario: ResolvedScenario, phase: CheckPhase): readonly CaseOutcome[] {
    return [...this.runsOf(scenario, this.hasAppsIn(phase)).values()].sort((left, right) => left.seed - right.seed);
  }

  private hasAppsIn(phase: CheckPhase): boolean {
    return this.options.hasApps === true && phase !== 'findings';
  }

  private runsOf(
    { name: _name, topology, ...rest }: ResolvedScenario,
    hasApps: boolean,
    unused?: UnusedSettings,
  ): Map<number, CaseOutcome> {
    const key = JSON.stringify([this.numberOf(topology, unused), rest, hasApps, unused]);
    const runs = this.known.get(key) ?? new Map<number, CaseOutcome>();
    this.known.set(key, runs);
    return runs;
  }

  private numberOf(topology: Topology, unused: UnusedSettings | undefined): number {
    const { topologies, numbers } = this;
    const known = numbers.get(topology)?.[unused ?? 'none'];
    if (known !== undefined) return known;
    const text = JSON.stringify(unused === undefined ? topology : usedPartOf(topology, unused));
    const number = topologies.get(text) ?? topologies.size;
    topologies.set(text, number);
    numbers.set(topology, { ...numbers.get(topology), [unused ?? 'none']: number });
    return number;
  }
}
