/**
 * Checks a deployment: injects each fault over several seeds, looks for findings, and judges the requirements. The
 * command, the library and the web UI all call this; they differ only in the runner that makes the runs.
 */
import { ConfigError, ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { unknownName } from '../../sim/text/nearest.ts';
import type { ResolvedScenario } from '../../sim/scenario.ts';
import {
  type DeploymentChoice,
  type DeploymentFile,
  importDeployment,
  noOtherFiles,
} from '../../sim/importers/deployment/importDeployment.ts';
import { applyPlacement } from '../../sim/importers/deployment/placement.ts';
import { redactTopology } from '../../sim/importers/secrets/placeholders.ts';
import type { Redactor } from '../../sim/importers/secrets/redactor.ts';
import { SourceTexts } from '../../sim/importers/secrets/sourceTexts.ts';
import { OMISSION_NAMES, type OmissionName, type ReadText, type Topology } from '../../sim/topology/topology.ts';
import type { CellApp, CellOutcome, Unserved } from './cellRun.ts';
import { cellScenario, wholeScenario, withinOf } from './cellScenario.ts';
import { checkOutcomeOf } from './checkOutcome.ts';
import { COMPONENT_KINDS } from './components.ts';
import { type Cell, type PlacedApp, pairedFailures, singleFailures } from './failures.ts';
import { type Deployment, type Found, findFindings } from './findings/findFindings.ts';
import type { Finding } from './findings/finding.ts';
import { type Judgement, judgeRequirements, needsPairs, parseRequirements } from './requirements.ts';
import { type CheckReport, rowOf } from './table.ts';

/** A single run to execute. */
export interface CheckJob {
  readonly scenario: ResolvedScenario;
  readonly seed: number;
  /** Whether the applications are included in this run. */
  readonly hasApps: boolean;
}

/** A phase of a deployment check. `baseline` is the run without faults. */
export type CheckPhase = 'baseline' | 'faults' | 'findings';

/**
 * Executes runs and calls `done` with the index and outcome of each. A runner that is out of time may skip jobs,
 * starting from the end of the list. The result then reports what was not run.
 */
export type CheckRunner = (
  jobs: readonly CheckJob[],
  phase: CheckPhase,
  done: (index: number, outcome: CellOutcome) => void,
) => Promise<void>;

/** Options for loading deployment files. */
export interface LoadOptions extends DeploymentChoice {
  /** Reads files referenced by the given files. Default: no other files exist. */
  readonly read?: ReadText;
  /** A placement file, which assigns processes to machines and zones. */
  readonly place?: DeploymentFile;
  /** Place each container of a Compose project on a separate host. Default: all containers share one host. */
  readonly spread?: boolean;
  /** Services that are run as applications in the simulation. */
  readonly services?: readonly string[];
}

/** Options for `checkDeployment`. All are optional. */
export interface CheckDeploymentOptions extends LoadOptions {
  /** Number of runs per single fault. Default: 12. */
  readonly seeds?: number;
  /** The first seed. Default: 1. */
  readonly firstSeed?: number;
  /** Number of runs per pair of faults. Default: 0, or 4 if the requirements need pairs. */
  readonly pairSeeds?: number;
  /** How long each fault lasts, in ms. Default: the time that the configuration needs to recover. */
  readonly withinMs?: number;
  /** Run only faults whose name contains this text. */
  readonly only?: string;
  /** Look for configuration problems and confirm them with runs. Default: `true`. */
  readonly findings?: boolean;
  /** Also check the deployment with the verified fixes applied. Default: `false`. */
  readonly fix?: boolean;
  /** Requirements, such as `survives=1machine,rpo<=1s,rto<=15s`. */
  readonly require?: string;
  /** Unmodelled parts of the deployment to accept, so that they do not cause the requirements to fail. */
  readonly accept?: readonly OmissionName[];
  /** Placement of the application instances. The runner starts them. */
  readonly apps?: readonly PlacedApp[];
  /** Executes the runs. Default: all runs execute on the calling thread. */
  readonly runner?: CheckRunner;
  /** Called after each run of a fault, and when the search for findings begins. */
  readonly onProgress?: (progress: CheckProgress) => void;
}

export interface CheckProgress {
  readonly phase: CheckPhase;
  readonly topology: Topology;
  /** The selected faults. */
  readonly cells: readonly Cell[];
  /** Number of fault runs completed, out of `planned`. */
  readonly runs: number;
  readonly planned: number;
  /** Builds a report from the results so far. */
  readonly report: () => CheckReport;
}

export interface DeploymentCheck {
  /** Whether the deployment serves its clients, no run violated a safety invariant, and the requirements are met. */
  readonly ok: boolean;
  readonly topology: Topology;
  readonly report: CheckReport;
  readonly findings: readonly Finding[];
  /** The result of evaluating the requirements, or `null` if none were given. */
  readonly required: Judgement | null;
  /**
   * With the `fix` option: the files with the verified fixes applied, and their report. `null` if there is no verified
   * fix.
   */
  readonly fixed: { readonly deployment: Deployment; readonly report: CheckReport } | null;
}

const SEEDS_DEFAULT = 12;
export const PAIR_SEEDS_DEFAULT = 4;

/**
 * Rejects with `ScenarioError` for files that cannot be used, and with `ConfigError` for such options; never for a
 * deployment that fails.
 */
export const checkDeployment = async (
  files: readonly DeploymentFile[],
  options: CheckDeploymentOptions & { readonly runner: CheckRunner },
): Promise<DeploymentCheck> => {
  const requirements = options.require === undefined ? null : parseRequirements(options.require);
  const plan: Plan = {
    ...options,
    seeds: options.seeds ?? SEEDS_DEFAULT,
    firstSeed: options.firstSeed ?? 1,
    pairSeeds: options.pairSeeds ?? (requirements !== null && needsPairs(requirements) ? PAIR_SEEDS_DEFAULT : 0),
  };
  checkPlan(plan, requirements !== null && needsPairs(requirements));
  const deployment: Deployment = { files, place: options.place?.text ?? null };
  const load = (given: Deployment): Topology => loadDeployment(given, options);
  const topology = load(deployment);
  const table = new FaultTable(topology, plan);
  await table.run();
  const wantsFindings = options.findings !== false && table.unserved === null;
  if (wantsFindings) table.notify('findings');
  const found = !wantsFindings
    ? NOTHING_FOUND
    : await findFindings(deployment, {
        load,
        run: (proofs, seeds) =>
          runSeeds(
            proofs.map(({ scenario }) => ({ scenario, seeds })),
            'findings',
            plan,
          ),
      });
  const report = table.report(found);
  const required = requirements === null ? null : judgeRequirements(requirements, report, table.cells, options.accept);
  const fixed =
    options.fix !== true || found.mended === null
      ? null
      : { deployment: found.mended, report: await new FaultTable(load(found.mended), plan).run() };
  const ok =
    table.unserved === null && required?.ok !== false && report.faults.every(({ problems }) => problems.length === 0);
  const findings = withoutSecrets(
    found.findings,
    new SourceTexts(files, noOtherFiles, options.variables).redactor(topology),
  );
  return { ok, topology, report, findings, required, fixed };
};

/** The lines of a fix are quoted from the user's files, and may have passwords. */
const withoutSecrets = (findings: readonly Finding[], redactor: Redactor): readonly Finding[] =>
  findings.map((finding) => {
    const { mend } = finding;
    return mend === null
      ? finding
      : {
          ...finding,
          mend: { ...mend, edits: mend.edits.map((edit) => ({ ...edit, text: redactor.text(edit.text) })) },
        };
  });

/** The topology that a check runs, with placeholders for its passwords. Throws `ScenarioError`. */
export const loadDeployment = ({ files, place }: Deployment, options: LoadOptions): Topology => {
  const imported = redactTopology(importDeployment(files, options.read ?? noOtherFiles, options.services, options));
  const placed = place === null ? imported : applyPlacement(imported, place, options.place?.file ?? 'placement');
  const { unplaced: _unplaced, ...spread } = placed;
  return options.spread === true ? spread : placed;
};

type Plan = CheckDeploymentOptions &
  Required<Pick<CheckDeploymentOptions, 'seeds' | 'firstSeed' | 'pairSeeds' | 'runner'>>;

const NOTHING_FOUND: Found = { findings: [], mended: null, unfinished: [] };

const checkPlan = ({ seeds, firstSeed, pairSeeds, withinMs = 1, accept = [] }: Plan, wantsPairs: boolean): void => {
  for (const [name, value, min] of [
    ['seeds', seeds, 1],
    ['firstSeed', firstSeed, 0],
    ['pairSeeds', pairSeeds, wantsPairs ? 1 : 0],
    ['withinMs', withinMs, 1],
  ] as const) {
    if (!Number.isSafeInteger(value) || value < min)
      throw new ConfigError(said`${name}: must be an integer of at least ${min}`);
  }
  const wrong = accept.find((name) => !OMISSION_NAMES.includes(name));
  if (wrong !== undefined) throw new ConfigError(said`--accept: ${unknownName(said`omission`, wrong, OMISSION_NAMES)}`);
};

/** A scenario, and how many seeds it is run with. */
export interface Wanted {
  readonly scenario: ResolvedScenario;
  readonly seeds: number;
}

/**
 * The outcomes of each scenario, by seed. Each gets its first seed before any gets its second. `done` gets the index of
 * the scenario.
 */
export const runSeeds = async (
  wanted: readonly Wanted[],
  phase: CheckPhase,
  { runner, firstSeed }: Pick<Plan, 'runner' | 'firstSeed'>,
  done?: (index: number, outcome: CellOutcome) => void,
): Promise<readonly (readonly CellOutcome[])[]> => {
  const jobs = wanted
    .flatMap(({ scenario, seeds }, owner) =>
      Array.from({ length: seeds }, (_, round) => ({ owner, scenario, seed: firstSeed + round })),
    )
    .sort((left, right) => left.seed - right.seed);
  const outcomes = wanted.map((): CellOutcome[] => []);
  await runner(
    jobs.map(({ scenario, seed }) => ({ scenario, seed, hasApps: phase !== 'findings' })),
    phase,
    (index, outcome) => {
      const owner = jobs[index]?.owner ?? 0;
      outcomes[owner]?.push(outcome);
      done?.(owner, outcome);
    },
  );
  return outcomes.map(bySeed);
};

const bySeed = (outcomes: readonly CellOutcome[]): readonly CellOutcome[] =>
  [...outcomes].sort((left, right) => left.seed - right.seed);

/** Sets are updated each week. Processes fail more often than machines, and two faults at once are rarer than one. */
const likeliness = ({ failures }: Cell): number =>
  failures.reduce((sum, { component: { kind } }) => sum + COMPONENT_KINDS.indexOf(kind), 0);

/** The selected faults of one topology, with the runs that are done. */
class FaultTable {
  readonly cells: readonly Cell[];
  /** Why no client is served even without a fault. */
  unserved: Unserved | null = null;
  private readonly topology: Topology;
  private readonly plan: Plan;
  private readonly all: number;
  private readonly withinMs: number;
  private readonly outcomes: ReadonlyMap<Cell, CellOutcome[]>;
  private runs = 0;

  constructor(topology: Topology, plan: Plan) {
    const all = [...singleFailures(topology), ...(plan.pairSeeds === 0 ? [] : pairedFailures(topology))];
    this.topology = topology;
    this.plan = plan;
    this.all = all.length;
    this.withinMs = plan.withinMs ?? withinOf(topology);
    this.cells = all.filter(({ name }) => name.includes(plan.only ?? ''));
    if (this.cells.length === 0) throw new ConfigError(said`--only: no fault name contains '${plan.only ?? ''}'`);
    this.outcomes = new Map(this.cells.map((cell) => [cell, []]));
  }

  /** Rejects with `ScenarioError` for an application that does not work even without a fault. */
  async run(): Promise<CheckReport> {
    const { topology, plan, withinMs } = this;
    this.notify('baseline');
    const [[baseline] = []] = await runSeeds([{ scenario: wholeScenario(topology), seeds: 1 }], 'baseline', plan);
    this.unserved = baseline?.unserved ?? null;
    if (baseline === undefined || this.unserved !== null) return this.report();
    checkApps(baseline, plan.apps ?? []);
    const ordered = [...this.cells].sort((left, right) => likeliness(left) - likeliness(right));
    await runSeeds(
      ordered.map((cell) => ({
        scenario: cellScenario(topology, cell, withinMs, plan.apps),
        seeds: this.seedsOf(cell),
      })),
      'faults',
      plan,
      (index, outcome) => {
        this.outcomes.get(ordered[index] as Cell)?.push(outcome);
        this.runs++;
        this.notify('faults');
      },
    );
    return this.report();
  }

  notify(phase: CheckPhase): void {
    const { topology, cells, runs } = this;
    this.plan.onProgress?.({
      phase,
      topology,
      cells,
      runs,
      planned: cells.reduce((sum, cell) => sum + this.seedsOf(cell), 0),
      report: () => this.report(),
    });
  }

  report({ findings, unfinished }: Found = NOTHING_FOUND): CheckReport {
    const { topology, plan, cells, withinMs, unserved } = this;
    const all = [...this.outcomes];
    const rows = all
      .filter(([, outcomes]) => outcomes.length > 0)
      .map(([cell, outcomes]) => rowOf(cell, bySeed(outcomes)));
    const notRun = all.filter(([, outcomes]) => outcomes.length === 0).map(([{ name }]) => name);
    const partlyRun = all
      .filter(([cell, { length }]) => length > 0 && length < this.seedsOf(cell))
      .map(([{ name }]) => name);
    const coverage = {
      only: plan.only ?? null,
      all: this.all,
      selected: cells.length,
      notRun,
      partlyRun,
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
        unserved: unserved?.phrase ?? unserved?.text ?? null,
      }),
      warnings: topology.warnings,
      notes: topology.notes ?? [],
      phrases: { ...topology.phrases, ...(unserved?.phrase === undefined ? {} : { [unserved.text]: unserved.phrase }) },
      withinMs,
      seeds: { singles: plan.seeds, pairs: plan.pairSeeds },
      faults: rows,
      ...(unserved !== null ? { unserved: unserved.text } : notRun.length === 0 ? {} : { leftOut: notRun }),
    };
  }

  private seedsOf({ failures }: Cell): number {
    return failures.length === 1 ? this.plan.seeds : this.plan.pairSeeds;
  }
}

const checkApps = ({ apps = [] }: CellOutcome, placed: readonly PlacedApp[]): void => {
  // One instance may do all the work, as the holder of a lock does.
  const fileOf = (app: CellApp): string => placed.find(({ name }) => name === app.name)?.file ?? app.name;
  const idle = apps.find((app) => apps.every((other) => fileOf(other) !== fileOf(app) || !other.hasWorked));
  if (idle === undefined) return;
  const silent = said`${fileOf(idle)}: no command from ${idle.name} succeeded, even with no faults injected`;
  throw new ScenarioError(idle.said === '' ? silent : said`${silent}; its output: ${idle.said}`);
};
