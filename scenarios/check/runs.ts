/**
 * Makes the runs of a check in rounds, and remembers them so that none is made twice.
 *
 * Always holds: how many seeds a scenario gets depends only on the outcomes of its earlier seeds, never on the order in
 * which runs finish.
 */
import type { ResolvedScenario } from '../../sim/scenario.ts';
import type { Topology } from '../../sim/topology/topology.ts';
import type { CaseOutcome } from './caseRun.ts';

/** A single run to execute. */
export interface CheckJob {
  readonly scenario: ResolvedScenario;
  readonly seed: number;
  /** Whether the applications are included in this run. */
  readonly hasApps: boolean;
  /** Whether the run may end as soon as its outcome can no longer change. */
  readonly endsEarly?: boolean;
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
export interface Wanted {
  readonly scenario: ResolvedScenario;
  readonly seeds: (outcomes: readonly CaseOutcome[]) => number;
}

/** The runs of one scenario, in the order of their seeds. */
export interface Sample {
  readonly outcomes: readonly CaseOutcome[];
  /** The number of seeds that it is known to need. It has fewer outcomes while it runs, or if time ran out. */
  readonly planned: number;
}

export const isComplete = ({ outcomes, planned }: Sample): boolean => outcomes.length >= planned;

export interface RunsOptions {
  readonly runner: CheckRunner;
  readonly firstSeed: number;
  /** Whether applications take part in the baseline and the faults. They never do in findings. */
  readonly hasApps?: boolean;
  readonly endsEarly?: boolean;
}

export class Runs {
  private readonly options: RunsOptions;
  /** Outcomes by scenario and seed. */
  private readonly known: Map<string, Map<number, CaseOutcome>> = new Map();
  /** A number for each distinct topology, which keeps the keys of scenarios short. */
  private readonly topologies: Map<Topology | string, number> = new Map();

  constructor(options: RunsOptions) {
    this.options = options;
  }

  /**
   * Runs each scenario until it has the seeds that it needs. Each gets its first seed before any gets its second.
   * `changed` is called with the index of a scenario after each of its runs.
   */
  async sample(
    wanted: readonly Wanted[],
    phase: CheckPhase,
    changed?: (index: number, sample: Sample) => void,
  ): Promise<readonly Sample[]> {
    const { runner, firstSeed, endsEarly = false } = this.options;
    const hasApps = this.hasAppsIn(phase);
    const entries = wanted.map((one) => ({ ...one, runs: this.runsOf(one.scenario, hasApps) }));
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
      const planned = new Map<(typeof entries)[number]['runs'], Wanted & { readonly count: number }>();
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
      await runner(
        jobs.map(({ scenario, seed }) => ({ scenario, seed, hasApps, endsEarly })),
        phase,
        (index, outcome) => {
          const runs = jobs[index]?.runs.set(outcome.seed, outcome);
          for (const [owner, entry] of entries.entries()) if (entry.runs === runs) changed?.(owner, sampleOf(entry));
        },
      );
      if (jobs.some(({ runs, seed }) => !runs.has(seed))) break;
    }
    return entries.map(sampleOf);
  }

  /** The runs of a scenario that have been made so far, for any purpose, in the order of their seeds. */
  made(scenario: ResolvedScenario, phase: CheckPhase): readonly CaseOutcome[] {
    return [...this.runsOf(scenario, this.hasAppsIn(phase)).values()].sort((left, right) => left.seed - right.seed);
  }

  private hasAppsIn(phase: CheckPhase): boolean {
    return this.options.hasApps === true && phase !== 'findings';
  }

  private runsOf({ name: _name, topology, ...rest }: ResolvedScenario, hasApps: boolean): Map<number, CaseOutcome> {
    const key = JSON.stringify([this.numberOf(topology), rest, hasApps]);
    const runs = this.known.get(key) ?? new Map<number, CaseOutcome>();
    this.known.set(key, runs);
    return runs;
  }

  private numberOf(topology: Topology): number {
    const { topologies } = this;
    const known = topologies.get(topology);
    if (known !== undefined) return known;
    const text = JSON.stringify(topology);
    const number = topologies.get(text) ?? topologies.size;
    topologies.set(text, number).set(topology, number);
    return number;
  }
}
